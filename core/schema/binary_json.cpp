// nlohmann's parser reads the formats, and BinaryJsonReader writes its events into a ValueWriter. No tree is built, so
// a forged length reserves no memory, and the writer's limit on depth ends the parser's recursion.
//
// The reader also hands the parser its bytes, one at a time. So it knows the position of each field, and can look at
// each item before the parser does. That serves two purposes:
//   - The parser recurses without any event into CBOR's tags and the chunks of its strings. So the reader takes the
//     tags off, and refuses nested chunks.
//   - The parser lacks types that real data has, such as MongoDB's ObjectId. It is shown a null instead, and the reader
//     reads the real item when the event of that null arrives.

#include "core/schema/binary_json.h"

#include <algorithm>
#include <bit>
#include <cmath>
#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include "core/base/escape.h"
#include "core/schema/logical_types.h"

namespace core {

namespace {

constexpr std::size_t kFewestTellingLetters = 3; // of names; random bytes have them in about 1 of 100,000 values

constexpr std::uint8_t kMessagePackFloat32 = 0xca;
constexpr std::uint8_t kMessagePackTimestamp = 0xff; // the extension -1

constexpr std::string_view kCborMagic = "\xd9\xd9\xf7"; // an optional tag before the root
constexpr std::uint8_t kCborNull = 0xf6;
constexpr std::uint8_t kCborUndefined = 0xf7;
constexpr std::uint8_t kCborFloat32 = 0xfa;
enum CborTag : std::uint8_t {
    kCborEpochSeconds = 1,
    kCborBignum = 2,
    kCborNegativeBignum = 3,
    kCborDecimal = 4,
    kCborUuid = 37
};

constexpr std::size_t kBsonSizeBytes = 4;
constexpr std::uint8_t kBsonUuidSubtype = 4;
enum BsonType : std::uint8_t {
    kBsonString = 0x02,
    kBsonBinary = 0x05, // the types from the string to this one begin with their length
    kBsonObjectId = 0x07,
    kBsonDate = 0x09,
    kBsonNull = 0x0a,
    kBsonTimestamp = 0x11,
    kBsonDecimal128 = 0x13 // the last one
};

constexpr LogicalType kBsonDateType = {"BSON date", LogicalType::Instant, 3};
constexpr LogicalType kCborTimeType = {"CBOR time", LogicalType::Instant, 0};

bool hasByteBetween(Bytes bytes, std::size_t pos, std::uint8_t lowest, std::uint8_t highest)
{
    return pos < bytes.size() && bytes[pos] >= std::byte{lowest} && bytes[pos] <= std::byte{highest};
}

/// A map that begins with a string. Its count is in its first byte, or in 2 or 4 more.
bool mayBeMessagePack(Bytes bytes)
{
    const auto isStringAt = [bytes](std::size_t pos) {
        return hasByteBetween(bytes, pos, 0xa1, 0xbf) || hasByteBetween(bytes, pos, 0xd9, 0xda);
    };
    return (hasByteBetween(bytes, 0, 0x81, 0x8f) && isStringAt(1)) || (bytes[0] == std::byte{0xde} && isStringAt(3)) ||
           (bytes[0] == std::byte{0xdf} && isStringAt(5));
}

/// The first byte of an item, and the number that is in it or follows it.
struct CborHead {
    enum Major : std::uint8_t { Unsigned, Negative, Binary, String, Array, Map, Tag, Simple };
    Major major = Unsigned;
    std::optional<std::uint64_t> number = {}; // nothing: an indefinite length, or with Simple the end of such an item
};

std::optional<CborHead> readCborHead(ByteCursor& cursor)
{
    constexpr unsigned kOneByteFollows = 24;
    constexpr unsigned kEightBytesFollow = 27;
    constexpr unsigned kIndefinite = 31;
    const std::optional<std::uint8_t> first = cursor.readBe<std::uint8_t>();
    if (!first) {
        return std::nullopt;
    }
    const auto major = static_cast<CborHead::Major>(*first >> 5U);
    const unsigned rest = *first & 0x1fU;
    if (rest < kOneByteFollows) {
        return CborHead{major, rest};
    }
    if (rest == kIndefinite) {
        return CborHead{major};
    }

    const auto bytes = rest <= kEightBytesFollow ? cursor.read(1U << (rest - kOneByteFollows)) : std::nullopt;
    if (!bytes) {
        return std::nullopt;
    }
    std::uint64_t number = 0;
    for (const std::byte byte : *bytes) {
        number = number << 8U | std::to_integer<std::uint64_t>(byte);
    }
    return CborHead{major, number};
}

/// A map that begins with a string.
bool mayBeCbor(Bytes bytes)
{
    ByteCursor cursor(bytes.subspan(textOf(bytes).starts_with(kCborMagic) ? kCborMagic.size() : 0));
    const std::optional<CborHead> map = readCborHead(cursor);
    const std::optional<CborHead> name = map && map->major == CborHead::Map ? readCborHead(cursor) : std::nullopt;
    return name && name->major == CborHead::String && name->number > 0U;
}

/// Whether the chunks of a string without a length, which begin at the cursor, each have one.
bool hasFlatChunks(ByteCursor cursor, CborHead::Major major)
{
    std::optional<CborHead> head = readCborHead(cursor);
    while (head && head->major == major && head->number && cursor.read(*head->number)) {
        head = readCborHead(cursor);
    }
    return head && head->major == CborHead::Simple && !head->number;
}

/// An integer or a bignum, in big-endian two's complement. CBOR stores the bits of a negative one inverted.
std::optional<std::vector<std::byte>> readCborInteger(ByteCursor& cursor)
{
    const std::optional<CborHead> head = readCborHead(cursor);
    if (!head || !head->number) {
        return std::nullopt;
    }

    std::vector<std::byte> bits(1); // for the sign
    const bool isTag = head->major == CborHead::Tag;
    if (head->major == CborHead::Unsigned || head->major == CborHead::Negative) {
        bits.resize(1 + sizeof(std::uint64_t));
        storeBe(&bits[1], *head->number);
    } else if (isTag && (*head->number == kCborBignum || *head->number == kCborNegativeBignum)) {
        const std::optional<CborHead> content = readCborHead(cursor);
        const bool hasLength = content && content->major == CborHead::Binary && content->number;
        const std::optional<Bytes> magnitude = hasLength ? cursor.read(*content->number) : std::nullopt;
        if (!magnitude) {
            return std::nullopt;
        }
        bits.insert(bits.end(), magnitude->begin(), magnitude->end());
    } else {
        return std::nullopt;
    }

    if (head->major == CborHead::Negative || (isTag && *head->number == kCborNegativeBignum)) {
        std::ranges::for_each(bits, [](std::byte& byte) { byte = ~byte; });
    }
    return bits;
}

/// The scale of a decimal, which is an array of an exponent and then the digits as an integer.
std::optional<std::int32_t> readCborScale(ByteCursor& cursor)
{
    const std::optional<CborHead> array = readCborHead(cursor);
    const bool isPair = array && array->major == CborHead::Array && array->number == 2U;
    const std::optional<CborHead> exponent = isPair ? readCborHead(cursor) : std::nullopt;
    if (!exponent || !exponent->number || *exponent->number >= INT32_MAX) {
        return std::nullopt;
    }
    const auto number = static_cast<std::int32_t>(*exponent->number);
    if (exponent->major == CborHead::Negative) {
        return number + 1;
    }
    return exponent->major == CborHead::Unsigned ? std::optional(-number) : std::nullopt;
}

/// A document begins with its size, the type of its first member, and that member's name. The size can be wrong.
bool mayBeBson(Bytes bytes)
{
    constexpr std::uint64_t kSmallestSize = 8;
    return hasByteBetween(bytes, kBsonSizeBytes, 1, kBsonDecimal128) && bytes[kBsonSizeBytes - 1] == std::byte{0} &&
           hasByteBetween(bytes, kBsonSizeBytes + 1, ' ', 0xff) &&
           littleEndian(bytes.first(kBsonSizeBytes)) >= kSmallestSize;
}

/// Whether the size of the document is right, or its first member has a length that fits into that size.
bool hasBsonLengths(Bytes bytes)
{
    const std::uint64_t size = littleEndian(bytes.first(kBsonSizeBytes));
    const std::size_t nameEnd = textOf(bytes).find('\0', kBsonSizeBytes);
    const bool hasLength =
        hasByteBetween(bytes, kBsonSizeBytes, kBsonString, kBsonBinary) && nameEnd < bytes.size() - kBsonSizeBytes;
    const std::uint64_t length = hasLength ? littleEndian(bytes.subspan(nameEnd + 1, kBsonSizeBytes)) : 0;
    return size == bytes.size() || (length > 0 && length < size);
}

/// IEEE 754's decimal128 has a sign, 14 bits of exponent and 113 of digits.
void writeDecimal128(ValueWriter& writer, Bytes bytes)
{
    constexpr std::int32_t kExponentBias = 6176;
    constexpr unsigned kDigitBitsInHighHalf = 49;
    std::uint64_t low = littleEndian(bytes.first(8));
    std::uint64_t high = littleEndian(bytes.last(8));
    const bool isNegative = high >> 63U != 0;

    // Four ones after the sign stand for infinity, and five for NaN.
    if ((high >> 59U & 0xfU) == 0xfU) {
        const double infinity = std::numeric_limits<double>::infinity();
        const double special = (high >> 58U & 1U) != 0 ? std::numeric_limits<double>::quiet_NaN() : infinity;
        writer.real(isNegative ? -special : special);
        return;
    }

    const auto exponent = static_cast<std::int32_t>(high >> kDigitBitsInHighHalf & 0x3fffU) - kExponentBias;
    high &= (std::uint64_t{1} << kDigitBitsInHighHalf) - 1;
    if (isNegative) {
        high = ~high + (low == 0 ? 1U : 0U);
        low = 0 - low;
    }
    std::array<std::byte, 16> unscaled = {};
    storeBe(unscaled.data(), high);
    storeBe(&unscaled[8], low);
    writeDecimal(writer, unscaled, -exponent);
}

/// It has 32 bits of seconds, or 30 of nanoseconds and 34 of seconds, or 32 and 64.
bool writeMessagePackTime(ValueWriter& writer, Bytes bytes)
{
    constexpr unsigned kBitsOfSeconds = 34;
    switch (bytes.size()) {
    case 4:
        return writeDateTime(writer, loadBe<std::uint32_t>(bytes.data()), 0, 0, /*utc=*/true);
    case 8: {
        const auto both = loadBe<std::uint64_t>(bytes.data());
        return writeDateTime(writer, static_cast<std::int64_t>(both % (std::uint64_t{1} << kBitsOfSeconds)),
                             static_cast<std::int64_t>(both >> kBitsOfSeconds), 9, /*utc=*/true);
    }
    case 12:
        return writeDateTime(writer, loadBe<std::int64_t>(&bytes[4]), loadBe<std::uint32_t>(bytes.data()), 9,
                             /*utc=*/true);
    default:
        return false;
    }
}

bool isLetterOfName(char c)
{
    return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9') || c == '_';
}

class BinaryJsonReader {
public:
    BinaryJsonReader(ValueWriter& writer, Bytes bytes, SchemaFormat format)
        : writer_(writer)
        , bytes_(bytes)
        , format_(format)
        , isBeforeItem_(format != SchemaFormat::Bson) // its root has no type
    {
    }

