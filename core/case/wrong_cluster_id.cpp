// The nodes with one cluster ID are a side. People also hand over two real clusters together, often with the same node
// IDs and even the same settings, so one side is only taken for a part of another if all of this holds:
//   1. No node ID is on both sides, and their settings do not name different controllers or ZooKeeper servers.
//   2. The other side expects the node: both name the same controllers, or its metadata or --describe has the node ID.
//   3. The other side has the better claim to the right ID: it alone has data, or it has more nodes.
//   4. There is only one such other side.

#include "core/case/wrong_cluster_id.h"

#include <algorithm>

#include "core/base/pieces.h"
#include "core/case/case_evidence.h"
#include "core/case/expected_replicas.h"
#include "core/case/settings/broker_settings.h"
#include "core/case/unsent_files.h"
#include "core/format/java_text.h"
#include "core/storage/internal_topics/cluster_state.h"

namespace core {

namespace {

constexpr const char* kStaticVoters = "controller.quorum.voters";

/// Where a node is configured to find its cluster.
struct ClusterAddresses {
    std::set<std::string> servers = {};        // HOST:PORT of each controller, or zookeeper.connect as a whole
    std::set<std::string> staticVoterIds = {}; // from controller.quorum.voters
};

/// Returns a setting from the node's server.properties, or else as its server log has printed it. Empty if unknown.
std::string configuredValue(const Case& subject, const Broker& node, const char* name)
{
    if (const SettingsFile* const file = subject.evidence().propertiesOf(node.nodeId, /*alone=*/false)) {
        const MetaProperties written = readMetaProperties(bytesOf(file->text));
        const std::string* const value = written.find(name);
        return value != nullptr ? std::string(withoutBlanks(*value)) : std::string();
    }
    const LogStory* const story = subject.evidence().storyOf(node.nodeId, /*alone=*/false);
    const bool wasPrinted = story != nullptr && story->printed.contains(name);
    return wasPrinted ? std::string(bareValue(story->printed.at(name))) : std::string();
}

void addAddressesOf(const Case& subject, const Broker& node, ClusterAddresses& addresses)
{
    if (!node.kraft) {
        // Several clusters can share one ZooKeeper ensemble, so the path at the end of the value counts too.
        if (const std::string connect = configuredValue(subject, node, "zookeeper.connect"); !connect.empty()) {
            addresses.servers.insert(connect);
        }
        return;
    }

    const std::string listed = configuredValue(subject, node, kStaticVoters) + ',' +
                               configuredValue(subject, node, "controller.quorum.bootstrap.servers");
    for (std::string_view server : piecesOf(listed, ", ")) {
        if (const std::size_t at = server.find('@'); at != std::string_view::npos) {
            addresses.staticVoterIds.emplace(server.substr(0, at));
            server.remove_prefix(at + 1);
        }
        if (!server.empty()) {
            addresses.servers.emplace(server);
        }
    }
}

template <class Value>
bool haveCommonValue(const std::set<Value>& a, const std::set<Value>& b)
{
    return std::ranges::any_of(a, [&b](const Value& each) { return b.contains(each); });
}

/// The nodes that have one cluster ID.
struct ClusterSide {
    std::vector<const Broker*> nodes = {};
    std::set<std::int32_t> nodeIds = {};
    ClusterAddresses addresses = {};
    std::shared_ptr<const ClusterState> metadata = {}; // the newest copy; null: there is none
    bool hasPartitions = false;
    std::set<std::string> topicIds = {}; // in its metadata and its partition dirs

