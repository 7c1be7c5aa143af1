#pragma once
// Many customers may not run a foreign program. Some faults end when a file is moved away, because the broker then
// makes a new one. For most files that would destroy records or the evidence of their loss, so the move is simulated.

#include "core/steps/rules/step_facts.h"

namespace core {

/// Returns the `mv` commands for the brokers' hosts if they solve every problem of the case, and otherwise nothing.
std::optional<ChosenRepairs> repairByMovingFiles(const CaseFacts& ofCase, std::vector<RepairCandidate> candidates);

} // namespace core
