// Formats one record as one line, for the records that the user copies or exports in the window. The CSV cells are
// built here, and JSON is left to RecordJson.
//
// A SearchHit is a record with its `place`: the segment, the batch header, the type of a control record, and the
// outcome of its transaction. `decoder.schemas()` turns keys and values into JSON by their schemas.

#include "core/report/listings/record_export.h"

#include <algorithm>
#include <fmt/format.h>

#include "core/base/escape.h"
#include "core/base/terminal_text.h"
#include "core/format/java_text.h"
#include "core/report/listings/listed_export.h"
#include "core/report/listings/record_json.h"
#include "core/report/text/csv.h"
#include "core/storage/damage/unverified_records.h"
#include "core/storage/segment/txn_outcomes.h"

namespace core {

namespace {

constexpr std::string_view kCsvColumns = "offset,timestamp,time,key,keyEncoding,value,valueEncoding,headers,producerId,"
                                         "control,segment,position,crcValid,transaction,decodedKey,decodedValue,"
                                         "schemaProblem";

/// Whether a terminal would act on the text, or show it in another order. Tabs and line ends are ordinary text.
bool hasControlCodes(std::string_view utf8)
{
    const auto isControlCode = [](char c) {
        return (static_cast<unsigned char>(c) < ' ' && c != '\t' && c != '\n' && c != '\r') || c == '\x7f';
    };
    return std::ranges::any_of(utf8, isControlCode) || hasUnicodeControls(utf8);
}

/// Two cells: the content, and how to get the original bytes back from it.
std::string csvPayload(const std::optional<Bytes>& bytes)
{
    if (!bytes) {
        return ",null";
    }
    const std::string_view text = textOf(*bytes);
    if (isUtf8(text) && !hasControlCodes(text)) {
        // csvText() puts an apostrophe before a text that a spreadsheet would run as a formula.
        return csvText(text) + (looksLikeFormula(text) ? ",escaped" : ",text");
    }
    std::string hex = "0x";
    appendPayloadText(hex, bytes, PayloadForm::Hex);
    return hex + ",hex";
}

/// Three cells: key and value as JSON, and what is wrong with them.
std::string csvDecoded(const Record& record, const SchemaDecoder& schemas)
{
    std::string cells;
    std::string problems;
    for (const RecordPart part : {RecordPart::Key, RecordPart::Value}) {
        std::string json;
        if (const Text why = schemas.appendJson(json, record, part).why; !why.empty()) {
            if (part == RecordPart::Key) {
                problems += "Key: ";
            } else if (!problems.empty()) {
                problems += " Value: ";
            }
            problems += english(why);
        }
        cells += (json.empty() ? "" : csvText(withUnicodeEscapes(json))) + ',';
    }
    return cells + (problems.empty() ? "" : csvText(withUnicodeEscapes(problems)));
}

/// One cell: a JSON array of [key, value] pairs.
std::string csvHeaders(const Record& record)
{
    std::string json = "[";
    for (const RecordHeader& header : record.headers) {
        json += json.size() > 1 ? ",[" : "[";
        appendPayloadJson(json, header.key, PayloadForm::Text);
        json += ',';
        appendPayloadJson(json, header.value, PayloadForm::Text);
        json += ']';
    }
    return csvText(withUnicodeEscapes(json + ']'));
}

/// A field that is named like one of the fixed columns, such as `time`, gets the name of its part in front.
std::string csvTitleOfField(const RecordField& field)
{
    const std::string title = titleOfField(field);
    const bool isTaken =
        fmt::format(",dir,belowLogStart,{},", kCsvColumns).find(',' + title + ',') != std::string::npos;
    const char* const part = field.part == RecordField::Part::Header ? "header." : "value.";
    return csvText(escapeName(isTaken ? part + title : title));
}

/// One cell, which is empty if the record lacks the field.
std::string csvField(const RecordField& field, const Record& record, const SchemaDecoder& schemas)
{
    constexpr std::size_t kMostBytes = std::size_t{1} << 20; // the cell of the key or value has all of it
    const std::optional<std::string> content = contentOfField(field, schemas, record, kMostBytes, ContentForm::Stored);
    if (!content) {
        return "";
    }

    // As a text, a negative number would get the apostrophe that keeps a formula from running.
    const bool isNumber =
        content->find_first_of("0123456789") != std::string::npos &&
        content->find_first_not_of("0123456789.", content->starts_with('-') ? 1 : 0) == std::string::npos;
    if (isNumber) {
        return *content;
    }
    return csvText(isUtf8(*content) && !hasControlCodes(*content) ? *content : escapeName(*content));
}

/// The cells are in the order of exportHeading(). Without `isDeleted`, that column is left out.
std::string csvRecordLine(const SearchHit& hit, const InternalDecoder& decoder, const std::string& dir,
                          std::span<const RecordField> fields, std::optional<bool> isDeleted)
{
    const RecordPlace& place = hit.place;
    const Record& record = *hit.record;
    const std::string dirCell = dir.empty() ? "" : csvText(escapeName(dir)) + ',';
    const std::string offset = lacksOffset(place.batch) ? "" : std::to_string(record.offset.value);
    const std::string time = record.timestamp.value < 0 ? "" : englishTime(record.timestamp.value);
    const std::string_view control = place.control ? controlTypeName(*place.control) : "";
    // A control record has no application data to decode, so its cells for that stay empty.
    std::string decoded = place.batch.isControl() ? ",," : csvDecoded(record, decoder.schemas());
    if (isDeleted) {
        decoded += *isDeleted ? ",true" : ",false";
    }
    for (const RecordField& field : fields) {
        decoded += ',';
        decoded += place.batch.isControl() ? "" : csvField(field, record, decoder.schemas());
    }
    return dirCell + fmt::format("{},{},{},{},{},{},{},{},{},{},{},{},{}\r\n", offset, record.timestamp.value, time,
                                 csvPayload(record.key), csvPayload(record.value), csvHeaders(record),
                                 place.batch.producerId, control, place.segment.value, place.batch.pos.value,
                                 hit.crcValid, outcomeName(place.transaction), decoded);
}

std::string jsonRecordLine(const SearchHit& hit, const InternalDecoder& decoder, const std::string& dir,
                           std::optional<Offset> logStart)
{
    const RecordPlace& place = hit.place;
    const Record& record = *hit.record;
    RecordJson json({.dir = escapeName(dir), .segment = place.segment.value}, decoder, PayloadForm::Decoded);
    json.beginBatch(place.batch, place.transaction);

    const std::string_view mark = logStart && record.offset < *logStart ? kBelowLogStartMember : "";
    std::string line;
    // The last argument ends the line: it adds members and closes the object.
    json.append(line, record, fmt::format("{},\"crcValid\":{}}}\n", mark, hit.crcValid));
    return line;
}

} // namespace

std::string exportHeading(ExportFormat format, bool withDir, std::span<const RecordField> fields, bool marksDeleted)
{
    if (format != ExportFormat::Csv) {
        return "";
    }
    std::string heading = withDir ? "dir," : "";
    heading += kCsvColumns;
    heading += marksDeleted ? ",belowLogStart" : "";
    for (const RecordField& field : fields) {
        heading += ',';
        heading += csvTitleOfField(field);
    }
    return heading + "\r\n";
}

std::string exportListedRecord(ExportFormat format, const SearchHit& hit, const ListedPartition& partition,
                               const std::string& dir, std::span<const RecordField> fields, bool marksDeleted)
{
    if (format != ExportFormat::Csv) {
        const std::string& named = dir.empty() && partition.dir.name ? partition.dir.dir : dir; // for seglens-replay
        return jsonRecordLine(hit, partition.decoder, named, partition.logStart);
    }
    const bool isDeleted = hit.record->offset < partition.logStart;
    return csvRecordLine(hit, partition.decoder, dir, fields, marksDeleted ? std::optional(isDeleted) : std::nullopt);
}

} // namespace core
