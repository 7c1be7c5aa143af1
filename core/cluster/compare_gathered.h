#pragma once
// Compares the replicas of one partition that were gathered from several hosts.

#include "core/cluster/gather_replicas.h"

namespace core {

/// Returns nothing for a partition with fewer than two replicas. It first corrects the holes of `partition` by what the
/// replicas show together, and afterwards keeps only those of its markers that no replica has. The counts and the
/// largest lag in `report` are updated.
std::optional<ReplicaComparison> compareGathered(GatheredPartition& partition, const HostedLogDirs& logDirs,
                                                 ClusterReport& report);

} // namespace core
