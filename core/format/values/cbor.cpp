// CBOR (RFC 8949). An item begins with a head: a major type and a number. A tag is a head that gives a meaning to the
// item behind it, and is treated in one of three ways:
//   - It is passed over if the item reads the same without it, such as a date as text.
//   - A time, a large or decimal number, a UUID and a reference to an earlier string are converted.
//   - Any other is shown with its item, as {"@tag":30,"@value":[1,3]}. The item alone would be a wrong value.

#include <algorithm>
#include <array>
#include <bit>
#include <cmath>
#include <fmt/format.h>
#include <limits>
#include <utility>

#include "core/format/values/binary_reader.h"
#include "core/format/values/logical_types.h"

namespace core {

namespace {

/// From IANA's registry.
enum CborTag : std::uint16_t {
    kCborTimeAsText = 0,
    kCborEpochSeconds = 1,
    kCborBignum = 2,
    kCborNegativeBignum = 3,
    kCborDecimal = 4,
    kCborBigfloat = 5,
    kCborStringReference = 25,
    kCborShareable = 28,
    kCborSharedReference = 29,
    kCborUri = 32,
    kCborRegex = 35,
    kCborUuid = 37,
    kCborEpochDays = 100,
    kCborStringNamespace = 256,
    kCborSet = 258,
    kCborMapWithAnyKeys = 259,
    kCborDateAsText = 1004,
    kCborMagic = 55799
};

constexpr LogicalType kCborTimeType = {"CBOR time", LogicalType::Instant, 0};
constexpr LogicalType kCborDateType = {"CBOR date", LogicalType::Date};

/// The first byte of an item, and the number that is in it or follows it.
struct CborHead {
    enum Major : std::uint8_t { Unsigned, Negative, Binary, String, Array, Map, Tag, Simple };
    Major major = Unsigned;
    std::uint64_t number = 0;
    std::size_t numberBytes = 0; // behind the first byte; with Simple, 2 or more make it a float
    bool isIndefinite = false;   // a string or a container that goes on to a break, or with Simple that break

    bool isTag(CborTag tag) const { return major == Tag && number == tag; }
    bool isBreak() const { return major == Simple && isIndefinite; }
    bool isInteger() const { return major == Unsigned || major == Negative; }
    bool isFloat() const { return major == Simple && numberBytes > 1; }

    /// Nothing for another type, and beyond the range.
    std::optional<std::int64_t> integer() const
    {
        if (!isInteger() || number > INT64_MAX) {
            return std::nullopt;
        }
        return static_cast<std::int64_t>(major == Negative ? ~number : number);
    }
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

    CborHead head{.major = static_cast<CborHead::Major>(*first >> 5U), .number = *first & 0x1fU};
    if (head.number < kOneByteFollows) {
        return head;
    }
    if (head.number == kIndefinite && !head.isInteger() && head.major != CborHead::Tag) {
        return CborHead{.major = head.major, .isIndefinite = true};
    }
    if (head.number > kEightBytesFollow) {
        return std::nullopt;
    }

