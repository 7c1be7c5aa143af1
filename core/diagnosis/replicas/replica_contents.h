#pragma once
// Finds the differences between replicas that offsets and epochs do not show: other records at the same offsets, and
// keys that one replica of a compacted log has and another lacks. Replicas that agree with each other win.

#include "core/diagnosis/replica_survey/record_comparisons.h"
#include "core/diagnosis/replica_survey/record_differences.h"
#include "core/diagnosis/replica_survey/replica_survey.h"

namespace core {

/// Fills in `surveyed.comparison`, once each replica has been surveyed with `options`. Where their contents differ, the
/// batches or keys of the minority become holes or ReplicaState::extraKeys. Returns the conflicts that nothing decides.
std::vector<ContentConflict> compareContents(SurveyedPartition& surveyed, const SurveyOptions& options,
                                             const RunContext& context);

} // namespace core
