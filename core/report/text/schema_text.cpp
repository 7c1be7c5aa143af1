// Writes the key and value of a record as their schemas decode them. For a plain key and an Avro value, the JSON is:
//
//   {"value":{"id":7},"valueSchema":{"state":"decoded","format":"avro","id":12,"name":"shop.Order"}}
//
// A part that cannot be decoded is null, and its "keySchema" or "valueSchema" says why in "reason". Headers that
// hold a known number follow as "headers":[{"key":"kafka_dlt-original-offset","value":4711,"type":"int64"}].

#include "core/report/text/schema_text.h"

#include <array>

#include "core/format/values/known_headers.h"
#include "core/records/query/serde_guess.h"
#include "core/records/query/shown_content.h"
#include "core/report/text/append.h"
#include "core/report/text/json_writer.h"
#include "core/report/text/payload_text.h"

namespace core {

namespace {

// Pieces of JSON, in the order of Decoding::State, SchemaFormat and FramingKind. They are joined in advance, because
// they are appended for every record. A state continues the name that `"key` or `"value` has begun.
constexpr auto kDecodingStates = std::to_array<std::string_view>({
    "",                                // Plain: the whole part is left out
    R"(Schema":{"state":"decoded")",   // Decoded
    R"(Schema":{"state":"tolerated")", // Tolerated
    R"(Schema":{"state":"unknown")",   // Unknown
    R"(Schema":{"state":"mismatch")",  // Mismatch
});
constexpr auto kDecodedFormats = std::to_array<std::string_view>({
    R"(,"format":"avro")",        // Avro
    R"(,"format":"protobuf")",    // Protobuf
    R"(,"format":"json")",        // Json
    R"(,"format":"connect")",     // Connect
    R"(,"format":"msgpack")",     // MessagePack
    R"(,"format":"cbor")",        // Cbor
    R"(,"format":"bson")",        // Bson
    R"(,"format":"mirrormaker")", // MirrorMaker
    R"(,"format":"text")",        // Text
});
constexpr auto kDecodedFramings = std::to_array<std::string_view>({
    "",                              // None
    "",                              // Confluent, which the JSON does not name
    R"(,"framing":"apicurio")",      // Apicurio
    R"(,"framing":"glue")",          // Glue
    R"(,"framing":"single-object")", // SingleObject
    R"(,"framing":"container")",     // Container
    R"(,"framing":"gzip")",          // Gzip
    R"(,"framing":"utf-16")",        // Utf16
});

/// Appends `"key":...,"keySchema":{...},` or the same for the value. Appends nothing if no schema applies.
void appendDecodedPart(std::string& out, const Record& record, RecordPart part, const SchemaDecoder& schemas)
{
    const std::size_t start = out.size();
    const bool key = part == RecordPart::Key;
    out += key ? std::string_view(R"("key":)") : R"("value":)";
    const Decoding decoding = schemas.appendJson(out, record, part);
    if (decoding.state == Decoding::State::Plain) {
        out.resize(start);
        return;
    }
    if (!decoding.hasValue()) {
        out += "null";
    }

    out += key ? std::string_view(R"(,"key)") : R"(,"value)";
    out += kDecodingStates[static_cast<std::size_t>(decoding.state)];
    if (decoding.format) {
        out += kDecodedFormats[static_cast<std::size_t>(*decoding.format)];
    }
    out += kDecodedFramings[static_cast<std::size_t>(decoding.framing)];
    if (decoding.schemaId) {
        appendField(out, R"(,"id":)", *decoding.schemaId);
    }
    if (!decoding.typeName.empty()) {
        appendJsonString(out += R"(,"name":)", decoding.typeName);
    }
    if (decoding.position) {
        appendField(out, R"(,"position":)", static_cast<std::int64_t>(*decoding.position));
    }
    if (!decoding.why.empty()) {
        appendJsonString(out += R"(,"reason":)", english(decoding.why));
    }
    out += '}';
    out += ',';
}

/// Appends `"headers":[...],` if any is known.
void appendKnownHeaders(std::string& out, const Record& record)
{
    bool hasAny = false;
    for (const RecordHeader& header : record.headers) {
        if (const std::optional<KnownHeader> known = readKnownHeader(header)) {
            out += std::exchange(hasAny, true) ? "," : R"("headers":[)";
            appendJsonString(out += R"({"key":)", textOf(header.key));
            out += R"(,"value":)";
            out += known->time.empty() ? known->text() : '"' + known->time + '"';
            appendJsonString(out += R"(,"type":)", known->type);
            out += '}';
        }
    }
    if (hasAny) {
        out += "],";
    }
}

} // namespace

bool appendSchemaJson(std::string& out, const Record& record, const SchemaDecoder& schemas)
{
    out += '{';
    appendDecodedPart(out, record, RecordPart::Key, schemas);
    appendDecodedPart(out, record, RecordPart::Value, schemas);
    appendKnownHeaders(out, record);

    // Remove the last comma, or the opening brace if nothing was appended.
    const bool any = out.back() == ',';
    out.pop_back();
    if (any) {
        out += '}';
    }
    return any;
}

void fillDecodedCells(Row& row, const Record& record, const SchemaDecoder& schemas, bool showsGuesses)
{
    const auto previewOf = [showsGuesses](Bytes stored, RecordPart part) {
        return showsGuesses ? markedGuess(stored, part) : plainPreview(stored, part);
    };
    for (const RecordPart part : {RecordPart::Key, RecordPart::Value}) {
        std::string& out = row.value();
        const Decoding decoding = schemas.appendJson(out, record, part);
        if (!decoding.why.empty()) {
            out.append(decoding.hasValue() ? " [" : "[").append(row.say(decoding.why));
            out.append(decoding.hasValue() ? "]" : "] ");
            row.tone(decoding.state == Decoding::State::Mismatch ? Tone::Bad : Tone::Warning);
        }
        if (decoding.hasValue()) {
            continue;
        }

        const std::optional<Bytes>& stored = part == RecordPart::Key ? record.key : record.value;
        const bool isPlain = stored && decoding.state == Decoding::State::Plain;
        const std::optional<std::string> preview = isPlain ? previewOf(*stored, part) : std::nullopt;
        appendPayloadText(out, preview ? std::as_bytes(std::span(*preview)) : stored, PayloadForm::Text);
    }
}

} // namespace core
