#pragma once
// Finds the corrupt batches that a repair can correct from their own bytes. Their offsets are not reported as lost,
// even if no other replica has them.

#include "core/diagnosis/replica_survey/surveyed_partition.h"

namespace core {

/// The offsets of those corrupt batches of a surveyed replica in which only the length, the magic byte or one bit is
/// wrong. The search is limited, so with much damage the result is incomplete.
OffsetSet correctableOffsetsOf(const ReplicaFiles& replica);

} // namespace core
