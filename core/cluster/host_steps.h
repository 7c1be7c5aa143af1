#pragma once
// The advice of a merged report. As in slot_rules.h, an action of the kind Stop, Repair or Check only marks a position.
// Action::brokers and Action::hostOfBroker are hosts.

#include "core/cluster/hosted_log_dirs.h"
#include "core/remedy/steps/command_lines/cluster_hosts.h"

namespace core {

/// Returns the catalogue's advice for a finding of the merge. `logDir` is where it was found.
Actions adviceFor(const Finding& finding, const HostedLogDir& logDir);

/// Says to which host an action belongs.
void placeAdvice(Action& action, std::size_t host);

/// Names the host of a placed action, and makes its command run there as the broker's user.
Action adviceOnHost(Action action, const ClusterHosts& hosts);

} // namespace core
