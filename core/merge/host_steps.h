#pragma once
// The steps of a merged report, in which each replica is on a host of its own: advice, and the order of all steps.
// The steps that lead to a repair are in host_check.h.

#include "core/merge/hosted_log_dirs.h"
#include "core/steps/step_order.h"

namespace core {

/// The steps for one host, as orderSteps() takes them: a step of the kind Stop, Repair or Check has no text, and only
/// marks a position among the other steps. Step::brokers are hosts.
using HostProcedure = std::vector<Step>;

/// Puts "On HOST: " before the text.
Text onHost(const std::string& hostName, const Text& text);

/// Returns the catalogue's steps for a finding of the comparison that needs no repair. `logDir` is where it was found.
HostProcedure adviceFor(const Finding& finding, const HostedLogDir& logDir);

/// Fills in the steps of the assessment and of each of its incidents. `proceduresByIncident` has one entry for each
/// incident, and `hosts` one for each host.
void orderOnHosts(Assessment& assessment, std::span<const std::vector<HostProcedure>> proceduresByIncident,
                  std::span<const StepBroker> hosts);

} // namespace core
