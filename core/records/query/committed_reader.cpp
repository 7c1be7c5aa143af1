// The caller reads a partition in log order, and asks delivers() about each batch. The first open transaction, corrupt
// place or unknown outcome sets `end_`, and nothing is delivered after that. The constructor looks for an open
// transaction in what the caller will not read: first in deleted segments, then in the segments before `from`.
//
// TxnOutcomes tells how the transaction of a batch ends, by reading ahead to the next marker of its producer.
// walkPartition() hands out the batch headers of some segments, block by block, until the callback returns false.

#include "core/records/query/committed_reader.h"

#include <algorithm>

#include "core/broker/fetch/effect_text.h"
#include "core/broker/fetch/transaction_effects.h"
#include "core/format/producer_snapshot.h"

namespace core {

CommittedReader::CommittedReader(const PartitionDir& partition, const TxnOutcomes& outcomes, std::optional<Offset> from,
                                 const RunContext& context)
    : partition_(partition)
    , start_(std::max(from.value_or(Offset{0}), partition.logStart().value_or(Offset{0})))
{
    findEarlierOpen(outcomes, context);
    const Segment* const first = from ? partition.segmentOf(*from) : nullptr;
    // `first` is the segment in which the caller begins. Without one, it skips no segment.
    if (ended() || first == nullptr) {
        return;
    }

    const RunContext quiet{.stop = context.stop, .threads = context.threads};
    // The caller notices a stop by itself.
    static_cast<void>(walkPartition(
        partition, {partition.segments.data(), first}, quiet,
        [&](const Segment& segment, const WalkBlock& block) {
            for (const WalkedBatch& batch : block.batches) {
                if (!ended() && outcomes.of(segment.base, batch.header, quiet) == TxnOutcome::Open) {
                    endAtOpen(batch.header.producerId, batch.header.baseOffset);
                }
            }
            return !ended();
        },
        [](const Segment&, const Result<WalkSummary>&) { return true; }));
}

/// A transaction stays open after retention has deleted its batches. Only the producer snapshot still has it.
void CommittedReader::findEarlierOpen(const TxnOutcomes& outcomes, const RunContext& context)
{
    for (auto newest = partition_.files.rbegin(); newest != partition_.files.rend(); ++newest) {
        const NamedFile& file = *newest;
        // A snapshot from before the first segment is of no use: its transactions may have ended in a deleted segment.
        if (file.name.kind != FileKind::ProducerSnapshot || file.name.state != FileState::Live ||
            partition_.segments.empty() || file.name.base < partition_.segments.front().base) {
            continue;
        }
        const Result<FileContent> content = openFile(partition_, file.entry.name);
        const Result<ProducerSnapshot> snapshot =
            content ? readProducerSnapshot(content.value().bytes()) : content.error();
        if (!snapshot || !snapshot.value().crcValid()) {
            continue;
        }

        // Only the newest valid snapshot counts.
        for (const ProducerEntry& entry : snapshot.value().entries) {
            const Offset first = entry.currentTxnFirstOffset;
            if (first >= Offset{0} && first < partition_.segments.front().base &&
                outcomes.ofEarlier(entry.producerId, context) == TxnOutcome::Open) {
                endAtOpen(entry.producerId, first);
                return;
            }
        }
        return;
    }
}

bool CommittedReader::delivers(const WalkedBatch& batch, TxnOutcome outcome)
{
    const BatchHeader& header = batch.header;
    // A batch before the start does not matter, unless its transaction is open: that holds back all later offsets.
    if (ended() || (header.lastOffset < start_ && outcome != TxnOutcome::Open)) {
        return false;
    }

    if (outcome == TxnOutcome::Open) {
        endAtOpen(header.producerId, header.baseOffset);
    } else if (!batch.crcValid()) {
        endAtCorrupt(header.baseOffset);
    } else if (outcome == TxnOutcome::Unknown && !header.isControl()) {
        end_ = sentence(TR("Stopped at offset %1: the marker of its transaction (producer %2) cannot be "
                           "read, so the outcome is unknown."),
                        {header.baseOffset, arg::number(header.producerId)});
    }

    if (!ended()) {
        passedTo_ = header.nextOffset();
        ++passedBatches_;
    }
    if (ended() || header.isControl() || outcome == TxnOutcome::Aborted) {
        return false;
    }
    last_ = header.lastOffset;
    return true;
}

void CommittedReader::pass(const Segment& segment, const DamagedRange& range)
{
    // Corrupt bytes end the reading, unless they lie before the start or are zeros in whose place no offset is missing.
    // `expected` is the offset after the last good batch before the range, and `nextGood` that of the first one behind
    // it. With `atEnd`, no good batch follows in this file.
    const std::optional<Offset> after = range.atEnd ? segment.nextBase : range.nextGood;
    const bool preallocated = range.kind == DamageKind::ZeroTail && range.zeroBytes == range.bytes &&
                              (!after || after == range.expected.value_or(segment.base));
    if (ended() || preallocated || (after && *after <= start_)) {
        return;
    }
    const Offset offset = range.expected.value_or(segment.base);
    if (range.kind == DamageKind::Unreadable) {
        end_ = sentence(TR("Stopped at offset %1 by a read error. Run seglens check for details."), {offset});
    } else {
        endAtCorrupt(offset);
    }
}

void CommittedReader::endAtOpen(std::int64_t producerId, Offset first)
{
    end_ =
        sentence(TR("read_committed consumers stop at offset %1, the last stable offset: producer %2 "
                    "has an open transaction."),
                 {arg::offset(std::max(first, partition_.logStart().value_or(first)).value), arg::number(producerId)});
}

void CommittedReader::endAtCorrupt(Offset offset)
{
    end_ = sentence(TR("Stopped at offset %1: the log is corrupt there. Run seglens check for details."), {offset});
}

std::vector<Text> CommittedReader::notes() const
{
    std::vector<Text> notes;
    if (ended()) {
        notes.push_back(end_);
    }
    // The checkpoint lags by seconds, and the high watermark moves on after a restart, so it ends nothing.
    if (partition_.highWatermark && last_ >= *partition_.highWatermark) {
        notes.push_back(sentence(TR("The checkpointed high watermark is %1. Consumers receive records at or after "
                                    "that offset only once those records have been replicated."),
                                 {*partition_.highWatermark}));
    }
    return notes;
}

std::vector<Text> CommittedReader::differences(const RunContext& context) const
{
    if (passedTo_ <= start_) {
        return {};
    }
    // Kafka versions differ only at corrupt bytes, and the reading has ended before those.
    ServedLog log(partition_, {.start = start_, .end = {INT64_MAX}}, FetchRules(), context);
    const std::optional<CommittedRead> read = readAsCommitted(log, {.from = start_, .to = passedTo_});
    if (!read) {
        return {};
    }

    std::vector<Text> all = effectSentences(read->effects);
    if (const std::int64_t missed = passedBatches_ - read->fetchedBatches; missed > 0) {
        all.push_back({{TR_N("A consumer that starts at offset %1 misses %n batches."),
                        "A consumer that starts at offset %1 misses %n batch."},
                       {start_},
                       missed});
    }
    for (Text& each : all) {
        each = differenceWarning(each);
    }
    return all;
}

} // namespace core
