#pragma once
// Closed segments whose .log file is empty, cut off or gone although their indexes have entries. Compaction and forced
// rolls leave gaps and empty segments too, so these entries are the only sign that there were records.

#include "core/storage/segment/partition.h"

namespace core {

bool isEmptied(const PartitionDir& partition, const Segment& segment);

/// The batches of the segment end before `end`, and one of its indexes names a later offset.
bool isCutOff(const PartitionDir& partition, const Segment& segment, Offset end);

/// The first time index in [from, to) whose .log file is gone, and not because a broker was deleting or replacing it.
const NamedFile* indexOfLostSegment(const PartitionDir& partition, Offset from, Offset to);

} // namespace core
