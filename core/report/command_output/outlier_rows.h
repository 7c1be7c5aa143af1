#pragma once
// Records unlike the others in JSON (cli.md 2).

#include <vector>

#include "core/records/statistics/outliers.h"
#include "core/report/text/json_writer.h"

namespace core {

/// An array of objects.
void writeOutliers(JsonWriter& json, const std::vector<Outlier>& outliers);

} // namespace core
