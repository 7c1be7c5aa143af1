#include "core/health/adoption/old_replicas.h"

#include <algorithm>

namespace core {

namespace {

/// The records of the other internal topics refer to topic IDs, and mean nothing in another cluster.
bool isAdoptable(const std::string& topic)
{
    return topic != kMetadataTopic && topic != kShareStateTopic && topic != kRemoteLogMetadataTopic;
}

} // namespace

void addReplicasIn(const std::shared_ptr<const Directory>& logDir, PartitionDirState state, ReplicasByKey& replicas,
                   const std::string& only)
{
    const Result<LogDirListing> listing = listLogDir(*logDir);
    const Result<std::shared_ptr<const RootState>> root = readRoot(*logDir);
    if (!listing || !root) {
        return;
    }
    for (const std::string& dir : listing.value().partitionDirs) {
        const std::optional<PartitionDirName> name = parsePartitionDirName(dir);
        if (!name || name->state != state || !isAdoptable(name->topic) || !(only.empty() || only == dir)) {
            continue;
        }
        // One that cannot be listed gets an unreadable segment, so that it is not mistaken for empty.
        Result<PartitionDir> partition = glancePartition(logDir, dir, root.value());
        replicas[{name->topic, name->partition}].push_back(
            partition ? std::move(partition).value()
                      : PartitionDir{logDir, dir, name, {}, {}, {Segment{}}, {}, {}, root.value(), {}, {}, {}, {}});
    }
}

ReplicasByKey replicasIn(const Case& subject, const std::vector<std::size_t>& logDirs, PartitionDirState state)
{
    ReplicasByKey replicas;
    for (const std::shared_ptr<const Directory>& logDir : subject.directoriesOf(logDirs)) {
        addReplicasIn(logDir, state, replicas);
    }
    return replicas;
}

bool hasLogBytes(const PartitionDir& partition)
{
    return partition.logBytes() > 0;
}

std::string topicIdIn(const PartitionDir& partition)
{
    return partition.metadata && !partition.metadata->fault ? partition.metadata->topicId : std::string();
}

bool anyReplica(const ReplicasByKey& replicas, const std::function<bool(const PartitionDir&)>& test)
{
    return std::ranges::any_of(replicas, [&](const auto& each) { return std::ranges::any_of(each.second, test); });
}

bool knowsRecordsOf(const ClusterState* cluster, const ReplicasByKey& replicas)
{
    return cluster != nullptr && anyReplica(replicas, [cluster](const PartitionDir& each) {
               return hasLogBytes(each) && cluster->topicOfId(topicIdIn(each)) != nullptr;
           });
}

bool isCompleteMetadata(const ClusterState* cluster)
{
    return cluster != nullptr && cluster->quorum.created && cluster->isWhole() && !cluster->quorum.duplicateTopic;
}

/// Not a proof: producers choose the timestamps.
bool beginsBeforeCluster(const PartitionDir& partition, const ClusterState& cluster)
{
    const std::optional<TimestampMs> first =
        partition.segments.empty() ? std::nullopt : glanceSegment(partition, partition.segments.front()).firstTimestamp;
    return first && first->value >= 0 && *first < *cluster.quorum.created;
}

} // namespace core
