#include "core/merge/cluster_merge.h"

#include <algorithm>
#include <tuple>

#include "core/base/escape.h"
#include "core/base/parallel.h"
#include "core/health/catalogue/finding_sets.h"
#include "core/health/incident_text.h"
#include "core/health/replicas/empty_log_dir.h"
#include "core/health/replicas/replica_findings.h"
#include "core/merge/host_steps.h"
#include "core/report/ticket/report_damage.h"
#include "core/steps/stop_warning.h"

namespace core {

namespace {

constexpr unsigned kMaxReaders = 8; // each holds a parsed result, and merging them is serial
constexpr std::size_t kMostKeptRepeats = 10'000;
// The next merge has the steps for the others.
constexpr std::size_t kMostAdvisedPartitions = 20;
constexpr std::size_t kMostAdvisedHosts = 5;
constexpr std::size_t kMostCheckedHosts = 20;
constexpr std::size_t kMostProcedures = 500;

/// File names without their extension, or the whole paths where those would be ambiguous.
std::vector<std::string> hostNamesOf(const std::vector<std::string>& files)
{
    std::vector<std::string> names;
    std::map<std::string, int> uses;
    for (const std::string& file : files) {
        std::string name = file.substr(file.rfind('/') + 1);
        const std::size_t json = name.rfind(".json");
        const std::string_view extension = json == std::string::npos ? "" : std::string_view(name).substr(json);
        const std::string_view format = extension.substr(0, extension.find('.', 1)); // without that of a compressor
        if (format == ".jsonl" || format == ".json") {
            name.erase(json);
        }
        ++uses[name];
        names.push_back(std::move(name));
    }
    for (std::size_t i = 0; i < files.size(); ++i) {
        names[i] = escapeName(names[i].empty() || uses[names[i]] > 1 ? files[i] : names[i]);
    }
    return names;
}

struct HostedPartition : PartitionReplicas {
    ReplicaComparison comparison = {};
    std::set<Offset> markers = {}; // of transactions, which a host lacks and can write again
};

struct ReplicaRef {
    std::string_view partition;
    std::uint32_t place = 0;
    std::uint32_t index = 0; // among the replicas of that place
};

/// In a compacted log, the same gap shows as a hole on one replica and not on another. So the offsets that a repair
/// gave up become a hole on all replicas while one still needs them, and otherwise on none.
void settleGivenUp(std::vector<ReplicaState>& replicas, const OffsetSet& givenUp)
{
    for (const OffsetSpan& gap : givenUp.spans()) {
        for (ReplicaState& replica : replicas) {
            std::erase_if(replica.holes, [&gap](const SurveyedHole& hole) {
                return !hole.isCorrupt() && hole.offsets.from >= gap.from && hole.offsets.to <= gap.to;
            });
        }
        const auto has = [&gap](const ReplicaState& each) { return intactUntil(each, gap.from) >= gap.to; };
        const auto follows = [&gap](const SurveyedHole& each) { return each.offsets.from >= gap.to; };
        const bool needed = !std::ranges::all_of(replicas, has);
        for (ReplicaState& replica : replicas) {
            if (needed && has(replica)) {
                replica.holes.insert(std::ranges::find_if(replica.holes, follows), {gap});
            }
        }
    }
}

bool isCheckpointed(const NamedReplica& replica)
{
    const ReplicaState& state = replica.state; // its cleaner point can also come from the batches
    return state.highWatermark || (!state.segments.empty() && replica.logStart > state.segments.front());
}

struct HostedCluster {
    std::vector<std::uint32_t> places;
    HostMetadata newest;
    std::map<std::int32_t, std::size_t> placeOfNode;       // its first, or a new one
    std::map<std::int32_t, std::int64_t> replicasOfUnseen; // by the nodes that have no result
};

using CauseKey = std::tuple<Severity, std::string, std::string, std::uint8_t>; // with ID, title and kind of fix

struct MergedCause {
    CaseIncident incident;
    bool compared = false;
    std::map<std::size_t, std::size_t> lastOnHost = {}; // its last finding on each
    std::vector<HostProcedure> procedures = {};
    std::size_t advised = 0;                 // partitions or hosts
    std::set<std::size_t> checkedHosts = {}; // whose own check gives the steps
};

struct LocalIncident : HostIncident {
    bool superseded = false;                 // by what all replicas show together
    std::set<std::size_t> checkedHosts = {}; // besides its own
};

Text hostsPhrase(const std::vector<std::string>& hosts)
{
    std::vector<Text> names;
    std::ranges::transform(hosts, std::back_inserter(names),
                           [](const std::string& host) { return sentence("%1", {arg::name(host)}); });
    return listPhrase(names, kMostAdvisedHosts);
}

/// The verdict and the summary, from the incidents and the hosts.
void concludeMerge(ClusterReport& report)
{
    Assessment& assessment = report.assessment;
    Verdict& verdict = assessment.verdict;
    const auto count = [&report](HostSummary::Status status) {
        return std::ranges::count(report.hosts, status, &HostSummary::status);
    };
    verdict.complete = count(HostSummary::Status::Checked) == std::ssize(report.hosts);
    const bool settled = verdict.complete && std::ranges::none_of(report.hosts, &HostSummary::unsettled);
    verdict.problem.title = sentence(settled ? CORE_TEXT("core", "No problems found")
                                     : count(HostSummary::Status::NotChecked) == std::ssize(report.hosts)
                                         ? CORE_TEXT("core", "No host was checked")
                                         : CORE_TEXT("core", "Not fully checked"));
    for (const CaseIncident& incident : assessment.incidents) {
        if (incident.first.severity < verdict.problem.severity.value_or(Severity::Info)) {
            verdict.problem.severity = incident.first.severity;
        }
    }
    std::map<std::pair<bool, std::string>, std::vector<std::string>> limits; // the reasons first
    for (const HostSummary& host : report.hosts) {
        if (!host.reason.empty()) {
            limits[{false, host.reason}].push_back(host.name);
        }
        for (const std::string& note : host.notes) {
            limits[{true, note}].push_back(host.name);
        }
    }
    for (const auto& [limit, hosts] : limits) {
        verdict.notChecked.push_back(sentence(
            CORE_TEXT("core", "%1: %2"), {arg::text(hostsPhrase(hosts)), arg::text(storedSentence(limit.second))}));
    }
    assessment.summary =
        sentence(CORE_TEXT("core", "Hosts fully checked: %1 of %2. Partitions: %3, replicas: %4."),
                 {arg::count(count(HostSummary::Status::Checked)), arg::count(std::ssize(report.hosts)),
                  arg::count(static_cast<std::int64_t>(report.counts.partitions)),
                  arg::count(static_cast<std::int64_t>(report.counts.replicas))});
}

class ClusterMerge {
public:
    void add(HostResult result)
    {
        const std::size_t host = report_.hosts.size();
        report_.hosts.push_back(std::move(result.summary));
        std::set<std::string, std::less<>> ofEarlierTopics;
        for (HostIncident& incident : result.incidents) {
            for (Finding& finding : incident.findings) {
                if (finding.has(Trait::ForeignTopicId)) {
                    ofEarlierTopics.insert(lastName(finding.partition()));
                }
                finding.input = static_cast<std::uint32_t>(host);
            }
            localByPartition_.emplace(lastName(incident.findings.front().partition()), local_.size());
            local_.push_back({std::move(incident)});
        }
        for (ResultLogDir& logDir : result.logDirs) {
            addLogDir(host, std::move(logDir));
            logDirs_.back().ofEarlierTopics = ofEarlierTopics;
        }
    }

