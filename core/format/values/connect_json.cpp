// The schema is most of an envelope, and the same in nearly all records of a topic. So each thread keeps the last few
// schemas, reduced to the ways that lead to a logical type, and finds them again by their text. Only the payload is
// parsed for each record. It is then copied into the writer, with the fields of a logical type converted.

#include "core/format/values/connect_json.h"

#include <algorithm>
#include <deque>
#include <nettle/base64.h>

#include "core/format/values/json_value.h"
#include "core/format/values/logical_types.h"

namespace core {

namespace {

constexpr std::string_view kSchemaMember = R"("schema")";
constexpr std::string_view kPayloadMember = R"("payload")";
constexpr std::size_t kMostKeptConnectSchemas = 8; // for keys and values, of a few versions
constexpr std::size_t kLargestKeptConnectSchema = std::size_t{1} << 20;

/// A type of a schema. It has only the children that lead to a logical type.
struct ConnectType {
    enum class Kind : std::uint8_t { Other, Array, Map };
    Kind kind = Kind::Other;
    std::string role = {}; // in its parent: the name of a field as in JSON, or else "items", "keys" or "values"
    const LogicalType* logical = nullptr;
    std::int32_t scale = 0;
    std::vector<ConnectType> children = {}; // sorted by role

    bool converts() const { return logical != nullptr || !children.empty(); }

    const ConnectType& child(std::string_view name) const
    {
        static const ConnectType kUnconverted;
        const auto roleOf = [](const ConnectType& each) { return std::string_view(each.role); };
        const auto found = std::ranges::lower_bound(children, name, {}, roleOf);
        return found != children.end() && found->role == name ? *found : kUnconverted;
    }
};

std::string_view withoutQuotes(JsonValue value)
{
    return value.isString() ? value.json().substr(1, value.json().size() - 2) : value.json();
}

ConnectType compileConnectType(JsonValue schema)
{
    const TypeAnnotation annotation = annotationOfConnect(withoutQuotes(schema["name"]), schema["parameters"]);
    ConnectType type{.logical = annotation.type, .scale = annotation.scale};
    if (type.logical != nullptr) {
        return type;
    }

    const auto addChild = [&type](std::string_view role, JsonValue json) {
        if (ConnectType child = compileConnectType(json); child.converts()) {
            child.role = role;
            type.children.push_back(std::move(child));
        }
    };
    const std::string_view kind = withoutQuotes(schema["type"]);
    if (kind == "struct") {
        for (const JsonValue field : schema["fields"].children()) {
            addChild(withoutQuotes(field["field"]), field);
        }
    } else if (kind == "array") {
        type.kind = ConnectType::Kind::Array;
        addChild("items", schema["items"]);
    } else if (kind == "map") {
        type.kind = ConnectType::Kind::Map;
        addChild("keys", schema["keys"]);
        addChild("values", schema["values"]);
    }
    std::ranges::sort(type.children, {}, &ConnectType::role);
    return type;
}

/// Other envelopes have a member "schema" too, such as {"name":"OrderPlaced","version":3}, which a row must not hide.
bool mayBeConnectSchema(JsonValue schema)
{
    constexpr auto kTypeNames = std::to_array<std::string_view>(
        {"struct", "array", "map", "string", "bytes", "boolean", "int8", "int16", "int32", "int64", "float", "double"});
    return std::ranges::count(kTypeNames, withoutQuotes(schema["type"])) > 0 || schema.children().empty();
}

/// What is in an array or a map may have any name.
bool mayConvertFieldNamed(const ConnectType& type, std::string_view name)
{
    if (type.logical != nullptr) {
        return type.role == name || type.role.empty();
    }
    const auto mayConvert = [name](const ConnectType& child) { return mayConvertFieldNamed(child, name); };
    return type.kind == ConnectType::Kind::Other ? std::ranges::any_of(type.children, mayConvert) : type.converts();
}

struct ConnectSchema {
    std::string text; // as it is stored
    std::size_t nameAt = 0;
    std::size_t nameLength = 0;
    ConnectType root = {};
    bool isForeign = false; // it is kept all the same, so that it is parsed only once
};

/// Reads the tokens and the two values of an envelope.
class EnvelopeCursor {
public:
    explicit EnvelopeCursor(std::string_view json)
        : json_(json)
    {
    }

    bool atEnd() const { return pos_ == json_.size(); }
    std::string_view rest() const { return json_.substr(pos_); }
    bool isOverLimit() const { return isOverLimit_; }

    /// Also takes the white space behind it.
    bool take(std::string_view token)
    {
        if (!rest().starts_with(token)) {
            return false;
        }
        pos_ += token.size();
        while (!atEnd() && (json_[pos_] == ' ' || json_[pos_] == '\n' || json_[pos_] == '\r' || json_[pos_] == '\t')) {
            ++pos_;
        }
        return true;
    }

    bool takeName(std::string_view member) { return take(member) && take(":"); }

    /// Other JSON has members of that name too, such as the name of a database schema.
    bool isAtSchema() const { return rest().starts_with('{') || rest().starts_with("null"); }

