#pragma once
// Offsets that no replica has intact are no loss if tiered storage has them. But a broker reads from there only below
// its first local segment, and consumers would skip a gap behind that. So the local log must begin after those offsets.

#include "core/diagnosis/replica_states/replica_model.h"

namespace core {

/// Returns the offset up to which tiered storage has the log of `target`. An old replica does not know the leader
/// epochs of later uploads, so the other replicas count too, as far as they share its history.
Offset tieredEndFor(const PartitionReplicas& partition, const ReplicaComparison& comparison, std::size_t target);

/// Returns where the local log of `target` can begin, so that its `ReplicaNeeds::tiered` lie below and tiered storage
/// has all offsets up to there. Nothing if there is no such offset.
std::optional<Offset> localStartAfterTiered(const PartitionReplicas& partition, const ReplicaComparison& comparison,
                                            std::size_t target);

/// Whether the replica ends before the other logs start, and those have no local batch left for it. If it is elected,
/// they still truncate to its end, and so forget what they have in tiered storage.
bool lacksOnlyUploads(const ReplicaNeeds& needs);

/// Returns the replicas, including `target`, that are of its topic and have its leader epochs below `offset`.
std::vector<std::size_t> replicasWithSameHistory(const PartitionReplicas& partition,
                                                 const ReplicaComparison& comparison, std::size_t target,
                                                 Offset offset);

} // namespace core
