// RangeReader goes through the segments in order. In the first one that it needs, it finds its starting position by the
// offset index, or for a tail by searching for the next batch. walkLog() then delivers the batches and the corrupt
// ranges in blocks, and each batch with a valid CRC is decoded for the sink. Damage never ends the read: it is skipped,
// and only clears `intact`.

#include "core/storage/segment/record_range.h"

#include <algorithm>

namespace core {

namespace {

/// Where the offset index places `offset`; 0 unless a batch at or below that offset really starts there.
std::uint64_t indexedPosition(const PartitionDir& partition, const Segment& segment, Bytes log, Offset offset)
{
    if (!segment.index) {
        return 0;
    }
    const Result<FileContent> file = openFile(partition, segment.index->name);
    if (!file) {
        return 0;
    }

    // Binary search for the last entry at or below the offset. The zeros of a preallocated index count as above it.
    const OffsetIndexView index(file.value().bytes(), segment.base);
    std::size_t low = 0;
    for (std::size_t high = index.slots(); low < high;) {
        const std::size_t middle = low + (high - low) / 2;
        const OffsetEntry entry = index.at(middle);
        if (entry.position > 0 && entry.offset <= offset) {
            low = middle + 1;
        } else {
            high = middle;
        }
    }

    // The index may be corrupt, so the log must confirm the entry. One that points into a damaged page is no reason to
    // read the segment from its start.
    constexpr std::size_t kMostEntriesTried = 8;
    for (std::size_t back = 1; back <= std::min(low, kMostEntriesTried); ++back) {
        const auto pos = static_cast<std::uint64_t>(index.at(low - back).position);
        const std::optional<BatchHeader> header = readBatchHeader(log, pos);
        if (header && header->baseOffset >= segment.base && header->baseOffset <= offset) {
            return pos;
        }
    }
    return 0;
}

/// The tail of a log is read by skipping the bytes before it, and any other range by counting down the bytes left.
class RangeReader {
public:
    RangeReader(const PartitionDir& partition, const RecordRange& range, const RunContext& context,
                const RangeSink& sink)
        : partition_(partition)
        , from_(range.from)
        , context_{.stop = context.stop, .threads = 1}
        , sink_(sink)
    {
        if (range.tail) {
            skipBytes_ = partition.logBytes() - std::min(partition.logBytes(), range.maxBytes);
        } else {
            leftBytes_ = range.maxBytes;
        }
    }

    RangeRead run()
    {
        const bool fromStart = skipBytes_ == 0;
        for (const Segment& segment : partition_.segments) {
            if (!stopped_ && segment.log.size > skipBytes_ && (segment.isActive() || *segment.nextBase > from_)) {
                readSegment(segment);
            }
            skipBytes_ -= std::min(skipBytes_, segment.log.size);
        }
        return {.complete = fromStart && !stopped_, .intact = intact_};
    }

private:
    void readSegment(const Segment& segment)
    {
        const Result<FileContent> file = openFile(partition_, segment.log.name);
        if (!file) {
            intact_ = false;
            return;
        }
        const FileContent& log = file.value();

        WalkOptions options;
        if (skipBytes_ > 0) {
            options.from = findNextBatch(log, std::min<std::uint64_t>(skipBytes_, log.size()), context_);
        } else if (from_ > segment.base) {
            options.from = indexedPosition(partition_, segment, log.bytes(), from_);
        }

        const auto readBlock = [&](const WalkBlock& block) {
            // Only the end of the active segment may be incomplete, as it is during a write.
            for (const DamagedRange& damage : block.damage) {
                intact_ = intact_ && damage.atEnd && segment.isActive();
            }
            return std::ranges::all_of(block.batches,
                                       [&](const WalkedBatch& batch) { return readBatch(log.bytes(), batch); });
        };

        // Most samples end after a few records, and a walk scans a megabyte before it hands on the first.
        constexpr std::uint64_t kFirstStepBytes = std::uint64_t{16} << 10;
        for (std::uint64_t step = kFirstStepBytes; !stopped_ && options.from < log.size(); step *= 2) {
            options.to = options.from + step;
            const Result<WalkSummary> walked = walkLog(log, options, context_, readBlock);
            stopped_ = stopped_ || !walked || walked.value().bytes == 0;
            options.from += walked ? walked.value().bytes : 0;
        }
    }

    bool readBatch(Bytes log, const WalkedBatch& batch)
    {
        const BatchHeader& header = batch.header;
        if (!batch.crcValid()) {
            intact_ = false;
        } else if (leftBytes_ == 0 || context_.stopRequested()) {
            stopped_ = true;
        } else if (header.lastOffset >= from_) {
            leftBytes_ -= std::min(leftBytes_, header.size);
            const DecodeOutcome outcome = decoder_.decode(log, header, [&](const Record& record) {
                stopped_ = record.offset >= from_ && !sink_(header, record);
                return !stopped_;
            });
            // A batch that the sink has stopped in is not decoded to its end, which is no damage.
            intact_ = intact_ && (stopped_ || outcome.state == DecodeOutcome::State::Whole);
        }
        return !stopped_;
    }

    const PartitionDir& partition_;
    Offset from_;
    RunContext context_;
    const RangeSink& sink_;
    std::uint64_t skipBytes_ = 0;
    std::uint64_t leftBytes_ = kAllBytes;
    BatchDecoder decoder_;
    bool stopped_ = false;
    bool intact_ = true;
};

} // namespace

RangeRead readRecordRange(const PartitionDir& partition, const RecordRange& range, const RunContext& context,
                          const RangeSink& sink)
{
    return RangeReader(partition, range, context, sink).run();
}

std::optional<TimestampMs> timestampAt(const PartitionDir& partition, Offset offset, const RunContext& context)
{
    TimestampMs found{-1};
    readRecordRange(partition, {.from = offset}, context, [&found](const BatchHeader&, const Record& record) {
        found = record.timestamp;
        return false;
    });
    return found.value >= 0 ? std::optional(found) : std::nullopt;
}

} // namespace core
