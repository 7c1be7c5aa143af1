#pragma once
// The figures of the window's charts.

#include "core/report/ticket/report_indexes.h"
#include "core/report/ticket/report_pins.h"

namespace core {

/// `indexes` has its picture.
PinDrawing drawDensity(const ReportIndexes& indexes);
PinDrawing drawGaps(const GapHistogram& histogram, Offset segment, IndexFile file);

/// A value over time.
struct PinnedSeries {
    struct Step {
        std::int64_t fromMs = 0;
        std::int64_t toMs = 0;
        std::int64_t value = 0;
    };

    Text title = {};
    Text subject = {};
    TextArg::Kind unit = TextArg::Kind::Size; // the scale of sizes begins at 0
    std::vector<Step> steps = {};             // at least one
};

PinDrawing drawSeries(const PinnedSeries& series);

/// Bytes, divided into named parts.
struct PinnedShares {
    struct Part {
        Text name = {};
        std::uint64_t bytes = 0;
    };

    Text title = {};
    std::vector<Part> parts = {}; // of many, the later ones are summed up
};
PinDrawing drawShares(PinnedShares shares);

} // namespace core
