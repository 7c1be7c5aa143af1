#pragma once
// The part of a restore that lets the local log begin later, because only tiered storage has some of the offsets
// before (core/diagnosis/replica_states/tiered_start.h). The result is what a follower has after it skipped the remote
// part of its leader's log. Each function does nothing for a target without such offsets, and throws Error.

#include "core/remedy/repair/repair_work.h"
#include "core/remedy/repair/restore/restore_pieces.h"
#include "core/remedy/repair/restore/restore_target.h"

namespace core {

/// Refuses if the local log cannot begin after the offsets that only tiered storage has, and so would keep a gap.
void requireLocalStart(const RestoreTarget& target);

/// Takes the batches below the new local start out of `log`.
void leaveBeginningToTieredStorage(RestoredLog& log, const RestoreTarget& target, const PieceLocator& locator);

/// Gives the written log the producer snapshot at its new start, and if no batch follows, the leader epochs up to
/// there. Call it before the derived files are rebuilt.
void writeStateAtLocalStart(RepairWork& work, const RestoreTarget& target, const RestoredLog& log);

/// Refuses unless the finished replica leads its broker to the remote segments, and says so in the plan.
void confirmLocalStart(RepairWork& work, const RestoreTarget& target);

} // namespace core
