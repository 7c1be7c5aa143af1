#pragma once
// Paints the cells of a field tree that are more than plain text: a match of the filter, a flipped bit, and a value
// with its position. The position shares the value's cell, so that a row without one has all the room for its value.

#include <QStyledItemDelegate>

namespace ui {

/// The view's model must be a FieldTreeModel.
class FieldDelegate : public QStyledItemDelegate {
public:
    using QStyledItemDelegate::QStyledItemDelegate;

    void paint(QPainter* painter, const QStyleOptionViewItem& option, const QModelIndex& index) const override;
};

} // namespace ui
