#pragma once
// The parts of one unit of a log, in the order of their rows. A part says only what stands where, and is cheap.
// block_maker.h decodes it into a block, which is done only for those that are shown.

#include <deque>
#include <variant>

#include "core/report/bytes/byte_rows.h"
#include "core/storage/segment/record_stream.h"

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

namespace part {

/// Stands for a unit whose bytes cannot be shown.
struct Notice {
    Text sentence = {};
};
/// Also the wrapper of old messages, or an old message that is corrupt.
struct Header {
    ByteSpan bytes = {};
    std::optional<BatchRow> batch = {};
    BlockState state = BlockState::None;
};
struct Compressed {
    ByteSpan bytes = {};
    BatchHeader batch = {};
    Text note = {};
};
struct OneRecord {
    std::shared_ptr<const RecordSource> source = {};
    LocatedRecord record = {};
};
/// One row for the `count` records from `first` to `last`.
struct FoldedRecords {
    std::shared_ptr<const RecordSource> source = {};
    LocatedRecord first = {};
    LocatedRecord last = {};
    std::int64_t count = 0;
    bool followsRecords = false;
};
/// One row for several parts of a corrupt range.
struct FoldedParts {
    ByteSpan bytes = {};
    std::int64_t readable = 0;
};
/// The bytes of a batch after the last record that can be decoded.
struct Undecodable {
    std::shared_ptr<const RecordSource> source = {};
    ByteSpan bytes = {};
    Text why = {};
};
struct BrokenRecord {
    CorruptPart corrupt = {};
};
struct RecordEnd {
    CorruptPart corrupt = {};
    std::int64_t recordsWithoutHeader = 0; // that follow it
};
struct Overwritten {
    CorruptPart corrupt = {};
};
struct Invalid {
    CorruptPart corrupt = {};
};
struct ReadError {
    ByteSpan bytes = {};
};
/// The readable bytes of a batch that has unreadable ones.
struct BesideReadError {
    ByteSpan bytes = {};
};

} // namespace part

struct UnitPart {
    using What = std::variant<part::Notice, part::Header, part::Compressed, part::OneRecord, part::FoldedRecords,
                              part::FoldedParts, part::Undecodable, part::BrokenRecord, part::RecordEnd,
                              part::Overwritten, part::Invalid, part::ReadError, part::BesideReadError>;
    BytePlace place = {};
    What what = {};
    BatchOfBlock batch = {};
};

/// A batch can have millions of records, so only the parts that are nearest to the request's anchor are listed.
struct PartsNearAnchor {
    std::deque<UnitPart> before = {};
    std::deque<UnitPart> after = {}; // from the anchor on
};

/// One batch or corrupt range as it is shown. Cheap to copy. The request must outlive it.
struct ShownUnit {
    const ByteRowsRequest& request;
    FileContent log = {};
    Offset segment = {};
    std::uint64_t pos = 0;
    std::shared_ptr<const FaultSummary> fault = {};
    std::optional<FlippedBit> flip = {};
    bool isOverwritten = false; // some of its bytes are proven to be

    BytePlace placeInFile(std::uint64_t position) const { return {segment, position}; }
    BytePlace placeOf(const RecordSource& source, std::uint64_t position) const;
    /// What the user has chosen for this block or its unit, or else `byDefault`.
    bool isOpen(const BlockId& block, bool byDefault) const;
};

/// A batch that has all its bytes, although it may fail its CRC. `expected` follows from the batches before it.
PartsNearAnchor partsOfWholeBatch(const ShownUnit& unit, const BatchRow& batch,
                                  const std::shared_ptr<const RecordStream>& stream, Offset expected, bool foldsRecords,
                                  const RunContext& context);
/// `headerState` is that of the batch headers in it.
PartsNearAnchor partsOfCorruptRange(const ShownUnit& unit, std::span<const CorruptPart> parts, Offset expected,
                                    BlockState headerState, const RunContext& context);
PartsNearAnchor partsAroundReadErrors(const ShownUnit& unit, ByteSpan batches, const RunContext& context);
PartsNearAnchor partsOfNotice(const ShownUnit& unit, Text sentence, const RunContext& context);

/// "Batch 14,235"
Text batchTitleText(Offset base);

} // namespace core
