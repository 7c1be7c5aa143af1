#pragma once
// Records above the high watermark that producers with acks=1 may have had acknowledged.
//
// Every leader change under load discards a few of those: the lag of the in-sync followers. Such producers accept that,
// so it is no finding. But below min.insync.replicas the high watermark stands still while their writes go on, and an
// eligible leader replica (ELR) that lacks any number of them can be elected. So can any replica while a leader that is
// cut off from the cluster goes on taking writes.

#include "core/replicas/replica_model.h"

namespace core {

/// Returns UncommittedEnd::lastIsr of `holder`, by the assignment that its own broker knew last.
std::vector<std::int32_t> lastIsrOf(const Assignment& known, const ReplicaState& holder);

/// Whether a replica that has not diverged has such records from `cut` on, whoever leads.
bool historyHasAcksOneRecordsFrom(const PartitionReplicas& partition, const ReplicaComparison& comparison, Offset cut);

/// Whether the election of a log that ends at `cut` discards such records of the partition's history.
bool discardsAcksOneRecords(const PartitionReplicas& partition, const ReplicaComparison& comparison, Offset cut);

/// Whether the replica has diverged, and discards such records of its own when it follows.
bool hasDivergedAcksOneRecords(const PartitionReplicas& partition, const ReplicaComparison& comparison,
                               std::size_t replica);

/// Whether the records that the replica discards when it follows were written for longer than a leader change takes.
bool hasLongDivergedTail(const PartitionReplicas& partition, const ReplicaComparison& comparison, std::size_t replica);

/// Whether it discards records above its high watermark, of which its result does not tell that.
bool hasUntimedDivergedTail(const PartitionReplicas& partition, const ReplicaComparison& comparison,
                            std::size_t replica);

/// If Assignment::laterLeader was elected without such records, makes its log the history, from which the longer
/// replicas have then diverged. `comparison` has no fills yet.
void followLaterLeader(const PartitionReplicas& partition, ReplicaComparison& comparison);

} // namespace core
