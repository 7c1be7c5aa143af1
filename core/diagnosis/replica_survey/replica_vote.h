#pragma once
// Finds valid batches that do not belong to their log, such as a misdirected page or a segment of another partition.
// One leader writes each offset once per epoch, so where replicas differ within an epoch, one of them is wrong.

#include "core/diagnosis/replica_survey/surveyed_partition.h"

namespace core {

/// Compares the batch headers of all replicas, beginning with the runs that reach beyond `from`. Batches that lose the
/// vote are added to ReplicaFiles::foreign, and undecided ones become ReplicaFiles::disputed. Returns the indexes of
/// the replicas that have got new foreign batches; these must be surveyed again.
///
/// `from` is 0 for the whole log, or the end of the digested offsets if those are known to agree. If a file cannot be
/// read, there are too many differences or `context` is stopped, nothing is recorded and the result is empty too.
std::vector<std::size_t> findForeignBatches(SurveyedPartition& surveyed, Offset from, const RunContext& context);

} // namespace core
