#include "core/format/values/avro_json.h"

#include <algorithm>
#include <bit>
#include <charconv>

#include "core/base/varint.h"
#include "core/format/values/json_value.h"

namespace core {

namespace {

/// Bytes are written as the characters U+0000 to U+00FF. Nothing if `value` is no string of those.
std::optional<std::string> bytesOfAvroJson(JsonValue value)
{
    if (!value.isString()) {
        return std::nullopt;
    }
    const std::string utf8 = value.text();
    std::string bytes;
    for (std::size_t i = 0; i < utf8.size(); ++i) {
        const auto lead = static_cast<std::uint8_t>(utf8[i]);
        if (lead < 0x80) {
            bytes += utf8[i];
        } else if (lead == 0xc2 || lead == 0xc3) {
            bytes += static_cast<char>((lead & 0x03U) << 6U | (static_cast<std::uint8_t>(utf8[++i]) & 0x3fU));
        } else {
            return std::nullopt;
        }
    }
    return bytes;
}

std::string unescapedName(JsonValue member)
{
    const Result<JsonDocument> name = readJsonDocument('"' + std::string(member.name()) + '"');
    return name ? name.value().root().text() : std::string();
}

/// NaN and the infinities are in quotes.
std::optional<double> realOfAvroJson(JsonValue value)
{
    const std::string text = value.text();
    double number = 0;
    const auto [end, fault] = std::from_chars(text.data(), text.data() + text.size(), number);
    const bool isNumber = fault == std::errc{} && end == text.data() + text.size();
    return isNumber && value.isString() == isNonFiniteNumber(text) ? std::optional(number) : std::nullopt;
}

/// Each function returns false if the value is not of the type. The depth of the JSON bounds the recursion.
class AvroEncoder {
public:
    bool add(const AvroType& used, JsonValue value)
    {
        const AvroType& type = used.resolved();
        switch (type.kind) {
        case AvroKind::Null:
            return value.json() == "null";
        case AvroKind::Boolean:
            bytes_.push_back(value.json() == "true" ? std::byte{1} : std::byte{0});
            return value.json() == "true" || value.json() == "false";
        case AvroKind::Int:
            return addLong(value.integer());
        case AvroKind::Long:
            return addLong(wholeNumberInJson<std::int64_t>(value.json()));
        case AvroKind::Float:
        case AvroKind::Double:
            return addReal(type, value);
        case AvroKind::String:
            return value.isString() && addSized(value.text());
        case AvroKind::Binary:
        case AvroKind::Fixed:
            return addBinary(type, value);
        case AvroKind::Fields:
            return addFields(type, value);
        case AvroKind::Enum:
            return addIndex(type, std::ranges::find(type.parts, value.json(), &AvroType::Part::json));
        case AvroKind::Array:
        case AvroKind::Map:
            return addBlock(type, value);
        case AvroKind::Union:
            return addUnion(type, value);
        case AvroKind::Named: // its definition is missing
            break;
        }
        return false;
    }

    std::vector<std::byte> take() && { return std::move(bytes_); }

private:
    bool addLong(std::optional<std::int64_t> number)
    {
        appendVarlong(bytes_, number.value_or(0));
        return number.has_value();
    }

    bool addRaw(std::string_view bytes)
    {
        std::ranges::copy(textAsBytes(bytes), std::back_inserter(bytes_));
        return true;
    }

    bool addSized(std::string_view bytes) { return addLong(std::ssize(bytes)) && addRaw(bytes); }

    bool addIndex(const AvroType& type, std::vector<AvroType::Part>::const_iterator part)
    {
        return part != type.parts.end() && addLong(part - type.parts.begin());
    }

    bool addReal(const AvroType& type, JsonValue value)
    {
        const std::optional<double> number = realOfAvroJson(value);
        if (!number) {
            return false;
        }
        const std::uint64_t bits = type.kind == AvroKind::Float
                                       ? std::bit_cast<std::uint32_t>(static_cast<float>(*number))
                                       : std::bit_cast<std::uint64_t>(*number);
        for (std::size_t i = 0; i < type.size; ++i) { // little-endian
            bytes_.push_back(static_cast<std::byte>(bits >> (8 * i)));
        }
        return true;
    }

    bool addBinary(const AvroType& type, JsonValue value)
    {
        const std::optional<std::string> bytes = bytesOfAvroJson(value);
        if (!bytes) {
            return false;
        }
        return type.kind == AvroKind::Binary ? addSized(*bytes) : bytes->size() == type.size && addRaw(*bytes);
    }

    bool addFields(const AvroType& type, JsonValue value)
    {
        const auto addField = [&](const AvroType::Part& field) {
            const std::string_view name = std::string_view(field.json).substr(1, field.json.size() - 3); // of "NAME":
            return add(*field.type, value[name]);
        };
        return value.isObject() && value.children().size() == type.parts.size() &&
               std::ranges::all_of(type.parts, addField);
    }

    /// All items of an array or a map go into one block, which the count 0 follows.
    bool addBlock(const AvroType& type, JsonValue value)
    {
        const bool isMap = type.kind == AvroKind::Map;
        if (isMap ? !value.isObject() : !value.isArray()) {
            return false;
        }
        const auto addItem = [&](JsonValue item) {
            return (!isMap || addSized(unescapedName(item))) && add(*type.parts[0].type, item);
        };
        const std::vector<JsonValue> items = value.children();
        return (items.empty() || addLong(std::ssize(items))) && std::ranges::all_of(items, addItem) && addLong(0);
    }

    /// It is null, or an object whose one member is named after the type of the branch.
    bool addUnion(const AvroType& type, JsonValue value)
    {
        const std::vector<JsonValue> members = value.children();
        const bool isWrapped = value.isObject() && members.size() == 1;
        const std::string_view wanted = isWrapped ? members[0].name() : "null";
        const auto branch = std::ranges::find_if(type.parts, [wanted](const AvroType::Part& part) {
            const AvroType& each = part.type->resolved();
            return each.hasName() ? wanted == each.name : wanted == kAvroKinds[static_cast<std::size_t>(each.kind)];
        });
        return addIndex(type, branch) && add(*branch->type, isWrapped ? members[0] : value);
    }

    std::vector<std::byte> bytes_;
};

} // namespace

std::optional<std::vector<std::byte>> binaryOfAvroJson(const AvroType& type, std::string_view json)
{
    const Result<JsonDocument> document = readJsonDocument(json);
    AvroEncoder encoder;
    if (!document || !encoder.add(type, document.value().root())) {
        return std::nullopt;
    }
    return std::move(encoder).take();
}

} // namespace core
