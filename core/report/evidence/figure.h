#pragma once
// A picture of the evidence as plain shapes, with the same content as a table for Markdown. Its words are not
// translated yet, so one figure serves every language and format.

#include <optional>
#include <string>
#include <vector>

#include "core/report/text/field_colours.h"
#include "core/report/text/picture_style.h"

namespace core {

inline constexpr ThemedColour kFigureShade = {0xF1F3F6, 0x1F242C};
inline constexpr ThemedColour kFigureRule = {0xD3D8DF, 0x343B47};
inline constexpr ThemedColour kFigureArrow = {0x1B5FB8, 0x7FB2F5};
inline constexpr SeverityColours kWrongBytes = coloursOf(Severity::Wrong);

constexpr ThemedColour fillOf(FieldKind kind)
{
    return kFieldColours.at(static_cast<std::size_t>(kind));
}

/// It is kPictureWidth pixels wide. Boxes are drawn first, then paths, then labels.
struct Figure {
    struct Area {
        double left = 0;
        double top = 0;
        double width = 0;
        double height = 0;

        double right() const { return left + width; }
    };
    struct Box {
        enum class Pattern : std::uint8_t { Solid, Dashed, Hatched };
        Area area = {};
        ThemedColour fill = kPaper;
        std::optional<ThemedColour> outline = {};
        Pattern pattern = Pattern::Solid;
    };
    struct Path {
        enum class Stroke : std::uint8_t { Solid, Dashed, Filled };
        std::string data = {}; // in the notation of SVG
        ThemedColour colour = kFigureRule;
        Stroke stroke = Stroke::Solid;
    };
    /// One line, which is set smaller if it is wider than its area.
    struct Label {
        Area area = {};
        Text text = {};
        ThemedColour colour = kInk;
        bool isCentred = false;
        bool isBold = false;
        bool isMonospaced = false;
    };

    double height = 0;
    std::vector<Box> boxes = {};
    std::vector<Path> paths = {};
    std::vector<Label> labels = {};
    std::vector<std::vector<Text>> table = {}; // the first row is the header; a cell can be empty
};

/// A figure, and what reading the files for it has shown.
struct Illustration {
    Figure figure = {};
    /// Set if it and the figure say all that the finding's own sentence does: "Segment 0 has one page of zeros".
    Text heading = {};
    Text remark = {};     // a sentence about the consequence; may be empty
    bool saysAll = false; // the heading and the remark need no further sentence, not even the likely cause
    bool showsFirstPlaceOnly = true;
};

} // namespace core
