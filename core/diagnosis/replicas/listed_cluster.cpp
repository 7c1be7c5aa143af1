#include "core/diagnosis/replicas/listed_cluster.h"

#include <algorithm>

namespace core {

bool ListedCluster::hasNode(std::int32_t node) const
{
    return std::ranges::any_of(brokers, [node](const Broker* broker) { return broker->nodeId == node; });
}

bool ListedCluster::hasPartitionDir(const std::string& dir) const
{
    return std::ranges::any_of(listings, [&dir](const auto& entry) {
        const auto& [logDir, listed] = entry;
        return listed.has(dir);
    });
}

ListedCluster listCluster(const Case& openedCase, std::vector<const Broker*> brokers, const RunContext& context)
{
    std::shared_ptr<const ClusterState> metadata = openedCase.newestMetadata(*brokers.front(), context);
    ListedCluster cluster{.brokers = std::move(brokers), .metadata = std::move(metadata)};
    if (cluster.metadata != nullptr) {
        cluster.electionRules = std::make_shared<const ElectionRules>(electionRulesOf(*cluster.metadata));
    }
    for (const Broker* const broker : cluster.brokers) {
        cluster.listings.merge(listingsOf(openedCase, broker->logDirs));
        // This reads only the broker's own listings, so the order of the brokers does not matter.
        cluster.absent[broker] = absentReplicas(openedCase, *broker, cluster.metadata.get(), cluster.listings);
    }
    return cluster;
}

std::optional<std::size_t> wholeLogDirInView(const Case& openedCase, const Broker& broker)
{
    for (const std::size_t index : broker.logDirs) {
        const CaseLogDir& logDir = openedCase.logDirs()[index];
        // onlyDirs() lists the partitions in view, and gives nothing if all are. For mere context the list is empty.
        const bool areAllPartitionsInView = !logDir.onlyDirs().has_value();
        // A partition dir or a file that was given alone gets a stand-in log dir without root files. An empty folder is
        // no log dir of the case, and does not get here.
        if (areAllPartitionsInView && logDir.directory->hasRootFiles()) {
            return index;
        }
    }
    return std::nullopt;
}

} // namespace core
