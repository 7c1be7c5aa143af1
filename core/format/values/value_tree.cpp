// Makes the tree of a key or value. The reader of its schema writes JSON and a node for each field, and those nodes
// become the tree. JSON itself, with or without a schema, is read by treeOfJson(). So is Connect's envelope, whose
// converted fields are then found by their positions.

#include "core/format/values/value_tree.h"

#include <algorithm>

#include "core/base/escape.h"
#include "core/format/values/json_value.h"
#include "core/format/values/value_format.h"

namespace core {

namespace {

ValueField::Kind kindOfNode(JsonValue value, const std::vector<JsonValue>& children)
{
    using Kind = ValueField::Kind;
    // A container in which the reader failed has no JSON, so its children tell what it is.
    if (!children.empty()) {
        return children.front().isMember() ? Kind::Object : Kind::Array;
    }
    if (value.isObject()) {
        return Kind::Object;
    }
    if (value.isArray()) {
        return Kind::Array;
    }
    if (value.isString()) {
        return Kind::String;
    }
    return value.json().find_first_of("-0123456789") == 0 ? Kind::Number : Kind::Literal;
}

void showConverted(ValueField& field, JsonValue converted, const ValueConversion& conversion)
{
    field.kind = conversion.scale ? ValueField::Kind::Number : ValueField::Kind::String;
    field.setText(converted.text());
    field.stored = conversion.stored.substr(0, kLongestTreeText);
    field.storedType = conversion.type;
    if (conversion.scale) {
        field.storedType += ", scale " + std::to_string(*conversion.scale);
    }
    field.children.clear();
    field.childCount = 0;
}

/// Null if the tree had no room for it.
ValueField* fieldStartingAt(ValueField& parent, std::size_t pos)
{
    const auto behind = std::ranges::upper_bound(parent.children, pos, {}, &ValueField::pos);
    if (behind == parent.children.begin()) {
        return nullptr;
    }
    ValueField& child = *(behind - 1);
    return child.pos == pos ? &child : fieldStartingAt(child, pos);
}

std::optional<ValueField> treeOfEnvelope(const ValueWriter& writer, Bytes envelope)
{
    std::optional<ValueField> root = treeOfJson(textOf(envelope));
    if (!root) {
        return std::nullopt;
    }
    const auto payload = std::ranges::find(root->children, "payload", &ValueField::name);
    if (payload == root->children.end()) { // the schema has used up the tree
        return std::nullopt;
    }

    for (const ValueConversion& conversion : writer.conversions()) {
        const JsonValue value(writer.json(), writer.nodes(), conversion.node);
        if (ValueField* const field = conversion.node == 0 ? &*payload : fieldStartingAt(*payload, value.node().pos)) {
            showConverted(*field, value, conversion);
        }
    }
    return root;
}

class TreeOfNodes {
public:
    explicit TreeOfNodes(const ValueWriter& writer)
        : writer_(writer)
    {
    }

    ValueField build(JsonValue value, int depth)
    {
        std::vector<JsonValue> children = value.children();
        ValueField field{.kind = kindOfNode(value, children)};
        if (const ValueConversion* const conversion = writer_.conversionOf(value.index())) {
            showConverted(field, value, *conversion);
        } else if (!field.isContainer()) {
            field.setText(value.text());
        }

        // A field in which the reader failed has no JSON. It stays only if something inside it was read.
        std::erase_if(children, [](JsonValue child) { return child.json().empty() && !hasChildren(child); });
        field.childCount = children.size();
        for (const JsonValue child : children) {
            if (depth == kDeepestTreeField || field.children.size() == kMostTreeChildren || fieldsLeft_ == 0) {
                break;
            }
            --fieldsLeft_;
            ValueField made = build(child, depth + 1);
            made.name = child.isMember() ? std::string(child.name().substr(0, kLongestTreeText))
                                         : std::to_string(field.children.size());
            field.children.push_back(std::move(made));
        }

        place(field, value.node());
        return field;
    }

private:
    static bool hasChildren(JsonValue value) { return value.node().next > value.index() + 1; }

    /// A repeated field of Protobuf, and a field in which the reader failed, reach as far as their children do.
    static void place(ValueField& field, const ValueNode& node)
    {
        if (node.type != nullptr) {
            field.pos = node.pos;
            field.length = node.end - node.pos;
            return;
        }
        for (const ValueField& child : field.children) {
            if (child.length == 0) {
                continue;
            }
            const std::size_t end = std::max(field.end(), child.end());
            field.pos = field.length == 0 ? child.pos : std::min(field.pos, child.pos);
            field.length = end - field.pos;
        }
    }

