// The time of a row is the latest timestamp among the partition's rows up to it. Forwards, that is a running maximum.
// Backwards it depends on rows that were not read, but only those can matter that are later than the first row that
// was, and TimeMarks tells where they begin. Stray timestamps and those of late markers do not count.
//
// With a rare filter, every page of a table would search the same stretch for the partition's next row. So the last
// stretch without rows is remembered.
//
// No file stays open between two reads, and a merge can wait long for whoever takes its rows. Meanwhile the log cleaner
// may replace the segment, and the cursor's position would lead to other records. So a cursor keeps a Landmark.

#include "core/records/query/timed_partition.h"

#include <algorithm>

#include "core/base/hash.h"

namespace core {

namespace {

constexpr std::int64_t kClockErrorMs = kMsPerDay;      // covers local time that was written as UTC
constexpr std::int64_t kLatestRowTime = INT64_MAX - 2; // leaves room for the end of a partition and of the list
constexpr std::uint64_t kFirstSeekBytes = std::uint64_t{16} << 10;
constexpr std::uint64_t kLargestSeekBytes = std::uint64_t{8} << 20;

TimedPartition::Landmark landmarkOf(const ListPlace& place, const FileContent& log)
{
    constexpr std::uint64_t kBytesUpToCrc = 21; // of a batch; those of magic 0 and 1 have theirs earlier
    const auto batchAt = [&log](std::uint64_t pos) { return hashOf(log.bytes(pos, kBytesUpToCrc)); };

    // Between two batches, the second may be still to come.
    const bool isInBatch = place.index != ListPlace::kWholeBatch;
    return {log.size(), hashOf(batchAt(place.walkFrom), isInBatch ? batchAt(place.pos) : 0)};
}

bool isUnsearched(const ListEntry& entry, const ListQuery& query)
{
    return entry.record != nullptr && query.filter.needsSchemas() &&
           entry.partition->adapted(query.filter).judge(entry.batch, *entry.record, entry.log).unsearched;
}

bool isStillAt(const TimedPartition::Landmark& before, const TimedPartition::Landmark& now, const Segment& segment)
{
    const bool hasGrown = segment.isActive() && now.logBytes > before.logBytes;
    return now.batches == before.batches && (now.logBytes == before.logBytes || hasGrown);
}

} // namespace

TimedPartition::TimedPartition(const RecordList& list, const ListQuery& query, std::size_t number,
                               const PartitionDir* files, std::optional<TimestampMs> since, const RunContext& context)
    : list_(list)
    , query_(query)
    , number_(number)
    , files_(files)
    , future_(context.clock().value + kClockErrorMs)
{
    if (files != nullptr) {
        marks_.emplace(*files, TimeMarks::Purpose::Order,
                       [this](std::int64_t time, const RunContext& run) { return isStray(time, run); });
    }
    // Stray timestamps and late markers match the filter too, so here none is ignored.
    if (files != nullptr && since) {
        const auto isIgnored = [](std::int64_t, const RunContext&) { return false; };
        start_ = TimeMarks(*files, TimeMarks::Purpose::Filter, isIgnored).before(since->value, context);
    }
    start_.partition = number;
}

/// One timestamp in microseconds, or from a wrong clock, would hold back the rest of its partition until all others
/// have ended. So it does not count, unless the partition ends in the future too, as when all its timestamps are such.
bool TimedPartition::isStray(std::int64_t time, const RunContext& context)
{
    if (time <= future_) {
        return false;
    }
    if (!endsInFuture_) {
        bool isInFuture = false;
        const auto take = [&](const ListEntry& entry) {
            isInFuture = entry.record != nullptr ? entry.record->timestamp.value > future_ : isInFuture;
            return true;
        };
        const Result<ListEdge> last = list_.findBack(ListQuery(), end(), 1, context, UINT64_MAX, number_);
        if (!last || !list_.read(ListQuery(), last.value().place, end(), context, take)) {
            return true;
        }
        endsInFuture_ = isInFuture;
    }
    return !*endsInFuture_;
}

inline std::int64_t TimedPartition::timeOf(const ListEntry& entry, const RunContext& context)
{
    if (!entry.batch.crcValid || (entry.record == nullptr && entry.kind != ListEntry::Kind::Batch)) {
        return -1;
    }
    if (entry.batch.header.isControl() && isLateMarker(*files_, *entry.segment, entry.log, entry.batch.header)) {
        return -1;
    }
    const std::int64_t time =
        (entry.record != nullptr ? entry.record->timestamp : entry.batch.header.maxTimestamp).value;
    return time > future_ && isStray(time, context) ? -1 : std::clamp<std::int64_t>(time, -1, kLatestRowTime);
}

ListPlace TimedPartition::placeBefore(std::int64_t time, const RunContext& context)
{
    ListPlace place = marks_ && time >= 0 ? marks_->before(time, context) : ListPlace();
    place.partition = number_;
    return std::max(place, start_);
}

TimedPartition::Cursor TimedPartition::seek(const TimePlace& from, const RunContext& context)
{
    if (from.time > kLatestRowTime) {
        return {.next = end(), .hasEnded = true};
    }
    const bool isAtOwnRow = from.place.partition == number_ && from.place > ListPlace{number_};
    if (isAtOwnRow) {
        return {.next = std::max(from.place, start_), .time = std::max<std::int64_t>(from.time, -1)};
    }

    // Among rows of the same time, those of a lower partition come first.
    const std::int64_t time = from.time + (number_ < from.place.partition ? 1 : 0);
    return {.next = placeBefore(time, context), .skipBelow = time};
}

void TimedPartition::read(Cursor& cursor, std::uint64_t bytes, const RunContext& context, const Sink& sink)
{
    // While the file is held here, the list uses the same mapping.
    const Segment* const segment = cursor.landmark ? segmentAround(cursor.next) : nullptr;
    Result<FileContent> log = segment != nullptr ? openFile(*files_, segment->log.name) : FileContent();
    if (segment != nullptr && log && !isStillAt(*cursor.landmark, landmarkOf(cursor.next, log.value()), *segment)) {
        log = makeError(Errc::Io, TR("%1 changed while it was being read"),
                        {arg::path(joinPath(files_->dir, segment->log.name))});
    }
    if (segment != nullptr && !log) {
        giveUpSegment(cursor, *segment, log.error(), sink);
        return;
    }

    readRows(cursor, bytes, context, sink);

    cursor.landmark.reset();
    const Segment* const reached = segmentAround(cursor.next);
    if (reached == nullptr) {
        return;
    }
    const FileContent reachedLog = reached == segment ? log.value() : openFileOrEmpty(*files_, reached->log.name);

    // What becomes of a segment that was read to its end, or has its Unreadable row, no longer matters.
    if (cursor.next.pos == reachedLog.size()) {
        leave(*reached, cursor);
    } else {
        cursor.landmark = landmarkOf(cursor.next, reachedLog);
    }
}

void TimedPartition::leave(const Segment& segment, Cursor& cursor) const
{
    cursor.next = segment.nextBase ? ListPlace{number_, *segment.nextBase} : end();
    cursor.hasEnded = cursor.next == end();
    cursor.landmark.reset();
}

const Segment* TimedPartition::segmentAround(const ListPlace& place) const
{
    const bool isAtStart = place.pos == 0 && place.index == ListPlace::kWholeBatch;
    return files_ != nullptr && place < end() && !isAtStart ? files_->segment(place.segment) : nullptr;
}

void TimedPartition::giveUpSegment(Cursor& cursor, const Segment& segment, const Error& why, const Sink& sink) const
{
    sink({.kind = ListEntry::Kind::Unreadable,
          .place = cursor.next,
          .problem = sentence(TR("Not listed: %1."), {arg::error(why)}),
          .error = &why},
         std::max(cursor.time, cursor.skipBelow));
    leave(segment, cursor);
}

void TimedPartition::readRows(Cursor& cursor, std::uint64_t bytes, const RunContext& context, const Sink& sink)
{
    if (cursor.next >= gapFrom_ && cursor.next < gapTo_) {
        cursor.next = gapTo_;
    }

    bool hasRow = false;
    std::optional<ListPlace> putOff;
    const auto take = [&](const ListEntry& entry) {
        hasRow = true;
        cursor.time = std::max(cursor.time, timeOf(entry, context));
        const Wish wish = cursor.time < cursor.skipBelow ? Wish::More : sink(entry, cursor.time);
        if (wish == Wish::NotYet) {
            putOff = entry.place;
            cursor.unsearched -= isUnsearched(entry, query_) ? 1 : 0; // the next read counts it again
        }
        return wish == Wish::More;
    };
    const Result<ListEdge> edge = list_.read(query_, cursor.next, end(), context, take, bytes);
    if (!edge) {
        cursor.hasEnded = true;
        return;
    }

    cursor.hasEnded = edge.value().endsPartition || cursor.next == end();
    const ListPlace next = cursor.hasEnded ? end() : putOff.value_or(edge.value().place);
    if (!hasRow) {
        rememberGap(cursor.next, next);
    }
    cursor.next = next;
    cursor.unsearched += edge.value().unsearched;
}

void TimedPartition::rememberGap(const ListPlace& from, const ListPlace& to)
{
    const bool touchesKnownGap = from <= gapTo_ && gapFrom_ <= to && gapFrom_ < gapTo_;
    gapFrom_ = touchesKnownGap ? std::min(gapFrom_, from) : from;
    gapTo_ = touchesKnownGap ? std::max(gapTo_, to) : to;
}

ListPlace TimedPartition::firstAt(const TimePlace& from, const RunContext& context)
{
    std::optional<ListPlace> first;
    Cursor cursor = seek(from, context);
    for (std::uint64_t bytes = kFirstSeekBytes; !first && !cursor.hasEnded;
         bytes *= bytes < kLargestSeekBytes ? 2 : 1) {
        read(cursor, bytes, context, [&first](const ListEntry& entry, std::int64_t) {
            first = entry.place;
            return Wish::Enough;
        });
    }
    return first.value_or(end());
}

std::vector<TimedPartition::Row> TimedPartition::rowsBefore(const ListPlace& to, std::size_t count,
                                                            const RunContext& context)
{
    const ListPlace last = to > gapFrom_ && to <= gapTo_ ? gapFrom_ : to;
    std::vector<Row> rows;
    const auto takeRow = [&](const ListEntry& entry) {
        rows.push_back({{timeOf(entry, context), entry.place}, entry.kind == ListEntry::Kind::Record});
        return true;
    };
    if (last > start_) {
        const Result<ListEdge> edge = list_.findBack(query_, last, count, context, UINT64_MAX, number_);
        if (!edge || !list_.read(query_, std::max(edge.value().place, start_), last, context, takeRow)) {
            return {};
        }
    }
    if (rows.empty()) {
        rememberGap(start_, to);
        return rows;
    }

    // Leading rows without a timestamp are left to the next call, which has the rows that give them their time.
    const auto firstTimed = std::ranges::find_if(rows, [](const Row& row) { return row.place.time >= 0; });
    if (firstTimed != rows.end()) {
        rows.erase(rows.begin(), firstTimed);
    }

    std::int64_t time = rows.front().place.time;
    const auto takeEarlier = [&](const ListEntry& entry) {
        time = std::max(time, timeOf(entry, context));
        return true;
    };
    if (const ListPlace from = placeBefore(time + 1, context); from < rows.front().place.place) {
        std::ignore = list_.read(query_, from, rows.front().place.place, context, takeEarlier);
    }
    for (Row& row : rows) {
        time = std::max(time, row.place.time);
        row.place.time = time;
    }
    return rows;
}

std::uint64_t TimedPartition::bytesBefore(const ListPlace& place) const
{
    if (files_ == nullptr || place >= end()) {
        return bytes();
    }
    std::uint64_t before = place.pos;
    for (const Segment& segment : files_->segments) {
        before += segment.base < place.segment ? segment.log.size : 0;
    }
    return before;
}

} // namespace core
