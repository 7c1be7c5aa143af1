#pragma once
// How dense and how full the indexes of a segment are: reduced series for charts and tables.

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "core/base/run_context.h"
#include "core/storage/segment/partition.h"
#include "core/storage/settings/settings.h"

namespace core {

struct MinMax {         // one column of a chart: smallest and largest value in it
    std::int64_t x = 0; // start of the column
    std::int64_t min = 0;
    std::int64_t max = 0;
    friend bool operator==(const MinMax&, const MinMax&) = default;
};

struct IndexFill {
    std::size_t entries = 0;
    std::size_t slots = 0;                       // by file size
    std::size_t capacity = 0;                    // by segment.index.bytes
    std::optional<std::uint64_t> fullAtLogBytes; // at the present spacing
};

struct IndexDensity {
    std::vector<MinMax> spacing;      // x: byte in the .log, y: length of the stretches without entry that lie there
    std::vector<MinMax> entryOffsets; // x: byte, y: offset of the entry
    std::vector<MinMax> timeSteps;    // x: offset, y: timestamp
    IndexFill offsetFill;
    IndexFill timeFill;
    std::int64_t medianSpacing = 0; // of the stretches that end at an entry
    std::int64_t p95Spacing = 0;
    std::int64_t largestSpacing = 0; // of all: also from the last entry to the end of the log
    std::int32_t interval = 0;       // index.interval.bytes taken
};

/// At most `columns` points a series. Reads only the index files.
/// Error: Io when an index that is there cannot be read.
Result<IndexDensity> indexDensity(const PartitionDir& partition, const Segment& segment, const Settings& settings,
                                  std::size_t columns, const RunContext& context);

} // namespace core
