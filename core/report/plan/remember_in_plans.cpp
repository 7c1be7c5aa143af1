// A journal gets the entries of the replicas in its log dir. That includes losses which its plan leaves alone, because
// the startup that follows a repair lowers the high watermarks, which may be their only trace.

#include "core/report/plan/remember_in_plans.h"

#include <algorithm>

#include "core/change/known_change.h"
#include "core/change/plan_after.h"
#include "core/change/repair_memory.h"
#include "core/diagnosis/check_partition/check.h"
#include "core/diagnosis/follow_up/follow_up.h"
#include "core/diagnosis/offsets/affected_json.h"
#include "core/diagnosis/offsets/journaled_gaps.h"
#include "core/format/index.h"
#include "core/report/plan/affected_by_plans.h"
#include "core/report/plan/rebuilt_by_recovery.h"

namespace core {

namespace {

bool isWorthRemembering(const AffectedEntry& entry)
{
    const bool isInEarlierJournal = entry.state == RecordState::GivenUp;
    return endsIntact(entry.after) || (aftermathOf(entry) != Aftermath::None && !isInEarlierJournal);
}

/// A later check tells an accepted loss from one that the plan has only left alone.
void markAcceptedLosses(AffectedPartition& records, const OffsetSet& accepted)
{
    for (AffectedEntry& entry : records.entries) {
        if (isLost(entry.state) && !endsIntact(entry.after) && !commonOffsets(entry.offsets, accepted).empty()) {
            entry.after = StateAfter::Removed;
        }
    }
}

std::optional<PartitionDir> glanceIfPresent(const std::shared_ptr<const Directory>& logDir, const std::string& dir)
{
    const auto entry = logDir->find(dir);
    Result<PartitionDir> files =
        entry && entry.value() ? glancePartition(logDir, dir, std::make_shared<const RootState>()) : Error{};
    return files ? std::optional(std::move(files).value()) : std::nullopt;
}

/// Returns the log end offset after the plan, if records are lost from there on.
std::optional<Offset> firstReusedOffset(const AffectedPartition& records, const PartitionDir& after)
{
    const Offset end = glanceLogEnd(after).value_or(Offset{});
    const bool hasLostEnd = std::ranges::any_of(records.entries, [end](const AffectedEntry& entry) {
        return !endsIntact(entry.after) && !entry.offsets.from(end).empty();
    });
    return hasLostEnd || records.openEnd ? std::optional(end) : std::nullopt;
}

std::vector<std::string> problemsTouchedBy(const RepairPlan& plan, std::size_t logDir, const PlanNotes& notes)
{
    constexpr std::size_t kMostProblems = 8;

    const std::vector<std::string> dirs = plannedChange(plan).dirs;
    std::vector<const Finding*> touched;
    for (const Finding& problem : notes.problems) {
        const auto changesItsFile = [&](const PlanStep& step) { return step.path() == lastName(problem.file); };
        const bool isTouched = problem.partition().empty()
                                   ? std::ranges::any_of(plan.steps, changesItsFile)
                                   : std::ranges::binary_search(dirs, lastName(problem.partition()));
        if (problem.logDir == logDir && isTouched) {
            touched.push_back(&problem);
        }
    }
    std::ranges::stable_sort(touched, isWorseThan, &Finding::severity);

    std::vector<std::string> ids;
    for (const Finding* const problem : touched) {
        if (ids.size() < kMostProblems && std::ranges::count(ids, problem->id) == 0) {
            ids.emplace_back(problem->id);
        }
    }
    return ids;
}

/// Nothing unless all that the plan does is to change the position in one entry of an offset index of `dir`.
std::optional<CorrectedIndexEntry> indexEntryCorrectedBy(const RepairPlan& plan, const std::string& dir,
                                                         const Directory& logDir)
{
    if (plan.steps.size() != 1) {
        return std::nullopt;
    }
    const PlanStep& step = plan.steps.front();
    const bool rewritesIndex =
        step.kind == StepKind::Write && step.dir == dir && step.file.ends_with(".index") && step.before.exists;
    const Result<FileContent> file = rewritesIndex && step.segment ? logDir.open(step.basePath) : Error{};
    if (!file) {
        return std::nullopt;
    }

    const OffsetIndexView before(file.value(), *step.segment);
    const OffsetIndexView after(step.content, *step.segment);
    std::optional<CorrectedIndexEntry> corrected;
    for (std::size_t i = 0; before.entries() == after.entries() && i < after.entries(); ++i) {
        const bool hasMoved = before.at(i).position != after.at(i).position;
        if (before.at(i).offset != after.at(i).offset || (hasMoved && corrected)) {
            return std::nullopt;
        }
        if (hasMoved) {
            corrected = CorrectedIndexEntry{after.at(i).offset, before.at(i).position, after.at(i).position};
        }
    }
    return corrected;
}

/// Null if the files cannot be read. The journal's gaps then stand for the list.
std::shared_ptr<const RepairMemory> memoryOfPlan(const RepairPlan& plan, const AffectedRecords& affected,
                                                 const Case& subject, const PlanNotes& notes)
{
    const std::size_t logDir = subject.indexOf(diskDirectory(plan.rootPath, /*hasRootFiles=*/false).get());
    RepairMemory memory{.problems = problemsTouchedBy(plan, logDir, notes)};
    if (affected.partitions.empty()) {
        return std::make_shared<const RepairMemory>(std::move(memory));
    }

    const std::shared_ptr<const Directory>& logDirBefore = subject.logDirs()[logDir].directory;
    const auto logDirAfter = directoryAfter(plan, logDirBefore);
    if (!logDirAfter) {
        return nullptr;
    }
    const KnownChange change = plannedChange(plan);
    for (const AffectedPartition& partition : affected.partitions) {
        AffectedRecords own = affected.onReplica(partition.name, logDir);
        if (own.partitions.empty()) {
            continue;
        }
        AffectedPartition& records = own.partitions.front();
        std::erase_if(records.entries, std::not_fn(isWorthRemembering));
        if (records.entries.empty() && !records.openEnd) {
            continue;
        }

        markAcceptedLosses(records, offsetsAcceptedBy(change, partition.name));
        RememberedReplica replica{.dir = dirAfter(plan, partition.name), .records = affectedToJson(own)};
        const std::optional<PartitionDir> before = glanceIfPresent(logDirBefore, partition.name);
        if (before && before->leaderEpochs && !before->leaderEpochs->fault && !before->leaderEpochs->entries.empty()) {
            replica.lastEpoch = before->leaderEpochs->entries.back().epoch;
        }
        const std::optional<PartitionDir> after = glanceIfPresent(logDirAfter.value(), replica.dir);
        if (after && after->metadata && isTopicId(after->metadata->topicId)) {
            replica.topicId = after->metadata->topicId;
        }
        // The broker creates an absent partition anew.
        replica.reusedFrom = after ? firstReusedOffset(records, *after) : Offset{0};
        replica.indexEntry = indexEntryCorrectedBy(plan, partition.name, *logDirBefore);
        memory.replicas.push_back(std::move(replica));
    }
    std::ranges::sort(memory.replicas, {}, &RememberedReplica::dir);
    return std::make_shared<const RepairMemory>(std::move(memory));
}

AffectedRecords withEntriesOf(const AffectedRecords& added, AffectedRecords list)
{
    for (const AffectedPartition& partition : added.partitions) {
        auto same = std::ranges::lower_bound(list.partitions, partition.name, {}, &AffectedPartition::name);
        if (same == list.partitions.end() || same->name != partition.name) {
            same = list.partitions.insert(same, AffectedPartition{partition.name});
        }
        // The list can have these offsets as unchanged, which is not remembered.
        std::ranges::copy(partition.entries, std::back_inserter(same->entries));
    }
    return list;
}

/// An absent or empty index makes lookups slow, but not wrong. Only a transaction index is needed to hide records.
bool mayHaveMisledConsumers(const PlanStep& step)
{
    return step.file.ends_with(".txnindex") || (step.file.ends_with("index") && step.before.size > 0);
}

} // namespace

void rememberInPlans(std::span<RepairPlan> plans, const AffectedRecords& affected, const Case& subject,
                     const PlanNotes& notes, const RunContext& context)
{
    for (RepairPlan& plan : plans) {
        if (!plan.isEmpty()) {
            const AffectedRecords rebuilt = misindexedUntilRecovery(plan, subject, context.withoutProgress());
            plan.memory = memoryOfPlan(plan, withEntriesOf(rebuilt, affected), subject, notes);
        }
    }
}

void rememberInRebuilds(std::span<RepairPlan> plans, const Case& subject, const RunContext& context)
{
    std::map<std::string, RepairPlan*> planByDir;
    for (RepairPlan& plan : plans) {
        if (std::ranges::any_of(plan.steps, mayHaveMisledConsumers)) {
            planByDir[lastName(plan.partitionPath)] = &plan;
        }
    }
    if (planByDir.empty()) {
        return;
    }

    // As one plan, they need one check before and one after, however many partitions there are.
    RepairPlan joint = *planByDir.begin()->second;
    joint.steps.clear();
    joint.lost.clear();
    for (const auto& [dir, plan] : planByDir) {
        std::ranges::copy(plan->steps, std::back_inserter(joint.steps));
    }
    const PlanNotes notes = checkBeforePlans({&joint, 1}, subject, context);
    const AffectedRecords affected = affectedByPlans({&joint, 1}, subject, notes, /*after=*/nullptr, context);

    std::map<std::string, PlanNotes> notesByDir;
    for (const Finding& problem : notes.problems) {
        notesByDir[lastName(problem.partition())].problems.push_back(problem);
    }
    for (const auto& [dir, plan] : planByDir) {
        if (const AffectedPartition* const own = affected.find(dir)) {
            plan->memory = memoryOfPlan(*plan, {{*own}}, subject, notesByDir[dir]);
        }
    }
}

void summarizeNamedSegments(const PartitionDir& partition, const RebuildRequest& request, const RunContext& context)
{
    if (request.segments.empty()) {
        return;
    }
    CheckOptions options;
    options.depth = Depth::Walk;
    options.settings = request.settings;
    options.segments = &request.segments;
    options.alwaysReadsActiveSegment = false;

    // The rebuild meets any error again, and reports it.
    std::ignore = checkPartition(partition, options, context.withoutProgress(), [](const Finding&) {});
}

} // namespace core
