#pragma once
// Gathers from a case the facts for failing_disk_steps.h.

#include "core/steps/case_commands.h"
#include "core/steps/step_order.h"

namespace core {

/// Returns no steps if no log dir or partition dir has a read error.
std::vector<Step> procedureForFailingDisks(const CaseCommands& commands, std::span<const Finding> findings,
                                           std::span<const StepBroker> brokers);

} // namespace core
