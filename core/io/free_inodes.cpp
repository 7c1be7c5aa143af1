#include "core/io/free_inodes.h"

#include <sys/statvfs.h>

namespace core {

bool hasFreeInodesAt(const std::string& path)
{
    constexpr unsigned kLeastFreeInodes = 1000;
    struct statvfs status = {};
    if (::statvfs(path.c_str(), &status) != 0) {
        return false;
    }

    // A file system that allocates inodes on demand, such as Btrfs, reports a total of zero.
    return status.f_files == 0 || status.f_favail >= kLeastFreeInodes;
}

} // namespace core
