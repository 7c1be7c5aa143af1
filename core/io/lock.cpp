#include "core/io/lock.h"

#include <fcntl.h>
#include <filesystem>
#include <sys/stat.h>
#include <unistd.h>
#include <utility>

#include "core/base/escape.h"
#include "core/base/kafka_names.h"
#include "core/io/lock_holders.h"
#include "core/io/log_dir_lock.h"
#include "core/io/path.h"
#include "core/io/read_failures.h"
#include "core/io/syscalls.h"

namespace core {

// The open file description kind of lock throughout: it conflicts with the classic kind that Java takes, but does not
// vanish when any other descriptor of the file is closed, and it shows locks of this process too.
namespace {

struct flock wholeFile()
{
    struct flock lock = {};
    lock.l_type = F_WRLCK;
    lock.l_whence = SEEK_SET;
    return lock;
}

bool hasLinkTo(const std::string& logDir, const std::string& target)
{
    namespace fs = std::filesystem;
    std::error_code failed;
    for (fs::directory_iterator entry(logDir, failed); entry != fs::directory_iterator(); entry.increment(failed)) {
        if (entry->is_symlink(failed) && isAtOrBelow(realPath(entry->path()).value_or(""), target)) {
            return true;
        }
    }
    return false;
}

} // namespace

std::optional<std::string> lockedLogDirLinkingTo(const std::string& dir)
{
    const std::optional<std::string> target = realPath(dir);
    for (const LockHolder& holder : lockHolders()) {
        if (target && hasLinkTo(holder.logDir, *target)) {
            return holder.logDir;
        }
    }
    return std::nullopt;
}

LockState probeLock(const std::string& logDir)
{
    const LockState state = probeFile(joinPath(logDir, kLockFile));
    return state == LockState::Absent && processWithDeletedLock(logDir) ? LockState::Held : state;
}

LockState probeFile(const std::string& path)
{
    struct stat status = {};
    if (::stat(path.c_str(), &status) != 0) {
        return errno == ENOENT ? LockState::Absent : LockState::Unknown;
    }
    if (!S_ISREG(status.st_mode)) {
        return LockState::Unknown;
    }
    const OpenFile file(::open(path.c_str(), O_RDONLY | O_CLOEXEC | O_NONBLOCK));
    if (!file) {
        return errno == ENOENT ? LockState::Absent : LockState::Unknown;
    }
    struct flock lock = wholeFile();
    if (::fcntl(file.fd(), F_OFD_GETLK, &lock) != 0) {
        return LockState::Unknown;
    }
    const bool isHeldByChange = lock.l_len == kBytesLockedByChange; // so no broker is running
    return lock.l_type == F_UNLCK || isHeldByChange ? LockState::Free : LockState::Held;
}

Result<HeldLock> HeldLock::take(const std::string& file, bool create)
{
    for (;;) {
        HeldLock held;
        held.file_ =
            OpenFile(::open(file.c_str(), O_RDWR | O_CLOEXEC | O_NONBLOCK | O_NOCTTY | (create ? O_CREAT : 0), 0644));
        struct stat opened = {};
        if (!held.file_ || ::fstat(held.file_.fd(), &opened) != 0) {
            return ioError("open", file, errno);
        }
        if (!S_ISREG(opened.st_mode)) {
            return notRegularFile("lock", file);
        }
        struct flock lock = wholeFile();
        if (::fcntl(held.file_.fd(), F_OFD_SETLK, &lock) != 0) {
            if (errno == EAGAIN || errno == EACCES) {
                return makeError(Errc::Refused, TR("another process has locked %1"), {arg::path(file)});
            }
            return ioError("lock", file, errno);
        }
        // A broker that stops deletes its lock file: a lock on a file that is no longer there protects nothing.
        struct stat there = {};
        if (::stat(file.c_str(), &there) == 0 && there.st_dev == opened.st_dev && there.st_ino == opened.st_ino) {
            return held;
        }
        if (!create) {
            return ioError("lock", file, ENOENT);
        }
    }
}

} // namespace core
