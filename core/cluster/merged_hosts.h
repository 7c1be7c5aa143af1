#pragma once
// Describes the hosts of a merge to the steps: how commands run on each, and what stopping its broker takes offline.

#include "core/cluster/hosted_log_dirs.h"
#include "core/remedy/steps/command_lines/cluster_hosts.h"
#include "core/remedy/steps/procedure/places.h"

namespace core {

/// Returns one host for each result. It has an origin only if its check was given the settings of its one broker.
ClusterHosts hostsOfResults(std::span<const HostSummary> summaries, const HostedLogDirs& logDirs);

/// Tells how the start of a host's broker can be proven while all others run. It unpacks all replicas of that host.
ClusterHost::Peers peersOfHost(std::size_t host, const ClusterHosts& hosts, const HostedLogDirs& logDirs);

/// Returns one place for each host. The steps stop the brokers of `stopped`, or keep them stopped.
std::vector<StepBroker> placesOfHosts(const ClusterHosts& hosts, const HostedLogDirs& logDirs,
                                      const std::set<std::size_t>& stopped, const StartPermission& permission);

} // namespace core
