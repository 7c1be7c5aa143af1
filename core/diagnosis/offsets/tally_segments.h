#pragma once
// Fills an OffsetTally for callers that do not run the checks, which fill one while they read. There are three depths:
// from every batch, from the last batches of each segment, and from the file names alone.

#include "core/diagnosis/offsets/offset_tally.h"

namespace core {

/// Reads the whole segment into `tally`.
void tallyBatches(OffsetTally& tally, const PartitionDir& partition, const Segment& segment, const RunContext& context);

/// Reads the last batches of each segment, and the whole segment that would hold `wanted`.
OffsetTally tallyOfSegmentEnds(const PartitionDir& partition, std::optional<Offset> wanted, const RunContext& context);

/// Takes each segment that is not empty to have the offsets up to the next one. Only the end of the log is read.
OffsetTally tallyOfNames(const PartitionDir& partition);

} // namespace core
