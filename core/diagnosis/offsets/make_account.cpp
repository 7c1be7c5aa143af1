// The account is built in one pass from offset 0 upwards:
//   1. The offsets before the first segment are deleted, in tiered storage or missing (log_beginning.h).
//   2. Each part of a segment in the tally becomes a readable, corrupt or present range. A part is a stretch of one
//      file that is all intact, all corrupt or all unread.
//   3. The gaps inside and between those parts are explained as they come (gap_explainer.h).
//   4. If a checkpoint, an index or a producer snapshot names offsets after the last batch, the log has lost its end.
//
// `account_.append()` takes only the part of a range from end() on, and ignores a range that is then empty. So an
// offset keeps the first state that it gets, overlapping segments are not counted twice, and the code below can append
// a range without asking whether anything is left of it. appendGap() does the same, and also notes the times of the
// batches around the range, from which the user learns when the lacking records were written.

#include "core/diagnosis/offsets/make_account.h"

#include <algorithm>
#include <cmath>
#include <utility>

#include "core/base/kafka_names.h"
#include "core/diagnosis/offsets/account_builder.h"
#include "core/diagnosis/offsets/compacted_gaps.h"
#include "core/diagnosis/offsets/copied_gaps.h"
#include "core/diagnosis/offsets/gap_explainer.h"
#include "core/diagnosis/offsets/journaled_gaps.h"
#include "core/diagnosis/offsets/log_beginning.h"
#include "core/diagnosis/offsets/offset_jumps.h"
#include "core/diagnosis/offsets/partial_copy.h"
#include "core/diagnosis/offsets/replica_facts.h"
#include "core/diagnosis/offsets/restored_losses.h"
#include "core/diagnosis/offsets/tally_segments.h"
#include "core/diagnosis/offsets/unread_offsets.h"
#include "core/diagnosis/offsets/unreadable_offsets.h"
#include "core/diagnosis/offsets/witnesses.h"
#include "core/format/producer_snapshot.h"
#include "core/storage/damage/emptied_log.h"
#include "core/storage/damage/misnamed.h"
#include "core/storage/segment/possibly_deleted.h"

namespace core {

namespace {

bool isValidSnapshot(const PartitionDir& partition, const Witness& witness)
{
    const Result<FileContent> content = openFile(partition, witness.fileName());
    const Result<ProducerSnapshot> snapshot = content ? readProducerSnapshot(content.value().bytes()) : Error{};
    return snapshot && snapshot.value().crcValid();
}

/// Offsets that no segment has, between two segments that are there.
struct GapBetweenSegments {
    OffsetSpan offsets = {};
    std::size_t before = 0; // in PartitionDir::segments: the one in which a broker would look for the first offset
    std::size_t after = 0;  // the one in which the log goes on
    bool isFollowedByBatches = false; // otherwise only an empty active segment follows
    TimestampMs nextBatchTime = kNoBatchTime;
};

/// Deals out what compaction has removed from an intact part among the readable ranges into which losses split it.
class CompactionHoles {
public:
    explicit CompactionHoles(const SegmentPart& part)
        : removedFromBatches_(part.removedFromBatches)
        , offsetsInBatches_((Offset{part.offsets.size()} + -part.gapOffsets).value)
    {
    }

    void addGap(OffsetSpan gap) { inGaps_ += gap.size(); }
    /// The offsets of the gaps that were added since the last range was taken.
    std::int64_t inGaps() const { return inGaps_; }
    /// The records that were removed from inside batches, and that no range has taken.
    std::int64_t removedFromBatches() const { return removedFromBatches_; }

