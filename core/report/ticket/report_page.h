#pragma once
// The report on a case as blocks: page 1, then the evidence.

#include "core/report/ticket/report.h"
#include "core/report/ticket/report_front.h"

namespace core {

/// The whole report in one language. Local paths are hidden unless the report shows them.
std::vector<ReportBlock> blocksOf(const Report& report, const ReportLanguage& language);

} // namespace core
