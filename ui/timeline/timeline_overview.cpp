#include "ui/timeline/timeline_overview.h"

#include <QMouseEvent>

#include "ui/widgets/style_paint.h"
#include "ui/widgets/words.h"

namespace ui {

TimelineOverview::TimelineOverview(TimelineCanvas& canvas, QWidget* parent)
    : QWidget(parent)
    , canvas_(canvas)
{
    setObjectName(QStringLiteral("timeline.overview"));
    setCursor(Qt::PointingHandCursor);
    setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Expanding);
}

QString TimelineOverview::title() const
{
    return width() < scaled(360) ? QString()
                                 : tr("%Ln segment(s)", nullptr, pluralCount(canvas_.data().segments.size()));
}

QString TimelineOverview::endLabel() const
{
    return width() < scaled(360) ? QString()
                                 : timelineWords::markerLabel({canvas_.data().to, {TimelineMarkerKind::End}});
}

TimelineScale TimelineOverview::scale() const
{
    const QFontMetricsF metrics(smallFont());
    const double left = metrics.horizontalAdvance(title()) + scaled(8);
    return {canvas_.axis().range(), left, width() - left - metrics.horizontalAdvance(endLabel()) - scaled(20)};
}

void TimelineOverview::paintEvent(QPaintEvent*)
{
    QPainter painter(this);
    const Tints tints = Tints::current();
    const TimelineScale whole = scale();
    const TimelineData& shown = canvas_.data();
    const TimelineAxis& axis = canvas_.axis();

    drawElided(&painter, rect(), title(), smallFont(), tints.color(Tint::Text2));
    drawElided(&painter, QRectF(whole.right() + scaled(8), 0, width(), height()), endLabel(), smallFont(),
               tints.color(Tint::Text2));

    // The strip, with the borders between segments if there is room for them.
    const auto fill = [&](double left, double right, const QColor& colour) {
        painter.fillRect(QRectF(left, height() / 2.0 - scaled(4), right - left, scaled(8)).toRect(), colour);
    };
    fill(whole.left(), whole.right(), tints.color(Tint::Segment));
    if (static_cast<double>(shown.segments.size()) * scaled(8) < whole.width()) {
        for (std::size_t row = 1; row < shown.segments.size(); ++row) {
            const double x = whole.pixelOf(axis.segmentRange(row).from);
            fill(x, x + 1, tints.color(Tint::Base));
        }
    }

    for (const AbsentRange& hole : shown.holes) {
        fill(whole.pixelOf(axis.placeOf(hole.from)), whole.pixelOf(axis.placeOf(hole.to)), tints.color(Tint::Base));
    }
    for (const MergedMark& mark : mergeMarks(shown.marks, axis, whole, kMergePixels)) {
        const bool isProblem = mark.worst < Look::Ok;
        if (isProblem) {
            fill(mark.pixel - 1, std::max(mark.pixel, mark.until) + 2, tints.foreground(mark.worst));
        }
    }

    // The frame keeps a minimum width, so that it stays visible at any zoom.
    const double left = whole.pixelOf(canvas_.scale().range().from);
    const double right = whole.pixelOf(canvas_.scale().range().to);
    const double more = std::max(0.0, (scaled(10) - (right - left)) / 2);
    drawRounded(&painter, QRectF(left - more, height() / 2.0 - scaled(7), right - left + 2 * more, scaled(14)),
                QPen(tints.color(Tint::Accent), 2), Qt::NoBrush, 3);
}

void TimelineOverview::mouseMoveEvent(QMouseEvent* event)
{
    const TimelineScale near = canvas_.scale();
    canvas_.pan(near.exactPixel(scale().valueAt(event->position().x())) - (near.left() + near.right()) / 2);
}

} // namespace ui
