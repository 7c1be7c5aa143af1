#pragma once
// Finds valid batches that do not belong to their log, such as a misdirected page or a segment of another partition.
// One leader writes each offset once per epoch, so where replicas differ within an epoch, one of them is wrong.

#include "core/health/replicas/replica_survey.h"

namespace core {

/// Reads the batch headers of all replicas side by side, from the runs that reach `from` on and except for segments
/// on which their digests agree. Adds to ReplicaFiles::foreign and sets `disputed`. Returns the replicas to which it
/// added; they must be surveyed again.
std::vector<std::size_t> findForeignBatches(SurveyedPartition& surveyed, Offset from, const RunContext& context);

} // namespace core
