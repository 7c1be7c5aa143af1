// The callers report the contents of a segment in file order, and the tally extends its last part for as long as it
// can. Corrupt bytes are only remembered at first (`corruptTo_`), because it takes the next valid batch or the end of
// the segment to show which offsets they stand for.
//
// The account (make_account.h) later explains each gap. It rules out compaction for a gap above the checkpointed
// cleaner point, unless `cleanerMarksEnd_` shows that the cleaner has come further than its checkpoint says.

#include "core/diagnosis/offsets/offset_tally.h"

#include <algorithm>
#include <utility>

namespace core {

namespace {

// A compacted log can have millions of gaps, and a ruined file as many corrupt places. Beyond these limits they are
// only counted.
constexpr std::size_t kMostIntactPartsPerSegment = 100;
constexpr std::size_t kMostListedGapsPerPart = 100;
constexpr std::size_t kMostListedCorruptGapsPerPart = 2'000; // a repair and a restore go by their places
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
    // A compressed message whose first offset is unknown is taken to follow the previous batch without a gap. It
    // cannot begin after its own last offset, though.
    const Offset from = first.value_or(std::min(reached_, header.lastOffset));

    // The cleaner keeps the offset range of a batch when it removes records from it. Formats 0 and 1 have no such
    // range, so any of their messages may have been cleaned.
    const std::int64_t removed = header.isLegacy() ? 0 : std::int64_t{header.lastOffsetDelta} + 1 - header.count;
    // Any batch that does not continue the previous one counts, also after corrupt bytes. That errs towards compaction,
    // so at worst a later gap is not called a loss.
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

/// Whether a batch that begins at `from` skips the base offset of the next segment. No CRC covers a base offset, so a
/// valid batch in 0.log can claim offset 900 although 100.log follows. A part from 0 to 900 would cover the offsets of
/// 100.log, and the account, which takes each offset once, would skip that file. A batch at exactly 100 skips nothing.
bool OffsetTally::leapsOverNextSegment(Offset from) const
{
    return nextBase_ && reached_ < *nextBase_ && from > *nextBase_;
}

/// Starts the part for a batch that begins at `from`, after a part for the corrupt bytes before it, if there are any.
void OffsetTally::startIntactPart(Offset from, std::uint64_t pos, TimestampMs firstTime, bool followsCorruptBytes)
{
    const bool leaps = leapsOverNextSegment(from);
    const TimestampMs timeBefore = parts_.empty() ? kNoBatchTime : parts_.back().lastTime;

    // Say the segment is 100.log, and this batch begins at 120. The new part begins
    //   - at 120 if corrupt bytes precede the batch. They get a part of their own for the offsets before it.
    //   - at 100 if the previous segment reached 100. Offsets 100 to 119 are then an inner gap of the part. If that
    //     segment overlaps this one and reached 110, the part begins at 110.
    //   - at 120 if the previous segment ended at 80, or if the batch leaps. The offsets before it then lie between two
    //     parts, where the account explains them as one gap between segments.
    const bool previousSegmentIsComplete = parts_.empty() || parts_.back().offsets.to >= segment_;
    Offset partFrom = from;
    if (followsCorruptBytes) {
        const Offset corruptEnd = leaps ? *nextBase_ : from;
        parts_.push_back({.kind = SegmentPart::Kind::Corrupt, .segment = segment_, .offsets = {reached_, corruptEnd}});
    } else if (!leaps && previousSegmentIsComplete) {
        const Offset covered = parts_.empty() ? reached_ : std::max(reached_, parts_.back().offsets.to);
        partFrom = std::min(covered, from);
    }

    // `lastTime` starts as the time of the batch before the part, with which addGap() dates a gap at its beginning.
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
    const std::size_t mostInPart = part.gapsHoldBytes ? kMostListedCorruptGapsPerPart : kMostListedGapsPerPart;
    const bool hasRoom = part.gaps.size() < mostInPart && listedGaps_ < kMostListedGaps;
    if (part.gaps.empty() || hasRoom) {
        part.gaps.push_back({.offsets = offsets,
                             .pos = static_cast<std::uint64_t>(header.pos.value),
                             .bytes = header.size,
                             .timeBefore = part.lastTime,
                             .timeAfter = timeAfter});
        ++listedGaps_;
    }
    ++part.gapCount;
    // Corrupt offsets can make this sum huge, and an Offset wraps instead of overflowing. The account later clamps the
    // count to the size of its range.
    part.gapOffsets = (Offset{part.gapOffsets} + offsets.size()).value;
}

void OffsetTally::addCorruptBytes(OffsetSpan claimed)
{
    // A corrupt header can name any offsets, so it is only believed if it continues the log.
    const Offset to = corruptTo_.value_or(reached_);
    corruptTo_ = claimed.from == to ? std::max(to, claimed.to) : to;
}

void OffsetTally::addUnreadableBytes()
{
    addCorruptBytes();
    unreadableFrom_.push_back(reached_);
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
    // Misdirected batches show only at the end of a segment, so the caller then tallies it again, knowing where they
    // are. It begins with startSegment(), which resets the state of the current segment.
    //
    // Only the parts are taken back. The dropped batches still count for the limit on listed gaps, and as signs of the
    // cleaner or of transactions. At worst the account then does not rule out compaction for a gap, or does not claim
    // that each readable offset is a record (Account::onlyRecords).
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
