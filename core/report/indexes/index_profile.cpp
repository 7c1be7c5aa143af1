// An offset index is sparse, so a fetch scans the log from one entry up to the next. A gap here is that distance in
// bytes, and not a range of missing offsets. addGaps() makes a span of each gap, and joins neighbours that together
// cover at most `step` offsets, which is the width of one bucket of the chart. addTimes() adds the entries of the time
// index as points. A slot is the number of an entry in its index file.

#include "core/report/indexes/index_profile.h"

#include <algorithm>

#include "core/health/indexes/offset_index_glance.h"
#include "core/segment/entry_confirmation.h"

namespace core {

namespace {

constexpr std::size_t kEntriesBetweenStops = std::size_t{1} << 16;

/// Appends a gap, or joins it to the last one if both together span at most `step` offsets.
void appendProfileGap(IndexProfile& profile, const IndexSpan& span, std::int64_t step)
{
    // The walk begins at the start of the segment, so it passes gaps before the offsets that were asked for.
    if (span.to <= profile.from || span.to <= span.from) {
        return;
    }
    profile.largest = std::max(profile.largest, span.bytes);
    IndexSpan* const last = profile.gaps.empty() ? nullptr : &profile.gaps.back();
    if (last != nullptr && span.to - last->from <= step) {
        *last = {last->from, span.to, std::max(last->bytes, span.bytes), last->firstSlot, span.endSlot};
        profile.step = step;
    } else {
        profile.gaps.push_back(span);
    }
}

/// Walks the entries of the offset index that are usable and in order. Returns false if it was stopped.
bool addGaps(IndexProfile& profile, const OffsetIndexView& view, const PartitionDir& partition, const Segment& segment,
             Offset end, std::int64_t step, const RunContext& context)
{
    // OrderedEntries leaves out entries that are out of order, and reports them to the empty callback. Where two
    // entries disagree, the confirmation reads the log to tell which one is right.
    const OffsetIndexFaults faults(view, segment.log.size);
    OrderedEntries<OffsetEntry> entries(
        view, faults.entries(),
        [&](const IndexSlot<OffsetEntry>& slot) {
            return faults.isUsable(slot) && slot.entry.offset >= segment.base && slot.entry.offset < end;
        },
        [](const IndexSlot<OffsetEntry>&, const OffsetEntry&, const OffsetEntry&) {},
        offsetEntryConfirmation(partition, segment));

    // Each entry closes one gap and opens the next. The first gap opens at the start of the segment, and the last one
    // is closed by its end.
    IndexSpan open{segment.base.value};
    std::int64_t position = 0;
    const auto close = [&](std::int64_t offset, std::int64_t next, std::size_t slot) {
        appendProfileGap(profile, {open.from, offset, next - position, open.firstSlot, slot}, step);
        open = {offset, 0, 0, slot};
        position = next;
    };
    for (std::size_t seen = 0; open.from < profile.to; ++seen) {
        if (seen % kEntriesBetweenStops == 0 && context.stopRequested()) {
            return false;
        }
        const std::optional<IndexSlot<OffsetEntry>> slot = entries.next();
        if (!slot) {
            close(end.value, static_cast<std::int64_t>(segment.log.size), faults.entries());
            break;
        }
        close(slot->entry.offset.value, slot->entry.position, slot->slot);
    }
    return true;
}

/// Adds the entries of the time index in the profile's range, or every n-th of them if they are too many.
void addTimes(IndexProfile& profile, const TimeIndexView& view, std::int64_t step, std::size_t buckets)
{
    const std::size_t entries = view.entries();
    const auto firstFrom = [&](std::int64_t offset) { // the first slot with this offset or a higher one
        std::size_t low = 0;
        for (std::size_t high = entries; low < high;) {
            const std::size_t middle = low + (high - low) / 2;
            if (view.at(middle).offset.value < offset) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    };

    const std::size_t first = firstFrom(profile.from);
    const std::size_t end = std::max(first, firstFrom(profile.to));
    const std::size_t stride = (end - first) / (2 * buckets) + 1;
    // A step above 1 tells the caller that the profile has lost detail.
    profile.step = stride > 1 ? step : profile.step;
    for (std::size_t slot = first; slot < end; slot += stride) {
        const std::int64_t offset = std::clamp(view.at(slot).offset.value, profile.from, profile.to - 1);
        profile.times.push_back({offset, offset + 1, 0, slot, std::min(end, slot + stride)});
    }
}

} // namespace

Result<IndexProfile> indexProfile(const PartitionDir& partition, const Segment& segment, Offset end, Offset from,
                                  Offset to, std::size_t buckets, const RunContext& context)
{
    IndexProfile profile{std::max(from, segment.base).value, std::min(to, end).value};
    if (profile.to <= profile.from) {
        return profile;
    }

    const std::int64_t step =
        std::max<std::int64_t>(1, (profile.to - profile.from) / static_cast<std::int64_t>(buckets));
    const auto open = [&](const std::optional<DirEntry>& entry) {
        return entry ? openFile(partition, entry->name) : FileContent();
    };
    if (const Result<FileContent> index = open(segment.index);
        index && !addGaps(profile, {index.value(), segment.base}, partition, segment, end, step, context)) {
        return Error{Errc::Cancelled, "reading the index was cancelled"};
    }
    if (const Result<FileContent> index = open(segment.timeIndex)) {
        addTimes(profile, {index.value(), segment.base}, step, buckets);
    }
    return profile;
}

} // namespace core
