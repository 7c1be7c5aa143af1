#pragma once
// Chooses the replicas whose files must come to a host so that its own replica can be restored.

#include <set>

#include "core/diagnosis/replica_states/replica_model.h"

namespace core {

/// Returns one replica that has all that this one lacks, and none if it lacks nothing. Where no single one has all, or
/// offsets do not show that, it returns all others. The choice does not depend on the order of the replicas.
std::set<std::size_t> donorsFor(const PartitionReplicas& partition, const ReplicaComparison& comparison,
                                std::size_t replica);

/// Returns the other replicas that have a directory.
std::set<std::size_t> allDonorsFor(const PartitionReplicas& partition, std::size_t replica);

/// Whether the replica lacks offsets that the cleaner has passed. Only the keys of all replicas then show which of them
/// has lost records, and which has missed their tombstones.
bool lacksCompactedOffsets(const PartitionReplicas& partition, const ReplicaNeeds& needs);

} // namespace core
