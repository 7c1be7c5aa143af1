#pragma once
// The density chart of a partition in a report, with a table of the index files that have findings.

#include "core/report/analyses/sheet.h"
#include "core/report/indexes/index_picture.h"
#include "core/report/ticket/report_gaps.h"
#include "core/report/ticket/report_parts.h"

namespace core {

struct ReportIndexes {
    IndexHealth health;
    IndexPicture picture = {};
    DensityVerdicts verdicts = {};
    std::int64_t interval = 0; // index.interval.bytes
    ReportGaps gaps = {};
};

/// Fills the picture, the verdicts and the interval. `indexes.health` must have segments with offsets. Beyond
/// `limitBytes` of index files, only those with a problem are read. `isChecked`: a check has walked the logs, so the
/// indexes can be compared with them.
void readIndexPicture(ReportIndexes& indexes, const PartitionDir& partition, const Settings& settings, bool isChecked,
                      std::uint64_t limitBytes, const RunContext& context);
/// Null for a partition without records, and for one of several whose indexes have no problem.
std::shared_ptr<const ReportIndexes> readIndexes(const Report& report, const ReportPartition& partition,
                                                 const ReportInput& input);
std::string indexChartSvg(const ReportIndexes& indexes, const ReportLanguage& language);
SheetTable indexTable(const ReportIndexes& indexes);

} // namespace core
