#pragma once
// How large the gaps of one index file are (index_gaps.h).

#include "core/report/indexes/index_gaps.h"

namespace core {

enum class GapUnit : std::uint8_t { LogBytes, Offsets };

struct GapHistogram {
    GapUnit unit = GapUnit::LogBytes;
    std::int64_t binWidth = 1;
    std::vector<std::uint64_t> bins = {}; // from 0 on; empty if no gap ends at an entry
    std::int64_t median = 0;              // of the gaps that end at an entry

    /// Gaps that a problem has caused, or that would squeeze all others into one bin.
    std::uint64_t outliers = 0;
    std::int64_t largestOutlier = 0;
    std::optional<Severity> problem = {};
};

/// `file` is the offset index or the time index. Error: Cancelled.
Result<GapHistogram> readGapHistogram(const PartitionDir& partition, const SegmentIndexHealth& health, IndexFile file,
                                      GapUnit unit, std::int64_t interval, const RunContext& context);

} // namespace core
