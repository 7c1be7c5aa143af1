// Which part of a log is cleanable, by the rules of LogCleanerManager. The pass itself is in compaction_pass.cpp.
// This file reads the cleaner's settings, finds the cleanable range, and words the forecast for the user. "lifecycle"
// in the header is resources/docs/lifecycle.md. `cleanerPoint` is the partition's entry in cleaner-offset-checkpoint,
// and givenNumber() returns a setting by its topic or broker name, or nothing if it is not set.

#include "core/broker/cleanup/compaction.h"

#include <algorithm>
#include <cmath>

#include "core/storage/settings/setting_value.h"

namespace core {

CleanerSettings cleanerSettingsOf(const Settings& settings)
{
    constexpr std::int64_t kDefaultMapBytes = 134'217'728;
    // An entry of Kafka's offset map is the MD5 of the key and an offset.
    constexpr std::int64_t kMapEntryBytes = 24;

    CleanerSettings cleaner;
    const double ratio =
        givenRatio(settings, {"min.cleanable.dirty.ratio", "log.cleaner.min.cleanable.ratio"}).value_or(-1);
    cleaner.minDirtyRatio = ratio >= 0 && ratio <= 1 ? ratio : cleaner.minDirtyRatio;
    cleaner.enabled = !isCleanerDisabled(settings);
    cleaner.minLagMs =
        givenNumber(settings, {"min.compaction.lag.ms", "log.cleaner.min.compaction.lag.ms"}).value_or(0);
    cleaner.maxLagMs = givenNumber(settings, {"max.compaction.lag.ms", "log.cleaner.max.compaction.lag.ms"});
    cleaner.deleteRetentionMs = givenNumber(settings, {"delete.retention.ms", "log.cleaner.delete.retention.ms"})
                                    .value_or(cleaner.deleteRetentionMs);

    // The cleaner threads share the buffer, and each fills its part to 90 % (log.cleaner.io.buffer.load.factor).
    const std::int64_t threads = givenNumber(settings, {"log.cleaner.threads"}).value_or(1);
    const std::int64_t mapBytes = givenNumber(settings, {"log.cleaner.dedupe.buffer.size"}).value_or(kDefaultMapBytes) /
                                  std::max<std::int64_t>(threads, 1);
    cleaner.mapKeys =
        static_cast<std::size_t>(std::clamp(mapBytes, 2 * kMapEntryBytes, kDefaultMapBytes) / kMapEntryBytes * 9 / 10);
    return cleaner;
}

double CleanableRange::dirtyRatio() const
{
    return static_cast<double>(dirtyBytes) / std::max(1.0, static_cast<double>(cleanBytes + dirtyBytes));
}

CleanableRange cleanableRange(const PartitionDir& partition, const CleanerSettings& settings,
                              std::optional<Offset> logEnd, std::optional<Offset> firstOpen, TimestampMs now)
{
    const Offset start = partition.logStart().value_or(Offset{});
    CleanableRange range{.firstDirty = partition.cleanerPoint.value_or(start)};
    // Like the broker, ignore a checkpoint outside the log, as retention or a truncation leaves it.
    if (range.firstDirty < start || (logEnd && range.firstDirty > *logEnd)) {
        range.firstDirty = start;
    }

    // The cleanable range ends before the first segment that is active, has an open transaction, or is too young.
    for (const Segment& segment : partition.segments) {
        range.firstUncleanable = segment.base;
        // As in the broker, a segment with the first dirty offset in its middle counts as both clean and dirty.
        range.cleanBytes += segment.base < range.firstDirty ? segment.log.size : 0;
        // A segment that is wholly clean adds no dirty bytes. The active one is the last, so it ends the loop.
        if (segment.isActive() || *segment.nextBase <= range.firstDirty) {
            continue;
        }

        if (firstOpen && *firstOpen < *segment.nextBase) {
            range.reason = UncleanableReason::OpenTransaction;
            break;
        }
        if (settings.minLagMs > 0) {
            const TimestampMs newest =
                glanceSegment(partition, segment).lastTimestamp.value_or(TimestampMs{segment.log.mtimeMs});
            if (now - newest < settings.minLagMs) {
                range.reason = UncleanableReason::MinLag;
                range.tooYoungUntil = newest + settings.minLagMs;
                break;
            }
        }

        range.dirtyBytes += segment.log.size;
        if (!range.dueFrom && range.dirtyRatio() > settings.minDirtyRatio) {
            range.dueFrom = segment.nextBase;
        }
    }
    return range;
}

Text cleanerStateText(const CompactionForecast& forecast)
{
    // Rounded away from the minimum, so that the two numbers never contradict the sentence.
    const double percent = forecast.range.dirtyRatio() * 100;
    const std::vector<TextArg> ratios = {
        arg::number(std::lround(forecast.isDue() ? std::ceil(percent - 1e-9) : std::floor(percent + 1e-9))),
        arg::number(std::lround(forecast.settings.minDirtyRatio * 100))};
    switch (forecast.state) {
    case CleanerState::Due:
        return sentence(TR("Compaction is due: the dirty ratio of %1 % exceeds min.cleanable.dirty.ratio (%2 %)."),
                        ratios);
    case CleanerState::DueByLag:
        return sentence(TR("Compaction is due: a dirty segment is older than max.compaction.lag.ms (%1)."),
                        {arg::duration(forecast.settings.maxLagMs.value_or(0))});
    case CleanerState::NotCompacted:
        return sentence(forecast.policy.known
                            ? TR("The log cleaner skips this log: cleanup.policy does not include compact.")
                            : TR("This log is assumed not to be compacted: cleanup.policy is unknown, and there is "
                                 "no cleaner checkpoint."));
    case CleanerState::Disabled:
        return sentence(TR("The log cleaner is disabled on this broker."));
    case CleanerState::Corrupt:
        return sentence(TR("Segment %1 is corrupt, so compaction can't be predicted. The log cleaner "
                           "may mark the partition as uncleanable."),
                        {arg::offset(forecast.firstCorrupt.value_or(Offset{}).value)});
    case CleanerState::BelowRatio:
        return sentence(
            TR("The log cleaner is idle: the dirty ratio of %1 % does not exceed min.cleanable.dirty.ratio (%2 %)."),
            ratios);
    case CleanerState::NothingCleanable:
        break;
    }
    return sentence(TR("The log cleaner is idle: there is no dirty data below the first uncleanable offset %1."),
                    {forecast.range.firstUncleanable});
}

Text uncleanableText(const CompactionForecast& forecast)
{
    const TextArg offset = arg::offset(forecast.range.firstUncleanable.value);
    if (forecast.range.reason == UncleanableReason::OpenTransaction && forecast.oldestOpen) {
        return sentence(
            TR("Cleaning stops at offset %1: producer %2 has an open transaction from offset %3."),
            {offset, arg::number(forecast.oldestOpen->producerId), forecast.oldestOpen->currentTxnFirstOffset});
    }
    if (forecast.range.tooYoungUntil) {
        return sentence(TR("Cleaning stops at offset %1: min.compaction.lag.ms protects that segment until %2."),
                        {offset, *forecast.range.tooYoungUntil});
    }
    return sentence(TR("Cleaning stops at offset %1: the active segment is never compacted."), {offset});
}

Text cleanerPassText(const CompactionForecast& forecast)
{
    if (!forecast.passEnd) {
        return {};
    }
    const SegmentCleaning& total = forecast.total;
    return sentence(TR("One pass up to offset %1 removes %2 of %3 records and changes the log size from %4 to %5."),
                    {*forecast.passEnd, arg::count(static_cast<std::int64_t>(total.removedRecords())),
                     arg::count(static_cast<std::int64_t>(total.records)), arg::fileSize(total.bytes),
                     arg::fileSize(total.bytesAfter)});
}

} // namespace core
