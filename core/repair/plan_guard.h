#pragma once
// Holds the result of a plan against what the plan announces. If the result is worse, nothing is written.

#include "core/case/case.h"
#include "core/health/replicas/replica_survey.h"
#include "core/repair/log_dir_work.h"

namespace core {

/// The offsets with batches that are gone after a change, or that only then a start can discard, and that `announced`
/// does not name. Empty if a replica could not be surveyed.
OffsetSet unannouncedLoss(const SurveyedPartition& before, const SurveyedPartition& after,
                          std::span<const LostRange> announced);
/// The refusal for such offsets.
Error worseThanAnnounced(const std::string& dir, const OffsetSet& offsets);

/// Refused if the plan for this log dir takes batches out of a log without saying so. Each replica counts alone,
/// so those that other replicas have overruled are `exempt`.
Status guardLogs(const Case& subject, std::size_t logDir, const RepairPlan& plan, const RunContext& context,
                 std::span<const std::string> exempt = {});

/// A plan that forces log recovery makes the broker truncate at any corruption that is left, in every partition of the
/// log dir. The plan then says so, and a lossless one is refused.
Status guardNextStartup(LogDirWork& work, const Settings& settings, bool lossless, const RunContext& context);

} // namespace core
