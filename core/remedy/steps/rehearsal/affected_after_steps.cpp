#include "core/remedy/steps/rehearsal/affected_after_steps.h"

#include <algorithm>

#include "core/diagnosis/affected/affected_details.h"
#include "core/diagnosis/affected/finding_offsets.h"
#include "core/diagnosis/affected/state_after.h"
#include "core/diagnosis/answer_types/step_role.h"
#include "core/remedy/repair/planner/case_repair.h"
#include "core/remedy/steps/procedure/repair_words.h"

namespace core {

namespace {

/// Whether a simulated repair serves the incident, and no step leaves a loss open.
bool isRepairedInSimulation(std::span<const Step> steps, std::size_t incident)
{
    bool isRepaired = false;
    for (const Action& step : steps) {
        // What follows the start, such as the reset of a group, removes no records from the files.
        if (step.needsCluster || std::ranges::count(step.incidents, incident) == 0) {
            continue;
        }
        const bool startStillLoses = step.kind == StepSpec::Hold && step.rehearsed;
        // An outdated log lies below the start of the partition, so its removal leaves no listed record in doubt.
        const bool removesOutdatedLog = std::ranges::any_of(step.caveats, &Meaning::is<caveat::RemovesOutdatedLogs>);
        if (startStillLoses || (!step.loses.empty() && step.lost.empty() && !removesOutdatedLog)) {
            return false;
        }
        isRepaired = isRepaired || (step.kind == StepSpec::Repair && step.rehearsed);
    }
    return isRepaired;
}

/// What the steps do for the incidents behind some records.
class StepsByProblem {
public:
    explicit StepsByProblem(const Assessment& assessment)
        : hasEmptyBroker_(std::ranges::any_of(
              assessment.findings, [](const Finding& each) { return each.evidence.find("emptyNode").has_value(); }))
    {
        for (const CaseIncident& incident : assessment.incidents) {
            for (const std::size_t i : incident.findings) {
                incidentOf_[&assessment.findings[i]] = incident.index;
            }
            if (isRepairedInSimulation(assessment.steps, incident.index)) {
                repaired_.insert(incident.index);
            }
        }
        for (const Step& step : assessment.steps) {
            if (step.role == StepRole::UsesAddedCopies) {
                restoredFromCopies_.insert(step.incidents.begin(), step.incidents.end());
            }
        }
    }

    bool repairAll(const PartitionEvidence& evidence, RecordState state) const
    {
        const std::set<std::size_t> incidents = incidentsBehind(evidence, state);
        return !incidents.empty() && std::ranges::includes(repaired_, incidents);
    }

    /// What a copy restores is no longer lost, even if another problem of the partition needs a fix by hand.
    bool restoreFromCopy(const PartitionEvidence& evidence, RecordState state) const
    {
        const auto isRestored = [this](std::size_t incident) { return restoredFromCopies_.contains(incident); };
        return isLost(state) && std::ranges::any_of(incidentsBehind(evidence, state), isRestored);
    }

    StateAfter withoutRepair(const PartitionEvidence& evidence, const AffectedEntry& entry) const
    {
        if (entry.state != RecordState::Lacked) {
            return entry.after;
        }
        // What no checked replica has must come from a further one, and that may be the broker with the empty disk.
        if (hasEmptyBroker_ && !(entry.offsets - evidence.onAnyReplica(isInLogFile)).empty()) {
            return entry.after;
        }
        const std::set<std::size_t> refetched = incidentsBehind(evidence, entry.state, /*onlyRefetched=*/true);
        return !refetched.empty() && refetched == incidentsBehind(evidence, entry.state) ? StateAfter::Refetched
                                                                                         : entry.after;
    }

private:
    std::set<std::size_t> incidentsBehind(const PartitionEvidence& evidence, RecordState state,
                                          bool onlyRefetched = false) const
    {
        std::set<std::size_t> incidents;
        for (const Finding* const problem : evidence.problems) {
            if (incidentOf_.contains(problem) && bearsOnState(*problem, state) &&
                (!onlyRefetched || problem->has(Trait::Refetched))) {
                incidents.insert(incidentOf_.at(problem));
            }
        }
        return incidents;
    }

