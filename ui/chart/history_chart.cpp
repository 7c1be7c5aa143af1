// The chart of a consumer group's committed offset. Each point (core::MinMax) is a span of time that starts at `x`,
// with the lowest and the highest offset in it. The line shows the highest, and the table shows both.
//
// A TimelineScale maps a range of 64-bit values to pixels and back. A Tint is a colour of the theme.

#include "ui/chart/history_chart.h"

#include <QAccessible>
#include <QHeaderView>
#include <QKeyEvent>
#include <QLabel>
#include <QLineSeries>
#include <QPushButton>
#include <QStandardItemModel>
#include <QToolButton>

#include <algorithm>
#include <cmath>

#include "ui/chart/chart_canvas.h"
#include "ui/chart/timeline_scale.h"
#include "ui/widgets/elided_label.h"
#include "ui/widgets/fonts.h"
#include "ui/widgets/row_table.h"
#include "ui/widgets/style_paint.h"
#include "ui/widgets/widgets.h"
#include "ui/widgets/words.h"

namespace ui {

/// Qt Charts draws only the line, in coordinates from 0 to 1, because its doubles cannot hold every 64-bit value. The
/// grid, the labels and the crosshair are painted here.
class HistoryChart::Plot : public ChartCanvas {
public:
    explicit Plot(QWidget* parent)
        : ChartCanvas(parent)
        , line_(new QLineSeries(this))
    {
        setSpokenValue(this, QAccessible::Chart, [this] { return summary(); });
        setMinimumSize(180, 80);
        addSeries(line_);
        setRanges({0, 0, 1, 1});
        onRestyle(this, [this] { arrange(); });
    }

    const std::vector<core::MinMax>& points() const { return points_; }

    void setPoints(const std::vector<core::MinMax>& points)
    {
        points_ = points;
        current_.reset();

        // The time axis is 5 % longer than the data, so that the last step can be seen.
        times_ = {points.front().x, points.back().x};
        times_.to +=
            std::min(static_cast<std::int64_t>(times_.span() / 20), INT64_MAX - std::max<std::int64_t>(times_.to, 0));
        values_ = {std::ranges::min(points, {}, &core::MinMax::min).min,
                   std::ranges::max(points, {}, &core::MinMax::max).max};

        // Each step reaches to the right edge, until the next point shortens it.
        const TimelineScale across(times_, 0, 1);
        const TimelineScale up(values_, 0, 1);
        QList<QPointF> steps;
        for (const core::MinMax& point : points) {
            if (!steps.isEmpty()) {
                steps.back().setX(across.pixelOf(point.x));
            }
            steps << QPointF(across.pixelOf(point.x), up.pixelOf(point.max)) << QPointF(1, up.pixelOf(point.max));
        }
        line_->replace(steps);
        arrange();
    }

    QString summary() const override
    {
        return current_ ? QStringLiteral("%1: %2").arg(formatTime(points_[*current_].x),
                                                       formatOffset(points_[*current_].max))
                        : accessibleName();
    }

protected:
    void resizeEvent(QResizeEvent* event) override
    {
        ChartCanvas::resizeEvent(event);
        arrange();
    }

    void drawBackground(QPainter* painter, const QRectF& rect) override
    {
        const Tints tints = Tints::current();
        const QColor quiet = tints.color(Tint::Text2);
        painter->fillRect(rect, tints.color(Tint::Base));
        for (const std::int64_t value : roundValues(valueScale(), scaled(34))) {
            painter->fillRect(QRectF(plot_.left(), yOf(value), plot_.width(), 1), tints.color(Tint::Line));
            drawElided(painter, {0, yOf(value) - 10, plot_.left() - 7, 20}, formatOffset(value), smallFont(), quiet,
                       Qt::AlignRight);
        }

        const double each = scaled(150);
        const std::vector<std::int64_t> ticks = roundValues(timeScale(), each, roundTimes());
        const std::int64_t distance = ticks.size() > 1 ? ticks[1] - ticks[0] : 0;
        std::optional<std::int64_t> previous;
        for (const std::int64_t time : ticks) {
            const double at = std::floor(timeScale().pixelOf(time));
            painter->fillRect(QRectF(at, plot_.top(), 1, plot_.height()), tints.color(Tint::Line));
            drawElided(
                painter,
                {std::clamp(at - each / 2, 0.0, std::max(0.0, width() - each)), plot_.bottom(), each, 1.0 * scaled(22)},
                formatTimeTick(time, distance, std::exchange(previous, time)), smallFont(), quiet, Qt::AlignHCenter);
        }
    }

    void drawForeground(QPainter* painter, const QRectF&) override
    {
        const Tints tints = Tints::current();
        if (current_) {
            const QPointF at(timeScale().pixelOf(points_[*current_].x), yOf(points_[*current_].max));
            painter->fillRect(QRectF(at.x(), plot_.top(), 1, plot_.height()), tints.color(Tint::Accent));
            drawRounded(painter, {at - QPointF(4, 4), QSizeF(9, 9)}, Qt::NoPen, tints.color(Tint::Accent), 5);
            QRectF box(at.x() + 10, plot_.top() + 4, QFontMetricsF(bold(smallFont())).horizontalAdvance(summary()) + 16,
                       scaled(22));
            // Near the right edge, the label goes to the left of the crosshair.
            box.moveRight(box.right() > plot_.right() ? std::max(at.x() - 10, box.width()) : box.right());
            drawRounded(painter, box, tints.color(Tint::LineStrong), tints.color(Tint::Raised), 4);
            drawElided(painter, box, summary(), bold(smallFont()), tints.color(Tint::Text), Qt::AlignHCenter);
        }
        if (hasFocus()) {
            drawFocus(painter, viewport()->rect(), false);
        }
    }

