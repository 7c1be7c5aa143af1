// The zoom of the timeline's canvas: which range it shows, at which level, and what has to be read for that.
//
// The canvas reads no files itself. After a change of the range:
// 1. The view asks wantedCloseUp() for the offsets whose batch headers are needed, reads them in the background and
//    hands them to setCloseUp(). Each batch or corrupt region of such a close-up is a "brick".
// 2. findLevel() chooses the finest level for which there is data and room: partition, segments, batches or one batch.
// 3. For bricks that are wide enough, wantedInsides() and setInsides() do the same with records, fields and bytes.
//
// An offset, a "place" and a pixel are three things. A place is a unit of axis_, which measures offsets, time or bytes,
// and range_ counts in places. The `true` in pixelOf() asks for an offset as the end of what lies before it.
//
// zoomTo() cannot know how far to zoom before the batches are read, so it leaves a goal for reachGoal().

#include <algorithm>
#include <cmath>

#include "ui/timeline/timeline_canvas.h"

namespace ui {

namespace {

constexpr double kZoomStep = 2;
constexpr std::size_t kMostHistory = 100;
constexpr int kLeastSegmentWidth = 36; // segments that are narrower on average are shown as bars of the write rate
constexpr double kLeastBrickWidth = 4;
constexpr double kNearSegments = 2.5; // with at most this many segments in view, their batches are read
constexpr double kOpenShare = 0.4;    // a batch that takes more than this share of the view shows its records
constexpr int kWidestByte = 30;       // in pixels, at the deepest zoom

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
    const std::int64_t first = axis_.offsetAt(now, now.left());
    if (!isZoomed()) {
        return {first, axis_.offsetAt(range_.to)};
    }
    // Just inside the edge, so that an offset that begins exactly there does not count as shown.
    const std::int64_t last = axis_.offsetAt(now, now.right() - 1e-3);
    return {first, last < INT64_MAX ? last + 1 : last};
}

/// Whether so few segments are in view that their batches should be read.
bool TimelineCanvas::isNear() const
{
    if (axis_.kind() == TimelineAxisKind::Time) { // batches would not lie at their times
        return false;
    }
    // The Size page labels the segment, so there the batches of a single one need a zoom too.
    const bool opensAtOnce = data_.segments.size() == 1 && retention_ == nullptr;
    return opensAtOnce || (isZoomed() && segmentsInView(data_, axis_, scale()) <= kNearSegments);
}

/// Sets level_, and bricks_ to the bricks that are drawn at that level.
void TimelineCanvas::findLevel()
{
    const TimelineScale now = scale();
    const ValueRange shown = offsets();
    bricks_ = {};

    const bool segmentsAreCrowded = segmentsInView(data_, axis_, now) * scaled(kLeastSegmentWidth) > now.width();
    level_ = segmentsAreCrowded ? TimelineLevel::Partition : TimelineLevel::Segments;
    if (!closeUp_ || !closeUp_->hasBricks || closeUp_->to < shown.from || closeUp_->from > shown.to || !isNear()) {
        return;
    }

    // Batches are drawn only if each of those in view gets a few pixels. Both ends of a brick are compared, because
    // a corrupt region can have no offsets at all.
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

    // A whole partition keeps its ruler of offsets, unless it is a single batch, which no zoom could open any further.
    const double openWidth = isZoomed() ? now.width() * kOpenShare : now.width() - 1;
    const bool oneBatchFillsView = std::ranges::any_of(bricks_, [&](const core::Brick& brick) {
        const BrickPlace place(brick, axis_, now);
        return !brick.damage && std::min(place.right, now.right()) - std::max(place.left, now.left()) > openWidth;
    });
    level_ = oneBatchFillsView ? TimelineLevel::Batch : TimelineLevel::Batches;
}

std::optional<ValueRange> TimelineCanvas::wantedCloseUp() const
{
    if (data_.segments.empty() || !(goal_ || isNear())) {
        return std::nullopt;
    }

    // Half a view more is read on each side, so that a small move needs no further reading.
    const ValueRange whole{data_.from, data_.to};
    const ValueRange shown = widened(offsets(), 0, whole);
    const ValueRange wanted = widened(shown, shown.span() / 2 + 1, whole);
    const ValueRange needed = widened(shown, 1, whole);

    // A close-up without bricks had too many batches. Another attempt is made only for a clearly smaller range.
    const bool covered = closeUp_ && closeUp_->from <= needed.from && needed.to <= closeUp_->to;
    const bool suffices =
        covered && (closeUp_->hasBricks || wanted.span() >= ValueRange{closeUp_->from, closeUp_->to}.span() / 3 * 2);
    return suffices ? std::nullopt : std::optional(wanted);
}

void TimelineCanvas::setCloseUp(core::CloseUp closeUp)
{
    bricks_ = {};
    closeUp_ = std::move(closeUp);
    reachGoal();
    refresh();
}

/// Takes the same close-up again, with the outcomes of transactions whose markers lie beyond it. A second job finds
/// those, and its result is dropped if another range has been read meanwhile.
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
    // A batch is read one zoom step before it opens, so that its records are there in time.
    const double leastWidth =
        std::min<double>(scaled(TimelinePainter::kOpenBrick), now.width() * kOpenShare / kZoomStep);

