#include "core/change/change_store.h"

#include <algorithm>
#include <charconv>
#include <ctime>
#include <filesystem>
#include <fmt/format.h>
#include <map>
#include <set>

#include "core/base/checksum.h"
#include "core/base/escape.h"
#include "core/change/change_group.h"
#include "core/io/directory.h"
#include "core/io/path_status.h"
#include "core/io/system.h"

namespace core {

namespace {

constexpr std::uint32_t kPrivateDir = 0700;

std::string hashOfPath(const std::string& path)
{
    return fmt::format("{:08x}", crc32c(std::as_bytes(std::span(path))));
}

std::string timeName(std::int64_t ms)
{
    const auto seconds = static_cast<std::time_t>(ms / 1000);
    std::tm utc = {};
    ::gmtime_r(&seconds, &utc);
    return fmt::format("{:04}{:02}{:02}T{:02}{:02}{:02}.{:03}Z", utc.tm_year + 1900, utc.tm_mon + 1, utc.tm_mday,
                       utc.tm_hour, utc.tm_min, utc.tm_sec, ms % 1000);
}

struct ChangeDirName {
    std::int64_t startedMs = 0;
    std::string hash; // of the changed directory's path
};

std::optional<ChangeDirName> parseChangeDirName(const std::string& name)
{
    constexpr std::size_t kHashPos = 21;
    std::tm utc = {};
    const char* const rest = ::strptime(name.c_str(), "%Y%m%dT%H%M%S.", &utc);
    if (rest == nullptr || name.size() < kHashPos) {
        return std::nullopt;
    }
    int ms = 0;
    std::from_chars(rest, name.data() + name.size(), ms);
    return ChangeDirName{::timegm(&utc) * 1000 + ms, name.substr(kHashPos, 8)};
}

/// A change that concerns `path` is named after it, its log dir or one of its partition dirs, each by the name of its
/// link or of the link's target. Returns those by hash.
std::map<std::string, std::string> pathsAround(const std::set<std::string>& names)
{
    std::map<std::string, std::string> paths;
    for (const std::string& path : names) {
        paths.insert({{hashOfPath(path), path}, {hashOfPath(parentPath(path)), parentPath(path)}});
        const auto entries = diskDirectory(path, false)->names("");
        for (const DirEntry& entry : entries ? entries.value() : std::vector<DirEntry>()) {
            paths.emplace(hashOfPath(joinPath(path, entry.name)), joinPath(path, entry.name));
        }
    }
    return paths;
}

/// The names that journals may have for a directory: its own, that of the link by which it was given or entered, and
/// those of the targets of links in it.
std::set<std::string> namesOfChanged(const std::string& path, const std::string& resolved)
{
    namespace fs = std::filesystem;
    std::set<std::string> names = {resolved};
    for (const std::string& alias : {path, shellWorkingDir()}) {
        const fs::path link = fs::path(alias + "/").lexically_normal().parent_path();
        if (realPath(link) == resolved) {
            names.insert(joinPath(realPath(parentPath(link)).value_or(""), link.filename()));
        }
    }
    for (const std::string& link : sys::linksIn(resolved)) {
        if (isOfKind(joinPath(resolved, link), PathKind::Directory)) {
            names.insert(realPath(joinPath(resolved, link)).value_or(resolved));
        }
    }
    return names;
}

/// Nothing but a journal and its backups, whatever the directory is called by now.
bool holdsOnlyAChange(const std::string& dir)
{
    const auto entries = diskDirectory(dir, false)->names("");
    return entries && !entries.value().empty() && std::ranges::all_of(entries.value(), [&](const DirEntry& entry) {
               return entry.name.ends_with(".backup") || entry.name == "progress" ||
                      joinPath(dir, entry.name).starts_with(journalPathIn(dir));
           });
}

/// The journal is written before the backups and deleted after them.
bool wasJournalWritten(const std::string& changeDir)
{
    const auto entries = diskDirectory(changeDir, false)->names("");
    return !entries || std::ranges::any_of(entries.value(), [&](const DirEntry& entry) {
        return entry.name.ends_with(".backup") || joinPath(changeDir, entry.name) == journalPathIn(changeDir);
    });
}

ChangeRecord unreadableChange(const std::string& journal, std::int64_t startedMs, const std::string& changed,
                              const std::string& wanted)
{
    ChangeRecord record{journal, {}, changed, startedMs, ChangeRecord::State::Unreadable, {}};
    if (parentPath(changed) == wanted) {
        record.dirs = {std::filesystem::path(changed).filename()};
    }
    return record;
}

std::string homeDir()
{
    if (const char* home = std::getenv("HOME"); home != nullptr && home[0] == '/') {
        return home;
    }
    return sys::homeOfUser().value_or("/");
}

} // namespace

std::string defaultBackupRoot()
{
    const char* const state = std::getenv("XDG_STATE_HOME"); // a relative one is to be ignored
    const std::string base =
        state != nullptr && state[0] == '/' ? std::string(state) : joinPath(homeDir(), ".local/state");
    return joinPath(base, "seglens");
}

bool isChangeDir(const std::string& path)
{
    return parseChangeDirName(std::filesystem::path(path).filename()).has_value() || holdsOnlyAChange(path);
}

std::string journalPathIn(const std::string& changeDir)
{
    return joinPath(changeDir, "journal.json");
}

std::string backupPathIn(const std::string& changeDir, std::size_t file)
{
    return joinPath(changeDir, fmt::format("{}.backup", file));
}

Status makeDirs(const std::string& path)
{
    if (const std::optional<PathStatus> status = statusOf(path)) {
        return status->kind == PathKind::Directory ? Status(Done{}) : Status(ioError("create", path, ENOTDIR));
    }
    const std::string parent = parentPath(path);
    if (parent != path) {
        RETURN_IF_ERROR(makeDirs(parent));
    }
    if (!sys::makeDirectory(path, kPrivateDir) && errno != EEXIST) {
        return ioError("create", path, errno);
    }
    return syncDirectory(parent);
}

Result<std::string> makeChangeDir(const std::string& backupRoot, const std::string& partitionPath, std::int64_t nowMs)
{
    const std::string first = joinPath(backupRoot, timeName(nowMs) + "-" + hashOfPath(partitionPath));
    std::string path = first;
    for (int i = 2; !sys::makeDirectory(path, kPrivateDir); ++i) {
        if (errno != EEXIST) {
            return ioError("create", path, errno);
        }
        path = fmt::format("{}-{}", first, i);
    }
    RETURN_IF_ERROR(syncDirectory(backupRoot));
    return path;
}

std::string lockPathIn(const std::string& backupRoot, const std::string& rootPath)
{
    return joinPath(backupRoot, "lock-" + hashOfPath(rootPath));
}

bool isBeingChanged(const std::string& backupRoot, const std::string& rootPath)
{
    return probeFile(lockPathIn(backupRoot, rootPath)) == LockState::Held;
}

Status requireReadableBackups(const std::string& backupRoot)
{
    const bool readable = mayAccess(joinPath(backupRoot, "."), Access::Read | Access::Search);
    if (readable || errno == ENOENT) {
        return Done{};
    }
    const Error why = ioError("list", backupRoot, errno);
    return makeError(Errc::Io, TR("cannot read the history of changes: %1"), {arg::error(why)});
}

std::vector<ChangeRecord> changesOf(const std::string& path, const std::string& backupRoot)
{
    const std::string wanted = resolvedPath(path).value_or(path);
    const Result<std::vector<DirEntry>> entries = diskDirectory(backupRoot, false)->list("");
    std::vector<ChangeRecord> changes;
    if (!entries || wanted.empty()) {
        return changes;
    }
    const std::set<std::string> names = namesOfChanged(path, wanted);
    const auto isWanted = [&](const std::string& changed) {
        return names.contains(changed) || names.contains(realPath(changed).value_or(""));
    };
    std::map<std::string, std::string> around;
    GroupStates states;
    std::map<std::size_t, std::string> groups; // by place in `changes`
    for (const DirEntry& entry : entries.value()) {
        if (entry.kind != EntryKind::Directory) {
            continue;
        }
        const std::string file = journalPathIn(joinPath(backupRoot, entry.name));
        const Result<Journal> journal = loadJournal(file);
        if (!journal) {
            const std::optional<ChangeDirName> name = parseChangeDirName(entry.name);
            if (name && around.empty()) {
                around = pathsAround(names);
            }
            if (name && around.contains(name->hash) && wasJournalWritten(parentPath(file))) {
                changes.push_back(unreadableChange(file, name->startedMs, around.at(name->hash), wanted));
            } else if (!name && holdsOnlyAChange(parentPath(file))) { // renamed, so it may concern any directory
                changes.push_back(unreadableChange(file, entry.mtimeMs, wanted, wanted));
            }
            continue;
        }
        states.add(journal.value());
        ChangeRecord record = recordOf(file, journal.value());
        const bool touches = isWanted(record.partitionPath) || isWanted(record.rootPath) ||
                             isWanted(journal.value().logDirPath) || record.rootPath.starts_with(wanted + "/") ||
                             std::ranges::any_of(record.dirs, [&](const std::string& dir) {
                                 return isWanted(joinPath(record.rootPath, dir));
                             });
        if (touches) {
            groups.emplace(changes.size(), journal.value().group);
            changes.push_back(std::move(record));
        }
    }
    for (const auto& [place, group] : groups) {
        states.apply(group, changes[place]);
    }
    // Names begin with the time, so two of one millisecond keep the order in which they were made.
    std::ranges::reverse(changes);
    std::ranges::stable_sort(changes, std::ranges::greater{}, &ChangeRecord::startedMs);
    return changes;
}

std::optional<ChangeRecord> lastChange(const std::string& path, const std::string& backupRoot)
{
    for (ChangeRecord& change : changesOf(path, backupRoot)) {
        if (change.state != ChangeRecord::State::Undone) {
            return std::move(change);
        }
    }
    return std::nullopt;
}

Result<ChangeRecord> dropChange(const std::string& journalPath)
{
    const std::string path = realPath(journalPath).value_or(journalPath);
    ASSIGN_OR_RETURN(const Journal journal, loadJournal(path));
    const std::string changeDir = parentPath(path);
    if (path != journalPathIn(changeDir)) {
        return makeError(Errc::Refused, TR("%1 is not in a backup directory"), {arg::path(journalPath)});
    }
    const Result<HeldLock> own = HeldLock::take(lockPathIn(parentPath(changeDir), journal.rootPath), true);
    RETURN_IF_ERROR(own);
    Result<ChangeRecord> change = changeAt(path);
    if (!change) {
        return change;
    }
    const ChangeRecord& record = change.value();
    if (record.state != ChangeRecord::State::Done && record.state != ChangeRecord::State::Undone) {
        return makeError(Errc::Refused, TR("the change is incomplete: its backup is needed to resume or undo it"));
    }
    // The journal goes last: without it, nobody would know what the rest is.
    for (std::size_t i = 0; i < journal.steps.size(); ++i) {
        if (const std::string backup = backupPathIn(changeDir, i); !sys::removeTree(backup)) {
            return ioError("remove", backup, errno);
        }
    }
    if (!sys::removeTree(changeDir)) {
        return ioError("remove", changeDir, errno);
    }
    return change;
}

} // namespace core