    /// Returns the holes of the next readable range, which has all the gaps of inGaps(). The tally does not say from
    /// which batches records were removed, so the range gets a share by its length. The sum over the part is exact.
    std::int64_t takeFor(OffsetSpan range)
    {
        const std::int64_t gaps = std::clamp<std::int64_t>(std::exchange(inGaps_, 0), 0, range.size());
        const std::int64_t inBatches = range.size() - gaps;
        std::int64_t removed = std::min(removedFromBatches_, inBatches);
        if (inBatches < offsetsInBatches_) {
            const double share = static_cast<double>(inBatches) / static_cast<double>(offsetsInBatches_);
            const double ofRange = std::ceil(share * static_cast<double>(removedFromBatches_));
            removed = std::min(removed, static_cast<std::int64_t>(ofRange));
            offsetsInBatches_ -= inBatches;
        }
        removedFromBatches_ -= removed;
        return gaps + removed;
    }

private:
    std::int64_t removedFromBatches_;
    std::int64_t offsetsInBatches_; // of the batches that no range has taken
    std::int64_t inGaps_ = 0;
};

class Accountant {
public:
    Accountant(const PartitionDir& partition, const OffsetTally& tally, const GapCauses& causes,
               const RunContext& context)
        : partition_(partition)
        , tally_(tally)
        , causes_(causes)
        , context_(context)
        , explainer_(partition, tally, causes, context)
        , account_(causes.inTieredStorage())
    {
        for (const SegmentPart& part : tally.parts()) {
            partsByOffset_.push_back(&part);
            allSegmentsRead_ = allSegmentsRead_ && part.kind != SegmentPart::Kind::Unread;
        }
        // The tally has the parts in the order of the files' names. Only a segment with a wrong name moves here.
        std::ranges::stable_sort(partsByOffset_, {}, [](const SegmentPart* each) { return each->offsets.from; });
    }

    Account run() &&
    {
        const Beginning beginning = findBeginning();
        addBeginning(beginning);

        for (const SegmentPart* const part : partsByOffset_) {
            if (part->offsets.size() > 0 && part->offsets.to > end()) {
                addGapUpTo(part->offsets.from, part);
                addPart(*part);
            }
        }

        // An active segment without batches still shows by its name how far the log had reached.
        if (!partition_.segments.empty()) {
            const Segment& active = partition_.segments.back();
            if (!hasWrongName(active) && isPlausibleEnd(active.base)) {
                addGapUpTo(active.base, /*next=*/nullptr);
            }
        }
        addLostEnd();

        Account account = std::move(account_).take();
        account.byRetention = wasDeletedByRetention(beginning);
        return account;
    }

private:
    using Location = AccountRange::Location;

    /// The first offset that has no state yet.
    Offset end() const { return account_.end(); }

    /// Whether a witness that names this offset shows more than the account has so far, and is not itself corrupt.
    bool isPlausibleEnd(Offset offset) const { return offset > end() && offset - end() < kMostMissingOffsets; }

    std::size_t indexOf(const Segment& segment) const
    {
        return static_cast<std::size_t>(std::distance(partition_.segments.data(), &segment));
    }

    /// The part that follows in the files, or null.
    const SegmentPart* partAfter(const SegmentPart& part) const
    {
        return &part == &tally_.parts().back() ? nullptr : std::next(&part);
    }

    /// Whether the batches contradict the name of the segment. Such a name says nothing about offsets.
    bool hasWrongName(const Segment& segment) const
    {
        const std::vector<SegmentPart>& parts = tally_.parts();
        const auto first = std::ranges::find(parts, segment.base, &SegmentPart::segment);
        if (first == parts.end() || first->kind != SegmentPart::Kind::Intact) {
            return false;
        }
        // A name above the first batch is always wrong. A name below it is normal after compaction, unless the batches
        // continue a segment with a higher name: 100.log cannot begin at 700, where 500.log ends.
        const auto continuesLaterSegment = [&] {
            return std::any_of(first, parts.end(), [&](const SegmentPart& later) {
                return later.segment > segment.base && later.offsets.to == first->offsets.from;
            });
        };
        return isMisnamed(segment, {.firstOffset = first->offsets.from}, continuesLaterSegment);
    }

    // Step 1: the offsets before the first segment.

    /// The beginning by the names of the segments. A file that sorts first only because of a wrong name is left out.
    Beginning beginningByNames() const
    {
        const bool laterFileHasLowerOffsets =
            !partsByOffset_.empty() && partsByOffset_.front() != &tally_.parts().front();
        if (!laterFileHasLowerOffsets || !hasWrongName(partition_.segments.front())) {
            return beginningOf(partition_, causes_);
        }
        PartitionDir withoutFirst = partition_;
        withoutFirst.segments.erase(withoutFirst.segments.begin());
        return beginningOf(withoutFirst, causes_);
    }

