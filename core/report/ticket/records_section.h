#pragma once
// "The records" on page 1: the pictures, one table that adds up all partitions, and when the records were written.

#include "core/report/ticket/partition_records.h"
#include "core/report/ticket/report_blocks.h"

namespace core {

/// The blocks below the heading. `partitions` is in the order of chooseDrawnPartitions(). If the `headline` names the
/// only partition, the table does not.
std::vector<ReportBlock> recordsBlocks(std::span<const PartitionRecords> partitions, const std::string& headline,
                                       bool hasSteps, const ReportLanguage& language);

/// A table with a row for each range, for the evidence, with the times that `dated` has. It has no rows if page 1 lists
/// all ranges.
ReportBlock allRangesTable(std::span<const PartitionRecords> partitions, std::span<const DamagedRecords> dated,
                           std::size_t mostRows, const ReportLanguage& language);

} // namespace core
