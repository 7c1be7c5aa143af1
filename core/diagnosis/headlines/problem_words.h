#pragma once
// Makes the incidents of an assessment, each with its headline and the sentences below it.

#include "core/diagnosis/incidents/assessment.h"
#include "core/diagnosis/offsets/record_count.h"

namespace core {

/// Sets Assessment::incidents from those of the verdict. The affected records must be listed.
void describeIncidents(Assessment& assessment);

/// A problem that occurs in several places, worded for only those that have a finding which `isKept`, by its index.
CaseIncident incidentAmong(const Assessment& assessment, const CaseIncident& incident,
                           const std::function<bool(std::size_t)>& isKept);

/// "Do not stop the broker: 27,461 deleted records can probably be rescued."
Text rescueSentence(const RecordCount& deleted);

/// Returns the title behind the question that the cause rests on, if there is one.
Text asQuestionIfAssumed(const Text& title, const Finding& cause);

} // namespace core
