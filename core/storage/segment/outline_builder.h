#pragma once
// Makes the outline of a segment from its walk. The batches are divided into sections, in which each is valid, has a
// record at every offset, and continues the offsets and the leader epoch of the one before. So damage, a gap or an
// election ends a section, and so does an offset that another file speaks of, such as that of a producer snapshot.
//
// These are the landmarks of a section:
//   - The first and the last few batches of each producer. A broker remembers five, to recognise a retry.
//   - Each transaction marker, and the first and the last few batches of each transaction.
//   - The batches around a break in a producer's sequence numbers, or around a repeated batch without a producer.
//   - The newest and the oldest batch.
//   - One in every block of offsets and every few megabytes, so that little is read to see the batches of one place.
//
// Some segments have no outline: those with messages of magic 0 or 1 or an unreadable marker, and those that are mostly
// landmarks, as after compaction or with tiny transactions.

#include <array>
#include <unordered_map>

#include "core/storage/segment/decode.h"
#include "core/storage/segment/segment_outline.h"

namespace core {

class OutlineBuilder {
public:
    /// The outline will be exact at `exactOffsets`, which are sorted and outlive this object.
    explicit OutlineBuilder(FileContent log, std::span<const Offset> exactOffsets = {});
    OutlineBuilder(const OutlineBuilder&) = delete;
    OutlineBuilder& operator=(const OutlineBuilder&) = delete;

    /// Takes the next block of a walk that began at position 0.
    void take(const WalkBlock& block);
    /// Keeps the outline of the first `walkedBytes`, if they have one.
    void finish(std::uint64_t walkedBytes, std::uint64_t goodPrefix, SegmentSummaries& summaries);

private:
    using Landmark = SegmentOutline::Landmark;
    static constexpr std::size_t kRemembered = 5;

    /// The batches without a producer ID count as one producer.
    struct Producer {
        std::array<Landmark, kRemembered> recent = {}; // a ring
        std::array<bool, kRemembered> isOmitted = {};  // false for an unused slot, too
        std::size_t latest = 0;
        std::uint32_t records = 0;
        std::size_t toKeep = kRemembered + 1; // this many of its next batches are landmarks
    };
    /// The batch that has the newest or the oldest time so far.
    struct Extreme {
        TimestampMs time = {};
        const Landmark* batch = nullptr; // in a producer's ring, which spares a copy while the times rise
    };

    void take(const WalkedBatch& batch);
    void takeOutsideSection(const WalkedBatch& batch);
    void takeInSection(const BatchHeader& header);
    void beginSection(const BatchHeader& header);
    void endSection();
    Producer& producerOf(const BatchHeader& header);
    bool continuesProducer(const Producer& producer, const BatchHeader& header) const;
    void keepAroundChange(Producer& producer, const BatchHeader& header);
    void noteTime(const Landmark& slot, const BatchHeader& header);
    void keep(Producer& producer, std::size_t slot);
    void keepRecent(Producer& producer);
    void keep(const Landmark& landmark);
    void copyMarker(const BatchHeader& header);

    FileContent log_;
    std::span<const Offset> exactOffsets_; // those not yet passed
    std::size_t mostLandmarks_;
    BatchDecoder decoder_;
    SegmentOutline outline_;
    SegmentOutline::Sums sums_;
    Offset reached_; // after the highest offset of a valid batch
    bool hasFailed_ = false;

    // Of the current section:
    std::optional<SegmentOutline::Section> section_;
    std::uint64_t endPos_ = 0;
    std::int32_t leaderEpoch_ = 0;
    std::int64_t digestBlock_ = 0;
    std::uint64_t landmarkDueAt_ = 0;
    std::unordered_map<std::int64_t, Producer> producers_;
    std::int64_t latestProducerId_ = 0;
    Producer* latestProducer_ = nullptr;
    enum ExtremeKind : std::uint8_t { NewestWithProducer, NewestWithoutProducer, Oldest, kExtremeKinds };
    std::array<Extreme, kExtremeKinds> extremes_ = {};
    std::array<Landmark, kExtremeKinds> savedExtremes_ = {}; // those that have left their ring
};

} // namespace core
