#pragma once
// A KRaft cluster of the case in the role of the one that adopts, and where the case has old files for it when the user
// has named none with --adopt.

#include "core/diagnosis/adoption/old_replicas.h"

namespace core {

/// The nodes in view that have one cluster ID.
struct NewCluster {
    std::vector<std::size_t> logDirs = {};             // indexes into Case::logDirs()
    std::shared_ptr<const ClusterState> metadata = {}; // the newest copy among the nodes; may be empty, but never null
    ReplicasByKey replicas = {};                       // the live partition dirs in those log dirs
    ReplicasByKey oldStrays = {};                      // the directories for which isOldStray() holds
    /// The topic of an old -stray directory was created again, and a replica of the new partition is still empty.
    bool awaitsOldStrays = false;
};

NewCluster readNewCluster(const Case& kafkaCase, const std::string& clusterId);

/// Whether this is a -stray directory with records from before the cluster, of a topic that the cluster never had. A
/// broker leaves those when it starts on old partitions with new metadata. The metadata must be complete.
bool isOldStray(const PartitionDir& partition, const ClusterState& metadata);

/// If the cluster has no records yet, returns the log dirs of the other brokers in view that have lost their metadata.
std::vector<CaseInput> logDirsOfOrphanedBrokers(const Case& kafkaCase, const NewCluster& cluster);

/// If the cluster awaits old -stray directories, returns the log dirs from which to take their records.
std::vector<CaseInput> logDirsWithRecordsOfStrays(const Case& kafkaCase, const NewCluster& cluster);

} // namespace core
