#pragma once
// DeleteRecords moves the log start offset into a segment, and leaves the deleted batches in their file. The broker
// records the new start in log-start-offset-checkpoint up to a minute later, and at once makes the first entry of
// leader-epoch-checkpoint begin there. Without a current checkpoint, that entry is the only sign of the deletion.
//
// It is no proof. The first entry also begins late if older segments were moved back by hand, or if the file was once
// lost, and consumers then get all records. So the offsets before it are only "possibly deleted".

#include "core/storage/segment/partition.h"

namespace core {

/// The offsets from `partition.logStart()` up to the result, exclusive, are possibly deleted. Nothing if there are
/// none. It reads batches only if the first leader epoch begins above that log start offset.
std::optional<Offset> possiblyDeletedBelow(const PartitionDir& partition);

} // namespace core
