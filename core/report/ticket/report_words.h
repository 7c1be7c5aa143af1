#pragma once
// What a report says, whatever its form: every sentence and table cell once, for writers that add markup.

#include <string>
#include <vector>

#include "core/report/analyses/info_sheet.h"
#include "core/report/ticket/report.h"

namespace core {

Text severityTitle(Severity severity); // "Loses data"
/// "Segment file, byte, offset, how often", as far as known; the id of the check comes last.
std::vector<Text> placeOf(const Finding& finding);
std::vector<SheetFact> evidenceOf(const Finding& finding);
/// Cause, what the broker does, what can be done about it and what that costs.
std::vector<SheetFact> consequencesOf(const Finding& finding, const Repair& fix);

SheetTable settingTable(const Settings& settings);
/// How much was read, by what.
std::vector<SheetFact> makingOf(const Report& report);

/// Findings of a partition that are not just normal.
std::vector<const ReportFinding*> troubles(const std::vector<ReportFinding>& findings);

} // namespace core
