#pragma once
// The guard's rule that a loss stays visible: what a check shows as lost before a plan of `repair` or `clean` is
// afterwards restored, still shown, or listed in the plan as a loss that the user accepts.
//
// An index, a producer snapshot or a checkpoint can be the only file that shows a loss, and a repair makes such files
// agree with the log. Keeping them is no way out: a broker that trusts an index beyond the end of its segment can start
// with an empty log. So the plan's journal takes their place (core/change/open_gaps.h).

#include "core/remedy/repair/planner/plan_guard.h"

namespace core {

/// Returns the entries that the plan's journal needs, for the replicas whose open gaps change. The caller adds them to
/// the plan, and checks the files again before it calls guardPlan().
std::vector<OpenGapsOfReplica> gapsToKeepOpen(const GuardedFiles& before, const GuardedFiles& after,
                                              const GuardedPlan& plan, const RunContext& context);

/// Refuses a plan that hides a loss although it has those entries, or that accepts one without leave. guardPlan()
/// includes this comparison.
Status checkLossesStayVisible(const GuardedFiles& before, const GuardedFiles& after, const GuardedPlan& plan,
                              const RunContext& context);

} // namespace core
