#include "ui/bytes/field_tree_model.h"

#include <QApplication>
#include <QIcon>
#include <QPainter>
#include <QPixmap>

#include "core/schema/schema_decoder.h"
#include "ui/look/elided_label.h"
#include "ui/look/field_text.h"
#include "ui/look/fonts.h"
#include "ui/look/harm_paint.h"
#include "ui/look/icons.h"
#include "ui/look/style_paint.h"
#include "ui/look/words.h"

namespace ui {

void FieldTreeModel::setTree(std::shared_ptr<const core::Field> tree, const core::Field* root, const QString& title,
                             const QString& value, std::optional<Look> look)
{
    beginResetModel();
    tree_ = std::move(tree);
    nodes_.clear();
    hovered_.reset();
    title_ = title;
    value_ = value;
    look_ = look;
    if (root != nullptr) {
        nodes_.push_back({root, 0, 0, 1});
        for (std::size_t i = 0; i < nodes_.size(); ++i) {
            nodes_[i].firstChild = nodes_.size();
            int row = 0;
            for (const core::Field& child : nodes_[i].field->children) {
                nodes_.push_back({&child, i, row++, 0});
            }
        }
    }
    endResetModel();
}

void FieldTreeModel::clear()
{
    setTree(nullptr, nullptr, {}, {}, std::nullopt);
}

const core::Field* FieldTreeModel::field(const QModelIndex& index) const
{
    return index.isValid() ? nodes_[index.internalId()].field : nullptr;
}

QString FieldTreeModel::name(const QModelIndex& index) const
{
    if (!index.isValid()) {
        return {};
    }
    if (index.internalId() == 0 && !title_.isEmpty()) {
        return title_;
    }
    return fieldNameText(*nodes_[index.internalId()].field);
}

void FieldTreeModel::setRaw(bool raw)
{
    if (std::exchange(raw_, raw) == raw || nodes_.empty()) {
        return;
    }
    emit dataChanged(indexOfNode(0, Value), indexOfNode(0, Value));
    for (const Node& node : nodes_) {
        if (const std::size_t children = node.field->children.size()) {
            emit dataChanged(indexOfNode(node.firstChild, Value), indexOfNode(node.firstChild + children - 1, Value));
        }
    }
}

void FieldTreeModel::setHovered(std::uint64_t pos, std::uint64_t length)
{
    const QModelIndex index = length == 0 ? QModelIndex() : indexOf(pos, length);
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

QModelIndex FieldTreeModel::indexOf(std::uint64_t pos, std::uint64_t length) const
{
    if (nodes_.empty() || pos < nodes_[0].field->pos || pos >= nodes_[0].field->end()) {
        return {};
    }
    const auto holds = [&](const core::Field& field) {
        return pos >= field.pos && pos < field.end() && pos + length <= field.end();
    };
    for (std::size_t node = 0;;) {
        const std::vector<core::Field>& children = nodes_[node].field->children;
        const auto child = std::ranges::find_if(children, holds);
        if (child == children.end()) {
            return indexOfNode(node, Name);
        }
        node = nodes_[node].firstChild + static_cast<std::size_t>(child - children.begin());
    }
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
    return indexOfNode(parent.isValid() ? nodes_[parent.internalId()].firstChild + static_cast<std::size_t>(row) : 0,
                       column);
}

QModelIndex FieldTreeModel::parent(const QModelIndex& index) const
{
    if (!index.isValid() || index.internalId() == 0) {
        return {};
    }
    return indexOfNode(nodes_[index.internalId()].parent, 0);
}

int FieldTreeModel::rowCount(const QModelIndex& parent) const
{
    if (!parent.isValid()) {
        return nodes_.empty() ? 0 : 1;
    }
    return parent.column() > 0 ? 0 : static_cast<int>(nodes_[parent.internalId()].field->children.size());
}

/// A patch in the colour of the kind, with a border so that it stands out on any ground.
QIcon FieldTreeModel::chip(core::FieldKind kind) const
{
    const Tints tints = Tints::current();
    const qreal dpr = qApp->devicePixelRatio();
    constexpr int kSide = 16;
    QPixmap pixmap(static_cast<int>(kSide * dpr), static_cast<int>(kSide * dpr));
    pixmap.setDevicePixelRatio(dpr);
    pixmap.fill(Qt::transparent);
    QPainter painter(&pixmap);
    drawPanel(&painter, QRect(2, 2, kSide - 4, kSide - 4), tints.field(kind), tints.color(Tint::LineStrong), 2);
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

QString FieldTreeModel::valueText(std::size_t node) const
{
    const core::Field& field = *nodes_[node].field;
    if (node == 0 && !value_.isEmpty()) {
        return value_;
    }
    if (node != 0 && field.spec->kind == core::FieldKind::IndexEntry && !field.children.empty() && field.note.empty()) {
        QStringList values;
        for (const core::Field& child : field.children) {
            values.push_back(fieldValueText(child));
        }
        return values.join(values.size() == 2 ? u" → " : u" · ");
    }
    if (const FileMark* const marked = markAt(marks_, field.pos, field.length);
        marked != nullptr && marked->mark.right && marked->mark.field == field.spec && !raw_) {
        //: the value of a field, and its right value
        return tr("%1, should be %2").arg(fieldValueText(field), markValueText(*field.spec, *marked->mark.right));
    }
    return raw_ ? fieldRawText(field) : fieldValueText(field);
}

std::optional<MarkedText> FieldTreeModel::flippedValue(const QModelIndex& index) const
{
    const core::Field* const own = field(index);
    if (!flip_ || own == nullptr || index.column() != Value || !own->children.empty() ||
        flip_->byte - own->pos >= own->length) {
        return std::nullopt;
    }
    MarkedText marked{valueText(index.internalId())};
    marked.flipped = {0, marked.text.size()};
    core::Field restored = *own;
    auto* const bytes = std::get_if<std::string>(&restored.value);
    if (const std::uint64_t at = flip_->byte - own->pos;
        bytes != nullptr && at < bytes->size() && !core::isDecodedField(*own)) {
        (*bytes)[at] = static_cast<char>((*bytes)[at] ^ (1 << flip_->bit));
        marked.markAgainst(raw_ ? fieldRawText(restored) : fieldValueText(restored));
    }
    return marked;
}

QVariant FieldTreeModel::data(const QModelIndex& index, int role) const
{
    if (!checkIndex(index, CheckIndexOption::IndexIsValid)) {
        return {};
    }
    const auto node = static_cast<std::size_t>(index.internalId());
    const core::Field& field = *nodes_[node].field;
    switch (role) {
    case Qt::DisplayRole:
        if (index.column() == Name) {
            return name(index);
        }
        if (index.column() == Value) {
            return valueText(node);
        }
        return node == 0 ? formatCount(field.length) : fieldSpanText(field, nodes_.front().field->pos);
    case Qt::DecorationRole:
        if (index.column() != Name) {
            return {};
        }
        if (node == 0 && look_) {
            return glyphIcon(*look_);
        }
        if (const std::optional<Look> look = lookOfField(field)) {
            return glyphIcon(*look);
        }
        return chip(field.spec->kind);
    case Qt::FontRole:
        if (node == 0 && index.column() == Name) {
            return bold(bodyFont());
        }
        return index.column() == Value ? QVariant(fixedFont()) : QVariant();
    case Qt::ForegroundRole:
        if (index.column() == Value && (field.damaged || (field.children.empty() && lookOfField(field)))) {
            return Tints::current().foreground(lookOf(core::Harm::Corrupt));
        }
        return index.column() == Bytes ? QVariant(Tints::current().color(Tint::Text2)) : QVariant();
    case Qt::BackgroundRole:
        return hovered_ == node ? QVariant(Tints::current().color(Tint::Hover)) : QVariant();
    case Qt::ToolTipRole:
        if (index.column() == Value) {
            const QString note = localized(field.note);
            return literalToolTip(note.isEmpty() ? valueText(node) : note);
        }
        return literalToolTip(index.column() == Name ? localizedSource(field.spec->doc)
                                                     : tr("Position within the unit, and length in bytes"));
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
