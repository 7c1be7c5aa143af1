#pragma once
// A restore removes the corrupt batches that no replica has intact. If only one bit of such a batch is flipped,
// --restore-bits would save it, so the restore is refused and the refusal names that option.

#include "core/diagnosis/replica_survey/replica_survey.h"

namespace core {

/// Returns the refusal if restoring `replica`, an index into the survey, would give up a batch that one restored bit
/// saves on this replica or on another. Errors: Io, Cancelled.
Result<std::optional<Error>> refusalForFlippedBit(const SurveyedPartition& surveyed, std::size_t replica,
                                                  const RunContext& context);

} // namespace core
