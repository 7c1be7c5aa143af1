#include "core/offsets/put_back_segments.h"

#include <algorithm>
#include <set>

#include "core/segment/file_roles.h"

namespace core {

namespace {

/// People often move only the .log files, and a startup deletes the indexes that are left without one.
std::optional<Offset> firstIndexedAfterUnindexed(const PartitionDir& partition)
{
    const auto hasIndex = [](const Segment& segment) { return segment.index.has_value(); };
    const auto first = std::ranges::find_if(partition.segments, hasIndex);
    const bool followsUnindexed = first != partition.segments.begin() && first != partition.segments.end();
    return followsUnindexed ? std::optional(first->base) : std::nullopt;
}

/// Since Kafka 2.8, which also brought topic IDs, each segment keeps the producer snapshot from when it was rolled. But
/// a startup deletes the one at the log start offset.
std::optional<Offset> lastBaseWithoutSnapshot(const PartitionDir& partition)
{
    std::set<Offset> snapshots;
    for (const NamedFile& file : partition.files) {
        if (const std::optional<Offset> base = liveBase(file.name, FileKind::ProducerSnapshot)) {
            snapshots.insert(*base);
        }
    }
    if (!partition.metadata || snapshots.empty()) {
        return std::nullopt;
    }

    std::optional<Offset> last;
    for (const Segment& segment : partition.segments) {
        if (&segment != &partition.segments.front() && !snapshots.contains(segment.base)) {
            last = segment.base;
        }
    }
    return last;
}

} // namespace

std::optional<Offset> endOfPutBackSegments(const PartitionDir& partition)
{
    const std::optional<Offset> byIndexes = firstIndexedAfterUnindexed(partition);
    const std::optional<Offset> end = byIndexes ? byIndexes : lastBaseWithoutSnapshot(partition);

    // Segments below the checkpointed log start offset only wait for the next retention check.
    return partition.logStart() < end ? end : std::nullopt;
}

} // namespace core
