#include "core/merge/step_brokers.h"

#include "core/steps/stop_warning.h"

namespace core {

namespace {

/// Says which partitions, or whether the quorum, go offline while `node` is stopped. Only the partitions on that node
/// can be affected, so the assignments in its own result are enough.
Text stopWarningOf(const std::string& clusterId, std::int32_t node, std::span<const HostedLogDir> logDirs,
                   const std::set<std::size_t>& stoppedBySteps)
{
    ClusterState cluster;
    MinIsrByTopic minIsr;
    std::set<std::int32_t> nodesDown;
    for (const HostedLogDir& logDir : logDirs) {
        const ReplicaState& broker = logDir.info.broker;
        if (logDir.info.clusterId != clusterId || !broker.node) {
            continue;
        }
        // stopWarning() counts the brokers, because it gives no warning for the only one of a cluster.
        cluster.quorum.brokers.try_emplace(*broker.node);

        // A broker that is down already and that the steps work on is started again before any running one is stopped.
        // Only one that the steps do not touch stays down.
        const bool staysDown = !broker.running && !stoppedBySteps.contains(logDir.host);
        if (staysDown) {
            nodesDown.insert(*broker.node);
        }
        if (broker.node == node) {
            // This fills `cluster` with the node's partitions, and returns min.insync.replicas for each of their
            // topics.
            minIsr.merge(addAssignments(cluster, logDir));
        }
    }
    return stopWarning(cluster, node, nodesDown, [&minIsr](const std::string& topic) { return minIsr[topic]; });
}

} // namespace

std::vector<StepBroker> stepBrokersOf(std::span<const HostSummary> hosts, std::span<const HostedLogDir> logDirs,
                                      const std::set<std::size_t>& stoppedBySteps)
{
    std::vector<StepBroker> brokers;
    brokers.reserve(hosts.size());
    for (const HostSummary& host : hosts) {
        brokers.push_back({.hasPeers = hosts.size() > 1, .host = host.name});
    }

    for (const HostedLogDir& logDir : logDirs) {
        StepBroker& broker = brokers[logDir.host];
        if (logDir.info.broker.running) {
            broker.running = true;
        }

        // A warning unpacks all replicas of the node, so it is made only where it is printed, and once for a host.
        // `broker.node` is set along with the warning, so a host with two brokers gets only that of the first.
        const bool willBeStopped = broker.running && stoppedBySteps.contains(logDir.host);
        if (willBeStopped && !broker.node && logDir.info.broker.node) {
            broker.node = logDir.info.broker.node;
            broker.warning = stopWarningOf(logDir.info.clusterId, *broker.node, logDirs, stoppedBySteps);
        }
    }
    return brokers;
}

} // namespace core
