// One pass over the log gives a span for each transaction. A log can have millions, so the offsets are divided into
// kBuckets buckets, and the spans that start in the same bucket and have the same state are merged.

#include "core/report/analyses/transaction_spans.h"

#include <algorithm>
#include <map>

#include "core/diagnosis/producers/open_transactions.h"
#include "core/report/analyses/sheet.h"

namespace core {

namespace {

/// Whether the log is worth reading. A small one always is.
bool mayHaveTransactions(const PartitionDir& partition)
{
    constexpr std::uint64_t kAlwaysReadBytes = std::uint64_t{64} << 20;
    const auto showsOne = [&partition](const Segment& segment) {
        return segment.txnIndex ||
               glanceSegment(partition, segment).firstBatch.value_or(BatchHeader{}).isTransactional();
    };
    if (partition.logBytes() <= kAlwaysReadBytes || std::ranges::any_of(partition.segments, showsOne)) {
        return true;
    }

    // A snapshot has a coordinator epoch for each producer that has had a transaction marker.
    const auto newest = std::find_if(partition.files.rbegin(), partition.files.rend(),
                                     [](const NamedFile& file) { return file.entry.name.ends_with(".snapshot"); });
    if (newest == partition.files.rend()) {
        return false;
    }
    const Result<FileContent> file = openFile(partition, newest->entry.name);
    const Result<ProducerSnapshot> snapshot = file ? readProducerSnapshot(file.value().bytes()) : file.error();
    return snapshot && std::ranges::any_of(snapshot.value().entries, [](const ProducerEntry& entry) {
               return entry.coordinatorEpoch >= 0 || entry.currentTxnFirstOffset.value >= 0;
           });
}

/// %3 is the number of transactions in a merged span, and else the producer.
const char* transactionSpanPattern(TransactionSpan::State state, bool merged)
{
    switch (state) {
    case TransactionSpan::State::Committed:
        return merged ? TR("%3 committed transactions: offsets %1 to %2")
                      : TR("Committed transaction of producer %3: offsets %1 to %2");
    case TransactionSpan::State::Aborted:
        return merged ? TR("%3 aborted transactions: offsets %1 to %2")
                      : TR("Aborted transaction of producer %3: offsets %1 to %2");
    case TransactionSpan::State::Open:
        break;
    }
    return merged ? TR("%3 open transactions: they block offsets %1 to %2")
                  : TR("Open transaction of producer %3: blocks offsets %1 to %2");
}

} // namespace

Result<std::vector<TransactionSpan>> transactionSpans(const PartitionDir& partition, const RunContext& context)
{
    using State = TransactionSpan::State;
    constexpr std::int64_t kBuckets = 8192;
    std::vector<TransactionSpan> spans;
    if (partition.segments.empty() || !mayHaveTransactions(partition)) {
        return spans;
    }

    const Offset start = partition.segments.front().base;
    const std::int64_t width =
        std::max<std::int64_t>(0, glanceLogEnd(partition).value_or(start) - start) / kBuckets + 1;
    std::map<std::pair<std::int64_t, State>, TransactionSpan> buckets;
    const auto add = [&](const TransactionSpan& span) {
        // A span can start outside the log, as when retention has deleted the first batch of its transaction.
        const auto [at, added] = buckets.try_emplace(
            {std::clamp<std::int64_t>((span.first - start) / width, -1, +kBuckets), span.state}, span);
        if (TransactionSpan& merged = at->second; !added) {
            merged = {.first = std::min(merged.first, span.first),
                      .last = std::max(merged.last, span.last),
                      .state = span.state,
                      .producerId = -1,
                      .count = merged.count + 1};
        }
    };

    // The callback gets each marker that ends a transaction. `step.closed` is that transaction's first offset.
    const OpenTransactions open = findOpenTransactions(
        partition, context, [&](const Segment&, const BatchHeader& marker, const ReplayStep& step) {
            add({*step.closed, marker.lastOffset, step.abort ? State::Aborted : State::Committed, marker.producerId});
        });
    if (context.stopRequested()) {
        return Error{Errc::Cancelled, "stopped"};
    }
    for (const OpenTransaction& each : open.list) {
        add({each.producer.currentTxnFirstOffset, open.end + -1, State::Open, each.producer.producerId});
    }

    spans.reserve(buckets.size());
    for (const auto& [bucket, span] : buckets) {
        spans.push_back(span);
    }
    std::ranges::stable_sort(spans, {}, &TransactionSpan::first);
    return spans;
}

Text spanText(const TransactionSpan& span)
{
    const bool merged = span.count > 1;
    const TextArg countOrProducer = merged ? cell::count(span.count) : arg::number(span.producerId);
    return sentence(transactionSpanPattern(span.state, merged), {span.first, span.last, countOrProducer});
}

} // namespace core
