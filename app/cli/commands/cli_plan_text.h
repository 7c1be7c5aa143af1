#pragma once
// What a plan does to the records, for the terminal. Its file changes follow.

#include "app/cli/session/cli_session.h"
#include "core/report/plan/plan_summary.h"

namespace app {

/// Prints the accounts before and after a repair, what it does in numbered lines, and then advice on what it leaves.
/// `problems` are those of the check before the repair. Returns whether there was such advice.
bool printStages(Session& session, const core::PlanSummary& summary, std::span<const core::Finding> problems);
/// Prints only the records that a plan loses or makes the next startup discard, for the commands that restore none.
void printLosses(Session& session, const core::PlanSummary& summary);

} // namespace app
