#pragma once
// How many bytes a fetch must scan, by offset: the gaps between the entries of an offset index, reduced for a chart.

#include <vector>

#include "core/base/run_context.h"
#include "core/segment/partition.h"

namespace core {

/// Offsets, and the entries that a lookup of them can take. Entries that are out of order belong to the span before.
struct IndexSpan {
    std::int64_t from = 0;
    std::int64_t to = 0;    // exclusive
    std::int64_t bytes = 0; // the largest gap in it
    std::size_t firstSlot = 0;
    std::size_t endSlot = 0;
};

struct IndexProfile {
    std::int64_t from = 0; // the offsets that were asked for
    std::int64_t to = 0;
    std::int64_t step = 1;    // spans of fewer offsets were joined; 1: none was
    std::int64_t largest = 0; // gap
    std::vector<IndexSpan> gaps = {};
    std::vector<IndexSpan> times = {}; // entries of the time index, or an even sample of them
};

/// Of the offsets [from, to) of a segment that ends at `end`, in at most about twice `buckets` spans. Reads the log
/// only where entries are out of order. An index that cannot be read has no spans. Error: Cancelled.
Result<IndexProfile> indexProfile(const PartitionDir& partition, const Segment& segment, Offset end, Offset from,
                                  Offset to, std::size_t buckets, const RunContext& context);

} // namespace core
