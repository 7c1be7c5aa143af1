#include "ui/timeline/timeline_layout.h"

#include <algorithm>
#include <array>
#include <cmath>
#include <limits>
#include <map>

namespace ui {

namespace {

std::vector<MergedMark> joinEqualMarks(std::span<const MergedMark> merged, std::span<const TimelineMark> marks)
{
    constexpr std::ptrdiff_t kMostEqual = 8;
    std::vector<MergedMark> joined;
    for (auto at = merged.begin(); at != merged.end();) {
        const auto end = std::find_if(at, merged.end(), [&](const MergedMark& other) {
            return other.worst != at->worst || marks[other.mark].kind != marks[at->mark].kind;
        });
        const bool many = end - at > kMostEqual;
        for (joined.push_back(*at++); many && at != end; ++at) {
            joined.back().count += at->count;
            joined.back().last = at->last;
            joined.back().until = at->pixel;
        }
    }
    return joined;
}

} // namespace

std::size_t rowsOf(const TimelineData& data, TimelineLane lane)
{
    const std::map<TimelineLane, std::size_t> rows = {{TimelineLane::Epochs, data.epochs.size()},
                                                      {TimelineLane::Segments, data.segments.size()},
                                                      {TimelineLane::Transactions, data.transactions.size()},
                                                      {TimelineLane::Findings, data.marks.size()},
                                                      {TimelineLane::Ruler, 0}};
    return lane == TimelineLane::Markers ? groupMarkers(data.markers).size() : rows.at(lane);
}

ValueRange offsetsOf(const TimelineData& data, const TimelineItem& item)
{
    if (item.lane == TimelineLane::Epochs) {
        return {data.epochs[item.row].from, data.epochs[item.row].to};
    }
    if (item.lane == TimelineLane::Transactions) {
        return {data.transactions[item.row].first.value, (data.transactions[item.row].last + 1).value};
    }
    if (const std::optional<std::size_t> row = item.segment()) {
        return {data.segments[*row].base, data.segments[*row].end};
    }
    const std::int64_t at =
        item.lane == TimelineLane::Findings ? data.marks[item.row].offset : groupMarkers(data.markers)[item.row].offset;
    return {at, at};
}

ValueRange placesOf(const TimelineData& data, const TimelineAxis& axis, const TimelineItem& item)
{
    const std::optional<std::size_t> row = item.segment();
    return row ? axis.segmentRange(*row) : axis.placesOf(offsetsOf(data, item));
}

TimelineLanes::TimelineLanes(int height, int textPercent, bool withEpochs)
    : full_(height >= kFullHeight * textPercent / 100)
{
    const auto set = [&](TimelineLane lane, int top, int size) {
        bands_[static_cast<std::size_t>(lane)] = {top * textPercent / 100, size * textPercent / 100};
    };
    int bottom = std::max(height * 100 / textPercent, 60) - 4;
    if (full_) {
        for (const auto& [lane, size] :
             {std::pair(TimelineLane::Transactions, 16), std::pair(TimelineLane::Epochs, withEpochs ? 16 : 0),
              std::pair(TimelineLane::Findings, 20)}) {
            set(lane, bottom - size, size);
            bottom -= size > 0 ? size + 3 : 0;
        }
        set(TimelineLane::Markers, 0, 17);
    } else {
        set(TimelineLane::Findings, 0, 17);
    }
    const int ruler = full_ ? 17 : 0;
    set(TimelineLane::Ruler, ruler, 18);
    set(TimelineLane::Segments, ruler + 20, bottom - ruler - 20);
}

std::optional<TimelineLane> TimelineLanes::laneAt(int y) const
{
    for (std::size_t lane = std::size(bands_); lane-- > 0;) {
        if (bands_[lane].contains(y)) {
            return static_cast<TimelineLane>(lane);
        }
    }
    return std::nullopt;
}

std::vector<MergedMark> mergeMarks(std::span<const TimelineMark> marks, const TimelineAxis& axis,
                                   const TimelineScale& scale, double pixels)
{
    const std::int64_t from = axis.offsetAt(scale.range().from);
    const auto begin = std::ranges::lower_bound(marks, from, {}, &TimelineMark::offset);
    struct Shown {
        double pixel;
        std::size_t row;
    };
    std::vector<Shown> harm;
    std::vector<Shown> normal;
    for (auto at = begin; at != marks.end(); ++at) {
        const double pixel = axis.pixelOf(scale, at->offset);
        if (pixel > scale.right() + 0.5) {
            break;
        }
        if (pixel > scale.left() - 0.5) {
            (at->look < Look::Ok ? harm : normal).push_back({pixel, static_cast<std::size_t>(at - marks.begin())});
        }
    }
    std::vector<MergedMark> merged;
    double groupStart = 0;
    const auto add = [&](const Shown& shown) {
        const TimelineMark& mark = marks[shown.row];
        if (merged.empty() || shown.pixel - groupStart >= pixels) {
            groupStart = shown.pixel;
            merged.push_back({shown.pixel, mark.look, mark.count, shown.row, shown.row, shown.row});
            return;
        }
        MergedMark& group = merged.back();
        group.count += mark.count;
        group.last = shown.row;
        if (mark.look < group.worst) {
            group.worst = mark.look;
            group.pixel = shown.pixel;
            group.mark = shown.row;
        }
    };
    std::ranges::for_each(harm, add);
    std::vector<MergedMark> wrong = joinEqualMarks(merged, marks);
    merged.clear();
    auto next = wrong.begin(); // the first group behind the mark that is looked at
    for (const Shown& shown : normal) {
        next = std::find_if(next, wrong.end(), [&](const MergedMark& group) { return group.mark > shown.row; });
        const auto isNear = [&](const MergedMark& group) { return std::abs(group.pixel - shown.pixel) < pixels; };
        const bool inNext = next != wrong.end() && next->first < shown.row;
        if (!inNext && next != wrong.begin() && ((next - 1)->last > shown.row || isNear(*(next - 1)))) {
            (next - 1)->last = std::max((next - 1)->last, shown.row);
        } else if (inNext || (next != wrong.end() && isNear(*next))) {
            next->first = std::min(next->first, shown.row);
        } else {
            if (!merged.empty() && next != wrong.begin() && (next - 1)->mark > merged.back().last) {
                groupStart = -std::numeric_limits<double>::infinity(); // something wrong stands between
            }
            add(shown);
        }
    }
    const auto middle = static_cast<std::ptrdiff_t>(merged.size());
    merged.insert(merged.end(), wrong.begin(), wrong.end());
    std::inplace_merge(merged.begin(), merged.begin() + middle, merged.end(),
                       [](const MergedMark& a, const MergedMark& b) { return a.first < b.first; });
    return merged;
}

std::vector<MarkerGroup> groupMarkers(std::span<const TimelineMarker> markers)
{
    std::vector<MarkerGroup> groups;
    for (const TimelineMarker& marker : markers) {
        if (groups.empty() || groups.back().offset != marker.offset) {
            groups.push_back({marker.offset, {}});
        }
        groups.back().kinds.push_back(marker.kind);
        if (marker.kind == TimelineMarkerKind::Group) {
            groups.back().group = marker.group;
            groups.back().otherGroups = marker.otherGroups;
        }
    }
    for (MarkerGroup& group : groups) { // the end first: it is what the others have come up to
        std::stable_partition(group.kinds.begin(), group.kinds.end(),
                              [](TimelineMarkerKind kind) { return kind == TimelineMarkerKind::End; });
    }
    return groups;
}

std::vector<std::optional<double>> placeLabels(std::span<const WantedLabel> wanted, double left, double right,
                                               double gap)
{
    std::vector<double> starts;
    double free = left;
    for (const WantedLabel& label : wanted) {
        starts.push_back(std::max(free, label.pixel));
        free = starts.back() + label.width + gap;
    }
    // What ran out at the right pushes back to the left.
    double limit = right;
    for (std::size_t i = wanted.size(); i-- > 0;) {
        starts[i] = std::min(starts[i], limit - wanted[i].width);
        limit = starts[i] - gap;
    }
    std::vector<std::optional<double>> placed;
    free = left;
    for (std::size_t i = 0; i < wanted.size(); ++i) {
        const double start = std::max(starts[i], free);
        const bool fits = starts[i] >= left - 0.5 && start + wanted[i].width <= right + 0.5;
        placed.push_back(fits ? std::optional(start) : std::nullopt);
        if (fits) {
            free = start + wanted[i].width + gap;
        }
    }
    return placed;
}

std::vector<RulerTick> rulerTicks(const TimelineAxis& axis, const TimelineScale& scale, double pixelsEach)
{
    std::vector<std::int64_t> steps;
    if (axis.kind() != TimelineAxisKind::Offset) {
        steps = axis.kind() == TimelineAxisKind::Time ? roundTimes() : roundSizes();
    }
    std::vector<RulerTick> ticks;
    for (const std::int64_t value :
         scale.width() >= pixelsEach ? roundValues(scale, pixelsEach, steps) : std::vector<std::int64_t>()) {
        ticks.push_back({scale.pixelOf(value), value});
    }
    return ticks;
}

std::int64_t tickDistance(std::span<const RulerTick> ticks)
{
    std::int64_t least = 0;
    for (std::size_t i = 1; i < ticks.size(); ++i) {
        const std::int64_t distance = std::abs(ticks[i].value - ticks[i - 1].value);
        least = least == 0 ? distance : std::min(least, distance);
    }
    return least;
}

SegmentRows shownSegments(const TimelineData& data, const TimelineAxis& axis, const TimelineScale& scale)
{
    const auto firstWithout = [&](const auto& holds) {
        const auto rowOf = [&](const TimelineSegment& one) {
            return static_cast<std::size_t>(&one - data.segments.data());
        };
        return static_cast<std::size_t>(std::ranges::partition_point(data.segments, holds, rowOf) -
                                        data.segments.begin());
    };
    return {firstWithout([&](std::size_t row) { return axis.segmentRange(row).to < scale.range().from; }),
            firstWithout([&](std::size_t row) { return axis.segmentRange(row).from <= scale.range().to; })};
}

double segmentsInView(const TimelineData& data, const TimelineAxis& axis, const TimelineScale& scale)
{
    const SegmentRows rows = shownSegments(data, axis, scale);
    if (rows.first >= rows.last) {
        return 0;
    }
    const auto hidden = [&](std::size_t row, double pixel) { // the share of the segment before the pixel
        const ValueRange range = axis.segmentRange(row);
        return std::clamp(scale.valuesAfter(range.from, pixel) / std::max(1.0, static_cast<double>(range.span())), 0.0,
                          1.0);
    };
    return static_cast<double>(rows.last - rows.first - 1) + hidden(rows.last - 1, scale.right()) -
           hidden(rows.first, scale.left());
}

BrickPlace::BrickPlace(const core::Brick& brick, const TimelineAxis& axis, const TimelineScale& scale)
    : left(axis.pixelOf(scale, brick.from, brick.from == brick.to))
    , right(std::max(left, axis.pixelOf(scale, brick.to, true)))
    , pos(brick.pos())
    , size(std::max<std::uint64_t>(brick.batch.header.size, 1))
{
}

std::uint64_t BrickPlace::posAt(double pixel) const
{
    const double bytes = width() > 0 ? (pixel - left) / perByte() : 0;
    return pos + static_cast<std::uint64_t>(std::clamp(bytes, 0.0, static_cast<double>(size - 1)));
}

} // namespace ui
