#pragma once
// Merged results as a report to forward, laid out like the one on a case.

#include "core/merge/cluster_merge.h"
#include "core/report/ticket/report.h"
#include "core/report/ticket/report_blocks.h"

namespace core {

/// Of the options, length, ticket and note count.
std::vector<ReportBlock> clusterBlocks(const ClusterReport& report, const ReportOptions& options, TimestampMs made,
                                       const ReportLanguage& language);

} // namespace core
