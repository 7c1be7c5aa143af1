// A check sees one machine, so it cannot tell whether another replica has what it lacks. Each result therefore lists
// the offsets and leader epochs of its replicas (replica_collector.h), and the merge compares those:
//
//   1. The results are read in parallel (result_reader.h). The newest of each host counts (result_rounds.h). Its
//      log dirs (hosted_log_dirs.h) and its incidents (local_incidents.h) are kept in the order of the files.
//   2. For each partition, the replicas are gathered (gather_replicas.h) and compared (compare_gathered.h), and the
//      differences become incidents (partition_incidents.h). These can supersede what a host concluded alone.
//   3. Hosts with only empty folders are matched with the brokers that are missing (wiped_hosts.h), and the voters'
//      IDs, last elections and metadata logs are compared (lost_quorum.h, forgotten_elections.h, outdated_voters.h).
//   4. The hosts' own incidents that remain are added.
//   5. Each cause is listed once (merged_causes.h). Its steps are advice (host_steps.h), or repairs on the
//      affected hosts (replica_repairs.h).
//   6. The verdict says how bad the worst incident is, and which hosts were not fully checked.
//   7. Each stopped broker gets its permission to start (merged_permission.h).
//   8. The advice and the repairs become one procedure (merged_procedure.h).
//
// Earlier results go through the same stages first, but only what they show to be lost is kept (earlier_losses.h).

#include "core/cluster/merge_results.h"

#include <algorithm>

#include "core/base/escape.h"
#include "core/base/parallel.h"
#include "core/cluster/compare_gathered.h"
#include "core/cluster/earlier_losses.h"
#include "core/cluster/forgotten_elections.h"
#include "core/cluster/lost_quorum.h"
#include "core/cluster/merged_affected.h"
#include "core/cluster/merged_failing_disks.h"
#include "core/cluster/merged_follow_ups.h"
#include "core/cluster/merged_permission.h"
#include "core/cluster/merged_procedure.h"
#include "core/cluster/merged_rescues.h"
#include "core/cluster/misplaced_volumes.h"
#include "core/cluster/outdated_voters.h"
#include "core/cluster/partition_incidents.h"
#include "core/cluster/result_reader.h"
#include "core/cluster/result_rounds.h"
#include "core/cluster/wiped_hosts.h"
#include "core/cluster/wrongly_formatted_hosts.h"
#include "core/diagnosis/headlines/source_question.h"
#include "core/diagnosis/headlines/unverified_parts.h"
#include "core/io/path.h"
#include "core/remedy/steps/case_fixes.h"
#include "core/remedy/steps/open_questions.h"

