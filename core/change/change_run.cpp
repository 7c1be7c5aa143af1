#include "core/change/change_run.h"

#include <algorithm>
#include <fmt/format.h>

#include "core/base/escape.h"
#include "core/change/change_check.h"
#include "core/change/change_store.h"
#include "core/change/step_work.h"
#include "core/change/unfinished_mark.h"
#include "core/io/path.h"
#include "core/io/path_status.h"

namespace core {

namespace {

std::uint64_t bytesOfStep(const JournalStep& step)
{
    return 1 + (step.after ? step.after->size : 0);
}

/// Notes in the journal that this step is next, forward or back. The mark is there for each step but one that changes
/// meta.properties, and never while the journal stands at such a step.
Status advanceToStep(OpenChange& change, UnfinishedMark& mark, std::size_t index)
{
    const JournalStep& step = change.journal.steps[index];
    const bool liftsMark = mark.isInTheWayOf(step);
    if (liftsMark) {
        RETURN_IF_ERROR(mark.remove());
        change.guard.noteResultOf(step);
    }

    const Status moved = moveTo(change.path, change.journal, static_cast<std::int64_t>(index));
    return moved && !liftsMark ? mark.set() : moved;
}

/// The mark goes after the journal is saved. A broker may run as soon as it is gone, and a journal that was still open
/// then could never be ended.
Result<ChangeRecord> endChangeAs(ChangeRecord::State state, OpenChange& change, UnfinishedMark& mark)
{
    change.journal.state = state;
    const Status saved = saveJournal(change.path, change.journal);
    RETURN_IF_ERROR(saved ? mark.remove() : saved);
    return recordOf(change.path, change.journal);
}

} // namespace

Status markAllAsUnfinished(std::vector<OpenChange>& changes, ChangeRecord::State ended)
{
    const bool isNeededSomewhere = std::ranges::any_of(changes, [ended](const OpenChange& change) {
        return change.journal.state != ended && needsUnfinishedMark(change.journal);
    });

    const UnfinishedWork work = ended == ChangeRecord::State::Undone ? UnfinishedWork::Undo : UnfinishedWork::Resume;
    std::vector<UnfinishedMark> newMarks;
    for (OpenChange& change : changes) {
        const std::size_t touched = touchedSteps(change.journal);
        UnfinishedMark mark(change.journal, change.path, work);
        if (isNeededSomewhere) {
            mark.requireForGroup();
        }
        if (change.journal.state == ended || touched == 0 || mark.isInTheWayOf(change.journal.steps[touched - 1])) {
            continue;
        }

        if (!change.journal.isMarked) {
            newMarks.push_back(mark);
        }
        if (Status set = mark.set(); !set) {
            for (UnfinishedMark& each : newMarks) {
                [[maybe_unused]] const Status elseLeftToUndo = each.remove();
            }
            return set;
        }
    }
    return Done{};
}

Result<ChangeRecord> takeSteps(OpenChange& change, const RunContext& context)
{
    const std::string& journalPath = change.path;
    Journal& journal = change.journal;
    const StepWork work(journal, journalPath);
    UnfinishedMark mark(journal, journalPath, UnfinishedWork::Resume);
    if (journal.onlyMarkIsLeft) {
        return endChangeAs(ChangeRecord::State::Done, change, mark);
    }

    std::uint64_t total = 0;
    for (const JournalStep& step : journal.steps) {
        total += bytesOfStep(step);
    }
    std::uint64_t done = 0;
    for (std::size_t i = 0; i < journal.steps.size(); ++i) {
        done += bytesOfStep(journal.steps[i]);
        if (static_cast<std::int64_t>(i) < journal.step) {
            continue;
        }
        if (context.stopRequested()) {
            if (Result<ChangeRecord> back = takeBackSteps(change, {}); !back) {
                return back;
            }
            return makeError(Errc::Cancelled, TR("cancelled; all files are unchanged"));
        }
        RETURN_IF_ERROR(advanceToStep(change, mark, i));
        const auto take = [&] { return work.take(i); };
        RETURN_IF_ERROR(change.guard.run(journal.steps[i], take, context));
        context.report(done, total);
    }
    RETURN_IF_ERROR(moveTo(journalPath, journal, static_cast<std::int64_t>(journal.steps.size())));
    const Status whole = checkDone(journal, {});
    RETURN_IF_ERROR(change.guard.mayGoOn(context)); // first, since it explains a mismatch
    RETURN_IF_ERROR(whole);
    return endChangeAs(ChangeRecord::State::Done, change, mark);
}

Status takeStepsOfAll(std::vector<OpenChange>& changes, const RunContext& context)
{
    const auto isDone = [](const OpenChange& each) { return each.journal.state == ChangeRecord::State::Done; };
    for (OpenChange& change : changes) {
        if (isDone(change)) {
            continue;
        }
        // Only renames are left, and a broker that is done may have been started since.
        const RunContext own = std::ranges::any_of(changes, isDone) ? RunContext{{}, context.progress} : context;
        const Result<ChangeRecord> taken = takeSteps(change, own);
        if (taken) {
            continue;
        }
        for (OpenChange& other : changes) {
            if (change.journal.state == ChangeRecord::State::Undone && &other != &change) {
                RETURN_IF_ERROR(takeBackSteps(other, {}));
            }
        }
        return taken.error();
    }
    return Done{};
}

Result<ChangeRecord> takeBackSteps(OpenChange& change, const RunContext& context)
{
    const std::string& journalPath = change.path;
    Journal& journal = change.journal;
    const StepWork work(journal, journalPath);
    UnfinishedMark mark(journal, journalPath, UnfinishedWork::Undo);
    const std::size_t touched = touchedSteps(journal);
    if (journal.state != ChangeRecord::State::Undoing) {
        journal.state = ChangeRecord::State::Undoing;
        journal.step = static_cast<std::int64_t>(touched) - 1;
        RETURN_IF_ERROR(saveJournal(journalPath, journal));
    }
    for (std::size_t i = touched; i > 0; --i) {
        if (context.stopRequested()) {
            return makeError(
                Errc::Cancelled, TR("cancelled after %1 of %2 steps; run undo again to continue"),
                {arg::count(static_cast<std::int64_t>(touched - i)), arg::count(static_cast<std::int64_t>(touched))});
        }
        RETURN_IF_ERROR(advanceToStep(change, mark, i - 1));
        RETURN_IF_ERROR(work.stageBackup(i - 1, context));
        const auto takeBack = [&] { return work.takeBack(i - 1, context); };
        RETURN_IF_ERROR(change.guard.run(journal.steps[i - 1], takeBack, context));
        context.report(touched - i + 1, touched);
    }
    RETURN_IF_ERROR(touched > 0 ? change.guard.mayGoOn(context) : Status(Done{}));
    RETURN_IF_ERROR(work.removeTemporaries());
    RETURN_IF_ERROR(work.restoreDirTimes());
    return endChangeAs(ChangeRecord::State::Undone, change, mark);
}

Result<std::string> journalFor(const std::string& pathOrJournal, const std::string& backupRoot, bool resumable)
{
    const std::string path = realPath(pathOrJournal).value_or(pathOrJournal);
    const std::string file = isChangeDir(path) ? journalPathIn(path) : path;
    if (isOfKind(file, PathKind::File)) {
        return file;
    }
    RETURN_IF_ERROR(requireReadableBackups(backupRoot));
    const std::optional<ChangeRecord> last = lastChange(pathOrJournal, backupRoot);
    if (last && last->state == ChangeRecord::State::Unreadable) {
        return makeError(Errc::Refused,
                         TR("cannot read the journal %1, which may describe the last change to %2. Pass "
                            "the journal of another change instead (seglens history lists them), or "
                            "move the unreadable journal's directory out of the backup directory"),
                         {arg::path(last->journal), arg::path(pathOrJournal)});
    }
    if (last && (!resumable || last->state != ChangeRecord::State::Done)) {
        return realPath(last->journal).value_or(last->journal);
    }
    const Error none = makeError(Errc::Refused,
                                 resumable ? TR("no change to %1 was interrupted, so there is nothing to resume")
                                           : TR("there is no change to %1 that can be undone"),
                                 {arg::path(pathOrJournal)});
    if (realPath(backupRoot)) {
        return none;
    }
    return makeError(
        Errc::Refused,
        TR("%1: the backup folder %2 does not exist. If it was moved, specify its new location with --backup"),
        {arg::error(none), arg::path(backupRoot)});
}

} // namespace core
