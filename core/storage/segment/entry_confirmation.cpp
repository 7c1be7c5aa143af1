#include "core/storage/segment/entry_confirmation.h"

#include <bit>
#include <optional>

#include "core/storage/segment/lookup.h"

namespace core {

namespace {

class LazyFile {
public:
    LazyFile(const PartitionDir& partition, std::string name)
        : partition_(&partition)
        , name_(std::move(name))
    {
    }

    /// Empty if the file cannot be read.
    const FileContent& content()
    {
        if (!content_) {
            content_ = openFileOrEmpty(*partition_, name_);
        }
        return *content_;
    }

private:
    const PartitionDir* partition_;
    std::string name_;
    std::optional<FileContent> content_;
};

std::optional<BatchHeader> batchStartingAt(const FileContent& log, std::int64_t position)
{
    const bool isInside = position >= 0 && static_cast<std::uint64_t>(position) < log.size();
    return isInside ? batchAt(log.bytes(), static_cast<std::uint64_t>(position)) : std::nullopt;
}

/// The header of a compressed legacy batch has only its last offset.
bool mayHoldOffset(const BatchHeader& batch, Offset offset)
{
    return offset <= batch.lastOffset && (batch.isLegacy() || batch.baseOffset <= offset);
}

/// Scans from the offset index entry before it, as a fetch does.
std::optional<BatchHeader> scanToOffset(const FileContent& log, const OffsetIndexView& index, std::size_t entries,
                                        Offset offset)
{
    constexpr int kMostScannedBatches = 1000;
    const std::optional<std::size_t> slot = floorSlot(
        entries, kOffsetEntryBytes, offset.value, [&index](std::size_t each) { return index.at(each).offset.value; });

    std::optional<BatchHeader> batch = batchStartingAt(log, slot ? index.at(*slot).position : 0);
    for (int scanned = 0; batch && batch->lastOffset < offset && scanned < kMostScannedBatches; ++scanned) {
        batch = batchStartingAt(log, static_cast<std::int64_t>(batch->end()));
    }
    return batch && mayHoldOffset(*batch, offset) ? batch : std::nullopt;
}

bool areOneBitApart(std::int64_t one, std::int64_t other)
{
    return std::has_single_bit(static_cast<std::uint64_t>(one ^ other));
}

/// For the fields of 32 bits, whose sign would otherwise count as 33.
bool areOneBitApartInInt32(std::int64_t one, std::int64_t other)
{
    return std::has_single_bit(static_cast<std::uint32_t>(one ^ other));
}

} // namespace

std::function<bool(const OffsetEntry&)> offsetEntryConfirmation(const PartitionDir& partition, const Segment& segment)
{
    return [log = LazyFile(partition, segment.log.name)](const OffsetEntry& entry) mutable {
        const std::optional<BatchHeader> batch = batchStartingAt(log.content(), entry.position);
        return batch && (batch->lastOffset == entry.offset || batch->baseOffset == entry.offset);
    };
}

std::optional<std::int64_t> rightPositionOf(const PartitionDir& partition, const Segment& segment,
                                            const OffsetIndexView& index, std::size_t slot)
{
    const Offset offset = index.at(slot).offset;
    LazyFile log(partition, segment.log.name);
    const std::optional<BatchHeader> batch = scanToOffset(log.content(), index, /*entries=*/slot, offset);
    if (!batch || (batch->lastOffset != offset && batch->baseOffset != offset)) {
        return std::nullopt;
    }
    return batch->pos.value;
}

std::function<bool(const TimeEntry&)> timeEntryConfirmation(const PartitionDir& partition, const Segment& segment)
{
    return [log = LazyFile(partition, segment.log.name), base = segment.base,
            indexFile = LazyFile(partition, segmentFileName(segment.base, ".index")),
            entries = std::optional<std::size_t>()](const TimeEntry& entry) mutable {
        const OffsetIndexView index(indexFile.content(), base);
        if (!entries) { // counting them reads the zeros of a preallocated file
            entries = index.entries();
        }
        const std::optional<BatchHeader> batch = scanToOffset(log.content(), index, *entries, entry.offset);
        return batch && batch->maxTimestamp == entry.timestamp;
    };
}

bool isOneBitOff(const PartitionDir& partition, const Segment& segment, const OffsetIndexView& index, std::size_t slot)
{
    const OffsetEntry entry = index.at(slot);
    // If only the position is wrong, the offset is in order. A search for any other could scan far.
    const bool isInOrder = slot + 1 >= index.entries() || entry.offset < index.at(slot + 1).offset;
    const std::optional<std::int64_t> position =
        isInOrder ? rightPositionOf(partition, segment, index, slot) : std::nullopt;
    if (position && areOneBitApartInInt32(*position, entry.position)) {
        return true;
    }
    LazyFile log(partition, segment.log.name);
    const std::optional<BatchHeader> batch = batchStartingAt(log.content(), entry.position);
    return batch && areOneBitApartInInt32(batch->lastOffset - segment.base, entry.offset - segment.base);
}

bool isOneBitOff(const PartitionDir& partition, const Segment& segment, const TimeIndexView& index, std::size_t slot)
{
    LazyFile log(partition, segment.log.name);
    LazyFile offsetFile(partition, segmentFileName(segment.base, ".index"));
    const OffsetIndexView offsets(offsetFile.content(), segment.base);
    const std::size_t entries = offsets.entries();
    const auto timeOfBatchEndingAt = [&](Offset offset) {
        const std::optional<BatchHeader> batch = scanToOffset(log.content(), offsets, entries, offset);
        return batch && batch->lastOffset == offset ? std::optional(batch->maxTimestamp) : std::nullopt;
    };

    const TimeEntry entry = index.at(slot);
    const std::optional<TimestampMs> time = timeOfBatchEndingAt(entry.offset);
    if (time == entry.timestamp) {
        return false;
    }
    const auto relativeOffset = static_cast<std::uint32_t>(entry.offset - segment.base);
    for (std::uint32_t bit = 1; bit != 0; bit <<= 1U) {
        if (timeOfBatchEndingAt(segment.base + std::int64_t{relativeOffset ^ bit}) == entry.timestamp) {
            return true;
        }
    }
    return time && areOneBitApart(time->value, entry.timestamp.value);
}

} // namespace core
