// The comparison of the replicas has proposed fills: ranges of offsets that the target lacks, each with a source. It
// knows only offsets and leader epochs, so the fills become pieces in these steps:
//   1. A fill at the start of the log is extended downwards to whole batches.
//   2. The target keeps its segments, or gets a new log. For a compacted log, the sources may change
//   (compacted_sources.h).
//   3. Each source must be undisputed, and proven to be the same log (same_log_proof.h).
//   4. The batches of each fill are located in the source's files (piece_locator.h).

#include "core/repair/restore/restore_pieces.h"

#include <algorithm>

#include "core/repair/repair_work.h"
#include "core/repair/restore/compacted_sources.h"
#include "core/repair/restore/same_log_proof.h"

namespace core {

namespace {

class PieceChooser {
public:
    PieceChooser(const RestoreTarget& target, const RunContext& context)
        : target_(target)
        , locator_(target.surveyed, context)
        , compacted_(target, locator_, context)
        , fills_(target.needs().fills)
        , log_{.target = target.index}
    {
    }

    RestoredLog run() &&
    {
        for (ReplicaFill& fill : fills_) {
            extendAtLogStart(fill);
        }
        chooseFills();

        if (!log_.replaced) {
            for (const BatchRun& run : target_.runsOf(target_.index)) {
                log_.pieces.push_back({target_.index, run});
            }
        }
        for (ReplicaFill& fill : fills_) {
            extendAtLogStart(fill); // chooseFills() may have made new fills, or removed the segments before this one
            addPiecesOf(fill);
        }
        std::ranges::sort(log_.pieces, {}, [](const RestorePiece& piece) { return piece.run.offsets.from; });
        return std::move(log_);
    }

private:
    /// Decides whether the target's log is replaced, and changes the fills to suit that.
    void chooseFills()
    {
        const ReplicaNeeds& needs = target_.needs();
        if (target_.keepsNothing()) {
            std::erase_if(fills_, [this](const ReplicaFill& fill) { return fill.offsets.to <= target_.keptUntil(); });
            extendToSourcesStart(fills_.front());
        }

        // The target has no batch worth keeping, so the fills are the whole log.
        const bool beginsAnew = target_.state().absent || needs.outdated || needs.otherTopic || target_.keepsNothing();
        if (beginsAnew) {
            log_.replaced = true;
            compacted_.requireOneCompactionState(fills_);
            compacted_.requireUndisputedKeys(fills_);
            return;
        }

        // Its batches must not be mixed with those of the sources, because they were compacted differently.
        if (!compacted_.adaptFillsToOwnBatches(fills_)) {
            ReplacementLog replacement = compacted_.chooseReplacement();
            log_.replaced = true;
            log_.unproven = std::move(replacement.unproven);
            fills_ = std::move(replacement.fills);
            compacted_.requireUndisputedKeys(fills_);
            return;
        }

        // Its end is of another history, so only its batches before the divergence go into the new log.
        if (needs.mustReplaceDivergedEnd) {
            log_.replaced = true;
            addOwnBatches(fills_, target_, target_.state().start);
        }
    }

    /// Lets a new log begin where its source does, if that is intact, because the producer snapshot comes with the
    /// source's first segment.
    void extendToSourcesStart(ReplicaFill& fill) const
    {
        const ReplicaState& source = target_.stateOf(fill.source);
        const bool isIntactFromStart = intactUntil(source, source.start) > fill.offsets.from;
        fill.offsets.from = isIntactFromStart ? source.start : locator_.batchStartOf(fill.source, fill.offsets.from);
    }

    /// Extends a fill that begins at a replica's log start offset, unless the target keeps a segment before it.
    void extendAtLogStart(ReplicaFill& fill) const
    {
        const ReplicaState& own = target_.state();
        const Offset from = fill.offsets.from;
        const bool precedesOwnSegments = own.segments.empty() || log_.replaced || from < own.segments.front();
        const bool isLogStart = std::ranges::count(target_.surveyed.partition.replicas, from, &ReplicaState::start) > 0;
        if (!precedesOwnSegments || !isLogStart) {
            return;
        }

        // After records in tiered storage, which the target's leader epochs still cover, only the producer snapshot at
        // the start of the source's segment tells which transactions are open.
        const ReplicaState& source = target_.stateOf(fill.source);
        const Segment* const segment = target_.dirOf(fill.source).segmentOf(from);
        const bool needsSnapshot = source.transactional && own.epochAt(from + -1).has_value();
        if (needsSnapshot && segment != nullptr && intactUntil(source, segment->base) > from) {
            fill.offsets.from = segment->base;
            return;
        }

        // DeleteRecords can put the log start offset inside a batch.
        fill.offsets.from = locator_.batchStartOf(fill.source, from);
    }

    /// A copy of one side of a dispute would later count as a second vote, and overrule the other side.
    void requireUndisputedRecords(const ReplicaFill& fill) const
    {
        const OffsetSet disputed =
            target_.surveyed.files[fill.source].disputed.from(fill.offsets.from).below(fill.offsets.to);
        if (fill.source != target_.index && !disputed.empty()) {
            refuse(sentence(
                CORE_TEXT("core", "%1 and another replica have different records at offset %2, and there is no third "
                                  "replica to decide. Run seglens compare on them, then repair without the wrong one."),
                {target_.nameOf(fill.source), arg::offset(disputed.first().value)}));
        }
    }

    void addPiecesOf(const ReplicaFill& fill)
    {
        requireUndisputedRecords(fill);
        if (!log_.proofs.contains(fill.source)) {
            log_.proofs[fill.source] = proveSameLog(target_, fill.source, locator_);
        }

        // Replicas roll their segments at different offsets, and each piece must go into one segment of the target.
        std::span<const Offset> keptSegments;
        if (!log_.replaced) {
            keptSegments = target_.state().segments;
        }
        std::ranges::copy(locator_.piecesOf(fill, keptSegments), std::back_inserter(log_.pieces));
    }

    const RestoreTarget target_;
    const PieceLocator locator_;
    const CompactedSources compacted_;
    std::vector<ReplicaFill> fills_;
    RestoredLog log_;
};

} // namespace

RestoredLog restoredLogOf(const SurveyedPartition& surveyed, std::size_t replica, const RunContext& context)
{
    return PieceChooser({surveyed, replica}, context).run();
}

} // namespace core
