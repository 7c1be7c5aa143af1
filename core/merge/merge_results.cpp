// A check sees one machine, so it cannot tell whether another replica has what it lacks. Each result therefore lists
// the offsets and leader epochs of its replicas (replica_collector.h), and the merge compares those:
//
//   1. The results are read in parallel (result_reader.h). Their log dirs (hosted_log_dirs.h) and their incidents
//      (local_incidents.h) are kept in the order of the files.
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

#include "core/merge/merge_results.h"

#include <algorithm>

#include "core/base/escape.h"
#include "core/base/parallel.h"
#include "core/health/verdict/source_question.h"
#include "core/io/path.h"
#include "core/merge/compare_gathered.h"
#include "core/merge/forgotten_elections.h"
#include "core/merge/lost_quorum.h"
#include "core/merge/merged_affected.h"
#include "core/merge/merged_failing_disks.h"
#include "core/merge/merged_follow_ups.h"
#include "core/merge/merged_permission.h"
#include "core/merge/merged_procedure.h"
#include "core/merge/merged_rescues.h"
#include "core/merge/outdated_voters.h"
#include "core/merge/partition_incidents.h"
#include "core/merge/result_reader.h"
#include "core/merge/wiped_hosts.h"
#include "core/merge/wrongly_formatted_hosts.h"
#include "core/steps/command_lines/cluster_proof.h"
#include "core/steps/command_lines/fix_advice.h"
#include "core/steps/follow_steps.h"
#include "core/steps/open_questions.h"

namespace core {

namespace {

constexpr unsigned kMaxReaders = 8; // each holds a parsed result, and merging them is serial

/// Returns "kafka-1" for "results/kafka-1.jsonl" and for "kafka-1.json.gz". Other extensions stay, because a host's
/// name can have dots.
std::string hostNameOf(const std::string& file)
{
    std::string name = file.substr(file.rfind('/') + 1); // without a slash, npos + 1 is 0
    if (const std::string_view ofStart = kExtensionOfStartResult; name.ends_with(ofStart)) {
        return name.substr(0, name.size() - ofStart.size());
    }
    const std::size_t extensionsAt = name.rfind(".json");
    if (extensionsAt == std::string::npos) {
        return name;
    }
    const std::string_view extensions = std::string_view(name).substr(extensionsAt);
    const std::string_view withoutCompressor = extensions.substr(0, extensions.find('.', 1));
    if (withoutCompressor == ".jsonl" || withoutCompressor == ".json") {
        name.erase(extensionsAt);
    }
    return name;
}

/// Returns the escaped name of each file's host, or its whole path where the name would be empty or ambiguous.
std::vector<std::string> hostNamesOf(const std::vector<std::string>& files)
{
    std::map<std::string, int> uses;
    for (const std::string& file : files) {
        ++uses[hostNameOf(file)];
    }

    std::vector<std::string> names;
    names.reserve(files.size());
    for (const std::string& file : files) {
        const std::string name = hostNameOf(file);
        const bool identifiesHost = !name.empty() && uses.at(name) == 1;
        names.push_back(escapeName(identifiesHost ? name : file));
    }
    return names;
}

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
        return CORE_TEXT("core", "No problems found");
    }
    if (std::ranges::count(hosts, HostSummary::Status::NotChecked, &HostSummary::status) == std::ssize(hosts)) {
        return CORE_TEXT("core", "No host was checked");
    }
    return CORE_TEXT("core", "Not fully checked");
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
            const Text stated = sentence(CORE_TEXT("core", "%1: %2"),
                                         {arg::text(hostsPhrase(hostNames)), arg::text(storedSentence(limit))});
            // An error has no period, and would run into the next sentence.
            const bool lacksPeriod = group == &reasons && !limit.ends_with('.');
            limits.push_back(lacksPeriod ? sentence(CORE_TEXT("core", "%1."), {arg::text(stated)}) : stated);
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
    verdict.problem.title = sentence(allClearTitle(report.hosts, verdict.complete));
    verdict.notChecked = limitsOf(report.hosts);

    // The verdict has a severity only if some incident is worse than information.
    for (const CaseIncident& incident : assessment.incidents) {
        if (isWorseThan(incident.first.severity, verdict.problem.severity.value_or(Severity::Info))) {
            verdict.problem.severity = incident.first.severity;
        }
    }

    assessment.summary = sentence(CORE_TEXT("core", "Hosts fully checked: %1 of %2. Partitions: %3, replicas: %4."),
                                  {arg::count(checkedHosts), arg::count(std::ssize(report.hosts)),
                                   arg::count(static_cast<std::int64_t>(report.counts.partitions)),
                                   arg::count(static_cast<std::int64_t>(report.counts.replicas))});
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
    const char* const pattern =
        names.size() == 1 ? CORE_TEXT("core", "the broker on %1") : CORE_TEXT("core", "the brokers on %1");
    return {.names = sentence(pattern, {arg::text(hostsPhrase(names))}), .count = names.size(), .areHosts = true};
}

