#include "core/report/pins/pin_drawing.h"

namespace core {

PinDrawing drawPin(const PinSketch& sketch)
{
    PinDrawing drawing{.showsContents = sketch.showsContents};
    for (const char* const name : {"en", "zh_CN"}) {
        const ReportLanguage language = reportLanguage(name);
        PinFigure figure{language.text(sketch.kind), language.text(sketch.subject), sketch.svg(language)};
        for (const std::vector<Text>& row : sketch.table) {
            std::vector<std::string>& cells = figure.table.emplace_back();
            for (const Text& text : row) {
                cells.push_back(text.empty() ? std::string() : language.text(text));
            }
        }
        drawing.figures.emplace(language.code, std::move(figure));
    }
    return drawing;
}

Text pinnedOffsetsText(std::int64_t from, std::int64_t to)
{
    if (to <= from || to - 1 == from) {
        return sentence(CORE_TEXT("core", "offset %1"), {arg::offset(from)});
    }
    return sentence(CORE_TEXT("core", "offsets %1 to %2"), {arg::offset(from), arg::offset(to - 1)});
}

} // namespace core
