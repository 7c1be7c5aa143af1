#pragma once
// Page 1 of every report: the headline, the answer to the error, its causes, the records, the steps, and what was not
// checked. It is the same in every length.

#include "core/report/ticket/report_answer.h"
#include "core/report/ticket/report_blocks.h"

namespace core {

/// Each incident links to a heading with the id incidentAnchor(). Steps for the origin are put into `originLanguage`,
/// which must not shorten paths: a path on the broker's host can equal one of the author's.
std::vector<ReportBlock> frontBlocks(const ReportHead& head, const ReportAnswer& answer, const ReportLanguage& language,
                                     const ReportLanguage& originLanguage);
std::string incidentAnchor(std::size_t index);

} // namespace core
