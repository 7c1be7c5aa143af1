#include "core/io/system.h"

#include <algorithm>
#include <array>
#include <ctime>
#include <dirent.h>
#include <fcntl.h>
#include <filesystem>
#include <memory>
#include <mutex>
#include <pwd.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <unistd.h>

#include "core/io/path.h"
#include "core/io/path_status.h"
#include "core/io/read_counter.h"

namespace core::sys {

namespace {

template <class Call>
std::int64_t uninterrupted(Call call)
{
    ssize_t result = call();
    while (result < 0 && errno == EINTR) {
        result = call();
    }
    return result;
}

/// Gives a std::filesystem call the result and the errno of a system call.
int resultOf(const std::error_code& failed)
{
    errno = failed.value();
    return failed ? -1 : 0;
}

std::array<timespec, 2> onlyModified(std::int64_t seconds, std::int64_t nanoseconds)
{
    return {{{0, UTIME_OMIT}, {seconds, static_cast<long>(nanoseconds)}}};
}

int flagsOf(Open how)
{
    switch (how) {
    case Open::Read:
        return O_RDONLY;
    case Open::ReadNoLink:
        return O_RDONLY | O_NOFOLLOW;
    case Open::WriteNoLink:
        return O_WRONLY | O_NOFOLLOW;
    case Open::Directory:
        break;
    }
    return O_RDONLY | O_DIRECTORY;
}

int flagsOf(Create how)
{
    switch (how) {
    case Create::New:
        return O_EXCL;
    case Create::Append:
        return O_APPEND | O_NOFOLLOW;
    case Create::Truncate:
        break;
    }
    return O_TRUNC;
}

struct StreamCloser {
    void operator()(DIR* stream) const { ::closedir(stream); }
};

template <class Wanted>
std::optional<std::vector<std::string>> namesWhere(const std::string& dir, Wanted wanted)
{
    const std::unique_ptr<DIR, StreamCloser> stream(::opendir(dir.c_str()));
    if (stream == nullptr) {
        return std::nullopt;
    }
    std::vector<std::string> names;
    // readdir() returns null both at the end and after an error, and only errno tells which.
    for (errno = 0; const dirent* entry = ::readdir(stream.get()); errno = 0) {
        if (const std::string_view name = entry->d_name; name != "." && name != ".." && wanted(*entry)) {
            names.emplace_back(name);
        }
    }
    return errno == 0 ? std::optional(std::move(names)) : std::nullopt;
}

} // namespace

bool repairsInPlace()
{
#ifdef __linux__
    return true;
#else
    return false;
#endif
}

std::uint32_t userId()
{
    return ::geteuid();
}

std::uint32_t groupId()
{
    return ::getegid();
}

bool isInGroup(std::uint32_t gid)
{
    std::array<gid_t, 1024> groups = {};
    const int count = ::getgroups(static_cast<int>(groups.size()), groups.data());
    return gid == groupId() || std::count(groups.begin(), groups.begin() + std::max(count, 0), gid) > 0;
}

// getpwuid() returns a buffer that all threads share.
static std::mutex accountsMutex;

std::optional<std::string> homeOfUser()
{
    const std::scoped_lock lock(accountsMutex);
    const passwd* const user = ::getpwuid(::geteuid());
    return user != nullptr && user->pw_dir != nullptr ? std::optional<std::string>(user->pw_dir) : std::nullopt;
}

std::optional<std::uint32_t> primaryGroupOf(std::uint32_t uid)
{
    const std::scoped_lock lock(accountsMutex);
    const passwd* const user = ::getpwuid(uid);
    return user != nullptr ? std::optional<std::uint32_t>(user->pw_gid) : std::nullopt;
}

void pause(int ms)
{
    const timespec time = {ms / 1000, ms % 1000 * 1'000'000L};
    ::nanosleep(&time, nullptr);
}

OpenFile open(const std::string& path, Open how)
{
    const int flags = flagsOf(how);
    OpenFile file(::open(path.c_str(), flags | O_CLOEXEC | O_NONBLOCK | O_NOCTTY));
    ReadCounter::noteOpened(file.fd(), path);
    return file;
}

OpenFile create(const std::string& path, Create how, std::uint32_t mode)
{
    const int flags = flagsOf(how);
    return OpenFile(
        makeStep("create", path, [&] { return ::open(path.c_str(), flags | O_WRONLY | O_CREAT | O_CLOEXEC, mode); }));
}

bool lock(int fd)
{
    return ::flock(fd, LOCK_EX | LOCK_NB) == 0;
}

std::int64_t read(int fd, std::span<std::byte> into)
{
    return uninterrupted([&] { return ::read(fd, into.data(), into.size()); });
}

std::int64_t readAt(int fd, std::span<std::byte> into, std::uint64_t pos)
{
    const std::int64_t got =
        uninterrupted([&] { return ::pread(fd, into.data(), into.size(), static_cast<off_t>(pos)); });
    ReadCounter::noteRead(fd, got);
    return got;
}

std::int64_t write(int fd, Bytes bytes, const std::string& path)
{
    ReadCounter::aboutToPassToSystem(bytes);
    return makeStep("write", path, [&] { return ::write(fd, bytes.data(), bytes.size()); });
}

std::int64_t writeAt(int fd, Bytes bytes, std::uint64_t pos, const std::string& path)
{
    ReadCounter::aboutToPassToSystem(bytes);
    return makeStep("write", path, [&] { return ::pwrite(fd, bytes.data(), bytes.size(), static_cast<off_t>(pos)); });
}

bool seek(int fd, std::uint64_t pos)
{
    return ::lseek(fd, static_cast<off_t>(pos), SEEK_SET) >= 0;
}

bool resize(int fd, std::uint64_t size, const std::string& path)
{
    return makeStep("truncate", path, [&] { return ::ftruncate(fd, static_cast<off_t>(size)); }) == 0;
}

bool sync(int fd, Sync what, const std::string& path)
{
    const auto call = [&] {
#ifdef __linux__
        if (what == Sync::Data) {
            return ::fdatasync(fd);
        }
#endif
        return ::fsync(fd);
    };
    return makeStep(what == Sync::Directory ? "fsync-dir" : "fsync", path, call) == 0;
}

bool setMode(const std::string& path, std::uint32_t mode)
{
    return makeStep("chmod", path, [&] { return ::chmod(path.c_str(), static_cast<mode_t>(mode)); }) == 0;
}

bool setModified(const std::string& path, std::int64_t seconds, std::int64_t nanoseconds)
{
    const std::array<timespec, 2> times = onlyModified(seconds, nanoseconds);
    return makeStep("utimens", path, [&] { return ::utimensat(AT_FDCWD, path.c_str(), times.data(), 0); }) == 0;
}

bool setModified(int fd, std::int64_t seconds, std::int64_t nanoseconds, const std::string& path)
{
    const std::array<timespec, 2> times = onlyModified(seconds, nanoseconds);
    return makeStep("utimens", path, [&] { return ::futimens(fd, times.data()); }) == 0;
}

std::optional<std::vector<std::string>> namesIn(const std::string& dir)
{
    return namesWhere(dir, [](const dirent&) { return true; });
}

std::vector<std::string> linksIn(const std::string& dir)
{
    const auto isLink = [&dir](const dirent& entry) {
        return entry.d_type == DT_LNK ||
               (entry.d_type == DT_UNKNOWN && isOfKind(joinPath(dir, entry.d_name), PathKind::Link));
    };
    return namesWhere(dir, isLink).value_or(std::vector<std::string>());
}

bool makeDirectory(const std::string& path, std::uint32_t mode)
{
    return makeStep("mkdir", path, [&] { return ::mkdir(path.c_str(), static_cast<mode_t>(mode)); }) == 0;
}

bool makeDirectories(const std::string& path)
{
    const auto call = [&] {
        std::error_code failed;
        std::filesystem::create_directories(path, failed);
        return resultOf(failed);
    };
    return makeStep("mkdir", path, call) == 0;
}

bool rename(const std::string& from, const std::string& to)
{
    return makeStep("rename", to, [&] { return ::rename(from.c_str(), to.c_str()); }) == 0;
}

bool unlink(const std::string& path)
{
    return makeStep("unlink", path, [&] { return ::unlink(path.c_str()); }) == 0;
}

bool removeDirectory(const std::string& path)
{
    return makeStep("rmdir", path, [&] { return ::rmdir(path.c_str()); }) == 0;
}

bool removeTree(const std::string& path)
{
    const auto call = [&] {
        std::error_code failed;
        std::filesystem::remove_all(path, failed);
        return resultOf(failed);
    };
    return makeStep("rmdir", path, call) == 0;
}

} // namespace core::sys
