#pragma once
// Which of the files that a broker has open are segments, and which of those vanish when it ends. Someone may have
// renamed a segment or its directory before deleting it, so its first bytes count as well as its name.

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "core/base/id.h"
#include "core/io/deleted_files.h"

namespace core {

/// Returns the base offset in the name of a .log file, also if something was added to it, as in .log.1 or .log.bak.
std::optional<Offset> baseInSegmentName(const std::string& name);

/// Retention, the cleaner, a move between disks and the deletion of a topic first give the file or its directory a
/// suffix, and a descriptor follows that rename. A KRaft snapshot has batches too, but is no segment.
bool isKafkasToDelete(const HeldFile& file);

/// It was deleted, or is the .nfs file that stands for a deleted one on NFS.
bool vanishesWhenClosed(const HeldFile& file);

/// Leaves out what is Kafka's to delete. Empty if the descriptors cannot be seen.
std::vector<HeldFile> openSegmentsOf(int process);

struct DeletedLogFile {
    std::string path = {}; // where it was. It leads there also if the broker has its own mounts, as in a container
    std::uint64_t size = 0;
    bool isNfsFile = false; // so it still has a name, which does not tell whether it was a segment
};

/// Asks the process that holds the lock of `logDir`, and so covers its other log dirs too. Returns nothing if that
/// cannot tell: nobody holds the lock, the process is hidden or another user's, or it is no broker. The files are
/// sorted by path, and several can have the same.
std::optional<std::vector<DeletedLogFile>> deletedLogFilesOfBroker(const std::string& logDir);

} // namespace core
