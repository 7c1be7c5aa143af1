#pragma once
// What page 1 says about earlier repairs: what they found, recovered and gave up.

#include "core/report/ticket/report.h"
#include "core/report/ticket/report_front.h"

namespace core {

/// Adds this to a page that has its incidents, records and outlook.
///   - It adds what was given up to `records`, and to `loss` or `outlook`.
///   - After a repair, it sets `done`.
///   - If the repair left no problem, it also sets `story` and `happened`, adds steps, and can replace the headline.
///     The page then gets a picture of before and after, if a journal has the earlier account.
void addStory(FrontPage& page, const Report& report, const Translate& translate);

} // namespace core
