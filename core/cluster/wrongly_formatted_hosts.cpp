// Results have no settings, so the node ID is the only sign: a node without partitions is alone in its cluster, and
// exactly one other cluster assigns replicas to a node of that ID and has no result from it. A node with partitions
// must also have topic IDs of that cluster, and then only its cluster ID is edited.

#include "core/cluster/wrongly_formatted_hosts.h"

#include <algorithm>

#include "core/base/kafka_names.h"
#include "core/diagnosis/adoption/adoption_paths.h"
#include "core/diagnosis/answer_types/move_out.h"
#include "core/diagnosis/brokers/cluster_id_check.h"
#include "core/io/path.h"

namespace core {

namespace {

/// A result also lists the absent replicas that the broker's server log names.
bool hasOnlyMetadataLog(const HostedLogDir& logDir)
{
    return std::ranges::all_of(logDir.replicas.presentPartitions(),
                               [](std::string_view dir) { return dir == kClusterMetadataDir; });
}

/// Returns the ID of the KRaft cluster that misses this node. Empty unless there is exactly one.
std::string clusterThatMisses(std::int32_t node, const HostedLogDirs& logDirs)
{
    std::vector<std::string> ids;
    for (const auto& [clusterId, cluster] : logDirs.clusters) {
        if (cluster.newestMetadata.exists() && cluster.replicasOfUnseenNodes.contains(node)) {
            ids.push_back(clusterId);
        }
    }
    return ids.size() == 1 ? ids.front() : std::string();
}

Command commandToUndoFormat(const HostedCluster& own, const HostedLogDirs& logDirs)
{
    Command commands;
    for (const std::uint32_t index : own.logDirs) {
        const HostedLogDir& logDir = logDirs.all[index];
        std::vector<std::string> entries{kMetaPropertiesFile};
        if (const auto metadataLog = logDir.replicas.find(kClusterMetadataDir);
            metadataLog && !metadataLog->state.absent) {
            entries.emplace_back(kClusterMetadataDir);
        }
        commands.andThen(moveOutCommand(logDir.commandPath(), entries));
    }
    return commands;
}

std::set<std::string> topicIdsOfCluster(const HostedCluster& cluster, const HostedLogDirs& logDirs)
{
    std::set<std::string> ids;
    for (const std::uint32_t index : cluster.logDirs) {
        const PackedReplicas& replicas = logDirs.all[index].replicas;
        for (std::size_t i = 0; i < replicas.size(); ++i) {
            if (replicas.partition(i) != kClusterMetadataDir) { // its ID is the same in every cluster
                ids.insert(replicas.unpack(i).state.topicId);
            }
        }
    }
    ids.erase("");
    return ids;
}

/// Between two single nodes, nothing tells whose ID is the right one.
bool hasDataOfLargerCluster(const HostedCluster& own, const HostedCluster& other, const HostedLogDirs& logDirs)
{
    const std::set<std::string> ofOther = topicIdsOfCluster(other, logDirs);
    const auto isShared = [&ofOther](const std::string& id) { return ofOther.contains(id); };
    return other.logDirOfNode.size() > 1 && std::ranges::any_of(topicIdsOfCluster(own, logDirs), isShared);
}

Command commandToEditIds(const HostedCluster& own, const std::string& rightId, const HostedLogDirs& logDirs)
{
    Command commands;
    for (const std::uint32_t index : own.logDirs) {
        commands.andThen(
            commandToEditClusterId(rightId, joinPath(logDirs.all[index].commandPath(), kMetaPropertiesFile)));
    }
    return commands;
}

/// Whether all results have one cluster ID, and include every voter.
bool doAllVotersAgree(const HostedLogDirs& logDirs)
{
    if (logDirs.clusters.size() != 1) {
        return false;
    }
    const HostedCluster& cluster = logDirs.clusters.begin()->second;
    const auto hasResult = [&cluster](std::int32_t voter) { return cluster.logDirOfNode.contains(voter); };
    return cluster.logDirOfNode.size() > 1 && !cluster.voters.empty() && std::ranges::all_of(cluster.voters, hasResult);
}

} // namespace

void reportWronglyFormattedHosts(const HostedLogDirs& logDirs, LocalIncidents& localIncidents, MergedCauses& causes)
{
    // A server log keeps the refusal of a cluster ID until the next start, and its advice is to compare the nodes.
    constexpr std::string_view kRefusal = "cluster-id-rejected";
    if (doAllVotersAgree(logDirs)) {
        localIncidents.supersedeLogged(kRefusal);
    }

    const auto isBlank = [&logDirs](std::uint32_t logDir) { return hasOnlyMetadataLog(logDirs.all[logDir]); };
    for (const auto& [storedId, own] : logDirs.clusters) {
        if (storedId.empty() || own.logDirOfNode.size() != 1) {
            continue;
        }
        const auto& [node, index] = *own.logDirOfNode.begin();
        const std::string rightId = clusterThatMisses(node, logDirs);
        const bool hasData = !std::ranges::all_of(own.logDirs, isBlank);
        if (rightId.empty() || (hasData && !hasDataOfLargerCluster(own, logDirs.clusters.at(rightId), logDirs))) {
            continue;
        }
        localIncidents.supersedeLogged(kRefusal);

        const Command change = hasData ? commandToEditIds(own, rightId, logDirs) : commandToUndoFormat(own, logDirs);
        FindingDraft draft = draftWrongClusterId(node, storedId, rightId, {node}, change);
        draft.variant("by-node-id");
        if (hasData) {
            draft.variant("edit");
        } else if (logDirs.clusters.at(rightId).newestMetadata.dynamicQuorum) {
            draft.variant("dynamic-quorum");
        }
        causes.addAboutHost(std::move(draft).finish(), logDirs.all[index]);
    }
}

} // namespace core
