#pragma once
// A broker that leads without its oldest segments makes the followers adopt its log start offset, and delete theirs.
// Putting the files back does not undo that: as a follower, the broker adopts the same offset and deletes them too.

#include "core/diagnosis/replica_states/replica_model.h"

namespace core {

/// Returns the offsets of the segments that were put back into a stopped replica, if another replica starts just where
/// they end, and retention has no claim on them. Empty otherwise.
OffsetSpan putBackOffsetsOf(const PartitionReplicas& partition, std::size_t replica);

} // namespace core
