#pragma once
// Gaps are normal in a compacted log, so a lost segment can hide among them. These functions look for what the log
// cleaner would not have left behind.

#include "core/diagnosis/offsets/gap_causes.h"

namespace core {

/// The part of a gap in a compacted log that indexes show to be lost. `segment` is closed, and has no batch from
/// `from` on.
std::optional<AccountRange> indexedLoss(const PartitionDir& partition, const Segment& segment, Offset from);

/// Whether anything at all speaks against the cleaner for this gap between the segments with the base offsets `before`
/// and `after`. Only another replica can confirm such a doubt. `cleanedBelow` is ReplicaFacts::cleanedBelow().
bool isGapDoubtful(const PartitionDir& partition, OffsetSpan gap, Offset before, Offset after, Offset cleanedBelow);

/// The cleaner starts at the beginning of the log. In the part that it has cleaned, every record has a key, and no key
/// occurs twice. This returns the first record without a key, or the second record with the same key. The cleaner has
/// never come beyond that record's offset. Reads a sample of the first records.
std::optional<Witness> uncleanedRecord(const PartitionDir& partition, const RunContext& context);

} // namespace core
