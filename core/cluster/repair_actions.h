#pragma once
// Writes the repairs of one host as actions: the fetches, the exports, the lossless repair, and the bounded loss.

#include "core/cluster/hosted_log_dirs.h"
#include "core/cluster/replica_repairs.h"
#include "core/remedy/steps/command_lines/cluster_hosts.h"

namespace core {

/// `hosts` has an entry for each result.
Actions repairActionsOn(std::size_t host, const RepairsOfHost& repairs, const ClusterHosts& hosts,
                        const HostedLogDirs& logDirs);

} // namespace core
