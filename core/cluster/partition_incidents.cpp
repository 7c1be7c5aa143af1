// A partition is to get the same incidents as in a check of all its files. That check sees two kinds of findings
// together: how the replicas differ, and what is wrong inside each. Here the second kind comes from the hosts' results.
//
//   1. The comparison gives its findings.
//   2. Local incidents that the comparison makes obsolete are superseded.
//   3. The findings of the others are appended and rated again. Corrupt bytes are no loss if another replica has the
//      records.
//   4. Each replica that needs a repair gets one (replica_repairs.h).
//   5. incidentsOf() groups all findings. An incident whose cause comes from the comparison is reported, and supersedes
//      the local incidents that it explains. The other local incidents are reported later (local_incidents.h).

#include "core/cluster/partition_incidents.h"

#include <algorithm>

#include "core/cluster/replica_collector.h"
#include "core/diagnosis/catalogue/finding_sets.h"
#include "core/diagnosis/catalogue/manual_fixes.h"
#include "core/diagnosis/catalogue/own_tail_advice.h"
#include "core/diagnosis/copies/copy_judge.h"
#include "core/diagnosis/dirs/root_check.h"
#include "core/diagnosis/headlines/loss_if_running.h"
#include "core/diagnosis/replica_states/compare_replicas.h"
#include "core/diagnosis/replica_states/donors.h"
#include "core/diagnosis/replicas/replica_findings.h"
#include "core/remedy/steps/slots/slot_rules.h"
#include "core/report/ticket/report_damage.h"

namespace core {

namespace {

/// The advice for one cause is printed for this many partitions. The next merge has the steps for the others.
constexpr std::size_t kMostAdvisedPartitions = 20;
constexpr std::size_t kMaxTimelines = 1000;

bool stopsAllReplicas(const Finding& finding)
{
    return finding.has(Trait::StopsAllReplicas);
}

class PartitionReporter {
public:
    PartitionReporter(const GatheredPartition& partition, const ReplicaComparison& comparison,
                      const HostedLogDirs& logDirs, LocalIncidents& localIncidents, MergedCauses& causes)
        : partition_(partition)
        , comparison_(comparison)
        , logDirs_(logDirs)
        , localIncidents_(localIncidents)
        , causes_(causes)
    {
    }

    std::vector<Finding> run(ClusterReport& report)
    {
        addComparedFindings(report.hosts);
        noteLossIfRunning(report.assessment);
        if (report.timelines.size() < kMaxTimelines && std::ranges::any_of(findings_, isProblem)) {
            report.timelines[partition_.name] = timelineRows();
        }

        supersedeObsoleteIncidents();
        addLocalFindings();

        chooseRepairs();

        for (const Incident& incident : incidentsOf(findings_)) {
            const bool isOfComparison = incident.cause < comparedCount_;
            if (isOfComparison) {
                reportCompared(incident);
            }
        }

        findings_.resize(comparedCount_);
        return std::move(findings_);
    }

    /// For a partition with one replica, about which a comparison has nothing to report.
    void runAlone()
    {
        addLocalFindings();
        chooseRepairs();
    }

private:
    const HostedLogDir& logDirOfReplica(std::size_t replica) const { return logDirs_.of(partition_.replicas[replica]); }

    void addComparedFindings(std::span<const HostSummary> hosts)
    {
        // A replica is named as scp would name it: "host:orders-0".
        ReplicaDetails words{
            .path = [this](std::size_t replica) { return logDirOfReplica(replica).hostName + ":" + partition_.name; }};
        // ReplicaDetails also takes the markers that a repair can write again. Their offsets are then not reported as
        // lost records.
        for (const Offset marker : partition_.provenMarkers) {
            words.markers.push_back({.marker = TxnMarker{marker}});
        }

        for (std::size_t replica = 0; replica < partition_.replicas.size(); ++replica) {
            if (hosts[logDirOfReplica(replica).host].status != HostSummary::Status::Checked) {
                words.partlyChecked.insert(replica);
            }
        }

        reportReplicas(partition_, comparison_, words, [this](std::size_t replica, Finding finding) {
            finding.logDir = static_cast<std::uint32_t>(partition_.replicas[replica].logDir);
            finding.input = static_cast<std::uint32_t>(logDirOfReplica(replica).host);
            finding.assumes.crash = mayResultFromCopy(finding) && hasOnlyEffectsOfCopy(replica);
            findings_.push_back(std::move(finding));
        });
        if (findings_.empty()) {
            addAbsenceEverywhere();
        }
        comparedCount_ = findings_.size();
    }

