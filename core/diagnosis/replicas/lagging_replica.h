#pragma once
// The finding about a replica that is not damaged, but ends before another one does.

#include "core/diagnosis/replicas/compared_partition.h"

namespace core {

/// Describes a replica whose ReplicaNeeds::fills are not empty. Returns nothing if its lag is not worth a finding.
std::optional<FindingDraft> laggingReplicaFinding(const ComparedPartition& compared, std::size_t replica);

} // namespace core
