#pragma once
// The times in `struct stat`, which macOS names differently, and the stamp that has them. Only for core/io.

#include <sys/stat.h>

#include "core/io/path_status.h"

namespace core {

struct StatTimes {
    timespec accessed;
    timespec modified;
    timespec changed;
};

inline StatTimes timesOf(const struct stat& status)
{
#ifdef __APPLE__
    return {status.st_atimespec, status.st_mtimespec, status.st_ctimespec};
#else
    return {status.st_atim, status.st_mtim, status.st_ctim};
#endif
}

inline FileStamp stampFrom(const struct stat& status)
{
    const StatTimes times = timesOf(status);
    return {.exists = true,
            .size = static_cast<std::uint64_t>(status.st_size),
            .mtimeSeconds = times.modified.tv_sec,
            .mtimeNanoseconds = times.modified.tv_nsec,
            .inode = status.st_ino,
            .device = static_cast<std::uint64_t>(status.st_dev),
            .ctimeSeconds = times.changed.tv_sec,
            .ctimeNanoseconds = times.changed.tv_nsec};
}

/// Whether `status` is of the stamped file, which may have changed since.
inline bool hasInodeOf(const struct stat& status, const FileStamp& stamp)
{
    return static_cast<std::uint64_t>(status.st_dev) == stamp.device && status.st_ino == stamp.inode;
}

} // namespace core
