#pragma once
// A broker that starts with a segment that log rotation has emptied gives its offsets to new records. The log then
// looks whole, and only the rotated copy has the old records.

#include "core/segment/partition.h"

namespace core {

struct DisplacedRecords {
    Offset base = {}; // of the segment
    std::string copy = {};
    Offset firstOffset = {}; // at which the copy and the .log file have different batches
};

/// Reads nothing unless the partition dir has a file with the name of a rotated copy.
std::vector<DisplacedRecords> displacedRecordsOf(const PartitionDir& partition);

} // namespace core
