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

Text overwrittenTitle(const WrongBytes& content)
{
    switch (content.kind) {
    case WrongBytes::Kind::Zeros:
        return sentence(TR("Zeros"));
    case WrongBytes::Kind::Text:
        return sentence(TR("Foreign text"));
    case WrongBytes::Kind::Copy:
        return sentence(TR("Misplaced data"));
    case WrongBytes::Kind::RepeatedByte:
    case WrongBytes::Kind::FlippedBit:
        break;
    }
    return sentence(TR("One repeated byte"));
}

Text lostOffsetsSentence(const CorruptPart& part)
{
    if (part.lostEnd <= part.lostFrom) {
        return {};
    }
    const TextArg offsets = arg::text(offsetRangeText(part.lostFrom, part.lostEnd + -1));
    if (part.losesAtMost) {
        return sentence(TR("Not readable: %1."), {offsets});
    }
    return {{TR_N("%n records are gone: %1."), "%n record is gone: %1."}, {offsets}, part.lostEnd - part.lostFrom};
}

bool liesWithin(ByteSpan inner, ByteSpan outer)
{
    return inner.from >= outer.from && inner.to <= outer.to;
}

} // namespace

std::vector<ByteSpan> provenBytesIn(const ShownUnit& unit, ByteSpan span)
{
    std::vector<ByteSpan> wrong;
    const auto add = [&](ByteSpan bytes) {
        if (bytes.from < bytes.to && liesWithin(bytes, span)) {
            wrong.push_back(bytes);
        }
    };

    if (unit.flip && !unit.flip->isInCrc) {
        add({unit.flip->pos, unit.flip->pos + 1});
    }
    const auto [first, last] = unit.request.marks.equal_range(unit.segment);
    for (auto each = first; each != last; ++each) {
        if (const Mark& mark = each->second; mark.isExact()) {
            add({mark.wrongBytes().pos, mark.wrongBytes().end()});
        }
    }
    return wrong;
}

BlockMaker::BlockMaker(ShownUnit unit, const InternalDecoder& decoder, const BatchFilter& filter)
    : unit_(std::move(unit))
    , decoder_(decoder)
    , filter_(filter)
{
}

ByteBlock BlockMaker::blockOf(const UnitPart& part) const
{
    ByteBlock block = std::visit([this](const auto& what) { return make(what); }, part.what);
    block.batch = part.batch;

    // One flipped bit of a compressed stream can change any of the bytes that come out of it.
    const bool hasOnlyFlip = unit_.flip && (unit_.flip->isInCrc || !block.isDecompressed());
    block.batch.isOtherwiseIntact = part.batch.state == BlockState::CrcValid || hasOnlyFlip;

    // Batches and records that a copy has brought along look as good as the log's own.
    const auto holdsBlock = [&](const WrongBytes& copy) {
        if (block.isDecompressed()) { // the CRC ties these records to their header
            return part.batch.state == BlockState::CrcValid &&
                   liesWithin({unit_.pos, unit_.pos + kMagicAt}, copy.bytes);
        }
        return liesWithin({block.pos, block.pos + block.length}, copy.bytes);
    };
    const bool canHaveState = block.state != BlockState::None || block.id.kind == BlockKind::Record;
    if (canHaveState && std::ranges::any_of(unit_.request.copiesIn(unit_.segment), holdsBlock)) {
        block.state = BlockState::Misplaced;
    }
    return block;
}

ByteBlock BlockMaker::begin(BlockKind kind, const BytePlace& place, ByteSpan span, bool isFault) const
{
    ByteBlock block{.id = {place, kind},
                    .unit = unit_.pos,
                    .pos = span.from,
                    .length = span.size(),
                    .fault = unit_.fault,
                    .canOpen = true};
    if (!place.inner && kind != BlockKind::Run) {
        block.wrong = provenBytesIn(unit_, span);
    }
    for (const WrongBytes& copy : unit_.request.copiesIn(unit_.segment)) {
        if (kind == BlockKind::Record && !place.inner && copy.bytes.overlaps(span) && !liesWithin(span, copy.bytes)) {
            block.wrong.push_back({std::max(copy.bytes.from, span.from), std::min(copy.bytes.to, span.to)});
        }
    }

    const bool showsFault = (isFault && !unit_.isOverwritten) || !block.wrong.empty();
    block.isOpen = unit_.isOpen(block.id, showsFault && unit_.request.folding.faults == FaultDetail::Fields);
    return block;
}

ByteBlock BlockMaker::finish(ByteBlock block, Bytes bytes) const
{
    for (const ByteSpan& wrong : block.wrong) {
        if (const std::optional<std::size_t> number = block.fieldAt(wrong.from)) {
            block.fields[*number].field.damaged = true;
        }
    }
    if (const auto number = unit_.flip && !block.isDecompressed() ? block.fieldAt(unit_.flip->pos) : std::nullopt) {
        block.flip = withReadings(*unit_.flip, block.fields[*number].field, bytes);
    }
    layOutRows(block, bytes, unit_.request);
    return block;
}

