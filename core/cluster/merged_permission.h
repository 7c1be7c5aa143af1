#pragma once
// Gathers the facts for the permission to start (core/diagnosis/permission) from the results of the hosts.

#include "core/cluster/gather_replicas.h"
#include "core/diagnosis/permission/start_facts.h"

namespace core {

class MergedPermission {
public:
    /// All results must have been added. Both arguments must outlive this object.
    MergedPermission(const HostedLogDirs& logDirs, std::span<const HostSummary> hosts);

    /// Adds a partition of this cluster. `comparison` is null if it has only one replica, and `findings` are those of
    /// the comparison.
    void addPartition(const HostedCluster& cluster, const GatheredPartition& partition,
                      const ReplicaComparison* comparison, std::span<const Finding> findings);
    /// Adds a finding that the merge has made about a whole host.
    void addFindingOfMerge(Finding finding);
    /// Adds a host's own finding that the comparison has left standing.
    void addFindingOfHost(const Finding& finding);

    /// Whether the finding is about absent replicas of which no host has a copy.
    bool isOnNoHost(const Finding& finding) const;

    enum class LostPartitions : std::uint8_t { Hold, Accept };
    /// BrokerPermission::broker is the host.
    StartPermission judge(LostPartitions lost = LostPartitions::Hold) const;

private:
    struct MergedBroker {
        BrokerAtStart facts = {};
        const HostedCluster* cluster = nullptr; // null for an empty folder
        bool isDuplicate = false;               // an earlier result has the same node
        bool arePeersSafeByHost = false;
        bool knowsAssignments = false;                           // so its host has listed what it lacks
        std::multimap<std::string, std::string> openDoubts = {}; // finding ids by partition
    };
    /// What the partitions of a cluster show about whether all its brokers have a result.
    struct ClusterShape {
        bool hasMetadataLog = false;
        bool lacksAssignments = false; // of some partition
        bool isUneven =
            false; // a replica was left out, or the partitions of a topic differ in their number of replicas
        std::map<std::string, std::size_t> replicasByTopic = {};
    };

    void addBroker(const HostedLogDir& logDir);
    static void clearDoubts(MergedBroker& broker, const GatheredPartition& partition, const ReplicaState& replica,
                            std::span<const Finding> findings);
    ReplicaAtStart comparedFactsOf(const GatheredPartition& partition, const ReplicaComparison* comparison,
                                   std::size_t i) const;
    void noteShape(const HostedCluster& cluster, const GatheredPartition& partition);
    void addMetadataLog(const HostedCluster& cluster, const GatheredPartition& metadataLog);
    void addUngatheredReplicas(const HostedCluster& cluster, const GatheredPartition& partition);
    bool mayHaveRejoinedUnseen(const GatheredPartition& partition, const ReplicaState& replica) const;
    bool hasAllButEmptyReplicas(const GatheredPartition& partition) const;
    bool knowsAllReplicasOf(const MergedBroker& broker) const;

    const HostedLogDirs& logDirs_;
    std::span<const HostSummary> hosts_;
    std::vector<MergedBroker> brokers_;
    std::vector<std::size_t> brokerOfLogDir_;
    std::map<const HostedCluster*, ClusterShape> shapes_;
    std::vector<Finding> findings_;
    std::set<std::string> absentEverywhere_;
    std::set<std::int32_t> emptyNodes_; // whose hosts have only empty folders
};

} // namespace core