    bool hasEmptyBroker_;
    std::map<const Finding*, std::size_t> incidentOf_;
    std::set<std::size_t> repaired_;
    std::set<std::size_t> restoredFromCopies_;
};

/// A fetch scans from the previous index entry, so corrupt bytes also hide the intact records up to the next one. As
/// long as those bytes stay, a consumer can only go on by skipping these records.
void addRecordsBehindCorruptBytes(AffectedPartition& partition, const PartitionEvidence& evidence)
{
    for (const ReplicaAccount* const replica : evidence.replicas) {
        std::vector<OffsetSpan> unreachable;
        for (const Finding* const problem : evidence.problems) {
            if (problem->logDir != replica->logDir || !problem->has(Trait::CorruptLog) || problem->assumes.crash) {
                continue;
            }
            for (const FetchEffect& effect : simulatedEffectsOf(*problem)) {
                const bool getsNothing =
                    effect.kind == FetchEffect::Kind::Fails || effect.kind == FetchEffect::Kind::Stalls;
                if (getsNothing && effect.isExact) {
                    unreachable.push_back({effect.from, effect.to});
                }
            }
        }

        const OffsetSet offsets = commonOffsets(OffsetSet(std::move(unreachable)) - partition.offsets(),
                                                offsetsIn(replica->account, OffsetState::Readable));
        partition.add({.state = RecordState::Skipped,
                       .offsets = offsets,
                       .count = offsets.size(),
                       .bound = evidence.hasOnlyRecords() ? CountBound::Exact : CountBound::UpTo,
                       .replicas = {{replica->logDir, offsets}}});
        if (partition.intact) {
            *partition.intact -= offsets.size();
        }
    }
}

} // namespace

SimulatedFiles simulatedFilesOf(const CaseRepair& repaired, const Assessment& before)
{
    const AffectedRecords& list = before.verdict.affected();
    SimulatedFiles files;
    std::ranges::copy_if(repaired.findings(), std::back_inserter(files.problems), [&list](const Finding& each) {
        return isProblem(each) && list.find(each.partition()) != nullptr;
    });
    for (const auto& [replica, account] : repaired.accounts()) {
        if (list.find(replica.partitionDir) != nullptr) {
            files.accounts.push_back({.logDir = replica.logDir, .name = replica.partitionDir, .account = account});
        }
    }
    return files;
}

void completeAffected(Assessment& assessment, const Case& subject, const SimulatedFiles* simulated,
                      const RunContext& context)
{
    LossesByPartition losses;
    for (const Action& step : assessment.steps) {
        for (const LostRange& range : step.lost) {
            losses[lastName(range.dir)].push_back(range);
        }
    }
    AffectedRecords list = assessment.verdict.affected();
    includePartitionsOf(losses, list);
    if (list.partitions.empty()) {
        return;
    }
    assessment.verdict.affectedList.reset(); // two lists of thousands of partitions would be the peak of memory

    const EvidenceByPartition before = evidenceOfList(list, assessment.findings, assessment.accounts);
    const EvidenceByPartition after =
        simulated != nullptr ? evidenceOfList(list, simulated->problems, simulated->accounts) : EvidenceByPartition();
    examineCorruptRecords(list, before, subject, context);

    const StepsByProblem steps(assessment);
    for (AffectedPartition& partition : list.partitions) {
        const PartitionEvidence& own = before.at(partition.name);
        const auto isRepaired = [&](RecordState state) {
            return steps.repairAll(own, state) || steps.restoreFromCopy(own, state);
        };
        setStatesAfter(partition, own,
                       {.announced = losses[partition.name],
                        .checked = simulated != nullptr ? &after.at(partition.name) : nullptr,
                        .isRepaired = isRepaired,
                        .otherwise = [&](const AffectedEntry& entry) { return steps.withoutRepair(own, entry); }});
        if (!steps.repairAll(own, RecordState::Corrupt)) {
            addRecordsBehindCorruptBytes(partition, own);
        }
    }
    dropUnaffectedPartitions(list);

    if (assessment.coverage.depth != Depth::Glance) {
        addTimesAndGroups(list, before, subject, context);
    }
    assessment.verdict.affectedList = std::make_shared<const AffectedRecords>(std::move(list));
}

} // namespace core
