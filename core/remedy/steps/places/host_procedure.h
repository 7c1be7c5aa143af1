#pragma once
// The procedure for someone who is on the brokers' hosts, and has neither the case nor Seglens.

#include "core/remedy/steps/rules/step_facts.h"
#include "core/remedy/steps/slots/fill_slots.h"

namespace core {

/// Gives each action its host, and its command in that host's paths and as its user. Returns nothing if one needs the
/// files of several hosts in one place.
std::optional<Procedure> procedureOnHosts(const CaseFacts& ofCase, const SlottedActions& actions,
                                          const std::vector<StepBroker>& places);

/// The same for a note, which needs no check.
Procedure noteOnHosts(const CaseFacts& ofCase, const SlottedActions& actions, const std::vector<StepBroker>& places);

} // namespace core
