#pragma once
// Where to start reading a partition so that no record at or after some time is missed.

#include "core/query/record_list.h"

namespace core {

/// It remembers what it has read. Not thread-safe.
class TimeMarks {
public:
    /// Timestamps for which `isIgnored` holds count as absent. `partition` must outlive it.
    TimeMarks(const PartitionDir& partition, std::function<bool(std::int64_t, const RunContext&)> isIgnored);

    /// A place shortly before the first intact record with a timestamp of at least `time`. Its `partition` is 0.
    ListPlace before(std::int64_t time, const RunContext& context);

private:
    /// No record of the segment, up to the end of the batch at `pos`, is later than `time`.
    struct Mark {
        std::int64_t time = -1;
        std::uint64_t pos = 0;
    };
    struct KnownSegment {
        std::optional<std::int64_t> latestTime;
        std::optional<std::vector<Mark>> marks; // set if the log was read in place of its indexes
    };

    std::int64_t latestTimeOf(std::size_t segment, const RunContext& context);
    /// The position of a batch up to which the segment is earlier than `time`. Nothing if none is known.
    std::optional<std::uint64_t> startIn(std::size_t segment, std::int64_t time, const RunContext& context);
    void readMarks(std::size_t segment, const RunContext& context);

    const PartitionDir& partition_;
    std::function<bool(std::int64_t, const RunContext&)> isIgnored_;
    std::vector<KnownSegment> known_;
};

} // namespace core
