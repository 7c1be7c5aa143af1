// What CaseRepair hands to guardPlan() (plan_guard.h), which refuses a plan that loses more than it announces. The
// guard is asked at two points:
//   - after each round, with the directories that the round has changed and all losses that were announced so far,
//   - once at the end, about the log recovery that the plan may force at the next startup.
// Before the guard is asked, an announced loss is withdrawn if another replica still has those records.
//
// case_repair.h explains the rounds, the phases and the members.
//
// After every round that changes files, the guard tests that no loss is hidden. What else it compares depends on the
// phase, and includes that a broker which started before still starts:
//
//   Correct, RestoreBit, UseTieredCopy, ReplaceFiles  the number of readable offsets
//   RepairFindings                                    the same; but nothing with manual repairs
//   RestoreWithoutLoss, RestoreWithLoss, Salvage      each offset, on all replicas of the partition
//   GiveUpGaps                                        the guard is not asked
//
// `current_`, `findings_`, `accounts_` and `surveyIndex_` still describe the files before the round. `work_` has the
// changes and the announced losses of all rounds, by log dir.

#include <algorithm>

#include "core/case/named_partitions.h"
#include "core/diagnosis/incidents/incident.h"
#include "core/diagnosis/offsets/witnesses.h"
#include "core/diagnosis/replica_states/partition_outcome.h"
#include "core/remedy/repair/planner/case_repair.h"
#include "core/remedy/repair/planner/hidden_losses.h"
#include "core/remedy/repair/repair_markers.h"

