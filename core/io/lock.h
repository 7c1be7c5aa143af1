#pragma once
// The lock of a log dir. A broker holds a POSIX record lock on .lock while it lives (spec: start-up 2.1); the
// existence of the file proves nothing.

#include <cstdint>
#include <optional>
#include <string>

#include "core/base/result.h"
#include "core/io/syscalls.h"

namespace core {

enum class LockState : std::uint8_t { Absent, Free, Held, Unknown }; // Unknown: it could not be opened for reading

/// Asks, without taking anything, whether somebody holds `logDir`/.lock. A change (log_dir_lock.h) does not count.
LockState probeLock(const std::string& logDir);
/// Likewise of any lock file.
LockState probeFile(const std::string& path);

/// A locked log dir that has a link to `dir` or to a directory in it. A link cannot be followed backwards, so this asks
/// the processes that hold locks, as far as this user may.
std::optional<std::string> lockedLogDirLinkingTo(const std::string& dir);

/// Holds a file's lock (open file description lock, which Java respects) until destroyed.
class HeldLock {
public:
    /// Refused when somebody else holds it. `create`: make the file when it is absent.
    static Result<HeldLock> take(const std::string& file, bool create);

private:
    OpenFile file_;
};

} // namespace core
