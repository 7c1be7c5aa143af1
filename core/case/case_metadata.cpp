// Gives each broker of a case (case.cpp) the KRaft metadata that it would act on at its next startup. A node fetches
// from the quorum before it looks at its partitions, so its own metadata log alone would raise false alarms about stray
// partitions and topic IDs.
//   1. Metadata that the user gave is taken first, and else the broker's own copy, even if that is corrupt.
//   2. A broker without a copy borrows the first intact one of a peer.
//   3. An empty copy is filled from a peer that the broker could fetch from.
//   4. When all brokers are read, each learns of the replicas that it was assigned after its copy ends.
//
// Steps 2 and 3 differ on purpose. Where the metadata log is absent, it may only not have been collected, so any peer's
// copy is the best guess at it. Where it is there and empty, the node really has nothing, and will only get what Raft
// lets it fetch.
//
// Case and Broker are declared in case.h. A ClusterState is what one copy of the metadata log says, and Broker::cluster
// is the one chosen here. Its `asOf` is the offset up to which the log was read, and `lastEpoch` the quorum's epoch
// there.

#include <algorithm>

#include "core/base/kafka_names.h"
#include "core/case/case.h"
#include "core/case/unsent_files.h"
#include "core/storage/internal_topics/cluster_state.h"

namespace core {

namespace {

using SharedMetadata = std::shared_ptr<const ClusterState>;

bool hasMetadataRecords(const ClusterState& metadata)
{
    return metadata.asOf > Offset{0};
}

bool isIntactMetadata(const ClusterState& metadata)
{
    const bool hasCorruptRecords = metadata.lacksRecords();
    const bool skipsOffsets = metadata.quorum.gap.has_value(); // as when a segment is gone
    return !hasCorruptRecords && !skipsOffsets && hasMetadataRecords(metadata);
}

/// An intact copy beats a corrupt one. After that, the rule of Raft decides: the later epoch, then the longer log.
bool isMoreAdvanced(const ClusterState& a, const ClusterState& b)
{
    return std::tuple(isIntactMetadata(a), a.lastEpoch, a.asOf) > std::tuple(isIntactMetadata(b), b.lastEpoch, b.asOf);
}

/// Returns nothing if the log dir has no metadata log, or if it cannot be read.
std::optional<ClusterState> readableMetadataIn(const CaseLogDir& logDir, const RunContext& context)
{
    Result<std::optional<ClusterState>> read = readClusterState(*logDir.directory, context);
    return read ? std::move(read).value() : std::nullopt;
}

/// Makes the metadata log in this log dir, if there is one, the broker's, and tells whether there was one.
/// The first read error is kept in Broker::clusterError. In step 2 that can be the error of a peer's log.
bool takeMetadataFrom(const Case& subject, std::size_t logDir, Broker& broker, const RunContext& context)
{
    // Without its segments, only a snapshot would be read, and all later topics would seem unknown.
    if (isLogNotSent(subject, logDir, kClusterMetadataDir)) {
        return false;
    }
    Result<std::optional<ClusterState>> read = readClusterState(*subject.logDirs()[logDir].directory, context);
    if (!read) {
        if (!broker.clusterError) {
            broker.clusterError = read.error();
        }
        return false;
    }
    if (!read.value()) {
        return false;
    }
    broker.cluster = std::make_shared<const ClusterState>(*std::move(read).value());
    return true;
}

/// Step 2. If no peer has an intact copy, the last one that could be read stays.
void borrowMetadata(const Case& subject, Broker& broker, const RunContext& context)
{
    for (const std::size_t i : broker.peerLogDirs) {
        if (takeMetadataFrom(subject, i, broker, context) && isIntactMetadata(*broker.cluster)) {
            return;
        }
    }
}

/// Tells whether `fetcher` could get the peer's copy from the quorum. If the disks of all controllers (the voters) were
/// wiped, only a broker still has the old log. A controller never fetches from a broker, so it stays empty, and filling
/// it here would hide that loss.
bool canFetchMetadata(const Broker& fetcher, const Broker& peer, const ClusterState& copyOfPeer)
{
    const auto isVoter = [&copyOfPeer](const Broker& node) {
        return copyOfPeer.quorum.voters.contains(node.nodeId.value_or(-1));
    };
    return isIntactMetadata(copyOfPeer) && (isVoter(peer) || !isVoter(fetcher));
}

/// Returns what a node with an `empty` metadata log has after fetching. All that the records say comes from the peer. A
/// member that describes the node's own files or process must be kept here, because fetching does not change those, and
/// they can still stop the node.
ClusterState asFetchedInto(const ClusterState& empty, ClusterState fetched)
{
    fetched.quorum.bootstrapLevel = empty.quorum.bootstrapLevel; // from its bootstrap.checkpoint
    fetched.quorum.corruptSnapshot = empty.quorum.corruptSnapshot;
    fetched.quorum.corruptQuorumState = empty.quorum.corruptQuorumState;
    fetched.quorum.topicId = empty.quorum.topicId; // from the partition.metadata of its metadata log
    fetched.liveAsOf = empty.liveAsOf;             // a time that is set only if the node is running
    return fetched;
}

/// Step 3. An empty metadata log proves nothing about the partitions, since the node fetches everything first.
void fillEmptyMetadata(const Case& subject, Broker& broker, const RunContext& context)
{
    for (const std::size_t i : broker.peerLogDirs) {
        std::optional<ClusterState> copy = readableMetadataIn(subject.logDirs()[i], context);
        if (copy && canFetchMetadata(broker, subject.brokerOf(i), *copy)) {
            broker.cluster = std::make_shared<const ClusterState>(asFetchedInto(*broker.cluster, std::move(*copy)));
            return;
        }
    }
}

/// Step 4. A broker catches up with the quorum before it looks for strays. So a replica that it got after its own copy
/// of the metadata ends is no stray: that copy lost its end, or was collected before the partitions.
SharedMetadata withLaterReplicas(const SharedMetadata& own, const ClusterState& newest, std::int32_t node)
{
    // A copy that is still empty after step 3 had no peer to fetch from, so this node learns of no replicas either.
    const bool ownCopyIsEmpty = own->asOf == Offset{0};
    if (newest.asOf <= own->asOf || ownCopyIsEmpty) {
        return own;
    }

    std::shared_ptr<ClusterState> merged; // the metadata is large, so it is only copied when a replica must be added
    for (const auto& [topicId, topic] : newest.topics) {
        for (const auto& [number, partition] : topic.partitions) {
            const ClusterPartition* const inOwnCopy = own->partitionOf(topicId, number);
            const bool wasAssigned = inOwnCopy != nullptr && inOwnCopy->hasReplica(node);
            if (!partition.hasReplica(node) || wasAssigned) {
                continue;
            }

            if (merged == nullptr) {
                merged = std::make_shared<ClusterState>(*own);
            }
            // A topic that the own copy lacks is added whole. Of a known topic, only this partition is replaced.
            merged->topics.try_emplace(topicId, topic);
            merged->topics.at(topicId).partitions[number] = partition;
            merged->topicIdByName[topic.name] = topicId;
            if (newest.topicConfigs.contains(topic.name)) {
                merged->topicConfigs[topic.name] = newest.topicConfigs.at(topic.name);
            }
        }
    }
    return merged ? merged : own;
}

/// The metadata of a node that is only context was not read when the case was opened, and is read now.
SharedMetadata metadataOfNode(const std::vector<CaseLogDir>& logDirs, const Broker& node, const RunContext& context)
{
    if (node.inView || node.cluster != nullptr) {
        return node.cluster;
    }
    for (const std::size_t i : node.logDirs) {
        if (std::optional<ClusterState> copy = readableMetadataIn(logDirs[i], context)) {
            return std::make_shared<const ClusterState>(std::move(*copy));
        }
    }
    return nullptr;
}

} // namespace

void Case::readMetadataAndVersion(Broker& broker, const RunContext& context) const
{
    const RunContext quiet = context.withoutProgress();

    // Step 1.
    broker.cluster = given_.cluster;
    for (const std::size_t i : broker.logDirs) {
        if (broker.cluster == nullptr) {
            takeMetadataFrom(*this, i, broker, quiet);
        }
    }

    // Steps 2 and 3. A broker in ZooKeeper mode does not act on a metadata log, so it borrows none.
    if (broker.cluster == nullptr) {
        if (broker.kraft) {
            borrowMetadata(*this, broker, quiet);
        }
    } else if (!hasMetadataRecords(*broker.cluster)) {
        fillEmptyMetadata(*this, broker, quiet);
    }

    // The version comes last, because a KRaft node states it in the metadata.
    broker.writer = writerVersionOf(directoriesOf(broker.logDirs), broker.cluster.get());
}

void Case::catchUpWithPeers(const RunContext& context)
{
    // Metadata that the user gave is taken as it is.
    if (given_.cluster != nullptr) {
        return;
    }

    std::map<std::string, SharedMetadata> newestByCluster; // finding it can mean reading the log of every node
    for (Broker& broker : brokers_) {
        if (broker.cluster == nullptr || !broker.nodeId || broker.peerLogDirs.empty()) {
            continue;
        }
        SharedMetadata& newest = newestByCluster[broker.clusterId];
        if (newest == nullptr) {
            newest = newestMetadata(broker, context);
        }
        // `newest` is not null, because the broker's own metadata is among the candidates. Only a broker with a
        // successor is left out of them, and that has no peers.
        broker.cluster = withLaterReplicas(broker.cluster, *newest, *broker.nodeId);
    }
}

std::shared_ptr<const ClusterState> Case::newestMetadata(const Broker& broker, const RunContext& context) const
{
    SharedMetadata newest;
    for (const Broker& node : brokers_) {
        // A node with a successor has begun anew in another log dir, and its old metadata log no longer counts.
        const bool isOfSameCluster = node.clusterId == broker.clusterId && !node.successor;
        if (!isOfSameCluster) {
            continue;
        }
        const SharedMetadata copy = metadataOfNode(logDirs_, node, context);
        if (copy != nullptr && (newest == nullptr || isMoreAdvanced(*copy, *newest))) {
            newest = copy;
        }
    }
    return newest;
}

} // namespace core