    ClusterReport finish() &&
    {
        report_.counts.clusters = clusters_.size();
        for (auto& each : clusters_) {
            comparePartitions(each.second);
        }
        reportEmptyLogDirs();
        dropCallsForStoppedBrokers();
        takeLocalIncidents();
        std::vector<MergedCause*> causes;
        std::ranges::transform(causes_, std::back_inserter(causes), [](auto& each) { return &each.second; });
        Assessment& assessment = report_.assessment;
        std::ranges::stable_sort(causes, {}, [&assessment](const MergedCause* cause) {
            const Incident& first = cause->incident.first;
            return std::tuple(first.kind, !assessment.findings[first.cause].has(Trait::ComesFirst),
                              cause->incident.inferred, first.severity, -std::ssize(cause->lastOnHost));
        });
        std::vector<std::vector<HostProcedure>> procedures;
        procedures.reserve(causes.size());
        for (MergedCause* const cause : causes) {
            addChecks(*cause);
            describeRepeats(*cause);
            cause->incident.index = assessment.incidents.size();
            assessment.incidents.push_back(std::move(cause->incident));
            procedures.push_back(std::move(cause->procedures));
        }
        orderOnHosts(assessment, procedures, stepBrokers());
        concludeMerge(report_);
        return std::move(report_);
    }

private:
    void addLogDir(std::size_t host, ResultLogDir logDir)
    {
        const LogDirReplicas& shared = logDir.shared;
        std::size_t first = host;
        if (!shared.empty) {
            HostedCluster& cluster = clusters_[shared.clusterId];
            cluster.places.push_back(static_cast<std::uint32_t>(logDirs_.size()));
            if (shared.metadata.progress > cluster.newest.progress) {
                cluster.newest = shared.metadata;
            }
            if (shared.broker.node) {
                std::size_t& place = cluster.placeOfNode.emplace(*shared.broker.node, logDirs_.size()).first->second;
                place = shared.unused ? logDirs_.size() : place;
            }
            const std::int64_t node = shared.broker.node ? *shared.broker.node : -1 - static_cast<std::int64_t>(host);
            first = nodes_.emplace(std::pair(shared.clusterId, node), host).first->second;
        }
        if (first != host) {
            report_.hosts[host].notes.push_back("It has the same node ID as " + report_.hosts[first].name +
                                                ", so their replicas were not compared with each other.");
        }
        logDirs_.push_back({std::move(logDir), host, first, report_.hosts[host].name});
    }

