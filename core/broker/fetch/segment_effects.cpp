// A walk gives the batches that the segment really has, and the corrupt bytes between them. For the offsets of each,
// the broker's search is compared with that truth. Offsets are taken in ranges for which the search ends alike, and a
// search goes on where the last one ended, so the work grows with the batches and not with the offsets.

#include "core/broker/fetch/segment_effects.h"

#include <algorithm>

#include "core/broker/fetch/consumer.h"
#include "core/broker/fetch/intact_headers.h"
#include "core/broker/fetch/wrong_base_offset.h"
#include "core/format/inner_message.h"
#include "core/storage/segment/batch_finder.h"
#include "core/storage/segment/walk_order.h"

namespace core {

namespace {

constexpr std::size_t kMarginEntries = 2; // a search can read into the bytes of the next entry
constexpr std::size_t kMostFarPlaces = 4; // the system can map 4 MiB around each
constexpr std::uint64_t kNearBytes = std::uint64_t{1} << 20;
constexpr std::uint64_t kSpareCheckedBytes = std::uint64_t{64} << 20;

Offset endOfSegment(const ServedLog& log, const Segment& segment)
{
    return std::min(segment.nextBase.value_or(log.bounds().end), log.bounds().end);
}

/// The part of the log between sound index entries that has all faults. An offset out of order in the index misleads
/// the binary search for other entries too, so then it is the whole log.
WalkOptions partWithFaults(const ServedSegment& files, const SegmentFaults& faults)
{
    const OffsetIndexView& index = files.index;
    const auto positionOf = [&index](std::size_t slot) { return static_cast<std::uint64_t>(index.at(slot).position); };
    if (!faults.areAllListed) {
        return {};
    }

    std::size_t before = 0; // the number of entries before all faults
    std::size_t behind = 0; // the first entry behind all faults
    const std::set<std::uint64_t>& corrupt = faults.logPositions;
    for (std::size_t slot = 0; slot < index.slots(); ++slot) {
        if (slot > 0 && index.at(slot).offset <= index.at(slot - 1).offset) {
            return {};
        }
        const bool isWrong = faults.indexSlots.contains(slot);
        if (before == slot && !isWrong && (corrupt.empty() || positionOf(slot) < *corrupt.begin())) {
            ++before;
        }
        if (isWrong || (!corrupt.empty() && positionOf(slot) <= *corrupt.rbegin())) {
            behind = slot + 1;
        }
    }

    const auto isSound = [&](std::size_t slot) {
        const std::optional<BatchHeader> batch = readBatchHeader(files.log.bytes(), positionOf(slot));
        return batch && plausibleHeader(*batch) && index.base() <= batch->baseOffset &&
               batch->baseOffset <= index.at(slot).offset;
    };
    WalkOptions part;
    if (before >= kMarginEntries && isSound(before - kMarginEntries)) {
        part.from = positionOf(before - kMarginEntries);
    }
    if (behind + kMarginEntries < index.slots() && isSound(behind + kMarginEntries)) {
        part.to = positionOf(behind + kMarginEntries);
    }
    return part;
}

class FetchSweep {
public:
    FetchSweep(ServedLog& log, const Segment& segment, const SegmentFaults& faults)
        : log_(log)
        , segment_(segment)
        , faults_(faults)
        , files_(log.open(segment))
        , next_(std::max(segment.base, log.bounds().start))
        , end_(faults.absentNext.value_or(endOfSegment(log, segment)))
    {
    }

    std::optional<SegmentEffects> run() &&
    {
        const WalkOptions part = partWithFaults(files_, faults_);
        if (const auto first = readBatchHeader(files_.log.bytes(), part.from); first && part.from > 0) {
            next_ = std::max(next_, first->lastOffset);
        }

        if (faults_.logPositions.empty()) {
            forEachIntactHeader(files_.log, part, [this](const BatchHeader& each) {
                return takeBatch({each, each.crc});
            });
        } else if (!walkLog(files_.log, part, log_.context(), std::bind_front(&FetchSweep::takeBlock, this))) {
            return std::nullopt;
        }
        if (isInCorruptBytes_) {
            judgeBelow(corruptBelow_, nullptr);
        }
        countEmptyOffsets(part);
        const bool isKnown = !files_.log.changedWhileReading() && canGoOn();
        return isKnown ? std::optional(std::move(effects_)) : std::nullopt;
    }

private:
    /// What a consumer makes of the first batch of a response.
    struct FirstBatch {
        Offset segment = {};
        std::uint64_t position = 0;
        std::optional<Offset> firstOffset = {}; // nothing if it throws an exception
    };

