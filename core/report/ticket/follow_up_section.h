#pragma once
// What a report says about follow-ups, whether it is made from files or from merged results.

#include "core/diagnosis/incidents/assessment.h"
#include "core/report/ticket/report_answer.h"
#include "core/report/ticket/report_blocks.h"

namespace core {

/// Whether some follow-up is about more than what consumers have read.
bool hasFollowUpOfLoss(const Assessment& assessment);

/// Fills RepairStory::followUps. On a page without a problem, the headline then says what the fault has cost.
void addFollowUps(ReportAnswer& answer, const Assessment& assessment);

/// Says what was wrong and what was done, unless the page has that from the journals and their backups.
void addPastRepairs(ReportAnswer& answer, const Assessment& assessment);

/// A section with all follow-ups, for the evidence. It is empty if page 1 names all their offsets.
std::vector<ReportBlock> allFollowUpsBlocks(const Assessment& assessment, const ReportLanguage& language);

} // namespace core
