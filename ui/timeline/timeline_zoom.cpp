// The zoom of the timeline's canvas: which range it shows, at which level, and what has to be read for that.

#include <algorithm>
#include <cmath>

#include "ui/timeline/timeline_canvas.h"

namespace ui {

namespace {

constexpr double kZoomStep = 2;
constexpr std::size_t kMostHistory = 100;
constexpr int kLeastSegmentWidth = 36; // on average, for boxes
constexpr double kLeastBrickWidth = 4;
constexpr double kNearSegments = 2.5; // in view, from which on their insides are read
constexpr double kOpenShare = 0.4;    // of the view, that a batch takes when it opens
constexpr int kWidestByte = 30;

/// `range` with `more` on each side, inside `whole`.
ValueRange widened(const ValueRange& range, std::uint64_t more, const ValueRange& whole)
{
    const std::int64_t from = std::clamp(range.from, whole.from, whole.to);
    const std::int64_t to = std::clamp(range.to, from, whole.to);
    return {from - static_cast<std::int64_t>(std::min(more, ValueRange{whole.from, from}.span())),
            to + static_cast<std::int64_t>(std::min(more, ValueRange{to, whole.to}.span()))};
}

} // namespace

ValueRange TimelineCanvas::offsets() const
{
    const TimelineScale now = scale();
    const std::int64_t last = axis_.offsetAt(now, now.right() - 1e-3);
    return {axis_.offsetAt(now, now.left()), !isZoomed()        ? axis_.offsetAt(range_.to)
                                             : last < INT64_MAX ? last + 1
                                                                : last};
}

bool TimelineCanvas::isNear() const
{
    return data_.segments.size() == 1 || (isZoomed() && segmentsInView(data_, axis_, scale()) <= kNearSegments);
}

void TimelineCanvas::findLevel()
{
    const TimelineScale now = scale();
    const ValueRange shown = offsets();
    bricks_ = {};
    level_ = segmentsInView(data_, axis_, now) * scaled(kLeastSegmentWidth) > now.width() ? TimelineLevel::Partition
                                                                                          : TimelineLevel::Segments;
    if (!closeUp_ || !closeUp_->hasBricks || closeUp_->to < shown.from || closeUp_->from > shown.to || !isNear()) {
        return;
    }
    const std::vector<core::Brick>& all = closeUp_->bricks;
    const auto first = std::ranges::find_if(
        all, [&](const core::Brick& brick) { return brick.to > shown.from || brick.from >= shown.from; });
    const auto last = std::find_if(
        first, all.end(), [&](const core::Brick& brick) { return brick.from >= shown.to && brick.to > shown.to; });
    const double covered = std::min(axis_.pixelOf(now, closeUp_->to, true), now.right()) -
                           std::max(axis_.pixelOf(now, closeUp_->from), now.left());
    if (first == last || static_cast<double>(last - first) * kLeastBrickWidth > covered) {
        return;
    }
    bricks_ = {first, last};
    const bool fills = std::ranges::any_of(bricks_, [&](const core::Brick& brick) {
        const BrickPlace place(brick, axis_, now);
        return !brick.damage &&
               std::min(place.right, now.right()) - std::max(place.left, now.left()) > now.width() * kOpenShare;
    });
    level_ = fills ? TimelineLevel::Batch : TimelineLevel::Batches;
}

std::optional<ValueRange> TimelineCanvas::wantedCloseUp() const
{
    if (data_.segments.empty() || !(goal_ || isNear() || showsRates(data_, axis_, scale()))) {
        return std::nullopt;
    }
    const ValueRange whole{data_.from, data_.to};
    const ValueRange shown = widened(offsets(), 0, whole);
    const ValueRange wanted = widened(shown, shown.span() / 2 + 1, whole);
    const ValueRange needed = widened(shown, 1, whole);
    const bool covered = closeUp_ && closeUp_->from <= needed.from && needed.to <= closeUp_->to;
    const bool sharp =
        covered && (closeUp_->hasBricks || wanted.span() >= ValueRange{closeUp_->from, closeUp_->to}.span() / 3 * 2);
    return sharp ? std::nullopt : std::optional(wanted);
}

void TimelineCanvas::setCloseUp(core::CloseUp closeUp)
{
    bricks_ = {};
    closeUp_ = std::move(closeUp);
    reachGoal();
    refresh();
}

void TimelineCanvas::setOutcomes(const core::CloseUp& completed)
{
    if (closeUp_ && closeUp_->from == completed.from && closeUp_->to == completed.to) {
        closeUp_ = completed;
        refresh();
    }
}

std::vector<core::BatchInside> TimelineCanvas::wantedInsides() const
{
    const TimelineScale now = scale();
    std::vector<core::BatchInside> wanted;
    bool missing = false;
    for (const core::Brick& brick : bricks_) {
        const BrickPlace place(brick, axis_, now);
        if (brick.damage || place.width() < std::min<double>(scaled(TimelinePainter::kOpenBrick),
                                                             now.width() * kOpenShare / kZoomStep)) {
            continue;
        }
        wanted.push_back({brick, place.posAt(now.left() - now.width()), place.posAt(now.right() + now.width()) + 1});
        missing = missing || std::ranges::none_of(opened_, [&](const OpenBatch& open) {
                      const bool sharp =
                          !open.bytes.empty() || open.to - open.from <= 2 * (wanted.back().to - wanted.back().from);
                      return open.brick.is(brick) && sharp && open.from <= place.posAt(now.left()) &&
                             open.to > place.posAt(now.right());
                  });
    }
    return missing ? wanted : std::vector<core::BatchInside>();
}

void TimelineCanvas::setInsides(std::vector<OpenBatch> insides)
{
    opened_ = std::move(insides);
    refresh();
}

void TimelineCanvas::setRange(const FineRange& range)
{
    if (!std::exchange(range_, range).isSame(range)) {
        refresh();
    }
}

void TimelineCanvas::show(const FineRange& range)
{
    stopFlight();
    goal_.reset();
    if (range.isSame(range_) || range.to <= range.from) {
        return;
    }
    history_.push_back(range_);
    if (history_.size() > kMostHistory) {
        history_.erase(history_.begin());
    }
    setRange(range);
}

void TimelineCanvas::showPixels(double left, double right)
{
    if (right > left) {
        show(rangeBetween(scale(), left, right, axis_.range()));
    }
}

void TimelineCanvas::showOffsets(const ValueRange& offsets)
{
    if (axis_.kind() == TimelineAxisKind::Offset) {
        show(widened(offsets, 0, axis_.range()));
    } else {
        showPixels(axis_.pixelOf(scale(), offsets.from), axis_.pixelOf(scale(), offsets.to, true));
    }
}

void TimelineCanvas::pan(double pixels)
{
    stopFlight();
    goal_.reset();
    const TimelineScale now = scale();
    setRange(rangeBetween(now, now.left() + pixels, now.right() + pixels, axis_.range()));
}

void TimelineCanvas::zoomBack()
{
    if (!history_.empty()) {
        const FineRange range = history_.back();
        history_.pop_back();
        setRange(range);
    }
}

/// The zoom ends at single bytes, and where no batch is known at two offsets.
double TimelineCanvas::leastFactor(double pixel) const
{
    const TimelineScale now = scale();
    const core::Brick* const brick = scene().brickAt(pixel);
    if (brick != nullptr && !brick->damage) {
        return std::min(1.0, BrickPlace(*brick, axis_, now).perByte() / scaled(kWidestByte));
    }
    const auto row = data_.segmentAt(axis_.offsetAt(now, pixel));
    const double offsets = row ? static_cast<double>(data_.segments[*row].end - data_.segments[*row].base) : 0;
    const double each = offsets > 0 ? static_cast<double>(axis_.segmentRange(*row).span()) / offsets : 0;
    return std::min(1.0, 2 * (each > 0 ? each : 1) / range_.length());
}

void TimelineCanvas::zoomAt(double pixel, double factor)
{
    const TimelineScale now = scale();
    const double x = std::clamp(pixel, now.left(), now.right());
    if (const double by = std::max(factor, leastFactor(x)); std::abs(by - 1) > 1e-6) {
        showPixels(x - (x - now.left()) * by, x + (now.right() - x) * by);
    }
}

/// The selection if it is in sight, else the middle.
double TimelineCanvas::focusPixel() const
{
    const TimelineScale now = scale();
    const double middle = (now.left() + now.right()) / 2;
    if (!choice_.offset || *choice_.offset >= data_.to) {
        return middle;
    }
    const std::int64_t offset = *choice_.offset;
    double x = (axis_.pixelOf(now, offset) + axis_.pixelOf(now, offset + 1, true)) / 2;
    for (const core::Brick& brick : bricks_) {
        if (brick.from <= offset && offset < brick.to && choice_.pos - brick.pos() < brick.batch.header.size &&
            choice_.length > 0) {
            const BrickPlace place(brick, axis_, now);
            x = (place.pixelOf(choice_.pos) + place.pixelOf(choice_.pos + choice_.length)) / 2;
        }
    }
    return x >= now.left() && x <= now.right() ? x : middle;
}

void TimelineCanvas::zoomIn()
{
    zoomAt(focusPixel(), 1 / kZoomStep);
}

void TimelineCanvas::zoomOut()
{
    zoomAt(focusPixel(), kZoomStep);
}

void TimelineCanvas::zoomTo(TimelineLevel level, std::int64_t offset)
{
    constexpr std::size_t kNeighbours = 4;
    constexpr std::uint64_t kProbedOffsets = 16;
    const auto row = data_.segmentAt(offset);
    if (level == TimelineLevel::Partition || !row) {
        fit();
    } else if (level == TimelineLevel::Segments) {
        show({axis_.segmentRange(*row - std::min(*row, kNeighbours)).from,
              axis_.segmentRange(std::min(*row + kNeighbours, data_.segments.size() - 1)).to});
    } else {
        goal_ = {level, offset};
        reachGoal();
        if (goal_) { // the batches there tell how far to zoom
            showOffsets(widened({offset, offset}, kProbedOffsets, {data_.from, data_.to}));
            goal_ = {level, offset};
            refresh();
        }
    }
}

void TimelineCanvas::reachGoal()
{
    constexpr double kBatchesInView = 60;
    if (!goal_ || !closeUp_ || !closeUp_->hasBricks || goal_->second < closeUp_->from || goal_->second > closeUp_->to) {
        return;
    }
    const auto [level, offset] = *std::exchange(goal_, std::nullopt);
    const std::vector<core::Brick>& all = closeUp_->bricks;
    const auto at = std::ranges::upper_bound(all, offset, {}, &core::Brick::to);
    if (at == all.end()) {
        return;
    }
    if (level == TimelineLevel::Batch) {
        showOffsets({at->from, at->to});
        return;
    }
    const double each = static_cast<double>(all.back().to - all.front().from) / static_cast<double>(all.size());
    const auto half = static_cast<std::uint64_t>(std::clamp(each * kBatchesInView / 2, 1.0, 1e15));
    const TimelineSegment& segment = data_.segments[data_.segmentAt(offset).value_or(0)];
    const ValueRange whole{segment.base, segment.end};
    showOffsets(whole.span() <= 4 * half ? whole : widened({offset, offset}, half, whole));
}

/// Brings what was selected elsewhere into sight, at the same level.
void TimelineCanvas::reveal()
{
    if (!choice_.offset || !isZoomed() || !axis_.range().contains(axis_.placeOf(*choice_.offset)) ||
        (choice_.estimated && level_ >= TimelineLevel::Batches)) {
        return;
    }
    const std::int64_t offset = *choice_.offset;
    const TimelineScale now = scale();
    const auto brick = std::ranges::find_if(
        bricks_, [offset](const core::Brick& each) { return each.from <= offset && offset < each.to; });
    double left = axis_.pixelOf(now, offset);
    double right = offset < data_.to ? axis_.pixelOf(now, offset + 1, true) : left;
    if (brick != bricks_.end() && level_ == TimelineLevel::Batch) {
        const BrickPlace place(*brick, axis_, now);
        left = choice_.length > 0 ? place.pixelOf(choice_.pos) : place.left;
        right = choice_.length > 0 ? place.pixelOf(choice_.pos + choice_.length) : place.right;
    } else if (level_ == TimelineLevel::Batch) {
        zoomTo(TimelineLevel::Batch, offset);
        return;
    }
    if (right < now.left() + 1e-3 || left > now.right() - 1e-3) {
        pan((left + std::min(right, left + now.width()) - now.left() - now.right()) / 2);
    }
}

} // namespace ui