namespace core {

namespace {

/// Tells whether the offsets of a loss say which records are lost. They do not for valid batches that repeat earlier
/// offsets, which are the only losses that have `records` set. Nor do they for bytes that hold no whole batch, whose
/// range is empty.
bool isDescribedByOffsets(const LostRange& range)
{
    const bool repeatsEarlierOffsets = range.records != 0;
    return !repeatsEarlierOffsets && range.from < range.to;
}

/// Tells whether the guard must make its extra test for misplaced batches, which have a valid CRC at offsets where they
/// do not belong. Say that a batch of another log claims the offsets 50 to 59, and lies before the log's own batch with
/// those offsets. A salvage keeps the first of the two, so all offsets are still there, but with the wrong records.
///
/// The test is made only if a replica has misplaced batches that no other replica can replace. It refuses the plan if
/// the log grows beyond its former end, or if any intact record is gone, even one whose loss was announced.
bool mayKeepMisplacedBatches(RepairPhase phase, bool withCopies)
{
    // A salvage is what the test is for. For a restore with a loss it is a second safeguard, since the planner already
    // refuses that restore if a broker's replica has such batches.
    //
    // With --replica (`withCopies`), the batches may be in one of the user's copies. A copy is never changed, and its
    // fault must not get the plan refused, so the test is off. A target that has such batches is never restored.
    const bool isLossyRestoreAmongBrokers = phase == RepairPhase::RestoreWithLoss && !withCopies;
    return phase == RepairPhase::Salvage || isLossyRestoreAmongBrokers;
}

/// Tells whether the partition, as surveyed after the round, still has the records that one replica has given up.
bool partitionStillHas(const SurveyedPartition& surveyed, const LostRange& range)
{
    if (!isDescribedByOffsets(range)) {
        return false;
    }

    const OffsetSpan offsets{range.from, range.to};
    const OffsetSet notIntact = OffsetSet({offsets}) - outcomeOf(surveyed.partition, surveyed.comparison).intact;
    if (!notIntact.empty()) {
        return false;
    }

    // In a compacted log, the gap that the repair leaves counts as intact too. So the range must lie above what
    // compaction has reached, and some replica must really have a batch in it. cleanedBelow() is the highest cleaner
    // point of all replicas, so any of them can be asked.
    const bool mayBeCompacted = range.from < surveyed.partition.replicas.front().facts.cleanedBelow();
    const auto hasBatch = [&offsets](const ReplicaFiles& replica) { return hasBatchIn(replica, offsets); };
    return !mayBeCompacted && std::ranges::any_of(surveyed.files, hasBatch);
}

OffsetSet offsetsOnlyOfDivergedReplicas(const SurveyedPartition& surveyed)
{
    std::vector<OffsetSpan> diverged;
    for (std::size_t i = 0; i < surveyed.comparison.needs.size(); ++i) {
        if (const std::optional<Offset>& from = surveyed.comparison.needs[i].divergedAt) {
            diverged.push_back({*from, surveyed.partition.replicas[i].end});
        }
    }
    return OffsetSet(std::move(diverged)) - outcomeOf(surveyed.partition, surveyed.comparison).intact;
}

/// Returns the partitions that --partition has left unchecked, and whose logs end before their other files say.
Result<std::set<std::string>> uncheckedWithLostEnd(const std::shared_ptr<const Directory>& logDir,
                                                   const std::shared_ptr<const RootState>& root,
                                                   const std::set<std::string>& named)
{
    ASSIGN_OR_RETURN(const LogDirListing listing, named.empty() ? LogDirListing() : listLogDir(*logDir));
    std::set<std::string> dirs;
    for (const std::string& dir : listing.partitionDirs) {
        if (isReadForPartitions(dir, named)) {
            continue;
        }
        const Result<PartitionDir> partition = glancePartition(logDir, dir, root);
        if (partition && glanceLogEnd(partition.value()) < checkpointedEnd(partition.value())) {
            dirs.insert(dir);
        }
    }
    return dirs;
}

/// Returns a warning for each partition in which a transaction hangs because the repair of another partition has
/// deleted the clean shutdown file. `findings` are those after the plan, and `named` is from --partition.
Result<std::vector<Text>> warningsAboutHangs(const Case& before, const Case& after, std::size_t logDir,
                                             std::span<const Finding> findings, const std::set<std::string>& named,
                                             const RunContext& context)
{
    std::vector<Text> warnings;
    const auto rootBefore = readRoot(*before.logDirs()[logDir].directory);
    const auto rootAfter = readRoot(*after.logDirs()[logDir].directory);
    if (!rootBefore || !rootAfter || !rootBefore.value()->cleanMarker || rootAfter.value()->cleanMarker) {
        return warnings;
    }

    ASSIGN_OR_RETURN(auto unchecked,
                     uncheckedWithLostEnd(after.logDirs()[logDir].directory, rootBefore.value(), named));
    std::set<std::string> withLostEnd = std::move(unchecked);
    for (const Finding& finding : findings) {
        if (finding.logDir == logDir && isProblem(finding) && finding.has(Trait::BeyondLogEnd)) {
            withLostEnd.insert(finding.partition());
        }
    }
    for (const std::string& dir : withLostEnd) {
        // The former root files describe the startup that the plan prevents.
        const auto partition = glancePartition(after.logDirs()[logDir].directory, dir, rootBefore.value());
        if (!partition) {
            continue;
        }
        ASSIGN_OR_RETURN(const std::optional<Text> hang, whyRecoveryBlocksConsumers(partition.value(), context));
        if (hang) {
            warnings.push_back(sentence(TR("This plan forces log recovery. %1"), {*hang}));
        }
    }
    return warnings;
}

} // namespace

/// Returns what the round has done to each log dir, without the losses that it announces.
std::map<std::size_t, GuardedPlan> CaseRepair::plansForGuard(const DirSet& changed, const CheckedRound& after) const
{
    // A correction can move batches to other offsets, so the guard only counts the readable offsets. After a restore or
    // a salvage it compares the surveys offset by offset, which needs one from before the round.
    //
    // A restore always has that survey. A salvage lacks it if the replica could not be surveyed, or is a metadata log
    // without peers. The guard then only tests that the broker still starts, and the salvage's own list of losses is
    // trusted.
    std::map<std::size_t, GuardedPlan> plans;
    for (const CaseDir& dir : changed) {
        GuardedPlan& plan = plans[dir.logDir];
        plan.logDir = dir.logDir;
        plan.mayKeepMisplacedBatches = mayKeepMisplacedBatches(phase_, rules_.withCopies);
        plan.mayAcceptLosses = !request_.lossless;
        plan.restoresBatches = restoresOrRemovesBatches(phase_) && phase_ != RepairPhase::Salvage;
        if (!restoresOrRemovesBatches(phase_)) {
            plan.comparedByCount.insert(dir.name);
        } else if (surveyIndex_.find(dir.key()) != nullptr) {
            plan.comparedByOffset.insert(dir.name);
        }
    }

    // The checked replicas are the changed ones, or all of a log dir whose checkpoints have changed. A copy for
    // --output has no journal, so its plan lists a hidden loss instead (loss_evidence.h).
    for (const auto& [replica, account] : after.accounts) {
        const auto& [logDir, dir] = replica;
        if (rules_.inPlace && plans.contains(logDir)) {
            plans.at(logDir).comparedByLosses.insert(dir);
        }
    }
    return plans;
}

/// The guard judges a partition with all its replicas, so each log dir is excused by the losses of all.
std::vector<LostRange> CaseRepair::announcedLosses() const
{
    std::vector<LostRange> announced;
    for (const auto& [logDir, work] : work_) {
        std::ranges::copy(work.made().lost, std::back_inserter(announced));
    }
    return announced;
}

/// Puts the losses that the round would hide into the journals, and takes out those that it has restored. Returns
/// whether that has changed a journal.
bool CaseRepair::keepHiddenLossesOpen(const DirSet& changed, const CheckedRound& after)
{
    if (phase_ == RepairPhase::GiveUpGaps) { // removes no record
        return false;
    }

    const GuardedFiles beforeRound{current_, &surveyIndex_, findings_, &accounts_};
    const GuardedFiles afterRound{.files = after.files, .accounts = &after.accounts};
    const std::vector<LostRange> announced = announcedLosses();
    bool changedAnyJournal = false;
    for (auto& [logDir, plan] : plansForGuard(changed, after)) {
        plan.announced = announced;
        for (OpenGapsOfReplica& entry : gapsToKeepOpen(beforeRound, afterRound, plan, context_)) {
            workOf(logDir).keepOpen(std::move(entry));
            changedAnyJournal = true;
        }
    }
    return changedAnyJournal;
}

/// Returns a refusal if the round that has changed the directories `changed` loses more than was announced, or hides a
/// loss. The surveys that the guard needs beyond those of the check are added to `after`. `earlier` spares them from
/// reading unchanged segments again.
Status CaseRepair::guardRound(const DirSet& changed, CheckedRound& after, const EarlierReading& earlier)
{
    if (phase_ == RepairPhase::GiveUpGaps) { // removes no record
        return Done{};
    }
    std::map<std::size_t, GuardedPlan> plans = plansForGuard(changed, after);

    // Each dir that is compared by offset needs a survey from after the round too. The check has made most of them, but
    // it does not survey a replica that is alone. Those are added now, and the index is built again to include them.
    DirSet comparedBySurvey = changed;
    std::erase_if(comparedBySurvey,
                  [&plans](const CaseDir& dir) { return !plans.at(dir.logDir).comparedByOffset.contains(dir.name); });
    DirSet notSurveyed = comparedBySurvey;
    std::vector<SurveyedPartition>& surveys = after.assessment.replicas;
    const SurveyIndex ofAssessment(surveys);
    std::erase_if(notSurveyed, [&](const CaseDir& replica) { return ofAssessment.find(replica.key()) != nullptr; });
    if (!notSurveyed.empty()) {
        addSurveys(after.files, notSurveyed, &earlier, surveys);
    }
    const SurveyIndex surveysAfter(surveys);

    forgetLossesThatOthersHave(comparedBySurvey, surveysAfter);
    const std::vector<LostRange> announced = announcedLosses();

    // A manual repair is one that the user must ask for, because it is not automatic or loses something. It says in its
    // own words what it costs, such as a directory that is moved out, and lists no offsets that the guard could
    // compare. The guard would thus refuse what the user has asked for. This phase makes manual repairs unless its
    // request, findingRequest(), is limited to lossless ones.
    const bool allowedManualRepairs = phase_ == RepairPhase::RepairFindings && !findingRequest().lossless;

    // The guard takes one log dir at a time, and the first refusal counts for the whole round.
    const GuardedFiles beforeRound{current_, &surveyIndex_, findings_, &accounts_};
    const GuardedFiles afterRound{after.files, &surveysAfter, after.assessment.findings, &after.accounts};
    for (auto& [logDir, plan] : plans) {
        plan.announced = announced;
        if (allowedManualRepairs) {
            RETURN_IF_ERROR(checkLossesStayVisible(beforeRound, afterRound, plan, context_));
        } else if (const auto safe = guardPlan(beforeRound, afterRound, plan, context_); !safe) {
            return safe.error(); // its warnings concern forced log recovery, which is tested only at the end
        }
    }
    return Done{};
}

/// Withdraws announced losses that are none. If a salvage drops the corrupt offsets 50 to 59 on broker 1, and broker 2
/// has them intact, the plan must not list them as lost. `replicas` only selects the partitions to look at; their
/// losses are withdrawn in every log dir.
void CaseRepair::forgetLossesThatOthersHave(const DirSet& replicas, const SurveyIndex& surveysAfter)
{
    std::map<std::string, const SurveyedPartition*> withSeveralReplicas; // by partition
    for (const CaseDir& replica : replicas) {
        const SurveyedPartition* const surveyed = surveysAfter.find(replica.key());
        if (surveyed != nullptr && surveyed->files.size() > 1) {
            withSeveralReplicas[replica.name] = surveyed;
        }
        if (const SurveyedPartition* const before = surveyIndex_.find(replica.key())) {
            OffsetSet& other = onlyInOtherHistory_[replica.name];
            other = other | offsetsOnlyOfDivergedReplicas(*before);
        }
    }

    // Once a replica has given up its end, a peer that had diverged there only looks longer. Its records are others.
    const auto isNoLoss = [&](const LostRange& range) {
        const OffsetSet offsets({OffsetSpan{range.from, range.to}});
        return withSeveralReplicas.contains(range.dir) &&
               partitionStillHas(*withSeveralReplicas.at(range.dir), range) &&
               commonOffsets(offsets, onlyInOtherHistory_[range.dir]).empty();
    };
    for (auto& [logDir, work] : work_) {
        std::erase_if(work.lost(), isNoLoss);
    }
}

/// This runs only after the last round, because a later round may repair what a forced recovery would truncate.
/// The candidates are all log dirs that something other than a restore has changed. recoveryRuleFor() tells which of
/// them really face a recovery.
Status CaseRepair::guardForcedRecoveries()
{
    for (const std::size_t logDir : logDirsThatMayForceRecovery_) {
        LogDirWork& work = workOf(logDir);
        // The guard compares the files before the first round (`original_`) with those after the last. Its warnings
        // reach the user as omissions of the plan, which name no directory or file.
        const GuardedPlan plan{.logDir = logDir, .recovery = recoveryRuleFor(work)};
        ASSIGN_OR_RETURN(const std::vector<Text> warnings,
                         guardPlan(GuardedFiles{original_}, GuardedFiles{current_}, plan, context_));
        ASSIGN_OR_RETURN(const std::vector<Text> hangs,
                         warningsAboutHangs(original_, current_, logDir, findings_, request_.partitions, context_));
        for (const Text& warning : hangs) {
            work.omit(/*dir=*/{}, {.segment = {}, .file = {}, .why = warning});
        }
        for (const Text& warning : warnings) {
            work.omit(/*dir=*/{}, {.segment = {}, .file = {}, .why = warning, .warnsOfLoss = true});
        }
    }
    return Done{};
}

/// Returns whether intact records that a forced recovery discards fail the request, or only make a warning.
GuardedPlan::Recovery CaseRepair::recoveryRuleFor(const LogDirWork& work) const
{
    // A plan forces log recovery by removing the clean shutdown file or by lowering a recovery point.
    if (!work.mayForceRecovery()) {
        return GuardedPlan::Recovery::NotForced;
    }
    // --lossless promises no loss, and a plan that restores or removes batches promises none beyond those that it
    // lists. So does a step of `check`, which does not show the plan's warning. Any other plan makes no such promise.
    if (request_.lossless || restoredOrRemovedBatches_ || scope_ == Scope::Rehearsal) {
        return GuardedPlan::Recovery::MustKeepAll;
    }
    return GuardedPlan::Recovery::MayDiscard;
}

} // namespace core
