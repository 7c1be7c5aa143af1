// Takes the timeline from the whole partition to a fault, in steps that the eye can follow.
//
// A timer calls stepFlight() for each frame. It asks flightTarget() where the fault is now and how wide it should
// become, zooms in a little and moves the fault towards the middle. The target is found again for each frame, because
// it becomes more exact when the batches arrive from the disk: first an offset, then a batch, then a few bytes.

#include <algorithm>
#include <cmath>

#include "ui/timeline/timeline_canvas.h"
#include "ui/widgets/harm_paint.h"

namespace ui {

namespace {

constexpr int kFrameMs = 16;
constexpr int kMostFrames = 400;       // ends a flight that keeps waiting for a slow disk
constexpr double kFrameFactor = 0.78;  // a frame shrinks the range to no less than this
constexpr double kFrameCentring = 0.2; // a frame moves the target this share of the way to the middle
constexpr double kRangeShare = 0.25;   // of the view that a range or a batch takes in the end
constexpr double kIndexedShare = 0.04; // for the batch of an index entry, so that its neighbours are in view
constexpr std::uint64_t kFewBytes = 8; // a selection of up to this many bytes is enlarged until they can be read
constexpr int kGripPixels = 9;         // the pointer may miss a narrow fault by this much

} // namespace

void TimelineCanvas::fly()
{
    if (!choice_.offset || data_.segments.empty() || !isVisible()) {
        return;
    }
    fit();
    flightSteps_ = 0;
    flight_.start(kFrameMs);
}

void TimelineCanvas::stopFlight()
{
    if (isFlying()) {
        flight_.stop();
        emit landed();
    }
}

std::pair<QLineF, double> TimelineCanvas::flightTarget() const
{
    const TimelineScale now = scale();
    const std::int64_t offset = std::clamp(choice_.offset.value_or(0), data_.from, std::max(data_.from, data_.to - 1));
    const auto between = [&](std::int64_t from, std::int64_t to) {
        return QLineF(axis_.pixelOf(now, from), 0, axis_.pixelOf(now, to, true), 0);
    };

    // Offsets without a batch are shown as a range: a hole, or corrupt data at the end of the log.
    if (const AbsentRange* const hole = absentAt(data_.holes, choice_.offset.value_or(0))) {
        return {between(hole->from, hole->to), now.width() * kRangeShare};
    }
    for (const core::HarmedRange& harm : data_.harms) {
        if (isInBytes(harm.harm) && harm.endKnown && harm.from >= data_.to && choice_.offset == harm.from) {
            return {between(harm.from, harm.to), now.width() * kRangeShare};
        }
    }

    // Find the batch with the selected bytes, or else with the offset. Until it is read, the offset is the target.
    const std::span<const core::Brick> all = closeUp_ ? closeUp_->bricks : std::span<const core::Brick>();
    // Positions are unsigned, so the last comparison also fails for bytes before the brick.
    const auto holdsBytes = [this](const core::Brick& each) {
        return choice_.length > 0 && data_.segmentOf(each.segment.value) == choice_.segment &&
               choice_.pos - each.pos() < each.batch.header.size;
    };
    const auto brick = std::ranges::find_if(all, [&](const core::Brick& each) {
        return each.from < each.to && (choice_.length > 0 ? holdsBytes(each) : each.from <= offset && offset < each.to);
    });
    if (brick == all.end()) {
        return {between(offset, offset + 1), now.width() * kIndexedShare};
    }

    const BrickPlace place(*brick, axis_, now);
    if (choice_.length == 0) { // batches differ in size, so the usual one sets the scale
        const double usual = between(all.front().from, all.back().to).dx() / static_cast<double>(all.size());
        const double middle = (place.left + place.right) / 2;
        return {QLineF(middle - usual / 2, 0, middle + usual / 2, 0), now.width() * kIndexedShare};
    }
    // Corrupt data and longer selections are shown as the whole brick. A few bytes get a hex cell each.
    if (brick->damage || choice_.length > kFewBytes) {
        return {QLineF(place.left, 0, place.right, 0), now.width() * kRangeShare};
    }
    return {QLineF(place.pixelOf(choice_.pos), 0, place.pixelOf(choice_.pos + choice_.length), 0),
            static_cast<double>(choice_.length) * scaled(TimelinePainter::kHexCell + 6)};
}

void TimelineCanvas::stepFlight()
{
    const TimelineScale now = scale();
    const auto [target, wanted] = flightTarget();
    const double x = target.center().x();
    const double middle = (now.left() + now.right()) / 2;
    // `factor` is the share of the range that this frame keeps. It reaches 1 when the target has its wanted width.
    const double factor = std::clamp(target.dx() / wanted, kFrameFactor, 1.0);
    const bool isLargeEnough = factor > 0.999;
    const double nextX = isLargeEnough && std::abs(middle - x) < 8 ? middle : x + (middle - x) * kFrameCentring;

    const FineRange before = range_;
    setRange(rangeBetween(now, x - (nextX - now.left()) * factor, x + (now.right() - nextX) * factor, axis_.range()));

    // The flight ends when the target no longer moves, since at an end of the log it never reaches the middle. But it
    // goes on while batches are being read, because only they tell how much further to zoom.
    const bool waitsForBatches = wantedCloseUp().has_value();
    const bool isAtRest =
        range_.isSame(before) || (isLargeEnough && std::abs(flightTarget().first.center().x() - x) < 1);
    if ((isAtRest && !waitsForBatches) || ++flightSteps_ > kMostFrames) {
        stopFlight();
    }
}

/// The pixel of the nearest fault that is too narrow to be pointed at exactly.
std::optional<double> TimelineCanvas::damageNear(double pixel) const
{
    const TimelineScale now = scale();
    std::optional<double> nearest;
    const auto offer = [&](double left, double right) {
        const double x = (left + right) / 2;
        if (right - left < 2 * scaled(kGripPixels) &&
            std::abs(x - pixel) < (nearest ? std::abs(*nearest - pixel) : scaled(kGripPixels))) {
            nearest = x;
        }
    };

    for (const core::HarmedRange& harm : data_.harms) {
        if (core::takesRecords(harm.harm)) {
            offer(axis_.pixelOf(now, harm.from), axis_.pixelOf(now, harm.to, true));
        }
    }
    for (const AbsentRange& hole : data_.holes) {
        offer(axis_.pixelOf(now, hole.from), axis_.pixelOf(now, hole.to, true));
    }
    if (nearest) { // lost records take precedence over other findings
        return nearest;
    }

    for (const TimelineMark& mark : data_.marks) {
        const bool isProblem = mark.look < Look::Ok;
        if (isProblem && mark.offset < data_.to) {
            offer(axis_.pixelOf(now, mark.offset), axis_.pixelOf(now, mark.offset + 1, true));
        }
    }
    return nearest;
}

} // namespace ui
