#include "core/diagnosis/replicas/uncommitted_end.h"

#include <algorithm>
#include <cstdlib>
#include <functional>

#include "core/diagnosis/replica_states/acks_one.h"
#include "core/diagnosis/replica_survey/partition_assignment.h"
#include "core/storage/segment/lookup.h"

namespace core {

namespace {

constexpr std::int64_t kReplicaLagTimeMaxMs = 30'000; // Kafka's default

/// Returns the position of a batch that ends before `offset`, or else 0.
std::uint64_t indexedPositionBelow(const PartitionDir& files, const Segment& segment, Offset offset)
{
    const OffsetIndexView index(openFileOrEmpty(files, segment.index), segment.base);
    for (std::size_t slot = index.entries(); slot > 0; --slot) {
        if (const auto entry = index.at(slot - 1); entry.offset < offset) {
            return static_cast<std::uint64_t>(entry.position);
        }
    }
    return 0;
}

/// What the batch headers say, from the last committed batch on.
struct HeadersOfEnd {
    Offset idempotentUntil = {}; // a producer ID needs acks=all
    Offset readUntil = {};
    bool hasCommittedBatch = false;
    TimestampMs earliest = {INT64_MAX};
    TimestampMs latest = {0};
    std::int64_t appendedMs = 0; // the time of the file with the last batch

    void add(const BatchHeader& batch, Offset highWatermark)
    {
        if (batch.producerId >= 0 && batch.baseOffset == idempotentUntil) {
            idempotentUntil = batch.nextOffset();
        }
        readUntil = batch.nextOffset();
        if (batch.maxTimestamp.value >= 0) {
            hasCommittedBatch |= batch.baseOffset < highWatermark;
            earliest = std::min(earliest, batch.maxTimestamp);
            latest = std::max(latest, batch.maxTimestamp);
        }
    }

    std::int64_t durationMs() const { return latest.value - earliest.value; }
};

/// Visits the batches from the last committed one on, for as long as `visit` returns true. Of a very long end, the
/// beginning tells enough.
void visitBatchesOfEnd(const PartitionDir& files, Offset highWatermark,
                       const std::function<bool(const BatchHeader&, const Segment&)>& visit)
{
    const auto later = std::ranges::lower_bound(files.segments, highWatermark, {}, &Segment::base);
    const auto ofLastCommitted = later == files.segments.begin() ? later : std::prev(later);

    int batchesLeft = 1'000'000;
    for (const Segment& segment : std::span(ofLastCommitted, files.segments.end())) {
        const Result<FileContent> log = openFile(files, segment.log.name);
        if (!log) {
            return;
        }

        const Bytes bytes = log.value().bytes();
        std::optional<BatchHeader> batch = batchAt(bytes, indexedPositionBelow(files, segment, highWatermark));
        for (; batch; batch = batchAt(bytes, batch->end())) {
            const bool isOfEnd = batch->nextOffset() >= highWatermark;
            if ((isOfEnd && !visit(*batch, segment)) || --batchesLeft == 0) {
                return;
            }
        }
    }
}

HeadersOfEnd readHeadersOfEnd(const PartitionDir& files, Offset highWatermark)
{
    HeadersOfEnd headers{.idempotentUntil = highWatermark};
    visitBatchesOfEnd(files, highWatermark, [&](const BatchHeader& batch, const Segment& segment) {
        headers.add(batch, highWatermark);
        headers.appendedMs = segment.log.mtimeMs;
        const bool isSettled =
            headers.durationMs() > kReplicaLagTimeMaxMs && headers.idempotentUntil < headers.readUntil;
        return !isSettled;
    });
    return headers;
}

/// Returns UncommittedEnd::idempotentFrom.
std::optional<Offset> startOfIdempotentEnd(const PartitionDir& files, Offset highWatermark, Offset logEnd)
{
    Offset start = highWatermark;
    Offset readUntil = highWatermark;
    visitBatchesOfEnd(files, highWatermark, [&](const BatchHeader& batch, const Segment& /*segment*/) {
        const bool followsUnreadBatches = batch.baseOffset > readUntil;
        if (batch.producerId < 0) {
            start = batch.nextOffset();
        } else if (followsUnreadBatches) {
            start = batch.baseOffset;
        }
        readUntil = batch.nextOffset();
        return true;
    });
    return readUntil >= logEnd ? std::optional(start) : std::nullopt;
}

/// Brokers that are stopped under load leave the ISR one by one, so the last one keeps the requests of that moment.
/// Producers can set any timestamp, so a time of the broker's must confirm theirs.
bool wasWrittenInOneMoment(const HeadersOfEnd& headers, const Broker& broker)
{
    constexpr std::int64_t kMomentMs = 500;
    constexpr std::int64_t kDeliveryMs = 10'000; // a busy producer queues its records

    const auto isConfirmedBy = [&headers](std::int64_t timeMs) {
        return timeMs > 0 && std::abs(timeMs - headers.latest.value) <= kDeliveryMs;
    };
    const bool isConfirmedByStop =
        broker.cluster && broker.cluster->lastTime && isConfirmedBy(broker.cluster->lastTime->value);
    return headers.hasCommittedBatch && headers.durationMs() <= kMomentMs &&
           (isConfirmedBy(headers.appendedMs) || isConfirmedByStop);
}

} // namespace

UncommittedEnd uncommittedEndOf(const ReplicaState& state, const PartitionDir& files, const Broker& broker,
                                bool getsCompared)
{
    if (!state.highWatermark || *state.highWatermark >= state.end) {
        return {};
    }

    UncommittedEnd uncommitted;
    if (state.cleanShutdown) {
        const HeadersOfEnd headers = readHeadersOfEnd(files, *state.highWatermark);
        uncommitted.wasInFlight = headers.idempotentUntil >= state.end ||
                                  (headers.readUntil >= state.end && wasWrittenInOneMoment(headers, broker));
        uncommitted.outlastsLag = headers.durationMs() > kReplicaLagTimeMaxMs;
    }
    if (getsCompared && !broker.wasRunning()) {
        uncommitted.idempotentFrom = startOfIdempotentEnd(files, *state.highWatermark, state.end);
    }
    if (const auto own =
            broker.cluster ? assignmentOf(*broker.cluster, files.dir, broker.settingsOf(files)) : std::nullopt) {
        uncommitted.lastIsr = lastIsrOf(*own, state);
    }
    return uncommitted;
}

} // namespace core
