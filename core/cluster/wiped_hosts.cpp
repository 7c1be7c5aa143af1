// An empty folder does not say whose log dir it was, and the other hosts only know that some node has no result. As in
// a check of the files, the two are matched by counting: if exactly as many nodes are missing as hosts have nothing but
// empty folders, those folders are theirs. If the numbers differ, a node may just not have been checked, or a folder
// may never have been a log dir, so nothing is reported.
//
// With several such hosts, the count does not say which was which node. A host is then only reported if its name ends
// in the ID of a missing node, as kafka-2 does, and no other's name does. So east-2 and west-2 tell nothing.
//
// `replicasOfUnseenNodes` has the missing nodes: for each that has no result, the number of replicas assigned to it.

#include "core/cluster/wiped_hosts.h"

#include <algorithm>

#include "core/diagnosis/catalogue/finding_draft.h"
#include "core/diagnosis/dirs/root_check.h"
#include "core/diagnosis/replicas/empty_log_dir.h"
#include "core/diagnosis/replicas/replica_findings.h"
#include "core/diagnosis/replicas/replica_phrases.h"

namespace core {

namespace {

/// Returns the first empty folder of each host that has no formatted log dir, in the order of the hosts.
std::vector<const HostedLogDir*> foldersOfWipedHosts(const HostedLogDirs& logDirs)
{
    std::set<std::size_t> hostsToSkip = logDirs.hostsWithNode();
    std::vector<const HostedLogDir*> folders;
    for (const HostedLogDir& logDir : logDirs.all) {
        if (logDir.info.isUnformatted && !hostsToSkip.contains(logDir.host)) {
            folders.push_back(&logDir);
            hostsToSkip.insert(logDir.host);
        }
    }
    return folders;
}

/// Returns the missing node that the host was. Of several, its settings or a name such as kafka-2 tell which.
std::optional<std::int32_t> nodeOfWipedHost(const HostedLogDir& folder, const HostedCluster& cluster)
{
    if (const std::optional<std::int32_t> configured = folder.info.broker.node) {
        return cluster.replicasOfUnseenNodes.contains(*configured) ? configured : std::nullopt;
    }

    const std::string& hostName = folder.hostName;
    const bool isOnlyOne = cluster.replicasOfUnseenNodes.size() == 1;
    // For a name of digits only, npos + 1 is 0.
    const std::string trailingDigits = hostName.substr(hostName.find_last_not_of("0123456789") + 1);
    for (const auto& [node, replicas] : cluster.replicasOfUnseenNodes) {
        if (isOnlyOne || std::to_string(node) == trailingDigits) {
            return node;
        }
    }
    return std::nullopt;
}

/// Returns the node's newly formatted disk, or its empty folder if it has no formatted one. Otherwise null.
const HostedLogDir* newDiskOfNode(std::int32_t node, const HostedCluster& cluster, const HostedLogDirs& logDirs)
{
    if (cluster.logDirOfNode.contains(node)) {
        const HostedLogDir& logDir = logDirs.all[cluster.logDirOfNode.at(node)];
        return logDir.info.isNewDisk ? &logDir : nullptr;
    }
    const auto folder = std::ranges::find_if(logDirs.all, [node](const HostedLogDir& each) {
        return each.info.isUnformatted && each.info.broker.node == node;
    });
    return folder != logDirs.all.end() && logDirs.clusters.size() == 1 ? &*folder : nullptr;
}

} // namespace

ClusterState assignmentsOf(const HostedCluster& cluster, const HostedLogDirs& logDirs)
{
    std::vector<std::uint32_t> oldestFirst = cluster.logDirs;
    std::ranges::stable_sort(oldestFirst, {},
                             [&logDirs](std::uint32_t logDir) { return logDirs.all[logDir].info.metadata.progress; });

    ClusterState state;
    for (const std::uint32_t logDir : oldestFirst) {
        addAssignments(state, logDirs.all[logDir]);
    }
    return state;
}

void reportUnlistedReplicas(const HostedLogDirs& logDirs, const MergedGroups& groups, MergedCauses& causes)
{
    for (const auto& [clusterId, cluster] : logDirs.clusters) {
        for (const auto& [node, count] : cluster.unlistedReplicas) {
            const HostedLogDir* const disk = count > 0 ? newDiskOfNode(node, cluster, logDirs) : nullptr;
            if (disk == nullptr) {
                continue;
            }

            FindingDraft draft = draftOfLogDir("replica-absent", Severity::Loss, /*dir=*/{}, /*file=*/{});
            draft.variant("on-no-host").phrase("broker", nodesPhrase({node})).plural(count);
            MergedCause& cause = causes.addAboutHost(std::move(draft).finish(), *disk);
            if (const std::set<std::string> known = groups.unlistedPartitionsOf(node); !known.empty()) {
                cause.incident.why.push_back(
                    sentence(TR("The commits of groups show that this includes %1."), {partitionDirsPhrase(known)}));
            }
        }
    }
}

void reportWipedHosts(const HostedLogDirs& logDirs, LocalIncidents& localIncidents, MergedCauses& causes)
{
    // With several clusters, an empty folder could belong to any of them.
    if (logDirs.clusters.size() != 1) {
        return;
    }
    const auto& [clusterId, cluster] = *logDirs.clusters.begin();
    const std::vector<const HostedLogDir*> folders = foldersOfWipedHosts(logDirs);
    if (folders.empty() || folders.size() != cluster.replicasOfUnseenNodes.size()) {
        return;
    }

    std::map<std::optional<std::int32_t>, int> hostsByNode;
    for (const HostedLogDir* const folder : folders) {
        ++hostsByNode[nodeOfWipedHost(*folder, cluster)];
    }

    // A KRaft log dir must be formatted with the cluster ID. A ZooKeeper broker starts without that.
    const bool isKraft = cluster.newestMetadata.exists();
    const std::string idToFormatWith = isKraft ? clusterId : "";
    const ClusterState assignments = assignmentsOf(cluster, logDirs);
    for (const HostedLogDir* const folder : folders) {
        const std::optional<std::int32_t> node = nodeOfWipedHost(*folder, cluster);
        if (!node || hostsByNode.at(node) > 1) {
            continue;
        }
        const std::int64_t replicas = cluster.replicasOfUnseenNodes.at(*node);
        Finding finding = emptyLogDirFinding(*node, folder->info.path, idToFormatWith, replicas);
        // The assignments tell how the log dir must be formatted, and which topics a start with it empty would erase.
        if (isKraft) {
            finding = withEmptyStart(std::move(finding), *node, &assignments);
        } else {
            const EmptyZooKeeperDir dir{.node = *node, .clusterId = clusterId, .path = folder->commandPath()};
            finding = withEmptyZooKeeperStart(std::move(finding), dir, assignments);
        }

        // A host that was checked with its settings has reported the folder too, but could not tell what is at stake.
        localIncidents.supersedeOnHost(folder->host, finding.id);

        causes.addAboutHost(std::move(finding), *folder);
    }
}

} // namespace core
