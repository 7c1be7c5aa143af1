#pragma once
// Sums up cells of time into the bars of a graph.

#include <span>

#include "core/records/query/time_cells.h"
#include "core/records/statistics/segment_times.h"

namespace core {

/// Consecutive intervals of time, of which the first begins at the origin.
struct BarGrid : TimeGrid {
    std::size_t count = 0;

    std::int64_t startOfBar(std::size_t bar) const { return origin + static_cast<std::int64_t>(bar) * widthMs; }
    TimeSpan times() const { return {.first = origin, .last = startOfBar(count) - 1}; }
    friend bool operator==(const BarGrid&, const BarGrid&) = default;
};

/// One bar for this time.
BarGrid gridOfOneBar(const TimeSpan& times);

enum class TrafficMeasure : std::uint8_t { Records, Bytes };

struct Bars {
    std::vector<double> ofAll = {};
    std::vector<std::vector<double>> ofPartition = {}; // of those that were asked for, in that order
    /// A cell lies in several bars, or partly outside them, and was spread evenly over its time.
    bool splitsCell = false;
};

Bars barsOf(std::span<const TimeCell> cells, const BarGrid& grid, TrafficMeasure measure,
            std::span<const std::size_t> partitions = {});

} // namespace core
