#include "ui/timeline/rate_bars.h"

#include <algorithm>

namespace ui {

namespace {

using TrafficKind = core::SegmentTraffic::Kind;

class RateBarMaker {
public:
    RateBarMaker(const TimelineData& data, const TimelineAxis& axis, const TimelineScale& scale, bool joinsSegments,
                 bool hasAverages)
        : data_(data)
        , axis_(axis)
        , scale_(scale)
        , joinsSegments_(joinsSegments)
        , hasAverages_(hasAverages)
    {
    }

    std::vector<RateBar> make()
    {
        const SegmentRows rows = shownSegments(data_, axis_, scale_);
        for (row_ = rows.first; row_ < rows.last; ++row_) {
            left_ = scale_.pixelOf(axis_.segmentRange(row_).from);
            right_ = scale_.pixelOf(axis_.segmentRange(row_).to);
            if (segment().traffic != nullptr && !segment().traffic->points.empty()) {
                addTraffic(*segment().traffic);
            } else if (hasAverages_) {
                addAverage();
            }
        }
        return std::move(bars_);
    }

private:
    struct Sums {
        double timedOffsets = 0;
        double ms = 0;
        double compactedOffsets = 0;
        double recordsLeft = 0;
    };

    const TimelineSegment& segment() const { return data_.segments[row_]; }

    /// The first step reaches back to the start of the segment, and the last one to its end.
    void addTraffic(const core::SegmentTraffic& traffic)
    {
        const std::size_t last = traffic.points.size() - 1;
        const std::size_t stride = right_ - left_ < RateBar::kBarPixels ? last : 1;
        double right = left_;
        for (std::size_t at = stride; at <= last && right < scale_.right(); at += stride) {
            const core::TrafficPoint& from = traffic.points[at - stride];
            const core::TrafficPoint& to = traffic.points[at];
            const double left = right;
            right = at == last ? right_ : std::clamp(axis_.pixelOf(scale_, to.offset.value, true), left, right_);
            if (right <= scale_.left()) {
                continue;
            }

            // A pause has its own mark. Where it has no width, it must not pull down the rate beside it.
            const bool isHiddenPause =
                right - left < RateBar::kBarPixels && stride == 1 &&
                std::ranges::any_of(traffic.pauses, [&to](const auto& each) { return each.after.offset == to.offset; });
            const auto offsets = static_cast<double>(to.offset - from.offset);
            Sums step;
            if (traffic.kind == TrafficKind::Compacted) {
                step = {.compactedOffsets = offsets, .recordsLeft = static_cast<double>(to.records - from.records)};
            } else if (!isHiddenPause) {
                step = {.timedOffsets = offsets, .ms = static_cast<double>(to.time - from.time)};
            }
            add(left, right,
                {at == stride ? segment().base : from.offset.value, at == last ? segment().end : to.offset.value},
                step);
        }
    }

    /// Where segments are joined, the time up to the next one counts too.
    void addAverage()
    {
        const bool reachesNext = joinsSegments_ && row_ + 1 < data_.segments.size();
        const std::optional<std::int64_t> since = segment().firstTime;
        const auto until =
            std::max(segment().lastTime, reachesNext ? data_.segments[row_ + 1].firstTime : std::nullopt);
        Sums whole;
        if (since && until && *until > *since && !segment().hasTraffic(TrafficKind::OutOfOrder)) {
            whole = {.timedOffsets = static_cast<double>(segment().end - segment().base),
                     .ms = static_cast<double>(*until - *since)};
        }
        add(left_, right_, {segment().base, segment().end}, whole);
    }

    void add(double left, double right, const ValueRange& offsets, const Sums& step)
    {
        const bool joins = !bars_.empty() && bars_.back().right - bars_.back().left < RateBar::kBarPixels &&
                           left < bars_.back().right + RateBar::kBarPixels &&
                           (joinsSegments_ || bars_.back().row == row_);
        if (!joins) {
            bars_.push_back({.left = left, .row = row_, .offsets = offsets});
            sums_ = {};
        }
        sums_.timedOffsets += step.timedOffsets;
        sums_.ms += step.ms;
        sums_.compactedOffsets += step.compactedOffsets;
        sums_.recordsLeft += step.recordsLeft;

        RateBar& bar = bars_.back();
        bar.right = right;
        bar.offsets.to = offsets.to;
        if (sums_.compactedOffsets > 0) {
            bar.shareLeft = std::clamp(sums_.recordsLeft / sums_.compactedOffsets, 0.0, 1.0);
        }
        bar.perSecond = sums_.ms > 0 && !bar.shareLeft ? 1000 * sums_.timedOffsets / sums_.ms : 0;
        if (const std::optional<Look> worst = segment().worst) {
            bar.worst = std::min(bar.worst.value_or(Look::Info), *worst);
        }
    }

    const TimelineData& data_;
    const TimelineAxis& axis_;
    const TimelineScale& scale_;
    bool joinsSegments_;
    bool hasAverages_;
    std::vector<RateBar> bars_;
    Sums sums_; // of the last bar
    // The segment at hand:
    std::size_t row_ = 0;
    double left_ = 0;
    double right_ = 0;
};

} // namespace

std::vector<RateBar> rateBars(const TimelineData& data, const TimelineAxis& axis, const TimelineScale& scale,
                              TimelineLevel level)
{
    const bool isCrowded = level == TimelineLevel::Partition;
    return RateBarMaker(data, axis, scale, /*joinsSegments=*/isCrowded, /*hasAverages=*/isCrowded).make();
}

std::vector<RateBar> averageRateBars(const TimelineData& data, const TimelineAxis& axis, const TimelineScale& scale)
{
    return RateBarMaker(data, axis, scale, /*joinsSegments=*/false, /*hasAverages=*/true).make();
}

std::optional<RatePeak> peakOfRates(std::span<const RateBar> bars)
{
    std::vector<double> known;
    for (const RateBar& bar : bars) {
        if (bar.perSecond > 0) {
            known.push_back(bar.perSecond);
        }
    }
    if (known.empty()) {
        return std::nullopt;
    }
    std::ranges::sort(known);

    // A steady rate stays below the labels of the segments, and a single burst does not flatten the rest.
    const double median = known[known.size() / 2];
    const double fullHeight = std::clamp(known.back(), 2.3 * median, 4 * known[known.size() * 9 / 10]);

    const double halfway = (median + known.back()) / 2;
    const auto isLow = [halfway](const RateBar& bar) { return bar.perSecond < halfway; };
    const auto highest = std::ranges::max_element(bars, {}, &RateBar::perSecond);
    const auto first = std::find_if(std::make_reverse_iterator(highest), bars.rend(), isLow).base();
    const auto last = std::find_if(highest, bars.end(), isLow) - 1;
    return RatePeak{
        .perSecond = known.back(), .fullHeight = fullHeight, .offsets = {first->offsets.from, last->offsets.to}};
}

const RateBar* rateBarAt(std::span<const RateBar> bars, std::int64_t offset)
{
    const auto bar = std::ranges::upper_bound(bars, offset, {}, [](const RateBar& each) { return each.offsets.to; });
    return bar != bars.end() && bar->offsets.from <= offset ? &*bar : nullptr;
}

} // namespace ui
