#pragma once
// Paler shades of the tints, for the disk bars, the list of topics and the treemap.

#include "ui/look/tints.h"

namespace ui {

/// `strength` goes from 0, the ground of a page, to 1, the tint itself.
QColor blendedWithBase(Tint tint, double strength);

} // namespace ui
