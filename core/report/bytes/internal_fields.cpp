// The names and texts come from the record's JSON, so that every view spells them alike. The positions come from the
// decoded message, whose tree has the same shape.

#include "core/report/bytes/internal_fields.h"

#include <algorithm>
#include <string>

#include "core/report/text/decoded_json.h"

namespace core {

namespace {

ValueField* memberNamed(ValueField& object, std::string_view name)
{
    const auto found = std::ranges::find(object.children, name, &ValueField::name);
    return found == object.children.end() ? nullptr : &*found;
}

class FieldPlacer {
public:
    explicit FieldPlacer(Bytes origin)
        : origin_(origin)
    {
    }

    void setBytes(ValueField* field, Bytes stored) const
    {
        if (field != nullptr && !stored.empty()) {
            field->pos = static_cast<std::size_t>(stored.data() - origin_.data());
            field->length = stored.size();
        }
    }

    void place(ValueField* field, const PayloadValue& value) const
    {
        if (field == nullptr) {
            return;
        }
        setBytes(field, value.stored);

        const bool holdsMessage = value.field != nullptr && value.field->type == SchemaType::Data && !value.of.empty();
        if (field->kind == ValueField::Kind::Array) {
            placeElements(*field, value);
        } else if (field->kind == ValueField::Kind::Object) {
            placeMembers(*field, holdsMessage ? value.of.front() : value);
        }
    }

private:
    void placeMembers(ValueField& object, const PayloadValue& value) const
    {
        for (const PayloadValue& member : value.of) {
            const bool isUnknownTag = member.field == nullptr;
            const std::string name =
                isUnknownTag ? "tag" + std::to_string(member.number) : smallFirst(member.field->name);
            place(memberNamed(object, name), member);
        }
    }

    /// The elements of an array of numbers or UUIDs have no values of their own.
    void placeElements(ValueField& array, const PayloadValue& value) const
    {
        const std::size_t each = fixedBytes(value.field->type);
        for (std::size_t i = 0; i < std::min(array.children.size(), value.count); ++i) {
            if (each > 0) {
                setBytes(&array.children[i], value.bytes.subspan(i * each, each));
            } else {
                place(&array.children[i], value.of[i]);
            }
        }
    }

    Bytes origin_;
};

/// A frame begins with three unsigned varints: its own version, the record's type and the record's version.
void placeFrameStart(ValueField& root, Bytes value, const FieldPlacer& placer)
{
    ByteCursor cursor(value);
    for (const char* const name : {"", "type", "version"}) {
        const std::size_t from = cursor.position();
        if (!cursor.readUnsignedVarint()) {
            return;
        }
        placer.setBytes(memberNamed(root, name), value.subspan(from, cursor.position() - from));
    }
}

Bytes leadingInt16(const std::optional<Bytes>& bytes)
{
    return bytes && bytes->size() >= sizeof(std::int16_t) ? bytes->first(sizeof(std::int16_t)) : Bytes();
}

} // namespace

std::optional<ValueField> internalRecordFields(const InternalRecord& decoded, const Record& record, Bytes origin)
{
    std::string json;
    appendDecodedJson(json, decoded, DecodedUse::Public);
    std::optional<ValueField> root = treeOfJson(json);
    if (!root) {
        return root;
    }
    detachFromBytes(*root);

    const FieldPlacer placer(origin);
    if (hasFrames(decoded.topic)) {
        placeFrameStart(*root, record.value.value_or(Bytes()), placer);
    } else {
        placer.setBytes(memberNamed(*root, "type"), leadingInt16(record.key));
        placer.setBytes(memberNamed(*root, "version"), leadingInt16(record.value));
    }

    if (decoded.key) {
        placer.place(memberNamed(*root, "key"), decoded.key->root);
    }
    if (decoded.value) {
        placer.place(memberNamed(*root, "value"), decoded.value->root);
    }
    return root;
}

} // namespace core
