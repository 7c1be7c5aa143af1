#pragma once
// Makes the .log files of a restored replica match their layout, in the overlay of a repair.

#include <set>

#include "core/remedy/repair/repair_work.h"
#include "core/remedy/repair/restore/restored_layout.h"

namespace core {

/// `before` has the target's files as they are before the restore. Returns the base offsets of the segments that were
/// deleted, created or rewritten, whose indexes are now stale. Throws Error.
std::set<Offset> writeRestoredSegments(RepairWork& work, const RestoreTarget& target, const RestoredLog& log,
                                       const RestoredLayout& layout, const PartitionDir& before);

/// Deletes a file of a segment that the restored log does not have.
void deleteFileOfDroppedSegment(RepairWork& work, const std::string& file);

} // namespace core
