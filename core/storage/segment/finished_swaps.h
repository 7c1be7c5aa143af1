#pragma once
// A crash during a compaction can leave a segment only as a .log.swap file. Startup gives that file its final name, so
// its records are not lost.

#include "core/storage/segment/partition.h"

namespace core {

/// Returns the .log.swap files that a startup would swap in, in order, as segments without indexes. From the first
/// .cleaned file on, the cleaner had not finished, and the startup deletes the files instead.
std::vector<Segment> finishedSwapsOf(const PartitionDir& partition);

/// Those of them that come before the first segment.
std::vector<Segment> leadingSwapsOf(const PartitionDir& partition);

/// PartitionDir::logStart() once they are in place.
std::optional<Offset> logStartAfterSwaps(const PartitionDir& partition);

} // namespace core