    bool canGoOn() const { return log_.isReliable() && checkedBytes_ <= files_.log.size() + kSpareCheckedBytes; }

    /// Compaction leaves offsets without a record, and passing over those costs nothing. A skip can lead far beyond the
    /// part that was walked, so this goes through the headers again, up to the first corrupt bytes.
    void countEmptyOffsets(WalkOptions part)
    {
        const std::optional<FetchEffect> all = effects_.ofIndex.total(FetchEffect::Kind::Skips);
        const bool isLogIntact = faults_.logPositions.empty();
        part.to = isLogIntact ? files_.log.size() : *faults_.logPositions.begin();
        if (!all || *part.to <= part.from) {
            return;
        }

        Offset next = part.from == 0 ? segment_.base : all->from;
        bool isAtEnd = false;
        forEachIntactHeader(files_.log, part, [&](const BatchHeader& batch) {
            // The header of an old compressed message does not tell how many offsets it has.
            if (!isWrapper(batch)) {
                noteEmptyOffsets(next, batch.baseOffset, batch.baseOffset - next);
            }
            if (!batch.isLegacy()) {
                noteEmptyOffsets(batch.baseOffset, batch.nextOffset(),
                                 batch.nextOffset() - batch.baseOffset - batch.count);
            }
            next = std::max(next, batch.nextOffset());
            isAtEnd = batch.end() == files_.log.size();
            return next < all->resumesAt && canGoOn();
        });

        if (isAtEnd && isLogIntact) {
            const bool resumesAtNextBatch = firstBehind_ && behind_->position == 0;
            const Offset end = resumesAtNextBatch ? *firstBehind_ : end_;
            noteEmptyOffsets(next, end, end - next);
        }
    }

    /// `empty` of these offsets have no record. A skip over only some of them counts those that it must include.
    void noteEmptyOffsets(Offset from, Offset to, std::int64_t empty)
    {
        if (empty <= 0) {
            return;
        }
        const std::int64_t records = to - from - empty;
        std::int64_t skipped = 0; // by any fetch
        Offset countedBelow = from;
        for (FetchEffect& skip : effects_.ofIndex.ranges) {
            const Offset begin = std::max(from, skip.from);
            const Offset end = std::min(to, skip.endOfRecords());
            if (skip.kind == FetchEffect::Kind::Skips && begin < end) {
                skip.emptyOffsets += std::max<std::int64_t>(end - begin - records, 0);
                skipped += std::max<std::int64_t>(end - std::max(begin, countedBelow), 0);
                countedBelow = std::max(countedBelow, end);
            }
        }
        effects_.ofIndex.emptyOffsets += std::max<std::int64_t>(skipped - records, 0);
    }

    bool takeBlock(const WalkBlock& block)
    {
        return visitInOrder(block, std::bind_front(&FetchSweep::takeBatch, this),
                            std::bind_front(&FetchSweep::takeRange, this));
    }

    /// The walk gives back its own pages, but wrong entries and lengths lead all over the file.
    void noteVisit(std::uint64_t position)
    {
        const auto isNear = [position](std::uint64_t other) {
            return std::max(position, other) - std::min(position, other) < kNearBytes;
        };
        if (position >= files_.log.size() || isNear(walkedTo_) || std::ranges::any_of(farPlaces_, isNear)) {
            return;
        }
        if (farPlaces_.size() == kMostFarPlaces) {
            files_.log.giveBack(0, walkedTo_ - std::min(walkedTo_, kNearBytes));
            files_.log.giveBack(std::min(walkedTo_ + kNearBytes, files_.log.size()), files_.log.size());
            farPlaces_.clear();
        }
        farPlaces_.push_back(position);
    }

