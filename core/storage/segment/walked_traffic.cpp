// Producers overtake each other, so single batches may be late: the points follow the largest timestamp, as the time
// index does. Timestamps count as out of order only where that misleads. Either all batches between two points lie
// behind it, or what looked like a pause was one batch that is dated ahead.

#include "core/storage/segment/walked_traffic.h"

#include <algorithm>

namespace core {

namespace {

constexpr std::int64_t kWalkedTrafficPoints = 96;

} // namespace

TrafficFollower::TrafficFollower(Offset base, std::uint64_t logBytes)
    : bytesPerPoint_(logBytes / kWalkedTrafficPoints)
    , reached_{.offset = base}
{
}

void TrafficFollower::take(const BatchHeader& header)
{
    const TrafficPoint before = reached_;
    const TimestampMs time = std::max(header.maxTimestamp, TimestampMs{-1});
    const bool hidesItsCount = header.count < 0; // a compressed message of magic 0 or 1
    reached_.offset = header.nextOffset();
    reached_.time = std::max(before.time, time);
    reached_.records += hidesItsCount ? reached_.offset - before.offset : header.count;
    largestSincePoint_ = std::max(largestSincePoint_, time);

    if (before.time.value < 0) {
        firstTime_ = time;
    } else if (time - before.time > elapsedMs() / TrafficPause::kPartOfSegment) {
        dropShortPauses();
        traffic_.pauses.push_back({before, reached_});
    } else if (time < before.time && !traffic_.pauses.empty() && traffic_.pauses.back().after.offset == before.offset) {
        deepestFallMs_ = std::max(deepestFallMs_, std::min(before.time - time, traffic_.pauses.back().ms()));
    }

    if (header.end() >= pointDueAt_) {
        addPoint();
        pointDueAt_ = header.end() + bytesPerPoint_;
    }
}

void TrafficFollower::addPoint()
{
    deepestFallMs_ = std::max(deepestFallMs_, reached_.time - largestSincePoint_);
    largestSincePoint_ = {-1};
    traffic_.points.push_back(reached_);
}

void TrafficFollower::dropShortPauses()
{
    const std::int64_t leastMs = elapsedMs() / TrafficPause::kPartOfSegment;
    std::erase_if(traffic_.pauses, [leastMs](const TrafficPause& each) { return each.ms() <= leastMs; });
}

WalkedTraffic TrafficFollower::finish()
{
    if (!traffic_.points.empty() && traffic_.points.back().offset != reached_.offset) {
        traffic_.points.push_back(reached_);
    }
    dropShortPauses();
    traffic_.isOutOfOrder = deepestFallMs_ > elapsedMs() / kWalkedTrafficPoints;
    return std::move(traffic_);
}

} // namespace core
