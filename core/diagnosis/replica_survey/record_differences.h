#pragma once
// Decides what it means when replicas of one partition differ in their records: which of them has lost records, and
// which has kept keys that were deleted.

#include "core/diagnosis/replica_survey/surveyed_partition.h"

namespace core {

/// Two undamaged replicas, named by their index, have different records at `offset`, and nothing shows which is right.
struct ContentConflict {
    std::size_t replica = 0;
    std::size_t other = 0;
    Offset offset = {};
};

/// Whether the topic may be compacted, or the cleaner has been at work on any replica.
bool isAnyReplicaCompacted(const SurveyedPartition& surveyed, const SurveyOptions& options);

/// Compares the records of the replicas whose digests do not show them to be equal. Records that a replica has lost
/// become a hole in it. Keys that it has and another lacks become its ReplicaState::extraKeys, whether they are proven
/// deleted or that stays open. `surveyed.comparison` must be current, and is kept so. Returns the conflicts.
std::vector<ContentConflict> judgeRecordDifferences(SurveyedPartition& surveyed, const SurveyOptions& options,
                                                    const RunContext& context);

} // namespace core
