#pragma once
// The finding about a damaged replica: one with corrupt or missing batches, or one that has lost the end of its log.

#include "core/diagnosis/replicas/compared_partition.h"

namespace core {

/// Describes one of ComparedPartition::damagedReplicas().
FindingDraft incompleteReplicaFinding(const ComparedPartition& compared, std::size_t replica);

} // namespace core
