#include "core/cluster/merged_request.h"

#include <algorithm>

#include "core/base/equal_span.h"
#include "core/base/escape.h"
#include "core/case/origin_commands.h"
#include "core/diagnosis/replicas/replica_phrases.h"
#include "core/remedy/steps/command_lines/case_commands.h"
#include "core/remedy/steps/procedure/cluster_words.h"
#include "core/remedy/steps/procedure/request_words.h"

namespace core {

namespace {

Text ownersOfMissingResults(const ClusterHosts& hosts, const HostedLogDirs& logDirs)
{
    std::vector<std::string> unchecked;
    for (const ClusterHost& host : hosts.all) {
        if (host.origin.logDirs.empty()) {
            unchecked.push_back(escapeName(host.label));
        }
    }
    std::vector<std::int32_t> unseen;
    for (const auto& [id, cluster] : logDirs.clusters) {
        for (const auto& [node, replicas] : cluster.replicasOfUnseenNodes) {
            unseen.push_back(node);
        }
    }
    if (!unseen.empty()) {
        return nodesPhrase(unseen);
    }
    return unchecked.empty() ? Text() : hostsPhrase(unchecked);
}

} // namespace

PartitionNames undecidedPartitionsOf(const MergedWork& work)
{
    PartitionNames partitions;
    for (const auto& [host, ofHost] : work.byHost) {
        for (const auto& [dir, repair] : ofHost.repairs) {
            if (repair.isUndecided) {
                partitions.insert(dir);
            }
        }
    }
    return partitions;
}

SlottedActions workBeforeRequest(const SlottedActions& sorted, const ClusterHosts& hosts, const Assessment& assessment)
{
    // Stopping a broker can get the damaged replica elected, so only one whose damage would spread is stopped.
    const auto isDown = [&hosts](std::size_t host) { return !hosts.all[host].isRunning; };
    const auto spreading = std::ranges::find_if(assessment.findings, [](const Finding& each) {
        return each.has(Trait::SpreadsIfLeader | Trait::StopsAllReplicas);
    });
    const auto spreads = [&](std::size_t host) {
        return spreading != assessment.findings.end() && spreading->input == host;
    };

    SlottedActions kept;
    bool waits = false;
    for (const auto& [slot, action] : sorted) {
        if (slot == Slot::Stop) {
            waits = !std::ranges::all_of(action.brokers, isDown) && std::ranges::none_of(action.brokers, spreads);
        }
        waits = waits || slot == Slot::Gate || action.startsBroker || action.needsCluster;
        if (!waits || action.kind == StepSpec::Hold) {
            kept.push_back({slot, action});
        }
    }
    return kept;
}

Actions requestForUndecided(const MergedWork& work, const ClusterHosts& hosts, const HostedLogDirs& logDirs)
{
    const PartitionNames undecided = undecidedPartitionsOf(work);
    const Text missing = ownersOfMissingResults(hosts, logDirs);
    Actions requests;
    if (!missing.empty()) {
        requests.push_back({.what = act::kAskForMissingResults.with({arg::text(missing)}),
                            .caveats = {act::kMergeAgain},
                            .kind = StepSpec::Hold});
    }

    for (const ClusterHost& host : hosts.all) {
        CollectorCall call{.metadataLog = hosts.isKraft, .journals = host.hasOrigin};
        bool isConcerned = work.byHost.contains(*host.broker);
        for (const HostedLogDir& logDir : equalSpan(logDirs.all, *host.broker, &HostedLogDir::host)) {
            for (std::size_t i = 0; i < logDir.replicas.size(); ++i) {
                const std::string_view dir = logDir.replicas.partition(i);
                const bool isWanted = undecided.contains(dir);
                isConcerned = isConcerned || isWanted;
                if (isWanted && dir != kClusterMetadataDir && !logDir.replicas.unpack(i).state.absent) {
                    call.names.push_back(rawName(dir));
                }
            }
        }
        if (isConcerned) {
            Action ask =
                host.action(StepSpec::Hold, missing.empty() ? act::kAskForFiles : act::kAskForFilesAsLastResort,
                            collectorCommand(host.origin, /*manifest=*/nullptr, call));
            ask.caveats = {caveat::kArchivesAreNeeded, caveat::kNeedsNewCollector};
            addForHost(requests, std::move(ask));
        }
    }
    return requests;
}

} // namespace core
