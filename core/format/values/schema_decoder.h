#pragma once
// Keys and values as JSON, decoded by their schema or by a format that needs none (schemas.md). Nothing in the bytes is
// an error: what cannot be read is told for that record. All decoded content is as private as the bytes.

#include <functional>
#include <memory>
#include <optional>
#include <span>
#include <stop_token>
#include <string>
#include <string_view>

#include "core/base/result.h"
#include "core/format/field.h"
#include "core/format/record.h"

namespace core {

class SchemaSet;
class SchemaFiles;
class ValueWriter;
struct MirrorLayout;
struct ValueTree;

enum class RecordPart : std::uint8_t { Key, Value };
enum class SchemaFormat : std::uint8_t { Avro, Protobuf, Json, Connect, MessagePack, Cbor, Bson, MirrorMaker, Text };
enum class FramingKind : std::uint8_t { None, Confluent, Apicurio, Glue, SingleObject, Container, Gzip, Utf16 };

std::string_view schemaFormatName(SchemaFormat format); // "Avro", "Protobuf", "JSON Schema"

/// What came of decoding one key or value.
struct Decoding {
    enum class State : std::uint8_t {
        Plain,     // it is null, or no schema or known format applies to it
        Decoded,   // it fits its schema
        Tolerated, // there is a value, but it does not fit, is incomplete, or its schema is in doubt
        Unknown,   // the schema is missing or unusable, or a limit is reached
        Mismatch   // a deserializer with this schema fails
    };
    State state = State::Plain;
    std::optional<SchemaFormat> format = {};
    std::optional<std::int32_t> schemaId = {};
    std::string_view typeName = {};           // "com.shop.Order"; lives as long as the decoder and the record
    bool registered = false;                  // the record names its schema, and the registry has one such schema
    Text why = {};                            // a whole sentence; empty for Plain and Decoded
    std::optional<std::size_t> position = {}; // of the fault, from the first byte of the key or value
    FramingKind framing = FramingKind::None;
    bool unpacked = false; // it was read from a decompressed copy, so its fields have no place in the record

    bool hasValue() const { return state == State::Decoded || state == State::Tolerated; }
};

/// "Avro com.shop.Order, schema ID 17". `decoding` must have a format.
Text decodedCaption(const Decoding& decoding);

/// Where the first step of a path to a field is looked for. AnyDepth needs a path that is not empty.
enum class PathStart : std::uint8_t { Root, AnyDepth };

/// A scalar, or an object or array as JSON. Strings come without quotes and escapes.
using FieldVisitor = std::function<bool(std::string_view text)>;
/// The same for a field that is converted, with the JSON of what is stored.
using ConvertedFieldVisitor = std::function<bool(std::string_view text, std::string_view storedJson)>;

/// Decodes the records of one topic. Cheap to copy and thread-safe. The first record that names a schema makes it read
/// the registry's topic, so the window uses it in jobs only.
class SchemaDecoder {
public:
    SchemaDecoder() = default; // knows no schema
    /// `stop` cancels the reading of the registry's topic. Another decoder then starts it again.
    SchemaDecoder(std::shared_ptr<const SchemaSet> schemas, std::string topic, std::stop_token stop = {});

    /// Appends one line of JSON without control characters if the result hasValue(), and otherwise nothing. Of
    /// Connect's envelope, that is the payload.
    Decoding appendJson(std::string& out, const Record& record, RecordPart part) const;

    /// Gives every key and value of the records in `tree` its fields as children, and a note that names the schema or
    /// says what is wrong. `bytes` is what the positions of the tree count in: the file, or the decompressed stream.
    void addFields(Field& tree, Bytes bytes) const;

    /// The fields of the key or value for people to browse. Plain JSON needs no schema.
    ValueTree treeOf(const Record& record, RecordPart part) const;

    /// Whether `accepts` holds for a field at `path`. A step is a name or an index; arrays on the way stand for each of
    /// their elements. Plain JSON needs no schema. A path into Connect's envelope may leave out "payload".
    /// `acceptsConverted`, if it is given, takes the place of `accepts` for converted fields.
    bool anyField(const Record& record, RecordPart part, std::span<const std::string> path, const FieldVisitor& accepts,
                  PathStart start = PathStart::Root, const ConvertedFieldVisitor& acceptsConverted = {}) const;

    /// False if the key or value has fields only as JSON, which may be Connect's. It decodes nothing.
    bool mayNeedDecoding(const Record& record, RecordPart part) const;
    /// False only if a key or value that begins with four characters of text needs no decoding in this record.
    bool mayNeedDecodingOfText(const Record& record) const;

private:
    Decoding decode(ValueWriter& writer, const Record& record, RecordPart part) const;
    Decoding decodeBySchemas(ValueWriter& writer, const Record& record, RecordPart part, Bytes payload) const;
    void addFieldsOfPart(Field& field, const Record& record, RecordPart part, std::size_t& budget) const;
    void addFieldsBelow(Field& tree, Bytes bytes, std::size_t& budget) const;

    std::shared_ptr<const SchemaSet> schemas_;
    std::string topic_;
    const MirrorLayout* mirror_ = nullptr; // if the topic has the name of one of MirrorMaker's
    std::stop_token stop_;
};

/// A node that addFields() made from the user's data. Its label is never translated, and its value is a string to be
/// shown as it is: JSON, not the bytes.
bool isDecodedField(const Field& field);

} // namespace core
