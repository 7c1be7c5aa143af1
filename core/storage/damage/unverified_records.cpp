#include "core/storage/damage/unverified_records.h"

#include <algorithm>

#include "core/format/batch_layout.h"
#include "core/storage/damage/bit_flip.h"
#include "core/storage/damage/proven_zeros.h"
#include "core/storage/damage/wrong_bytes.h"
#include "core/storage/segment/batch_finder.h"

namespace core {

namespace {

constexpr std::int32_t kUnknownOffsetDelta = -1;

ByteSpan bytesOfBatch(const BatchHeader& batch)
{
    return {static_cast<std::uint64_t>(batch.pos.value), batch.end()};
}

/// The reader counts positions in the file. A decoder counts them from the start of a batch's records.
Record positionedInBatch(Record record, const BatchHeader& batch)
{
    if (batch.codec() == CodecId::None) {
        record.pos -= static_cast<std::uint64_t>(batch.pos.value) + (isStandIn(batch) ? 0 : kMinBatchBytesV2);
    }
    return record;
}

bool hasFlippedBit(const FileContent& log, const BatchHeader& batch)
{
    const Bytes stored = log.bytes(static_cast<std::uint64_t>(batch.pos.value), batch.size);
    return findBitFlip(WalkedBatch{batch, computeBatchCrc(stored, batch.magic)}).has_value();
}

/// Zeros that begin inside the header of any batch read as an empty message of the oldest format.
bool hasOverwrittenMagic(const FileContent& log, const BatchHeader& batch, const RunContext& context)
{
    const ByteSpan bytes = bytesOfBatch(batch);
    const ByteSpan magic{bytes.from + kMagicAt, bytes.from + kMagicAt + 1};
    const auto coversMagic = [magic](const WrongBytes& wrong) { return wrong.bytes.overlaps(magic); };
    return std::ranges::any_of(findOverwrittenBytes(log, bytes, context), coversMagic) && !hasFlippedBit(log, batch);
}

} // namespace

BatchHeader standInFor(const Record& record, FilePos pos)
{
    return {.pos = pos, .baseOffset = record.offset, .lastOffset = record.offset, .count = 1, .magic = 0};
}

bool lacksOffset(const BatchHeader& header)
{
    return isStandIn(header) && header.lastOffsetDelta == kUnknownOffsetDelta;
}

bool isStandIn(const BatchHeader& header)
{
    return header.size == 0 && header.magic == 0;
}

UnverifiedRecords::UnverifiedRecords(const PartitionDir& partition, const Segment& segment, const FileContent& log,
                                     const RunContext& context)
    : partition_(partition)
    , segment_(segment)
    , log_(log)
    , context_(context)
{
}

bool UnverifiedRecords::read(const DamagedRange& range, const Sink& sink) const
{
    const bool isOnlyZeros = range.zeroBytes == range.bytes;
    if (isOnlyZeros) {
        return true;
    }

    bool goesOn = true;
    std::int64_t index = 0;
    const CorruptRange corrupt = corruptRangeOf(range);
    readCorruptRange(log_, corrupt, context_, [&](const ReadableRecord& found) {
        BatchHeader batch = found.batch != nullptr ? *found.batch : standInFor(found.record, range.from);
        if (!found.hasOffset) {
            const Offset end = (range.atEnd ? segment_.nextBase : range.nextGood).value_or(Offset{INT64_MAX});
            batch.baseOffset = std::min(corrupt.firstOffset, found.record.offset);
            batch.lastOffset = std::max(end + -1, found.record.offset);
            batch.lastOffsetDelta = kUnknownOffsetDelta;
        }
        goesOn = sink({positionedInBatch(found.record, batch), batch, index++, found.stream});
        return goesOn;
    });
    return goesOn;
}

DecodeOutcome UnverifiedRecords::read(const BatchHeader& batch, BatchDecoder& decoder, const Sink& sink) const
{
    std::int64_t index = 0;
    if (!hasLostBytes(batch, decoder)) {
        return decoder.decode(log_.bytes(), batch, [&](const Record& record) {
            return sink({record, batch, index++});
        });
    }

    bool goesOn = true;
    readCorruptRange(log_, corruptRangeOf(batch), context_, [&](const ReadableRecord& found) {
        const bool isOfThisBatch = found.batch != nullptr && found.batch->pos == batch.pos;
        goesOn = !isOfThisBatch || sink({positionedInBatch(found.record, batch), batch, index++, found.stream});
        return goesOn;
    });

    DecodeOutcome outcome{.records = index, .baseOffset = batch.baseOffset};
    if (goesOn && index < batch.count) {
        outcome.state = DecodeOutcome::State::Undecodable;
        outcome.detail =
            std::to_string(batch.count - index) + " of " + std::to_string(batch.count) + " records are not readable";
    }
    return outcome;
}

std::optional<DamagedRange> UnverifiedRecords::rangeInPlaceOf(const BatchHeader& batch, BatchDecoder& decoder) const
{
    if (batch.end() > log_.size() || (!batch.isLegacy() && !hasLostBytes(batch, decoder))) {
        return std::nullopt;
    }
    bool areAllOfBatch = true;
    readCorruptRange(log_, corruptRangeOf(batch), context_, [&](const ReadableRecord& found) {
        areAllOfBatch = found.batch != nullptr && found.batch->pos == batch.pos;
        return areAllOfBatch;
    });

    // A flipped bit in the header leaves the batch as it is, and a repair can restore it.
    if (areAllOfBatch || hasFlippedBit(log_, batch)) {
        return std::nullopt;
    }
    const std::optional<BatchHeader> next = wholeEntryAt(log_.bytes(), batch.end());
    return DamagedRange{.from = batch.pos,
                        .bytes = batch.size,
                        .expected = batch.baseOffset,
                        .nextGood = next ? std::optional(next->baseOffset) : std::nullopt,
                        .atEnd = !next};
}

/// A flipped bit mostly leaves every record in its place. Such a batch is shown as it stands, because the record with
/// the bit is the one that the user wants to see.
bool UnverifiedRecords::hasLostBytes(const BatchHeader& batch, BatchDecoder& decoder) const
{
    if (batch.isLegacy()) {
        return hasOverwrittenMagic(log_, batch, context_);
    }
    const auto goOn = [this](const Record&) { return !context_.stopRequested(); };
    if (decoder.decode(log_.bytes(), batch, goOn).state == DecodeOutcome::State::Undecodable) {
        return true;
    }

    // If one bit explains the checksum, the zeros belong to a value.
    return hasOverwrittenBytes(batch) && !hasFlippedBit(log_, batch);
}

/// Values can have short runs of zeros. So beside what is proven, only a whole sector of them counts, or the start of
/// one at the end of the file.
bool UnverifiedRecords::hasOverwrittenBytes(const BatchHeader& batch) const
{
    const ByteSpan bytes = bytesOfBatch(batch);
    if (KnownDamage(log_, bytes, /*located=*/ByteSpan{}, context_).next(bytes.from).from < bytes.to ||
        !provenZerosIn(log_, bytes, /*most=*/1, context_).empty()) {
        return true;
    }
    const ByteSpan lastByte{bytes.to - 1, bytes.to};
    return bytes.to == log_.size() && KnownDamage(log_, bytes, /*located=*/{}, context_).touches(lastByte);
}

BatchRow UnverifiedRecords::batchRowOf(const UnverifiedRecord& found, const TxnOutcomes& outcomes) const
{
    BatchRow row{.header = found.batch, .crcValid = false};
    if (found.batch.isControl() && found.record.key) {
        row.control = controlType(*found.record.key);
    }
    row.transaction = isStandIn(found.batch) ? TxnOutcome::Unknown : outcomes.of(segment_.base, found.batch, context_);
    return row;
}

CorruptRange UnverifiedRecords::corruptRangeOf(const DamagedRange& range) const
{
    return {.bytes = {static_cast<std::uint64_t>(range.from.value), range.end()},
            .firstOffset = std::max(range.expected.value_or(segment_.base), segment_.base),
            .endOffset = segment_.nextBase,
            .isCompacted = isCompacted()};
}

CorruptRange UnverifiedRecords::corruptRangeOf(const BatchHeader& batch) const
{
    return {.bytes = bytesOfBatch(batch), .firstOffset = batch.baseOffset, .isCompacted = isCompacted()};
}

/// The log cleaner notes in a file of the log directory how far it has cleaned each partition. A follower can also
/// have fetched later records that its leader had compacted.
Tri UnverifiedRecords::isCompacted() const
{
    if (partition_.cleanerPoint) {
        return segment_.base < *partition_.cleanerPoint ? Tri::Yes : Tri::Unknown;
    }
    return partition_.root->known ? Tri::No : Tri::Unknown;
}

} // namespace core
