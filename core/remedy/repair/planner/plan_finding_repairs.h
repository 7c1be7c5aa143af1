#pragma once
// Plans `repair` (Verb::Findings) for one log dir, or for some of its partitions. CaseRepair (case_repair.h) chooses
// the repairs. This file prepares its input, and turns its result into one plan or into a refusal.

#include "core/remedy/repair/planner/targeted_request.h"

namespace core {

/// Takes `job` by value, because the findings in its target are consumed. The errors are those of planRepair().
Result<RequestedPlan> planFindingRepairs(TargetedRequest job);

} // namespace core
