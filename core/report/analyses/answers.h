#pragma once
// Finished results, worded once. The commands print these sheets, reports embed them, and the pages of sheets.h add
// what only a window can explore.

#include "core/broker/cleanup/retention.h"
#include "core/broker/cleanup/segment_roll.h"
#include "core/records/statistics/partition_stats.h"
#include "core/records/statistics/producer_table.h"
#include "core/report/analyses/sheets.h"
#include "core/storage/segment/lookup.h"

namespace core {

Sheet retentionAnswer(const PartitionDir& partition, const Settings& settings, const RetentionForecast& forecast,
                      const std::vector<SegmentRoll>& rolls, const RunContext& context);
/// How many segments rolled for each reason, and what would explain the others.
void addRollFacts(Sheet& sheet, const std::vector<SegmentRoll>& rolls, const Settings& settings);

/// `top` limits the largest records and batches.
Sheet statisticsAnswer(const PartitionDir& partition, const PartitionStats& stats, std::uint64_t top);
SheetTable densityTable();
SheetRow densityRow(Offset segment, const IndexDensity& density);

/// `result` has been verified by a scan.
Sheet lookupAnswer(const SheetQuery& query, const LookupResult& result);

/// Lists at most `limit` producers.
Sheet producersAnswer(const ProducerTable& producers, TimestampMs now, std::uint64_t limit,
                      const std::function<SheetCell(std::int64_t)>& transactionalIdOf = {});

} // namespace core
