#include "core/io/log_dir_lock.h"

#include <array>
#include <csignal>
#include <fcntl.h>
#include <filesystem>
#include <sys/stat.h>
#include <unistd.h>

#include "core/base/escape.h"
#include "core/base/kafka_names.h"
#include "core/io/path.h"
#include "core/io/path_status.h"
#include "core/io/stat_times.h"
#include "core/io/system.h"

namespace core {

namespace {

// The sticky bit means nothing on a regular file. As a mark it needs no space, and survives in an archive.
constexpr std::uint32_t kMarkOfOwnLockFile = S_ISVTX;
constexpr std::uint32_t kLockableByAll = 0666;

/// A lock file that comes and goes is no change to the log dir, so the directory keeps its time.
class KeptDirectoryTime {
public:
    explicit KeptDirectoryTime(const OpenFile& dir)
        : dir_(dir.fd())
        , before_(statusOfOpen(dir_))
    {
    }
    KeptDirectoryTime(const KeptDirectoryTime&) = delete;
    KeptDirectoryTime& operator=(const KeptDirectoryTime&) = delete;
    ~KeptDirectoryTime()
    {
        if (before_) {
            const std::array<timespec, 2> times{{{0, UTIME_OMIT}, {before_->mtimeSeconds, before_->mtimeNanoseconds}}};
            ::futimens(dir_, times.data()); // only the owner may
        }
    }

private:
    int dir_;
    std::optional<PathStatus> before_;
};

bool lockAgainstBrokers(const OpenFile& file)
{
    struct flock range = {};
    range.l_type = F_WRLCK;
    range.l_whence = SEEK_SET;
    range.l_len = kBytesLockedByChange;
    return ::fcntl(file.fd(), F_OFD_SETLK, &range) == 0;
}

/// A .lock that the broker cannot write takes its log dir offline, so one that cannot be given away is open to all.
bool giveLockFileToBroker(const OpenFile& file, const FileAttributes& wanted)
{
    const bool hasOwner = ::fchown(file.fd(), wanted.uid, wanted.gid) == 0;
    const std::uint32_t mode = hasOwner ? wanted.mode : kLockableByAll;
    return ::fchmod(file.fd(), static_cast<mode_t>(mode | kMarkOfOwnLockFile)) == 0;
}

/// Does nothing if the file exists or cannot be created.
void createLockFile(const OpenFile& dir, const FileAttributes& wanted)
{
    const KeptDirectoryTime kept(dir);
#ifdef __linux__
    // The file gets its name last, so that neither a broker nor a kill can catch it with the wrong owner.
    const OpenFile unnamed(::openat(dir.fd(), ".", O_TMPFILE | O_RDWR | O_CLOEXEC, kLockableByAll));
    const std::string link = pathOfOpenFile(unnamed);
    if (unnamed && giveLockFileToBroker(unnamed, wanted) &&
        ::linkat(AT_FDCWD, link.c_str(), dir.fd(), kLockFile, AT_SYMLINK_FOLLOW) == 0) {
        return;
    }
#endif
    // Not every file system has unnamed files.
    const OpenFile named(
        ::openat(dir.fd(), kLockFile, O_CREAT | O_EXCL | O_RDWR | O_CLOEXEC, kLockableByAll | kMarkOfOwnLockFile));
    if (named) {
        giveLockFileToBroker(named, wanted);
    }
}

bool namesOpenFile(int dir, const char* name, const OpenFile& file)
{
    struct stat named = {};
    struct stat opened = {};
    return file && ::fstatat(dir, name, &named, 0) == 0 && ::fstat(file.fd(), &opened) == 0 &&
           hasInodeOf(named, stampFrom(opened));
}

/// The kernel denies a read lease while the file is open for writing, and a write lease while it is open elsewhere at
/// all. A granted lease ends when `file` is closed.
bool isLeaseDenied([[maybe_unused]] const OpenFile& file, [[maybe_unused]] int type)
{
#ifdef __linux__
    // Whoever opens a leased file sends its holder a signal. SIGIO would end this process, and SIGURG is ignored.
    return ::fcntl(file.fd(), F_SETSIG, SIGURG) == 0 && ::fcntl(file.fd(), F_SETLEASE, type) != 0 && errno == EAGAIN;
#else
    return false;
#endif
}

/// NFSv4 denies every lease for which its server has given no delegation, and a layer above it or a sandbox may do
/// the same. That shows on a new file without a name, which nobody else can have open.
bool deniesLeasesWithoutReason([[maybe_unused]] const OpenFile& file)
{
#ifdef __linux__
    const std::string link = pathOfOpenFile(file);
    if (withoutAtomicRename(fileSystemAt(link).value_or(0)) != nullptr) { // network file systems are among these
        return true;
    }

    std::error_code failed;
    const std::string dir = std::filesystem::read_symlink(link, failed).parent_path();
    OpenFile unnamed(::open(dir.c_str(), O_TMPFILE | O_RDWR | O_CLOEXEC, S_IRUSR | S_IWUSR));
    if (!unnamed) {
        return false; // as on a full disk: in doubt, the denial counts
    }
    const OpenFile unused = sys::open(pathOfOpenFile(unnamed), sys::Open::Read);
    unnamed = OpenFile();
    return unused && isLeaseDenied(unused, F_RDLCK);
#else
    return false;
#endif
}

bool showsOtherUser(const OpenFile& file, int leaseType)
{
    return isLeaseDenied(file, leaseType) && !deniesLeasesWithoutReason(file);
}

/// A broker opens the file first, and locks it a moment later. If it got the lock of a deleted file, it would run
/// without anybody being able to tell.
void outlastOtherUsersOf(const OpenFile& deleted)
{
    constexpr int kPauseMs = 10;
    constexpr int kLongestWaitMs = 1000;
    for (int waited = 0; waited < kLongestWaitMs && showsOtherUser(deleted, F_WRLCK); waited += kPauseMs) {
        sys::pause(kPauseMs);
    }
}

} // namespace

bool isLockFileOfChange(std::uint32_t mode)
{
    return (mode & kMarkOfOwnLockFile) != 0;
}

Result<LogDirLock> LogDirLock::take(const std::string& logDir, const FileAttributes& ofNewFile)
{
    const std::string path = joinPath(logDir, kLockFile);
    LogDirLock lock;
    lock.dir_ = sys::open(logDir, sys::Open::Directory);
    if (!lock.dir_) {
        return ioError("open", logDir, errno);
    }

    // A broker that is stopping can delete the file just before it is locked here.
    while (!lock.protects(logDir)) {
        if (!linkStatusOf(path)) {
            makeStep("lock", path, [&] {
                createLockFile(lock.dir_, ofNewFile);
                return 0;
            });
        }
        OpenFile file(::open(path.c_str(), O_RDWR | O_CLOEXEC | O_NONBLOCK | O_NOCTTY));
        if (!file) {
            return errno == ENOENT ? Result<LogDirLock>(LogDirLock()) : ioError("open", path, errno);
        }
        if (!lockAgainstBrokers(file)) {
            if (errno == EAGAIN || errno == EACCES) {
                return makeError(Errc::Refused, TR("another process has locked %1"), {arg::path(path)});
            }
            return ioError("lock", path, errno);
        }
        lock.file_ = std::move(file);
    }
    return lock;
}

void LogDirLock::removeLeftover(const std::string& logDir)
{
    const Result<FileAttributes> file = readAttributes(joinPath(logDir, kLockFile));
    if (file && isLockFileOfChange(file.value().mode)) {
        [[maybe_unused]] const Result<LogDirLock> removedOnRelease = take(logDir, file.value());
    }
}

LogDirLock::~LogDirLock()
{
    const std::optional<PathStatus> status = file_ ? statusOfOpen(file_.fd()) : std::nullopt;
    if (!status || !isLockFileOfChange(status->mode) || !namesOpenFile(dir_.fd(), kLockFile, file_)) {
        return;
    }
    {
        const KeptDirectoryTime kept(dir_);
        ::unlinkat(dir_.fd(), kLockFile, 0);
    }
    outlastOtherUsersOf(file_);
}

bool LogDirLock::protects(const std::string& logDir) const
{
    return namesOpenFile(AT_FDCWD, joinPath(logDir, kLockFile).c_str(), file_);
}

std::string pathOfOpenFile(const OpenFile& file)
{
    return "/proc/self/fd/" + std::to_string(file.fd());
}

bool isOpenForWriting(const std::string& file)
{
    const OpenFile opened = isOfKind(file, PathKind::File) ? sys::open(file, sys::Open::Read) : OpenFile();
    return opened && showsOtherUser(opened, F_RDLCK);
}

} // namespace core
