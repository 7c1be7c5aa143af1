#pragma once
// The findings about replicas, disks and brokers that must exist and that no comparison of replicas has reported.

#include "core/case/expected_replicas.h"
#include "core/health/dirs/root_check.h"

namespace core {

/// The brokers of a case that have one cluster ID.
struct ListedCluster {
    std::vector<const Broker*> brokers;
    std::shared_ptr<const ClusterState> metadata; // the newest; may be null
    Listings listings = {};
    std::map<const Broker*, AbsentReplicas> absent = {};

    bool hasNode(std::int32_t node) const;
};
ListedCluster listCluster(const Case& subject, std::vector<const Broker*> brokers, const RunContext& context);

/// `reported`: the replicas, by log dir and name, about which the comparison has made a finding.
void reportAbsences(const Case& subject, const ListedCluster& cluster,
                    const std::set<std::pair<std::size_t, std::string>>& reported, const RootSink& sink);

/// One for each of Broker::emptyDisks. They belong to the broker's first log dir.
std::vector<Finding> emptyDiskFindings(const Case& subject, const Broker& broker);

} // namespace core
