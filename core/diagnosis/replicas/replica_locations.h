#pragma once
// Finds the partitions of a cluster whose replicas can be compared, and the log dir of each replica.

#include "core/diagnosis/replicas/listed_cluster.h"

namespace core {

/// The log dir of the case in which one replica is, or belongs.
struct ReplicaLocation {
    std::size_t logDir = 0;
    bool absent = false; // the broker must have the partition dir there, and has not
};

using LocationsByPartition = std::map<std::string, std::vector<ReplicaLocation>>; // by the name of the partition dir

/// Returns the partitions that have at least two replicas, present or absent, of which at least one is in view. Each
/// node has at most one replica of a partition in the result.
LocationsByPartition locateReplicas(const Case& openedCase, const ListedCluster& cluster);

} // namespace core
