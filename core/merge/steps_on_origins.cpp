// The first of these that applies is done:
//   1. A host has only empty disks. The whole procedure is that of core/steps/replaced_disks.h.
//   2. Nothing is left to repair, and stopped brokers wait. The steps start them, through core/steps/start_steps.h. If
//      partitions are lost with a disk, no later merge could lift their hold, so that start is the user's decision.
//   3. The steps lead to repairs. They get the program before them, and the commands for the next results after them.
// Commands for a host need its user and paths, which a result has only if its check was given the broker's settings.

#include "core/merge/steps_on_origins.h"

#include <algorithm>

#include "core/health/catalogue/finding_sets.h"
#include "core/health/replicas/replica_phrases.h"
#include "core/merge/empty_host_steps.h"
#include "core/merge/step_brokers.h"
#include "core/merge/wiped_hosts.h"
#include "core/steps/case_commands.h"
#include "core/steps/replaced_disks.h"
#include "core/steps/start_steps.h"

namespace core {

namespace {

/// In the order of the results. Nothing unless each result is that of one node of the same cluster, with its origin.
std::optional<ClusterHosts> hostsWithOrigins(const HostedLogDirs& logDirs)
{
    if (logDirs.clusters.size() != 1) {
        return std::nullopt;
    }
    const auto& [clusterId, cluster] = *logDirs.clusters.begin();
    ClusterHosts hosts{.isKraft = cluster.newestMetadata.exists()};
    hosts.hasSavedDescribe = !hosts.isKraft && !cluster.unlistedReplicas.empty();
    for (const HostedLogDir& logDir : logDirs.all) {
        const LogDirInfo& info = logDir.info;
        if (!info.origin || !info.broker.node) {
            return std::nullopt;
        }
        if (hosts.ofNode(*info.broker.node) == nullptr) {
            hosts.all.push_back({{.origin = *info.origin, .label = rawName(logDir.hostName), .broker = logDir.host}});
        }

        ClusterHost& host = hosts.all.back();
        if (host.broker != logDir.host || host.origin.nodeId != info.broker.node) {
            return std::nullopt;
        }
        host.origin.host = host.label;
        host.origin.logDirs.push_back(logDir.commandPath());
        host.isRunning = host.isRunning || info.broker.running;
        host.hasNewDisk = host.hasNewDisk || info.isNewDisk || info.isUnformatted;
    }
    return hosts;
}

/// Case 1.
std::optional<std::vector<Step>> stepsForEmptyHosts(const ClusterHosts& hosts, const HostedLogDirs& logDirs,
                                                    std::span<const Finding> findings)
{
    const auto& [clusterId, merged] = *logDirs.clusters.begin();
    ClusterWithNewDisks cluster{.hosts = hosts, .clusterId = rawName(clusterId)};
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
        for (std::size_t i = 0; i < logDir.replicas.size(); ++i) {
            const std::string_view dir = logDir.replicas.partition(i);
            if (!logDir.replicas.unpack(i).state.absent && !logDir.dirsOfDeletedTopics.contains(dir)) {
                host.logDirOfPartition[rawName(dir)] = logDir.commandPath();
            }
        }
    }
    const ClusterState assignments = assignmentsOf(merged, logDirs);
    if (hosts.isKraft || !assignments.topics.empty()) {
        cluster.assignments = &assignments;
    }
    return stepsForReplacedDisks(std::move(cluster), findings);
}

/// Case 2.
class StartOfMergedBrokers {
public:
    StartOfMergedBrokers(const ClusterReport& report, const HostedLogDirs& logDirs, const MergedPermission& permission)
        : report_(report)
        , logDirs_(logDirs)
        , permission_(permission.judge(MergedPermission::LostPartitions::Accept))
    {
        for (const CaseIncident& incident : report.assessment.incidents) {
            const auto isFinal = [&](std::size_t i) { return permission.isOnNoHost(report.assessment.findings[i]); };
            if (std::ranges::all_of(incident.findings, isFinal)) {
                hasFinalLoss_ = true;
            } else if (!canWaitForStart(incident)) {
                hasWorkBeforeStart_ = true;
            }
        }
    }

    /// `hosts` is null if the origins are unknown.
    std::optional<std::vector<Step>> steps(const ClusterHosts* hosts) const
    {
        // For a healthy cluster that was read whole, the permission says it all.
        const Verdict& verdict = report_.assessment.verdict;
        const bool isAllClear =
            verdict.complete && !verdict.problem.severity && permission_.state() == StartState::Safe;
        const bool needsSteps = hasFinalLoss_ || (hosts != nullptr && !isAllClear);
        if (!needsSteps || hasWorkBeforeStart_ || permission_.brokers.empty() ||
            permission_.state() == StartState::Unsafe) {
            return std::nullopt;
        }

        std::vector<Step> all;
        if (hasFinalLoss_) {
            all.push_back(
                {.text = sentence(CORE_TEXT(
                     "core",
                     "The partitions that no host has will start empty. If you find a copy, put it back and merge new "
                     "results. Go on only if you accept their loss, which every merge reports until the start.")),
                 .kind = StepSpec::Hold,
                 .role = StepRole::OwnDecision});
        }
        if (hosts != nullptr) {
            addProgramSteps(all, *hosts);
        }
        std::ranges::move(provenStart(hosts), std::back_inserter(all));
        if (hosts != nullptr) {
            addResultSteps(all, *hosts, ResultsFor::Closing);
        }
        return all;
    }

private:
    bool canWaitForStart(const CaseIncident& incident) const
    {
        const Finding& cause = report_.assessment.findings[incident.first.cause];
        const bool waitsForBrokers = kWaitsForBrokers.contains(cause.id) ||
                                     (cause.has(Trait::Logged) && !isAtLeast(cause.severity, Severity::Loss));
        return incident.first.kind != Incident::Kind::Problem || waitsForBrokers ||
               std::ranges::all_of(incident.steps, &Step::needsCluster);
    }

