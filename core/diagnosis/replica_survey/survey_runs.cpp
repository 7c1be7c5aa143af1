// No CRC covers the base offset of a batch, so only its neighbours and the replica's other files can show that it is
// wrong. Each batch therefore passes three stages:
//
//   1. screen() keeps out batches that are known to be foreign, or whose base offset is far too high. If such a batch
//      were believed, all later batches would seem to step back, and be rejected in its place.
//   2. OffsetSequence compares each remaining batch with its neighbours. It holds one back until it has seen the next.
//   3. addIntactBatch() adds a batch that is in sequence to the runs and the digests, and notes signs of compaction.
//
// Beside that, MisdirectedFinder sees all batches and corrupt bytes. It can name foreign batches only at the end of a
// segment, when they may already be in the runs. So they are returned as `newlyForeign`, and surveyReplica() reads the
// replica again, this time with those batches known to stage 1.
//
// After a simulated repair, the replica is surveyed once more to check the result. The runs of unchanged segments are
// then taken from the survey before the repair (`earlier`), which spares reading them.
//
// The three stages run for every batch of logs of any size, so they must not allocate or read for an ordinary batch.
//
// A WalkBlock is a portion of a file, as the walk hands it over. A BlockDigest is the digest of a fixed range of
// offsets.

#include "core/diagnosis/replica_survey/survey_runs.h"

#include <algorithm>

#include "core/base/equal_span.h"
#include "core/diagnosis/check_support/sequence.h"
#include "core/diagnosis/log/offset_jump.h"
#include "core/storage/damage/misdirected.h"
#include "core/storage/segment/batch_finder.h"
#include "core/storage/segment/decode.h"
#include "core/storage/segment/walk_once.h"

namespace core {

namespace {

/// Bounds the memory for one replica. Real damage and leader changes make a few runs per segment.
/// With more runs and misplaced batches than this, the survey fails. The number of BlockDigests has the same limit.
constexpr std::size_t kMostRuns = 200'000;

SegmentPosition positionOfBatch(const Segment& segment, const BatchHeader& header)
{
    return {segment.base, static_cast<std::uint64_t>(header.pos.value)};
}

static_assert(BlockDigest::kOffsets == kOffsetsInDigestBlock);

class BatchRunReader {
public:
    BatchRunReader(ReplicaFiles& replica, ReplicaState& state, OffsetSpan digested, const RunContext& context,
                   const EarlierSurvey* earlier)
        : replica_(replica)
        , files_(replica.files)
        , runs_(replica.runs)
        , state_(state)
        , digested_(digested)
        , context_(context)
        , earlier_(earlier)
        , checkpointedEnd_(checkpointedEnd(files_))
        , possibleEnds_{files_.highWatermark.value_or(Offset{}), files_.recoveryPoint.value_or(Offset{}),
                        checkpointedEnd_}
        , misdirected_(files_, checkpointedEnd_, context)
    {
    }

    std::optional<RejectedBatches> read() &&
    {
        std::span<const Segment> rest = files_.segments;
        while (!rest.empty()) {
            // A changed segment before this one may now reach into its offsets. Then it must be judged again.
            const std::span<const BatchRun> reusable = reusableRunsOf(rest.front());
            if (!reusable.empty() && isAboveAllRuns(reusable.front().offsets.from)) {
                reuseRuns(rest.front(), reusable);
                rest = rest.subspan(1);
                continue;
            }

            // One walk reads several segments in parallel, so it gets all up to the next reusable one.
            std::size_t count = 1;
            while (count < rest.size() && reusableRunsOf(rest[count]).empty()) {
                ++count;
            }
            if (!readSegments(rest.first(count))) {
                return std::nullopt;
            }
            rest = rest.subspan(count);
        }

        // The finder also names the batches that an earlier pass has found. Returning those would ask for another pass,
        // without end.
        std::erase_if(rejected_.newlyForeign, [this](const SegmentSpan& span) {
            return isKnownForeign({span.segment, span.pos});
        });
        return std::move(rejected_);
    }

private:
    /// Whether a batch that begins at `offset` can follow the runs so far.
    bool isAboveAllRuns(Offset offset) const { return runs_.empty() || offset >= runs_.back().offsets.to; }

    /// The runs of this segment in the earlier survey, if it has not changed and was wholly intact. Otherwise empty.
    std::span<const BatchRun> reusableRunsOf(const Segment& segment) const
    {
        if (earlier_ == nullptr || earlier_->changed.contains(segment.base)) {
            return {};
        }
        const std::span<const BatchRun> runs = equalSpan(earlier_->files.runs, segment.base, &BatchRun::segment);
        std::uint64_t intactBytes = 0;
        for (const BatchRun& run : runs) {
            intactBytes += run.bytes;
        }
        return intactBytes == segment.log.size ? runs : std::span<const BatchRun>();
    }

