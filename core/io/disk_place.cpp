#include "core/io/disk_place.h"

#include <cerrno>
#include <cstring>

#include "core/base/escape.h"
#include "core/io/path_status.h"
#include "core/io/syscalls.h"

namespace core {

Result<DiskPlace> diskPlaceOf(const std::string& path)
{
    const std::optional<PathStatus> status = statusOf(path);
    const std::optional<DiskSpace> room = status ? spaceAt(path) : std::nullopt;
    if (!room) {
        return ioError("access", path, errno);
    }
    constexpr std::uint32_t kPermissions = 0777;
    const std::uint64_t freeBytes = room->tellsFreeSpace ? room->freeBytes : DiskPlace().freeBytes;
    return DiskPlace{status->uid, status->mode & kPermissions, freeBytes};
}

std::optional<DiskPlace> placeOf(const Directory& logDir)
{
    const std::optional<std::string> path = logDir.diskPath();
    const Result<DiskPlace> place =
        path ? diskPlaceOf(*path) : makeError(Errc::Unsupported, CORE_TEXT("core", "not on disk"));
    return place ? std::optional(place.value()) : std::nullopt;
}

} // namespace core
