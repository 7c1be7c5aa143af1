// guardPlan() makes five comparisons between the files before and after a plan, and the first that fails refuses it:
//
//   1. A broker that would start before the plan must still start.
//   2. Where the plan changes batches, each intact record must still be there and survive the next startup, unless the
//      plan announces its loss. This compares offsets, as the survey of the partition's replicas gives them.
//   3. Where the plan corrects batches, as many records as before must be there. Only the numbers are compared, because
//      a corrected base offset moves records to other offsets.
//   4. A loss that a check showed before must be restored, still shown or announced (hidden_losses.h).
//   5. If the plan forces log recovery, that must not discard more intact records than the startup would anyway. This
//      covers all partitions of the log dir. Depending on the plan, the result is a refusal or only a warning.

#include "core/remedy/repair/planner/plan_guard.h"

#include <algorithm>

#include "core/broker/startup/start_loss.h"
#include "core/change/plan_after.h"
#include "core/diagnosis/incidents/incident.h"
#include "core/diagnosis/replica_states/compare_replicas.h"
#include "core/diagnosis/replicas/replica_findings.h"
#include "core/remedy/repair/planner/hidden_losses.h"
#include "core/storage/segment/file_roles.h"

namespace core {

namespace {

// 1. The broker still starts.

Status checkBrokerStillStarts(const GuardedFiles& before, const GuardedFiles& after, std::size_t logDir)
{
    // A plan is for one log dir, so only the findings in that one count. Either effect takes all its partitions away.
    const auto keepsLogDirOffline = [logDir](const Finding& finding) {
        const bool isFatal = finding.effect == BrokerEffect::WillNotStart || finding.effect == BrokerEffect::DirOffline;
        return finding.logDir == logDir && isProblem(finding) && isFatal;
    };

    // A broker that did not start before may need several repairs, so this one need not be enough.
    const auto failure = std::ranges::find_if(after.findings, keepsLogDirOffline);
    if (failure == after.findings.end() || std::ranges::any_of(before.findings, keepsLogDirOffline)) {
        return Done{};
    }
    return makeError(Errc::Refused, TR("in a simulation of this plan, the broker did not start afterwards: %1"),
                     {arg::clause(failure->sentence)});
}

// 2. Changed logs keep their records.

/// Whether any replica of the partition could be surveyed. The comparison then has an entry for each.
bool couldBeSurveyed(const SurveyedPartition& surveyed)
{
    return !surveyed.comparison.needs.empty();
}

OffsetSet intactOffsetsOf(const SurveyedPartition& surveyed)
{
    return outcomeOf(surveyed.partition, surveyed.comparison).intact;
}

/// Surveys one replica as if its partition had no others. If that fails, couldBeSurveyed() is false for the result.
SurveyedPartition surveyAsOnlyReplica(const Case& files, std::size_t logDir, const std::string& dir,
                                      const RunContext& context)
{
    const std::shared_ptr<const Directory>& directory = files.logDirs()[logDir].directory;
    Result<PartitionDir> partition = glancePartition(directory, dir);
    if (!partition) {
        return {};
    }

    SurveyedPartition surveyed{.partition = {.name = dir}, .files = {{.files = std::move(partition).value()}}};
    ReplicaFiles& replica = surveyed.files.front();
    const Settings settings = files.brokerOf(logDir).settingsOf(replica.files);

    // Tri::Unknown answers whether the topic uses tiered storage, which this function does not look up.
    const SurveyOptions options = surveyOptionsFor(surveyed.files, settings, Tri::Unknown);

    if (std::optional<ReplicaState> state = surveyReplica(replica, options, context)) {
        // `recoveryCut` is where log recovery will truncate this log. If it were kept, as it is in the surveys of
        // `repair`, a plan after which log recovery truncates more would be refused. But this survey serves commands
        // such as `truncate`, whose user has asked for a loss. They only get a warning, from comparison 5, and only if
        // their plan forces log recovery.
        state->recoveryCut.reset();
        surveyed.partition.replicas.push_back(std::move(*state));
        surveyed.comparison = compareReplicas(surveyed.partition);
    }
    return surveyed;
}

/// A salvage keeps the first batch that it finds for each offset. That can be a misplaced one, with a valid CRC and
/// offsets that do not fit, such as a batch of another log. Those either prolong the log or push its own batches out.
Status checkKeepsNoMisplacedBatches(const SurveyedPartition& before, const SurveyedPartition& after)
{
    const TextArg dir = arg::path(before.partition.name);

    // A replica's `formerEnd` is the furthest offset that its checkpoints, indexes and leader epochs show, and at least
    // the end of its intact batches. The survey before the plan does not count misplaced batches as intact. So a log
    // that grows beyond every `formerEnd` has kept batches for which no other file vouches. If the checkpoints are
    // missing or lag, this can also refuse batches that are the log's own.
    const Offset formerEnd =
        std::ranges::max_element(before.partition.replicas, {}, &ReplicaState::formerEnd)->formerEnd;
    if (after.comparison.end > formerEnd) {
        return makeError(Errc::Refused,
                         TR("this repair would keep batches in %1 that lie beyond its former log end "
                            "offset %2. They probably belong to another log"),
                         {dir, formerEnd});
    }

    // Announcing this loss does not excuse it, as it does in checkSurveyLosesNoRecords(). The plan is meant to give up
    // corrupt bytes, and here it would give up intact records in favour of batches that may be of another log.
    const OffsetSet displaced = intactOffsetsOf(before) - intactOffsetsOf(after);
    if (!displaced.empty()) {
        return makeError(
            Errc::Refused,
            TR("this repair would keep batches with wrong offsets in %1, and lose the intact records at %2"),
            {dir, offsetsPhrase(displaced)});
    }
    return Done{};
}

/// Returns the offsets that the log cannot have reached. An offset is stored relative to its segment's base offset in
/// 32 bits, so it is at most INT32_MAX beyond the highest offset that a segment's name or a checkpoint shows. A batch
/// that claims more has a corrupt base offset, which its CRC does not cover.
OffsetSet impossibleOffsetsOf(const SurveyedPartition& surveyed)
{
    Offset highestShown;
    for (const ReplicaFiles& replica : surveyed.files) {
        const Offset activeBase = replica.files.segments.empty() ? Offset{} : replica.files.segments.back().base;
        highestShown = std::max({highestShown, activeBase, checkpointedEnd(replica.files)});
    }

    const bool sumWouldOverflow = highestShown >= Offset{INT64_MAX - INT32_MAX};
    if (sumWouldOverflow) {
        return {};
    }
    return OffsetSet({OffsetSpan{highestShown + INT32_MAX, Offset{INT64_MAX}}});
}

/// Returns the offsets below the highest checkpointed log start offset of any replica. They count as deleted, because
/// consumers can no longer read them: followers adopt the log start offset of their leader, so a lower one has normally
/// just not caught up. The exception are records that were provably deleted too early, from a replica
/// whose start the others have then adopted.
OffsetSet offsetsBelowLogStartOf(const SurveyedPartition& surveyed)
{
    std::vector<OffsetSpan> spans;
    std::vector<OffsetSpan> deletedTooEarly;
    for (std::size_t replica = 0; replica < surveyed.files.size(); ++replica) {
        const std::optional<EarlyDeletion>& deletion = surveyed.partition.replicas[replica].earlyDeletion;
        if (deletion && deletion->isProven()) {
            deletedTooEarly.push_back(deletion->offsets);
        }
        // The start of another topic with the same name says nothing about this one.
        if (!surveyed.comparison.needs[replica].otherTopic) {
            const Offset logStart = surveyed.files[replica].files.logStartCheckpoint.value_or(Offset{});
            spans.push_back({Offset{}, logStart});
        }
    }
    return OffsetSet(std::move(spans)) - OffsetSet(std::move(deletedTooEarly));
}

/// Returns the offsets that the partition may lose without the plan being refused.
OffsetSet acceptableLossOf(const SurveyedPartition& before, const GuardedPlan& plan)
{
    OffsetSet acceptable =
        offsetsAnnouncedAsLost(plan.announced, before.partition.name) | offsetsBelowLogStartOf(before);

    // A local log that begins later leaves the earlier offsets to tiered storage.
    for (const ReplicaNeeds& needs : before.comparison.needs) {
        acceptable = acceptable | OffsetSet({OffsetSpan{Offset{}, needs.newLocalStart.value_or(Offset{})}});
    }

    // Say that a log ends at 100, and after corrupt bytes comes a batch that claims offset 2^40. A salvage drops that
    // batch with the corrupt bytes. It does not announce offset 2^40, which never existed, so the guard must not insist
    // on that. But the batch had records, and a plan that claims to lose nothing must not drop it. The test for this is
    // loose: a loss in another partition satisfies it too.
    if (!plan.announced.empty()) {
        acceptable = acceptable | impossibleOffsetsOf(before);
    }
    return acceptable;
}

/// Leaves out the spans in which no replica has a batch. A survey counts the gaps that compaction has left among the
/// intact offsets, but losing such a gap loses no record.
OffsetSet onlySpansWithBatches(const OffsetSet& offsets, const SurveyedPartition& surveyed)
{
    std::vector<OffsetSpan> spans;
    for (const OffsetSpan& span : offsets.spans()) {
        const auto hasBatch = [&span](const ReplicaFiles& replica) { return hasBatchIn(replica, span); };
        if (std::ranges::any_of(surveyed.files, hasBatch)) {
            spans.push_back(span);
        }
    }
    return OffsetSet(std::move(spans));
}

Status checkSurveyLosesNoRecords(const SurveyedPartition& before, const SurveyedPartition& after,
                                 const GuardedPlan& plan)
{
    // Without a survey from before the plan there is nothing to compare with, so the plan's own list of losses is
    // trusted. A survey skips a replica that has .swap files, because those replace its segments at the next startup.
    // To refuse here would keep `seglens clean` from removing such leftovers. A partition that could not be read, or of
    // which the caller has no survey, passes too.
    if (!couldBeSurveyed(before)) {
        return Done{};
    }
    const TextArg dir = arg::path(before.partition.name);
    if (!couldBeSurveyed(after)) {
        return makeError(Errc::Refused, TR("in a simulation of this plan, %1 could not be read afterwards"), {dir});
    }

    // `restoreWouldDropBatches` matters here although the plan may be a salvage: it is how the comparison says that a
    // replica has misplaced batches for whose place no other replica has anything. Where another replica has the right
    // batches, a restore copies those and drops the misplaced ones, so none can be kept by mistake.
    const bool hasMisplacedBatches =
        std::ranges::any_of(before.comparison.needs, &ReplicaNeeds::restoreWouldDropBatches);
    if (plan.mayKeepMisplacedBatches && hasMisplacedBatches) {
        RETURN_IF_ERROR(checkKeepsNoMisplacedBatches(before, after));
    }

    // outcomeOf() predicts what becomes of the partition's records when its brokers start. lossBetween() compares two
    // such predictions, and returns two kinds of offsets:
    //   - those that were intact on some replica, and are now intact on none,
    //   - those that only after the plan can be truncated, because a shorter replica may be elected.
    const OffsetSet lost =
        lossBetween(outcomeOf(before.partition, before.comparison), outcomeOf(after.partition, after.comparison));
    const OffsetSet unannounced = onlySpansWithBatches(lost - acceptableLossOf(before, plan), before);
    if (unannounced.empty()) {
        return Done{};
    }
    return makeError(
        Errc::Refused,
        TR("in a simulation, the repair lost the records at %2 of %1, although the plan does not list them"),
        {dir, offsetsPhrase(unannounced)});
}

Status checkChangedLogKeepsRecords(const GuardedFiles& before, const GuardedFiles& after, const GuardedPlan& plan,
                                   const std::string& dir, const RunContext& context)
{
    // Commands such as `truncate` plan without a check, and so have no surveys.
    if (before.surveys == nullptr || after.surveys == nullptr) {
        return checkSurveyLosesNoRecords(surveyAsOnlyReplica(before.files, plan.logDir, dir, context),
                                         surveyAsOnlyReplica(after.files, plan.logDir, dir, context), plan);
    }

    const SurveyedPartition notSurveyed;
    const auto surveyIn = [&](const GuardedFiles& files) -> const SurveyedPartition& {
        const SurveyedPartition* const survey = files.surveys->find({plan.logDir, dir});
        return survey != nullptr ? *survey : notSurveyed;
    };
    return checkSurveyLosesNoRecords(surveyIn(before), surveyIn(after), plan);
}

// 3. Corrected logs keep the number of their records.

Status checkCorrectedLogKeepsCount(const GuardedFiles& before, const GuardedFiles& after, const GuardedPlan& plan,
                                   const std::string& dir)
{
    using enum OffsetState;

    // A dir has no account on one side if the plan renames it, or if it was no replica.
    const auto entryBefore = before.accounts->find({plan.logDir, dir});
    const auto entryAfter = after.accounts->find({plan.logDir, dir});
    if (entryBefore == before.accounts->end() || entryAfter == after.accounts->end()) {
        return Done{};
    }
    const Account& accountBefore = entryBefore->second;
    const Account& accountAfter = entryAfter->second;

    // The loss is the number of offsets that had a record before and have none afterwards. A correct plan may also move
    // offsets into two other states: Present, if the check after it has not read their file, and Compacted, as by
    // completing a swap of the cleaner. Only what these gain counts, or old gaps would hide a loss of their size.
    const auto growthOf = [&](OffsetState state) { return accountAfter.count(state) - accountBefore.count(state); };
    std::int64_t lost = -growthOf(Readable) - growthOf(Tiered);
    for (const OffsetState excusing : {Present, Compacted}) {
        lost -= std::max<std::int64_t>(growthOf(excusing), 0);
    }

    // `announced` also has the losses of the repair's earlier rounds. Those were gone before this round, so only the
    // announced offsets that could still be read are deducted.
    const OffsetSet readableBefore = offsetsIn(accountBefore, Readable) | offsetsIn(accountBefore, Tiered);
    lost -= commonOffsets(readableBefore, offsetsAnnouncedAsLost(plan.announced, dir)).size();

    if (lost <= 0) {
        return Done{};
    }
    const Sentence unlisted{
        TR_N("in a simulation, the repair lost the records at %n offsets of %1, although the plan does not list them"),
        "in a simulation, the repair lost a record of %1, although the plan does not list it"};
    return makeError(Errc::Refused, "%1", {arg::text({unlisted, {arg::path(dir)}, lost})});
}

/// Makes the comparisons 1 to 4, and returns the first refusal.
Status checkBrokerAndLogs(const GuardedFiles& before, const GuardedFiles& after, const GuardedPlan& plan,
                          const RunContext& context)
{
    RETURN_IF_ERROR(checkBrokerStillStarts(before, after, plan.logDir));
    for (const std::string& dir : plan.comparedByOffset) {
        RETURN_IF_ERROR(checkChangedLogKeepsRecords(before, after, plan, dir, context.withoutProgress()));
    }
    for (const std::string& dir : plan.comparedByCount) {
        RETURN_IF_ERROR(checkCorrectedLogKeepsCount(before, after, plan, dir));
    }
    return checkLossesStayVisible(before, after, plan, context);
}

// 5. Forced log recovery discards no more than before.

using DiscardedRecordsByDir = std::map<std::string, std::uint64_t>;

/// Simulates a startup on `logDir`, and counts the intact records that it discards. A partition that loses none has no
/// entry.
Result<DiscardedRecordsByDir> discardedAtStartup(const std::shared_ptr<const Directory>& logDir,
                                                 const Settings& settings, const RunContext& context)
{
    // Only the truncations matter, so neither the files after this startup are kept, nor is a second startup predicted.
    ASSIGN_OR_RETURN(const StartPrediction prediction,
                     predictStart(logDir, {.settings = settings, .keepsFiles = false, .predictsNext = false}, context));

    DiscardedRecordsByDir discarded;
    for (const PartitionStart& partition : prediction.partitions) {
        ASSIGN_OR_RETURN(const StartLoss loss, startLoss(*logDir, partition, context));
        if (loss.intact() > 0) {
            discarded[partition.dir] = loss.intact();
        }
    }
    return discarded;
}

/// Returns a warning for each partition in which the startup discards more intact records with the plan than without.
Result<std::vector<Text>> warningsAboutForcedRecovery(const Case& before, const Case& after, std::size_t logDir,
                                                      const RunContext& context)
{
    const Settings& settings = before.brokerOf(logDir).settings;
    std::vector<Text> warnings;

    ASSIGN_OR_RETURN(const DiscardedRecordsByDir withPlan,
                     discardedAtStartup(after.logDirs()[logDir].directory, settings, context));
    if (withPlan.empty()) {
        return warnings; // nothing can be worse, so the second simulation is saved
    }

    ASSIGN_OR_RETURN(DiscardedRecordsByDir withoutPlan,
                     discardedAtStartup(before.logDirs()[logDir].directory, settings, context));

    for (const auto& [dir, discarded] : withPlan) {
        const std::uint64_t discardedAnyway = withoutPlan[dir];
        if (discarded > discardedAnyway) {
            warnings.push_back(
                sentence(TR("This plan forces log recovery, which truncates %1. The next startup would then "
                            "discard %2 of its intact records instead of %3. Repair that partition first."),
                         {arg::path(dir), arg::count(static_cast<std::int64_t>(discarded)),
                          arg::count(static_cast<std::int64_t>(discardedAnyway))}));
        }
    }
    return warnings;
}

} // namespace

Result<std::vector<Text>> guardPlan(const GuardedFiles& before, const GuardedFiles& after, const GuardedPlan& plan,
                                    const RunContext& context)
{
    const Status safe = checkBrokerAndLogs(before, after, plan, context);

    // A cancelled survey is incomplete, so neither a refusal nor its absence means anything.
    if (context.stopRequested()) {
        return Error{Errc::Cancelled, "planning was cancelled"};
    }
    RETURN_IF_ERROR(safe);
    if (plan.recovery == GuardedPlan::Recovery::NotForced) {
        return std::vector<Text>();
    }

    Result<std::vector<Text>> warnings = warningsAboutForcedRecovery(before.files, after.files, plan.logDir, context);
    const bool discardsMore = warnings && !warnings.value().empty();
    if (discardsMore && plan.recovery == GuardedPlan::Recovery::MustKeepAll) {
        return makeError(Errc::Refused, TR("%1 Nothing was changed"), {warnings.value().front()});
    }
    return warnings;
}

OffsetSet offsetsAnnouncedAsLost(std::span<const LostRange> announced, const std::string& dir)
{
    std::vector<OffsetSpan> spans;
    for (const LostRange& range : announced) {
        // A plan for a single partition need not name it in each loss.
        if (range.dir.empty() || range.dir == dir) {
            spans.push_back({range.from, range.to});
        }
    }
    return OffsetSet(std::move(spans));
}

std::set<std::string> dirsWithChangedLogs(const RepairPlan& plan)
{
    std::set<std::string> dirs;
    for (const PlanStep& step : plan.steps) {
        const bool changesLogFile = liveBase(parseFileName(step.file), FileKind::Log).has_value(); // not a leftover
        if (changesLogFile && dirAfter(plan, step.dir) == step.dir) {
            dirs.insert(step.dir);
        }
    }
    return dirs;
}

} // namespace core
