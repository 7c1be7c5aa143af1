#pragma once
// The answers to the lines of a server log (core/health/model/log_answer.h), as the terminal, a report and JSON show
// them.

#include "core/health/assessment.h"
#include "core/health/model/log_answer.h"
#include "core/report/text/json_writer.h"
#include "core/steps/case_fixes.h"

namespace core {

/// The answers to print below the headline. If a line is still a problem and was not pasted, its incident quotes it and
/// is its answer. What the headline explains is not explained again.
std::vector<LogAnswer> printedAnswers(const Assessment& assessment);

/// The verdict and its explanation.
Text textBelowHeadline(const LogAnswer& answer);

/// Writes the member `answers`, unless there are none.
void writeLogAnswers(JsonWriter& json, std::span<const LogAnswer> answers, const CaseFixes& fixes);

} // namespace core
