#pragma once
// What a chart of steps shows, as plain values: a reduced series, and how its numbers are worded.

#include <QString>

#include <functional>
#include <vector>

#include "core/insight/index_density.h"
#include "ui/chart/timeline_scale.h"

namespace ui {

struct ChartData {
    std::vector<core::MinMax> points; // x rises; a value holds until the next one
    ValueRange x;
    ValueRange y;
    std::function<QString(std::int64_t value, std::int64_t step)> xWords;
    std::function<QString(std::int64_t value, std::int64_t step)> yWords;
    /// A column in a sentence, for the crosshair and screen readers.
    std::function<QString(const core::MinMax& column)> describe;
    QString summary;
};

/// A time as precise as the `step` between two ticks needs it.
QString timeTick(std::int64_t ms, std::int64_t step);
/// Room for all values of the points.
ValueRange valueRange(const std::vector<core::MinMax>& points);

} // namespace ui
