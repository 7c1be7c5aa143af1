// The offset ledger (health checks 12.3): the offsets of all batches in file order as running values. It reports those
// that are out of order, and tallies the rest for the account, which explains the gaps.

#include <limits>

#include "core/diagnosis/log/log_checks.h"
#include "core/diagnosis/log/offset_ledger.h"
#include "core/diagnosis/offsets/make_account.h"
#include "core/diagnosis/offsets/tally_segments.h"
#include "core/diagnosis/offsets/witnesses.h"
#include "core/storage/damage/repeated_batches.h"

namespace core {

namespace {

class OffsetLedgerCheck : public BatchCheck<OffsetLedgerCheck> {
public:
    OffsetLedgerCheck(CheckContext& context, const RunContext& run)
        : context_(context)
        , run_(run)
    {
    }

    void startSegment(const Segment& segment) override
    {
        at_ = {};
        at_.segment = &segment;
        context_.tally().startSegment(segment);
    }
    void plainRun(const PlainRun& plain) override
    {
        WalkedBatch merged = plain.last();
        merged.header.baseOffset = plain.first().header.baseOffset;
        if (!at_.odd && !context_.anyDamagedHeader() && goesOn(plain.first().header) && goesOn(merged.header)) {
            batch(merged, true);
            if (at_.untallied) {
                at_.untallied->firstTime = plain.first().header.maxTimestamp;
            }
        } else {
            run(plain.batches);
        }
    }

    void batch(const WalkedBatch& batch, bool inSequence);
    void damage(const DamagedRange& range) override
    {
        settle();
        breakOff({});
        if (range.kind == DamageKind::Unreadable) {
            context_.tally().addUnreadableBytes();
        }
    }
    void endSegment(const WalkSummary& summary) override;
    void unreadable(const Segment& segment) override
    {
        before_.reset();
        at_ = {};
        context_.tally().addUnread(segment, expectedEndOf(context_.partition(), segment));
    }

private:
    enum class Kind : std::uint8_t { Backwards, BelowBase, Overflow };
    struct Oddity { // told once it is clear that the header is not damaged
        Kind kind = Kind::Backwards;
        BatchHeader header;
        Offset before = {};
        std::int32_t epochBefore = -1;
    };
    struct Previous {
        FilePos pos = {};
        Offset lastOffset = {};
        std::int32_t epoch = -1;
    };
    struct Untallied { // the same holds for the tally
        BatchHeader header;
        std::optional<Offset> first;
        TimestampMs firstTime = {};
    };
    struct State {
        const Segment* segment = nullptr;
        std::optional<Previous> previous; // in file order, if nothing damaged stands between
        std::optional<Offset> last;       // in sequence
        std::optional<BatchHeader> overlapping;
        std::optional<Oddity> odd;
        OffsetFaults backwards;
        OffsetFaults belowBase;
        OffsetFaults overflow;
        std::optional<Untallied> untallied;
        std::optional<OffsetSpan> newInRepeat; // the new offsets of the first batch that also repeats earlier ones
        bool any = false;                      // a good batch was there
        bool misnamed = false;                 // its first batches lie below the base offset
        bool lastOverflows = false;
        bool isInterrupted = false; // by corrupt bytes, or by lower offsets after an overflow
    };
    struct Before { // the last segment with batches
        const Segment* segment = nullptr;
        Offset last = {};
        std::optional<BatchHeader> overlapping;
    };

    std::optional<Oddity> judge(const BatchHeader& header) const;
    bool goesOn(const BatchHeader& header) const;
    bool isReadable(const BatchHeader& header, bool inSequence);
    void settle();
    void breakOff(OffsetSpan claimed)
    {
        at_.previous.reset();
        at_.isInterrupted = true;
        context_.tally().addCorruptBytes(claimed);
    }
    void checkOverlap();

