#include "ui/chart/chart_plot.h"

#include <QAccessible>
#include <QKeyEvent>
#include <QPainter>
#include <QtCharts/QLineSeries>

#include <algorithm>
#include <cmath>

#include "ui/look/fonts.h"
#include "ui/look/style_paint.h"
#include "ui/look/widgets.h"
#include "ui/look/words.h"

namespace ui {

QString timeTick(std::int64_t ms, std::int64_t step)
{
    constexpr std::int64_t kDay = 86'400'000;
    const QString whole = formatTime(ms); // 2025-11-28 09:00:00.000
    if (step == 1 || whole.size() < 23) {
        return whole;
    }
    return step >= kDay ? formatTimeShort(ms) : step >= 60'000 ? whole.left(16) : whole.mid(11, step >= 1000 ? 8 : 12);
}

ValueRange valueRange(const std::vector<core::MinMax>& points)
{
    if (points.empty()) {
        return {};
    }
    ValueRange range{points.front().min, points.front().max};
    for (const core::MinMax& column : points) {
        range.from = std::min(range.from, column.min);
        range.to = std::max(range.to, column.max);
    }
    return TimelineScale(range, 0, 1).range(); // a scale widens a range of one value
}

ChartPlot::ChartPlot(QWidget* parent)
    : ChartCanvas(parent)
    , line_(new QLineSeries(this))
{
    setSpokenValue(this, QAccessible::Chart, [this] { return spokenValue(); });
    setRenderHint(QPainter::Antialiasing);
    setMinimumSize(180, 80);
    addSeries(line_);
    setRanges({0, 0, 1, 1});
    onRestyle(this, [this] { arrange(); });
}

void ChartPlot::setData(ChartData data)
{
    data_ = std::move(data);
    current_.reset();
    const TimelineScale x(data_.x, 0, 1);
    const TimelineScale y(data_.y, 0, 1);
    QList<QPointF> steps;
    for (const core::MinMax& column : data_.points) {
        if (!steps.isEmpty()) {
            steps.back().setX(x.pixelOf(column.x));
        }
        steps << QPointF(x.pixelOf(column.x), y.pixelOf(column.max)) << QPointF(1, y.pixelOf(column.max));
    }
    line_->replace(steps);
    arrange();
}

std::vector<std::int64_t> ChartPlot::yTicks() const
{
    return roundValues(yScale(), scaled(34));
}

void ChartPlot::arrange()
{
    const QFontMetricsF metrics(smallFont());
    const double bottom = metrics.height() + 10;
    plot_ =
        QRectF(0, metrics.height() / 2 + 2, viewport()->width(), viewport()->height() - bottom - metrics.height() / 2);
    double widest = 0;
    const std::vector<std::int64_t> ticks = yTicks();
    const std::int64_t step = ticks.size() > 1 ? ticks[1] - ticks[0] : 2;
    for (const std::int64_t tick : ticks) {
        widest = std::max(widest, data_.yWords ? metrics.horizontalAdvance(data_.yWords(tick, step)) : 0);
    }
    plot_.setLeft(widest + 14);
    plot_.setRight(viewport()->width() - 14);
    if (plot_.width() > 1 && plot_.height() > 1) {
        chart()->setPlotArea(plot_);
    }
    line_->setPen(QPen(Tints::current().color(Tint::Series1), 2));
    viewport()->update();
}

void ChartPlot::resizeEvent(QResizeEvent* event)
{
    QChartView::resizeEvent(event);
    arrange();
}

void ChartPlot::drawBackground(QPainter* painter, const QRectF& rect)
{
    const Tints tints = Tints::current();
    painter->fillRect(rect, tints.color(Tint::Base));
    if (data_.points.empty()) {
        return;
    }
    painter->setFont(smallFont());
    painter->setRenderHint(QPainter::Antialiasing, false);
    const QFontMetricsF metrics(painter->font());
    const std::vector<std::int64_t> rows = yTicks();
    const std::int64_t rowStep = rows.size() > 1 ? rows[1] - rows[0] : 2;
    for (const std::int64_t tick : rows) {
        const double y = std::floor(yOf(tick)) + 0.5;
        painter->setPen(QPen(tints.color(Tint::Line), 1));
        painter->drawLine(QPointF(plot_.left(), y), QPointF(plot_.right(), y));
        drawElided(painter, QRectF(0, y - metrics.height(), plot_.left() - 7, 2 * metrics.height()),
                   data_.yWords(tick, rowStep), smallFont(), tints.color(Tint::Text2), Qt::AlignRight);
    }
    const auto width = [&](std::int64_t value) {
        return data_.xWords ? metrics.horizontalAdvance(data_.xWords(value, 2)) : 0;
    };
    const double each = std::max({width(data_.x.from), width(data_.x.to), 50.0}) + scaled(26);
    const std::vector<std::int64_t> columns = roundValues(xScale(), each);
    const std::int64_t columnStep = columns.size() > 1 ? columns[1] - columns[0] : 2;
    for (const std::int64_t tick : columns) {
        const double x = std::floor(xOf(tick)) + 0.5;
        painter->setPen(QPen(tints.color(Tint::Line), 1));
        painter->drawLine(QPointF(x, plot_.top()), QPointF(x, plot_.bottom()));
        painter->setPen(tints.color(Tint::Text2));
        const QString words = data_.xWords(tick, columnStep);
        const double half = metrics.horizontalAdvance(words) / 2;
        const double centre = std::min(x, viewport()->width() - half - 2);
        painter->drawText(QPointF(centre - half, plot_.bottom() + metrics.ascent() + 5), words);
    }
    painter->setPen(QPen(tints.color(Tint::LineStrong), 1));
    painter->drawLine(QPointF(std::floor(plot_.left()) + 0.5, plot_.top()),
                      QPointF(std::floor(plot_.left()) + 0.5, plot_.bottom()));
    painter->drawLine(QPointF(plot_.left(), std::floor(plot_.bottom()) + 0.5),
                      QPointF(plot_.right(), std::floor(plot_.bottom()) + 0.5));
    painter->setRenderHint(QPainter::Antialiasing);
}

void ChartPlot::drawCrosshair(QPainter& painter)
{
    if (!current_) {
        return;
    }
    const Tints tints = Tints::current();
    const core::MinMax& column = data_.points[*current_];
    const double x = xOf(column.x);
    const double y = yOf(column.max);
    painter.setPen(QPen(tints.color(Tint::Accent), 1));
    painter.drawLine(QPointF(x, plot_.top()), QPointF(x, plot_.bottom()));
    painter.setBrush(tints.color(Tint::Accent));
    painter.setPen(QPen(tints.color(Tint::Base), 1));
    painter.drawEllipse(QPointF(x, y), 4, 4);
    painter.setFont(bold(smallFont()));
    const QString words = data_.describe(column);
    const QFontMetricsF metrics(painter.font());
    const double width = metrics.horizontalAdvance(words) + 16;
    const double left = std::clamp(x + 10 + width > plot_.right() ? x - 10 - width : x + 10, plot_.left(),
                                   std::max(plot_.left(), plot_.right() - width));
    const QRectF box(left, plot_.top() + 4, width, metrics.height() + 8);
    drawRounded(&painter, box, tints.color(Tint::LineStrong), tints.color(Tint::Raised), 4);
    painter.setPen(tints.color(Tint::Text));
    painter.drawText(box.adjusted(8, 0, 0, 0), Qt::AlignVCenter | Qt::TextSingleLine, words);
}

void ChartPlot::drawForeground(QPainter* painter, const QRectF&)
{
    drawCrosshair(*painter);
    if (hasFocus()) {
        drawFocus(painter, viewport()->rect(), false);
    }
}

void ChartPlot::setCurrent(std::optional<std::size_t> column)
{
    if (column == current_) {
        return;
    }
    current_ = column;
    viewport()->update();
    if (current_ && hasFocus()) {
        QAccessibleValueChangeEvent changed(this, spokenValue());
        QAccessible::updateAccessibility(&changed);
    }
}

QString ChartPlot::spokenValue() const
{
    return current_ ? data_.describe(data_.points[*current_]) : data_.summary;
}

void ChartPlot::mouseMoveEvent(QMouseEvent* event)
{
    const double x = std::clamp(event->position().x(), plot_.left(), plot_.right());
    if (data_.points.empty() || !plot_.contains(event->position())) {
        setCurrent(std::nullopt);
        return;
    }
    // The column that the pointer is in: the last one that begins before it.
    const auto after = std::ranges::upper_bound(data_.points, xScale().valueAt(x), {}, &core::MinMax::x);
    setCurrent(after == data_.points.begin() ? 0 : static_cast<std::size_t>(after - data_.points.begin()) - 1);
}

void ChartPlot::leaveEvent(QEvent* event)
{
    QChartView::leaveEvent(event);
    if (!hasFocus()) {
        setCurrent(std::nullopt);
    }
}

void ChartPlot::keyPressEvent(QKeyEvent* event)
{
    const std::size_t last = data_.points.size() - 1;
    const int key = data_.points.empty() ? 0 : event->key();
    if (event->matches(QKeySequence::Copy)) {
        copy();
    } else if (key == Qt::Key_Home || key == Qt::Key_Right) {
        setCurrent(key == Qt::Key_Home || !current_ ? 0 : std::min(last, *current_ + 1));
    } else if (key == Qt::Key_End || key == Qt::Key_Left) {
        setCurrent(key == Qt::Key_End || !current_ ? last : std::max<std::size_t>(1, *current_) - 1);
    } else {
        event->ignore(); // arrows must not scroll the scene
    }
}

void ChartPlot::focusOutEvent(QFocusEvent* event)
{
    QChartView::focusOutEvent(event);
    setCurrent(std::nullopt);
    viewport()->update();
}

} // namespace ui
