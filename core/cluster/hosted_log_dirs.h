#pragma once
// The log dirs of all hosts in a merge, and the clusters that they form.

#include <map>
#include <set>

#include "core/cluster/host_result.h"

namespace core {

/// Names of partitions, which can be looked up by a string_view.
using PartitionNames = std::set<std::string, std::less<>>;

/// A log dir, and the host in whose result it is.
struct HostedLogDir : PackedLogDir {
    std::size_t host = 0;
    /// The host of the first result that has this log dir's node ID. That is `host` itself, unless two results describe
    /// one broker.
    std::size_t firstHostOfSameNode = 0;
    std::string hostName = {}; // escaped
    /// Whether a replica has shown that there are offset checkpoint files. The printed fetch names those files
    /// only then, because it fails on a missing one. Set while the replicas are gathered.
    bool hasCheckpoints = false;
    /// The partitions whose directory on this host belongs to a deleted topic of the same name. It is no replica to
    /// fetch.
    PartitionNames dirsOfDeletedTopics = {};

    /// Returns the unescaped path for a command line, or a placeholder if the result has none.
    std::string commandPath() const;
};

/// In ZooKeeper mode no file lists the brokers. By default, the offsets topic needs this many.
inline constexpr std::size_t kFewestBrokers = 3;

/// The log dirs with one cluster ID. Replicas are compared only within a cluster.
struct HostedCluster {
    std::vector<std::uint32_t> logDirs; // indexes into HostedLogDirs::all
    HostMetadata newestMetadata;
    std::vector<std::int32_t> voters; // set while the replicas are gathered
    /// By node ID, the log dir that gets the replicas which the node lacks: a new disk, or else its first log dir.
    std::map<std::int32_t, std::size_t> logDirOfNode;
    /// By the ID of each node that has no result, how many replicas are assigned to it. Counted while the replicas are
    /// gathered.
    std::map<std::int32_t, std::int64_t> replicasOfUnseenNodes;
    /// By node ID, how many of its replicas belong to partitions that no result lists. It starts as the number of all
    /// its replicas, and is counted down while they are gathered.
    std::map<std::int32_t, std::int64_t> unlistedReplicas;
};

class HostedLogDirs {
public:
    /// Adds a log dir of `host`, and returns its entry, which is valid until the next call.
    HostedLogDir& add(PackedLogDir logDir, std::size_t host, const std::string& hostName);

    /// Returns the log dir of a replica that was gathered from these.
    const HostedLogDir& of(const ReplicaState& replica) const { return all[replica.logDir]; }
    /// Returns one host for each broker that has a formatted log dir. Of two results with one node ID, the first
    /// counts.
    std::set<std::size_t> hostsWithNode() const;

    /// Returns the nodes that have an empty or a newly formatted disk.
    std::set<std::int32_t> nodesWithNewDisk() const;

    std::vector<HostedLogDir> all;                 // in the order of the results
    std::map<std::string, HostedCluster> clusters; // by cluster ID

private:
    struct NodeKey {
        std::string clusterId;
        std::int64_t node = 0;

        // NOLINTNEXTLINE(modernize-use-nullptr): it mistakes the 0 of the generated comparison for a pointer
        friend auto operator<=>(const NodeKey&, const NodeKey&) = default;
    };

    void addToCluster(const LogDirInfo& info, std::size_t index);
    std::size_t firstHostOfNode(const LogDirInfo& info, std::size_t host);

    std::map<NodeKey, std::size_t> firstHosts_;
};

/// min.insync.replicas by the name of the topic.
using MinIsrByTopic = std::map<std::string, std::int64_t>;

/// Rebuilds a part of the cluster metadata from the assignments in one log dir, for the functions that take a
/// ClusterState. A partition that `cluster` already has is overwritten.
MinIsrByTopic addAssignments(ClusterState& cluster, const HostedLogDir& logDir);

} // namespace core