    /// The positions of its nodes count in the envelope.
    std::optional<JsonDocument> takeValue()
    {
        JsonDocument document;
        ValueWriter writer(document.json, /*withNodes=*/true);
        if (!writer.begin(json_.size()) || !readJson(writer, json_, pos_)) {
            isOverLimit_ = writer.fault().state == Decoding::State::Unknown;
            return std::nullopt;
        }
        writer.finish(/*keep=*/true);
        document.nodes = writer.takeNodes();
        return document;
    }

    std::shared_ptr<const ConnectSchema> takeSchema()
    {
        thread_local std::deque<std::shared_ptr<const ConnectSchema>> kept;
        for (const std::shared_ptr<const ConnectSchema>& schema : kept) {
            if (take(schema->text)) {
                return schema;
            }
        }

        const std::size_t start = pos_;
        const std::optional<JsonDocument> document = isAtSchema() ? takeValue() : std::nullopt;
        if (!document) {
            return nullptr;
        }
        const auto schema = std::make_shared<ConnectSchema>();
        schema->text = json_.substr(start, pos_ - start);
        schema->isForeign = !mayBeConnectSchema(document->root());
        schema->root = schema->isForeign ? ConnectType() : compileConnectType(document->root());
        if (const JsonValue name = document->root()["name"]; name.isString()) {
            const std::size_t found = schema->text.find(withoutQuotes(name));
            schema->nameAt = found == std::string::npos ? 0 : found;
            schema->nameLength = found == std::string::npos ? 0 : withoutQuotes(name).size();
        }
        if (schema->text.size() <= kLargestKeptConnectSchema) {
            kept.push_front(schema);
            kept.resize(std::min(kept.size(), kMostKeptConnectSchemas));
        }
        return schema;
    }

private:
    std::string_view json_;
    std::size_t pos_ = 0;
    bool isOverLimit_ = false;
};

/// At any depth.
bool hasSchemaMember(std::string_view json)
{
    while (const void* const found = memmem(json.data(), json.size(), kSchemaMember.data(), kSchemaMember.size())) {
        EnvelopeCursor cursor(json.substr(static_cast<std::size_t>(static_cast<const char*>(found) - json.data())));
        if (cursor.takeName(kSchemaMember) && cursor.isAtSchema()) {
            return true;
        }
        json = cursor.rest();
    }
    return false;
}

std::optional<std::vector<std::byte>> bytesOfBase64(JsonValue value)
{
    const std::string_view digits = withoutQuotes(value);
    std::vector<std::byte> bytes(BASE64_DECODE_LENGTH(digits.size()));
    std::size_t length = bytes.size();
    base64_decode_ctx context = {};
    base64_decode_init(&context);
    const bool isValid = value.isString() &&
                         base64_decode_update(&context, &length, reinterpret_cast<std::uint8_t*>(bytes.data()),
                                              digits.size(), digits.data()) != 0 &&
                         base64_decode_final(&context) != 0 && length > 0;
    bytes.resize(isValid ? length : 0);
    return isValid ? std::optional(std::move(bytes)) : std::nullopt;
}

class PayloadCopier {
public:
    explicit PayloadCopier(ValueWriter& writer)
        : writer_(writer)
    {
    }

    /// `isPair`: a map whose keys are no strings is an array of such arrays, each with a key and a value.
    bool copy(JsonValue value, const ConnectType& type, bool isPair = false)
    {
        // A name stands before its value as "NAME":
        const std::string_view name = value.name();
        if (!writer_.open(value.node().pos,
                          value.isMember() ? std::string_view(name.data() - 1, name.size() + 3) : std::string_view())) {
            return false;
        }

        const bool isConverted = type.logical != nullptr && convert(value, type);
        const bool isContainer = value.isObject() || value.isArray();
        if (!isConverted && isContainer && (type.converts() || writer_.keepsNodes())) {
            if (!copyChildren(value, type, isPair)) {
                return false;
            }
        } else if (!isConverted) {
            writer_.put(value.json());
        }
        writer_.close(value.node().end, isConverted ? type.logical->name.data() : "");
        return true;
    }

private:
    bool copyChildren(JsonValue value, const ConnectType& type, bool isPair)
    {
        writer_.put(value.json().front());
        const bool hasPairs = type.kind == ConnectType::Kind::Map && value.isArray() && !isPair;
        const std::vector<JsonValue> children = value.children();
        for (const JsonValue& child : children) {
            std::string_view role = child.name();
            if (type.kind == ConnectType::Kind::Array) {
                role = "items";
            } else if (type.kind == ConnectType::Kind::Map) {
                role = isPair && &child == children.data() ? "keys" : "values";
            }
            if (!copy(child, hasPairs ? type : type.child(role), hasPairs)) {
                return false;
            }
        }
        writer_.put(value.json().back());
        return true;
    }

