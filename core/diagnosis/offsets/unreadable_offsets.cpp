#include "core/diagnosis/offsets/unreadable_offsets.h"

#include <algorithm>

#include "core/diagnosis/offsets/ascending_index.h"
#include "core/diagnosis/offsets/witnesses.h"

namespace core {

namespace {

Offset witnessedEndOfSegment(const PartitionDir& partition, const Segment& segment)
{
    if (!hasUncheckpointedEnd(partition, segment)) {
        return expectedEndOf(partition, segment);
    }
    const auto endOf = [&segment](const auto& index) {
        const std::size_t entries = index.entries();
        return entries > 0 ? index.at(entries - 1).offset + 1 : segment.base;
    };
    return std::max({checkpointedEnd(partition),
                     endOf(indexIfAscending<OffsetIndexView>(partition, segment.index, segment.base)),
                     endOf(indexIfAscending<TimeIndexView>(partition, segment.timeIndex, segment.base))});
}

} // namespace

bool hasUncheckpointedEnd(const PartitionDir& partition, const Segment& segment)
{
    return segment.isActive() && !partition.root->cleanMarker;
}

OffsetSpan offsetsOfUnreadable(const DamagedRange& range, const PartitionDir& partition, const Segment& segment)
{
    const Offset from = range.expected.value_or(segment.base);
    const Offset to = range.nextGood ? *range.nextGood : witnessedEndOfSegment(partition, segment);
    const bool isPlausible = to > from && to - from > 0 && to - from < kMostMissingOffsets;
    return {from, isPlausible ? to : from};
}

OffsetState stateOfInvalidBytes(OffsetSpan offsets, const OffsetTally& tally)
{
    const auto isInside = [offsets](Offset offset) { return offsets.contains(offset); };
    return std::ranges::any_of(tally.unreadableFrom(), isInside) ? OffsetState::Unreadable : OffsetState::Corrupt;
}

} // namespace core
