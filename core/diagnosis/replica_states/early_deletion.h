#pragma once
// Decides whether the records before a replica's first segment were due for deletion, if another replica still has
// them. Retention runs on each broker by itself, so replicas often start at different offsets. But once a replica
// leads, the others adopt its log start offset and delete their copies, so a wrong start must be found before that.

#include "core/diagnosis/replica_states/replica_model.h"

namespace core {

/// The time up to which retention can rightly have deleted records: when the last of the brokers ran, by a clock that
/// agrees with the others. Reads the clocks in ReplicaState::retention.
TimestampMs lastRetentionTimeOf(const PartitionReplicas& partition);

/// Sets ReplicaState::earlyDeletion of each replica that lacks unexpired records which another one has. If the loss is
/// proven, the offsets also become a hole. Retention is judged as of `now`.
void findEarlyDeletions(PartitionReplicas& partition, TimestampMs now);

} // namespace core
