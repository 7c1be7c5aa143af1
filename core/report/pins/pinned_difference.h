#pragma once
// The figure of one difference, in two columns.

#include "core/bytes/diff_rows.h"
#include "core/report/ticket/report_pins.h"

namespace core {

/// `items` are those of one pair or stretch.
PinDrawing drawDifference(const DiffInput& input, std::span<const DiffItem> items);

} // namespace core
