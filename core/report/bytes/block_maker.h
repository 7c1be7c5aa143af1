#pragma once
// Makes single blocks of one batch or corrupt range: their fields, their words and their rows.

#include "core/report/bytes/byte_rows.h"
#include "core/storage/damage/corrupt_parts.h"

namespace core {

/// Records that lie end to end, and what is known about them.
struct RecordSource {
    std::shared_ptr<const void> owner = {}; // of decompressed bytes
    Bytes bytes = {};                       // what their positions count in
    BatchRow batch = {};                    // only its base offset is known unless `hasHeader`
    bool hasHeader = true;
    bool hasOffsets = true;
    BlockState state = BlockState::None;

    bool isDecompressed() const { return batch.header.codec() != CodecId::None; }
};

struct LocatedRecord {
    std::uint64_t pos = 0;
    std::uint64_t length = 0;
    Offset offset = {};
    std::optional<std::int64_t> number = {}; // in an intact batch
};

/// Cheap to copy. The references must outlive it.
struct BlockMaker {
    const ByteRowsRequest& request;
    const InternalDecoder& decoder;
    const BatchFilter& filter;
    FileContent log;
    Offset segment = {};
    std::uint64_t unit = 0;
    bool isInFault = false;
    bool isInReadError = false; // that fault is no corruption
    std::optional<FlippedBit> flip = {};

    BytePlace placeOf(const RecordSource& source, std::uint64_t pos) const;
    bool isRunOpen(const BytePlace& first) const;
    /// What a finding says about a field of this batch header; empty if there is nothing to say.
    Text wrongFieldOf(const BatchHeader& header) const;
    std::vector<ByteSpan> wrongBytesIn(ByteSpan span) const;

    /// Without bytes.
    ByteBlock heading(Text headline, Text note) const;
    /// Also the wrapper of old messages, or an old message that is corrupt.
    ByteBlock header(ByteSpan span, const std::optional<BatchRow>& batch, BlockState state) const;
    ByteBlock compressed(ByteSpan span, const BatchHeader& batch, Text note) const;
    ByteBlock record(const RecordSource& source, const LocatedRecord& located) const;
    /// Stands for the `count` records from `first` to `last`.
    ByteBlock run(const RecordSource& source, const LocatedRecord& first, const LocatedRecord& last, std::int64_t count,
                  bool followsRecords) const;
    /// Stands for several parts of a corrupt range.
    ByteBlock foldedParts(ByteSpan span, std::int64_t readable) const;
    /// The bytes after the last record that can be decoded.
    ByteBlock undecodable(const RecordSource& source, ByteSpan span, Text why) const;

    ByteBlock brokenRecord(const CorruptPart& part) const;
    /// `next` has the records that follow.
    ByteBlock recordEnd(const CorruptPart& part, const CorruptPart& next) const;
    ByteBlock zeros(const CorruptPart& part) const;
    ByteBlock invalid(ByteSpan span) const;
    ByteBlock unreadable(ByteSpan span) const;
    /// The readable bytes of a batch that has unreadable ones.
    ByteBlock besideUnreadable(ByteSpan span) const;

private:
    ByteBlock begin(BlockKind kind, const BytePlace& place, ByteSpan span, bool isFault) const;
    ByteBlock finish(ByteBlock block, Bytes bytes) const;
};

/// "Batch 14,235"
Text batchTitleText(Offset base);
/// "14,237 to 14,247"
Text offsetRangeText(Offset first, Offset last);

} // namespace core
