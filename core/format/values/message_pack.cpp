// MessagePack. An item begins with a byte that tells its type. A small number or length is in that byte, and a larger
// one follows it, big-endian.

#include <array>
#include <bit>

#include "core/format/values/binary_reader.h"
#include "core/format/values/logical_types.h"

namespace core {

namespace {

struct MessagePackHead {
    enum Type : std::uint8_t { Nil, Boolean, Unsigned, Signed, Float, Double, String, Binary, Extension, Array, Map };
    Type type = Nil;
    std::uint64_t number = 0; // the value, its bits, its length in bytes, or its count of items
};

/// The head, from a first byte that is followed by `size` bytes with the number.
std::optional<MessagePackHead> readLongMessagePackHead(ByteCursor& cursor, MessagePackHead::Type type, std::size_t size)
{
    const std::optional<std::uint64_t> number = readUnsignedOfSize(cursor, size);
    if (!number) {
        return std::nullopt;
    }
    const std::uint64_t signBit = type == MessagePackHead::Signed ? std::uint64_t{1} << (8 * size - 1) : 0;
    return MessagePackHead{type, (*number ^ signBit) - signBit};
}

std::optional<MessagePackHead> readMessagePackHead(ByteCursor& cursor)
{
    using Head = MessagePackHead;
    constexpr std::uint8_t kNeverUsed = 0xc1;
    const unsigned first = cursor.readBe<std::uint8_t>().value_or(kNeverUsed);
    const auto isIn = [first](unsigned lowest, unsigned highest) { return first >= lowest && first <= highest; };

    // The number is in the first byte.
    struct Short {
        unsigned lowest;
        unsigned highest;
        Head::Type type;
    };
    constexpr auto kShort = std::to_array<Short>({{0x00, 0x7f, Head::Unsigned},
                                                  {0x80, 0x8f, Head::Map},
                                                  {0x90, 0x9f, Head::Array},
                                                  {0xa0, 0xbf, Head::String},
                                                  {0xc0, 0xc0, Head::Nil},
                                                  {0xc2, 0xc3, Head::Boolean}});
    for (const Short& range : kShort) {
        if (isIn(range.lowest, range.highest)) {
            return Head{range.type, first - range.lowest};
        }
    }
    if (isIn(0xe0, 0xff)) {
        return Head{Head::Signed, first - std::uint64_t{0x100}};
    }
    if (isIn(0xd4, 0xd8)) {
        return Head{Head::Extension, 1U << (first - 0xd4)};
    }

    // The number follows. Its size doubles from one first byte of a range to the next.
    struct Long {
        unsigned lowest;
        unsigned highest;
        Head::Type type;
        std::size_t smallestSize;
    };
    constexpr auto kLong = std::to_array<Long>({{0xc4, 0xc6, Head::Binary, 1},
                                                {0xc7, 0xc9, Head::Extension, 1},
                                                {0xca, 0xca, Head::Float, 4},
                                                {0xcb, 0xcb, Head::Double, 8},
                                                {0xcc, 0xcf, Head::Unsigned, 1},
                                                {0xd0, 0xd3, Head::Signed, 1},
                                                {0xd9, 0xdb, Head::String, 1},
                                                {0xdc, 0xdd, Head::Array, 2},
                                                {0xde, 0xdf, Head::Map, 2}});
    for (const Long& range : kLong) {
        if (isIn(range.lowest, range.highest)) {
            return readLongMessagePackHead(cursor, range.type, range.smallestSize << (first - range.lowest));
        }
    }
    return std::nullopt;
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

class MessagePackReader : private BinaryReader {
public:
    using BinaryReader::BinaryReader;

    BinaryJsonOutcome read() { return outcome(writer().open(0) && readValue()); }

private:
    /// Reads the value that was opened, and closes it.
    bool readValue()
    {
        const std::size_t start = pos();
        const std::optional<MessagePackHead> head = readMessagePackHead(cursor_);
        return head ? readContent(start, *head) && close() : stop(start);
    }

    bool readContent(std::size_t start, const MessagePackHead& head)
    {
        switch (head.type) {
        case MessagePackHead::Nil:
            writer().put("null");
            break;
        case MessagePackHead::Boolean:
            writer().put(head.number != 0 ? std::string_view("true") : std::string_view("false"));
            break;
        case MessagePackHead::Unsigned:
            writer().number(head.number);
            break;
        case MessagePackHead::Signed:
            writer().number(static_cast<std::int64_t>(head.number));
            break;
        case MessagePackHead::Float:
            writer().real(std::bit_cast<float>(static_cast<std::uint32_t>(head.number)));
            break;
        case MessagePackHead::Double:
            writer().real(std::bit_cast<double>(head.number));
            break;
        case MessagePackHead::String:
        case MessagePackHead::Binary:
        case MessagePackHead::Extension:
            return readBytes(start, head);
        case MessagePackHead::Array:
        case MessagePackHead::Map:
            return readChildren(start, head);
        }
        return true;
    }

    bool readBytes(std::size_t start, const MessagePackHead& head)
    {
        constexpr std::int8_t kTimeExtension = -1;
        const bool isTime = head.type == MessagePackHead::Extension && cursor_.readBe<std::int8_t>() == kTimeExtension;
        const std::optional<Bytes> bytes = cursor_.read(head.number);
        if (!bytes) {
            return stop(start);
        }
        if (head.type == MessagePackHead::String) {
            return writeString(start, *bytes);
        }
        if (!isTime || !writeMessagePackTime(writer(), *bytes)) {
            writer().base64(*bytes);
        }
        return true;
    }

    bool readChildren(std::size_t start, const MessagePackHead& head)
    {
        const bool isMap = head.type == MessagePackHead::Map;
        if (!beginContainer(start, isMap ? '{' : '[')) {
            return false;
        }
        for (std::uint64_t left = head.number; left > 0; --left) {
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
        const std::optional<MessagePackHead> head = readMessagePackHead(behindHead);
        if (!head || head->type != MessagePackHead::String) {
            return openMemberByKey(start, [this] { return readValue(); });
        }
        cursor_ = behindHead;
        const std::optional<Bytes> name = cursor_.read(head->number);
        return name ? openMember(start, *name) : stop(start);
    }
};

} // namespace

/// A map that begins with a string. Its count is in its first byte, or in 2 or 4 more.
bool mayBeMessagePack(Bytes bytes)
{
    const auto isStringAt = [bytes](std::size_t pos) {
        return hasByteBetween(bytes, pos, 0xa1, 0xbf) || hasByteBetween(bytes, pos, 0xd9, 0xda);
    };
    return (hasByteBetween(bytes, 0, 0x81, 0x8f) && isStringAt(1)) || (bytes[0] == std::byte{0xde} && isStringAt(3)) ||
           (bytes[0] == std::byte{0xdf} && isStringAt(5));
}

BinaryJsonOutcome readMessagePack(ValueWriter& writer, Bytes bytes)
{
    return MessagePackReader(writer, bytes).read();
}

} // namespace core