ByteBlock BlockMaker::make(const part::Notice& notice) const
{
    return {.id = {unit_.placeInFile(unit_.pos), BlockKind::Notice},
            .unit = unit_.pos,
            .pos = unit_.pos,
            .headline = notice.sentence,
            .rows = {{.pos = unit_.pos}}};
}

ByteBlock BlockMaker::make(const part::Header& header) const
{
    const ByteSpan span = header.bytes;
    const std::optional<BatchRow>& batch = header.batch;
    const BlockState state = header.state;
    ByteBlock block = begin(BlockKind::Batch, unit_.placeInFile(span.from), span, state != BlockState::CrcValid);
    block.state = state;
    block.fields = entryFields(unit_.log.bytes(), span, state);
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
        each.field.damaged = each.field.damaged && (span.from == unit_.pos || each.field.spec->kind == FieldKind::Crc);
        if (each.field.damaged && each.field.spec->kind == FieldKind::Crc && !block.isOpen) {
            block.headline = sentence(TR("CRC does not match."));
            block.note = {};
        }
    }
    if (unit_.request.consumersStop == block.id.place) {
        block.loss = sentence(TR("Consumers stop here."));
    }
    return finish(std::move(block), unit_.log.bytes());
}

ByteBlock BlockMaker::make(const part::Compressed& compressed) const
{
    const ByteSpan span = compressed.bytes;
    const BatchHeader& batch = compressed.batch;
    const BytePlace place{unit_.segment, static_cast<std::uint64_t>(batch.pos.value)};
    ByteBlock block = begin(BlockKind::Compressed, place, span, false);
    // Noise is worth rows only if the user asks for just this block, or if it has a wrong byte.
    block.isOpen = block.isOpen && (unit_.request.folding.isOpen.contains(block.id) || !block.wrong.empty());
    block.title = sentence(TR("Compressed"));
    block.offset = batch.baseOffset;
    block.note = compressed.note;

    ByteField stored = opaqueBytesField(specOf(kBatchV2, "records"), unit_.log.bytes(), span);
    stored.isInSummary = true;
    stored.summary = compressedNote(static_cast<std::size_t>(block.length), batch.codec());
    block.fields.push_back(std::move(stored));
    return finish(std::move(block), unit_.log.bytes());
}

ByteBlock BlockMaker::make(const part::OneRecord& one) const
{
    const RecordSource& source = *one.source;
    const LocatedRecord& located = one.record;
    const ByteSpan span{located.pos, located.pos + located.length};
    ByteBlock block = begin(BlockKind::Record, unit_.placeOf(source, located.pos), span, false);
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
        return make(part::Undecodable{one.source, span});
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
    block.isMatch = !filter_.empty() && source.hasOffsets && filter_.matches(batch, record, unit_.log.bytes());

    const DecodableRecord decodable{tree.children.front(), record, source.bytes, decoder_, alone.isControl()};
    block.fields = block.isOpen ? openRecordFields(decodable) : foldedRecordFields(decodable);
    if (!record.value && !block.isOpen) {
        block.note = sentence(record.key ? TR("null (tombstone)") : TR("null value"));
    }
    return finish(std::move(block), source.bytes);
}

ByteBlock BlockMaker::make(const part::FoldedRecords& folded) const
{
    const RecordSource& source = *folded.source;
    const LocatedRecord& first = folded.first;
    const LocatedRecord& last = folded.last;
    ByteBlock block =
        begin(BlockKind::Run, unit_.placeOf(source, first.pos), {first.pos, last.pos + last.length}, false);
    block.state = source.state;
    block.title = folded.followsRecords ? Text{{TR_N("%n more records"), "%n more record"}, {}, folded.count}
                                        : Text{{TR_N("%n records"), "%n record"}, {}, folded.count};
    if (block.isOpen) {
        block.length = 0; // the records follow as blocks of their own
    } else if (source.hasOffsets) {
        block.offset = first.offset;
        block.note = offsetRangeText(first.offset, last.offset);
    }
    return finish(std::move(block), source.bytes);
}

ByteBlock BlockMaker::make(const part::FoldedParts& folded) const
{
    ByteBlock block = begin(BlockKind::Run, unit_.placeInFile(folded.bytes.from), folded.bytes, false);
    block.title = sentence(TR("More bytes"));
    if (folded.readable > 0) {
        block.note = {{TR_N("with %n readable records"), "with %n readable record"}, {}, folded.readable};
    }
    return finish(std::move(block), unit_.log.bytes());
}

ByteBlock BlockMaker::make(const part::Undecodable& rest) const
{
    const RecordSource& source = *rest.source;
    const ByteSpan span = rest.bytes;
    ByteBlock block = begin(BlockKind::Invalid, unit_.placeOf(source, span.from), span, false);
    block.title = sentence(TR("Undecodable"));
    block.headline = rest.why;
    block.fields.push_back(opaqueBytesField(kUnparsedSpec, source.bytes, span));
    block.fields.back().isInSummary = true;
    return finish(std::move(block), source.bytes);
}

