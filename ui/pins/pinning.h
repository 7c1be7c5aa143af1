#pragma once
// How a view pins what it shows.

#include "core/report/pins/pinned_charts.h"
#include "ui/document/pins.h"
#include "ui/document/view.h"

class QAbstractButton;
class QToolButton;

namespace ui {

/// Files in memory, such as those of a lesson, have no report.
bool canPin(const Document& document);

/// Adds the pin, and asks for its caption in the window of `origin`.
void pinFigure(const ViewContext& context, QWidget* origin, const Pin& pin, const PinWork& draw);
void pinShares(const ViewContext& context, QWidget* origin, const core::PinnedShares& shares);
void pinSelectedBytes(const ViewContext& context, QWidget* origin);
PinWork drawingOfBytes(const Document& document, const Selection& place);

QToolButton* newPinButton(const ViewContext& context, QWidget* parent, const char* name,
                          const std::function<void()>& pin);
/// Ctrl+B presses the button, while it is visible and the focus is in `area`. Elsewhere it pins the selected bytes.
void pinOnShortcut(const ViewContext& context, QWidget* area, QAbstractButton* button);

} // namespace ui
