#include "core/cluster/hosted_log_dirs.h"

#include "core/remedy/steps/command_lines/case_commands.h"

namespace core {

std::string HostedLogDir::commandPath() const
{
    return info.path.empty() ? "LOG_DIR" : rawName(info.path);
}

HostedLogDir& HostedLogDirs::add(PackedLogDir logDir, std::size_t host, const std::string& hostName)
{
    // An empty folder has no meta.properties, so it belongs to no cluster or node.
    std::size_t firstHostOfSameNode = host;
    if (!logDir.info.isUnformatted) {
        addToCluster(logDir.info, all.size());
        firstHostOfSameNode = firstHostOfNode(logDir.info, host);
    }
    all.push_back({std::move(logDir), host, firstHostOfSameNode, hostName});
    return all.back();
}

std::set<std::size_t> HostedLogDirs::hostsWithNode() const
{
    std::set<std::size_t> hosts;
    for (const auto& [node, host] : firstHosts_) {
        hosts.insert(host);
    }
    return hosts;
}

std::set<std::int32_t> HostedLogDirs::nodesWithNewDisk() const
{
    std::set<std::int32_t> nodes;
    for (const HostedLogDir& logDir : all) {
        if (logDir.info.broker.node && (logDir.info.isNewDisk || logDir.info.isUnformatted)) {
            nodes.insert(*logDir.info.broker.node);
        }
    }
    return nodes;
}

void HostedLogDirs::addToCluster(const LogDirInfo& info, std::size_t index)
{
    HostedCluster& cluster = clusters[info.clusterId];
    cluster.logDirs.push_back(static_cast<std::uint32_t>(index));
    if (!info.replicaCounts.empty() && info.metadata.progress >= cluster.newestMetadata.progress) {
        cluster.unlistedReplicas = info.replicaCounts;
    }

    // Progress is the leader epoch and then the offset that a copy of the metadata log has reached.
    if (info.metadata.progress > cluster.newestMetadata.progress) {
        cluster.newestMetadata = info.metadata;
    }

    // The replicas that a node lacks belong on its newly formatted disk if it has one, and else in its first log dir.
    // Of several new disks the last is kept, which is arbitrary: any of them shows that a disk was replaced.
    const std::optional<std::int32_t> node = info.broker.node;
    if (node && (info.isNewDisk || !cluster.logDirOfNode.contains(*node))) {
        cluster.logDirOfNode[*node] = index;
    }
}

/// Returns the first host that has shown a log dir of this node, which may be `host` itself.
std::size_t HostedLogDirs::firstHostOfNode(const LogDirInfo& info, std::size_t host)
{
    // A host without a node ID counts as a node of its own. Real IDs are never negative.
    const std::int64_t standInId = -1 - static_cast<std::int64_t>(host);
    const NodeKey key{.clusterId = info.clusterId, .node = info.broker.node ? *info.broker.node : standInId};
    firstHosts_.try_emplace(key, host);
    return firstHosts_.at(key);
}

MinIsrByTopic addAssignments(ClusterState& cluster, const HostedLogDir& logDir)
{
    MinIsrByTopic minIsr;
    for (std::size_t i = 0; i < logDir.replicas.size(); ++i) {
        const std::optional<Assignment> assignment = logDir.replicas.unpack(i).assignment;
        if (!assignment) {
            continue;
        }

        const std::string_view dir = logDir.replicas.partition(i);
        if (dir == kClusterMetadataDir) {
            // The voters of a dynamic quorum have directory IDs. A result lacks those, but hasDynamicQuorum() only asks
            // whether there is one.
            const char* const directoryId = logDir.info.metadata.dynamicQuorum ? "unknown" : "";
            for (const std::int32_t voter : assignment->state.replicas) {
                cluster.quorum.voters[voter] = directoryId;
            }
        } else if (const std::optional<PartitionDirName> name = parsePartitionDirName(dir)) {
            // ClusterState keeps its topics by ID. The name stands in for it.
            cluster.topicIdByName[name->topic] = name->topic;
            ClusterTopic& topic = cluster.topics[name->topic];
            topic.name = name->topic;
            topic.partitions[name->partition] = assignment->state;
            minIsr[name->topic] = assignment->minIsr;
        }
    }
    return minIsr;
}

} // namespace core
