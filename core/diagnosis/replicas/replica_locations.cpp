// locateReplicas() collects the partition dirs that each broker has, and then those that it must have and lacks. An
// absent replica takes part in the comparison because its broker starts with an empty log, and may be elected with it.
// Last, the partitions with nothing to compare are dropped.

#include "core/diagnosis/replicas/replica_locations.h"

#include <algorithm>

#include "core/case/unsent_files.h"
#include "core/diagnosis/offsets/partial_copy.h"
#include "core/storage/internal_topics/cluster_state.h"

namespace core {

namespace {

/// Tells whether the broker is a voter whose metadata log is missing. It could also be in a metadata.log.dir that was
/// not given, so it counts as missing only if another node keeps its own among the partitions of a log dir.
/// The nodes of a cluster are assumed to be configured alike. A fetched copy leaves the other partitions out.
bool isVoterWithoutMetadataLog(const Case& openedCase, const ListedCluster& cluster, const Broker& broker)
{
    const bool isVoter =
        cluster.metadata != nullptr && broker.nodeId && cluster.metadata->quorum.voters.contains(*broker.nodeId);
    if (!isVoter || hasPartition(broker, cluster.listings, kClusterMetadataDir)) {
        return false;
    }

    return std::ranges::any_of(cluster.listings, [&openedCase](const auto& entry) {
        const auto& [logDir, listed] = entry;
        const bool hasOtherPartitions = listed.dirs.size() > 1 || openedCase.logDirs()[logDir].isPeerCopy;
        return hasOtherPartitions && listed.has(kClusterMetadataDir);
    });
}

/// Adds the replica unless its node has one already. A broker can have a partition in two log dirs, and a case can have
/// two copies of one node. Neither is a second replica.
/// The first in the order of the case is taken, whether or not it is the newer one.
void addOncePerNode(std::vector<ReplicaLocation>& locations, ReplicaLocation location, const Broker& broker,
                    const Case& openedCase)
{
    const auto isOnSameNode = [&](const ReplicaLocation& each) {
        const Broker& other = openedCase.brokerOf(each.logDir);
        return &other == &broker || (broker.nodeId && other.nodeId == broker.nodeId);
    };
    if (std::ranges::none_of(locations, isOnSameNode)) {
        locations.push_back(location);
    }
}

void addReplicasOfBroker(LocationsByPartition& located, const Broker& broker, const Case& openedCase,
                         const ListedCluster& cluster)
{
    const auto add = [&](const std::string& dir, ReplicaLocation location) {
        addOncePerNode(located[dir], location, broker, openedCase);
    };

    for (const std::size_t logDir : broker.logDirs) {
        for (const std::string& dir : cluster.listings.at(logDir).dirs) {
            // Segments that exist on the broker and were only left out of the copy would look like holes.
            const bool hasUnsentSegments = lacksSegments(openedCase, logDir, dir);
            if (!hasUnsentSegments) {
                add(dir, {.logDir = logDir});
            }
        }
    }

    const auto& logDirByAbsentPartition = cluster.absent.at(&broker).logDirs;
    for (const auto& [dir, logDir] : logDirByAbsentPartition) {
        add(dir, {.logDir = logDir, .absent = true});
    }
    if (isVoterWithoutMetadataLog(openedCase, cluster, broker) && !isMetadataLogNotSent(openedCase, broker)) {
        add(kClusterMetadataDir, {.logDir = broker.logDirs.front(), .absent = true});
    }
}

bool isWorthComparing(const Case& openedCase, const std::string& dir, const std::vector<ReplicaLocation>& locations)
{
    // A directory with a suffix such as -delete, -future or -stray is not the broker's current replica.
    const std::optional<PartitionDirName> name = parsePartitionDirName(dir);
    const bool isLive = name && name->state == PartitionDirState::Live;

    const auto isInView = [&](const ReplicaLocation& each) {
        return openedCase.logDirs()[each.logDir].viewOf(dir) != nullptr;
    };
    return locations.size() >= 2 && isLive && std::ranges::any_of(locations, isInView);
}

} // namespace

LocationsByPartition locateReplicas(const Case& openedCase, const ListedCluster& cluster)
{
    LocationsByPartition located;
    if (cluster.brokers.size() == 1) {
        return located;
    }

    for (const Broker* const broker : cluster.brokers) {
        addReplicasOfBroker(located, *broker, openedCase, cluster);
    }
    std::erase_if(located, [&](const auto& entry) {
        const auto& [dir, locations] = entry;
        return !isWorthComparing(openedCase, dir, locations);
    });
    return located;
}

} // namespace core
