// A unit becomes blocks in three steps, and this file chooses the way through them:
//
//   1. If it is corrupt, core/storage/damage finds what is wrong and what is left. fault_summary.h puts that in words.
//   2. unit_parts.h lists its parts near the anchor: the header, the records and the pieces of damage.
//   3. block_maker.h makes a block of each part that the caller takes.

#include "core/report/bytes/unit_blocks.h"

#include "core/report/bytes/flipped_bit.h"
#include "core/report/indexes/batch_locator.h"
#include "core/storage/damage/unverified_records.h"

namespace core {

namespace {

constexpr std::uint64_t kMostShownDecompressed = std::uint64_t{256} << 20;

/// The zeros of a preallocated active segment are no fault.
bool precedesFault(const LogUnit& unit, Bytes log)
{
    const std::uint64_t end = unit.batch.header.end();
    const Frame next = frameAt(log, end);
    const bool isPreallocated = unit.segment->isActive() && next.state == Frame::State::BadSize && next.sizeField == 0;
    return next.state != Frame::State::End && !isPreallocated && !validBatchAt(log, end);
}

bool isPreallocatedTail(const LogUnit& unit)
{
    return unit.damage && unit.damage->kind == DamageKind::ZeroTail && unit.damage->zeroBytes == unit.damage->bytes &&
           unit.segment->isActive();
}

Offset offsetAfterPreviousBatch(const LogUnit& unit, const FileContent& log, const RunContext& context)
{
    if (unit.place.pos == 0) {
        return unit.segment->base;
    }
    const std::optional<BatchHeader> previous = BatchLocator(log, context).containing(unit.batch.header.pos.value - 1);
    return previous ? previous->nextOffset() : unit.batch.header.baseOffset;
}

/// The first offset after a corrupt unit.
std::optional<Offset> offsetAfter(const LogUnit& unit)
{
    if (!unit.damage) {
        // The header may be what is corrupt, so its last offset must agree with its count.
        const BatchHeader& header = unit.batch.header;
        const bool isConsistent = !header.isLegacy() && header.count == std::int64_t{header.lastOffsetDelta} + 1;
        return isConsistent ? std::optional(header.nextOffset()) : std::nullopt;
    }
    return unit.damage->atEnd ? unit.segment->nextBase : unit.damage->nextGood;
}

/// What a finding says about a field of the unit's batch header; empty if there is nothing to say.
Text wrongFieldSentence(const ShownUnit& shown, const BatchHeader& header)
{
    const auto [first, last] = shown.request.marks.equal_range(shown.segment);
    for (auto each = first; each != last; ++each) {
        const Mark& mark = each->second;
        if (mark.pos >= shown.pos && mark.pos < header.end() && mark.field != nullptr && mark.right) {
            const TextArg right =
                mark.field->kind == FieldKind::Time ? arg::time(*mark.right) : arg::count(*mark.right);
            return sentence(TR("%1 at position %2 should be %3."),
                            {arg::name(mark.field->name), arg::byte(static_cast<std::int64_t>(mark.pos)), right});
        }
    }
    return {};
}

Text flippedBitSentence(const FlippedBit& flip)
{
    return flip.isInCrc
               ? sentence(TR("One bit of the stored CRC is flipped."))
               : sentence(TR("One bit is flipped at position %1."), {arg::byte(static_cast<std::int64_t>(flip.pos))});
}

void noteCorruption(ShownUnit& shown, const LogUnit& unit, const CorruptRange& range, const CorruptParts& parts)
{
    const bool isBatch = !unit.damage && !unit.batch.header.isLegacy();
    const FaultFacts facts{.segment = shown.segment,
                           .range = range,
                           .nextOffset = parts.hasForeignNeighbour ? std::nullopt : offsetAfter(unit),
                           .batch = isBatch ? std::optional(unit.batch.header.baseOffset) : std::nullopt,
                           .problem = unit.problem,
                           .wrongByte = shown.flip ? flippedBitSentence(*shown.flip)
                                                   : wrongFieldSentence(shown, unit.batch.header),
                           .hasMarkedBytes = !provenBytesIn(shown, range.bytes).empty()};
    shown.fault = std::make_shared<const FaultSummary>(summarizeFault(shown.log, facts, parts));
    shown.isOverwritten = !parts.wrong.empty() && !shown.flip;
}

void noteOtherFault(ShownUnit& shown, FaultSummary summary)
{
    summary.segment = shown.segment;
    summary.pos = shown.pos;
    shown.fault = std::make_shared<const FaultSummary>(std::move(summary));
}

} // namespace

LogUnit unitOf(const ListEntry& entry)
{
    return {.segment = entry.segment,
            .place = entry.place,
            .batch = entry.batch,
            .damage = entry.damage != nullptr ? std::optional(*entry.damage) : std::nullopt,
            .problem = entry.problem,
            .isReadable = entry.kind != ListEntry::Kind::Unreadable};
}

UnitBlocks::UnitBlocks(const ListedPartition& partition, const ByteRowsRequest& request, CorruptPartsCache& cache,
                       const RunContext& context)
    : partition_(partition)
    , request_(request)
    , cache_(cache)
    , context_(context)
    , filter_(partition.adapted(request.filter))
{
}

UnitOutline UnitBlocks::outline(const LogUnit& unit)
{
    if (unit.isReadable && std::exchange(segment_, unit.segment) != unit.segment) {
        log_ = openFileOrEmpty(partition_.dir, unit.segment->log.name);
    }
    ShownUnit shown{.request = request_, .log = log_, .segment = unit.place.segment, .pos = unit.place.pos};
    PartsNearAnchor parts = listParts(unit, shown);
    return {std::move(parts), BlockMaker(std::move(shown), partition_.decoder, filter_)};
}

PartsNearAnchor UnitBlocks::listParts(const LogUnit& unit, ShownUnit& shown)
{
    if (!unit.isReadable) {
        return partsOfNotice(shown, unit.problem, context_);
    }
    if (unit.batch.header.end() > log_.size()) { // a corrupt range has its position and its size there too
        return partsOfNotice(shown, sentence(TR("The file changed while it was read.")), context_);
    }
    if (unit.damage && unit.damage->kind == DamageKind::Unreadable) {
        return listReadError(unit, shown);
    }
    return unit.batch.crcValid ? listValidBatch(unit, shown) : listCorruptUnit(unit, shown);
}

PartsNearAnchor UnitBlocks::listReadError(const LogUnit& unit, ShownUnit& shown) const
{
    const Offset first = std::max(unit.damage->expected.value_or(shown.segment), shown.segment);
    const std::optional<Offset> next = offsetAfter(unit);
    noteOtherFault(shown, {.isReadError = true,
                           .headline = unit.problem,
                           .note = next > first ? offsetRangeText(first, *next + -1) : Text()});
    return partsAroundReadErrors(shown, {shown.pos, unit.damage->end()}, context_);
}

PartsNearAnchor UnitBlocks::listValidBatch(const LogUnit& unit, ShownUnit& shown) const
{
    // The CRC does not cover all fields of the header.
    const BatchHeader& header = unit.batch.header;
    if (Text wrongField = wrongFieldSentence(shown, header); !wrongField.empty()) {
        noteOtherFault(shown, {.headline = std::move(wrongField)});
    }

    const auto stream = RecordStream::read(log_, header, kMostShownDecompressed, context_);
    if (!stream) {
        return {};
    }
    const bool foldsRecords =
        !request_.hidesBatches() && precedesFault(unit, log_.bytes()); // a fold must not hide a match
    return partsOfWholeBatch(shown, unit.batch, stream.value(), header.baseOffset, foldsRecords, context_);
}

PartsNearAnchor UnitBlocks::listCorruptUnit(const LogUnit& unit, ShownUnit& shown) const
{
    const BatchHeader& header = unit.batch.header;
    const UnverifiedRecords unverified(partition_.dir, *unit.segment, log_, context_);
    const CorruptRange range =
        unit.damage ? unverified.corruptRangeOf(*unit.damage) : unverified.corruptRangeOf(header);
    const bool hidesFirstOffset = !unit.damage && header.isLegacy();
    const Offset expected = hidesFirstOffset ? offsetAfterPreviousBatch(unit, log_, context_) : range.firstOffset;
    const std::span<const WrongBytes> copies = request_.copiesIn(shown.segment);
    shown.flip = unit.damage ? std::nullopt : flippedBitOf(log_, header);

    // The record list reads around lost bytes in the same cases, so it has every record that is shown here.
    BatchDecoder decoder(kMostShownDecompressed);
    const bool isOverwrittenMessage =
        header.isLegacy() && !shown.flip && !findOverwrittenBytes(log_, range.bytes, context_).empty();
    if (unit.damage || isOverwrittenMessage || unverified.hasLostBytes(header, decoder)) {
        const auto divided = cache_.partsOf(shown.segment, log_, range, offsetAfter(unit), copies, context_);
        if (!isPreallocatedTail(unit)) {
            noteCorruption(shown, unit, range, *divided);
        }
        const bool isTornTail = unit.damage && unit.damage->kind == DamageKind::TornTail;
        return partsOfCorruptRange(shown, divided->parts, expected,
                                   isTornTail ? BlockState::Incomplete : BlockState::Corrupt, context_);
    }

    // All its records are in their places.
    const auto stream = RecordStream::read(log_, header, kMostShownDecompressed, context_);
    if (!stream) {
        return {};
    }
    noteCorruption(shown, unit, range,
                   {.wrong = withCopies({}, copies, range.bytes),
                    .readable = static_cast<std::int64_t>(stream.value()->records())});
    return partsOfWholeBatch(shown, unit.batch, stream.value(), expected, /*foldsRecords=*/!request_.hidesBatches(),
                             context_);
}

} // namespace core
