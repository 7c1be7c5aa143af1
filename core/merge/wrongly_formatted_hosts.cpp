// Results have no settings, so the node ID is the only sign: a node without partitions is alone in its cluster, and
// exactly one other cluster assigns replicas to a node of that ID and has no result from it.

#include "core/merge/wrongly_formatted_hosts.h"

#include <algorithm>

#include "core/base/kafka_names.h"
#include "core/health/adoption/adoption_paths.h"
#include "core/health/cluster_id_check.h"
#include "core/health/move_out.h"

namespace core {

namespace {

/// A result also lists the absent replicas that the broker's server log names.
PartitionNames presentPartitionDirs(const HostedLogDir& logDir)
{
    PartitionNames dirs;
    for (std::size_t i = 0; i < logDir.replicas.size(); ++i) {
        if (!logDir.replicas.unpack(i).state.absent) {
            dirs.emplace(logDir.replicas.partition(i));
        }
    }
    return dirs;
}

bool hasOnlyMetadataLog(const HostedLogDir& logDir)
{
    return std::ranges::all_of(presentPartitionDirs(logDir),
                               [](const std::string& dir) { return dir == kClusterMetadataDir; });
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
        if (presentPartitionDirs(logDir).contains(kClusterMetadataDir)) {
            entries.emplace_back(kClusterMetadataDir);
        }
        commands.andThen(moveOutCommand(logDir.commandPath(), entries));
    }
    return commands;
}

} // namespace

void reportWronglyFormattedHosts(const HostedLogDirs& logDirs, MergedCauses& causes)
{
    const auto isBlank = [&logDirs](std::uint32_t logDir) { return hasOnlyMetadataLog(logDirs.all[logDir]); };
    for (const auto& [storedId, own] : logDirs.clusters) {
        if (storedId.empty() || own.logDirOfNode.size() != 1 || !std::ranges::all_of(own.logDirs, isBlank)) {
            continue;
        }
        const auto& [node, index] = *own.logDirOfNode.begin();
        const std::string rightId = clusterThatMisses(node, logDirs);
        if (rightId.empty()) {
            continue;
        }

        FindingDraft draft = draftWrongClusterId(node, storedId, rightId, {node}, commandToUndoFormat(own, logDirs));
        draft.variant("by-node-id");
        if (logDirs.clusters.at(rightId).newestMetadata.dynamicQuorum) {
            draft.variant("dynamic-quorum");
        }
        const HostedLogDir& logDir = logDirs.all[index];
        draft.logDir = static_cast<std::uint32_t>(index);
        draft.input = static_cast<std::uint32_t>(logDir.host); // in a merge, the input is the host

        const std::vector findings{std::move(draft).finish()};
        MergedCause& cause = causes.addCompared(findings, incidentsOf(findings).front(), findings.size());
        causes.addProcedure(cause, adviceFor(findings.front(), logDir));
    }
}

} // namespace core