    void noteLossIfRunning(Assessment& assessment) const
    {
        std::set<std::size_t> questionedLogDirs;
        for (const Finding& finding : findings_) {
            if (finding.assumes.crash) {
                questionedLogDirs.insert(finding.logDir);
            }
        }
        if (!questionedLogDirs.empty() && assessment.lossIfRunning.empty()) {
            const PartitionReplicas& replicas = partition_;
            assessment.lossIfRunning = lossIfRunning(replicas, comparison_, questionedLogDirs);
        }
    }

    /// The comparison has nothing to say if no replica is left. Each host has then warned that its empty replica could
    /// erase the others, and only the merge sees that those are gone too.
    void addAbsenceEverywhere()
    {
        if (!partition_.hasAllReplicas() || !std::ranges::all_of(partition_.replicas, &ReplicaState::absent)) {
            return;
        }
        // One broker gets the finding and its hold, which must not depend on the order of the results.
        auto warnings = localIncidents_.on(partition_.name, partition_.replicas);
        std::ranges::stable_sort(warnings, {}, [](const auto& each) { return each.replica->node; });
        for (const auto& [incident, replica] : warnings) {
            const Finding& ofHost = incident->cause();
            if (ofHost.has(Trait::Replicas) && ofHost.severity == Severity::Loss) {
                FindingDraft draft = draftOfLogDir("replica-absent", Severity::Loss, partition_.name, /*file=*/{});
                draft.variant("everywhere");
                if (const std::optional<TextArg> highWatermark = ofHost.evidence.find("highWatermark")) {
                    draft.variant("everywhere-checkpointed").fact("highWatermark", highWatermark->number);
                }
                Finding& finding = findings_.emplace_back(std::move(draft).finish());
                finding.logDir = static_cast<std::uint32_t>(replica->logDir);
                finding.input = ofHost.input;
                return;
            }
        }
    }

    /// Whether the replica may be a live copy, and its host has found nothing in it that a copy does not explain.
    bool hasOnlyEffectsOfCopy(std::size_t replica) const
    {
        const ReplicaState& state = partition_.replicas[replica];
        if (logDirOfReplica(replica).info.source != BrokerSource::CrashedOrCopied) {
            return false;
        }

        bool hasExplainedFinding = false;
        const auto isOwnProblem = [](const Finding& each) { return isProblem(each) && !each.assumes.crash; };
        for (const auto& [incident, onReplica] : localIncidents_.on(partition_.name, partition_.replicas)) {
            if (onReplica->logDir != state.logDir) {
                continue;
            }
            if (std::ranges::any_of(incident->findings, isOwnProblem)) {
                return false;
            }
            hasExplainedFinding = true;
        }
        return state.holes.empty() || hasExplainedFinding;
    }

    /// Returns a row for each replica, named after its host.
    std::vector<TimelineRow> timelineRows() const
    {
        std::vector<TimelineRow> rows = comparedRows(partition_, comparison_);
        for (std::size_t replica = 0; replica < rows.size(); ++replica) {
            rows[replica].name = sentence("%1", {arg::name(logDirOfReplica(replica).hostName)});
        }
        return rows;
    }