    CheckContext& context_;
    const RunContext& run_;
    State at_;
    std::optional<Before> before_;
};

std::optional<OffsetLedgerCheck::Oddity> OffsetLedgerCheck::judge(const BatchHeader& header) const
{
    const Offset before = at_.previous ? at_.previous->lastOffset : at_.last.value_or(at_.segment->base + -1);
    const std::int32_t epoch = at_.previous ? at_.previous->epoch : -1;
    if (header.lastOffset - at_.segment->base > std::numeric_limits<std::int32_t>::max()) {
        return Oddity{Kind::Overflow, header, before, epoch};
    }
    if (!at_.any) { // below the base: a wrong name, which has a row of its own
        return std::nullopt;
    }
    if (header.lastOffset < at_.segment->base) {
        return Oddity{Kind::BelowBase, header, before, epoch};
    }
    if ((at_.previous || at_.last) && context_.firstOffset(header).value_or(header.lastOffset) <= before) {
        return Oddity{Kind::Backwards, header, before, epoch};
    }
    return std::nullopt;
}

/// Batches that the segment's name or an index cannot hold still have their offsets, if they are in order.
bool OffsetLedgerCheck::isReadable(const BatchHeader& header, bool inSequence)
{
    const Segment& segment = *at_.segment;
    const Offset before = at_.previous ? at_.previous->lastOffset : at_.last.value_or(segment.base + -1);
    if (!at_.any && header.baseOffset < segment.base && header.baseOffset >= Offset{0} && header.pos.value == 0) {
        return at_.misnamed = true;
    }
    const bool overflows = at_.odd && at_.odd->kind == Kind::Overflow;
    const bool hasPlaceInLog =
        overflows ? header.lastOffset < expectedEndOf(context_.partition(), segment) : at_.misnamed;
    return inSequence || (hasPlaceInLog && header.baseOffset > before);
}

/// Nearly all batches: those that begin where the one before ends, inside the segment.
bool OffsetLedgerCheck::goesOn(const BatchHeader& header) const
{
    const Segment& segment = *at_.segment;
    return at_.previous && at_.last && *at_.last == at_.previous->lastOffset && header.baseOffset == *at_.last + 1 &&
           header.lastOffset >= segment.base &&
           header.lastOffset - segment.base <= std::numeric_limits<std::int32_t>::max() && !isWrapper(header) &&
           (!segment.nextBase || header.lastOffset < *segment.nextBase);
}

void OffsetLedgerCheck::batch(const WalkedBatch& batch, bool inSequence)
{
    settle();
    const BatchHeader& header = batch.header;
    const bool knownFormat = header.magic >= 0 && header.magic <= 2;
    if (!batch.crcValid() || !knownFormat || header.lastOffset < header.baseOffset) { // told by other rows
        const bool plausible = header.count == std::int64_t{header.lastOffsetDelta} + 1;
        breakOff({header.baseOffset, plausible ? header.nextOffset() : header.baseOffset});
        return;
    }
    if (inSequence && goesOn(header)) {
        at_.previous->pos = header.pos;
        at_.previous->lastOffset = header.lastOffset;
        at_.previous->epoch = header.partitionLeaderEpoch;
        *at_.last = header.lastOffset;
        at_.lastOverflows = false;
        at_.untallied = {header, header.baseOffset, header.maxTimestamp};
        return;
    }
    if (at_.lastOverflows && at_.previous && header.baseOffset <= at_.previous->lastOffset) {
        at_.isInterrupted = true;
    }
    at_.odd = judge(header);
    if (isReadable(header, inSequence)) {
        at_.untallied = {header, context_.firstOffset(header), header.maxTimestamp};
    } else {
        context_.tally().addCorruptBytes();
        if (!at_.newInRepeat && at_.last && header.baseOffset <= *at_.last && header.lastOffset > *at_.last) {
            at_.newInRepeat = OffsetSpan{*at_.last + 1, header.nextOffset()};
        }
    }
    at_.lastOverflows = at_.odd && at_.odd->kind == Kind::Overflow;
    at_.any = true;
    at_.previous = Previous{header.pos, header.lastOffset, header.partitionLeaderEpoch};
    if (inSequence) {
        at_.last = header.lastOffset;
        if (!at_.overlapping && at_.segment->nextBase && header.lastOffset >= *at_.segment->nextBase) {
            at_.overlapping = header;
        }
    }
}

/// The checks before this one have judged the header of the last batch by now.
void OffsetLedgerCheck::settle()
{
    if (at_.previous && context_.isHeaderDamaged(at_.previous->pos)) {
        at_.odd.reset();
        at_.untallied.reset();
        breakOff({});
        return;
    }
    if (at_.untallied) {
        context_.tally().addBatch(at_.untallied->header, at_.untallied->first, at_.untallied->firstTime);
        at_.untallied.reset();
    }
    if (!at_.odd) {
        return;
    }
    const Oddity odd = *at_.odd;
    at_.odd.reset();
    switch (odd.kind) {
    case Kind::Backwards:
        at_.backwards.add(odd.header, odd.before, odd.epochBefore);
        break;
    case Kind::BelowBase:
        at_.belowBase.add(odd.header, odd.before, odd.epochBefore);
        break;
    case Kind::Overflow:
        at_.overflow.add(odd.header, odd.before, odd.epochBefore);
        break;
    }
}

/// The next segment was walked too: if its data goes on from here, it only has a wrong name.
void OffsetLedgerCheck::checkOverlap()
{
    if (before_ && before_->overlapping && before_->segment->nextBase == at_.segment->base &&
        !context_.isReported("log-wrong-segment-name", at_.segment->log.name)) {
        reportOverlap(context_, *before_->segment, *at_.segment, *before_->overlapping, before_->last);
    }
}

void OffsetLedgerCheck::endSegment(const WalkSummary& /*summary*/)
{
    settle();
    checkOverlap();
    if (!at_.backwards.places.empty()) {
        if (at_.newInRepeat && at_.newInRepeat->from == at_.backwards.before + 1) {
            at_.backwards.repeatsUpTo = at_.newInRepeat->to + -1;
        }
        if (const std::optional<FileContent> log = context_.open(at_.segment->log.name)) {
            const Offset end = expectedEndOf(context_.partition(), *at_.segment);
            at_.backwards.areExactCopies = !removableRepeatsIn(*log, end, run_).empty();
        }
        reportBackwards(context_, *at_.segment, std::move(at_.backwards));
    }
    if (!at_.belowBase.places.empty()) {
        reportBelowBase(context_, *at_.segment, std::move(at_.belowBase));
    }
    // A broker serves overflowing batches at their high offsets, and log recovery keeps them. They were tallied as
    // corrupt, because only the end of the file shows that they are neither foreign nor followed by lower offsets.
    const bool endsWithJump = at_.lastOverflows && at_.segment->isActive() && at_.last && !at_.isInterrupted;
    if (!at_.overflow.places.empty()) {
        reportOverflow(context_, *at_.segment, std::move(at_.overflow), at_.lastOverflows);
    }
    context_.tally().endSegment();
    const bool hasMisdirected = context_.isReported("batch-misdirected", at_.segment->log.name); // tallied as its own
    if (hasMisdirected || endsWithJump) {
        context_.tally().dropSegment();
        tallyBatches(context_.tally(), context_.partition(), *at_.segment, run_);
    }
    if (at_.last) {
        before_ = Before{at_.segment, *at_.last, at_.overlapping};
    }
}

} // namespace

std::unique_ptr<WalkCheck> makeOffsetLedgerCheck(CheckContext& context, const RunContext& run)
{
    return std::make_unique<OffsetLedgerCheck>(context, run);
}

} // namespace core
