#pragma once
// The procedure for the merged results of a cluster in which some hosts have only an empty disk.

#include "core/remedy/steps/command_lines/cluster_hosts.h"
#include "core/remedy/steps/procedure/procedure.h"
#include "core/storage/internal_topics/cluster_state.h"

namespace core {

/// A node has one of these, however many of its disks are new.
struct ReplacedDisk {
    std::int32_t node = 0;
    std::string logDir = {};          // on its host; it gets the restored replicas
    std::int64_t unnamedReplicas = 0; // that it had besides those in `assignments`, and that no other host has
};

struct ClusterWithNewDisks {
    ClusterHosts hosts = {};              // including those with the new disks
    std::vector<ReplacedDisk> disks = {}; // at least one
    std::string clusterId = {};
    const ClusterState* assignments = nullptr; // the partitions and the voters; null if ZooKeeper has them
};

/// Returns nothing if these steps cannot help, or if one of the findings must be dealt with first.
std::optional<Procedure> procedureForNewDisks(ClusterWithNewDisks cluster, std::span<const Finding> findings);

} // namespace core
