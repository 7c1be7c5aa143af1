#pragma once
// Pinning the current difference of a panel, and finding it again in the files.

#include "ui/document/pins.h"
#include "ui/document/view.h"

namespace ui {

class DiffPanel;

/// Adds the pin button. `other` returns Pin::Compared::other; a plan has none, because its result is in no file yet.
void offerDifferencePin(const ViewContext& context, DiffPanel& panel, const std::function<QString()>& other = {});

/// Compares both sides again. Fails if they no longer differ there.
PinWork drawingOfDifference(const Document& document, const Pin& pin);

} // namespace ui
