#include "ui/bytes/field_tree_model.h"

#include <QApplication>
#include <QIcon>
#include <QPainter>
#include <QPixmap>

#include "core/format/values/value_tree.h"
#include "core/storage/segment/damage_parts.h"
#include "ui/document/record_content.h"
#include "ui/widgets/elided_label.h"
#include "ui/widgets/field_text.h"
#include "ui/widgets/fonts.h"
#include "ui/widgets/harm_paint.h"
#include "ui/widgets/icons.h"
#include "ui/widgets/payload_text.h"
#include "ui/widgets/style_paint.h"
#include "ui/widgets/words.h"

namespace ui {

namespace {

constexpr int kChipSide = 16;

QIcon emptyChip()
{
    QPixmap pixmap(kChipSide, kChipSide);
    pixmap.fill(Qt::transparent);
    return pixmap;
}

QString nameOfRow(const FieldRow& row)
{
    return row.name.isEmpty() && row.field != nullptr ? fieldNameText(*row.field) : row.name;
}

QFont fontOfCell(const FieldRow& row, int column)
{
    const bool isDescription = row.summary && (row.role == FieldRow::Role::Batch || row.payload != nullptr);
    if (column != FieldTreeModel::Value || isDescription) {
        return secondaryFont();
    }
    QFont font = fixedFont();
    font.setPixelSize(secondaryFont().pixelSize());
    return font;
}

QString spanTextOfRow(const FieldRow& row)
{
    return row.role == FieldRow::Role::Format ? fieldSpanText(*row.field, row.origin) : row.storedType;
}

} // namespace

void FieldTreeModel::setRows(std::vector<FieldRow> rows, std::shared_ptr<const void> source)
{
    beginResetModel();
    rows_ = std::move(rows);
    source_ = std::move(source);
    nodes_.clear();
    hovered_.reset();
    for (const FieldRow& row : rows_) {
        nodes_.push_back({.shown = &row, .row = static_cast<int>(nodes_.size())});
    }
    for (std::size_t i = 0; i < nodes_.size(); ++i) {
        nodes_[i].firstChild = nodes_.size();
        int row = 0;
        for (const FieldRow& child : nodes_[i].shown->children) {
            nodes_.push_back({.shown = &child, .parent = i, .row = row++});
        }
    }
    endResetModel();
}

const FieldRow* FieldTreeModel::rowAt(const QModelIndex& index) const
{
    return index.isValid() ? nodes_[index.internalId()].shown : nullptr;
}

const core::Field* FieldTreeModel::field(const QModelIndex& index) const
{
    return index.isValid() ? rowAt(index)->field : nullptr;
}

void FieldTreeModel::setRaw(bool raw)
{
    if (std::exchange(raw_, raw) == raw || nodes_.empty()) {
        return;
    }
    emit dataChanged(indexOfNode(0, Value), indexOfNode(rows_.size() - 1, Value));
    for (const Node& node : nodes_) {
        if (const std::size_t children = node.shown->children.size()) {
            emit dataChanged(indexOfNode(node.firstChild, Value), indexOfNode(node.firstChild + children - 1, Value));
        }
    }
}

void FieldTreeModel::setHovered(std::uint64_t pos, std::uint64_t length, bool inStream)
{
    const QModelIndex index = length == 0 ? QModelIndex() : indexOf(pos, length, inStream);
    const auto next = index.isValid() ? std::optional<std::size_t>(index.internalId()) : std::nullopt;
    if (next == hovered_) {
        return;
    }
    const auto before = std::exchange(hovered_, next);
    for (const auto& node : {before, next}) {
        if (node) {
            emit dataChanged(indexOfNode(*node, 0), indexOfNode(*node, ColumnCount - 1), {Qt::BackgroundRole});
        }
    }
}

bool FieldTreeModel::isMatched(const QModelIndex& index) const
{
    const FieldRow& row = *rowAt(index);
    const bool showsFieldsBelow = !row.children.empty() && row.children.front().role == FieldRow::Role::Content;
    const auto touches = [&row](const ByteSpan& span) {
        return span.from < row.span.end() && row.span.from < span.end();
    };
    return row.role == FieldRow::Role::Content && !showsFieldsBelow && std::ranges::any_of(matched_, touches);
}

// A record's rows are not nested as its bytes are, so all rows are compared.
QModelIndex FieldTreeModel::indexOf(std::uint64_t pos, std::uint64_t length, bool inStream) const
{
    std::optional<std::size_t> smallest;
    for (std::size_t node = 0; node < nodes_.size(); ++node) {
        const FieldRow& row = *nodes_[node].shown;
        const bool holds =
            row.inStream == inStream && pos >= row.span.from && pos < row.span.end() && length <= row.span.end() - pos;
        // The records of a batch are one row that must not stand in for the only record in it.
        const auto isBetter = [&](const FieldRow& other) {
            return row.span.length < other.span.length ||
                   (row.span.length == other.span.length && other.role != FieldRow::Role::RecordHeader);
        };
        if (holds && (!smallest || isBetter(*nodes_[*smallest].shown))) {
            smallest = node;
        }
    }
    return smallest ? indexOfNode(*smallest, Name) : QModelIndex();
}

QModelIndex FieldTreeModel::indexOfNode(std::size_t node, int column) const
{
    return createIndex(nodes_[node].row, column, static_cast<quintptr>(node));
}

QModelIndex FieldTreeModel::index(int row, int column, const QModelIndex& parent) const
{
    if (!hasIndex(row, column, parent)) {
        return {};
    }
    const std::size_t first = parent.isValid() ? nodes_[parent.internalId()].firstChild : 0;
    return indexOfNode(first + static_cast<std::size_t>(row), column);
}

QModelIndex FieldTreeModel::parent(const QModelIndex& index) const
{
    const std::optional<std::size_t> node = index.isValid() ? nodes_[index.internalId()].parent : std::nullopt;
    return node ? indexOfNode(*node, 0) : QModelIndex();
}

int FieldTreeModel::rowCount(const QModelIndex& parent) const
{
    if (!parent.isValid()) {
        return static_cast<int>(rows_.size());
    }
    return parent.column() > 0 ? 0 : static_cast<int>(rowAt(parent)->children.size());
}

/// A patch in the colour of the kind, with a border so that it stands out on any ground.
QIcon FieldTreeModel::chip(core::FieldKind kind) const
{
    const Tints tints = Tints::current();
    const qreal dpr = qApp->devicePixelRatio();
    QPixmap pixmap(static_cast<int>(kChipSide * dpr), static_cast<int>(kChipSide * dpr));
    pixmap.setDevicePixelRatio(dpr);
    pixmap.fill(Qt::transparent);
    QPainter painter(&pixmap);
    drawPanel(&painter, QRect(2, 2, kChipSide - 4, kChipSide - 4), tints.field(kind), tints.color(Tint::LineStrong), 2);
    painter.end();
    QIcon icon(pixmap);
    icon.addPixmap(pixmap, QIcon::Selected); // not dyed by the selection
    return icon;
}

std::optional<Look> FieldTreeModel::lookOfField(const core::Field& field) const
{
    const FileMark* const marked = markAt(marks_, field.pos, field.length);
    // A mark on a whole batch blames the batch, and none of its fields.
    const bool isBlamed = marked != nullptr && (marked->mark.isExact() || field.length >= marked->mark.length);
    const bool isBroken =
        (field.damaged && !field.children.empty()) || (flip_ && flip_->byte - field.pos < field.length);
    return !isBlamed && !isBroken ? std::nullopt
                                  : std::optional(marked != nullptr ? marked->look : lookOf(core::Harm::Corrupt));
}

bool FieldTreeModel::hasFlip(const FieldRow& row) const
{
    return flip_ && !row.inStream && flip_->byte - row.span.from < row.span.length;
}

std::optional<Look> FieldTreeModel::faultOf(const FieldRow& row) const
{
    if (row.look) {
        return row.look;
    }
    if (row.role == FieldRow::Role::RecordHeader) { // its bytes include the key and the value, but its rows do not
        for (const FieldRow& child : row.children) {
            if (const std::optional<Look> look = faultOf(child)) {
                return look;
            }
        }
        return std::nullopt;
    }
    const bool isHeading = row.role == FieldRow::Role::Batch;
    if (row.field != nullptr && !row.inStream && !isHeading) {
        return lookOfField(*row.field);
    }
    const bool isBroken = hasFlip(row) || (row.field != nullptr && row.field->damaged);
    return isBroken ? std::optional(lookOf(core::Harm::Corrupt)) : std::nullopt;
}

QString FieldTreeModel::valueText(const FieldRow& row) const
{
    if (row.summary) {
        return *row.summary;
    }
    if (row.field == nullptr || row.content != nullptr) {
        return row.content != nullptr ? valueFieldText(*row.content) : QString();
    }
    // A flipped bit is marked in the stored bytes.
    if (row.payload != nullptr && row.payload->guess && !raw_ && !hasFlip(row)) {
        return payloadText(std::as_bytes(std::span(*row.payload->guess)), PayloadForm::Text);
    }
    const core::Field& field = *row.field;
    if (field.spec->kind == core::FieldKind::IndexEntry && &row != rows_.data() && !field.children.empty() &&
        field.note.empty()) {
        QStringList values;
        for (const core::Field& child : field.children) {
            values.push_back(fieldValueText(child));
        }
        return values.join(values.size() == 2 ? u" → " : u" · ");
    }
    if (const FileMark* const marked = row.inStream ? nullptr : markAt(marks_, field.pos, field.length);
        marked != nullptr && marked->mark.right && marked->mark.field == field.spec && !raw_) {
        //: the value of a field, and its right value
        return tr("%1, should be %2").arg(fieldValueText(field), markValueText(*field.spec, *marked->mark.right));
    }
    return raw_ ? fieldRawText(field) : fieldValueText(field);
}

std::optional<MarkedText> FieldTreeModel::flippedValue(const QModelIndex& index) const
{
    const FieldRow* const row = rowAt(index);
    if (row == nullptr || !flip_ || index.column() != Value || !row->children.empty() || !hasFlip(*row)) {
        return std::nullopt;
    }
    MarkedText marked{valueText(*row)};
    marked.flipped = {0, marked.text.size()};
    if (row->field == nullptr || row->content != nullptr) {
        return marked;
    }
    core::Field restored = *row->field;
    auto* const bytes = std::get_if<std::string>(&restored.value);
    if (const std::uint64_t at = flip_->byte - restored.pos; bytes != nullptr && at < bytes->size()) {
        (*bytes)[at] = static_cast<char>((*bytes)[at] ^ (1 << flip_->bit));
        marked.markAgainst(raw_ ? fieldRawText(restored) : fieldValueText(restored));
    }
    return marked;
}

QVariant FieldTreeModel::decoration(const Node& node) const
{
    const FieldRow& row = *node.shown;
    if (const std::optional<Look> look = faultOf(row)) {
        return glyphIcon(*look);
    }
    if (row.payload != nullptr) {
        return chip(row.payload->part == core::RecordField::Part::Key ? core::FieldKind::Key : core::FieldKind::Value);
    }
    if (row.role == FieldRow::Role::RecordHeader) {
        return chip(core::FieldKind::Count);
    }
    // All bytes of a key or value have one colour. The empty icon keeps a name to the right of its parent's.
    if (row.role != FieldRow::Role::Format && node.parent) {
        return emptyChip();
    }
    return chip(row.field != nullptr ? row.field->spec->kind : core::FieldKind::Value);
}

QVariant FieldTreeModel::valueColour(const FieldRow& row) const
{
    const Tints tints = Tints::current();
    if ((row.field != nullptr && row.field->damaged) || (row.children.empty() && !row.look && faultOf(row))) {
        const bool isUnreadable =
            row.field != nullptr && row.field->spec == &core::partSpec(core::DamagePart::Kind::Unreadable);
        return tints.foreground(lookOf(isUnreadable ? core::Harm::Unreadable : core::Harm::Corrupt));
    }
    if (row.content != nullptr && row.content->kind == core::ValueField::Kind::String && row.stored.isEmpty()) {
        return tints.foreground(Look::Ok);
    }
    if (row.content != nullptr) {
        return tints.color(row.content->isContainer() ? Tint::Text2 : Tint::Accent);
    }
    const bool isHeader = row.named && row.named->part == core::RecordField::Part::Header;
    return row.summary && !isHeader ? QVariant(tints.color(Tint::Text2)) : QVariant();
}

QVariant FieldTreeModel::data(const QModelIndex& index, int role) const
{
    if (!checkIndex(index, CheckIndexOption::IndexIsValid)) {
        return {};
    }
    const auto node = static_cast<std::size_t>(index.internalId());
    const FieldRow& row = *nodes_[node].shown;
    switch (role) {
    case Qt::DisplayRole:
        if (index.column() == Name) {
            return nameOfRow(row);
        }
        return index.column() == Value ? valueText(row) : spanTextOfRow(row);
    case Qt::DecorationRole:
        return index.column() == Name ? decoration(nodes_[node]) : QVariant();
    case Qt::FontRole:
        return fontOfCell(row, index.column());
    case Qt::ForegroundRole:
        if (index.column() == Value) {
            return valueColour(row);
        }
        return index.column() == Bytes ? QVariant(Tints::current().color(Tint::Text2)) : QVariant();
    case Qt::BackgroundRole:
        return hovered_ == node ? QVariant(Tints::current().color(Tint::Hover)) : QVariant();
    case Qt::ToolTipRole:
        if (index.column() == Value && !row.stored.isEmpty()) {
            //: a converted value, what is stored, and its type
            return literalToolTip(tr("%1, stored as %2 (%3)").arg(valueText(row), row.stored, row.storedType));
        }
        if (index.column() == Value) {
            const QString note = row.role == FieldRow::Role::Format ? localized(row.field->note) : QString();
            return literalToolTip(note.isEmpty() ? valueText(row) : note);
        }
        if (index.column() == Name) {
            const bool isOfFormat = row.field != nullptr && row.role != FieldRow::Role::Content;
            return literalToolTip(isOfFormat ? localizedSource(row.field->spec->doc) : nameOfRow(row));
        }
        return literalToolTip(tr("Position within the enclosing structure, and length in bytes"));
    default:
        return {};
    }
}

QVariant FieldTreeModel::headerData(int section, Qt::Orientation orientation, int role) const
{
    const QStringList titles = {tr("Field"), tr("Value"), tr("Bytes")};
    return orientation == Qt::Horizontal && role == Qt::DisplayRole ? titles.value(section) : QVariant();
}

} // namespace ui