    /// Every finding of `incident` counts for its host.
    MergedCause& count(HostIncident incident, bool compared)
    {
        std::vector<Finding>& kept = report_.assessment.findings;
        const Finding& first = incident.findings.front();
        const auto [at, isNew] = causes_.try_emplace({incident.severity, first.id, incident.title, first.fixVariant});
        MergedCause& cause = at->second;
        if (isNew) {
            const auto kind = incident.severity == Severity::Info ? Incident::Kind::Notice : Incident::Kind::Problem;
            cause = {{incident.consequence, first.inferred, {kind, incident.severity, kept.size(), kept.size()}},
                     compared};
            cause.incident.why = std::move(incident.why);
        }
        for (Finding& finding : incident.findings) {
            const auto [last, isFirst] = cause.lastOnHost.try_emplace(finding.input);
            if (!isFirst && cause.incident.findings.size() >= kMostKeptRepeats) {
                ++report_.sources[last->second].count;
                continue;
            }
            if (!isNew && &finding == &first) {
                cause.incident.repeats.push_back(kept.size());
            }
            cause.incident.findings.push_back(last->second = kept.size());
            report_.sources.push_back({incident.title, incident.place});
            kept.push_back(std::move(finding));
        }
        return cause;
    }

    /// False past the limit, which the steps then mention.
    bool mayAdvise(MergedCause& cause, std::size_t limit)
    {
        if (cause.advised < limit && procedures_ < kMostProcedures) {
            ++cause.advised;
            return true;
        }
        if (cause.advised != SIZE_MAX && cause.incident.first.kind == Incident::Kind::Problem &&
            procedures_ < 2 * kMostProcedures) {
            advise(cause, nextMerge(cause.incident.first.severity));
        }
        cause.advised = SIZE_MAX;
        return false;
    }

    static HostProcedure nextMerge(Severity severity)
    {
        return {{.text = sentence(CORE_TEXT("core", "Merge the results again afterwards to get the remaining steps.")),
                 .kind = severity <= Severity::Loss ? StepSpec::Hold : StepSpec::Own},
                {.kind = StepSpec::Check}};
    }

    void advise(MergedCause& cause, HostProcedure steps)
    {
        ++procedures_;
        for (const Step& step : steps) {
            if (step.kind == StepSpec::Stop) {
                stopped_.insert(step.brokers.front());
            }
        }
        cause.procedures.push_back(std::move(steps));
    }

    /// Each host is checked once, for all its problems.
    void addChecks(MergedCause& cause)
    {
        for (const std::size_t host : cause.checkedHosts) {
            if (!checks_.contains(host) && checks_.size() == kMostCheckedHosts) {
                advise(cause, nextMerge(cause.incident.first.severity));
                return;
            }
            const auto [check, isNew] = checks_.try_emplace(host);
            if (isNew) {
                check->second = checkOnHost(host, troubles_[host], report_.hosts, logDirs_);
            }
            advise(cause, check->second);
        }
    }

    void takeLocalIncidents()
    {
        std::set<std::pair<const MergedCause*, std::size_t>> advised;
        for (LocalIncident& incident : local_) {
            const Finding finding = incident.findings.front();
            if (incident.superseded) {
                report_.hosts[finding.input].action.clear(); // it was for that replica alone
                continue;
            }
            const bool needsCheck = isProblem(finding) && incident.need != HostIncident::Need::Nothing;
            if (needsCheck) {
                noteTrouble(finding.input, lastName(finding.partition()),
                            std::ranges::any_of(incident.findings, concernsOtherReplicas),
                            incident.need == HostIncident::Need::Stop);
            }
            incident.findings.resize(1);
            const CheckInfo* const check = findCheck(finding.id);
            incident.title = !incident.title.empty() ? incident.title : check == nullptr ? finding.id : check->title;
            if (incident.consequence.empty()) {
                incident.consequence = sentence(CORE_TEXT("core", "%1."), {arg::text(storedSentence(incident.title))});
            }
            if (incident.why.empty()) {
                incident.why = {finding.sentence};
            }
            HostProcedure advice = std::move(incident.advice);
            // The log may not be among the paths of the check.
            const bool lacksAdvice = advice.empty() && (!needsCheck || finding.has(Trait::Logged));
            if (lacksAdvice && !finding.repair.how.empty()) {
                advice = {{finding.repair.how}};
            }
            std::set<std::size_t> others = std::move(incident.checkedHosts);
            MergedCause& cause = count(std::move(incident), false);
            if (needsCheck) {
                cause.checkedHosts.insert(finding.input);
                cause.checkedHosts.merge(others);
            }
            // All hosts say the same about a topic or a client.
            const bool once = !isProblem(finding) || finding.has(Trait::Topic | Trait::OpenTransaction);
            if (!advice.empty() && advised.emplace(&cause, once ? 0 : finding.input).second &&
                mayAdvise(cause, kMostAdvisedHosts)) {
                for (Step& step : advice) {
                    step.text = onHost(report_.hosts[finding.input].name, step.text);
                }
                advise(cause, std::move(advice));
            }
        }
    }

