#pragma once
// A finding about missing bytes guesses at their cause. The broker's log may show that it removed them itself.

#include "core/case/case.h"
#include "core/diagnosis/catalogue/finding.h"

namespace core {

struct LogMatch;

/// Replaces the likely cause if the log of the finding's broker names its partition and segment.
void takeCauseFromLog(Finding& finding, const Case& subject);

/// Whether these lines of the finding's broker report that act.
bool isLeftByLoggedAct(const Finding& finding, const LogMatch& match);

} // namespace core