    head.numberBytes = std::size_t{1} << (head.number - kOneByteFollows);
    const std::optional<std::uint64_t> number = readUnsignedOfSize(cursor, head.numberBytes);
    head.number = number.value_or(0);
    return number ? std::optional(head) : std::nullopt;
}

bool isNeedlessCborTag(const CborHead& head)
{
    constexpr std::array kNeedless = {kCborTimeAsText,      kCborShareable,      kCborUri,        kCborRegex, kCborSet,
                                      kCborStringNamespace, kCborMapWithAnyKeys, kCborDateAsText, kCborMagic};
    return head.major == CborHead::Tag && std::ranges::any_of(kNeedless, [&](CborTag tag) { return head.isTag(tag); });
}

/// IEEE 754's binary16 has a sign, 5 bits of exponent and 10 of fraction.
double numberOfHalfFloat(std::uint64_t bits)
{
    const auto exponent = static_cast<int>(bits >> 10U & 0x1fU);
    const auto fraction = static_cast<int>(bits & 0x3ffU);
    double magnitude = std::ldexp(1024 + fraction, exponent - 25);
    if (exponent == 0) {
        magnitude = std::ldexp(fraction, -24);
    } else if (exponent == 0x1f) {
        magnitude = fraction == 0 ? std::numeric_limits<double>::infinity() : std::numeric_limits<double>::quiet_NaN();
    }
    return (bits & 0x8000U) != 0 ? -magnitude : magnitude;
}

double numberOfCborFloat(const CborHead& head)
{
    if (head.numberBytes == sizeof(double)) {
        return std::bit_cast<double>(head.number);
    }
    return head.numberBytes == sizeof(float) ? std::bit_cast<float>(static_cast<std::uint32_t>(head.number))
                                             : numberOfHalfFloat(head.number);
}

/// In big-endian two's complement. CBOR stores the bits of a negative number inverted.
std::vector<std::byte> twosComplementOfCbor(Bytes magnitude, bool isNegative)
{
    std::vector<std::byte> bits(1 + magnitude.size()); // the first byte is for the sign
    std::ranges::copy(magnitude, bits.begin() + 1);
    if (isNegative) {
        std::ranges::for_each(bits, [](std::byte& byte) { byte = ~byte; });
    }
    return bits;
}

struct CborString {
    Bytes bytes = {};
    bool isText = false;
};

/// The strings that a reference can name by their index (the extension "stringref").
using CborStringTable = std::vector<CborString>;

/// A string gets an index only if a reference to it would be no longer than the string.
bool deservesIndex(std::size_t length, std::size_t index)
{
    if (index < 24) {
        return length >= 3;
    }
    if (index < 0x100) {
        return length >= 4;
    }
    return length >= (index < 0x1'0000 ? 5U : 7U);
}

class CborReader : private BinaryReader {
public:
    using BinaryReader::BinaryReader;

    BinaryJsonOutcome read() { return outcome(writer().open(0) && readValue()); }

private:
    /// Reads the value that was opened, and closes it.
    bool readValue()
    {
        const std::size_t start = pos();
        bool beginsNamespace = false;
        std::optional<CborHead> head = readCborHead(cursor_);
        while (head && isNeedlessCborTag(*head)) {
            beginsNamespace = beginsNamespace || head->isTag(kCborStringNamespace);
            head = readCborHead(cursor_);
        }
        if (!head) {
            return stop(start);
        }
        if (!beginsNamespace) {
            return readContent(start, *head) && close();
        }

        CborStringTable inner;
        CborStringTable* const outer = std::exchange(strings_, &inner);
        const bool wasRead = readContent(start, *head);
        strings_ = outer;
        return wasRead && close();
    }

    bool readContent(std::size_t start, const CborHead& head)
    {
        if (head.major == CborHead::String || head.major == CborHead::Binary || head.isTag(kCborStringReference)) {
            return readString(start, head);
        }
        switch (head.major) {
        case CborHead::Unsigned:
            writer().number(head.number);
            return true;
        case CborHead::Negative:
            if (const std::optional<std::int64_t> number = head.integer()) {
                writer().number(*number);
                return true;
            }
            return convertDecimal(head, /*scale=*/0);
        case CborHead::Array:
        case CborHead::Map:
            return readChildren(start, head);
        case CborHead::Tag:
            return readTagged(start, head);
        default:
            return readSimple(start, head);
        }
    }

    bool readSimple(std::size_t start, const CborHead& head)
    {
        constexpr std::uint64_t kFalse = 20;
        constexpr auto kLiterals = std::to_array<std::string_view>({"false", "true", "null", /*undefined*/ "null"});
        if (head.numberBytes == sizeof(float)) { // as a double, 0.1 would read 0.10000000149011612
            writer().real(static_cast<float>(numberOfCborFloat(head)));
        } else if (head.isFloat()) {
            writer().real(numberOfCborFloat(head));
        } else if (head.number >= kFalse && head.number - kFalse < kLiterals.size()) {
            writer().put(kLiterals[head.number - kFalse]);
        } else {
            return stop(start, head.isBreak() ? Obstacle::Invalid : Obstacle::TypeWithoutJson);
        }
        return true;
    }

    // Containers

    bool takeBreak()
    {
        ByteCursor behind = cursor_;
        const bool isAtBreak = readCborHead(behind).value_or(CborHead()).isBreak();
        cursor_ = isAtBreak ? behind : cursor_;
        return isAtBreak;
    }

    bool readChildren(std::size_t start, const CborHead& head)
    {
        const bool isMap = head.major == CborHead::Map;
        if (!beginContainer(start, isMap ? '{' : '[')) {
            return false;
        }
        for (std::uint64_t count = 0; head.isIndefinite ? !takeBreak() : count < head.number; ++count) {
            const bool isOpen = isMap ? readKey() : writer().open(pos());
            if (!isOpen || !readValue()) {
                return false;
            }
        }
        writer().put(isMap ? '}' : ']');
        return true;
    }

    /// Opens the member.
    bool readKey()
    {
        const std::size_t start = pos();
        ByteCursor behindHead = cursor_;
        const std::optional<CborHead> head = readCborHead(behindHead);
        if (!head || head->major != CborHead::String) {
            return openMemberByKey(start, [this] { return readValue(); });
        }
        cursor_ = behindHead;
        const std::optional<CborString> name = takeString(*head);
        return name ? openMember(start, name->bytes) : stop(start);
    }

    // Strings

    bool readString(std::size_t start, const CborHead& head)
    {
        const std::optional<CborString> string = takeString(head);
        if (!string) {
            return stop(start);
        }
        if (string->isText) {
            return writeString(start, string->bytes);
        }
        writer().base64(string->bytes);
        return true;
    }

    /// Text or bytes, or a reference to either. Nothing for another head. It is valid until the next call.
    std::optional<CborString> takeString(const CborHead& head)
    {
        if (head.isTag(kCborStringReference)) {
            const std::optional<CborHead> index = readCborHead(cursor_);
            const bool isKnown =
                index && index->major == CborHead::Unsigned && strings_ != nullptr && index->number < strings_->size();
            return isKnown ? std::optional((*strings_)[index->number]) : std::nullopt;
        }

        const bool isText = head.major == CborHead::String;
        if (!isText && head.major != CborHead::Binary) {
            return std::nullopt;
        }
        const std::optional<Bytes> bytes = head.isIndefinite ? takeChunks(head.major) : cursor_.read(head.number);
        if (!bytes) {
            return std::nullopt;
        }

        const CborString string{.bytes = *bytes, .isText = isText};
        const bool canBeNamed = strings_ != nullptr && !head.isIndefinite && namedStrings_ < kMostValueNodes;
        if (canBeNamed && deservesIndex(bytes->size(), strings_->size())) {
            strings_->push_back(string);
            ++namedStrings_;
        }
        return string;
    }

    std::optional<Bytes> takeChunks(CborHead::Major major)
    {
        chunks_.clear();
        while (!takeBreak()) {
            const std::optional<CborHead> head = readCborHead(cursor_);
            const bool isChunk = head && head->major == major && !head->isIndefinite;
            const std::optional<Bytes> chunk = isChunk ? cursor_.read(head->number) : std::nullopt;
            if (!chunk) {
                return std::nullopt;
            }
            chunks_ += textOf(*chunk);
        }
        return textAsBytes(chunks_);
    }

    // Tags

    bool readTagged(std::size_t start, const CborHead& tag)
    {
        // It stands for an earlier container, which may be the one that it is in.
        if (tag.isTag(kCborSharedReference)) {
            return stop(start, Obstacle::TypeWithoutJson);
        }

        const ByteCursor atItem = cursor_;
        const std::size_t knownStrings = strings_ != nullptr ? strings_->size() : 0;
        if (convertTagged(tag)) {
            return true;
        }
        cursor_ = atItem;
        if (strings_ != nullptr) {
            strings_->resize(knownStrings);
        }

        if (!beginContainer(start, '{') || !writer().open(start, R"("@tag":)")) {
            return false;
        }
        writer().number(tag.number);
        close();
        if (!writer().open(pos(), R"("@value":)") || !readValue()) {
            return false;
        }
        writer().put('}');
        return true;
    }

    // These return false, and write nothing, for an unknown tag and for an item that does not suit its tag.

    bool convertTagged(const CborHead& tag)
    {
        if (tag.isTag(kCborBignum) || tag.isTag(kCborNegativeBignum)) {
            return convertDecimal(tag, /*scale=*/0);
        }
        const std::optional<CborHead> item = readCborHead(cursor_);
        if (!item) {
            return false;
        }

        switch (tag.number) {
        case kCborEpochSeconds:
            return item->isFloat() ? convertFloatSeconds(numberOfCborFloat(*item)) : convertTime(*item, kCborTimeType);
        case kCborEpochDays:
            return convertTime(*item, kCborDateType);
        case kCborUuid:
            return writeUuid(writer(), takeString(*item).value_or(CborString()).bytes);
        case kCborDecimal:
        case kCborBigfloat:
            return item->major == CborHead::Array && item->number == 2 && convertExponentAndMantissa(tag);
        default:
            return false;
        }
    }

    bool convertTime(const CborHead& item, const LogicalType& type)
    {
        const std::optional<std::int64_t> number = item.integer();
        if (number) {
            writeConvertedTime(writer(), type, *number);
        }
        return number.has_value();
    }

    bool convertFloatSeconds(double seconds)
    {
        constexpr double kLatestSecond = 1e11; // so that the microseconds fit an integer
        const bool isInRange = std::abs(seconds) < kLatestSecond;
        if (!isInRange || !writeDateTime(writer(), 0, std::llround(seconds * 1e6), 6, /*utc=*/true)) {
            return false;
        }
        writer().noteConversion(fmt::format("{}", seconds), kCborTimeType.name);
        return true;
    }

    /// The exponent is one of 10 for a decimal, and of 2 for a bigfloat.
    bool convertExponentAndMantissa(const CborHead& tag)
    {
        const std::optional<CborHead> first = readCborHead(cursor_);
        const std::optional<CborHead> mantissa = readCborHead(cursor_);
        const std::optional<std::int64_t> exponent = first ? first->integer() : std::nullopt;
        const auto isWithin = [](std::int64_t number, std::int64_t most) { return number >= -most && number <= most; };
        if (!exponent || !mantissa || !isWithin(*exponent, INT32_MAX)) {
            return false;
        }
        if (tag.isTag(kCborDecimal)) {
            return convertDecimal(*mantissa, static_cast<std::int32_t>(-*exponent));
        }

        // Within these, a double holds the bigfloat exactly.
        constexpr std::int64_t kLargestMantissa = std::int64_t{1} << std::numeric_limits<double>::digits;
        constexpr std::int64_t kLargestExponent = 960;
        const std::optional<std::int64_t> digits = mantissa->integer();
        if (!digits || !isWithin(*digits, kLargestMantissa) || !isWithin(*exponent, kLargestExponent)) {
            return false;
        }
        writer().real(std::ldexp(static_cast<double>(*digits), static_cast<int>(*exponent)));
        return true;
    }

    /// `digits` is the head of an integer, or the tag of a bignum.
    bool convertDecimal(const CborHead& digits, std::int32_t scale)
    {
        if (digits.isInteger()) {
            std::array<std::byte, sizeof(std::uint64_t)> magnitude = {};
            storeBe(magnitude.data(), digits.number);
            return writeDecimal(writer(), twosComplementOfCbor(magnitude, digits.major == CborHead::Negative), scale);
        }

        const bool isNegative = digits.isTag(kCborNegativeBignum);
        const std::optional<CborHead> head =
            isNegative || digits.isTag(kCborBignum) ? readCborHead(cursor_) : std::nullopt;
        const std::optional<CborString> magnitude = head ? takeString(*head) : std::nullopt;
        return magnitude && !magnitude->isText &&
               writeDecimal(writer(), twosComplementOfCbor(magnitude->bytes, isNegative), scale);
    }

    CborStringTable* strings_ = nullptr; // of the innermost namespace, if there is one
    std::size_t namedStrings_ = 0;       // in all of them, to bound their memory
    std::string chunks_;
};

} // namespace

/// A map that begins with a string. Serializers put up to three tags before it.
bool mayBeCbor(Bytes bytes)
{
    ByteCursor cursor(bytes);
    std::optional<CborHead> map = readCborHead(cursor);
    for (const CborTag tag : {kCborMagic, kCborStringNamespace, kCborShareable}) {
        map = map && map->isTag(tag) ? readCborHead(cursor) : map;
    }
    const std::optional<CborHead> name = map && map->major == CborHead::Map ? readCborHead(cursor) : std::nullopt;
    return name && name->major == CborHead::String && name->number > 0;
}

BinaryJsonOutcome readCbor(ValueWriter& writer, Bytes bytes)
{
    return CborReader(writer, bytes).read();
}

} // namespace core
