#include "core/diagnosis/check_log_dir/startup_reading.h"

#include "core/diagnosis/incidents/incident.h"
#include "core/format/batch.h"
#include "core/format/index.h"

namespace core {

namespace {

/// The newest timestamp of the batches from the last entry of the offset index on.
TimestampMs newestTimestampAtEnd(const PartitionDir& partition, const Segment& segment)
{
    const OffsetIndexView index(openFileOrEmpty(partition, segment.index), segment.base);
    const FileContent log = openFileOrEmpty(partition, segment.log.name);
    const std::size_t entries = index.entries();

    TimestampMs newest{-1};
    auto pos = static_cast<std::uint64_t>(entries > 0 ? std::max(index.at(entries - 1).position, 0) : 0);
    while (pos < log.size() && frameAt(log.bytes(), pos).state == Frame::State::Whole) {
        const std::optional<BatchHeader> header = readBatchHeader(log.bytes(), pos);
        if (!header) {
            break;
        }
        newest = std::max(newest, header->maxTimestamp);
        pos = header->end();
    }
    return newest;
}

/// Retention takes the age of a segment from the last entry of its time index, and stops at the first young one.
bool expiresByWrongTimeIndex(const PartitionDir& partition, TimestampMs oldestKept)
{
    for (const Segment& segment : partition.segments) {
        const TimeIndexView times(openFileOrEmpty(partition, segment.timeIndex), segment.base);
        const std::size_t entries = times.entries();
        const TimestampMs age = entries > 0 ? times.at(entries - 1).timestamp : TimestampMs{segment.log.mtimeMs};
        if (age >= oldestKept) {
            return false;
        }
        if (newestTimestampAtEnd(partition, segment) >= oldestKept) {
            return true;
        }
    }
    return false;
}

} // namespace

bool loadsUnharmed(const PartitionStart& start)
{
    return !start.failure && start.lost.empty() && strayAction(start) == nullptr;
}

bool mayLoseRecordsAfterLoading(const PartitionDir& partition, CheckOptions options, TimestampMs now,
                                const RunContext& context)
{
    options.depth = Depth::Glance;
    bool isSuspect = false;
    const auto note = [&isSuspect](const Finding& finding) {
        isSuspect = isSuspect || isProblem(finding) || finding.has(Trait::Unsettled);
    };
    if (!checkPartition(partition, options, context, note) || isSuspect) {
        return true;
    }

    const std::int64_t retentionMs = options.settings.retentionMs;
    const bool endsWhole = partition.segments.empty() || glanceSegmentEnd(partition, partition.segments.back());
    return !endsWhole || (retentionMs >= 0 && expiresByWrongTimeIndex(partition, now + -retentionMs));
}

} // namespace core
