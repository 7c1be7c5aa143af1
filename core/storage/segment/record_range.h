#pragma once
// Reads the records of a bounded part of a partition, so that an analysis costs the same on a log of any size.

#include <functional>
#include <limits>
#include <optional>

#include "core/storage/segment/decode.h"

namespace core {

inline constexpr std::uint64_t kAllBytes = std::numeric_limits<std::uint64_t>::max();

struct RecordRange {
    Offset from = {};
    std::uint64_t maxBytes = kAllBytes; // on disk; the batch that crosses the limit is still read
    bool tail = false;                  // the last `maxBytes` of the log instead of the first
};

struct RangeRead {
    bool complete = true; // neither the limit, the sink nor a cancellation left records out
    bool intact = true;   // nothing corrupt or unreadable was skipped; an incomplete last batch does not count
};

/// Also receives control records. Returns false to stop.
using RangeSink = std::function<bool(const BatchHeader&, const Record&)>;

RangeRead readRecordRange(const PartitionDir& partition, const RecordRange& range, const RunContext& context,
                          const RangeSink& sink);

/// The timestamp of the first record at or after `offset`, if it has one.
std::optional<TimestampMs> timestampAt(const PartitionDir& partition, Offset offset, const RunContext& context);

} // namespace core
