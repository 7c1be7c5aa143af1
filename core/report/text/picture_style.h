#pragma once
// The width and the colours that all pictures of a report share.

#include "core/report/text/severity_colours.h"

namespace core {

inline constexpr double kPictureWidth = 780;

inline constexpr ThemedColour kPaper = {0xFFFFFF, 0x14171C};
inline constexpr ThemedColour kInk = {0x18202B, 0xE4E8EE};
inline constexpr ThemedColour kQuietInk = coloursOf(Severity::Info).foreground;
inline constexpr ThemedColour kIntact = {0xBBD3EE, 0x2F4C70};

} // namespace core
