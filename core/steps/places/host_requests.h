#pragma once
// The one request of a procedure for the brokers' hosts: the check on each host, which sees all files.

#include "core/steps/rules/step_facts.h"
#include "core/steps/slots/slot_rules.h"

namespace core {

/// Ends a procedure after the steps `done`, and before any start. It keeps up the holds among `all` actions of the
/// case.
Actions requestBeforeStart(const CaseFacts& ofCase, const Actions& done, const Actions& all,
                           std::span<const StepBroker> places);

/// Its result closes the ticket, or else has the next steps, as when a preview has refused the start.
Actions closingRequest(const CaseFacts& ofCase, const Actions& done, std::span<const StepBroker> places);

} // namespace core
