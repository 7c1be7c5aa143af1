#pragma once
// The steps that export readable, but unverified records before a repair or a start removes them.

#include "core/steps/step_facts.h"

namespace core {

Text unverifiedExportText(std::int64_t records);
/// `logDir` is the path of the log dir as the command names it.
Command unverifiedExportCommand(const std::string& logDir, const std::string& partition, OffsetSpan offsets);

/// For the ends of the incident's partitions that a crash has destroyed. There is at most one step for each log dir.
std::vector<Step> exportsOfDestroyedEnds(const IncidentFacts& incident);

} // namespace core
