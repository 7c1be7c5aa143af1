#pragma once
// What executor, undo and resume share: a journal on disk whose steps are taken or taken back. The caller holds the
// locks (change_locks.h).

#include "core/base/run_context.h"
#include "core/change/change_guard.h"
#include "core/change/journal.h"

namespace core {

struct OpenChange {
    std::string path;
    Journal journal;
    ChangeGuard guard;
};
/// Marks the log dirs of all journals that are not in the state `ended` (unfinished_mark.h), or of none. It comes before
/// the first step in any of them, so that no broker starts on one part of the change.
Status markAllAsUnfinished(std::vector<OpenChange>& changes, ChangeRecord::State ended);
/// Takes the steps from where the journal stands, and marks it done. When stopped, takes everything back.
Result<ChangeRecord> takeSteps(OpenChange& change, const RunContext& context);
/// takeSteps() for each journal of one change that is not done. It can be stopped only until the first one is.
Status takeStepsOfAll(std::vector<OpenChange>& changes, const RunContext& context);
/// Takes everything back, and marks the journal undone. Nothing is looked at first (change_check.h).
Result<ChangeRecord> takeBackSteps(OpenChange& change, const RunContext& context);

/// The journal that a path means: itself, the one in a change's directory, or that of the last change to the path.
/// Refused if the last one is unreadable.
Result<std::string> journalFor(const std::string& pathOrJournal, const std::string& backupRoot, bool resumable);

} // namespace core