    std::vector<Step> provenStart(const ClusterHosts* hosts) const
    {
        std::vector<StepBroker> brokers =
            stepBrokersOf(report_.hosts, logDirs_.all, /*stoppedBySteps=*/{}, permission_);
        for (const ClusterHost& host : hosts != nullptr ? std::span(hosts->all) : std::span<const ClusterHost>()) {
            brokers[*host.broker].proof.preview = previewStep(host);
        }
        std::set<std::size_t> stopped;
        for (const BrokerPermission& each : permission_.brokers) {
            stopped.insert(*each.broker);
        }

        std::vector<Step> start{plainStart({stopped.begin(), stopped.end()}, brokers)};
        proveStarts(start, brokers);
        if (hasFinalLoss_) {
            start.back().text = sentence(
                CORE_TEXT("core",
                          "The hold above stands only for the lost partitions. If you decide to give them up: %1"),
                {arg::text(start.back().text)});
            start.back().role = StepRole::OwnDecision;
        }
        addAdviceOnNewDisks(start.back());
        return start;
    }

    /// The controller can hold its elections before it learns a new directory ID, and the other voters can still take
    /// the node for their leader.
    void addAdviceOnNewDisks(Step& start) const
    {
        std::vector<std::int32_t> nodes;
        for (const HostedLogDir& logDir : logDirs_.all) {
            const LogDirInfo& info = logDir.info;
            if (info.isNewDisk && !info.isUnformatted && info.broker.node &&
                logDirs_.clusters.at(info.clusterId).newestMetadata.exists()) {
                nodes.push_back(*info.broker.node);
            }
        }
        if (!nodes.empty()) {
            start.text = sentence(CORE_TEXT("core", "%1 A node with a new disk (%2) goes last. If it exits, or its "
                                                    "partitions get no leader, restart it once."),
                                  {arg::text(start.text), arg::text(nodesPhrase(nodes))});
        }
    }

    const ClusterReport& report_;
    const HostedLogDirs& logDirs_;
    const StartPermission permission_; // as if the final losses were accepted
    bool hasFinalLoss_ = false;
    bool hasWorkBeforeStart_ = false;
};

/// Case 3.
std::optional<std::vector<Step>> framedRepairs(const std::vector<Step>& procedure, ClusterHosts hosts)
{
    const auto isStop = [](const Step& step) { return step.kind == StepSpec::Stop; };
    const auto lastStop = std::find_if(procedure.rbegin(), procedure.rend(), isStop);
    const auto mergesAgain = [](const Step& step) {
        return step.kind == StepSpec::Check && step.command.empty() && !step.needsCluster;
    };
    const auto merge = std::find_if(lastStop.base(), procedure.end(), mergesAgain);
    if (lastStop == procedure.rend() || merge == procedure.end()) {
        return std::nullopt;
    }
    for (ClusterHost& host : hosts.all) {
        host.isRunning = host.isRunning && std::ranges::count(lastStop->brokers, *host.broker) == 0;
    }

    std::vector<Step> steps;
    addProgramSteps(steps, hosts);
    steps.insert(steps.end(), procedure.begin(), std::next(merge));
    std::stable_partition(steps.begin(), steps.end(), [](const Step& step) { return step.leads; });
    addResultSteps(steps, hosts, ResultsFor::Start);
    steps.insert(steps.end(), std::next(merge), procedure.end());
    return steps;
}

} // namespace

void completeClusterSteps(ClusterReport& report, const HostedLogDirs& logDirs, const MergedPermission& permission)
{
    Assessment& assessment = report.assessment;
    const std::optional<ClusterHosts> hosts = hostsWithOrigins(logDirs);

    std::optional<std::vector<Step>> steps =
        hosts ? stepsForEmptyHosts(*hosts, logDirs, assessment.findings) : std::nullopt;
    if (!steps) {
        steps = StartOfMergedBrokers(report, logDirs, permission).steps(hosts ? &*hosts : nullptr);
    }
    if (!steps && hosts) {
        steps = framedRepairs(assessment.steps, *hosts);
    }
    if (steps) {
        replaceProcedure(assessment, std::move(*steps));
    }
}

} // namespace core
