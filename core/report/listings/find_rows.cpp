#include "core/report/listings/find_rows.h"

#include "core/base/escape.h"
#include "core/report/text/schema_text.h"
#include "core/storage/damage/unverified_records.h"

namespace core {

namespace {

constexpr Column kFindColumns[] = {
    {"path", TR("PATH"), Align::Left, true},
    {"dir", TR("PARTITION"), Align::Left, true},
    {"segment", TR("SEGMENT")},
    {"pos", TR("BATCH AT")},
    {"batch", ""},
    {"offset", TR("OFFSET")},
    {"timestamp", TR("TIMESTAMP"), Align::Left},
    {"isRecord", ""},
    {"recordPos", TR("RECORD AT")},
    {"recordLength", TR("BYTES")},
    {"transaction", TR("TRANSACTION"), Align::Left, true},
    {"key", TR("KEY"), Align::Left, true},
    {"value", TR("VALUE"), Align::Left, true},
    {"decoded", ""},
    {"crcValid", "CRC", Align::Left, true},
};

std::string_view stepName(LookupStep::Kind kind)
{
    switch (kind) {
    case LookupStep::Kind::Segment:
        return "segment";
    case LookupStep::Kind::TimeIndex:
        return "time-index";
    case LookupStep::Kind::OffsetIndex:
        return "offset-index";
    case LookupStep::Kind::Batches:
        return "batches";
    case LookupStep::Kind::Record:
        return "record";
    case LookupStep::Kind::Truth:
        break;
    }
    return "truth";
}

std::optional<std::int64_t> timestampOf(const RecordPlace& place)
{
    return place.batch.magic == 0 || !place.isRecord ? std::nullopt : std::optional(place.timestamp.value);
}

void writeStep(JsonWriter& json, const LookupStep& step, bool passed)
{
    json.beginObject();
    json.member("kind", stepName(step.kind));
    json.member("sentence", english(step.text));
    json.member("segment", step.segment ? std::optional(step.segment->value) : std::nullopt);
    json.member("file", step.file.empty() ? std::nullopt : std::optional(escapeName(step.file)));
    json.key("slots").beginArray();
    for (const LookupStep::Slot& slot : step.slots) {
        json.beginObject();
        json.member("slot", slot.slot);
        json.member("key", slot.key);
        json.member("value", slot.value);
        json.member("less", slot.less);
        json.endObject();
    }
    json.endArray();
    json.member("taken", step.taken);
    json.member("pos", step.pos);
    json.member("passedCount", step.passedCount);
    if (passed) {
        json.key("passed").beginArray();
        for (const BatchHeader& header : step.passed) {
            json.raw(batchObject(header));
        }
        json.endArray();
    }
    json.endObject();
}

} // namespace

std::string batchObject(const BatchHeader& header)
{
    if (isStandIn(header)) {
        return "null";
    }
    // A batch that a search reads from has a valid checksum or is read all the same; the verdict is batches' business.
    Row row(batchColumns().size(), OutputFormat::Json);
    fillBatchHeaderRow(row, header);
    std::string object;
    appendRowObject(object, batchColumns(), row);
    return object;
}

void writeNoPlace(JsonWriter& json)
{
    for (const char* const name : {"segment", "pos", "batch", "offset", "timestamp", "transaction"}) {
        json.key(name).null();
    }
}

void writePlace(JsonWriter& json, const RecordPlace& place)
{
    json.member("segment", place.segment.value);
    json.member("pos", place.batch.pos.value);
    json.key("batch").raw(batchObject(place.batch));
    json.member("offset", lacksOffset(place.batch) ? std::nullopt : std::optional(place.offset.value));
    json.member("timestamp", timestampOf(place));
    json.member("isRecord", place.isRecord);
    json.member("recordPos", place.isRecord ? std::optional(place.recordPos) : std::nullopt);
    json.member("recordLength", place.isRecord ? std::optional(place.recordLength) : std::nullopt);
    json.memberIf(place.transaction != TxnOutcome::None, "transaction", outcomeName(place.transaction));
}

void writeSteps(JsonWriter& json, const std::vector<LookupStep>& steps, bool passed)
{
    json.beginArray();
    for (const LookupStep& step : steps) {
        writeStep(json, step, passed);
    }
    json.endArray();
}

std::span<const Column> placeColumns()
{
    return kFindColumns;
}

void fillPlaceRow(Row& row, const RowOrigin& origin, const RecordPlace& place, const Record* record,
                  PayloadForm payload, const SchemaDecoder& schemas)
{
    fillOriginCells(row, origin);
    row.number(place.batch.pos.value);
    if (row.forPeople()) {
        row.absent();
    } else {
        row.value() = batchObject(place.batch);
    }
    lacksOffset(place.batch) ? row.null() : row.number(place.offset.value);
    const std::optional<std::int64_t> timestamp = timestampOf(place);
    timestamp ? row.time(*timestamp) : row.null();
    row.boolean(place.isRecord);
    if (place.isRecord) {
        row.number(static_cast<std::int64_t>(place.recordPos)).number(static_cast<std::int64_t>(place.recordLength));
    } else {
        row.null().null();
    }
    fillOutcomeCell(row, place.transaction);
    if (place.transaction == TxnOutcome::None) {
        row.shown("");
    }
    const bool decodes = record != nullptr && payload == PayloadForm::Decoded && !place.batch.isControl();
    if (decodes && row.forPeople()) {
        fillDecodedCells(row, *record, schemas);
    } else if (record != nullptr && payload != PayloadForm::Hidden) {
        const auto append = row.forPeople() ? appendPayloadText : appendPayloadJson;
        append(row.value(), record->key, payload);
        append(row.value(), record->value, payload);
        if (std::string json; decodes && appendSchemaJson(json, *record, schemas)) {
            row.value() = json;
        }
    }
}

void markCrcMismatch(Row& row)
{
    while (row.filled() + 1 < row.cells().size()) {
        row.absent();
    }
    row.boolean(false).shown(row.say(TR("unverified"))).tone(Tone::Bad);
}

} // namespace core
