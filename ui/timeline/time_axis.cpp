// The knots of the timeline's axis of time.
//
// The log is drawn in the order of its offsets, so the axis can never run backwards. Two kinds of stretches are
// therefore not to scale: a very long one is cut short, and a segment that is dated before its predecessors, or has a
// single timestamp, still gets a width. Inside a segment, the points of its write rate place the offsets.

#include <algorithm>

#include "ui/timeline/timeline_data.h"

namespace ui {

namespace {

/// Without a time index, a dated segment reaches to the next one.
std::optional<std::int64_t> lastTimeOfRow(const TimelineData& data, std::size_t row)
{
    const TimelineSegment& segment = data.segments[row];
    const bool reachesNext = !segment.lastTime && segment.firstTime && row + 1 < data.segments.size();
    return reachesNext ? data.segments[row + 1].firstTime : segment.lastTime;
}

/// For each segment, from where its predecessors end.
std::vector<ValueRange> risingTimesOf(const TimelineData& data)
{
    std::vector<ValueRange> times;
    std::int64_t reached = data.firstTime.value_or(0);
    for (std::size_t row = 0; row < data.segments.size(); ++row) {
        const std::int64_t from = std::max(reached, data.segments[row].firstTime.value_or(reached));
        reached = std::max(from, lastTimeOfRow(data, row).value_or(from));
        times.push_back({from, reached});
    }
    return times;
}

/// The median time that a segment takes. One with a single timestamp takes the time up to the next.
std::int64_t usualSegmentMs(std::span<const ValueRange> times)
{
    constexpr std::int64_t kWithoutTimes = 1000;
    std::vector<std::int64_t> lengths;
    for (std::size_t row = 0; row < times.size(); ++row) {
        const std::int64_t own = times[row].to - times[row].from;
        const std::int64_t pause = row + 1 < times.size() ? times[row + 1].from - times[row].to : 0;
        if (own > 0 || pause > 0) {
            lengths.push_back(own > 0 ? own : pause);
        }
    }
    std::ranges::sort(lengths);
    return lengths.empty() ? kWithoutTimes : lengths[(lengths.size() - 1) / 2];
}

/// For a segment whose own times give it no width. A small one gets less than the usual.
std::int64_t msBySize(const TimelineSegment& segment, const TimelineData& data, std::int64_t usualMs)
{
    const double averageBytes = static_cast<double>(data.bytes + 1) / static_cast<double>(data.segments.size());
    const double share = std::clamp(static_cast<double>(segment.bytes) / averageBytes, 0.1, 1.0);
    return std::max<std::int64_t>(1, static_cast<std::int64_t>(share * static_cast<double>(usualMs)));
}

} // namespace

void TimelineAxis::addTimes(const TimelineData& data)
{
    constexpr std::int64_t kLongest = 20; // usual segments
    constexpr std::int64_t kCutShownAs = 2;
    constexpr std::int64_t kLastPlace = std::int64_t{1} << 62;
    const std::vector<ValueRange> times = risingTimesOf(data);
    const std::int64_t usual = usualSegmentMs(times);

    std::int64_t place = 0;
    const auto advanceBy = [&](std::int64_t ms) {
        const bool isCut = ms / kLongest > usual;
        const ValueRange places{place, std::min(kLastPlace, place + (isCut ? usual * kCutShownAs : ms))};
        if (isCut) {
            cuts_.push_back(places);
            unscaled_.push_back({places});
        }
        place = places.to;
        return places;
    };

    for (std::size_t row = 0; row < times.size(); ++row) {
        const TimelineSegment& segment = data.segments[row];
        advanceBy(row == 0 ? 0 : times[row].from - times[row - 1].to);

        const std::int64_t ms = times[row].to - times[row].from;
        const std::int64_t overlapMs = times[row].from - segment.firstTime.value_or(times[row].from);
        const std::int64_t leastMs = msBySize(segment, data, usual);
        const bool lacksRoom = segment.bytes > 0 && ms <= overlapMs && ms < leastMs;
        const ValueRange places = advanceBy(lacksRoom ? leastMs : ms);
        segments_.push_back(places);

        const Knot end{segment.end, places.to, times[row].to};
        knots_.push_back({segment.base, places.from, times[row].from});
        if (lacksRoom) {
            unscaled_.push_back({places, segment.firstTime});
        } else if (segment.hasTraffic(core::SegmentTraffic::Kind::Rate)) {
            addInnerKnots(segment.traffic->points, end);
        }
        knots_.push_back(end);
    }
}

void TimelineAxis::addInnerKnots(std::span<const core::TrafficPoint> points, const Knot& end)
{
    const Knot start = knots_.back();
    for (const core::TrafficPoint& point : points) {
        const std::int64_t time = point.time.value;
        if (time <= start.value || time >= end.value || point.offset.value <= start.offset ||
            point.offset.value >= end.offset) {
            continue;
        }
        const double placesPerMs =
            static_cast<double>(end.place - start.place) / static_cast<double>(end.value - start.value);
        const std::int64_t place =
            start.place + static_cast<std::int64_t>(placesPerMs * static_cast<double>(time - start.value));
        if (place > knots_.back().place && place < end.place) {
            knots_.push_back({point.offset.value, place, time});
        }
    }
}

} // namespace ui
