#pragma once
// The bytes that were written in each interval of time. The intervals widen as the log goes on, so that there are never
// more than about a hundred.

#include <cstdint>
#include <vector>

#include "core/format/batch.h"
#include "core/size/size_classes.h"

namespace core {

struct WriteInterval {
    TimestampMs start = {};
    Offset first = {};
    Offset last = {};
    std::uint64_t storedBytes = 0;
    SizeClasses records = {};
};

class WriteRate {
public:
    /// Takes the batches in the order of the log, and returns the interval of this one, which is valid until the next
    /// call. Null until a batch has had a timestamp.
    WriteInterval* add(const BatchHeader& batch);

    std::int64_t intervalMs() const { return intervalMs_; }
    /// In order. Intervals without a batch are left out.
    const std::vector<WriteInterval>& intervals() const { return intervals_; }
    /// From the first to the latest timestamp.
    std::int64_t durationMs() const { return latest_ - first_; }

private:
    TimestampMs startOf(TimestampMs time) const { return {time.value - time.value % intervalMs_}; }
    void widenIntervals();

    std::vector<WriteInterval> intervals_;
    std::int64_t intervalMs_ = 1;
    TimestampMs first_ = {-1};
    TimestampMs latest_ = {-1};
};

} // namespace core
