#pragma once
// The write rate of the segments in view, as bars on the timeline's axis. Their number depends only on the width.

#include "ui/timeline/timeline_layout.h"

namespace ui {

struct RateBar {
    static constexpr double kBarPixels = 2; // narrower ones are joined
    double left = 0;
    double right = 0;
    std::size_t row = 0; // of its first segment
    ValueRange offsets = {};
    double perSecond = 0;                 // offsets; 0: their timestamps do not tell
    std::optional<double> shareLeft = {}; // after compaction, and then instead of the rate
    std::optional<Look> worst = {};
};

/// At the level Partition, every segment is in a bar, at least with its average, and narrow segments share one. Below
/// it, only those whose traffic is known have bars.
std::vector<RateBar> rateBars(const TimelineData& data, const TimelineAxis& axis, const TimelineScale& scale,
                              TimelineLevel level = TimelineLevel::Partition);
/// As below that level, but a segment whose traffic is unknown has its average.
std::vector<RateBar> averageRateBars(const TimelineData& data, const TimelineAxis& axis, const TimelineScale& scale);

struct RatePeak {
    double perSecond = 0;
    double fullHeight = 0;   // the rate that fills the lane: a single burst must not flatten the rest
    ValueRange offsets = {}; // around the peak, while the rate is nearer to it than to the median
};
/// Nothing if no bar has a rate.
std::optional<RatePeak> peakOfRates(std::span<const RateBar> bars);

/// Null if none has the offset.
const RateBar* rateBarAt(std::span<const RateBar> bars, std::int64_t offset);

} // namespace ui
