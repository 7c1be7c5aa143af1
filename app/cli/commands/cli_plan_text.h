#pragma once
// What a plan does to the records, for the terminal. Its file changes follow.

#include "app/cli/frame/cli_session.h"
#include "core/report/plan/plan_summary.h"

namespace app {

/// The accounts before and after, and the three stages of a repair.
void printStages(Session& session, const core::PlanSummary& summary);
/// For the other commands, which only lose.
void printLosses(Session& session, const core::PlanSummary& summary);

} // namespace app
