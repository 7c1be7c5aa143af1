#pragma once
// Draws the rows of the health page in four columns, and the captions above them.

#include <QStyledItemDelegate>

namespace ui {

class FindingDelegate final : public QStyledItemDelegate {
    Q_OBJECT
public:
    using QStyledItemDelegate::QStyledItemDelegate;

    void paint(QPainter* painter, const QStyleOptionViewItem& option, const QModelIndex& index) const override;
    QSize sizeHint(const QStyleOptionViewItem& option, const QModelIndex& index) const override;

    static int rowHeight();
    /// Where a click folds a row that has findings below it.
    static QRect foldRect(const QRect& row);
};

class FindingCaptions final : public QWidget {
    Q_OBJECT
public:
    explicit FindingCaptions(QWidget* parent);

protected:
    void paintEvent(QPaintEvent* event) override;
};

} // namespace ui
