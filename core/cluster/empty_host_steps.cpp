#include "core/cluster/empty_host_steps.h"

#include <algorithm>
#include <utility>

#include "core/base/equal_span.h"
#include "core/cluster/wiped_hosts.h"
#include "core/diagnosis/catalogue/describe_steps.h"
#include "core/diagnosis/dirs/root_check.h"
#include "core/diagnosis/replicas/replica_findings.h"
#include "core/remedy/steps/command_lines/case_commands.h"
#include "core/remedy/steps/disks/replaced_disks.h"
#include "core/remedy/steps/procedure/cluster_words.h"

namespace core {

namespace {

constexpr FindingText kDescribeAndMergeAgain{
    .steps = {kHoldEmptyBroker,
              kStartBrokersWithData,
              kSaveDescribeOutput,
              {.text = TR("Copy that file to every host and add it to the paths of each check. Then "
                          "merge the new results, and follow the steps of that merge."),
               .kind = StepSpec::Recheck}}};

/// Whether other hosts have replicas, but neither a metadata log nor the output of --describe, as in ZooKeeper mode.
bool haveResultsNoAssignments(const HostedLogDirs& logDirs)
{
    const auto hasAssignments = [](const HostedLogDir& logDir) {
        ClusterState state;
        addAssignments(state, logDir);
        return logDir.info.metadata.exists() || !state.topics.empty();
    };
    return !logDirs.clusters.empty() && std::ranges::none_of(logDirs.all, hasAssignments);
}

/// Results before Seglens 0.6 do not have the node ID.
Text brokerOfEmptyHost(const Finding& cause, const HostedLogDir& folder)
{
    const std::optional<TextArg> node = cause.evidence.find("node");
    if (node && std::in_range<std::int32_t>(node->number)) {
        return nodesPhrase({static_cast<std::int32_t>(node->number)});
    }
    return sentence(TR("the broker on %1"), {arg::name(folder.hostName)});
}

} // namespace

const HostedLogDir* folderOfEmptyHost(std::size_t host, const HostedLogDirs& logDirs)
{
    const auto ofHost = equalSpan(logDirs.all, host, &HostedLogDir::host);
    const auto isEmptyFolder = [](const HostedLogDir& logDir) { return logDir.info.isUnformatted; };
    return !ofHost.empty() && std::ranges::all_of(ofHost, isEmptyFolder) ? &ofHost.front() : nullptr;
}

Actions stepsForEmptyHost(const Finding& cause, const HostedLogDir& folder, const HostedLogDirs& logDirs)
{
    // The finding is made anew only for its steps, which a result has as finished sentences.
    FindingDraft draft = draftOfLogDir("replica-log-dir-empty", cause.severity, /*dir=*/{}, /*file=*/{});
    draft.variant("by-settings").phrase("broker", brokerOfEmptyHost(cause, folder));
    draft.fact("folder", folder.info.path).fact("source", folder.hostName);
    if (haveResultsNoAssignments(logDirs)) {
        draft.advise(kDescribeAndMergeAgain);
    }
    Actions steps = adviceFor(std::move(draft).finish(), folder);

    // The usual condition of a start needs the very output that this start is for.
    for (Action& step : steps) {
        if (step.kind == StepSpec::Start) {
            step.caveats.emplace_back(caveat::kStartIsForAssignments);
            step.role = StepRole::OwnDecision;
        }
    }
    return steps;
}

std::optional<Procedure> procedureForEmptyHosts(const ClusterHosts& hosts, const HostedLogDirs& logDirs,
                                                std::span<const Finding> findings)
{
    const auto& [clusterId, merged] = *logDirs.clusters.begin();
    ClusterWithNewDisks cluster{.hosts = hosts, .clusterId = rawName(clusterId)};
    std::erase_if(cluster.hosts.all, [](const ClusterHost& host) { return !host.hasOrigin; });
    for (const ClusterHost& host : hosts.all) {
        if (const HostedLogDir* const folder = folderOfEmptyHost(*host.broker, logDirs)) {
            const std::int32_t node = *host.origin.nodeId;
            cluster.disks.push_back(
                {.node = node,
                 .logDir = folder->commandPath(),
                 .unnamedReplicas = merged.unlistedReplicas.contains(node) ? merged.unlistedReplicas.at(node) : 0});
        }
    }
    if (cluster.disks.empty()) {
        return std::nullopt;
    }

    for (const HostedLogDir& logDir : logDirs.all) {
        ClusterHost& host = *std::ranges::find(cluster.hosts.all, std::optional(logDir.host), &ClusterHost::broker);
        for (const std::string_view dir : logDir.replicas.presentPartitions()) {
            if (!logDir.dirsOfDeletedTopics.contains(dir)) {
                host.logDirOfPartition[rawName(dir)] = logDir.commandPath();
            }
        }
    }
    const ClusterState assignments = assignmentsOf(merged, logDirs);
    if (hosts.isKraft || !assignments.topics.empty()) {
        cluster.assignments = &assignments;
    }
    return procedureForNewDisks(std::move(cluster), findings);
}

} // namespace core
