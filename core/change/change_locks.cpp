#include "core/change/change_locks.h"

#include <algorithm>

#include "core/base/escape.h"
#include "core/change/change_describe.h"
#include "core/change/change_store.h"
#include "core/change/preflight.h"
#include "core/io/new_owner.h"
#include "core/io/system.h"

namespace core {

namespace {

Error anotherProcessModifies(const std::string& path)
{
    return makeError(Errc::Refused, TR("another Seglens process is modifying %1"), {arg::path(path)});
}

/// The owner is that of any new file there. Whoever may write to the log dir may be the broker, and so gets access.
Result<FileAttributes> attributesOfLockFile(const std::string& logDir)
{
    const Result<FileAttributes> dir = readAttributes(logDir);
    ASSIGN_OR_RETURN(const NewAttributes rootFile, dir ? attributesOfNew(PlanStep(), logDir) : dir.error());

    constexpr std::uint32_t kAllReadAndWrite = 0666;
    FileAttributes wanted = rootFile.attributes;
    wanted.mode = hasAccessControlList(dir.value()) ? kAllReadAndWrite : dir.value().mode & kAllReadAndWrite;
    return withPossibleOwner(wanted).value_or(wanted);
}

} // namespace

Status ChangeLocks::add(const std::string& backupRoot, const std::string& rootPath, const std::string& partitionPath,
                        const std::string& logDirPath)
{
    if (!roots_.contains(rootPath)) {
        Result<HeldLock> besideBackups = HeldLock::take(lockPathIn(backupRoot, rootPath), /*create=*/true);
        if (!besideBackups) {
            const Error& error = besideBackups.error();
            return error.code == Errc::Refused ? anotherProcessModifies(partitionPath) : error;
        }
        OpenFile directory = sys::open(rootPath, sys::Open::Directory);
        if (!directory) {
            return ioError("open", rootPath, errno);
        }
        if (!sys::lock(directory.fd()) && errno == EWOULDBLOCK) { // some file systems have no such lock
            return anotherProcessModifies(partitionPath);
        }
        roots_.emplace(rootPath, RootLocks{std::move(besideBackups).value(), std::move(directory)});
    }

    if (const PreflightLine line = checkLock(logDirPath, partitionPath); !line.ok) {
        return refusalOf(line);
    }
    return keepBrokersOut(logDirPath);
}

Status ChangeLocks::keepBrokersOut(const std::string& logDir)
{
    // A lone partition has no log dir, and `place` moves a whole one away for a moment.
    const auto protectsIt = [&logDir](const LogDirLock& lock) { return lock.protects(logDir); };
    if (!isOfKind(logDir, PathKind::Directory) || std::ranges::any_of(logDirs_, protectsIt)) {
        return Done{};
    }

    ASSIGN_OR_RETURN(const FileAttributes attributes, attributesOfLockFile(logDir));
    Result<LogDirLock> taken = LogDirLock::take(logDir, attributes);
    if (!taken && taken.error().code == Errc::Refused) {
        const PreflightLine broker = checkLock(logDir, logDir);
        return broker.ok ? anotherProcessModifies(logDir) : refusalOf(broker);
    }
    RETURN_IF_ERROR(taken);
    if (protectsIt(taken.value())) {
        logDirs_.push_back(std::move(taken).value());
    }
    return Done{};
}

} // namespace core
