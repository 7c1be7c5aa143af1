#pragma once
// The files that another process has open. One that was deleted keeps its bytes until that process closes it.

#include <optional>
#include <string>
#include <vector>

namespace core {

/// Only the kind of lock that Java takes names its process, and only within our PID namespace.
std::optional<int> processThatLocks(const std::string& logDir);

struct HeldFile {
    std::string descriptor = {}; // as a path in /proc
    std::string path = {};       // its last one, as the process names it. A descriptor follows a rename
    bool isDeleted = false;
};

/// Nothing if the descriptor is closed, or is that of a socket or the like.
std::optional<HeldFile> fileBehind(const std::string& descriptor);
/// Empty if the descriptors cannot be seen.
std::vector<HeldFile> filesHeldBy(int process);

} // namespace core
