#include "core/io/copy_tree.h"

#include <algorithm>
#include <array>
#include <cerrno>
#include <fcntl.h>
#include <filesystem>
#include <sys/stat.h>
#include <tuple>
#include <unistd.h>

#include "core/base/escape.h"
#include "core/base/kafka_names.h"
#include "core/io/atomic_file.h"
#include "core/io/copy_data.h"
#include "core/io/directory.h"
#include "core/io/disk_file.h"
#include "core/io/path.h"
#include "core/io/read_failures.h"
#include "core/io/stat_times.h"
#include "core/io/system.h"

namespace core {

namespace {

constexpr int kMostDepth = 8; // a log dir has two levels; links may make circles

class TreeCopy {
public:
    TreeCopy(const std::string& root, const std::set<std::string>& replaced, const RunContext& context)
        : context_(context)
    {
        for (const std::string& file : replaced) {
            replaced_.insert(joinPath(root, file));
        }
    }

    Status measure(const std::string& dir, int depth)
    {
        return forEach(dir, depth, [&](const DirEntry& entry) -> Status {
            if (entry.kind == EntryKind::Directory) {
                return measure(joinPath(dir, entry.name), depth + 1);
            }
            total_ += entry.kind == EntryKind::File ? entry.allocated : 0;
            return Done{};
        });
    }

    Status copyDir(const std::string& from, const std::string& to, int depth)
    {
        struct stat status = {};
        if (::stat(from.c_str(), &status) != 0) {
            return ioError("read", from, errno);
        }
        if (!sys::makeDirectory(to, 0700) && errno != EEXIST) {
            return ioError("create", to, errno);
        }
        const Status copied = forEach(from, depth, [&](const DirEntry& entry) -> Status {
            const std::string source = joinPath(from, entry.name);
            const std::string target = joinPath(to, entry.name);
            if (entry.kind == EntryKind::Directory) {
                return copyDir(source, target, depth + 1);
            }
            return entry.kind == EntryKind::File ? copyFile(source, target) : Status(Done{});
        });
        if (!copied) {
            return copied;
        }
        RETURN_IF_ERROR(keepAttributes(from, to, status));
        return syncDirectory(to);
    }

private:
    template <class Visit>
    Status forEach(const std::string& dir, int depth, Visit visit)
    {
        if (depth > kMostDepth) {
            return makeError(Errc::Io, TR("%1 is nested too deeply to copy"), {arg::path(dir)});
        }
        ASSIGN_OR_RETURN(const std::vector<DirEntry> entries, diskDirectory(dir, false)->list(""));
        for (const DirEntry& entry : entries) {
            if (context_.stopRequested()) {
                return makeError(Errc::Cancelled, TR("the copy was cancelled"));
            }
            RETURN_IF_ERROR(visit(entry));
        }
        return Done{};
    }

    Status copyFile(const std::string& from, const std::string& to)
    {
        const bool isRead = !replaced_.contains(from);
        const OpenFile source(isRead ? openForReading(from.c_str()) : -1);
        struct stat status = {};
        if (isRead ? !source || ::fstat(source.fd(), &status) != 0 : ::stat(from.c_str(), &status) != 0) {
            return ioError("read", from, errno);
        }
        const OpenFile target = sys::create(to, sys::Create::New, 0600);
        if (!target) {
            return ioError("create", to, errno);
        }
        if (!isRead) {
            return keepAttributes(from, to, status);
        }
        const CopyEnds ends{source.fd(), target.fd(), from, to};
        const CopyRange range{0, 0, static_cast<std::uint64_t>(status.st_size)};
        if (Status copied = copyData(ends, range, context_, [this](std::uint64_t bytes) { report(bytes); }); !copied) {
            return copied;
        }
        if (!sys::sync(target.fd(), sys::Sync::File, to)) {
            return ioError("write", to, errno);
        }
        return keepAttributes(from, to, status);
    }

    static Status keepAttributes(const std::string& from, const std::string& path, const struct stat& status)
    {
        const bool root = ::geteuid() == 0;
        if (root && makeStep("chown", path, [&] { return ::chown(path.c_str(), status.st_uid, status.st_gid); }) != 0) {
            return ioError("set the owner of", path, errno);
        }
        if (const std::optional<ExtendedAttributes> extended = readExtendedAttributes(from)) {
            const OpenFile file(::open(path.c_str(), O_RDONLY | O_CLOEXEC));
            std::ignore = applyExtendedAttributes(file.fd(), *extended, path); // the target may not support them
        }
        // The repair is made in the copy, also when the source is read-only.
        const mode_t own = root ? 0 : S_ISDIR(status.st_mode) ? S_IRWXU : S_IRUSR | S_IWUSR;
        if (!sys::setMode(path, (status.st_mode & 07777U) | own)) {
            return ioError("set the permissions of", path, errno);
        }
        const std::array<timespec, 2> times = {timesOf(status).accessed, timesOf(status).modified};
        if (makeStep("utimens", path, [&] { return ::utimensat(AT_FDCWD, path.c_str(), times.data(), 0); }) != 0) {
            return ioError("set the modification time of", path, errno);
        }
        return Done{};
    }

