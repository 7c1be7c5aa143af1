#pragma once
// Carries out a plan so that a kill at any moment leaves a directory that can be brought to what it was or to what was
// planned, and so that it can be taken back. First the backup outside of the directory, then every new content beside
// its file, then one step after the other: a rename, a deletion or a cut each; a journal tells how far it is.

#include <cstdint>
#include <functional>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "core/base/run_context.h"
#include "core/change/plan.h"

namespace core {

/// $XDG_STATE_HOME/seglens, or ~/.local/state/seglens.
std::string defaultBackupRoot();

/// What a journal says about one change. Of a change to several log dirs, `state` and `resumable` are those of all.
struct ChangeRecord {
    /// Unreadable: the journal is corrupt, forbidden or missing. Only the time and the changed path are known.
    enum class State : std::uint8_t { Started, Done, Undoing, Undone, Unreadable };
    std::string journal; // path of the journal file
    std::string verb;
    std::string partitionPath; // as in RepairPlan
    std::int64_t startedMs = 0;
    State state = State::Started;
    std::vector<std::string> files; // one a step, relative to partitionPath; root files relative to rootPath
    std::uint64_t backupBytes = 0;
    std::string rootPath = {};
    std::vector<std::string> dirs = {}; // partition dirs that it touches, by their names in rootPath
    bool resumable = false;             // interrupted after all new contents were written: resume() can end it
    bool mayLackBrokers = false;        // begun by 0.2.0, which wrote no journal for the log dirs that it did not reach
    friend bool operator==(const ChangeRecord&, const ChangeRecord&) = default;
};

/// The first line of any plan's preflight() that fails.
Status mayExecute(std::span<const RepairPlan> plans, const std::string& backupRoot);

struct Executed {
    std::vector<ChangeRecord> changes = {}; // every journal that was left, finished or not, in the order of the plans
    std::optional<Error> failure = {};
};
/// Carries out all plans of a command, and none unless mayExecute(). Plans without steps are skipped. Neighbours with
/// the same group are one change: all are staged before the first step of any, so they must not build on each other.
/// `finished` hears of each plan once its change is complete. Fails like execute().
Executed executeAll(std::span<const RepairPlan> plans, const std::string& backupRoot, const RunContext& context,
                    const std::function<void(const RepairPlan&, const ChangeRecord&)>& finished = {});

/// One plan. Refused (exit code 4) when a broker holds .lock, a file changed since the plan, the backup has no room or
/// would lie inside the log dir, or files are not plain ones; Io for failures on the way, which leave a journal that
/// undo() and resume() accept. Cancelled: everything is as it was.
Result<ChangeRecord> execute(const RepairPlan& plan, const std::string& backupRoot, const RunContext& context);

/// The change that this journal belongs to.
Result<ChangeRecord> changeAt(const std::string& journalPath);

/// Takes a change back, finished or not: bytes, names, times, owner and mode. `pathOrJournal`: see journalFor().
/// Refused when a changed file was changed again since. Undoing what is undone already changes nothing. The
/// other changes of its group are taken back too, and none is if one of them would be refused.
Result<ChangeRecord> undo(const std::string& pathOrJournal, const std::string& backupRoot, const RunContext& context);

/// The other changes that undo() of this one takes back, newest first.
std::vector<ChangeRecord> companionsOf(const std::string& journalPath);

/// Ends an interrupted change as it was planned, in all its log dirs. Refused when there is none, when it was stopped
/// before its new contents were complete, when it is being taken back, and when files have changed meanwhile.
Result<ChangeRecord> resume(const std::string& pathOrJournal, const std::string& backupRoot, const RunContext& context);

/// What undo() and resume() of a change would say now: the sentence that speaks against each; nothing: none does.
struct ChangeOutlook {
    std::optional<Text> undo = {};
    std::optional<Text> resume = {};
    bool running = false; // a program of ours is at work on it, so it was not interrupted
};
/// Reads what the change has touched, and its backups; writes nothing. An unreadable journal speaks against both.
Result<ChangeOutlook> outlookOf(const std::string& journalPath, const RunContext& context);

/// Io if the backup folder exists but cannot be read, in which case changesOf() finds nothing.
Status requireReadableBackups(const std::string& backupRoot);
/// All changes of a partition dir, or of a log dir and all in it, newest first.
std::vector<ChangeRecord> changesOf(const std::string& path, const std::string& backupRoot);
/// The newest change there that is not known to be undone.
std::optional<ChangeRecord> lastChange(const std::string& path, const std::string& backupRoot);

/// Deletes the journal and the backup of a change that is done or undone; it can't be taken back any more. Refused for
/// one that is under way. Returns what it was.
Result<ChangeRecord> dropChange(const std::string& journalPath);

} // namespace core
