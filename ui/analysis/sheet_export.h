#pragma once
// Writes a table of an analysis page as CSV or JSON lines.

#include "core/report/analyses/sheet.h"
#include "ui/document/view.h"

namespace ui {

/// Asks for a file and writes it in a job. Sizes are in bytes, durations in milliseconds and times in UTC.
void exportSheetTable(const ViewContext& context, core::SheetTable table, QWidget* parent);

} // namespace ui