    void supersedeObsoleteIncidents()
    {
        // A transaction that is open on a lagging replica may only lack its marker there. The host that is ahead tells
        // whether it is really open.
        for (const auto& [incident, replica] : localIncidents_.on(partition_.name, partition_.replicas)) {
            if (incident->cause().has(Trait::OpenTransaction) && lagsBehind(partition_, comparison_, *replica)) {
                incident->superseded = true;
            }
        }

        // A host that has lost its first segments says that groups have missed them. The restore brings them back.
        const auto lacksUnexpiredRecords = [](const ReplicaState& each) {
            return each.earlyDeletion && each.earlyDeletion->isProven();
        };
        if (std::ranges::any_of(partition_.replicas, lacksUnexpiredRecords)) {
            localIncidents_.supersede(partition_.name, partition_.replicas, kGroupBelowLogStart);
        }

        // A host's own findings about replicas (Trait::Replicas), such as that one is absent, were made without knowing
        // which can be elected. The findings of the comparison replace them. If the comparison has none, the host's
        // findings stay, so that a problem never vanishes without another finding in its place.
        if (comparedCount_ > 0) {
            localIncidents_.supersede(partition_.name, partition_.replicas, {Trait::Replicas});
        }
    }

    /// Appends the hosts' own findings with the severity that a check of all files would give them, and rates their
    /// incidents accordingly.
    void addLocalFindings()
    {
        // The comparison says what becomes of the records that each replica lacks.
        std::map<std::size_t, ReplicaOutcome> outcomeByLogDir;
        for (const Finding& finding : findings_) {
            if (ReplicaOutcome::isStatedBy(finding)) {
                outcomeByLogDir[finding.logDir].add(finding);
            }
        }

        // on() skips the incidents that were superseded before.
        for (const auto& [incident, replica] : localIncidents_.on(partition_.name, partition_.replicas)) {
            const std::size_t logDir = replica->logDir;
            const ReplicaOutcome* const outcome =
                outcomeByLogDir.contains(logDir) ? &outcomeByLogDir.at(logDir) : nullptr;
            localByCause_[findings_.size()] = incident; // the cause is the first of the findings appended below

            Severity worst = Severity::Info;
            for (Finding finding : incident->findings) {
                finding.logDir = static_cast<std::uint32_t>(logDir);
                // The host has rated "offsets 100 to 199 are corrupt" as a loss. If another replica has them, cap()
                // lowers that to a degraded replica. But if log recovery would discard records that the replica does
                // not fetch again, the loss stands, and cap() knows that case by a count in `cost.records`.
                //
                // A host's result only tells whether recovery truncates the replica, so 1 stands for "some records".
                // No user sees that number, because these copies of the findings only serve to rate and group.
                const bool discardsRecords = replica->recoveryCut && finding.has(Trait::CorruptLog);
                finding.cost.records = discardsRecords ? 1 : 0;
                if (outcome != nullptr && outcome->explains(finding)) {
                    outcome->cap(finding);
                }
                worst = worseOf(worst, finding.severity);
                findings_.push_back(std::move(finding));
            }
            incident->severity = worst;
        }
    }

    /// A follower truncates a corrupt end at its start, and fetches the rest. Any broker creates an empty partition.
    bool isMendedByStart(std::size_t replica) const
    {
        const ReplicaState& state = partition_.replicas[replica];
        const ReplicaNeeds& needs = comparison_.needs[replica];
        if (state.absent && !needs.lacksAny()) {
            return true;
        }
        const auto isRefetched = [&state](const Finding& each) {
            return each.logDir == state.logDir && each.has(Trait::Refetched);
        };
        // Only log recovery trims the indexes that reach beyond a lost end, which would stop the follower.
        const bool canFollow = !state.epochs.empty() && (state.hasCrashed() || !state.lostItsEnd());
        return !partition_.isMetadataLog() && needs.electable == false && state.holes.empty() && needs.lost.empty() &&
               (state.absent || (canFollow && std::ranges::any_of(findings_, isRefetched)));
    }

