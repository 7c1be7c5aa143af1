#pragma once
// Finds a dynamic quorum in which too many voters have new directory IDs (core/diagnosis/brokers/replaced_voters.h).
// Each host can only tell that of itself.

#include "core/cluster/local_incidents.h"

namespace core {

/// Replaces the hosts' own advice, which needs a quorum. `found` are the findings of the merge so far.
/// Returns whether there is such a quorum.
bool reportLostQuorums(const HostedLogDirs& logDirs, std::span<const Finding> found, LocalIncidents& localIncidents,
                       MergedCauses& causes);

} // namespace core
