#pragma once
// What the findings say about a replica that starts later than the others (early_deletion.h decides whether it may).

#include "core/diagnosis/replicas/compared_partition.h"

namespace core {

/// Tells whether the first hole lies before the first segment, as when the oldest segments were deleted by hand.
bool lacksOldestSegments(const ReplicaState& state);

/// Gives the finding replica-incomplete of such a replica its cause, and says what becomes of the other copies.
void describeMissingBeginning(FindingDraft& draft, const ComparedPartition& compared, std::size_t replica);

/// The problem replica-starts-earlier, if the replica's start deletes segments that were put back by hand.
std::optional<FindingDraft> earlierStartFinding(const ComparedPartition& compared, std::size_t replica);

/// The note replica-starts-later, if the replica lacks unexpired records that may have been deleted by right.
std::optional<FindingDraft> laterStartFinding(const ComparedPartition& compared, std::size_t replica);

/// Whether the finding says that a group has missed deleted records, although a restore brings them back.
bool isAboutRestorableBeginning(const Finding& finding, const PartitionReplicas& partition);

} // namespace core
