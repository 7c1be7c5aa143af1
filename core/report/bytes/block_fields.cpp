#include "core/report/bytes/block_fields.h"

#include <algorithm>
#include <array>
#include <fmt/format.h>

#include "core/format/batch_layout.h"
#include "core/format/field_builder.h"
#include "core/format/values/value_format.h"
#include "core/records/query/serde_guess.h"
#include "core/report/bytes/internal_fields.h"
#include "core/storage/internal_topics/record_sentence.h"

namespace core {

namespace {

constexpr std::size_t kLongestFieldText = 256; // more than a row has room for
/// Decoding a larger value for one line of text would slow down scrolling.
constexpr std::size_t kLargestSummarizedBytes = std::size_t{64} << 10;
/// A row for each member of a longer JSON text would be hundreds of rows that cannot be folded.
constexpr std::size_t kLargestDividedJsonBytes = std::size_t{4} << 10;

constexpr const char* kInnerFieldDoc =
    TR("A field inside the key or value. Its bytes include its name, tag or length, if the format stores one.");
constexpr FieldSpec kInnerKeySpec{"key", FieldType::Raw, kAfterPrevious, FieldKind::Key, "", kInnerFieldDoc, ""};
constexpr FieldSpec kInnerValueSpec{"value", FieldType::Raw, kAfterPrevious, FieldKind::Value, "", kInnerFieldDoc, ""};
constexpr FieldSpec kFramingSpec{
    "framing",
    FieldType::Raw,
    kAfterPrevious,
    FieldKind::Count,
    "",
    TR("Bytes that the serializer writes between the fields: a schema ID, a version, the length of an "
       "array or a count of tagged fields."),
    ""};

constexpr auto kFieldsThatStartRows = std::to_array<std::string_view>({"producerId", "keyLength", "headerKeyLength"});
constexpr auto kFieldsOfSummary =
    std::to_array<std::string_view>({"baseOffset", "crc", "timestampDelta", "timestamp", "key", "value"});

bool isKeyOrValue(const Field& field)
{
    return field.spec->kind == FieldKind::Key || field.spec->kind == FieldKind::Value;
}

ByteField leafOf(const Field& field)
{
    ByteField leaf{.field = field};
    leaf.field.children.clear();
    if (auto* const text = std::get_if<std::string>(&leaf.field.value)) {
        *text = text->substr(0, kLongestFieldText);
    }

    const std::string_view name = field.spec->name;
    leaf.startsRow = std::ranges::count(kFieldsThatStartRows, name) > 0 || name == "value";
    leaf.isInSummary = std::ranges::count(kFieldsOfSummary, name) > 0;
    return leaf;
}

void appendLeaves(std::vector<ByteField>& leaves, const Field& field)
{
    if (field.children.empty() && field.length > 0) {
        leaves.push_back(leafOf(field));
    }
    for (const Field& child : field.children) {
        appendLeaves(leaves, child);
    }
}

/// Divides a key or value among the fields that were decoded from it.
class InnerFields {
public:
    InnerFields(const Field& whole, Bytes origin)
        : whole_(whole)
        , origin_(origin)
    {
    }

    /// `path` leads to `field`, whose positions count in the origin.
    void collect(const ValueField& field, const std::string& path)
    {
        const auto hasBytes = [](const ValueField& child) { return child.length > 0; };
        if (std::ranges::any_of(field.children, hasBytes)) {
            const std::string prefix = path.empty() ? path : path.substr(0, kLongestFieldText) + '.';
            for (const ValueField& child : field.children) {
                collect(child, prefix + child.name.substr(0, kLongestFieldText));
            }
        } else if (field.length > 0 && field.pos >= whole_.pos && field.end() <= whole_.end()) {
            const bool isKey = whole_.spec->kind == FieldKind::Key;
            found_.push_back({.field = {.spec = isKey ? &kInnerKeySpec : &kInnerValueSpec,
                                        .label = path,
                                        .pos = field.pos,
                                        .length = field.length,
                                        .value = textOfField(field),
                                        .payload = true},
                              .isDecoded = true,
                              .startsRow = true});
        }
    }

    bool empty() const { return found_.empty(); }