    bool isKraft() const { return nodes.front()->kraft; }
    bool hasTopicsInMetadata() const { return metadata != nullptr && !metadata->topics.empty(); }
    bool hasData() const { return hasPartitions || hasTopicsInMetadata(); }
};

void addPartitionsOf(const Case& subject, const Broker& node, ClusterSide& side)
{
    side.hasPartitions = side.hasPartitions || !unsentPartitionDirs(subject, node).empty();
    for (const auto& [logDir, listed] : listingsOf(subject, node.logDirs)) {
        // A log dir that cannot be listed may hold anything, and a checkpoint shows partitions that were not copied.
        if (listed.root == nullptr || !listed.root->highWatermarks.entries.empty()) {
            side.hasPartitions = true;
        }

        for (const std::string& dir : listed.dirs) {
            if (dir == kClusterMetadataDir) { // it has the same topic ID in every cluster
                continue;
            }
            side.hasPartitions = true;
            if (const auto file = subject.logDirs()[logDir].directory->open(joinPath(dir, kPartitionMetadataFile))) {
                if (const PartitionMetadata stored = readPartitionMetadata(file.value().bytes()); !stored.fault) {
                    side.topicIds.insert(stored.topicId);
                }
            }
        }
    }
}

/// Such a node has a finding of its own, and no single cluster ID.
bool hasDisksOfSeveralClusters(const Case& subject, const Broker& node)
{
    return std::ranges::any_of(listingsOf(subject, node.logDirs), [&node](const auto& entry) {
        const auto& [logDir, listed] = entry;
        const bool hasMeta = listed.root != nullptr && listed.root->meta;
        const std::string* const id = hasMeta ? listed.root->meta->find("cluster.id") : nullptr;
        return id != nullptr && *id != node.clusterId;
    });
}

/// Returns the sides by their cluster IDs, or none if there is nothing to compare.
std::map<std::string, ClusterSide> sidesOf(const Case& subject, const RunContext& context)
{
    std::map<std::string, ClusterSide> sides;
    for (const Broker& node : subject.brokers()) {
        if (!node.clusterId.empty() && node.nodeId) {
            sides[node.clusterId].nodes.push_back(&node);
            sides[node.clusterId].nodeIds.insert(*node.nodeId);
        }
    }
    if (sides.size() < 2) {
        return {};
    }

    for (auto& [clusterId, side] : sides) {
        side.metadata = subject.newestMetadata(*side.nodes.front(), context);
        if (side.metadata != nullptr) {
            side.topicIds = side.metadata->topicIds();
        }
        for (const Broker* const node : side.nodes) {
            addAddressesOf(subject, *node, side.addresses);
            addPartitionsOf(subject, *node, side);
        }
    }
    return sides;
}

/// Condition 1.
bool mayBeOneCluster(const ClusterSide& a, const ClusterSide& b)
{
    const bool areBothConfigured = !a.addresses.servers.empty() && !b.addresses.servers.empty();
    const bool settingsDiffer = areBothConfigured && !haveCommonValue(a.addresses.servers, b.addresses.servers);
    return a.isKraft() == b.isKraft() && !haveCommonValue(a.nodeIds, b.nodeIds) && !settingsDiffer;
}

bool listsNodeId(const Case& subject, const ClusterSide& cluster, std::int32_t node)
{
    if (cluster.metadata == nullptr) {
        return replicaCounts(subject, /*cluster=*/nullptr).contains(node);
    }
    const QuorumFacts& quorum = cluster.metadata->quorum;
    return quorum.brokers.contains(node) || quorum.voters.contains(node);
}

bool hasMajorityOfStaticVoters(const ClusterSide& side)
{
    const std::set<std::string>& voters = side.addresses.staticVoterIds;
    const auto isVoter = [&voters](std::int32_t node) { return voters.contains(std::to_string(node)); };
    return 2 * std::ranges::count_if(side.nodeIds, isVoter) > std::ssize(voters);
}

/// Condition 3.
bool hasBetterClaim(const ClusterSide& cluster, const ClusterSide& suspect)
{
    if (!cluster.hasData()) {
        return false;
    }
    // New controllers beside brokers without a metadata log are the start of an adoption. With the old ID, they would
    // let those brokers join, which would then set all their partitions aside.
    if (hasMajorityOfStaticVoters(suspect) && !cluster.hasTopicsInMetadata()) {
        return false;
    }
    if (!suspect.hasData()) {
        return true;
    }
    // ZooKeeper's own ID decides, and after ZooKeeper has lost its data, that is the ID of the fewer brokers.
    return cluster.isKraft() && cluster.nodes.size() > suspect.nodes.size();
}

WrongClusterId::Contents contentsOf(const ClusterSide& suspect, const ClusterSide& cluster)
{
    if (!suspect.hasData()) {
        return WrongClusterId::Contents::Nothing;
    }
    return haveCommonValue(suspect.topicIds, cluster.topicIds) ? WrongClusterId::Contents::OfThisCluster
                                                               : WrongClusterId::Contents::Unknown;
}

bool usesDynamicQuorum(const ClusterSide& cluster)
{
    if (cluster.metadata == nullptr) {
        return !cluster.addresses.servers.empty() && cluster.addresses.staticVoterIds.empty();
    }
    return std::ranges::any_of(cluster.metadata->quorum.voters, [](const auto& voter) {
        const auto& [node, directoryId] = voter;
        return !directoryId.empty();
    });
}

/// Returns what is wrong with `node`, which is of the side `suspect`, if it is meant to join `cluster`.
std::optional<WrongClusterId> asMemberOf(const Case& subject, const Broker& node, const ClusterSide& suspect,
                                         const ClusterSide& cluster)
{
    if (!mayBeOneCluster(suspect, cluster) || !hasBetterClaim(cluster, suspect)) {
        return std::nullopt;
    }

    // Condition 2. Equal settings are common in clusters that were made from one template, and node IDs are small
    // numbers in most. So a node that has data of its own needs both signs.
    const bool sharesServers = haveCommonValue(suspect.addresses.servers, cluster.addresses.servers);
    const bool isListed = listsNodeId(subject, cluster, *node.nodeId);
    const WrongClusterId::Contents contents = contentsOf(suspect, cluster);
    const bool needsBoth = contents == WrongClusterId::Contents::Unknown;
    const bool isExpected = needsBoth ? sharesServers && isListed : sharesServers || isListed;
    if (!isExpected) {
        return std::nullopt;
    }
    return WrongClusterId{.node = &node,
                          .rightId = cluster.nodes.front()->clusterId,
                          .contents = contents,
                          .isShownBySettings = sharesServers,
                          .hasDynamicQuorum = usesDynamicQuorum(cluster)};
}

} // namespace

std::vector<WrongClusterId> wrongClusterIds(const Case& subject, const RunContext& context)
{
    const std::map<std::string, ClusterSide> sides = sidesOf(subject, context.withoutProgress());

    std::vector<WrongClusterId> wrong;
    for (const auto& [ownId, suspect] : sides) {
        for (const Broker* const node : suspect.nodes) {
            std::vector<WrongClusterId> candidates;
            for (const auto& [otherId, cluster] : sides) {
                if (std::optional<WrongClusterId> member = asMemberOf(subject, *node, suspect, cluster)) {
                    candidates.push_back(std::move(*member));
                }
            }
            if (candidates.size() == 1 && !hasDisksOfSeveralClusters(subject, *node)) {
                wrong.push_back(std::move(candidates.front()));
            }
        }
    }

    std::ranges::stable_sort(wrong, {}, [](const WrongClusterId& each) { return *each.node->nodeId; });
    return wrong;
}

} // namespace core
