// Users often give `check` everything that they have, without --adopt. Two situations are clear enough to propose an
// adoption unasked:
//   - An unused cluster lies beside brokers whose records no metadata knows (logDirsOfOrphanedBrokers).
//   - A cluster has started on old partitions, for example on a restored volume, and renamed them to -stray. Their
//     topics were then created again, and are empty (logDirsWithRecordsOfStrays).
// Both rest on what the metadata lacks, so they need metadata that is complete: readable from offset 0 on, and
// written by one quorum.

#include "core/diagnosis/adoption/new_cluster.h"

#include <algorithm>

namespace core {

namespace {

/// Orders copies of the metadata log as Raft does: by the epoch of the last batch, and then by the end offset (`asOf`).
bool isAtLeastAsNew(const ClusterState& copy, const ClusterState& other)
{
    if (copy.lastEpoch != other.lastEpoch) {
        return copy.lastEpoch > other.lastEpoch;
    }
    return copy.asOf >= other.asOf;
}

bool hasEmptyReplicaOf(const NewCluster& cluster, const PartitionKey& key)
{
    if (partitionNamed(*cluster.metadata, key) == nullptr || !cluster.replicas.contains(key)) {
        return false;
    }
    return !std::ranges::all_of(cluster.replicas.at(key), hasLogBytes);
}

void findOldStrays(const Case& kafkaCase, NewCluster& cluster)
{
    for (const auto& [key, strays] : replicasIn(kafkaCase, cluster.logDirs, PartitionDirState::Stray)) {
        for (const PartitionDir& stray : strays) {
            if (isOldStray(stray, *cluster.metadata)) {
                cluster.oldStrays[key].push_back(stray);
                // One topic that was created again shows that the user wants the old records, and all of them are
                // offered.
                cluster.awaitsOldStrays = cluster.awaitsOldStrays || hasEmptyReplicaOf(cluster, key);
            }
        }
    }
}

bool isInViewOutside(const Broker& broker, const NewCluster& cluster)
{
    return broker.inView && std::ranges::count(cluster.logDirs, broker.logDirs.front()) == 0;
}

std::vector<CaseInput> logDirsAsInputs(const Case& kafkaCase, const std::vector<std::size_t>& logDirs)
{
    std::vector<CaseInput> inputs;
    for (const std::shared_ptr<const Directory>& logDir : kafkaCase.directoriesOf(logDirs)) {
        inputs.push_back({Opened{.directory = logDir}});
    }
    return inputs;
}

/// Whether `broker`, which is no node of the new cluster, has records that are meant for it.
bool isOrphanedBroker(const Case& kafkaCase, const Broker& broker, const ClusterState& newMetadata)
{
    // A broker with a broker.id has its metadata in ZooKeeper, so the files cannot show that it is lost.
    // Partitions without a meta.properties have no ID and may be of either mode, so they are judged below.
    if (broker.nodeId && !broker.kraft) {
        return false;
    }

    // A broker whose own metadata has topics belongs to another cluster that works. One without any metadata may just
    // have been copied without it, so it counts only if somebody has created one of its topics in the new cluster.
    const ReplicasByKey replicas = replicasIn(kafkaCase, broker.logDirs);
    const auto wasCreatedAgain = [&newMetadata](const PartitionDir& replica) {
        return newMetadata.topicNamed(replica.name->topic) != nullptr;
    };
    const bool hasLostMetadata =
        broker.cluster != nullptr ? broker.cluster->topics.empty() : anyReplica(replicas, wasCreatedAgain);

    // If the new metadata has the topic ID of these records, they are not orphaned, and there is nothing to adopt.
    return hasLostMetadata && anyReplica(replicas, hasLogBytes) && !knowsRecordsOf(&newMetadata, replicas);
}

/// Returns the log dirs of the brokers outside the cluster that have a topic of its old -stray directories.
std::vector<std::size_t> logDirsWithTopicsOfStrays(const Case& kafkaCase, const NewCluster& cluster)
{
    std::set<std::string> topicIds;
    for (const auto& [key, strays] : cluster.oldStrays) {
        for (const PartitionDir& stray : strays) {
            topicIds.insert(topicIdOf(stray));
        }
    }
    topicIds.erase(""); // two directories without a topic ID need not be of one topic
    const auto isOfSuchTopic = [&](const PartitionDir& replica) { return topicIds.contains(topicIdOf(replica)); };

    std::vector<std::size_t> logDirs;
    for (const Broker& broker : kafkaCase.brokers()) {
        if (isInViewOutside(broker, cluster) && anyReplica(replicasIn(kafkaCase, broker.logDirs), isOfSuchTopic)) {
            std::ranges::copy(broker.logDirs, std::back_inserter(logDirs));
        }
    }
    return logDirs;
}

/// Whether `replicas` has a log of the same partition that ends no earlier than `stray`.
bool reachesEndOfStray(const ReplicasByKey& replicas, const PartitionDir& stray)
{
    const PartitionKey key{stray.name->topic, stray.name->partition};
    const auto isLongEnough = [&stray](const PartitionDir& each) { return glanceLogEnd(each) >= glanceLogEnd(stray); };
    return replicas.contains(key) && std::ranges::any_of(replicas.at(key), isLongEnough);
}

} // namespace

NewCluster readNewCluster(const Case& kafkaCase, const std::string& clusterId)
{
    NewCluster cluster{.metadata = std::make_shared<const ClusterState>()};
    for (const Broker& broker : kafkaCase.brokers()) {
        if (!broker.inView || !broker.kraft || broker.clusterId != clusterId) {
            continue;
        }
        std::ranges::copy(broker.logDirs, std::back_inserter(cluster.logDirs));
        if (broker.cluster != nullptr && isAtLeastAsNew(*broker.cluster, *cluster.metadata)) {
            cluster.metadata = broker.cluster;
        }
    }

    cluster.replicas = replicasIn(kafkaCase, cluster.logDirs);
    if (isCompleteMetadata(cluster.metadata.get())) {
        findOldStrays(kafkaCase, cluster);
    }
    return cluster;
}

bool isOldStray(const PartitionDir& partition, const ClusterState& metadata)
{
    return partition.name->state == PartitionDirState::Stray && !hasOrHadTopicOf(metadata, partition) &&
           beginsBeforeCluster(partition, metadata);
}

std::vector<CaseInput> logDirsOfOrphanedBrokers(const Case& kafkaCase, const NewCluster& cluster)
{
    if (!isCompleteMetadata(cluster.metadata.get()) || anyReplica(cluster.replicas, hasLogBytes)) {
        return {};
    }

    std::vector<std::size_t> logDirs;
    for (const Broker& broker : kafkaCase.brokers()) {
        if (isInViewOutside(broker, cluster) && isOrphanedBroker(kafkaCase, broker, *cluster.metadata)) {
            std::ranges::copy(broker.logDirs, std::back_inserter(logDirs));
        }
    }
    return logDirsAsInputs(kafkaCase, logDirs);
}

std::vector<CaseInput> logDirsWithRecordsOfStrays(const Case& kafkaCase, const NewCluster& cluster)
{
    if (!cluster.awaitsOldStrays) {
        return {};
    }

    // The old cluster's log dirs are the better source if the case has them, because their checkpoints still have the
    // log start offsets. But they may be a snapshot of a volume that was taken before the last records were written.
    const std::vector<std::size_t> oldLogDirs = logDirsWithTopicsOfStrays(kafkaCase, cluster);
    const ReplicasByKey oldReplicas = replicasIn(kafkaCase, oldLogDirs);
    const bool straysHaveMore = anyReplica(cluster.oldStrays, [&oldReplicas](const PartitionDir& stray) {
        return !reachesEndOfStray(oldReplicas, stray);
    });

    // The result is what --adopt would name, which is whole log dirs, so one source is chosen for all partitions. If
    // the case has no old log dirs, the strays always have more. Of the new cluster's own log dirs, an adoption takes
    // only the -stray directories.
    return logDirsAsInputs(kafkaCase, straysHaveMore ? cluster.logDirs : oldLogDirs);
}

} // namespace core