    bool asksForRepair(std::size_t replica) const
    {
        const std::size_t logDir = partition_.replicas[replica].logDir;
        const auto isRestored = [logDir](const Finding& each) {
            return each.logDir == logDir && isProblem(each) && each.repair.verb == RepairVerb::Restore;
        };
        // Corrupt batches or a wrong topic ID concern the other replicas. A missing index does not.
        const auto isRepairedByHost = [&](const auto& entry) {
            const auto& [cause, incident] = entry;
            return findings_[cause].logDir == logDir && incident->need != HostIncident::Need::Nothing &&
                   std::ranges::any_of(incident->findings, concernsOtherReplicas);
        };
        return !isMendedByStart(replica) &&
               (std::ranges::any_of(findings_, isRestored) || std::ranges::any_of(localByCause_, isRepairedByHost));
    }

    /// By older metadata, the directory of a deleted topic is still the right one, and its host does not replace it.
    /// A fetch brings the newer metadata only if that lies in the donor's log dir.
    bool mayKeepEarlierTopic(std::size_t replica, const ReplicaRepair& repair) const
    {
        const auto withholdsNewerMetadata = [&](std::size_t index) {
            const HostedLogDir& donor = logDirs_.all[index];
            return donor.info.metadata.progress > logDirOfReplica(replica).info.metadata.progress &&
                   !donor.replicas.find(kClusterMetadataDir);
        };
        return comparison_.needs[replica].otherTopic && std::ranges::any_of(repair.donors, withholdsNewerMetadata);
    }

    /// A host refuses to restore a replica that was assigned to it after its copy of the metadata ends.
    bool isUnknownToHost(std::size_t replica) const
    {
        const HostedLogDir& logDir = logDirOfReplica(replica);
        return partition_.replicas[replica].absent && !partition_.isMetadataLog() && !logDir.info.isNewDisk &&
               !logDir.replicas.find(partition_.name);
    }

    /// There are none if advice is enough.
    void chooseRepairs()
    {
        std::set<std::size_t> asking;
        for (std::size_t i = 0; i < comparison_.needs.size(); ++i) {
            if (asksForRepair(i)) {
                asking.insert(i);
            }
        }
        if (asking.empty()) {
            return;
        }

        std::multimap<std::size_t, const HostIncident*> byReplica;
        const std::vector<IncidentOnReplica> local = localIncidents_.on(partition_.name, partition_.replicas);
        for (const auto& [incident, replica] : local) {
            byReplica.emplace(replica - partition_.replicas.data(), incident);
        }

        // A replica that has adopted a wrong log start offset gets its own back only beside the others.
        const bool needsAllReplicas = std::ranges::any_of(findings_, stopsAllReplicas);
        for (std::size_t i = 0; i < comparison_.needs.size(); ++i) {
            if (!asking.contains(i) && (!needsAllReplicas || isMendedByStart(i))) {
                continue;
            }
            ReplicaRepair repair = repairOfReplica(partition_, comparison_, i, byReplica);
            repair.isUndecided = repair.isUndecided || mayKeepEarlierTopic(i, repair) || isUnknownToHost(i);
            if (needsAllReplicas) {
                for (const std::size_t donor : allDonorsFor(partition_, i)) {
                    repair.donors.insert(partition_.replicas[donor].logDir);
                }
            }
            for (const auto& [incident, replica] : local) {
                incident->isPlanned = true;
                if (replica == &partition_.replicas[i] && repair.changesLog()) {
                    incident->need = HostIncident::Need::Repair;
                }
            }
            hostsToRepair_.insert(logDirOfReplica(i).host);
            causes_.repairOn(logDirOfReplica(i).host, partition_.name) = std::move(repair);
        }

        // A local incident that no finding of the comparison explains is reported later, and then orders these repairs.
        for (const auto& [incident, replica] : local) {
            incident->hostsToRepair = hostsToRepair_;
        }
    }

