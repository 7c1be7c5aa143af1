// Dedicated controllers that lose their disks and are formatted again begin a new metadata log without topics. Each
// broker has a copy of the old metadata log, which can replace theirs until that broker joins them. The check:
//   1. Finds the pairs of a controller and a broker where the controller's log has replaced the broker's.
//   2. Chooses the best copy among those brokers.
//   3. Reports on each of these nodes, with the command that gives the controllers that copy.
// checkEmptiedControllers() is declared in lost_metadata.h.

#include <algorithm>

#include "core/base/escape.h"
#include "core/case/commands/command_fact.h"
#include "core/diagnosis/adoption/adoption_paths.h"
#include "core/diagnosis/adoption/log_dir_names.h"
#include "core/diagnosis/adoption/lost_metadata.h"
#include "core/diagnosis/adoption/old_replicas.h"

namespace core {

namespace {

/// A node in view that has a metadata log of its own.
struct NodeWithMetadata {
    const Broker* node = nullptr;
    const Directory* metadataLogDir = nullptr; // the log dir that has __cluster_metadata-0
    bool isEmptiedController = false;
    bool hasOldMetadata = false;

    const ClusterState& metadata() const { return *node->cluster; }
};

/// Whether the node is a controller, according to its own metadata.
bool isQuorumVoter(const Broker& node)
{
    return node.cluster->quorum.voters.contains(node.nodeId.value_or(-1));
}

/// Returns the nodes to compare, or none if it is plain without reading a directory that no controller was emptied.
std::vector<NodeWithMetadata> nodesToCompare(const Case& kafkaCase)
{
    // A node with a successor has begun anew in another log dir, as a new container can, and its old files are no part
    // of the cluster.
    std::vector<const Broker*> candidates;
    for (const Broker& node : kafkaCase.brokers()) {
        const bool isMember = node.nodeId && node.cluster != nullptr && !node.successor;
        if (node.inView && isMember) {
            candidates.push_back(&node);
        }
    }

    // A pair needs two metadata logs that were created at different times, and one node that is only a broker.
    const bool allHaveSameLog = std::ranges::all_of(candidates, [&](const Broker* node) {
        return node->cluster->quorum.created == candidates.front()->cluster->quorum.created;
    });
    const bool allAreControllers =
        std::ranges::all_of(candidates, [](const Broker* node) { return isQuorumVoter(*node); });
    if (allHaveSameLog || allAreControllers) {
        return {};
    }

    std::vector<NodeWithMetadata> nodes;
    for (const Broker* const node : candidates) {
        if (const std::optional<std::size_t> logDir = logDirWithMetadataLog(kafkaCase, *node)) {
            nodes.push_back({.node = node, .metadataLogDir = kafkaCase.logDirs()[*logDir].directory.get()});
        }
    }
    return nodes;
}

/// Whether `controller` has begun a new metadata log in place of the one of which `broker` has a copy.
bool hasReplacedMetadataOf(const Case& kafkaCase, const Broker& controller, const Broker& broker)
{
    if (controller.clusterId != broker.clusterId || !isQuorumVoter(controller) || isQuorumVoter(broker)) {
        return false;
    }

    // A copy that no longer has its first record has no time of creation, and counts as the older one.
    // The new log must be complete: readable from offset 0 on, and written by one quorum. So its `created` has a value.
    const ClusterState& newMetadata = *controller.cluster;
    const QuorumFacts& oldQuorum = broker.cluster->quorum;
    if (!isCompleteMetadata(&newMetadata) || newMetadata.quorum.created <= oldQuorum.created) {
        return false;
    }

    // Other voters would be another quorum, not the same controllers with empty disks.
    for (const auto& [nodeId, directoryId] : oldQuorum.voters) {
        if (!newMetadata.quorum.voters.contains(nodeId)) {
            return false;
        }
    }

    // The broker must have records at stake, which are older than the new log. If the new log has or had the topic ID
    // of even one such replica, it does not come from empty disks, because a topic that is created again gets a new ID.
    const ReplicasByKey replicas = liveAndStrayReplicasIn(kafkaCase, broker.logDirs);
    const auto isOld = [&](const PartitionDir& replica) { return beginsBeforeCluster(replica, newMetadata); };
    const auto isOldButKnown = [&](const PartitionDir& replica) {
        return isOld(replica) && hasOrHadTopicOf(newMetadata, replica);
    };
    return anyReplica(replicas, isOld) && !anyReplica(replicas, isOldButKnown);
}

/// A broker that has joined the new quorum continues its own copy with the new records, which spoils it.
/// isWhole() says that no record is corrupt or missing. Unlike a complete log, a whole one may begin with a snapshot.
bool canRestoreControllers(const ClusterState& copy, TimestampMs newLogCreated)
{
    return copy.isWhole() && copy.lastTime < newLogCreated;
}

/// Prefers a copy that can restore the controllers, and among those the one with the highest end offset
/// (`asOf`). One node must have old metadata.
const NodeWithMetadata& nodeWithBestCopy(const std::vector<NodeWithMetadata>& nodes, TimestampMs newLogCreated)
{
    return *std::ranges::max_element(nodes, {}, [newLogCreated](const NodeWithMetadata& each) {
        return std::tuple(each.hasOldMetadata, canRestoreControllers(each.metadata(), newLogCreated),
                          each.metadata().asOf);
    });
}

/// Returns the shell command that moves each new metadata log aside, and puts the one at `copyPath` in its place.
Command restoreControllersCommand(const Case& kafkaCase, const std::vector<NodeWithMetadata>& nodes,
                                  const std::string& copyPath, const std::string& workingDir)
{
    Command commands;
    for (const NodeWithMetadata& each : nodes) {
        if (!each.isEmptiedController) {
            continue;
        }
        const CommandWords newLog =
            word::path(distinctPathInCommand(kafkaCase, *each.metadataLogDir, workingDir, kClusterMetadataDir));
        const CommandWords aside =
            word::path(asidePathOf(kafkaCase, kafkaCase.indexOf(each.metadataLogDir), workingDir));
        commands.andThenApart(Command("mkdir %1", {aside}));
        commands.andThen(Command("mv %1 %2", {newLog, aside}));
        commands.andThen(Command("cp -a %1 %2", {word::path(copyPath), newLog}));
    }
    return commands;
}

} // namespace

std::vector<Finding> checkEmptiedControllers(const Case& kafkaCase, const std::string& workingDir)
{
    std::vector<NodeWithMetadata> nodes = nodesToCompare(kafkaCase);
    for (NodeWithMetadata& broker : nodes) {
        for (NodeWithMetadata& controller : nodes) {
            if (hasReplacedMetadataOf(kafkaCase, *controller.node, *broker.node)) {
                controller.isEmptiedController = true;
                broker.hasOldMetadata = true;
            }
        }
    }
    const auto firstController = std::ranges::find_if(nodes, &NodeWithMetadata::isEmptiedController);
    if (firstController == nodes.end()) {
        return {};
    }

    const TimestampMs newLogCreated = *firstController->metadata().quorum.created;
    const NodeWithMetadata& source = nodeWithBestCopy(nodes, newLogCreated);
    const std::string copyPath =
        distinctPathInCommand(kafkaCase, *source.metadataLogDir, workingDir, kClusterMetadataDir);
    const Command command = restoreControllersCommand(kafkaCase, nodes, copyPath, workingDir);

    const std::int64_t topicsInCopy = std::ssize(source.metadata().topics);

    std::vector<Finding> findings;
    for (const NodeWithMetadata& each : nodes) {
        if (!each.isEmptiedController && !each.hasOldMetadata) {
            continue;
        }
        FindingDraft finding = draftMetadataReset(kafkaCase, *each.node, "controllers-empty", topicsInCopy);
        finding.dir = kClusterMetadataDir;
        finding.fact("source", escapeName(copyPath))
            .fact("created", newLogCreated)
            .phrase("move", commandFact(command));
        if (!canRestoreControllers(source.metadata(), newLogCreated)) {
            finding.variant("copy-unfit"); // has other advice instead of the command
        }
        findings.push_back(std::move(finding).finish());
    }
    return findings;
}

} // namespace core
