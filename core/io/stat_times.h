#pragma once
// The times in `struct stat`, which macOS names differently. Only for core/io.

#include <sys/stat.h>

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

} // namespace core
