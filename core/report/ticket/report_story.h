#pragma once
// What page 1 says about records: which are lost or damaged and when they were written, and what repairs did about it.

#include "core/report/ticket/report.h"
#include "core/report/ticket/report_front.h"

namespace core {

/// Adds this to a page that has its incidents and risks, and no picture yet. The page gets a picture if a journal has
/// the account before a repair.
void addStory(FrontPage& page, const Report& report, const Translate& translate);

} // namespace core
