// formatValue() has no schema, so it guesses: JSON, then Protobuf's wire format, then text, and otherwise a hex dump.
// Each formatter stops a little after kMaxFormattedBytes, which shows formatValue() that the result is truncated.

#include "core/records/query/inspect.h"

#include <algorithm>
#include <bit>
#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include "core/base/checksum.h"
#include "core/base/clock.h"
#include "core/base/escape.h"
#include "core/format/java_text.h"
#include "core/format/uuid.h"
#include "core/records/query/pattern.h"
#include "core/storage/segment/lookup.h"

namespace core {

namespace {

constexpr std::size_t kMaxNesting = 16;
constexpr std::size_t kMaxInspectedBytes = std::size_t{16} << 20;

bool isPrintableUtf8(Bytes bytes)
{
    return isUtf8(textOf(bytes)) && std::ranges::none_of(textOf(bytes), [](unsigned char c) {
               return c < ' ' && c != '\n' && c != '\r' && c != '\t';
           });
}

/// As escapeName(), but keeps line breaks, tabs and backslashes.
std::string escapeMultiline(std::string_view text)
{
    std::string out;
    for (std::size_t at = 0; at < text.size();) {
        const std::size_t end = std::min(text.find_first_of("\n\t\\", at), text.size());
        out.append(escapeName(text.substr(at, end - at))).append(text.substr(end, 1));
        at = end + 1;
    }
    return out;
}

/// Works on the text, because parsing would round large numbers and drop duplicate keys.
std::string indentJson(std::string_view json)
{
    std::string out;
    std::size_t depth = 0;
    bool inString = false;
    bool escaped = false;
    for (std::size_t at = 0; at < json.size() && out.size() <= kMaxFormattedBytes; ++at) {
        const char c = json[at];
        if (inString) {
            inString = escaped || c != '"';
            escaped = !escaped && c == '\\';
            out += c;
        } else if (static_cast<unsigned char>(c) > ' ') {
            const bool opened = out.ends_with('{') || out.ends_with('[');
            const bool closes = c == '}' || c == ']';
            if (opened) {
                ++depth;
            }
            if (closes) {
                --depth;
            }

            // A line ends after an opening bracket, before a closing one and after a comma. {} and [] stay together.
            if (opened != closes || out.ends_with(',')) {
                out.append("\n").append(2 * std::min(depth, kMaxNesting), ' ');
            }
            out.append(1, c).append(c == ':' ? " " : "");
            inString = c == '"';
        }
    }
    return out;
}

std::string hexDump(Bytes bytes)
{
    constexpr std::size_t kPerLine = 8;
    std::string out;
    for (std::size_t at = 0; at < bytes.size() && out.size() <= kMaxFormattedBytes; at += kPerLine) {
        std::string digits;
        std::string text;
        for (const char c : textOf(bytes).substr(at, kPerLine)) {
            digits += fmt::format("{:02X} ", static_cast<unsigned char>(c));
            text += c >= ' ' && c <= '~' ? c : '.';
        }
        out += fmt::format("{:04X}  {:<24} {}\n", at, digits, text);
    }
    return out;
}

/// A plain varint: this undoes the zigzag decoding of ByteCursor.
std::optional<std::uint64_t> readWireVarint(ByteCursor& cursor)
{
    const auto zigzag = cursor.readVarlong();
    if (!zigzag) {
        return std::nullopt;
    }
    return (static_cast<std::uint64_t>(*zigzag) << 1U) ^ static_cast<std::uint64_t>(*zigzag >> 63);
}

std::optional<std::string> wireMessage(Bytes bytes, std::size_t depth);

/// Without a schema, a field with a length can be a string or a nested message. Printable bytes count as a string.
std::string wireBytes(Bytes bytes, std::size_t depth)
{
    // A line feed is also the tag of a string in field 1.
    if (depth < kMaxNesting && (!isPrintableUtf8(bytes) || textOf(bytes).starts_with('\n'))) {
        if (const auto nested = wireMessage(bytes, depth + 1)) {
            return " {\n" + *nested + std::string(2 * depth, ' ') + "}";
        }
    }
    return ": \"" + escapeName(textOf(bytes).substr(0, kMaxFormattedBytes)) + '"';
}

template <class Bits, class Float>
std::optional<std::string> wireFixed(ByteCursor& cursor)
{
    const auto bytes = cursor.read(sizeof(Bits));
    if (!bytes) {
        return std::nullopt;
    }
    Bits bits = 0;
    for (std::size_t i = 0; i < sizeof(Bits); ++i) {
        bits |= std::to_integer<Bits>((*bytes)[i]) << (8 * i);
    }
    return fmt::format(": 0x{:0{}x} ({})", bits, 2 * sizeof(Bits), std::bit_cast<Float>(bits));
}

std::optional<std::string> wireValue(ByteCursor& cursor, std::uint64_t type, std::size_t depth)
{
    enum : std::uint64_t { kVarint = 0, kFixed64 = 1, kDelimited = 2, kFixed32 = 5 };
    if (type == kFixed64) {
        return wireFixed<std::uint64_t, double>(cursor);
    }
    if (type == kFixed32) {
        return wireFixed<std::uint32_t, float>(cursor);
    }

    const auto number = readWireVarint(cursor);
    if (number && type == kVarint) {
        return fmt::format(": {}", static_cast<std::int64_t>(*number));
    }
    const auto bytes = number && type == kDelimited ? cursor.read(*number) : std::nullopt;
    return bytes ? std::optional(wireBytes(*bytes, depth)) : std::nullopt;
}

std::optional<std::string> wireMessage(Bytes bytes, std::size_t depth)
{
    constexpr std::uint64_t kMaxFieldNumber = (1U << 29U) - 1;
    std::string out;
    for (ByteCursor cursor(bytes); !cursor.atEnd();) {
        const std::uint64_t tag = readWireVarint(cursor).value_or(0);
        const std::uint64_t field = tag >> 3U;
        const auto value = field > 0 && field <= kMaxFieldNumber ? wireValue(cursor, tag & 7U, depth) : std::nullopt;
        if (!value) {
            return std::nullopt;
        }
        if (out.size() <= kMaxFormattedBytes) {
            out.append(2 * depth, ' ').append(fmt::format("{}{}\n", field, *value));
        }
    }
    return out;
}

/// Confluent's Protobuf serializer writes the path of the message type between the schema id and the message.
Bytes skipMessageIndexes(Bytes bytes)
{
    ByteCursor cursor(bytes);
    std::int32_t left = cursor.readVarint().value_or(-1);
    while (left > 0 && left <= static_cast<std::int32_t>(kMaxNesting) && cursor.readVarint() >= 0) {
        --left;
    }
    return left == 0 ? bytes.subspan(cursor.position()) : Bytes();
}

FormattedValue formatContent(Bytes bytes, bool afterSchemaId)
{
    const std::string_view text = textOf(bytes);
    const bool printable = isPrintableUtf8(bytes);
    const bool parsable = bytes.size() <= kMaxInspectedBytes;
    if (printable && parsable && text.find_first_of("{[") != std::string_view::npos && nlohmann::json::accept(text)) {
        return {sentence("JSON"), indentJson(text)};
    }
    // Short text often parses as Protobuf by chance. A line feed is the tag with which many messages begin.
    if (parsable && (!printable || text.starts_with('\n'))) {
        if (auto fields = formatProtobuf(afterSchemaId ? skipMessageIndexes(bytes) : bytes)) {
            return {sentence(TR("parses as Protobuf")), std::move(*fields)};
        }
    }
    if (printable) {
        return {sentence(TR("text")), std::string(text.substr(0, kMaxFormattedBytes + 1))};
    }
    return {sentence(TR("binary")), hexDump(bytes)};
}

template <class Signed>
void addInteger(std::vector<Interpretation>& all, Bytes bytes, const char* name, const char* unsignedName)
{
    if (const auto value = ByteCursor(bytes).readBe<Signed>()) {
        all.push_back({name, arg::number(*value)});
        all.push_back({unsignedName, arg::words(std::to_string(static_cast<std::make_unsigned_t<Signed>>(*value)))});
    }
}

} // namespace

std::optional<std::string> formatProtobuf(Bytes bytes)
{
    return bytes.empty() ? std::nullopt : wireMessage(bytes, 0);
}

FormattedValue formatValue(Bytes bytes)
{
    constexpr std::size_t kPrefixBytes = 5;
    constexpr std::int32_t kMaxLikelyId = 1 << 24;
    const std::int32_t id =
        bytes.size() > kPrefixBytes && bytes[0] == std::byte{0} ? loadBe<std::int32_t>(&bytes[1]) : 0;
    const bool hasId = id > 0 && id < kMaxLikelyId && bytes.size() != sizeof(std::int64_t); // more likely a long

    FormattedValue value = formatContent(bytes.subspan(hasId ? kPrefixBytes : 0), hasId);
    if (hasId) {
        value.schemaId = id;
    }
    value.truncated = value.body.size() > kMaxFormattedBytes;
    value.body = escapeMultiline(std::string_view(value.body).substr(0, kMaxFormattedBytes));
    return value;
}

std::vector<Interpretation> interpretBytes(Bytes bytes, std::size_t selected)
{
    std::vector<Interpretation> all;
    addInteger<std::int8_t>(all, bytes, "int8", "uint8");
    addInteger<std::int16_t>(all, bytes, "int16", "uint16");
    addInteger<std::int32_t>(all, bytes, "int32", "uint32");
    addInteger<std::int64_t>(all, bytes, "int64", "uint64");

    if (ByteCursor cursor(bytes); const auto value = readWireVarint(cursor)) {
        all.push_back({"varint (zigzag)", arg::number(*ByteCursor(bytes).readVarlong())});
        all.push_back({TR("unsigned varint"), arg::words(std::to_string(*value))});
    }
    if (const auto value = ByteCursor(bytes).readBe<std::int64_t>()) {
        all.push_back({"float64", arg::words(fmt::format("{}", std::bit_cast<double>(*value)))});
        if (*value >= 0 && *value < kYear10000) {
            all.push_back({TR("timestamp"), arg::time(*value)});
        }
    }
    if (bytes.size() >= kUuidBytes) {
        all.push_back({"UUID", arg::words(uuidText(bytes.first(kUuidBytes)))});
    }

    if (selected > 0 && selected <= std::min(bytes.size(), kMaxInspectedBytes)) {
        all.push_back({TR("CRC-32C of selection"), arg::hex32(crc32c(bytes.first(selected)))});
        all.push_back({TR("CRC-32 of selection"), arg::hex32(crc32(bytes.first(selected)))});
    }

    // The bytes count as a batch only if its CRC is right.
    const auto batch = batchAt(bytes, 0);
    if (batch && batch->size <= kMaxInspectedBytes &&
        computeBatchCrc(bytes.first(batch->size), batch->magic) == batch->crc) {
        all.push_back({TR("batch: last offset"), arg::offset(batch->lastOffset.value)});
        all.push_back({TR("batch: size"), arg::fileSize(batch->size)});
    }
    return all;
}

} // namespace core
