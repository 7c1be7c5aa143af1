#pragma once
// Places the segments of a partition in time, without scanning them.

#include "core/base/run_context.h"
#include "core/storage/segment/partition.h"

namespace core {

struct TimeSpan {
    std::int64_t first = 0; // ms
    std::int64_t last = 0;  // inclusive

    void include(const TimeSpan& other);
    friend bool operator==(const TimeSpan&, const TimeSpan&) = default;
};

/// Ignores a time that no calendar shows. Corrupt bytes can give any number, and one of those would leave no room for
/// the real times on an axis.
void includeTime(std::optional<TimeSpan>& span, std::optional<TimestampMs> time);

struct TimedSegment {
    std::int64_t base = 0;
    std::uint64_t bytes = 0;
    TimeSpan times = {};
    bool active = false;
};

/// By base offset. Empty if no segment has a timestamp; otherwise those without one lie at their neighbour's.
std::vector<TimedSegment> segmentsInTime(const PartitionDir& partition, const RunContext& context);

} // namespace core