namespace core {

namespace {

constexpr unsigned kMaxReaders = 8; // each holds a parsed result, and merging them is serial

/// Returns the partitions whose directory, by the host's own metadata, belongs to a deleted topic of the same name.
PartitionNames partitionsOfDeletedTopics(std::span<const HostIncident> incidents)
{
    PartitionNames partitions;
    for (const HostIncident& incident : incidents) {
        for (const Finding& finding : incident.findings) {
            if (finding.has(Trait::ForeignTopicId)) {
                partitions.insert(lastName(finding.partition()));
            }
        }
    }
    return partitions;
}

/// A host prints each finding at once, and may find only later that its broker has crashed.
void withdrawQuestionIfCrashed(HostResult& result)
{
    const auto isOpen = [](const PackedLogDir& logDir) { return logDir.info.source == BrokerSource::CrashedOrCopied; };
    if (std::ranges::any_of(result.logDirs, isOpen)) {
        return;
    }
    for (HostIncident& incident : result.incidents) {
        for (Finding& finding : incident.findings) {
            finding.assumes.crash = false;
        }
        incident.isQuestion = questionAbout(incident.cause().assumes) != nullptr;
    }
}

/// Returns the headline for a report without a problem.
/// A host is `unsettled` if it has read everything but a question stays open, such as whether replicas are lost or were
/// only not copied.
const char* allClearTitle(std::span<const HostSummary> hosts, bool allChecked)
{
    if (allChecked && std::ranges::none_of(hosts, &HostSummary::unsettled)) {
        return TR("No problems found");
    }
    if (std::ranges::count(hosts, HostSummary::Status::NotChecked, &HostSummary::status) == std::ssize(hosts)) {
        return TR("No host was checked");
    }
    return TR("Not fully checked");
}

/// Says what was not checked: first why hosts were not fully checked, then their notes. Each sentence appears once,
/// after the hosts that have it.
std::vector<Text> limitsOf(std::span<const HostSummary> hosts)
{
    using HostsBySentence = std::map<std::string, std::vector<std::string>>;
    HostsBySentence reasons;
    HostsBySentence notes;
    for (const HostSummary& host : hosts) {
        if (!host.reason.empty()) {
            reasons[host.reason].push_back(host.name);
        }
        for (const std::string& note : host.notes) {
            notes[note].push_back(host.name);
        }
    }

    std::vector<Text> limits;
    for (const HostsBySentence* const group : {&reasons, &notes}) {
        for (const auto& [limit, hostNames] : *group) {
            const Text stated = sentence(TR("%1: %2"), {hostsPhrase(hostNames), storedSentence(limit)});
            // An error has no period, and would run into the next sentence.
            const bool lacksPeriod = group == &reasons && !limit.ends_with('.');
            limits.push_back(lacksPeriod ? sentence(TR("%1."), {stated}) : stated);
        }
    }
    return limits;
}

/// Derives the verdict and the summary from the incidents and the hosts.
void addVerdict(ClusterReport& report)
{
    Assessment& assessment = report.assessment;
    Verdict& verdict = assessment.verdict;
    const auto checkedHosts = std::ranges::count(report.hosts, HostSummary::Status::Checked, &HostSummary::status);
    verdict.complete = checkedHosts == std::ssize(report.hosts);
    // The title is only shown if there is no problem. Otherwise the worst incident gives the headline.
    verdict.problem.rating = verdict.complete ? Rating::Healthy : Rating::Unknown;
    verdict.problem.title = sentence(allClearTitle(report.hosts, verdict.complete));
    verdict.notChecked = limitsOf(report.hosts);

    // The verdict has a severity only if some incident is worse than information.
    for (const CaseIncident& incident : assessment.incidents) {
        if (isWorseThan(incident.first.severity, verdict.problem.severity.value_or(Severity::Info))) {
            verdict.problem.severity = incident.first.severity;
        }
    }

    assessment.summary = sentence(TR("Hosts fully checked: %1 of %2. Partitions: %3, replicas: %4."),
                                  {arg::count(checkedHosts), arg::count(std::ssize(report.hosts)),
                                   arg::count(static_cast<std::int64_t>(report.counts.partitions)),
                                   arg::count(static_cast<std::int64_t>(report.counts.replicas))});
    if (const Text gaps = unverifiedGapsClause(report.counts.compacted); !gaps.empty()) {
        assessment.summary = sentence(TR("%1 %2"), {assessment.summary, gaps});
    }
}

QuestionedBrokers brokersOnHostsOf(const std::vector<const Finding*>& findings, const ClusterReport& report)
{
    std::set<std::size_t> hosts;
    for (const Finding* const finding : findings) {
        hosts.insert(finding->input);
    }
    std::vector<std::string> names;
    names.reserve(hosts.size());
    for (const std::size_t host : hosts) {
        names.push_back(report.hosts[host].name);
    }
    const char* const pattern = names.size() == 1 ? TR("the broker on %1") : TR("the brokers on %1");
    return {.names = sentence(pattern, {hostsPhrase(names)}), .count = names.size(), .areHosts = true};
}

/// Each host has worded its advice without knowing of the holds on the others.
void withholdAdviceOfHosts(ClusterReport& report)
{
    report.assessment.fixes = std::make_shared<const CaseFixes>(CaseFixes{.gate = gateOf(report.assessment)});
    for (const BrokerPermission& broker : report.assessment.startPermission.brokers) {
        HostSummary& host = report.hosts[*broker.broker];
        if (broker.state() == StartState::Unsafe && host.startPermission.state() != StartState::Unsafe) {
            host.action.clear();
        }
    }
}

class ClusterMerge {
public:
    enum class Round : std::uint8_t { Earlier, Newest };

