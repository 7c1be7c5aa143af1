#pragma once
// What the pictures of a report are made of. They use the light colours; darkPictureRules() replaces those.

#include <string>
#include <string_view>
#include <vector>

#include "core/report/text/picture_style.h"

namespace core {

inline constexpr ThemedColour kGroupInk = {0x00695C, 0x5FD3BF};
inline constexpr ThemedColour kChartBar = {0x719CD3, 0x5677A0};

/// A horizontal range of pixels.
struct Extent {
    double left = 0;
    double right = 0;
};

/// Adds `wanted`, unless it comes too close to one of `taken`.
bool reserve(std::vector<Extent>& taken, Extent wanted);
/// Estimates the pixels that UTF-8 text takes at this font size. The estimate holds for wide fonts too.
double textWidth(std::string_view text, double size);

std::string svgText(double at, double baseline, const std::string& words, std::uint32_t colour,
                    const char* attributes = "");
std::string svgBox(Extent box, double top, double height, std::uint32_t fill, const std::string& outline = {});
/// A box with a set of parallel lines for each character of `hatch`: '-', '|', '/' or '\'. Without any, the box is
/// empty and dashed.
std::string hatchedBox(std::string_view hatch, Severity severity, Extent box, double top, double height);
std::string svgPicture(const std::string& title, double height, const std::string& shapes);
/// A picture of 18 by 14 that stands in a line of text.
std::string svgSwatch(const std::string& shapes);

} // namespace core
