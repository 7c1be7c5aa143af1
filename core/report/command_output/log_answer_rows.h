#pragma once
// The answers to the lines of a server log (core/diagnosis/answer_types/log_answer.h), as the terminal, a report and
// JSON show them.

#include "core/diagnosis/answer_types/log_answer.h"
#include "core/diagnosis/incidents/assessment.h"
#include "core/remedy/steps/case_fixes.h"
#include "core/report/text/json_writer.h"

namespace core {

/// The answers to print below the headline. If a line is still a problem and was not pasted, its incident quotes it and
/// is its answer. What the headline explains is not explained again.
std::vector<LogAnswer> printedAnswers(const Assessment& assessment);

/// The verdict and its explanation.
Text textBelowHeadline(const LogAnswer& answer);

/// Writes the member `answers`, unless there are none.
void writeLogAnswers(JsonWriter& json, std::span<const LogAnswer> answers, const CaseFixes& fixes);

} // namespace core
