#include "ui/timeline/timeline_canvas.h"

#include <QAccessible>
#include <QContextMenuEvent>
#include <QGesture>
#include <QKeyEvent>
#include <QPainter>
#include <QWheelEvent>

#include <algorithm>
#include <cmath>

#include "core/diagnosis/catalogue/check_row.h"
#include "core/diagnosis/offsets/account_text.h"
#include "ui/timeline/deletion_marks.h"
#include "ui/timeline/zoom_controls.h"
#include "ui/widgets/field_text.h"
#include "ui/widgets/fonts.h"
#include "ui/widgets/widgets.h"
#include "ui/widgets/words.h"

namespace ui {

namespace {

constexpr double kRightMargin = 14;
constexpr int kPercent = 100;
constexpr int kLeadWidth = 112;

constexpr double kWheelStep = 120;
constexpr double kWheelFactor = 1.4;
constexpr double kPanPart = 0.125; // of the width, a wheel step
constexpr double kDragPixels = 4;

} // namespace

TimelineCanvas::TimelineCanvas(QWidget* parent)
    : QWidget(parent)
{
    setSpokenValue(this, QAccessible::Chart, [this] { return spokenValue(); });
    setFocusPolicy(Qt::WheelFocus);
    setMouseTracking(true);
    grabGesture(Qt::PinchGesture);
    setAttribute(Qt::WA_OpaquePaintEvent);
    connect(&flight_, &QTimer::timeout, this, &TimelineCanvas::stepFlight);
    onToolTip(this, [this](const QPoint& place) { return lineAt(place); });
    onEvent(this, {QEvent::Resize, QEvent::FontChange}, [this] { refresh(); });
}

void TimelineCanvas::setData(TimelineData data, bool grown)
{
    for (std::size_t row = 0; grown && row < std::min(data.segments.size(), data_.segments.size()); ++row) {
        data.segments[row].traffic = data_.segments[row].traffic;
    }
    data_ = std::move(data);
    axis_ = TimelineAxis(data_, axis_.kind());
    range_ = axis_.range();
    history_.clear();
    sentences_.clear();
    titles_.clear();
    if (!grown) {
        closeUp_.reset();
        opened_.clear();
    }
    goal_.reset();
    stopFlight();
    current_.reset();
    choice_ = {};
    selected_.reset();
    pressed_.reset();
    refresh();
}

void TimelineCanvas::setFindings(std::span<const core::Finding> findings, bool withNormal,
                                 const std::set<std::size_t>& witnesses)
{
    addFindings(data_, findings, witnesses);
    if (!withNormal) {
        std::erase_if(data_.marks, [](const TimelineMark& mark) { return mark.look == Look::Ok; });
    }
    sentences_.clear();
    titles_.clear();
    for (const core::Finding& finding : findings) {
        sentences_.push_back(finding.sentence);
        titles_.push_back(core::findingTitle(finding));
    }
    choice_.mark.reset();
    refresh();
}

void TimelineCanvas::setStart(const core::StartLoss* loss)
{
    addStart(data_, loss);
    refresh();
}

void TimelineCanvas::setHarms(core::TimelineRow log, std::shared_ptr<const core::Account> account)
{
    const bool zoomed = isZoomed();
    addHarms(data_, std::move(log), std::move(account));
    axis_ = TimelineAxis(data_, axis_.kind());
    range_ = zoomed ? range_ : axis_.range();
    refresh();
}

void TimelineCanvas::setMissable(std::vector<AffectedRange> ranges)
{
    data_.missable = std::move(ranges);
    update();
}

void TimelineCanvas::setRolls(std::span<const core::SegmentRoll> rolls)
{
    for (const core::SegmentRoll& roll : rolls) {
        if (const auto row = data_.segmentOf(roll.segment.value)) {
            data_.segments[*row].roll = roll;
        }
    }
    update();
}

void TimelineCanvas::setTraffic(const TrafficBySegment& traffic)
{
    addTraffic(data_, traffic);
    if (axis_.kind() == TimelineAxisKind::Time) { // the traffic places the offsets, and the same ones stay in sight
        const std::optional<ValueRange> shown = isZoomed() ? std::optional(offsets()) : std::nullopt;
        axis_ = TimelineAxis(data_, axis_.kind());
        range_ = axis_.range();
        const double left = shown ? axis_.pixelOf(scale(), shown->from) : 0;
        const double right = shown ? axis_.pixelOf(scale(), shown->to, true) : 0;
        range_ = right > left ? rangeBetween(scale(), left, right, axis_.range()) : range_;
    }
    refresh();
}

void TimelineCanvas::setUnread(const std::optional<UnreadPart>& unread)
{
    if (std::exchange(unread_, unread) != unread) {
        update();
    }
}

void TimelineCanvas::setRetention(std::shared_ptr<const core::RetentionForecast> retention)
{
    if (retention != retention_) {
        retention_ = std::move(retention);
        refresh();
    }
}

void TimelineCanvas::select(const std::optional<ValueRange>& offsets)
{
    selected_ = offsets && offsets->from < offsets->to ? offsets : std::nullopt;
    update();
    emit rangeChanged();
}

void TimelineCanvas::zoomToSelected()
{
    if (const std::optional<ValueRange> wanted = selected_) {
        select(std::nullopt);
        showOffsets(*wanted);
    }
}

/// A segment, an epoch or a transaction has its own range, and a finding that of its damage.
void TimelineCanvas::selectCurrent(bool extend)
{
    if (!current_) {
        return;
    }
    ValueRange own = offsetsOf(data_, *current_);
    const auto harm = std::find_if(data_.harms.rbegin(), data_.harms.rend(), [&own](const core::HarmedRange& each) {
        return each.from <= own.from && own.from < each.to;
    });
    if (const auto row = data_.segmentAt(own.from); current_->lane == TimelineLane::Findings && row) {
        const AbsentRange* const hole = absentAt(data_.holes, own.from);
        own.to = hole != nullptr ? hole->to : harm != data_.harms.rend() ? harm->to : data_.segments[*row].end;
    } else if (current_->lane == TimelineLane::Markers) {
        own.to = data_.to;
    }
    const ValueRange kept = extend && selected_ ? *selected_ : own;
    select(ValueRange{std::min(own.from, kept.from), std::max(own.to, kept.to)});
}

const core::HarmedRange* TimelineCanvas::harmAt(const QPointF& place) const
{
    const TimelineScene now = scene();
    const TimelineBand& band = now.lanes.band(TimelineLane::Segments);
    const auto harm = std::find_if(data_.harms.rbegin(), data_.harms.rend(), [&](const core::HarmedRange& range) {
        return now.boxOf(range, band).contains(place);
    });
    return harm != data_.harms.rend() && harm->harm != core::Harm::BadIndex ? &*harm : nullptr;
}

void TimelineCanvas::setTransactions(std::vector<core::TransactionSpan> spans)
{
    data_.transactions = std::move(spans);
    const auto open =
        std::ranges::find(data_.transactions, core::TransactionSpan::State::Open, &core::TransactionSpan::state);
    if (open != data_.transactions.end()) {
        data_.markers.push_back(
            {TimelineMarkerKind::LastStable, std::max(open->first.value, data_.logStart.value_or(0))});
    }
    std::ranges::stable_sort(data_.markers, {}, &TimelineMarker::offset);
    update();
}

void TimelineCanvas::setAxis(TimelineAxisKind kind)
{
    if (kind == axis_.kind()) {
        return;
    }
    // The same offsets stay in sight.
    const bool zoomed = isZoomed();
    const ValueRange shown = offsets();
    axis_ = TimelineAxis(data_, kind);
    range_ = axis_.range();
    if (zoomed) {
        showOffsets(shown);
    }
    history_.clear();
    refresh();
}

void TimelineCanvas::setChoice(const TimelineChoice& choice)
{
    const TimelineChoice before = std::exchange(choice_, choice);
    if (!isFlying() && std::tie(before.offset, before.pos, before.estimated) !=
                           std::tie(choice.offset, choice.pos, choice.estimated)) {
        reveal();
    }
    update();
}

TimelineScale TimelineCanvas::scale() const
{
    const int lead = std::min(scaled(kLeadWidth), width() / 8) * static_cast<int>(data_.lead.size());
    const double left = TimelinePainter::gutter() + lead;
    return TimelineScale(range_, left, width() - left - kRightMargin);
}

TimelineScene TimelineCanvas::scene() const
{
    return {.data = data_,
            .axis = axis_,
            .scale = scale(),
            .lanes = TimelineLanes(height(), scaled(kPercent), data_.epochs.size() > 1),
            .marks = merged_,
            .choice = choice_,
            .current = hasFocus() ? current_ : std::nullopt,
            .rubber = selected_ ? std::optional(axis_.placesOf(*selected_)) : std::nullopt,
            .width = width(),
            .height = height(),
            .level = level_,
            .bricks = bricks_,
            .opened = opened_,
            .titles = titles_,
            .rates = rates_,
            .peak = peak_,
            .unread = unread_,
            .retention = retention_.get()};
}

/// After a change of the data, the range or the size.
void TimelineCanvas::refresh()
{
    if (current_ && current_->row >= rowsOf(data_, current_->lane)) {
        current_.reset();
    }
    // A glyph must not lie on another one.
    merged_ = mergeMarks(data_.marks, axis_, scale(), scaled(TimelinePainter::kGlyph) + 1);
    findLevel();
    findRates();
    update();
    emit rangeChanged();
}

void TimelineCanvas::findRates()
{
    rates_ = rateBars(data_, axis_, scale(), level_);

    // The Size page is about growth, so where no segment has enough time entries, it shows their averages.
    if (rates_.empty() && retention_ != nullptr && level_ == TimelineLevel::Segments) {
        rates_ = averageRateBars(data_, axis_, scale());
    }
    peak_ = peakOfRates(rates_);

    // Each axis joins narrow steps into other bars, but a partition must have the same peak on every page.
    if (peak_ && !isZoomed() && axis_.kind() != TimelineAxisKind::Offset) {
        const TimelineAxis byOffset(data_, TimelineAxisKind::Offset);
        const TimelineScale whole(byOffset.range(), scale().left(), scale().width());
        peak_->perSecond = peakOfRates(rateBars(data_, byOffset, whole, level_)).value_or(*peak_).perSecond;
    }
}

std::optional<TimelineItem> TimelineCanvas::itemAt(const QPointF& place) const
{
    const TimelineScene now = scene();
    const auto lane = now.lanes.laneAt(static_cast<int>(place.y()));
    if (!lane || data_.segments.empty() || place.x() < now.scale.left() - scaled(TimelinePainter::kGlyph) ||
        place.x() > now.scale.right() + scaled(TimelinePainter::kGlyph)) {
        return std::nullopt;
    }
    const TimelineBand& band = now.lanes.band(*lane);
    if (*lane == TimelineLane::Findings) {
        const double half = scaled(TimelinePainter::kGlyph) / 2.0 + 3;
        const auto mark = std::ranges::find_if(
            merged_, [&](const MergedMark& one) { return std::abs(one.pixel - place.x()) <= half; });
        return mark == merged_.end() ? std::nullopt : std::optional(TimelineItem{*lane, mark->mark});
    }
    if (*lane == TimelineLane::Segments) {
        const auto row = data_.segmentAt(axis_.offsetAt(now.scale, place.x()));
        return row ? std::optional(TimelineItem{*lane, *row}) : std::nullopt;
    }
    // Transactions overlap: the height in their lane tells which one is meant.
    using State = core::TransactionSpan::State;
    const double lower = place.y() - band.middle();
    const State drawnHere = std::abs(lower) < 2 ? State::Open : lower > 0 ? State::Aborted : State::Committed;
    std::optional<TimelineItem> found;
    for (std::size_t row = 0, rows = rowsOf(data_, *lane); row < rows; ++row) {
        const bool preferred = *lane == TimelineLane::Epochs ||
                               (*lane == TimelineLane::Transactions && data_.transactions[row].state == drawnHere);
        if ((!found || preferred) && TimelinePainter::itemRect(now, {*lane, row}).value_or(QRectF()).contains(place)) {
            found = TimelineItem{*lane, row};
        }
    }
    return found;
}

std::optional<TimelineCanvas::Target> TimelineCanvas::targetAt(const QPointF& place) const
{
    const TimelineScene now = scene();
    const int y = static_cast<int>(place.y());
    const core::Brick* const brick = now.lanes.laneAt(y) == TimelineLane::Segments ? now.brickAt(place.x()) : nullptr;
    if (brick == nullptr) {
        return std::nullopt;
    }
    Target target{brick, brick->pos(), brick->batch.header.size, brick->from, timelineWords::brick(*brick)};
    const OpenBatch* const inside = now.insideOf(*brick);
    if (inside == nullptr) {
        return target;
    }
    const BrickPlace bytes = now.placeOf(*brick);
    const std::uint64_t pos = bytes.posAt(place.x());
    const auto holds = [pos](const auto& each) { return pos >= each.pos && pos < each.end(); };
    if (const auto part = std::ranges::find_if(inside->parts, holds); part != inside->parts.end()) {
        target = {brick, part->pos, part->length, part->offset.value, partName(*part)};
    }
    if (const auto leaf = std::ranges::find_if(inside->fields, holds);
        leaf != inside->fields.end() && y >= now.fields().top) {
        const bool single = bytes.perByte() >= scaled(TimelinePainter::kHexCell);
        target.pos = single ? pos : leaf->pos;
        target.length = single ? 1 : leaf->length;
        target.words += QStringLiteral(" › ") + fieldNameText(leaf->spec->name);
    }
    target.words = tr("%1 · position %2, %3").arg(target.words, formatCount(target.pos), formatBytes(target.length));
    return target;
}

/// Selects the batch beside the selection, or of an open batch the next part.
bool TimelineCanvas::stepBrick(int step)
{
    if (bricks_.empty() || !closeUp_ || (current_ && current_->lane != TimelineLane::Segments)) {
        return false;
    }
    const std::vector<core::Brick>& all = closeUp_->bricks;
    auto at = std::ranges::find_if(all, [this](const core::Brick& each) {
        return choice_.length > 0
                   ? data_.segmentOf(each.segment.value) == choice_.segment && choice_.pos < each.batch.header.end()
                   : each.to > choice_.offset;
    });
    const bool inView = at != all.end() && &*at >= bricks_.data() && &*at <= &bricks_.back();
    const OpenBatch* const inside = inView && level_ == TimelineLevel::Batch ? scene().insideOf(*at) : nullptr;
    if (inside != nullptr) {
        const std::vector<core::BatchPart>& parts = inside->parts;
        const auto here = std::ranges::upper_bound(parts, choice_.pos, {}, &core::BatchPart::end) - parts.begin();
        if (const std::ptrdiff_t next = here + step; next >= 0 && next < std::ssize(parts)) {
            const core::BatchPart part = parts[static_cast<std::size_t>(next)];
            emit hovered(partName(part));
            emit bytesChosen(core::Brick(*at), part.pos, part.length, part.offset.value);
            return true;
        }
    }
    at = !inView ? all.begin() + (bricks_.data() - all.data())
                 : std::clamp(at - all.begin() + step, std::ptrdiff_t{0}, std::ssize(all) - 1) + all.begin();
    const core::Brick brick = *at;
    emit hovered(timelineWords::brick(brick));
    emit bytesChosen(brick, brick.pos(), brick.batch.header.size, brick.from);
    QAccessibleValueChangeEvent changed(this, timelineWords::brick(brick));
    QAccessible::updateAccessibility(&changed);
    return true;
}

std::optional<QRectF> TimelineCanvas::itemRect(const TimelineItem& item) const
{
    return item.row < rowsOf(data_, item.lane) ? TimelinePainter::itemRect(scene(), item) : std::nullopt;
}

QString TimelineCanvas::itemText(const TimelineItem& item) const
{
    switch (item.lane) {
    case TimelineLane::Markers:
        return timelineWords::markerLabel(groupMarkers(data_.markers)[item.row]);
    case TimelineLane::Epochs:
        return timelineWords::epoch(data_.epochs[item.row]);
    case TimelineLane::Transactions:
        return localized(core::spanText(data_.transactions[item.row]));
    case TimelineLane::Segments: {
        const QString words = timelineWords::segment(data_.segments[item.row]);
        const core::SegmentFate* const fate = deletionOf(retention_.get(), data_.segments[item.row].name());
        return fate != nullptr ? paragraphOf({words, localized(fate->sentence)}) : words;
    }
    case TimelineLane::Findings: {
        const TimelineMark& mark = data_.marks[item.row];
        const auto merged = std::ranges::find(merged_, item.row, &MergedMark::mark);
        return timelineWords::finding(sentences_[mark.finding], merged != merged_.end() ? merged->count : mark.count);
    }
    case TimelineLane::Ruler:
        break;
    }
    return {};
}

QString TimelineCanvas::spokenValue() const
{
    if (!current_) {
        return timelineWords::summary(data_);
    }
    //: what a screen reader says of an item of the timeline, and its number in its lane
    return tr("%1, item %2 of %3")
        .arg(itemText(*current_), formatCount(current_->row + 1), formatCount(rowsOf(data_, current_->lane)));
}

std::optional<TimelineItem> TimelineCanvas::nearestIn(TimelineLane lane) const
{
    const std::int64_t here = current_          ? placesOf(data_, axis_, *current_).from
                              : choice_.offset  ? axis_.placeOf(*choice_.offset)
                              : choice_.segment ? axis_.segmentRange(*choice_.segment).from
                                                : range_.from;
    const std::size_t rows = rowsOf(data_, lane);
    TimelineItem item{lane, 0};
    while (item.row + 1 < rows && placesOf(data_, axis_, {lane, item.row + 1}).from <= here) {
        ++item.row;
    }
    return rows == 0 ? std::nullopt : std::optional(item);
}

void TimelineCanvas::setCurrent(const TimelineItem& item)
{
    if (item.row >= rowsOf(data_, item.lane)) {
        return;
    }
    current_ = item;
    if (!itemRect(item)) {
        const TimelineScale now = scale();
        pan(now.exactPixel(placesOf(data_, axis_, item).from) - (now.left() + now.right()) / 2);
    }
    update();
    emit hovered(itemText(item));
    QAccessibleValueChangeEvent changed(this, spokenValue());
    QAccessible::updateAccessibility(&changed);
}

void TimelineCanvas::moveItem(int step)
{
    if (!current_) {
        const auto first = nearestIn(TimelineLane::Segments);
        if (const auto row = first && itemRect(*first) ? first->row : data_.segmentAt(offsets().from)) {
            setCurrent({TimelineLane::Segments, *row});
        }
        return;
    }
    if (step >= 0 || current_->row > 0) {
        setCurrent({current_->lane, step < 0 ? current_->row - 1 : current_->row + 1});
    }
}

void TimelineCanvas::moveLane(int step)
{
    if (!current_) {
        moveItem(0);
        return;
    }
    const TimelineLanes lanes = scene().lanes;
    for (int lane = static_cast<int>(current_->lane) + step;
         lane >= 0 && lane <= static_cast<int>(TimelineLane::Transactions); lane += step) {
        auto next = nearestIn(static_cast<TimelineLane>(lane));
        if (next && lanes.band(next->lane).height > 0) {
            setCurrent(*next);
            return;
        }
    }
}

void TimelineCanvas::paintEvent(QPaintEvent* event)
{
    QPainter painter(this);
    TimelinePainter(painter, scene()).paint(event->rect());
    paintPins(painter);
}

void TimelineCanvas::setPins(std::vector<std::int64_t> offsets)
{
    pins_ = std::move(offsets);
    update();
}

/// A ribbon that hangs from the top of the segments.
void TimelineCanvas::paintPins(QPainter& painter) const
{
    const TimelineScene shown = scene();
    const double top = shown.lanes.band(TimelineLane::Segments).top;
    const double half = scaled(4);
    painter.setRenderHint(QPainter::Antialiasing);
    painter.setPen(Tints::current().color(Tint::Base));
    painter.setBrush(Tints::current().color(Tint::Accent));
    for (const std::int64_t offset : pins_) {
        if (const double x = shown.pixelOf(offset); x >= shown.scale.left() && x <= shown.scale.right()) {
            painter.drawPolygon(QPolygonF({{x - half, top},
                                           {x + half, top},
                                           {x + half, top + 3.5 * half},
                                           {x, top + 2.5 * half},
                                           {x - half, top + 3.5 * half}}));
        }
    }
}

bool TimelineCanvas::event(QEvent* event)
{
    if (event->type() == QEvent::NativeGesture) { // of a touchpad
        if (const auto* gesture = static_cast<QNativeGestureEvent*>(event);
            gesture->gestureType() == Qt::ZoomNativeGesture) {
            zoomAt(gesture->position().x(), std::exp(-gesture->value()));
            return true;
        }
    } else if (event->type() == QEvent::Gesture) { // of a touch screen
        if (const auto* pinch =
                qobject_cast<QPinchGesture*>(static_cast<QGestureEvent*>(event)->gesture(Qt::PinchGesture))) {
            pressed_.reset();
            zoomAt(mapFromGlobal(pinch->centerPoint()).x(), 1 / std::max(pinch->scaleFactor(), 0.1));
            return true;
        }
    }
    return QWidget::event(event);
}

void TimelineCanvas::wheelEvent(QWheelEvent* event)
{
    const QPoint angle = event->angleDelta();
    const bool across = std::abs(angle.x()) > std::abs(angle.y());
    const double steps = (across ? angle.x() : angle.y()) / kWheelStep;
    if (across || (event->modifiers() & Qt::ShiftModifier)) {
        pan(-steps * scale().width() * kPanPart);
    } else {
        // A pixel covers thousands of offsets, so zooming around the pointer itself would soon lose the damage.
        const double x = event->position().x();
        const std::optional<double> damage = steps > 0 ? damageNear(x) : std::nullopt;
        zoomAt(damage.value_or(x), std::pow(kWheelFactor, -steps));
    }
    emit aimed(aimAt(event->position()));
    event->accept();
}

void TimelineCanvas::mousePressEvent(QMouseEvent* event)
{
    if (event->button() != Qt::LeftButton) {
        QWidget::mousePressEvent(event);
        return;
    }
    pressed_ = event->position();
    dragging_ = false;
    panning_ = event->modifiers() & Qt::ShiftModifier;
    panStart_ = range_;
}

void TimelineCanvas::mouseMoveEvent(QMouseEvent* event)
{
    if (!pressed_ || !(event->buttons() & Qt::LeftButton)) {
        setCursor(scene().peakBox().contains(event->position()) ? Qt::PointingHandCursor : Qt::ArrowCursor);
        emit aimed(aimAt(event->position()));
        emit hovered(lineAt(event->position()));
        return;
    }
    const double distance = event->position().x() - pressed_->x();
    dragging_ = dragging_ || std::abs(distance) >= kDragPixels;
    if (!dragging_) {
        return;
    }
    emit aimed(std::nullopt);
    const TimelineScale now = scale();
    if (panning_) {
        setRange(rangeBetween({panStart_, now.left(), now.width()}, now.left() - distance, now.right() - distance,
                              axis_.range()));
        return;
    }
    const auto [from, to] = std::minmax({borderNear(pressed_->x()), borderNear(event->position().x())});
    select(ValueRange{from, to});
}

void TimelineCanvas::mouseReleaseEvent(QMouseEvent* event)
{
    if (!pressed_ || event->button() != Qt::LeftButton) {
        return;
    }
    const QPointF from = *pressed_;
    pressed_.reset();
    if (dragging_) {
        emit rangeChanged(); // isSelecting() has ended
        return;
    }
    if (scene().peakBox().contains(from)) {
        selectPeak();
        return;
    }
    select(std::nullopt);
    if (const std::optional<Target> target = targetAt(from)) {
        current_ = itemAt(from);
        emit bytesChosen(core::Brick(*target->brick), target->pos, target->length, target->offset);
        return;
    }
    if (const AbsentRange* const absent = scene().absentAt(from)) {
        const bool toScale = from.x() >= scale().left();
        emit offsetChosen(toScale ? std::clamp(axis_.offsetAt(scale(), from.x()), absent->from, absent->to - 1)
                                  : absent->from);
        return;
    }
    const auto item = itemAt(from);
    if (!item) {
        return;
    }
    setCurrent(*item);
    if (item->lane == TimelineLane::Segments || item->lane == TimelineLane::Epochs) {
        // A small range is painted wider than it is.
        const std::int64_t offset = axis_.offsetAt(scale(), from.x());
        const core::HarmedRange* const harm = harmAt(from);
        emit offsetChosen(harm != nullptr ? std::clamp(offset, harm->from, harm->to - 1) : offset);
    } else {
        emit itemChosen(*item);
    }
}

void TimelineCanvas::mouseDoubleClickEvent(QMouseEvent* event)
{
    pressed_.reset();
    const double x = event->position().x();
    const core::HarmedRange* const harm = harmAt(event->position());
    const std::int64_t under = axis_.offsetAt(scale(), x);
    const std::int64_t offset = harm != nullptr ? std::clamp(under, harm->from, harm->to - 1) : under;
    const auto row = data_.segmentAt(offset);
    const double reach = scaled(TimelinePainter::kGlyph) / 2.0;
    const auto problem = std::ranges::find_if(data_.marks, [&](const TimelineMark& mark) {
        return mark.look < Look::Ok &&
               (harm != nullptr ? mark.offset == harm->from : std::abs(scene().pixelOf(mark.offset) - x) <= reach);
    });
    if (problem != data_.marks.end() && level_ < TimelineLevel::Batch) {
        emit itemChosen({TimelineLane::Findings, static_cast<std::size_t>(problem - data_.marks.begin())});
        fly();
        emit problemOpened();
    } else if (level_ == TimelineLevel::Batch) {
        zoomAt(x, 0);
    } else if (level_ == TimelineLevel::Segments && row && axis_.segmentRange(*row).span() < range_.span()) {
        show(axis_.segmentRange(*row));
    } else {
        zoomTo(static_cast<TimelineLevel>(static_cast<int>(level_) + 1), offset);
    }
}

void TimelineCanvas::contextMenuEvent(QContextMenuEvent* event)
{
    if (data_.segments.empty()) {
        return;
    }
    const bool byMouse = event->reason() == QContextMenuEvent::Mouse;
    const std::optional<TimelineItem> item = byMouse ? itemAt(event->pos()) : current_;
    const bool atPointer = !item || (byMouse && (item->segment() || item->lane == TimelineLane::Epochs));
    const std::int64_t offset = atPointer ? axis_.offsetAt(scale(), event->x()) : offsetsOf(data_, *item).from;
    emit menuRequested(event->globalPos(), offset, item ? itemText(*item) : timelineWords::summary(data_));
}

void TimelineCanvas::leaveEvent(QEvent* event)
{
    QWidget::leaveEvent(event);
    emit aimed(std::nullopt);
    emit hovered({});
}

void TimelineCanvas::keyPressEvent(QKeyEvent* event)
{
    if (data_.segments.empty()) {
        QWidget::keyPressEvent(event);
        return;
    }
    const TimelineLane lane = current_ ? current_->lane : TimelineLane::Segments;
    switch (event->key()) {
    case Qt::Key_Left:
    case Qt::Key_Right:
        if (const int step = event->key() == Qt::Key_Left ? -1 : 1; event->modifiers() & Qt::ShiftModifier) {
            moveItem(step);
            selectCurrent(true);
        } else if (!stepBrick(step)) {
            moveItem(step);
        }
        break;
    case Qt::Key_PageUp:
    case Qt::Key_PageDown:
        pan((event->key() == Qt::Key_PageUp ? -1 : 1) * scale().width() * (1 - kPanPart));
        break;
    case Qt::Key_1:
    case Qt::Key_2:
    case Qt::Key_3:
    case Qt::Key_4:
        zoomTo(static_cast<TimelineLevel>(event->key() - Qt::Key_1),
               choice_.offset && offsets().contains(*choice_.offset) ? *choice_.offset
                                                                     : axis_.offsetAt(scale(), focusPixel()));
        break;
    case Qt::Key_P:
        selectPeak();
        break;
    case Qt::Key_Space:
        selectCurrent(false);
        break;
    case Qt::Key_Escape:
        select(std::nullopt);
        break;
    case Qt::Key_Up:
    case Qt::Key_Down:
        moveLane(event->key() == Qt::Key_Up ? -1 : 1);
        break;
    case Qt::Key_Home:
    case Qt::Key_End:
        setCurrent({lane, event->key() == Qt::Key_Home ? 0 : rowsOf(data_, lane) - 1});
        if (lane == TimelineLane::Segments) {
            pan(scale().exactPixel(event->key() == Qt::Key_Home ? axis_.range().from : axis_.range().to) -
                scale().left());
        }
        break;
    case Qt::Key_Backspace:
        zoomBack();
        break;
    case Qt::Key_Return:
    case Qt::Key_Enter:
        if (!stepBrick(0) && current_) {
            emit itemChosen(*current_);
        }
        break;
    default:
        if (!zoomByKey(*this, event->key())) {
            QWidget::keyPressEvent(event);
        }
    }
}

void TimelineCanvas::focusInEvent(QFocusEvent* event)
{
    QWidget::focusInEvent(event);
    if (!current_ && event->reason() != Qt::MouseFocusReason) {
        moveItem(0);
    }
}

void TimelineCanvas::focusOutEvent(QFocusEvent* event)
{
    QWidget::focusOutEvent(event);
    emit hovered({});
}

QString TimelineCanvas::lineAt(const QPointF& place) const
{
    if (scene().peakBox().contains(place)) {
        return tr("The highest write rate in view, in records. Click to select them (P).");
    }
    if (const std::optional<Target> target = targetAt(place)) {
        return target->words;
    }
    if (const AbsentRange* const absent = scene().absentAt(place)) {
        return localized(core::fateSentence(*data_.account, core::Offset{absent->from}));
    }
    if (const core::HarmedRange* const harm = harmAt(place)) {
        return harmText(*harm);
    }
    if (const auto item = itemAt(place)) {
        const core::Offset offset{axis_.offsetAt(scale(), place.x())};
        const auto range = std::ranges::find_if(
            data_.missable, [offset](const AffectedRange& each) { return each.offsets.contains(offset); });
        return itemText(*item) +
               (range != data_.missable.end() ? QStringLiteral(" · ") + affectedText(*range) : QString());
    }
    const TimelineScale now = scale();
    if (data_.segments.empty() || place.x() < now.left() || place.x() > now.right()) {
        return {};
    }
    const std::int64_t value = now.valueAt(place.x());
    const QString offset = formatOffset(axis_.offsetAt(now, place.x()));
    switch (axis_.kind()) {
    case TimelineAxisKind::Offset:
        return tr("Offset %1").arg(offset);
    case TimelineAxisKind::Time:
        return tr("About %1 %2, offset %3").arg(formatTime(value), zoneName(), offset);
    case TimelineAxisKind::Bytes:
        return tr("Byte %1 of all segments, about offset %2").arg(formatCount(value), offset);
    }
    return {};
}

} // namespace ui