    Beginning findBeginning() const
    {
        Beginning beginning = beginningByNames();

        // If all segments are gone, the leader epochs still show how much retention had deleted before, since it moves
        // their first entry to the log start offset. They are believed only if the log is known to have reached that
        // offset. checkpointedEnd() is how far its checkpoints, snapshots and the names of its indexes show that.
        if (partition_.segments.empty()) {
            const std::vector<EpochEntry> epochs = checkpointedEpochs(partition_);
            if (!epochs.empty() && epochs.front().startOffset <= checkpointedEnd(partition_)) {
                beginning.logStart = std::max(beginning.logStart, epochs.front().startOffset);
            }
        }

        // The lowest batches can be in a segment whose name is too high, as when 0.log was renamed to 50.log. The names
        // then suggest that offsets 0 to 49 are gone, although they are there. So all that was concluded from the name
        // is dropped, including the missing ranges, and the log starts at its first batch. Only a log start offset that
        // equals the checkpoint's is kept, since it does not depend on the name.
        if (!partsByOffset_.empty() && partsByOffset_.front()->offsets.from < partition_.segments.front().base) {
            const bool isCheckpointed = beginning.logStart == partition_.logStartCheckpoint;
            return {.logStart = isCheckpointed ? beginning.logStart : partsByOffset_.front()->offsets.from};
        }
        return beginning;
    }

    void addBeginning(const Beginning& beginning)
    {
        account_.append({.offsets = {Offset{0}, beginning.logStart},
                         .state = OffsetState::Deleted,
                         .location = Location::Beginning});

        const TimestampMs firstBatchTime = partsByOffset_.empty() ? kNoBatchTime : partsByOffset_.front()->firstTime;
        for (const AccountRange& range : beginning.ranges) {
            const bool isGivenUp = range.state == OffsetState::Missing && causes_.givenUp.covers(range.offsets);
            account_.appendGap(isGivenUp ? givenUpRange(range.offsets, Location::Beginning) : range, firstBatchTime);
        }
    }

    bool wasDeletedByRetention(const Beginning& beginning) const
    {
        const bool expires = causes_.policy.deletes && !causes_.keepsForever && partition_.dir != kClusterMetadataDir;

        // Without the root files of the log dir (`known`) and the leader epochs, these may just be a few copied
        // segments.
        const bool isWholeLog = partition_.root->known || !checkpointedEpochs(partition_).empty();
        // `claimedStart` is where the leader epochs begin. Retention would have moved them to the log start offset.
        const bool epochsAgree = beginning.claimedStart.value_or(beginning.logStart) == beginning.logStart;

        // Retention deletes whole segments. DeleteRecords can end anywhere, and leaves an empty segment if it deletes
        // all records.
        const Segment* const first = partition_.segment(beginning.logStart);
        const bool startsWithWholeSegment = first != nullptr && first->log.size > 0;

        return expires && isWholeLog && epochsAgree && startsWithWholeSegment;
    }

    // Step 2: the parts of the segments.

    void addPart(const SegmentPart& part)
    {
        switch (part.kind) {
        case SegmentPart::Kind::Unread:
            account_.append({.offsets = part.offsets, .state = OffsetState::Present});
            break;
        case SegmentPart::Kind::Corrupt:
            addCorruptPart(part);
            break;
        case SegmentPart::Kind::Intact:
            addIntactPart(part);
            break;
        }
    }

    void addCorruptPart(const SegmentPart& part)
    {
        // Corrupt bytes at the end of a file stand for the offsets up to the next segment. Say 0.log is corrupt from
        // offset 80 on, the next segment is 200.log, and 100.index has no .log file. Then only 80 to 99 are corrupt.
        // The rest is a missing segment, which addGapUpTo() explains before the next part. Corrupt bytes in the middle
        // of a file do not reach the next segment, and no other segment can have begun among their offsets.
        //
        // A snapshot proves no missing segment, because a clean shutdown also leaves one where no segment starts. Only
        // the first orphan is looked at. If that is a snapshot, all the offsets count as corrupt, which is damage too.
        const std::vector<Witness>& orphans = explainer_.orphans();
        const auto orphan = std::ranges::upper_bound(orphans, end(), {}, &Witness::offset);
        const bool hasOrphanIndex =
            orphan != orphans.end() && orphan->kind != Witness::Kind::Snapshot && orphan->offset < part.offsets.to;
        const bool reachesNextSegment = partition_.segment(part.offsets.to) != nullptr;
        const OffsetState state = stateOfInvalidBytes(part.offsets, tally_);
        if (hasOrphanIndex && reachesNextSegment) {
            account_.appendGap({.offsets = {end(), orphan->offset}, .state = state}, kNoBatchTime);
            return;
        }

        const SegmentPart* const next = partAfter(part);
        account_.appendGap({.offsets = {end(), part.offsets.to}, .state = state},
                           next != nullptr ? next->firstTime : kNoBatchTime);
    }

