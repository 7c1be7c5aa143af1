#pragma once
// Nearly every batch of a log just continues the one before it. An outline keeps the headers of the few that say
// something new, the landmarks, and stands in for a walk: it hands on each landmark as it is, and all batches between
// two landmarks as one merged batch without a producer. So 1 GiB becomes some kilobytes, and code that follows offsets,
// leader epochs, times or producers gets the same result as from the file. outline_builder.h says what is a landmark.
//
// Code that needs every batch, such as the check of an index, cannot use an outline.

#include <functional>
#include <vector>

#include "core/base/hash.h"
#include "core/storage/segment/walk.h"

namespace core {

/// The batches of a merged one all end in the same block of this many offsets.
inline constexpr std::int64_t kOffsetsInDigestBlock = std::int64_t{1} << 14;

/// What a batch adds to a digest. Its CRC stands for its records. But each run of `seglens scrub` fills the records
/// with other bytes, so of a scrubbed batch only the header can be compared.
inline std::uint64_t digestOfBatch(const BatchHeader& header)
{
    const auto content = header.isScrubbed() ? static_cast<std::uint32_t>(header.maxTimestamp.value) : header.crc;
    return hashOf(static_cast<std::uint64_t>(header.lastOffset.value), content);
}

/// A batch that can be decoded: `header.pos` is its position in `bytes`.
struct BatchInBytes {
    Bytes bytes;
    BatchHeader header;
};

class SegmentOutline {
public:
    /// Given a merged batch, once all before it was handed on. True has its batches read from the file instead.
    using NeedsBatches = std::function<bool(const BatchHeader& merged)>;

    /// Acts as walkLog() from the position `from`. `log` is the outlined file, or its part before the first damage.
    Result<WalkSummary> replay(const FileContent& log, std::uint64_t from, const RunContext& context,
                               const WalkSink& sink, const NeedsBatches& needsBatches = {}) const;
    /// Whether a landmark begins or ends at this position.
    bool canReplayFrom(std::uint64_t pos) const;

    /// Whether the landmarks tell all about the producers and the batch at this offset.
    bool isExactAt(Offset offset) const;
    /// Whether only offsets that belong in this segment were merged. Others are judged one batch at a time.
    bool fits(const Segment& segment) const;
    std::uint64_t goodPrefix() const { return goodPrefix_; }
    TimestampMs maxTimestamp() const;
    /// The position of the last landmark that begins before `pos`, or 0.
    std::uint64_t landmarkBefore(std::uint64_t pos) const;

    /// The sum of digestOfBatch() for the batches of a merged one.
    std::uint64_t digestOfMerged(const BatchHeader& merged) const;
    /// For a transaction marker, its copy in this outline. For any other batch, its place in `log`.
    BatchInBytes locate(Bytes log, const BatchHeader& header) const;

private:
    friend class OutlineBuilder;

    /// Running sums over the batches of the segment. The differences between two landmarks give their merged batch.
    struct Sums {
        std::uint64_t digest = 0;
        std::uint32_t batches = 0;
        std::uint32_t transactional = 0;

        void add(const BatchHeader& header)
        {
            digest += digestOfBatch(header);
            ++batches;
            transactional += std::uint32_t{header.isTransactional()};
        }
    };
    struct Landmark {
        BatchHeader header;
        Sums before;
        std::uint32_t computedCrc = 0;
        std::uint32_t producerRecordsBefore = 0; // of its producer, since the beginning of its section
    };
    /// Consecutive batches, of which some may be merged.
    struct Section {
        Offset first = {};
        Offset lastOfFirstBatch = {};
        Offset last = {};
    };
    struct MarkerCopy {
        FilePos inLog = {};
        FilePos inCopies = {};
    };

    std::vector<Landmark>::const_iterator firstLandmarkFrom(std::uint64_t pos) const;
    static WalkedBatch mergedBetween(const Landmark& before, const Landmark& after);

    // All in the order of the file.
    std::vector<Landmark> landmarks_;
    std::vector<DamagedRange> damage_;
    std::vector<Section> sections_;
    std::vector<MarkerCopy> markers_;
    std::vector<std::byte> markerBytes_;
    std::uint64_t goodPrefix_ = 0;
};

/// Where to decode a batch of this block without reading the file again, if it is a transaction marker.
inline BatchInBytes locateBatch(const WalkBlock& block, const BatchHeader& header)
{
    const Bytes log = block.log->bytes();
    return block.outline != nullptr ? block.outline->locate(log, header) : BatchInBytes{log, header};
}

} // namespace core
