#pragma once
// The findings about a replica that has something which the others do not have: records of another leader epoch,
// another topic ID, or keys that they have deleted.

#include "core/diagnosis/replicas/compared_partition.h"

namespace core {

/// Returns nothing if the replica agrees with the history of the partition, or if another finding covers the
/// difference.
std::optional<FindingDraft> divergedReplicaFinding(const ComparedPartition& compared, std::size_t replica);

/// Describes the keys that the replica has and another one lacks. Either the others have provably deleted them, or they
/// are disputed: the other replica may as well have lost them. Returns nothing without such keys, or if the replica is
/// damaged.
std::optional<FindingDraft> extraKeysFinding(const ComparedPartition& compared, std::size_t replica);

} // namespace core
