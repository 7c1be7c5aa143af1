#include "core/remedy/steps/slots/stop_warning.h"

#include <algorithm>

#include "core/diagnosis/replicas/replica_findings.h"

namespace core {

namespace {

/// The nodes that are down during the repair.
struct PlannedStop {
    std::int32_t node;
    const std::set<std::int32_t>& alreadyStopped;

    bool leavesRunning(std::int32_t other) const { return other != node && !alreadyStopped.contains(other); }
};

/// A KRaft quorum works only while more than half of its voters run. The result is also true if the majority is gone
/// already, and stopWarning() then names the nodes to bring back.
bool endsQuorumMajority(const ClusterState& cluster, const PlannedStop& stop)
{
    const auto& voters = cluster.quorum.voters;
    if (!voters.contains(stop.node)) {
        return false;
    }

    std::size_t running = 0;
    for (const auto& [voter, details] : voters) {
        if (stop.leavesRunning(voter)) {
            ++running;
        }
    }
    return 2 * running <= voters.size();
}

/// Names the partitions that go offline or, if there are none, those that refuse writes.
Text outageOfPartitions(const ClusterState& cluster, const PlannedStop& stop, const MinIsrOfTopic& minIsrOf)
{
    const auto keepsRunning = [&stop](std::int32_t replica) { return stop.leavesRunning(replica); };
    std::vector<Text> offline;
    std::vector<Text> readOnly;
    for (const auto& [id, topic] : cluster.topics) {
        const std::int64_t minIsr = minIsrOf(topic.name);
        for (const auto& [number, partition] : topic.partitions) {
            // Kafka caps min.insync.replicas at the replication factor. Without that, a partition with fewer replicas
            // would always be listed.
            const std::int64_t neededInSync = std::min<std::int64_t>(minIsr, std::ssize(partition.replicas));
            const std::int64_t leftInSync = std::ranges::count_if(partition.isr, keepsRunning);
            const bool isNodeInSync = std::ranges::count(partition.isr, stop.node) > 0;
            if (isNodeInSync && leftInSync < neededInSync) {
                std::vector<Text>& affected = leftInSync == 0 ? offline : readOnly;
                affected.push_back(sentence("%1-%2", {arg::path(topic.name), arg::number(number)}));
            }
        }
    }

    if (!offline.empty()) {
        return sentence(TR("Stopping this broker takes %1 offline until the broker is back."), {listPhrase(offline)});
    }
    if (!readOnly.empty()) {
        return sentence(TR("While this broker is stopped, writes with acks=all fail for %1."), {listPhrase(readOnly)});
    }
    return {};
}

Text worstOutage(const ClusterState& cluster, const PlannedStop& stop, const MinIsrOfTopic& minIsrOf)
{
    // Whoever stops the only broker knows that everything goes offline.
    // `quorum.brokers` are the registered brokers, without pure controllers. With one broker, no stop gets a warning,
    // not even that of a separate controller.
    if (cluster.quorum.brokers.size() < 2) {
        return {};
    }
    if (endsQuorumMajority(cluster, stop)) {
        return sentence(TR("While this node is stopped, the controller quorum has no majority, so no "
                           "leader can be elected and the cluster can go offline."));
    }
    return outageOfPartitions(cluster, stop, minIsrOf);
}

} // namespace

Text stopWarning(const ClusterState& cluster, std::int32_t node, const std::set<std::int32_t>& stopped,
                 const MinIsrOfTopic& minIsrOf)
{
    Text outage = worstOutage(cluster, {.node = node, .alreadyStopped = stopped}, minIsrOf);
    std::vector<std::int32_t> othersDown(stopped.begin(), stopped.end());
    std::erase(othersDown, node);
    if (outage.empty() || othersDown.empty()) {
        return outage;
    }

    // The outage may be due to the nodes that are down already. With those back, the stop may cause none at all.
    return sentence(
        TR("%1 The cluster is already running without %2, so this stop is safer after that outage has ended."),
        {outage, nodesPhrase(othersDown)});
}

} // namespace core
