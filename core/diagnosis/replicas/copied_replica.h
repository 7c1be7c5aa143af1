#pragma once
// What a copy of a running broker explains in the comparison of replicas.

#include "core/diagnosis/offsets/copy_window.h"
#include "core/diagnosis/replica_states/replica_model.h"

namespace core {

/// Whether the copy explains all offsets that the replica's own files show to be gone.
bool copyExplainsAllGaps(const ReplicaState& state, const PartitionDir& files, const CopyWindow& window);

/// For a replica that is known to be copied while running. Takes out of its state what the copy explains, so that it is
/// compared like the replica of a running broker.
void leaveOutEffectsOfCopy(ReplicaState& state, const PartitionDir& files, const CopyWindow& window);

} // namespace core
