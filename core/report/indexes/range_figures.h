#pragma once
// The records, bytes and times of a range of offsets. Its ends are found without the indexes, which may be wrong.

#include "core/diagnosis/offsets/offset_set.h"
#include "core/storage/segment/partition.h"

namespace core {

struct RangeFigures {
    OffsetSpan offsets = {}; // widened to whole batches, which the other figures are about
    std::uint64_t bytes = 0;
    /// In valid batches, without transaction markers. Nothing if the range is too large to count at once.
    std::optional<std::int64_t> records = {};
    /// If the range was not counted, these are the times of the batches at its ends.
    std::optional<TimestampMs> earliest = {};
    std::optional<TimestampMs> latest = {};
};

/// Error: Io, Cancelled.
Result<RangeFigures> measureRange(const PartitionDir& partition, OffsetSpan offsets, const RunContext& context);

} // namespace core
