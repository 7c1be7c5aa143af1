// readRecordContent() joins two trees for the Fields panel. core::Field is Kafka's format, in which the key and the
// value are plain bytes. core::ValueField is what a decoder finds inside those bytes, such as the fields of JSON or
// Avro. A core::RecordStream is the records of one batch, decompressed if necessary.

#include "ui/document/record_content.h"

#include <algorithm>

#include "core/format/values/schema_decoder.h"
#include "core/records/query/serde_guess.h"
#include "core/report/bytes/internal_fields.h"
#include "core/storage/internal_topics/record_sentence.h"
#include "core/storage/segment/record_stream.h"
#include "ui/document/unit_path.h"
#include "ui/widgets/words.h"

namespace ui {

namespace {

/// The stream's tree has the record as a child, between one leaf for the records before it and one for those after it.
const core::Field* recordFieldIn(const core::Field& tree, std::uint64_t pos)
{
    const auto child = std::ranges::find_if(
        tree.children, [pos](const core::Field& each) { return each.pos == pos && isRecordField(each); });
    if (child != tree.children.end()) {
        return &*child;
    }
    return isRecordField(tree) ? &tree : nullptr;
}

PayloadContent readPayload(const core::Record& record, core::RecordPart part, const core::Field& recordField,
                           const core::InternalDecoder& decoder)
{
    const bool isKey = part == core::RecordPart::Key;
    PayloadContent content{.part = isKey ? core::RecordField::Part::Key : core::RecordField::Part::Value};
    const core::Field* const field = childNamed(recordField, isKey ? "key" : "value");
    const std::optional<core::Bytes>& bytes = isKey ? record.key : record.value;
    if (field == nullptr || !bytes) {
        return content;
    }

    content.length = field->length;
    const bool isOfControlRecord = !field->children.empty(); // Kafka's format has its fields
    if (isOfControlRecord) {
        return content;
    }

    content.tree = decoder.schemas().treeOf(record, part);
    if (content.tree.root) {
        // The decoder counts positions from the start of the key or value, and the panels as the record's fields do.
        core::shiftValueFields(*content.tree.root, field->pos);
    } else {
        content.readable = core::formatValue(*bytes);
        content.guess = core::markedGuess(record, part, decoder);
    }
    return content;
}

InternalText internalText(const core::InternalRecord& record)
{
    InternalText text;
    if (record.kind != nullptr) {
        text.kind = QString::fromLatin1(record.kind->name);
    } else if (record.type) {
        text.kind = QString::number(*record.type);
    }
    text.sentence = core::recordSentence(record);
    return text;
}

std::vector<const core::ValueField*> fieldsOfPayloadTo(const PayloadContent& payload, std::uint64_t pos,
                                                       std::uint64_t length)
{
    return payload.tree.root ? core::valueFieldsTo(*payload.tree.root, pos, length)
                             : std::vector<const core::ValueField*>();
}

QString pathOfValueFields(const std::vector<const core::ValueField*>& way)
{
    constexpr qsizetype kLongestStep = 40;
    QStringList steps;
    for (const core::ValueField* const field : way) {
        steps << shownName(QString::fromStdString(field->name).left(kLongestStep));
    }
    return steps.join(u'.');
}

} // namespace

const core::Field* childNamed(const core::Field& parent, std::string_view name)
{
    const auto found =
        std::ranges::find_if(parent.children, [name](const core::Field& child) { return child.spec->name == name; });
    return found == parent.children.end() ? nullptr : &*found;
}

const core::ValueField* RecordContent::valueFieldAt(std::uint64_t pos, std::uint64_t length) const
{
    if (internalFields) {
        const auto way = core::valueFieldsTo(*internalFields, pos, length);
        return way.empty() ? nullptr : way.back();
    }
    for (const PayloadContent* const payload : {&key, &value}) {
        if (const auto way = fieldsOfPayloadTo(*payload, pos, length); !way.empty()) {
            return way.back();
        }
    }
    return nullptr;
}

QString RecordContent::pathAt(std::uint64_t pos, std::uint64_t length) const
{
    if (internalFields) {
        return pathOfValueFields(core::valueFieldsTo(*internalFields, pos, length));
    }
    for (const PayloadContent* const payload : {&key, &value}) {
        if (const auto way = fieldsOfPayloadTo(*payload, pos, length); !way.empty()) {
            return (payload == &key ? QStringLiteral("key.") : QStringLiteral("value.")) + pathOfValueFields(way);
        }
    }
    return {};
}

std::shared_ptr<const RecordContent> readRecordContent(const core::RecordStream& stream, std::int64_t number,
                                                       const core::InternalDecoder& decoder)
{
    if (number < 0 || std::cmp_greater_equal(number, stream.records())) {
        return nullptr;
    }
    const core::Field tree = stream.fields(static_cast<std::uint64_t>(number), 1);

    std::shared_ptr<RecordContent> content;
    // The callback always returns false, so only the record `number` is read.
    stream.forEach(static_cast<std::uint64_t>(number), [&](std::uint64_t, const core::Record& record) {
        const core::Field* const field = recordFieldIn(tree, record.pos + stream.fieldsPos());
        if (field == nullptr) {
            return false;
        }
        content = std::make_shared<RecordContent>();
        content->number = number;
        content->record = *field;
        content->key = readPayload(record, core::RecordPart::Key, *field, decoder);
        content->value = readPayload(record, core::RecordPart::Value, *field, decoder);

        if (const auto internal = stream.header().isControl() ? std::nullopt : decoder.read(record.key, record.value)) {
            content->internal = internalText(*internal);
            content->internalFields = core::internalRecordFields(*internal, record, stream.bytes());
        }
        if (content->internalFields) {
            core::shiftValueFields(*content->internalFields, stream.fieldsPos());
        }
        return false;
    });
    return content;
}

} // namespace ui
