#include "ui/timeline/crosshair_overlay.h"

#include <cmath>

#include "ui/timeline/crosshair.h"
#include "ui/timeline/timeline_canvas.h"
#include "ui/widgets/style_paint.h"
#include "ui/widgets/words.h"

namespace ui {

CrosshairOverlay::CrosshairOverlay(const Crosshair& crosshair, const TimelineCanvas& canvas)
    : QWidget(canvas.parentWidget())
    , crosshair_(crosshair)
    , canvas_(canvas)
{
    setAttribute(Qt::WA_TransparentForMouseEvents);
    hide();
    connect(&crosshair, &Crosshair::moved, this, &CrosshairOverlay::follow);
    connect(&canvas, &TimelineCanvas::rangeChanged, this, &CrosshairOverlay::follow);
}

void CrosshairOverlay::follow()
{
    setGeometry(parentWidget()->rect().adjusted(0, canvas_.y(), 0, 0));
    // Inside an open batch, the axis runs by bytes.
    setVisible(crosshair_.place() && canvas_.level() != TimelineLevel::Batch);
    update();
}

QString CrosshairOverlay::figures() const
{
    const std::optional<core::NearestEntry>& place = crosshair_.place();
    return place ? timelineWords::crosshair(*place, canvas_.data(), canvas_.scene().rates) : QString();
}

void CrosshairOverlay::paintEvent(QPaintEvent* /*event*/)
{
    const TimelineScene scene = canvas_.scene();
    const std::int64_t offset = crosshair_.place().value_or(core::NearestEntry()).offset.value;
    const double x = std::round(scene.pixelOf(offset));
    if (x < scene.scale.left() || x > scene.scale.right()) {
        return;
    }
    QPainter painter(this);
    const Tints tints = Tints::current();
    const QColor ink = tints.color(Tint::Text);
    painter.fillRect(QRectF(x, scene.lanes.band(TimelineLane::Ruler).bottom(), 1, height()), ink);

    const QString number = formatOffset(offset);
    const QString rest = figures();
    const double inset = scaled(7);
    const double restLeft = QFontMetricsF(bold(smallFont())).horizontalAdvance(number) + 2 * inset;
    const double restWidth = rest.isEmpty() ? 0 : QFontMetricsF(smallFont()).horizontalAdvance(rest) + inset;
    QRectF box(x + 0.5, height() - scaled(23) - 0.5, std::ceil(restLeft + restWidth), scaled(20));
    if (canvas_.selected()) { // the bar of the range covers the lane
        box.moveTop(scene.lanes.band(TimelineLane::Ruler).top + 0.5);
    }
    if (box.right() > width()) {
        box.moveLeft(std::max(0.5, box.left() - box.width()));
    }
    drawRounded(&painter, box, QPen(tints.color(Tint::Text2), 1), tints.color(Tint::Raised), 3);
    drawElided(&painter, box.adjusted(inset, 0, 0, 0), number, bold(smallFont()), ink);
    drawElided(&painter, box.adjusted(restLeft, 0, 0, 0), rest, smallFont(), ink);
}

} // namespace ui
