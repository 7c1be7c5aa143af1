#pragma once
// Lists the partition dirs of log dirs by topic and partition, and asks how they relate to cluster metadata that may be
// younger than they are. Nothing here scans a log: only names, small files and first batch headers are read.

#include "core/case/case.h"
#include "core/records/statistics/local_replicas.h"

namespace core {

/// The directories of each partition, from one log dir or from several.
using ReplicasByKey = std::map<PartitionKey, std::vector<PartitionDir>>;

/// Adds the partition dirs of `logDir` that are in `state`, such as live or -stray. Internal topics that no other
/// cluster can adopt are left out. If `onlyDir` is not empty, only the partition dir of that name is added.
/// Returns the error if the log dir cannot be read, in which case not even the names of its partitions are known.
std::optional<Error> addReplicasIn(const std::shared_ptr<const Directory>& logDir, PartitionDirState state,
                                   ReplicasByKey& replicas, const std::string& onlyDir = {});
/// Lists the same for several log dirs, which are given as indexes into Case::logDirs(). One that cannot be read adds
/// nothing, and is reported by its ordinary check.
ReplicasByKey replicasIn(const Case& kafkaCase, const std::vector<std::size_t>& logDirs,
                         PartitionDirState state = PartitionDirState::Live);
/// Also lists the -stray directories, since a broker that has started without its metadata has renamed its partitions.
ReplicasByKey liveAndStrayReplicasIn(const Case& kafkaCase, const std::vector<std::size_t>& logDirs);
/// Whether the root of the log dir has a file or directory of this name. False if that cannot be read.
bool logDirContains(const Directory& logDir, const std::string& name);

/// Returns nothing if the node has no metadata log of its own. Broker::cluster is then that of a peer.
std::optional<std::size_t> logDirWithMetadataLog(const Case& kafkaCase, const Broker& node);

using ReplicaTest = std::function<bool(const PartitionDir&)>;
bool anyReplica(const ReplicasByKey& replicas, const ReplicaTest& test);
/// Whether any of the partition's .log files is not empty.
bool hasLogBytes(const PartitionDir& partition);
/// Whether the topic is an internal one, such as __consumer_offsets.
bool hasInternalTopicName(const std::string& topic);

/// Whether the metadata log is readable from its first record on, and was written by one quorum. Only then is it known
/// when the cluster was created, and only then does the absence of a topic prove that the cluster never had it.
bool isCompleteMetadata(const ClusterState* metadata);
/// Whether the metadata has the topic ID of a replica that has records. False without metadata.
bool knowsRecordsOf(const ClusterState* metadata, const ReplicasByKey& replicas);
/// Whether the metadata has the partition's topic ID, or the deletion of that topic.
bool hasOrHadTopicOf(const ClusterState& metadata, const PartitionDir& partition);
/// Whether the partition's first batch is older than the cluster. That is a sign and no proof, because producers choose
/// the timestamps. The metadata must be complete.
bool beginsBeforeCluster(const PartitionDir& partition, const ClusterState& metadata);
/// Finds a partition by its topic's name, whatever the topic ID. Returns null if the metadata has no such partition.
const ClusterPartition* partitionNamed(const ClusterState& metadata, const PartitionKey& key);

} // namespace core
