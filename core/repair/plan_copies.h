#pragma once
// Restores one log dir from copies of other replicas that are no part of its case: `repair --replica`.

#include "core/repair/plan_repair.h"

namespace core {

/// `request.replicas` are log dirs, partition dirs, archives or segment files. Refused if they have nothing to add.
Result<RequestedPlan> planRestore(const Case& subject, const RepairTarget& target, const RepairRequest& request,
                                  const RunContext& context);

} // namespace core
