#pragma once
// The Evidence pages: for each finding a heading, a picture of the files, and a sentence or two.

#include <map>

#include "core/report/evidence/figure.h"
#include "core/report/ticket/report_blocks.h"
#include "core/report/ticket/report_parts.h"

namespace core {

struct ReportEvidence {
    std::map<const Finding*, Illustration> illustrations; // the keys point into Report::assessment
};

/// Reads the pictures of the worst findings. Their number is limited even in a full report.
void addEvidence(Report& report, const ReportInput& input);

/// Worst first, except that an incident which sets off the worst one follows it directly.
std::vector<const ReportIncident*> problemsInEvidenceOrder(const Report& report);
bool isIllustrated(const Report& report, const Finding& finding);

/// The first block is the heading. `incident` is the one that the finding belongs to.
std::vector<ReportBlock> evidenceBlocks(const Report& report, const ReportIncident& incident, const Finding& finding,
                                        const ReportLanguage& language);

} // namespace core
