#include "core/diagnosis/offsets/offset_jumps.h"

#include <algorithm>
#include <bit>
#include <cstdlib>

#include "core/storage/segment/lookup.h"

namespace core {

namespace {

/// The part before the gap must still be whole. If the very first batch overflowed, there is no such part.
bool wasSplitAt(OffsetSpan gap, const PartitionDir& partition, const GivenUp& repairs)
{
    const auto& logs = repairs.splitLogs;
    const Segment* const before = partition.segmentOf(gap.from + -1);
    const auto wasLeftWith = [&logs](const std::string& name, std::uint64_t bytes) {
        const auto found = logs.find(name);
        return found != logs.end() && found->second == bytes;
    };
    const bool beginsThere = (before != nullptr && wasLeftWith(before->log.name, before->log.size)) ||
                             wasLeftWith(segmentFileName(gap.from, ".log"), 0);
    return beginsThere && logs.contains(segmentFileName(gap.to, ".log"));
}

std::optional<BatchHeader> batchBesideGap(Offset offset, const PartitionDir& partition, const RunContext& context)
{
    const Result<LookupResult> found = findOffset(partition, offset, context.withoutProgress(), {.withTruth = false});
    if (!found || !found.value().broker || found.value().broker->batch.baseOffset > offset) {
        return std::nullopt;
    }
    return found.value().broker->batch;
}

/// Producers choose the timestamps, so this alone proves nothing.
bool isTooSoonFor(OffsetSpan gap, const BatchHeader& before, const BatchHeader& after)
{
    constexpr std::int64_t kMostRecordsPerMs = 10'000; // several times what a partition can take
    const bool areTimesKnown = before.maxTimestamp >= TimestampMs{0} && after.maxTimestamp >= TimestampMs{0};
    return areTimesKnown && std::abs(after.maxTimestamp - before.maxTimestamp) < gap.size() / kMostRecordsPerMs;
}

bool isNextBatchOfProducer(const BatchHeader& before, const BatchHeader& after)
{
    return before.baseSequence >= 0 && before.producerId == after.producerId &&
           before.producerEpoch == after.producerEpoch && after.baseSequence == addToSequence(before.lastSequence(), 1);
}

} // namespace

AccountRange withJumpConsidered(AccountRange gap, Offset segmentAfter, const PartitionDir& partition,
                                const GivenUp& repairs, const RunContext& context)
{
    // A producer snapshot can be left from before the jump, but an index shows a segment that had records.
    const auto isIndex = [](const Witness& each) { return each.isOrphan() && each.kind != Witness::Kind::Snapshot; };
    const OffsetSpan offsets = gap.offsets;
    if (gap.state != OffsetState::Missing || offsets.size() < kLeastOffsetJump ||
        std::ranges::any_of(gap.witnesses, isIndex)) {
        return gap;
    }

    const std::optional<BatchHeader> before = batchBesideGap(offsets.from + -1, partition, context);
    const std::optional<BatchHeader> after = batchBesideGap(offsets.to, partition, context);
    const bool isTooSoon = before && after && isTooSoonFor(offsets, *before, *after);
    const bool overflows = segmentAfter <= offsets.from && offsets.to - segmentAfter > INT32_MAX;
    if (overflows || wasSplitAt(offsets, partition, repairs) || (isTooSoon && isNextBatchOfProducer(*before, *after))) {
        return {.offsets = offsets, .state = OffsetState::Skipped, .location = gap.location};
    }

    const bool isOneBit = std::has_single_bit(static_cast<std::uint64_t>(offsets.size()));
    gap.inferred = gap.inferred || (gap.unless == AccountRange::Unless::Nothing && (isOneBit || isTooSoon));
    return gap;
}

} // namespace core
