#pragma once
// The rows of a RecordList, merged by time. Each partition keeps its offset order, so a record that is older than one
// before it in its partition stays behind that one. Like the list, it is read from any place and in both directions,
// and its memory does not depend on the size of the logs.

#include <string_view>

#include "core/records/query/record_list.h"

namespace core {

class TimedPartition;

/// Where a row is in the merged list. The default is its start.
struct TimePlace {
    /// The latest timestamp among the rows of its partition up to this one; -1 if they have none.
    std::int64_t time = INT64_MIN;
    ListPlace place = {};

    /// Before the first row of this time or a later one.
    static TimePlace at(std::int64_t time) { return {time}; }
    static TimePlace end() { return {INT64_MAX}; }
    /// Just after this row.
    TimePlace next() const
    {
        TimePlace after = *this;
        ++after.place.index;
        return after;
    }

    friend std::strong_ordering operator<=>(const TimePlace& a, const TimePlace& b)
    {
        return a.time != b.time ? a.time <=> b.time : a.place <=> b.place;
    }
    friend bool operator==(const TimePlace&, const TimePlace&) = default;
};

struct MergedRow {
    std::string_view text = {};
    std::int64_t time = 0;      // as in TimePlace
    std::int64_t olderByMs = 0; // than that time, which an earlier record of its partition has
    std::size_t partition = 0;
};

/// Thread-safe, but one call waits for the other. The only error is Cancelled. It remembers where rows are, so a list
/// that has changed needs a new one.
class TimeOrder {
public:
    /// Appends what is to become MergedRow::text. A row without text is left out. It is called ahead of the merge, and
    /// by several threads, but for each partition in order and by one at a time. A record's entry may lack its `log`.
    using Render = std::function<void(const ListEntry&, std::string& out)>;
    using Take = std::function<bool(const MergedRow&)>; // false: enough

    /// With `since`, the query's filter must match no earlier record. The logs before that time are then not read.
    TimeOrder(std::shared_ptr<const RecordList> list, ListQuery query, std::optional<TimestampMs> since = {});
    TimeOrder(const TimeOrder&) = delete;
    TimeOrder& operator=(const TimeOrder&) = delete;
    ~TimeOrder();

    /// Hands out the rows at and after `from`. Returns the number of records whose fields the filter could not read.
    Result<std::int64_t> merge(const TimePlace& from, const RunContext& context, const Render& render,
                               const Take& take) const;

    /// The first rows at or after `from`, and the last ones before `to`. Both are in order, and have fewer only at an
    /// end of the list.
    Result<std::vector<TimePlace>> after(const TimePlace& from, std::size_t rows, const RunContext& context) const;
    Result<std::vector<TimePlace>> before(const TimePlace& to, std::size_t rows, const RunContext& context) const;
    /// Gives the entries at these places, one partition after the other. `row` is the index in `places`.
    Status read(std::span<const TimePlace> places, const RunContext& context,
                const std::function<void(std::size_t row, const ListEntry&)>& sink) const;

    /// Where the last so many records begin.
    Result<TimePlace> startOfLast(std::uint64_t records, const RunContext& context) const;
    /// Where a row at this place of the list is or would be. A whole batch stands for its first row.
    Result<TimePlace> placeOf(const ListPlace& place, const RunContext& context) const;

    /// For a scroll bar: [0, 1] is divided by the bytes of the largest partition.
    Result<TimePlace> placeAt(double share, const RunContext& context) const;
    Result<double> shareOf(const TimePlace& place, const RunContext& context) const;

private:
    /// Opens the partitions at the first call. Returns false if stopped.
    bool open(const RunContext& context) const;
    std::size_t largestPartition() const;
    /// Hands out the rows before `to`, the last one first, until `take` returns false.
    Status mergeBack(const TimePlace& to, const RunContext& context,
                     const std::function<bool(const TimePlace&, bool isRecord)>& take) const;

    const std::shared_ptr<const RecordList> source_;
    const ListQuery query_;
    const std::optional<TimestampMs> since_;
    mutable std::mutex mutex_;
    mutable std::vector<Result<RecordList::Shared>> opened_;
    const RecordList list_; // of opened_, since the source keeps only a few open
    mutable std::vector<std::unique_ptr<TimedPartition>> partitions_;
};

} // namespace core
