// A segment whose batches reach the base offset of the next one has three possible causes:
//
//   - A base offset has a flipped bit, or a page of another log lies in the file. The segment then is not in order by
//     itself: its offsets step back or jump, or it has corrupt bytes.
//   - One of the two files has the wrong name. Their batches then have different offsets.
//   - The segments really overlap. Each is in order, and their offsets intersect.
//
// The first two have repairs of their own that are much smaller than a new log. So only the third is reported here.

#include "core/diagnosis/replica_survey/survey_overlap.h"

#include <algorithm>

#include "core/base/equal_span.h"
#include "core/storage/segment/walk.h"

namespace core {

namespace {

/// What one segment holds, regardless of the others.
struct SegmentExtent {
    OffsetSpan offsets = {}; // from its first batch to its last; empty without a batch
    bool isInOrder = true;
    /// The batches that reach the base offset of the next segment, and whether the first of them follows a gap.
    std::uint64_t batchesBeyond = 0;
    bool jumpsBeyond = false;

    /// A single batch after a gap may have one flipped bit in its base offset, even in a compacted log.
    bool surelyReachesNextSegment() const { return isInOrder && batchesBeyond > (jumpsBeyond ? 1U : 0U); }
};

SegmentExtent readExtent(const PartitionDir& files, const Segment& segment, bool mayHaveGaps, const RunContext& context)
{
    const Result<FileContent> log = openFile(files, segment.log.name);
    if (!log) {
        return {.isInOrder = false};
    }

    SegmentExtent extent;
    Offset next = segment.base;
    const auto takeBatch = [&](const WalkedBatch& batch) {
        const BatchHeader& header = batch.header;
        // A compressed message of magic 0 or 1 has only its last offset in its header, so it always seems to jump.
        const bool jumps = !header.isLegacy() && header.baseOffset != next;
        if (!batch.crcValid() || header.baseOffset < next || (jumps && !mayHaveGaps)) {
            extent.isInOrder = false;
            return;
        }

        if (segment.nextBase && header.lastOffset >= *segment.nextBase && extent.batchesBeyond++ == 0) {
            extent.jumpsBeyond = jumps;
        }
        next = header.nextOffset();
        extent.offsets = {extent.offsets.empty() ? header.baseOffset : extent.offsets.from, next};
    };
    const auto takeBlock = [&](const WalkBlock& block) {
        std::ranges::for_each(block.batches, takeBatch);
        // A segment that was copied while it was active can end in preallocated zeros, or in half a batch.
        const auto isOrdinaryEnd = [](const DamagedRange& damage) {
            return damage.kind == DamageKind::ZeroTail || damage.kind == DamageKind::TornTail;
        };
        extent.isInOrder = extent.isInOrder && std::ranges::all_of(block.damage, isOrdinaryEnd);
        return extent.isInOrder;
    };
    if (!walkLog(log.value(), /*options=*/{}, context.withoutProgress(), takeBlock)) {
        extent.isInOrder = false;
    }
    return extent;
}

/// The survey either keeps the batches beyond the next base offset in a run, or rejects them as misplaced.
bool mayReachNextSegment(const ReplicaFiles& replica, const Segment& segment,
                         std::span<const SegmentPosition> misplaced)
{
    if (!segment.nextBase) {
        return false;
    }
    const std::span<const BatchRun> runs = equalSpan(replica.runs, segment.base, &BatchRun::segment);
    const bool hasRunBeyond = !runs.empty() && runs.back().offsets.to > *segment.nextBase;
    return hasRunBeyond || std::ranges::binary_search(misplaced, segment.base, {}, &SegmentPosition::segment);
}

/// Whether a later segment lies in the offsets of an earlier one. An empty one counts, because a fetch at its base
/// offset reads it, finds nothing, and skips the rest of the earlier segment.
bool liesWithin(const Segment& later, const SegmentExtent& ofLater, OffsetSpan earlier)
{
    if (later.log.size == 0) {
        return true;
    }
    return ofLater.isInOrder && ofLater.offsets.from < earlier.to && ofLater.offsets.to > earlier.from;
}

} // namespace

std::optional<SegmentOverlap> findSegmentOverlap(const ReplicaFiles& replica, const ReplicaFacts& facts,
                                                 std::span<const SegmentPosition> misplaced, const RunContext& context)
{
    const std::span<const Segment> segments = replica.files.segments;
    const auto extentAt = [&](std::size_t index) {
        return readExtent(replica.files, segments[index], mayHaveCompactionGaps(facts), context);
    };

    std::optional<SegmentOverlap> overlap;
    std::size_t next = 0;
    while (next < segments.size()) {
        const std::size_t earlier = next++;
        if (!mayReachNextSegment(replica, segments[earlier], misplaced)) {
            continue;
        }
        const SegmentExtent extent = extentAt(earlier);
        if (!extent.surelyReachesNextSegment()) {
            continue;
        }

        // One intersection is the proof for all segments that begin within the earlier one. The cleaner may have left
        // that without a record at the offsets of the others.
        std::vector<Offset> within;
        bool intersects = false;
        for (; next < segments.size() && segments[next].base < extent.offsets.to; ++next) {
            within.push_back(segments[next].base);
            intersects = intersects || liesWithin(segments[next], extentAt(next), extent.offsets);
        }
        if (!intersects) {
            continue;
        }

        if (!overlap) {
            overlap =
                SegmentOverlap{.offsets = {within.front(), within.front()}, .firstSegment = segments[earlier].base};
        }
        overlap->offsets.to = std::max(overlap->offsets.to, extent.offsets.to);
        overlap->laterSegments.insert(overlap->laterSegments.end(), within.begin(), within.end());
        --next; // the last of these can itself reach into the segments that follow
    }
    return overlap;
}

} // namespace core
