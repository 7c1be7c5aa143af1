// A time entry has no position. The broker writes it together with an offset entry, the first one at or after its
// offset, so it is counted at the position of that entry. Where the offset index lacks entries, several time entries
// fall into one of its gaps, and their positions are interpolated.

#include "core/report/indexes/index_gaps.h"

#include <algorithm>

#include "core/diagnosis/indexes/offset_index_glance.h"
#include "core/storage/segment/entry_confirmation.h"

namespace core {

namespace {

/// An entry, or the start or the end of the segment.
struct GapBorder {
    std::int64_t offset = 0;
    std::int64_t position = 0;
    std::size_t slot = 0;
    std::int64_t scanStart = 0; // of a lookup that takes this entry
    std::int64_t scanEnd = 0;   // of a lookup that takes the entry before
};

GapBorder exactBorder(Offset offset, std::int64_t position, std::size_t slot)
{
    return {.offset = offset.value, .position = position, .slot = slot, .scanStart = position, .scanEnd = position};
}

/// Gives the same entries as OrderedEntries, but reads an index that is wholly in order directly, which is much faster.
template <class Entry>
class GoodEntries {
public:
    using Ordered = OrderedEntries<Entry>;

    /// If `usable` accepts two entries, it must accept all that lie in order between them.
    GoodEntries(const IndexView<Entry>& index, std::size_t count, const typename Ordered::Usable& usable,
                const typename Ordered::Confirmation& isConfirmed = {})
        : index_(index)
        , count_(count)
    {
        const auto isUsable = [&](std::size_t slot) { return usable({slot, index.at(slot)}); };
        const bool areAllGood = count == 0 || (isUsable(0) && isUsable(count - 1) && isInOrder());
        if (!areAllGood) {
            const auto ignoreOdd = [](const auto&...) {};
            ordered_.emplace(index, count, usable, ignoreOdd, isConfirmed);
        }
    }

    /// Returns false at the end. It reads in place, because copying an entry that was just decoded is slow.
    bool next(IndexSlot<Entry>& into)
    {
        if (ordered_) [[unlikely]] {
            const std::optional<IndexSlot<Entry>> found = ordered_->next();
            into = found.value_or(into);
            return found.has_value();
        }
        if (next_ == count_) {
            return false;
        }
        into.slot = next_++;
        index_.read(into.slot, into.entry);
        return true;
    }

private:
    bool isInOrder() const
    {
        std::array<Entry, 2> lastTwo;
        for (std::size_t slot = 0; slot < count_; ++slot) {
            Entry& entry = lastTwo[slot % 2];
            index_.read(slot, entry);
            if (slot > 0 && fallsBack(lastTwo[(slot - 1) % 2], entry)) {
                return false;
            }
        }
        return true;
    }

    const IndexView<Entry>& index_;
    std::size_t count_;
    std::size_t next_ = 0;
    std::optional<Ordered> ordered_;
};

/// Makes a gap of each two borders.
class GapMaker {
public:
    GapMaker(Offset base, const std::function<void(const IndexGap&)>& take)
        : start_{.offset = base.value}
        , take_(take)
    {
    }

    void reach(const GapBorder& end, bool isLast)
    {
        const std::int64_t bytes = std::max<std::int64_t>(0, end.position - start_.position);
        // A single entry that is out of order is wrong, but not missing.
        const double endingEntries = end.slot == start_.slot + 2 ? 2 : 1;
        const double entries = isLast ? entriesOfLastGap(bytes, static_cast<double>(bytesBefore_)) : endingEntries;
        take_({.span = {start_.offset, end.offset, bytes, bytes, entries, start_.slot, end.slot},
               .scanBytes = end.scanEnd - start_.scanStart,
               .isLast = isLast});
        start_ = end;
        bytesBefore_ = bytes;
    }

private:
    GapBorder start_;
    std::int64_t bytesBefore_ = 0;
    const std::function<void(const IndexGap&)>& take_;
};

} // namespace

void IndexSpan::join(const IndexSpan& next)
{
    to = next.to;
    bytes += next.bytes;
    largestGap = std::max(largestGap, next.largestGap);
    entries += next.entries;
    endSlot = next.endSlot;
}

double entriesOfLastGap(std::int64_t bytes, double bytesOfGapBefore)
{
    return bytesOfGapBefore > 0 ? std::min(1.0, static_cast<double>(bytes) / bytesOfGapBefore) : 0;
}

/// Stands in one gap of the offset index, between entries that are usable and in order.
class IndexGaps::OffsetCursor {
public:
    explicit OffsetCursor(const IndexGaps& files)
        : files_(files)
        , faults_(files.offsetIndex_, files.segment_.log.size)
        , entries_(
              files.offsetIndex_, faults_.entries(),
              [this](const IndexSlot<OffsetEntry>& slot) {
                  const Offset offset = slot.entry.offset;
                  return faults_.isUsable(slot) && offset >= files_.segment_.base && offset < files_.end_;
              },
              offsetEntryConfirmation(files.partition_, files.segment_))
        , end_{.offset = files.segment_.base.value}
    {
        advance();
    }

