#include "core/report/bytes/block_maker.h"

#include <algorithm>

#include "core/format/batch_layout.h"
#include "core/format/record_fields.h"
#include "core/report/bytes/block_fields.h"
#include "core/report/bytes/block_layout.h"
#include "core/report/bytes/flipped_bit.h"
#include "core/storage/damage/proven_marks.h"
#include "core/storage/damage/unverified_records.h"
#include "core/storage/segment/damage_parts.h"

namespace core {

namespace {

Text recordTitle(const std::optional<Offset>& offset)
{
    return offset ? sentence(TR("Record %1"), {*offset}) : sentence(TR("Record"));
}

Text batchSummaryText(const BatchRow& row)
{
    const BatchHeader& batch = row.header;
    const TextArg bytes = arg::count(static_cast<std::int64_t>(batch.size));
    if (row.control) {
        const TextArg type = arg::name(std::string(controlTypeName(*row.control)));
        return batch.producerId >= 0 ? sentence(TR("%1 marker of producer %2"), {type, arg::number(batch.producerId)})
                                     : sentence(TR("%1 control record"), {type});
    }

    const TextArg codec = batch.codec() == CodecId::None ? arg::text(sentence(TR("uncompressed")))
                                                         : arg::name(std::string(codecName(batch.codec())));
    if (batch.isLegacy()) {
        return sentence(TR("magic %1, %2, %3 bytes"), {arg::number(batch.magic), codec, bytes});
    }
    return {{TR_N("%n records, %1, %2 bytes"), "%n record, %1, %2 bytes"}, {codec, bytes}, batch.count};
}

/// The fields in `span` of the entry that begins there.
std::vector<ByteField> entryFields(Bytes log, ByteSpan span, BlockState state)
{
    // The field tree gives up at a length that is too small, but the other fields of such a header are still there.
    const bool hasBadLength = frameAt(log, span.from).state == Frame::State::BadSize;
    FieldBuilder builder(log.subspan(span.from, span.to - span.from), span.from);
    if (hasBadLength) {
        readFields(builder, std::span(kBatchV2).first(indexIn(kBatchV2, "records")));
    }

    Field entry = hasBadLength ? builder.group(kBatchGroup) : batchFields(log, span.from, 0);
    if (state != BlockState::CrcValid) {
        dropUnprovenMarks(entry, log);
    }

    std::vector<ByteField> fields = formatFields(entry);
    std::erase_if(fields, [&span](const ByteField& each) { return each.field.end() > span.to; });
    if (const std::uint64_t end = fields.empty() ? span.from : fields.back().field.end(); end < span.to) {
        fields.push_back(opaqueBytesField(kUnparsedSpec, log, {end, span.to}));
    }
    return fields;
}

std::optional<TimestampMs> timeByDelta(const std::vector<ByteField>& fields, const BatchHeader& batch)
{
    const auto field = std::ranges::find(fields, &specOf(kRecord, "timestampDelta"),
                                         [](const ByteField& each) { return each.field.spec; });
    const auto* const delta = field != fields.end() ? std::get_if<std::int64_t>(&field->field.value) : nullptr;
    if (delta == nullptr || batch.maxTimestamp.value < 0) {
        return std::nullopt;
    }
    return batch.timestampType() == TimestampType::LogAppendTime ? batch.maxTimestamp : batch.baseTimestamp + *delta;
}

Text zerosHeadline(ByteSpan span)
{
    constexpr std::uint64_t kPageBytes = 4096;
    const std::uint64_t length = span.to - span.from;
    if (span.from % kPageBytes != 0 || length % kPageBytes != 0) {
        return sentence(TR("%1 bytes of zeros."), {arg::count(static_cast<std::int64_t>(length))});
    }
    return {{TR_N("%1 bytes of zeros: exactly %n pages."), "%1 bytes of zeros: exactly %n page."},
            {arg::count(static_cast<std::int64_t>(length))},
            static_cast<std::int64_t>(length / kPageBytes)};
}

} // namespace

Text batchTitleText(Offset base)
{
    return sentence(TR("Batch %1"), {base});
}

Text offsetRangeText(Offset first, Offset last)
{
    return first == last ? sentence(TR("offset %1"), {first}) : sentence(TR("offsets %1 to %2"), {first, last});
}

BytePlace BlockMaker::placeOf(const RecordSource& source, std::uint64_t pos) const
{
    const auto batch = static_cast<std::uint64_t>(source.batch.header.pos.value);
    return source.isDecompressed() ? BytePlace{segment, batch, pos} : BytePlace{segment, pos};
}

bool BlockMaker::isRunOpen(const BytePlace& first) const
{
    return begin(BlockKind::Run, first, {}, false).isOpen;
}

Text BlockMaker::wrongFieldOf(const BatchHeader& header) const
{
    const auto [first, last] = request.marks.equal_range(segment);
    for (auto each = first; each != last; ++each) {
        const Mark& mark = each->second;
        const bool isInBatch = std::cmp_greater_equal(mark.pos, header.pos.value) && mark.pos < header.end();
        if (isInBatch && mark.field != nullptr && mark.right) {
            const TextArg right =
                mark.field->kind == FieldKind::Time ? arg::time(*mark.right) : arg::count(*mark.right);
            return sentence(TR("%1 at position %2 should be %3."),
                            {arg::name(mark.field->name), arg::byte(static_cast<std::int64_t>(mark.pos)), right});
        }
    }
    return {};
}

std::vector<ByteSpan> BlockMaker::wrongBytesIn(ByteSpan span) const
{
    std::vector<ByteSpan> wrong;
    const auto add = [&](ByteSpan bytes) {
        if (bytes.from >= span.from && bytes.from < bytes.to && bytes.to <= span.to) {
            wrong.push_back(bytes);
        }
    };

    if (flip && !flip->isInCrc) {
        add({flip->pos, flip->pos + 1});
    }
    const auto [first, last] = request.marks.equal_range(segment);
    for (auto each = first; each != last; ++each) {
        if (const Mark& mark = each->second; mark.isExact()) {
            add({mark.wrongBytes().pos, mark.wrongBytes().end()});
        }
    }
    return wrong;
}

ByteBlock BlockMaker::begin(BlockKind kind, const BytePlace& place, ByteSpan span, bool isFault) const
{
    ByteBlock block{.id = {place, kind},
                    .unit = unit,
                    .pos = span.from,
                    .length = span.to - span.from,
                    .isInFault = isInFault,
                    .isInReadError = isInReadError,
                    .canOpen = true};
    if (!place.inner && kind != BlockKind::Run) {
        block.wrong = wrongBytesIn(span);
    }

    const ByteFolding& folding = request.folding;
    if (const auto chosen = folding.isOpen.find(block.id); chosen != folding.isOpen.end()) {
        block.isOpen = chosen->second;
    } else {
        const bool showsFault = folding.faults == FaultDetail::Fields && (isFault || !block.wrong.empty());
        block.isOpen = showsFault || folding.openUnits.contains({segment, unit});
    }
    return block;
}

ByteBlock BlockMaker::finish(ByteBlock block, Bytes bytes) const
{
    for (const ByteSpan& wrong : block.wrong) {
        if (const std::optional<std::size_t> number = block.fieldAt(wrong.from)) {
            block.fields[*number].field.damaged = true;
        }
    }
    if (const auto number = flip && !block.isDecompressed() ? block.fieldAt(flip->pos) : std::nullopt) {
        block.flip = withReadings(*flip, block.fields[*number].field, bytes);
    }
    layOutRows(block, bytes, request);
    return block;
}

ByteBlock BlockMaker::heading(Text headline, Text note) const
{
    return {.id = {{segment, unit}, BlockKind::Fault},
            .unit = unit,
            .pos = unit,
            .isInFault = true,
            .isInReadError = isInReadError,
            .headline = std::move(headline),
            .note = std::move(note),
            .rows = {{.pos = unit}}};
}

ByteBlock BlockMaker::header(ByteSpan span, const std::optional<BatchRow>& batch, BlockState state) const
{
    ByteBlock block = begin(BlockKind::Batch, {segment, span.from}, span, state != BlockState::CrcValid);
    block.state = state;
    block.fields = entryFields(log.bytes(), span, state);
    block.title = sentence(TR("Batch"));
    if (batch) {
        block.offset = batch->header.baseOffset;
        block.title = batchTitleText(*block.offset);
        block.note = block.isOpen ? Text() : batchSummaryText(*batch);
    }

    // An old message has "offset" in place of "baseOffset", and its other fields belong to its record.
    for (ByteField& each : block.fields) {
        each.isInSummary = each.field.pos == span.from || each.field.spec->kind == FieldKind::Crc;
        // Only an unverified length says that a later header of a corrupt range begins here.
        each.field.damaged = each.field.damaged && (span.from == unit || each.field.spec->kind == FieldKind::Crc);
        if (each.field.damaged && each.field.spec->kind == FieldKind::Crc && !block.isOpen) {
            block.headline = sentence(TR("CRC does not match."));
            block.note = {};
        }
    }
    if (request.consumersStop == block.id.place) {
        block.loss = sentence(TR("Consumers stop here."));
    }
    return finish(std::move(block), log.bytes());
}

ByteBlock BlockMaker::compressed(ByteSpan span, const BatchHeader& batch, Text note) const
{
    const BytePlace place{segment, static_cast<std::uint64_t>(batch.pos.value)};
    ByteBlock block = begin(BlockKind::Compressed, place, span, false);
    // Noise is worth rows only if the user asks for just this block, or if it has a wrong byte.
    block.isOpen = block.isOpen && (request.folding.isOpen.contains(block.id) || !block.wrong.empty());
    block.title = sentence(TR("Compressed"));
    block.offset = batch.baseOffset;
    block.note = std::move(note);

    ByteField stored = opaqueBytesField(specOf(kBatchV2, "records"), log.bytes(), span);
    stored.isInSummary = true;
    stored.summary = compressedNote(static_cast<std::size_t>(block.length), batch.codec());
    block.fields.push_back(std::move(stored));
    return finish(std::move(block), log.bytes());
}

ByteBlock BlockMaker::record(const RecordSource& source, const LocatedRecord& located) const
{
    const ByteSpan span{located.pos, located.pos + located.length};
    ByteBlock block = begin(BlockKind::Record, placeOf(source, located.pos), span, false);
    block.state = block.wrong.empty() ? source.state : BlockState::Corrupt;
    block.record = located.number;
    block.offset = source.hasOffsets ? std::optional(located.offset) : std::nullopt;
    block.title = recordTitle(block.offset);

    BatchHeader alone = source.batch.header;
    alone.count = 1;
    const Bytes bytes = source.bytes.subspan(located.pos, located.length);
    Field tree = recordsField(kRecordGroup, bytes, located.pos, alone, 1);
    RecordReader reader(bytes, alone);
    const Record* const read = reader.next();
    if (read == nullptr || tree.children.empty()) { // the file has changed since the record was found
        return undecodable(source, span, {});
    }
    Record record = *read;
    record.offset = located.offset;
    const auto payloadStart = static_cast<std::uint64_t>(alone.pos.value) + at(kBatchV2, "records");
    record.pos = source.hasHeader && !source.isDecompressed() ? located.pos - payloadStart : located.pos;

    // What a delta adds up to is unknown without its base.
    for (Field& field : tree.children.front().children) {
        const bool lacksBase = (field.spec->kind == FieldKind::Time && !source.hasHeader) ||
                               (field.spec == &specOf(kRecord, "offsetDelta") && !source.hasOffsets);
        field.note = lacksBase ? Text() : field.note;
    }
    if (source.hasHeader && record.timestamp.value >= 0) {
        block.time = record.timestamp;
    }
    const BatchRow batch = source.hasHeader ? source.batch : BatchRow{standInFor(record, {}), /*crcValid=*/false};
    block.isMatch = !filter.empty() && source.hasOffsets && filter.matches(batch, record, log.bytes());

    const DecodableRecord decodable{tree.children.front(), record, source.bytes, decoder, alone.isControl()};
    block.fields = block.isOpen ? openRecordFields(decodable) : foldedRecordFields(decodable);
    if (!record.value && !block.isOpen) {
        block.note = sentence(record.key ? TR("null (tombstone)") : TR("null value"));
    }
    return finish(std::move(block), source.bytes);
}

ByteBlock BlockMaker::run(const RecordSource& source, const LocatedRecord& first, const LocatedRecord& last,
                          std::int64_t count, bool followsRecords) const
{
    ByteBlock block = begin(BlockKind::Run, placeOf(source, first.pos), {first.pos, last.pos + last.length}, false);
    block.state = source.state;
    block.title = followsRecords ? Text{{TR_N("%n more records"), "%n more record"}, {}, count}
                                 : Text{{TR_N("%n records"), "%n record"}, {}, count};
    if (block.isOpen) {
        block.length = 0; // the records follow as blocks of their own
    } else if (source.hasOffsets) {
        block.offset = first.offset;
        block.note = offsetRangeText(first.offset, last.offset);
    }
    return finish(std::move(block), source.bytes);
}

ByteBlock BlockMaker::foldedParts(ByteSpan span, std::int64_t readable) const
{
    ByteBlock block = begin(BlockKind::Run, {segment, span.from}, span, false);
    block.title = sentence(TR("More bytes"));
    if (readable > 0) {
        block.note = {{TR_N("with %n readable records"), "with %n readable record"}, {}, readable};
    }
    return finish(std::move(block), log.bytes());
}

ByteBlock BlockMaker::undecodable(const RecordSource& source, ByteSpan span, Text why) const
{
    ByteBlock block = begin(BlockKind::Invalid, placeOf(source, span.from), span, false);
    block.title = sentence(TR("Undecodable"));
    block.headline = std::move(why);
    block.fields.push_back(opaqueBytesField(kUnparsedSpec, source.bytes, span));
    block.fields.back().isInSummary = true;
    return finish(std::move(block), source.bytes);
}

ByteBlock BlockMaker::brokenRecord(const CorruptPart& part) const
{
    ByteBlock block = begin(BlockKind::Record, {segment, part.bytes.from}, part.bytes, true);
    block.offset = part.offset;
    block.title = recordTitle(part.offset);

    const RecordOpening opening = recordOpeningAt({log.bytes(), part.bytes.to}, part.bytes.from);
    const bool isWhole = opening.state == RecordOpening::State::Valid && opening.end == part.bytes.to;
    block.state = BlockState::Incomplete;
    if (isWhole) {
        block.state = block.wrong.empty() ? BlockState::Doubtful : BlockState::Corrupt;
    }

    std::uint64_t missing = 0;
    block.fields = brokenRecordFields(log.bytes(), part.bytes, missing);
    if (part.batch && part.offset) { // the offset delta is as expected, so the bytes before it are believed too
        block.time = timeByDelta(block.fields, *part.batch);
    }
    if (missing > 0) {
        const std::uint64_t present = block.fields.back().field.length;
        block.loss =
            sentence(TR("ends after %1 of %2 bytes"), {arg::count(static_cast<std::int64_t>(present)),
                                                       arg::count(static_cast<std::int64_t>(present + missing))});
    }
    return finish(std::move(block), log.bytes());
}

ByteBlock BlockMaker::recordEnd(const CorruptPart& part, const CorruptPart& next) const
{
    ByteBlock block = begin(BlockKind::Invalid, {segment, part.bytes.from}, part.bytes, false);
    block.state = BlockState::Incomplete;
    block.offset = part.offset;
    block.title = recordTitle(part.offset);
    block.fields.push_back(opaqueBytesField(kUnparsedSpec, log.bytes(), part.bytes));

    block.note = {{TR_N("Its last %n bytes."), "Its last %n byte."}, {}, static_cast<std::int64_t>(block.length)};
    if (!next.batch) {
        block.note = {{TR_N("%1 The batch header is gone, so the next %n records have no timestamp."),
                       "%1 The batch header is gone, so the next record has no timestamp."},
                      {block.note},
                      next.run.count};
    }
    return finish(std::move(block), log.bytes());
}

ByteBlock BlockMaker::zeros(const CorruptPart& part) const
{
    ByteBlock block = begin(BlockKind::Zeros, {segment, part.bytes.from}, part.bytes, false);
    block.title = sentence(TR("Zeros"));
    block.headline = zerosHeadline(part.bytes);
    block.fields.push_back(
        {.field = {.spec = &partSpec(DamagePart::Kind::Zeros), .pos = block.pos, .length = block.length}});

    if (part.lostEnd > part.lostFrom) {
        const TextArg offsets = arg::text(offsetRangeText(part.lostFrom, part.lostEnd + -1));
        block.loss = part.losesAtMost ? sentence(TR("No record is readable at %1."), {offsets})
                                      : Text{{TR_N("%n records are gone: %1."), "%n record is gone: %1."},
                                             {offsets},
                                             part.lostEnd - part.lostFrom};
    }
    return finish(std::move(block), log.bytes());
}

ByteBlock BlockMaker::invalid(ByteSpan span) const
{
    ByteBlock block = begin(BlockKind::Invalid, {segment, span.from}, span, false);
    block.title = sentence(TR("Unreadable bytes"));
    block.fields.push_back(opaqueBytesField(kUnparsedSpec, log.bytes(), span));
    block.fields.back().isInSummary = true;
    return finish(std::move(block), log.bytes());
}

ByteBlock BlockMaker::unreadable(ByteSpan span) const
{
    ByteBlock block = begin(BlockKind::Unreadable, {segment, span.from}, span, false);
    block.canOpen = false;
    block.isOpen = false;
    block.title = sentence(TR("Read error"));
    block.headline = sentence(TR("The disk fails to read %1."), {block.lengthText()});
    return finish(std::move(block), log.bytes());
}

ByteBlock BlockMaker::besideUnreadable(ByteSpan span) const
{
    ByteBlock block = invalid(span);
    block.title = sentence(TR("Part of a batch"));
    block.state = BlockState::Unverified;
    return block;
}

} // namespace core
