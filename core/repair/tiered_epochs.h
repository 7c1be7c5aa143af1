#pragma once
// The leader epochs of the offsets that are only in tiered storage. No local batch shows them, and a leader deletes
// every remote segment whose epochs are older than the first entry of its leader-epoch-checkpoint.

#include "core/repair/repair_work.h"

namespace core {

/// `local` are the entries for the partition's local log. Returns them after those for the offsets below it, which come
/// from the existing file, from __remote_log_metadata or from a replica. Refuses if none of these has them.
std::vector<EpochEntry> withTieredEpochs(const RepairWork& work, const PartitionDir& partition,
                                         std::vector<EpochEntry> local);

/// Removes the local segments up to the offset `last`, which the broker then reads from tiered storage. Refuses unless
/// replaceableBelow() allows that.
void dropUploadedStep(RepairWork& work, Offset last);

} // namespace core
