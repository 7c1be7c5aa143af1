#include "core/io/free_inodes.h"

#include "core/io/path_status.h"

namespace core {

bool hasFreeInodesAt(const std::string& path)
{
    constexpr unsigned kLeastFreeInodes = 1000;
    const std::optional<DiskSpace> space = spaceAt(path);
    return space && space->freeInodes.value_or(kLeastFreeInodes) >= kLeastFreeInodes;
}

} // namespace core
