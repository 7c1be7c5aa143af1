#pragma once
// The last step of compareReplicas(): which offsets each replica lacks, and which other replica has them.

#include "core/diagnosis/offsets/offset_set.h"
#include "core/diagnosis/replica_states/replica_model.h"

namespace core {

/// Sets `outdated` and all later members in the needs of each replica. All else in `comparison` must be set already.
void findFills(const PartitionReplicas& partition, ReplicaComparison& comparison);

/// Returns the offsets that the replica lacks and another one has.
OffsetSet filledOffsets(const ReplicaNeeds& needs);

} // namespace core
