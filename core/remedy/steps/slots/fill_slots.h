#pragma once
// Fills a procedure from front to back.

#include "core/remedy/steps/procedure/procedure.h"
#include "core/remedy/steps/slots/slot_rules.h"

namespace core {

/// An action that starts a broker gets its proof from what the procedure has so far (prove_start.h).
void addToSlot(Procedure& procedure, Slot slot, Action action);

/// Adds all that sortIntoSlots() returns, for places that need no other commands.
Procedure procedureOf(std::span<const Actions> lists, const Actions& repairs, std::vector<StepBroker> places,
                      const Ending& ending);

} // namespace core
