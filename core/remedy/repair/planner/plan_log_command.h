#pragma once
// Plans the commands in which the user names the change to make, instead of leaving it to a check: `recover`,
// `truncate`, `salvage` and `clean`.

#include "core/remedy/repair/planner/targeted_request.h"

namespace core {

/// The verb of `job` must be Recover, Truncate, Salvage or Clean. The errors are those of planRepair().
Result<RequestedPlan> planLogCommand(const TargetedRequest& job);

} // namespace core
