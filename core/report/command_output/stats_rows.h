#pragma once
// Statistics of a partition in JSON (cli.md 2).

#include "core/records/statistics/index_density.h"
#include "core/records/statistics/partition_stats.h"
#include "core/report/text/json_writer.h"

namespace core {

/// Between the first and the last timestamp; nothing when there is no time between them.
std::optional<double> secondsOf(const PartitionStats& stats);

/// Members of an object: sizes, counts, rates, keys, values, codecs.
/// `top`: how many of the largest batches and records, at most 100.
void writeStats(JsonWriter& json, const PartitionStats& stats, const PartitionDir& partition, std::uint64_t top);
/// One object about the indexes of a segment, series included.
void writeDensity(JsonWriter& json, Offset segment, const IndexDensity& density);

} // namespace core