    void noteTrouble(std::size_t host, const std::string& partition, bool compared, bool needsStop)
    {
        HostTrouble& trouble = troubles_[host];
        trouble.partitions.insert(partition);
        trouble.needsStop = trouble.needsStop || needsStop;
        if (compared) {
            trouble.compared.insert(partition);
        }
    }

    void describeRepeats(MergedCause& cause) const
    {
        CaseIncident& told = cause.incident;
        if (!cause.compared) {
            std::vector<std::string> hosts;
            std::ranges::transform(cause.lastOnHost, std::back_inserter(hosts),
                                   [this](const auto& each) { return report_.hosts[each.first].name; });
            told.why.push_back(sentence(CORE_TEXT("core", "Found on %1."), {arg::text(hostsPhrase(hosts))}));
            return;
        }
        std::vector incidents{told.first};
        std::ranges::transform(told.repeats, std::back_inserter(incidents),
                               [](std::size_t i) { return Incident{.cause = i, .fix = i}; });
        Repeats repeats;
        std::ranges::transform(incidents, std::back_inserter(repeats), [](const Incident& each) { return &each; });
        told.title =
            incidentTitle([this](std::size_t i) -> const Finding& { return report_.assessment.findings[i]; }, repeats);
    }

    std::vector<StepBroker> stepBrokers() const
    {
        std::vector<StepBroker> brokers;
        brokers.reserve(report_.hosts.size());
        for (const HostSummary& host : report_.hosts) {
            brokers.push_back({.hasPeers = report_.hosts.size() > 1, .host = host.name});
        }
        for (const HostedLogDir& logDir : logDirs_) {
            StepBroker& broker = brokers[logDir.host];
            broker.running = broker.running || logDir.shared.broker.running;
            const bool isStopped = broker.running && stopped_.contains(logDir.host);
            if (isStopped && !broker.node && logDir.shared.broker.node) {
                broker.node = logDir.shared.broker.node;
                broker.warning = warningFor(logDir.shared.clusterId, *broker.node);
            }
        }
        return brokers;
    }

    /// Adds the partitions as the result of this log dir has them. Returns min.insync.replicas by topic.
    static std::map<std::string, std::int64_t> addAssignments(ClusterState& cluster, const HostedLogDir& logDir)
    {
        std::map<std::string, std::int64_t> minIsr;
        for (std::size_t i = 0; i < logDir.replicas.size(); ++i) {
            const std::optional<Assignment> assignment = logDir.replicas.unpack(i, {}).assignment;
            const std::string_view dir = logDir.replicas.partition(i);
            const std::optional<PartitionDirName> name = assignment ? parsePartitionDirName(dir) : std::nullopt;
            if (assignment && dir == kClusterMetadataDir) {
                for (const std::int32_t voter : assignment->state.replicas) { // a result has no directory IDs
                    cluster.quorum.voters[voter] = logDir.shared.metadata.dynamicQuorum ? "unknown" : "";
                }
            } else if (name) {
                cluster.topicIdByName[name->topic] = cluster.topics[name->topic].name = name->topic;
                cluster.topics[name->topic].partitions[name->partition] = assignment->state;
                minIsr[name->topic] = assignment->minIsr;
            }
        }
        return minIsr;
    }

    /// By the assignments in the node's own result.
    Text warningFor(const std::string& clusterId, std::int32_t node) const
    {
        ClusterState cluster;
        std::map<std::string, std::int64_t> minIsr;
        std::set<std::int32_t> down;
        for (const HostedLogDir& logDir : logDirs_) {
            const ReplicaState& broker = logDir.shared.broker;
            if (logDir.shared.clusterId != clusterId || !broker.node) {
                continue;
            }
            cluster.quorum.brokers[*broker.node];
            if (!broker.running && !stopped_.contains(logDir.host)) { // the steps start those first
                down.insert(*broker.node);
            }
            if (broker.node == node) {
                minIsr.merge(addAssignments(cluster, logDir));
            }
        }
        return stopWarning(cluster, node, down, [&minIsr](const std::string& topic) { return minIsr[topic]; });
    }

    /// The newest metadata has the last word on each partition.
    ClusterState stateOf(const HostedCluster& hosted) const
    {
        std::vector<std::uint32_t> places = hosted.places;
        std::ranges::stable_sort(places, {}, [this](std::uint32_t i) { return logDirs_[i].shared.metadata.progress; });
        ClusterState cluster;
        for (const std::uint32_t place : places) {
            addAssignments(cluster, logDirs_[place]);
        }
        return cluster;
    }

