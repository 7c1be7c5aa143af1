#include "ui/bytes/field_rows.h"

#include <QCoreApplication>

#include <algorithm>

#include "core/format/values/known_headers.h"
#include "core/records/query/match_finder.h"
#include "ui/document/checks.h"
#include "ui/document/file_marks.h"
#include "ui/document/record_content.h"
#include "ui/document/unit_path.h"
#include "ui/widgets/field_text.h"
#include "ui/widgets/harm_paint.h"
#include "ui/widgets/payload_text.h"
#include "ui/widgets/words.h"

namespace ui {

namespace {

using RowRole = FieldRow::Role;
using ValueKind = core::ValueField::Kind;

constexpr std::size_t kLongestCellBytes = 200;
constexpr std::size_t kLongestNameInPath = 200; // each row has a copy of its path
constexpr std::size_t kMostMembersInPreview = 6;
// More would push the rows that follow out of sight.
constexpr std::size_t kMostChildrenOpenAtFirst = 20;
constexpr int kDeepestOpenAtFirst = 3;

class FieldRowText {
    Q_DECLARE_TR_FUNCTIONS(ui::FieldRows)
};

QString fieldCellText(std::string_view text)
{
    const std::string_view start = text.substr(0, kLongestCellBytes);
    const QString shown = payloadText(std::as_bytes(std::span(start)), PayloadForm::Text, start.size() < text.size());

    // Invisible format characters, such as a right-to-left override, must not change how the cell reads.
    const bool canReorderText = std::ranges::any_of(shown, [](QChar c) { return c.category() == QChar::Other_Format; });
    return canReorderText ? shownName(shown) : shown;
}

const std::string* storedBytesOf(const core::Field* field)
{
    return field != nullptr ? std::get_if<std::string>(&field->value) : nullptr;
}

core::RecordField stepInto(core::RecordField parent, const std::string& name)
{
    parent.path.push_back(name);
    return parent;
}

std::optional<core::KnownHeader> knownHeaderOf(const core::Field& header)
{
    const std::string* const name = storedBytesOf(childNamed(header, "headerKey"));
    const std::string* const value = storedBytesOf(childNamed(header, "headerValue"));
    if (name == nullptr || value == nullptr) {
        return std::nullopt;
    }
    return core::readKnownHeader({core::textAsBytes(*name), core::textAsBytes(*value)});
}

FieldRow* contentRowNamed(FieldRow& parent, std::string_view name)
{
    const auto found = std::ranges::find_if(
        parent.children, [name](const FieldRow& row) { return row.content != nullptr && row.content->name == name; });
    return found == parent.children.end() ? nullptr : &*found;
}

/// The schema is the same in every record, and would hide the payload. So would most of Debezium's change event hide
/// the row that has changed.
void foldConnectEnvelope(FieldRow& envelope)
{
    if (FieldRow* const schema = contentRowNamed(envelope, "schema")) {
        schema->isOpenAtFirst = false;
        if (const FieldRow* const name = contentRowNamed(*schema, "name")) {
            schema->summary = fieldCellText(name->content->text);
        }
    }

    FieldRow* const payload = contentRowNamed(envelope, "payload");
    if (payload == nullptr) {
        return;
    }
    payload->isOpenAtFirst = true;
    FieldRow* const before = contentRowNamed(*payload, "before");
    FieldRow* const after = contentRowNamed(*payload, "after");
    if (before != nullptr && after != nullptr) {
        const FieldRow* const changed = after->children.empty() ? before : after;
        for (FieldRow& member : payload->children) {
            member.isOpenAtFirst = &member == changed;
        }
    }

    // A key has room in one line.
    if (envelope.payload->part == core::RecordField::Part::Key) {
        envelope.summary.reset();
        envelope.content = payload->content;
        envelope.isOpenAtFirst = false;
    }
}

void addContentRows(FieldRow& parent, const core::ValueField& container, int depth)
{
    for (const core::ValueField& child : container.children) {
        FieldRow row{.role = RowRole::Content,
                     .content = &child,
                     .span = {child.pos, child.length},
                     .inStream = parent.inStream,
                     .name = child.name.empty() ? QStringLiteral("\"\"") : fieldCellText(child.name),
                     .stored = fieldCellText(child.stored),
                     .storedType = QString::fromStdString(child.storedType)};
        if (parent.named && child.name.size() <= kLongestNameInPath) {
            row.named = stepInto(*parent.named, child.name);
        }
        // The elements of an array stay closed, because one line each makes them easy to compare.
        row.isOpenAtFirst = container.kind == ValueKind::Object && depth < kDeepestOpenAtFirst &&
                            child.childCount <= kMostChildrenOpenAtFirst;
        addContentRows(row, child, depth + 1);
        parent.children.push_back(std::move(row));
    }

    if (const std::size_t omitted = container.childCount - container.children.size(); omitted > 0) {
        parent.children.push_back({.role = RowRole::Omitted,
                                   .name = QStringLiteral("…"),
                                   .summary = FieldRowText::tr("%Ln more, not shown", nullptr, pluralCount(omitted))});
    }
}

FieldRow payloadRow(const RecordContent& record, const PayloadContent& payload, bool inStream)
{
    const char* const name = payload.part == core::RecordField::Part::Key ? "key" : "value";
    const core::Field* const field = childNamed(record.record, name);
    if (field == nullptr) {
        // A null value is a tombstone only if there is a key for compaction to delete.
        const bool isValue = payload.part == core::RecordField::Part::Value;
        return {.role = RowRole::Content,
                .payload = &payload,
                .name = QString::fromLatin1(name),
                .summary = isValue && childNamed(record.record, "key") != nullptr ? FieldRowText::tr("null (tombstone)")
                                                                                  : QStringLiteral("null")};
    }

    FieldRow row = rowOfField(*field, record.record.pos, inStream);
    row.role = RowRole::Content;
    row.payload = &payload;
    row.isOpenAtFirst = true;
    if (!field->children.empty()) { // the key and the value of a control record have fields of Kafka's format
        return row;
    }

    row.named = core::RecordField{.part = payload.part};
    // A deserializer with this schema would fail on the bytes.
    if (payload.tree.isMismatch) {
        row.look = Look::Wrong;
    }
    if (const std::optional<core::ValueField>& root = payload.tree.root; root && root->isContainer()) {
        //: the format of a key or value, and its size
        row.summary = FieldRowText::tr("%1, %Ln byte(s)", nullptr, pluralCount(field->length))
                          .arg(localized(payload.tree.format));
        addContentRows(row, *root, 0);
        if (payload.tree.isConnectEnvelope) {
            foldConnectEnvelope(row);
        }
    } else if (root) {
        row.content = &*root;
        // Without the name of its format, decompressed text would pass for the stored bytes.
        row.storedType = root->length == 0 ? localized(payload.tree.format) : QString();
    }
    return row;
}

FieldRow headersRow(const core::Field& headers, std::uint64_t origin, bool inStream)
{
    FieldRow row = rowOfField(headers, origin, inStream);
    row.role = RowRole::Content;
    row.isOpenAtFirst = true;
    for (FieldRow& header : row.children) {
        const std::string* const name = storedBytesOf(childNamed(*header.field, "headerKey"));
        if (name == nullptr) {
            continue;
        }
        const core::Field* const value = childNamed(*header.field, "headerValue");
        header.role = RowRole::Content;
        header.name = fieldCellText(*name);
        header.summary = value != nullptr ? fieldValueText(*value) : QStringLiteral("null");
        header.named = core::RecordField{.part = core::RecordField::Part::Header, .path = {*name}};
        if (const std::optional<core::KnownHeader> known = knownHeaderOf(*header.field)) {
            header.summary = known->time.empty() ? formatOffset(known->number) : QString::fromStdString(known->time);
            header.stored = payloadText(core::textAsBytes(*storedBytesOf(value)), PayloadForm::Hex);
            header.storedType = QString::fromStdString(std::string(known->type));
        }
    }
    return row;
}

FieldRow recordHeaderRow(const Unit& unit)
{
    const core::Field& record = unit.content->record;
    FieldRow row = rowOfField(record, record.pos, unit.isCompressed());
    std::erase_if(row.children, [](const FieldRow& child) {
        const core::FieldKind kind = child.field->spec->kind;
        return kind == core::FieldKind::Key || kind == core::FieldKind::Value || kind == core::FieldKind::Headers;
    });
    row.role = RowRole::RecordHeader;
    row.name = FieldRowText::tr("Record header");
    row.summary = unit.place.time ? formatTime(unit.place.time->value) : QString();
    return row;
}

/// What a record of an internal topic means, such as an offset commit.
FieldRow internalRow(const RecordContent& record, const InternalText& internal)
{
    FieldRow row{.role = RowRole::Content, .name = internal.kind, .summary = localized(internal.sentence)};
    row.isOpenAtFirst = true;
    if (record.internalFields) {
        addContentRows(row, *record.internalFields, 0);
    }
    return row;
}

/// The look of the finding that is about the unit's bytes, or else of the damage that they show.
std::optional<Look> faultOfStored(const Unit& unit, const Document& document)
{
    const core::Field& root = *unit.stored;
    std::vector<FileMark> marks = marksIn(Checks::of(document).findings(), unit.place.dir, unit.place.file);
    std::erase_if(marks, [](const FileMark& each) { return each.blamesRecord; });
    if (const FileMark* const marked = markAt(marks, root.pos, root.length)) {
        return marked->look;
    }
    if (unit.damage) {
        return lookOf(harmOfDamage(*unit.damage));
    }
    const bool isBroken = root.damaged || std::ranges::any_of(root.children, &core::Field::damaged);
    return isBroken ? std::optional(lookOf(core::Harm::Corrupt)) : std::nullopt;
}

QString batchSummary(const Unit& unit, const core::BatchHeader& batch)
{
    const QString first = formatOffset(batch.baseOffset.value);
    const QString offsets = batch.baseOffset == batch.lastOffset
                                ? FieldRowText::tr("offset %1").arg(first)
                                : FieldRowText::tr("%1 to %2").arg(first, formatOffset(batch.lastOffset.value));
    const std::string codec(core::codecName(batch.codec()));
    const QString compression = unit.isCompressed() ? QString::fromStdString(codec) : FieldRowText::tr("uncompressed");
    const QString checksum = hasCrcMismatch(unit) ? FieldRowText::tr("CRC mismatch") : FieldRowText::tr("CRC valid");
    //: of a batch: its offsets, its codec, and the state of its checksum
    return FieldRowText::tr("%1, %2, %3").arg(offsets, compression, checksum);
}

FieldRow batchRow(const Unit& unit, const core::BatchHeader& batch, const Document& document)
{
    const core::Field& stored = *unit.stored;
    FieldRow row{.role = RowRole::Batch,
                 .field = &stored,
                 .span = {stored.pos, stored.length},
                 .origin = stored.pos,
                 .name = FieldRowText::tr("Batch"),
                 .summary = batchSummary(unit, batch),
                 .look = faultOfStored(unit, document)};
    row.isOpenAtFirst = unit.content == nullptr;

    for (const core::Field& field : stored.children) {
        const bool holdsRecords = field.spec->kind == core::FieldKind::Value;
        if (holdsRecords && unit.content != nullptr) { // the selected one has rows of its own
            row.children.push_back({.field = &field, .span = {field.pos, field.length}, .origin = stored.pos});
            continue;
        }
        row.children.push_back(rowOfField(field, stored.pos));
        // A compressed batch shows the records of its decompressed stream below the stored bytes.
        if (holdsRecords && unit.records != nullptr) {
            row.children.back().children = rowOfField(*unit.records, 0, true).children;
        }
    }
    return row;
}

/// The row of a unit that is no batch, but for example an index entry or corrupt data.
FieldRow otherUnitRow(const Unit& unit, const Document& document)
{
    // The root of a damaged range says that it holds no batch, which nobody knows of unreadable bytes.
    const bool isUnreadable = unit.damage && unit.damage->kind == core::DamageKind::Unreadable;
    const core::Field& top =
        isUnreadable && unit.stored->children.size() == 1 ? unit.stored->children.front() : *unit.stored;
    FieldRow root = rowOfField(top, top.pos);
    root.isOpenAtFirst = unit.content == nullptr;
    if (unit.damage) {
        root.look = faultOfStored(unit, document);
        for (FieldRow& child : root.children) {
            child.isOpenAtFirst = true;
        }
    }
    return root;
}

std::vector<FieldRow> rowsOfRecord(const Unit& unit, const Document& document)
{
    const RecordContent& record = *unit.content;
    const bool inStream = unit.isCompressed();
    std::vector<FieldRow> rows;

    // Before magic 2, a message that is not compressed stands in the log by itself.
    const bool standsAlone = !unit.damage && unit.batch->isLegacy() && !inStream;
    if (unit.damage) {
        rows.push_back(otherUnitRow(unit, document));
    } else if (!standsAlone) {
        rows.push_back(batchRow(unit, *unit.batch, document));
    }
    rows.push_back(recordHeaderRow(unit));
    if (standsAlone) {
        rows.back().look = faultOfStored(unit, document);
    }

    rows.push_back(payloadRow(record, record.key, inStream));
    rows.push_back(payloadRow(record, record.value, inStream));
    for (const FileMark& mark : marksIn(Checks::of(document).findings(), unit.place.dir, unit.place.file)) {
        if (mark.blamesRecord && mark.place.offset == unit.place.offset) {
            rows.back().look = mark.look;
        }
    }
    if (const core::Field* const headers = childNamed(record.record, "headers")) {
        rows.push_back(headersRow(*headers, record.record.pos, inStream));
    }
    if (record.internal) {
        rows.push_back(internalRow(record, *record.internal));
    }
    return rows;
}

void addMatchedText(std::vector<ByteSpan>& spans, const core::MatchFinder& finder, const core::RecordField& named,
                    const core::Field* field)
{
    const std::string* const text = storedBytesOf(field);
    if (text == nullptr) {
        return;
    }
    // A field keeps only the start of long content, and equality can be decided only on all of it.
    if (text->size() == field->length && finder.matchesField(named, *text)) {
        spans.push_back({field->pos, field->length});
    }
    for (const core::MatchedRange& range : finder.findText(named.part, *text)) {
        spans.push_back({field->pos + range.from, range.to - range.from});
    }
}

void addMatchedHeader(std::vector<ByteSpan>& spans, const core::MatchFinder& finder, const core::Field& header)
{
    const std::string* const name = storedBytesOf(childNamed(header, "headerKey"));
    if (name == nullptr) {
        return;
    }
    const core::RecordField named{.part = core::RecordField::Part::Header, .path = {*name}};
    const core::Field* const value = childNamed(header, "headerValue");
    const std::optional<core::KnownHeader> known = knownHeaderOf(header);
    if (!known) {
        addMatchedText(spans, finder, named, value);
    } else if (finder.matchesField(named, known->text()) || !finder.findText(named.part, known->text()).empty()) {
        spans.push_back({value->pos, value->length});
    }
}

void addMatchedFields(std::vector<ByteSpan>& spans, const core::MatchFinder& finder, core::RecordField& named,
                      const core::ValueField& field)
{
    const bool matches = !field.isContainer() &&
                         (finder.matchesField(named, field.text) || !finder.findText(named.part, field.text).empty());
    if (matches) {
        spans.push_back({field.pos, field.length});
    }
    for (const core::ValueField& child : field.children) {
        named.path.push_back(child.name);
        addMatchedFields(spans, finder, named, child);
        named.path.pop_back();
    }
}

} // namespace

FieldRow rowOfField(const core::Field& field, std::uint64_t origin, bool inStream)
{
    FieldRow row{.field = &field, .span = {field.pos, field.length}, .inStream = inStream, .origin = origin};
    for (const core::Field& child : field.children) {
        row.children.push_back(rowOfField(child, origin, inStream));
    }
    return row;
}

std::vector<FieldRow> rowsOfUnit(const Unit& unit, const Document& document)
{
    if (unit.stored == nullptr) {
        return {};
    }
    if (unit.content != nullptr) {
        return rowsOfRecord(unit, document);
    }
    if (unit.batch) {
        return {batchRow(unit, *unit.batch, document)};
    }
    return {otherUnitRow(unit, document)};
}

std::optional<std::string> contentOfRow(const FieldRow& row)
{
    if (row.content != nullptr) {
        const bool isWholeScalar = !row.content->isContainer() && !row.content->isTextCut;
        return isWholeScalar ? std::optional(row.content->text) : std::nullopt;
    }

    const bool isHeader = row.named && row.named->part == core::RecordField::Part::Header;
    if (const std::optional<core::KnownHeader> known = isHeader ? knownHeaderOf(*row.field) : std::nullopt) {
        return known->text();
    }
    const core::Field* const field = isHeader ? childNamed(*row.field, "headerValue") : row.field;
    const std::string* const bytes = storedBytesOf(field);
    return bytes != nullptr && bytes->size() == field->length ? std::optional(*bytes) : std::nullopt;
}

QString valueFieldText(const core::ValueField& field)
{
    const bool isConverted = !field.storedType.empty();
    if (field.kind == ValueKind::String && !isConverted) {
        return u'"' + fieldCellText(field.text) + u'"';
    }
    if (field.kind == ValueKind::Array) {
        return FieldRowText::tr("%Ln item(s)", nullptr, pluralCount(field.childCount));
    }
    if (field.kind != ValueKind::Object) {
        return fieldCellText(field.text);
    }
    if (field.childCount == 0) {
        return QStringLiteral("{}");
    }

    QStringList members;
    for (std::size_t i = 0; i < std::min(field.children.size(), kMostMembersInPreview); ++i) {
        const core::ValueField& member = field.children[i];
        const QString text = member.kind == ValueKind::Object ? QStringLiteral("{…}") : valueFieldText(member);
        members << fieldCellText(member.name) + QStringLiteral(": ") + text;
    }
    if (std::cmp_less(members.size(), field.childCount)) {
        members << QStringLiteral("…");
    }
    return members.join(QStringLiteral("  "));
}

std::vector<ByteSpan> matchedSpans(const Unit& unit, const core::MatchFinder& finder)
{
    std::vector<ByteSpan> spans;
    if (unit.content == nullptr || finder.empty()) {
        return spans;
    }

    const RecordContent& record = *unit.content;
    for (const PayloadContent* const payload : {&record.key, &record.value}) {
        core::RecordField named{.part = payload->part};
        if (payload->tree.root) {
            addMatchedFields(spans, finder, named, *payload->tree.root);
        } else {
            addMatchedText(spans, finder, named, childNamed(record.record, payload == &record.key ? "key" : "value"));
        }
    }

    if (const core::Field* const headers = childNamed(record.record, "headers")) {
        for (const core::Field& header : headers->children) {
            addMatchedHeader(spans, finder, header);
        }
    }
    return spans;
}

} // namespace ui
