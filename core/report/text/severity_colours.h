#pragma once
// The colours of severities, for the window and the reports.

#include <cstdint>

#include "core/diagnosis/catalogue/finding.h"

namespace core {

/// 0xRRGGBB for each theme.
struct ThemedColour {
    std::uint32_t light = 0;
    std::uint32_t dark = 0;
};

struct SeverityColours {
    ThemedColour foreground;
    ThemedColour background;
};

inline constexpr SeverityColours kHealthyColours = {{0x086A58, 0x7FE3D3}, {0xDDF2ED, 0x173A35}};

constexpr SeverityColours coloursOf(Severity severity)
{
    switch (severity) {
    case Severity::Fatal:
    case Severity::Offline:
        return {{0x6B0A24, 0xF89BA3}, {0xF9E3E8, 0x42202A}};
    case Severity::Loss:
        return {{0xB5470C, 0xFF8A4C}, {0xFCE9DF, 0x43281B}};
    case Severity::Wrong:
        return {{0x5B2A9A, 0xB79AF0}, {0xEFE7F8, 0x33264A}};
    case Severity::Degraded:
        return {{0x5A4500, 0xF2D54A}, {0xFBF1D0, 0x3A3115}};
    case Severity::Info:
        break;
    }
    return {{0x4A5667, 0xA7B1BF}, {0xE8EBF0, 0x2A303A}};
}

} // namespace core
