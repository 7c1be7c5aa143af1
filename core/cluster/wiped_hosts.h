#pragma once
// Recognizes brokers that have lost all their files, meta.properties included.

#include "core/cluster/local_incidents.h"
#include "core/cluster/merged_causes.h"
#include "core/cluster/merged_groups.h"

namespace core {

/// Adds an incident for each host whose empty folder must be the log dir of a broker that the metadata expects. All
/// partitions must have been gathered, because that counts the replicas of the nodes without a result.
void reportWipedHosts(const HostedLogDirs& logDirs, LocalIncidents& localIncidents, MergedCauses& causes);

/// Adds an incident for each new disk whose broker is assigned partitions that no result lists, not even as absent. A
/// host that has lost its metadata cannot name those, and no other has a replica of them.
void reportUnlistedReplicas(const HostedLogDirs& logDirs, const MergedGroups& groups, MergedCauses& causes);

/// Rebuilds the assignments of the whole cluster. The newest metadata is added last, so it decides on each partition.
ClusterState assignmentsOf(const HostedCluster& cluster, const HostedLogDirs& logDirs);

} // namespace core
