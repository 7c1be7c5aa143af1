#pragma once
// Which `seglens repair` commands are tried for a case, and in which order.

#include "core/remedy/steps/rehearsal/repair_trials.h"

namespace core {

/// Offers each kind of command to `trials`, which keeps those that achieve something. Throws what its offer() throws.
void attemptRepairs(RepairTrials& trials);

} // namespace core
