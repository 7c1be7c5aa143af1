#include "core/report/plan/write_times.h"

#include "core/insight/record_range.h"

namespace core {

namespace {

/// Returns the timestamp of the record at `last`. If the log has no record there, as after compaction, it returns that
/// of an earlier one if readRecordRange() delivers any, and else nothing.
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
    if (range.writtenAfter || range.writtenBefore) {
        return;
    }

    // Only records are read, so the checkpoint files in the root of the log dir are not needed.
    const auto withoutRootFiles = std::make_shared<const RootState>();
    const Result<PartitionDir> partition = glancePartition(logDir, range.partition, withoutRootFiles);
    // Times are only given where the earlier one is known, so a range that begins at offset 0 gets none.
    const bool hasEarlierOffset = range.offsets.from > Offset{0};
    if (!partition || !hasEarlierOffset) {
        return;
    }

    const Offset offsetBefore = range.offsets.from + -1; // Offset has no subtraction of a number
    const std::optional<TimestampMs> previous = timestampUpTo(partition.value(), offsetBefore);
    const std::optional<TimestampMs> next = timestampAt(partition.value(), range.offsets.to, RunContext());

    // Kafka writes -1 for "no timestamp", and producers can set timestamps that are out of order. A range at the end of
    // the log has no next record, and still gets its first time.
    // A next record with -1 counts as out of order, and the range then gets no time.
    const bool hasPrevious = previous && *previous > TimestampMs{0};
    if (hasPrevious && (!next || *previous <= *next)) {
        range.writtenAfter = previous;
        range.writtenBefore = next;
    }
}

void readWriteTimes(DamagedRecords& range, std::span<const CaseLogDir> logDirs)
{
    for (const CaseLogDir& logDir : logDirs) {
        readWriteTimes(range, logDir.directory);
    }
}

} // namespace core
