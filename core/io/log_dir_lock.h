#pragma once
// The broker's lock of a log dir, held by a change so that no broker can start there.
//
// Since Kafka 3.8 a clean shutdown deletes .lock, so a change usually has to create the file, and removes it
// afterwards. One that a kill leaves behind is writable for the broker, and the next change removes it.

#include <cstdint>
#include <string>

#include "core/io/atomic_file.h"
#include "core/io/syscalls.h"

namespace core {

/// A broker locks the whole file, and a change this many bytes. The two conflict, and can still be told apart.
inline constexpr std::int64_t kBytesLockedByChange = 0x5e61;

/// Whether a .lock with these permission bits was created by a change, and so says nothing about a broker.
bool isLockFileOfChange(std::uint32_t mode);

class LogDirLock {
public:
    /// Refused if another process has the lock. A missing file is created with the owner and mode of `ofNewFile`. If
    /// that fails, as on a full disk, the result holds nothing.
    static Result<LogDirLock> take(const std::string& logDir, const FileAttributes& ofNewFile);
    /// Removes the file that a killed change has left, unless it is in use.
    static void removeLeftover(const std::string& logDir);

    LogDirLock(LogDirLock&&) noexcept = default;
    LogDirLock& operator=(LogDirLock&&) = delete;
    ~LogDirLock();

    /// Whether the locked file is now the .lock of `logDir`. It may have been deleted, or moved with its directory.
    bool protects(const std::string& logDir) const;

private:
    LogDirLock() = default;

    OpenFile dir_;
    OpenFile file_;
};

/// A path that leads to the open file, even if that has no name.
std::string pathOfOpenFile(const OpenFile& file);

/// Whether any process has the file open or mapped for writing. Only its owner and root can tell, and only on a file
/// system that grants leases; otherwise false.
bool isOpenForWriting(const std::string& file);

} // namespace core
