// A host is one merged result, and a StepBroker is what the steps need to know to say "Stop the broker" about it. A
// HostedLogDir is one log dir from a result: `host` is an index into the hosts, and `info.broker` has the node ID of
// its broker and whether that runs.
//
// stopWarning() expects the cluster metadata, which a merge does not have. So stopWarningOf() builds a ClusterState
// with just the parts that the warning reads.

#include "core/merge/step_brokers.h"

#include "core/steps/case_commands.h"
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
        // An empty registration is enough. stopWarning() only counts them, to spare a lone broker the warning.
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

/// A merge simulates no step, so the permission is that for the files as they are.
void addProofsOfHosts(std::vector<StepBroker>& brokers, std::span<const HostedLogDir> logDirs,
                      const StartPermission& permission)
{
    std::map<std::size_t, std::vector<const HostedLogDir*>> byHost;
    for (const HostedLogDir& logDir : logDirs) {
        byHost[logDir.host].push_back(&logDir);
    }
    for (StepBroker& broker : brokers) {
        broker.proof.isWanted = false;
    }

    for (const auto& [host, own] : byHost) {
        Command preview("seglens preview");
        for (const HostedLogDir* const logDir : own) {
            preview.add("%1", {word::path(logDir->commandPath())});
        }
        preview.addOptions(own.front()->info.checkedWith);
        StartProof& proof = brokers[host].proof;
        proof.preview = withCommand({.host = rawName(own.front()->hostName)}, std::move(preview));
        proof.isWanted = !own.front()->info.isUnformatted;
    }

    // One result can cover several brokers, and the worst speaks for their host.
    for (const BrokerPermission& each : permission.brokers) {
        brokers[*each.broker].proof.isSafeAlready = permission.state() == StartState::Safe;
        BrokerPermission& ofHost = brokers[*each.broker].proof.afterSteps;
        if (!ofHost.broker || worseOf(ofHost.state(), each.state()) != ofHost.state()) {
            ofHost = each;
        }
    }
}

} // namespace

std::vector<StepBroker> stepBrokersOf(std::span<const HostSummary> hosts, std::span<const HostedLogDir> logDirs,
                                      const std::set<std::size_t>& stoppedBySteps, const StartPermission& permission)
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

        // A warning is costly, because all replicas of the node must be unpacked from its result. So it is made only
        // for a running broker that the steps stop. `broker.node` is set along with it, and keeps the host's other log
        // dirs from making it again. A host with two brokers therefore gets only the warning of the first.
        const bool willBeStopped = broker.running && stoppedBySteps.contains(logDir.host);
        if (willBeStopped && !broker.node && logDir.info.broker.node) {
            broker.node = logDir.info.broker.node;
            broker.warning = stopWarningOf(logDir.info.clusterId, *broker.node, logDirs, stoppedBySteps);
        }
    }
    addProofsOfHosts(brokers, logDirs, permission);
    return brokers;
}

} // namespace core
