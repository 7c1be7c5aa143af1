#pragma once
// The background of each kind of field, for the window and the handouts.

#include <array>

#include "core/format/field.h"
#include "core/report/text/severity_colours.h"

namespace core {

inline constexpr std::array<ThemedColour, 13> kFieldColours = {{
    {0xCFE3F7, 0x1F3C5C}, // Frame
    {0xD9D4F2, 0x352F5C}, // Epoch
    {0xF8D9C4, 0x55341F}, // Crc
    {0xF6EBB0, 0x4A4215}, // MagicAttributes
    {0xCDEBD9, 0x1C4531}, // Time
    {0xF5CFE0, 0x54273D}, // Producer
    {0xD5DEE8, 0x333D49}, // Count
    {0xBFE8EC, 0x17474D}, // Key
    {0xEAF3D0, 0x37431A}, // Value
    {0xF3E0C6, 0x4B3A1E}, // Headers
    {0xDCE3FB, 0x2B3560}, // IndexEntry
    {0xECEEF1, 0x262B33}, // Unparsed
    {0xEFE7F8, 0x33264A}, // Damaged
}};
static_assert(kFieldColours.size() == static_cast<std::size_t>(FieldKind::Damaged) + 1);

} // namespace core
