// A KRaft node states its version when it registers. In ZooKeeper mode nothing does, so the version is bounded by what
// each newer version would have added to the files:
//
//   0.10.1  time indexes
//   0.11    leader epoch checkpoints, the log start offset checkpoint, and message format 2
//   2.4     cluster.id in meta.properties
//   2.8     partition.metadata, although a broker of 2.8 can still be without it
//   3.7     directory.id in meta.properties, and content in the clean shutdown file
//   4.0     has no ZooKeeper mode

#include "core/case/writer_version.h"

#include <algorithm>

#include "core/base/kafka_names.h"
#include "core/broker/startup/start_node.h"
#include "core/storage/internal_topics/cluster_state.h"
#include "core/storage/segment/partition.h"

namespace core {

namespace {

using BrokerLogDirs = std::vector<std::shared_ptr<const Directory>>;

/// A broker adds its version's files to all its partitions, so a few of them tell.
constexpr std::size_t kSampledPartitions = 200;

/// Which kinds of files the log dirs of a broker have.
struct FilesSeen {
    bool segments = false;
    bool offsetIndexes = false;
    bool timeIndexes = false;
    bool since011 = false; // anything that came with Kafka 0.11 or later
    bool topicIds = false; // partition.metadata

    void addLogDir(const std::shared_ptr<const Directory>& logDir)
    {
        since011 = since011 || logDir->open(kLogStartFile);           // true if the file can be opened
        const auto noRootFiles = std::make_shared<const RootState>(); // the checkpoints need not be read for this
        std::size_t sampled = 0;
        for (const DirEntry& entry : namesOrNone(*logDir, "")) {
            // Topic IDs are the newest thing that a partition can show.
            if (topicIds || sampled == kSampledPartitions) {
                break;
            }
            if (entry.kind != EntryKind::Directory) {
                continue;
            }
            ++sampled;
            if (const Result<PartitionDir> partition = glancePartition(logDir, entry.name, noRootFiles)) {
                addPartition(partition.value());
            }
        }
    }

    void addPartition(const PartitionDir& partition)
    {
        topicIds = topicIds || partition.metadata.has_value(); // the file partition.metadata
        since011 = since011 || partition.leaderEpochs || topicIds;
        if (partition.segments.empty()) {
            return;
        }

        // The active segment is the one that the last version has written to.
        const Segment& active = partition.segments.back();
        segments = true;
        offsetIndexes = offsetIndexes || active.index;
        timeIndexes = timeIndexes || active.timeIndex;
        if (!since011) {
            const std::optional<BatchHeader> first = glanceSegment(partition, active).firstBatch;
            since011 = first && !first->isLegacy();
        }
    }
};

/// A version without its last part, such as "0.10" or "2.8", stands for the newest of that line.
WriterVersion atMost(const char* version)
{
    return {.release = parseRelease(version).value_or(kNewestRelease), .exact = false};
}

bool hasCleanShutdownFileWithContent(const std::shared_ptr<const Directory>& logDir)
{
    const Result<FileContent> file = logDir->open(kCleanShutdownFile);
    return file && file.value().size() > 0;
}

std::optional<WriterVersion> zooKeeperWriter(const BrokerLogDirs& logDirs, const StartIdentity& identity)
{
    // A log dir without a node ID shows no version, with one exception. The oldest versions write no meta.properties,
    // so a log dir that has none and has been used, as its recovery points show, may be theirs.
    const bool hasRecoveryPointFile = identity.recoveryPoints;
    const bool ranWithoutMetaProperties = identity.file == StartIdentity::File::Absent && hasRecoveryPointFile;
    if (!identity.nodeId && !ranWithoutMetaProperties) {
        return std::nullopt;
    }

    FilesSeen seen;
    for (const std::shared_ptr<const Directory>& logDir : logDirs) {
        seen.addLogDir(logDir);
    }

    if (seen.segments && !seen.since011 && !identity.hasClusterId) {
        // Absent time indexes only count beside offset indexes, since all indexes may have been deleted or left out.
        return atMost(seen.offsetIndexes && !seen.timeIndexes ? "0.10.0" : "0.10");
    }
    if (identity.file != StartIdentity::File::Read) {
        return std::nullopt; // with newer files, meta.properties was more likely lost than never written
    }
    if (!identity.hasClusterId) {
        return atMost("2.3");
    }

    const bool since37 = std::ranges::any_of(logDirs, hasCleanShutdownFileWithContent) || !identity.directoryId.empty();
    const bool lacksTopicIds = seen.segments && !seen.topicIds;
    return atMost(lacksTopicIds && !since37 ? "2.8" : "3.9");
}

/// A node registers with the newest metadata.version that its Kafka version supports.
std::optional<WriterVersion> registeredWriter(const ClusterState& cluster, std::int32_t node)
{
    const auto feature = cluster.features.find(kMetadataVersion);
    if (feature == cluster.features.end()) {
        return std::nullopt;
    }
    const auto& [featureName, levelInUse] = *feature;

    for (const auto* const registrations : {&cluster.quorum.brokers, &cluster.quorum.controllers}) {
        if (!registrations->contains(node)) {
            continue;
        }
        // No node can run below the level that the cluster uses. So a lower level is 0, for a registration that states
        // none, or is from before an upgrade. Neither shows the node's version.
        const auto newestLevel = registrations->at(node).newestLevel;
        if (newestLevel < levelInUse) {
            continue;
        }
        // "Exact" means that the node has stated the level, so this is no mere upper bound. Versions that share a level
        // cannot be told apart.
        if (const std::optional<Release> release = firstReleaseWithLevel(newestLevel)) {
            return WriterVersion{.release = std::min(*release, kNewestRelease), .exact = true};
        }
    }
    return std::nullopt;
}

std::optional<WriterVersion> kraftWriter(const StartIdentity& identity, const ClusterState* cluster)
{
    if (cluster == nullptr || !identity.nodeId) {
        return std::nullopt;
    }
    if (const std::optional<WriterVersion> registered = registeredWriter(*cluster, *identity.nodeId)) {
        return registered;
    }

    // Since 3.7, formatting and every startup add a directory.id, so a node without one is older. That is not concluded
    // if the cluster uses a feature level that 3.6 cannot run. Nor is it if the broker still has the meta.properties of
    // ZooKeeper mode, as in a migration: `identity.kraft` is then false.
    const WriterVersion before37 = atMost("3.6");
    const std::optional<RequiredRelease> required = requiredRelease(cluster);
    const bool metadataAllowsThat = !required || required->release <= before37.release;
    if (identity.kraft && identity.directoryId.empty() && metadataAllowsThat) {
        return before37;
    }
    return std::nullopt;
}

} // namespace

std::optional<WriterVersion> writerVersionOf(const std::vector<std::shared_ptr<const Directory>>& logDirs,
                                             const ClusterState* cluster)
{
    // The first log dir whose meta.properties has a node ID speaks for the broker, or else the last one.
    std::optional<StartIdentity> identity;
    bool kraft = cluster != nullptr;
    for (const std::shared_ptr<const Directory>& logDir : logDirs) {
        if (!logDir->hasRootFiles()) {
            continue;
        }
        const StartIdentity own = identityOf(*logDir, kNewestRelease);
        kraft = kraft || own.kraft || own.metadataLog;
        if (!identity || !identity->nodeId) {
            identity = own;
        }
    }

    if (!identity) {
        return std::nullopt;
    }
    return kraft ? kraftWriter(*identity, cluster) : zooKeeperWriter(logDirs, *identity);
}

} // namespace core
