// The danger: broker 1 still has the value of key K at offset 10, and has lost offsets 50 to 99, where K's tombstone
// was. Broker 2 has compacted further, and has removed both the value and the tombstone. If broker 1 got offsets 50 to
// 99 from broker 2, K would be back for good.
//
// So a compacted log is restored in the first of these ways that is possible:
//   1. Fill each hole from a replica in the same state of compaction. Its batches have exactly the size of the corrupt
//      bytes, or its offset indexes are those that remain of the lost segments.
//   2. Replace the log by a copy of one replica that has no hole. This brings no key back, but loses keys if that
//      replica lacks some. Unless that is ruled out, the copy is "unproven", and the user must add --accept-loss.
//   3. Splice a log: the beginning of one replica, and after it only ranges from which the cleaner has removed nothing.
//      Every value and every transaction then still meets its tombstone or marker.
// A log that the cleaner has never touched passes the first way with its fills as they are.
//
// The comparison of the replicas has already proposed fills (`needs().fills`), by offsets and leader epochs alone. It
// has also found the replicas that missed a tombstone, and so still hold a key that the others have deleted. Compacted
// batches are never taken from such a replica, because they would pass the key on.

#include "core/remedy/repair/restore/compacted_sources.h"

#include <algorithm>

#include "core/diagnosis/replica_states/epoch_history.h"
#include "core/diagnosis/replica_states/partition_outcome.h"
#include "core/diagnosis/replicas/replica_contents.h"
#include "core/format/file_name.h"
#include "core/remedy/repair/repair_work.h"

