#include "core/report/ticket/figure_svg.h"

#include <algorithm>
#include <fmt/format.h>

#include "core/report/ticket/markup.h"
#include "core/report/ticket/svg_parts.h"

namespace core {

namespace {

constexpr const char* kFigureDashes = R"( stroke-dasharray="3 2")";

std::string figureBoxSvg(const Figure::Box& box)
{
    const Extent extent{box.area.left, box.area.right()};
    if (box.pattern == Figure::Box::Pattern::Hatched) {
        // The hatching is faint, so that the digits on it stay legible.
        return svgBox(extent, box.area.top, box.area.height, box.fill.light) + R"(<g opacity="0.4">)" +
               hatchedBox("/", Severity::Wrong, extent, box.area.top, box.area.height) + "</g>";
    }

    std::string outline;
    if (box.outline) {
        outline = fmt::format(R"( stroke="#{:06X}" stroke-width="1.3"{})", box.outline->light,
                              box.pattern == Figure::Box::Pattern::Dashed ? kFigureDashes : "");
    }
    return svgBox(extent, box.area.top, box.area.height, box.fill.light, outline);
}

std::string figurePathSvg(const Figure::Path& path)
{
    if (path.stroke == Figure::Path::Stroke::Filled) {
        return fmt::format(R"(<path d="{}" fill="#{:06X}"/>)", path.data, path.colour.light);
    }
    return fmt::format(R"(<path d="{}" fill="none" stroke="#{:06X}" stroke-width="1.4"{}/>)", path.data,
                       path.colour.light, path.stroke == Figure::Path::Stroke::Dashed ? kFigureDashes : "");
}

std::string figureLabelSvg(const Figure::Label& label, const std::string& words)
{
    const Figure::Area& area = label.area;
    const double usualSize = label.isMonospaced ? 11.7 : 13;
    const double size = std::min(usualSize, area.width / std::max(textWidth(words, 1), 1.0));

    std::string attributes = fmt::format(R"( font-size="{:.1f}")", size);
    attributes += label.isCentred ? R"( text-anchor="middle")" : "";
    attributes += label.isBold ? R"( font-weight="bold")" : "";
    attributes += label.isMonospaced ? R"( font-family="monospace")" : "";
    return svgText(area.left + (label.isCentred ? area.width / 2 : 0), area.top + area.height / 2 + 4.5, words,
                   label.colour.light, attributes.c_str());
}

/// SVG paths on a grid of 16. Only the two that look round have lines inside, which tell them apart.
struct SeveritySign {
    const char* shape;
    const char* inside = "";
};

SeveritySign severitySignOf(Severity severity)
{
    switch (severity) {
    case Severity::Fatal:
    case Severity::Offline:
        return {"M5 1h6l4 4v6l-4 4h-6l-4 -4v-6z", "M8 4v5M8 10.5v1.6"};
    case Severity::Loss:
        return {"M8 0.6L15.8 15H0.2z"};
    case Severity::Wrong:
        return {"M8 0l8 8l-8 8l-8 -8z"};
    case Severity::Degraded:
        return {"M1.5 1.5h13v13h-13z"};
    case Severity::Info:
        break;
    }
    return {"M1 8a7 7 0 0 1 14 0a7 7 0 0 1 -14 0z", "M8 4v1.6M8 7v5"};
}

} // namespace

std::string figureSvg(const Figure& figure, const std::string& title, const ReportLanguage& language)
{
    std::string shapes;
    for (const Figure::Box& box : figure.boxes) {
        shapes += figureBoxSvg(box);
    }
    for (const Figure::Path& path : figure.paths) {
        shapes += figurePathSvg(path);
    }
    for (const Figure::Label& label : figure.labels) {
        if (!label.text.empty()) {
            shapes += figureLabelSvg(label, language.text(label.text));
        }
    }
    return svgPicture(title, figure.height, shapes);
}

std::string severitySignSvg(Severity severity, const std::string& title)
{
    const SeveritySign sign = severitySignOf(severity);
    return fmt::format(
        R"(<svg class="icon" xmlns="http://www.w3.org/2000/svg" role="img" viewBox="0 0 16 16"><title>{}</title>{}{}</svg>)",
        htmlEscaped(title), figurePathSvg({sign.shape, coloursOf(severity).foreground, Figure::Path::Stroke::Filled}),
        *sign.inside != '\0' ? figurePathSvg({sign.inside, kPaper}) : std::string());
}

std::vector<ThemedColour> figureColours()
{
    std::vector<ThemedColour> colours = {kFigureShade, kFigureRule, kFigureArrow};
    colours.insert(colours.end(), kFieldColours.begin(), kFieldColours.end());
    return colours;
}

} // namespace core
