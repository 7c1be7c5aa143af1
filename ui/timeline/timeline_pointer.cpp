// What the pointer aims at on the timeline's canvas: the crosshair, the ends of a dragged range, and the peak.

#include <cmath>

#include "ui/timeline/timeline_canvas.h"

namespace ui {

std::optional<Crosshair::Aim> TimelineCanvas::aimAt(const QPointF& place) const
{
    constexpr int kReachPixels = 16;
    const TimelineScene now = scene();
    const double x = place.x();
    const bool isOnLog = x >= now.scale.left() && x < now.scale.right() && now.absentAt(place) == nullptr;
    if (data_.segments.empty() || !isOnLog || now.lanes.laneAt(static_cast<int>(place.y())) != TimelineLane::Segments) {
        return std::nullopt;
    }

    // A click on a batch or on damage selects that, so the crosshair stays inside it.
    const auto offsetAt = [&](double pixel) { return core::Offset{axis_.offsetAt(now.scale, pixel)}; };
    Crosshair::Aim aim{.offset = offsetAt(x)};
    if (const core::Brick* const brick = now.brickAt(x)) {
        aim.reach = {{brick->from}, {brick->to}};
    } else if (const core::HarmedRange* const harm = harmAt(place);
               harm == nullptr || !core::takesRecords(harm->harm)) {
        aim.reach = {offsetAt(x - scaled(kReachPixels)), offsetAt(x + scaled(kReachPixels)) + 1};
    }
    return aim;
}

/// The nearest border of a finding, a segment or a drawn batch. Other batches are found when the drag has ended.
std::int64_t TimelineCanvas::borderNear(double pixel) const
{
    const TimelineScene now = scene();
    std::int64_t border = axis_.offsetAt(now.scale.valueAt(pixel));
    double distance = scaled(6);
    const auto offer = [&](std::int64_t from, std::int64_t to) {
        for (const std::int64_t offset : {from, to}) {
            if (const double away = std::abs(axis_.pixelOf(now.scale, offset, offset == to) - pixel); away < distance) {
                distance = away;
                border = offset;
            }
        }
    };

    if (const core::Brick* const brick = now.brickAt(pixel)) {
        distance = now.scale.width();
        offer(brick->from, brick->to);
        return border;
    }
    if (const auto row = data_.segmentAt(border); row && level_ == TimelineLevel::Segments) {
        offer(data_.segments[*row].base, data_.segments[*row].end);
    }
    for (const core::HarmedRange& harm : data_.harms) {
        offer(harm.from, harm.to);
    }
    for (const AbsentRange& hole : data_.holes) {
        offer(hole.from, hole.to);
    }
    for (const AffectedRange& range : data_.missable) {
        offer(range.offsets.from.value, range.offsets.to.value);
    }
    for (const MergedMark& mark : merged_) {
        if (const TimelineMark& own = data_.marks[mark.mark]; own.look < Look::Ok) {
            offer(own.offset, own.offset);
        }
    }
    return border;
}

void TimelineCanvas::selectPeak()
{
    if (peak_) {
        select(peak_->offsets);
    }
}

} // namespace ui
