#pragma once
// An offset over time, as steps. It can be read with the pointer or the keys, and shown as a table.

#include <QWidget>

#include "core/records/statistics/index_density.h"

class QBoxLayout;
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
    void addButton(QWidget* button);

private:
    class Plot;
    void refresh();

    QLabel* title_;
    ElidedLabel* subtitle_;
    QPushButton* listed_; // checked while the table replaces the plot
    QBoxLayout* header_;
    Plot* plot_;
    RowTable* table_;
    QStandardItemModel* model_;
};

} // namespace ui
