#pragma once
// A chart with its title, and what one can do with it: see its numbers as a table, save its picture, copy it. This
// header names nothing of Qt Charts.

#include <QWidget>

#include "ui/chart/chart_data.h"

class QLabel;
class QPushButton;
class QStackedWidget;
class QStandardItemModel;

namespace ui {

class ChartPlot;
class ElidedLabel;
class RowTable;

class ChartFrame : public QWidget {
    Q_OBJECT
public:
    explicit ChartFrame(QWidget* parent);

    /// `heads` of the table: x, and the smallest and largest y.
    void setTitle(const QString& title, const QString& subtitle, const QStringList& heads);
    void setData(const ChartData& chart);

private:
    void retranslate();
    void showContent();

    QLabel* title_;
    ElidedLabel* subtitle_;
    QPushButton* tableButton_;
    QPushButton* saveButton_;
    QStackedWidget* stack_;
    ChartPlot* plot_;
    RowTable* table_;
    QStandardItemModel* model_;
};

} // namespace ui
