#pragma once
// Records above the high watermark that producers with acks=1 may have had acknowledged.
//
// A former leader truncates what its followers had not fetched when one of them took over. That tail is always named,
// however short it is. The lag of the in-sync followers of the last leader is not, since no election has discarded it.
// But below min.insync.replicas the high watermark stands still while such writes go on, and an eligible leader replica
// (ELR) that lacks any number of them can be elected.

#include "core/diagnosis/replica_states/replica_model.h"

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

/// Returns the end of a stopped replica's log that it truncates to follow a later leader, if that lies above its high
/// watermark and may have been written with acks=1. Empty otherwise.
OffsetSpan acksOneTailOf(const PartitionReplicas& partition, const ReplicaComparison& comparison, std::size_t replica);

/// If Assignment::laterLeader was elected without such records, makes its log the history, from which the longer
/// replicas have then diverged. `comparison` has no fills yet.
void followLaterLeader(const PartitionReplicas& partition, ReplicaComparison& comparison);

} // namespace core
