#pragma once
// Brings the replicas of each partition together from the results of all hosts, ready to be compared.

#include <functional>

#include "core/cluster/local_incidents.h"

namespace core {

/// A partition with the replicas that the results list. ReplicaState::logDir is an index into HostedLogDirs::all.
struct GatheredPartition : PartitionReplicas {
    /// A replica is not among `replicas`, because its host could not read it, it has too many holes, or the partition
    /// has too many replicas. A second directory of the same broker is skipped without setting this.
    bool hasLeftOutReplica = false;
    /// The offsets of the transaction markers that some host lacks and can write again.
    std::set<Offset> provenMarkers = {};
};

/// Calls `visit` for each partition of `cluster`, which is one of `logDirs.clusters`, in the order of their names.
/// On the way it
/// - counts the replicas in `counts`, and those of nodes without a result in `cluster`,
/// - supersedes the local incidents that the newest metadata refutes,
/// - updates HostedLogDir::hasCheckpoints and dirsOfDeletedTopics.
void gatherPartitions(HostedCluster& cluster, HostedLogDirs& logDirs, LocalIncidents& localIncidents,
                      ReplicaCounts& counts, const std::function<void(GatheredPartition&)>& visit);

} // namespace core
