#include "core/storage/damage/copy_witnesses.h"

#include <algorithm>

#include "core/storage/segment/walk.h"

namespace core {

namespace {

/// The entries of an index, as far as their offsets rise. What follows is corrupt, and proves nothing.
template <class Entry>
std::vector<Entry> risingEntriesOf(const PartitionDir& partition, const std::optional<DirEntry>& file, Offset base)
{
    const IndexView<Entry> index(openFileOrEmpty(partition, file), base);
    std::vector<Entry> entries;
    for (std::size_t slot = 0, count = index.entries(); slot < count; ++slot) {
        const Entry entry = index.at(slot);
        if (!entries.empty() && entry.offset <= entries.back().offset) {
            break;
        }
        entries.push_back(entry);
    }
    return entries;
}

} // namespace

CopyWitnesses::CopyWitnesses(const PartitionDir& partition, const Segment& segment, bool hasOwnBatches)
    : offsets_(risingEntriesOf<OffsetEntry>(partition, segment.index, segment.base))
    , times_(risingEntriesOf<TimeEntry>(partition, segment.timeIndex, segment.base))
{
    if (!partition.leaderEpochs || partition.leaderEpochs->fault) {
        return;
    }
    epochs_ = partition.leaderEpochs->entries;
    std::ranges::stable_sort(epochs_, {}, &EpochEntry::startOffset);

    // A broker that starts with an emptied active segment begins its next epoch at that segment's base offset.
    if (segment.isActive() && !hasOwnBatches && !epochs_.empty() && epochs_.back().startOffset == segment.base) {
        epochs_.pop_back();
    }
}

bool CopyWitnesses::contradict(const BatchHeader& batch) const
{
    return contradictByOffsetIndex(batch) || contradictByTimeIndex(batch) || contradictByEpochs(batch);
}

bool CopyWitnesses::confirm(const FileContent& log) const
{
    bool hasIndexedBatch = false;
    bool isContradicted = false;
    const auto takeBlock = [&](const WalkBlock& block) {
        for (const WalkedBatch& batch : block.batches) {
            if (batch.crcValid()) {
                const auto entry = std::ranges::lower_bound(times_, batch.header.baseOffset, {}, &TimeEntry::offset);
                hasIndexedBatch |= entry != times_.end() && entry->offset <= batch.header.lastOffset;
                isContradicted |= contradict(batch.header);
            }
        }
        return !isContradicted;
    };
    return !times_.empty() && walkLog(log, {}, {.threads = 1}, takeBlock) && hasIndexedBatch && !isContradicted;
}

/// An entry has the position at which an append began, and an offset of that append. A follower appends several
/// batches at once.
bool CopyWitnesses::contradictByOffsetIndex(const BatchHeader& batch) const
{
    const auto entry = std::ranges::lower_bound(offsets_, batch.baseOffset, {}, &OffsetEntry::offset);

    // The header of a compressed legacy batch has only its last offset, so an entry with a lower one can be its own.
    const std::int64_t latestEarlierEntry = batch.isLegacy() ? batch.pos.value : batch.pos.value - 1;
    if (entry != offsets_.begin() && std::prev(entry)->position > latestEarlierEntry) {
        return true;
    }
    if (entry == offsets_.end() || entry->position <= batch.pos.value) {
        return false;
    }
    return entry->offset <= batch.lastOffset || static_cast<std::uint64_t>(entry->position) < batch.end();
}

/// An entry has the largest timestamp so far, and an offset of the batch that has it.
bool CopyWitnesses::contradictByTimeIndex(const BatchHeader& batch) const
{
    const auto entry = std::ranges::lower_bound(times_, batch.baseOffset, {}, &TimeEntry::offset);
    if (entry == times_.end()) {
        return false;
    }
    const bool isOfThisBatch = entry->offset <= batch.lastOffset;
    return isOfThisBatch ? batch.maxTimestamp != entry->timestamp : batch.maxTimestamp > entry->timestamp;
}

bool CopyWitnesses::contradictByEpochs(const BatchHeader& batch) const
{
    const auto next = std::ranges::upper_bound(epochs_, batch.baseOffset, {}, &EpochEntry::startOffset);
    if (batch.partitionLeaderEpoch < 0 || next == epochs_.begin()) {
        return false;
    }

    // After a crash, the checkpoint can lack the newest epochs.
    const std::int32_t epoch = std::prev(next)->epoch;
    return next == epochs_.end() ? batch.partitionLeaderEpoch < epoch : batch.partitionLeaderEpoch != epoch;
}

} // namespace core
