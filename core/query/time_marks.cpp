// As in a broker, the last entry of each time index tells which segment is the first to reach a time, and that
// segment's indexes give the position.
//
// Indexes can be wrong, so reading never starts on their word alone. It starts at a batch that was read and found to be
// earlier than the time, if need be in a segment further back. In a log whose timestamps rise, no wrong index can
// therefore hide a record. A segment whose indexes are missing or contradict the log is read once instead.

#include "core/query/time_marks.h"

#include <algorithm>

#include "core/segment/batch_finder.h"

namespace core {

namespace {

constexpr std::uint64_t kTimeMarkSpacing = std::uint64_t{256} << 10;

/// The last entry for which `isBefore` holds. The zeros of a preallocated index are no entries.
template <class Entry, class Test>
std::optional<Entry> lastIndexEntry(const PartitionDir& partition, const Segment& segment,
                                    const std::optional<DirEntry>& file, Test isBefore)
{
    const Result<FileContent> content = file ? openFile(partition, file->name) : FileContent();
    const IndexView<Entry> index(content ? content.value() : FileContent(), segment.base);
    std::optional<Entry> last;
    for (std::size_t low = 0, high = index.slots(); low < high;) {
        const std::size_t middle = low + (high - low) / 2;
        if (const Entry entry = index.at(middle); entry != Entry{.offset = segment.base} && isBefore(entry)) {
            last = entry;
            low = middle + 1;
        } else {
            high = middle;
        }
    }
    return last;
}

/// The position of the batch that the entry names, if that batch is intact and has the entry's timestamp.
std::optional<std::uint64_t> confirmedPositionOf(const TimeEntry& entry, const PartitionDir& partition,
                                                 const Segment& segment)
{
    const Result<FileContent> log = openFile(partition, segment.log.name);
    if (!log || !segment.index) {
        return std::nullopt;
    }
    const std::optional<OffsetEntry> start = lastIndexEntry<OffsetEntry>(
        partition, segment, segment.index, [&](const OffsetEntry& each) { return each.offset <= entry.offset; });

    const Bytes bytes = log.value().bytes();
    const std::uint64_t from = start && start->position > 0 ? static_cast<std::uint64_t>(start->position) : 0;
    std::optional<BatchHeader> batch = wholeEntryAt(bytes, from);
    while (batch && batch->lastOffset < entry.offset) {
        batch = wholeEntryAt(bytes, batch->end());
    }
    const bool isConfirmed = batch && batch->maxTimestamp == entry.timestamp && checkedBatchRow(bytes, *batch).crcValid;
    return isConfirmed ? std::optional(static_cast<std::uint64_t>(batch->pos.value)) : std::nullopt;
}

} // namespace

TimeMarks::TimeMarks(const PartitionDir& partition, std::function<bool(std::int64_t, const RunContext&)> isIgnored)
    : partition_(partition)
    , isIgnored_(std::move(isIgnored))
    , known_(partition.segments.size())
{
}

ListPlace TimeMarks::before(std::int64_t time, const RunContext& context)
{
    // The last segment is the answer if no other is.
    std::size_t number = 0;
    while (number + 1 < known_.size() && !context.stopRequested() && latestTimeOf(number, context) < time) {
        ++number;
    }

    for (std::size_t end = std::min(number + 1, known_.size()); end > 0 && !context.stopRequested(); --end) {
        if (const std::optional<std::uint64_t> pos = startIn(end - 1, time, context)) {
            return {.segment = partition_.segments[end - 1].base, .pos = *pos, .walkFrom = *pos};
        }
    }
    return {};
}

std::int64_t TimeMarks::latestTimeOf(std::size_t segment, const RunContext& context)
{
    KnownSegment& known = known_[segment];
    if (known.latestTime) {
        return *known.latestTime;
    }

    const Segment& files = partition_.segments[segment];
    const std::optional<TimeEntry> last =
        lastIndexEntry<TimeEntry>(partition_, files, files.timeIndex, [](const TimeEntry&) { return true; });
    const bool isInSegment = last && last->relative >= 0 && (!files.nextBase || last->offset < *files.nextBase);

    // An index gets no more entries after a timestamp far in the future.
    if (isInSegment && last->timestamp.value >= 0 && !isIgnored_(last->timestamp.value, context)) {
        known.latestTime = last->timestamp.value;
    } else {
        readMarks(segment, context);
    }
    return known.latestTime.value_or(INT64_MAX);
}

std::optional<std::uint64_t> TimeMarks::startIn(std::size_t segment, std::int64_t time, const RunContext& context)
{
    latestTimeOf(segment, context); // decides whether the indexes are of use
    const std::optional<std::vector<Mark>>& marks = known_[segment].marks;
    if (!marks) {
        const Segment& files = partition_.segments[segment];
        const std::optional<TimeEntry> entry = lastIndexEntry<TimeEntry>(
            partition_, files, files.timeIndex, [time](const TimeEntry& each) { return each.timestamp.value < time; });
        if (!entry) {
            return std::nullopt;
        }
        if (const std::optional<std::uint64_t> pos = confirmedPositionOf(*entry, partition_, files)) {
            return pos;
        }
        readMarks(segment, context);
    }

    if (!marks || marks->empty() || marks->front().time >= time) {
        return std::nullopt;
    }
    return std::prev(std::ranges::lower_bound(*marks, time, {}, &Mark::time))->pos;
}

/// An unreadable segment gets no marks. After a stop, the segment stays unknown.
void TimeMarks::readMarks(std::size_t segment, const RunContext& context)
{
    const Result<FileContent> opened = openFile(partition_, partition_.segments[segment].log.name);
    const FileContent log = opened ? opened.value() : FileContent();
    std::vector<Mark> marks;
    std::int64_t latest = -1;
    BatchDecoder decoder;

    const auto takeRecord = [&](const Record& record) {
        latest = isIgnored_(record.timestamp.value, context) ? latest : std::max(latest, record.timestamp.value);
        return true;
    };
    const auto takeBatch = [&](const BatchHeader& header) {
        if (isIgnored_(header.maxTimestamp.value, context)) {
            decoder.decode(log.bytes(), header, takeRecord);
        } else {
            latest = std::max(latest, header.maxTimestamp.value);
        }
        const auto pos = static_cast<std::uint64_t>(header.pos.value);
        if (marks.empty() || pos >= marks.back().pos + kTimeMarkSpacing) {
            marks.push_back({latest, pos});
        }
    };
    const auto walked = walkLog(log, {}, {.stop = context.stop, .threads = 1}, [&](const WalkBlock& block) {
        for (const WalkedBatch& batch : block.batches) {
            if (batch.crcValid()) {
                takeBatch(batch.header);
            }
        }
        return true;
    });

    if (walked && !context.stopRequested()) {
        known_[segment] = {latest, std::move(marks)};
    }
}

} // namespace core
