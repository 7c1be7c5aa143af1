#pragma once
// The leader epochs of the offsets that are only in tiered storage. No local batch shows them, and a leader deletes
// every remote segment whose epochs are older than the first entry of its leader-epoch-checkpoint.

#include "core/diagnosis/offsets/offset_set.h"
#include "core/remedy/repair/repair_work.h"

namespace core {

/// Returns the entries for leader-epoch-checkpoint: those for the offsets in tiered storage, if there are any, and then
/// `local`, the entries for the partition's local log. The earlier ones come from the existing file, from a replica or
/// from __remote_log_metadata. Throws a refusal if none of these has them.
std::vector<EpochEntry> withTieredEpochs(const RepairWork& work, const PartitionDir& partition,
                                         std::vector<EpochEntry> local);

/// Removes the local segments up to the offset `last`, which the broker then reads from tiered storage. Throws a
/// refusal unless finished uploads of this log cover them (replaceableBelow()).
void dropUploadedStep(RepairWork& work, Offset last);

/// For a log that now begins at `localStart`. Throws a refusal unless its leader epochs lead to finished uploads of all
/// earlier offsets, and otherwise notes in the plan that it relies on those.
void relyOnTieredStorageStep(RepairWork& work, Offset localStart);

/// The caveat of every repair that leaves records to tiered storage.
Text remoteSegmentsWereNotRead();

/// Why a repair neither restores nor gives up these offsets of the partition `dir`, which tiered storage has.
Text whyTieredOffsetsStay(const std::string& dir, const OffsetSet& offsets);

} // namespace core
