#pragma once
// Makes the incidents of an assessment, each with its headline and the sentences below it.

#include "core/diagnosis/incidents/assessment.h"

namespace core {

/// Sets Assessment::incidents from those of the verdict. The affected records must be listed.
void describeIncidents(Assessment& assessment);

/// Returns the title behind the question that the cause rests on, if there is one.
Text asQuestionIfAssumed(const Text& title, const Finding& cause);

} // namespace core
