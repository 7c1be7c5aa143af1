// Decoded keys and values in the field tree. That tree covers every byte of a file exactly once and in order, whereas
// the nodes of a ValueWriter follow the JSON. So the nodes are sorted by position, those without bytes of their own
// are replaced by their children, and what lies between them becomes a field "encoding".
//
// A budget of fields bounds the tree. Once it is used up, the remaining bytes are shown as unparsed.

#include <algorithm>
#include <fmt/format.h>

#include "core/base/escape.h"
#include "core/format/batch_layout.h"
#include "core/format/field_builder.h"
#include "core/format/values/json_value.h"
#include "core/format/values/value_framing.h"

namespace core {

namespace {

constexpr std::size_t kMostTreeFields = 200'000;
constexpr std::size_t kMostFieldsOfPart = 10'000;
constexpr std::size_t kLongestLabel = 200;

struct DecodedSpecs {
    FieldSpec scalar;
    FieldSpec group;
    FieldSpec framing;
    FieldSpec encoding;
};

constexpr DecodedSpecs decodedSpecs(FieldKind kind)
{
    const char* const decoded = TR("A field of the key or value, decoded by its schema.");
    return {{"field", FieldType::Utf8, kAfterPrevious, kind, "", decoded, "schemas 3"},
            {"field", FieldType::Group, kAfterPrevious, kind, "", decoded, "schemas 3"},
            {"schemaId", FieldType::Raw, kAfterPrevious, kind, "",
             TR("A magic byte and the ID of the schema. In Protobuf, the index of the message follows."), "schemas 1"},
            {"encoding", FieldType::Raw, kAfterPrevious, kind, "",
             TR("Tags, lengths, counts or brackets around the fields."), "schemas 3"}};
}
constexpr std::array kDecodedSpecs = {decodedSpecs(FieldKind::Key), decodedSpecs(FieldKind::Value)}; // by RecordPart

/// Cuts `text` after at most `most` bytes, but not in the middle of a character.
std::string shortenedUtf8(std::string_view text, std::size_t most)
{
    if (text.size() <= most) {
        return std::string(text);
    }
    while (most > 0 && utf8SequenceLength(text.substr(most)) == 0) {
        --most;
    }
    return std::string(text.substr(0, most)) + "…";
}

class DecodedTree {
public:
    /// `pos` is the position of `payload` in the tree. The positions of nodes count from there.
    DecodedTree(const DecodedSpecs& specs, Bytes payload, std::uint64_t pos, std::size_t budget)
        : specs_(specs)
        , payload_(payload)
        , pos_(pos)
        , budget_(budget)
    {
    }

    std::size_t budget() const { return budget_; }

    std::vector<Field> build(JsonValue root, const Decoding& decoding)
    {
        const bool failed = !decoding.hasValue();
        const std::size_t start = root ? root.node().pos : decoding.position.value_or(0);
        const std::size_t end = failed ? decoding.position.value_or(0) : root.node().end;

        FieldBuilder builder(payload_, pos_);
        // Connect's schema stands before or behind the payload.
        const bool isEnvelope = decoding.format == SchemaFormat::Connect;
        addBytes(builder, isEnvelope ? specs_.encoding : specs_.framing, start);
        if (builder.pos() > pos_ && decoding.schemaId) {
            builder.last().value = std::int64_t{*decoding.schemaId};
        }

        if (root.children().empty() && !failed) {
            builder.add(fieldOf({root, specs_.scalar.name}));
        } else if (root) {
            addChildren(builder, root, end);
        }

        addBytes(builder, specs_.encoding, isEnvelope ? payload_.size() : 0);
        const bool mismatch = decoding.state == Decoding::State::Mismatch;
        builder.rest(mismatch ? kDamagedSpec : kUnparsedSpec, decoding.why);
        return builder.take();
    }

private:
    struct Labelled {
        JsonValue value;
        std::string label;
    };

    /// Adds one field for the bytes from the builder's position up to `end`, if there are any.
    void addBytes(FieldBuilder& builder, const FieldSpec& spec, std::size_t end) const
    {
        if (pos_ + end > builder.pos() && builder.blob(spec, pos_ + end - builder.pos())) {
            builder.last().payload = true;
        }
    }

    /// The children of a node without bytes of its own, or in which the reader failed, take its place.
    void collect(JsonValue parent, const std::string& prefix, std::vector<Labelled>& into)
    {
        const std::vector<JsonValue> children = parent.children();
        for (std::size_t i = 0; i < children.size() && budget_ > 0; ++i) {
            const JsonValue child = children[i];
            const std::string name = shortenedUtf8(child.name(), kLongestLabel);
            const char* const dot = prefix.empty() ? "" : ".";
            const std::string label =
                child.isMember() ? fmt::format("{}{}{}", prefix, dot, name) : fmt::format("{}[{}]", prefix, i);
            if (child.node().type == nullptr) {
                collect(child, shortenedUtf8(label, kLongestLabel), into);
            } else {
                into.push_back({child, label});
                --budget_;
            }
        }
    }

    void addChildren(FieldBuilder& builder, JsonValue parent, std::size_t end)
    {
        std::vector<Labelled> children;
        collect(parent, {}, children);
        std::ranges::sort(children, {},
                          [](const Labelled& child) { return std::pair(child.value.node().pos, child.value.index()); });

        // Once the budget is used up, the gaps can hold fields that were left out, and not only their encoding.
        const FieldSpec& between = budget_ == 0 ? kUnparsedSpec : specs_.encoding;
        for (const Labelled& child : children) {
            // A Protobuf message that is stored in several parts can enclose its neighbours.
            const ValueNode& node = child.value.node();
            if (pos_ + node.pos >= builder.pos() && node.end <= end) {
                addBytes(builder, between, node.pos);
                builder.add(fieldOf(child));
            }
        }
        addBytes(builder, between, end);
    }

