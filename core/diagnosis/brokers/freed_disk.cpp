#include "core/diagnosis/brokers/freed_disk.h"

#include <algorithm>

#include "core/case/configured_path.h"
#include "core/case/server_log/log_digest.h"
#include "core/diagnosis/dirs/disk_room.h"
#include "core/io/path_status.h"

namespace core {

namespace {

/// Whether the text has this path or one below it. "/data2" does not name "/data".
bool namesPathOrBelow(const std::string& text, const std::string& path)
{
    const std::string padded = ' ' + text + ' ';
    return padded.find(' ' + path + ' ') != std::string::npos || padded.find(' ' + path + '/') != std::string::npos;
}

/// A file system without free inodes fails with "No space left on device", however many bytes it has free.
/// False if it cannot be asked.
bool hasFreeInodesAt(const std::string& path)
{
    constexpr unsigned kLeastFreeInodes = 1000;
    const std::optional<DiskSpace> space = spaceAt(path);
    return space && space->freeInodes.value_or(kLeastFreeInodes) >= kLeastFreeInodes;
}

/// A failed broker leaves some space behind, as when the cleaner removes its half-written segment. So it takes a tenth
/// of the disk to show that room was made.
bool hasAmpleRoom(const Case& subject, std::size_t logDir, const std::string& path)
{
    const std::optional<DiskRoom> room = diskRoomOf(subject, logDir);
    return room && !room->isFull() && room->fileSystem.freeBytes >= room->fileSystem.capacityBytes / 10 &&
           hasFreeInodesAt(path);
}

} // namespace

bool hasRoomAgain(const LogMatch& match, const Broker* broker, const Case& subject)
{
    // A broker that still runs keeps the log dir offline until its restart.
    if (std::string_view(match.message->id) != "disk-full" || !keptBrokerDown(match.role) || broker == nullptr ||
        broker->running) {
        return false;
    }

    // The free space does not show a quota.
    const std::string logged = match.last.text + ' ' + match.last.cause;
    if (logged.find("Disk quota exceeded") != std::string::npos) {
        return false;
    }

    return std::ranges::any_of(broker->logDirs, [&](std::size_t logDir) {
        const std::optional<std::string> path = subject.logDirs()[logDir].directory->diskPath();
        return path && namesPathOrBelow(logged, *path) && isAtConfiguredPath(subject, logDir) &&
               hasAmpleRoom(subject, logDir, *path);
    });
}

} // namespace core
