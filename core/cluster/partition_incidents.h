#pragma once
// Turns the comparison of one partition's replicas into incidents and steps.

#include "core/cluster/gather_replicas.h"

namespace core {

/// Adds the incidents of the comparison to `causes`, and a timeline to `report` if there is a problem. The hosts' own
/// incidents on the partition are superseded or rated again, but not reported yet.
/// Returns the findings of the comparison.
std::vector<Finding> reportPartition(const GatheredPartition& partition, const ReplicaComparison& comparison,
                                     const HostedLogDirs& logDirs, LocalIncidents& localIncidents, MergedCauses& causes,
                                     ClusterReport& report);

/// Takes its place for a partition of which the results have fewer than two replicas.
void chooseRepairOfOnlyReplica(const GatheredPartition& partition, const HostedLogDirs& logDirs,
                               LocalIncidents& localIncidents, MergedCauses& causes);

} // namespace core
