#pragma once
// The procedure for someone who runs the commands on the files that were checked.

#include "core/remedy/steps/rules/step_facts.h"
#include "core/remedy/steps/slots/fill_slots.h"

namespace core {

Procedure procedureAtHand(const CaseFacts& ofCase, const SlottedActions& actions, std::vector<StepBroker> places);

/// The same with the commands as they are, for a note or beside fetched copies.
Procedure plainProcedureAtHand(const CaseFacts& ofCase, const SlottedActions& actions, std::vector<StepBroker> places);

} // namespace core
