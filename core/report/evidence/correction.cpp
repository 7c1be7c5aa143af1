#include "core/report/evidence/correction.h"

#include "core/report/analyses/sheet.h"
#include "core/report/evidence/byte_lines.h"

namespace core {

namespace {

constexpr double kPanelLeft = 72;
constexpr double kPanelTextLeft = kPanelLeft + 16;
constexpr double kPanelLine = 32;

void appendReading(Figure& figure, const Correction& correction, const Correction::Reading& reading, const Text& name,
                   ThemedColour colour)
{
    constexpr double kHeight = 25;
    Figure::Area area{180, figure.height, 27, kHeight};
    figure.labels.push_back(
        {.area = {kPanelTextLeft, area.top, 86, kHeight}, .text = name, .colour = colour, .isBold = true});
    figure.boxes.push_back({{area.left, area.top, area.width * static_cast<double>(reading.bytes.size()), kHeight},
                            fillOf(FieldKind::IndexEntry)});

    for (std::size_t i = 0; i < reading.bytes.size(); ++i) {
        const bool differs = correction.right && correction.right->bytes.at(i) != correction.stored.bytes.at(i);
        if (differs) {
            figure.boxes.push_back({area, colour});
        }
        figure.labels.push_back({.area = area,
                                 .text = spacedHex(Bytes(reading.bytes).subspan(i, 1)),
                                 .colour = differs ? kPaper : kInk,
                                 .isCentred = true,
                                 .isBold = differs,
                                 .isMonospaced = true});
        area.left = area.right();
    }

    figure.labels.push_back({{area.left + 18, area.top, kPictureWidth - area.left - 26, kHeight}, reading.meaning});
    figure.height += kPanelLine;
    figure.table.push_back(
        {cell::asText(cell::position(correction.pos)), spacedHex(reading.bytes), reading.meaning, name});
}

} // namespace

std::vector<std::byte> withFieldValue(std::vector<std::byte> bytes, std::uint64_t pos, const Mark& mark,
                                      std::int64_t value)
{
    // Kafka's numbers are big-endian.
    auto rest = static_cast<std::uint64_t>(value);
    for (std::uint64_t end = mark.end(); end > mark.pos; --end, rest >>= 8U) {
        bytes.at(end - 1 - pos) = static_cast<std::byte>(rest & 0xFFU);
    }
    return bytes;
}

std::optional<Correction> correctionOf(const Mark& mark)
{
    if (mark.field == nullptr || !mark.stored) {
        return std::nullopt;
    }

    const TextArg name = arg::name(mark.field->name);
    const auto readingOf = [&](std::int64_t value) {
        return Correction::Reading{withFieldValue(std::vector<std::byte>(mark.length), mark.pos, mark, value),
                                   sentence("%1 = %2", {name, arg::number(value)})};
    };
    return Correction{.caption = sentence(TR("The field at position %1"), {cell::position(mark.pos)}),
                      .pos = mark.pos,
                      .stored = readingOf(*mark.stored),
                      .right = mark.right ? std::optional(readingOf(*mark.right)) : std::nullopt};
}

void appendCorrection(Figure& figure, const Correction& correction)
{
    const double top = figure.height + 12;
    const double height = kPanelLine * (correction.right ? 3 : 2) + 8;
    figure.boxes.push_back({{kPanelLeft, top, kPictureWidth - kPanelLeft - 1, height}, kPaper, kFigureRule});
    figure.labels.push_back({{kPanelTextLeft, top + 3, 600, kPanelLine}, correction.caption, kQuietInk});

    figure.height = top + kPanelLine + 3;
    appendReading(figure, correction, correction.stored, sentence(TR("is")), kWrongBytes.foreground);
    if (correction.right) {
        appendReading(figure, correction, *correction.right, sentence(TR("should be")), kHealthyColours.foreground);
    }
    figure.height = top + height + 2;
}

} // namespace core
