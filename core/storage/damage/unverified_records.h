#pragma once
// The records that lists, searches and exports show of the corrupt parts of a segment. This decides what the reader of
// readable_records.h is told, and when a batch needs it at all, so that all of them show the same records.

#include "core/storage/damage/readable_records.h"
#include "core/storage/segment/decode.h"
#include "core/storage/segment/partition.h"
#include "core/storage/segment/txn_outcomes.h"
#include "core/storage/segment/walk.h"

namespace core {

/// Valid until the sink returns.
struct UnverifiedRecord {
    const Record& record;
    /// A stand-in if the header is gone (isStandIn()).
    const BatchHeader& batch;
    std::int64_t index = 0; // among the listed records of its corrupt batch or range
    /// The bytes in which `record.pos` counts, if the batch is compressed.
    Bytes decompressed = {};
};

/// A header that stands for the one of this record, which is gone. Like a message of magic 0, it has no time, producer
/// or sequence.
BatchHeader standInFor(const Record& record, FilePos pos);
bool isStandIn(const BatchHeader& header);
/// Whether nothing proves the offset of the record with this stand-in, which then has all offsets of the corrupt range.
/// The record has one of them, which keeps the order but must not be shown.
bool lacksOffset(const BatchHeader& header);

/// The arguments must outlive it.
class UnverifiedRecords {
public:
    using Sink = std::function<bool(const UnverifiedRecord&)>; // false: enough

    UnverifiedRecords(const PartitionDir& partition, const Segment& segment, const FileContent& log,
                      const RunContext& context);

    /// Returns false if the sink had enough.
    bool read(const DamagedRange& range, const Sink& sink) const;

    /// The records of a batch that fails its CRC. The outcome is Whole unless some of them are left out.
    DecodeOutcome read(const BatchHeader& batch, BatchDecoder& decoder, const Sink& sink) const;

    /// The length of a batch can outlive the rest of its header. If records without a header are readable in it, it
    /// must be read as this range, and not as a batch.
    std::optional<DamagedRange> rangeInPlaceOf(const BatchHeader& batch, BatchDecoder& decoder) const;

    /// Whether read() goes around lost bytes of a batch that fails its CRC, instead of decoding it as it stands.
    bool hasLostBytes(const BatchHeader& batch, BatchDecoder& decoder) const;

    /// The batch of a record of a corrupt range, as filters and tables need it.
    BatchRow batchRowOf(const UnverifiedRecord& found, const TxnOutcomes& outcomes) const;

    CorruptRange corruptRangeOf(const DamagedRange& range) const;
    CorruptRange corruptRangeOf(const BatchHeader& batch) const;

private:
    bool hasOverwrittenBytes(const BatchHeader& batch) const;
    Tri isCompacted() const;

    const PartitionDir& partition_;
    const Segment& segment_;
    const FileContent& log_;
    const RunContext& context_;
};

} // namespace core
