#pragma once
// The step of a survey that decides which leader epochs a replica has.

#include "core/diagnosis/replica_survey/survey_runs.h"

namespace core {

/// Holds the epochs of `runs` against `state.epochs`, which are those of leader-epoch-checkpoint. If the checkpoint is
/// right, the runs with a wrong epoch move to `misplaced`. Otherwise `state.epochs` is rebuilt from the runs.
void reconcileLeaderEpochs(ReplicaState& state, std::vector<BatchRun>& runs, std::vector<SegmentPosition>& misplaced);

} // namespace core
