#pragma once
// Tab follows the screen. Qt's own order is that in which the widgets were made, and it jumps at each focus proxy.

#include <QWidget>

namespace ui {

/// What takes the focus by Tab in `root`, in reading order. A container is finished before its neighbour begins.
QWidgetList tabStopsIn(QWidget& root);

/// Moves the focus to the next or previous stop of the window, and scrolls to it. Returns false if the widget with the
/// focus has no place on the screen, as when it is being hidden.
bool focusNeighbour(QWidget& window, bool forwards);

/// Takes away the ring that focusNeighbour() draws around an area, so that it does not get into a picture.
void removeFocusRing(const QWidget& window);

} // namespace ui