    /// `format` is shown beside the bytes that come before the first field.
    void appendTo(std::vector<ByteField>& fields, const Text& format)
    {
        // Protobuf and tagged fields are not stored in the order of their schema.
        std::ranges::stable_sort(found_, {}, [](const ByteField& each) { return each.field.pos; });

        std::uint64_t pos = whole_.pos;
        for (ByteField& next : found_) {
            if (next.field.pos < pos) {
                continue;
            }
            const bool isFirst = pos == whole_.pos;
            if (isJson()) {
                pos = isFirst ? pos : takeClosingPunctuation(fields.back().field, next.field.pos);
                if (next.field.pos - pos > kLongestFieldText) { // the fields that a shortened tree lacks
                    fields.push_back(opaqueBytesField(kUnparsedSpec, origin_, {pos, next.field.pos}));
                    pos = next.field.pos;
                }
                next.field.length += next.field.pos - pos;
                next.field.pos = pos;
            } else if (pos < next.field.pos) {
                fields.push_back(opaqueBytesField(kFramingSpec, origin_, {pos, next.field.pos}));
                fields.back().startsRow = isFirst;
                fields.back().summary = isFirst ? format : Text();
            }
            pos = next.field.end();
            fields.push_back(std::move(next));
        }

        pos = isJson() ? takeClosingPunctuation(fields.back().field, whole_.end()) : pos;
        if (pos < whole_.end()) {
            const FieldSpec& spec = isJson() ? kUnparsedSpec : kFramingSpec;
            fields.push_back(opaqueBytesField(spec, origin_, {pos, whole_.end()}));
        }
    }

private:
    static std::string textOfField(const ValueField& field)
    {
        const std::string text = field.text.substr(0, kLongestFieldText);
        if (field.kind == ValueField::Kind::String) {
            return fmt::format("\"{}\"", text);
        }
        return field.isContainer() ? jsonOfValueField(field).value_or("…").substr(0, kLongestFieldText) : text;
    }

    /// Braces and commas have no meaning of their own, so they are shown as a part of the fields next to them.
    bool isJson() const
    {
        const auto first = static_cast<char>(origin_[whole_.pos]);
        return first == '{' || first == '[';
    }

    /// Returns the new end of the field.
    std::uint64_t takeClosingPunctuation(Field& field, std::uint64_t limit) const
    {
        constexpr std::string_view kClosing = ",]} \t\r\n";
        while (field.end() < limit &&
               kClosing.find(static_cast<char>(origin_[field.end()])) != std::string_view::npos) {
            ++field.length;
        }
        return field.end();
    }

