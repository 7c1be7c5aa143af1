#include "core/change/executor.h"

#include <algorithm>
#include <utility>

#include "core/base/escape.h"
#include "core/change/change_describe.h"
#include "core/change/change_run.h"
#include "core/change/change_store.h"
#include "core/change/planned_content.h"
#include "core/change/preflight.h"
#include "core/change/step_work.h"
#include "core/io/system.h"

namespace core {

namespace {

using PlanList = std::vector<const RepairPlan*>;

Error stopped()
{
    return makeError(Errc::Cancelled, TR("cancelled before the first change"));
}

std::string realRootOf(const RepairPlan& plan)
{
    return realPath(plan.rootPath).value_or(plan.rootPath);
}

/// All that one plan needs before its first step. The phases are called in their order.
class Preparation {
public:
    Preparation(const RepairPlan& plan, OpenChange& change, const std::string& backupRoot, const RunContext& context,
                std::function<void(std::uint64_t)> progress)
        : plan_(plan)
        , journal_(change.journal)
        , journalPath_(change.path)
        , guard_(change.guard)
        , backupRoot_(backupRoot)
        , context_(context)
        , progress_(std::move(progress))
    {
    }

    /// First, as it tells what the backups are of.
    Status writeJournal()
    {
        ASSIGN_OR_RETURN(std::string changeDir, makeChangeDir(backupRoot_, journal_.partitionPath, journal_.startedMs));
        journalPath_ = journalPathIn(changeDir);
        return saveJournal(journalPath_, journal_);
    }

    Status writeContents()
    {
        for (std::size_t i = 0; i < plan_.steps.size(); ++i) {
            RETURN_IF_ERROR(backUp(i));
        }
        RETURN_IF_ERROR(syncDirectory(parentPath(journalPath_)));
        for (std::size_t i = 0; i < plan_.steps.size(); ++i) {
            RETURN_IF_ERROR(stage(i));
        }
        for (const JournalDir& dir : journal_.dirs) {
            RETURN_IF_ERROR(syncDirectory(joinPath(journal_.rootPath, dir.path)));
        }
        return Done{};
    }

    Status markReady()
    {
        RETURN_IF_ERROR(guard_.mayBegin(journal_, journalPath_));
        if (const PreflightLine line = checkFiles(plan_); !line.ok) {
            return refusalOf(line);
        }
        if (context_.stopRequested()) {
            return stopped();
        }
        journal_.step = 0;
        return saveJournal(journalPath_, journal_);
    }

    /// No file has been touched yet: nothing to undo, so nothing to keep.
    void discard()
    {
        if (journalPath_.empty() || journal_.isMarked) { // a mark that could not be removed needs its journal
            return;
        }
        journal_.step = -1;
        const StepWork work(journal_, journalPath_);
        if (work.removeTemporaries() && work.restoreDirTimes()) {
            sys::removeTree(parentPath(journalPath_));
        }
    }

private:
    Status backUp(std::size_t i)
    {
        const JournalStep& step = journal_.steps[i];
        if (!step.backup) {
            return Done{};
        }
        if (context_.stopRequested()) {
            return stopped();
        }
        const StepWork work(journal_, journalPath_);
        const std::string from = joinPath(journal_.rootPath, plan_.steps[i].basePath);
        // Owned by whoever repairs: only root could give the copy to the broker's user, and the journal knows.
        FileAttributes attributes = step.attributes;
        ASSIGN_OR_RETURN(const FileAttributes own, readAttributes(parentPath(journalPath_)));
        attributes.uid = own.uid;
        attributes.gid = own.gid;
        attributes.mode = 0600;
        attributes.extended.reset();
        const std::uint64_t pos = step.kind == StepKind::Truncate ? step.after->size : step.pos.value_or(0);
        RETURN_IF_ERROR(copyPart(from, pos, step.backup->size, work.backupOf(i), attributes, context_));
        ASSIGN_OR_RETURN(const std::optional<Fingerprint> copied, fingerprintOfFile(work.backupOf(i), {}, context_));
        if (copied != step.backup) {
            return makeError(Errc::Refused, TR("%1 has changed since the plan was made"), {arg::path(from)});
        }
        progress_(plan_.steps[i].backupBytes);
        return Done{};
    }

    Status stage(std::size_t i)
    {
        const PlanStep& step = plan_.steps[i];
        if (step.kind != StepKind::Write) {
            return Done{};
        }
        if (context_.stopRequested()) {
            return stopped();
        }
        const std::string temporary = StepWork(journal_, journalPath_).temporaryOf(i);
        RETURN_IF_ERROR(stageContent(step, *journal_.steps[i].after, journal_.rootPath, temporary, context_));
        progress_(step.bytesChanged());
        return Done{};
    }

    const RepairPlan& plan_;
    Journal& journal_;
    std::string& journalPath_;
    ChangeGuard& guard_;
    const std::string& backupRoot_;
    const RunContext& context_;
    std::function<void(std::uint64_t)> progress_;
};

/// One change: a plan, or the plans of a group.
class Execution {
public:
    Execution(PlanList plans, ChangeLocks& locks, const RunContext& context)
        : plans_(std::move(plans))
        , locks_(locks)
        , context_(context)
    {
    }

    /// run() does this too. A command with several changes does it for all of them before it runs the first.
    Status lock(const std::string& backupRoot)
    {
        Status done = context_.stopRequested() ? stopped() : openBackups(backupRoot);
        for (const RepairPlan* const plan : plans_) {
            done = done ? locks_.add(backups_, realRootOf(*plan), plan->partitionPath, plan->logDirPath) : done;
        }
        return done;
    }