    const ValueWriter& writer_;
    std::size_t fieldsLeft_ = kMostFieldsInTree;
};

std::optional<ValueField> treeOfDecoded(const ValueWriter& writer, const Decoding& decoding, Bytes payload)
{
    const JsonValue root(writer.json(), writer.nodes());
    // A fault with a position leaves the fields before it.
    const bool wasRead = decoding.hasValue() || decoding.position;
    if (!root || !wasRead) {
        return std::nullopt;
    }

    // The nodes of JSON include the commas between the fields, and end at a nesting that the tree can shorten.
    if (decoding.format == SchemaFormat::Json && !decoding.unpacked) {
        const std::size_t start = std::min<std::size_t>(root.node().pos, payload.size());
        if (std::optional<ValueField> json = treeOfJson(textOf(payload.subspan(start)))) {
            shiftValueFields(*json, start);
            return json;
        }
    }

    ValueField tree = TreeOfNodes(writer).build(root, 0);
    if (!decoding.hasValue() && tree.children.empty()) {
        return std::nullopt;
    }
    if (decoding.unpacked) {
        detachFromBytes(tree);
    }
    return tree;
}

bool writeValueField(ValueWriter& writer, const ValueField& field)
{
    if (field.kind == ValueField::Kind::String) {
        writer.string(field.text);
        return !field.isTextCut;
    }
    if (!field.isContainer()) {
        writer.put(field.text);
        return !field.isTextCut;
    }

    const bool isObject = field.kind == ValueField::Kind::Object;
    writer.put(isObject ? '{' : '[');
    for (const ValueField& child : field.children) {
        if (&child != field.children.data()) {
            writer.put(',');
        }
        if (isObject) {
            writer.put(ValueWriter::memberName(child.name));
        }
        if (!writeValueField(writer, child)) {
            return false;
        }
    }
    writer.put(isObject ? '}' : ']');
    return field.children.size() == field.childCount;
}

} // namespace

std::optional<std::string> jsonOfValueField(const ValueField& field)
{
    std::string json;
    ValueWriter writer(json, /*withNodes=*/false);
    const bool isWhole = writeValueField(writer, field);
    writer.finish(isWhole);
    return isWhole ? std::optional(json) : std::nullopt;
}

void ValueField::setText(std::string_view whole)
{
    isTextCut = whole.size() > kLongestTreeText;
    text = whole.substr(0, kLongestTreeText);
}

std::vector<const ValueField*> valueFieldsTo(const ValueField& root, std::size_t pos, std::size_t length)
{
    std::vector<const ValueField*> best;
    // Siblings can overlap, because Protobuf may store other fields between the elements of a repeated one.
    for (const ValueField& child : root.children) {
        if (pos < child.pos || pos >= child.end() || length > child.end() - pos) {
            continue;
        }
        std::vector<const ValueField*> way = valueFieldsTo(child, pos, length);
        way.insert(way.begin(), &child);
        if (best.empty() || way.back()->length < best.back()->length) {
            best = std::move(way);
        }
    }
    return best;
}

void shiftValueFields(ValueField& field, std::size_t distance)
{
    field.pos += distance;
    for (ValueField& child : field.children) {
        shiftValueFields(child, distance);
    }
}

void detachFromBytes(ValueField& field)
{
    field.pos = 0;
    field.length = 0;
    for (ValueField& child : field.children) {
        detachFromBytes(child);
    }
}

ValueTree SchemaDecoder::treeOf(const Record& record, RecordPart part) const
{
    const Bytes payload = (part == RecordPart::Key ? record.key : record.value).value_or(Bytes());
    std::string json;
    ValueWriter writer(json, /*withNodes=*/true);
    const Decoding decoding = decode(writer, record, part);

    ValueTree tree{.fault = decoding.why, .isMismatch = decoding.state == Decoding::State::Mismatch};
    if (decoding.format == SchemaFormat::Connect && decoding.hasValue() && !decoding.unpacked) {
        tree.root = treeOfEnvelope(writer, payload);
    }
    tree.isConnectEnvelope = tree.root.has_value();
    if (tree.isConnectEnvelope) {
        tree.format = sentence(TR("JSON with schema"));
        return tree;
    }

    tree.root = treeOfDecoded(writer, decoding, payload);
    if (decoding.format) {
        tree.format = decodedCaption(decoding);
    }
    if (!tree.root && formatOfValue(payload) == ValueFormat::Json) {
        tree.root = treeOfJson(textOf(payload));
        tree.format = tree.root ? sentence("JSON") : tree.format;
    }
    return tree;
}

} // namespace core
