#pragma once
// Gathers from a case the facts for failing_disk_steps.h.

#include "core/remedy/steps/command_lines/case_commands.h"
#include "core/remedy/steps/procedure/procedure.h"

namespace core {

/// Returns nothing if no log dir or partition dir has a read error.
std::optional<Procedure> procedureForFailingDisks(const CaseCommands& commands, std::span<const Finding> findings,
                                                  const std::vector<StepBroker>& brokers);

} // namespace core
