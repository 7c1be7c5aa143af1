#include "ui/chart/gap_plot.h"

#include <QtCharts/QAreaSeries>
#include <QtCharts/QLineSeries>

#include <algorithm>
#include <cmath>

#include "ui/widgets/fonts.h"
#include "ui/widgets/style_paint.h"
#include "ui/widgets/widgets.h"
#include "ui/widgets/words.h"

namespace ui {

namespace {

constexpr int kGapLabelHeight = 17;
constexpr int kGapLabelWidth = 60;
constexpr int kOutlierWidth = 96;

} // namespace

QString formatRoundBytes(std::int64_t bytes)
{
    return formatBytes(static_cast<std::uint64_t>(bytes))
        .replace(QLocale().decimalPoint() + QStringLiteral("0 "), QStringLiteral(" "));
}

GapPlot::GapPlot(QWidget* parent)
    : ChartCanvas(parent)
    , bars_(new QAreaSeries(new QLineSeries(this)))
{
    setSpokenValue(this, QAccessible::Chart, [this] { return summary(); });
    setFocusPolicy(Qt::NoFocus);
    addSeries(bars_);
    bars_->setPen(Qt::NoPen);
    onToolTip(viewport(), [this](const QPoint& point) { return tipAt(point); });
    onRestyle(this, [this] { arrange(); });
}

void GapPlot::setHistogram(core::GapHistogram histogram)
{
    histogram_ = std::move(histogram);
    axisEnd_ = (std::ssize(histogram_.bins) + 1) * histogram_.binWidth;
    mostGaps_ = std::max<std::uint64_t>(histogram_.outliers, 1);
    for (const std::uint64_t gaps : histogram_.bins) {
        mostGaps_ = std::max(mostGaps_, gaps);
    }
    arrange();
}

void GapPlot::resizeEvent(QResizeEvent* event)
{
    QChartView::resizeEvent(event);
    arrange();
}

void GapPlot::arrange()
{
    const double left = QFontMetricsF(smallFont()).horizontalAdvance(formatCount(mostGaps_)) + scaled(20);
    const int right = scaled(histogram_.outliers > 0 ? kOutlierWidth : kGapLabelWidth / 2);
    plot_ = QRectF(viewport()->rect())
                .adjusted(std::round(left), scaled(kGapLabelHeight) + 2, -right, -scaled(kGapLabelHeight));
    if (plot_.isValid()) {
        chart()->setPlotArea(plot_);
        setRanges({plot_.left(), 0, plot_.width(), plot_.height()}); // both in pixels
    }

    QList<QPointF> outline;
    for (std::int64_t size = 0; const std::uint64_t gaps : histogram_.bins) {
        const double from = xOf(size);
        size += histogram_.binWidth;
        const double to = xOf(size) - 1;
        outline << QPointF(from, 0) << QPointF(from, heightOf(gaps)) << QPointF(to, heightOf(gaps)) << QPointF(to, 0);
    }
    QColor fill = Tints::current().color(Tint::Series1);
    fill.setAlphaF(0.62F);
    bars_->setBrush(fill);
    bars_->setVisible(!outline.isEmpty());
    bars_->upperSeries()->replace(outline);
    setAccessibleName(tr("Gaps between index entries"));
    viewport()->update();
}

double GapPlot::xOf(std::int64_t size) const
{
    return std::round(plot_.left() + plot_.width() * static_cast<double>(size) / static_cast<double>(axisEnd_));
}

/// A single gap still has a visible bar.
double GapPlot::heightOf(std::uint64_t gaps) const
{
    const double share = static_cast<double>(gaps) / static_cast<double>(mostGaps_);
    return gaps == 0 ? 0 : std::max(2.0, std::round(share * plot_.height()));
}

QString GapPlot::sizeText(std::int64_t size) const
{
    return histogram_.unit == core::GapUnit::LogBytes ? formatRoundBytes(size) : formatCount(size);
}

QString GapPlot::outlierText() const
{
    return tr("%Ln gap(s) of up to %1", nullptr, pluralCount(histogram_.outliers))
        .arg(sizeText(histogram_.largestOutlier));
}

QString GapPlot::summary() const
{
    QStringList parts;
    if (!histogram_.bins.empty()) {
        parts << tr("median %1").arg(sizeText(histogram_.median));
    }
    if (histogram_.outliers > 0) {
        parts << outlierText();
    }
    return parts.join(QStringLiteral("; "));
}

QString GapPlot::tipAt(const QPointF& point) const
{
    for (std::int64_t size = 0; const std::uint64_t gaps : histogram_.bins) {
        const std::int64_t from = std::exchange(size, size + histogram_.binWidth);
        if (point.x() >= xOf(from) && point.x() < xOf(size)) {
            return tr("%Ln gap(s) from %1 to below %2", nullptr, pluralCount(gaps)).arg(sizeText(from), sizeText(size));
        }
    }
    return point.x() > plot_.right() && histogram_.outliers > 0 ? outlierText() : QString();
}

void GapPlot::drawBackground(QPainter* painter, const QRectF& rect)
{
    const Tints tints = Tints::current();
    painter->fillRect(rect, tints.color(Tint::Base));
    if (histogram_.bins.empty() || !plot_.isValid()) {
        return;
    }

    const double height = scaled(kGapLabelHeight);
    const auto drawLevel = [&](double y, std::uint64_t gaps, Tint line) {
        painter->fillRect(QRectF(plot_.left(), y, plot_.width(), 1), tints.color(line));
        drawElided(painter, {0, y - height / 2, plot_.left() - 7, height}, formatCount(gaps), smallFont(),
                   tints.color(Tint::Text2), Qt::AlignRight);
    };
    drawLevel(plot_.top(), mostGaps_, Tint::Line);
    drawLevel(plot_.bottom(), 0, Tint::LineStrong);

    const double width = scaled(kGapLabelWidth);
    std::int64_t step = histogram_.binWidth;
    while (step < axisEnd_ && xOf(step) - plot_.left() < width) {
        step *= 2;
    }
    for (std::int64_t size = step; size <= axisEnd_; size += step) {
        painter->fillRect(QRectF(xOf(size) - 1, plot_.bottom(), 1, 3), tints.color(Tint::LineStrong));
        drawElided(painter, {xOf(size) - width / 2, plot_.bottom() + 1, width, height}, sizeText(size), smallFont(),
                   tints.color(Tint::Text2), Qt::AlignHCenter);
    }
}

void GapPlot::drawForeground(QPainter* painter, const QRectF&)
{
    if (histogram_.outliers > 0) {
        drawOutliers(*painter);
    }
    if (histogram_.bins.empty() || histogram_.median > axisEnd_) {
        return;
    }

    const QColor ink = Tints::current().color(Tint::Text);
    const double x = xOf(histogram_.median);
    const bool isLeft = x < plot_.center().x();
    const QRectF label(isLeft ? x + 5 : x - 5 - plot_.width(), 2, plot_.width(), scaled(kGapLabelHeight));
    painter->fillRect(QRectF(x, 6, 1, plot_.bottom() - 6), ink);
    drawElided(painter, label, tr("median %1").arg(sizeText(histogram_.median)), smallFont(), ink,
               isLeft ? Qt::AlignLeft : Qt::AlignRight);
}

void GapPlot::drawOutliers(QPainter& painter) const
{
    const Tints tints = Tints::current();
    const Look look = lookOf(histogram_.problem.value_or(core::Severity::Info));
    const QColor ink = tints.foreground(look);
    const double height = scaled(kGapLabelHeight);
    const QRectF size(plot_.right() + scaled(24), plot_.bottom() + 1, scaled(kOutlierWidth - 30), height);
    const double top = plot_.bottom() - std::max(4.0, heightOf(histogram_.outliers));

    drawElided(&painter, {plot_.right(), plot_.bottom() - height / 2, size.left() - plot_.right(), height},
               QStringLiteral("···"), smallFont(), tints.color(Tint::Text2), Qt::AlignHCenter);
    painter.fillRect(QRectF(size.left(), plot_.bottom(), size.width(), 1), tints.color(Tint::LineStrong));
    painter.fillRect(QRectF(size.center().x() - scaled(9), top, scaled(18), plot_.bottom() - top),
                     histogram_.problem ? QBrush(ink) : bars_->brush());
    drawElided(&painter, size, sizeText(histogram_.largestOutlier), bold(smallFont()), ink, Qt::AlignHCenter);

    const QRectF count(size.left(), top - height - 2, size.width(), height);
    drawRounded(&painter, count, Qt::NoPen, tints.background(look), 3);
    drawElided(&painter, count, tr("%Ln gap(s)", nullptr, pluralCount(histogram_.outliers)), bold(smallFont()), ink,
               Qt::AlignHCenter);
}

} // namespace ui
