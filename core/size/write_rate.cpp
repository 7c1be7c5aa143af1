#include "core/size/write_rate.h"

#include <algorithm>
#include <array>

namespace core {

namespace {

constexpr std::int64_t kMostIntervals = 96;

/// Each length is a multiple of the one before, so that intervals can be merged without reading the log again.
std::int64_t nextIntervalLength(std::int64_t ms)
{
    constexpr std::int64_t kSecond = 1000;
    constexpr std::int64_t kMinute = 60 * kSecond;
    constexpr std::int64_t kHour = 60 * kMinute;
    constexpr auto kRoundLengths = std::to_array<std::int64_t>(
        {5, 10, 50, 100, 500, kSecond, 5 * kSecond, 10 * kSecond, 30 * kSecond, kMinute, 5 * kMinute, 10 * kMinute,
         30 * kMinute, kHour, 3 * kHour, 6 * kHour, 12 * kHour, 24 * kHour});

    const auto longer = std::ranges::upper_bound(kRoundLengths, ms);
    return longer != kRoundLengths.end() ? *longer : 2 * ms;
}

} // namespace

WriteInterval* WriteRate::add(const BatchHeader& batch)
{
    // Producers set the timestamps, so they can go back. As in Kafka's time index, the largest so far counts. That also
    // makes each interval one range of offsets.
    latest_ = std::max(latest_, batch.maxTimestamp);
    if (latest_.value < 0) {
        return nullptr;
    }
    if (intervals_.empty()) {
        first_ = latest_;
    }
    while (durationMs() / intervalMs_ >= kMostIntervals) {
        widenIntervals();
    }

    if (intervals_.empty() || intervals_.back().start != startOf(latest_)) {
        intervals_.push_back({.start = startOf(latest_), .first = batch.baseOffset});
    }
    WriteInterval& interval = intervals_.back();
    interval.last = batch.lastOffset;
    interval.storedBytes += batch.size;
    return &interval;
}

void WriteRate::widenIntervals()
{
    intervalMs_ = nextIntervalLength(intervalMs_);

    std::vector<WriteInterval> merged;
    for (const WriteInterval& interval : intervals_) {
        if (merged.empty() || merged.back().start != startOf(interval.start)) {
            merged.push_back({.start = startOf(interval.start), .first = interval.first});
        }
        merged.back().last = interval.last;
        merged.back().storedBytes += interval.storedBytes;
        merged.back().records.add(interval.records);
    }
    intervals_ = std::move(merged);
}

} // namespace core