    /// Has the effect of reading the segment, whose batches are all in `runs`. Runs do not keep the signs of compaction
    /// that addIntactBatch() notes, which is why the caller passes no earlier survey of a cleaned log. Nor do they tell
    /// which segment has transactional batches, so that flag is taken from the earlier replica as a whole.
    void reuseRuns(const Segment& segment, std::span<const BatchRun> runs)
    {
        runs_.insert(runs_.end(), runs.begin(), runs.end());
        for (const BlockDigest& block : equalSpan(earlier_->files.blocks, segment.base, &BlockDigest::segment)) {
            addToDigests(block);
        }
        state_.transactional = state_.transactional || earlier_->state.transactional;
        offsetAfterLastValid_ = runs.back().offsets.to;
        positionAfterLastValid_ = {segment.base, segment.log.size};
    }

    /// Returns false if a segment is unreadable or changes meanwhile, if there are too many runs, or after a stop.
    bool readSegments(std::span<const Segment> segments)
    {
        bool complete = true;
        const Segment* current = nullptr;
        const auto onBlock = [&](const Segment& segment, const WalkBlock& block) {
            if (current != &segment) {
                current = &segment;
                sequence_.start(segment, possibleEnds_);
            }
            takeBlock(segment, block);
            complete = runs_.size() + rejected_.misplaced.size() < kMostRuns;
            return complete;
        };
        const auto onSegmentEnd = [&](const Segment& segment, const Result<WalkSummary>& summary) {
            finishSegment(segment);
            complete = complete && summary && !summary.value().fileChanged;
            return complete;
        };
        const OutlineUse use{.needsBatches = [&](const BatchHeader& merged) { return mayDiffer(*current, merged); }};
        const Status walked = walkPartitionOnce(files_, segments, context_, onBlock, onSegmentEnd, use);
        return walked && complete;
    }

    /// Whether the batches of a merged one may not all be intact, or not all on the same side of `digested_`.
    bool mayDiffer(const Segment& segment, const BatchHeader& merged) const
    {
        const auto isInside = [&merged](Offset offset) {
            return merged.baseOffset < offset && offset <= merged.lastOffset;
        };
        const bool followsAcceptedBatch = positionAfterLastValid_ == positionOfBatch(segment, merged);
        return !followsAcceptedBatch || !isAboveAllRuns(merged.baseOffset) || isInside(digested_.from) ||
               isInside(digested_.to);
    }

    void takeBlock(const Segment& segment, const WalkBlock& block)
    {
        outline_ = block.outline;
        misdirected_.take(block);
        for (const WalkedBatch& batch : block.batches) {
            if (screen(segment, batch)) {
                sequence_.add(batch);
            }
        }
        takeSequencedBatches(segment);
        sequence_.keep(); // the block goes away, so the batch that is held back must be copied
    }

    void finishSegment(const Segment& segment)
    {
        sequence_.flush(/*atEnd=*/true);
        takeSequencedBatches(segment);
        for (const MisdirectedBatches& batches : misdirected_.endSegment(segment)) {
            rejected_.newlyForeign.push_back({segment.base, batches.pos, batches.end});
        }
    }

    /// Stage 1. Returns whether the batch may take part in the sequence of offsets.
    bool screen(const Segment& segment, const WalkedBatch& batch)
    {
        const BatchHeader& header = batch.header;
        const SegmentPosition position = positionOfBatch(segment, header);
        if (isKnownForeign(position)) {
            return false;
        }
        if (!batch.crcValid()) { // the sequence takes it for a break, and does not believe its offsets
            return true;
        }

        // A batch jumps if it does not begin where the last valid one ended. That alone is no damage, since compaction
        // leaves gaps, so it takes one of two proofs to reject it.
        //
        // A compressed message of magic 0 or 1 has only its last offset in its header, so it would always seem to jump.
        // For simplicity no message of those formats is screened. Stage 2 still sees them.
        const Offset expected = std::max(offsetAfterLastValid_, segment.base);
        const bool jumps = !header.isLegacy() && header.baseOffset != expected;
        if (jumps && (beginsBeyondSegment(segment, header) || endsLogWithFlippedBit(segment, header, expected))) {
            rejected_.misplaced.push_back(position);
            return false;
        }

        offsetAfterLastValid_ = header.nextOffset();
        positionAfterLastValid_ = {segment.base, header.end()};
        return true;
    }