    /// Appends the part as readable ranges, split at each listed gap that compaction does not explain.
    ///
    /// The tally lists only the first gaps of a part, but `gapOffsets` counts the offsets of all. `countedOffsets` are
    /// those that get no range of their own: the compacted gaps, and the gaps that are not listed. They become the
    /// `holes` of the readable range around them. `countedState` is the state of those in the part's last range.
    void addIntactPart(const SegmentPart& part)
    {
        std::int64_t countedOffsets = part.gapOffsets;
        OffsetState countedState = OffsetState::Compacted;
        bool compactionIsInferred = false;
        bool hasGivenUpGap = false;
        CompactionHoles compacted(part);

        for (const InnerGap& gap : part.gaps) {
            if (gap.offsets.to <= end()) { // it is deleted, or an overlapping segment has it
                countedOffsets -= gap.offsets.size();
                continue;
            }
            // A file with too many corrupt places has the later ones tallied as gaps, so all its gaps count as corrupt.
            AccountRange range = part.gapsHoldBytes ? AccountRange{.offsets = gap.offsets,
                                                                   .state = stateOfInvalidBytes(gap.offsets, tally_)}
                                                    : explainer_.explain(gap.offsets, Location::InSegment);
            range = withJumpConsidered(std::move(range), part.segment, partition_, causes_.givenUp, context_);
            if (range.state == OffsetState::Compacted) {
                compactionIsInferred = compactionIsInferred || range.inferred;
                compacted.addGap(gap.offsets);
                continue;
            }

            countedOffsets -= gap.offsets.size();
            if (isDamage(range.state)) { // the gaps that were too many to list are taken to be like this one
                countedState = range.state;
            }
            hasGivenUpGap = hasGivenUpGap || range.state == OffsetState::GivenUp;

            const OffsetSpan before{end(), gap.offsets.from};
            const bool hasInferredGap = compactionIsInferred && compacted.inGaps() > 0;
            countedOffsets -= compacted.inGaps();
            account_.append({.offsets = before,
                             .state = OffsetState::Readable,
                             .inferred = hasInferredGap,
                             .holes = compacted.takeFor(before)});
            range.witnesses.push_back({Witness::Kind::NextBatch, gap.offsets.to});
            account_.setLastBatchTime(gap.timeBefore);
            account_.appendGap(std::move(range), gap.timeAfter);
        }

        if (hasGivenUpGap && part.gapCount > part.gaps.size()) {
            countedOffsets -= addUnlistedGivenUpGaps(part, countedOffsets);
            // What the journal leaves unexplained is a new loss in a log that is not compacted.
            if (countedState == OffsetState::Compacted && causes_.compacted() == Tri::No) {
                countedState = OffsetState::Missing;
            }
        }

        // The records that the cleaner has removed from inside batches are holes too. Corrupt offsets can make the sum
        // huge, so it is made in an Offset, which wraps instead of overflowing. append() clamps it to the range.
        const Offset holes = Offset{countedOffsets} + compacted.removedFromBatches();
        account_.append({.offsets = part.offsets,
                         .state = OffsetState::Readable,
                         .inferred = compactionIsInferred,
                         .holes = holes.value,
                         .holeState = countedOffsets > 0 ? countedState : OffsetState::Compacted});
        account_.setLastBatchTime(part.lastTime);
    }

    /// A repair can leave more gaps than the tally lists, but its journal has their places. Appends them and returns
    /// the number of their offsets. If the journal names more than the `absent` offsets of the part, some were restored
    /// since, and it is unknown which. Then nothing is appended.
    std::int64_t addUnlistedGivenUpGaps(const SegmentPart& part, std::int64_t absent)
    {
        const Offset listedEnd = std::max(end(), part.gaps.back().offsets.to);
        const OffsetSet journaled = causes_.givenUp.offsets.from(listedEnd).below(part.offsets.to);
        if (journaled.size() > absent) {
            return 0;
        }
        account_.setLastBatchTime(kNoBatchTime);
        for (const OffsetSpan& gap : journaled.spans()) {
            account_.append({.offsets = {end(), gap.from}, .state = OffsetState::Readable});
            account_.appendGap(givenUpRange(gap, Location::InSegment), kNoBatchTime);
        }
        return journaled.size();
    }

    // Step 3: the gaps between the parts.

