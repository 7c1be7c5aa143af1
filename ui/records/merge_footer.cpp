#include "ui/records/merge_footer.h"

#include "ui/records/record_delegate.h"
#include "ui/records/record_list_model.h"
#include "ui/widgets/fonts.h"
#include "ui/widgets/style_paint.h"
#include "ui/widgets/widgets.h"
#include "ui/widgets/words.h"

namespace ui {

namespace {

constexpr int kFooterHeight = 21;
constexpr int kFooterMargin = 12;

} // namespace

MergeFooter::MergeFooter(QWidget* parent)
    : QWidget(parent)
{
    setObjectName(QStringLiteral("log.footer"));
    setGround(this, Tint::Base, Qt::TopEdge);
}

/// Rows have numbers only near an end of the list, since nothing counts those that a jump has passed over.
QString MergeFooter::positionOf(const RecordListModel& model, int first, int end, std::optional<std::int64_t> total)
{
    if (first >= end) {
        return {};
    }
    if (model.hasStart() && model.hasEnd()) {
        total = model.rowCount();
    }
    if (!model.hasStart() && !(model.hasEnd() && total >= model.rowCount())) {
        return tr("At %1 % of the topic").arg(qRound(100 * model.at(first).share));
    }

    const std::int64_t notHeld = model.hasStart() ? 0 : total.value_or(0) - model.rowCount();
    const QString from = formatCount(notHeld + first + 1);
    const QString to = formatCount(notHeld + end);
    return total ? tr("Rows %1 to %2 of %3").arg(from, to, formatCount(*total)) : tr("Rows %1 to %2").arg(from, to);
}

void MergeFooter::describe(const RecordListModel& model, int first, int room, std::optional<std::int64_t> total)
{
    const int end = std::min(first + room, model.rowCount());
    position_ = positionOf(model, first, end, total);
    mark_.clear();
    for (int row = first; row < end && mark_.isEmpty(); ++row) {
        mark_ = model.olderMark(row);
    }
    legend_ = mark_.isEmpty() ? QString() : RecordListModel::olderLegend();

    setAccessibleName(paragraphOf({position_, legend_}));
    setFixedHeight(scaled(kFooterHeight));
    setVisible(model.isMerged());
    update();
}

void MergeFooter::paintEvent(QPaintEvent* /*event*/)
{
    QPainter painter(this);
    const QColor ink = Tints::current().color(Tint::Text2);
    const QFontMetrics metrics(secondaryFont());
    QRect area = rect().adjusted(kFooterMargin, 1, -kFooterMargin, 0);
    drawElided(&painter, area, position_, secondaryFont(), ink);
    if (mark_.isEmpty()) {
        return;
    }

    const int afterPosition = area.left() + metrics.horizontalAdvance(position_) + kFooterMargin;
    area.setLeft(std::max(afterPosition, area.right() - chipWidth(mark_) - metrics.horizontalAdvance(legend_) - 1));
    drawElided(&painter, paintChip(painter, area, mark_), legend_, secondaryFont(), ink);
}

} // namespace ui