    bool isKnownForeign(const SegmentPosition& position) const
    {
        const std::vector<SegmentSpan>& foreign = replica_.foreign;
        const auto firstAfter =
            std::ranges::upper_bound(foreign, SegmentSpan{position.segment, position.pos, UINT64_MAX});
        if (firstAfter == foreign.begin()) {
            return false;
        }
        const SegmentSpan& span = *std::prev(firstAfter);
        return span.segment == position.segment && position.pos < span.end;
    }

    /// Whether the base offset is one that this segment provably never reached.
    bool beginsBeyondSegment(const Segment& segment, const BatchHeader& header) const
    {
        if (segment.nextBase) {
            return header.baseOffset >= *segment.nextBase;
        }

        // The active segment has no next segment to limit it. The log is known to have reached `checkpointedEnd_`, but
        // is usually longer, because checkpoints are written only now and then. So a batch beyond that offset is
        // rejected only if the checkpoints are final, or if its leader epoch contradicts its offset. For example, a
        // batch of epoch 3 cannot be at offset 9000 if leader-epoch-checkpoint says that epoch 4 began at 500.
        if (header.baseOffset < checkpointedEnd_) {
            return false;
        }
        // A clean shutdown writes the log end offset as the recovery point. Without that entry, the end is unknown.
        const bool hasCleanShutdownFile = files_.root->cleanMarker;
        const bool checkpointsAreFinal = hasCleanShutdownFile && files_.recoveryPoint;
        const bool epochHadEnded =
            header.partitionLeaderEpoch >= 0 && state_.epochAt(header.baseOffset) > header.partitionLeaderEpoch;
        return checkpointsAreFinal || epochHadEnded;
    }

    /// Whether this is the last batch of the log, and one flipped bit explains why it does not begin at `expected`.
    /// The sequence cannot see that, since no later batch contradicts it.
    bool endsLogWithFlippedBit(const Segment& segment, const BatchHeader& header, Offset expected) const
    {
        if (!segment.isActive()) {
            return false;
        }

        // Corrupt bytes before the batch may have held the offsets that it skips.
        const bool followsValidBatch =
            header.pos.value == 0 || positionAfterLastValid_ == positionOfBatch(segment, header);
        if (!followsValidBatch ||
            !jumpsByOneBit(header, expected, files_, possibleEnds_, mayHaveCompactionGaps(state_.facts))) {
            return false;
        }

        // The batch is also the last if only an incomplete write follows it.
        const Result<FileContent> log = openFile(files_, segment.log.name);
        return log && !wholeEntryAt(log.value().bytes(), header.end());
    }

    /// Takes the batches that stage 2 has decided on. One with a wrong CRC is only corrupt bytes between two runs.
    void takeSequencedBatches(const Segment& segment)
    {
        for (const SequencedBatch& sequenced : sequence_.judged()) {
            const BatchHeader& header = sequenced.batch->header;
            // The CRC does not cover the magic byte, and the walk, like the broker, reads a higher magic as 2. Such a
            // batch has a valid CRC and a wrong header, as a misplaced one has.
            const bool hasKnownFormat = header.magic <= 2;
            // The sequence sees one segment at a time, and so misses an overlap with the one before.
            if (sequenced.inSequence && isAboveAllRuns(header.baseOffset) && hasKnownFormat) {
                addIntactBatch(segment, *sequenced.batch);
            } else if (sequenced.batch->crcValid()) {
                rejected_.misplaced.push_back(positionOfBatch(segment, header));
            }
        }
        sequence_.judged().clear();
    }

