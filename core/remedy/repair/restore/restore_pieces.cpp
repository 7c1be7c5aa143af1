// The comparison of the replicas has proposed fills: ranges of offsets that the target lacks, each with a source. It
// knows only offsets and leader epochs, so the fills become pieces in these steps:
//   1. A fill at the start of the log is extended downwards to whole batches.
//   2. The target keeps its segments, or gets a new log. For a compacted log, the sources may change
//   (compacted_sources.h).
//   3. Each source must be undisputed, and proven to be the same log (same_log_proof.h).
//   4. The batches of each fill are located in the source's files (piece_locator.h).
//
// A piece is a run of whole batches in one segment of one replica. The target gets a new log in three cases:
//   - It begins anew, with the proposed fills alone. They can come from several sources, so they are checked for a
//     change of source between different states of compaction, and for keys that the replicas dispute.
//   - It was compacted unlike its sources, or its segments overlap. The new fills are chosen to be in one state, so
//     only the keys are checked.
//   - It drops a diverged end. Its fills were already found to suit its own batches, so nothing more is checked.

#include "core/remedy/repair/restore/restore_pieces.h"

#include <algorithm>

#include "core/remedy/repair/repair_work.h"
#include "core/remedy/repair/restore/compacted_sources.h"
#include "core/remedy/repair/restore/later_local_start.h"
#include "core/remedy/repair/restore/same_log_proof.h"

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
        // chooseFills() locates the batches of some fills, and that refuses a fill that begins inside a batch.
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
        leaveBeginningToTieredStorage(log_, target_, locator_);
        return std::move(log_);
    }

private:
    /// Decides whether the target's log is replaced, and changes the fills to suit that.
    void chooseFills()
    {
        const ReplicaNeeds& needs = target_.needs();

        // A target that keeps nothing is the one case in which the proposed fills do not suit a new log. Suppose it has
        // diverged at offset 40, which is then keptUntil(), and the others have deleted all below 60. Their leader
        // epochs no longer show whether its offsets 0 to 39 are of their history, so those are dropped. The comparison
        // has proposed its fills as if they stayed.
        //
        // So the fills for holes below 40 go, and the first of the others must now begin the log. keepsNothing() is
        // only true if there is such a fill.
        if (target_.keepsNothing()) {
            std::erase_if(fills_, [this](const ReplicaFill& fill) { return fill.offsets.to <= target_.keptUntil(); });
            extendToSourcesStart(fills_.front());
        }

        // The target has no batch worth keeping, so the fills are the whole log. It has no directory, is outdated (it
        // ends before the other logs start), is of an earlier topic of this name, or keeps nothing as above.
        const bool beginsAnew = target_.state().absent || needs.outdated || needs.otherTopic || target_.keepsNothing();
        if (beginsAnew) {
            log_.replaced = true;
            compacted_.requireOneCompactionState(fills_);
            compacted_.requireUndisputedKeys(fills_);
            return;
        }

        // This call changes the sources in `fills_` to ones that were compacted like the target. If there are none, the
        // target's batches must not be mixed with copied ones, and the whole log is replaced.
        if (!compacted_.adaptFillsToOwnBatches(fills_)) {
            ReplacementLog replacement = compacted_.chooseReplacement();
            log_.replaced = true;
            log_.unproven = std::move(replacement.unproven);
            fills_ = std::move(replacement.fills);
            compacted_.requireUndisputedKeys(fills_);
            return;
        }

        // The target's end is of another history, so only its batches before the divergence go into the new log. They
        // become fills whose source is the target itself.
        if (needs.mustReplaceDivergedEnd) {
            log_.replaced = true;
            addOwnBatches(fills_, target_, target_.state().start);
        }
    }

    /// Lets a new log begin where its source does. The producer snapshot, which tells what transactions are open at the
    /// start of a log, can then be copied with the source's first segment. If the source is damaged before the fill,
    /// that part cannot be copied, and the fill only moves down to the start of its first batch.
    void extendToSourcesStart(ReplicaFill& fill) const
    {
        const ReplicaState& source = target_.stateOf(fill.source);
        const bool isIntactFromStart = intactUntil(source, source.start) > fill.offsets.from;
        fill.offsets.from = isIntactFromStart ? source.start : locator_.batchStartOf(fill.source, fill.offsets.from);
    }

    /// A log start offset need not be a place at which a log's files can begin. So a fill that begins at one is
    /// extended downwards, to the start of the source's batch or segment. A fill behind a segment that the target keeps
    /// does not begin the log. It stays as it is, since the target may have the offsets below it.
    void extendAtLogStart(ReplicaFill& fill) const
    {
        const ReplicaState& own = target_.state();
        const Offset from = fill.offsets.from;
        const bool precedesOwnSegments = own.segments.empty() || log_.replaced || from < own.segments.front();
        // Any replica counts: a fill can begin at the target's log start offset, at its source's, or at that of a third
        // replica, if the comparison took the start of the new log from that one.
        const bool isLogStart = std::ranges::count(target_.surveyed.partition.replicas, from, &ReplicaState::start) > 0;
        if (!precedesOwnSegments || !isLogStart) {
            return;
        }

        // If the target's leader epochs cover offsets before the fill, the log goes on below it, in tiered storage. A
        // transaction can have begun there, and only the producer snapshot at the start of the source's segment tells
        // which are open. So the fill is extended to that start, where the snapshot can be copied with it.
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

    /// A copy of one side of a dispute would later count as a second vote, and overrule the other side. The target's
    /// own batches are exempt: they stay on the same replica, and so still count once.
    void requireUndisputedRecords(const ReplicaFill& fill) const
    {
        const OffsetSet disputed =
            target_.surveyed.files[fill.source].disputed.from(fill.offsets.from).below(fill.offsets.to);
        if (fill.source != target_.index && !disputed.empty()) {
            refuse(sentence(TR("%1 and another replica have different records at offset %2, and there "
                               "is no third replica to break the tie. Run seglens compare on the two "
                               "replicas, then run the repair again without the incorrect one."),
                            {target_.nameOf(fill.source), disputed.first()}));
        }
    }

    void addPiecesOf(const ReplicaFill& fill)
    {
        requireUndisputedRecords(fill);
        compacted_.requireNoDeletedKeys(fill);
        if (!log_.proofs.contains(fill.source)) {
            // A new log can take batches from the target itself. Its "proof" is only a sentence that says so.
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
