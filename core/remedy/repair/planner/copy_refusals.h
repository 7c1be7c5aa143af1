#pragma once
// Tells why the copies of `repair --replica` do not help: nothing is missing, they lack the same records, or they are
// copies of something else. Each function takes a result of surveyCopies() (copy_survey.h), in which the replica to
// restore comes first, and its copies follow. Its `comparison.needs` is empty if nothing could be compared.

#include "core/diagnosis/replica_survey/replica_survey.h"

namespace core {

/// Tells whether the replica is undamaged, agrees with its copies, and is at least as long as they are.
bool isAsCompleteAsCopies(const SurveyedPartition& surveyed);

/// Tells whether the replica is damaged where no copy has the records either.
bool isLostInCopies(const SurveyedPartition& surveyed);

/// Returns a refusal if records would be lost and one of the copies is of another topic or partition. That copy was
/// probably named by mistake, and the right one may have the records.
std::optional<Error> wrongCopyAmong(const SurveyedPartition& surveyed);

/// Returns the refusal for copies from which nothing was restored. It names the last copy, and the likeliest reason.
Error nothingToRestore(const SurveyedPartition& surveyed);

} // namespace core
