#pragma once
// What can be done with a pin that exists.

#include "ui/document/pins.h"
#include "ui/document/view.h"

namespace ui {

/// In the language of the window.
core::PinFigure shownFigure(const Pin& pin);

void showPinInWindow(const ViewContext& context, const Pin& pin);
void copyPinPicture(const Pin& pin);
/// As PNG or SVG.
void askToSavePinPicture(const ViewContext& context, const Pin& pin, QWidget* parent);

} // namespace ui
