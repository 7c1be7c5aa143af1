#include "ui/plan/plan_table.h"

#include <QApplication>
#include <QCheckBox>
#include <QPainter>
#include <QStyle>

#include "ui/overview/loss_rows.h"
#include "ui/widgets/fonts.h"
#include "ui/widgets/row_table.h"
#include "ui/widgets/style_paint.h"
#include "ui/widgets/widgets.h"

namespace ui {

namespace {

constexpr int kMostRowsOfPlan = 8;
constexpr int kCheckBoxLeft = 16;

/// The style rings the label of a check box, and this one has none.
void showFocusAround(QCheckBox& box)
{
    QWidget* const holder = box.parentWidget();
    onEvent(holder, {QEvent::Paint}, [holder, &box] {
        if (box.hasFocus()) {
            const int side = box.style()->pixelMetric(QStyle::PM_IndicatorWidth) + scaled(8);
            QPainter painter(holder);
            drawFocus(&painter, {box.x() - scaled(4), box.geometry().center().y() - side / 2 + 1, side, side}, false);
        }
    });
    QObject::connect(qApp, &QApplication::focusChanged, holder, qOverload<>(&QWidget::update));
}

} // namespace

PlanTable::PlanTable(QWidget* parent)
    : QWidget(parent)
    , list_(new ProblemList(this))
{
    layColumn(this, {list_});
    list_->table().setObjectName(QStringLiteral("plan.table"));
    list_->table().setSelectionMode(QAbstractItemView::NoSelection);
    list_->table().setFocusPolicy(Qt::NoFocus); // the check boxes take it
    list_->setMostRows(kMostRowsOfPlan);
    hide();
}

void PlanTable::setRows(const std::vector<core::LossRow>& rows, const std::set<std::string>& leftOut)
{
    setVisible(!rows.empty());
    core::LossTable table{.rows = rows, .total = {.place = core::sentence(TR("Total"))}};
    std::size_t repaired = 0;
    for (const core::LossRow& row : rows) {
        if (!leftOut.contains(row.partition)) {
            table.total.add(row);
            ++repaired;
        }
    }

    std::vector<ProblemList::Row> shown = rowsOfTable(table, /*isUnfolded=*/true);
    for (std::size_t number = 0; number < rows.size(); ++number) {
        shown[number].kind = ProblemList::Row::Kind::Choice;
        if (leftOut.contains(rows[number].partition)) {
            shown[number].outcome = tr("Left out");
            shown[number].outcomeLook = Look::Info;
        }
    }
    list_->setRows(shown);

    for (std::size_t number = 0; number < rows.size(); ++number) {
        const std::string& partition = rows[number].partition;
        const QModelIndex cell = list_->table().model()->index(static_cast<int>(number), ProblemList::Label);
        if (list_->table().indexWidget(cell) != nullptr) { // the rows are as they were
            continue;
        }
        auto* const holder = new QWidget;
        auto* const box = new QCheckBox(holder);
        box->setAccessibleName(tr("Repair %1").arg(shown[number].partition));
        box->setChecked(!leftOut.contains(partition));
        box->setEnabled(!box->isChecked() || repaired > 1); // a repair of no partition would be one of all
        layRow(holder, {box, boxStretch()}, {scaled(kCheckBoxLeft), 0, 0, 0});
        list_->table().setIndexWidget(cell, holder);
        showFocusAround(*box);

        // Queued, because the new rows delete this box.
        connect(
            box, &QCheckBox::toggled, this, [this, partition](bool isOn) { emit toggled(partition, isOn); },
            Qt::QueuedConnection);
    }
}

} // namespace ui