    bool takeBatch(const WalkedBatch& batch)
    {
        const BatchHeader& header = batch.header;
        const auto position = static_cast<std::uint64_t>(header.pos.value);
        walkedTo_ = position;
        const bool hasKnownMagic = header.magic >= 0 && header.magic <= 2; // no CRC covers it
        if (!batch.crcValid() || !hasKnownMagic || faults_.misnumbered.contains(position)) {
            if (batch.crcValid() && hasKnownMagic && !isInCorruptBytes_) {
                arriveAtMisnumbered(header);
            }
            beginCorruptBytes(position);
            // Offsets behind the batch can have been compacted away, and passing over those is no skip.
            const bool tellsItsEnd = !header.isLegacy() && !faults_.misnumbered.contains(position) &&
                                     header.baseOffset >= next_ && header.count > 0 &&
                                     header.lastOffsetDelta >= header.count - 1;
            corruptBelow_ = tellsItsEnd ? header.nextOffset() : end_;
            return canGoOn();
        }

        if (isInCorruptBytes_) {
            intactFrom_ = position;
            judgeBelow(std::min(corruptBelow_, firstOffsetOf(files_.log.bytes(), header)), nullptr);
            isInCorruptBytes_ = false;
        }
        judgeBelow(header.nextOffset(), &header);
        hasServedBatch_ = header.lastOffset >= log_.bounds().start;
        isBeyondLogEnd_ = header.baseOffset >= logEnd();
        return canGoOn();
    }

    void arriveAtMisnumbered(const BatchHeader& header)
    {
        const Bytes bytes = files_.log.bytes();
        const auto position = static_cast<std::uint64_t>(header.pos.value);
        const bool hasOwnInnerOffsets = header.magic == 0 && header.codec() != CodecId::None;
        if (hasOwnInnerOffsets || checkedReception(bytes, position) != Reception::Accepted) {
            return;
        }

        // Its length is only a lower bound for its end, because compaction can have left a gap before it.
        Offset to = next_ + (header.nextOffset() - firstOffsetOf(bytes, header));
        const std::optional<BatchHeader> following = wholeEntryAt(bytes, header.end());
        if (following && seemsToBeOwn(*following) && !faults_.misnumbered.contains(header.end())) {
            to = firstOffsetOf(bytes, *following);
        }
        if (next_ < to && to <= end_) {
            const MisnumberedBatch batch{
                .header = header, .from = next_, .to = to, .segmentEnd = end_, .logEnd = logEnd()};
            addEffectsOfArrival(effectsOfBytesAt(position), bytes, batch);
            missedBelow_ = std::max(to, endOfOffsetsMissedBehind(bytes, batch));
        }
    }

    Offset logEnd() const { return std::max(end_, log_.bounds().end); }

    bool takeRange(const DamagedRange& range)
    {
        beginCorruptBytes(static_cast<std::uint64_t>(range.from.value));
        corruptBelow_ = end_;
        mayBeShiftedFrom_ = static_cast<std::uint64_t>(range.from.value);
        return canGoOn();
    }

    /// A consumer that has read the batch before gets these bytes in the same response.
    void beginCorruptBytes(std::uint64_t position)
    {
        if (std::exchange(isInCorruptBytes_, true)) {
            return;
        }
        corruptAt_ = position;
        ConsumerEffects& effects = effectsOfBytesAt(position);
        const Reception reception = checkedReception(files_.log.bytes(), position);
        effects.stopsAtCrc = effects.stopsAtCrc || reception == Reception::BadCrc;

        // The startup has set the log end before intact batches, so consumers end there and never meet these bytes.
        if (isBeyondLogEnd_) {
            return;
        }
        if (hasServedBatch_ && reception != Reception::Accepted && reception != Reception::Incomplete) {
            effects.add({.kind = FetchEffect::Kind::Stops, .from = next_, .to = next_ + 1});
            effects.failsWholePoll = effects.failsWholePoll || failsWholePollAt(files_.log.bytes(), position);
        }
        // The broker appends behind a corrupt end of the log, where its searches do not find the new batches.
        if (segment_.isActive() && !faults_.absentNext && next_ >= end_ && reception != Reception::Accepted) {
            const bool isRefused = frameAt(files_.log.bytes(), position).state == Frame::State::BadSize;
            const bool fails = isRefused || reception == Reception::BadCrc;
            effects.add({fails ? FetchEffect::Kind::Fails : FetchEffect::Kind::Stalls, next_, next_ + 1});
        }
    }

    ConsumerEffects& effectsOfBytesAt(std::uint64_t position)
    {
        auto& all = effects_.ofLog;
        return all.size() < ConsumerEffects::kMostRanges ? all[position] : all.rbegin()->second;
    }

