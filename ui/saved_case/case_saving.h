#pragma once
// File > Save Case.

class QWidget;

namespace ui {

struct ViewContext;

/// Asks for the file, and whether pictures with record contents may go into it. The banner tells how it ended.
void askToSaveCase(const ViewContext& context, QWidget* parent);

} // namespace ui
