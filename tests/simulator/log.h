#pragma once
// One replica in a simulated broker's memory, and what Kafka does to it. It follows Kafka's rules and uses nothing of
// the product's model of them.

#include <map>
#include <memory>

#include "tests/support/segment_builder.h"

namespace sim {

using test::ByteVector;

struct Batch {
    test::BuiltBatch content; // with every offset delta given
    ByteVector bytes;
    bool intact = true;
    bool failsOnlyFetches = false; // it is not intact, but log recovery keeps it

    std::int64_t first() const { return content.baseOffset; }
    std::int64_t last() const { return content.baseOffset + content.lastOffsetDelta.value_or(0); }
    std::int64_t offsetOf(const test::BuiltRecord& record) const { return first() + record.offsetDelta.value_or(0); }
    bool isMarker() const { return content.control && content.transactional && !content.records.empty(); }
    bool isAbort() const { return isMarker() && content.records[0].key.value_or("").ends_with('\0'); }
};
using BatchPtr = std::shared_ptr<const Batch>;

BatchPtr makeBatch(test::BuiltBatch content);

struct AbortedTransaction {
    std::int64_t producerId;
    std::int64_t first;
    std::int64_t last;
    std::int64_t stable;
};

struct Segment {
    std::int64_t base = 0;
    std::vector<BatchPtr> batches = {};
    std::vector<AbortedTransaction> aborted = {};
    std::optional<std::int64_t> misleadsAt = {}; // the first offset whose index entry makes a fetch skip or fail
    bool isIndexAhead = false;                   // the last entry of its offset index points beyond its whole batches

    std::size_t bytes() const;
    std::int64_t newestTime() const;
};

using Producers = std::map<std::int64_t, test::ProducerState>;

/// Returns the transaction that the batch aborts.
std::optional<AbortedTransaction> replay(Producers& producers, const Batch& batch);

/// What the leaders of a partition have uploaded to tiered storage, in that order. Null if it is not tiered.
using RemoteSegments = std::shared_ptr<std::vector<Segment>>;

struct Log {
    std::string topicId = {};
    std::size_t segmentBytes = 1U << 30U;
    RemoteSegments remote = {};
    std::vector<Segment> segments = {Segment{}};
    std::map<std::int32_t, std::int64_t> epochs = {};
    std::map<std::int64_t, Producers> snapshots = {};
    Producers producers = {};
    std::int64_t start = 0;
    std::int64_t end = 0;
    std::int64_t highWatermark = 0;
    std::int64_t flushed = 0;
    std::int64_t cleanedTo = 0;

    std::vector<BatchPtr> batches() const;
    /// The batches below the first local segment that it can read from tiered storage. It finds them by leader epoch.
    std::vector<BatchPtr> remoteBatches() const;
    /// The offset after the last uploaded one.
    std::int64_t uploadedEnd() const;
    /// The last stable offset.
    std::int64_t stableEnd() const;
    /// -1 if it is unknown.
    std::int32_t epochAt(std::int64_t offset) const;
    /// From the newest snapshot up to the offset and the batches after it. Drops the later snapshots.
    Producers producersAt(std::int64_t offset);

    void append(const BatchPtr& batch);
    void roll(std::int64_t base);
    void beginEpoch(std::int32_t epoch, std::int64_t offset);
    void truncateTo(std::int64_t offset);
    void restartAt(std::int64_t offset);
    void advanceStart(std::int64_t offset);
    /// Deletes the segments below the log start, and those whose records are all older than `oldestKept`. A tiered log
    /// deletes the uploaded ones instead, and keeps its start.
    void retain(std::int64_t oldestKept);
    /// One pass of the cleaner.
    void compact(std::int64_t now, std::int64_t deleteRetentionMs);
    /// Truncates by leader epoch and fetches the rest. False if it can't catch up.
    bool follow(const Log& leader);
};

} // namespace sim
