// Qt Charts draws the bars, as outlines of areas in pixels. A bar series would have an item for each bar, which is too
// slow to zoom. So is a single outline, since the time to fill one grows with the square of its edges.

#include "ui/timeline/traffic_graph.h"

#include <QAreaSeries>
#include <QLineSeries>
#include <QMouseEvent>

#include <algorithm>
#include <cmath>
#include <numeric>

#include "ui/timeline/traffic_painter.h"
#include "ui/timeline/zoom_controls.h"
#include "ui/widgets/style_paint.h"
#include "ui/widgets/widgets.h"
#include "ui/widgets/words.h"

namespace ui {

namespace {

constexpr int kGraphLeftMargin = 108;
constexpr int kGraphRightMargin = 16;
constexpr int kGraphPointerReach = 6;
constexpr double kShortestSightMs = 100;
constexpr double kGraphZoomFactor = 2;
constexpr double kGraphWheelFactor = 1.4;
constexpr double kGraphPanShare = 0.2; // of the width
constexpr double kLeastGraphDrag = 4;
constexpr std::size_t kOutlinesOfBars = 12;

/// `lowest` is the height of a bar with anything in it, so that one record is seen beside thousands.
QList<QPointF> outlineOfBars(const TrafficScene& scene, std::span<const double> amounts, std::size_t part,
                             double lowest)
{
    const QRectF room = scene.barsBox();
    QList<QPointF> outline;
    const std::size_t end = amounts.size() * (part + 1) / kOutlinesOfBars;
    for (std::size_t bar = amounts.size() * part / kOutlinesOfBars; bar < end; ++bar) {
        if (amounts[bar] <= 0) {
            continue;
        }
        const QRectF box = scene.during(scene.timesOfBar(bar), room).translated(-room.left(), 0);
        const double right = std::max(box.left() + 1, box.right() - 1);
        const double height = std::clamp(std::round(amounts[bar] / scene.fullHeight * room.height()), lowest,
                                         std::max(lowest, room.height()));
        outline << QPointF(box.left(), 0) << QPointF(box.left(), height) << QPointF(right, height) << QPointF(right, 0);
    }
    return outline;
}

} // namespace

TrafficGraph::TrafficGraph(QWidget* parent)
    : ChartCanvas(parent)
    , allSeries_(newBarSeries())
    , matchSeries_(newBarSeries())
    , scene_(std::make_shared<const TrafficContent>(), TrafficLayout(0, 0, 0), TimelineScale(),
             core::TrafficMeasure::Records)
{
    setSpokenValue(this, QAccessible::Chart,
                   [this] { return scene_.focusedLane ? TrafficWords::lane(scene_, *scene_.focusedLane) : summary(); });
    setObjectName(QStringLiteral("timeline.graph"));
    onToolTip(viewport(), [this](const QPoint& point) { return toolTipAt(point); });
    onRestyle(this, [this] { refresh(); });
}

std::vector<QAreaSeries*> TrafficGraph::newBarSeries()
{
    std::vector<QAreaSeries*> parts;
    while (parts.size() < kOutlinesOfBars) {
        auto* const area = parts.emplace_back(new QAreaSeries(this));
        area->setUpperSeries(new QLineSeries(area));
        addSeries(area);
    }
    return parts;
}

void TrafficGraph::setContent(TrafficContent content)
{
    if (!content.hasTimes()) {
        zoom_.reset();
        showsWhole_ = false;
    }
    if (scene_.focusedLane >= content.lanes.size()) {
        scene_.focusedLane.reset();
    }
    scene_.content = std::make_shared<const TrafficContent>(std::move(content));
    refresh();
}

void TrafficGraph::setMeasure(core::TrafficMeasure measure)
{
    scene_.measure = measure;
    refresh();
}

void TrafficGraph::setChosen(const std::optional<TrafficScene::Chosen>& chosen)
{
    scene_.chosen = chosen;
    viewport()->update();
}

void TrafficGraph::setSelected(const std::optional<core::TimeSpan>& times)
{
    scene_.selected = times;
    viewport()->update();
}

void TrafficGraph::setRoom(int barsHeight, int lanesRoom)
{
    if (barsHeight != barsHeight_ || lanesRoom != lanesRoom_) {
        barsHeight_ = barsHeight;
        lanesRoom_ = lanesRoom;
        refresh();
    }
}

QString TrafficGraph::summary() const
{
    return TrafficWords::summary(scene_);
}

/// A broker that is still down has crashed after its last record.
ValueRange TrafficGraph::withNearEvents(const core::TimeSpan& times) const
{
    constexpr std::int64_t kLeastReachMs = 60'000;
    const std::int64_t reach = std::max((times.last - times.first) / 4, kLeastReachMs);
    core::TimeSpan all = times;
    for (const core::TrafficEvent& event : scene_.content->events) {
        if (event.time >= times.first - reach && event.time <= times.last + reach) {
            all.include({.first = std::max<std::int64_t>(event.time, 0), .last = event.time});
        }
    }

    // Without a margin, the first and the last bar could be cut down to a pixel.
    constexpr std::int64_t kMarginsInWidth = 200;
    const std::int64_t margin = (all.last - all.first) / kMarginsInWidth;
    return {.from = std::max<std::int64_t>(all.first - margin, 0), .to = all.last + 1 + margin};
}

ValueRange TrafficGraph::wholeRange() const
{
    return scene_.content->hasTimes() ? withNearEvents(scene_.content->all.whole->times.value_or(core::TimeSpan()))
                                      : ValueRange();
}

ValueRange TrafficGraph::usualRange() const
{
    return scene_.content->hasTimes() ? withNearEvents(scene_.content->all.whole->usualTimes.value_or(core::TimeSpan()))
                                      : ValueRange();
}

void TrafficGraph::refresh()
{
    const TrafficLayout layout(barsHeight_, lanesRoom_, scene_.content->lanes.size());
    const double left = scaled(kGraphLeftMargin);
    const TimelineScale scale(showsWhole_ ? FineRange(wholeRange()) : zoom_.value_or(FineRange(usualRange())), left,
                              width() - left - kGraphRightMargin);

    TrafficScene next(scene_.content, layout, scale, scene_.measure);
    next.selected = scene_.selected;
    next.chosen = scene_.chosen;
    next.focusedLane = scene_.focusedLane;
    scene_ = std::move(next);

    setFixedHeight(layout.height);
    refreshSeries();
    viewport()->update();
    emit sightChanged();
}

void TrafficGraph::refreshSeries()
{
    const QRectF box = scene_.barsBox();
    if (!box.isEmpty()) {
        chart()->setPlotArea(box);
        setRanges({QPointF(), box.size()});
    }

    const auto fill = [this](std::span<QAreaSeries* const> parts, const KnownTraffic::Sum& sum, const QColor& colour,
                             double lowest) {
        const QBrush brush = TrafficPainter::brushOfBars(colour, sum.isExact);
        for (std::size_t part = 0; part < parts.size(); ++part) {
            parts[part]->setPen(Qt::NoPen);
            parts[part]->setBrush(brush);
            parts[part]->upperSeries()->replace(outlineOfBars(scene_, sum.bars.ofAll, part, lowest));
        }
    };
    fill(allSeries_, scene_.all, TrafficPainter::colourOfBars(), 1);
    fill(matchSeries_, scene_.matches, Tints::current().color(Tint::MatchBar), scaled(3));
}

void TrafficGraph::drawBackground(QPainter* painter, const QRectF& rect)
{
    painter->fillRect(rect, Tints::current().color(Tint::Base));
    TrafficPainter(*painter, scene_).paintBelowBars();
}

void TrafficGraph::drawForeground(QPainter* painter, const QRectF& /*rect*/)
{
    if (!hasFocus()) {
        scene_.focusedLane.reset();
    }
    TrafficPainter(*painter, scene_).paintAboveBars();
    if (hasFocus() && !scene_.focusedLane && window()->testAttribute(Qt::WA_KeyboardFocusChange)) {
        drawFocus(painter, viewport()->rect(), false);
    }
}

void TrafficGraph::resizeEvent(QResizeEvent* event)
{
    ChartCanvas::resizeEvent(event);
    refresh();
}

bool TrafficGraph::canZoomIn() const
{
    return scene_.scale.fineRange().length() > kGraphZoomFactor * kShortestSightMs;
}

double TrafficGraph::zoomCentre() const
{
    const TimelineScale& scale = scene_.scale;
    std::optional<std::int64_t> time = scene_.chosen ? std::optional(scene_.chosen->time) : std::nullopt;
    time = scene_.selected ? std::midpoint(scene_.selected->first, scene_.selected->last) : time;
    return time && scale.range().contains(*time) ? scale.pixelOf(*time) : (scale.left() + scale.right()) / 2;
}

void TrafficGraph::zoomIn()
{
    zoomAt(zoomCentre(), 1 / kGraphZoomFactor);
}

void TrafficGraph::zoomOut()
{
    zoomAt(zoomCentre(), kGraphZoomFactor);
}

/// A factor below 1 zooms in.
void TrafficGraph::zoomAt(double pixel, double factor)
{
    const TimelineScale scale = scene_.scale;
    factor = std::max(factor, kShortestSightMs / scale.fineRange().length());
    pixel = std::clamp(pixel, scale.left(), scale.right());
    show(rangeBetween(scale, pixel - (pixel - scale.left()) * factor, pixel + (scale.right() - pixel) * factor,
                      wholeRange()));
}

void TrafficGraph::pan(double pixels)
{
    show(rangeBetween(scene_.scale, scene_.scale.left() + pixels, scene_.scale.right() + pixels, wholeRange()));
}

void TrafficGraph::show(const FineRange& range)
{
    zoom_ = range;
    showsWhole_ = range.span() >= wholeRange().span();
    refresh();
}

void TrafficGraph::showAround(const core::TimeSpan& times)
{
    const ValueRange whole = wholeRange();
    const std::int64_t margin = std::max(2 * (times.last - times.first), static_cast<std::int64_t>(kShortestSightMs));
    const ValueRange around{std::max(whole.from, times.first - margin), std::min(whole.to, times.last + margin)};
    if (around.from < around.to) {
        show(around);
    }
}

TrafficGraph::Hit TrafficGraph::hitAt(const QPointF& point) const
{
    const TrafficContent& content = *scene_.content;
    const double reach = scaled(kGraphPointerReach);
    Hit hit{.lane = scene_.laneAt(point.y())};
    const auto isInLane = [&](std::size_t partition) { return hit.lane && content.lanes[*hit.lane] == partition; };

    const auto fault = std::ranges::find_if(content.faults, [&](const TopicFault& each) {
        const std::optional<double> pixel = isInLane(each.partition) ? scene_.pixelOf(each) : std::nullopt;
        return pixel && std::abs(*pixel - point.x()) <= reach;
    });
    hit.fault = fault != content.faults.end() ? &*fault : nullptr;

    if (point.y() >= scene_.layout.eventsTop) {
        const auto distance = [&point](const EventMark& mark) { return std::abs(mark.pixel - point.x()); };
        const auto nearest = std::ranges::min_element(scene_.eventMarks, {}, distance);
        constexpr int kReachOfLabel = 160;
        hit.mark =
            nearest != scene_.eventMarks.end() && distance(*nearest) <= scaled(kReachOfLabel) ? &*nearest : nullptr;
        return hit;
    }
    if (point.x() < scene_.scale.left() || !content.hasTimes()) {
        return hit;
    }

    hit.bar = scene_.barAt(point.x());
    const auto isAtPointer = [&](const core::TimeSpan& times) {
        const QRectF box = scene_.during(times, scene_.barsBox());
        const double more = box.width() < reach ? reach / 2 : 0;
        return !box.isEmpty() && point.x() >= box.left() - more && point.x() < box.right() + more;
    };
    const auto hole = std::ranges::find_if(content.holes, [&](const ShownHole& each) {
        const bool isDrawnHere = hit.lane ? isInLane(each.partition) : each.kind != ShownHole::Kind::Removed;
        return isDrawnHere && isAtPointer(each.times);
    });
    hit.hole = hole != content.holes.end() ? &*hole : nullptr;
    if (const auto pause = std::ranges::find_if(scene_.pauses, isAtPointer); pause != scene_.pauses.end()) {
        hit.pause = *pause;
    }
    return hit;
}

QString TrafficGraph::toolTipAt(const QPointF& point) const
{
    constexpr std::size_t kMostEvents = 8;
    const Hit hit = hitAt(point);
    QStringList lines;
    if (hit.mark != nullptr) {
        for (const core::TrafficEvent& event : hit.mark->events.first(std::min(hit.mark->events.size(), kMostEvents))) {
            lines << TrafficWords::event(event);
        }
    }
    if (hit.lane) {
        lines << TrafficWords::lane(scene_, *hit.lane);
    }

    if (hit.fault != nullptr) {
        lines << describeFault_(*hit.fault);
    } else if (hit.pause) {
        lines << TrafficWords::pauseInFull(scene_, *hit.pause);
    } else if (hit.bar && hit.lane) {
        lines << TrafficWords::recordsInLane(scene_, *hit.lane, *hit.bar);
    } else if (hit.bar) {
        lines << TrafficWords::recordsDuring(scene_, scene_.timesOfBar(*hit.bar));
    }
    if (hit.hole != nullptr) {
        lines << TrafficWords::hole(hit.hole->kind);
    }
    if (hit.bar && !hit.lane && hit.fault == nullptr) {
        lines << TrafficWords::tr("Drag to select a time. The wheel zooms.");
    }
    return lines.join(u'\n');
}

void TrafficGraph::wheelEvent(QWheelEvent* event)
{
    constexpr double kAnglePerStep = 120;
    const QPoint angle = event->angleDelta();
    const bool isAcross = std::abs(angle.x()) > std::abs(angle.y());
    const double steps = (isAcross ? angle.x() : angle.y()) / kAnglePerStep;
    if (isAcross || event->modifiers().testFlag(Qt::ShiftModifier)) {
        pan(-steps * scene_.scale.width() * kGraphPanShare);
    } else {
        zoomAt(event->position().x(), std::pow(kGraphWheelFactor, -steps));
    }
}

/// A drag selects. On the ruler, or with the middle button, it pans.
void TrafficGraph::mousePressEvent(QMouseEvent* event)
{
    if (event->button() == Qt::LeftButton || event->button() == Qt::MiddleButton) {
        drag_ = {.from = event->position().x(),
                 .pans = event->button() == Qt::MiddleButton || event->position().y() < scene_.layout.barsTop};
        scene_.focusedLane.reset();
    }
}

void TrafficGraph::mouseMoveEvent(QMouseEvent* event)
{
    const double pixel = event->position().x();
    if (!drag_ || !scene_.content->hasTimes() ||
        (!drag_->hasMoved && std::abs(pixel - drag_->from) < kLeastGraphDrag)) {
        return;
    }
    drag_->hasMoved = true;
    if (drag_->pans) {
        pan(std::exchange(drag_->from, pixel) - pixel);
        return;
    }
    core::TimeSpan times = scene_.timesOfBar(scene_.barAt(drag_->from));
    times.include(scene_.timesOfBar(scene_.barAt(pixel)));
    setSelected(times);
}

void TrafficGraph::mouseReleaseEvent(QMouseEvent* event)
{
    const std::optional<Drag> drag = std::exchange(drag_, std::nullopt);
    if (drag && !drag->hasMoved && event->button() == Qt::LeftButton) {
        click(event->position());
    } else if (drag && drag->hasMoved && !drag->pans) {
        emit timesSelected(std::optional(scene_.selected));
    }
}

void TrafficGraph::click(const QPointF& point)
{
    const std::shared_ptr<const TrafficContent> content = scene_.content; // a signal can replace it
    const Hit hit = hitAt(point);
    const std::optional<std::size_t> partition = hit.lane ? std::optional(content->lanes[*hit.lane]) : std::nullopt;
    if (hit.fault != nullptr) {
        emit faultChosen(*hit.fault);
        return;
    }
    if (hit.mark != nullptr) {
        emit eventsChosen({hit.mark->events.begin(), hit.mark->events.end()});
        return;
    }
    if (hit.pause && !hit.lane && point.y() >= scene_.layout.barsTop) {
        emit pauseChosen(*hit.pause);
        return;
    }
    if (!hit.bar) {
        return;
    }

    const std::int64_t time = scene_.scale.valueAt(point.x());
    if (scene_.selected && (time < scene_.selected->first || time > scene_.selected->last)) {
        emit timesSelected(std::nullopt); // the list has no record there
    }
    const core::TimeSpan bar = scene_.timesOfBar(scene_.barAt(point.x()));
    const core::TimeCell* match = nullptr;
    if (content->matches.whole != nullptr) {
        for (const core::TimeCell& cell : content->matches.whole->cells) {
            const bool isInBar = cell.first >= bar.first && cell.first <= bar.last &&
                                 partition.value_or(cell.partition) == cell.partition;
            match = isInBar && (match == nullptr || cell.first < match->first) ? &cell : match;
        }
    }
    if (match != nullptr) {
        emit matchChosen(match->partition, match->offset);
    } else {
        emit timeChosen(time, partition);
    }
}

void TrafficGraph::mouseDoubleClickEvent(QMouseEvent* event)
{
    const Hit hit = event->button() == Qt::LeftButton ? hitAt(event->position()) : Hit();
    if (hit.lane) {
        emit partitionEntered(scene_.content->lanes[*hit.lane]);
    } else if (hit.bar && !hit.pause) {
        showAround(scene_.selected.value_or(scene_.timesOfBar(*hit.bar)));
    }
}

void TrafficGraph::moveFocus(int step)
{
    const auto count = static_cast<int>(scene_.content->lanes.size());
    if (count > 0) {
        const int next = scene_.focusedLane ? static_cast<int>(*scene_.focusedLane) + step : 0;
        scene_.focusedLane = static_cast<std::size_t>(std::clamp(next, 0, count - 1));
        viewport()->update();
    }
}

/// The first step selects the bar of the selected record.
void TrafficGraph::extendSelection(int direction)
{
    if (!scene_.content->hasTimes()) {
        return;
    }
    core::TimeSpan times = scene_.selected.value_or(scene_.timesOfBar(scene_.barAt(zoomCentre())));
    if (scene_.selected) {
        (direction < 0 ? times.first : times.last) += direction * scene_.grid.widthMs;
    }
    emit timesSelected(times);
}

void TrafficGraph::keyPressEvent(QKeyEvent* event)
{
    const int key = event->key();
    const int direction = key == Qt::Key_Left || key == Qt::Key_Up ? -1 : 1;
    switch (key) {
    case Qt::Key_Up:
    case Qt::Key_Down:
        moveFocus(direction);
        break;
    case Qt::Key_Left:
    case Qt::Key_Right:
        if (event->modifiers().testFlag(Qt::ShiftModifier)) {
            extendSelection(direction);
        } else {
            pan(direction * scene_.scale.width() * kGraphPanShare);
        }
        break;
    case Qt::Key_Backspace:
    case Qt::Key_Delete:
        emit timesSelected(std::nullopt);
        break;
    case Qt::Key_Return:
    case Qt::Key_Enter:
        if (scene_.focusedLane) {
            emit partitionEntered(scene_.content->lanes[*scene_.focusedLane]);
        }
        break;
    default:
        event->setAccepted(zoomByKey(*this, key));
    }
}

} // namespace ui
