#include "core/cluster/merged_hosts.h"

#include <algorithm>

#include "core/base/equal_span.h"
#include "core/base/escape.h"
#include "core/remedy/steps/command_lines/case_commands.h"
#include "core/remedy/steps/slots/stop_warning.h"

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

ClusterHost hostOfResult(std::size_t index, const std::string& name, std::span<const HostedLogDir> logDirs)
{
    ClusterHost host{.label = rawName(name), .broker = index};
    host.hasOrigin = !logDirs.empty() && std::ranges::all_of(logDirs, [&](const HostedLogDir& each) {
        return each.info.origin && each.info.broker.node && each.info.broker.node == logDirs.front().info.broker.node;
    });

    if (host.hasOrigin) {
        host.origin = *logDirs.front().info.origin;
        // The server log among the files still ends with the failure that the steps deal with.
        host.options = logDirs.front().info.checkedWith.settings;
    } else if (!logDirs.empty()) {
        host.origin.nodeId = logDirs.front().info.broker.node;
        host.options = logDirs.front().info.checkedWith.all();
    }

    host.origin.host = host.label;
    for (const HostedLogDir& logDir : logDirs) {
        host.origin.logDirs.push_back(logDir.commandPath());
        host.isRunning = host.isRunning || logDir.info.broker.running;
        host.hasNewDisk = host.hasNewDisk || logDir.info.isNewDisk || logDir.info.isUnformatted;
    }
    return host;
}

} // namespace

ClusterHosts hostsOfResults(std::span<const HostSummary> summaries, const HostedLogDirs& logDirs)
{
    ClusterHosts hosts;
    for (const auto& [id, cluster] : logDirs.clusters) {
        hosts.isKraft = hosts.isKraft || cluster.newestMetadata.exists();
        hosts.hasSavedDescribe = !hosts.isKraft && !cluster.unlistedReplicas.empty();
    }
    for (std::size_t i = 0; i < summaries.size(); ++i) {
        hosts.all.push_back(hostOfResult(i, summaries[i].name, equalSpan(logDirs.all, i, &HostedLogDir::host)));
    }
    return hosts;
}

ClusterHost::Peers peersOfHost(std::size_t host, const ClusterHosts& hosts, const HostedLogDirs& logDirs)
{
    // A leader that was out of sync may lack records of this broker. In ZooKeeper mode no file rules that out.
    bool hasPeers = hosts.all.size() > 1;
    bool canOthersLead = false;
    for (const HostedLogDir& logDir : equalSpan(logDirs.all, host, &HostedLogDir::host)) {
        for (std::size_t i = 0; i < logDir.replicas.size(); ++i) {
            const std::optional<Assignment> assignment = logDir.replicas.unpack(i).assignment;
            if (!assignment || assignment->state.replicas.size() < 2) {
                continue;
            }
            hasPeers = true;
            if (logDir.replicas.partition(i) == kClusterMetadataDir) {
                continue;
            }
            const auto lags = [&](std::int32_t node) {
                return node != logDir.info.broker.node && std::ranges::count(assignment->state.isr, node) == 0;
            };
            if (assignment->uncleanElection || std::ranges::any_of(assignment->state.replicas, lags)) {
                return ClusterHost::Peers::MustBeCompared;
            }
            canOthersLead = hosts.isAnyRunning();
        }
    }

    const auto electsUncleanly = [](const HostedLogDir& each) { return each.info.electsUncleanly == true; };
    if (!hosts.isKraft || std::ranges::any_of(logDirs.all, electsUncleanly) || (hasPeers && !canOthersLead)) {
        return ClusterHost::Peers::MustBeCompared;
    }
    return hasPeers ? ClusterHost::Peers::MustLead : ClusterHost::Peers::None;
}

std::vector<StepBroker> placesOfHosts(const ClusterHosts& hosts, const HostedLogDirs& logDirs,
                                      const std::set<std::size_t>& stopped, const StartPermission& permission)
{
    std::vector<StepBroker> places;
    for (const ClusterHost& host : hosts.all) {
        StepBroker& place = places.emplace_back(StepBroker{.node = host.origin.nodeId,
                                                           .running = host.isRunning,
                                                           .hasPeers = hosts.all.size() > 1,
                                                           .host = escapeName(host.label)});
        const auto own = equalSpan(logDirs.all, *host.broker, &HostedLogDir::host);
        place.proof.isWanted = !own.empty() && !own.front().info.isUnformatted;
        if (!own.empty()) {
            place.proof.preview = previewAction(host);
        }

        // A warning is costly, because all replicas of the node must be unpacked from its result.
        if (place.running && place.node && stopped.contains(*host.broker)) {
            place.warning = stopWarningOf(own.front().info.clusterId, *place.node, logDirs.all, stopped);
        }
    }

    // A merge simulates no step. One result can cover several brokers, and the worst speaks for their host.
    for (const BrokerPermission& each : permission.brokers) {
        StartProof& proof = places[*each.broker].proof;
        proof.isSafeAlready = permission.state() == StartState::Safe;
        if (!proof.afterSteps.broker || worseOf(proof.afterSteps.state(), each.state()) != proof.afterSteps.state()) {
            proof.afterSteps = each;
            // The reasons can quote a result, whose text must not get into a step.
            proof.afterSteps.ownStartup.reason = proof.afterSteps.peers.reason = {};
        }
    }
    return places;
}

} // namespace core
