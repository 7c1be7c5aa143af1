#pragma once
// Segments whose first batches log rotation has moved into copies beside them. A tool such as logrotate takes *.log for
// an application's log, copies or renames the file, and leaves an empty one.

#include <map>

#include "core/storage/damage/log_copies.h"
#include "core/storage/segment/partition.h"

namespace core {

struct RotatedSegment {
    Offset base = {};
    /// The offsets that the copies have and the .log file lacks. `to` is exclusive, and there can be gaps between them.
    Offset from = {};
    Offset to = {};
    std::vector<std::string> copies = {}; // that have those batches, oldest first
    std::vector<std::string> spent = {};  // the copies that have nothing besides, including empty ones
};

/// A copy that has batches which its segment lacks, but is contradicted by another copy or by the partition's files.
struct ContradictedCopy {
    Offset base = {};
    std::string name = {};
    Offset firstOffset = {}; // of those batches
};

struct RotatedCopies {
    std::vector<RotatedSegment> restorable;
    std::vector<ContradictedCopy> contradicted;
};

/// Reads nothing unless the partition dir has a file with the name of a rotated copy.
RotatedCopies rotatedCopiesOf(const PartitionDir& partition, bool isCompacted);

struct RejoinedSegment {
    RotatedSegment parts = {};
    FileContent log = {}; // the batches of the copies, and then all that the .log file has
};

/// Log rotation hits every segment of a partition, so the files are listed once for all of them.
class SegmentRejoiner {
public:
    SegmentRejoiner(const PartitionDir& partition, bool isCompacted);

    /// Refused unless rotatedCopiesOf() lists the segment as restorable.
    Result<RejoinedSegment> rejoin(Offset base);

private:
    const PartitionDir& partition_;
    bool isCompacted_;
    std::map<Offset, std::vector<std::string>> names_;
    CopyOpener opener_;
};

} // namespace core
