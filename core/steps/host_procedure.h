#pragma once
// Completes a procedure for someone who is on the brokers' hosts, and has neither the case nor Seglens.

#include "core/steps/step_facts.h"
#include "core/steps/step_order.h"

namespace core {

/// Returns the procedure for the problems with a host for each step, the commands in its paths and as its user, and
/// a proof for each start. Returns nothing if a step needs the files of several hosts in one place.
std::optional<std::vector<Step>> procedureOnHosts(const CaseFacts& ofCase, const std::vector<Step>& procedure,
                                                  std::span<const StepBroker> brokers);

/// The same for the steps of a note, which need no check.
std::vector<Step> noteOnHosts(const CaseFacts& ofCase, const CaseIncident& note);

} // namespace core