    /// A later change of one command does not search the journals for an interrupted one again: each adds a journal, so
    /// that would take quadratic time.
    Status run(const std::string& backupRoot, bool first)
    {
        Status done = lock(backupRoot);
        for (auto plan = plans_.begin(); done && plan != plans_.end(); ++plan) {
            done = describe(**plan, first);
        }
        done = done ? prepare() : done;
        // All that could fail for want of room or time is done.
        return done ? takeStepsOfAll(changes_, RunContext{context_.stop}) : done;
    }

    /// The journals on disk.
    std::vector<ChangeRecord> records(bool finished) const
    {
        std::vector<ChangeRecord> all;
        for (const OpenChange& change : changes_) {
            const Result<ChangeRecord> record = finished              ? recordOf(change.path, change.journal)
                                                : change.path.empty() ? Result<ChangeRecord>(Error{})
                                                                      : changeAt(change.path);
            if (record && record.value().state != ChangeRecord::State::Undone) {
                all.push_back(record.value());
            }
        }
        return all;
    }

private:
    Status openBackups(const std::string& backupRoot)
    {
        for (const RepairPlan* const plan : plans_) {
            if (const PreflightLine line = checkBackup(*plan, backupRoot); !line.ok) {
                return refusalOf(line);
            }
        }
        Status made = makeDirs(backupRoot);
        backups_ = realPath(backupRoot).value_or(backupRoot);
        return made;
    }

    Status describe(const RepairPlan& plan, bool first)
    {
        const PreflightLine interrupted = first ? checkInterrupted(plan, backups_) : PreflightLine{true, {}};
        for (const PreflightLine& line : {interrupted, checkFiles(plan), checkPlaces(plan), checkWritable(plan)}) {
            if (!line.ok) {
                return refusalOf(line);
            }
        }
        ASSIGN_OR_RETURN(Journal journal, describeChange(plan, realRootOf(plan), context_.clock().value, context_));
        journal.groupSize = plan.group.empty() ? 0 : std::ssize(plans_);
        ChangeGuard guard(journal, locks_);
        changes_.push_back({{}, std::move(journal), std::move(guard)});
        return Done{};
    }

    Status prepare()
    {
        std::uint64_t total = 0;
        std::uint64_t written = 0;
        std::vector<Preparation> all;
        all.reserve(plans_.size());
        for (std::size_t i = 0; i < plans_.size(); ++i) {
            // The new bytes are read back after the last step, so the work does not end with their writing.
            total += plans_[i]->backupBytes() + 2 * plans_[i]->newBytes();
            all.emplace_back(*plans_[i], changes_[i], backups_, context_,
                             [&](std::uint64_t bytes) { context_.report(written += bytes, total); });
        }

        Status done = Done{};
        for (const auto phase : {&Preparation::writeJournal, &Preparation::writeContents, &Preparation::markReady}) {
            for (Preparation& each : all) {
                done = done ? (each.*phase)() : done;
            }
        }
        done = done ? markAllAsUnfinished(changes_, ChangeRecord::State::Done) : done;
        if (!done) {
            std::for_each(all.rbegin(), all.rend(), [](Preparation& begun) { begun.discard(); });
        }
        return done;
    }

    PlanList plans_;
    ChangeLocks& locks_;
    const RunContext& context_;
    std::string backups_;
    std::vector<OpenChange> changes_;
};

std::vector<PlanList> changesAmong(std::span<const RepairPlan> plans)
{
    std::vector<PlanList> changes;
    for (const RepairPlan& plan : plans) {
        if (plan.isEmpty()) {
            continue;
        }
        if (changes.empty() || plan.group.empty() || plan.group != changes.back().back()->group) {
            changes.emplace_back();
        }
        changes.back().push_back(&plan);
    }
    return changes;
}

} // namespace

Status mayExecute(std::span<const RepairPlan> plans, const std::string& backupRoot)
{
    for (const RepairPlan& plan : plans) {
        for (const PreflightLine& line :
             plan.isEmpty() ? std::vector<PreflightLine>() : preflight(plan, backupRoot)) {
            if (!line.ok) {
                return makeError(Errc::Refused, "%1", {line.text});
            }
        }
    }
    return Done{};
}

Executed executeAll(std::span<const RepairPlan> plans, const std::string& backupRoot, const RunContext& context,
                    const std::function<void(const RepairPlan&, const ChangeRecord&)>& finished)
{
    if (const Status may = mayExecute(plans, backupRoot); !may) {
        return {.failure = may.error()};
    }
    const std::vector<PlanList> changes = changesAmong(plans);
    ChangeLocks locks;
    for (const PlanList& change : changes) {
        if (const Status locked = Execution(change, locks, context).lock(backupRoot); !locked) {
            return {.failure = locked.error()};
        }
    }
    Executed executed;
    for (const PlanList& change : changes) {
        Execution execution(change, locks, context);
        const Status done = execution.run(backupRoot, executed.changes.empty());
        const std::vector<ChangeRecord> records = execution.records(bool(done));
        std::ranges::copy(records, std::back_inserter(executed.changes));
        if (!done) {
            executed.failure = done.error();
            break;
        }
        for (std::size_t i = 0; finished && i < records.size(); ++i) {
            finished(*change[i], records[i]);
        }
    }
    return executed;
}

Result<ChangeRecord> execute(const RepairPlan& plan, const std::string& backupRoot, const RunContext& context)
{
    if (plan.isEmpty() && !context.stopRequested()) {
        return makeError(Errc::Refused, TR("the plan changes nothing"));
    }
    ChangeLocks locks;
    Execution execution({&plan}, locks, context);
    const Status done = execution.run(backupRoot, true);
    return done ? Result<ChangeRecord>(execution.records(true).front()) : done.error();
}

} // namespace core