namespace core {

namespace {

[[noreturn]] void refuseDifferentCompaction()
{
    refuse(sentence(TR("The other replicas were compacted differently, and none of them is complete. Copying their "
                       "batches could bring back deleted keys.")));
}

} // namespace

void addOwnBatches(std::vector<ReplicaFill>& fills, const RestoreTarget& target, Offset from)
{
    const OffsetSet intact = intactOffsetsOf(target.state(), target.needs()).from(from);
    for (const OffsetSpan& span : intact.spans()) {
        fills.push_back({.offsets = span, .source = target.index});
    }
}

CompactedSources::CompactedSources(const RestoreTarget& target, const PieceLocator& locator, const RunContext& context)
    : target_(target)
    , locator_(locator)
    , context_(context)
    , cleanedBelow_(target.surveyed.partition.cleanedBelowOnAny())
{
}

/// Whether `source` is another replica of the current topic that has these offsets intact, in the history that the
/// target is to have.
bool CompactedSources::hasIntact(std::size_t source, OffsetSpan offsets) const
{
    const ReplicaComparison& comparison = target_.surveyed.comparison;
    if (source == target_.index || comparison.needs[source].otherTopic) {
        return false;
    }
    const ReplicaState& other = target_.stateOf(source);
    // A target that has diverged gets the history of the partition only if the restore drops its diverged end
    // (`mustReplaceDivergedEnd`). Otherwise the copied batches must fit between its own, so its own leader epochs
    // count. But an epoch at its end has no batches to fit, as when it led without writing before its backup was made.
    const bool differsOnlyAfterEnd =
        !target_.needs().divergedAt && firstEpochConflict(other, target_.state()) >= target_.state().end;
    const bool followsPartition = target_.needs().mustReplaceDivergedEnd || differsOnlyAfterEnd;
    const ReplicaState& history = followsPartition ? target_.stateOf(comparison.reference) : target_.state();
    return intactUntil(other, offsets.from) >= offsets.to &&
           firstEpochConflict(other, history).value_or(offsets.to) >= offsets.to;
}

/// Whether the cleaner has removed no record of this replica from `offset` on.
bool CompactedSources::hasEveryOffsetFrom(std::size_t replica, Offset offset) const
{
    return target_.surveyed.files[replica].gaplessFrom <= offset;
}

// Filling the holes

/// Whether the offset indexes that remain of the target's lost segments are those of the source's segments.
bool CompactedSources::hasSameIndexes(std::size_t source, OffsetSpan offsets) const
{
    const auto hasSameIndex = [&](const RestorePiece& piece) {
        const std::string name = segmentFileName(piece.run.segment, ".index");
        const Result<FileContent> own = openFile(target_.dirOf(target_.index), name);
        const Result<FileContent> theirs = openFile(target_.dirOf(source), name);
        // Only a segment that begins in the hole was lost as a whole. The index of an earlier one is also about batches
        // outside the hole, and is not taken as a proof.
        const bool segmentBeginsInHole = piece.run.segment >= offsets.from;
        if (!segmentBeginsInHole || !own || !theirs) {
            return false;
        }
        const bool hasEntries = own.value().usedBytes() > 0; // two empty indexes prove nothing
        return hasEntries && std::ranges::equal(own.value().bytes(), theirs.value().bytes());
    };
    const std::vector<RestorePiece> pieces = locator_.piecesOf({offsets, source});
    return !pieces.empty() && std::ranges::all_of(pieces, hasSameIndex);
}

/// Whether the source's batches are what was in the hole, which shows that both were in the same state of compaction.
bool CompactedSources::fitsExactly(std::size_t source, const SurveyedHole& hole) const
{
    if (!hasIntact(source, hole.offsets) || target_.stateOf(source).holdsKeysOthersDeleted()) {
        return false;
    }
    const auto isBatchBoundary = [&](Offset offset) { return locator_.batchStartOf(source, offset) == offset; };
    if (!isBatchBoundary(hole.offsets.from) || !isBatchBoundary(hole.offsets.to)) {
        return false;
    }

    if (!hole.isCorrupt()) { // the bytes are gone, so their size is unknown
        return hasSameIndexes(source, hole.offsets);
    }
    return sizeOfPieces(locator_.piecesOf({hole.offsets, source})) == hole.bytes.size;
}

std::optional<std::size_t> CompactedSources::firstSourceThatFits(const SurveyedHole& hole) const
{
    for (std::size_t source = 0; source < target_.replicaCount(); ++source) {
        if (fitsExactly(source, hole)) {
            return source;
        }
    }
    return std::nullopt;
}

/// Whether the target's own values would be followed by batches from which the cleaner may have removed their
/// tombstones. That happens to a target that ends at offset 50, if its source has meanwhile compacted up to 100.
bool CompactedSources::appendsCleanedBatches() const
{
    // The target's own records count up to its log end offset, or up to the offset at which it has diverged.
    const Offset ownEnd = target_.keptUntil();
    const auto isCleanedAndAppended = [&](const ReplicaFill& fill) {
        const Offset from = fill.offsets.from;
        return from >= ownEnd && from < cleanedBelow_ && !hasEveryOffsetFrom(fill.source, from);
    };
    // The comparison's fills serve as well as the caller's here. Those differ only in that one may start a little
    // earlier, at the batch or segment that has the log start offset.
    // A target that keeps no records has no value that could miss its tombstone.
    const bool keepsRecords = ownEnd > target_.state().start;
    return keepsRecords && std::ranges::any_of(target_.needs().fills, isCleanedAndAppended);
}

bool CompactedSources::adaptFillsToOwnBatches(std::vector<ReplicaFill>& fills) const
{
    // No fill can remove a deleted key that the target still holds, bring back a value that its cleaner has removed for
    // a diverged record, or separate overlapping segments. Such a log must be replaced as a whole.
    const ReplicaNeeds& needs = target_.needs();
    const bool lacksKeysBeforeDivergence = needs.mustReplaceDivergedEnd && needs.wasCompactedPastDivergence;
    const bool isBeyondFilling =
        target_.state().holdsKeysOthersDeleted() || lacksKeysBeforeDivergence || needs.mustReplaceOverlappingLog;
    if (isBeyondFilling || appendsCleanedBatches()) {
        return false;
    }

    for (const SurveyedHole& hole : target_.state().holes) {
        const auto isInHole = [&](const ReplicaFill& fill) {
            return fill.offsets.from >= hole.offsets.from && fill.offsets.to <= hole.offsets.to;
        };
        // A source that is intact at these offsets and has no batch there was compacted, whatever the checkpoints say.
        const auto isCompactedAway = [&](const ReplicaFill& fill) {
            return isInHole(fill) && locator_.piecesOf(fill).empty();
        };
        const bool isInCompactedPart = hole.offsets.from < cleanedBelow_ || std::ranges::any_of(fills, isCompactedAway);
        if (!isInCompactedPart) {
            continue;
        }
        if (std::ranges::none_of(fills, isInHole)) { // nothing is copied into this hole, so nothing is mixed
            continue;
        }

        // The comparison chose its sources by offsets alone. One that fits the whole hole takes their place.
        const std::optional<std::size_t> source = firstSourceThatFits(hole);
        if (!source) {
            return false;
        }
        std::erase_if(fills, isInHole);
        fills.push_back({.offsets = hole.offsets, .source = *source});
    }
    return true;
}

// Copying one replica

/// Whether the source is undamaged, and reaches as far as the cleaner may have come on any replica. What follows it is
/// then safe to take from anywhere.
bool CompactedSources::canReplaceTarget(std::size_t source) const
{
    const ReplicaState& other = target_.stateOf(source);

    // A whole replica that starts later than the target has deleted its first records by retention or DeleteRecords, so
    // the target may lose them too. But if the sources are copies from --replica, which may be just a few segments, a
    // later start proves no deletion.
    const bool startsInTime = other.start <= target_.state().start || !target_.surveyed.partition.copiesMayBePartial;
    const bool isUndamaged = other.holes.empty() && !other.overlap && !other.holdsKeysOthersDeleted();

    // Asking for the offsets up to `cleanedEnd` rules out a source that ends before it: if the cleaner has reached 100
    // somewhere and the source ends at 80, compacted batches of another replica might have to follow its own. A cleaner
    // point can lie beyond all intact batches, and no source can reach further than those.
    const Offset cleanedEnd = std::min(cleanedBelow_, target_.surveyed.comparison.end);
    // After the source's end the target's own batches follow, and those must not be of overlapping segments.
    const Offset overlapEnd = target_.state().overlap.value_or(SegmentOverlap()).offsets.to;
    return startsInTime && isUndamaged &&
           hasIntact(source, {other.start, std::max({other.end, cleanedEnd, overlapEnd})});
}

/// All of the source's log, and after its end what the target has or was to get.
std::vector<ReplicaFill> CompactedSources::fillsForCopyOf(std::size_t source) const
{
    const ReplicaState& other = target_.stateOf(source);
    std::vector<ReplicaFill> fills;
    fills.push_back({.offsets = {other.start, other.end}, .source = source});
    addOwnBatches(fills, target_, other.end);
    for (ReplicaFill fill : target_.needs().fills) {
        fill.offsets.from = std::max(fill.offsets.from, other.end);
        if (!fill.offsets.empty()) {
            fills.push_back(fill);
        }
    }
    return fills;
}

ReplacementLog CompactedSources::chooseReplacement() const
{
    RecordComparisons records(target_.surveyed, context_);

    // Way 2. The first source that provably has every key of the target is taken.
    std::optional<std::size_t> firstUnproven;
    std::optional<ExtraKeys> keysAtRisk;
    for (std::size_t source = 0; source < target_.replicaCount(); ++source) {
        if (!canReplaceTarget(source)) {
            continue;
        }
        std::optional<ExtraKeys> atRisk = records.keysAtRiskOfReplacement({.lacking = source, .holder = target_.index});
        if (!atRisk) {
            return {.fills = fillsForCopyOf(source)};
        }
        if (!firstUnproven) {
            firstUnproven = source;
            keysAtRisk = std::move(atRisk);
        }
    }

    // The caller refuses an unproven copy without --accept-loss, and otherwise announces the keys as lost. So nothing
    // is lost silently. Splices are only the fallback for a partition in which no replica can be copied as a whole.
    if (firstUnproven) {
        return {.fills = fillsForCopyOf(*firstUnproven), .unproven = keysAtRisk};
    }

    // A splice would keep some of the overlapping batches, and drop the others unseen.
    if (target_.needs().mustReplaceOverlappingLog) {
        refuseDifferentCompaction();
    }

    // Way 3. First, only the target may give compacted batches. Such a splice loses none of its keys, because each fill
    // is either the target's own or has a record at every offset.
    if (std::optional<std::vector<ReplicaFill>> fills = spliceBeginningWith(target_.index)) {
        return {.fills = std::move(*fills)};
    }

    // The beginning of another replica will do only if it has the target's keys up to the first change of source. Later
    // keys are not at risk, because the later fills have a record at every offset.
    for (std::size_t firstSource = 0; firstSource < target_.replicaCount(); ++firstSource) {
        if (firstSource == target_.index) {
            continue;
        }
        std::optional<std::vector<ReplicaFill>> fills = spliceBeginningWith(firstSource);
        if (!fills) {
            continue;
        }
        const RecordComparisons::Lack lack = records.lackOf({.lacking = firstSource, .holder = target_.index});
        // A splice is empty if all its offsets are lost on every replica.
        const Offset endOfBeginning = fills->empty() ? Offset{} : fills->front().offsets.to;
        const bool lacksKeysInBeginning = lack.keys && lack.keys->firstOffset < endOfBeginning;
        if (lack.isComplete && !lacksKeysInBeginning) {
            return {.fills = std::move(*fills)};
        }
    }
    refuseDifferentCompaction();
}

// Splicing several replicas

/// The fill that reaches furthest into `wanted` from its start, or an empty one. Only `firstSource` may give compacted
/// batches. It is set only for the first fill of a splice.
ReplicaFill CompactedSources::longestSafeFill(OffsetSpan wanted, std::optional<std::size_t> firstSource) const
{
    ReplicaFill longest{.offsets = {wanted.from, wanted.from}};
    for (std::size_t replica = 0; replica < target_.replicaCount(); ++replica) {
        const ReplicaState& state = target_.stateOf(replica);
        const bool isTarget = replica == target_.index;
        OffsetSpan offered{wanted.from, std::min(intactUntil(state, wanted.from), wanted.to)};
        if (isTarget && target_.needs().mustReplaceDivergedEnd) {
            offered.to = std::min(offered.to, *target_.needs().divergedAt);
        }

        const bool mayGiveCompactedBatches = replica == firstSource && !state.holdsKeysOthersDeleted();
        const bool isSafe = mayGiveCompactedBatches || hasEveryOffsetFrom(replica, wanted.from);
        const bool isUsable = isSafe && (isTarget || hasIntact(replica, offered));
        if (isUsable && offered.to > longest.offsets.to) {
            longest = {.offsets = offered, .source = replica};
        }
    }
    return longest;
}

/// The fills of a whole log in which only the first may be compacted, and only if it is from `firstSource`. Nothing if
/// some offset is intact only on replicas that were compacted there. For example:
///   broker 1: compacted below 80, with a hole from 60 to 69
///   broker 2: compacted below 40, with a hole from 10 to 19
/// Offsets 0 to 59 come from broker 1, and the rest from broker 2, which still has every tombstone from 60 on.
std::optional<std::vector<ReplicaFill>> CompactedSources::spliceBeginningWith(std::size_t firstSource) const
{
    // A target that keeps its diverged tail cannot be continued with the records of the other history.
    const ReplicaNeeds& needs = target_.needs();
    const bool keepsDivergedTail = needs.divergedAt && !needs.mustReplaceDivergedEnd;
    const Offset end = keepsDivergedTail ? target_.state().end : target_.surveyed.comparison.end;
    const OffsetSet lost(needs.lost);

    std::vector<ReplicaFill> fills;
    Offset next = target_.state().start;
    while (next < end) {
        const ReplicaFill fill =
            longestSafeFill({next, end}, fills.empty() ? std::optional(firstSource) : std::nullopt);
        if (!fill.offsets.empty()) {
            fills.push_back(fill);
            next = fill.offsets.to;
            continue;
        }

        // Only offsets that are lost on all replicas may be left out.
        const OffsetSet lostAhead = lost.from(next);
        if (lostAhead.empty() || lostAhead.first() != next) {
            return std::nullopt;
        }
        next = lostAhead.spans().front().to;
    }
    return fills;
}

// Checking the fills of a new log

void CompactedSources::requireOneCompactionState(const std::vector<ReplicaFill>& fills) const
{
    // The fills are in the order of their offsets, as the comparison proposed them. A change of source is harmless from
    // `cleanedBelow_` on, or if the new source has a record at every later offset. The tombstones for the values of the
    // earlier fills are then all still there.
    for (std::size_t i = 1; i < fills.size() && fills[i].offsets.from < cleanedBelow_; ++i) {
        const ReplicaFill& previous = fills[i - 1];
        const ReplicaFill& fill = fills[i];
        if (fill.source == previous.source || hasEveryOffsetFrom(fill.source, fill.offsets.from)) {
            continue;
        }

        // The two sources are in the same state if this one fits the hole at which the previous one stopped. In
        // practice that takes a hole with corrupt bytes, whose size can be compared. If that source lacks a whole
        // segment, nothing here proves the state, and the restore is refused.
        const auto isFilledExactly = [&](const SurveyedHole& hole) {
            return hole.offsets.from == fill.offsets.from && fitsExactly(fill.source, hole);
        };
        if (std::ranges::none_of(target_.stateOf(previous.source).holes, isFilledExactly)) {
            refuseDifferentCompaction();
        }
    }
}

void CompactedSources::requireNoDeletedKeys(const ReplicaFill& fill) const
{
    const bool hasMissedTombstones =
        fill.source != target_.index && target_.stateOf(fill.source).holdsKeysOthersDeleted();
    const Offset from = fill.offsets.from;
    if (hasMissedTombstones && from < cleanedBelow_ && !hasEveryOffsetFrom(fill.source, from)) {
        refuseDifferentCompaction();
    }
}

void CompactedSources::requireUndisputedKeys(const std::vector<ReplicaFill>& fills) const
{
    for (std::size_t replica = 0; replica < target_.replicaCount(); ++replica) {
        // Keys that only the target has are judged by chooseReplacement().
        const std::optional<ExtraKeys>& keys = target_.stateOf(replica).extraKeys;
        // `keys` are keys that this replica has and the replica `keys->replicaWithout` lacks. That one may have
        // compacted them away after a tombstone, or lost them. If a second replica lacks them too, they count as
        // deleted (`provenDeleted`), which settles the dispute.
        const bool isDisputed = replica != target_.index && keys && !keys->provenDeleted;
        if (!isDisputed) {
            continue;
        }

        const auto takesSides = [&](const ReplicaFill& fill) {
            return fill.source != target_.index && (fill.source == replica || fill.source == keys->replicaWithout);
        };
        if (std::ranges::any_of(fills, takesSides)) {
            refuse(sentence(TR("Starting at offset %3, %1 has keys that %2 lacks, and nothing shows whether those "
                               "keys were deleted or lost."),
                            {target_.nameOf(replica), target_.nameOf(keys->replicaWithout), keys->firstOffset}));
        }
    }
}

} // namespace core
