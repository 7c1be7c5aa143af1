#pragma once
// A host with nothing but empty folders has no files that another check could read. If wiped_hosts.h cannot match it
// with a missing node, its own incident stays, and gets these steps: hold its broker, and get what the merge lacks.

#include "core/cluster/host_steps.h"
#include "core/remedy/steps/procedure/procedure.h"

namespace core {

/// Returns the first folder of such a host, and null for any other.
const HostedLogDir* folderOfEmptyHost(std::size_t host, const HostedLogDirs& logDirs);

/// Returns the steps for `cause`, which is the host's own finding of an empty log dir.
Actions stepsForEmptyHost(const Finding& cause, const HostedLogDir& folder, const HostedLogDirs& logDirs);

/// Returns the whole procedure for such hosts in one cluster, all of whose results have their origins.
std::optional<Procedure> procedureForEmptyHosts(const ClusterHosts& hosts, const HostedLogDirs& logDirs,
                                                std::span<const Finding> findings);

} // namespace core
