#pragma once
// The rows of one partition of a RecordList, each with the time that decides its place in a TimeOrder.

#include "core/records/query/time_marks.h"
#include "core/records/query/time_order.h"

namespace core {

/// Not thread-safe. After a stop, its results mean nothing.
class TimedPartition {
public:
    /// What tells whether a place in a segment still means the same.
    struct Landmark {
        std::uint64_t logBytes = 0;
        std::uint64_t batches = 0; // a hash of the offsets and checksums of those around the place
    };
    /// How far a read has come.
    struct Cursor {
        ListPlace next = {};
        std::int64_t time = -1;             // of the last row
        std::int64_t skipBelow = INT64_MIN; // earlier rows lie before the place that was asked for
        bool hasEnded = false;
        std::int64_t unsearched = 0;
        std::optional<Landmark> landmark = {}; // of `next`, if a read has ended there inside a segment
    };
    struct Row {
        TimePlace place = {};
        bool isRecord = false;
    };
    enum class Wish : std::uint8_t {
        More,
        Enough,
        NotYet // the next read begins with this row again
    };
    /// `time` is that of TimePlace.
    using Sink = std::function<Wish(const ListEntry&, std::int64_t time)>;

    /// `list` and `query` must outlive it. `files` is null if the partition cannot be opened.
    TimedPartition(const RecordList& list, const ListQuery& query, std::size_t number, const PartitionDir* files,
                   std::optional<TimestampMs> since, const RunContext& context);
    TimedPartition(const TimedPartition&) = delete;
    TimedPartition& operator=(const TimedPartition&) = delete;

    /// From which read() gives the rows at and after `from`.
    Cursor seek(const TimePlace& from, const RunContext& context);
    /// Reads on for about `bytes` of the log, in which there may be no row. If the segment was replaced or removed
    /// since the last read, an Unreadable row stands for its rest.
    void read(Cursor& cursor, std::uint64_t bytes, const RunContext& context, const Sink& sink);

    /// The place of the first row at or after `from`, or the end of the partition.
    ListPlace firstAt(const TimePlace& from, const RunContext& context);
    /// Up to `count` rows just before `to`, in order. None only at the start of the partition.
    std::vector<Row> rowsBefore(const ListPlace& to, std::size_t count, const RunContext& context);

    ListPlace end() const { return {number_ + 1}; }
    std::uint64_t bytes() const { return files_ != nullptr ? files_->logBytes() : 0; }
    std::uint64_t bytesBefore(const ListPlace& place) const;

private:
    void readRows(Cursor& cursor, std::uint64_t bytes, const RunContext& context, const Sink& sink);
    void giveUpSegment(Cursor& cursor, const Segment& segment, const Error& why, const Sink& sink) const;
    void leave(const Segment& segment, Cursor& cursor) const;
    /// Null unless the place lies inside a segment.
    const Segment* segmentAround(const ListPlace& place) const;
    /// -1 if the row has no timestamp that can be trusted.
    std::int64_t timeOf(const ListEntry& entry, const RunContext& context);
    bool isStray(std::int64_t time, const RunContext& context);
    ListPlace placeBefore(std::int64_t time, const RunContext& context);
    void rememberGap(const ListPlace& from, const ListPlace& to);

    const RecordList& list_;
    const ListQuery& query_;
    const std::size_t number_;
    const PartitionDir* const files_;
    const std::int64_t future_; // begins after this time
    std::optional<bool> endsInFuture_;
    std::optional<TimeMarks> marks_;
    ListPlace start_;   // no row lies before it
    ListPlace gapFrom_; // nor between these two
    ListPlace gapTo_;
};

} // namespace core
