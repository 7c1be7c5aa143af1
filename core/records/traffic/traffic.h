#pragma once
// How many records the partitions of a list got at what time. It is known in three steps, each slower and surer than
// the one before: from the time indexes, from the headers of the batches, and by decoding (decoded_traffic.h).

#include "core/records/query/record_list.h"
#include "core/records/traffic/pauses.h"
#include "core/records/traffic/walked_times.h"

namespace core {

struct Traffic {
    enum class Source : std::uint8_t { Indexes, Headers, Records };

    Source source = Source::Indexes;
    std::vector<TimeCell> cells = {}; // in no particular order
    std::optional<TimeSpan> times = {};
    /// The same without a few records that are dated far from all others, and would leave no room for those.
    std::optional<TimeSpan> usualTimes = {};

    // The indexes cannot tell these.
    std::vector<TrafficHole> holes = {};
    std::vector<TimeSpan> pauses = {};
    std::vector<TrafficPiece> pieces = {}; // in the order of the list

    /// Works out the times and the pauses from the cells and the holes.
    void conclude();
};

struct PartitionInTime {
    std::string path = {}; // as ListedPartition::path; empty if it cannot be read
    std::uint64_t bytes = 0;
    std::size_t segmentCount = 0;
    std::vector<TimedSegment> segments = {}; // none if no segment has a timestamp
};

struct IndexedTraffic {
    Traffic traffic = {};
    std::vector<PartitionInTime> partitions = {}; // as in the list
};

/// From a few entries of each time index, so it costs the same for segments of any size. The only error is Cancelled.
Result<IndexedTraffic> trafficByIndexes(const RecordList& list, const RunContext& context);

/// Walks the segments for which no check has left a summary. `hidesDeleted` is as in ListQuery. The only error is
/// Cancelled.
Result<Traffic> trafficByHeaders(const RecordList& list, bool hidesDeleted, const RunContext& context);

} // namespace core
