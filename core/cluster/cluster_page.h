#pragma once
// Lays out a merged report as a page to forward (HTML or Markdown), like the report on a check of files.

#include "core/cluster/cluster_report.h"
#include "core/report/ticket/report.h"
#include "core/report/ticket/report_blocks.h"

namespace core {

/// Returns the blocks of the page, which is dated `made`. Of the options, only the length, ticket and note are used.
std::vector<ReportBlock> clusterBlocks(const ClusterReport& report, const ReportOptions& options, TimestampMs made,
                                       const ReportLanguage& language);

} // namespace core
