#pragma once
// The first estimate of a partition's traffic, from a few entries of its time indexes.

#include <span>

#include "core/records/query/time_cells.h"
#include "core/records/statistics/segment_times.h"

namespace core {

/// About `wantedCells` cells, and at least one for each segment with records. It takes each offset for a record, and
/// the records of a segment to be of one size. `segments` are those of segmentsInTime().
std::vector<TimeCell> indexedTimesOf(const PartitionDir& partition, std::span<const TimedSegment> segments,
                                     std::size_t wantedCells, const RunContext& context);

} // namespace core
