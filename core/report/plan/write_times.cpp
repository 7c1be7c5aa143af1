#include "core/report/plan/write_times.h"

#include "core/base/stop_scope.h"
#include "core/insight/record_range.h"

namespace core {

namespace {

/// Returns the timestamp of the record at `last`, or nothing if the log has no record there, as after compaction.
/// readRecordRange() delivers no record below `last`, so only the first one is looked at. If that is a later record, it
/// was written after the range began, and its time must not be used. This is why timestampAt() does not serve here.
std::optional<TimestampMs> timestampUpTo(const PartitionDir& partition, Offset last)
{
    std::optional<TimestampMs> timestamp;
    readRecordRange(partition, {.from = last}, RunContext(), [&](const BatchHeader&, const Record& record) {
        if (record.offset <= last) {
            timestamp = record.timestamp;
        }
        const bool readsOn = record.offset < last;
        return readsOn;
    });
    return timestamp;
}

} // namespace

void readWriteTimes(DamagedRecords& range, const std::shared_ptr<const Directory>& logDir)
{
    if (range.writtenAfter || range.writtenBefore || StopScope::stopRequested()) {
        return;
    }

    // Only records are read, so the checkpoint files in the root of the log dir are not needed.
    const auto withoutRootFiles = std::make_shared<const RootState>();
    const Result<PartitionDir> partition = glancePartition(logDir, range.partition, withoutRootFiles);
    // The later time is never given without the earlier one. No record precedes offset 0, so a range that begins there
    // gets no times.
    const bool hasEarlierOffset = range.offsets.from > Offset{0};
    if (!partition || !hasEarlierOffset) {
        return;
    }

    const Offset offsetBefore = range.offsets.from + -1; // Offset has no subtraction of a number
    const std::optional<TimestampMs> previous = timestampUpTo(partition.value(), offsetBefore);
    const std::optional<TimestampMs> next = timestampAt(partition.value(), range.offsets.to, RunContext());

    // Kafka writes -1 for "no timestamp", and producers can set timestamps that are out of order, which then bound
    // nothing. There is no `next` at the end of the log, or if the next record has no timestamp. The range then gets
    // only its earlier time.
    const bool hasPrevious = previous && *previous > TimestampMs{0};
    if (hasPrevious && (!next || *previous <= *next)) {
        range.writtenAfter = previous;
        range.writtenBefore = next;
    }
}

void readWriteTimes(DamagedRecords& range, std::span<const CaseLogDir> logDirs)
{
    // Once one log dir has given a time, the calls for the others return at once.
    for (const CaseLogDir& logDir : logDirs) {
        readWriteTimes(range, logDir.directory);
    }
}

} // namespace core
