#pragma once
// The one request of a procedure for the brokers' hosts: the check on each host, which sees all files.

#include "core/remedy/steps/rules/step_facts.h"
#include "core/remedy/steps/slots/slot_rules.h"

namespace core {

/// The size of a broker's logs on its host, with those that were only listed.
std::uint64_t logBytesOfBroker(const Case& subject, const Broker& broker);

/// The advice that `work` lacks of `all` actions may have been a hold. A plain hold then opens it in that one's place.
SlottedActions withHoldKeptUp(const CaseFacts& ofCase, SlottedActions work, const Actions& all);

/// Ends a procedure after the steps `done`, and before any start.
Actions requestBeforeStart(const CaseFacts& ofCase, const Actions& done, std::span<const StepBroker> places);

/// Its result closes the ticket, or else has the next steps, as when a preview has refused the start.
Actions closingRequest(const CaseFacts& ofCase, const Actions& done, std::span<const StepBroker> places);

} // namespace core
