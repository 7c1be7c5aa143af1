// Small queries for the checks about adoption, which gives the partitions of a cluster whose metadata is gone to a new
// KRaft cluster. Those checks must tell old partition dirs from the ones that the present cluster has created.
//
// ClusterState is what the KRaft metadata log says, and its `quorum.created` the time of that log's first record. The
// case is everything that the user gave. A glance reads only names, sizes, small files and the ends of files, and
// RootState has the files directly in a log dir, such as the checkpoints.

#include "core/diagnosis/adoption/old_replicas.h"

#include <algorithm>

#include "core/base/kafka_names.h"

namespace core {

namespace {

/// The records of these internal topics refer to topic IDs, and so mean nothing in another cluster.
bool isBoundToItsCluster(const std::string& topic)
{
    return topic == kMetadataTopic || topic == kShareStateTopic || topic == kRemoteLogMetadataTopic;
}

/// Stands for a partition dir that cannot be listed. Its one segment cannot be opened, so a scan finds the replica
/// corrupt instead of taking it for an empty log.
PartitionDir unlistableReplica(const std::shared_ptr<const Directory>& logDir, const std::string& dir,
                               const PartitionDirName& name, const std::shared_ptr<const RootState>& root)
{
    PartitionDir replica;
    replica.directory = logDir;
    replica.dir = dir;
    replica.name = name;
    replica.segments = {Segment{}};
    replica.root = root;
    return replica;
}

} // namespace

std::optional<Error> addReplicasIn(const std::shared_ptr<const Directory>& logDir, PartitionDirState state,
                                   ReplicasByKey& replicas, const std::string& onlyDir)
{
    const Result<LogDirListing> listing = listLogDir(*logDir);
    const Result<std::shared_ptr<const RootState>> root = readRoot(*logDir);
    if (!listing || !root) {
        return listing ? root.error() : listing.error();
    }

    for (const std::string& dir : listing.value().partitionDirs) {
        if (!onlyDir.empty() && dir != onlyDir) {
            continue;
        }
        const std::optional<PartitionDirName> name = parsePartitionDirName(dir);
        if (!name || name->state != state || isBoundToItsCluster(name->topic)) {
            continue;
        }

        Result<PartitionDir> replica = glancePartition(logDir, dir, root.value());
        replicas[{name->topic, name->partition}].push_back(
            replica ? std::move(replica).value() : unlistableReplica(logDir, dir, *name, root.value()));
    }
    return std::nullopt;
}

ReplicasByKey replicasIn(const Case& kafkaCase, const std::vector<std::size_t>& logDirs, PartitionDirState state)
{
    ReplicasByKey replicas;
    for (const std::shared_ptr<const Directory>& logDir : kafkaCase.directoriesOf(logDirs)) {
        addReplicasIn(logDir, state, replicas);
    }
    return replicas;
}

ReplicasByKey liveAndStrayReplicasIn(const Case& kafkaCase, const std::vector<std::size_t>& logDirs)
{
    ReplicasByKey replicas = replicasIn(kafkaCase, logDirs);
    for (const std::shared_ptr<const Directory>& logDir : kafkaCase.directoriesOf(logDirs)) {
        addReplicasIn(logDir, PartitionDirState::Stray, replicas);
    }
    return replicas;
}

bool logDirContains(const Directory& logDir, const std::string& name)
{
    const auto entry = logDir.find(name);
    return entry && entry.value();
}

std::optional<std::size_t> logDirWithMetadataLog(const Case& kafkaCase, const Broker& node)
{
    for (const std::size_t logDir : node.logDirs) {
        if (logDirContains(*kafkaCase.logDirs()[logDir].directory, kClusterMetadataDir)) {
            return logDir;
        }
    }
    return std::nullopt;
}

bool anyReplica(const ReplicasByKey& replicas, const ReplicaTest& test)
{
    for (const auto& [key, dirs] : replicas) {
        if (std::ranges::any_of(dirs, test)) {
            return true;
        }
    }
    return false;
}

bool hasLogBytes(const PartitionDir& partition)
{
    return partition.logBytes() > 0;
}

bool hasInternalTopicName(const std::string& topic)
{
    return topic.starts_with("__");
}

bool isCompleteMetadata(const ClusterState* metadata)
{
    if (metadata == nullptr) {
        return false;
    }
    const bool hasFirstRecord = metadata->quorum.created.has_value();
    const bool noRecordIsSkippedOrMissing = metadata->isWhole();
    // A single quorum never creates a topic name twice without deleting it in between.
    const bool writtenByTwoQuorums = metadata->quorum.duplicateTopic.has_value();
    return hasFirstRecord && noRecordIsSkippedOrMissing && !writtenByTwoQuorums;
}

bool knowsRecordsOf(const ClusterState* metadata, const ReplicasByKey& replicas)
{
    if (metadata == nullptr) {
        return false;
    }
    return anyReplica(replicas, [metadata](const PartitionDir& replica) {
        return hasLogBytes(replica) && metadata->topicOfId(topicIdOf(replica)) != nullptr;
    });
}

bool hasOrHadTopicOf(const ClusterState& metadata, const PartitionDir& partition)
{
    const std::string topicId = topicIdOf(partition);
    return metadata.topicOfId(topicId) != nullptr || metadata.quorum.deletedTopicIds.contains(topicId);
}

bool beginsBeforeCluster(const PartitionDir& partition, const ClusterState& metadata)
{
    if (partition.segments.empty()) {
        return false;
    }
    const std::optional<TimestampMs> first = glanceSegment(partition, partition.segments.front()).firstTimestamp;
    const bool hasTimestamp = first && first->value >= 0; // Kafka writes -1 for none
    return hasTimestamp && *first < *metadata.quorum.created;
}

const ClusterPartition* partitionNamed(const ClusterState& metadata, const PartitionKey& key)
{
    const ClusterTopic* const topic = metadata.topicNamed(key.topic);
    return topic != nullptr ? metadata.partitionOf(topic->id, key.partition) : nullptr;
}

} // namespace core
