#pragma once
// Finds what the files show about the records above a replica's high watermark
// (core/diagnosis/replica_states/acks_one.h).

#include "core/case/case.h"
#include "core/diagnosis/replica_states/replica_model.h"

namespace core {

/// `state` has the ends of `files`, which are a replica on `broker`. At most the headers of those batches are read.
/// The producers of a tail matter only where another replica can show that it has diverged.
UncommittedEnd uncommittedEndOf(const ReplicaState& state, const PartitionDir& files, const Broker& broker,
                                bool getsCompared = true);

} // namespace core
