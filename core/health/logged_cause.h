#pragma once
// A finding about missing bytes guesses at their cause. The broker's log may show that it removed them itself.

#include "core/case/case.h"
#include "core/health/catalogue/finding.h"

namespace core {

/// Replaces the likely cause if the log of the finding's broker names its partition and segment.
void takeCauseFromLog(Finding& finding, const Case& subject);

} // namespace core