    /// Adds the offsets from end() to `to`, which no segment has. `next` follows them. It is null if `to` is the name
    /// of an active segment without batches.
    void addGapUpTo(Offset to, const SegmentPart* next)
    {
        const OffsetSpan offsets{end(), to};
        if (offsets.size() == 0) {
            return;
        }
        const Segment* const before = partition_.segmentOf(offsets.from);
        // Step 1 normally covers all offsets below the first segment. It leaves some if that segment's name is too
        // high, and its batches begin after the checkpointed log start offset.
        if (before == nullptr) {
            account_.append({.offsets = offsets, .state = OffsetState::Missing, .location = Location::Beginning});
            return;
        }
        // An interrupted compaction has left a .log.swap file, which may have these offsets and which the next startup
        // puts in place. That file is not read, so the offsets count as present.
        if (explainer_.awaitsSwap(offsets)) {
            account_.append({.offsets = offsets, .state = OffsetState::Present});
            return;
        }

        const TimestampMs nextBatchTime = next != nullptr ? next->firstTime : kNoBatchTime;
        // A local segment is gone between two others. As far as it was uploaded, tiered storage still has its records.
        if (const OffsetSpan uploaded = causes_.inTieredStorage(); uploaded.contains(offsets.from)) {
            account_.appendGap({.offsets = {offsets.from, std::min(uploaded.to, to)},
                                .state = OffsetState::Tiered,
                                .location = Location::BetweenSegments,
                                .uploaded = true},
                               nextBatchTime);
        }

        AccountRange rest =
            withJumpConsidered(explainer_.explain({end(), to}, Location::BetweenSegments),
                               next != nullptr ? next->segment : to, partition_, causes_.givenUp, context_);
        if (rest.state == OffsetState::Compacted) {
            // The cleaner empties and joins segments, so the gap alone shows no loss. Two things still can: indexes
            // or a journal that name records in the gap, and a cleaner point below the gap. Both calls may move end().
            // `rest` still spans the whole gap, and appendGap() takes only what they have left of it.
            const Segment& after = next != nullptr ? *partition_.segment(next->segment) : partition_.segments.back();
            const GapBetweenSegments gap{.offsets = rest.offsets,
                                         .before = indexOf(*before),
                                         .after = indexOf(after),
                                         .isFollowedByBatches = next != nullptr,
                                         .nextBatchTime = nextBatchTime};
            addWitnessedLosses(gap);
            addUncleanedLoss(gap);
        } else if (rest.state != OffsetState::Skipped) {
            if (rest.unless != AccountRange::Unless::Nothing || rest.inferred) {
                settleByOpenGap(rest);
            }
            if (rest.unless == AccountRange::Unless::Compacted) {
                addIndexedLossAfter(*before, to, nextBatchTime);
            }
            rest.witnesses.push_back({next != nullptr ? Witness::Kind::NextBatch : Witness::Kind::SegmentName, to});
        }
        account_.appendGap(std::move(rest), nextBatchTime);
    }

    /// Takes the doubt from a gap that is inferred or "missing unless compacted", if a repair has replaced its proof.
    void settleByOpenGap(AccountRange& gap) const
    {
        const std::vector<AccountRange> open = openGapsBetweenSegments(causes_.openGaps, gap.offsets);
        if (open.empty()) {
            return;
        }
        // An inferred gap has witnesses of its own, which only give way to a proof of the whole gap.
        const AccountRange& journaled = open.front();
        const bool provesWholeGap = !journaled.inferred && journaled.offsets == gap.offsets;
        if (gap.unless != AccountRange::Unless::Nothing || provesWholeGap) {
            gap.unless = AccountRange::Unless::Nothing;
            gap.inferred = journaled.inferred;
            gap.witnesses = journaled.witnesses;
        }
    }

    /// Adds the lost end of `segment`, if its indexes show one before `to`. That is a loss whether or not the topic is
    /// compacted, so the policy need not be known.
    void addIndexedLossAfter(const Segment& segment, Offset to, TimestampMs nextBatchTime)
    {
        if (!segment.nextBase || *segment.nextBase > to) {
            return;
        }
        const std::optional<AccountRange> lost = indexedLoss(partition_, segment, end());
        if (lost && lost->witness(Witness::Kind::CutSegment) != nullptr) {
            account_.appendGap(*lost, nextBatchTime);
        }
    }

