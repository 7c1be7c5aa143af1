#pragma once
// What the bytes of a partition are: by part, by record size and by key. It comes from one reading of the log, in
// memory that grows only with the number of segments.

#include <cstdint>
#include <optional>
#include <vector>

#include "core/base/run_context.h"
#include "core/broker/cleanup/retention.h"
#include "core/remedy/size/field_sizes.h"
#include "core/remedy/size/size_classes.h"
#include "core/remedy/size/top_keys.h"
#include "core/storage/segment/partition.h"

namespace core {

/// The parts of records are uncompressed.
struct SizeParts {
    std::uint64_t values = 0;
    std::uint64_t keys = 0;
    std::uint64_t headers = 0;
    std::uint64_t overhead = 0;   // batch headers, the framing of records, and transaction markers
    std::uint64_t indexes = 0;    // without the space that is preallocated
    std::uint64_t unreadable = 0; // corrupt, or in a file that could not be opened

    std::uint64_t total() const { return values + keys + headers + overhead + indexes + unreadable; }
};

struct SizedRecord {
    Offset offset = {};
    std::optional<KeptKey> key = {};
    std::uint64_t bytes = 0;
};

/// A few records that are much larger than the others, and hold a good part of the bytes.
struct LargeRecords {
    std::size_t fromClass = 0;
    RecordTally tally = {};
    RecordTally others = {};
    std::optional<FieldShare> largestField = {};
};

/// The data records of one segment, from the log start offset on.
struct SegmentRecords {
    std::uint64_t records = 0;
    std::uint64_t expired = 0;
    bool isComplete = false; // all its batches could be read
};

struct SizeProfile {
    static constexpr std::size_t kListed = 20; // largest records, and top keys

    std::uint64_t logBytes = 0;
    SizeParts parts = {};

    std::uint64_t dataBatches = 0;
    std::uint64_t dataBatchBytes = 0;       // on disk, without transaction markers
    std::uint64_t compressedBatchBytes = 0; // on disk
    CodecId mainCodec = CodecId::None;      // the one with the most compressed bytes
    std::uint64_t largestBatchBytes = 0;
    Offset largestBatch = {}; // its base offset
    Offset largestBatchLast = {};

    SizeClasses records = {}; // without control records
    std::optional<LargeRecords> large = {};
    std::vector<SizedRecord> largestRecords = {};
    /// The schemas that Kafka Connect repeats in JSON keys and values, uncompressed. Estimated from a sample.
    std::uint64_t connectKeySchemaBytes = 0;
    std::uint64_t connectValueSchemaBytes = 0;

    std::uint64_t keyedRecords = 0;
    std::uint64_t distinctKeys = 0;
    bool isKeyCountExact = true;
    std::vector<KeyBytes> topKeys = {};
    bool areTopKeysExact = true;

    std::vector<SegmentRecords> segments = {}; // as those of the partition
    ActiveSegmentEnd activeSegmentEnd = {};

    std::uint64_t diskBytes() const { return logBytes + parts.indexes; }
    std::uint64_t connectSchemaBytes() const { return connectKeySchemaBytes + connectValueSchemaBytes; }
    bool isCompressed() const { return compressedBatchBytes > 0; }
};

/// Records with a timestamp before `expiredBefore` count as expired. Reports its progress in bytes. What cannot be read
/// is counted as such. Error: Cancelled.
Result<SizeProfile> readSizeProfile(const PartitionDir& partition, TimestampMs expiredBefore,
                                    const RunContext& context);

} // namespace core
