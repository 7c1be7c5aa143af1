#pragma once
// Finds controllers whose metadata is older than a broker's (core/diagnosis/brokers/rolled_back_voters.h). No host can
// tell that by itself.

#include "core/cluster/merged_causes.h"

namespace core {

/// Adds a note that holds the startup, and marks the controllers among `hosts` as unsettled.
void reportOutdatedVoters(const HostedLogDirs& logDirs, MergedCauses& causes, std::span<HostSummary> hosts);

} // namespace core
