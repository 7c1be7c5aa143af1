// Producers, transactions, transaction indexes and producer snapshots: one replay of producer state feeds all checks.

#include "core/diagnosis/producers/producers_check.h"

#include "core/diagnosis/producers/marker_findings.h"
#include "core/diagnosis/producers/open_transactions.h"
#include "core/diagnosis/producers/producer_batches.h"
#include "core/diagnosis/producers/producer_habits.h"
#include "core/diagnosis/producers/snapshot_walk.h"
#include "core/diagnosis/producers/txn_index_walk.h"
#include "core/format/inner_message.h"
#include "core/storage/segment/segment_outline.h"

namespace core {

namespace {

const ReplayStep kNothing;

class ProducersCheck : public BatchCheck<ProducersCheck> {
public:
    ProducersCheck(CheckContext& context, const RunContext& run)
        : context_(context)
        , run_(run)
        , batches_(context, replay_)
        , habits_(context, replay_)
        , txnIndex_(context)
        , snapshots_(context, replay_)
    {
        const std::vector<Segment>& segments = context.partition().segments;
        if (!segments.empty()) {
            replay_.start(segments.front().base == Offset{0}, context.partition().logStart().value_or(Offset{0}));
            expected_ = segments.front().base;
        }
    }

    void startSegment(const Segment& segment) override
    {
        segment_ = &segment;
        batches_.start(segment);
        txnIndex_.start(segment);
    }

    void plainRun(const PlainRun& plain) override
    {
        const Offset last = plain.last().header.lastOffset;
        if (snapshots_.isDue(last) || txnIndex_.isDue(last)) {
            run(plain.batches);
            return;
        }
        batch(plain.first(), true);
        const std::span<const SequencedBatch> middle = plain.batches.subspan(1, plain.batches.size() - 2);
        if (plain.anyProducer) {
            takeInSequence(middle);
        } else {
            batches_.noteIdentical(middle, plain.timestampsRise);
        }
        expected_ = plain.last().header.baseOffset;
        batch(plain.last(), true);
    }

    void batch(const WalkedBatch& batch, bool inSequence)
    {
        const BatchHeader& header = batch.header;
        if (!batch.crcValid() || !inSequence || header.magic < 0 || header.magic > 2) {
            misplaced_ = misplaced_ || batch.crcValid();
            if (batch.crcValid() && header.lastOffset < segment_->base) {
                snapshots_.skipTo(header.nextOffset()); // an older one would make this batch look lost
            }
            lose();
            return;
        }
        reach(header);
        expected_ = header.nextOffset();
        if (batch.mergedRecordsOfProducer > 0 && header.producerId >= 0) {
            replay_.skipSequencesBefore(header);
        } else if (batch.mergedRecordsOfProducer > 0) {
            batches_.forgetFingerprints();
        }
        if (batch.isMerged()) {
            habits_.takeData(header);
            txnIndex_.batch(header, kNothing, replay_.isExact());
        } else if (header.producerId >= 0) {
            takeProducers(header);
        } else {
            batches_.withoutProducer(header);
            habits_.endRun();
            txnIndex_.batch(header, kNothing, replay_.isExact());
        }
    }

    void damage(const DamagedRange&) override { lose(); }

    void endSegment(const WalkSummary&) override
    {
        txnIndex_.end();
        batches_.end();
    }

    void unreadable(const Segment& segment) override
    {
        lose();
        snapshots_.skipTo(segment.nextBase.value_or(segment.base));
        txnIndex_.unreadable();
        misplaced_ = true;
    }

    void endPartition() override
    {
        const bool openAtEnd = hasOpenTransaction() && expected_ && isKnownBeyond(context_.partition(), *expected_);
        if (!misplaced_ && (cutByCorruption_ || openAtEnd || (cutByGap_ && context_.compacted() != Tri::Yes))) {
            reportLostMarkers(context_, run_);
        }
        batches_.endPartition();
        habits_.endPartition();
        snapshots_.endPartition(expected_);
        reportOpenTransactions(context_, replay_, expected_);
    }

private:
    void takeInSequence(std::span<const SequencedBatch> batches)
    {
        for (const SequencedBatch& each : batches) {
            const BatchHeader& header = each.batch->header;
            if (!txnIndex_.awaits(header.producerId) && replay_.takeNext(header)) {
                snapshots_.sawProducer(header.maxTimestamp);
                habits_.takeData(header);
            } else {
                expected_ = header.baseOffset;
                batch(*each.batch, true);
            }
        }
    }

    void takeProducers(const BatchHeader& header)
    {
        const bool wasExact = replay_.isExact();
        batches_.before(header);
        snapshots_.sawProducer(header.maxTimestamp);
        const ReplayStep step = header.isControl() ? takeMarker(header) : replay_.take({}, header);
        batches_.after(header, step, wasExact);
        habits_.take(header, step);
        txnIndex_.batch(header, step, wasExact);
    }

    ReplayStep takeMarker(const BatchHeader& header)
    {
        const BatchInBytes marker = locateBatch(context_.walkedSegment(), header);
        return replay_.take(marker.bytes, marker.header);
    }

    /// A compressed wrapper of an old format does not tell where its offsets begin.
    void reach(const BatchHeader& header)
    {
        const Offset next = isWrapper(header) && expected_ ? *expected_ : header.baseOffset;
        cutByGap_ = cutByGap_ || (next > expected_ && hasOpenTransaction());
        if (!expected_ || next > *expected_ || (next == *expected_ && snapshots_.isDue(next))) {
            snapshots_.reach(next, expected_);
        }
    }

    bool hasOpenTransaction() const { return !replay_.state().openTransactions().empty(); }

    void lose()
    {
        cutByCorruption_ = cutByCorruption_ || hasOpenTransaction();
        replay_.lose();
        habits_.endRun();
        txnIndex_.damage();
        expected_.reset();
    }

    CheckContext& context_;
    const RunContext& run_;
    ProducerReplay replay_;
    ProducerBatches batches_;
    ProducerHabits habits_;
    TxnIndexWalk txnIndex_;
    SnapshotWalk snapshots_;
    const Segment* segment_ = nullptr;
    std::optional<Offset> expected_; // next offset; nothing behind lost bytes
    // A transaction was open there, so its marker may be lost.
    bool cutByCorruption_ = false;
    bool cutByGap_ = false;
    bool misplaced_ = false; // which offsets are missing is not known
};

} // namespace

std::unique_ptr<WalkCheck> makeProducersCheck(CheckContext& context, const RunContext& run)
{
    return std::make_unique<ProducersCheck>(context, run);
}

} // namespace core
