// Paints the write rate (rate_bars.h): as an area inside each segment, or as bars where segments are too narrow for
// boxes. The share that compaction has left takes its place, in another colour.

#include <algorithm>
#include <cmath>

#include "ui/timeline/timeline_painter.h"
#include "ui/widgets/words.h"

namespace ui {

namespace {

constexpr int kRateLine = 14;

QColor inkOfRate(const RateBar& bar, const Tints& tints)
{
    QColor ink = tints.color(bar.shareLeft ? Tint::Series3 : Tint::Accent);
    ink.setAlphaF(tints.isDark() ? 0.33F : 0.28F);
    return ink;
}

/// From 0 to 1.
double heightOfRate(const RateBar& bar, const std::optional<RatePeak>& peak)
{
    return bar.shareLeft.value_or(peak ? std::min(1.0, bar.perSecond / peak->fullHeight) : 0);
}

} // namespace

QRectF TimelineScene::peakBox() const
{
    if (!peak || level > TimelineLevel::Segments) {
        return {};
    }
    const TimelineBand band = boxes();
    const int bottom = std::min(band.bottom() + 2, band.top + scaled(57));
    return QRect(scaled(12), bottom - scaled(kRateLine), TimelinePainter::gutter() - scaled(13), scaled(kRateLine));
}

void TimelinePainter::rateNames()
{
    const TimelineBand band = scene_.boxes();
    const QRectF peak = scene_.peakBox();
    if (!scene_.peak) {
        name(timelineWords::laneName(TimelineLane::Segments), band);
        return;
    }

    const QRectF title = peak.translated(0, -peak.height());
    name(timelineWords::laneName(TimelineLane::Segments), {band.top, static_cast<int>(title.top()) - band.top});
    painter_.save();
    painter_.setClipping(false);
    write(title, tr("Write rate"), font_, tints_.color(Tint::Text2));
    const QString rate = timelineWords::rate(scene_.peak->perSecond);
    if (!write(peak, tr("peak %1").arg(rate), font_, tints_.color(Tint::Accent))) {
        write(peak, rate, font_, tints_.color(Tint::Accent));
    }
    painter_.restore();
}

void TimelinePainter::rateColumns(const TimelineBand& band)
{
    for (const RateBar& bar : scene_.rates) {
        const double left = std::round(bar.left);
        QRectF box(left, band.top, std::max(1.0, std::round(bar.right) - left), band.height);
        painter_.fillRect(box, bar.worst ? tints_.background(*bar.worst)
                                         : segmentTint(scene_.data.segments[bar.row], Tint::Segment));

        const double height = std::round(heightOfRate(bar, scene_.peak) * (band.height - 3));
        box.setTop(box.bottom() - std::max<double>(height, bar.worst ? scaled(8) : 0));
        painter_.fillRect(box, bar.worst ? tints_.foreground(*bar.worst) : inkOfRate(bar, tints_));
    }

    const SegmentRows rows = shownSegments(scene_.data, scene_.axis, scene_.scale);
    for (std::size_t row = rows.first; row < rows.last; ++row) {
        if (const QRectF box = places(scene_.axis.segmentRange(row), band); box.width() > scaled(6)) {
            painter_.fillRect(QRectF(std::round(box.right()) - 1, band.top, 1, band.height), tints_.color(Tint::Base));
        }
    }
}

void TimelinePainter::rateArea(std::size_t row, const QRectF& box)
{
    constexpr double kWidestSlope = 8; // a wider bar is level in its middle, so that a pause is no valley
    const std::span bars(std::ranges::lower_bound(scene_.rates, row, {}, &RateBar::row),
                         std::ranges::upper_bound(scene_.rates, row, {}, &RateBar::row));
    const double headroom = scene_.retention != nullptr ? std::min<double>(scaled(36), box.height() * 0.6) // two labels
                                                        : box.height() / 8;
    const QRectF room = box.adjusted(1, headroom, -1, -1);
    if (bars.empty() || room.isEmpty()) {
        return;
    }

    QPolygonF area({room.bottomLeft()});
    for (const RateBar& bar : bars) {
        const double y = room.bottom() - heightOfRate(bar, scene_.peak) * room.height();
        const double slope = std::min(kWidestSlope, (bar.right - bar.left) / 2);
        const double left = &bar == &bars.front() ? room.left() : bar.left + slope;
        const double right = &bar == &bars.back() ? room.right() : bar.right - slope;
        area << QPointF(std::clamp(left, room.left(), room.right()), y)
             << QPointF(std::clamp(right, room.left(), room.right()), y);
    }
    area << room.bottomRight();

    painter_.save();
    painter_.setRenderHint(QPainter::Antialiasing);
    painter_.setPen(Qt::NoPen);
    painter_.setBrush(inkOfRate(bars.front(), tints_));
    painter_.drawPolygon(area);
    painter_.restore();
}

/// A label stands after its line, and one row lower where the segment's size is in its way.
void TimelinePainter::pauses(const TimelineSegment& segment, const QRectF& box)
{
    if (segment.traffic == nullptr || segment.traffic->pauses.empty()) {
        return;
    }
    const QColor ink = tints_.color(Tint::Text);
    const double sizeEnd = std::max(box.left(), scene_.scale.left()) + 8 + secondLineWidth(segment);
    const double sizeTop = labelTop(box) + scaled(kRateLine);
    double freeTo = std::min(box.right(), scene_.scale.right()) - 2;

    for (auto pause = segment.traffic->pauses.rbegin(); pause != segment.traffic->pauses.rend(); ++pause) {
        const double x = std::floor(scene_.pixelOf(pause->before.offset.value)) + 0.5;
        const double top = x > sizeEnd ? sizeTop : sizeTop + scaled(kRateLine);
        if (x < box.left() || x > box.right()) {
            continue;
        }
        painter_.setPen(QPen(ink, 1, Qt::DotLine));
        painter_.drawLine(QPointF(x, top + 3), QPointF(x, box.bottom() - 1));

        const QString length = timelineWords::pauseLength(pause->ms());
        const QString words = tr("%1 pause").arg(length);
        const QRectF after(x + 4, top, freeTo - x - 4, scaled(16));
        if (after.bottom() <= box.bottom() && !write(after, words, font_, ink)) {
            write(after, length, font_, ink);
        }
        freeTo = x - 2;
    }
}

} // namespace ui
