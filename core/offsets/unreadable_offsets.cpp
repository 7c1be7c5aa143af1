#include "core/offsets/unreadable_offsets.h"

#include <algorithm>

#include "core/offsets/witnesses.h"

namespace core {

OffsetSpan offsetsOfUnreadable(const DamagedRange& range, const PartitionDir& partition, const Segment& segment)
{
    const Offset from = range.expected.value_or(segment.base);
    const Offset to = range.nextGood.value_or(segment.nextBase.value_or(checkpointedEnd(partition)));
    const bool isPlausible = to > from && to - from > 0 && to - from < kMostMissingOffsets;
    return {from, isPlausible ? to : from};
}

OffsetState stateOfInvalidBytes(OffsetSpan offsets, const OffsetTally& tally)
{
    const auto isInside = [offsets](Offset offset) { return offsets.contains(offset); };
    return std::ranges::any_of(tally.unreadableFrom(), isInside) ? OffsetState::Unreadable : OffsetState::Corrupt;
}

} // namespace core
