#pragma once
// The density of a segment's offset index and time index, beside what a rebuild would write. The chart, the report and
// the command line all take their figures from here. Its size does not depend on the number of entries.

#include <map>

#include "core/broker/startup/expected_indexes.h"
#include "core/report/indexes/index_gaps.h"

namespace core {

/// The index files that have a density. Arrays of this size are in this order.
inline constexpr std::array kSparseIndexes = {IndexFile::OffsetIndex, IndexFile::TimeIndex};

struct DensityProfile {
    std::vector<IndexSpan> actual = {};
    std::vector<IndexSpan> expected = {}; // empty if it is unknown, or if `isAsRebuilt`
    bool isAsRebuilt = false;             // entry for entry
    std::size_t entries = 0;
    std::optional<std::size_t> expectedEntries = {};
    std::int64_t longestScan = 0; // outside stalls, and gaps that a problem has caused
    bool hasFaultyGap = false;
};

struct ProfiledStall {
    TimeStall stall = {};
    // The first record of the peak that is dated far later than the batch after it, if there is one:
    std::optional<Offset> record = {};
    TimestampMs recordTime = {-1};
    TimestampMs largestBeforeRecord = {-1}; // in its segment
};

struct IndexProfile {
    std::int64_t from = 0; // the offsets that the spans cover
    std::int64_t to = 0;
    std::int64_t step = 1; // spans of fewer offsets were joined; 1: none was
    std::array<DensityProfile, kSparseIndexes.size()> files = {};
    std::vector<ProfiledStall> stalls = {};
    TimestampMs lastIndexedTime = {-1};
    std::uint64_t logBytesRead = 0;
    bool lacksLog = false; // the comparison needs a log above ProfileRequest::mostLogBytes
    bool isPlain = false;  // no finding or stall has shaped the actual spans and their figures

    /// For a finer profile of a segment that has no summary, so that its log is not read at each zoom.
    void takeMissingComparison(const IndexProfile& whole);
    const DensityProfile& of(IndexFile file) const { return files.at(static_cast<std::size_t>(file)); }
    DensityProfile& of(IndexFile file) { return files.at(static_cast<std::size_t>(file)); }
};

/// Gives the profile of a row of IndexHealth::segments, or null while it has not been read.
using ProfileOfRow = std::function<const IndexProfile*(std::size_t)>;

struct ProfileRequest {
    Offset from = {INT64_MIN};
    Offset to = {INT64_MAX};
    std::size_t buckets = 1; // the result has at most about twice as many spans
    /// The check has ended, so the index can be compared with the summary of its walk.
    bool compares = false;
    /// A log up to this size is read if it has no summary.
    std::uint64_t mostLogBytes = 0;
    /// An earlier profile of the same files and buckets. Its gaps are not read again if they still hold.
    std::optional<IndexProfile> earlier = {};
};

/// Error: Cancelled.
Result<IndexProfile> indexProfile(const PartitionDir& partition, const SegmentIndexHealth& health,
                                  const Settings& settings, const ProfileRequest& request, const RunContext& context);

struct RowProfileRequest {
    std::size_t row = 0; // in IndexHealth::segments
    ProfileRequest profile = {};
};

/// Reads several segments at once, and returns their profiles by base offset. `mostLogBytes` is for all of them
/// together, and replaces that of each request. Error: Cancelled.
Result<std::map<Offset, IndexProfile>> indexProfiles(const PartitionDir& partition, const IndexHealth& health,
                                                     const Settings& settings, std::vector<RowProfileRequest> requests,
                                                     std::uint64_t mostLogBytes, const RunContext& context);

} // namespace core
