#include "ui/timeline/topic_canvas.h"

#include <QMouseEvent>

#include <algorithm>
#include <cmath>

#include "core/base/clock.h"
#include "core/records/statistics/segment_times.h"
#include "ui/timeline/timeline_painter.h"
#include "ui/timeline/zoom_controls.h"
#include "ui/widgets/widgets.h"
#include "ui/widgets/words.h"

namespace ui {

namespace {

constexpr int kTopicRightMargin = 14;
constexpr int kTopicBottomMargin = 6;
constexpr int kLanesToFillTheRoom = 6; // fewer lanes are no higher than so many would be
constexpr double kShortestSightMs = 100;
constexpr double kTopicZoomFactor = 2;
constexpr double kTopicWheelFactor = 1.4;
constexpr double kTopicPanShare = 0.2; // of the width
constexpr double kLeastTopicDrag = 4;

} // namespace

TopicCanvas::TopicCanvas(QWidget* parent)
    : QWidget(parent)
    , log_(std::make_shared<const TopicLog>())
{
    setSpokenValue(this, QAccessible::Chart,
                   [this] { return focusedLane_ ? scene().titleOf(lanes().partitionsOf(*focusedLane_)) : QString(); });
    setObjectName(QStringLiteral("timeline.topic.canvas"));
    setFocusPolicy(Qt::StrongFocus);
    onToolTip(this, [this](const QPoint& point) { return toolTipAt(point); });
}

void TopicCanvas::setLog(std::shared_ptr<const TopicLog> log, bool isReading)
{
    // A topic that is followed keeps its zoom.
    const bool hasGrown =
        log_->times && log->times && log_->topic == log->topic && log_->partitions.size() == log->partitions.size();
    log_ = std::move(log);
    isReading_ = isReading;
    faults_.clear();
    chosen_.reset();
    if (!hasGrown) {
        fit();
    }
    update();
}

void TopicCanvas::setMatches(const core::MatchTimes& matches)
{
    matches_ = matches.cells();
    std::ranges::sort(matches_, {}, &core::MatchTimes::Cell::time);
    update();
}

void TopicCanvas::setFaults(std::vector<TopicFault> faults, std::function<QString(const TopicFault&)> describe)
{
    faults_ = std::move(faults);
    describeFault_ = std::move(describe);
    update();
}

void TopicCanvas::setChosen(std::optional<TopicScene::Chosen> chosen)
{
    chosen_ = chosen;
    update();
}

void TopicCanvas::setRoom(int room)
{
    room_ = room;
    fitHeight();
}

/// The height is that of all partitions, so that opening a lane does not move the page below.
void TopicCanvas::fitHeight()
{
    const std::size_t partitions = log_->partitions.size();
    const int top = scaled(TopicPainter::kRulerHeight);
    const TopicLanes all({.count = partitions}, top, room_, room_ / kLanesToFillTheRoom);
    const int bottom = partitions > TopicLanes::kMostLanes ? top + room_ : all.bottom();
    setFixedHeight(bottom + scaled(kTopicBottomMargin));
}

TopicLanes TopicCanvas::lanes() const
{
    return {shown_, scaled(TopicPainter::kRulerHeight), room_, room_ / kLanesToFillTheRoom};
}

/// The times of the segments come from their ends, and a record between them can have any timestamp.
ValueRange TopicCanvas::wholeRange() const
{
    core::TimeSpan all = log_->times.value_or(core::TimeSpan());
    if (log_->times && !matches_.empty() && matches_.back().time < core::kYear10000) {
        all.include({.first = matches_.front().time, .last = matches_.back().time});
    }
    return {.from = all.first, .to = all.last + 1};
}

TimelineScale TopicCanvas::scale() const
{
    const double left = TimelinePainter::gutter();
    return {zoom_.value_or(wholeRange()), left, width() - left - kTopicRightMargin};
}

TopicScene TopicCanvas::scene() const
{
    TopicScene scene{.log = *log_, .isReading = isReading_, .lanes = lanes(), .scale = scale()};
    const auto matches = log_->times ? std::span(matches_) : std::span<const core::MatchTimes::Cell>();
    scene.matches = matchMarksOf(matches, scene.lanes, scene.scale, scaled(TopicPainter::kMarkWidth) + 2);
    scene.faults = faults_;
    scene.chosen = chosen_;
    scene.focusedLane = hasFocus() ? focusedLane_ : std::nullopt;
    return scene;
}

void TopicCanvas::showPartitions(PartitionRun partitions)
{
    shown_ = partitions;
    focusedLane_ = focusedLane_ && partitions.count > 0 ? std::optional<std::size_t>(0) : std::nullopt;
    fitHeight();
    update();
    emit sightChanged();
}

void TopicCanvas::fit()
{
    zoom_.reset();
    showAllPartitions();
}

bool TopicCanvas::canZoomIn() const
{
    return scale().fineRange().length() > kTopicZoomFactor * kShortestSightMs;
}

double TopicCanvas::zoomCentre() const
{
    const TimelineScale now = scale();
    const bool showsChosen = chosen_ && now.range().contains(chosen_->time);
    return showsChosen ? now.pixelOf(chosen_->time) : (now.left() + now.right()) / 2;
}

void TopicCanvas::zoomIn()
{
    zoomAt(zoomCentre(), 1 / kTopicZoomFactor);
}

void TopicCanvas::zoomOut()
{
    zoomAt(zoomCentre(), kTopicZoomFactor);
}

/// A factor below 1 zooms in.
void TopicCanvas::zoomAt(double pixel, double factor)
{
    const TimelineScale now = scale();
    factor = std::max(factor, kShortestSightMs / now.fineRange().length());
    pixel = std::clamp(pixel, now.left(), now.right());
    showBetween(pixel - (pixel - now.left()) * factor, pixel + (now.right() - pixel) * factor);
}

void TopicCanvas::pan(double pixels)
{
    const TimelineScale now = scale();
    showBetween(now.left() + pixels, now.right() + pixels);
}

void TopicCanvas::showBetween(double left, double right)
{
    const ValueRange whole = wholeRange();
    const FineRange range = rangeBetween(scale(), left, right, whole);
    zoom_ = range.span() < whole.span() ? std::optional(range) : std::nullopt;
    update();
    emit sightChanged();
}

std::optional<TopicCanvas::Hit> TopicCanvas::hitAt(const QPointF& point) const
{
    const TopicScene now = scene();
    const std::optional<std::size_t> lane = now.lanes.laneAt(point.y());
    Hit hit;
    if (point.x() >= now.scale.left() && log_->times) {
        hit.time = now.scale.valueAt(point.x());
    }
    if (!lane) {
        return hit.time ? std::optional(hit) : std::nullopt;
    }

    hit.partitions = now.lanes.partitionsOf(*lane);
    const double reach = scaled(TopicPainter::kMarkWidth);

    for (const TopicFault& fault : faults_) {
        const std::optional<double> pixel =
            hit.partitions.contains(fault.partition) ? now.pixelOf(fault) : std::nullopt;
        if (pixel && std::abs(*pixel - point.x()) <= reach) {
            hit.fault = fault;
            break;
        }
    }
    for (const MatchMark& mark : now.matches.ofLane[*lane]) {
        if (point.x() >= mark.left - reach && point.x() <= mark.right + reach) {
            hit.match = mark;
        }
    }

    // A long mark has many matches, and the click means the one under the pointer.
    if (hit.match && hit.time) {
        const std::int64_t from = std::max(hit.match->earliest.time, now.scale.valueAt(point.x() - 2 * reach));
        const auto later = std::ranges::lower_bound(matches_, from, {}, &core::MatchTimes::Cell::time);
        const auto own = std::find_if(later, matches_.end(),
                                      [&hit](const auto& cell) { return hit.partitions.contains(cell.partition); });
        hit.match->earliest = own != matches_.end() ? *own : hit.match->earliest;
    }
    return hit;
}

QString TopicCanvas::toolTipAt(const QPointF& point) const
{
    const std::optional<Hit> hit = hitAt(point);
    if (!hit) {
        return {};
    }
    if (hit->partitions.count == 0) {
        return formatTime(hit->time.value_or(0));
    }

    QStringList parts = {scene().titleOf(hit->partitions)};
    if (hit->fault) {
        parts << describeFault_(*hit->fault);
    } else if (hit->match) {
        const int matches = pluralCount(static_cast<std::uint64_t>(hit->match->matches));
        parts << TopicPainter::tr("%Ln match(es)", nullptr, matches) << formatTime(hit->match->earliest.time);
    } else if (hit->time) {
        parts << formatTime(*hit->time);
    }

    if (hit->partitions.count > 1) {
        parts << TopicPainter::tr("Double-click to show a lane for each");
    } else if (!hit->fault) {
        parts << TopicPainter::tr("Double-click to open the partition");
    }
    return parts.join(QStringLiteral(" · "));
}

void TopicCanvas::enter(PartitionRun partitions)
{
    if (partitions.count > 1) {
        showPartitions(partitions);
    } else if (partitions.count == 1) {
        emit partitionEntered(partitions.first);
    }
}

void TopicCanvas::paintEvent(QPaintEvent* /*event*/)
{
    QPainter painter(this);
    const TopicScene now = scene();
    TopicPainter(painter, now).paint();
}

void TopicCanvas::wheelEvent(QWheelEvent* event)
{
    constexpr double kAnglePerStep = 120;
    const QPoint angle = event->angleDelta();
    const bool isAcross = std::abs(angle.x()) > std::abs(angle.y());
    const double steps = (isAcross ? angle.x() : angle.y()) / kAnglePerStep;
    if (isAcross || event->modifiers().testFlag(Qt::ShiftModifier)) {
        pan(-steps * scale().width() * kTopicPanShare);
    } else {
        zoomAt(event->position().x(), std::pow(kTopicWheelFactor, -steps));
    }
}

void TopicCanvas::mousePressEvent(QMouseEvent* event)
{
    if (event->button() == Qt::LeftButton) {
        pressedAt_ = event->position().x();
        isDragging_ = false;
        focusedLane_.reset();
    }
}

void TopicCanvas::mouseMoveEvent(QMouseEvent* event)
{
    const double distance = event->position().x() - pressedAt_.value_or(event->position().x());
    isDragging_ = pressedAt_ && (isDragging_ || std::abs(distance) >= kLeastTopicDrag);
    if (isDragging_) {
        pressedAt_ = event->position().x();
        pan(-distance);
    }
}

void TopicCanvas::mouseReleaseEvent(QMouseEvent* event)
{
    const bool isClick = std::exchange(pressedAt_, std::nullopt).has_value() && !isDragging_;
    const std::optional<Hit> hit = isClick ? hitAt(event->position()) : std::nullopt;
    if (!hit) {
        return;
    }

    // A fault or a name does not say which of several partitions is meant.
    const bool isOfOne = hit->partitions.count == 1;
    clickOpenedLane_ = hit->partitions.count > 1 && (hit->fault || !hit->time);
    if (clickOpenedLane_) {
        showPartitions(hit->partitions);
    } else if (hit->fault) {
        emit faultChosen(*hit->fault);
    } else if (hit->match) {
        emit matchChosen(hit->match->earliest.partition, hit->match->earliest.offset);
    } else {
        emit timeChosen(hit->time.value_or(0), isOfOne ? std::optional(hit->partitions.first) : std::nullopt);
    }
}

void TopicCanvas::mouseDoubleClickEvent(QMouseEvent* event)
{
    const std::optional<Hit> hit = hitAt(event->position());
    if (hit && event->button() == Qt::LeftButton && !clickOpenedLane_) {
        enter(hit->partitions);
    }
}

void TopicCanvas::moveFocus(int step)
{
    const auto count = static_cast<int>(lanes().count());
    if (count == 0) {
        return;
    }
    const int next = focusedLane_ ? static_cast<int>(*focusedLane_) + step : 0;
    focusedLane_ = static_cast<std::size_t>(std::clamp(next, 0, count - 1));
    update();
}

void TopicCanvas::focusInEvent(QFocusEvent* event)
{
    QWidget::focusInEvent(event);
    if (event->reason() != Qt::MouseFocusReason) {
        moveFocus(0);
    }
}

void TopicCanvas::keyPressEvent(QKeyEvent* event)
{
    const int key = event->key();
    switch (key) {
    case Qt::Key_Up:
    case Qt::Key_Down:
        moveFocus(key == Qt::Key_Up ? -1 : 1);
        break;
    case Qt::Key_Left:
    case Qt::Key_Right:
        pan((key == Qt::Key_Left ? -1 : 1) * scale().width() * kTopicPanShare);
        break;
    case Qt::Key_Return:
    case Qt::Key_Enter:
        if (focusedLane_) {
            enter(lanes().partitionsOf(*focusedLane_));
        }
        break;
    default:
        if (!zoomByKey(*this, key)) {
            QWidget::keyPressEvent(event);
        }
    }
}

} // namespace ui
