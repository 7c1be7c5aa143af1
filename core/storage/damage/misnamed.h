#pragma once
// Whether the name of a segment fits its batches, and where the segment belongs if it does not. The check, the offset
// summary and the timeline all follow this rule, so that they show a renamed file in the same place.

#include <functional>
#include <span>

#include "core/storage/segment/partition.h"

namespace core {

/// How the batches of a segment begin.
struct SegmentBeginning {
    Offset firstOffset = {};
    /// The last offset of the segment that sorts before this one. Leave it out if it is unknown or proves nothing.
    std::optional<Offset> previousLastOffset = {};
};

/// Whether the name cannot be the one that a broker gave to the segment. `continuesLaterSegment` tells whether a
/// segment with a higher name ends at the first offset. It may read files, so it is asked last.
bool isMisnamed(const Segment& segment, const SegmentBeginning& beginning,
                const std::function<bool()>& continuesLaterSegment);

/// Whether a segment with a higher name than `segment` ends at `offset`. Reads the last batches of one segment.
bool laterSegmentEndsAt(const PartitionDir& partition, const Segment& segment, Offset offset);

/// A segment for which isMisnamed() holds. It belongs at its first offset.
struct MisnamedSegment {
    Offset name = {};
    Offset firstOffset = {};
};

/// Those of `misnamed` whose right name is free. Of several that need the same name, the first gets it.
std::vector<MisnamedSegment> movableSegments(const PartitionDir& partition, std::span<const MisnamedSegment> misnamed);

} // namespace core