    BinaryJsonOutcome read()
    {
        using Input = nlohmann::json::input_format_t;
        const Input other = format_ == SchemaFormat::Cbor ? Input::cbor : Input::msgpack;
        const bool parsed = nlohmann::json::sax_parse(
            Feed{this}, Feed{}, this, format_ == SchemaFormat::Bson ? Input::bson : other, /*strict=*/false);

        // A number, a short string behind its length, and a zero begin like BSON. Avro without a framing has that.
        const bool mayBeChance = format_ == SchemaFormat::Bson && tellingNames_ < 2 && !hasBsonLengths(bytes_);
        return {.isWhole = parsed && !failed_ && pos_ == bytes_.size(),
                .stoppedAt = pos_,
                .hasNames = lettersOfNames_ >= kFewestTellingLetters && !mayBeChance};
    }

    // The parser's events. False stops it.

    bool start_object(std::size_t /*count*/) { return openContainer('{'); }
    bool start_array(std::size_t /*count*/) { return openContainer('['); }
    bool end_object() { return closeContainer('}'); }
    bool end_array() { return closeContainer(']'); }

    bool key(const std::string& name)
    {
        const bool isFirst = itemsRead_ == 0;
        const bool hasControlCode = std::ranges::any_of(name, [](unsigned char c) { return c < ' '; });
        if (!isUtf8(name) || (isFirst && hasControlCode)) {
            return false;
        }
        const auto isLetterOrJoint = [](char c) { return isLetterOfName(c) || c == '-' || c == '.'; };
        if (std::ranges::all_of(name, isLetterOrJoint)) {
            lettersOfNames_ += static_cast<std::size_t>(std::ranges::count_if(name, isLetterOfName));
            tellingNames_ += name.empty() ? 0U : 1U;
        }
        hasName_ = true;
        isBeforeItem_ = format_ != SchemaFormat::Bson; // its type precedes the name
        return writer_.openNamed(itemStart_, name);
    }

