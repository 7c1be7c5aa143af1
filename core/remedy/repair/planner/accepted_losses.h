#pragma once
// A backup can turn up after a repair has accepted the loss of its records. It then restores them like any others,
// unless the partition has moved on: their offsets were reused or deleted, the log was compacted past them, or their
// transaction has ended differently. Such records can only be exported, because a restore never replaces newer ones.
//
// Each function takes a survey of a replica with its copies (copy_survey.h), in which the replica comes first.
// `accepted` is what the journals say about that replica.

#include "core/diagnosis/offsets/gap_causes.h"
#include "core/diagnosis/replica_survey/surveyed_partition.h"

namespace core {

/// Makes holes of the accepted losses that a copy can fill, where the replica's own files show none. Call this before
/// the replicas are compared. Returns false if the replica could no longer be read.
bool reopenAcceptedLosses(SurveyedPartition& surveyed, const GivenUp& accepted, const SurveyOptions& options,
                          const RunContext& context);

/// Returns the refusal of a restore that would undo what has happened since: replace the new records at the offsets of
/// an accepted loss, or change the outcome of a transaction. --accept-loss does not lift it.
std::optional<Error> refusalToUndoLaterHistory(const SurveyedPartition& surveyed, const GivenUp& accepted);

/// If a copy has records of an accepted loss that the replica does not have, says why they are not restored, and gives
/// the command that exports them. `refusal` is why the restore was refused, if it was.
std::optional<Error> offerToExportAcceptedLoss(const SurveyedPartition& surveyed, const GivenUp& accepted,
                                               const std::optional<Error>& refusal);

} // namespace core
