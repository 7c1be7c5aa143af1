#pragma once
// An offset over time, as steps. It can be read with the pointer or the keys, shown as a table, and saved.

#include <QWidget>

#include "core/insight/index_density.h"

class QLabel;
class QPushButton;
class QStandardItemModel;

namespace ui {

class ElidedLabel;
class RowTable;

class HistoryChart : public QWidget {
    Q_OBJECT
public:
    explicit HistoryChart(QWidget* parent);

    /// `points`: at least two, with rising times. A value holds until the next one.
    void setHistory(const QString& title, const QString& subtitle, const std::vector<core::MinMax>& points);

private:
    class Plot;
    void refresh();

    QLabel* title_;
    ElidedLabel* subtitle_;
    QPushButton* listed_; // checked while the table replaces the plot
    QWidget* save_;
    Plot* plot_;
    RowTable* table_;
    QStandardItemModel* model_;
};

} // namespace ui
