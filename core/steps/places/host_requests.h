#pragma once
// The one request of a procedure for the brokers' hosts: the check on each host, which sees all files.

#include "core/steps/rules/step_facts.h"
#include "core/steps/slots/slot_rules.h"

namespace core {

/// Ends a procedure before any start. `withheld` are all actions of the case, whose holds the request keeps up.
Actions requestBeforeStart(const CaseFacts& ofCase, const Actions& withheld, std::span<const StepBroker> places);

/// Its result closes the ticket, or else has the next steps, as when a preview has refused the start.
Actions closingRequest(const CaseFacts& ofCase, const Actions& done, std::span<const StepBroker> places);

} // namespace core
