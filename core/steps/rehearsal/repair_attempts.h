#pragma once
// Which `seglens repair` commands are tried for a case, and in which order.

#include "core/steps/rehearsal/repair_trials.h"

namespace core {

/// Offers each kind of command to `trials`, which keeps those that achieve something. Throws what its offer() throws.
void attemptRepairs(RepairTrials& trials);

/// Offers the repairs of the root files, and then this one request for all its partitions (joint_repair.h).
void attemptJointRepair(RepairTrials& trials, const RepairRequest& request);

} // namespace core
