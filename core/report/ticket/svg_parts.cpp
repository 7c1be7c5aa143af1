#include "core/report/ticket/svg_parts.h"

#include <algorithm>
#include <fmt/format.h>

#include "core/report/ticket/markup.h"

namespace core {

namespace {

std::string horizontalHatch(Extent box, double top, double height)
{
    std::string path;
    for (int i = 1; 4 * i < height; ++i) {
        path += fmt::format("M{:.1f} {}H{:.1f}", box.left, top + 4 * i, box.right);
    }
    return path;
}

/// Lines from one horizontal edge of the box to the other, `step` pixels apart: upright for '|', otherwise at 45
/// degrees. They are cut off at the sides here, because not everything that draws SVG knows patterns or clipping.
std::string steepHatch(char direction, double step, Extent box, double top, double height)
{
    const double run = direction == '|' ? 0 : height; // the width of an uncut line
    const auto y = [&](double risen) { return direction == '/' ? top + height - risen : top + risen; };

    std::string path;
    for (int i = 1; i * step < box.right - box.left + run; ++i) {
        const double foot = box.left - run + i * step; // where the uncut line begins
        const double from = std::max(foot, box.left);
        const double to = std::min(foot + run, box.right);
        path += fmt::format("M{:.1f} {:.1f}L{:.1f} {:.1f}", from, y(from - foot), to,
                            y(direction == '|' ? height : to - foot));
    }
    return path;
}

} // namespace

bool reserve(std::vector<Extent>& taken, Extent wanted)
{
    if (std::ranges::any_of(
            taken, [&](Extent each) { return wanted.left < each.right + 3 && each.left < wanted.right + 3; })) {
        return false;
    }
    taken.push_back(wanted);
    return true;
}

std::string svgText(double at, double baseline, const std::string& words, std::uint32_t colour, const char* attributes)
{
    return fmt::format(R"(<text x="{:.1f}" y="{}" fill="#{:06X}"{}>{}</text>)", at, baseline, colour, attributes,
                       htmlEscaped(words));
}

double textWidth(std::string_view text, double size)
{
    // An ASCII character takes 0.6 of the font size. A Han character takes all of it, and has three bytes.
    const auto ascii = std::ranges::count_if(text, [](unsigned char c) { return c < 0x80; });
    return size * (0.6 * static_cast<double>(ascii) + static_cast<double>(std::ssize(text) - ascii) / 3);
}

std::string svgBox(Extent box, double top, double height, std::uint32_t fill, const std::string& outline)
{
    return fmt::format(R"(<rect x="{:.1f}" y="{}" width="{:.1f}" height="{}" rx="2" fill="#{:06X}"{}/>)", box.left, top,
                       box.right - box.left, height, fill, outline);
}

std::string hatchedBox(std::string_view hatch, Severity severity, Extent box, double top, double height)
{
    const SeverityColours colours = coloursOf(severity);
    const std::string stroke = fmt::format(R"( stroke="#{:06X}")", colours.foreground.light);
    if (hatch.empty()) {
        return svgBox(box, top, height, kPaper.light, stroke + R"( stroke-dasharray="3 2")");
    }

    // Crossed lines are denser and darker than lines in one direction.
    const bool isCrossed = hatch.size() > 1;
    const double step = isCrossed ? 5 : 7;
    const double opacity = isCrossed ? 0.9 : 0.45;
    std::string path;
    for (const char direction : hatch) {
        path += direction == '-' ? horizontalHatch(box, top, height) : steepHatch(direction, step, box, top, height);
    }
    return svgBox(box, top, height, colours.background.light, stroke) +
           fmt::format(R"(<path d="{}" fill="none"{} stroke-opacity="{}"/>)", path, stroke, opacity);
}

std::string svgPicture(const std::string& title, double height, const std::string& shapes)
{
    return fmt::format(
        R"(<svg class="timeline" xmlns="http://www.w3.org/2000/svg" role="img" viewBox="0 0 {} {}"><title>{}</title>)"
        R"(<g font-family="Noto Sans CJK SC" font-size="11">{}</g></svg>)",
        kPictureWidth, height, htmlEscaped(title), shapes);
}

std::string svgSwatch(const std::string& shapes)
{
    return R"(<svg class="swatch" xmlns="http://www.w3.org/2000/svg" aria-hidden="true" viewBox="0 0 18 14">)" +
           shapes + "</svg>";
}

} // namespace core
