#pragma once
// What page 1 says about records: which are lost or damaged and when they were written, and what repairs did about it.

#include "core/report/ticket/report.h"
#include "core/report/ticket/report_front.h"

namespace core {

/// Adds this to a page that has its incidents, risks and outlook, and no picture yet.
///   - In any report, it sets `loss` and `records`, adds to `outlook`, and removes the risks that `records` covers.
///   - After a repair, it sets `done`.
///   - If the repair left no problem, it also sets `story` and `happened`, adds steps, and can replace the headline.
///   The
///     page then gets a picture if a journal has the account before the repair.
void addStory(FrontPage& page, const Report& report, const Translate& translate);

} // namespace core
