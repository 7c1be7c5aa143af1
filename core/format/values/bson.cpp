// BSON. A document is its size, its members and a zero. A member is a byte for its type, its name with a zero, and its
// value. An array is a document whose names are indexes. All numbers are little-endian.

#include <array>
#include <bit>
#include <fmt/format.h>
#include <limits>

#include "core/format/values/binary_reader.h"
#include "core/format/values/logical_types.h"

namespace core {

namespace {

constexpr std::size_t kBsonSizeBytes = 4;

enum BsonType : std::uint8_t {
    kBsonEnd = 0x00,
    kBsonDouble = 0x01,
    kBsonString = 0x02,
    kBsonDocument = 0x03,
    kBsonArray = 0x04,
    kBsonBinary = 0x05, // the types from the string to this one begin with their length
    kBsonUndefined = 0x06,
    kBsonObjectId = 0x07,
    kBsonBoolean = 0x08,
    kBsonDate = 0x09,
    kBsonNull = 0x0a,
    kBsonRegex = 0x0b,
    kBsonDbPointer = 0x0c,
    kBsonCode = 0x0d,
    kBsonSymbol = 0x0e,
    kBsonCodeWithScope = 0x0f,
    kBsonInt32 = 0x10,
    kBsonTimestamp = 0x11,
    kBsonInt64 = 0x12,
    kBsonDecimal128 = 0x13,
    kBsonMaxKey = 0x7f,
    kBsonMinKey = 0xff
};

constexpr LogicalType kBsonDateType = {"BSON date", LogicalType::Instant, 3};

/// Nothing for a type whose values differ in size, or that does not exist.
std::optional<std::size_t> sizeOfBsonType(std::uint8_t type)
{
    switch (type) {
    case kBsonUndefined:
    case kBsonNull:
    case kBsonMaxKey:
    case kBsonMinKey:
        return 0;
    case kBsonBoolean:
        return 1;
    case kBsonInt32:
        return 4;
    case kBsonDouble:
    case kBsonDate:
    case kBsonTimestamp:
    case kBsonInt64:
        return 8;
    case kBsonObjectId:
        return 12;
    case kBsonDecimal128:
        return 16;
    default:
        return std::nullopt;
    }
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

/// `bytes` have the size that sizeOfBsonType() gives.
void writeFixedBsonValue(ValueWriter& writer, std::uint8_t type, Bytes bytes)
{
    switch (type) {
    case kBsonBoolean:
        writer.put(isZero(bytes) ? std::string_view("false") : std::string_view("true"));
        break;
    case kBsonInt32:
        writer.number(static_cast<std::int32_t>(littleEndian(bytes)));
        break;
    case kBsonInt64:
        writer.number(static_cast<std::int64_t>(littleEndian(bytes)));
        break;
    case kBsonTimestamp:
        writer.number(littleEndian(bytes));
        break;
    case kBsonDouble:
        writer.real(std::bit_cast<double>(littleEndian(bytes)));
        break;
    case kBsonDecimal128:
        writeDecimal128(writer, bytes);
        break;
    case kBsonDate:
        writeConvertedTime(writer, kBsonDateType, static_cast<std::int64_t>(littleEndian(bytes)));
        break;
    case kBsonObjectId:
        writer.string(
            fmt::format("{:016x}{:08x}", loadBe<std::uint64_t>(bytes.data()), loadBe<std::uint32_t>(&bytes[8])));
        break;
    case kBsonMaxKey:
        writer.string("MaxKey");
        break;
    case kBsonMinKey:
        writer.string("MinKey");
        break;
    default:
        writer.put("null");
    }
}

class BsonReader : private BinaryReader {
public:
    BsonReader(ValueWriter& writer, Bytes bytes)
        : BinaryReader(writer, bytes)
        , bytes_(bytes)
    {
    }

    BinaryJsonOutcome read()
    {
        BinaryJsonOutcome result = outcome(writer().open(0) && readDocument(/*isArray=*/false) && close());
        // A number, a short string behind its length, and a zero begin like BSON. Avro without a framing has that.
        const bool mayBeChance = tellingNames() < 2 && !hasBsonLengths(bytes_);
        result.hasNames = result.hasNames && !mayBeChance;
        return result;
    }

private:
    std::optional<std::size_t> takeLength()
    {
        const std::optional<Bytes> length = cursor_.read(kBsonSizeBytes);
        return length ? std::optional<std::size_t>(littleEndian(*length)) : std::nullopt;
    }

    /// Without the zero that ends it.
    std::optional<Bytes> takeUpToZero()
    {
        const std::size_t zero = textOf(bytes_).find('\0', pos());
        const std::optional<Bytes> text =
            zero == std::string_view::npos ? std::nullopt : cursor_.read(zero + 1 - pos());
        return text ? std::optional(text->first(text->size() - 1)) : std::nullopt;
    }

    bool readDocument(bool isArray)
    {
        const std::size_t start = pos();
        const std::optional<std::size_t> size = takeLength();
        if (!size) {
            return stop(start);
        }

        writer().put(isArray ? '[' : '{');
        while (true) {
            const std::size_t memberStart = pos();
            const std::optional<std::uint8_t> type = cursor_.readBe<std::uint8_t>();
            if (type == kBsonEnd) {
                break;
            }
            const std::optional<Bytes> name = takeUpToZero();
            if (!type || !name) {
                return stop(memberStart);
            }
            const bool isOpen = isArray ? writer().open(memberStart) : openMember(memberStart, *name);
            if (!isOpen || !readContent(memberStart, *type)) {
                return false;
            }
            close();
        }
        writer().put(isArray ? ']' : '}');
        return pos() - start == *size || stop(start);
    }

    bool readContent(std::size_t start, std::uint8_t type)
    {
        switch (type) {
        case kBsonDocument:
        case kBsonArray:
            return readDocument(type == kBsonArray);
        case kBsonString:
        case kBsonCode:
        case kBsonSymbol:
            return readString(start);
        case kBsonBinary:
            return readBinary(start);
        case kBsonRegex:
            return readRegex(start);
        case kBsonDbPointer: // both are deprecated
        case kBsonCodeWithScope:
            return stop(start, Obstacle::TypeWithoutJson);
        default:
            break;
        }

        const std::optional<std::size_t> size = sizeOfBsonType(type);
        const std::optional<Bytes> bytes = size ? cursor_.read(*size) : std::nullopt;
        if (!bytes) {
            return stop(start);
        }
        writeFixedBsonValue(writer(), type, *bytes);
        return true;
    }

    /// Its length includes the zero at its end.
    bool readString(std::size_t start)
    {
        const Bytes text = cursor_.read(takeLength().value_or(0)).value_or(Bytes());
        return textOf(text).ends_with('\0') ? writeString(start, text.first(text.size() - 1)) : stop(start);
    }

    bool readBinary(std::size_t start)
    {
        constexpr std::uint8_t kSubtypeWithSecondLength = 2;
        constexpr std::uint8_t kUuidSubtype = 4;
        const std::optional<std::size_t> length = takeLength();
        const std::optional<std::uint8_t> subtype = cursor_.readBe<std::uint8_t>();
        const std::optional<Bytes> bytes = length && subtype ? cursor_.read(*length) : std::nullopt;
        if (!bytes) {
            return stop(start);
        }

        if (subtype == kSubtypeWithSecondLength && bytes->size() >= kBsonSizeBytes) {
            writer().base64(bytes->subspan(kBsonSizeBytes));
        } else if (subtype != kUuidSubtype || !writeUuid(writer(), *bytes)) {
            writer().base64(*bytes);
        }
        return true;
    }

    /// As MongoDB's shell shows it: /^a/i.
    bool readRegex(std::size_t start)
    {
        const std::optional<Bytes> pattern = takeUpToZero();
        const std::optional<Bytes> options = takeUpToZero();
        if (!pattern || !options) {
            return stop(start);
        }
        return writeString(start, textAsBytes(fmt::format("/{}/{}", textOf(*pattern), textOf(*options))));
    }

    Bytes bytes_;
};

} // namespace

/// A document begins with its size, the type of its first member, and that member's name. The size can be wrong.
bool mayBeBson(Bytes bytes)
{
    constexpr std::uint64_t kSmallestSize = 8;
    return hasByteBetween(bytes, kBsonSizeBytes, kBsonDouble, kBsonDecimal128) &&
           bytes[kBsonSizeBytes - 1] == std::byte{0} && hasByteBetween(bytes, kBsonSizeBytes + 1, ' ', 0xff) &&
           littleEndian(bytes.first(kBsonSizeBytes)) >= kSmallestSize;
}

bool hasSizeOfBson(Bytes bytes)
{
    return littleEndian(bytes.first(kBsonSizeBytes)) == bytes.size();
}

BinaryJsonOutcome readBson(ValueWriter& writer, Bytes bytes)
{
    return BsonReader(writer, bytes).read();
}

} // namespace core
