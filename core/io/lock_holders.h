#pragma once
// Finds running brokers by their processes, where no .lock leads to them. Other users' processes show only to root.

#include <optional>
#include <string>
#include <vector>

namespace core {

struct LockHolder {
    int pid = 0;
    std::string logDir = {};     // as that process names it
    std::string descriptor = {}; // of its .lock, as a path in /proc
};

/// One for each .lock, deleted or not, that is open in a process with Java's kind of lock. This takes milliseconds.
std::vector<LockHolder> lockHolders();

/// For a log dir without .lock. A broker never writes to that file, so a job that deletes old files takes it too.
std::optional<int> processWithDeletedLock(const std::string& logDir);

} // namespace core