    void comparePartitions(HostedCluster& cluster)
    {
        std::vector<ReplicaRef> all;
        for (const std::uint32_t place : cluster.places) {
            const PackedReplicas& replicas = logDirs_[place].replicas;
            for (std::uint32_t i = 0; i < replicas.size(); ++i) {
                all.push_back({replicas.partition(i), place, i});
            }
        }
        std::ranges::stable_sort(all, {}, &ReplicaRef::partition);
        for (auto first = all.begin(); first != all.end();) {
            const auto end = std::find_if(
                first, all.end(), [&first](const ReplicaRef& each) { return each.partition != first->partition; });
            HostedPartition partition{{.name = std::string(first->partition), .rules = cluster.newest.rules}};
            const bool usable = gather({first, end}, partition);
            applyAssignment(cluster, partition, usable);
            comparePartition(partition, usable);
            first = end;
        }
    }

    /// Takes the assignment from the newest metadata. False if a replica was left out.
    bool gather(std::span<const ReplicaRef> listed, HostedPartition& partition)
    {
        constexpr std::size_t kMostReplicas = 32; // comparing takes cubic time
        partition.replicas.reserve(std::min(listed.size(), kMostReplicas));
        HostMetadata assignedBy;
        std::vector<OffsetSpan> givenUp;
        bool usable = true;
        for (const ReplicaRef& ref : listed) {
            HostedLogDir& logDir = logDirs_[ref.place];
            NamedReplica replica = logDir.replicas.unpack(ref.index, logDir.shared.broker);
            logDir.hasCheckpoints = logDir.hasCheckpoints || isCheckpointed(replica);
            report_.counts.replicas += replica.state.absent ? 0 : 1;
            report_.counts.running += replica.state.running && !replica.state.absent ? 1 : 0;
            if (replica.assignment && logDir.shared.metadata.progress >= assignedBy.progress) {
                partition.assignment = std::move(replica.assignment);
                assignedBy.progress = logDir.shared.metadata.progress;
            }
            replica.state.logDir = ref.place;
            if (!replica.usable || partition.replicas.size() == kMostReplicas) {
                usable = false;
            } else if (std::ranges::none_of(partition.replicas, [&](const ReplicaState& each) {
                           return logDirs_[each.logDir].host == logDir.firstHost && each.node == replica.state.node;
                       })) {
                partition.markers.insert(replica.markers.begin(), replica.markers.end());
                partition.replicas.push_back(std::move(replica.state));
                std::ranges::transform(replica.givenUp, std::back_inserter(givenUp), &SurveyedHole::offsets);
            }
        }
        settleGivenUp(partition.replicas, OffsetSet(std::move(givenUp)));
        return usable;
    }

    /// Each host has judged by its own copy of the metadata, which may be behind, corrupt or gone.
    void applyAssignment(HostedCluster& cluster, PartitionReplicas& partition, bool usable)
    {
        if (!partition.assignment) {
            return;
        }
        const Assignment& assignment = *partition.assignment;
        const auto isAssigned = [&](const ReplicaState& each) {
            return !each.node || assignment.state.hasReplica(*each.node);
        };
        for (const ReplicaState& replica : partition.replicas) {
            if (replica.absent && !isAssigned(replica)) {
                supersede(partition.name, {&replica, 1}, {Trait::Replicas});
            } else if (isAssigned(replica) && !replica.topicId.empty() && replica.topicId == assignment.topicId) {
                supersede(partition.name, {&replica, 1}, kNotAssignedHere);
                logDirs_[replica.logDir].ofEarlierTopics.erase(partition.name);
            }
        }
        std::erase_if(partition.replicas, [&](const ReplicaState& each) { return each.absent && !isAssigned(each); });
        // A voter lacks its metadata log only if the others need no metadata.log.dir.
        const bool keptInLogDirs = usable && partition.isMetadataLog() &&
                                   std::ranges::any_of(partition.replicas, [this](const ReplicaState& each) {
                                       return logDirs_[each.logDir].replicas.size() > 1;
                                   });
        for (const std::int32_t node : assignment.state.replicas) {
            if (std::ranges::count(partition.replicas, std::optional(node), &ReplicaState::node) > 0) {
                continue;
            }
            const auto place = cluster.placeOfNode.find(node);
            if (place == cluster.placeOfNode.end()) {
                if (!partition.isMetadataLog()) { // a controller may have no log dir
                    ++cluster.replicasOfUnseen[node];
                }
            } else if (const LogDirReplicas& logDir = logDirs_[place->second].shared;
                       partition.isMetadataLog() ? keptInLogDirs : logDir.unused) {
                ReplicaState& absent = partition.replicas.emplace_back(logDir.broker);
                absent.logDir = place->second;
                absent.absent = true;
            }
        }
    }

