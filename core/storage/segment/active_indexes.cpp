#include "core/storage/segment/active_indexes.h"

#include <algorithm>

#include "core/base/kafka_names.h"
#include "core/format/batch.h"

namespace core {

namespace {

/// A clean shutdown leaves the indexes of the metadata log, and of a directory that is out of use, as they are.
bool isClosedAtShutdown(const PartitionDir& partition)
{
    const std::optional<PartitionDirName>& name = partition.name;
    return !name || (name->topic != kMetadataTopic && name->state != PartitionDirState::Delete &&
                     name->state != PartitionDirState::Stray);
}

/// With each offset index entry, the broker brings the time index up to that batch. It may be just doing so for the
/// last one. Several are read because timestamps can be out of order.
TimestampMs largestDueTimestamp(const OffsetIndexView& index, Bytes log)
{
    constexpr std::size_t kMostBatchesRead = 16;
    const std::size_t entries = index.entries();

    TimestampMs largest{-1};
    for (std::size_t slot = entries - std::min(entries, kMostBatchesRead); slot + 1 < entries; ++slot) {
        const OffsetEntry entry = index.at(slot);
        const std::optional<BatchHeader> batch = validBatchAt(log, static_cast<std::uint32_t>(entry.position));
        if (batch && batch->baseOffset >= index.base() && batch->baseOffset <= entry.offset) {
            largest = std::max(largest, batch->maxTimestamp);
        }
    }
    return largest;
}

} // namespace

bool loadsActiveIndexes(const PartitionDir& partition)
{
    return partition.root->cleanMarker && isClosedAtShutdown(partition);
}

bool lacksDueTimeEntry(const PartitionDir& partition, const Segment& active)
{
    if (!active.index || !active.timeIndex || !isClosedAtShutdown(partition)) {
        return false;
    }
    const Result<FileContent> log = openFile(partition, active.log.name);
    const Result<FileContent> offsets = openFile(partition, active.index->name);
    const Result<FileContent> times = openFile(partition, active.timeIndex->name);
    if (!log || !offsets || !times) {
        return false;
    }

    // A live copy has read its files at different times, and a power cut loses pages of one file but not of another.
    // Log recovery follows both.
    const TimeIndexView index(times.value(), active.base);
    const std::size_t entries = index.entries();
    const bool isPreallocated = entries < index.slots();
    if (isPreallocated && partition.root->lock != LockState::Held) {
        return false;
    }

    // A running broker's only entry is hidden if it has the base offset, because it looks half written.
    const TimestampMs indexed = entries > 0
                                    ? index.at(entries - 1).timestamp
                                    : readBatchHeader(log.value().bytes(), 0).value_or(BatchHeader{}).maxTimestamp;
    return indexed < largestDueTimestamp({offsets.value(), active.base}, log.value().bytes());
}

bool looksClosed(const PartitionDir& partition, const TimeIndexView& index)
{
    return !partition.root->known && isClosedAtShutdown(partition) && index.slots() > 0 && index.zeroTail() == 0;
}

bool hasLeaderChangeIn(const PartitionDir& partition, const Segment& active)
{
    return partition.leaderEpochs && partition.leaderEpochs->entries.size() > 1 &&
           partition.leaderEpochs->entries.back().startOffset > active.base;
}

} // namespace core