    bool null()
    {
        return scalar([this] {
            if (!hiddenItem_) {
                writer_.put("null");
                return true;
            }
            return format_ == SchemaFormat::Bson ? readHiddenBsonItem() : readHiddenCborItem();
        });
    }

    bool boolean(bool value)
    {
        return scalar([&] {
            writer_.put(value ? std::string_view("true") : std::string_view("false"));
            return true;
        });
    }

    bool number_integer(std::int64_t value)
    {
        return scalar([&] {
            if (tag_ == kCborEpochSeconds) {
                writeConvertedTime(writer_, kCborTimeType, value);
            } else {
                writer_.number(value);
            }
            return true;
        });
    }

    bool number_unsigned(std::uint64_t value)
    {
        if (value <= INT64_MAX) {
            return number_integer(static_cast<std::int64_t>(value));
        }
        return scalar([&] {
            writer_.number(value);
            return true;
        });
    }

    bool number_float(double value, const std::string& /*text*/)
    {
        constexpr double kLatestSecond = 1e11; // so that the microseconds fit an integer
        const bool isTime = tag_ == kCborEpochSeconds && std::abs(value) < kLatestSecond;
        // As a double, the float 0.1 would read 0.10000000149011612.
        const std::uint8_t float32 = format_ == SchemaFormat::Cbor ? kCborFloat32 : kMessagePackFloat32;
        const bool isFloat32 = format_ != SchemaFormat::Bson && byteAt(typePos_) == float32;
        return scalar([&] {
            if (isTime && writeDateTime(writer_, 0, std::llround(value * 1e6), 6, /*utc=*/true)) {
                writer_.noteConversion(fmt::format("{}", value), kCborTimeType.name);
            } else if (isFloat32) {
                writer_.real(static_cast<float>(value));
            } else {
                writer_.real(value);
            }
            return true;
        });
    }

