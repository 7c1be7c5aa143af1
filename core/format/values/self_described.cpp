// A value is read in up to three steps: gzip is unpacked, UTF-16 becomes UTF-8, and then the content is read.
//
// Any bytes can begin like one of these formats. So a value is only decoded if all of it parses. One that does not gets
// a note only if its beginning is too regular for chance, and otherwise counts as plain bytes.

#include "core/format/values/self_described.h"

#include <algorithm>

#include "core/base/escape.h"
#include "core/base/unicode.h"
#include "core/format/codec/codec.h"
#include "core/format/values/binary_json.h"
#include "core/format/values/connect_json.h"
#include "core/format/values/json_value.h"
#include "core/format/values/value_format.h"

namespace core {

namespace {

constexpr std::string_view kGzipValueMagic = "\x1f\x8b\x08";
constexpr std::size_t kMostGunzippedBytes = std::size_t{16} << 20; // size-limits.md states it

bool isControlOtherThanSpace(unsigned character)
{
    const bool isSpace = character == '\t' || character == '\n' || character == '\r';
    return (character < ' ' && !isSpace) || (character >= 0x7f && character < 0xa0);
}

/// Text in UTF-16.
struct WideText {
    Bytes units = {}; // behind the byte order mark
    bool isBigEndian = false;

