// Before each step the lock is confirmed, and the step's files are compared with their stamps. Afterwards these are
// noted again, since our own renames and chowns change them too. The metadata log is compared as a whole, because a
// starting node rewrites its indexes and quorum-state before it appends to a segment.

#include "core/change/change_guard.h"

#include <algorithm>
#include <set>

#include "core/base/escape.h"
#include "core/base/kafka_names.h"
#include "core/change/change_store.h"
#include "core/io/read_failures.h"
#include "core/io/system.h"

namespace core {

namespace {

/// The times of a directory change with every step in it.
FileStamp stampOfGuarded(const std::string& path)
{
    return isOfKind(path, PathKind::Directory) ? FileStamp{.exists = true} : stampOf(path);
}

/// For a file whose name we have changed in between, which sets its ctime.
bool wasWrittenBetween(const FileStamp& before, FileStamp after)
{
    after.ctimeSeconds = before.ctimeSeconds;
    after.ctimeNanoseconds = before.ctimeNanoseconds;
    return after.inode == before.inode && after != before;
}

Error modifiedByAnotherProcess(const std::string& path)
{
    return makeError(Errc::Refused, TR("another process, such as a starting broker, is writing to %1"),
                     {arg::path(path)});
}

Error stoppedHalfway(const Error& why)
{
    return makeError(Errc::Io, TR("the change was stopped: %1"), {arg::error(why)});
}

/// Nothing if `dir` is no partition.
std::optional<std::string> pathOfActiveLogIn(const std::string& dir)
{
    std::vector<std::string> names = sys::namesIn(dir).value_or(std::vector<std::string>());
    std::erase_if(names, [](const std::string& name) { return !name.starts_with('0') || !name.ends_with(".log"); });
    return names.empty() ? std::nullopt : std::optional(joinPath(dir, std::ranges::max(names)));
}

/// Shows a broker whose .lock was deleted or replaced, even if its process cannot be seen. It opens indexes only on
/// demand, but always has the active segment open.
Status requireNoWriterAt(std::set<std::string> paths, const std::string& logDir)
{
    if (paths.contains(logDir)) { // it is exchanged as a whole
        for (const std::string& name : sys::namesIn(logDir).value_or(std::vector<std::string>())) {
            paths.insert(joinPath(logDir, name));
        }
    }

    std::set<std::string> dirs;
    for (const std::string& path : paths) {
        dirs.insert(isOfKind(path, PathKind::Directory) ? path : parentPath(path));
    }
    for (const std::string& dir : dirs) {
        if (const std::optional<std::string> active = pathOfActiveLogIn(dir)) {
            paths.insert(*active);
        }
    }

    paths.erase(joinPath(logDir, kLockFile)); // the change itself has it open
    const auto inUse = std::ranges::find_if(paths, isOpenForWriting);
    return inUse != paths.end() ? Status(modifiedByAnotherProcess(*inUse)) : Status(Done{});
}

/// Keeps a file open while a step replaces or deletes it. If this process is suspended just before that system call, a
/// node has the time to append records, which then exist nowhere else.
class OutgoingFile {
public:
    explicit OutgoingFile(std::string path)
        : path_(std::move(path))
        , file_(sys::open(path_, sys::Open::ReadNoLink))
        , before_(stampOf(link()))
    {
    }

    bool wasWrittenAndIsGone() const
    {
        const std::optional<PathStatus> status = statusOfOpen(file_.fd());
        if (!status || status->kind != PathKind::File || status->links > 0) {
            return false;
        }
        return wasWrittenBetween(before_, stampOf(link())) || isOpenForWriting(link());
    }

    Status putBack() const
    {
        ASSIGN_OR_RETURN(const FileAttributes attributes, readAttributes(link()));
        const std::string temporary = path_ + kTemporarySuffix;
        const Status copied = copyPart(link(), 0, stampOf(link()).size, temporary, attributes, {});
        return copied ? renameFile(temporary, path_) : copied;
    }

private:
    std::string link() const { return pathOfOpenFile(file_); }