    /// Judges the fetches from next_ on. `right` is the batch that they should get, or null if that one is corrupt.
    void judgeBelow(Offset limit, const BatchHeader* right)
    {
        limit = std::min(limit, end_);
        while (next_ < limit && canGoOn()) {
            if (!search_ || next_ >= start_.sameBelow) {
                consultIndex(right);
            }
            const SearchedBatch found = search_->find(next_);
            noteVisit(found.position);
            const Offset to = std::min({limit + -1, start_.sameBelow + -1, found.sameThrough}) + 1;

            const bool isRight = right != nullptr && found.end == SearchedBatch::End::Found && found.batch == *right;
            if (std::optional<FetchEffect> effect = isRight ? std::nullopt : effectOf(found)) {
                effect->from = next_;
                effect->to = effect->kind == FetchEffect::Kind::Skips ? std::min(to, effect->resumesAt) : to;
                culpritOf(found, right).add(*effect);
            }
            next_ = to;
        }
    }

    void consultIndex(const BatchHeader* right)
    {
        const std::uint64_t earlier = start_.position;
        start_ = searchStartOf(files_.index, next_, log_.rules());
        if (search_ && start_.position == earlier) {
            return;
        }
        noteVisit(start_.position);

        // From any intact batch before it, the search arrives at the right one. Taking that way for each entry of a
        // foreign index would read the log many times.
        std::uint64_t position = start_.position;
        const std::optional<BatchHeader> batch = wholeEntryAt(files_.log.bytes(), position);
        const bool isBatchStart = batch && seemsToBeOwn(*batch);
        const bool isTooLate = right != nullptr && position > static_cast<std::uint64_t>(right->pos.value);
        if (isBatchStart && !isTooLate && right != nullptr && position >= intactFrom_ && batch->magic == right->magic) {
            position = static_cast<std::uint64_t>(right->pos.value);
            mayBeShiftedFrom_.reset();
        }
        search_ = log_.search(files_.log, position);

        // Corrupt bytes can have replaced a batch, or moved all that follow. The entries are not to blame for that.
        const bool isExplainedByLog = start_.position == 0 || start_.position == corruptAt_ ||
                                      (mayBeShiftedFrom_ && start_.position >= *mayBeShiftedFrom_);
        isEntryWrong_ = (!isBatchStart || isTooLate) && !isExplainedByLog;
    }

    bool seemsToBeOwn(const BatchHeader& header) const
    {
        return plausibleHeader(header) && header.baseOffset >= segment_.base && header.lastOffset < end_;
    }

    ConsumerEffects& culpritOf(const SearchedBatch& found, const BatchHeader* right)
    {
        if (isEntryWrong_) {
            return effects_.ofIndex;
        }
        // A search by base offset also reads the header behind the right batch.
        if (right != nullptr && found.position >= right->end() && start_.position >= intactFrom_) {
            return effectsOfBytesAt(right->end());
        }
        return corruptAt_ ? effectsOfBytesAt(*corruptAt_) : effects_.ofIndex;
    }

    /// Leaves the offsets open. Nothing if the fetch from next_ gets a record with that offset.
    std::optional<FetchEffect> effectOf(const SearchedBatch& found)
    {
        if (found.end == SearchedBatch::End::Found) {
            // Record bytes that pass for a header can claim most of the file, so their CRC is not computed.
            const bool mayBeValid = seemsToBeOwn(found.batch) || faults_.misnumbered.contains(found.position);
            if (mayBeValid && faults_.logPositions.empty() && !found.batch.isLegacy()) {
                return effectOfGetting(found.batch.baseOffset);
            }
            return effectOfGetting(mayBeValid ? received(segment_, files_.log.bytes(), found.position) : std::nullopt);
        }
        if (found.end != SearchedBatch::End::EndOfData) {
            const bool isRefused = found.end == SearchedBatch::End::Refused;
            return FetchEffect{.kind = isRefused ? FetchEffect::Kind::Fails : FetchEffect::Kind::Stalls};
        }
        if (faults_.absentNext) {
            return effectOfGetting(faults_.absentNext);
        }

        if (!behind_) {
            behind_ = log_.fetchBehind(segment_, next_);
            if (behind_->segment != nullptr) {
                firstBehind_ = received(*behind_->segment, behind_->log.bytes(), behind_->position);
            }
        }
        const bool getsNothing = behind_->segment == nullptr && behind_->error != FetchError::CorruptMessage;
        return getsNothing ? FetchEffect{.kind = FetchEffect::Kind::Stalls} : effectOfGetting(firstBehind_);
    }