    void report(std::uint64_t bytes)
    {
        done_ += bytes;
        context_.report(std::min(done_, total_), total_);
    }

    const RunContext& context_;
    std::set<std::string> replaced_;
    std::uint64_t total_ = 0;
    std::uint64_t done_ = 0;
};

/// One of the files that a broker keeps in a log dir may also have been saved among a user's own, as in /tmp.
bool isLogDirOnDisk(const std::string& dir)
{
    const auto has = [&dir](const char* name) { return ::access(joinPath(dir, name).c_str(), F_OK) == 0; };
    const auto own =
        std::ranges::count_if(std::array{kMetaPropertiesFile, kBootstrapFile, kCleanShutdownFile, kRecoveryPointFile,
                                         kHighWatermarkFile, kLogStartFile, kCleanerPointFile},
                              has);
    if (own != 1 || has(kLockFile)) {
        return own > 0;
    }
    const Result<std::vector<DirEntry>> entries = diskDirectory(dir, false)->names("");
    return !entries || std::ranges::count(entries.value(), EntryKind::File, &DirEntry::kind) == 1;
}

} // namespace

Status mayCopyTree(const std::string& from, const std::string& to)
{
    const std::optional<std::string> source = realPath(from);
    if (!source) {
        return ioError("read", from, errno);
    }
    const std::string parent = parentPath(resolvedPath(to).value_or(to));
    if (isAtOrBelow(parent, *source)) {
        return makeError(Errc::Refused, TR("%1 is inside the directory being copied"), {arg::path(to)});
    }
    RETURN_IF_ERROR(mayWriteDirectory(to));
    return realPath(parent) ? Status(Done{}) : ioError("create", to, errno);
}

Status copyTree(const std::string& from, const std::string& to, const RunContext& context,
                const std::set<std::string>& replaced)
{
    RETURN_IF_ERROR(mayCopyTree(from, to));
    TreeCopy copy(from, replaced, context);
    RETURN_IF_ERROR(copy.measure(from, 0));
    Status copied = copy.copyDir(from, to, 0);
    setMark(to, kCopyOfMark, realPath(from).value_or(from));
    if (!copied && copied.error().code == Errc::Io) {
        return makeError(Errc::Io, TR("%1; the copy is incomplete"), {arg::error(copied.error())},
                         copied.error().filePos);
    }
    return copied;
}

Status mayWriteDirectory(const std::string& dir)
{
    struct stat status = {};
    if (::stat(dir.c_str(), &status) == 0) {
        const Result<std::vector<DirEntry>> entries = diskDirectory(dir, false)->list("");
        if (!S_ISDIR(status.st_mode) || !entries || !entries.value().empty()) {
            return makeError(Errc::Refused, TR("%1 already exists and is not an empty directory"), {arg::path(dir)});
        }
    }
    return requireOutsideLogDir(dir);
}

std::optional<std::string> logDirAround(const std::string& path)
{
    // The spelling shows a partition that is a link out of its log dir, unless ".." leaves it again.
    std::error_code failed;
    const std::string spelled = std::filesystem::absolute(path, failed).string() + "/";
    const bool leaves = spelled.find("/../") != std::string::npos;
    const std::string plain = std::filesystem::path(spelled).lexically_normal().parent_path();
    for (std::string dir : {resolvedPath(path).value_or("/"), leaves ? "/" : plain}) {
        while (dir != parentPath(dir)) {
            dir = parentPath(dir);
            if (isLogDirOnDisk(dir)) {
                return dir;
            }
        }
    }
    return std::nullopt;
}

Status requireOutsideLogDir(const std::string& path)
{
    if (const std::optional<std::string> logDir = logDirAround(path)) {
        return makeError(Errc::Refused,
                         TR("%1 is inside the log directory %2. Files placed there can be deleted, or can prevent "
                            "the broker from starting. Choose a location outside the log directory"),
                         {arg::path(path), arg::path(*logDir)});
    }
    return resolvedPath(path) ? Status(Done{}) : ioError("create", path, ENOENT);
}

} // namespace core
