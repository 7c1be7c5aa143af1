#pragma once
// Explains every offset of a replica. The first state that applies wins: deleted, readable, corrupt, in tiered
// storage, given up, compacted, not sent. What none of them explains is missing.

#include "core/offsets/circumstances.h"
#include "core/offsets/offset_tally.h"

namespace core {

/// It may read a few records and indexes if there is a gap.
Account accountOf(const PartitionDir& partition, const OffsetTally& tally, const Circumstances& known,
                  const RunContext& context);

/// Reads the last batches of each segment, and the whole segment that would hold `wanted`.
Account glanceAccount(const PartitionDir& partition, const Circumstances& known, const RunContext& context,
                      std::optional<Offset> wanted = {});

/// Reads the segment.
void tallyBatches(OffsetTally& tally, const PartitionDir& partition, const Segment& segment, const RunContext& context);
/// From names and sizes alone: a segment has the offsets up to the next one.
OffsetTally tallyOfNames(const PartitionDir& partition);

} // namespace core
