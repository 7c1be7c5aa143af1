#pragma once
// The finding about a replica whose segments overlap, while another replica is whole and can replace it. Without such a
// replica, only the check of its own files reports the overlap.

#include "core/diagnosis/replica_survey/surveyed_partition.h"
#include "core/diagnosis/replicas/compared_partition.h"

namespace core {

/// For a replica with ReplicaNeeds::mustReplaceOverlappingLog.
FindingDraft overlappingReplicaFinding(const ComparedPartition& compared, std::size_t replica);

/// Tells whether some whole replica provably has all that this one's segments hold. This reads the records of both.
bool hasLosslessReplacement(const SurveyedPartition& surveyed, std::size_t replica, const RunContext& context);

} // namespace core
