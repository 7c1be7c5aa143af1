#pragma once
// Sizes, counts, codecs and keys of a partition, from reading every record once.

#include <array>
#include <cstdint>
#include <optional>

#include "core/base/run_context.h"
#include "core/records/statistics/distinct.h"
#include "core/records/statistics/outliers.h"
#include "core/storage/segment/decode.h"

namespace core {

/// Lengths of some values.
struct SizeStats {
    std::uint64_t count = 0;
    std::uint64_t nulls = 0; // not among the count
    std::uint64_t bytes = 0;
    std::uint64_t smallest = 0; // meaningful with a count
    std::uint64_t largest = 0;
    void add(const std::optional<Bytes>& value);
    void merge(const SizeStats& other);
};

struct CodecStats {
    std::uint64_t batches = 0;
    std::uint64_t storedBytes = 0; // of the records, as they lie in the file
    std::uint64_t bytes = 0;       // of the records, decompressed
    std::uint64_t records = 0;
};

/// The largest of some things, and the first offset where it is.
struct Largest {
    std::uint64_t bytes = 0;
    Offset offset = {}; // meaningful with bytes
    void add(std::uint64_t otherBytes, Offset otherOffset)
    {
        if (otherBytes > bytes) {
            bytes = otherBytes;
            offset = otherOffset;
        }
    }
};

/// The largest of some things, in order; of equal ones the first.
class TopList {
public:
    struct Entry {
        std::uint64_t bytes = 0;
        Offset offset = {};
        friend bool operator==(const Entry&, const Entry&) = default;
    };
    static constexpr std::size_t kMost = 100;

    void add(std::uint64_t bytes, Offset offset)
    {
        if (entries_.size() < kMost || bytes > entries_.back().bytes) {
            insert({bytes, offset});
        }
    }
    void merge(const TopList& other);
    const std::vector<Entry>& entries() const { return entries_; }

private:
    void insert(const Entry& entry);

    std::vector<Entry> entries_;
};

/// How many sizes lie in [2^(i-1), 2^i); at 0 those of 0 bytes.
using SizeHistogram = std::array<std::uint64_t, 40>;

struct PartitionStats {
    std::uint64_t segments = 0;
    std::uint64_t logBytes = 0;
    std::uint64_t damagedBytes = 0;
    std::uint64_t unreadableBytes = 0; // of the batches that touch a page with a read error
    std::uint64_t batches = 0;
    std::uint64_t badCrc = 0;
    std::uint64_t emptyBatches = 0;
    std::uint64_t controlBatches = 0;
    std::uint64_t transactionalBatches = 0;
    std::uint64_t undecodableBatches = 0;
    Largest largestBatch;      // its base offset
    Largest largestRecord;     // key and value of a data record
    std::uint64_t records = 0; // those of control batches too
    std::uint64_t controlRecords = 0;
    std::optional<Offset> firstOffset;
    std::optional<Offset> nextOffset;
    std::optional<TimestampMs> smallestTimestamp; // of records that have one
    std::optional<TimestampMs> largestTimestamp;
    SizeStats keys; // of data records
    SizeStats values;
    SizeStats headers; // header keys and values together, a count each header
    DistinctCounter distinctKeys;
    DistinctCounter distinctProducers;         // ids
    std::array<std::uint64_t, 3> byMagic = {}; // batches
    std::array<CodecStats, 6> byCodec = {};    // by CodecId
    ShapeCounter shapes;
    TopList topBatches;             // base offsets
    TopList topRecords;             // key, value and headers of data records
    SizeHistogram recordSizes = {}; // the same
    std::uint64_t payloadBytes = 0; // the same, all together

    void merge(const PartitionStats& other);
};

/// Reads the given segments of a partition. A segment that cannot be read is told to `failed`. The records
/// below `from` are left out, and so are the bytes of the batches that have only such.
Result<PartitionStats> partitionStats(const PartitionDir& partition, std::span<const Segment> segments,
                                      const RunContext& context, const std::function<void(const Error&)>& failed, std::optional<Offset> from = {});

} // namespace core
