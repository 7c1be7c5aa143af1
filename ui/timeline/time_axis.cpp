// The knots of the timeline's axis of time, on which a place is a millisecond.
//
// The log is drawn in the order of its offsets, so the axis can never run backwards. A segment that is dated before its
// predecessors therefore has no width. Inside a segment, the points of its write rate place the offsets.

#include <algorithm>

#include "ui/timeline/timeline_data.h"

namespace ui {

namespace {

/// A segment ends where the next one begins if it has no time index, or if a record that is dated ahead is its last
/// entry.
std::optional<std::int64_t> lastTimeOfRow(const TimelineData& data, std::size_t row)
{
    const TimelineSegment& segment = data.segments[row];
    const std::optional<std::int64_t> next =
        row + 1 < data.segments.size() ? data.segments[row + 1].firstTime : std::nullopt;
    const bool reachesNext =
        segment.firstTime && (!segment.lastTime || (segment.firstTime < next && next < segment.lastTime));
    return reachesNext ? next : segment.lastTime;
}

} // namespace

void TimelineAxis::addTimes(const TimelineData& data)
{
    std::int64_t reached = data.firstTime.value_or(0);
    for (std::size_t row = 0; row < data.segments.size(); ++row) {
        const TimelineSegment& segment = data.segments[row];
        const std::int64_t from = std::max(reached, segment.firstTime.value_or(reached));
        reached = std::max(from, lastTimeOfRow(data, row).value_or(from));
        segments_.push_back({from, reached});

        knots_.push_back({segment.base, from});
        if (segment.hasTraffic(core::SegmentTraffic::Kind::Rate)) {
            for (const core::TrafficPoint& point : segment.traffic->points) {
                const bool isInside = point.time.value > knots_.back().place && point.time.value < reached &&
                                      point.offset.value > segment.base && point.offset.value < segment.end;
                if (isInside) {
                    knots_.push_back({point.offset.value, point.time.value});
                }
            }
        }
        knots_.push_back({segment.end, reached});
    }
}

} // namespace ui