    /// Adds the parts of a gap in a compacted log for which indexes have entries, or which a journal names.
    void addWitnessedLosses(const GapBetweenSegments& gap)
    {
        std::vector<AccountRange> losses = openGapsBetweenSegments(causes_.openGaps, gap.offsets);
        for (std::size_t i = gap.before; i < gap.after; ++i) {
            const Segment& segment = partition_.segments[i];
            if (std::optional<AccountRange> lost = indexedLoss(partition_, segment, std::max(end(), segment.base))) {
                losses.push_back(std::move(*lost));
            }
        }
        // The cleaner's gaps can adjoin the offsets that a repair gave up, so these need not be the whole gap.
        for (const OffsetSpan& accepted : causes_.givenUp.offsets.spans()) {
            if (gap.offsets.from <= accepted.from && accepted.to <= gap.offsets.to) {
                losses.push_back(givenUpRange(accepted, Location::BetweenSegments));
            }
        }
        std::ranges::stable_sort(losses, {}, [](const AccountRange& lost) { return lost.offsets.from; });

        for (const AccountRange& lost : losses) {
            account_.append({.offsets = {end(), lost.offsets.from}, .state = OffsetState::Compacted});
            const bool isGivenUp = causes_.givenUp.covers(lost.offsets);
            account_.appendGap(isGivenUp ? givenUpRange(lost.offsets, lost.location) : lost, gap.nextBatchTime);
        }
    }

    /// Adds a gap in a compacted log as missing if the cleaner has not reached it, and it has the shape of a lost file.
    void addUncleanedLoss(const GapBetweenSegments& gap)
    {
        const bool indexesHaveShownLoss = end() != gap.offsets.from;
        if (indexesHaveShownLoss || !explainer_.isAboveCleanerPoint(gap.offsets.from)) {
            return;
        }

        // The cleaner never renames the first segment, so it often leaves that one empty. Only the cleaner point tells
        // this from a file that has lost its contents. A missing or corrupt cleaner-offset-checkpoint reads as the
        // cleaner point 0, and would turn each such segment into a loss, so that file must be intact. Elsewhere in the
        // log, the gap must instead look like one lost file.
        const Segment& before = partition_.segments[gap.before];
        const bool isInEmptyFirstSegment = gap.before == 0 && before.log.size == 0;
        const bool isLoss = isInEmptyFirstSegment ? hasIntactCleanerCheckpoint() : looksLikeOneLostSegment(gap);
        if (!isLoss || cleanedPeers().haveCompactedAway(gap.offsets, context_)) {
            return;
        }

        // Suppose 0.log is followed only by an empty 100.log and the empty active 200.log. No batch shows that the log
        // went on, so to be cautious only the offsets below 100 are called lost. `before` has a `nextBase`, because at
        // least the active segment follows it. For an empty first segment, the intact checkpoint speaks for the whole
        // gap.
        const Offset to = gap.isFollowedByBatches || isInEmptyFirstSegment ? gap.offsets.to : *before.nextBase;

        // This loss is never proven. At best it is inferred, if all segments were read. A segment that was not read can
        // have traces of the cleaner, so the offsets are then only "missing unless compaction removed them".
        account_.appendGap(
            {.offsets = {gap.offsets.from, to},
             .state = OffsetState::Missing,
             .location = Location::BetweenSegments,
             .unless = allSegmentsRead_ ? AccountRange::Unless::Nothing : AccountRange::Unless::Compacted,
             .inferred = allSegmentsRead_,
             .witnesses = {{Witness::Kind::NotCleaned, checkpointedCleanerPoint(partition_)}}},
            gap.nextBatchTime);
    }

    /// A follower copies the gaps of a compacted leader, so a gap above its own cleaner point can be harmless. Such a
    /// gap is only taken for a loss if one lost file would explain it:
    ///   0.log with batches, [100.log is gone], 200.log              yes
    ///   0.log with batches, an empty 100.log, 200.log               yes
    ///   0.log with batches, an empty 100.log and 150.log, 200.log   no
    ///   an empty 100.log, and then only an empty active segment     no
    /// In the last case there is no batch in or after the gap, and so too little to claim a loss.
    bool looksLikeOneLostSegment(const GapBetweenSegments& gap) const
    {
        const Segment& before = partition_.segments[gap.before];
        const bool beginsWithSegment = gap.before > 0 && before.base == gap.offsets.from;
        const std::size_t lastWithBatches = beginsWithSegment ? gap.before - 1 : gap.before;
        // Neighbouring segments differ by 1 in their index, so a difference of 2 leaves room for one empty file.
        const bool hasAtMostOneFileBetween = gap.after <= lastWithBatches + 2;

        const bool fitsOneSegment = gap.offsets.size() < INT32_MAX; // offsets in a segment are relative, with 32 bits
        const bool hasOnlyEmptySegments = !gap.isFollowedByBatches && before.log.size == 0;
        return hasAtMostOneFileBetween && fitsOneSegment && !hasOnlyEmptySegments;
    }

