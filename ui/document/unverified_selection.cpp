#include "ui/document/unverified_selection.h"

#include "core/storage/damage/unverified_records.h"
#include "core/storage/segment/record_scan.h"
#include "ui/document/names.h"
#include "ui/document/record_content.h"

namespace ui {

namespace {

bool isCompressedRecord(const core::UnverifiedRecord& found)
{
    return found.batch.codec() != core::CodecId::None;
}

bool isAskedFor(const core::UnverifiedRecord& found, const Selection& asked)
{
    if (asked.record) {
        return found.index == *asked.record;
    }
    const core::Record& record = found.record;
    const bool holdsBytes =
        asked.pos >= record.pos && asked.pos + std::max<std::uint64_t>(asked.length, 1) <= record.pos + record.length;
    return holdsBytes && asked.decompressed == isCompressedRecord(found);
}

void takeRecord(Unit& unit, const Selection& asked, const core::UnverifiedRecord& found,
                const core::InternalDecoder& decoder)
{
    const auto stream =
        core::RecordStream::ofOneRecord(unit.file->content, found.batch, found.record, found.decompressed);
    const std::shared_ptr<const RecordContent> read = readRecordContent(*stream, 0, decoder);
    if (read == nullptr) {
        return;
    }
    auto content = std::make_shared<RecordContent>(*read);
    content->number = found.index;
    unit.content = std::move(content);

    Selection& place = unit.place;
    place.record = found.index;
    place.offset = core::lacksOffset(found.batch) ? std::nullopt : std::optional(found.record.offset);
    place.time = found.record.timestamp.value >= 0 ? std::optional(found.record.timestamp) : std::nullopt;
    place.decompressed = asked.length > 0 ? asked.decompressed : isCompressedRecord(found);
    place.pos = asked.length > 0 ? asked.pos : found.record.pos;
    place.length = asked.length > 0 ? asked.length : found.record.length;

    // The panels show decompressed bytes only of a batch.
    if (isCompressedRecord(found)) {
        place.batch = static_cast<std::uint64_t>((unit.damage ? unit.damage->from : found.batch.pos).value);
        unit.batch = found.batch;
        unit.stream = stream;
        unit.records = std::make_shared<const core::Field>(stream->fields(0, 1));
    }
}

bool failsCrc(const Unit& unit)
{
    const core::Bytes log = unit.file->content.bytes();
    return unit.batch && unit.batch->end() <= log.size() && !core::checkedBatchRow(log, *unit.batch).crcValid;
}

} // namespace

void selectUnverifiedRecord(Unit& unit, const Selection& asked, const core::ListedPartition& partition,
                            const core::RunContext& context)
{
    const std::optional<core::Offset> base = unit.file->name.base;
    const core::Segment* const segment = base ? partition.dir.segment(*base) : nullptr;
    if (segment == nullptr || segment->log.name != encodedName(unit.file->file)) {
        return;
    }

    const core::UnverifiedRecords records(partition.dir, *segment, unit.file->content, context);
    const auto takeIfAskedFor = [&](const core::UnverifiedRecord& found) {
        core::Record record = found.record; // a selection counts positions in the file
        record.pos = core::placeOf(*segment, unit.file->content.bytes(), found.batch, record).recordPos;
        const core::UnverifiedRecord inFile{record, found.batch, found.index, found.decompressed};

        const bool isAsked = isAskedFor(inFile, asked);
        if (isAsked) {
            takeRecord(unit, asked, inFile, partition.decoder);
        }
        return !isAsked;
    };

    core::BatchDecoder decoder;
    if (unit.damage) {
        records.read(*unit.damage, takeIfAskedFor);
        return;
    }
    if (!failsCrc(unit)) {
        return;
    }

    const core::BatchHeader batch = *unit.batch;
    const std::optional<core::DamagedRange> range = records.rangeInPlaceOf(batch, decoder);
    if (range || records.hasLostBytes(batch, decoder)) {
        // Decoding the batch as it stands may have given a record that reaches into the lost bytes.
        unit.content = nullptr;
        unit.place.record.reset();
        if (range) {
            records.read(*range, takeIfAskedFor);
        } else {
            records.read(batch, decoder, takeIfAskedFor);
        }
    }
}

} // namespace ui
