#pragma once
// Compares the replicas of a partition. compareReplicas()
//   1. asks the metadata which replicas can be elected (elections.h). No election looks at the logs,
//   2. takes the log with the highest last leader epoch as the partition's history, unless only another one can win,
//   3. finds where each other log leaves that history (epoch_history.h),
//   4. gives each range that a replica lacks to the replica of the same history whose intact batches reach furthest
//      (find_fills.h).

#include "core/diagnosis/replica_states/replica_model.h"

namespace core {

ReplicaComparison compareReplicas(const PartitionReplicas& partition);

/// Whether an undamaged replica has the same history and later batches. `replica` is one of the partition's.
bool lagsBehind(const PartitionReplicas& partition, const ReplicaComparison& comparison, const ReplicaState& replica);

/// Whether a restore should change this replica, and can: it is damaged or absent, holds keys that the others deleted,
/// or can be elected and lacks records. False also for a damaged replica that a restore cannot help.
bool needsRestoring(const PartitionReplicas& partition, const ReplicaComparison& comparison, std::size_t replica);

/// The number of offsets that other replicas have and this one lacks. A replica of another history lacks all.
std::int64_t offsetsLackedBy(const ReplicaNeeds& needs);

/// The number of a replica that has this offset of the same history intact. Nothing if none is known to.
std::optional<std::size_t> intactSourceOf(const ReplicaNeeds& needs, Offset offset);

} // namespace core
