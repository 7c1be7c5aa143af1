#include "core/health/frame/sequence.h"

#include <algorithm>
#include <limits>

namespace core {

void OffsetSequence::start(const Segment& segment, std::vector<Offset> ends)
{
    mostInIndex_ = segment.base + std::numeric_limits<std::int32_t>::max();
    last_ = segment.base + -1;
    nextBase_ = segment.nextBase;
    ends_ = std::move(ends);
    held_ = nullptr;
}

void OffsetSequence::add(std::span<const WalkedBatch> batches)
{
    judged_.resize(std::max(judged_.size(), used_ + batches.size() + 1));
    const Offset mostInIndex = mostInIndex_;
    for (const WalkedBatch *batch = batches.data(), *const end = batch + batches.size(); batch != end;) {
        if (held_ != nullptr) { // nearly all batches continue the held one; locals stay in registers
            const WalkedBatch* held = held_;
            SequencedBatch* const first = &judged_[used_];
            SequencedBatch* out = first;
            for (; batch != end && batch->crcValid() && batch->header.baseOffset == held->header.nextOffset() &&
                   batch->header.lastOffset >= batch->header.baseOffset && batch->header.lastOffset <= mostInIndex;
                 held = batch++) {
                *out++ = {held, true};
            }
            last_ = out == first ? last_ : out[-1].batch->header.lastOffset;
            used_ += static_cast<std::size_t>(out - first);
            held_ = held;
        }
        if (batch != end) {
            addOther(*batch++);
        }
    }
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
    judged_[used_++] = {&batch, inSequence};
}

void OffsetSequence::addOther(const WalkedBatch& batch)
{
    const BatchHeader& header = batch.header;
    if (!batch.crcValid()) { // what it says of its offsets may be wrong too
        flush(false);
        judged_[used_++] = {&batch, false};
        return;
    }
    if (held_ != nullptr && header.baseOffset <= held_->header.lastOffset) {
        const bool heldGoesOn = held_->header.baseOffset == last_ + 1;
        const bool fitsWithoutHeld = header.baseOffset > last_;
        pass(heldGoesOn || !fitsWithoutHeld);
    } else if (held_ != nullptr) {
        pass(true);
    }
    if (header.baseOffset <= last_ || header.lastOffset < header.baseOffset || header.lastOffset > mostInIndex_) {
        judged_[used_++] = {&batch, false};
        return;
    }
    held_ = &batch;
}

/// Nothing follows the batch that is held back, but what must come next is known all the same: the next segment, or
/// what a checkpoint says. A gap before a batch that would fit exactly without it is none.
bool OffsetSequence::lastOneFits() const
{
    const BatchHeader& header = held_->header;
    if (header.baseOffset == last_ + 1) {
        return true;
    }
    if (nextBase_) {
        return header.lastOffset < *nextBase_;
    }
    const Offset endWithoutGap = last_ + 1 + (header.lastOffset - header.baseOffset) + 1;
    return std::ranges::find(ends_, endWithoutGap) == ends_.end();
}

void OffsetSequence::flush(bool atEnd)
{
    if (held_ != nullptr) {
        pass(!atEnd || lastOneFits());
    }
}

} // namespace core