    std::optional<FetchEffect> effectOfGetting(std::optional<Offset> first) const
    {
        if (!first) {
            return FetchEffect{.kind = FetchEffect::Kind::Fails};
        }
        if (*first <= next_) {
            return std::nullopt;
        }
        // Only a wrong base offset lies beyond the log, and the end of the response takes the consumer back from there.
        const bool comesBack = *first > logEnd() && missedBelow_ > next_;
        const Offset endOfSkipped = comesBack ? missedBelow_ : std::min(*first, logEnd());
        return FetchEffect{.kind = FetchEffect::Kind::Skips, .resumesAt = *first, .records = endOfSkipped - next_};
    }

    std::optional<Offset> received(const Segment& segment, Bytes log, std::uint64_t position)
    {
        if (!lastReceived_ || lastReceived_->segment != segment.base || lastReceived_->position != position) {
            lastReceived_ = {segment.base, position};
            const std::optional<BatchHeader> header = readBatchHeader(log, position);
            if (header && checkedReception(log, position) == Reception::Accepted) {
                lastReceived_->firstOffset = firstOffsetOf(log, *header);
            }
        }
        return lastReceived_->firstOffset;
    }

    Reception checkedReception(Bytes log, std::uint64_t position)
    {
        // A corrupt length can claim most of the file. No producer writes such a batch, so its CRC cannot match.
        const Frame frame = frameAt(log, position);
        const std::uint64_t size = frame.state == Frame::State::Whole ? frame.size : 0;
        if (size > kSpareCheckedBytes) {
            return Reception::BadCrc;
        }
        checkedBytes_ += size;
        return receptionAt(log, position);
    }

    /// The header of a compressed message of the old formats has only its last offset.
    Offset firstOffsetOf(Bytes log, const BatchHeader& header)
    {
        return header.isLegacy() ? decoder_.decode(log, header, [](const Record&) { return false; }).baseOffset
                                 : header.baseOffset;
    }

    ServedLog& log_;
    const Segment& segment_;
    const SegmentFaults& faults_;
    ServedSegment files_;
    Offset next_; // the lowest offset that is not judged yet
    Offset end_;
    SegmentEffects effects_;

    // What the walk has seen.
    std::uint64_t walkedTo_ = 0;
    bool hasServedBatch_ = false;
    bool isBeyondLogEnd_ = false; // the latest intact batch
    bool isInCorruptBytes_ = false;
    std::optional<std::uint64_t> corruptAt_;        // the latest corrupt bytes
    Offset corruptBelow_;                           // a bound for their offsets
    std::uint64_t intactFrom_ = 0;                  // the first batch behind them
    std::optional<std::uint64_t> mayBeShiftedFrom_; // until an index entry behind them proves right
    Offset missedBelow_;                            // because of the latest wrong base offset

    // The search for next_.
    SearchStart start_;
    std::optional<BatchSearch> search_;
    bool isEntryWrong_ = false;
    std::vector<std::uint64_t> farPlaces_; // whose pages are still mapped

    // What the fetches get instead of the right batch.
    std::optional<FetchResponse> behind_; // from the later segments
    std::optional<Offset> firstBehind_;
    std::optional<FirstBatch> lastReceived_;
    std::uint64_t checkedBytes_ = 0;
    BatchDecoder decoder_;
};

} // namespace

std::optional<SegmentEffects> effectsInSegment(ServedLog& log, const Segment& segment, const SegmentFaults& faults)
{
    return FetchSweep(log, segment, faults).run();
}

std::optional<FetchEffect> slowestFetches(ServedLog& log, const Segment& segment)
{
    const OffsetIndexView index = log.open(segment).index;
    const Offset end = endOfSegment(log, segment);
    FetchEffect slowest{.kind = FetchEffect::Kind::Slow};
    Offset from = std::max(segment.base, log.bounds().start);
    SearchStart start = searchStartOf(index, from, log.rules());
    while (from < end) {
        // The scan for the last of these offsets ends about where that for the following ones starts.
        const Offset to = std::min(start.sameBelow, end);
        const SearchStart next = to < end ? searchStartOf(index, to, log.rules()) : SearchStart{segment.log.size};
        const std::uint64_t reached = std::min(next.position, segment.log.size);
        if (reached > start.position + slowest.scanBytes) {
            slowest = {.kind = FetchEffect::Kind::Slow, .from = from, .to = to, .scanBytes = reached - start.position};
        }
        if (next.position != start.position || to == end) {
            from = to;
        }
        start = next;
    }
    return slowest.scanBytes > 0 && log.isReliable() ? std::optional(slowest) : std::nullopt;
}

} // namespace core
