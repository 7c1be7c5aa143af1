#include "core/io/path_status.h"

#include <algorithm>
#include <fcntl.h>
#include <filesystem>
#include <sys/stat.h>
#include <sys/statvfs.h>
#include <unistd.h>
#ifdef __linux__
#include <sys/statfs.h>
#endif

#include "core/base/hash.h"
#include "core/io/directory.h"
#include "core/io/stat_times.h"

namespace core {

namespace {

struct OddSystem {
    std::uint32_t magic;
    const char* name;
};
constexpr OddSystem kOddSystems[] = {
    {0x4d44, "vfat"},    {0x2011bab0, "exfat"},    {0x5346544e, "ntfs"},   {0x7366746e, "ntfs3"},
    {0x01021997, "9p"},  {0x517b, "smb"},          {0xff534d42, "cifs"},   {0xfe534d42, "smb"},
    {0x9660, "iso9660"}, {0x73717368, "squashfs"}, {0x65735546, "fuse"},   {0x6969, "nfs"},
    {0x5346414f, "afs"}, {0x73757245, "coda"},     {0x564c, "ncp"},        {0x4244, "hfs"},
    {0x482b, "hfsplus"}, {0x786f4256, "vboxsf"},   {0xbacbacbc, "vmhgfs"}, {0x15013346, "udf"},
};

/// An overlay that is read-only has the figures of an image below it.
constexpr OddSystem kImageSystems[] = {
    {0x73717368, "squashfs"}, {0xe0f5e1e2, "erofs"}, {0x9660, "iso9660"},     {0x15013346, "udf"},
    {0x28cd3d45, "cramfs"},   {0x7275, "romfs"},     {0x794c7630, "overlay"},
};

/// Memory without a limit, FUSE and the network can take files although they have no blocks.
bool statesNoSize(const std::string& path, const struct statvfs& status)
{
    constexpr std::uint32_t kRamfs = 0x858458f6;
    constexpr std::uint32_t kTmpfs = 0x01021994;
    if (status.f_blocks > 0) {
        return false;
    }
    const std::uint32_t magic = fileSystemAt(path).value_or(0);
    return magic == kRamfs || magic == kTmpfs || withoutAtomicRename(magic) != nullptr;
}

/// For a read-only mount. FUSE and the network hide what they serve, but a full disk usually has inodes left.
bool isMountedImage(const std::string& path, const struct statvfs& status)
{
    const std::uint32_t magic = fileSystemAt(path).value_or(0);
    const bool servesImage = withoutAtomicRename(magic) != nullptr && status.f_bfree == 0 && status.f_ffree == 0;
    return servesImage || std::ranges::count(kImageSystems, magic, &OddSystem::magic) > 0;
}

PathStatus statusFrom(const struct stat& status)
{
    const auto ms = [](const timespec& time) { return std::int64_t{time.tv_sec} * 1000 + time.tv_nsec / 1'000'000; };
    const StatTimes times = timesOf(status);
    return {.uid = status.st_uid,
            .mode = status.st_mode & 07777U,
            .gid = status.st_gid,
            .device = static_cast<std::uint64_t>(status.st_dev),
            .inode = status.st_ino,
            .modifiedMs = ms(times.modified),
            .changedMs = ms(times.changed),
            .kind = S_ISREG(status.st_mode)    ? PathKind::File
                    : S_ISDIR(status.st_mode)  ? PathKind::Directory
                    : S_ISLNK(status.st_mode)  ? PathKind::Link
                    : S_ISFIFO(status.st_mode) ? PathKind::Pipe
                                               : PathKind::Other,
            .size = static_cast<std::uint64_t>(status.st_size),
            .allocated = static_cast<std::uint64_t>(status.st_blocks) * 512,
            .links = status.st_nlink,
            .mtimeSeconds = times.modified.tv_sec,
            .mtimeNanoseconds = times.modified.tv_nsec};
}

} // namespace

std::optional<PathStatus> statusOf(const std::string& path)
{
    struct stat status = {};
    return ::stat(path.c_str(), &status) == 0 ? std::optional(statusFrom(status)) : std::nullopt;
}

std::optional<PathStatus> linkStatusOf(const std::string& path)
{
    struct stat status = {};
    return ::lstat(path.c_str(), &status) == 0 ? std::optional(statusFrom(status)) : std::nullopt;
}

std::optional<PathStatus> statusOfOpen(int fd)
{
    struct stat status = {};
    return ::fstat(fd, &status) == 0 ? std::optional(statusFrom(status)) : std::nullopt;
}

bool isOfKind(const std::string& path, PathKind kind)
{
    const std::optional<PathStatus> status = kind == PathKind::Link ? linkStatusOf(path) : statusOf(path);
    return status && status->kind == kind;
}

bool isSameFile(const std::string& one, const std::string& other)
{
    const std::optional<PathStatus> a = statusOf(one);
    const std::optional<PathStatus> b = statusOf(other);
    return a && b && a->device == b->device && a->inode == b->inode;
}

bool liesBelow(const std::string& path, const std::string& dir)
{
    namespace fs = std::filesystem;
    std::error_code failed;
    const fs::path place = fs::weakly_canonical(fs::absolute(path, failed), failed);
    const fs::path inside = fs::weakly_canonical(dir, failed);
    const auto [end, rest] = std::mismatch(inside.begin(), inside.end(), place.begin(), place.end());
    return end == inside.end() && rest != place.end();
}

bool isImmutable(const std::string& path)
{
#ifdef __linux__
    struct statx status = {};
    return ::statx(AT_FDCWD, path.c_str(), 0, STATX_BASIC_STATS, &status) == 0 &&
           (status.stx_attributes & (STATX_ATTR_IMMUTABLE | STATX_ATTR_APPEND)) != 0;
#else
    struct stat status = {};
    return ::stat(path.c_str(), &status) == 0 &&
           (status.st_flags & (UF_IMMUTABLE | UF_APPEND | SF_IMMUTABLE | SF_APPEND)) != 0;
#endif
}

std::optional<DiskSpace> spaceAt(const std::string& path)
{
    struct statvfs status = {};
    if (::statvfs(path.c_str(), &status) != 0) {
        return std::nullopt;
    }
    const bool readOnly = (status.f_flag & ST_RDONLY) != 0;
    return DiskSpace{.freeBytes = std::uint64_t{status.f_bavail} * status.f_frsize,
                     .capacityBytes = std::uint64_t{status.f_blocks} * status.f_frsize,
                     .readOnly = readOnly,
                     .tellsFreeSpace = !statesNoSize(path, status) && !(readOnly && isMountedImage(path, status)),
                     .freeInodes = status.f_files > 0 ? std::optional<std::uint64_t>(status.f_favail) : std::nullopt};
}

std::optional<std::uint64_t> freeBytesAt(const std::string& path)
{
    const std::optional<DiskSpace> space = spaceAt(path);
    return space ? std::optional(space->freeBytes) : std::nullopt;
}

std::optional<std::uint64_t> usedBytesAt(const std::string& path)
{
    struct statvfs status = {};
    if (::statvfs(path.c_str(), &status) != 0 || status.f_bfree > status.f_blocks) {
        return std::nullopt;
    }
    return std::uint64_t{status.f_blocks - status.f_bfree} * status.f_frsize;
}

std::optional<std::uint32_t> fileSystemAt(const std::string& path)
{
#ifdef __linux__
    struct statfs status = {};
    if (::statfs(path.c_str(), &status) != 0) {
        return std::nullopt;
    }
    return static_cast<std::uint32_t>(status.f_type);
#else
    return spaceAt(path) ? std::optional(0U) : std::nullopt;
#endif
}

const char* withoutAtomicRename(std::uint32_t magic)
{
    const auto* const odd = std::ranges::find(kOddSystems, magic, &OddSystem::magic);
    return odd == std::ranges::end(kOddSystems) ? nullptr : odd->name;
}

std::uint64_t FileStamp::identity() const
{
    std::uint64_t hash = hashOf(hashOf(device, inode), size);
    for (const std::int64_t time : {mtimeSeconds, mtimeNanoseconds, ctimeSeconds, ctimeNanoseconds}) {
        hash = hashOf(hash, static_cast<std::uint64_t>(time));
    }
    return hash;
}

FileStamp stampOf(const std::string& path)
{
    struct stat status = {};
    return ::stat(path.c_str(), &status) == 0 ? stampFrom(status) : FileStamp();
}

bool permits(std::uint32_t owner, std::uint32_t mode, std::uint32_t user, Access access)
{
    const bool isKnown = owner != kNoOwner && user != kNoOwner;
    if (user == 0 || !isKnown) {
        return true;
    }
    const std::uint32_t bits = owner == user ? mode >> 6 : (mode >> 3) | mode;
    const auto wanted = static_cast<std::uint32_t>(access);
    return (bits & wanted) == wanted;
}

bool mayAccess(const std::string& path, Access access)
{
    static_assert(R_OK == static_cast<int>(Access::Read) && W_OK == static_cast<int>(Access::Write) &&
                  X_OK == static_cast<int>(Access::Search));
    return ::access(path.c_str(), static_cast<int>(access)) == 0;
}

} // namespace core
