// Paints a cell of the record list in two passes: the style draws the background and plain text, and the rest is drawn
// on top. The bracket is a line in the first column that joins the rows of one batch. The content of a key, a value or
// headers is a MarkedText, which paints its own highlights. The Value cell of a corrupt row ends in a link (the model's
// intactOffer()) if another replica has those records intact. That of an unverified record says so, unless the Batch
// column is there to say it.

#include "ui/records/record_delegate.h"

#include <QMouseEvent>
#include <QPainter>
#include <QTableView>

#include "ui/records/record_list_model.h"
#include "ui/widgets/fonts.h"
#include "ui/widgets/harm_paint.h"
#include "ui/widgets/style_paint.h"
#include "ui/widgets/words.h"

namespace ui {

namespace {

constexpr int kTextMargin = 4;
constexpr int kSignWidth = 18;
constexpr int kRowChipPadding = 6;

void paintBracket(QPainter& painter, const QRect& cell, bool opens, bool closes)
{
    const int x = cell.center().x() - scaled(1);
    const int top = opens ? cell.top() + scaled(5) : cell.top();
    const int bottom = closes ? cell.bottom() - scaled(5) : cell.bottom();
    painter.setPen(Tints::current().color(Tint::LineStrong));
    painter.drawLine(x, top, x, bottom);
    if (opens) {
        painter.drawLine(x, top, x + scaled(5), top);
    }
    if (closes) {
        painter.drawLine(x, bottom, x + scaled(5), bottom);
    }
}

/// Draws a flag for a marker, a cross for an aborted transaction, a dot for a committed one and a ring for an open one.
void paintOutcome(QPainter& painter, const QRect& cell, const core::BatchRow& batch, const QColor& ink)
{
    const double radius = scaled(7) / 2.0;
    painter.translate(cell.left() + scaled(kSignWidth) / 2.0 + 2, cell.center().y() + 1);
    painter.scale(radius, radius);
    painter.setRenderHint(QPainter::Antialiasing);
    painter.setPen(QPen(ink, 0.4, Qt::SolidLine, Qt::RoundCap, Qt::RoundJoin));
    if (batch.header.isControl()) {
        painter.drawPolyline(QPolygonF({{-1, 1.4}, {-1, -1.3}, {1.1, -1.3}, {0.5, -0.5}, {1.1, 0.3}, {-1, 0.3}}));
    } else if (batch.transaction == core::TxnOutcome::Aborted) {
        painter.drawLines({QLineF(-1, -1, 1, 1), QLineF(-1, 1, 1, -1)});
        // An unknown outcome gets no sign.
    } else if (batch.transaction != core::TxnOutcome::Unknown) {
        painter.setBrush(batch.transaction == core::TxnOutcome::Committed ? QBrush(ink) : QBrush());
        painter.drawEllipse(QPointF(), 0.9, 0.9);
    }
}

/// Writes a remark at the end of `area`, and returns the rest of it.
QRect paintRemark(QPainter& painter, QRect area, const QString& remark)
{
    const QFont before = painter.font();
    painter.setFont(secondaryFont());
    painter.setPen(Tints::current().foreground(lookOf(core::Harm::Corrupt)));
    painter.drawText(area, Qt::AlignRight | Qt::AlignVCenter, remark);
    area.setRight(area.right() - painter.fontMetrics().horizontalAdvance(remark) - 2 * kTextMargin);
    painter.setFont(before);
    return area;
}

/// A narrow cell has only the time of day, and its tool tip the date.
MarkedText timeCell(const QString& time, const QString& marked, const QFontMetrics& metrics, int width)
{
    MarkedText cell{.text = metrics.horizontalAdvance(time) > width ? time.section(u' ', -1) : time};
    const qsizetype timeOfDay = cell.text.indexOf(u' ') + 1;
    for (const qsizetype start : {qsizetype{0}, timeOfDay}) {
        if (!marked.isEmpty() && cell.matches.empty() && QStringView(cell.text).sliced(start).startsWith(marked)) {
            cell.matches.emplace_back(start, start + marked.size());
        }
    }
    return cell;
}

} // namespace

int chipWidth(const QString& words)
{
    return QFontMetrics(bold(smallFont())).horizontalAdvance(words) + 3 * kRowChipPadding;
}

QRect paintChip(QPainter& painter, QRect area, const QString& words)
{
    const Tints tints = Tints::current();
    const int height = QFontMetrics(smallFont()).height() + 2;
    const QRect chip(area.left(), area.center().y() + 1 - height / 2,
                     std::min(chipWidth(words) - kRowChipPadding, area.width()), height);
    drawRounded(&painter, chip, Qt::NoPen, tints.color(Tint::Line), 3);
    drawElided(&painter, chip, words, bold(smallFont()), tints.color(Tint::Text), Qt::AlignHCenter);
    area.setLeft(area.left() + chipWidth(words));
    return area;
}

QRect RecordDelegate::linkRect(const QModelIndex& index, QRect cell) const
{
    const QString offer = index.column() == RecordListModel::Value ? model_.intactOffer(index.row()) : QString();
    cell.setLeft(
        std::max(cell.left(), cell.right() - QFontMetrics(bodyFont()).horizontalAdvance(offer) - 4 * kTextMargin));
    return offer.isEmpty() ? QRect() : cell;
}

bool RecordDelegate::editorEvent(QEvent* event, QAbstractItemModel*, const QStyleOptionViewItem& option,
                                 const QModelIndex& index)
{
    const auto* const click = event->type() == QEvent::MouseButtonRelease ? static_cast<QMouseEvent*>(event) : nullptr;
    if (click != nullptr && click->button() == Qt::LeftButton && linkRect(index, option.rect).contains(click->pos())) {
        emit linkClicked(index.row());
    }
    return false;
}

void RecordDelegate::paint(QPainter* painter, const QStyleOptionViewItem& option, const QModelIndex& index) const
{
    QStyleOptionViewItem cell = option;
    initStyleOption(&cell, index);
    cell.state.setFlag(QStyle::State_HasFocus, false); // the row is what is current
    const ListRow& row = model_.at(index.row());
    const QColor ink = cell.palette.color(QPalette::Text);
    cell.palette.setColor(QPalette::HighlightedText, ink);

    // The style draws the cell first. Text that is drawn below, with marks or a sign, is taken away from it.
    const bool outcome = index.column() == RecordListModel::Transaction && !cell.text.isEmpty();
    // The style draws the sign of a pin and the key after it.
    const MarkedText* const content = cell.icon.isNull() ? model_.contentAt(index.row(), index.column()) : nullptr;
    const bool isTime = index.column() == RecordListModel::Time;
    const bool isDeleted = index.column() == RecordListModel::Value && model_.isDeleted(index.row());
    const QString text =
        outcome || isTime || isDeleted || content != nullptr ? std::exchange(cell.text, {}) : QString();
    const auto* const table = qobject_cast<const QTableView*>(cell.widget);
    const bool saysUnverified = index.column() == RecordListModel::Value && row.kind == ListRow::Kind::Record &&
                                row.isCorrupt() && table != nullptr && table->isColumnHidden(RecordListModel::Batch);
    if (index.column() == RecordListModel::Partition) {
        cell.textElideMode = Qt::ElideMiddle; // long names differ at their ends
    }
    const QRect link = linkRect(index, cell.rect);
    if (!link.isEmpty()) {
        const int room = link.left() - cell.rect.left() - scaled(2 * kSignWidth);
        cell.text = QFontMetrics(cell.font).elidedText(cell.text, Qt::ElideRight, room);
    }
    cell.widget->style()->drawControl(QStyle::CE_ItemViewItem, &cell, painter, cell.widget);

    painter->save();
    if (!link.isEmpty()) {
        painter->setFont(bodyFont());
        painter->setPen(Tints::current().color(Tint::Accent));
        painter->drawText(link, Qt::AlignCenter, model_.intactOffer(index.row()));
    }
    painter->setFont(cell.font);
    QRect area = cell.rect.adjusted(kTextMargin, 0, -kTextMargin, 0);
    if (saysUnverified) {
        area = paintRemark(*painter, area, index.siblingAtColumn(RecordListModel::Batch).data().toString());
    }
    if (isDeleted) {
        const QString rest = row.meaning.empty() ? tr("tombstone") : localized(row.meaning);
        drawElided(painter, paintChip(*painter, area, text), rest, cell.font, ink);
    } else if (content != nullptr) {
        content->paint(*painter, area, ink);
    } else if (isTime) {
        const QFontMetrics metrics = painter->fontMetrics();
        const MarkedText time = timeCell(text, model_.listing().markedTime, metrics, area.width());
        time.paint(*painter, area, ink);
        if (const QString mark = model_.olderMark(index.row()); !mark.isEmpty()) {
            paintChip(*painter, area.adjusted(metrics.horizontalAdvance(time.text) + kRowChipPadding, 0, 0, 0), mark);
        }
    } else if (outcome) {
        MarkedText{text}.paint(*painter, area.adjusted(scaled(kSignWidth), 0, 0, 0), ink);
        paintOutcome(*painter, cell.rect, row.batch, ink);
    } else if (index.column() == RecordListModel::Bracket && row.isBatch() && model_.listing().sortColumn < 0) {
        // continues() tells whether the row before (-1) or after (1) belongs to the same batch.
        paintBracket(*painter, cell.rect, !model_.continues(index.row(), -1), !model_.continues(index.row(), 1));
    }
    painter->restore();

    if (model_.endsDay(index.row())) {
        painter->fillRect(QRect(cell.rect.left(), cell.rect.bottom(), cell.rect.width(), 1),
                          Tints::current().color(Tint::LineStrong));
    }
}

} // namespace ui