    std::string path_;
    OpenFile file_;
    FileStamp before_;
};

} // namespace

ChangeGuard::ChangeGuard(const Journal& journal, ChangeLocks& locks)
    : locks_(&locks)
    , root_(journal.rootPath)
    , logDir_(journal.logDirPath)
    , metadataLog_(joinPath(logDir_.empty() ? root_ : logDir_, kClusterMetadataDir))
{
    if (std::ranges::none_of(journal.steps, [this](const JournalStep& step) { return touchesMetadataLog(step); })) {
        metadataLog_.clear();
    }
    for (const JournalStep& step : journal.steps) {
        noteStamps(pathsOf(step));
    }
    noteStamps(metadataFiles());
}

Status ChangeGuard::mayBegin(const Journal& journal, const std::string& journalPath)
{
    // `place` and its undo exchange a whole log dir for another directory, which must be locked when it arrives.
    for (std::size_t i = 0; i < journal.steps.size(); ++i) {
        const JournalStep& step = journal.steps[i];
        const bool movesDir = step.kind == StepKind::MoveIn || step.kind == StepKind::MoveOut;
        if (!movesDir || joinPath(root_, step.path) != logDir_) {
            continue;
        }
        const std::string other = step.kind == StepKind::MoveIn ? step.to : backupPathIn(parentPath(journalPath), i);
        RETURN_IF_ERROR(locks_->keepBrokersOut(other));
    }
    RETURN_IF_ERROR(requireNoBroker());

    std::set<std::string> paths;
    for (const JournalStep& step : journal.steps) {
        std::ranges::move(pathsOf(step), std::inserter(paths, paths.end()));
    }
    return requireNoWriterAt(std::move(paths), logDir_);
}

Status ChangeGuard::mayGoOn(const RunContext& context)
{
    const Status alone = requireNoBroker();
    if (alone) {
        return Done{};
    }
    outlastStartingNode(context);
    return stoppedHalfway(alone.error());
}

Status ChangeGuard::run(const JournalStep& step, const std::function<Status()>& work, const RunContext& context)
{
    const std::string path = joinPath(root_, step.path);
    std::optional<OutgoingFile> outgoing;
    if (touchesMetadataLog(step)) {
        outgoing.emplace(path);
        RETURN_IF_ERROR(mayGoOn(context));
    }
    const Status locked = locks_->keepBrokersOut(logDir_);
    if (const Status unchanged = locked ? requireUnchanged(pathsOf(step)) : locked; !unchanged) {
        return stoppedHalfway(unchanged.error());
    }

    const FileStamp incoming = stampOf(path + kTemporarySuffix);
    RETURN_IF_ERROR(work());

    if (outgoing && outgoing->wasWrittenAndIsGone()) {
        outlastStartingNode(context);
        const Status back = outgoing->putBack();
        return stoppedHalfway(back ? modifiedByAnotherProcess(path) : back.error());
    }
    noteResultOf(step);
    if (incoming.exists && wasWrittenBetween(incoming, stamps_.at(path))) { // while the rename was synced
        outlastStartingNode(context);
        return stoppedHalfway(modifiedByAnotherProcess(path));
    }
    return Done{};
}

std::vector<std::string> ChangeGuard::pathsOf(const JournalStep& step) const
{
    std::vector<std::string> paths{joinPath(root_, step.path)};
    if (step.kind == StepKind::Rename || step.kind == StepKind::RenameDir) {
        paths.push_back(joinPath(root_, step.to));
    }
    return paths;
}

bool ChangeGuard::touchesMetadataLog(const JournalStep& step) const
{
    return std::ranges::any_of(pathsOf(step), [this](const std::string& path) {
        return isAtOrBelow(path, metadataLog_) || isAtOrBelow(metadataLog_, path);
    });
}

std::vector<std::string> ChangeGuard::knownFilesIn(const std::string& dir) const
{
    const std::string prefix = dir + '/';
    std::vector<std::string> paths;
    for (auto at = stamps_.lower_bound(prefix); at != stamps_.end() && at->first.starts_with(prefix); ++at) {
        paths.push_back(at->first);
    }
    return paths;
}

/// Those that were seen before and those that are there now, without our own temporary ones.
std::vector<std::string> ChangeGuard::metadataFiles() const
{
    if (metadataLog_.empty()) {
        return {};
    }
    std::vector<std::string> paths = knownFilesIn(metadataLog_);
    for (const std::string& name : sys::namesIn(metadataLog_).value_or(std::vector<std::string>())) {
        std::string path = joinPath(metadataLog_, name);
        if (!name.ends_with(kTemporarySuffix) && !stamps_.contains(path)) {
            paths.push_back(std::move(path));
        }
    }
    return paths;
}

void ChangeGuard::noteStamps(const std::vector<std::string>& paths)
{
    for (const std::string& path : paths) {
        stamps_[path] = stampOfGuarded(path);
    }
}

void ChangeGuard::noteResultOf(const JournalStep& step)
{
    for (const std::string& path : pathsOf(step)) {
        noteStamps({path});

        // A directory takes its files along.
        noteStamps(knownFilesIn(path));
        if (isAtOrBelow(metadataLog_, path)) {
            noteStamps(metadataFiles());
        }
    }
}

Status ChangeGuard::requireUnchanged(const std::vector<std::string>& paths) const
{
    for (const std::string& path : paths) {
        const auto known = stamps_.find(path);
        if (known == stamps_.end() || known->second != stampOfGuarded(path)) {
            return modifiedByAnotherProcess(path);
        }
    }
    return Done{};
}

Status ChangeGuard::requireNoBroker()
{
    RETURN_IF_ERROR(locks_->keepBrokersOut(logDir_));
    // A node that waits for its quorum has the files open, and writes nothing yet.
    const std::vector<std::string> files = metadataFiles();
    const auto inUse = std::ranges::find_if(files, isOpenForWriting);
    return inUse != files.end() ? Status(modifiedByAnotherProcess(*inUse)) : requireUnchanged(files);
}

/// A node that has opened its metadata log asks for the lock seconds later. Keeping the lock until then ends the node,
/// which would otherwise start on half a change.
void ChangeGuard::outlastStartingNode(const RunContext& context) const
{
    constexpr int kPauseMs = 100;
    constexpr int kLongestWaitMs = 30'000;
    for (int waited = 0; waited < kLongestWaitMs && !context.stopRequested(); waited += kPauseMs) {
        const bool hasStarted = !logDir_.empty() && probeLock(logDir_) == LockState::Held;
        if (hasStarted || std::ranges::none_of(metadataFiles(), isOpenForWriting)) {
            return;
        }
        sys::pause(kPauseMs);
    }
}

} // namespace core
