#include "core/change/preflight.h"

#include <algorithm>
#include <cerrno>
#include <cstdlib>
#include <map>
#include <set>

#include "core/base/escape.h"
#include "core/base/kafka_names.h"
#include "core/change/change_check.h"
#include "core/change/change_describe.h"
#include "core/change/change_group.h"
#include "core/change/change_store.h"
#include "core/change/unfinished_mark.h"
#include "core/io/atomic_file.h"
#include "core/io/copy_tree.h"
#include "core/io/existing_part.h"
#include "core/io/lock.h"
#include "core/io/new_owner.h"
#include "core/io/path.h"
#include "core/io/path_status.h"
#include "core/io/system.h"
#include "core/storage/damage/open_segments.h"

namespace core {

namespace {

constexpr std::uint64_t kJournalRoom = std::uint64_t{1} << 20;

constexpr Sentence kNotInPlace{
    TR("Seglens changes files in place only on Linux. Use --output DIR to write the result to a copy.")};
constexpr Sentence kLockFree{TR("No broker has locked %1.")};
constexpr Sentence kLockAbsent{TR("There is no %1, so no broker has this log directory open.")};
constexpr Sentence kLockHeld{TR("A broker has locked %1. Stop the broker first.")};
constexpr Sentence kHoldsDeletedFiles{
    TR("A broker has locked %1, and has deleted segments open. Do not stop it before you have run "
       "seglens check.")};
constexpr Sentence kLockUnknown{TR("%1 cannot be read, so a broker may have this log directory open.")};
constexpr Sentence kNoRoot{
    TR("The log directory's top-level files are missing, so a running broker cannot be detected.")};
constexpr Sentence kUnchanged{TR("No file has changed since the plan was made.")};
constexpr Sentence kChanged{TR("%1 has changed since the plan was made. Plan again.")};
constexpr Sentence kWritable{TR("%1 is writable.")};
constexpr Sentence kNotWritable{TR("%1 is not writable by this user.")};
constexpr Sentence kNotKeptOwner{
    TR("%1 must belong to user %2 and group %3, and only root can preserve that ownership. Run Seglens "
       "as root, or with that user and group.")};
constexpr Sentence kSharedByGroup{
    TR("The broker must be in group %1, because the files that are written will belong to user %2 "
       "instead of %3.")};
constexpr Sentence kNoRoomThere{TR("%1 has %2 free, and the change temporarily needs %3.")};
constexpr Sentence kBackup{TR("The backup (%1) is written to %2.")};
constexpr Sentence kBackupInside{
    TR("The backup would be inside %1, where the broker may read or delete it. Choose another folder.")};
constexpr Sentence kBackupUnusable{TR("The backup folder %1 is not writable by this user.")};
constexpr Sentence kBackupElsewhere{TR("%1 must be moved into the backup, but %2 is on another file "
                                       "system. Use --backup to choose a folder on the same one.")};
constexpr Sentence kNoRoom{TR("The backup needs %1, but %2 has %3 free. Choose another folder with --backup.")};

constexpr Sentence kFinished{TR("No earlier change is incomplete.")};
constexpr Sentence kInterrupted{TR("An earlier change was interrupted: %1. Resume or undo it first.")};
constexpr Sentence kMarkedUnfinished{
    TR("%1 shows that an earlier change was interrupted. Run seglens check for the steps that end it.")};
constexpr Sentence kCannotBeMarked{
    TR("This user cannot modify %1, which must keep the broker from starting until the change is "
       "complete. Run Seglens as the owner of that file, or as root.")};
constexpr Sentence kLeftover{
    TR("%1 is left over from an interrupted change. Undo that change using its backup folder, or remove the file.")};
constexpr Sentence kPlain{TR("All files are regular files on one file system.")};
constexpr Sentence kGone{TR("%1 does not exist.")};
constexpr Sentence kReadOnly{TR("%1 is on a read-only file system.")};
constexpr Sentence kOddSystem{
    TR("%1 is on a %2 file system, which cannot replace files atomically. Use --output DIR to write the "
       "result to a local disk, or copy the directory there first.")};
constexpr Sentence kMountPoint{TR("%1 is a mount point and cannot be moved. Unmount it first.")};
constexpr Sentence kImmutable{
    TR("%1 is immutable or append-only and cannot be modified. Clear the attribute with chattr first.")};
constexpr Sentence kNotOwner{TR("Only the owner of %1, or root, may change its owner and mode. Run this as root.")};
constexpr Sentence kOtherDevice{
    TR("%1 and %2 are on different file systems, but the broker expects them on the same one.")};
constexpr Sentence kLink{TR("%1 is a symbolic link. A change would break the link or modify a file "
                            "elsewhere. Replace it with its target first.")};
constexpr Sentence kHardLink{
    TR("%1 has %2 hard links. A change would also modify the other links, or detach them. Copy the file first.")};

constexpr Sentence kNoRoomForBoth{
    TR("The backup and the new files together need %1, but %2 has %3 free. Choose another folder with --backup.")};

constexpr Sentence kUploaded{
    TR("%1 is an uploaded copy, which is deleted when this session ends. Repair the original files instead.")};
constexpr Sentence kBackupTemporary{
    TR("The backup in %1 would be deleted when this session ends. Use a backup folder that is kept. In "
       "a container, mount one at /backup.")};

bool liesIn(const std::string& path, const std::string& dir)
{
    const std::optional<std::string> real = dir.empty() ? std::nullopt : realPath(dir);
    return real && (path == *real || *real == "/" || path.starts_with(*real + "/"));
}

/// In a browser, the window runs in a session whose folder is deleted at the end; packaging/web names it in this
/// variable. File modes can't express these two rules: root ignores them, and the demo, which lies in that folder and
/// may be repaired, shares its backup folder with all other data.
std::optional<PreflightLine> whyLostWithSession(const RepairPlan& plan, const std::string& backupRoot)
{
    const char* const session = std::getenv("SEGLENS_SESSION_DIR");
    if (session == nullptr) {
        return std::nullopt;
    }
    const std::string data = existingPart(plan.rootPath);
    if (liesIn(data, joinPath(session, "uploads"))) {
        return PreflightLine{false, {kUploaded, {arg::path(plan.partitionPath)}}};
    }
    if (liesIn(existingPart(backupRoot), session) && !liesIn(data, session)) {
        return PreflightLine{false, {kBackupTemporary, {arg::path(backupRoot)}}};
    }
    return std::nullopt;
}

/// The directories that names come and go in.
std::set<std::string> dirsOf(const RepairPlan& plan)
{
    std::set<std::string> dirs;
    for (const PlanStep& step : plan.steps) {
        dirs.insert(step.file.empty() ? std::string() : step.dir);
    }
    return dirs;
}

bool mayAddNamesTo(const std::string& dir)
{
    return mayAccess(dir, Access::Write | Access::Search);
}

std::optional<std::uint64_t> deviceOf(const std::string& path)
{
    const std::optional<PathStatus> status = statusOf(path);
    return status ? std::optional(status->device) : std::nullopt;
}

/// What keeps a copy from being moved in with the owner and permissions of the original.
std::optional<PreflightLine> whyNotMovable(const PlanStep& step)
{
    if (!mayAddNamesTo(parentPath(step.to))) {
        return PreflightLine{false, {kNotWritable, {arg::path(parentPath(step.to))}}};
    }
    for (const TakenOver& entry : step.takenOver) {
        if (!mayKeepOwner(entry.before.uid, entry.before.gid) || !mayKeepOwner(entry.after.uid, entry.after.gid)) {
            return PreflightLine{false, {kNotOwner, {arg::path(joinPath(step.to, entry.path))}}};
        }
    }
    return std::nullopt;
}

/// In a sticky directory, a file can be replaced, renamed or removed only by its owner or that of the directory.
bool isHeldByStickyBit(const std::string& path, const PathStatus& file)
{
    constexpr std::uint32_t kSticky = 01000;
    const std::optional<PathStatus> dir = actsAsOwner(file.uid) ? std::nullopt : statusOf(parentPath(path));
    return dir && (dir->mode & kSticky) != 0 && !actsAsOwner(dir->uid);
}

/// What keeps the file of a step from being changed, its directory being writable.
std::optional<PreflightLine> whyNotWritable(const RepairPlan& plan, const PlanStep& step)
{
    if (step.kind == StepKind::MoveIn) {
        return whyNotMovable(step);
    }
    const std::string path = joinPath(plan.rootPath, step.basePath);
    const std::optional<PathStatus> status = step.basePath.empty() ? std::nullopt : statusOf(path);
    if (!status) {
        return std::nullopt; // it is new; checkFiles() tells of one that has gone
    }
    if (isImmutable(path)) {
        return PreflightLine{false, {kImmutable, {arg::path(path)}}};
    }
    const bool inPlace = step.only || step.kind == StepKind::Truncate || step.kind == StepKind::Extend;
    const bool mayChange = inPlace ? mayAccess(path, Access::Write) : !isHeldByStickyBit(path, *status);
    if (!mayChange) {
        return PreflightLine{false, {kNotWritable, {arg::path(path)}}};
    }
    if (step.kind == StepKind::Attributes && sys::userId() != 0) {
        const bool given = step.ownerAfter.uid != status->uid || step.ownerAfter.gid != status->gid;
        if (given || status->uid != sys::userId()) {
            return PreflightLine{false, {kNotOwner, {arg::path(path)}}};
        }
    }
    return std::nullopt;
}

/// What keeps meta.properties from getting the mark, in the file itself or in a copy that takes its place.
std::optional<PreflightLine> whyNotMarkable(const RepairPlan& plan)
{
    if (!needsUnfinishedMark(plan)) {
        return std::nullopt;
    }
    const std::string path = joinPath(plan.logDirPath, kMetaPropertiesFile);
    const std::optional<PathStatus> status = linkStatusOf(path);
    if (status && isImmutable(path)) {
        return PreflightLine{false, {kImmutable, {arg::path(path)}}};
    }

    const bool mayRead = !status || mayAccess(path, Access::Read);
    const bool mayReplace = mayAddNamesTo(plan.logDirPath) && !(status && isHeldByStickyBit(path, *status));
    if (!mayRead || (!mayReplace && !mayAccess(path, Access::Write))) {
        return PreflightLine{false, {kCannotBeMarked, {arg::path(path)}}};
    }
    return std::nullopt;
}

/// The owner and mode of what a step or its undo writes. Nothing if neither writes anything. Unreadable
/// attributes are skipped, because the executor fails on them before its first step.
std::optional<FileAttributes> attributesWrittenBy(const PlanStep& step, const std::string& root)
{
    switch (step.kind) {
    case StepKind::MakeDir: {
        const Result<FileAttributes> dir = attributesOfNewDir(root);
        return dir ? std::optional(dir.value()) : std::nullopt;
    }
    case StepKind::Write:
    case StepKind::Unlink:
    case StepKind::Truncate:
    case StepKind::Extend: {
        const Result<NewAttributes> file = attributesOfNew(step, root);
        return file ? std::optional(file.value().attributes) : std::nullopt;
    }
    default:
        return std::nullopt;
    }
}

/// The same, with the ACL of the directory that something new takes after. It may be what lets the broker in.
std::optional<FileAttributes> attributesToKeep(const RepairPlan& plan, const PlanStep& step)
{
    std::optional<FileAttributes> attributes = attributesWrittenBy(step, plan.rootPath);
    for (const std::string& dir : {joinPath(plan.rootPath, step.dir), plan.rootPath}) {
        if (attributes && !attributes->extended) {
            const Result<FileAttributes> ofDir = readAttributes(dir);
            attributes->extended = ofDir ? ofDir.value().extended : std::nullopt;
        }
    }
    return attributes;
}

/// Where new contents would stand for a while, and something is in the way: the first such place. The names are those
/// of StepWork::temporaryOf(). In a log dir, a file that a killed change has left there is overwritten: a change that
/// must be ended first shows by its journal or its mark. A partition elsewhere has no mark, so the file is its only sign.
std::optional<std::string> firstLeftover(const RepairPlan& plan)
{
    std::set<std::string> newDirs;
    for (const PlanStep& step : plan.steps) {
        if (step.kind == StepKind::MakeDir) {
            newDirs.insert(step.dir);
        }
    }
    for (const PlanStep& step : plan.steps) {
        if (step.kind != StepKind::Write && step.kind != StepKind::Unlink) {
            continue;
        }
        const std::string name = newDirs.contains(step.dir) ? step.dir + "." + step.file : step.path();
        std::string temporary = joinPath(plan.rootPath, name) + kTemporarySuffix;
        const std::optional<PathStatus> leftover = linkStatusOf(temporary);
        if (leftover && (plan.logDirPath.empty() || leftover->kind != PathKind::File)) {
            return temporary;
        }
    }
    return std::nullopt;
}

/// If files have changed so that neither is possible, a new change takes nothing away. In doubt, it still waits.
bool awaitsResumeOrUndo(const ChangeRecord& change)
{
    if (change.state != ChangeRecord::State::Started && change.state != ChangeRecord::State::Undoing) {
        return false;
    }
    const Result<ChangeOutlook> outlook = outlookByFiles(membersOf(change.journal), {});
    return !outlook || !outlook.value().undo || !outlook.value().resume;
}

/// Rebuilding a log dir asks this for each partition. So a journal that was found finished is parsed again only when
/// its file has changed.
bool hasInterruptedChange(const std::string& backupRoot)
{
    thread_local std::map<std::string, FileStamp> finished;
    const auto entries = diskDirectory(backupRoot, false)->names("");
    return entries && std::ranges::any_of(entries.value(), [&](const DirEntry& entry) {
               const std::string file = journalPathIn(joinPath(backupRoot, entry.name));
               const FileStamp stamp = stampOf(file);
               if (finished[file] == stamp) {
                   return false;
               }
               const Result<Journal> journal = loadJournal(file);
               if (!journal) {
                   return false;
               }
               const ChangeRecord::State state = recordOf(file, journal.value()).state;
               const bool ended = state == ChangeRecord::State::Done || state == ChangeRecord::State::Undone;
               // An undo that stopped between two brokers leaves only ended journals.
               if (state == ChangeRecord::State::Undone && journal.value().groupSize > 1 &&
                   !companionsOf(file).empty()) {
                   return true;
               }
               finished[file] = ended ? stamp : FileStamp();
               return !ended;
           });
}

} // namespace

PreflightLine checkLock(const std::string& logDirPath, const std::string& partitionPath)
{
    if (!sys::repairsInPlace()) {
        return {false, {kNotInPlace}};
    }
    if (logDirPath.empty()) {
        const std::optional<std::string> linking = lockedLogDirLinkingTo(partitionPath);
        return {!linking, linking ? Text{kLockHeld, {arg::path(joinPath(*linking, kLockFile))}} : Text{kNoRoot},
                !linking};
    }
    const TextArg lock = arg::path(joinPath(logDirPath, kLockFile));
    switch (probeLock(logDirPath)) {
    case LockState::Free:
        return {true, {kLockFree, {lock}}};
    case LockState::Absent:
        return {true, {kLockAbsent, {lock}}};
    case LockState::Held:
        if (const auto deleted = deletedLogFilesOfBroker(logDirPath); deleted && !deleted->empty()) {
            return {false, {kHoldsDeletedFiles, {lock}}};
        }
        return {false, {kLockHeld, {lock}}};
    default:
        return {false, {kLockUnknown, {lock}}};
    }
}

PreflightLine checkFiles(const RepairPlan& plan)
{
    std::map<std::string, std::size_t> stepsAbout;
    for (const PlanStep& step : plan.steps) {
        ++stepsAbout[step.path()];
    }
    for (const PlanStep& step : plan.steps) {
        const std::string path = joinPath(plan.rootPath, step.basePath.empty() ? step.path() : step.basePath);
        const bool dir = step.kind == StepKind::RenameDir || step.kind == StepKind::MoveOut ||
                         (step.kind == StepKind::Attributes && step.file.empty());
        // What replaces a file that moves away first finds that one now.
        const bool freed = step.basePath.empty() && stepsAbout.at(step.path()) > 1;
        if (!dir && !freed && step.kind != StepKind::MoveIn && stampOf(path) != step.before) {
            return {false, {kChanged, {arg::path(path)}}};
        }
        if (dir && !isOfKind(path, PathKind::Directory) && !isOfKind(path, PathKind::Link)) {
            return {false, {kChanged, {arg::path(path)}}}; // of a link checkPlaces() tells
        }
    }
    if (const std::optional<std::string> changed = plan.watched.firstChanged()) {
        return {false, {kChanged, {arg::path(*changed)}}};
    }
    return {true, {kUnchanged}};
}

PreflightLine checkPlaces(const RepairPlan& plan)
{
    const std::optional<std::uint64_t> root = deviceOf(plan.rootPath);
    const std::optional<std::uint32_t> system = fileSystemAt(plan.rootPath);
    if (!root || !system) {
        return {false, {kGone, {arg::path(plan.rootPath)}}};
    }
    // A rescue has no other way to bring records back to NFS, and what it writes stays in its own folder too.
    if (const char* const odd = withoutAtomicRename(*system); odd != nullptr && plan.verb != "rescue") {
        return {false, {kOddSystem, {arg::path(plan.rootPath), arg::words(odd)}}};
    }
    for (const std::string& dir : dirsOf(plan)) {
        const std::string path = joinPath(plan.rootPath, dir);
        if (deviceOf(path).value_or(*root) != *root && !plan.logDirPath.empty()) {
            return {false, {kOtherDevice, {arg::path(path), arg::path(plan.rootPath)}}};
        }
    }
    for (const PlanStep& step : plan.steps) {
        const std::optional<PathStatus> status =
            step.kind == StepKind::MoveOut ? linkStatusOf(plan.pathOf(step)) : std::nullopt;
        if (!status) {
            continue;
        }
        if (status->kind == PathKind::Link) {
            return {false, {kLink, {arg::path(plan.pathOf(step))}}};
        }
        if (status->device != *root) {
            return {false, {kMountPoint, {arg::path(plan.pathOf(step))}}};
        }
    }
    if (const std::optional<std::string> leftover = firstLeftover(plan)) {
        return {false, {kLeftover, {arg::path(*leftover)}}};
    }
    for (const PlanStep& step : plan.steps) {
        if (step.basePath.empty() || step.kind == StepKind::MoveOut) {
            continue;
        }
        const std::string path = joinPath(plan.rootPath, step.basePath);
        const std::optional<PathStatus> status = linkStatusOf(path);
        if (!status) {
            continue; // checkFiles() tells
        }
        if (status->kind == PathKind::Link) {
            return {false, {kLink, {arg::path(path)}}};
        }
        if (status->kind == PathKind::File && status->links > 1) {
            return {false, {kHardLink, {arg::path(path), arg::count(static_cast<std::int64_t>(status->links))}}};
        }
        if (deviceOf(parentPath(path)).value_or(status->device) != status->device) {
            return {false, {kOtherDevice, {arg::path(path), arg::path(parentPath(path))}}};
        }
    }
    return {true, {kPlain}};
}

std::optional<PreflightLine> checkOwners(const RepairPlan& plan)
{
    if (sys::userId() == 0) {
        return std::nullopt;
    }

    std::optional<PreflightLine> caveat;
    for (const PlanStep& step : plan.steps) {
        const std::optional<FileAttributes> wanted = attributesToKeep(plan, step);
        if (!wanted) {
            continue;
        }
        const auto id = [](std::uint32_t number) { return arg::name(std::to_string(number)); };
        const std::optional<FileAttributes> possible = withPossibleOwner(*wanted);
        if (!possible) {
            const TextArg path = arg::path(joinPath(plan.rootPath, step.path()));
            return PreflightLine{false, {kNotKeptOwner, {path, id(wanted->uid), id(wanted->gid)}}};
        }

        constexpr std::uint32_t kOthersWrite = 02;
        const bool creates = step.kind == StepKind::MakeDir || (step.kind == StepKind::Write && !step.only);
        if (creates && possible->uid != wanted->uid && (wanted->mode & kOthersWrite) == 0) {
            const Text text{kSharedByGroup, {id(possible->gid), id(possible->uid), id(wanted->uid)}};
            caveat = PreflightLine{.ok = true, .text = text, .unverified = true};
        }
    }
    return caveat;
}

PreflightLine checkWritable(const RepairPlan& plan)
{
    for (const std::string& dir : dirsOf(plan)) {
        const std::string path = joinPath(plan.rootPath, dir);
        const std::optional<DiskSpace> space = spaceAt(path);
        if (!space && errno == ENOENT) {
            continue; // it is made
        }
        if (space && space->readOnly) {
            return {false, {kReadOnly, {arg::path(path)}}};
        }
        if (isImmutable(path)) {
            return {false, {kImmutable, {arg::path(path)}}};
        }
        if (!mayAddNamesTo(path)) {
            return {false, {kNotWritable, {arg::path(path)}}};
        }
    }
    for (const PlanStep& step : plan.steps) {
        if (const std::optional<PreflightLine> no = whyNotWritable(plan, step)) {
            return *no;
        }
    }
    // The new contents stand beside the old ones until they take their places.
    const std::optional<std::uint64_t> room = freeBytesAt(plan.rootPath);
    if (!room || *room < plan.newBytes()) {
        return {false,
                {kNoRoomThere,
                 {arg::path(plan.partitionPath), arg::fileSize(room.value_or(0)), arg::fileSize(plan.newBytes())}}};
    }
    const PreflightLine owners =
        checkOwners(plan).value_or(PreflightLine{true, {kWritable, {arg::path(plan.partitionPath)}}});
    return owners.ok ? whyNotMarkable(plan).value_or(owners) : owners;
}

PreflightLine checkBackup(const RepairPlan& plan, const std::string& backupRoot)
{
    if (const std::optional<PreflightLine> no = whyLostWithSession(plan, backupRoot)) {
        return *no;
    }
    const std::string existing = existingPart(backupRoot);
    for (const std::string& dir : {plan.partitionPath, plan.logDirPath}) {
        if (liesIn(existing, dir)) {
            return {false, {kBackupInside, {arg::path(dir)}}};
        }
    }
    if (const std::optional<std::string> logDir = logDirAround(joinPath(backupRoot, "change"))) {
        return {false, {kBackupInside, {arg::path(*logDir)}}};
    }
    if (!resolvedPath(backupRoot)) { // making NEW/../backup would leave NEW behind
        return {false, {kGone, {arg::path(backupRoot)}}};
    }
    const std::optional<std::uint64_t> backups = deviceOf(existing);
    const std::optional<std::uint64_t> root = deviceOf(plan.rootPath);
    for (const PlanStep& step : plan.steps) {
        if (step.kind == StepKind::MoveOut && backups && root && backups != root &&
            deviceOf(plan.pathOf(step)) == root) { // else checkPlaces() tells
            return {false, {kBackupElsewhere, {arg::path(plan.pathOf(step)), arg::path(backupRoot)}}};
        }
    }
    const std::optional<std::uint64_t> room = freeBytesAt(existing);
    if (!mayAddNamesTo(existing) || !room) {
        return {false, {kBackupUnusable, {arg::path(backupRoot)}}};
    }
    const bool shared = backups && backups == root; // the new contents take of the same room
    const std::uint64_t needed = plan.backupBytes() + kJournalRoom;
    if (*room < needed) {
        return {false, {kNoRoom, {arg::fileSize(needed), arg::path(backupRoot), arg::fileSize(*room)}}};
    }
    if (shared && *room < needed + plan.newBytes()) {
        return {
            false,
            {kNoRoomForBoth, {arg::fileSize(needed + plan.newBytes()), arg::path(backupRoot), arg::fileSize(*room)}}};
    }
    return {true, {kBackup, {arg::fileSize(plan.backupBytes()), arg::path(backupRoot)}}};
}

PreflightLine checkInterrupted(const RepairPlan& plan, const std::string& backupRoot)
{
    const bool hasOpenJournal = hasInterruptedChange(backupRoot);
    for (const std::string& path : {plan.partitionPath, plan.logDirPath}) {
        if (!hasOpenJournal || path.empty()) {
            continue;
        }
        for (const ChangeRecord& change : changesOf(path, backupRoot)) {
            if (awaitsResumeOrUndo(change)) {
                return {false, {kInterrupted, {arg::path(change.journal)}}};
            }
        }
    }

    // The journal may be in another backup folder, or lost.
    if (hasUnfinishedMark(plan.logDirPath)) {
        return {false, {kMarkedUnfinished, {arg::path(joinPath(plan.logDirPath, kMetaPropertiesFile))}}};
    }
    return {true, {kFinished}};
}

Error refusalOf(const PreflightLine& line)
{
    return refusalOf(line.text);
}

Error refusalOf(const Text& objection)
{
    return makeError(Errc::Refused, "%1", {arg::clause(objection)});
}

std::vector<PreflightLine> preflight(const RepairPlan& plan, const std::string& backupRoot)
{
    std::vector<PreflightLine> lines = {checkLock(plan.logDirPath, plan.partitionPath), checkFiles(plan),
                                        checkWritable(plan), checkBackup(plan, backupRoot), checkPlaces(plan)};
    PreflightLine interrupted = checkInterrupted(plan, backupRoot);
    if (!interrupted.ok && !isBeingChanged(backupRoot, realPath(plan.rootPath).value_or(plan.rootPath))) {
        lines.insert(lines.begin(), std::move(interrupted)); // normally there is nothing to tell
    }
    return lines;
}

} // namespace core
