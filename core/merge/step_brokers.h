#pragma once
// Describes the hosts of a merge to orderSteps(): which brokers run, and what stopping one of them takes offline.

#include "core/merge/hosted_log_dirs.h"
#include "core/steps/step_order.h"

namespace core {

/// Returns one broker for each host. `stoppedBySteps` are the hosts for which the steps say to stop the broker, or to
/// keep it stopped.
std::vector<StepBroker> stepBrokersOf(std::span<const HostSummary> hosts, std::span<const HostedLogDir> logDirs,
                                      const std::set<std::size_t>& stoppedBySteps, const StartPermission& permission);

} // namespace core
