#include "core/report/ticket/report_pins.h"

#include <algorithm>

#include "core/base/shown_zone.h"
#include "core/io/path.h"
#include "core/report/ticket/report.h"

namespace core {

namespace {

Text placeOfUndrawnPin(const ReportPin& pin)
{
    Text place = cell::asText(arg::path(pin.file.empty() ? pin.dir : joinPath(pin.dir, pin.file)));
    const auto append = [&place](const Text& part) { place = sentence("%1 · %2", {place, part}); };
    if (pin.pos) {
        append(sentence(TR("position %1"), {*pin.pos}));
    }
    if (pin.offset) {
        append(sentence(TR("offset %1"), {*pin.offset}));
    }
    return place;
}

/// What the figure shows, and which state of the files.
Text originOfPin(const ReportPin& pin, const PinFigure& figure, std::span<const Journal> repairs)
{
    if (figure.svg.empty() || !pin.pinnedMs) {
        return sentence(TR("%1. Its picture was not stored."), {placeOfUndrawnPin(pin)});
    }

    const Text dir = pin.dir.empty() ? Text() : cell::asText(arg::path(pin.dir));
    const Text subject = cell::asText(arg::words(figure.subject.empty() ? figure.kind : figure.subject));
    const TextArg place = arg::text(cell::list({dir, subject}));
    // The report lists the repairs with their times, so the reader can tell which came first.
    if (std::ranges::any_of(repairs, [&pin](const Journal& repair) { return repair.startedMs <= *pin.pinnedMs; })) {
        return sentence(TR("%1. Pinned %2."), {place, arg::time(*pin.pinnedMs)});
    }
    return sentence(TR("%1. Pinned %2, before any repair."), {place, arg::timePart(TimePart::Date, *pin.pinnedMs)});
}

} // namespace

PinFigure PinDrawing::in(const ReportLanguage& language) const
{
    if (const auto found = figures.find(language.code); found != figures.end()) {
        return found->second;
    }
    // A picture of the window exists only in the language that the window had.
    return figures.empty() ? PinFigure() : figures.begin()->second;
}

std::vector<ReportPin> allowedPins(const Report& report)
{
    std::vector<ReportPin> allowed = report.pins;
    if (report.payload == PayloadForm::Hidden) {
        std::erase_if(allowed, [](const ReportPin& pin) { return pin.drawing.showsContents && !pin.mayShowContents; });
    }
    return allowed;
}

bool figuresShowContents(const Report& report)
{
    return std::ranges::any_of(allowedPins(report), [](const ReportPin& pin) { return pin.drawing.showsContents; });
}

std::vector<ReportBlock> figureBlocks(const Report& report, const ReportLanguage& language)
{
    using Kind = ReportBlock::Kind;
    if (report.pins.empty()) {
        return {};
    }

    std::vector<ReportBlock> blocks;
    blocks.push_back(
        {.kind = Kind::Heading, .text = language.text(sentence(TR("Figures"))), .style = kFiguresStyle, .level = 1});

    const std::vector<ReportPin> allowed = allowedPins(report);
    for (std::int64_t number = 0; const ReportPin& pin : allowed) {
        const PinFigure figure = pin.drawing.in(language);
        Text origin = originOfPin(pin, figure, report.repairs);
        if (!pin.zone.empty() && pin.zone != language.zone) { // a picture keeps the times that it was taken with
            origin = sentence(TR("%1 Times in the picture are in %2."), {origin, arg::words(pin.zone)});
        }
        blocks.push_back({.kind = Kind::Pinned,
                          .text = figure.svg,
                          .rows = figure.table,
                          .badge = language.text(sentence(TR("Figure %1."), {arg::number(++number)})),
                          .aside = language.text(origin),
                          .caption = pin.caption.empty() ? figure.kind : pin.caption});
    }

    if (const std::size_t leftOut = report.pins.size() - allowed.size(); leftOut > 0) {
        const Sentence why{TR_N("%n figures are left out, because they show record contents."),
                           "%n figure is left out, because it shows record contents."};
        blocks.push_back({Kind::Aside, language.text(cell::counted(why, leftOut))});
    }
    return blocks;
}

} // namespace core
