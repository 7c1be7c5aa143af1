#pragma once
// The segment files that were deleted while a broker has them open. Their bytes exist until it closes them. That
// includes a segment that log rotation had renamed before, and the .nfs files that stand for deleted ones on NFS.

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

namespace core {

struct DeletedLogFile {
    std::string path = {}; // where it was. It leads there also if the broker has its own mounts, as in a container
    std::uint64_t size = 0;
    bool isNfsFile = false; // so it still has a name, which does not tell whether it was a segment
};

/// Asks the process that holds the lock of `logDir`, and so covers its other log dirs too. Returns nothing if that
/// cannot tell: nobody holds the lock, the process is hidden or another user's, or it is no broker.
std::optional<std::vector<DeletedLogFile>> deletedLogFilesOfBroker(const std::string& logDir);

} // namespace core