    CleanedPeers& cleanedPeers()
    {
        return cleanedPeers_ ? *cleanedPeers_ : cleanedPeers_.emplace(partition_, causes_.peerLogDirs);
    }

    bool hasIntactCleanerCheckpoint() const
    {
        const auto entry = partition_.directory->find(kCleanerPointFile);
        return entry && entry.value() && !partition_.root->cleanerPoints.fault;
    }

    // Step 4: the offsets after the last batch.

    /// A broker that has loaded a last batch with a corrupt base offset writes the end of that batch into its files.
    bool repeatsCorruptEnd(const Witness& witness) const
    {
        return tally_.endsInCorruption() && witness.offset - end() >= kLeastOffsetJump &&
               witness.offset == glanceLogEnd(partition_);
    }

    /// The offsets from end() on that other files name, as a missing range with those files as its witnesses.
    AccountRange witnessedEnd() const
    {
        AccountRange range{.offsets = {end(), end()}, .state = OffsetState::Missing, .location = Location::End};
        range.inferred = causes_.brokerStop == BrokerStop::StillRunning; // the broker may be truncating there

        // The .log file of the last segment is gone, and its time index is left.
        if (const NamedFile* const index = indexOfLostSegment(partition_, end(), Offset{INT64_MAX})) {
            const std::optional<Offset> newest = lastTimeIndexOffset(partition_, index->entry.name, *index->name.base);
            if (newest && isPlausibleEnd(*newest + 1)) {
                range.offsets.to = *newest + 1;
            }
            range.witnesses.push_back({Witness::Kind::TimeIndex, *index->name.base});
        }

        // The .log file of the active segment is shorter than its indexes say.
        if (const std::optional<Offset> indexed = endOfCutLog(partition_, end())) {
            range.offsets.to = std::max(range.offsets.to, *indexed);
            range.witnesses.push_back({Witness::Kind::CutSegment, partition_.segments.back().base});
            range.inferred = true; // a truncation can also leave indexes that point beyond the log
        }

        // A repair has replaced such files.
        if (const std::optional<AccountRange> open = openGapAfter(causes_.openGaps, end())) {
            range.offsets.to = std::max(range.offsets.to, open->offsets.to);
            range.witnesses.push_back(open->witnesses.front());
            range.inferred = range.inferred || open->inferred;
        }

        for (const Witness& witness : endWitnessesOf(partition_)) {
            // The checkpoints come first, and then the snapshots by offset. Those beyond the limit do not extend the
            // range either, so after the loss of so many segments only the checkpoints give its full length.
            if (!isPlausibleEnd(witness.offset) || range.witnesses.size() >= kMostWitnesses) {
                continue;
            }
            if (repeatsCorruptEnd(witness)) {
                continue;
            }
            // A producer snapshot is named after the log end offset at which it was taken. To be cautious, its name
            // alone proves no loss: the file must also be a snapshot with a valid CRC.
            if (witness.kind != Witness::Kind::Snapshot || isValidSnapshot(partition_, witness)) {
                range.offsets.to = std::max(range.offsets.to, witness.offset);
                range.witnesses.push_back(witness);
            }
        }
        return range;
    }

    /// Returns the end of the offsets that a repair gave up right after the last batch, or else end(). A log without a
    /// recovery point may have only its indexes to show that it has lost its end. A repair replaces those, and the
    /// offsets would then vanish from the account. So the repair's journal stands in for them, but only while the
    /// broker has not run since (`fresh`), because it then gives these offsets to new records. A log with a recovery
    /// point is judged by that, in witnessedEnd().
    Offset journaledEnd() const
    {
        if (partition_.recoveryPoint || !causes_.givenUp.fresh) {
            return end();
        }
        const OffsetSet afterEnd = causes_.givenUp.offsets.from(end());
        return !afterEnd.empty() && afterEnd.first() == end() ? afterEnd.spans().front().to : end();
    }