    const Field& whole_;
    Bytes origin_;
    std::vector<ByteField> found_;
};

std::int64_t numberIn(const Field& field)
{
    const auto* const number = std::get_if<std::int64_t>(&field.value);
    return number != nullptr ? *number : 0;
}

RecordPart partOfField(const Field& field)
{
    return field.spec->kind == FieldKind::Key ? RecordPart::Key : RecordPart::Value;
}

std::optional<InternalRecord> internalRecordOf(const DecodableRecord& of)
{
    return of.isControl ? std::nullopt : of.decoder.read(of.record.key, of.record.value);
}

/// Gives a key or value the text that the record list shows for it, if that is not its stored bytes.
void showAsInRecordList(ByteField& leaf, const DecodableRecord& of)
{
    Field& field = leaf.field;
    if (field.length > kLargestSummarizedBytes) {
        return;
    }

    std::string json;
    const Decoding decoding = of.decoder.schemas().appendJson(json, of.record, partOfField(field));
    std::optional<std::string> shown;
    if (decoding.state == Decoding::State::Plain) {
        shown = markedGuess(of.origin.subspan(field.pos, field.length), partOfField(field));
    } else if (decoding.hasValue()) {
        shown = std::move(json);
    }

    if (shown) {
        field.value = shown->substr(0, kLongestFieldText);
        leaf.isDecoded = true;
    }
}

bool isTooLongToDivide(const Field& field, Bytes origin)
{
    const bool isJson = formatOfValue(origin.subspan(field.pos, field.length)) == ValueFormat::Json;
    return field.length > (isJson ? kLargestDividedJsonBytes : kLargestSummarizedBytes);
}

} // namespace

std::vector<ByteField> formatFields(const Field& tree)
{
    std::vector<ByteField> fields;
    appendLeaves(fields, tree);
    return fields;
}

std::vector<ByteField> openRecordFields(const DecodableRecord& of)
{
    const std::optional<InternalRecord> internal = internalRecordOf(of);
    const std::optional<ValueField> internalFields =
        internal ? internalRecordFields(*internal, of.record, of.origin) : std::nullopt;

    std::vector<ByteField> fields;
    for (const Field& child : of.tree.children) {
        InnerFields inner(child, of.origin);
        ValueTree decoded;
        if (isKeyOrValue(child) && internalFields) {
            inner.collect(*internalFields, {});
        } else if (isKeyOrValue(child) && !of.isControl && !isTooLongToDivide(child, of.origin)) {
            decoded = of.decoder.schemas().treeOf(of.record, partOfField(child));
        }
        if (decoded.root) {
            shiftValueFields(*decoded.root, child.pos);
            inner.collect(*decoded.root, child.spec->name);
        }

        const bool isProducersContent = isKeyOrValue(child) && child.length > 0 && !internal && !of.isControl;
        if (!inner.empty()) {
            inner.appendTo(fields, decoded.format);
        } else if (isProducersContent) {
            showAsInRecordList(fields.emplace_back(leafOf(child)), of);
        } else {
            appendLeaves(fields, child);
        }
    }
    return fields;
}

std::vector<ByteField> foldedRecordFields(const DecodableRecord& of)
{
    const std::optional<InternalRecord> internal = internalRecordOf(of);

    std::vector<ByteField> fields;
    for (const Field& child : of.tree.children) {
        if (child.length == 0) {
            continue;
        }
        ByteField& leaf = fields.emplace_back(leafOf(child));
        leaf.isInSummary = leaf.isInSummary && child.spec->kind != FieldKind::Crc; // an old message has one
        if (!isKeyOrValue(child)) {
            continue;
        }

        if (internal) {
            // One sentence says what the key and the value mean. A tombstone has only its key to carry it.
            leaf.isInSummary = partOfField(child) == RecordPart::Value || !of.record.value;
            leaf.summary = internal->kind == nullptr
                               ? recordSentence(*internal)
                               : sentence("%1 %2", {arg::name(internal->kind->name), recordSentence(*internal)});
        } else if (of.isControl) {
            // The last field of a control record's key is its type.
            leaf.summary = child.note.empty() && !child.children.empty() ? child.children.back().note : child.note;
            leaf.isInSummary = !leaf.summary.empty();
        } else {
            showAsInRecordList(leaf, of);
        }
    }
    return fields;
}

std::vector<ByteField> brokenRecordFields(Bytes log, ByteSpan span, std::uint64_t& missing)
{
    FieldBuilder builder(log.subspan(span.from, span.to - span.from), span.from);
    std::span<const FieldSpec> table = kRecord;
    bool isWhole = readFields(builder, table);
    for (std::int64_t headers = isWhole ? std::min<std::int64_t>(numberIn(builder.last()), kMostTreeChildren) : 0;
         isWhole && headers > 0; --headers) {
        table = kRecordHeader;
        isWhole = readFields(builder, table);
    }

    std::vector<ByteField> fields;
    for (const Field& field : builder.take()) {
        appendLeaves(fields, field);
    }
    const ByteSpan rest{fields.empty() ? span.from : fields.back().field.end(), span.to};
    const std::int64_t declared = fields.empty() ? 0 : numberIn(fields.back().field);
    missing = 0;
    if (rest.from == rest.to) {
        return fields;
    }

    // If a length was read last, the rest is the beginning of the key or value that it announces.
    const auto last = std::ranges::find_if(
        table, [&fields](const FieldSpec& spec) { return !fields.empty() && &spec == fields.back().field.spec; });
    const FieldSpec* const cut = !isWhole && table.end() - last > 1 ? &*(last + 1) : nullptr;
    const bool isContent = cut != nullptr && (cut->type == FieldType::Raw || cut->type == FieldType::Utf8) &&
                           std::cmp_greater(declared, rest.to - rest.from);
    fields.push_back(opaqueBytesField(isContent ? *cut : kUnparsedSpec, log, rest));
    missing = isContent ? static_cast<std::uint64_t>(declared) - (rest.to - rest.from) : 0;
    return fields;
}

ByteField opaqueBytesField(const FieldSpec& spec, Bytes origin, ByteSpan span)
{
    Field field{.spec = &spec, .pos = span.from, .length = span.to - span.from};
    if (&spec != &kFramingSpec) {
        field.value =
            std::string(textOf(origin.subspan(span.from, std::min<std::size_t>(field.length, kLongestFieldText))));
    }
    return leafOf(field);
}

} // namespace core
