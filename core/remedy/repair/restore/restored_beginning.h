#pragma once
// A log that gets its first segment from a source also needs what stands for the records before that segment. No batch
// shows that, so it cannot be rebuilt, and is taken from the same source.

#include "core/remedy/repair/repair_work.h"
#include "core/remedy/repair/restore/restore_pieces.h"
#include "core/remedy/repair/restore/restore_target.h"

namespace core {

/// Copies the source's partition.metadata and snapshots, and adjusts the cleaner and log start checkpoints. Does
/// nothing if the target keeps its own beginning. `before` has the target's files as they were before the restore.
/// `callerLowersOtherReplicas` says that the caller lowers a log start offset that the other replicas have wrongly
/// adopted from the target. Throws Error.
void takeBeginningFromSource(RepairWork& work, const RestoreTarget& target, const RestoredLog& log,
                             const PartitionDir& before, bool callerLowersOtherReplicas);

} // namespace core