    bool string(const std::string& text)
    {
        // The parser skips the last byte of BSON's strings without a look.
        const bool isTerminated = format_ != SchemaFormat::Bson || byteAt(pos_ - 1) == 0;
        return isTerminated && scalar([&] { return writer_.string(text); });
    }

    bool binary(const nlohmann::json::binary_t& content)
    {
        const Bytes bytes = std::as_bytes(std::span(content.data(), content.size()));
        const auto hasSubtype = [&](SchemaFormat format, std::uint8_t subtype) {
            return format_ == format && content.has_subtype() && content.subtype() == subtype;
        };
        const bool isUuid = tag_ == kCborUuid || hasSubtype(SchemaFormat::Bson, kBsonUuidSubtype);
        const bool isTime = hasSubtype(SchemaFormat::MessagePack, kMessagePackTimestamp);
        return scalar([&] {
            if (!(isUuid && writeUuid(writer_, bytes)) && !(isTime && writeMessagePackTime(writer_, bytes))) {
                writer_.base64(bytes);
            }
            return true;
        });
    }

    /// The parser goes on after some errors in BSON.
    bool parse_error(std::size_t /*pos*/, const std::string& /*token*/, const nlohmann::json::exception& /*error*/)
    {
        failed_ = true;
        return false;
    }

private:
    /// The input iterator of the parser. It compares with the end before each byte.
    struct Feed {
        using iterator_category = std::input_iterator_tag;
        using value_type = char;
        using difference_type = std::ptrdiff_t;
        using pointer = const char*;
        using reference = char;

