#pragma once
// Hosts that have got the volume of another broker, or a snapshot of it.

#include "core/cluster/local_incidents.h"

namespace core {

/// Whether the cause is that the files have another node ID than the settings. Once somebody has set the stored ID on
/// the host, only its server log still tells.
bool refusesStoredId(const Finding& cause);

/// Reports each host that has refused its files for their node ID, if another host has that ID too. Returns them.
std::set<std::size_t> reportMisplacedVolumes(const HostedLogDirs& logDirs, LocalIncidents& localIncidents,
                                             MergedCauses& causes);

} // namespace core
