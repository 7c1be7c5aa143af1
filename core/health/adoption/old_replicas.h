#pragma once
// The partition dirs of brokers, held against cluster metadata that may be younger than they are.

#include "core/case/case.h"
#include "core/insight/local_replicas.h"

namespace core {

using ReplicasByKey = std::map<PartitionKey, std::vector<PartitionDir>>;

/// Those of topics that another cluster can adopt. `only` is the name of one partition dir.
void addReplicasIn(const std::shared_ptr<const Directory>& logDir, PartitionDirState state, ReplicasByKey& replicas,
                   const std::string& only = {});
ReplicasByKey replicasIn(const Case& subject, const std::vector<std::size_t>& logDirs,
                         PartitionDirState state = PartitionDirState::Live);

bool hasLogBytes(const PartitionDir& partition);
/// Empty if it has none.
std::string topicIdIn(const PartitionDir& partition);
bool anyReplica(const ReplicasByKey& replicas, const std::function<bool(const PartitionDir&)>& test);
bool knowsRecordsOf(const ClusterState* cluster, const ReplicasByKey& replicas);
/// It is readable from its first record on.
bool isCompleteMetadata(const ClusterState* cluster);
/// The metadata must be complete.
bool beginsBeforeCluster(const PartitionDir& partition, const ClusterState& cluster);

} // namespace core
