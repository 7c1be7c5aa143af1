#include "core/broker/fetch/transaction_effects.h"

#include <algorithm>

#include "core/broker/fetch/consumer.h"

namespace core {

namespace {

constexpr std::size_t kMostUndecidedProducers = 8192;

class MarkerComparison {
public:
    explicit MarkerComparison(const CommittedRange& range)
        : range_(range)
    {
    }

    bool take(const ConsumedBatch& batch)
    {
        const BatchHeader& header = batch.header;
        const bool isInRange = header.baseOffset < range_.to;
        read_.fetchedBatches += std::int64_t{isInRange};
        bytesBehind_ += isInRange ? 0 : header.size;

        if (batch.marker == ControlType::Abort || batch.marker == ControlType::Commit) {
            decide(batch);
        } else if (isInRange && header.isTransactional() && !header.isControl() && header.count > 0) {
            const Offset from = std::max(header.baseOffset, range_.from);
            undecided_[header.producerId].add(
                {.kind = batch.isDropped ? FetchEffect::Kind::HidesCommitted : FetchEffect::Kind::ShowsAborted,
                 .from = from,
                 .to = header.nextOffset(),
                 .records = std::clamp<std::int64_t>(header.nextOffset() - from, 0, header.count)});
        }
        const bool awaitsMarker = !undecided_.empty() && bytesBehind_ < kMostBytesAroundRange;
        return (isInRange || awaitsMarker) && !hasOverflowed();
    }

    bool hasOverflowed() const { return undecided_.size() > kMostUndecidedProducers; }

    CommittedRead finish(const ConsumerEnd& end) &&
    {
        const bool hasPassedRange = end.reason == ConsumerEnd::Reason::Stopped && undecided_.empty();
        read_.isComplete = end.reason == ConsumerEnd::Reason::LogEnd || hasPassedRange;
        if (end.reason == ConsumerEnd::Reason::Stall && end.position < range_.to) {
            read_.effects.add({.kind = FetchEffect::Kind::Stalls, .from = end.position, .to = end.position + 1});
        }
        std::ranges::sort(read_.effects.ranges, {}, &FetchEffect::from);
        return std::move(read_);
    }

private:
    void decide(const ConsumedBatch& marker)
    {
        const auto transaction = undecided_.extract(marker.header.producerId);
        if (transaction.empty() || !range_.counts(marker.segment)) {
            return;
        }
        const FetchEffect::Kind wrong =
            marker.marker == ControlType::Abort ? FetchEffect::Kind::ShowsAborted : FetchEffect::Kind::HidesCommitted;
        for (const FetchEffect& effect : transaction.mapped().ranges) {
            if (effect.kind == wrong) {
                read_.effects.add(effect);
            }
        }
    }

    const CommittedRange& range_;
    CommittedRead read_;
    /// By producer: the effects of its transaction if the marker contradicts what the consumer did with the batches.
    std::map<std::int64_t, ConsumerEffects> undecided_;
    std::uint64_t bytesBehind_ = 0;
};

/// Behind corrupt bytes, the broker's search can go astray until the next index entry.
Offset firstFetchableOffset(ServedLog& log, Offset from)
{
    const FetchResponse response = log.fetch({.offset = from});
    const std::optional<BatchHeader> batch = readBatchHeader(response.log.bytes(), response.position);
    const Segment* const segment = log.partition().segmentOf(from);
    if (segment == nullptr ||
        (batch && batch->baseOffset <= from && validBatchAt(response.log.bytes(), response.position))) {
        return from;
    }
    return searchStartOf(log.open(*segment).index, from, log.rules()).sameBelow;
}

} // namespace

std::optional<CommittedRead> readAsCommitted(ServedLog& log, const CommittedRange& range)
{
    MarkerComparison comparison(range);
    const ConsumerEnd end = consume(log, {.offset = range.from, .readCommitted = true, .maxBytes = range.fetchBytes},
                                    {.batch = [&](const ConsumedBatch& batch) { return comparison.take(batch); }});
    if (!log.isReliable() || comparison.hasOverflowed()) {
        return std::nullopt;
    }
    return std::move(comparison).finish(end);
}

std::optional<ConsumerEffects> readWithSmallFetches(ServedLog log, const Segment& segment, CommittedRange range)
{
    constexpr std::uint64_t kFetchesInSegment = 4096;
    range.fetchBytes = segment.log.size / kFetchesInSegment + 1; // a response has at least one batch
    std::optional<CommittedRead> read = readAsCommitted(log, range);
    if (!read || !read->isComplete || !read->effects.isHarmful()) {
        return std::nullopt;
    }
    read->effects.dependsOnFetchStart = true;
    for (FetchEffect& each : read->effects.ranges) {
        each.isExact = false;
    }
    return std::move(read->effects);
}

std::optional<ConsumerEffects> readIntactPartsAsCommitted(ServedLog& log, std::span<const CommittedRange> intact)
{
    ConsumerEffects effects{.isPartial = true};
    for (const CommittedRange& range : intact) {
        MarkerComparison comparison(range);
        Offset next = firstFetchableOffset(log, range.from);
        const auto take = [&](const ConsumedBatch& batch) {
            // The header behind the range is corrupt, so its own offsets cannot tell that the range has ended.
            const bool isIntact = std::exchange(next, batch.header.nextOffset()) < range.to && next <= range.to;
            return isIntact && comparison.take(batch);
        };
        consume(log, {.offset = next, .readCommitted = true}, {.batch = take});

        const CommittedRead read = std::move(comparison).finish({ConsumerEnd::Reason::Stopped});
        for (const FetchEffect& each : read.effects.ranges) {
            effects.add(each);
        }
    }
    return log.isReliable() ? std::optional(std::move(effects)) : std::nullopt;
}

} // namespace core
