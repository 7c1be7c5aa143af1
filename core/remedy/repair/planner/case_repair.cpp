// How CaseRepair works off a request. apply()
//   1. derives from the options what the request allows,
//   2. runs rounds until no phase changes anything,
//   3. has the guard test a log recovery that the changes force at the next startup,
//   4. refuses to give up records that tiered storage has, or that a source which was not compared may have,
//   5. adds to the plan what stays unrepaired.
// The second half of this file has the questions and the bookkeeping that all phases share.

#include "core/remedy/repair/planner/case_repair.h"

#include <algorithm>

#include "core/diagnosis/check_case/replica_part.h"
#include "core/diagnosis/offsets/partial_copy.h"
#include "core/diagnosis/replica_states/compare_replicas.h"
#include "core/diagnosis/replicas/replica_check.h"
#include "core/diagnosis/replicas/replica_findings.h"
#include "core/remedy/repair/planner/copy_refusals.h"
#include "core/remedy/repair/planner/tiered_losses.h"
#include "core/remedy/repair/planner/unproven_loss.h"

namespace core {

namespace {

/// A safeguard against phases that keep giving each other new work. A round runs its phase on all partitions, so their
/// number does not matter. A phase can recur, as when a restored bit lets another replica copy that batch, and the
/// longest expected request has nine rounds. A compacted partition needs more, because only one of its replicas is
/// restored in a round (case_repair_restore.cpp). The rest is a margin.
///
/// Reaching the limit is no error, and has no message of its own. Every round so far was guarded, so the plan is safe.
/// It may leave problems, which another `repair` takes up.
constexpr int kMostRounds = 24;

/// Tells whether the replica may have lost its first segments, of which only a much shorter replica still has records.
///
/// Say that this replica's segments begin at offset 200, and its leader-epoch-checkpoint is gone. Nothing tells where
/// its log began, so its `possibleEarlierStart` is its checkpointed log start offset, here 0. (A running replica has
/// one too, if its epochs begin before its segments.) Another replica has the offsets 0 to 150. If the epochs were
/// rebuilt from the segments, retention would seem to have deleted everything below 200, and the other replica's
/// records would be dropped as outdated.
///
/// That needs a gap between the two logs. If the other reached 200, they would join, and its records would stay wanted.
bool mayLackWhatOnlyOthersHave(const SurveyedPartition& surveyed, std::size_t replica)
{
    const ReplicaState& own = surveyed.partition.replicas[replica];
    if (!own.possibleEarlierStart) {
        return false;
    }
    return std::ranges::any_of(surveyed.partition.replicas, [&own](const ReplicaState& other) {
        const bool hasRecordsFromClaimedStart = std::max(other.start, *own.possibleEarlierStart) < other.end;
        return hasRecordsFromClaimedStart && other.end < own.start;
    });
}

/// The phases that exist to give up records ask refusalOfUnprovenLoss() before they do. Other repairs can list a loss
/// too, as when a named finding is repaired by a truncation, so the whole plan is tested once more.
Status refuseUnprovenLosses(const Case& after, const std::map<std::size_t, LogDirWork>& workByLogDir)
{
    for (const auto& [logDir, work] : workByLogDir) {
        std::map<std::string, std::vector<OffsetSpan>> lostByPartition;
        for (const LostRange& range : work.made().lost) {
            if (range.from < range.to) {
                lostByPartition[range.dir].push_back({range.from, range.to});
            }
        }
        for (auto& [partition, lost] : lostByPartition) {
            if (auto refusal = refusalOfUnprovenLoss(after, {logDir, partition}, OffsetSet(std::move(lost)))) {
                return std::move(*refusal);
            }
        }
    }
    return Done{};
}

} // namespace

bool restoresFromReplicas(const RepairRequest& request)
{
    return std::ranges::any_of(request.ids,
                               [](const std::string& id) { return isAmong(id, FindingSet{Trait::Replicas}); });
}

CaseRepair::CaseRepair(const Case& original, Assessment assessment, Scope scope, const RunContext& context,
                       const RepairEvents& events)
    : original_(original)
    , scope_(scope)
    , context_(context)
    , events_(events)
    , current_(original)
    , findings_(std::move(assessment.findings))
    , accounts_(accountsByReplica(std::move(assessment.accounts)))
    , surveys_(std::move(assessment.replicas))
{
    useNamesOfLogDirs(findings_, original);

    // The caller makes a plan of its one log dir even if nothing changes, so work() must have that entry.
    // Case::indexOf() without an argument returns the first log dir in view, and this scope has only one.
    if (scope == Scope::OneDirectory) {
        workOf(original.indexOf());
    }
}

Status CaseRepair::apply(const RepairRequest& request)
{
    RETURN_IF_ERROR(beginRequest(request));
    RETURN_IF_ERROR(runRounds());
    RETURN_IF_ERROR(guardForcedRecoveries());
    if (context_.stopRequested()) {
        return Error{Errc::Cancelled, "planning was cancelled"};
    }

    if (rules_.inPlace) { // tiered storage does not serve a copy that is made with --output
        RETURN_IF_ERROR(refuseLossOfTieredOffsets(original_, current_, work_, context_));
    }

    RETURN_IF_ERROR(refuseUnprovenLosses(current_, work_));

    // Whoever asks for something specific is not told about every other problem.
    if (!rules_.namesFindingsOrCopies) {
        explainWhatStays();
    }
    if (rules_.withCopies) {
        mentionWrongCopies();
    }
    return Done{};
}

Status CaseRepair::beginRequest(const RepairRequest& request)
{
    // A case with copies has only one log dir in view, the one to restore. indexOf() returns its index.
    const auto& copies = original_.logDirs()[original_.indexOf()].copies;
    request_ = request;
    if (copies) {
        // Whoever names copies asks for exactly their partitions. A further replica may have what the copies lack, so
        // a loss needs --accept-loss, and a confirmation at the terminal is not enough.
        request_.asksFirst = false;
        request_.partitions.clear();
        for (const auto& [partition, copiesOfPartition] : *copies) {
            request_.partitions.insert(partition);
        }
    }
    rules_ = rulesOfRequest(/*withCopies=*/copies != nullptr);

    attempts_.clear();
    copiedInto_.clear();
    logDirsThatMayForceRecovery_.clear();
    restoredOrRemovedBatches_ = false;
    changedLogFile_ = false;

    // Whether a named finding can be repaired is judged by the rules of the phase that takes ordinary findings.
    phase_ = RepairPhase::RepairFindings;
    // `unmet` is a callback, which a caller sets if it wants to hear of the named findings that cannot be repaired.
    if (events_.unmet) {
        reportUnmetIds();
    }

    if (copies) {
        return replaceWithSurveysOfCopies(current_, request_.partitions, surveys_);
    }
    return Done{};
}

CaseRepair::Rules CaseRepair::rulesOfRequest(bool withCopies) const
{
    const bool namesFindings = !request_.ids.empty();

    Rules rules;
    rules.withCopies = withCopies;
    rules.namesFindingsOrCopies = namesFindings || withCopies;
    rules.restoresFromOthers = !namesFindings || restoresFromReplicas(request_);
    rules.inPlace = request_.output.empty();
    rules.mayLose = !request_.lossless && (request_.acceptLoss || request_.asksFirst);

    // This rule is only about the phase RepairFindings. A manual repair must be asked for there: by the finding's id,
    // or by a plain `repair` of one directory. With --accept-loss that phase makes none, because it comes before
    // RestoreWithLoss and Salvage, which must deal with the batches first. The later phase ReplaceFiles does not look
    // at this rule, and makes the manual repairs that cost no record.
    const bool repairsWholeDirectory = scope_ == Scope::OneDirectory && !withCopies;
    rules.takesManualRepairs = !request_.acceptLoss && (namesFindings || repairsWholeDirectory);

    // --accept-loss and --replica are given for damage, and leave mere information alone.
    rules.takesNonProblems = !request_.acceptLoss && !withCopies;
    return rules;
}

Status CaseRepair::runRounds()
{
    for (int round = 0; round < kMostRounds; ++round) {
        ASSIGN_OR_RETURN(const DirSet changed, runFirstPhaseThatChangesAnything());
        if (changed.empty()) {
            break;
        }
        RETURN_IF_ERROR(reviewRound(changed));
    }
    return Done{};
}

/// Every round begins with the first phase again, because the last change may have made a cheaper repair possible.
Result<CaseRepair::DirSet> CaseRepair::runFirstPhaseThatChangesAnything()
{
    // If this object is a copy, as in a rehearsal, the index still points into the surveys of the other one.
    surveyIndex_ = SurveyIndex(surveys_);

    // A restore needs a survey, and the assessment has none of a replica that is the only one in the case. Which of
    // those need a restore follows from the findings, and each round changes them.
    surveyLoneReplicas();

    for (const RepairPhase phase : kRepairPhasesInOrder) {
        if (needsAcceptedLoss(phase) && !request_.acceptLoss) {
            break; // such phases are the last ones
        }
        phase_ = phase;
        Result<DirSet> changed = runCurrentPhase();
        if (!changed) {
            return changed;
        }
        if (changed.value().empty()) {
            continue;
        }

        if (restoresOrRemovesBatches(phase)) {
            restoredOrRemovedBatches_ = true;
        }
        return changed;
    }
    return DirSet();
}

Result<CaseRepair::DirSet> CaseRepair::runCurrentPhase()
{
    if (runsRepairsOfFindings(phase_)) {
        return runRepairsOfFindings();
    }
    if (phase_ == RepairPhase::Salvage) {
        return salvageLogs();
    }
    if (phase_ == RepairPhase::GiveUpGaps) {
        return giveUpGaps();
    }
    // Only RestoreWithoutLoss and RestoreWithLoss are left. A new phase needs its own branch above.
    return restoreReplicas();
}

bool CaseRepair::isRequested(const Finding& finding) const
{
    return request_.ids.empty() || request_.ids.contains(finding.id);
}

bool CaseRepair::isRequested(const CaseDir& dir) const
{
    const CaseLogDir& logDir = original_.logDirs()[dir.logDir];
    const bool asksForAllPartitions = request_.partitions.empty();
    if (dir.isLogDirRoot()) {
        // A log dir has a view for each input that asks about it. Without one it is only context.
        const bool isInView = !logDir.views.empty();
        return asksForAllPartitions && isInView;
    }
    if (!asksForAllPartitions && !request_.partitions.contains(dir.name)) {
        return false;
    }

    // Files that were collected without some of the broker's segments only look damaged.
    return logDir.viewOf(dir.name) != nullptr && !lacksSegments(original_, dir.logDir, dir.name);
}

bool CaseRepair::mayChangeLog(const CaseDir& dir) const
{
    return !dir.isLogDirRoot() && isRequested(dir) && !original_.brokerOf(dir.logDir).running;
}

bool CaseRepair::mayGiveUp(const Finding& finding) const
{
    if (!rules_.mayLose || !isRequested(finding)) {
        return false;
    }
    if (request_.acceptLoss) {
        return true;
    }

    // A confirmation at the terminal is not enough if a broker outside the case is known to have a replica. No value
    // means that the assignment is unknown. No such broker is known then, so the person at the terminal decides.
    const auto brokersOutsideCase = unseenReplicasOf(original_, finding);
    return !brokersOutsideCase || brokersOutsideCase->empty();
}

/// The replica's own repairs would destroy what proves the damage, such as an index or a checkpoint beyond the log end.
bool CaseRepair::awaitsRestore(const CaseDir& replica) const
{
    const SurveyedPartition* const surveyed = surveyIndex_.find(replica.key());
    if (surveyed == nullptr || surveyed->files.size() == 1) { // there is no other replica to wait for
        return false;
    }

    const std::size_t own = replicaIndexIn(*surveyed, replica.logDir);
    if (needsRestoring(surveyed->partition, surveyed->comparison, own) || mayLackWhatOnlyOthersHave(*surveyed, own)) {
        return true;
    }

    // The user has named the wrong copy, or one that ends too early, and may come back with a better one.
    const bool lacksEndOfLog =
        surveyed->partition.replicas[own].lostItsEnd() && !surveyed->comparison.needs[own].lost.empty();
    return rules_.withCopies && ((lacksEndOfLog && !request_.acceptLoss) || wrongCopyAmong(*surveyed));
}

bool CaseRepair::beginAttempt(const CaseDir& dir)
{
    const auto [attempt, isNew] = attempts_.insert({dir, phase_});
    return isNew;
}

Status CaseRepair::recordOutcome(const CaseDir& dir, Result<RepairOutcome> outcome, DirSet& changed)
{
    if (!outcome) {
        // A refusal concerns one directory, and the others are still repaired. Any other error ends the request.
        if (outcome.error().code != Errc::Refused) {
            return outcome.error();
        }
        recordRefusal(dir, outcome.error());
        return Done{};
    }

    // What the repair of a finding leaves out, a later round may still do. The plan then must not call it left out, so
    // a tentative omission is dropped when the next repair of that directory has a result.
    const bool omissionsAreTentative = runsRepairsOfFindings(phase_);
    const bool changedAnything = workOf(dir.logDir).add(dir.name, std::move(outcome).value(), omissionsAreTentative);
    if (changedAnything) {
        changed.insert(dir);

        // The repair may have removed the clean shutdown file or lowered a recovery point. A restore, which does not
        // come through here, keeps the clean shutdown file and rebuilds the indexes itself.
        logDirsThatMayForceRecovery_.insert(dir.logDir);

        // After a correction or a salvage, a refused restore may no longer be needed, and is tried again if it is.
        // RepairFindings and ReplaceFiles are there for the files beside the log, so the refusal stands after those.
        if (isAimedAtLogFiles(phase_)) {
            refusals_.erase(dir);
        }
    }
    return Done{};
}

void CaseRepair::recordRefusal(const CaseDir& dir, const Error& why)
{
    workOf(dir.logDir).leaveOut(dir.name, why);
    refusals_.insert_or_assign(dir, why);
}

LogDirWork& CaseRepair::workOf(std::size_t logDir)
{
    // The plan for a single partition need not say which partition a file is in.
    const CaseLogDir& files = original_.logDirs()[logDir];
    const bool isSinglePartition = scope_ == Scope::OneDirectory && files.onlyDirs() && files.onlyDirs()->size() == 1;
    const auto [entry, isNew] =
        work_.try_emplace(logDir, original_, files.directory, /*namesPartitions=*/!isSinglePartition);
    return entry->second;
}

Settings CaseRepair::settingsOf(const CaseDir& dir) const
{
    const std::optional<PartitionDirName> partition = parsePartitionDirName(dir.name);
    // Not original_, because a repair of the metadata log can change the settings of a topic.
    const Broker& broker = current_.brokerOf(dir.logDir);
    return partition ? broker.settingsOf(partition->topic) : broker.settings;
}

} // namespace core
