#pragma once
// A sheet on a terminal: the answer, the facts, the tables and the notes. Cards and strips illustrate these in the
// window and are not printed, nor are empty tables and columns.

#include "core/report/analyses/sheet.h"
#include "core/report/text/readable.h"
#include "core/report/text/row.h"

namespace core {

/// `more` tells how to see the rows that a table omits. `screenWidth` is that of the terminal, and 0 in a pipe.
std::string sheetText(const Sheet& sheet, bool colour, const Text& more = {}, const RowWording& say = readable,
                      std::size_t screenWidth = 0);

} // namespace core
