#pragma once
// What the timeline says: labels of markers and ruler, one line for whatever the pointer or the keyboard is on.

#include <QString>

#include "core/diagnosis/catalogue/finding.h"
#include "core/report/indexes/nearest_entry.h"
#include "core/report/indexes/range_figures.h"
#include "ui/timeline/rate_bars.h"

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
QString finding(const core::Text& sentence, std::uint64_t count);
QString lookName(Look look); // "loses data"

// In traffic_words.cpp:
QString segmentSize(const TimelineSegment& segment); // "845 MiB · active", "12 MiB · 31 % left"
/// Its pauses, or why it shows no rate. May be empty.
QString trafficNote(const TimelineSegment& segment);
QString rate(double perSecond);       // "206/s"
QString pauseLength(std::int64_t ms); // "2.5 h"
QString crosshair(const core::NearestEntry& entry, const TimelineData& data, std::span<const RateBar> rates);
QString range(const ValueRange& offsets, const std::optional<core::RangeFigures>& figures, const TimelineData& data);
QString unread(const UnreadPart& part);

} // namespace ui::timelineWords
