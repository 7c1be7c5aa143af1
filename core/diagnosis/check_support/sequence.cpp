#include "core/diagnosis/check_support/sequence.h"

#include <algorithm>
#include <limits>
#include <utility>

namespace core {

void OffsetSequence::start(const Segment& segment, std::vector<Offset> ends)
{
    mostInIndex_ = segment.base + std::numeric_limits<std::int32_t>::max();
    last_ = segment.base + -1;
    nextBase_ = segment.nextBase;
    ends_ = std::move(ends);
    nextPos_ = 0;
    held_ = nullptr;
}

// One pass with few branches, because with small batches this loop is the largest cost of a check after the CRC.
std::optional<PlainRun> OffsetSequence::addPlain(std::span<const WalkedBatch> batches)
{
    constexpr int kPlainAttributes = 0x3f;
    if (held_ == nullptr || batches.size() < 8) {
        return std::nullopt;
    }
    plain_.resize(batches.size(), {nullptr, true});
    SequencedBatch* const run = plain_.data();
    const std::int32_t epoch = held_->header.partitionLeaderEpoch;
    const WalkedBatch* batch = held_;
    const WalkedBatch* oldest = held_;
    TimestampMs largest = {-1};
    std::uint32_t newest = 0;
    std::int64_t producers = -1; // stays negative if all are
    std::int64_t mismatch = 0;
    std::int32_t deltas = 0;
    BatchHeader flags;
    bool rising = true;
    for (std::uint32_t i = 0; i < batches.size(); batch = &batches[i++]) {
        const BatchHeader& header = batch->header;
        mismatch |= (batches[i].header.baseOffset.value ^ header.nextOffset().value) |
                    (batch->computedCrc ^ header.crc) | (header.magic ^ 2) | (header.partitionLeaderEpoch ^ epoch) |
                    (header.count ^ (std::int64_t{header.lastOffsetDelta} + 1));
        deltas |= header.lastOffsetDelta;
        producers &= header.producerId;
        flags.attributes |= header.attributes;
        if (header.maxTimestamp > largest) [[likely]] {
            largest = header.maxTimestamp;
            newest = i;
        } else {
            rising = false;
            oldest = header.maxTimestamp < oldest->header.maxTimestamp ? batch : oldest;
        }
        run[i].batch = batch;
        run[i].newest = newest;
    }
    const BatchHeader& next = batch->header; // which is held back
    if (mismatch != 0 || deltas < 0 || (flags.attributes & ~kPlainAttributes) != 0 ||
        oldest->header.maxTimestamp.value < 0 || !batch->crcValid() || next.baseOffset <= held_->header.lastOffset ||
        next.lastOffset < next.baseOffset || next.lastOffset > mostInIndex_) {
        return std::nullopt;
    }
    last_ = plain_.back().batch->header.lastOffset;
    held_ = batch;
    heldFollowsBreak_ = false;
    nextPos_ = next.end();
    return PlainRun{plain_, oldest, run[newest].batch, producers >= 0 || flags.isTransactional() || flags.isControl(),
                    rising};
}

void OffsetSequence::keep()
{
    if (held_ != nullptr && held_ != &kept_) {
        kept_ = *held_;
        held_ = &kept_;
    }
}

void OffsetSequence::pass(bool inSequence)
{
    const WalkedBatch& batch = *held_;
    held_ = nullptr;
    if (inSequence) {
        last_ = batch.header.lastOffset;
    }
    judged_.push_back({&batch, inSequence});
}

void OffsetSequence::add(const WalkedBatch& batch)
{
    const BatchHeader& header = batch.header;
    if (!batch.crcValid()) { // what it says of its offsets may be wrong too
        flush(false);
        judged_.push_back({&batch, false});
        return;
    }
    const bool followsBreak = std::exchange(nextPos_, header.end()) != static_cast<std::uint64_t>(header.pos.value);
    if (held_ != nullptr && header.baseOffset <= held_->header.lastOffset) {
        const bool heldGoesOn = held_->header.baseOffset == last_ + 1;
        const bool fitsWithoutHeld = header.baseOffset > last_;
        pass(heldGoesOn || !fitsWithoutHeld);
    } else if (held_ != nullptr) {
        pass(!mayBeZeroed() || header.baseOffset == held_->header.nextOffset());
    }
    if (header.baseOffset <= last_ || header.lastOffset < header.baseOffset || header.lastOffset > mostInIndex_) {
        judged_.push_back({&batch, false});
        return;
    }
    held_ = &batch;
    heldFollowsBreak_ = followsBreak;
}

/// A page of zeros can end inside the base offset of a batch, which no checksum covers.
bool OffsetSequence::mayBeZeroed() const
{
    return heldFollowsBreak_ && held_->header.baseOffset == Offset{0} && !held_->header.isLegacy();
}

/// Nothing follows the batch that is held back, but what must come next is known all the same: the next segment, or
/// what a checkpoint says. A gap before a batch that would fit exactly without it is none.
bool OffsetSequence::lastOneFits() const
{
    const BatchHeader& header = held_->header;
    if (mayBeZeroed()) {
        return nextBase_ ? header.nextOffset() == *nextBase_
                         : std::ranges::all_of(ends_, [&header](Offset end) { return end <= header.nextOffset(); });
    }
    if (header.baseOffset == last_ + 1) {
        return true;
    }
    if (nextBase_) {
        return header.lastOffset < *nextBase_;
    }
    const Offset endWithoutGap = last_ + 1 + (header.lastOffset - header.baseOffset) + 1;
    return heldFollowsBreak_ || std::ranges::count(ends_, header.nextOffset()) > 0 ||
           std::ranges::count(ends_, endWithoutGap) == 0;
}

void OffsetSequence::flush(bool atEnd)
{
    if (held_ != nullptr) {
        pass((!atEnd && !nextBase_) || lastOneFits());
    }
}

} // namespace core
