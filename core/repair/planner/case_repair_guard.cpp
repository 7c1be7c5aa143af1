// What CaseRepair hands to guardPlan() (plan_guard.h), which refuses a plan that loses more than it announces. The
// guard is asked at two points:
//   - after each round, with the directories that the round has changed and all losses that were announced so far,
//   - once at the end, about the log recovery that the plan may force at the next startup.
// Before the guard is asked, an announced loss is withdrawn if another replica still has those records.

#include <algorithm>

#include "core/repair/planner/case_repair.h"
#include "core/replicas/partition_outcome.h"

namespace core {

namespace {

/// Tells whether the partition, as surveyed after the round, still has the records that one replica has given up.
bool partitionStillHas(const SurveyedPartition& surveyed, const LostRange& range)
{
    // The offsets say nothing about batches that repeat earlier offsets, or about bytes that hold no whole batch.
    const bool isDescribedByOffsets = range.records == 0 && range.from < range.to;
    if (!isDescribedByOffsets) {
        return false;
    }

    const OffsetSpan offsets{range.from, range.to};
    const OffsetSet notIntact = OffsetSet({offsets}) - outcomeOf(surveyed.partition, surveyed.comparison).intact;
    if (!notIntact.empty()) {
        return false;
    }

    // In a compacted log, the gap that the repair leaves counts as intact too. So the range must lie above what
    // compaction has reached, and some replica must really have a batch in it.
    const bool mayBeCompacted = range.from < surveyed.partition.replicas.front().facts.cleanedBelow();
    const auto hasBatch = [&offsets](const ReplicaFiles& replica) { return hasBatchIn(replica, offsets); };
    return !mayBeCompacted && std::ranges::any_of(surveyed.files, hasBatch);
}

} // namespace

/// Adds to `assessedAfter` the surveys that the guard needs and the assessment has not made.
Status CaseRepair::guardRound(const DirSet& changed, const Case& after, Assessment& assessedAfter,
                              const AccountIndex& accountsAfter, const EarlierReading& earlier)
{
    // Giving up a gap changes no file. Manual repairs say in their own words what they cost, such as a directory that
    // is moved out, and list no offsets that the guard could compare.
    const bool ranManualRepairs = phase_ == RepairPhase::RepairFindings && !findingRequest().lossless;
    if (phase_ == RepairPhase::GiveUpGaps || ranManualRepairs) {
        return Done{};
    }

    // A salvage keeps the first batch with each offset, which may be a misplaced one, and the guard has a further test
    // for that. The test only acts if a surveyed replica has ReplicaNeeds::restoreWouldDropBatches, and such a replica
    // is never restored. So in a restore from copies only a copy can have it, and a copy is not changed. Among brokers,
    // obstacleAmongReplicas() refuses a restore with a loss in that situation, and the test is a second safeguard.
    const bool mayKeepMisplacedBatches =
        phase_ == RepairPhase::Salvage || (phase_ != RepairPhase::RestoreWithoutLoss && !rules_.withCopies);

    // A correction can move batches to other offsets, so the guard only counts the readable offsets. After a restore or
    // a salvage it compares the surveys offset by offset, which needs one from before the round.
    std::map<std::size_t, GuardedPlan> plans; // by log dir
    DirSet comparedBySurvey;
    for (const CaseDir& dir : changed) {
        GuardedPlan& plan = plans[dir.logDir];
        plan.logDir = dir.logDir;
        plan.salvages = mayKeepMisplacedBatches;
        if (runsRepairsOfFindings(phase_)) {
            plan.corrected.insert(dir.name);
        } else if (surveyIndex_.find(dir.key()) != nullptr) {
            plan.dirs.insert(dir.name);
            comparedBySurvey.insert(dir);
        }
    }

    // The assessment does not survey a replica that is alone.
    DirSet notSurveyed = comparedBySurvey;
    const SurveyIndex ofAssessment(assessedAfter.replicas);
    std::erase_if(notSurveyed, [&](const CaseDir& replica) { return ofAssessment.find(replica.key()) != nullptr; });
    addSurveys(after, notSurveyed, &earlier, assessedAfter.replicas);
    const SurveyIndex surveysAfter(assessedAfter.replicas);

    // The guard judges a partition with all its replicas, so each log dir is excused by the losses of all.
    forgetLossesThatOthersHave(comparedBySurvey, surveysAfter);
    std::vector<LostRange> announced;
    for (const auto& [logDir, work] : work_) {
        std::ranges::copy(work.made().lost, std::back_inserter(announced));
    }

    const GuardedFiles beforeRound{current_, &surveyIndex_, findings_, &accounts_};
    const GuardedFiles afterRound{after, &surveysAfter, assessedAfter.findings, &accountsAfter};
    for (auto& [logDir, plan] : plans) {
        plan.announced = announced;
        if (const auto safe = guardPlan(beforeRound, afterRound, plan, context_); !safe) {
            return safe.error();
        }
    }
    return Done{};
}

/// What one of `replicas` gives up is no loss while another replica has it.
void CaseRepair::forgetLossesThatOthersHave(const DirSet& replicas, const SurveyIndex& surveysAfter)
{
    std::map<std::string, const SurveyedPartition*> withSeveralReplicas; // by partition
    for (const CaseDir& replica : replicas) {
        const SurveyedPartition* const surveyed = surveysAfter.find(replica.key());
        if (surveyed != nullptr && surveyed->files.size() > 1) {
            withSeveralReplicas[replica.name] = surveyed;
        }
    }

    for (auto& [logDir, work] : work_) {
        std::erase_if(work.lost(), [&withSeveralReplicas](const LostRange& range) {
            return withSeveralReplicas.contains(range.dir) &&
                   partitionStillHas(*withSeveralReplicas.at(range.dir), range);
        });
    }
}

/// This runs only after the last round, because a later round may repair what a forced recovery would truncate.
Status CaseRepair::guardForcedRecoveries()
{
    for (const std::size_t logDir : logDirsThatMayForceRecovery_) {
        LogDirWork& work = workOf(logDir);
        const GuardedPlan plan{.logDir = logDir, .recovery = recoveryRuleFor(work)};
        const Result<std::vector<Text>> warnings =
            guardPlan(GuardedFiles{original_}, GuardedFiles{current_}, plan, context_);
        if (!warnings) {
            return warnings.error();
        }
        for (const Text& warning : warnings.value()) {
            work.omit(/*dir=*/{}, {.segment = {}, .file = {}, .why = warning});
        }
    }
    return Done{};
}

/// Returns whether intact records that a forced recovery discards fail the request, or only make a warning.
GuardedPlan::Recovery CaseRepair::recoveryRuleFor(const LogDirWork& work) const
{
    if (!work.mayForceRecovery()) {
        return GuardedPlan::Recovery::NotForced;
    }
    // --lossless promises no loss, and a plan that restores or removes batches promises none beyond those that it
    // lists.
    if (request_.lossless || restoredOrRemovedBatches_) {
        return GuardedPlan::Recovery::MustKeepAll;
    }
    return GuardedPlan::Recovery::MayDiscard;
}

} // namespace core
