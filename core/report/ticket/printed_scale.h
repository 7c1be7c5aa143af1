#pragma once
// The scale at which page 1 of the HTML report fits a sheet of A4. The page runs no script, so its height is
// estimated from the style in report_html.cpp, for the widest font that a browser is likely to take.

#include <optional>

#include "core/report/ticket/report_blocks.h"

namespace core {

/// Returns the largest scale at which the blocks fit, or nothing if the text would become too small to read.
std::optional<double> printedScale(std::span<const ReportBlock> front);

/// The number of blocks on the first sheet, if all of page 1 would be too small to read there, as with steps for many
/// hosts. It has as many steps as fit, and at least one.
std::size_t sizeOfFirstSheet(std::span<const ReportBlock> front);

} // namespace core