    ClusterMerge(std::vector<HostResult> results, EarlierLosses& earlier, Round round)
        : earlier_(earlier)
        , round_(round)
    {
        for (HostResult& result : results) {
            add(std::move(result));
        }
    }

    ClusterReport finish(const MergeOccasion& occasion) &&
    {
        MergedCauses causes(report_);
        MergedPermission permission(logDirs_, report_.hosts);
        report_.counts.clusters = logDirs_.clusters.size();
        for (auto& [id, cluster] : logDirs_.clusters) {
            compareCluster(cluster, causes, permission);
        }

        const std::vector<Finding>& findings = report_.assessment.findings;
        std::size_t passedOn = findings.size();
        reportUnlistedReplicas(logDirs_, groups_, causes);
        reportWipedHosts(logDirs_, localIncidents_, causes);
        reportWronglyFormattedHosts(logDirs_, localIncidents_, causes);
        const std::set<std::size_t> withOthersFiles = reportMisplacedVolumes(logDirs_, localIncidents_, causes);
        // No order of starts helps until the other voters can elect a leader, and each host has its own files.
        if (!reportLostQuorums(logDirs_, findings, localIncidents_, causes) && withOthersFiles.empty()) {
            reportForgottenElections(logDirs_, localIncidents_, causes);
        }
        reportOutdatedVoters(logDirs_, causes, report_.hosts);
        for (; passedOn < findings.size(); ++passedOn) {
            permission.addFindingOfMerge(findings[passedOn]);
        }

        std::move(localIncidents_).reportRemaining(causes, report_.hosts);
        for (; passedOn < findings.size(); ++passedOn) {
            permission.addFindingOfHost(findings[passedOn]);
        }

        report_.assessment.startPermission = permission.judge();
        for (BrokerPermission& broker : report_.assessment.startPermission.brokers) {
            if (withOthersFiles.contains(*broker.broker)) {
                broker.node.reset(); // it would name the broker that rightly has this ID
            }
        }
        MergedWork work = std::move(causes).finish();
        work.resets = groups_.resets(logDirs_);
        report_.assessment.deletions = mergedDeletions(std::move(deletions_));
        report_.assessment.verdict.affectedList = std::move(affected_).finish();
        report_.assessment.followUps = std::move(followUps_).finish();
        if (round_ == Round::Earlier) {
            earlier_.rememberRound(report_, logDirs_, std::move(groups_), time_);
            return std::move(report_);
        }
        addVerdict(report_);

        Procedure procedure = failingDisks_.empty()
                                  ? procedureOfMerge(report_, std::move(work), logDirs_, permission, occasion)
                                  : leaveFailingDisksOfHosts(failingDisks_, report_.hosts, logDirs_);
        settleQuestionsFirst(procedure, report_.assessment);
        addRescues(procedure, rescues_.rescues(logDirs_, findings));
        setSteps(report_.assessment, procedure, occasion.addressee);
        withholdAdviceOfHosts(report_);
        askForSource(report_.assessment, [this](const auto& asked) { return brokersOnHostsOf(asked, report_); });
        return std::move(report_);
    }

private:
    void add(HostResult result)
    {
        const std::size_t host = report_.hosts.size();
        HostSummary& summary = report_.hosts.emplace_back(std::move(result.summary));

        const PartitionNames dirsOfDeletedTopics = partitionsOfDeletedTopics(result.incidents);
        withdrawQuestionIfCrashed(result);
        const auto affected = std::make_shared<const AffectedRecords>(result.affected);
        rescues_.add(result.incidents, host);
        std::ranges::move(result.deletions, std::back_inserter(deletions_));
        time_ = std::max(time_, result.time);
        groups_.addHost(result);
        affected_.addHost(std::move(result.affected));
        followUps_.addHost(std::move(result.followUps), host, summary.name);

        for (PackedLogDir& packed : result.logDirs) {
            HostedLogDir& logDir = logDirs_.add(std::move(packed), host, summary.name);
            // A broker has each partition in only one log dir, so all its log dirs can share the names.
            logDir.dirsOfDeletedTopics = dirsOfDeletedTopics;

            // Two results describe one broker, as when a result was given twice under different names.
            if (logDir.firstHostOfSameNode != host) {
                // The notes of a host are kept in English, like those that come from its result.
                summary.notes.push_back("It has the same node ID as " + report_.hosts[logDir.firstHostOfSameNode].name +
                                        ", so their replicas were not compared with each other.");
            }
        }

        std::ranges::move(failingDisksIn(result.incidents, std::span(logDirs_.all).last(result.logDirs.size())),
                          std::back_inserter(failingDisks_));
        for (HostIncident& incident : result.incidents) {
            incident.affected = affected;
            localIncidents_.add(std::move(incident), host);
        }
    }

