#pragma once
// Which partition dirs the brokers of one cluster have, and which they lack. No segment of a partition is read for it.

#include "core/case/expected_replicas.h"
#include "core/diagnosis/replica_states/replica_model.h"

namespace core {

/// The brokers of a case that have one cluster ID.
struct ListedCluster {
    std::vector<const Broker*> brokers;           // at least one
    std::shared_ptr<const ClusterState> metadata; // the newest copy; null if there is none, as in ZooKeeper mode
    Listings listings = {};                       // the root files and partition dirs, by log dir
    std::map<const Broker*, AbsentReplicas> absent = {};
    std::shared_ptr<const ElectionRules> electionRules = {}; // null without metadata

    /// Tells whether one of the brokers has this node ID.
    bool hasNode(std::int32_t node) const;
    /// Tells whether any of their log dirs has this partition dir.
    bool hasPartitionDir(const std::string& dir) const;
};

/// Lists the log dirs of these brokers, and finds the replicas that each must have and does not.
ListedCluster listCluster(const Case& openedCase, std::vector<const Broker*> brokers, const RunContext& context);

/// Returns the first log dir of the broker that the user asked about as a whole. Returns nothing if only some
/// partitions were given or asked about, because the absence of the others then means nothing.
std::optional<std::size_t> wholeLogDirInView(const Case& openedCase, const Broker& broker);

} // namespace core
