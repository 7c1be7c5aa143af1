#pragma once
// What a procedure for the brokers' hosts asks to be sent back. The commands are final.

#include "core/steps/rules/step_facts.h"
#include "core/steps/slots/slot_rules.h"

namespace core {

/// If the files at hand are too few for this procedure, returns the steps that ask for more. Otherwise empty.
SlottedActions requestsInsteadOf(const CaseFacts& ofCase, const Actions& procedure,
                                 std::span<const StepBroker> brokers);

/// Returns the steps that ask for what decides the start after the steps `done`.
Actions requestsBeforeStart(const CaseFacts& ofCase, const Actions& done, std::span<const StepBroker> brokers);

/// Returns the steps that close a ticket: the full check on each host if the steps use the program, and otherwise the
/// collector's small files.
Actions closingRequests(const CaseFacts& ofCase, const Actions& done, std::span<const StepBroker> brokers);

} // namespace core