    /// A host cannot see that the brokers which its metadata misses are stopped like all the others.
    void dropCallsForStoppedBrokers()
    {
        if (std::ranges::any_of(logDirs_, [](const HostedLogDir& each) { return each.shared.broker.running; }) ||
            std::ranges::any_of(clusters_, [](const auto& each) {
                return each.second.newest.rules == nullptr || !each.second.replicasOfUnseen.empty();
            })) {
            return;
        }
        localByPartition_.clear(); // the comparisons are over
        std::erase_if(local_,
                      [](const LocalIncident& each) { return kWaitsForBrokers.contains(each.findings.front().id); });
    }

    /// As in a check of the files: if as many brokers are missing as hosts have only empty folders, those are theirs.
    void reportEmptyLogDirs()
    {
        std::map<std::size_t, std::size_t> emptyPlaces; // by host
        for (std::size_t i = 0; i < logDirs_.size(); ++i) {
            if (logDirs_[i].shared.empty) {
                emptyPlaces.emplace(logDirs_[i].host, i);
            }
        }
        for (const auto& each : nodes_) {
            emptyPlaces.erase(each.second);
        }
        if (clusters_.size() != 1 || clusters_.begin()->second.replicasOfUnseen.size() != emptyPlaces.size()) {
            return;
        }
        const auto& [clusterId, cluster] = *clusters_.begin();
        const ClusterState state = emptyPlaces.empty() ? ClusterState() : stateOf(cluster);
        for (const auto& [host, place] : emptyPlaces) {
            const std::string& name = logDirs_[place].name; // of several, only a name such as kafka-2 tells which
            const std::string digits = name.substr(name.find_last_not_of("0123456789") + 1);
            const bool alone = emptyPlaces.size() == 1;
            const auto unseen = std::ranges::find_if(cluster.replicasOfUnseen, [&](const auto& each) {
                return alone || std::to_string(each.first) == digits;
            });
            if (unseen == cluster.replicasOfUnseen.end()) {
                continue;
            }
            const Finding empty = emptyLogDirFinding(unseen->first, logDirs_[place].shared.path,
                                                     cluster.newest.rules != nullptr ? clusterId : "", unseen->second);
            std::vector findings{withEmptyStart(empty, unseen->first, &state)};
            findings.front().input = static_cast<std::uint32_t>(host);
            advise(countCompared(findings, incidentsOf(findings).front(), 1),
                   adviceFor(findings.front(), logDirs_[place]));
        }
    }

    /// The first `compared` of the findings are those of the comparison.
    MergedCause& countCompared(const std::vector<Finding>& findings, const Incident& incident, std::size_t compared)
    {
        const Finding& cause = findings[incident.cause];
        const FindingAt at = [&findings](std::size_t i) -> const Finding& { return findings[i]; };
        HostIncident merged{{cause}, incident.severity, checkRow(cause.id).info.title, cause.dir};
        merged.why = incidentReasons(at, incident, incidentTitle(at, {&incident}));
        for (const std::size_t i : incident.related) {
            if (i < compared && isProblem(findings[i])) {
                merged.findings.push_back(findings[i]);
            }
        }
        return count(std::move(merged), true);
    }

    void comparePartition(HostedPartition& partition, bool usable)
    {
        ReplicaCounts& counts = report_.counts;
        ++counts.partitions;
        counts.unusable += usable ? 0 : 1;
        if (partition.replicas.size() < 2) {
            counts.single += usable ? 1 : 0;
            return;
        }
        confirmBeginnings(partition.replicas);
        const Offset furthest = partition.cleanedBelowOnAny();
        for (ReplicaState& replica : partition.replicas) { // a follower copies the gaps of its leader
            const Offset first = replica.segments.empty() ? replica.start : replica.segments.front();
            replica.facts.furthestCleanerPoint = furthest;
            const Offset own = replica.facts.ownCleanerPoint; // below it, only an index shows a hole
            std::erase_if(replica.holes, [&](const SurveyedHole& hole) {
                return !hole.isCorrupt() && hole.offsets.from >= std::max(first, own) && hole.offsets.from < furthest;
            });
        }
        const ReplicaComparison& comparison = partition.comparison = compareReplicas(partition);
        std::erase_if(partition.markers, [&comparison](Offset marker) {
            return std::ranges::none_of(comparison.needs, [marker](const ReplicaNeeds& needs) {
                return (OffsetSet({{marker, marker + 1}}) - OffsetSet(needs.lost)).empty();
            });
        });
        const auto isBehindCleaner = [furthest](const ReplicaState& each) {
            return each.start < each.end && each.end < furthest;
        };
        counts.behindCleaner += std::ranges::any_of(partition.replicas, isBehindCleaner) ? 1U : 0U;
        counts.withoutEpochs += std::ranges::all_of(comparison.needs, &ReplicaNeeds::comparable) ? 0U : 1U;
        if (!partition.isMetadataLog()) {
            noteRunningLag(partition);
        }
        report(partition);
    }

