#pragma once
// The question whether the files were copied from a running broker (core/diagnosis/headlines/source_question.h), on
// page 1.

#include "core/diagnosis/incidents/assessment.h"
#include "core/report/ticket/report_front.h"

namespace core {

/// Puts the question at the top of a page that is otherwise finished. Its reader cannot answer by running the check
/// again, so the steps for a crash stay, under "If no". Does nothing if the assessment has no question.
void addSourceQuestion(FrontPage& page, const Assessment& assessment);

} // namespace core
