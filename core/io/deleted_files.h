#pragma once
// The segment files that were deleted while a broker has them open. Their bytes exist until it closes them. That
// includes a segment that log rotation had renamed before, and the .nfs files that stand for deleted ones on NFS.

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

namespace core {

/// Only the kind of lock that Java takes names its process, and only within our PID namespace.
std::optional<int> processThatLocks(const std::string& logDir);

/// A segment that a process has open, and that Kafka itself is not about to delete.
struct OpenSegment {
    std::string descriptor = {}; // as a path in /proc
    std::string path = {};       // its last one, as the broker names it
    bool isDeleted = false;
    bool isNfsFile = false;

    bool vanishesWhenClosed() const { return isDeleted || isNfsFile; }
};

/// Nothing if the descriptor is closed, or is that of something else.
std::optional<OpenSegment> segmentBehind(const std::string& descriptor);
/// Empty if the descriptors cannot be seen.
std::vector<OpenSegment> openSegmentsOf(int process);

struct DeletedLogFile {
    std::string path = {}; // where it was. It leads there also if the broker has its own mounts, as in a container
    std::uint64_t size = 0;
    bool isNfsFile = false; // so it still has a name, which does not tell whether it was a segment
};

/// Asks the process that holds the lock of `logDir`, and so covers its other log dirs too. Returns nothing if that
/// cannot tell: nobody holds the lock, the process is hidden or another user's, or it is no broker.
std::optional<std::vector<DeletedLogFile>> deletedLogFilesOfBroker(const std::string& logDir);

} // namespace core
