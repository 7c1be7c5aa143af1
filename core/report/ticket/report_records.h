#pragma once
// Reads what page 1 needs from the files. It does not depend on the length of the report, so that every length and the
// dialog's preview have the same first page.

#include "core/report/ticket/partition_records.h"
#include "core/report/ticket/report_parts.h"

namespace core {

struct ReportSummary {
    std::vector<PartitionRecords> partitions = {}; // those with affected records, worst first; or else the only one
    std::vector<std::string> hosts = {};           // as far as they are known; not escaped
};

/// `report` has its assessment and predictions, and no details yet.
std::shared_ptr<const ReportSummary> readSummary(const Report& report, const ReportInput& input);

} // namespace core
