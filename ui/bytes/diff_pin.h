#pragma once
// Pinning the current difference of a panel.

#include "ui/document/view.h"

namespace ui {

class DiffPanel;

/// Adds the pin button. `other` returns Pin::comparedWith; a plan has none, because its result is in no file yet.
void offerDifferencePin(const ViewContext& context, DiffPanel& panel, const std::function<QString()>& other = {});

} // namespace ui
