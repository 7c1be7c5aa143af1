#include "core/io/deleted_files.h"

#include <fcntl.h>
#include <filesystem>

#include "core/base/kafka_names.h"
#include "core/io/lock_holders.h"
#include "core/io/path.h"
#include "core/io/path_status.h"
#include "core/io/system.h"

namespace core {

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

std::optional<HeldFile> fileBehind(const std::string& descriptor)
{
    constexpr std::string_view kDeletedMark = " (deleted)";

    std::error_code closedMeanwhile;
    std::string path = std::filesystem::read_symlink(descriptor, closedMeanwhile);
    if (!path.starts_with('/')) {
        return std::nullopt;
    }
    const bool isDeleted = path.ends_with(kDeletedMark);
    path.resize(path.size() - (isDeleted ? kDeletedMark.size() : 0));
    return HeldFile{.descriptor = descriptor, .path = path, .isDeleted = isDeleted};
}

std::vector<HeldFile> filesHeldBy(int process)
{
    const std::string descriptors = "/proc/" + std::to_string(process) + "/fd";
    std::vector<HeldFile> files;
    for (const std::string& number : sys::namesIn(descriptors).value_or(std::vector<std::string>())) {
        if (std::optional<HeldFile> file = fileBehind(joinPath(descriptors, number))) {
            files.push_back(std::move(*file));
        }
    }
    return files;
}

} // namespace core
