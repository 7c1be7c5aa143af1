#include "core/merge/empty_host_steps.h"

#include <algorithm>
#include <utility>

#include "core/base/equal_span.h"
#include "core/health/catalogue/describe_steps.h"
#include "core/health/dirs/root_check.h"
#include "core/health/replicas/replica_findings.h"
#include "core/steps/replaced_disks.h"

namespace core {

namespace {

constexpr FindingText kDescribeAndMergeAgain{
    .steps = {kHoldEmptyBroker,
              kStartBrokersWithData,
              kSaveDescribeOutput,
              {.text = CORE_TEXT("core", "Copy that file to every host and add it to the paths of each check. Then "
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
    return sentence(CORE_TEXT("core", "the broker on %1"), {arg::name(folder.hostName)});
}

} // namespace

const HostedLogDir* folderOfEmptyHost(std::size_t host, const HostedLogDirs& logDirs)
{
    const auto ofHost = equalSpan(logDirs.all, host, &HostedLogDir::host);
    const auto isEmptyFolder = [](const HostedLogDir& logDir) { return logDir.info.isUnformatted; };
    return !ofHost.empty() && std::ranges::all_of(ofHost, isEmptyFolder) ? &ofHost.front() : nullptr;
}

HostProcedure stepsForEmptyHost(const Finding& cause, const HostedLogDir& folder, const HostedLogDirs& logDirs)
{
    // The finding is made anew only for its steps, which a result has as finished sentences.
    FindingDraft draft = draftOfLogDir("replica-log-dir-empty", cause.severity, /*dir=*/{}, /*file=*/{});
    draft.variant("by-settings").phrase("broker", brokerOfEmptyHost(cause, folder));
    draft.fact("folder", folder.info.path).fact("source", folder.hostName);
    if (haveResultsNoAssignments(logDirs)) {
        draft.advise(kDescribeAndMergeAgain);
    }
    HostProcedure steps = adviceFor(std::move(draft).finish(), folder);

    // The usual condition of a start needs the very output that this start is for.
    for (Step& step : steps) {
        if (step.kind == StepSpec::Start) {
            step.text = asStartForAssignments(step.text);
            step.role = StepRole::OwnDecision;
        }
    }
    return steps;
}

} // namespace core