/// Each host has worded its advice without knowing of the holds on the others.
void withholdAdviceOfHosts(ClusterReport& report)
{
    const AdviceGate gate = gateOf(report.assessment);
    for (Finding& finding : report.assessment.findings) {
        if (const Action advice = adviceOfFix(finding); isGated(advice)) {
            finding.repair.how = adviceBehind(gate, advice);
        }
    }
    for (const BrokerPermission& broker : report.assessment.startPermission.brokers) {
        HostSummary& host = report.hosts[*broker.broker];
        if (broker.state() == StartState::Unsafe && host.startPermission.state() != StartState::Unsafe) {
            host.action.clear();
        }
    }
}

class ClusterMerge {
public:
    /// Adds the next host.
    void add(HostResult result)
    {
        const std::size_t host = report_.hosts.size();
        HostSummary& summary = report_.hosts.emplace_back(std::move(result.summary));

        const PartitionNames dirsOfDeletedTopics = partitionsOfDeletedTopics(result.incidents);
        withdrawQuestionIfCrashed(result);
        const auto affected = std::make_shared<const AffectedRecords>(result.affected);
        rescues_.add(result.incidents, host);
        std::ranges::move(result.deletions, std::back_inserter(deletions_));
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

    ClusterReport finish(Addressee addressee) &&
    {
        MergedCauses causes(report_);
        MergedPermission permission(logDirs_, report_.hosts);
        report_.counts.clusters = logDirs_.clusters.size();
        for (auto& [id, cluster] : logDirs_.clusters) {
            compareCluster(cluster, causes, permission);
        }

        const std::vector<Finding>& findings = report_.assessment.findings;
        std::size_t passedOn = findings.size();
        reportUnlistedReplicas(logDirs_, causes);
        reportWipedHosts(logDirs_, localIncidents_, causes);
        reportWronglyFormattedHosts(logDirs_, localIncidents_, causes);
        // No order of starts helps until the other voters can elect a leader.
        if (!reportLostQuorums(logDirs_, findings, localIncidents_, causes)) {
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
        const MergedWork work = std::move(causes).finish();
        report_.assessment.deletions = mergedDeletions(std::move(deletions_));
        report_.assessment.verdict.affectedList = std::move(affected_).finish();
        report_.assessment.followUps = std::move(followUps_).finish();
        addVerdict(report_);

        Procedure procedure = failingDisks_.empty() ? procedureOfMerge(report_, work, logDirs_, permission, addressee)
                                                    : leaveFailingDisksOfHosts(failingDisks_, report_.hosts, logDirs_);
        settleQuestionsFirst(procedure, report_.assessment);
        addRescues(procedure, rescues_.rescues(logDirs_, findings));
        setSteps(report_.assessment, procedure, addressee);
        withholdAdviceOfHosts(report_);
        askForSource(report_.assessment, [this](const auto& findings) { return brokersOnHostsOf(findings, report_); });
        return std::move(report_);
    }

private:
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
            affected_.addPartition(partition, comparison ? &*comparison : nullptr, findings);
            followUps_.addPartition(partition);
            permission.addPartition(cluster, partition, comparison ? &*comparison : nullptr, findings);
        });
    }

    ClusterReport report_;
    HostedLogDirs logDirs_;
    LocalIncidents localIncidents_{logDirs_};
    MergedRescues rescues_;
    MergedAffected affected_;
    MergedFollowUps followUps_{logDirs_};
    std::vector<FailingDisk> failingDisks_;
    std::vector<RecentDeletion> deletions_;
};

} // namespace

Result<ClusterReport> mergeResults(const std::vector<std::string>& files, const ResultOpener& open,
                                   const RunContext& context, Addressee addressee)
{
    const std::vector<std::string> names = hostNamesOf(files);
    ClusterMerge merge;

    const auto readFile = [&](std::size_t i) {
        const Result<FileContent> content = open(files[i]);
        if (!content) {
            return HostResult{.summary = {.status = HostSummary::Status::NotChecked, .reason = content.error().detail}};
        }
        return readHostResult(content.value(), context);
    };
    const auto addInOrder = [&](std::size_t i, HostResult result) {
        result.summary.name = names[i];
        merge.add(std::move(result));
        return true; // go on with the next file
    };

    RunContext readers = context;
    readers.threads = std::min(threadCount(context), kMaxReaders);
    if (const Status status = parallelOrdered<HostResult>(files.size(), readers, readFile, addInOrder); !status) {
        return status.error();
    }
    return std::move(merge).finish(addressee);
}

} // namespace core
