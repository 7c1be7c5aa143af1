#pragma once
// Finds the replaced disks among the files that a cluster's hosts have sent, for replaced_disks.h.

#include "core/steps/procedure/procedure.h"
#include "core/steps/rules/step_facts.h"

namespace core {

/// Only if the commands are for the origin. Returns nothing if no disk is new, or if the records that it lacks are at
/// hand, so that their restore can be simulated like any other repair.
std::optional<Procedure> procedureForReplacedDisks(const CaseFacts& ofCase);

} // namespace core
