// Each log dir starts as a broker of its own. Three rounds then merge those that are disks of one broker, from the
// surest evidence to the weakest:
//   1. The same node ID, in the same cluster.
//   2. The same node ID in another cluster, which is a volume left over from that cluster.
//   3. No node ID, or another one, where the partitions fit together.
// Log dirs of different containers, or with metadata logs that were created at different times, are never merged. One
// of them may have replaced the other, and is then noted as its newer setup.

#include "core/storage/input/brokers.h"

#include <algorithm>

#include "core/base/kafka_names.h"
#include "core/format/batch.h"
#include "core/format/file_name.h"
#include "core/format/text_files.h"

namespace core {

namespace {

constexpr std::uint64_t kMaxMetaPropertiesBytes = 65'536;

/// Some images default to log.dirs=/kafka/kafka-logs-$HOSTNAME, and Docker names a host by its container's ID.
std::string containerOf(std::string_view path)
{
    constexpr std::size_t kDigits = 12;
    path = path.substr(0, path.find_last_not_of('/') + 1);
    const std::string_view id = path.substr(path.find_last_not_of("0123456789abcdef") + 1);
    return id.size() == kDigits && path.substr(0, path.size() - kDigits).ends_with("kafka-logs-") ? std::string(id)
                                                                                                  : "";
}

/// Reads what tells an earlier setup of a broker from a later one.
void readHistory(const Directory& logDir, BrokerDirs& broker)
{
    const auto writtenAt = [&](const char* file) {
        const std::optional<DirEntry> found = entryOrNone(logDir, file);
        return found ? found->mtimeMs : 0;
    };
    broker.container = containerOf(logDir.displayPath(""));
    broker.startedMs = writtenAt(kMetaPropertiesFile);
    broker.lastWriteMs = std::max(broker.startedMs, writtenAt(kRecoveryPointFile));

    if (!broker.partitions.contains(kClusterMetadataDir)) {
        return;
    }
    const Result<FileContent> log = logDir.open(std::string(kClusterMetadataDir) + '/' + segmentFileName({0}, ".log"));
    if (const std::optional<BatchHeader> first = log ? readBatchHeader(log.value().bytes(), 0) : std::nullopt) {
        broker.metadataCreated = first->maxTimestamp;
    }
}

BrokerDirs identify(const Directory& logDir, std::size_t index)
{
    BrokerDirs broker{.logDirs = {index}, .partitions = partitionNamesIn(logDir), .rootFiles = logDir.hasRootFiles()};
    readHistory(logDir, broker);

    const Result<FileContent> content = logDir.open(kMetaPropertiesFile);
    if (!content || content.value().size() > kMaxMetaPropertiesBytes) {
        return broker;
    }
    const MetaProperties meta = readMetaProperties(content.value().bytes());
    const auto property = [&meta](const char* key) {
        const std::string* const value = meta.find(key);
        return value != nullptr ? *value : std::string();
    };

    // With ZooKeeper, the ID is called broker.id.
    broker.kraft = !property("node.id").empty();
    broker.nodeId = property(broker.kraft ? "node.id" : "broker.id");
    broker.clusterId = property("cluster.id");
    if (const std::string id = property("directory.id"); !id.empty()) {
        broker.directoryIds.insert(id);
    }
    return broker;
}

bool intersect(const std::set<std::string>& a, const std::set<std::string>& b)
{
    return std::ranges::any_of(a, [&b](const std::string& each) { return b.contains(each); });
}

bool clustersDiffer(const BrokerDirs& a, const BrokerDirs& b)
{
    return !a.clusterId.empty() && !b.clusterId.empty() && a.clusterId != b.clusterId;
}

bool sameNode(const BrokerDirs& a, const BrokerDirs& b)
{
    return !a.nodeId.empty() && a.nodeId == b.nodeId;
}

/// The same disk at two moments. Before Kafka 3.7 there is no directory.id to prove it.
bool areCopies(const BrokerDirs& a, const BrokerDirs& b)
{
    if (a.directoryIds.empty() || b.directoryIds.empty()) {
        return a.partitions.size() > 1 && a.partitions == b.partitions;
    }
    return intersect(a.directoryIds, b.directoryIds) && intersect(a.partitions, b.partitions);
}

bool haveMetadataLogs(const BrokerDirs& a, const BrokerDirs& b)
{
    return a.partitions.contains(kClusterMetadataDir) && b.partitions.contains(kClusterMetadataDir);
}

/// A KRaft node keeps its metadata log on one disk, so a side without it can be a further disk of the other.
bool isOneWithoutMetadataLog(const BrokerDirs& a, const BrokerDirs& b)
{
    return a.partitions.contains(kClusterMetadataDir) != b.partitions.contains(kClusterMetadataDir);
}

bool containersDiffer(const BrokerDirs& a, const BrokerDirs& b)
{
    return !a.container.empty() && !b.container.empty() && a.container != b.container;
}

bool metadataLogsDiffer(const BrokerDirs& a, const BrokerDirs& b)
{
    return a.metadataCreated && b.metadataCreated && a.metadataCreated != b.metadataCreated;
}

/// Whether the broker of `old` began anew in `next`: after its storage was formatted again, or in a new container.
bool isSucceededBy(const BrokerDirs& old, const BrokerDirs& next)
{
    if (sameNode(old, next) && !clustersDiffer(old, next) && metadataLogsDiffer(old, next)) {
        return old.metadataCreated < next.metadataCreated;
    }
    // Without broker.id, each new log dir gets the next ID from 1001 on.
    // A broker with such an ID gets another one in its new container, so only the times show the succession.
    const auto generated = [](const BrokerDirs& each) { return !each.kraft && each.nodeId.size() == 4; };
    return containersDiffer(old, next) && old.lastWriteMs < next.lastWriteMs &&
           (sameNode(old, next) || (generated(old) && generated(next) && old.lastWriteMs <= next.startedMs));
}

void findNewerSetups(std::vector<BrokerDirs>& brokers)
{
    for (BrokerDirs& old : brokers) {
        const BrokerDirs* newest = nullptr;
        for (const BrokerDirs& next : brokers) {
            if (isSucceededBy(old, next) && (newest == nullptr || isSucceededBy(*newest, next))) {
                newest = &next;
                old.newerSetup = next.logDirs.front();
            }
        }
    }
}

/// Merges each broker into the first earlier one with which it belongs together.
void mergeBrokers(std::vector<BrokerDirs>& brokers,
                  const std::function<bool(const BrokerDirs&, const BrokerDirs&)>& belongTogether)
{
    std::vector<BrokerDirs> merged;
    for (BrokerDirs& next : brokers) {
        const auto into = std::ranges::find_if(merged, [&](const BrokerDirs& each) {
            return !containersDiffer(each, next) && !metadataLogsDiffer(each, next) && belongTogether(each, next);
        });
        if (into == merged.end()) {
            merged.push_back(std::move(next));
            continue;
        }

        into->mixedClusters = into->mixedClusters || clustersDiffer(*into, next);
        if (into->nodeId.empty()) {
            into->nodeId = next.nodeId;
            into->clusterId = next.clusterId;
        }
        into->logDirs.insert(into->logDirs.end(), next.logDirs.begin(), next.logDirs.end());
        std::ranges::sort(into->logDirs);
        into->metadataCreated = std::max(into->metadataCreated, next.metadataCreated);
        into->directoryIds.merge(next.directoryIds);
        into->partitions.merge(next.partitions);
    }
    brokers = std::move(merged);
}

/// Two copies of one disk stay apart, and so do two log dirs with a metadata log each, unless the user listed them.
void mergeDisksOfOneNode(std::vector<BrokerDirs>& brokers, bool listed)
{
    mergeBrokers(brokers, [listed](const BrokerDirs& a, const BrokerDirs& b) {
        return sameNode(a, b) && !clustersDiffer(a, b) && (listed || !(areCopies(a, b) || haveMetadataLogs(a, b)));
    });
}

/// Two clusters can use the same node IDs. So the log dirs stay apart if each looks like a whole broker, or if both
/// clusters use ZooKeeper and have further brokers here.
void mergeVolumesOfOtherClusters(std::vector<BrokerDirs>& brokers, bool listed)
{
    std::map<std::string, std::set<std::string>> nodes; // by cluster ID
    for (const BrokerDirs& broker : brokers) {
        nodes[broker.clusterId].insert(broker.nodeId);
    }

    mergeBrokers(brokers, [listed, &nodes](const BrokerDirs& a, const BrokerDirs& b) {
        // The disks of one broker have no partition in common, so a common one suggests two whole brokers.
        const bool areWhole = intersect(a.partitions, b.partitions) && !(listed && isOneWithoutMetadataLog(a, b));
        const bool havePeers = nodes[a.clusterId].size() > 1 && nodes[b.clusterId].size() > 1;
        const bool separate = areWhole || (havePeers && !a.kraft && !b.kraft);
        return sameNode(a, b) && clustersDiffer(a, b) && !separate;
    });
}

/// A broker has each partition on one disk only, so log dirs without a common partition can be its disks.
void mergeByPartitions(std::vector<BrokerDirs>& brokers, bool listed)
{
    const auto identified = std::ranges::count_if(brokers, [](const BrokerDirs& each) { return !each.nodeId.empty(); });
    mergeBrokers(brokers, [listed, identified](const BrokerDirs& a, const BrokerDirs& b) {
        const bool disjoint = !intersect(a.partitions, b.partitions);
        // Among several known brokers, nothing tells whose disk a log dir without an ID is.
        if (a.nodeId.empty() || b.nodeId.empty()) {
            return identified <= 1 && (disjoint || (listed && a.rootFiles && b.rootFiles));
        }
        // A swapped volume: two whole KRaft nodes would have at least the metadata log in common.
        return listed && identified == 2 && a.kraft && b.kraft && disjoint;
    });
}

/// %1 is the number of log dirs, %2 the node IDs, and %3 the number of brokers.
const char* brokersSentence(const std::vector<BrokerDirs>& brokers)
{
    std::set<std::string> clusters;
    std::set<std::string> nodes;
    for (const BrokerDirs& broker : brokers) {
        clusters.insert(broker.clusterId);
        nodes.insert(broker.nodeId);
    }
    clusters.erase("");

    if (std::ranges::any_of(brokers, [](const BrokerDirs& each) { return each.successor || each.newerSetup; })) {
        return TR("Reading %1 log directories. Those left over from an earlier deployment are read separately.");
    }
    if (nodes.contains("")) {
        return TR("Reading %1 directories with Kafka data. Not all of them have a meta.properties file "
                  "that identifies the broker.");
    }
    if (brokers.size() == 1) {
        return brokers.front().mixedClusters
                   ? TR("Reading %1 log directories as the disks of broker %2. They belong to different clusters.")
                   : TR("Reading %1 log directories as the disks of broker %2.");
    }
    if (clusters.size() > 1) {
        return TR("Reading %1 log directories from different clusters as separate brokers. A broker "
                  "fails to start if its log.dirs mixes clusters.");
    }
    if (nodes.size() < brokers.size()) {
        return TR("Reading %1 log directories separately. Some are copies of the same directory. A "
                  "broker fails to start if its log.dirs lists two copies.");
    }

    const auto mayBeOnlyController = [](const BrokerDirs& each) {
        return each.partitions.size() == 1 && each.partitions.contains(kClusterMetadataDir);
    };
    if (std::ranges::any_of(brokers, mayBeOnlyController)) {
        return TR("Reading %1 log directories as %3 nodes of one cluster (node IDs %2).");
    }
    return TR("Reading %1 log directories as %3 brokers of one cluster (node IDs %2).");
}

} // namespace

std::set<std::string> partitionNamesIn(const Directory& logDir)
{
    std::set<std::string> names;
    for (const DirEntry& entry : namesOrNone(logDir, "")) {
        if (entry.kind == EntryKind::Directory && parsePartitionDirName(entry.name)) {
            names.insert(names.end(), entry.name);
        }
    }
    return names;
}

std::vector<BrokerDirs> groupByBroker(const std::vector<std::shared_ptr<const Directory>>& logDirs, LogDirOrigin origin)
{
    const bool listed = origin == LogDirOrigin::Listed;
    std::vector<BrokerDirs> brokers;
    brokers.reserve(logDirs.size());
    for (const auto& logDir : logDirs) {
        brokers.push_back(identify(*logDir, brokers.size()));
    }

    mergeDisksOfOneNode(brokers, listed);
    mergeVolumesOfOtherClusters(brokers, listed);
    mergeByPartitions(brokers, listed);
    findNewerSetups(brokers);
    return brokers;
}

std::vector<std::size_t> peerLogDirs(const std::vector<BrokerDirs>& brokers, const BrokerDirs& broker)
{
    std::vector<std::size_t> peers;
    std::set<std::string> nodes;
    for (const BrokerDirs& other : brokers) {
        // A log dir with a `successor` is left over from an earlier deployment. It neither is a peer nor has any.
        if (other.clusterId.empty() || other.clusterId != broker.clusterId || other.mixedClusters || other.successor ||
            broker.successor) {
            continue;
        }
        if (!nodes.insert(other.nodeId).second) {
            return {};
        }
        if (other.nodeId != broker.nodeId) {
            peers.insert(peers.end(), other.logDirs.begin(), other.logDirs.end());
        }
    }
    return peers;
}

Text describeBrokers(const std::vector<BrokerDirs>& brokers)
{
    std::int64_t logDirs = 0;
    std::string nodes;
    for (const BrokerDirs& broker : brokers) {
        logDirs += std::ssize(broker.logDirs);
        nodes += (nodes.empty() ? "" : ", ") + broker.nodeId;
    }
    return sentence(brokersSentence(brokers), {arg::count(logDirs), arg::path(nodes), arg::count(std::ssize(brokers))});
}

} // namespace core
