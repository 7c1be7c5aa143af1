#pragma once
// What page 1 says about earlier repairs: what they found, recovered and gave up.

#include "core/report/ticket/report.h"
#include "core/report/ticket/report_answer.h"

namespace core {

/// Adds this to an answer that has its records.
///   - It adds what was given up to `records`, and to `loss` or `remarks`.
///   - After a repair, it sets `done`.
///   - If the repair left no problem, it also sets `found` and `happened`, adds steps, and can replace the headline.
///     The page then gets a picture of before and after, if a journal has the earlier account.
void addStory(ReportAnswer& answer, const Report& report);

} // namespace core
