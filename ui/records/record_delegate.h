#pragma once
// Draws what plain cells cannot: the bracket of a batch, the sign of a transaction's outcome, quiet member names and
// highlighted matches.

#include <QStyledItemDelegate>

namespace ui {

class RecordListModel;

/// A few words on a rounded ground at the start of `area`. Returns the rest of it.
QRect paintChip(QPainter& painter, QRect area, const QString& words);
/// With the gap after it.
int chipWidth(const QString& words);

class RecordDelegate : public QStyledItemDelegate {
    Q_OBJECT
public:
    RecordDelegate(const RecordListModel& model, QObject* parent)
        : QStyledItemDelegate(parent)
        , model_(model)
    {
    }

    void paint(QPainter* painter, const QStyleOptionViewItem& option, const QModelIndex& index) const override;

signals:
    void linkClicked(int row);

protected:
    bool editorEvent(QEvent* event, QAbstractItemModel*, const QStyleOptionViewItem& option,
                     const QModelIndex& index) override;

private:
    /// Where the cell offers an intact replica; empty if it does not.
    QRect linkRect(const QModelIndex& index, QRect cell) const;

    const RecordListModel& model_;
};

} // namespace ui