        BinaryJsonReader* reader = nullptr;

        char operator*() const { return static_cast<char>(reader->standIn_.value_or(reader->byteAt(reader->pos_))); }
        Feed& operator++()
        {
            reader->standIn_.reset();
            ++reader->pos_;
            return *this;
        }
        bool operator==(const Feed& /*end*/) const { return !reader->hasNextByte(); }
    };

    std::uint8_t byteAt(std::size_t pos) const { return std::to_integer<std::uint8_t>(bytes_[pos]); }

    bool hasNextByte()
    {
        if (isBeforeItem_ && pos_ < bytes_.size()) {
            isBeforeItem_ = false;
            lookAtItem();
        }
        return !failed_ && pos_ < bytes_.size();
    }

    void lookAtItem()
    {
        itemStart_ = pos_;
        typePos_ = pos_;
        tag_.reset();
        hiddenItem_ = false;
        if (format_ == SchemaFormat::Cbor) {
            lookAtCborItem();
        } else if (format_ == SchemaFormat::Bson) {
            const std::uint8_t type = byteAt(pos_);
            hiddenItem_ =
                type == kBsonObjectId || type == kBsonDate || type == kBsonTimestamp || type == kBsonDecimal128;
            standIn_ = hiddenItem_ ? std::optional<std::uint8_t>(kBsonNull) : std::nullopt;
        }
    }

    void lookAtCborItem()
    {
        const std::size_t start = pos_;
        ByteCursor cursor(bytes_.subspan(start));
        const auto isNumberTag = [](std::uint64_t tag) { return tag >= kCborBignum && tag <= kCborDecimal; };
        std::optional<CborHead> head = readCborHead(cursor);
        while (head && head->major == CborHead::Tag && head->number && !isNumberTag(*head->number)) {
            tag_ = head->number;
            pos_ = start + cursor.position();
            head = readCborHead(cursor);
        }
        typePos_ = pos_;

        const bool hasChunks =
            head && !head->number && (head->major == CborHead::String || head->major == CborHead::Binary);
        if (!head || (hasChunks && !hasFlatChunks(cursor, head->major))) {
            failed_ = true;
            return;
        }
        const bool isBelowInt64 = head->major == CborHead::Negative && head->number > std::uint64_t{INT64_MAX};
        hiddenItem_ = head->major == CborHead::Tag || isBelowInt64;
        if (hiddenItem_ || byteAt(pos_) == kCborUndefined) {
            standIn_ = kCborNull;
        }
    }

    /// A bignum, a decimal, or an integer below the range of the parser.
    bool readHiddenCborItem()
    {
        ByteCursor cursor(bytes_.subspan(typePos_));
        std::optional<std::int32_t> scale = 0;
        if (ByteCursor behindTag = cursor; readCborHead(behindTag).value_or(CborHead()).number == kCborDecimal) {
            cursor = behindTag;
            scale = readCborScale(cursor);
        }
        const std::optional<std::vector<std::byte>> unscaled = readCborInteger(cursor);
        pos_ = typePos_ + cursor.position();
        return scale && unscaled && writeDecimal(writer_, *unscaled, *scale);
    }

