#pragma once
// A broker that starts with a segment that log rotation has emptied gives its offsets to new records. The log then
// looks whole, and only the rotated copy has the old records.

#include "core/storage/segment/partition.h"

namespace core {

struct DisplacedRecords {
    Offset base = {}; // of the segment
    std::string copy = {};
    Offset firstOffset = {}; // at which the copy and the .log file have different batches
};

struct ComparedCopies {
    std::vector<DisplacedRecords> displaced;
    std::vector<std::string> unread; // the compressed copies that could not be unpacked to their end
};

/// Compares each rotated copy with its segment. Reads nothing unless the partition dir has a file with such a name.
ComparedCopies compareRotatedCopies(const PartitionDir& partition);

} // namespace core