    void mouseMoveEvent(QMouseEvent* event) override
    {
        const auto after =
            std::ranges::upper_bound(points_, timeScale().valueAt(event->position().x()), {}, &core::MinMax::x);
        setCurrent(after == points_.begin() ? std::nullopt
                                            : std::optional(static_cast<std::size_t>(after - points_.begin()) - 1));
    }

    void leaveEvent(QEvent*) override { setCurrent(hasFocus() ? current_ : std::nullopt); }
    void focusOutEvent(QFocusEvent*) override { setCurrent(std::nullopt); }

    void keyPressEvent(QKeyEvent* event) override
    {
        const std::size_t last = points_.size() - 1;
        // Without points, no key but Copy does anything.
        const int key = points_.empty() ? 0 : event->key();
        if (event->matches(QKeySequence::Copy)) {
            copy();
        } else if (key == Qt::Key_Home) {
            setCurrent(std::size_t{0});
        } else if (key == Qt::Key_End) {
            setCurrent(last);
        } else if (key == Qt::Key_Right) {
            setCurrent(current_ ? std::min(last, *current_ + 1) : 0);
        } else if (key == Qt::Key_Left) {
            setCurrent(current_ ? std::max<std::size_t>(1, *current_) - 1 : last);
        } else {
            event->ignore(); // arrows must not scroll the scene
        }
    }

private:
    TimelineScale timeScale() const { return {times_, plot_.left(), plot_.width()}; }
    TimelineScale valueScale() const { return {values_, 0, plot_.height()}; }
    double yOf(std::int64_t value) const { return std::floor(plot_.bottom() - valueScale().pixelOf(value)); }

    void arrange()
    {
        const int labels = QFontMetrics(smallFont()).horizontalAdvance(formatOffset(values_.to));
        plot_ = viewport()->rect().adjusted(labels + 20, scaled(9), -14, -scaled(24));
        if (plot_.width() > 1 && plot_.height() > 1) {
            chart()->setPlotArea(plot_);
        }
        line_->setPen(QPen(Tints::current().color(Tint::Series1), 2));
        viewport()->update();
    }

    void setCurrent(std::optional<std::size_t> point)
    {
        if (std::exchange(current_, point) != point && hasFocus()) {
            QAccessibleValueChangeEvent changed(this, summary());
            QAccessible::updateAccessibility(&changed);
        }
        viewport()->update();
    }

    QLineSeries* line_;
    std::vector<core::MinMax> points_;
    ValueRange times_;
    ValueRange values_;
    QRectF plot_;
    std::optional<std::size_t> current_; // the point under the crosshair
};

HistoryChart::HistoryChart(QWidget* parent)
    : QWidget(parent)
    , title_(new QLabel(this))
    , subtitle_(new ElidedLabel(this))
    , listed_(newButton(this, "chart.table", [this] { refresh(); }))
    , header_(layRow(nullptr, {title_, {subtitle_, 1}, listed_}, {12, 6, 10, 2}, 8))
    , plot_(new Plot(this))
    , table_(new RowTable(this))
    , model_(new QStandardItemModel(0, 3, this))
{
    layColumn(this, {header_, {plot_, 1}, {table_, 1}});
    setGround(this, Tint::Base);
    table_->setModel(model_);
    table_->setWidths({24, 16, 16});
    table_->setEditTriggers(QAbstractItemView::NoEditTriggers);
    table_->horizontalHeader()->setDefaultAlignment(Qt::AlignRight | Qt::AlignVCenter);
    listed_->setCheckable(true);
    plot_->setHeading([this] {
        return ChartCanvas::Heading{.title = title_->text() + QStringLiteral(" · ") + window()->windowTitle()};
    });
    afterRestyle(this, [this] { refresh(); });
}

void HistoryChart::setHistory(const QString& title, const QString& subtitle, const std::vector<core::MinMax>& points)
{
    title_->setText(title);
    subtitle_->setText(subtitle);
    plot_->setAccessibleName(title);
    table_->setAccessibleName(title);
    plot_->setPoints(points);
    refresh();
}

void HistoryChart::addButton(QWidget* button)
{
    header_->addWidget(button);
}

void HistoryChart::refresh()
{
    title_->setFont(bold(bodyFont()));
    setQuiet(subtitle_, secondaryFont());
    listed_->setText(tr("Table"));
    listed_->setToolTip(tr("Show the data as a table"));

    plot_->setVisible(!listed_->isChecked());
    table_->setVisible(listed_->isChecked());

    // The table is filled only while it is shown.
    model_->setRowCount(0);
    model_->setHorizontalHeaderLabels({tr("Time"), tr("Lowest"), tr("Highest")});
    for (const core::MinMax& point : listed_->isChecked() ? plot_->points() : std::vector<core::MinMax>()) {
        QList<QStandardItem*> row;
        for (const QString& text : {formatTime(point.x), formatOffset(point.min), formatOffset(point.max)}) {
            row.push_back(new QStandardItem(text));
            row.back()->setTextAlignment(Qt::AlignRight | Qt::AlignVCenter);
            row.back()->setFont(fixedFont());
        }
        model_->appendRow(row);
    }
}

} // namespace ui
