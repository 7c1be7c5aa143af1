#include "ui/size/size_table.h"

#include <QMouseEvent>
#include <QPainter>

#include <algorithm>
#include <utility>

#include "ui/look/fonts.h"
#include "ui/look/section_header.h"
#include "ui/look/style_paint.h"
#include "ui/look/widgets.h"

namespace ui {

namespace {

constexpr int kTableHeadHeight = 24;
constexpr int kTableFootHeight = 28;
constexpr int kTableColumnGap = 28;
constexpr int kSizeRowHeight = 21;

QFont cellFont(const SizeTable::Column& column)
{
    if (!column.fixedFont) {
        return bodyFont();
    }
    QFont font = fixedFont();
    font.setPixelSize(QFontInfo(secondaryFont()).pixelSize());
    return font;
}

int rowsTop()
{
    return scaled(kTableHeadHeight + 2);
}

} // namespace

SizeTable::SizeTable(const char* name, QWidget* parent)
    : QWidget(parent)
{
    setSpokenValue(this, QAccessible::List, [this] {
        const QString row = rowAt(current_).cells.join(QStringLiteral(", "));
        return current_ < shownRows() ? row : content_.footnote + u' ' + row;
    });
    setObjectName(QLatin1String(name));
    setMouseTracking(true);
    setFocusPolicy(Qt::TabFocus);
    onToolTip(this, [this](const QPoint& point) -> QString {
        // Any text can be elided, so each line has its whole text as a tool tip.
        const QString separator = QStringLiteral(" · ");
        if (point.y() < rowsTop()) {
            QStringList titles;
            for (const Column& column : content_.columns) {
                titles << column.title;
            }
            return titles.join(separator);
        }
        for (int row = 0; row < shownRows(); ++row) {
            if (rowRect(row).contains(point)) {
                return rowAt(row).cells.join(separator);
            }
        }
        if (rowRect(shownRows()).contains(point)) {
            return QString(content_.footnote + u' ' + content_.footnoteLink.cells.value(0)).trimmed();
        }
        return {};
    });
}

void SizeTable::setContent(Content content)
{
    content_ = std::move(content);
    current_ = 0;
    hovered_ = -1;
    updateGeometry();
    update();
}

QSize SizeTable::minimumSizeHint() const
{
    return {scaled(200), rowsTop() + content_.leastRows * scaled(kSizeRowHeight) + scaled(kTableFootHeight)};
}

int SizeTable::shownRows() const
{
    const int room = height() - rowsTop() - scaled(kTableFootHeight);
    return std::clamp(room / scaled(kSizeRowHeight), 0, static_cast<int>(content_.rows.size()));
}

const SizeTable::Row& SizeTable::rowAt(int row) const
{
    return row < shownRows() ? content_.rows[static_cast<std::size_t>(row)] : content_.footnoteLink;
}

QRect SizeTable::rowRect(int row) const
{
    const int side = scaled(kSectionMargin);
    if (row >= shownRows()) {
        return {side, height() - scaled(kTableFootHeight), width() - 2 * side, scaled(kTableFootHeight - 6)};
    }
    return {side, rowsTop() + row * scaled(kSizeRowHeight), width() - 2 * side, scaled(kSizeRowHeight)};
}

int SizeTable::linkAt(const QPoint& point) const
{
    for (int row = 0; row <= shownRows(); ++row) {
        if (rowRect(row).contains(point) && rowAt(row).open) {
            return row;
        }
    }
    return -1;
}

void SizeTable::open(int row)
{
    // A copy, because opening another page can replace the content.
    if (const std::function<void()> action = rowAt(row).open) {
        action();
    }
}

std::vector<int> SizeTable::columnWidths() const
{
    std::vector<int> widths;
    int rest = rowRect(0).width() + scaled(kTableColumnGap);
    for (const Column& column : content_.columns) {
        const QFontMetrics metrics(cellFont(column));
        int widest = QFontMetrics(bold(secondaryFont())).horizontalAdvance(column.title);
        for (int row = 0; row < shownRows(); ++row) {
            widest = std::max(widest, metrics.horizontalAdvance(rowAt(row).cells.value(std::ssize(widths))));
        }
        widths.push_back(column.stretches ? 0 : widest + 2);
        rest -= widths.back() + scaled(kTableColumnGap);
    }
    // The width 0 stands for the column that stretches.
    std::ranges::replace(widths, 0, std::max(rest, scaled(kTableColumnGap)));
    return widths;
}

void SizeTable::paintRow(QPainter& painter, int row, const std::vector<int>& widths) const
{
    const Tints tints = Tints::current();
    const Row& shown = rowAt(row);
    QRectF cell = rowRect(row);
    for (std::size_t index = 0; index < widths.size(); ++index) {
        const Column& column = content_.columns[index];
        cell.setWidth(widths[index]);

        QRectF text = cell;
        if (shown.share && index + 1 == widths.size()) {
            const double room = cell.width() - fontMetrics().horizontalAdvance(QStringLiteral("100 %")) - scaled(10);
            // The largest share gets the whole room, however small it is, down to 1 %.
            const double largest = std::ranges::max(content_.rows, {}, &Row::share).share.value_or(0);
            const double length = std::max(2.0, room * *shown.share / std::max(largest, 0.01));
            painter.fillRect(QRectF(cell.left(), cell.center().y() - scaled(6), length, scaled(12)),
                             tints.color(shown.standsOut ? Tint::Accent : Tint::SegmentOutline));
            text.setLeft(cell.left() + length + scaled(7));
        }

        QFont font = cellFont(column);
        font.setUnderline(index == 0 && row == hovered_);
        const Tint ink = index == 0 ? Tint::Accent : Tint::Text;
        drawElided(&painter, text, shown.cells.value(static_cast<qsizetype>(index)), font,
                   tints.color(shown.open ? ink : Tint::Disabled), column.alignment);
        cell.translate(widths[index] + scaled(kTableColumnGap), 0);
    }
}

void SizeTable::paintFootnote(QPainter& painter) const
{
    const Tints tints = Tints::current();
    QRectF line = rowRect(shownRows());
    drawElided(&painter, line, content_.footnote, secondaryFont(), tints.color(Tint::Text2));

    line.setLeft(line.left() + QFontMetricsF(secondaryFont()).horizontalAdvance(content_.footnote + u' '));
    QFont font = secondaryFont();
    font.setUnderline(hovered_ == shownRows());
    drawElided(&painter, line, content_.footnoteLink.cells.value(0), font, tints.color(Tint::Accent));
}

void SizeTable::paintEvent(QPaintEvent*)
{
    const Tints tints = Tints::current();
    QPainter painter(this);
    const QRectF inner = rect().adjusted(scaled(kSectionMargin), 0, -scaled(kSectionMargin), 0);

    const std::vector<int> widths = columnWidths();
    QRectF head(inner.left(), 0, 0, scaled(kTableHeadHeight));
    for (std::size_t index = 0; index < widths.size(); ++index) {
        const Column& column = content_.columns[index];
        head.setWidth(widths[index]);
        drawElided(&painter, head, column.title, bold(secondaryFont()), tints.color(Tint::Text2), column.alignment);
        head.translate(widths[index] + scaled(kTableColumnGap), 0);
    }
    painter.fillRect(QRectF(inner.left(), head.bottom(), inner.width(), 1), tints.color(Tint::Line));

    for (int row = 0; row < shownRows(); ++row) {
        paintRow(painter, row, widths);
    }
    paintFootnote(painter);
    if (hasFocus() && window()->testAttribute(Qt::WA_KeyboardFocusChange)) {
        drawFocus(&painter, rowRect(current_).adjusted(-5, 0, 5, 0), false);
    }
}

void SizeTable::mouseMoveEvent(QMouseEvent* event)
{
    const int link = linkAt(event->pos());
    if (std::exchange(hovered_, link) != link) {
        setCursor(link >= 0 ? Qt::PointingHandCursor : Qt::ArrowCursor);
        update();
    }
}

void SizeTable::mouseReleaseEvent(QMouseEvent* event)
{
    if (const int link = linkAt(event->pos()); link >= 0 && event->button() == Qt::LeftButton) {
        current_ = link;
        open(link);
    }
}

void SizeTable::leaveEvent(QEvent*)
{
    hovered_ = -1;
    update();
}

void SizeTable::keyPressEvent(QKeyEvent* event)
{
    const int last = std::max(0, shownRows() - (content_.footnoteLink.open ? 0 : 1));
    switch (event->key()) {
    case Qt::Key_Up:
    case Qt::Key_Down:
        current_ = std::clamp(current_ + (event->key() == Qt::Key_Up ? -1 : 1), 0, last);
        window()->setAttribute(Qt::WA_KeyboardFocusChange);
        update();
        break;
    case Qt::Key_Return:
    case Qt::Key_Enter:
    case Qt::Key_Space:
        open(current_);
        break;
    default:
        event->ignore();
    }
}

} // namespace ui