    /// Stage 3.
    void addIntactBatch(const Segment& segment, const WalkedBatch& batch)
    {
        const BatchHeader& header = batch.header;
        const auto pos = static_cast<std::uint64_t>(header.pos.value);
        const Offset previousEnd = runs_.empty() ? segment.base : runs_.back().offsets.to;
        const bool touchesLastRun =
            !runs_.empty() && runs_.back().segment == segment.base && runs_.back().pos + runs_.back().bytes == pos;

        OffsetSpan offsets{header.baseOffset, header.nextOffset()};
        // The header of a compressed message of magic 0 or 1 does not tell how many records it has, so its count is
        // negative.
        const bool isCompressedLegacy = header.isLegacy() && header.count < 0;
        if (isCompressedLegacy) {
            offsets.from = firstOffsetOfCompressedLegacy(segment, header, previousEnd, touchesLastRun);
        }
        const bool skipsOffsets = offsets.from != previousEnd;

        state_.transactional = state_.transactional || header.isTransactional();

        // Compaction shows as a batch with fewer records than offsets, or as a gap between batches that touch in the
        // file. The CRC covers the count, so the first sign is a proof, whatever the topic's settings are now. A gap
        // can also be damage, so it only counts where compaction is possible. In the first case the removed records lay
        // inside the batch, so the log is gapless only from the batch's end on. In the second it is gapless from its
        // start.
        const bool lacksRecords = !header.isLegacy() && header.count != std::int64_t{header.lastOffsetDelta} + 1;
        if (lacksRecords) {
            noteCompaction(segment, header, offsets.to);
        } else if (touchesLastRun && skipsOffsets && mayHaveCompactionGaps(state_.facts)) {
            noteCompaction(segment, header, offsets.from);
        }

        // Only the offsets that all replicas span are digested, so that one that merely lags has the same digest.
        if (offsets.from >= digested_.from && offsets.to <= digested_.to) {
            addToDigests({.segment = segment.base,
                          .block = header.lastOffset.value / BlockDigest::kOffsets,
                          .digest = batch.isMerged() ? outline_->digestOfMerged(header) : digestOfBatch(header)});
        }

        // A compacted log can have a gap before every batch, so there a gap must not begin a new run.
        const bool offsetsContinue = !skipsOffsets || mayHaveCompactionGaps(state_.facts);
        if (touchesLastRun && offsetsContinue && runs_.back().epoch == header.partitionLeaderEpoch) {
            BatchRun& run = runs_.back();
            run.bytes += header.size;
            run.offsets.to = offsets.to;
            run.isSingleBatch = false;
        } else {
            runs_.push_back({.segment = segment.base,
                             .pos = pos,
                             .bytes = header.size,
                             .offsets = offsets,
                             .epoch = header.partitionLeaderEpoch});
        }
    }

    /// Only the records of a compressed message of magic 0 or 1 tell its first offset. They are decoded only at the
    /// start of a segment and after damage. Elsewhere the message is taken to continue from `previousEnd`.
    Offset firstOffsetOfCompressedLegacy(const Segment& segment, const BatchHeader& header, Offset previousEnd,
                                         bool touchesLastRun) const
    {
        Offset first = previousEnd;
        if (!touchesLastRun) {
            if (const Result<FileContent> log = openFile(files_, segment.log.name)) {
                const auto readOn = [](const Record&) { return true; };
                first = BatchDecoder().decode(log.value().bytes(), header, readOn).baseOffset;
            }
        }
        // If the file cannot be opened, the message is taken to continue too. And whatever a failed decoding gives, the
        // first offset must neither reach back into the previous run nor lie beyond the message's own last offset.
        return std::clamp(first, std::min(previousEnd, header.lastOffset), header.lastOffset);
    }

    /// Notes that the cleaner has removed records in or just before this batch. `gaplessFrom` is the first offset after
    /// the removed ones. The batches come in order, so the last call leaves the offset from which the log is untouched.
    void noteCompaction(const Segment& segment, const BatchHeader& header, Offset gaplessFrom)
    {
        replica_.gaplessFrom = gaplessFrom;
        // The cleaner writes its checkpoint only at the end of a pass, so the batches can show that it came further.
        // It rewrites whole segments, so it has come at least to the end of this one.
        state_.facts.advanceOwnCleanerPoint(segment.nextBase.value_or(header.nextOffset()));
    }

    /// Digests are sums of the batches' hashes, so `part` can be a single batch or a reused block of many.
    void addToDigests(const BlockDigest& part)
    {
        replica_.digest += part.digest;

        std::vector<BlockDigest>& blocks = replica_.blocks;
        if (!blocks.empty() && blocks.back().segment == part.segment && blocks.back().block == part.block) {
            blocks.back().digest += part.digest;
        } else if (blocks.size() < kMostRuns) {
            // Beyond the limit, offsets get no BlockDigest. The vote then cannot skip them, and reads their batches.
            blocks.push_back(part);
        }
    }

    ReplicaFiles& replica_;
    const PartitionDir& files_;
    std::vector<BatchRun>& runs_;
    ReplicaState& state_;
    const OffsetSpan digested_;
    const RunContext& context_;
    const EarlierSurvey* earlier_; // may be null

    const Offset checkpointedEnd_;           // the highest offset that the other files show the log to have reached
    const std::vector<Offset> possibleEnds_; // a last batch that ends at one of these has the right offsets

    const SegmentOutline* outline_ =
        nullptr; // of the latest block; a merged batch is judged with the landmark after it
    OffsetSequence sequence_;
    MisdirectedFinder misdirected_;
    // Where the last batch ends that has a valid CRC and has passed screen():
    Offset offsetAfterLastValid_ = {-1};
    SegmentPosition positionAfterLastValid_;
    RejectedBatches rejected_;
};

} // namespace

std::optional<RejectedBatches> readBatchRuns(ReplicaFiles& replica, ReplicaState& state, OffsetSpan digested,
                                             const RunContext& context, const EarlierSurvey* earlier)
{
    return BatchRunReader(replica, state, digested, context, earlier).read();
}

} // namespace core
