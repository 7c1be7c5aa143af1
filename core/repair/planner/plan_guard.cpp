#include "core/repair/planner/plan_guard.h"

#include <algorithm>

#include "core/change/plan_after.h"
#include "core/health/incident.h"
#include "core/health/replicas/replica_findings.h"
#include "core/segment/file_roles.h"
#include "core/start/start_loss.h"

namespace core {

namespace {

SurveyedPartition surveyAlone(const std::shared_ptr<const Directory>& logDir, const std::string& dir,
                              const Broker& broker, const RunContext& context)
{
    const auto root = readRoot(*logDir);
    Result<PartitionDir> files = root ? glancePartition(logDir, dir, root.value()) : root.error();
    if (!files) {
        return {};
    }
    SurveyedPartition surveyed{{dir}, {{std::move(files).value()}}};
    const SurveyOptions options =
        surveyOptionsFor(surveyed.files, broker.settingsOf(surveyed.files.front().files), Tristate::Unknown);
    if (std::optional<ReplicaState> state = surveyReplica(surveyed.files.front(), options, context)) {
        state->recoveryCut.reset(); // compareRecoveries() asks the startup model
        surveyed.partition.replicas.push_back(std::move(*state));
        surveyed.comparison = compareReplicas(surveyed.partition);
    }
    return surveyed;
}

/// The intact records that a startup on `logDir` discards, by partition dir.
Result<std::map<std::string, std::uint64_t>> discardedAtStartup(const std::shared_ptr<const Directory>& logDir,
                                                                const Settings& settings, const RunContext& context)
{
    const Result<StartPrediction> prediction =
        predictStart(logDir, {.settings = settings, .keepsFiles = false, .predictsNext = false}, context);
    if (!prediction) {
        return prediction.error();
    }
    std::map<std::string, std::uint64_t> discarded;
    for (const PartitionStart& partition : prediction.value().partitions) {
        const Result<StartLoss> loss = startLoss(*logDir, partition, context);
        if (!loss) {
            return loss.error();
        }
        if (loss.value().intact() > 0) {
            discarded[partition.dir] = loss.value().intact();
        }
    }
    return discarded;
}

Status compareSalvaged(const SurveyedPartition& before, const SurveyedPartition& after)
{
    const TextArg dir = arg::path(before.partition.name);
    const Offset reached = std::ranges::max_element(before.partition.replicas, {}, &ReplicaState::formerEnd)->formerEnd;
    if (after.comparison.end > reached) {
        return makeError(Errc::Refused,
                         CORE_TEXT("core", "%1 would keep batches beyond offset %2, where its log ended. They probably "
                                           "belong to another log"),
                         {dir, arg::offset(reached.value)});
    }
    const OffsetSet displaced =
        outcomeOf(before.partition, before.comparison).intact - outcomeOf(after.partition, after.comparison).intact;
    if (!displaced.empty()) {
        return makeError(Errc::Refused,
                         CORE_TEXT("core", "%1 would keep misplaced batches, and lose the intact records at %2"),
                         {dir, arg::text(offsetsPhrase(displaced))});
    }
    return Done{};
}

std::vector<OffsetSpan> announcedOffsets(const GuardedPlan& plan, const std::string& dir)
{
    std::vector<OffsetSpan> spans;
    for (const LostRange& range : plan.announced) {
        if (range.dir.empty() || range.dir == dir) {
            spans.push_back({range.from, range.to});
        }
    }
    return spans;
}

Status compareOffsets(const SurveyedPartition& before, const SurveyedPartition& after, const GuardedPlan& plan)
{
    if (before.comparison.needs.empty()) { // as with leftovers of a swap, whose verbs list their losses themselves
        return Done{};
    }
    const TextArg dir = arg::path(before.partition.name);
    if (after.comparison.needs.empty()) {
        return makeError(Errc::Refused, CORE_TEXT("core", "in a rehearsal, %1 could not be read after the plan"),
                         {dir});
    }
    if (plan.salvages && std::ranges::any_of(before.comparison.needs, &ReplicaNeeds::manual)) {
        if (Status safe = compareSalvaged(before, after); !safe) {
            return safe;
        }
    }
    std::vector<OffsetSpan> excused = announcedOffsets(plan, before.partition.name);
    Offset witnessed;
    for (const ReplicaFiles& each : before.files) {
        const Offset active = each.files.segments.empty() ? Offset{} : each.files.segments.back().base;
        witnessed = std::max({witnessed, active, checkpointedEnd(each.files)});
    }
    if (witnessed < Offset{INT64_MAX - INT32_MAX} && !plan.announced.empty()) { // such an offset is itself the damage
        excused.push_back({witnessed + INT32_MAX, Offset{INT64_MAX}});
    }
    for (std::size_t i = 0; i < before.files.size(); ++i) { // no consumer could read these
        if (!before.comparison.needs[i].otherTopic) {
            excused.push_back({{}, before.files[i].files.logStartCheckpoint.value_or(Offset{})});
        }
    }
    const OffsetSet lost =
        lossBetween(outcomeOf(before.partition, before.comparison), outcomeOf(after.partition, after.comparison)) -
        OffsetSet(std::move(excused));
    std::vector<OffsetSpan> withBatches;
    std::ranges::copy_if(lost.spans(), std::back_inserter(withBatches), [&](const OffsetSpan& span) {
        return std::ranges::any_of(before.files, [&](const ReplicaFiles& each) { return hasBatchIn(each, span); });
    });
    if (withBatches.empty()) {
        return Done{};
    }
    return makeError(
        Errc::Refused,
        CORE_TEXT("core",
                  "in a rehearsal, the repair lost the records at %2 of %1, although its plan does not list them"),
        {dir, arg::text(offsetsPhrase(OffsetSet(std::move(withBatches))))});
}

Status compareReplica(const GuardedFiles& before, const GuardedFiles& after, const GuardedPlan& plan,
                      const std::string& dir, const RunContext& context)
{
    if (before.surveys == nullptr || after.surveys == nullptr) {
        const auto alone = [&](const Case& files) {
            return surveyAlone(files.logDirs()[plan.logDir].directory, dir, files.brokerOf(plan.logDir), context);
        };
        return compareOffsets(alone(before.files), alone(after.files), plan);
    }
    const SurveyedPartition* const was = before.surveys->find({plan.logDir, dir});
    const SurveyedPartition* const now = after.surveys->find({plan.logDir, dir});
    const SurveyedPartition unread;
    return compareOffsets(was != nullptr ? *was : unread, now != nullptr ? *now : unread, plan);
}

Status compareAccounts(const GuardedFiles& before, const GuardedFiles& after, const GuardedPlan& plan,
                       const std::string& dir)
{
    using enum OffsetState;
    const auto was = before.accounts->find({plan.logDir, dir});
    const auto now = after.accounts->find({plan.logDir, dir});
    if (was == before.accounts->end() || now == after.accounts->end()) { // it is renamed, or was no replica
        return Done{};
    }
    std::int64_t lost = was->second.count(Readable) + was->second.count(Tiered);
    for (const OffsetState kept : {Readable, Present, Tiered, Compacted}) {
        lost -= now->second.count(kept);
    }
    const OffsetSet served = offsetsIn(was->second, Readable) | offsetsIn(was->second, Tiered);
    // What earlier rounds have announced is no longer among them.
    lost -= commonOffsets(served, OffsetSet(announcedOffsets(plan, dir))).size();
    if (lost <= 0) {
        return Done{};
    }
    return makeError(Errc::Refused,
                     CORE_TEXT("core", "in a rehearsal, the repair lost records of %1 (offsets: %2), although its plan "
                                       "does not list them"),
                     {arg::path(dir), arg::count(lost)});
}

Status compareBrokerStarts(const GuardedFiles& before, const GuardedFiles& after, std::size_t logDir)
{
    const auto stopsBroker = [logDir](const Finding& each) {
        return each.logDir == logDir && isProblem(each) && each.effect <= BrokerEffect::DirOffline;
    };
    const auto failure = std::ranges::find_if(after.findings, stopsBroker);
    if (failure != after.findings.end() && std::ranges::none_of(before.findings, stopsBroker)) {
        return makeError(Errc::Refused,
                         CORE_TEXT("core", "in a rehearsal, the broker did not start after the plan: %1"),
                         {arg::clause(failure->sentence)});
    }
    return Done{};
}

Result<std::vector<Text>> compareRecoveries(const Case& before, const Case& after, const GuardedPlan& plan,
                                            const RunContext& context)
{
    const Settings& settings = before.brokerOf(plan.logDir).settings;
    const auto with = discardedAtStartup(after.logDirs()[plan.logDir].directory, settings, context);
    auto without = with && !with.value().empty()
                       ? discardedAtStartup(before.logDirs()[plan.logDir].directory, settings, context)
                       : with;
    if (!without) {
        return without.error();
    }
    std::vector<Text> warnings;
    for (const auto& [dir, records] : with.value()) {
        if (const std::uint64_t anyway = without.value()[dir]; records > anyway) {
            warnings.push_back(sentence(
                CORE_TEXT("core", "This plan forces log recovery, which truncates %1. Intact records discarded at "
                                  "startup: %2 instead of %3. Repair that partition first."),
                {arg::path(dir), arg::count(static_cast<std::int64_t>(records)),
                 arg::count(static_cast<std::int64_t>(anyway))}));
        }
    }
    if (!warnings.empty() && plan.recovery == GuardedPlan::Recovery::MustKeepAll) {
        return makeError(Errc::Refused, CORE_TEXT("core", "%1 Nothing was changed"), {arg::text(warnings.front())});
    }
    return warnings;
}

} // namespace

Result<std::vector<Text>> guardPlan(const GuardedFiles& before, const GuardedFiles& after, const GuardedPlan& plan,
                                    const RunContext& context)
{
    Status safe = compareBrokerStarts(before, after, plan.logDir);
    for (auto dir = plan.dirs.begin(); safe && dir != plan.dirs.end(); ++dir) {
        safe = compareReplica(before, after, plan, *dir, context.withoutProgress());
    }
    for (auto dir = plan.corrected.begin(); safe && dir != plan.corrected.end(); ++dir) {
        safe = compareAccounts(before, after, plan, *dir);
    }
    if (context.stopRequested()) {
        return Error{Errc::Cancelled, "planning was cancelled"};
    }
    if (!safe) {
        return safe.error();
    }
    if (plan.recovery == GuardedPlan::Recovery::NotForced) {
        return std::vector<Text>();
    }
    return compareRecoveries(before.files, after.files, plan, context);
}

std::set<std::string> dirsWithChangedLogs(const RepairPlan& plan)
{
    std::set<std::string> dirs;
    for (const PlanStep& step : plan.steps) {
        if (liveBase(parseFileName(step.file), FileKind::Log) && dirAfter(plan, step.dir) == step.dir) {
            dirs.insert(step.dir);
        }
    }
    return dirs;
}

} // namespace core
