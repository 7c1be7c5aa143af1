#include "core/report/text/control_text.h"

#include <array>
#include <cassert>
#include <utility>

#include "core/format/control_layout.h"
#include "core/format/uuid.h"
#include "core/report/text/append.h"
#include "core/report/text/java_utf8.h"

namespace core {

namespace {

// KRaft's control values are flexible messages of version 0, whatever their own version field says; the field decides
// only which members are written out.
class FlexibleReader {
public:
    explicit FlexibleReader(Bytes bytes)
        : cursor_(bytes)
    {
    }

    bool failed() const { return failed_; }

    template <std::integral T>
    T number()
    {
        return take(cursor_.readBe<T>());
    }

    Bytes raw(std::size_t length) { return take(cursor_.read(length)); }

    /// Size of a string or array that may not be null. An element takes at least a byte, so a greater size is refused.
    std::uint32_t count()
    {
        const std::uint32_t stored = take(cursor_.readUnsignedVarint());
        if (stored == 0 || stored - 1 > cursor_.left()) {
            failed_ = true;
            return 0;
        }
        return stored - 1;
    }

    void skipTags()
    {
        const std::uint32_t tags = take(cursor_.readUnsignedVarint());
        for (std::uint32_t i = 0; i < tags && !failed_; ++i) {
            take(cursor_.readUnsignedVarint());
            raw(take(cursor_.readUnsignedVarint()));
        }
    }

private:
    template <class T>
    T take(std::optional<T> value)
    {
        failed_ = failed_ || !value;
        return failed_ ? T{} : *value;
    }

    ByteCursor cursor_;
    bool failed_ = false;
};

void appendKey(std::string& json, std::string_view name)
{
    const char last = json.back();
    if (last != '{' && last != '[') {
        json += ',';
    }
    json += '"';
    json += name;
    json += "\":";
}

template <std::integral T>
void appendMember(std::string& json, std::string_view name, T value)
{
    appendKey(json, name);
    appendNumber(json, value);
}

constexpr std::array<std::byte, kUuidBytes> kZeroUuid = {};

void appendStructure(FlexibleReader& reader, std::string& json, std::span<const FlexField> fields,
                     std::int16_t version);

/// `size`: of a string or an array.
void appendFlexValue(FlexibleReader& reader, std::string& json, const FlexField& field,
                     std::optional<std::uint32_t> size, std::int16_t version)
{
    switch (field.spec.type) {
    case FieldType::Group:
        json += size ? "[" : "";
        for (std::uint32_t i = 0; i < size.value_or(1) && !reader.failed(); ++i) {
            json += i == 0 ? "" : ",";
            appendStructure(reader, json, field.items, version);
        }
        json += size ? "]" : "";
        break;
    case FieldType::Utf8:
        appendJacksonString(json, reader.raw(size.value_or(0)));
        break;
    case FieldType::Uuid: {
        const Bytes uuid = field.sinceVersion == 0 ? reader.raw(kUuidBytes) : Bytes();
        json += '"' + uuidText(uuid.empty() ? Bytes(kZeroUuid) : uuid) + '"';
        break;
    }
    case FieldType::Int16:
        appendNumber(json, reader.number<std::int16_t>());
        break;
    case FieldType::UInt16:
        appendNumber(json, reader.number<std::uint16_t>());
        break;
    case FieldType::Int32:
        appendNumber(json, reader.number<std::int32_t>());
        break;
    default:
        assert(field.spec.type == FieldType::Int64);
        appendNumber(json, reader.number<std::int64_t>());
        break;
    }
}

void appendStructure(FlexibleReader& reader, std::string& json, std::span<const FlexField> fields, std::int16_t version)
{
    json += '{';
    std::optional<std::uint32_t> size;
    for (const FlexField& field : fields) {
        if (field.rule == FlexField::Rule::Size) { // the tagged fields, which end a structure and are not printed
            reader.skipTags();
            break;
        }
        if (field.rule == FlexField::Rule::SizePlusOne) {
            size = reader.count();
        } else if (field.sinceVersion == 0 || version >= field.sinceVersion) {
            appendKey(json, field.spec.name);
            appendFlexValue(reader, json, field, std::exchange(size, std::nullopt), version);
        }
    }
    json += '}';
}

bool appendKraftJson(std::string& out, const ControlRecordSpec& spec, Bytes value)
{
    FlexibleReader reader(value);
    std::string json;
    appendStructure(reader, json, spec.message, FlexibleReader(value).number<std::int16_t>());
    if (!reader.failed()) {
        out += json;
    }
    return !reader.failed();
}

struct Marker {
    std::int16_t version = 0;
    std::int32_t coordinatorEpoch = 0;
};

std::optional<Marker> readMarker(Bytes value)
{
    ByteCursor cursor(value);
    const auto version = cursor.readBe<std::int16_t>();
    const auto epoch = cursor.readBe<std::int32_t>();
    return version && *version >= 0 && epoch ? std::optional(Marker{*version, *epoch}) : std::nullopt;
}

std::optional<std::int16_t> typeOf(const Record& record)
{
    return record.key ? controlType(*record.key) : std::nullopt;
}

} // namespace

bool appendControlText(std::string& out, const Record& record)
{
    const std::optional<std::int16_t> type = typeOf(record);
    if (!type) {
        return false;
    }
    const ControlRecordSpec* const spec = controlRecordSpec(*type);
    if (spec == nullptr) {
        out += " controlType: UNKNOWN(";
        appendNumber(out, *type);
        out += ')';
        return true;
    }
    if (!record.value) {
        return false;
    }
    if (spec->isMarker()) {
        const std::optional<Marker> marker = readMarker(*record.value);
        if (marker) {
            out += spec->dumpLabel;
            out += controlTypeName(*type);
            out += " coordinatorEpoch: ";
            appendNumber(out, marker->coordinatorEpoch);
        }
        return marker.has_value();
    }
    std::string json;
    if (!appendKraftJson(json, *spec, *record.value)) {
        return false;
    }
    out += spec->dumpLabel;
    out += json;
    return true;
}

std::optional<std::string_view> controlName(const Record& record)
{
    const std::optional<std::int16_t> type = typeOf(record);
    return type ? std::optional(controlTypeName(*type)) : std::nullopt;
}

bool appendControlJson(std::string& out, const Record& record)
{
    const std::optional<std::int16_t> type = typeOf(record);
    const ControlRecordSpec* const spec = type ? controlRecordSpec(*type) : nullptr;
    if (spec == nullptr || !record.value) {
        return false;
    }
    if (!spec->isMarker()) {
        return appendKraftJson(out, *spec, *record.value);
    }
    const std::optional<Marker> marker = readMarker(*record.value);
    if (marker) {
        out += '{';
        appendMember(out, "version", marker->version);
        appendMember(out, "coordinatorEpoch", marker->coordinatorEpoch);
        out += '}';
    }
    return marker.has_value();
}

} // namespace core
