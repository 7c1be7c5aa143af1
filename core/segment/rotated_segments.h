#pragma once
// Segments whose first batches log rotation has moved into copies beside them. A tool such as logrotate takes *.log for
// an application's log, copies or renames the file, and leaves an empty one.

#include "core/segment/partition.h"

namespace core {

struct RotatedSegment {
    Offset base = {};
    /// The offsets that the copies have and the .log file lacks. `to` is exclusive, and there can be gaps between them.
    Offset from = {};
    Offset to = {};
    std::vector<std::string> copies = {}; // that have those batches, oldest first
    std::vector<std::string> spent = {};  // the copies that have nothing besides, including empty ones
};

/// Reads nothing unless the partition dir has a file with the name of a rotated copy.
std::vector<RotatedSegment> rotatedSegmentsOf(const PartitionDir& partition, bool isCompacted);

struct RejoinedSegment {
    RotatedSegment parts = {};
    FileContent log = {}; // the batches of the copies, and then all that the .log file has
};

/// Refused unless rotatedSegmentsOf() lists the segment.
Result<RejoinedSegment> rejoinSegment(const PartitionDir& partition, Offset base, bool isCompacted);

} // namespace core