    std::set<std::size_t> hostsOfReplicas() const
    {
        std::set<std::size_t> hosts;
        for (const ReplicaState& replica : partition_.replicas) {
            hosts.insert(logDirs_.of(replica).host);
        }
        return hosts;
    }

    void reportCompared(const Incident& incident)
    {
        // An incident replaces the local incidents that it explains. The exception is a note while a repair is due:
        // a note orders no repair, so the local incidents must stay to order it. Routine incidents count as notes.
        const bool isNote = incident.kind != Incident::Kind::Problem;
        const bool isRepairDue = !hostsToRepair_.empty();
        if (!isNote || !isRepairDue) {
            for (const std::size_t related : incident.related) {
                if (localByCause_.contains(related)) {
                    localByCause_.at(related)->superseded = true;
                }
            }
        }
        // A routine incident is information that is common in healthy clusters, and is never reported. The local
        // incidents that it explains are no more worth reporting, which is why they were superseded first.
        if (incident.kind == Incident::Kind::Routine) {
            return;
        }

        MergedCause& cause = causes_.addCompared(findings_, incident, comparedCount_);
        const bool anyRuns = std::ranges::any_of(partition_.replicas, &ReplicaState::running);
        if (const Finding& fix = findings_[incident.fix]; stopsAllReplicas(fix) && anyRuns) {
            causes_.addProcedure(cause, {jointStopMark({fix.input}, hostsOfReplicas())});
        }

        if (!isNote) {
            cause.hostsToRepair.insert(hostsToRepair_.begin(), hostsToRepair_.end());
        }

        // Beside a repair, only the steps of a row add something, such as the export of a diverged end.
        std::vector<std::size_t> advised{incident.cause};
        std::ranges::copy_if(incident.related, std::back_inserter(advised), [&](std::size_t i) {
            return isRepairDue && i < comparedCount_ && findings_[i].repair.verb == RepairVerb::Restore;
        });
        for (const std::size_t i : advised) {
            const Finding& finding = findings_[i];
            const bool isOnlyRepair =
                finding.stepsFrom == nullptr && !isNote && (isRepairDue || finding.repair.verb == RepairVerb::Restore);
            // An export changes no file, so the next merge would list the same tails again, and never the others.
            if (!isOnlyRepair && (needsOnlyExport(finding) || causes_.reserveAdvice(cause, kMostAdvisedPartitions))) {
                causes_.addProcedure(cause, adviceFor(finding, logDirs_.all[finding.logDir]));
            }
        }
    }

    const GatheredPartition& partition_;
    const ReplicaComparison& comparison_;
    const HostedLogDirs& logDirs_;
    LocalIncidents& localIncidents_;
    MergedCauses& causes_;

    /// Those of the comparison, followed by the hosts' own. Finding::input is the host, and Finding::logDir an index
    /// into HostedLogDirs::all.
    std::vector<Finding> findings_;
    std::size_t comparedCount_ = 0;
    std::map<std::size_t, LocalIncident*> localByCause_; // by the index of its cause in findings_
    std::set<std::size_t> hostsToRepair_;
};

} // namespace

std::vector<Finding> reportPartition(const GatheredPartition& partition, const ReplicaComparison& comparison,
                                     const HostedLogDirs& logDirs, LocalIncidents& localIncidents, MergedCauses& causes,
                                     ClusterReport& report)
{
    return PartitionReporter(partition, comparison, logDirs, localIncidents, causes).run(report);
}

void chooseRepairOfOnlyReplica(const GatheredPartition& partition, const HostedLogDirs& logDirs,
                               LocalIncidents& localIncidents, MergedCauses& causes)
{
    if (!localIncidents.on(partition.name, partition.replicas).empty()) {
        const ReplicaComparison alone = compareReplicas(partition);
        PartitionReporter(partition, alone, logDirs, localIncidents, causes).runAlone();
    }
}

} // namespace core
