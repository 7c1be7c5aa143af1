#pragma once
// Compares two logs by their leader epochs alone, as a follower does before it truncates. One leader writes each offset
// once per epoch, so two logs that have the same epoch at an offset are the same up to that offset.

#include "core/diagnosis/replica_states/replica_model.h"

namespace core {

/// The leader epoch of the last record that the replica has, or had before it lost its end. -1 if that is unknown.
std::int32_t lastEpochWithRecords(const ReplicaState& replica);

/// The last offset that both logs have or had. Nothing unless both know its leader epoch.
std::optional<Offset> lastComparableOffset(const ReplicaState& a, const ReplicaState& b);

/// The first offset at which the two logs provably have different leader epochs. Nothing if they agree at their last
/// common offset. Below the cleaner point not every difference is a proof, so there the result can be later than the
/// true divergence, or nothing.
std::optional<Offset> firstEpochConflict(const ReplicaState& a, const ReplicaState& b);

} // namespace core