    void compareCluster(HostedCluster& cluster, MergedCauses& causes, MergedPermission& permission)
    {
        gatherPartitions(cluster, logDirs_, localIncidents_, report_.counts, [&](GatheredPartition& partition) {
            const std::optional<ReplicaComparison> comparison = compareGathered(partition, logDirs_, report_);
            std::vector<Finding> findings;
            if (comparison) {
                findings = reportPartition(partition, *comparison, logDirs_, localIncidents_, causes, report_);
            } else {
                chooseRepairOfOnlyReplica(partition, logDirs_, localIncidents_, causes);
            }
            // A follower logs the CRC mismatch that lies in its leader's files.
            const auto hasCorruptBatch = [](const ReplicaState& each) {
                return std::ranges::any_of(each.holes, &SurveyedHole::isCorrupt);
            };
            if (std::ranges::any_of(findings, isProblem) && std::ranges::any_of(partition.replicas, hasCorruptBatch)) {
                localIncidents_.supersedeLogged("crc-mismatch", partition.name);
            }
            affected_.addPartition(partition, comparison ? &*comparison : nullptr, findings);
            groups_.addPartition(partition);

            std::vector<FollowUp> earlierLosses;
            if (round_ == Round::Earlier) {
                earlier_.rememberPartition(partition, findings);
            } else if (std::ranges::none_of(findings, isProblem)) {
                earlierLosses = earlier_.lossesOf(partition, groups_);
            }
            followUps_.addPartition(partition, groups_.reachedIn(partition.name), std::move(earlierLosses));
            permission.addPartition(cluster, partition, comparison ? &*comparison : nullptr, findings);
        });
    }

    EarlierLosses& earlier_;
    const Round round_;
    std::optional<TimestampMs> time_; // of the last result
    ClusterReport report_;
    HostedLogDirs logDirs_;
    LocalIncidents localIncidents_{logDirs_};
    MergedRescues rescues_;
    MergedAffected affected_;
    MergedGroups groups_;
    MergedFollowUps followUps_{logDirs_};
    std::vector<FailingDisk> failingDisks_;
    std::vector<RecentDeletion> deletions_;
};

} // namespace

Result<ClusterReport> mergeResults(const std::vector<std::string>& files, const ResultOpener& open,
                                   const RunContext& context, Addressee addressee)
{
    std::vector<HostResult> results;

    const auto readFile = [&](std::size_t i) {
        const Result<FileContent> content = open(files[i]);
        if (!content) {
            return HostResult{.summary = {.status = HostSummary::Status::NotChecked, .reason = content.error().detail}};
        }
        return readHostResult(content.value(), context);
    };
    const auto addInOrder = [&results](std::size_t /*i*/, HostResult result) {
        results.push_back(std::move(result));
        return true; // go on with the next file
    };

    RunContext readers = context;
    readers.threads = std::min(threadCount(context), kMaxReaders);
    RETURN_IF_ERROR(parallelOrdered<HostResult>(files.size(), readers, readFile, addInOrder));

    std::vector<ResultRound> rounds = roundsOfResults(files, std::move(results));
    EarlierLosses earlier;
    for (ResultRound& round : std::span(rounds).first(rounds.size() - 1)) {
        ClusterMerge(std::move(round.hosts), earlier, ClusterMerge::Round::Earlier).finish({});
    }

    ResultRound& newest = rounds.back();
    return ClusterMerge(std::move(newest.hosts), earlier, ClusterMerge::Round::Newest)
        .finish({.addressee = addressee, .provesStart = newest.provesStart, .closingNumber = newest.closingNumber});
}

} // namespace core
