#include "core/offsets/offset_tally.h"

#include <algorithm>
#include <utility>

namespace core {

namespace {

// A compacted log can have millions of gaps, and a ruined file as many corrupt places. Beyond these limits they are
// only counted.
constexpr std::size_t kMostIntactPartsPerSegment = 100;
constexpr std::size_t kMostListedGapsPerPart = 100;
constexpr std::size_t kMostListedGaps = 20'000;

} // namespace

void OffsetTally::startSegment(const Segment& segment)
{
    segment_ = segment.base;
    reached_ = segment.base;
    nextBase_ = segment.nextBase;
    corruptTo_.reset();
    intactParts_ = 0;
}

void OffsetTally::addBatch(const BatchHeader& header, std::optional<Offset> first, TimestampMs firstTime)
{
    // A compressed message whose first offset is unknown is taken to follow the previous batch without a gap.
    const Offset from = first.value_or(std::min(reached_, header.lastOffset));

    // The cleaner keeps the offset range of a batch when it removes records from it. Formats 0 and 1 have no such
    // range, so any of their messages may have been cleaned.
    const std::int64_t removed = header.isLegacy() ? 0 : std::int64_t{header.lastOffsetDelta} + 1 - header.count;
    const bool followsGap = from != reached_;
    const bool showsCleaner = followsGap || removed != 0 || header.hasDeleteHorizon();
    if (showsCleaner || header.isLegacy()) {
        cleanerMarksEnd_ = std::max(cleanerMarksEnd_, header.nextOffset());
    }
    hasTransactions_ = hasTransactions_ || header.isTransactional() || header.isControl();

    const bool followsCorruptBytes = std::exchange(corruptTo_, std::nullopt).has_value();
    const bool listsCorruptBytes = followsCorruptBytes && intactParts_ < kMostIntactPartsPerSegment;
    if (intactParts_ == 0 || leapsOverNextSegment(from) || listsCorruptBytes) {
        startIntactPart(from, static_cast<std::uint64_t>(header.pos.value), firstTime, followsCorruptBytes);
    } else if (followsCorruptBytes) {
        parts_.back().gapsHoldBytes = true;
    }

    SegmentPart& part = parts_.back();
    if (from > reached_) {
        addGap(part, header, {reached_, from}, firstTime);
    }
    reached_ = header.nextOffset();
    part.offsets.to = reached_;
    part.lastTime = header.maxTimestamp;
    part.removedFromBatches += std::max<std::int64_t>(removed, 0);
    endsInCorruption_ = false;
}

/// Whether a batch that begins at `from` skips the base offset of the next segment. A part that spanned this gap would
/// hide the batches of the later segments.
bool OffsetTally::leapsOverNextSegment(Offset from) const
{
    return nextBase_ && reached_ < *nextBase_ && from > *nextBase_;
}

/// Starts the part for a batch that begins at `from`, after a part for the corrupt bytes before it, if there are any.
void OffsetTally::startIntactPart(Offset from, std::uint64_t pos, TimestampMs firstTime, bool followsCorruptBytes)
{
    const bool leaps = leapsOverNextSegment(from);
    const TimestampMs timeBefore = parts_.empty() ? kNoBatchTime : parts_.back().lastTime;

    // Offsets between the segment's name and its first batch are an inner gap, so the part begins before them. But a
    // gap that began in an earlier segment is none.
    const bool previousSegmentIsComplete = parts_.empty() || parts_.back().offsets.to >= segment_;
    Offset partFrom = from;
    if (followsCorruptBytes) {
        const Offset corruptEnd = leaps ? *nextBase_ : from;
        parts_.push_back({.kind = SegmentPart::Kind::Corrupt, .segment = segment_, .offsets = {reached_, corruptEnd}});
    } else if (!leaps && previousSegmentIsComplete) {
        const Offset covered = parts_.empty() ? reached_ : std::max(reached_, parts_.back().offsets.to);
        partFrom = std::min(covered, from);
    }

    parts_.push_back({.kind = SegmentPart::Kind::Intact,
                      .segment = segment_,
                      .offsets = {partFrom, partFrom},
                      .pos = pos,
                      .firstTime = firstTime,
                      .lastTime = timeBefore});
    reached_ = partFrom;
    ++intactParts_;
}

void OffsetTally::addGap(SegmentPart& part, const BatchHeader& header, OffsetSpan offsets, TimestampMs timeAfter)
{
    // The first gap of a part is always listed, because the state of the unlisted ones is taken from the listed.
    const bool hasRoom = part.gaps.size() < kMostListedGapsPerPart && listedGaps_ < kMostListedGaps;
    if (part.gaps.empty() || hasRoom) {
        part.gaps.push_back({.offsets = offsets,
                             .pos = static_cast<std::uint64_t>(header.pos.value),
                             .bytes = header.size,
                             .timeBefore = part.lastTime,
                             .timeAfter = timeAfter});
        ++listedGaps_;
    }
    ++part.gapCount;
    part.gapOffsets = (Offset{part.gapOffsets} + offsets.size()).value; // an Offset wraps instead of overflowing
}

void OffsetTally::addCorruptBytes(OffsetSpan claimed)
{
    // A corrupt header can name any offsets, so it is only believed if it continues the log.
    const Offset to = corruptTo_.value_or(reached_);
    corruptTo_ = claimed.from == to ? std::max(to, claimed.to) : to;
}

void OffsetTally::endSegment()
{
    if (!corruptTo_) {
        return;
    }
    // Corrupt bytes at the end of a file stand for the offsets up to the next segment. In the active segment, only the
    // headers among them tell how far they reach.
    const Offset corruptEnd = nextBase_.value_or(*corruptTo_);
    parts_.push_back({.kind = SegmentPart::Kind::Corrupt, .segment = segment_, .offsets = {reached_, corruptEnd}});
    endsInCorruption_ = !nextBase_;
}

void OffsetTally::dropSegment()
{
    while (!parts_.empty() && parts_.back().segment == segment_) {
        parts_.pop_back();
    }
}

void OffsetTally::addIntact(Offset segment, OffsetSpan offsets)
{
    parts_.push_back({.kind = SegmentPart::Kind::Intact, .segment = segment, .offsets = offsets});
}

void OffsetTally::addUnread(const Segment& segment, Offset end)
{
    parts_.push_back({.kind = SegmentPart::Kind::Unread, .segment = segment.base, .offsets = {segment.base, end}});
}

} // namespace core
