#pragma once
// The index entry to which the window's crosshair snaps. It takes a binary search and one batch header.

#include "core/diagnosis/offsets/offset_set.h"
#include "core/report/indexes/index_health.h"

namespace core {

struct NearestEntry {
    Offset offset = {};
    std::optional<TimestampMs> time = {};
    std::optional<std::int64_t> bytesToNext = {}; // in an offset index
};

/// Searches the offset index or the time index of the segment that has `offset`. Nothing if no entry lies in `reach`.
std::optional<NearestEntry> nearestEntry(const PartitionDir& partition, IndexFile file, Offset offset,
                                         OffsetSpan reach);

} // namespace core