    const GapBorder& end() const { return end_; }
    bool isInLastGap() const { return isInLastGap_; }

    void advance()
    {
        IndexSlot<OffsetEntry> next;
        start_ = end_;
        isInLastGap_ = !entries_.next(next);
        end_ = isInLastGap_ ? exactBorder(files_.end_, files_.logBytes_, faults_.entries())
                            : exactBorder(next.entry.offset, next.entry.position, next.slot);
    }

    /// Advances to the gap of a time entry, and places the entry in it.
    GapBorder place(const IndexSlot<TimeEntry>& time, Offset offsetOfNext)
    {
        const std::int64_t offset = time.entry.offset.value;
        while (!isInLastGap_ && end_.offset < offset) {
            advance();
        }

        GapBorder border = exactBorder(time.entry.offset, end_.position, time.slot);
        if (offset < end_.offset) {
            border.scanStart = start_.position;
        }
        // The cleaner of older versions indexes the last record that it kept, and the time of that record's whole
        // batch.
        const bool isJustAfterStart = offset - start_.offset < (end_.offset - start_.offset) / 4;
        if (isJustAfterStart && lastPlaced_ < start_.position) {
            border.position = start_.position;
        } else if (offset < end_.offset && offsetOfNext.value <= end_.offset) {
            const double share =
                static_cast<double>(offset - start_.offset) / static_cast<double>(end_.offset - start_.offset);
            const auto bytes = static_cast<double>(end_.position - start_.position);
            border.position = start_.position + static_cast<std::int64_t>(std::clamp(share, 0.0, 1.0) * bytes);
        }
        lastPlaced_ = border.position;
        return border;
    }

private:
    const IndexGaps& files_;
    OffsetIndexFaults faults_;
    GoodEntries<OffsetEntry> entries_;
    GapBorder start_;
    GapBorder end_;
    std::int64_t lastPlaced_ = 0; // the position of the time entry before
    bool isInLastGap_ = false;
};

IndexGaps::IndexGaps(const PartitionDir& partition, const Segment& segment, Offset end, std::uint64_t logBytes)
    : partition_(partition)
    , segment_(segment)
    , end_(end)
    , logBytes_(static_cast<std::int64_t>(logBytes))
    , offsetIndex_(openFileOrEmpty(partition, segment.index), segment.base)
    , timeIndex_(openFileOrEmpty(partition, segment.timeIndex), segment.base)
{
}

void IndexGaps::forEach(IndexFile file, const RunContext& context,
                        const std::function<void(const IndexGap&)>& take) const
{
    OffsetCursor cursor(*this);
    GapMaker gaps(segment_.base, take);
    if (file == IndexFile::OffsetIndex) {
        for (; !cursor.isInLastGap() && !context.stopRequested(); cursor.advance()) {
            gaps.reach(cursor.end(), /*isLast=*/false);
        }
        gaps.reach(cursor.end(), /*isLast=*/true);
        return;
    }

    const std::size_t count = timeIndex_.entries();
    const auto isInSegment = [this](const IndexSlot<TimeEntry>& slot) {
        return slot.entry.offset >= segment_.base && slot.entry.offset < end_;
    };
    GoodEntries<TimeEntry> entries(timeIndex_, count, isInSegment);
    IndexSlot<TimeEntry> next;
    for (bool hasNext = entries.next(next); hasNext && !context.stopRequested();) {
        const IndexSlot<TimeEntry> entry = next;
        hasNext = entries.next(next);
        const GapBorder border = cursor.place(entry, hasNext ? next.entry.offset : end_);
        // Closing a segment adds an entry whatever the interval, so that one says nothing about the density.
        const bool isClosingEntry = !hasNext && cursor.isInLastGap();
        if (!isClosingEntry) {
            gaps.reach(border, /*isLast=*/false);
        }
    }
    gaps.reach(exactBorder(end_, logBytes_, count), /*isLast=*/true);
}

const IndexFault* causeOfGap(const IndexFileHealth& file, const IndexSpan& span, std::int64_t interval)
{
    // The entries that a finding names can also border on a normal gap, so the span must be far above the interval.
    constexpr std::int64_t kFarAbove = 16;
    if (file.entries > 0 && span.largestGap <= kFarAbove * interval) {
        return nullptr;
    }

    for (const IndexFault& fault : file.faults) {
        const std::size_t lastSlot = std::min(span.endSlot, file.entries - 1);
        const bool isThisGap =
            fault.kind == IndexFault::Kind::Gap && fault.firstFrom(span.firstSlot).value_or(SIZE_MAX) <= lastSlot;
        const bool isAfterCut = span.endSlot == file.entries && fault.isCutOff();
        if ((file.entries == 0 || isThisGap || isAfterCut) && fault.isProblem()) {
            return &fault;
        }
    }
    return nullptr;
}

} // namespace core
