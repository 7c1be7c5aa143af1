#pragma once
// Gathers from the hosts' results the facts for core/remedy/steps/disks/failing_disk_steps.h.

#include "core/cluster/hosted_log_dirs.h"
#include "core/remedy/steps/disks/failing_disk_steps.h"

namespace core {

/// Returns one for each broker of one host that has a read error in a log dir.
std::vector<FailingDisk> failingDisksIn(std::span<const HostIncident> incidents, std::span<const HostedLogDir> logDirs);

Procedure leaveFailingDisksOfHosts(std::span<const FailingDisk> disks, std::span<const HostSummary> hosts,
                                   const HostedLogDirs& logDirs);

} // namespace core