    bool readHiddenBsonItem()
    {
        const std::uint8_t type = byteAt(typePos_);
        const std::size_t sizeOfOthers = type == kBsonObjectId ? 12 : 8;
        const std::optional<Bytes> item =
            ByteCursor(bytes_.subspan(pos_)).read(type == kBsonDecimal128 ? 16 : sizeOfOthers);
        if (!item) {
            return false;
        }
        pos_ += item->size();

        if (type == kBsonObjectId) {
            writer_.string(
                fmt::format("{:016x}{:08x}", loadBe<std::uint64_t>(item->data()), loadBe<std::uint32_t>(&(*item)[8])));
        } else if (type == kBsonDate) {
            writeConvertedTime(writer_, kBsonDateType, static_cast<std::int64_t>(littleEndian(*item)));
        } else if (type == kBsonTimestamp) {
            writer_.number(littleEndian(*item));
        } else {
            writeDecimal128(writer_, *item);
        }
        return true;
    }

    /// A member was opened with its name.
    bool openValue() { return !failed_ && (std::exchange(hasName_, false) || writer_.open(itemStart_)); }

    bool closeValue()
    {
        writer_.close(pos_, "");
        ++itemsRead_;
        isBeforeItem_ = true;
        return true;
    }

    template <class Write>
    bool scalar(const Write& write)
    {
        return openValue() && write() && closeValue();
    }

    bool openContainer(char bracket)
    {
        if (!openValue()) {
            return false;
        }
        // The parser has just read the size of a BSON document, and ignores it.
        if (format_ == SchemaFormat::Bson) {
            const std::size_t start = pos_ - kBsonSizeBytes;
            bsonEnds_.push_back(start + littleEndian(bytes_.subspan(start, kBsonSizeBytes)));
        }
        writer_.put(bracket);
        isBeforeItem_ = true;
        return true;
    }

    bool closeContainer(char bracket)
    {
        if (format_ == SchemaFormat::Bson) {
            if (bsonEnds_.back() != pos_) {
                return false;
            }
            bsonEnds_.pop_back();
        }
        writer_.put(bracket);
        return !failed_ && closeValue();
    }

    ValueWriter& writer_;
    Bytes bytes_;
    SchemaFormat format_;
    std::size_t pos_ = 0;                 // of the next byte for the parser
    std::optional<std::uint8_t> standIn_; // which it gets instead of that byte
    bool isBeforeItem_;                   // that byte begins a name, a value, or the end of a container
    bool failed_ = false;

    // Of the current item.
    std::size_t itemStart_ = 0;
    std::size_t typePos_ = 0;          // behind CBOR's tags
    std::optional<std::uint64_t> tag_; // the last of them
    bool hiddenItem_ = false;          // the parser takes it for a null
    bool hasName_ = false;

    std::vector<std::size_t> bsonEnds_; // of the open documents
    std::size_t itemsRead_ = 0;
    std::size_t tellingNames_ = 0;
    std::size_t lettersOfNames_ = 0; // of those
};

} // namespace

std::optional<SchemaFormat> guessBinaryJson(Bytes bytes)
{
    constexpr std::size_t kSmallestObject = 4;
    if (bytes.size() < kSmallestObject) {
        return std::nullopt;
    }

    // The size of a BSON document can begin with any byte.
    const bool isBson = mayBeBson(bytes);
    const bool hasBsonSize = isBson && littleEndian(bytes.first(kBsonSizeBytes)) == bytes.size();
    if (!hasBsonSize && bytes[0] >= std::byte{0x80}) {
        if (mayBeMessagePack(bytes)) {
            return SchemaFormat::MessagePack;
        }
        if (mayBeCbor(bytes)) {
            return SchemaFormat::Cbor;
        }
    }
    return isBson ? std::optional(SchemaFormat::Bson) : std::nullopt;
}

BinaryJsonOutcome readBinaryJson(ValueWriter& writer, Bytes bytes, SchemaFormat format)
{
    return BinaryJsonReader(writer, bytes, format).read();
}

} // namespace core
