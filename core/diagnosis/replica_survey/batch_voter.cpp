// A voter holds two batch headers at a time, the current and the previous one, and finds the next by the runs of the
// survey. Unconfirmed batches that touch are joined into one entry, since a misdirected page or a foreign segment is
// wrong as a whole. An entry that nothing has challenged by the time it is complete is dropped again, so a replica that
// is merely ahead of the others collects nothing.
//
// These functions run for every batch that is voted on, so they must not allocate for a confirmed one.

#include "core/diagnosis/replica_survey/batch_voter.h"

#include <algorithm>

#include "core/diagnosis/offsets/witnesses.h"
#include "core/format/inner_message.h"
#include "core/storage/segment/decode.h"

namespace core {

namespace {

/// Up to this size, valid batches beside corrupt bytes can be a write that a disk has put in the wrong place.
constexpr std::uint64_t kMostMisdirectedBytes = std::uint64_t{64} << 10;
/// Bounds the memory of one voter.
constexpr std::size_t kMostUnconfirmedEntries = 10'000;

bool haveSameRecordsByHeader(const BatchHeader& a, const BatchHeader& b)
{
    // Each run of `seglens scrub` fills the records with other bytes, and so gives them other checksums.
    if (a.isScrubbed() && b.isScrubbed()) {
        return a.maxTimestamp == b.maxTimestamp && a.count == b.count;
    }
    return a.crc == b.crc;
}

bool wasRewrittenByCleaner(const BatchHeader& batch)
{
    const bool lacksRecords = batch.count != std::int64_t{batch.lastOffsetDelta} + 1;
    return batch.hasDeleteHorizon() || lacksRecords;
}

} // namespace

bool mayBeSameBatch(const BatchHeader& a, const BatchHeader& b)
{
    // Magic 0 and 1 have no leader epoch, so any difference could be an unclean election. None is held against them.
    if (a.isLegacy() || b.isLegacy()) {
        return true;
    }
    if (a.baseOffset != b.baseOffset || a.lastOffset != b.lastOffset) {
        return false;
    }
    if (haveSameRecordsByHeader(a, b)) {
        return true;
    }

    // Compaction changes the records and the delete horizon of a batch, but keeps its offsets, epoch and producer.
    const bool haveSameOrigin = a.partitionLeaderEpoch == b.partitionLeaderEpoch && a.producerId == b.producerId &&
                                a.baseSequence == b.baseSequence;
    return haveSameOrigin && (wasRewrittenByCleaner(a) || wasRewrittenByCleaner(b));
}

bool differOnlyInContent(const BatchHeader& a, const BatchHeader& b)
{
    return a.crc != b.crc && a.magic == b.magic && a.baseOffset == b.baseOffset && a.lastOffset == b.lastOffset &&
           a.maxTimestamp == b.maxTimestamp && a.partitionLeaderEpoch == b.partitionLeaderEpoch &&
           a.producerId == b.producerId && a.baseSequence == b.baseSequence && a.count == b.count;
}

bool coversAllOffsets(const OffsetSet& set, OffsetSpan offsets)
{
    const auto span = std::ranges::upper_bound(set.spans(), offsets.from, {}, &OffsetSpan::to);
    return span != set.spans().end() && span->from <= offsets.from && offsets.to <= span->to;
}

bool UnconfirmedBatches::areSuspect() const
{
    // A misdirected write rarely begins and ends at the borders of batches, so it leaves corrupt bytes beside it. More
    // batches than such a write holds are distrusted only with corrupt bytes on both sides.
    const bool areFew = bytes.end - bytes.pos <= kMostMisdirectedBytes;
    const bool lookMisdirected =
        areFew ? followCorruptBytes || precedeCorruptBytes : followCorruptBytes && precedeCorruptBytes;
    // Either sign alone makes the batches disputed. But leader-epoch-checkpoint has no checksum and can be wrong
    // itself, so it only condemns them if the logs also agree again afterwards.
    const bool contradictOwnHistory = checkpointSidesWithOthers && logsAgreeLater;
    return areDisputed() && (lookMisdirected || contradictOwnHistory);
}

BatchVoter::BatchVoter(std::size_t replica, const ReplicaFiles& files, std::size_t mostVoters, Offset from,
                       const OffsetSet& agreed)
    : replica_(replica)
    , files_(&files)
    , agreed_(&agreed)
    , checkpointedEnd_(checkpointedEnd(files.files))
{
    checkpoint_.epochs = checkpointedEpochs(files.files);
    gap_.bytesOnOthers.resize(mostVoters);
    while (run_ < files.runs.size() && files.runs[run_].offsets.to <= from) {
        ++run_;
    }
    advance();
}

bool BatchVoter::failed() const
{
    return unreadable_ || unconfirmed_.size() + spoiled_.size() > kMostUnconfirmedEntries;
}

const BatchHeader* BatchVoter::counterpartOf(const BatchHeader& batch) const
{
    // The voters move on one after the other, so this one may already have passed its counterpart.
    if (previous_ && previous_->lastOffset >= batch.baseOffset) {
        return &*previous_;
    }
    if (current_ && current_->baseOffset <= batch.lastOffset) {
        return &*current_;
    }
    return nullptr;
}

void BatchVoter::noteBatchOfOther(std::size_t otherVoter, const BatchHeader& batch)
{
    const bool liesInGap = current_ && batch.baseOffset >= gap_.from && batch.lastOffset < current_->baseOffset;
    if (liesInGap) {
        gap_.bytesOnOthers[otherVoter] += batch.size;
    }
}

Tri BatchVoter::hasSoundRecords(const BatchHeader& batch) const
{
    const bool isInEarlierLog = logOfPrevious_ && batch == *previous_;
    const Bytes log = isInEarlierLog ? logOfPrevious_->bytes() : log_.bytes();
    BatchDecoder decoder;
    bool hasCorruptMessage = false;
    const DecodeOutcome decoded = decoder.decode(log, batch, [&](const Record& record) {
        hasCorruptMessage = failsInnerCrc(batch, decoder.stream(), record);
        return !hasCorruptMessage;
    });
    if (decoded.state == DecodeOutcome::State::OverLimit) {
        return Tri::Unknown;
    }
    return decoded.state == DecodeOutcome::State::Whole && !hasCorruptMessage ? Tri::Yes : Tri::No;
}

void BatchVoter::rejectCurrentAsSpoiled()
{
    spoiled_.push_back(
        {.segment = *segment_, .pos = static_cast<std::uint64_t>(current_->pos.value), .end = current_->end()});
    advance();
}

void BatchVoter::confirmCurrent(VoterSet confirmers)
{
    dropLastIfUnchallenged();
    // That a third replica agrees from here on says nothing about the one that differed, which may have diverged.
    if ((confirmers & opponents_) != 0) {
        for (; followedByConfirmed_ < unconfirmed_.size(); ++followedByConfirmed_) {
            unconfirmed_[followedByConfirmed_].logsAgreeLater = true;
        }
        opponents_ = 0;
    }
    advance();
}

void BatchVoter::doubtCurrent(std::span<const BatchHeader* const> rivals, VoterSet opponents, bool isBeyondOtherLogs,
                              Offset cleanedBelow)
{
    const BatchHeader batch = *current_;
    UnconfirmedBatches& batches = addUnconfirmed(batch);
    weighRivals(batches, batch, rivals);
    opponents_ |= opponents;
    if (isBeyondOtherLogs && displacesOthersBatches(batch, cleanedBelow)) {
        batches.displaceOthersBatches = true;
    }

    // What follows the batch shows only once the next intact one is found, which may be in another file.
    const std::uint64_t fileSize = log_.size();
    advance();
    const bool nextIsInSameFile = current_ && segment_ == batches.bytes.segment;
    batches.precedeCorruptBytes = nextIsInSameFile ? gap_.corruptBytes > 0 : batch.end() < fileSize;
}

/// Adds the current batch to the last entry if it continues that in bytes and offsets, and otherwise to a new one.
UnconfirmedBatches& BatchVoter::addUnconfirmed(const BatchHeader& batch)
{
    const auto pos = static_cast<std::uint64_t>(batch.pos.value);
    const auto continues = [&](const UnconfirmedBatches& last) {
        return last.bytes.segment == *segment_ && last.bytes.end == pos && last.offsets.to == batch.baseOffset;
    };
    if (unconfirmed_.empty() || !continues(unconfirmed_.back())) {
        dropLastIfUnchallenged();
        unconfirmed_.push_back({.bytes = {.segment = *segment_, .pos = pos},
                                .offsets = {.from = batch.baseOffset},
                                .followCorruptBytes = gap_.corruptBytes > 0});
    }

    UnconfirmedBatches& batches = unconfirmed_.back();
    batches.bytes.end = batch.end();
    batches.offsets.to = batch.nextOffset();
    return batches;
}

void BatchVoter::dropLastIfUnchallenged()
{
    if (!unconfirmed_.empty() && !unconfirmed_.back().areChallenged()) {
        unconfirmed_.pop_back();
        followedByConfirmed_ = std::min(followedByConfirmed_, unconfirmed_.size());
    }
}

/// Adds to `batches` what the other replicas' `rivals` say against `batch`, which is one of them.
void BatchVoter::weighRivals(UnconfirmedBatches& batches, const BatchHeader& batch,
                             std::span<const BatchHeader* const> rivals) const
{
    for (const BatchHeader* const rival : rivals) {
        // No rival is of magic 0 or 1 here, because such a counterpart would have confirmed the batch.
        const auto agreesWithRival = [rival](const BatchHeader* third) {
            return third != rival && mayBeSameBatch(*third, *rival);
        };
        batches.contradicted = true;
        batches.contradictedByTwo |= std::ranges::any_of(rivals, agreesWithRival);

        const std::int32_t rivalEpoch = rival->partitionLeaderEpoch;
        if (rivalEpoch == batch.partitionLeaderEpoch) {
            batches.sameEpochAsOthers |= rivalEpoch >= 0;
        } else {
            batches.checkpointSidesWithOthers |= checkpoint_.epochAt(batch.baseOffset) == rivalEpoch;
        }
    }
}

/// A batch beyond all other logs has no rival, and is usually just the newest. But suppose that offset 99 is followed
/// directly by offset 5000 here, while another replica has offsets 100 to 180. The batch at 5000 then sits where those
/// batches should be. That is not so if enough corrupt bytes lie before it to have held them, if the replica's own
/// checkpoints reach beyond 5000, or if the cleaner may have removed 100 to 180.
bool BatchVoter::displacesOthersBatches(const BatchHeader& batch, Offset cleanedBelow) const
{
    const bool checkpointsVouchForIt = batch.baseOffset < checkpointedEnd_;
    const bool compactionMayExplainGap = gap_.from < cleanedBelow;
    return !checkpointsVouchForIt && !compactionMayExplainGap &&
           std::ranges::max(gap_.bytesOnOthers) > gap_.corruptBytes;
}

/// Whether the run is a whole segment that is not open yet, and that the digests show to be the same on all replicas.
bool BatchVoter::canSkip(const BatchRun& run) const
{
    const bool isWholeNewSegment = run.segment != segment_ && run.bytes == files_->files.segment(run.segment)->log.size;
    return isWholeNewSegment && coversAllOffsets(*agreed_, run.offsets);
}

/// A file that cannot be opened counts as empty, so that reading its first header fails.
void BatchVoter::openSegment(Offset base)
{
    if (previous_) {
        logOfPrevious_ = log_;
    }
    segment_ = base;
    log_ = openFileOrEmpty(files_->files, files_->files.segment(base)->log.name);
    pages_ = PagesBehind(log_);
}

/// Makes the next intact batch the current one, and measures the gap before it.
/// After the constructor it is only called while there is a current batch, so `run_` is then a valid index.
void BatchVoter::advance()
{
    if (current_) {
        previous_ = std::exchange(current_, std::nullopt);
        logOfPrevious_.reset();
    }
    gap_.corruptBytes = 0;

    const std::vector<BatchRun>& runs = files_->runs;
    // The gap begins where the previous batch ends, or at position 0 if the next batch is in another segment. A run has
    // only intact batches, so the gap is empty unless a new run begins further on.
    std::uint64_t gapStartPos = previous_ ? previous_->end() : 0;
    const bool runIsFinished = previous_ && gapStartPos >= runs[run_].pos + runs[run_].bytes;
    if (runIsFinished) {
        ++run_;
    }
    while (run_ < runs.size() && canSkip(runs[run_])) {
        ++run_;
    }
    if (run_ == runs.size()) {
        return;
    }

    const BatchRun& run = runs[run_];
    if (segment_ != run.segment) {
        openSegment(run.segment);
        gapStartPos = 0;
    }

    const std::uint64_t pos = std::max(gapStartPos, run.pos);
    gap_.corruptBytes = pos - gapStartPos;
    gap_.from = std::max(run.segment, previous_ ? previous_->nextOffset() : Offset{});
    std::ranges::fill(gap_.bytesOnOthers, 0);

    pages_.reached(gapStartPos);
    current_ = readBatchHeader(log_.bytes(), pos);
    unreadable_ = unreadable_ || !current_;
}

} // namespace core
