#pragma once
// Where to start reading a partition so that no record at or after some time is missed.

#include "core/records/query/record_list.h"

namespace core {

/// Whether this is a transaction marker that is far later than the records that follow it. Markers have the broker's
/// time, whereas a stream processor or a backfill keeps the time of the original event.
bool isLateMarker(const PartitionDir& partition, const Segment& segment, Bytes log, const BatchHeader& batch);

/// It remembers what it has read. Not thread-safe.
class TimeMarks {
public:
    enum class Purpose : std::uint8_t {
        Order, // late markers and corrupt data have no time
        Filter // late markers have theirs, and corrupt data can hold a record of any time
    };

    /// Timestamps for which `isIgnored` holds count as absent. `partition` must outlive it.
    TimeMarks(const PartitionDir& partition, Purpose purpose,
              std::function<bool(std::int64_t, const RunContext&)> isIgnored);

    /// A place shortly before the first record with a timestamp of at least `time`. Its `partition` is 0.
    ListPlace before(std::int64_t time, const RunContext& context);

private:
    /// No record of the segment, up to the end of the batch at `pos`, is later than `time`.
    struct Mark {
        std::int64_t time = -1;
        std::uint64_t pos = 0;
    };
    struct KnownSegment {
        std::optional<std::int64_t> latestTime = {};
        std::optional<TimeEntry> unconfirmed = {};   // the last entry of the time index, while `latestTime` rests on it
        std::optional<std::vector<Mark>> marks = {}; // set if the log was read in place of its indexes
    };

    bool reaches(std::size_t segment, std::int64_t time, const RunContext& context);
    std::int64_t latestTimeOf(std::size_t segment, const RunContext& context);
    void confirmLatestTime(std::size_t segment, const TimeEntry& lastEntry, const RunContext& context);
    /// The position of a batch up to which the segment is earlier than `time`. Nothing if none is known.
    std::optional<std::uint64_t> startIn(std::size_t segment, std::int64_t time, const RunContext& context);
    void readMarks(std::size_t segment, const RunContext& context);
    KnownSegment walkFrom(std::uint64_t pos, const Segment& segment, const FileContent& log, const RunContext& context);

    const PartitionDir& partition_;
    Purpose purpose_;
    std::function<bool(std::int64_t, const RunContext&)> isIgnored_;
    std::vector<KnownSegment> known_;
};

} // namespace core
