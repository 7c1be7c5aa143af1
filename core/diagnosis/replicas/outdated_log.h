#pragma once
// Kafka discards the log of a follower that ends before its leader's log starts, and so does a restore. That counts as
// no loss, since the partition has deleted those records. But the other replicas may have been wrong to delete them,
// and this log is then the last copy. So the step and the plan announce the removal, unless the records have expired.

#include "core/diagnosis/replica_survey/surveyed_partition.h"

namespace core {

/// The offsets that a restore of this replica must announce. Empty if there are none.
OffsetSpan offsetsOfOutdatedLog(const SurveyedPartition& surveyed, std::size_t replica);

/// Returns the announcement of the plan, in whole sentences. Empty if none is needed.
Text announcementOfOutdatedLog(const SurveyedPartition& surveyed, std::size_t replica);

} // namespace core
