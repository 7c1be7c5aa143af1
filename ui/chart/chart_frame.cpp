#include "ui/chart/chart_frame.h"

#include <QHeaderView>
#include <QLabel>
#include <QPushButton>
#include <QStackedWidget>
#include <QStandardItemModel>

#include "ui/chart/chart_plot.h"
#include "ui/look/elided_label.h"
#include "ui/look/fonts.h"
#include "ui/look/icons.h"
#include "ui/look/row_table.h"
#include "ui/look/widgets.h"

namespace ui {

namespace {

constexpr int kButtonHeight = 26;
constexpr int kSaveWidth = 32;

} // namespace

ChartFrame::ChartFrame(QWidget* parent)
    : QWidget(parent)
    , title_(new QLabel(this))
    , subtitle_(new ElidedLabel(this))
    , tableButton_(newButton(this, "chart.table", [this] { showContent(); }))
    , saveButton_(newButton(this, "chart.save", [this] { plot_->askToSave(); }))
    , stack_(new QStackedWidget(this))
    , plot_(new ChartPlot(this))
    , table_(new RowTable(this))
    , model_(new QStandardItemModel(0, 3, this))
{
    QBoxLayout* const header = layRow(nullptr, {title_, {subtitle_, 1}, tableButton_, saveButton_}, {12, 6, 10, 2}, 8);
    layColumn(this, {header, {stack_, 1}}, {0, 0, 0, 4});
    setGround(this, Tint::Base);
    table_->setModel(model_);
    table_->setWidths({22, 16, 16});
    table_->setEditTriggers(QAbstractItemView::NoEditTriggers);
    table_->horizontalHeader()->setDefaultAlignment(Qt::AlignRight | Qt::AlignVCenter);
    stack_->addWidget(plot_);
    stack_->addWidget(table_);
    tableButton_->setCheckable(true);
    saveButton_->setIcon(icon(QStringLiteral("export")));
    connect(plot_, &ChartPlot::failed, subtitle_, &ElidedLabel::setText);
    retranslate();
    onRestyle(this, [this] { retranslate(); });
}

void ChartFrame::setTitle(const QString& title, const QString& subtitle, const QStringList& heads)
{
    model_->setHorizontalHeaderLabels(heads);
    title_->setText(title);
    subtitle_->setText(subtitle);
    plot_->setAccessibleName(title);
    table_->setAccessibleName(title);
}

void ChartFrame::setData(const ChartData& chart)
{
    plot_->setData(chart);
    showContent();
}

void ChartFrame::showContent()
{
    const ChartData& chart = plot_->data();
    const bool listed = tableButton_->isChecked();
    stack_->setCurrentWidget(listed ? static_cast<QWidget*>(table_) : plot_);
    model_->setRowCount(0);
    for (auto at = chart.points.begin(); listed && at != chart.points.end(); ++at) {
        QList<QStandardItem*> row;
        // A step of 1: every digit counts in a table.
        for (const QString& text : {chart.xWords(at->x, 1), chart.yWords(at->min, 1), chart.yWords(at->max, 1)}) {
            row.push_back(new QStandardItem(text));
            row.back()->setTextAlignment(Qt::AlignRight | Qt::AlignVCenter);
            row.back()->setFont(fixedFont());
        }
        model_->appendRow(row);
    }
}

void ChartFrame::retranslate()
{
    tableButton_->setText(tr("Table"));
    tableButton_->setToolTip(tr("Show the data as a table"));
    saveButton_->setToolTip(tr("Save as PNG or SVG…"));
    saveButton_->setAccessibleName(tr("Save image…"));
    title_->setFont(bold(bodyFont()));
    setQuiet(subtitle_, secondaryFont());
    for (QPushButton* button : {tableButton_, saveButton_}) {
        button->setFixedHeight(scaled(kButtonHeight));
    }
    saveButton_->setFixedWidth(scaled(kSaveWidth));
}

} // namespace ui
