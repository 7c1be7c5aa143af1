#include "core/report/indexes/nearest_entry.h"

#include "core/report/indexes/index_gaps.h"
#include "core/storage/segment/batch_finder.h"

namespace core {

namespace {

template <class Entry>
std::optional<std::size_t> nearestSlot(const IndexView<Entry>& index, Offset offset, OffsetSpan reach)
{
    const std::size_t entries = index.entries();
    std::size_t after = 0;
    for (std::size_t high = entries; after < high;) {
        const std::size_t middle = after + (high - after) / 2;
        if (index.at(middle).offset <= offset) {
            after = middle + 1;
        } else {
            high = middle;
        }
    }

    const bool reachesBefore = after > 0 && reach.contains(index.at(after - 1).offset);
    const bool reachesAfter = after < entries && reach.contains(index.at(after).offset);
    if (reachesAfter && (!reachesBefore || index.at(after).offset - offset < offset - index.at(after - 1).offset)) {
        return after;
    }
    return reachesBefore ? std::optional(after - 1) : std::nullopt;
}

/// Nothing unless the entry leads to a batch of its offsets.
std::optional<TimestampMs> timeAtEntry(const PartitionDir& partition, const Segment& segment, const OffsetEntry& entry)
{
    const Result<FileContent> log = openFile(partition, segment.log.name);
    const auto position = static_cast<std::uint64_t>(entry.position);
    const auto batch =
        log && position < log.value().size() ? wholeEntryAt(log.value().bytes(), position) : std::nullopt;
    if (!batch || batch->baseOffset < segment.base || batch->baseOffset > entry.offset ||
        batch->maxTimestamp.value < 0) {
        return std::nullopt;
    }
    return batch->maxTimestamp;
}

} // namespace

std::optional<NearestEntry> nearestEntry(const PartitionDir& partition, IndexFile file, Offset offset, OffsetSpan reach)
{
    const Segment* const segment = partition.segmentOf(offset);
    if (segment == nullptr) {
        return std::nullopt;
    }
    const IndexGaps indexes(partition, *segment, reach.to, segment->log.size);
    const std::optional<std::size_t> slot = file == IndexFile::TimeIndex
                                                ? nearestSlot(indexes.timeIndex(), offset, reach)
                                                : nearestSlot(indexes.offsetIndex(), offset, reach);
    if (!slot) {
        return std::nullopt;
    }
    if (file == IndexFile::TimeIndex) {
        const TimeEntry entry = indexes.timeIndex().at(*slot);
        return NearestEntry{.offset = entry.offset, .time = entry.timestamp};
    }

    const OffsetIndexView& index = indexes.offsetIndex();
    const OffsetEntry entry = index.at(*slot);
    NearestEntry nearest{.offset = entry.offset, .time = timeAtEntry(partition, *segment, entry)};
    if (*slot + 1 < index.slots() && index.at(*slot + 1).position > entry.position) {
        nearest.bytesToNext = std::int64_t{index.at(*slot + 1).position} - entry.position;
    }
    return nearest;
}

} // namespace core
