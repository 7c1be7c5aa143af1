#pragma once
// What the timeline says: labels of markers and ruler, one line for whatever the pointer or the keyboard is on.

#include <QString>

#include "core/health/catalogue/finding.h"
#include "ui/timeline/timeline_layout.h"

namespace ui::timelineWords {

QString laneName(TimelineLane lane);
QString markerLabel(const MarkerGroup& group); // "end = high watermark 2,301,878"
QString tick(TimelineAxisKind kind, std::int64_t value, std::int64_t distance,
             std::optional<std::int64_t> previous = {});
QString summary(const TimelineData& data); // "6 segments · 344 MiB · 1,097,547 offsets · 7 Oct to 30 Nov 2025"
QString segment(const TimelineSegment& segment);
QString roll(const core::SegmentRoll& roll); // "time, 2 h"; empty if it is unknown
/// What a valid batch says of itself. Its place on the axis differs if it is out of order or outside its segment.
ValueRange brickOffsets(const core::Brick& brick);
QString brickSize(const core::Brick& brick); // "4 records · 301 B"
QString brick(const core::Brick& brick);
QString epoch(const TimelineEpoch& epoch);
QString index(const TimelineSegment& segment, std::size_t kind);
QString finding(const core::Text& sentence, std::uint64_t count);
QString lookName(Look look); // "loses data"

} // namespace ui::timelineWords
