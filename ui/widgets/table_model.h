#pragma once
// The base of flat tables: a model says how many rows and columns it has, and what heads each column.

#include <QAbstractTableModel>

namespace ui {

class TableModel : public QAbstractTableModel {
public:
    using QAbstractTableModel::QAbstractTableModel;

    int rowCount(const QModelIndex& parent = {}) const final { return parent.isValid() ? 0 : static_cast<int>(rows()); }
    int columnCount(const QModelIndex& parent = {}) const final { return parent.isValid() ? 0 : columns(); }
    QVariant headerData(int section, Qt::Orientation orientation, int role) const final
    {
        if (orientation != Qt::Horizontal || section < 0 || section >= columns()) {
            return {};
        }

        const Head shown = head(section);
        switch (role) {
        case Qt::TextAlignmentRole:
            return (shown.alignment | Qt::AlignVCenter).toInt();
        case Qt::DisplayRole:
            return shown.title;
        case Qt::AccessibleTextRole:
            return shown.spoken.isEmpty() ? QVariant() : QVariant(shown.spoken);
        default:
            return {};
        }
    }
    /// Any text may have changed.
    void retranslate()
    {
        emit headerDataChanged(Qt::Horizontal, 0, columns() - 1);
        if (rows() > 0) {
            emit dataChanged(index(0, 0), index(rowCount() - 1, columns() - 1));
        }
    }

protected:
    struct Head {
        QString title;
        Qt::Alignment alignment = Qt::AlignLeft;
        QString spoken = {}; // for a title that is no word
    };

    virtual std::size_t rows() const = 0;
    virtual int columns() const = 0;
    virtual Head head(int column) const = 0;
};

} // namespace ui
