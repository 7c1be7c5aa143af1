#pragma once
// A copy can restore records after their loss was accepted, and the journal of the earlier repair still lists them. In
// a plain log that does no harm, because they leave no gap. A compacted log gets the cleaner's gaps back with them, and
// those would be taken for the accepted loss.

#include "core/diagnosis/offsets/offset_set.h"
#include "core/diagnosis/offsets/offset_tally.h"
#include "core/storage/segment/partition.h"

namespace core {

/// Returns the spans of `accepted` in which the log has a batch of records again. Transaction markers do not count,
/// because the repair that accepts a loss writes them itself. Only what `tally` has as intact is looked at.
OffsetSet restoredSpansOf(const OffsetSet& accepted, const PartitionDir& partition, const OffsetTally& tally);

} // namespace core