    void addLostEnd()
    {
        AccountRange range = witnessedEnd();
        range.offsets.to = std::max(range.offsets.to, journaledEnd());

        if (causes_.notSent) { // the .log files at the end of the log were left out of this copy
            range.state = OffsetState::NotSent;
        } else if (tally_.endsInCorruption()) {
            // The last file ends in bytes without a valid batch, which are taken to have held these offsets.
            range.state = stateOfInvalidBytes({tally_.parts().back().offsets.from, range.offsets.to}, tally_);
        } else if (causes_.givenUp.fresh && causes_.givenUp.covers(range.offsets)) {
            // `fresh` means that the broker has not run since the repair. A gap inside the log stays for good, but at
            // the end of the log, new records take the given-up offsets again. Their loss would be a new one.
            range = givenUpRange(range.offsets, Location::End);
        } else if (explainer_.awaitsSwap(range.offsets)) {
            range.state = OffsetState::Present;
        }

        // The active segment is never uploaded, so tiered storage mostly has only the first part of a lost end.
        const OffsetSpan uploaded = causes_.inTieredStorage();
        if (range.state == OffsetState::Missing && uploaded.contains(end()) && uploaded.to < range.offsets.to) {
            AccountRange first = range;
            first.offsets.to = uploaded.to;
            account_.appendGap(std::move(first), kNoBatchTime);
        }
        account_.appendGap(std::move(range), kNoBatchTime);
    }

    const PartitionDir& partition_;
    const OffsetTally& tally_;
    const GapCauses& causes_;
    const RunContext& context_;
    std::vector<const SegmentPart*> partsByOffset_;
    bool allSegmentsRead_ = true;
    GapExplainer explainer_;
    std::optional<CleanedPeers> cleanedPeers_;
    AccountBuilder account_;
};

/// Returns the causes without the accepted losses whose offsets have got records again. Nothing if no loss was
/// accepted.
std::optional<GapCauses> causesAfterRestores(const PartitionDir& partition, const OffsetTally& tally,
                                             const GapCauses& causes)
{
    if (causes.givenUp.offsets.empty()) {
        return std::nullopt;
    }
    GapCauses current = causes;
    OffsetSet& accepted = current.givenUp.offsets;
    accepted = accepted - causes.givenUp.outdated;

    // In a log that is not compacted, a gap that a restore leaves among such offsets is the rest of the loss.
    const auto wasCleaned = [](const SegmentPart& part) { return part.removedFromBatches > 0; };
    if (causes.compacted() == Tri::Yes || std::ranges::any_of(tally.parts(), wasCleaned)) {
        accepted = accepted - restoredSpansOf(accepted, partition, tally);
    }
    return current;
}

} // namespace

Account accountOf(const PartitionDir& partition, const OffsetTally& tally, const GapCauses& causes,
                  const RunContext& context)
{
    const std::optional<GapCauses> afterRestores = causesAfterRestores(partition, tally, causes);
    Account account = Accountant(partition, tally, afterRestores ? *afterRestores : causes, context).run();
    markWhatDidNotArrive(account, partition);
    if (const std::optional<Offset> below = possiblyDeletedBelow(partition); below && *below > account.logStart()) {
        account.possiblyDeleted = {account.logStart(), *below};
    }

    // Lost offsets can be called records if the readable ones show neither compaction nor transaction markers.
    const bool isCompacted = causes.compacted() == Tri::Yes || account.count(OffsetState::Compacted) != 0;
    account.onlyRecords = !isCompacted && !tally.hasTransactions() && account.count(OffsetState::Readable) > 0;
    return account;
}

Account accountOfCompacted(const PartitionDir& partition, const RunContext& context)
{
    OffsetTally tally;
    for (const Segment& segment : partition.segments) {
        tallyBatches(tally, partition, segment, context);
    }
    GapCauses causes = gapCausesOf(partition, Settings(), /*cluster=*/nullptr);

    // No settings are passed, so this is what tells the account that the log is compacted, and that gaps are normal.
    causes.cleanerSeen = true;
    return accountOf(partition, tally, causes, context);
}

Account glanceAccount(const PartitionDir& partition, const GapCauses& causes, const RunContext& context,
                      std::optional<Offset> wanted)
{
    // `unsent` are segments that a file list shows and this copy lacks, anywhere in the log. `notSent`, which
    // addLostEnd() reads, is only about the end of the log.
    if (!causes.unsent.empty()) {
        return accountOfPartialCopy(partition, causes, /*readsSentSegments=*/wanted.has_value(), context);
    }
    return accountOf(partition, tallyOfSegmentEnds(partition, wanted, context), causes, context);
}

} // namespace core