    /// It is not judged, because such a replica may only have been read earlier than the others.
    void noteRunningLag(const HostedPartition& partition)
    {
        const ReplicaComparison& comparison = partition.comparison;
        for (std::size_t i = 0; i < comparison.needs.size(); ++i) {
            const ReplicaState& replica = partition.replicas[i];
            if (replica.running && !replica.absent && !comparison.needs[i].divergedAt) {
                const RunningLag lag = {static_cast<std::uint64_t>(std::max(replica.end, comparison.end) - replica.end),
                                        logDirs_[replica.logDir].host, partition.name};
                report_.largestRunningLag = std::ranges::max(report_.largestRunningLag, lag, {}, &RunningLag::offsets);
            }
        }
    }

    /// What the hosts found in these replicas of the partition.
    std::vector<std::pair<LocalIncident*, const ReplicaState*>> localIncidentsOf(const std::string& partition,
                                                                                 std::span<const ReplicaState> replicas)
    {
        std::vector<std::pair<LocalIncident*, const ReplicaState*>> incidents;
        for (auto [each, end] = localByPartition_.equal_range(partition); each != end; ++each) {
            LocalIncident& incident = local_[each->second];
            const auto replica =
                std::ranges::find(replicas, incident.findings.front().input,
                                  [this](const ReplicaState& one) { return logDirs_[one.logDir].host; });
            if (replica != replicas.end() && !incident.superseded) {
                incidents.emplace_back(&incident, &*replica);
            }
        }
        return incidents;
    }

    void supersede(const std::string& partition, std::span<const ReplicaState> replicas, const FindingSet& kinds)
    {
        for (const auto& [incident, replica] : localIncidentsOf(partition, replicas)) {
            incident->superseded = kinds.contains(incident->findings.front().id);
        }
    }

    std::vector<Finding> findingsOf(const HostedPartition& partition)
    {
        std::vector<Finding> findings;
        const auto placeOf = [&](std::size_t replica) { return partition.replicas[replica].logDir; };
        ReplicaWords words{[&](std::size_t replica) { return logDirs_[placeOf(replica)].name + ":" + partition.name; }};
        for (const Offset marker : partition.markers) {
            words.markers.push_back({.marker = TxnMarker{marker}});
        }
        reportReplicas(partition, partition.comparison, words, [&](std::size_t replica, Finding finding) {
            finding.logDir = static_cast<std::uint32_t>(placeOf(replica));
            finding.input = static_cast<std::uint32_t>(logDirs_[finding.logDir].host);
            findings.push_back(std::move(finding));
        });
        constexpr std::size_t kMaxTimelines = 1000;
        if (report_.timelines.size() < kMaxTimelines && std::ranges::any_of(findings, isProblem)) {
            std::vector<TimelineRow>& rows = report_.timelines[partition.name] =
                comparedRows(partition, partition.comparison);
            for (std::size_t i = 0; i < rows.size(); ++i) {
                rows[i].name = sentence("%1", {arg::name(logDirs_[placeOf(i)].name)});
            }
        }
        return findings;
    }

    /// Adds the hosts' own findings, as a check of all files rates them. Returns the incidents by the index of their
    /// causes.
    std::map<std::size_t, LocalIncident*> addLocalFindings(const HostedPartition& partition,
                                                           std::vector<Finding>& findings)
    {
        std::map<std::size_t, ReplicaOutcome> outcomes; // by place
        for (const Finding& finding : findings) {
            if (ReplicaOutcome::isStatedBy(finding)) {
                outcomes[finding.logDir].add(finding);
            }
        }
        std::map<std::size_t, LocalIncident*> incidents;
        for (const auto& [incident, replica] : localIncidentsOf(partition.name, partition.replicas)) {
            incidents[findings.size()] = incident;
            incident->severity = Severity::Info;
            for (Finding finding : incident->findings) {
                finding.logDir = static_cast<std::uint32_t>(replica->logDir);
                // A result does not say which finding makes startup discard records.
                finding.cost.records = replica->recoveryCut && finding.has(Trait::CorruptLog) ? 1 : 0;
                if (const auto outcome = outcomes.find(replica->logDir);
                    outcome != outcomes.end() && outcome->second.explains(finding)) {
                    outcome->second.cap(finding);
                }
                incident->severity = std::min(incident->severity, finding.severity);
                findings.push_back(std::move(finding));
            }
        }
        return incidents;
    }

