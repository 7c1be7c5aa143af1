#pragma once
// What retention deletes, segment by segment, in JSON (cli.md 5).

#include <vector>

#include "core/broker/cleanup/retention.h"
#include "core/broker/cleanup/segment_roll.h"
#include "core/report/text/json_writer.h"

namespace core {

/// Null for the active segment.
const SegmentRoll* rollOf(const std::vector<SegmentRoll>& rolls, Offset segment);
/// As a value of cleanup.policy.
std::string_view policyOf(const RetentionForecast& forecast);

/// Members of an object: settings, what goes in all, and an array of the segments.
void writeRetention(JsonWriter& json, const RetentionForecast& forecast, const std::vector<SegmentRoll>& rolls,
                    const Settings& settings);
/// An array of objects, one a segment.
void writeRolls(JsonWriter& json, const std::vector<SegmentRoll>& rolls, const Settings& settings);

} // namespace core
