#include "core/io/deleted_files.h"

#include <fcntl.h>
#include <filesystem>
#include <map>

#include "core/base/kafka_names.h"
#include "core/io/lock_holders.h"
#include "core/io/other_process.h"
#include "core/io/path.h"
#include "core/io/path_status.h"
#include "core/io/system.h"

namespace core {

namespace {

constexpr const char* kDigitsOfNames = "0123456789";

bool isInLivePartitionDir(const std::string& path)
{
    const std::string dir = lastName(parentPath(path));
    const std::size_t beforeNumber = dir.find_last_not_of(kDigitsOfNames);
    return beforeNumber != std::string::npos && dir[beforeNumber] == '-' && !dir.ends_with('-');
}

/// Retention, the cleaner and the deletion of a topic first give the file or its directory a suffix. A descriptor
/// follows that rename, so what Kafka itself deletes never has a path of the form orders-0/00000000000000000000.log.
/// Nor does it go on with the number or date that log rotation adds, as in .log.1.
bool isPathOfLiveSegment(const std::string& path)
{
    constexpr std::size_t kDigitsOfBase = 20;
    constexpr std::string_view kLog = ".log";
    const std::string file = lastName(path);
    if (file.find_first_not_of(kDigitsOfNames) != kDigitsOfBase || file.substr(kDigitsOfBase, kLog.size()) != kLog) {
        return false;
    }
    const std::string added = file.substr(kDigitsOfBase + kLog.size());
    const bool isRotated = added.find_first_of(".-") == 0 && added.find_first_of(kDigitsOfNames) == 1;
    return isInLivePartitionDir(path) && (added.empty() || isRotated);
}

} // namespace

std::optional<int> processThatLocks(const std::string& logDir)
{
    const std::string path = joinPath(logDir, kLockFile);
    if (!isOfKind(path, PathKind::File)) {
        return processWithDeletedLock(logDir);
    }
    const OpenFile file(::open(path.c_str(), O_RDONLY | O_CLOEXEC | O_NONBLOCK));
    struct flock lock = {};
    lock.l_type = F_WRLCK;
    lock.l_whence = SEEK_SET;
    const bool isLocked = file && ::fcntl(file.fd(), F_OFD_GETLK, &lock) == 0 && lock.l_type != F_UNLCK;
    return isLocked && lock.l_pid > 0 ? std::optional(lock.l_pid) : std::nullopt;
}

std::optional<OpenSegment> segmentBehind(const std::string& descriptor)
{
    constexpr std::string_view kDeletedMark = " (deleted)";

    std::error_code closedMeanwhile;
    std::string path = std::filesystem::read_symlink(descriptor, closedMeanwhile);
    const bool isDeleted = path.ends_with(kDeletedMark);
    path.resize(path.size() - (isDeleted ? kDeletedMark.size() : 0));

    const bool isNfsFile = !isDeleted && lastName(path).starts_with(".nfs") && isInLivePartitionDir(path);
    if (!isPathOfLiveSegment(path) && !isNfsFile) {
        return std::nullopt;
    }
    return OpenSegment{.descriptor = descriptor, .path = path, .isDeleted = isDeleted, .isNfsFile = isNfsFile};
}

std::vector<OpenSegment> openSegmentsOf(int process)
{
    const std::string descriptors = "/proc/" + std::to_string(process) + "/fd";
    std::vector<OpenSegment> segments;
    for (const std::string& number : sys::namesIn(descriptors).value_or(std::vector<std::string>())) {
        if (std::optional<OpenSegment> segment = segmentBehind(joinPath(descriptors, number))) {
            segments.push_back(std::move(*segment));
        }
    }
    return segments;
}

std::optional<std::vector<DeletedLogFile>> deletedLogFilesOfBroker(const std::string& logDir)
{
    const std::optional<int> id = processThatLocks(logDir);
    const std::optional<OtherProcess> process = id ? processWithId(*id) : std::nullopt;
    if (!process) {
        return std::nullopt;
    }
    // A broker has every segment open, so a process without any only holds the lock.
    const std::vector<OpenSegment> segments = openSegmentsOf(process->id);
    if (segments.empty()) {
        return std::nullopt;
    }

    std::map<std::string, DeletedLogFile> byPath;
    for (const OpenSegment& segment : segments) {
        if (const auto status = segment.vanishesWhenClosed() ? statusOf(segment.descriptor) : std::nullopt) {
            byPath[segment.path] = {
                .path = process->pathTo(segment.path), .size = status->size, .isNfsFile = segment.isNfsFile};
        }
    }

    std::vector<DeletedLogFile> files;
    files.reserve(byPath.size());
    for (auto& [path, file] : byPath) {
        files.push_back(std::move(file));
    }
    return files;
}

} // namespace core