    std::size_t size() const { return units.size() / 2; }
    unsigned at(std::size_t index) const
    {
        const auto unit = loadBe<std::uint16_t>(&units[2 * index]);
        return isBigEndian ? unit : __builtin_bswap16(unit);
    }
    bool beginsWithAscii(std::size_t count) const
    {
        std::size_t length = 0;
        while (length < std::min(count, size()) && at(length) < 0x80 && !isControlOtherThanSpace(at(length))) {
            ++length;
        }
        return length == count;
    }
};

/// Without a byte order mark, the zeros beside ASCII characters show it. Short values may be binary numbers.
std::optional<WideText> guessWideText(Bytes bytes)
{
    constexpr std::size_t kFewestUnmarkedUnits = 5;
    if (bytes.size() <= sizeof(std::int32_t)) {
        return std::nullopt;
    }
    const auto start = loadBe<std::uint16_t>(bytes.data());
    if (start == 0xfeff || start == 0xfffe) {
        const WideText marked{.units = bytes.subspan(2), .isBigEndian = start == 0xfeff};
        return bytes.size() > sizeof(std::int64_t) || marked.beginsWithAscii(1) ? std::optional(marked) : std::nullopt;
    }
    const WideText text{.units = bytes, .isBigEndian = bytes[0] == std::byte{0}};
    const bool hasZero = text.isBigEndian || bytes[1] == std::byte{0};
    if (!hasZero) {
        return std::nullopt;
    }
    const bool beginsObject = text.at(0) == '{' && text.at(1) == '"';
    return beginsObject || text.beginsWithAscii(kFewestUnmarkedUnits) ? std::optional(text) : std::nullopt;
}

/// Returns the number of units that are text, which are all unless one is a control code or half a surrogate pair.
std::size_t appendWideText(std::string& utf8, const WideText& text)
{
    std::size_t index = 0;
    while (index < text.size()) {
        const unsigned unit = text.at(index);
        if (isHighSurrogate(unit) && index + 1 < text.size() && isLowSurrogate(text.at(index + 1))) {
            appendUtf8(utf8, codePointOfPair(unit, text.at(index + 1)));
            index += 2;
        } else if (isHighSurrogate(unit) || isLowSurrogate(unit) || isControlOtherThanSpace(unit)) {
            break;
        } else {
            appendUtf8(utf8, unit);
            ++index;
        }
    }
    return index;
}

Decoding overLimitIn(std::optional<SchemaFormat> format)
{
    return {.state = Decoding::State::Unknown, .format = format, .why = sentence(kValueTooLargeText)};
}

/// For the content of gzip or UTF-16, which no other code gets to see. Text that is no JSON becomes a string.
Decoding readInnerText(ValueWriter& writer, std::string_view text)
{
    text.remove_prefix(text.starts_with(kUtf8Mark) ? kUtf8Mark.size() : 0);
    if (Decoding connect = mayBeConnectJson(text) ? readConnectJson(writer, text) : Decoding();
        connect.state != Decoding::State::Plain) {
        connect.typeName = {}; // it points into the text
        return connect;
    }

    if (formatOfValue(textAsBytes(text)) == ValueFormat::Json) {
        std::size_t pos = 0;
        if (writer.begin(text.size()) && readJson(writer, text, pos) && pos == text.size()) {
            return {.state = Decoding::State::Decoded, .format = SchemaFormat::Json};
        }
        if (writer.fault().state == Decoding::State::Unknown) {
            return overLimitIn(SchemaFormat::Json);
        }
    }

    const bool hasZero = text.find('\0') != std::string_view::npos;
    if (hasZero || !writer.begin(text.size()) || !writer.open(0) || !writer.string(text)) {
        return {};
    }
    writer.close(text.size(), "");
    return {.state = Decoding::State::Decoded, .format = SchemaFormat::Text};
}

Decoding readWideText(ValueWriter& writer, Bytes bytes, const WideText& text)
{
    // Programs in C and on Windows often send the NUL that ends their strings.
    const bool endsWithNul = text.size() > 1 && text.units.size() % 2 == 0 && text.at(text.size() - 1) == 0;
    const std::size_t textBytes = text.units.size() - (endsWithNul ? 2 : 0);

    Decoding result;
    std::string utf8;
    if (bytes.size() > kMostDecodedBytes) {
        result = overLimitIn(std::nullopt);
    } else if (const std::size_t read = 2 * appendWideText(utf8, text); read == textBytes) {
        result = readInnerText(writer, utf8);
    } else if (text.beginsWithAscii(2)) {
        result = {.state = Decoding::State::Unknown,
                  .why = unreadableFormatNote("UTF-16", bytes.size() - text.units.size() + read)};
    }

    if (result.state != Decoding::State::Plain) {
        result.framing = FramingKind::Utf16;
        result.unpacked = true;
    }
    return result;
}

/// In Latin-1, a sentence that begins with ¡, ¿ or « and a small letter begins like a map of CBOR.
bool mayBeLatin1Sentence(std::string_view text)
{
    return text.find_first_of("\xa1\xbf\xab") == 0 &&
           std::ranges::none_of(text, [](unsigned char c) { return isControlOtherThanSpace(c); });
}

Text obstacleNote(SchemaFormat format, const BinaryJsonOutcome& outcome)
{
    const TextArgs args = {arg::name(std::string(schemaFormatName(format))),
                           arg::byte(static_cast<std::int64_t>(outcome.stoppedAt))};
    switch (outcome.obstacle) {
    case BinaryJsonOutcome::Obstacle::TypeWithoutJson:
        return sentence(TR("This looks like %1, but Seglens cannot show the item at position %2 as JSON."), args);
    case BinaryJsonOutcome::Obstacle::NotUtf8:
        return sentence(TR("This looks like %1, but the string at position %2 is not UTF-8."), args);
    case BinaryJsonOutcome::Obstacle::Invalid:
        break;
    }
    return sentence(TR("This looks like %1, but it is corrupt or incomplete at position %2."), args);
}

Decoding readBinaryObject(ValueWriter& writer, Bytes bytes, SchemaFormat format)
{
    const BinaryJsonOutcome outcome =
        writer.begin(bytes.size()) ? readBinaryJson(writer, bytes, format) : BinaryJsonOutcome();
    if (outcome.isWhole) {
        return {.state = Decoding::State::Decoded, .format = format};
    }
    if (writer.fault().state == Decoding::State::Unknown) {
        return overLimitIn(format);
    }
    if (!outcome.hasNames || mayBeLatin1Sentence(textOf(bytes))) {
        return {};
    }
    return {.state = Decoding::State::Unknown, .format = format, .why = obstacleNote(format, outcome)};
}

Decoding readUncompressedBinary(ValueWriter& writer, Bytes bytes)
{
    if (const std::optional<WideText> text = guessWideText(bytes)) {
        // The size of a BSON document can look like a byte order mark.
        if (Decoding result = readWideText(writer, bytes, *text); result.state != Decoding::State::Plain) {
            return result;
        }
    }
    const std::optional<SchemaFormat> format = guessBinaryJson(bytes);
    return format ? readBinaryObject(writer, bytes, *format) : Decoding();
}

Decoding readGzippedValue(ValueWriter& writer, Bytes bytes)
{
    constexpr std::int8_t kAnyBatchMagic = 2;
    std::vector<std::byte> content;
    const Decompressed::State state =
        decompress(CodecId::Gzip, kAnyBatchMagic, bytes, kMostGunzippedBytes, content).state;
    if (state == Decompressed::State::OverLimit) {
        return {.state = Decoding::State::Unknown,
                .why = sentence(TR("This gzip data decompresses to more than the limit of %1."),
                                {arg::fileSize(kMostGunzippedBytes)})};
    }
    if (state != Decompressed::State::Whole) {
        return {.state = Decoding::State::Mismatch, .why = sentence(TR("This gzip data is corrupt or incomplete."))};
    }

    Decoding result = readUncompressedBinary(writer, content);
    if (result.state == Decoding::State::Plain) {
        result = readInnerText(writer, textOf(content));
    }
    if (result.state == Decoding::State::Plain) {
        return {.state = Decoding::State::Unknown,
                .why = sentence(TR("This gzip data decompresses to %1 in an unknown format."),
                                {arg::fileSize(content.size())})};
    }
    return result;
}

} // namespace

bool mayBeSelfDescribedBinary(Bytes bytes)
{
    return guessBinaryJson(bytes) || guessWideText(bytes) || textOf(bytes).starts_with(kGzipValueMagic);
}

Decoding readSelfDescribed(ValueWriter& writer, Bytes bytes)
{
    if (mayBeConnectJson(textOf(bytes))) {
        return readConnectJson(writer, textOf(bytes));
    }
    if (!textOf(bytes).starts_with(kGzipValueMagic)) {
        return beginsLikeBinary(bytes) ? readUncompressedBinary(writer, bytes) : Decoding();
    }
    Decoding result = readGzippedValue(writer, bytes);
    result.framing = FramingKind::Gzip;
    result.unpacked = true;
    return result;
}

Text unreadableFormatNote(std::string_view formatName, std::size_t pos)
{
    return sentence(TR("This looks like %1, but it is corrupt, incomplete or uses an unsupported type "
                       "at position %2."),
                    {arg::name(std::string(formatName)), arg::byte(static_cast<std::int64_t>(pos))});
}

} // namespace core
