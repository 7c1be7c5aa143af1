#pragma once
// Turns a figure of the report into the finished form that a pin keeps.

#include "core/report/ticket/report_pins.h"

namespace core {

struct PinSketch {
    Text kind = {};
    Text subject = {};
    std::function<std::string(const ReportLanguage&)> svg = {};
    std::vector<std::vector<Text>> table = {}; // the first row is the header; a cell can be empty
    bool showsContents = false;
};

PinDrawing drawPin(const PinSketch& sketch);

/// "offsets 1600 to 2400". `to` is exclusive.
Text pinnedOffsetsText(std::int64_t from, std::int64_t to);

} // namespace core
