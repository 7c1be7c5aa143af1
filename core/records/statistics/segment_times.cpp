// No segment is scanned. It begins at the time of its first batch, and ends at the last entry of its time index. The
// time index of the active segment lags behind, so there the last record is looked up.

#include "core/records/statistics/segment_times.h"

#include <algorithm>

#include "core/base/clock.h"
#include "core/storage/segment/lookup.h"

namespace core {

namespace {

std::optional<TimestampMs> timeOfLastRecord(const PartitionDir& partition, const RunContext& context)
{
    const std::optional<Offset> end = glanceLogEnd(partition);
    if (!end || end->value <= 0) {
        return std::nullopt;
    }
    const auto found = findOffset(partition, Offset{end->value - 1}, context, {.withTruth = false});
    return found && found.value().broker ? std::optional(found.value().broker->batch.maxTimestamp) : std::nullopt;
}

/// Nothing if neither its first batch nor its time index has a timestamp.
std::optional<TimeSpan> timesOfSegment(const PartitionDir& partition, const Segment& segment, const RunContext& context)
{
    const SegmentGlance glance = glanceSegment(partition, segment);
    std::optional<TimeSpan> times;
    includeTime(times, glance.firstTimestamp);

    // In any other batch, the base timestamp is not that of its first record.
    const std::optional<BatchHeader>& batch = glance.firstBatch;
    if (batch && batch->timestampType() == TimestampType::CreateTime && !batch->hasDeleteHorizon()) {
        includeTime(times, batch->baseTimestamp);
    }

    const bool isWritten = segment.isActive() && segment.log.size > 0;
    const std::optional<TimestampMs> ofLastRecord = isWritten ? timeOfLastRecord(partition, context) : std::nullopt;
    includeTime(times, ofLastRecord ? ofLastRecord : glance.lastTimestamp);
    return times;
}

} // namespace

void TimeSpan::include(const TimeSpan& other)
{
    first = std::min(first, other.first);
    last = std::max(last, other.last);
}

void includeTime(std::optional<TimeSpan>& span, std::optional<TimestampMs> time)
{
    if (!time || time->value < 0 || time->value >= kYear10000) {
        return;
    }
    const TimeSpan moment{.first = time->value, .last = time->value};
    span = span.value_or(moment);
    span->include(moment);
}

std::vector<TimedSegment> segmentsInTime(const PartitionDir& partition, const RunContext& context)
{
    std::vector<std::optional<TimeSpan>> times;
    for (const Segment& segment : partition.segments) {
        if (context.stopRequested()) {
            return {};
        }
        times.push_back(timesOfSegment(partition, segment, context));
    }
    const auto firstKnown = std::ranges::find_if(times, &std::optional<TimeSpan>::has_value);
    if (firstKnown == times.end()) {
        return {};
    }

    std::vector<TimedSegment> placed;
    std::int64_t reached = firstKnown->value_or(TimeSpan()).first;
    for (std::size_t i = 0; i < times.size(); ++i) {
        const Segment& segment = partition.segments[i];
        TimeSpan own = times[i].value_or(TimeSpan{.first = reached, .last = reached});

        // Without a time index, the start of the next segment is all that tells how far this one reaches.
        const bool lacksTimeIndex = !segment.timeIndex || segment.timeIndex->size == 0;
        if (lacksTimeIndex && i + 1 < times.size()) {
            own.last = std::max(own.last, times[i + 1].value_or(own).first);
        }
        // One record that is dated ahead stays the last entry of the time index.
        if (i + 1 < times.size() && times[i + 1] && times[i + 1]->first > own.first) {
            own.last = std::min(own.last, times[i + 1]->first);
        }
        placed.push_back(
            {.base = segment.base.value, .bytes = segment.log.size, .times = own, .active = segment.isActive()});
        reached = own.last;
    }
    return placed;
}

} // namespace core
