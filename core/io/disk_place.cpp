#include "core/io/disk_place.h"

#include "core/io/path_status.h"

namespace core {

std::optional<DiskPlace> placeOf(const Directory& logDir)
{
    const std::optional<std::string> path = logDir.diskPath();
    const std::optional<PathStatus> status = path ? statusOf(*path) : std::nullopt;
    const std::optional<DiskSpace> room = status ? spaceAt(*path) : std::nullopt;
    if (!room) {
        return std::nullopt;
    }
    constexpr std::uint32_t kPermissions = 0777;
    const std::uint64_t freeBytes = room->tellsFreeSpace ? room->freeBytes : DiskPlace().freeBytes;
    return DiskPlace{status->uid, status->mode & kPermissions, freeBytes};
}

} // namespace core
