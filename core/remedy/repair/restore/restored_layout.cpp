// The target's own batches stay in their segments, so that few files change. A copied piece goes into the segment that
// covers its offset. After the last own batch of a segment, it may roll a new one instead. In the end, segments that
// have lost all their batches are dropped, and an empty one is added if the log end offset needs it.
//
// The exception is a log that is `replaced`, because the target begins anew, drops a diverged end, or was compacted
// unlike its sources. No old segment stays then, and even the target's own batches count as copied pieces.
//
// A log with a `localStart` leaves the offsets below it to tiered storage (later_local_start.h). The segments that
// begin below it do not stay either, and the target's batches in them from `localStart` on count as copied pieces.

#include "core/remedy/repair/restore/restored_layout.h"

#include <algorithm>

namespace core {

namespace {

/// An index entry holds an offset in 32 bits, relative to the base offset of its segment.
constexpr std::int64_t kMostRelativeOffset = INT32_MAX;

bool beginsItsSourceSegment(const RestorePiece& piece)
{
    return piece.run.pos == 0;
}

/// Whether the replica has lost nothing from the offset `from` up to and including `last`.
bool hasNoHoleUpTo(const ReplicaState& replica, Offset from, Offset last)
{
    return intactUntil(replica, from) > last;
}

/// The base offset of a new first segment that begins with this copied piece.
Offset baseOfFirstSegment(const RestoreTarget& target, const RestorePiece& piece)
{
    if (!beginsItsSourceSegment(piece)) {
        return piece.run.offsets.from;
    }

    // The segment takes the name of the source's, even if compaction has removed the first records, because the first
    // base offset is the log start offset. For the same reason, if the source has an empty 0.log and its first batch is
    // in 500.log, the segment is named 0.
    const Offset sourceStart = target.dirOf(piece.replica).segments.front().base;
    const bool isFirstSegmentWithBatches = piece.run.segment == target.runsOf(piece.replica).front().segment;
    const bool earlierSegmentsAreEmpty =
        isFirstSegmentWithBatches && hasNoHoleUpTo(target.stateOf(piece.replica), sourceStart, piece.run.segment);
    const bool offsetsFit = target.surveyed.comparison.end - sourceStart <= kMostRelativeOffset;
    return earlierSegmentsAreEmpty && offsetsFit ? sourceStart : piece.run.segment;
}

/// Whether a copied piece rolls a new segment after the one at `base`, which has `pieces` so far. It does where its
/// source rolled, and where a broker would have to.
bool rollsSegment(const RestorePiece& piece, Offset base, const std::vector<RestorePiece>& pieces,
                  const Settings& settings)
{
    if (pieces.empty()) {
        return false;
    }
    const bool exceedsSize = sizeOfPieces(pieces) + piece.run.bytes > static_cast<std::uint64_t>(settings.segmentBytes);
    const bool exceedsOffsets = piece.run.offsets.to - base > kMostRelativeOffset;
    return beginsItsSourceSegment(piece) || exceedsSize || exceedsOffsets;
}

void distributePieces(RestoredLayout& layout, const RestoreTarget& target, const RestoredLog& log,
                      const Settings& settings)
{
    std::map<Offset, Offset> endOfOwnBatches; // by segment
    for (const RestorePiece& piece : log.pieces) {
        if (log.staysInItsSegment(piece)) {
            endOfOwnBatches[piece.run.segment] = piece.run.offsets.to;
        }
    }

    for (const RestorePiece& piece : log.pieces) {
        if (log.staysInItsSegment(piece)) {
            layout[piece.run.segment].push_back(piece);
            continue;
        }

        const Offset from = piece.run.offsets.from;
        const auto nextSegment = layout.upper_bound(from);
        if (nextSegment == layout.begin()) {
            layout[baseOfFirstSegment(target, piece)].push_back(piece);
            continue;
        }

        // A segment that began between own batches would overlap the one that has them. So nothing rolls there, even
        // beyond segment.bytes: such a piece only takes the place of batches that the segment once had. A rolled
        // segment is named after the piece's first offset, since only the first name of a log sets its log start
        // offset.
        const auto& [base, pieces] = *std::prev(nextSegment);
        const bool followsOwnBatches = from >= endOfOwnBatches[base];
        const bool rolls = followsOwnBatches && rollsSegment(piece, base, pieces, settings);
        layout[rolls ? from : base].push_back(piece);
    }
}

/// Drops the segments that had only corrupt bytes, and get no batch. A segment that was empty before is no damage, and
/// is left alone. The active one stays, because its name keeps the log end offset. If the first segment is dropped, the
/// log starts at the next one.
void dropEmptiedSegments(RestoredLayout& layout, const PartitionDir& before)
{
    std::erase_if(layout, [&](const auto& segment) {
        const auto& [base, pieces] = segment;
        const auto& [activeBase, activePieces] = *layout.rbegin();
        const Segment* const old = before.segment(base);
        const bool hadBytes = old != nullptr && old->log.size > 0;
        return pieces.empty() && hadBytes && base != activeBase;
    });
}

/// After the cleaner has removed the source's last batches, only its empty active segment keeps the log end offset. The
/// target then needs that segment too.
void addEmptyActiveSegment(RestoredLayout& layout, const RestoreTarget& target, const RestoredLog& log)
{
    // A fill is a range of offsets that the target lacks, with the source that has it. The fills are in offset order.
    if (target.needs().fills.empty() || log.pieces.empty()) {
        return;
    }
    const ReplicaFill& lastFill = target.needs().fills.back();
    const Offset wantedEnd = lastFill.offsets.to;
    const auto& [activeBase, activePieces] = *layout.rbegin();
    const bool endsTooEarly = log.pieces.back().run.offsets.to < wantedEnd && activeBase < wantedEnd;
    if (endsTooEarly && target.stateOf(lastFill.source).segments.back() == wantedEnd) {
        layout.try_emplace(wantedEnd);
    }
}

} // namespace

RestoredLayout layOutRestoredLog(const RestoreTarget& target, const RestoredLog& log, const PartitionDir& before,
                                 const Settings& settings)
{
    RestoredLayout layout;
    for (const Offset base : target.state().segments) {
        if (log.keepsSegment(base)) {
            layout.try_emplace(base);
        }
    }

    // The local log must begin exactly at `localStart`, even if its first batch comes later or it has none.
    if (log.localStart) {
        layout.try_emplace(*log.localStart);
    }

    distributePieces(layout, target, log, settings);
    dropEmptiedSegments(layout, before);
    addEmptyActiveSegment(layout, target, log);
    return layout;
}

} // namespace core