    std::vector<core::BatchInside> wanted;
    bool missing = false;
    for (const core::Brick& brick : bricks_) {
        const BrickPlace place(brick, axis_, now);
        if (brick.damage || place.width() < leastWidth) {
            continue;
        }
        // The bytes in view are wanted, and those of one view more on each side.
        wanted.push_back({brick, place.posAt(now.left() - now.width()), place.posAt(now.right() + now.width()) + 1});

        // If too many bytes of a batch were asked for, the result has none of them. Another attempt is made only for
        // half of that range or less.
        const auto suffices = [&](const OpenBatch& open) {
            const bool hasDetail =
                !open.bytes.empty() || open.to - open.from <= 2 * (wanted.back().to - wanted.back().from);
            return open.brick.is(brick) && hasDetail && open.from <= place.posAt(now.left()) &&
                   open.to > place.posAt(now.right());
        };
        missing = missing || std::ranges::none_of(opened_, suffices);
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

/// The smallest factor that zoomAt() accepts at `pixel`. In a batch, the zoom ends when a byte is kWidestByte wide.
/// Where no batch is known, it ends with two offsets in view.
double TimelineCanvas::leastFactor(double pixel) const
{
    const TimelineScale now = scale();
    const core::Brick* const brick = scene().brickAt(pixel);
    if (brick != nullptr && !brick->damage) {
        return std::min(1.0, BrickPlace(*brick, axis_, now).perByte() / scaled(kWidestByte));
    }

    const auto row = data_.segmentAt(axis_.offsetAt(now, pixel));
    const double offsets = row ? static_cast<double>(data_.segments[*row].end - data_.segments[*row].base) : 0;
    const double placesPerOffset = offsets > 0 ? static_cast<double>(axis_.segmentRange(*row).span()) / offsets : 0;
    return std::min(1.0, 2 * (placesPerOffset > 0 ? placesPerOffset : 1) / range_.length());
}

void TimelineCanvas::zoomAt(double pixel, double factor)
{
    const TimelineScale now = scale();
    const double x = std::clamp(pixel, now.left(), now.right());
    if (const double by = std::max(factor, leastFactor(x)); std::abs(by - 1) > 1e-6) {
        showPixels(x - (x - now.left()) * by, x + (now.right() - x) * by);
    }
}

/// The pixel that stays in place while keys or buttons zoom: the selection if it is in sight, or else the middle.
double TimelineCanvas::focusPixel() const
{
    const TimelineScale now = scale();
    const double middle = (now.left() + now.right()) / 2;
    if (!choice_.offset || *choice_.offset >= data_.to) {
        return middle;
    }

    // Selected bytes are more exact than their offset. A position before the brick wraps around, and so is not in it.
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
        if (axis_.kind() == TimelineAxisKind::Time) {
            emit offsetAxisNeeded();
        }
        goal_ = {level, offset};
        reachGoal();
        if (goal_) {
            // The batches are not read yet. Showing a few offsets has them read, but it also clears the goal.
            showOffsets(widened({offset, offset}, kProbedOffsets, {data_.from, data_.to}));
            goal_ = {level, offset};
            refresh();
        }
    }
}

/// Completes zoomTo() if the close-up has the batches around its offset.
void TimelineCanvas::reachGoal()
{
    constexpr double kBatchesInView = 60;
    if (!goal_ || !closeUp_ || !closeUp_->hasBricks) {
        return;
    }
    const auto [level, offset] = *goal_;
    if (offset < closeUp_->from || offset > closeUp_->to) {
        return;
    }
    goal_.reset();

    const std::vector<core::Brick>& all = closeUp_->bricks;
    const auto at = std::ranges::upper_bound(all, offset, {}, &core::Brick::to);
    if (at == all.end()) {
        return;
    }
    if (level == TimelineLevel::Batch) {
        showOffsets({at->from, at->to});
        return;
    }

    // About kBatchesInView batches are shown, or the whole segment if it has at most twice as many.
    const double offsetsPerBatch =
        static_cast<double>(all.back().to - all.front().from) / static_cast<double>(all.size());
    const auto half = static_cast<std::uint64_t>(std::clamp(offsetsPerBatch * kBatchesInView / 2, 1.0, 1e15));
    const TimelineSegment& segment = data_.segments[data_.segmentAt(offset).value_or(0)];
    const ValueRange whole{segment.base, segment.end};
    showOffsets(whole.span() <= 4 * half ? whole : widened({offset, offset}, half, whole));
}

/// Brings what was selected elsewhere into sight, at the same level.
void TimelineCanvas::reveal()
{
    // An `estimated` offset is only interpolated from a byte position, which is too rough among single batches. This is
    // called again when the exact offset is known.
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
        // The selection is in a batch that is out of view, so open that one.
        zoomTo(TimelineLevel::Batch, offset);
        return;
    }

    // Centre the selection if none of it is in sight. Of one that is wider than the view, the beginning is shown.
    if (right < now.left() + 1e-3 || left > now.right() - 1e-3) {
        pan((left + std::min(right, left + now.width()) - now.left() - now.right()) / 2);
    }
}

} // namespace ui
