#pragma once
// The histograms of the gaps between index entries in a report. The window's Gaps panel has the same figures.

#include "core/report/indexes/gap_histogram.h"
#include "core/report/indexes/index_profile.h"
#include "core/report/text/report_language.h"

namespace core {

struct ReportGaps {
    Offset segment = {};
    std::array<GapHistogram, kSparseIndexes.size()> files = {};
};

/// Reads one segment whose offset index has entries: the largest with a faulty index, or else the largest.
ReportGaps readReportGaps(const PartitionDir& partition, const IndexHealth& health, std::int64_t interval,
                          const RunContext& context);
/// Empty if there is no gap to draw.
std::string gapChartSvg(const ReportGaps& gaps, const ReportLanguage& language);

} // namespace core
