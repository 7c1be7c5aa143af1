// The summary is filled elsewhere. This file derives from it and from the plans which replicas a plan's journal must
// describe.
//
// A plan is a list of steps on the files of one log dir, and its journal records them when it is executed. An account
// says what became of every offset of one replica, and a FormerLog is the account before the repair, as the journal
// stores it. Records are "given up" when a repair accepts their loss.

#include "core/report/plan/plan_summary.h"

#include <algorithm>

#include "core/change/change_describe.h"
#include "core/io/path.h"

namespace core {

namespace {

/// Whether the step writes, moves or removes a .log file or a whole partition dir.
bool canChangeRecords(const PlanStep& step)
{
    const bool isAboutDirectory = step.file.empty();
    const bool becomesLogFile = step.kind == StepKind::Rename && step.to.ends_with(".log"); // as from ".log.bak"
    // An Attributes step leaves the content of its file as it is.
    return step.kind != StepKind::Attributes && (isAboutDirectory || step.file.ends_with(".log") || becomesLogFile);
}

} // namespace

OffsetSet PlanSummary::Replica::leftToTieredStorage() const
{
    const OffsetSet newlyTiered =
        offsetsIn(after, OffsetState::Tiered) - offsetsIn(before.account, OffsetState::Tiered);
    return commonOffsets(newlyTiered, damagedOffsets(before.account)).empty() ? OffsetSet() : newlyTiered;
}

std::int64_t PlanSummary::Replica::countRecovered(OffsetState state, OffsetSpan offsets) const
{
    return commonOffsets(commonOffsets(recovered, OffsetSet({offsets})), offsetsIn(before.account, state)).size();
}

bool PlanSummary::Replica::hadRecordsIn(OffsetSpan offsets) const
{
    return !commonOffsets(offsetsIn(before.account, OffsetState::Readable), OffsetSet({offsets})).empty();
}

const PlanSummary::Replica* PlanSummary::targetOf(const CopiedBatches& copy) const
{
    const auto target = std::ranges::find_if(replicas, [&copy](const Replica& replica) {
        return replica.before.logDir == copy.logDir && replica.partition() == copy.partition;
    });
    return target != replicas.end() ? &*target : nullptr;
}

std::vector<DamagedRecords> PlanSummary::recovered() const
{
    std::vector<DamagedRecords> ranges = copied;
    for (const Correction& correction : corrections) {
        ranges.push_back(correction.range);
    }
    return ranges;
}

std::vector<FormerLog> PlanSummary::formerLogsOf(const RepairPlan& plan) const
{
    const std::set<std::string> changedDirs = dirsWithChangedRecords(plan);
    std::vector<FormerLog> logs;
    for (const Replica& replica : replicas) {
        // The replicas of a partition have the same name, so the path tells which one is in this plan's log dir.
        if (changedDirs.contains(replica.partition()) && replica.path == joinPath(plan.rootPath, replica.partition())) {
            logs.push_back(replica.former);
        }
    }
    return logs;
}

std::set<std::string> dirsWithChangedRecords(const RepairPlan& plan)
{
    std::set<std::string> dirs;
    for (const PlanStep& step : plan.steps) {
        if (!canChangeRecords(step)) {
            continue;
        }
        dirs.insert(step.dir);
        if (step.kind == StepKind::RenameDir) {
            dirs.insert(step.to);
        }
    }

    // A plan can give up a gap without changing any file. Only its journal then records that.
    // gapsOf() returns `plan.lost` and `plan.givenUp`, and fills in the partition dir where a loss names none.
    for (const LostRange& gap : gapsOf(plan)) {
        dirs.insert(gap.dir);
    }

    dirs.erase(""); // the root of the log dir is no partition
    return dirs;
}

bool changesRecords(std::span<const RepairPlan> plans)
{
    return std::ranges::any_of(plans, [](const RepairPlan& plan) { return !dirsWithChangedRecords(plan).empty(); });
}

} // namespace core
