#include "core/storage/segment/outline_builder.h"

#include <algorithm>

#include "core/format/codec/batch_writer.h"
#include "core/storage/segment/segment_summaries.h"
#include "core/storage/segment/txn_marker.h"

namespace core {

namespace {

constexpr std::size_t kMostOutlinedProducers = 10'000;

/// An outline takes at most 14 MiB, and a twentieth of a large log.
std::size_t mostLandmarksIn(std::uint64_t logBytes)
{
    return std::min<std::size_t>(1024 + logBytes / 2048, std::size_t{1} << 17);
}

std::uint64_t mostMergedBytesIn(std::uint64_t logBytes)
{
    return std::max<std::uint64_t>(logBytes / 32, std::uint64_t{256} << 10);
}

/// Whether the batch is valid, and shows neither compaction nor anything else that a check would mention.
bool isOrdinaryBatch(const WalkedBatch& batch)
{
    constexpr int kOrdinaryAttributes = 0x3f;
    const BatchHeader& header = batch.header;
    return batch.crcValid() && header.magic == 2 && header.count > 0 && header.lastOffsetDelta == header.count - 1 &&
           (header.attributesWithoutMark() & ~kOrdinaryAttributes) == 0 && header.producerId >= -1 &&
           header.partitionLeaderEpoch >= -1 && header.nextOffset() > header.baseOffset;
}

std::int32_t sequenceAfter(const BatchHeader& header)
{
    return static_cast<std::int32_t>((std::int64_t{header.baseSequence} + header.count) & INT32_MAX);
}

bool isReadableMarker(BatchDecoder& decoder, Bytes log, const BatchHeader& header)
{
    if (header.size > 2 * kMarkerBytes || !readTxnMarker(decoder, log, header)) {
        return false;
    }
    bool hasValidVersion = false; // the broker rejects a negative one
    decoder.decode(log, header, [&hasValidVersion](const Record& record) {
        hasValidVersion = loadBe<std::int16_t>(record.value->data()) >= 0;
        return false;
    });
    return hasValidVersion;
}

template <class T>
std::uint64_t trimmedBytesOf(std::vector<T>& items)
{
    items.shrink_to_fit();
    return items.size() * sizeof(T);
}

} // namespace

OutlineBuilder::OutlineBuilder(FileContent log, std::span<const Offset> exactOffsets)
    : log_(std::move(log))
    , exactOffsets_(exactOffsets)
    , mostLandmarks_(mostLandmarksIn(log_.size()))
{
}

void OutlineBuilder::take(const WalkBlock& block)
{
    hasFailed_ = hasFailed_ || outline_.damage_.size() + block.damage.size() > mostLandmarks_;
    if (hasFailed_) {
        return;
    }
    outline_.damage_.insert(outline_.damage_.end(), block.damage.begin(), block.damage.end());
    for (auto batch = block.batches.begin(); batch != block.batches.end() && !hasFailed_; ++batch) {
        take(*batch);
    }
}

[[gnu::always_inline]] inline void OutlineBuilder::take(const WalkedBatch& batch)
{
    const BatchHeader& header = batch.header;
    if (!isOrdinaryBatch(batch) || header.baseOffset < reached_) [[unlikely]] {
        takeOutsideSection(batch);
    } else {
        const bool continuesSection = section_ && header.baseOffset == reached_ &&
                                      static_cast<std::uint64_t>(header.pos.value) == endPos_ &&
                                      header.partitionLeaderEpoch == leaderEpoch_ &&
                                      (exactOffsets_.empty() || header.lastOffset < exactOffsets_.front());
        if (!continuesSection) [[unlikely]] {
            beginSection(header);
        }
        takeInSection(header);
    }
    sums_.add(header);
}

void OutlineBuilder::takeOutsideSection(const WalkedBatch& batch)
{
    endSection();
    keep({.header = batch.header, .before = sums_, .computedCrc = batch.computedCrc});
    if (batch.crcValid()) {
        hasFailed_ = hasFailed_ || batch.header.isLegacy();
        reached_ = std::max({reached_, batch.header.lastOffset, batch.header.nextOffset()});
        copyMarker(batch.header);
    }
}

[[gnu::always_inline]] inline void OutlineBuilder::takeInSection(const BatchHeader& header)
{
    Producer& producer =
        latestProducer_ != nullptr && header.producerId == latestProducerId_ ? *latestProducer_ : producerOf(header);
    if (!continuesProducer(producer, header)) [[unlikely]] {
        keepAroundChange(producer, header);
    }

    producer.latest = producer.latest + 1 == kRemembered ? 0 : producer.latest + 1;
    Landmark& slot = producer.recent[producer.latest];
    noteTime(slot, header);
    slot.header = header;
    slot.before = sums_;
    slot.computedCrc = header.crc;
    slot.producerRecordsBefore = producer.records;
    producer.isOmitted[producer.latest] = true;
    producer.records += static_cast<std::uint32_t>(header.count);
    reached_ = header.nextOffset();
    endPos_ = header.end();

    const std::int64_t digestBlock = header.lastOffset.value / kOffsetsInDigestBlock;
    if (producer.toKeep > 0 || digestBlock != digestBlock_ || endPos_ >= landmarkDueAt_) [[unlikely]] {
        keep(producer, producer.latest);
        producer.toKeep -= std::min<std::size_t>(producer.toKeep, 1);
        digestBlock_ = digestBlock;
        landmarkDueAt_ = endPos_ + mostMergedBytesIn(log_.size());
    }
}

void OutlineBuilder::beginSection(const BatchHeader& header)
{
    endSection();
    section_ = {.first = header.baseOffset, .lastOfFirstBatch = header.lastOffset};
    leaderEpoch_ = header.partitionLeaderEpoch;
    exactOffsets_ = {std::ranges::upper_bound(exactOffsets_, header.lastOffset), exactOffsets_.end()};
    extremes_[NewestWithProducer] = extremes_[NewestWithoutProducer] = {.time = {INT64_MIN}};
    extremes_[Oldest] = {.time = {INT64_MAX}};
}

void OutlineBuilder::endSection()
{
    if (!section_) {
        return;
    }
    section_->last = reached_ + -1;
    if (section_->last > section_->lastOfFirstBatch) {
        outline_.sections_.push_back(*section_);
        for (const Extreme& extreme : extremes_) {
            if (extreme.batch != nullptr) {
                keep(*extreme.batch); // finish() removes it if it is a landmark already
            }
        }
    }
    for (auto& [id, producer] : producers_) {
        keepRecent(producer);
    }

    section_.reset();
    producers_ = decltype(producers_)(); // clear() would keep all buckets, and wipe them for each later section
    latestProducer_ = nullptr;
}

OutlineBuilder::Producer& OutlineBuilder::producerOf(const BatchHeader& header)
{
    latestProducerId_ = header.producerId;
    latestProducer_ = &producers_[header.producerId];
    hasFailed_ = hasFailed_ || producers_.size() > kMostOutlinedProducers;
    return *latestProducer_;
}

[[gnu::always_inline]] inline bool OutlineBuilder::continuesProducer(const Producer& producer,
                                                                     const BatchHeader& header) const
{
    constexpr int kKindAttributes = kTransactionalAttribute | kControlAttribute;
    if (header.producerId < 0) {
        // Without sequence numbers, only an equal CRC shows a retry. That has no new time.
        const auto isSame = [&header](const Landmark& each) { return each.header.crc == header.crc; };
        const bool isNewest = header.maxTimestamp > extremes_[NewestWithoutProducer].time;
        return (header.attributes & kKindAttributes) == 0 &&
               (isNewest || std::ranges::none_of(producer.recent, isSame));
    }
    const BatchHeader& last = producer.recent[producer.latest].header;
    return !header.isControl() && ((header.attributes ^ last.attributes) & kKindAttributes) == 0 &&
           header.producerEpoch == last.producerEpoch && last.baseSequence >= 0 &&
           header.baseSequence == sequenceAfter(last);
}

void OutlineBuilder::keepAroundChange(Producer& producer, const BatchHeader& header)
{
    copyMarker(header);
    if (producer.records == 0) {
        return; // its first batches are landmarks anyway
    }

    // A marker has no sequence number, so the next transaction continues the batch before it.
    const BatchHeader& last = producer.recent[producer.latest].header;
    const BatchHeader& lastData =
        last.isControl() ? producer.recent[(producer.latest + kRemembered - 1) % kRemembered].header : last;
    const bool beginsEpoch = header.producerEpoch > lastData.producerEpoch && header.baseSequence == 0;
    const bool continuesSequence = header.producerEpoch == lastData.producerEpoch && lastData.baseSequence >= 0 &&
                                   header.baseSequence == sequenceAfter(lastData);
    const bool leavesTransaction = !last.isControl() && last.isTransactional() && !header.isTransactional();

    // Markers take slots of the ring, which then has fewer than five data batches. So it is kept whole each time.
    keepRecent(producer);
    const bool isExpected = header.isControl() || ((beginsEpoch || continuesSequence) && !leavesTransaction);
    // After a break, batches that continue each other can still repeat any of the five before it.
    producer.toKeep = std::max<std::size_t>(producer.toKeep, isExpected ? 1 : 2 * kRemembered + 1);
}

/// `header` is about to replace what is in `slot`.
[[gnu::always_inline]] inline void OutlineBuilder::noteTime(const Landmark& slot, const BatchHeader& header)
{
    const ExtremeKind newest = header.producerId >= 0 ? NewestWithProducer : NewestWithoutProducer;
    const auto note = [&](ExtremeKind kind, bool surpasses) {
        if (surpasses) {
            extremes_[kind] = {header.maxTimestamp, &slot};
        } else if (extremes_[kind].batch == &slot) {
            savedExtremes_[kind] = slot;
            extremes_[kind].batch = &savedExtremes_[kind];
        }
    };
    note(newest, header.maxTimestamp > extremes_[newest].time);
    note(Oldest, header.maxTimestamp < extremes_[Oldest].time && header.maxTimestamp.value >= 0);
}

void OutlineBuilder::keep(Producer& producer, std::size_t slot)
{
    if (std::exchange(producer.isOmitted[slot], false)) {
        keep(producer.recent[slot]);
    }
}

void OutlineBuilder::keepRecent(Producer& producer)
{
    for (std::size_t age = kRemembered; age > 0; --age) {
        keep(producer, (producer.latest + 1 + kRemembered - age) % kRemembered);
    }
}

void OutlineBuilder::keep(const Landmark& landmark)
{
    hasFailed_ = hasFailed_ || outline_.landmarks_.size() >= mostLandmarks_;
    if (!hasFailed_) {
        outline_.landmarks_.push_back(landmark);
    }
}

void OutlineBuilder::copyMarker(const BatchHeader& header)
{
    if (!header.isControl() || header.producerId < 0 || header.count == 0) {
        return;
    }
    // After an unreadable marker the checks forget all producers, and would need the next batch of each.
    if (!isReadableMarker(decoder_, log_.bytes(), header)) {
        hasFailed_ = true;
        return;
    }
    const Bytes bytes = log_.bytes(static_cast<std::uint64_t>(header.pos.value), header.size);
    outline_.markers_.push_back({.inLog = header.pos, .inCopies = {std::ssize(outline_.markerBytes_)}});
    outline_.markerBytes_.insert(outline_.markerBytes_.end(), bytes.begin(), bytes.end());
}

void OutlineBuilder::finish(std::uint64_t walkedBytes, std::uint64_t goodPrefix, SegmentSummaries& summaries)
{
    endSection();
    if (hasFailed_) {
        return;
    }

    // That a batch is among the last of its producer shows only later, so landmarks are found out of order.
    std::vector<Landmark>& landmarks = outline_.landmarks_;
    const auto positionOf = [](const Landmark& each) { return each.header.pos.value; };
    std::ranges::sort(landmarks, {}, positionOf);
    const auto isSameBatch = [&](const Landmark& a, const Landmark& b) { return positionOf(a) == positionOf(b); };
    landmarks.erase(std::unique(landmarks.begin(), landmarks.end(), isSameBatch), landmarks.end());
    outline_.goodPrefix_ = goodPrefix;

    const std::uint64_t bytes = sizeof(SegmentOutline) + trimmedBytesOf(landmarks) + trimmedBytesOf(outline_.damage_) +
                                trimmedBytesOf(outline_.sections_) + trimmedBytesOf(outline_.markers_) +
                                trimmedBytesOf(outline_.markerBytes_);
    const auto outline = std::make_shared<const SegmentOutline>(std::move(outline_));
    summaries.keep(log_.prefix(walkedBytes), outline, bytes);
    if (goodPrefix < walkedBytes) { // log recovery and repairs truncate the log there
        summaries.keep(log_.prefix(goodPrefix), outline, bytes);
    }
}

} // namespace core
