#pragma once
// Brings the files that describe a log up to date after a restore has changed its segments.

#include <set>

#include "core/remedy/repair/repair_work.h"
#include "core/remedy/repair/restore/restore_pieces.h"
#include "core/remedy/repair/restore/restore_target.h"

namespace core {

/// `stale` has the base offsets of the segments whose indexes are no longer right, and must not be empty. `before` has
/// the target's files as they were before the restore. Throws Error, and refuses if an index cannot be rebuilt.
void rebuildFilesOfRestoredLog(RepairWork& work, const RestoreTarget& target, const RestoredLog& log,
                               const PartitionDir& before, const std::set<Offset>& stale);

} // namespace core
