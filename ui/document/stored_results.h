#pragma once
// Results of `check --jsonl` that were opened in place of Kafka's files. They have no pages, but a report.

#include <QString>

#include <memory>
#include <string>
#include <vector>

#include "core/base/result.h"
#include "core/base/run_context.h"

namespace core {
struct ClusterReport;
}

namespace ui {

using SharedResults = std::shared_ptr<const core::ClusterReport>;

/// Null if none of the files is a result. It reads them.
core::Result<SharedResults> mergeIfResults(const std::vector<std::string>& paths, const core::RunContext& context);
QString summaryOfResults(const core::ClusterReport& merged);

} // namespace ui
