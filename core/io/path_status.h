#pragma once
// What a path on disk is, who owns it, who may do what with it, and how much room its file system has.

#include <cstdint>
#include <optional>
#include <string>

namespace core {

enum class PathKind : std::uint8_t { File, Directory, Link, Pipe, Other };

struct PathStatus {
    std::uint32_t uid = 0;
    std::uint32_t mode = 0; // permission bits
    std::uint32_t gid = 0;
    std::uint64_t device = 0;
    std::uint64_t inode = 0;
    std::int64_t modifiedMs = 0;
    std::int64_t changedMs = 0; // ctime, which a rename sets too
    PathKind kind = PathKind::Other;
    std::uint64_t size = 0;
    std::uint64_t allocated = 0; // bytes on disk
    std::uint64_t links = 0;
    std::int64_t mtimeSeconds = 0;
    std::int64_t mtimeNanoseconds = 0;
};
/// Nothing when it cannot be asked, and errno says why. Links are followed.
std::optional<PathStatus> statusOf(const std::string& path);
/// Of a link itself.
std::optional<PathStatus> linkStatusOf(const std::string& path);
std::optional<PathStatus> statusOfOpen(int fd);
/// Links are followed, unless a link is asked for.
bool isOfKind(const std::string& path, PathKind kind);
/// False if one of them is absent.
bool isSameFile(const std::string& one, const std::string& other);
/// At any depth, where their links lead. Neither needs to exist.
bool liesBelow(const std::string& path, const std::string& dir);

/// Immutable or append-only (chattr): not even root can replace it.
bool isImmutable(const std::string& path);

struct DiskSpace {
    std::uint64_t freeBytes = 0; // that a user without privileges can still write
    std::uint64_t capacityBytes = 0;
    bool readOnly = false;
    /// False for a mounted image, which is always full, and for a file system that states no size. A read-only mount
    /// of a real disk has that disk's figures.
    bool tellsFreeSpace = true;
    std::optional<std::uint64_t> freeInodes = {}; // nothing if they are allocated on demand, as by Btrfs
};
/// Of the file system of `path`.
std::optional<DiskSpace> spaceAt(const std::string& path);
std::optional<std::uint64_t> freeBytesAt(const std::string& path);
/// As df counts them: the blocks that are reserved for root are neither used nor free.
std::optional<std::uint64_t> usedBytesAt(const std::string& path);

/// The magic number of the file system of `path` (statfs); nothing when it cannot be asked.
std::optional<std::uint32_t> fileSystemAt(const std::string& path);
/// The name of a kind of file system where a file is not replaced in one go by a rename, or fsync promises nothing:
/// those of other systems, of a network, and in user space. Null for all others.
const char* withoutAtomicRename(std::uint32_t magic);

/// The identity of a file. For plans, caches and the window alike, a file is unchanged while its stamp is the same.
/// No program can set the ctime, so it also shows a write that kept the size and the mtime. Rot changes no stamp.
struct FileStamp {
    bool exists = false;
    std::uint64_t size = 0;
    std::int64_t mtimeSeconds = 0;
    std::int64_t mtimeNanoseconds = 0;
    std::uint64_t inode = 0;
    std::uint64_t device = 0;
    std::int64_t ctimeSeconds = 0; // a rename, a new link and a new owner or mode set it too
    std::int64_t ctimeNanoseconds = 0;
    friend bool operator==(const FileStamp&, const FileStamp&) = default;

    /// All of it in one number, as in DirEntry::identity and FileContent::source().
    std::uint64_t identity() const;
};
FileStamp stampOf(const std::string& path); // links are followed

enum class Access : std::uint32_t { Read = 04, Write = 02, Search = 01 };
constexpr Access operator|(Access a, Access b)
{
    return static_cast<Access>(static_cast<std::uint32_t>(a) | static_cast<std::uint32_t>(b));
}

/// Whether `user` may do all of `access`. Which groups a user is in is not known: its own files count by their owner
/// bits, others by any; user 0 may everything. Nothing is denied if either ID is kNoOwner.
bool permits(std::uint32_t owner, std::uint32_t mode, std::uint32_t user, Access access);
/// Whether this process may; otherwise errno says why not.
bool mayAccess(const std::string& path, Access access);

} // namespace core
