#pragma once
// Recognises a partition that somebody has copied from an old cluster into a log dir of a new one.
// Both functions need the new cluster's metadata to be complete (isCompleteMetadata()).

#include "core/diagnosis/adoption/best_old_replica.h"
#include "core/storage/internal_topics/cluster_state.h"

namespace core {

/// Whether there are signs that this live partition was copied in. Reads only small files and two batch headers, so it
/// can be asked of every partition.
bool looksCopiedIn(const PartitionDir& partition, const ClusterState& metadata);

/// Whether a scan has proved that the cluster cannot have written this replica. `state` is the partition of the same
/// name in `metadata`. The scan's highest epoch and producer ID must be those of the batches from before the cluster
/// was created. Its newest timestamp is that of all batches.
bool isProvenCopiedIn(const ScannedReplica& replica, const ClusterPartition& state, const ClusterState& metadata);

} // namespace core
