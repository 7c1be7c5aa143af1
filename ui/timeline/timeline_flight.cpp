// Takes the timeline from the whole partition to a fault, in steps that the eye can follow.

#include <algorithm>
#include <cmath>

#include "ui/timeline/timeline_canvas.h"

namespace ui {

namespace {

constexpr int kFrameMs = 16;
constexpr int kMostFrames = 400; // most of which would wait for a slow disk
constexpr double kFrameFactor = 0.78;
constexpr double kFrameCentring = 0.2; // of the way to the middle
constexpr double kRangeShare = 0.25;   // of the view, for a range or a batch
constexpr double kIndexedShare = 0.04; // for the batch of an index entry, so that its neighbours are in view
constexpr std::uint64_t kFewBytes = 8;
constexpr int kGripPixels = 9;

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
    if (const AbsentRange* const hole = absentAt(data_.holes, choice_.offset.value_or(0))) {
        return {between(hole->from, hole->to), now.width() * kRangeShare};
    }
    for (const core::HarmedRange& harm : data_.harms) { // no batch is left to lead there
        if (harm.harm == core::Harm::Corrupt && harm.endKnown && harm.from >= data_.to && choice_.offset == harm.from) {
            return {between(harm.from, harm.to), now.width() * kRangeShare};
        }
    }
    const std::span<const core::Brick> all = closeUp_ ? closeUp_->bricks : std::span<const core::Brick>();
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
    const double factor = std::clamp(target.dx() / wanted, kFrameFactor, 1.0);
    const bool isThere = factor > 0.999;
    const double then = isThere && std::abs(middle - x) < 8 ? middle : x + (middle - x) * kFrameCentring;
    const FineRange before = range_;
    setRange(rangeBetween(now, x - (then - now.left()) * factor, x + (now.right() - then) * factor, axis_.range()));
    // Only the batches tell how much further to go. At an end of the log the target never reaches the middle.
    const bool waits = wantedCloseUp().has_value();
    const bool rests = range_.isSame(before) || (isThere && std::abs(flightTarget().first.center().x() - x) < 1);
    if ((rests && !waits) || ++flightSteps_ > kMostFrames) {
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
        if (harm.harm >= core::Harm::Missing) {
            offer(axis_.pixelOf(now, harm.from), axis_.pixelOf(now, harm.to, true));
        }
    }
    for (const AbsentRange& hole : data_.holes) {
        offer(axis_.pixelOf(now, hole.from), axis_.pixelOf(now, hole.to, true));
    }
    for (const TimelineMark& mark : nearest ? std::span<const TimelineMark>() : data_.marks) {
        if (mark.look < Look::Ok && mark.offset < data_.to) {
            offer(axis_.pixelOf(now, mark.offset), axis_.pixelOf(now, mark.offset + 1, true));
        }
    }
    return nearest;
}

} // namespace ui