    Field fieldOf(const Labelled& child)
    {
        const ValueNode& node = child.value.node();
        Field field{&specs_.scalar, child.label, pos_ + node.pos, node.end - node.pos};
        field.payload = true;
        if (*node.type != '\0') {
            field.note = sentence("%1", {arg::name(node.type)});
        }

        const bool isLeaf = node.next == child.value.index() + 1;
        if (isLeaf) {
            field.value = shortenedUtf8(child.value.json(), kMostValueBytes);
            return field;
        }
        field.spec = &specs_.group;
        FieldBuilder builder(payload_.subspan(node.pos, field.length), field.pos);
        addChildren(builder, child.value, node.end);
        field.children = builder.take();
        return field;
    }

    const DecodedSpecs& specs_;
    Bytes payload_;
    std::uint64_t pos_;
    std::size_t budget_;
};

/// The child that holds plain bytes under this name; not the parts of a control record, nor compressed messages.
Field* payloadChild(Field& parent, std::string_view name)
{
    const auto found = std::ranges::find_if(parent.children, [name](const Field& child) {
        return child.spec->name == name && child.children.empty() && std::holds_alternative<std::string>(child.value);
    });
    return found == parent.children.end() ? nullptr : &*found;
}

std::optional<Bytes> bytesOfChild(const Field* field, Bytes bytes)
{
    const bool inside = field != nullptr && field->end() <= bytes.size();
    return inside ? std::optional(bytes.subspan(field->pos, field->length)) : std::nullopt;
}

} // namespace

Text decodedCaption(const Decoding& decoding)
{
    const bool hasNoSchema = decoding.framing == FramingKind::Gzip || decoding.framing == FramingKind::Utf16;
    std::string text(hasNoSchema && decoding.format == SchemaFormat::Json ? "JSON"
                                                                          : schemaFormatName(*decoding.format));
    // The name of Connect's schema is whatever the record says.
    if (!decoding.typeName.empty()) {
        const std::string name = shortenedUtf8(decoding.typeName, kLongestLabel);
        text += ' ' + (decoding.format == SchemaFormat::Connect ? escapeName(name) : name);
    }
    if (const std::string_view framing = framingName(decoding.framing); !framing.empty()) {
        text += fmt::format(" ({})", framing);
    }
    const TextArg format = arg::name(std::move(text));
    return decoding.schemaId ? sentence(TR("%1, schema ID %2"), {format, arg::number(*decoding.schemaId)})
                             : sentence("%1", {format});
}

bool isDecodedField(const Field& field)
{
    return std::ranges::any_of(kDecodedSpecs, [&field](const DecodedSpecs& specs) {
        return field.spec == &specs.scalar || field.spec == &specs.group;
    });
}

void SchemaDecoder::addFields(Field& tree, Bytes bytes) const
{
    std::size_t budget = kMostTreeFields;
    addFieldsBelow(tree, bytes, budget);
}

void SchemaDecoder::addFieldsBelow(Field& tree, Bytes bytes, std::size_t& budget) const
{
    Field* const key = payloadChild(tree, "key");
    Field* const value = payloadChild(tree, "value");
    if ((tree.spec != &kRecordGroup && tree.spec != &kMessageGroup) || (key == nullptr && value == nullptr)) {
        for (Field& child : tree.children) {
            addFieldsBelow(child, bytes, budget);
        }
        return;
    }

    // The headers are needed too, because they can name the schema.
    Record record{.key = bytesOfChild(key, bytes), .value = bytesOfChild(value, bytes)};
    if (Field* const headers = childOf(tree.children, specOf(kRecord, "headers"))) {
        for (Field& header : headers->children) {
            record.headers.push_back({bytesOfChild(payloadChild(header, "headerKey"), bytes).value_or(Bytes()),
                                      bytesOfChild(payloadChild(header, "headerValue"), bytes)});
        }
    }

    if (key != nullptr) {
        addFieldsOfPart(*key, record, RecordPart::Key, budget);
    }
    if (value != nullptr) {
        addFieldsOfPart(*value, record, RecordPart::Value, budget);
    }
}

void SchemaDecoder::addFieldsOfPart(Field& field, const Record& record, RecordPart part, std::size_t& budget) const
{
    std::string json;
    ValueWriter writer(json, /*withNodes=*/true);
    const Decoding decoding = decode(writer, record, part);
    if (decoding.state == Decoding::State::Plain) {
        return;
    }
    field.note = decoding.why.empty() ? decodedCaption(decoding) : decoding.why;

    // After a fault with a position, the fields before it are shown.
    if (!decoding.unpacked && (decoding.hasValue() || decoding.position)) {
        const std::size_t share = std::min(budget, kMostFieldsOfPart);
        DecodedTree tree(kDecodedSpecs[static_cast<std::size_t>(part)],
                         (part == RecordPart::Key ? record.key : record.value).value_or(Bytes()), field.pos, share);
        field.children = tree.build({writer.json(), writer.nodes()}, decoding);
        budget -= share - tree.budget();
    }
}

} // namespace core
