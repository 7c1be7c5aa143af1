// Only data batches count. Transaction markers, and the empty batches that compaction leaves, are never compressed, so
// a transactional topic would look uncompressed by its very last batch.
//
// Batches can only be walked forwards. The search for the last one therefore starts at the last entry of the offset
// index. If only markers follow, it starts again further back, and then tries the segment before.

#include "core/diagnosis/inventory/log_ends.h"

#include <algorithm>

#include "core/format/last_indexed.h"
#include "core/storage/segment/batch_finder.h"

namespace core {

namespace {

constexpr int kMostHeadersInWalk = 4096;
constexpr std::size_t kMostSegmentsAtEnd = 4;
/// With the default index.interval.bytes, these are 64 KiB of markers.
constexpr std::size_t kEntriesBack = 16;

enum class WalkTo : std::uint8_t { FirstDataBatch, LastDataBatch };

struct FoundDataBatch {
    BatchHeader header;
    bool walkWasCutShort = false;             // so later data batches may follow
    std::optional<TimestampMs> earliest = {}; // of a first batch and those right after it
};

bool holdsRecords(const BatchHeader& header)
{
    return !header.isControl() && header.count != 0 && header.codec() != CodecId::Unknown;
}

std::optional<FoundDataBatch> dataBatchFrom(Bytes log, std::uint64_t pos, WalkTo goal)
{
    std::optional<FoundDataBatch> found;
    for (int read = 0; read < kMostHeadersInWalk; ++read) {
        const std::optional<BatchHeader> header = wholeEntryAt(log, pos);
        if (!header || !plausibleHeader(*header)) {
            return found;
        }
        if (holdsRecords(*header)) {
            found = FoundDataBatch{.header = *header};
        }
        if (found && goal == WalkTo::FirstDataBatch) {
            return found;
        }
        pos = header->end();
    }

    if (found) {
        found->walkWasCutShort = pos < log.size();
    }
    return found;
}

/// The positions at which to look for the last data batch, the latest first.
std::vector<std::uint64_t> startsNearEnd(const PartitionDir& partition, const Segment& segment, Bytes log)
{
    constexpr std::size_t kWalkedWhole = 16'384; // cheaper than opening the index
    if (log.size() <= kWalkedWhole || !segment.index) {
        return {0};
    }
    const Result<FileContent> content = openFile(partition, segment.index->name);
    if (!content) {
        return {0};
    }

    const OffsetIndexView index(content.value(), segment.base);
    std::vector<std::uint64_t> starts{lastIndexedPosition(index, log)};
    if (const std::size_t entries = index.entries(); entries > kEntriesBack) {
        const auto position = static_cast<std::uint64_t>(index.at(entries - kEntriesBack).position);
        starts.push_back(std::min(position, starts.front()));
    }
    starts.push_back(0);
    return starts;
}

/// Messages of Kafka 0.9 and older have no time.
std::optional<TimestampMs> timeOfBatch(const BatchHeader& header)
{
    return header.maxTimestamp.value >= 0 ? std::optional(header.maxTimestamp) : std::nullopt;
}

/// One record that is dated in the future gives its whole batch that time, so the next batches have a say too.
std::optional<FoundDataBatch> firstDataBatchOf(Bytes log)
{
    constexpr int kDatingBatches = 4;
    std::optional<FoundDataBatch> first = dataBatchFrom(log, 0, WalkTo::FirstDataBatch);
    if (!first) {
        return std::nullopt;
    }

    first->earliest = timeOfBatch(first->header);
    std::optional<FoundDataBatch> next = first;
    for (int read = 1; read < kDatingBatches && next && first->earliest; ++read) {
        next = dataBatchFrom(log, next->header.end(), WalkTo::FirstDataBatch);
        if (next && timeOfBatch(next->header)) {
            first->earliest = std::min(first->earliest, timeOfBatch(next->header));
        }
    }
    return first;
}

std::optional<FoundDataBatch> dataBatchIn(const PartitionDir& partition, const Segment& segment, WalkTo goal)
{
    const Result<FileContent> content = openFile(partition, segment.log.name);
    if (!content) {
        return std::nullopt;
    }
    const Bytes log = content.value().bytes();
    if (goal == WalkTo::FirstDataBatch) {
        return firstDataBatchOf(log);
    }
    for (const std::uint64_t start : startsNearEnd(partition, segment, log)) {
        if (std::optional<FoundDataBatch> found = dataBatchFrom(log, start, goal)) {
            return found;
        }
    }
    return std::nullopt;
}

std::optional<FoundDataBatch> dataBatchAtEnd(const PartitionDir& partition, WalkTo goal)
{
    const std::vector<Segment>& segments = partition.segments;
    std::size_t tried = 0;
    for (std::size_t i = 0; i < segments.size() && tried < kMostSegmentsAtEnd; ++i) {
        const Segment& segment = segments[goal == WalkTo::FirstDataBatch ? i : segments.size() - 1 - i];
        if (segment.log.size == 0) {
            continue;
        }
        ++tried;
        if (std::optional<FoundDataBatch> found = dataBatchIn(partition, segment, goal)) {
            return found;
        }
    }
    return std::nullopt;
}

} // namespace

LogEnds readLogEnds(const PartitionDir& partition)
{
    LogEnds ends;
    if (const std::optional<FoundDataBatch> first = dataBatchAtEnd(partition, WalkTo::FirstDataBatch)) {
        ends.oldest = first->earliest;
        ends.firstCodec = first->header.codec();
    }
    if (const std::optional<FoundDataBatch> last = dataBatchAtEnd(partition, WalkTo::LastDataBatch)) {
        ends.lastCodec = last->header.codec();
        // Without an index the walk can end in the middle of a segment, and the log would seem to span less time.
        if (!last->walkWasCutShort) {
            ends.newest = timeOfBatch(last->header);
        }
    }
    return ends;
}

} // namespace core
