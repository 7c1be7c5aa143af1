// Protobuf's wire format. libprotobuf's own reader reports no positions.
//
// On the wire, fields stand in any order and can repeat, while JSON has each name once. So a message takes two steps:
//   1. scan() cuts its bytes into entries, each a tag with its content, and sorts them by field number.
//   2. writeMessage() goes through the fields of the schema, and writes each from its entries. A nested message starts
//      again at step 1. Entries that the schema does not declare come last.
// A fault that the scan meets is reported after step 2, so that the fields before it can be shown.

#include <algorithm>
#include <bit>
#include <fmt/format.h>

#include "core/base/escape.h"
#include "core/format/values/logical_types.h"
#include "core/format/values/protobuf_types.h"

namespace core {

namespace {

/// The wire types, with their numbers in the low three bits of a tag.
enum class Wire : std::uint8_t { Varint, Fixed64, Sized, GroupStart, GroupEnd, Fixed32 };

struct ProtoTypeInfo {
    const char* name;
    Wire wire;
};
/// In the order of ProtoType.
constexpr auto kProtoTypes = std::to_array<ProtoTypeInfo>({
    {"double", Wire::Fixed64},
    {"float", Wire::Fixed32},
    {"int64", Wire::Varint},
    {"uint64", Wire::Varint},
    {"int32", Wire::Varint},
    {"fixed64", Wire::Fixed64},
    {"fixed32", Wire::Fixed32},
    {"bool", Wire::Varint},
    {"string", Wire::Sized},
    {"group", Wire::GroupStart},
    {"message", Wire::Sized},
    {"bytes", Wire::Sized},
    {"uint32", Wire::Varint},
    {"enum", Wire::Varint},
    {"sfixed32", Wire::Fixed32},
    {"sfixed64", Wire::Fixed64},
    {"sint32", Wire::Varint},
    {"sint64", Wire::Varint},
});

const ProtoTypeInfo& infoOf(ProtoType type)
{
    return kProtoTypes[static_cast<std::size_t>(type) - 1];
}

bool isNumeric(Wire wire)
{
    return wire != Wire::Sized && wire != Wire::GroupStart;
}

bool hasFields(const ProtoField& field)
{
    return field.type == ProtoType::Message || field.type == ProtoType::Group;
}

/// One field as it is stored. The default one stands for an absent field.
struct WireEntry {
    const ProtoField* field = nullptr; // null: the schema has none with this number and wire type
    std::uint32_t number = 0;
    Wire wire = Wire::Varint;
    std::size_t tagPos = 0;
    std::size_t pos = 0;    // of the content
    std::size_t end = 0;    // of the content
    std::size_t after = 0;  // of the whole entry, which for a group includes its end tag
    std::uint64_t bits = 0; // of a number
};
using WireEntries = std::span<const WireEntry>;

std::string integerText(ProtoType type, std::uint64_t bits)
{
    const auto low = static_cast<std::uint32_t>(bits);
    switch (type) {
    case ProtoType::Bool:
        return bits != 0 ? "true" : "false";
    case ProtoType::Int64:
    case ProtoType::SFixed64:
        return std::to_string(static_cast<std::int64_t>(bits));
    case ProtoType::UInt64:
    case ProtoType::Fixed64:
        return std::to_string(bits);
    case ProtoType::UInt32:
    case ProtoType::Fixed32:
        return std::to_string(low);
    case ProtoType::SInt32: // these two are in zigzag encoding
        return std::to_string(static_cast<std::int32_t>(low >> 1U ^ (0 - (low & 1U))));
    case ProtoType::SInt64:
        return std::to_string(static_cast<std::int64_t>(bits >> 1U ^ (0 - (bits & 1U))));
    default:
        return std::to_string(static_cast<std::int32_t>(low));
    }
}

/// The entries of this field. `entries` are sorted as scan() leaves them: the declared ones first, and then by number.
WireEntries entriesOf(WireEntries entries, const ProtoField& field)
{
    const auto place = [](const WireEntry& entry) { return std::pair(entry.field == nullptr, entry.number); };
    const std::pair wanted(false, field.number);
    return {std::ranges::lower_bound(entries, wanted, {}, place), std::ranges::upper_bound(entries, wanted, {}, place)};
}

WireEntry lastEntry(WireEntries entries, std::uint32_t number)
{
    const WireEntries own = entriesOf(entries, {.number = number});
    return own.empty() ? WireEntry() : own.back();
}

/// The fraction of a second, with as few of 0, 3, 6 or 9 digits as hold it, as in Protobuf's JSON mapping.
struct SecondFraction {
    std::int64_t units = 0;
    int digits = 0;
};

SecondFraction fractionOfNanos(std::int64_t nanos)
{
    if (nanos == 0) {
        return {};
    }
    if (nanos % 1'000'000 == 0) {
        return {.units = nanos / 1'000'000, .digits = 3};
    }
    if (nanos % 1'000 == 0) {
        return {.units = nanos / 1'000, .digits = 6};
    }
    return {.units = nanos, .digits = 9};
}

class ProtoReader {
public:
    ProtoReader(ValueWriter& writer, Bytes bytes)
        : writer_(writer)
        , bytes_(bytes)
    {
    }

    bool readAll(const ProtoMessage& message, std::size_t pos)
    {
        const WireEntry whole{.pos = pos, .end = bytes_.size()};
        if (!writer_.open(pos) || !writeMessage(message, {&whole, 1})) {
            return false;
        }
        writer_.close(bytes_.size(), "message");
        return true;
    }

private:
    /// The entries of a message, up to the first fault.
    struct Scan {
        enum Fault : std::uint8_t { None, EndsEarly, LongVarint, LongData, BadTag, Limit };
        std::vector<WireEntry> entries = {};
        Fault fault = None;
        WireEntry failed = {}; // for LongData, its `bits` are the stated length and its `end` the bytes that are left
    };

    Bytes contentOf(const WireEntry& entry) const { return bytes_.subspan(entry.pos, entry.end - entry.pos); }

    Scan::Fault scanVarint(std::size_t& pos, std::size_t end, std::uint64_t& bits) const
    {
        const auto read = detail::decodeGroups<std::uint64_t, 10>(bytes_.subspan(pos, end - pos));
        if (!read) {
            return end - pos < 10 ? Scan::EndsEarly : Scan::LongVarint;
        }
        pos += read->length;
        bits = read->value;
        return Scan::None;
    }

    /// The content of an entry whose wire type and position are set.
    Scan::Fault scanContent(WireEntry& entry, std::size_t end, int depth) const
    {
        std::size_t pos = entry.pos;
        if (entry.wire == Wire::GroupStart) {
            return scanGroup(entry, end, depth);
        }

        if (entry.wire == Wire::Fixed64 || entry.wire == Wire::Fixed32) {
            pos += entry.wire == Wire::Fixed64 ? 8 : 4;
            if (pos > end) {
                return Scan::EndsEarly;
            }
            entry.bits = littleEndian(bytes_.subspan(entry.pos, pos - entry.pos));
        } else if (entry.wire != Wire::GroupEnd) {
            if (const Scan::Fault fault = scanVarint(pos, end, entry.bits)) {
                return fault;
            }
        }

        // The varint of a sized entry was its length.
        if (entry.wire == Wire::Sized) {
            if (entry.bits > end - pos) {
                entry.end = end - pos;
                return Scan::LongData;
            }
            entry.pos = pos;
            pos += entry.bits;
        }
        entry.end = entry.after = pos;
        return Scan::None;
    }

    /// A group of proto2 has no length, so its end tag is found only by scanning all that is inside.
    Scan::Fault scanGroup(WireEntry& group, std::size_t end, int depth) const
    {
        WireEntry inner{.after = group.pos};
        while (inner.wire != Wire::GroupEnd) {
            inner = {.tagPos = inner.after};
            if (const Scan::Fault fault = depth < kDeepestValue ? scanEntry(inner, end, depth + 1) : Scan::Limit) {
                group = inner;
                return fault;
            }
        }
        group.end = inner.tagPos;
        group.after = inner.after;
        return inner.number == group.number ? Scan::None : Scan::BadTag;
    }

    Scan::Fault scanEntry(WireEntry& entry, std::size_t end, int depth) const
    {
        std::uint64_t tag = 0;
        entry.pos = entry.tagPos;
        if (const Scan::Fault fault = scanVarint(entry.pos, end, tag)) {
            return fault;
        }
        entry.wire = static_cast<Wire>(tag & 7U);
        entry.number = static_cast<std::uint32_t>(tag) >> 3U;
        const bool valid =
            entry.number > 0 && entry.wire <= Wire::Fixed32 && (entry.wire != Wire::GroupEnd || depth > 0);
        return valid ? scanContent(entry, end, depth) : Scan::BadTag;
    }

    /// Null if the message has no such number. Like libprotobuf, it also takes a wrong wire type for an unknown field.
    static const ProtoField* fieldOf(const ProtoMessage& message, const WireEntry& entry)
    {
        const auto field = std::ranges::lower_bound(message.fields, entry.number, {}, &ProtoField::number);
        if (field == message.fields.end() || field->number != entry.number) {
            return nullptr;
        }
        const Wire wire = infoOf(field->type).wire;
        const bool packed = field->repeated && isNumeric(wire) && entry.wire == Wire::Sized;
        const bool undefined = hasFields(*field) && field->message == nullptr; // it may be an enum
        return wire == entry.wire || packed || undefined ? &*field : nullptr;
    }

    /// A message that is stored in several parts is the merge of them.
    Scan scan(const ProtoMessage& message, WireEntries parts)
    {
        Scan scan;
        for (const WireEntry& part : parts) {
            for (std::size_t pos = part.pos; pos < part.end && scan.fault == Scan::None;) {
                WireEntry entry{.tagPos = pos};
                scan.fault = ++scanned_ > kMostValueNodes ? Scan::Limit : scanEntry(entry, part.end, 0);
                entry.field = fieldOf(message, entry);
                pos = entry.after;
                if (scan.fault == Scan::None) {
                    scan.entries.push_back(entry);
                } else {
                    scan.failed = entry;
                }
            }
        }

        dropReplacedChoices(scan.entries);
        std::ranges::sort(scan.entries, {}, [](const WireEntry& entry) {
            return std::tuple(entry.field == nullptr, entry.number, entry.tagPos);
        });
        return scan;
    }

    /// Setting a member of a oneof clears the others. So from the end backwards, the entries of the last member stay
    /// until another member is met. All earlier ones get the number 0, which no field has, and are removed.
    static void dropReplacedChoices(std::vector<WireEntry>& entries)
    {
        std::map<std::int32_t, const ProtoField*> chosen;
        for (auto entry = entries.rbegin(); entry != entries.rend(); ++entry) {
            if (entry->field != nullptr && entry->field->oneof) {
                const ProtoField*& last = chosen.emplace(*entry->field->oneof, entry->field).first->second;
                if (last != entry->field) {
                    last = nullptr;
                    entry->number = 0;
                }
            }
        }
        std::erase_if(entries, [](const WireEntry& entry) { return entry.number == 0; });
    }

    /// True if there is none. The field is opened first, so that the fault has its name.
    bool reportFault(Scan::Fault fault, const WireEntry& entry)
    {
        if (fault != Scan::None && entry.field != nullptr && !writer_.open(entry.tagPos, entry.field->name)) {
            return false;
        }
        switch (fault) {
        case Scan::None:
            return true;
        case Scan::EndsEarly:
            return writer_.endsEarly(entry.pos);
        case Scan::LongVarint:
            return writer_.badVarint(entry.pos);
        case Scan::LongData:
            return writer_.tooLong(entry.pos, static_cast<std::int64_t>(entry.bits), entry.end);
        case Scan::BadTag:
            return writer_.mismatch(entry.tagPos, TR("This is not a valid field tag."));
        case Scan::Limit:
            break;
        }
        return writer_.overLimit(entry.tagPos);
    }

    bool writeMessage(const ProtoMessage& message, WireEntries parts)
    {
        const Scan found = scan(message, parts);
        if (found.fault == Scan::None) {
            if (const ProtoField* const only = wrappedField(message, found.entries)) {
                return writeField(*only, entriesOf(found.entries, *only));
            }
            if (writeWellKnown(message.name, found.entries)) {
                return true;
            }
        }

        writer_.put('{');
        for (const ProtoField& field : message.fields) {
            // An absent field is shown with its default, unless Protobuf can tell that it was not set.
            const WireEntries own = entriesOf(found.entries, field);
            const bool hasDefault = field.repeated || (field.proto3 && !field.oneof && !hasFields(field));
            if (!own.empty() || hasDefault) {
                // All entries of a message are merged, whereas of a scalar only the last one counts.
                const bool merged = hasFields(field) && !own.empty();
                const WireEntry last = own.empty() ? WireEntry() : own.back();
                if (!writer_.open(merged ? own.front().tagPos : last.tagPos, field.name) || !writeField(field, own)) {
                    return false;
                }
                writer_.close(last.after, field.repeated || own.empty() ? nullptr : infoOf(field.type).name);
            } else if (field.required && found.fault == Scan::None) {
                const std::string bareName = field.name.substr(1, field.name.size() - 3); // without quotes and colon
                return writer_.mismatch(parts.empty() ? 0 : parts.back().end, kRequiredFieldText,
                                        {arg::words(bareName)});
            } else if (++scanned_ > kMostValueNodes) { // absent fields take time too
                return writer_.overLimit(parts.empty() ? 0 : parts.front().pos);
            }
        }

        if (!writeUnknownFields(found.entries) || !reportFault(found.fault, found.failed)) {
            return false;
        }
        writer_.put('}');
        return true;
    }

    /// Struct, Value, ListValue and the wrappers stand for their only field.
    static const ProtoField* wrappedField(const ProtoMessage& message, WireEntries entries)
    {
        if (!message.name.starts_with("google.protobuf.") ||
            !(message.name.ends_with("Value") || message.name.ends_with(".Struct"))) {
            return nullptr;
        }
        if (message.fields.size() == 1) {
            // What it wraps has no node, and so would escape the limit on depth.
            const ProtoField& only = message.fields.front();
            return only.repeated || !hasFields(only) ? &only : nullptr;
        }

        // google.protobuf.Value is a oneof, and stands for the member that is set.
        const ProtoField* const choice = entries.empty() ? nullptr : entries.front().field;
        // As above, a member that wraps again must not recurse without a node. Struct and ListValue have one field.
        const bool flat = choice != nullptr && (choice->message == nullptr || choice->message->fields.size() == 1);
        return flat && choice->oneof ? choice : nullptr;
    }

    /// Decimals, times and dates are written as one string. False for any other message, and for a value out of range.
    /// The field numbers are those in kBuiltInProtos of protobuf_schema.cpp.
    bool writeWellKnown(std::string_view name, WireEntries entries)
    {
        const auto int64Field = [entries](std::uint32_t number) {
            return static_cast<std::int64_t>(lastEntry(entries, number).bits);
        };
        const auto int32Field = [entries](std::uint32_t number) {
            return static_cast<std::int32_t>(lastEntry(entries, number).bits);
        };

        if (name == "confluent.type.Decimal") {
            const Bytes unscaled = contentOf(lastEntry(entries, 1));
            const std::int32_t scale = int32Field(3);
            return writeDecimal(writer_, unscaled, scale);
        }
        if (name == "google.protobuf.Timestamp") {
            const std::int64_t seconds = int64Field(1);
            const SecondFraction fraction = fractionOfNanos(int32Field(2));
            return writeDateTime(writer_, seconds, fraction.units, fraction.digits, /*utc=*/true);
        }
        if (name == "google.protobuf.Duration") {
            writeProtoDuration(int64Field(1), fractionOfNanos(int32Field(2)));
            return true;
        }
        if (name == "google.type.Date") {
            const std::int64_t year = int64Field(1);
            const std::int32_t month = int32Field(2);
            const std::uint64_t day = lastEntry(entries, 3).bits;
            writer_.put(fmt::format("\"{:04}-{:02}-{:02}\"", year, month, day));
            return true;
        }
        return false;
    }

    /// "-0.250s". Below one second, only the fraction has the sign.
    void writeProtoDuration(std::int64_t seconds, const SecondFraction& fraction)
    {
        const char* const sign = seconds == 0 && fraction.units < 0 ? "-" : "";
        const std::string decimals =
            fraction.digits == 0 ? "" : fmt::format(".{:0{}}", std::abs(fraction.units), fraction.digits);
        writer_.put(fmt::format("\"{}{}{}s\"", sign, seconds, decimals));
    }

    bool writeField(const ProtoField& field, WireEntries entries)
    {
        if (!field.repeated) {
            return writeOne(field, entries);
        }

        const bool isMap = field.message != nullptr && field.message->mapEntry && field.message->fields.size() == 2;
        writer_.put(isMap ? '{' : '[');
        for (const WireEntry& entry : entries) {
            const bool written = isMap ? writeMapEntry(*field.message, entry) : writeElements(field, entry);
            if (!written) {
                return false;
            }
        }
        writer_.put(isMap ? '}' : ']');
        return true;
    }

    /// An entry of a repeated field is one element, or several numbers that are packed without tags.
    bool writeElements(const ProtoField& field, const WireEntry& entry)
    {
        const bool packed = entry.wire == Wire::Sized && isNumeric(infoOf(field.type).wire);
        return packed ? writePacked(field, entry) : writeElement(field, entry);
    }

    bool writeElement(const ProtoField& field, const WireEntry& entry)
    {
        if (!writer_.open(entry.tagPos) || !writeOne(field, {&entry, 1})) {
            return false;
        }
        writer_.close(entry.after, infoOf(field.type).name);
        return true;
    }

    bool writePacked(const ProtoField& field, const WireEntry& all)
    {
        for (std::size_t pos = all.pos; pos < all.end;) {
            WireEntry entry{.wire = infoOf(field.type).wire, .tagPos = pos, .pos = pos};
            if (!reportFault(scanContent(entry, all.end, 0), entry) || !writeElement(field, entry)) {
                return false;
            }
            pos = entry.after;
        }
        return true;
    }

    bool writeMapEntry(const ProtoMessage& pair, const WireEntry& entry)
    {
        const ProtoField& keyField = pair.fields[0];
        const ProtoField& valueField = pair.fields[1];
        const Scan found = scan(pair, {&entry, 1});

        const WireEntry key = lastEntry(found.entries, keyField.number);
        const std::string name = keyField.type == ProtoType::String ? std::string(textOf(contentOf(key)))
                                                                    : integerText(keyField.type, key.bits);
        if (keyField.proto3 && !isUtf8(name)) {
            return writer_.notUtf8(key.pos);
        }

        if (!reportFault(found.fault, found.failed) || !writer_.openNamed(entry.tagPos, name) ||
            !writeOne(valueField, entriesOf(found.entries, valueField))) {
            return false;
        }
        writer_.close(entry.after, infoOf(valueField.type).name);
        return true;
    }

    /// Of several numbers or strings the last one counts.
    bool writeOne(const ProtoField& field, WireEntries entries)
    {
        const WireEntry last = entries.empty() ? WireEntry() : entries.back();
        const auto low = static_cast<std::uint32_t>(last.bits);
        if (field.message != nullptr) {
            return writeMessage(*field.message, entries);
        }

        // The definition of the type is missing. The wire type tells a message from an enum.
        if (hasFields(field)) {
            writer_.tolerateUndefinedType(last.tagPos, field.typeName);
            if (entries.empty()) {
                writer_.put("null");
                return true;
            }
            return writeOne({.type = isNumeric(last.wire) ? ProtoType::Int32 : ProtoType::Binary}, entries);
        }

        if (field.type == ProtoType::String) { // only proto3 demands UTF-8
            return writer_.string(textOf(contentOf(last))) || !field.proto3 || writer_.notUtf8(last.pos);
        }
        if (field.type == ProtoType::Binary) {
            writer_.base64(contentOf(last));
        } else if (field.type == ProtoType::Double) {
            writer_.real(std::bit_cast<double>(last.bits));
        } else if (field.type == ProtoType::Float) {
            writer_.real(std::bit_cast<float>(low));
        } else if (field.values != nullptr && field.values->contains(static_cast<std::int32_t>(low))) {
            writer_.put(field.values->at(static_cast<std::int32_t>(low)));
        } else if (std::string_view(infoOf(field.type).name).ends_with("64")) { // a string in the JSON mapping
            writer_.string(integerText(field.type, last.bits));
        } else {
            writer_.put(integerText(field.type, last.bits));
        }
        return true;
    }

    /// As "#7":[...], since readers accept them silently and they are the sign of a newer or a wrong schema.
    bool writeUnknownFields(WireEntries entries)
    {
        auto entry = std::ranges::find(entries, nullptr, &WireEntry::field);
        while (entry != entries.end()) {
            const std::uint32_t number = entry->number;
            writer_.traits().undeclaredFields = true;
            if (!writer_.openNamed(entry->tagPos, fmt::format("#{}", number))) {
                return false;
            }
            writer_.put('[');
            for (; entry != entries.end() && entry->number == number; ++entry) {
                if (!writeElement({.type = isNumeric(entry->wire) ? ProtoType::UInt64 : ProtoType::Binary}, *entry)) {
                    return false;
                }
            }
            writer_.put(']');
            writer_.close(0, nullptr);
        }
        return true;
    }

    ValueWriter& writer_;
    Bytes bytes_;
    std::size_t scanned_ = 0; // entries and absent fields, which bounds the time for one value
};

} // namespace

bool readProtobuf(ValueWriter& writer, const ProtoMessage& message, Bytes bytes, std::size_t pos)
{
    return ProtoReader(writer, bytes).readAll(message, pos);
}

} // namespace core
