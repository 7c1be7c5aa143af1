#pragma once
// The replica that a restore changes, among the other replicas of its partition. In this folder it is called the
// target, and a replica from which batches are copied is called a source. Both are named by their index in the survey.

#include "core/diagnosis/replica_survey/replica_survey.h"

namespace core {

/// A view of a survey from one of its replicas. The survey must outlive it.
struct RestoreTarget {
    const SurveyedPartition& surveyed;
    std::size_t index = 0;

    // The target:
    const ReplicaState& state() const { return stateOf(index); }
    const ReplicaNeeds& needs() const { return surveyed.comparison.needs[index]; }

    // Any replica:
    std::size_t replicaCount() const { return surveyed.partition.replicas.size(); }
    const ReplicaState& stateOf(std::size_t replica) const { return surveyed.partition.replicas[replica]; }
    const PartitionDir& dirOf(std::size_t replica) const { return surveyed.files[replica].files; }
    const std::vector<BatchRun>& runsOf(std::size_t replica) const { return surveyed.files[replica].runs; }
    /// The path of a replica, as an argument for a sentence.
    TextArg nameOf(std::size_t replica) const { return arg::path(surveyed.files[replica].shown); }

    /// The wrong deletion of the target's oldest records, which the restore undoes. Null if there was none.
    const EarlyDeletion* undoneDeletion() const
    {
        const std::optional<EarlyDeletion>& deletion = state().earlyDeletion;
        return deletion && deletion->isProven() ? &*deletion : nullptr;
    }

    /// The offset up to which the target's own records belong to the partition's history.
    Offset keptUntil() const { return needs().divergedAt.value_or(state().end); }

    /// Whether the target's records are in doubt, and all that it could keep lies below the log start offset of the
    /// others. Their leader epochs begin there, and so do not show whether that part is common. The target then begins
    /// anew.
    bool keepsNothing() const
    {
        const bool isInDoubt =
            needs().mustReplaceDivergedEnd || (!needs().comparable && !surveyed.partition.copiesMayBePartial);
        const bool endsBelowLogStart = keptUntil() <= dirOf(surveyed.comparison.reference).logStartCheckpoint;
        const bool getsLaterRecords = !needs().fills.empty() && needs().fills.back().offsets.to > keptUntil();
        return isInDoubt && endsBelowLogStart && getsLaterRecords;
    }
};

} // namespace core
