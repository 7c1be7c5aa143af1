#include "core/storage/damage/misnamed.h"

#include <set>

namespace core {

bool isMisnamed(const Segment& segment, const SegmentBeginning& beginning,
                const std::function<bool()>& continuesLaterSegment)
{
    const bool nameIsTooHigh = beginning.firstOffset < segment.base;

    // A name below the first batch is normal after compaction. It is only too low if it lies inside or before the
    // segment that these batches continue.
    const std::optional<Offset>& previousLast = beginning.previousLastOffset;
    const bool nameIsInPreviousSegment = previousLast && *previousLast >= segment.base &&
                                         beginning.firstOffset > segment.base &&
                                         *previousLast + 1 == beginning.firstOffset;

    return nameIsTooHigh || nameIsInPreviousSegment || continuesLaterSegment();
}

bool laterSegmentEndsAt(const PartitionDir& partition, const Segment& segment, Offset offset)
{
    const Segment* const later = partition.segmentOf(offset);
    return later != nullptr && later->base > segment.base && later->log.size > 0 &&
           glanceSegmentEnd(partition, *later) == offset;
}

std::vector<MisnamedSegment> movableSegments(const PartitionDir& partition, std::span<const MisnamedSegment> misnamed)
{
    std::vector<MisnamedSegment> movable;
    std::set<Offset> taken;
    for (const MisnamedSegment& segment : misnamed) {
        const bool isFreeName = segment.firstOffset >= Offset{0} && partition.segment(segment.firstOffset) == nullptr;
        if (isFreeName && taken.insert(segment.firstOffset).second) {
            movable.push_back(segment);
        }
    }
    return movable;
}

} // namespace core
