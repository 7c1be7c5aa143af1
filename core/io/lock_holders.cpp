#include "core/io/lock_holders.h"

#include <filesystem>
#include <fstream>
#include <map>
#include <mutex>
#include <set>
#include <sstream>

#include "core/base/kafka_names.h"
#include "core/io/path.h"
#include "core/io/path_status.h"

namespace core {

namespace {

std::set<int> processesWithPosixLocks()
{
    std::set<int> pids;
    std::ifstream locks("/proc/locks"); // "1: POSIX  ADVISORY  WRITE 4711 fe:00:99 0 EOF"
    for (std::string line; std::getline(locks, line);) {
        std::string skipped;
        std::string kind;
        std::string access;
        int pid = 0;
        std::istringstream(line) >> skipped >> kind >> skipped >> access >> pid;
        if (kind == "POSIX" && access == "WRITE") {
            pids.insert(pid);
        }
    }
    return pids;
}

/// Nothing if the descriptor is closed, or is not that of a .lock.
std::optional<std::string> logDirOfLockDescriptor(const std::string& descriptor)
{
    std::error_code closed;
    const std::filesystem::path file = std::filesystem::read_symlink(descriptor, closed);
    const bool isLock = file.filename() == kLockFile || file.filename() == std::string(kLockFile) + " (deleted)";
    return isLock ? std::optional(file.parent_path().string()) : std::nullopt;
}

std::optional<LockHolder> searchHolderOf(const std::string& logDir)
{
    for (const LockHolder& holder : lockHolders()) {
        // A broker in a container has its own mounts.
        if (isSameFile("/proc/" + std::to_string(holder.pid) + "/root" + holder.logDir, logDir)) {
            return holder;
        }
    }
    return std::nullopt;
}

/// A check asks for each partition. No .lock can have come and gone while the directory keeps its stamp.
std::optional<LockHolder> lastKnownHolderOf(const std::string& logDir)
{
    struct Search {
        FileStamp ofLogDir;
        std::optional<LockHolder> holder;
    };
    static std::mutex mutex;
    static std::map<std::string, Search> searches;

    const std::scoped_lock guard(mutex);
    Search& last = searches[logDir];
    if (const FileStamp now = stampOf(logDir); now != last.ofLogDir) {
        last = {.ofLogDir = now, .holder = searchHolderOf(logDir)};
    }
    return last.holder;
}

} // namespace

std::vector<LockHolder> lockHolders()
{
    namespace fs = std::filesystem;
    constexpr int kMostDescriptors = 4096; // a broker locks its log dirs before it opens their many segments

    std::vector<LockHolder> holders;
    for (const int pid : processesWithPosixLocks()) {
        std::error_code failed;
        fs::directory_iterator each("/proc/" + std::to_string(pid) + "/fd", failed);
        for (int i = 0; i < kMostDescriptors && each != fs::directory_iterator(); ++i, each.increment(failed)) {
            if (const std::optional<std::string> logDir = logDirOfLockDescriptor(each->path())) {
                holders.push_back({.pid = pid, .logDir = *logDir, .descriptor = each->path()});
            }
        }
    }
    return holders;
}

std::optional<int> processWithDeletedLock(const std::string& logDir)
{
    // A crash leaves .lock, and a clean shutdown leaves this file, so neither costs a search.
    if (statusOf(joinPath(logDir, kCleanShutdownFile))) {
        return std::nullopt;
    }
    const std::optional<LockHolder> holder = lastKnownHolderOf(logDir);
    return holder && logDirOfLockDescriptor(holder->descriptor) ? std::optional(holder->pid) : std::nullopt;
}

} // namespace core
