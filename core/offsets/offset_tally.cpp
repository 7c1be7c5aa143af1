#include "core/offsets/offset_tally.h"

#include <algorithm>
#include <utility>

namespace core {

namespace {

constexpr std::size_t kMostPerSegment = 100; // gaps, and corrupt places
constexpr std::size_t kMostListedGaps = 20'000;

} // namespace

void OffsetTally::startSegment(const Segment& segment)
{
    segment_ = reached_ = segment.base;
    nextBase_ = segment.nextBase;
    corruptTo_.reset();
    inSegment_ = 0;
}

Stretch* OffsetTally::intactStretch()
{
    return inSegment_ > 0 ? &stretches_.back() : nullptr;
}

void OffsetTally::addGap(Stretch& stretch, const BatchHeader& header, OffsetSpan offsets, TimestampMs after)
{
    if (stretch.gaps.empty() || (stretch.gaps.size() < kMostPerSegment && listedGaps_ < kMostListedGaps)) {
        stretch.gaps.push_back(
            {offsets, static_cast<std::uint64_t>(header.pos.value), header.size, stretch.lastTime, after});
        ++listedGaps_;
    }
    ++stretch.gapCount;
    stretch.gapOffsets = (Offset{stretch.gapOffsets} + offsets.size()).value;
}

void OffsetTally::addBatch(const BatchHeader& header, std::optional<Offset> first, TimestampMs firstTime)
{
    const Offset from = first.value_or(std::min(reached_, header.lastOffset));
    const auto pos = static_cast<std::uint64_t>(header.pos.value);
    const std::int64_t thinned = header.isLegacy() ? 0 : std::int64_t{header.lastOffsetDelta} + 1 - header.count;
    if (header.isLegacy() || from != reached_ || thinned != 0 || header.hasDeleteHorizon()) {
        marksEnd_ = std::max(marksEnd_, header.nextOffset());
    }
    hasTransactions_ = hasTransactions_ || header.isTransactional() || header.isControl();
    const bool broken = std::exchange(corruptTo_, std::nullopt).has_value();
    Stretch* stretch = intactStretch();
    // A gap that passes the next base offset would hide the batches of the later segments.
    const bool passesNext = nextBase_ && reached_ < *nextBase_ && from > *nextBase_;
    if (stretch == nullptr || passesNext || (broken && inSegment_ < 2 * kMostPerSegment)) {
        // A gap that began in an earlier segment is no inner one.
        const bool followsSegment = !passesNext && (stretches_.empty() || stretches_.back().offsets.to >= segment_);
        const Offset covered = stretches_.empty() ? reached_ : std::max(reached_, stretches_.back().offsets.to);
        const TimestampMs before = stretches_.empty() ? TimestampMs{-1} : stretches_.back().lastTime;
        if (broken) {
            stretches_.push_back({Stretch::Kind::Corrupt, segment_, {reached_, passesNext ? *nextBase_ : from}});
        }
        reached_ = !broken && followsSegment ? std::min(covered, from) : from;
        stretch = &stretches_.emplace_back(
            Stretch{Stretch::Kind::Intact, segment_, {reached_, reached_}, pos, firstTime, before});
        inSegment_ += 2;
    } else if (broken) {
        stretch->gapsHoldBytes = true;
    }
    if (from > reached_) {
        addGap(*stretch, header, {reached_, from}, firstTime);
    }
    stretch->offsets.to = reached_ = header.nextOffset();
    stretch->lastTime = header.maxTimestamp;
    stretch->thinned += std::max<std::int64_t>(thinned, 0);
    endsInCorruption_ = false;
}

void OffsetTally::addCorruptBytes(OffsetSpan claimed)
{
    const Offset to = corruptTo_.value_or(reached_);
    corruptTo_ = claimed.from == to ? std::max(to, claimed.to) : to;
}

void OffsetTally::endSegment()
{
    if (corruptTo_) {
        stretches_.push_back({Stretch::Kind::Corrupt, segment_, {reached_, nextBase_.value_or(*corruptTo_)}});
        endsInCorruption_ = !nextBase_;
    }
}

void OffsetTally::dropSegment()
{
    while (!stretches_.empty() && stretches_.back().segment == segment_) {
        stretches_.pop_back();
    }
}

void OffsetTally::addIntact(Offset segment, OffsetSpan offsets)
{
    stretches_.push_back({Stretch::Kind::Intact, segment, offsets});
}

void OffsetTally::addUnread(const Segment& segment, Offset end)
{
    stretches_.push_back({Stretch::Kind::Unread, segment.base, {segment.base, end}});
}

} // namespace core
