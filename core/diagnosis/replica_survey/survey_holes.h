#pragma once
// The step of a survey that finds what a replica lacks between its runs of intact batches.

#include "core/diagnosis/replica_survey/survey_runs.h"

namespace core {

/// Sets `start`, `end`, `holes`, `tail` and `recoveryCut` of `state` from the runs of `replica`. It also raises
/// `replica.gaplessFrom` above the gaps that are left to compaction, because a tombstone may have been in them, which
/// the comparison of keys must know. `misplaced` is RejectedBatches::misplaced, sorted.
void findHolesBetweenRuns(ReplicaFiles& replica, ReplicaState& state, std::span<const SegmentPosition> misplaced);

} // namespace core
