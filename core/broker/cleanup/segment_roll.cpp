#include "core/broker/cleanup/segment_roll.h"

#include <algorithm>
#include <charconv>
#include <limits>

#include "core/base/clock.h"
#include "core/broker/startup/segment_rebuild.h"
#include "core/storage/segment/cleanup_policy.h"
#include "core/storage/settings/setting_value.h"

namespace core {

namespace {

constexpr std::int64_t kDefaultSegmentMs = 604'800'000;

std::int64_t slotsOf(const Settings& settings, std::size_t entryBytes)
{
    return settings.segmentIndexBytes / static_cast<std::int64_t>(entryBytes);
}

SegmentRoll rollOf(const Segment& segment, const SegmentGlance& glance, const std::optional<BatchHeader>& next,
                   const Settings& settings)
{
    SegmentRoll roll;
    roll.segment = segment.base;
    roll.bytes = static_cast<std::int64_t>(segment.log.size);
    roll.indexEntries = glance.offsetEntries;
    roll.timeEntries = glance.timeEntries;
    if (next) {
        roll.nextBytes = static_cast<std::int64_t>(next->size);
        if (glance.firstTimestamp && next->maxTimestamp.value >= 0) {
            roll.waitedMs = next->maxTimestamp - *glance.firstTimestamp;
        }
        if (next->lastOffset - segment.base > kMostRelative) {
            roll.reason = RollReason::Offsets;
        }
    }
    const auto offsetEntries = static_cast<std::int64_t>(glance.offsetEntries);
    const auto timeEntries = static_cast<std::int64_t>(glance.timeEntries);
    // A time index is full one entry early: the last slot is reserved for the entry that the roll may add. All other
    // time entries are written together with an offset entry.
    const std::int64_t beforeRoll = std::max(timeEntries - 1, std::min(timeEntries, offsetEntries));
    const bool indexFull = roll.bytes > 0 && (offsetEntries >= slotsOf(settings, kOffsetEntryBytes) ||
                                              beforeRoll >= slotsOf(settings, kTimeEntryBytes) - 1);
    if (roll.bytes > settings.segmentBytes - roll.nextBytes.value_or(0)) {
        roll.reason = RollReason::Size;
    } else if (roll.reason != RollReason::Offsets && roll.waitedMs && roll.bytes > 0 &&
               *roll.waitedMs > segmentMsOf(settings)) {
        roll.reason = RollReason::Time;
        roll.limitMs = segmentMsOf(settings);
    } else if (roll.reason != RollReason::Offsets && indexFull) {
        roll.reason = RollReason::IndexFull;
    }
    return roll;
}

/// No segment exceeds segment.bytes or spans more than segment.ms, so the largest and the longest bound both limits.
/// A roll that would have exceeded only one of the bounds points to that limit, if several do.
void inferRolls(std::vector<SegmentRoll>& rolls, std::span<const SegmentGlance> glances)
{
    constexpr std::ptrdiff_t kLeastAgreeing = 3;
    std::int64_t largest = 0;
    std::int64_t longest = 0;
    for (std::size_t i = 0; i < rolls.size(); ++i) {
        const SegmentGlance& glance = glances[i];
        largest = std::max(largest, rolls[i].compacted ? 0 : rolls[i].bytes);
        if (!rolls[i].compacted && glance.firstTimestamp >= TimestampMs{0} &&
            glance.lastTimestamp > glance.firstTimestamp) {
            longest = std::max(longest, *glance.lastTimestamp - *glance.firstTimestamp);
        }
    }
    std::int64_t shortestWait = std::numeric_limits<std::int64_t>::max();
    for (SegmentRoll& roll : rolls) {
        const bool full = roll.bytes > largest - roll.nextBytes.value_or(0);
        const bool old = longest > 0 && roll.waitedMs > longest;
        if (roll.reason == RollReason::Unknown && !roll.compacted && full != old) {
            roll.likely = full ? RollReason::Size : RollReason::Time;
            shortestWait = old ? std::min(shortestWait, roll.waitedMs.value_or(0)) : shortestWait;
        }
    }
    std::int64_t limitMs = longest; // the roundest value that fits
    for (const std::int64_t unit : {std::int64_t{1000}, kMsPerHour / 60, kMsPerHour, 24 * kMsPerHour}) {
        const std::int64_t up = (unit - longest % unit) % unit;
        limitMs = up < shortestWait - longest ? longest + up : limitMs;
    }
    for (const RollReason reason : {RollReason::Size, RollReason::Time}) {
        const bool agreed = std::ranges::count(rolls, reason, &SegmentRoll::likely) >= kLeastAgreeing;
        for (SegmentRoll& roll : rolls) {
            if (roll.likely == reason) {
                roll.likely = agreed ? reason : RollReason::Unknown;
                roll.limitMs = limitMs;
            }
        }
    }
}

} // namespace

std::int64_t segmentMsOf(const Settings& settings)
{
    std::int64_t ms = kDefaultSegmentMs;
    if (const std::optional<std::int64_t> given = givenNumber(settings, {"segment.ms", "log.roll.ms"})) {
        ms = *given;
    } else if (const std::optional<std::int64_t> hours = givenNumber(settings, {"log.roll.hours"})) {
        ms = std::min(*hours, std::numeric_limits<std::int64_t>::max() / kMsPerHour) * kMsPerHour;
    }
    const std::optional<std::int64_t> lag =
        givenNumber(settings, {"max.compaction.lag.ms", "log.cleaner.max.compaction.lag.ms"});
    return lag && configuresCompaction(settings) ? std::min(ms, *lag) : ms;
}

bool isSegmentMsAssumed(const Settings& settings)
{
    return segmentMsOf(settings) == kDefaultSegmentMs &&
           !givenNumber(settings, {"segment.ms", "log.roll.ms", "log.roll.hours"});
}

Text segmentMsText(const Settings& settings)
{
    return sentence(isSegmentMsAssumed(settings) ? TR("%1 (assumed)") : "%1", {arg::duration(segmentMsOf(settings))});
}

std::vector<SegmentRoll> segmentRolls(const PartitionDir& partition, const Settings& settings)
{
    std::vector<SegmentGlance> glances;
    glances.reserve(partition.segments.size());
    for (const Segment& segment : partition.segments) {
        glances.push_back(glanceSegment(partition, segment));
    }
    return segmentRolls(partition, glances, settings);
}

std::vector<SegmentRoll> segmentRolls(const PartitionDir& partition, std::span<const SegmentGlance> glances,
                                      const Settings& settings)
{
    std::vector<SegmentRoll> rolls;
    for (std::size_t i = 0; i + 1 < std::min(partition.segments.size(), glances.size()); ++i) {
        rolls.push_back(rollOf(partition.segments[i], glances[i], glances[i + 1].firstBatch, settings));
        if (partition.cleanerPoint > partition.segments[i].base) {
            rolls.back().compacted = true;
            rolls.back().reason = RollReason::Unknown;
        }
    }
    inferRolls(rolls, glances);
    return rolls;
}

Text nextRollText(const PartitionDir& partition, const Settings& settings)
{
    const Segment& active = partition.segments.back();
    const TextArg room =
        arg::size(std::max<std::int64_t>(0, settings.segmentBytes - static_cast<std::int64_t>(active.log.size)));
    const std::int64_t first = glanceSegment(partition, active).firstTimestamp.value_or(TimestampMs{-1}).value;
    const std::int64_t limitMs = segmentMsOf(settings);
    if (first < 0 || isSegmentMsAssumed(settings) || limitMs > std::numeric_limits<std::int64_t>::max() - first) {
        return sentence(TR("The active segment rolls at the next write once it has grown by another %1, "
                           "segment.ms of %2 has elapsed, or an index is full."),
                        {room, segmentMsText(settings)});
    }
    return sentence(TR("The active segment rolls at the next write if it has grown by another %1, the "
                       "write has a timestamp after %2, or an index is full."),
                    {room, arg::time(first + limitMs)});
}

std::string_view rollReasonName(RollReason reason)
{
    switch (reason) {
    case RollReason::Size:
        return "size";
    case RollReason::Time:
        return "time";
    case RollReason::IndexFull:
        return "index-full";
    case RollReason::Offsets:
        return "offsets";
    case RollReason::Unknown:
        break;
    }
    return "unknown";
}

Text rollText(const SegmentRoll& roll, const Settings& settings)
{
    switch (roll.reason) {
    case RollReason::Size:
        return {{TR("Rolled by size: it had %1 bytes, and %2 more would have exceeded segment.bytes (%3).")},
                {arg::count(roll.bytes), arg::count(roll.nextBytes.value_or(0)), arg::count(settings.segmentBytes)},
                {}};
    case RollReason::Time:
        return {{TR("Rolled by time: the next batch was %1 newer than the first one, more than segment.ms (%2).")},
                {arg::duration(roll.waitedMs.value_or(0)), arg::duration(segmentMsOf(settings))},
                {}};
    case RollReason::IndexFull:
        return {{TR("Rolled because an index was full: %1 entries in the offset index, %2 in the time index, "
                    "with segment.index.bytes %3.")},
                {arg::count(static_cast<std::int64_t>(roll.indexEntries)),
                 arg::count(static_cast<std::int64_t>(roll.timeEntries)), arg::count(settings.segmentIndexBytes)},
                {}};
    case RollReason::Offsets:
        return {{TR("Rolled because the next offset was more than 2147483647 above the base offset.")}, {}, {}};
    case RollReason::Unknown:
        break;
    }
    if (roll.compacted) {
        return sentence(TR("Log compaction has rewritten this segment, so the reason for the roll is unknown."));
    }
    if (roll.nextBytes && roll.waitedMs && *roll.waitedMs > 0) {
        return {{TR("These settings do not explain why the segment rolled. A segment.bytes below %1 or "
                    "a segment.ms below %2 would explain it.")},
                {arg::count(roll.bytes + *roll.nextBytes), arg::duration(*roll.waitedMs)},
                {}};
    }
    if (roll.nextBytes) {
        return {
            {TR("These settings do not explain why the segment rolled. A segment.bytes below %1 would explain it.")},
            {arg::count(roll.bytes + *roll.nextBytes)},
            {}};
    }
    return {{TR("Nothing was appended after the roll, so the reason for the roll is unknown.")}, {}, {}};
}

} // namespace core