    /// False, and writes nothing, for a null and for a value out of range, such as PostgreSQL's date "infinity".
    bool convert(JsonValue value, const ConnectType& type)
    {
        const LogicalType& logical = *type.logical;
        if (logical.kind == LogicalType::Decimal) {
            // With decimal.format=NUMERIC it is a number already.
            return value.isString() && convertDecimal(value, value, type.scale, "Decimal");
        }
        if (logical.kind == LogicalType::ScaledDecimal) {
            const std::optional<std::int32_t> scale = value["scale"].integer();
            return scale && convertDecimal(value, value["value"], *scale, "VariableScaleDecimal");
        }

        const std::optional<std::int64_t> number = wholeNumberInJson<std::int64_t>(value.json());
        if (!number || !writeTime(writer_, logical, *number)) {
            return false;
        }
        writer_.noteConversion(value.json(), logical.name);
        return true;
    }

    bool convertDecimal(JsonValue value, JsonValue digits, std::int32_t scale, std::string_view typeName)
    {
        const std::optional<std::vector<std::byte>> unscaled = bytesOfBase64(digits);
        if (!unscaled || !writeDecimal(writer_, *unscaled, scale)) {
            writer_.tolerate(value.node().pos, sentence(TR("The decimal at position %1 is invalid or too long, and is "
                                                           "shown as stored."),
                                                        {arg::byte(value.node().pos)}));
            return false;
        }
        writer_.noteConversion(value.json(), typeName, scale);
        return true;
    }

    ValueWriter& writer_;
};

} // namespace

bool beginsWithEnvelopeMember(std::string_view json)
{
    EnvelopeCursor cursor(json);
    if (!cursor.take("{")) {
        return false;
    }
    if (cursor.takeName(kSchemaMember)) {
        return cursor.isAtSchema();
    }
    // Producers that sort the members write the payload first.
    return cursor.takeName(kPayloadMember) && hasSchemaMember(cursor.rest());
}

bool mayHaveConnectConversions(std::string_view json, std::string_view name)
{
    EnvelopeCursor cursor(json);
    if (!cursor.take("{") || !cursor.takeName(kSchemaMember)) {
        return true;
    }
    const std::shared_ptr<const ConnectSchema> schema = cursor.takeSchema();
    return schema != nullptr && (name.empty() ? schema->root.converts() : mayConvertFieldNamed(schema->root, name));
}

Decoding readConnectJson(ValueWriter& writer, std::string_view json)
{
    EnvelopeCursor cursor(json);
    std::shared_ptr<const ConnectSchema> schema;
    std::string_view fromSchemaOn;
    std::optional<JsonDocument> payload;
    const auto takeMember = [&] {
        if (cursor.takeName(kSchemaMember)) {
            fromSchemaOn = cursor.rest();
            schema = cursor.takeSchema();
            return schema != nullptr && !schema->isForeign;
        }
        payload = cursor.takeName(kPayloadMember) ? cursor.takeValue() : std::nullopt;
        return payload.has_value();
    };
    const bool hasTwoMembers =
        cursor.take("{") && takeMember() && cursor.take(",") && takeMember() && cursor.take("}") && cursor.atEnd();
    if (!cursor.isOverLimit() && (!hasTwoMembers || schema == nullptr || !payload)) {
        return {};
    }

    const bool wasCopied =
        !cursor.isOverLimit() && writer.begin(json.size()) && PayloadCopier(writer).copy(payload->root(), schema->root);
    if (!wasCopied) {
        return {
            .state = Decoding::State::Unknown, .format = SchemaFormat::Connect, .why = sentence(kValueTooLargeText)};
    }

    // The schema that is kept can go at any time, so the name is taken from the record.
    return {.state = writer.fault().state,
            .format = SchemaFormat::Connect,
            .typeName = fromSchemaOn.substr(schema->nameAt, schema->nameLength),
            .why = writer.fault().what};
}

std::optional<std::string> summaryOfChangeEvent(std::string_view payload, std::string_view key)
{
    constexpr std::size_t kLargestSummarized = std::size_t{1} << 20;
    const bool mayBeEvent = payload.size() <= kLargestSummarized && payload.starts_with(R"({"before":)");
    const Result<JsonDocument> event = readJsonDocument(mayBeEvent ? payload : "null");
    const JsonValue root = event ? event.value().root() : JsonValue();
    const JsonValue row = root["after"].isObject() ? root["after"] : root["before"];
    if (!root["op"].isString() || !row.isObject()) {
        return std::nullopt;
    }

    constexpr std::size_t kLargestKey = 1024; // each column is looked up in it
    const Result<JsonDocument> keyDocument = readJsonDocument(key.size() <= kLargestKey ? key : "null");
    const JsonValue keyColumns = keyDocument ? keyDocument.value().root() : JsonValue();
    std::string summary = std::string(R"({"op":)").append(root["op"].json());
    for (const JsonValue column : row.children()) {
        if (keyColumns[column.name()].json() != column.json()) {
            summary.append(",\"").append(column.name()).append("\":").append(column.json());
        }
    }
    return summary + '}';
}

} // namespace core