    /// The hosts whose replicas must be checked beside the others; none if advice is enough. `findings` are those of
    /// the comparison, followed by the hosts' own.
    std::set<std::size_t> hostsToCheck(const HostedPartition& partition, std::span<const Finding> findings,
                                       const std::map<std::size_t, LocalIncident*>& local)
    {
        std::set<std::size_t> hosts;
        for (const Finding& finding : findings) {
            if (isProblem(finding) && finding.repair.verb == RepairVerb::Restore) {
                hosts.insert(finding.input);
            }
        }
        for (const auto& [at, incident] : local) {
            if (incident->need != HostIncident::Need::Nothing &&
                std::ranges::any_of(incident->findings, concernsOtherReplicas)) {
                hosts.insert(findings[at].input);
            }
        }
        // Offsets do not show what a compacted replica lacks, nor where a lost marker must be written again.
        const bool onlyBytesTell = std::ranges::none_of(partition.replicas, &ReplicaState::running) &&
                                   std::ranges::any_of(partition.replicas, [](const ReplicaState& each) {
                                       return each.facts.wasCleaned() || each.transactional;
                                   });
        const bool needsCheck = !hosts.empty();
        for (const ReplicaState& replica : partition.replicas) {
            const std::size_t host = logDirs_[replica.logDir].host;
            const bool differs = replica.absent || std::ranges::any_of(findings, [host](const Finding& each) {
                                     return each.input == host && isProblem(each);
                                 });
            const bool mayChange = differs || onlyBytesTell;
            if (needsCheck && mayChange && !replica.running) {
                hosts.insert(host);
            }
            if (differs || hosts.contains(host)) {
                noteTrouble(host, partition.name, hosts.contains(host), hosts.contains(host));
            }
        }
        return hosts;
    }

    /// The findings of a partition form the same incidents as in a check of its files.
    void report(const HostedPartition& partition)
    {
        std::vector<Finding> findings = findingsOf(partition);
        const std::size_t compared = findings.size();
        for (const auto& [incident, replica] : localIncidentsOf(partition.name, partition.replicas)) {
            // It may only lack the marker, and the host that is ahead tells whether there is one.
            incident->superseded = incident->findings.front().has(Trait::OpenTransaction) &&
                                   lagsBehind(partition, partition.comparison, *replica);
        }
        if (compared > 0) {
            supersede(partition.name, partition.replicas, {Trait::Replicas}); // one host cannot know who can be elected
        }
        const std::map<std::size_t, LocalIncident*> local = addLocalFindings(partition, findings);
        const std::set<std::size_t> hosts = hostsToCheck(partition, findings, local);
        for (const auto& each : local) {
            each.second->checkedHosts = hosts;
        }
        for (const Incident& incident : incidentsOf(findings)) {
            if (incident.cause >= compared) {
                continue;
            }
            // A note must not hide the problems that the hosts have found.
            const bool isNote = incident.kind != Incident::Kind::Problem;
            for (const std::size_t i : incident.related) {
                if (local.contains(i) && (!isNote || hosts.empty())) {
                    local.at(i)->superseded = true;
                }
            }
            if (incident.kind == Incident::Kind::Routine) {
                continue;
            }
            const Finding& finding = findings[incident.cause];
            MergedCause& cause = countCompared(findings, incident, compared);
            if (!isNote && !hosts.empty()) {
                cause.checkedHosts.insert(hosts.begin(), hosts.end());
            } else if (mayAdvise(cause, kMostAdvisedPartitions)) {
                advise(cause, adviceFor(finding, logDirs_[finding.logDir]));
            }
        }
    }

    ClusterReport report_;
    std::vector<LocalIncident> local_;
    std::multimap<std::string, std::size_t> localByPartition_;
    std::map<CauseKey, MergedCause> causes_;
    std::map<std::string, HostedCluster> clusters_;
    std::map<std::pair<std::string, std::int64_t>, std::size_t> nodes_; // the first host of each
    std::vector<HostedLogDir> logDirs_;                                 // by place
    std::map<std::size_t, HostTrouble> troubles_;                       // by host
    std::map<std::size_t, HostProcedure> checks_;                       // by host
    std::set<std::size_t> stopped_;                                     // hosts, by some step
    std::size_t procedures_ = 0;
};

} // namespace

std::map<std::size_t, std::vector<std::size_t>> ClusterReport::byHost(const CaseIncident& incident) const
{
    std::map<std::size_t, std::vector<std::size_t>> findings;
    for (const std::size_t i : incident.findings) {
        findings[assessment.findings[i].input].push_back(i);
    }
    return findings;
}

std::uint64_t ClusterReport::countOf(std::span<const std::size_t> findings) const
{
    std::uint64_t count = 0;
    for (const std::size_t i : findings) {
        count += sources[i].count;
    }
    return count;
}

Result<ClusterReport> mergeResults(const std::vector<std::string>& files, const ResultOpener& open,
                                   const RunContext& context)
{
    const std::vector<std::string> names = hostNamesOf(files);
    RunContext readers = context;
    readers.threads = std::min(threadCount(context), kMaxReaders);
    ClusterMerge merge;
    const Status status = parallelOrdered<HostResult>(
        files.size(), readers,
        [&](std::size_t i) {
            const Result<FileContent> content = open(files[i]);
            return content ? readHostResult(content.value(), context) : HostResult{{.reason = content.error().detail}};
        },
        [&](std::size_t i, HostResult result) {
            result.summary.name = names[i];
            merge.add(std::move(result));
            return true;
        });
    if (!status) {
        return status.error();
    }
    return std::move(merge).finish();
}

} // namespace core
