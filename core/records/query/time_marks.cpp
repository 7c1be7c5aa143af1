// As in a broker, the last entry of each time index tells which segment is the first to reach a time, and that
// segment's indexes give the position.
//
// Indexes can be wrong, cut or behind their log, so nothing is skipped on their word alone. An entry counts once the
// batch that it names was read and has the entry's timestamp. To skip a whole segment, the batches behind its last
// entry are read too. A segment whose indexes are missing or contradict the log is read once instead. So is one whose
// time index has the times of late markers, which tell nothing about its records.

#include "core/records/query/time_marks.h"

#include <algorithm>

#include "core/storage/segment/batch_finder.h"
#include "core/storage/segment/walk_order.h"

namespace core {

namespace {

constexpr std::uint64_t kTimeMarkSpacing = std::uint64_t{256} << 10;
constexpr std::int64_t kMostMarkerLeadMs = 60'000; // records that only waited to be sent are not that far behind
constexpr int kMostMarkersInRow = 256;

template <class Entry>
struct IndexNeighbours {
    std::optional<Entry> last;
    std::optional<Entry> next;
};

/// The last entry for which `isBefore` holds, and the next one. The zeros of a preallocated index are no entries.
template <class Entry, class Test>
IndexNeighbours<Entry> searchIndex(const PartitionDir& partition, const Segment& segment,
                                   const std::optional<DirEntry>& file, Test isBefore)
{
    const IndexView<Entry> index(openFileOrEmpty(partition, file), segment.base);
    IndexNeighbours<Entry> found;
    for (std::size_t low = 0, high = index.slots(); low < high;) {
        const std::size_t middle = low + (high - low) / 2;
        const Entry entry = index.at(middle);
        if (entry == Entry{.offset = segment.base}) {
            high = middle;
        } else if (isBefore(entry)) {
            found.last = entry;
            low = middle + 1;
        } else {
            found.next = entry;
            high = middle;
        }
    }
    return found;
}

IndexNeighbours<TimeEntry> timeEntriesAround(std::int64_t time, const PartitionDir& partition, const Segment& segment)
{
    return searchIndex<TimeEntry>(partition, segment, segment.timeIndex,
                                  [time](const TimeEntry& each) { return each.timestamp.value < time; });
}

/// The batch that the entry names, if it is intact and has the entry's timestamp.
std::optional<BatchHeader> confirmedBatchOf(const TimeEntry& entry, const PartitionDir& partition,
                                            const Segment& segment, Bytes bytes)
{
    if (!segment.index) {
        return std::nullopt;
    }
    const auto isBefore = [&](const OffsetEntry& each) { return each.offset <= entry.offset; };
    const std::optional<OffsetEntry> start = searchIndex<OffsetEntry>(partition, segment, segment.index, isBefore).last;

    const std::uint64_t from = start && start->position > 0 ? static_cast<std::uint64_t>(start->position) : 0;
    std::optional<BatchHeader> batch = wholeEntryAt(bytes, from);
    while (batch && batch->lastOffset < entry.offset) {
        batch = wholeEntryAt(bytes, batch->end());
    }

    // A wrong offset index can lead past that batch. A compressed one of magic 0 or 1 stores only its last offset.
    const bool holdsOffset = batch && (batch->count < 0 || batch->baseOffset <= entry.offset);
    const bool isConfirmed =
        holdsOffset && batch->maxTimestamp == entry.timestamp && checkedBatchRow(bytes, *batch).crcValid;
    return isConfirmed ? batch : std::nullopt;
}

bool isIndexedByLateMarker(std::int64_t time, const PartitionDir& partition, const Segment& segment)
{
    const std::optional<TimeEntry> entry = timeEntriesAround(time, partition, segment).next;
    const FileContent log = entry ? openFileOrEmpty(partition, segment.log.name) : FileContent();
    const auto batch = entry ? confirmedBatchOf(*entry, partition, segment, log.bytes()) : std::nullopt;
    return batch && isLateMarker(partition, segment, log.bytes(), *batch);
}

/// The first batch from `pos` on that is no marker. After a long run of markers, it is the last of those.
std::optional<BatchHeader> batchBehindMarkers(Bytes log, std::uint64_t pos)
{
    std::optional<BatchHeader> batch = wholeEntryAt(log, pos);
    for (int markers = 0; batch && batch->isControl() && markers < kMostMarkersInRow; ++markers) {
        batch = wholeEntryAt(log, batch->end());
    }
    return batch;
}

} // namespace

bool isLateMarker(const PartitionDir& partition, const Segment& segment, Bytes log, const BatchHeader& batch)
{
    if (!batch.isControl()) {
        return false;
    }
    std::optional<BatchHeader> next = batchBehindMarkers(log, batch.end());
    const Segment* const nextSegment = !next && segment.nextBase ? partition.segment(*segment.nextBase) : nullptr;
    if (nextSegment != nullptr) {
        next = batchBehindMarkers(openFileOrEmpty(partition, nextSegment->log.name).bytes(), 0);
    }

    // At the end of the log there is nothing to hold back.
    if (!next) {
        return false;
    }
    // Where compaction has left only markers, the records behind them are unknown, and may be old.
    const std::int64_t time = std::max<std::int64_t>(batch.maxTimestamp.value, 0);
    return next->isControl() || next->maxTimestamp.value < time - kMostMarkerLeadMs;
}

TimeMarks::TimeMarks(const PartitionDir& partition, Purpose purpose,
                     std::function<bool(std::int64_t, const RunContext&)> isIgnored)
    : partition_(partition)
    , purpose_(purpose)
    , isIgnored_(std::move(isIgnored))
    , known_(partition.segments.size())
{
}

ListPlace TimeMarks::before(std::int64_t time, const RunContext& context)
{
    // The last segment is the answer if no other is.
    std::size_t number = 0;
    while (number < known_.size() && !context.stopRequested() && !reaches(number, time, context)) {
        ++number;
    }

    for (std::size_t end = std::min(number + 1, known_.size()); end > 0 && !context.stopRequested(); --end) {
        if (const std::optional<std::uint64_t> pos = startIn(end - 1, time, context)) {
            return {.segment = partition_.segments[end - 1].base, .pos = *pos, .walkFrom = *pos};
        }
    }
    return {};
}

bool TimeMarks::reaches(std::size_t segment, std::int64_t time, const RunContext& context)
{
    const KnownSegment& known = known_[segment];
    if (latestTimeOf(segment, context) < time && known.unconfirmed) {
        confirmLatestTime(segment, *known.unconfirmed, context);
    }

    const bool isOnIndexAlone = latestTimeOf(segment, context) >= time && !known.marks;
    if (isOnIndexAlone && purpose_ == Purpose::Order &&
        isIndexedByLateMarker(time, partition_, partition_.segments[segment])) {
        readMarks(segment, context);
    }
    return latestTimeOf(segment, context) >= time;
}

std::int64_t TimeMarks::latestTimeOf(std::size_t segment, const RunContext& context)
{
    KnownSegment& known = known_[segment];
    if (known.latestTime) {
        return *known.latestTime;
    }

    const Segment& files = partition_.segments[segment];
    const std::optional<TimeEntry> last =
        searchIndex<TimeEntry>(partition_, files, files.timeIndex, [](const TimeEntry&) { return true; }).last;
    const bool isInSegment = last && last->relative >= 0 && (!files.nextBase || last->offset < *files.nextBase);

    // An index gets no more entries after a timestamp far in the future.
    if (isInSegment && last->timestamp.value >= 0 && !isIgnored_(last->timestamp.value, context)) {
        known = {.latestTime = last->timestamp.value, .unconfirmed = last};
    } else {
        readMarks(segment, context);
    }
    return known.latestTime.value_or(INT64_MAX);
}

void TimeMarks::confirmLatestTime(std::size_t segment, const TimeEntry& lastEntry, const RunContext& context)
{
    const Segment& files = partition_.segments[segment];
    const FileContent log = openFileOrEmpty(partition_, files.log.name);
    const std::optional<BatchHeader> batch = confirmedBatchOf(lastEntry, partition_, files, log.bytes());
    if (!batch) {
        readMarks(segment, context);
        return;
    }

    const KnownSegment rest = walkFrom(batch->end(), files, log, context);
    if (rest.latestTime) {
        known_[segment] = {.latestTime = std::max(lastEntry.timestamp.value, *rest.latestTime)};
    }
}

std::optional<std::uint64_t> TimeMarks::startIn(std::size_t segment, std::int64_t time, const RunContext& context)
{
    latestTimeOf(segment, context); // decides whether the indexes are of use
    const std::optional<std::vector<Mark>>& marks = known_[segment].marks;
    if (!marks) {
        const Segment& files = partition_.segments[segment];
        const std::optional<TimeEntry> entry = timeEntriesAround(time, partition_, files).last;
        if (!entry) {
            return std::nullopt;
        }
        if (const auto batch =
                confirmedBatchOf(*entry, partition_, files, openFileOrEmpty(partition_, files.log.name).bytes())) {
            return static_cast<std::uint64_t>(batch->pos.value);
        }
        readMarks(segment, context);
    }

    if (!marks || marks->empty() || marks->front().time >= time) {
        return std::nullopt;
    }
    return std::prev(std::ranges::lower_bound(*marks, time, {}, &Mark::time))->pos;
}

void TimeMarks::readMarks(std::size_t segment, const RunContext& context)
{
    const Segment& files = partition_.segments[segment];
    if (const Result<FileContent> log = openFile(partition_, files.log.name)) {
        known_[segment] = walkFrom(0, files, log.value(), context);
    } else {
        known_[segment] = {.latestTime = purpose_ == Purpose::Filter ? INT64_MAX : -1, .marks = std::vector<Mark>()};
    }
}

/// After a stop, nothing is known.
TimeMarks::KnownSegment TimeMarks::walkFrom(std::uint64_t pos, const Segment& segment, const FileContent& log,
                                            const RunContext& context)
{
    std::vector<Mark> marks;
    std::int64_t latest = -1;
    BatchDecoder decoder;

    const auto takeCorruption = [&](const auto&) {
        latest = purpose_ == Purpose::Filter ? INT64_MAX : latest;
        return true;
    };
    const auto takeRecord = [&](const Record& record) {
        latest = isIgnored_(record.timestamp.value, context) ? latest : std::max(latest, record.timestamp.value);
        return true;
    };
    const auto takeBatch = [&](const WalkedBatch& batch) {
        if (!batch.crcValid()) {
            return takeCorruption(batch);
        }

        const BatchHeader& header = batch.header;
        if (isIgnored_(header.maxTimestamp.value, context)) {
            decoder.decode(log.bytes(), header, takeRecord);
        } else if (purpose_ == Purpose::Filter || !isLateMarker(partition_, segment, log.bytes(), header)) {
            latest = std::max(latest, header.maxTimestamp.value);
        }
        const auto start = static_cast<std::uint64_t>(header.pos.value);
        if (marks.empty() || start >= marks.back().pos + kTimeMarkSpacing) {
            marks.push_back({latest, start});
        }
        return true;
    };

    const auto walked = walkLog(log, {.from = pos}, {.stop = context.stop, .threads = 1},
                                [&](const WalkBlock& block) { return visitInOrder(block, takeBatch, takeCorruption); });
    if (!walked || context.stopRequested()) {
        return {};
    }
    return {.latestTime = latest, .marks = std::move(marks)};
}

} // namespace core