ByteBlock BlockMaker::make(const part::BrokenRecord& broken) const
{
    const CorruptPart& part = broken.corrupt;
    ByteBlock block = begin(BlockKind::Record, unit_.placeInFile(part.bytes.from), part.bytes, true);
    block.offset = part.offset;
    block.title = recordTitle(part.offset);

    const RecordOpening opening = recordOpeningAt({unit_.log.bytes(), part.bytes.to}, part.bytes.from);
    const bool isWhole = opening.state == RecordOpening::State::Valid && opening.end == part.bytes.to;
    block.state = BlockState::Incomplete;
    if (isWhole) {
        block.state = block.wrong.empty() ? BlockState::Doubtful : BlockState::Corrupt;
    }

    if (block.state == BlockState::Doubtful) {
        block.note = sentence(TR("The corruption may reach into it, so it is not exported."));
    }

    std::uint64_t missing = 0;
    block.fields = brokenRecordFields(unit_.log.bytes(), part.bytes, missing);
    if (part.batch && part.offset) { // the offset delta is as expected, so the bytes before it are believed too
        block.time = timeByDelta(block.fields, *part.batch);
    }
    if (missing > 0) {
        const std::uint64_t present = block.fields.back().field.length;
        block.loss =
            sentence(TR("ends after %1 of %2 bytes"), {arg::count(static_cast<std::int64_t>(present)),
                                                       arg::count(static_cast<std::int64_t>(present + missing))});
    }
    return finish(std::move(block), unit_.log.bytes());
}

ByteBlock BlockMaker::make(const part::RecordEnd& end) const
{
    const CorruptPart& part = end.corrupt;
    ByteBlock block = begin(BlockKind::Invalid, unit_.placeInFile(part.bytes.from), part.bytes, false);
    block.state = BlockState::Incomplete;
    block.offset = part.offset;
    block.title = recordTitle(part.offset);
    block.fields.push_back(opaqueBytesField(kUnparsedSpec, unit_.log.bytes(), part.bytes));

    block.note = {{TR_N("Its last %n bytes."), "Its last %n byte."}, {}, static_cast<std::int64_t>(block.length)};
    if (end.recordsWithoutHeader > 0) {
        block.note = {{TR_N("%1 The batch header is gone, so the next %n records have no timestamp."),
                       "%1 The batch header is gone, so the next record has no timestamp."},
                      {block.note},
                      end.recordsWithoutHeader};
    }
    return finish(std::move(block), unit_.log.bytes());
}

ByteBlock BlockMaker::make(const part::Overwritten& overwritten) const
{
    const CorruptPart& part = overwritten.corrupt;
    ByteBlock block = begin(BlockKind::Overwritten, unit_.placeInFile(part.bytes.from), part.bytes, false);
    block.overwritten = part.content;
    block.title = overwrittenTitle(part.content);
    block.headline = lengthInSectorsText(part.bytes);
    block.loss = lostOffsetsSentence(part);

    if (part.content.kind == WrongBytes::Kind::Zeros) {
        block.fields.push_back(
            {.field = {.spec = &partSpec(DamagePart::Kind::Zeros), .pos = block.pos, .length = block.length}});
    } else {
        block.fields.push_back(opaqueBytesField(kUnparsedSpec, unit_.log.bytes(), part.bytes));
    }

    if (part.content.kind == WrongBytes::Kind::Copy) { // a part can be only the end of it
        block.overwritten->source.pos += part.bytes.from - part.content.bytes.from;
        block.overwritten->bytes = part.bytes;
        block.headline = sentence(TR("A copy of %1."), {block.overwritten->source.phrase()});
    } else if (part.content.kind == WrongBytes::Kind::Text) { // it tells who wrote it
        block.isOpen = unit_.isOpen(block.id, unit_.request.folding.faults <= FaultDetail::Blocks);
        block.fields.back().isInSummary = true;
    }
    return finish(std::move(block), unit_.log.bytes());
}

ByteBlock BlockMaker::make(const part::Invalid& invalid) const
{
    const ByteSpan span = invalid.corrupt.bytes;
    ByteBlock block = begin(BlockKind::Invalid, unit_.placeInFile(span.from), span, false);
    block.title = sentence(TR("Unreadable bytes"));
    block.loss = lostOffsetsSentence(invalid.corrupt);
    block.fields.push_back(opaqueBytesField(kUnparsedSpec, unit_.log.bytes(), span));
    block.fields.back().isInSummary = true;
    return finish(std::move(block), unit_.log.bytes());
}

ByteBlock BlockMaker::make(const part::ReadError& unreadable) const
{
    ByteBlock block = begin(BlockKind::Unreadable, unit_.placeInFile(unreadable.bytes.from), unreadable.bytes, false);
    block.canOpen = false;
    block.isOpen = false;
    block.title = sentence(TR("Read error"));
    block.headline = sentence(TR("The disk fails to read %1."), {block.lengthText()});
    return finish(std::move(block), unit_.log.bytes());
}

ByteBlock BlockMaker::make(const part::BesideReadError& beside) const
{
    ByteBlock block = make(part::Invalid{{.bytes = beside.bytes}});
    block.title = sentence(TR("Part of a batch"));
    block.state = BlockState::Unverified;
    return block;
}

} // namespace core
