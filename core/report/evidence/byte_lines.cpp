#include "core/report/evidence/byte_lines.h"

#include <algorithm>
#include <fmt/format.h>

#include "core/format/field_builder.h"
#include "core/report/analyses/sheet.h"

namespace core {

namespace {

// The columns of a line, in pixels.
constexpr double kBytesLeft = 62;
constexpr double kByteWidth = 21.3;
constexpr double kBytesWidth = kByteWidth * kBytesPerLine;
constexpr double kTitleLeft = 524;
constexpr double kStateLeft = 686;

/// Null for a field that cannot hold a part of a record.
const char* maskOf(const Field& field)
{
    switch (field.spec->kind) {
    case FieldKind::Key:
        return TR("key");
    case FieldKind::Value:
        return TR("value");
    case FieldKind::Headers:
        return TR("headers");
    default:
        break;
    }
    const FieldType type = field.spec->type;
    const bool isNumber = fixedSize(type) > 0 || type == FieldType::Varint || type == FieldType::Varlong;
    return isNumber && !field.payload ? nullptr : TR("not shown");
}

/// Nothing unless the bytes are ASCII text. As in the window, a dot stands for a line end or a tab.
std::optional<std::string> asOneLineOfText(Bytes bytes)
{
    std::string line;
    bool hasPrintable = false;
    for (const char each : textOf(bytes)) {
        if (each >= ' ' && each <= '~') {
            line += each;
            hasPrintable = true;
        } else if (each == '\n' || each == '\r' || each == '\t') {
            line += "·";
        } else {
            return std::nullopt;
        }
    }
    return hasPrintable ? std::optional(line) : std::nullopt;
}

void drawByteCells(Figure& figure, const ByteLine& line, double top, double height)
{
    const bool isOverwritten = line.kind == ByteLine::Kind::Overwritten;
    double left = kBytesLeft;
    for (const ByteCell& each : line.cells) {
        const Figure::Area area{left, top + 4, kByteWidth * static_cast<double>(each.width), height - 8};
        left = area.right();

        ThemedColour ink = each.fill && !each.isMask ? kInk : kQuietInk;
        if (isOverwritten) {
            ink = kWrongBytes.foreground;
            figure.boxes.push_back({area, kWrongBytes.background, ink, Figure::Box::Pattern::Hatched});
        } else if (each.isWrong) {
            figure.boxes.push_back({area, each.fill.value_or(kWrongBytes.background), kWrongBytes.foreground});
        } else if (each.fill) {
            figure.boxes.push_back({area, *each.fill});
        }

        // A single byte has no room for a word, and its colour says the same.
        if (!each.isMask || each.width > 1) {
            figure.labels.push_back(
                {.area = area, .text = each.shown, .colour = ink, .isCentred = true, .isMonospaced = !each.isMask});
        }
    }
}

void drawSkippedBytes(Figure& figure, const Text& words, double top, double height)
{
    constexpr double kRuleWidth = 168;
    const Figure::Area area{kBytesLeft + kRuleWidth, top, kBytesWidth - 2 * kRuleWidth, height};
    for (const double left : {kBytesLeft, area.right()}) {
        figure.paths.push_back({fmt::format("M{:.1f} {}h{}", left, top + height / 2, kRuleWidth), kFigureRule,
                                Figure::Path::Stroke::Dashed});
    }
    figure.labels.push_back({.area = area, .text = words, .colour = kQuietInk, .isCentred = true});
}

void drawByteLine(Figure& figure, const ByteLine& line)
{
    const bool isOverwritten = line.kind == ByteLine::Kind::Overwritten;
    const double top = figure.height;
    const double height = isOverwritten ? 50 : 30;
    figure.height += height;

    if (line.kind == ByteLine::Kind::BatchHeader) {
        figure.boxes.push_back({{0, top + 1, kPictureWidth, height - 2}, kFigureShade});
    }
    drawByteCells(figure, line, top, height);
    if (!line.skipped.empty()) {
        drawSkippedBytes(figure, line.skipped, top, height);
    }

    const bool standsOut = line.kind != ByteLine::Kind::Plain;
    const bool hasWrongBytes = isOverwritten || std::ranges::any_of(line.cells, &ByteCell::isWrong);
    figure.labels.push_back(
        {.area = {3, top, kBytesLeft - 6, height}, .text = line.position, .colour = kQuietInk, .isMonospaced = true});
    figure.labels.push_back(
        {.area = {kTitleLeft, top, kStateLeft - kTitleLeft - 4, height}, .text = line.title, .isBold = standsOut});
    figure.labels.push_back({.area = {kStateLeft, top, kPictureWidth - kStateLeft, height},
                             .text = line.state,
                             .colour = line.stateColour,
                             .isBold = hasWrongBytes});
}

/// Text has no colours, so a mask stands in parentheses, and wrong bytes between guillemets.
Text bytesAsText(const ByteLine& line)
{
    Text all = line.skipped;
    for (const ByteCell& each : line.cells) {
        const Text plain = each.isMask ? sentence("(%1)", {each.shown}) : each.shown;
        const Text marked = each.isWrong ? sentence("«%1»", {plain}) : plain;
        all = all.empty() ? marked : sentence("%1 %2", {all, marked});
    }
    return all;
}

} // namespace

Text spacedHex(Bytes bytes)
{
    std::string digits;
    for (const std::byte each : bytes) {
        digits += fmt::format("{}{:02X}", digits.empty() ? "" : " ", static_cast<unsigned>(each));
    }
    return cell::asText(arg::words(std::move(digits)));
}

bool hidesAsStrayBytes(Bytes number, PayloadForm payload)
{
    // Two bytes decide, so that a single flipped bit is still shown.
    const auto isPadding = [](std::byte each) { return each == std::byte{0} || each == std::byte{0xFF}; };
    return payload == PayloadForm::Hidden && number.size() >= sizeof(std::int32_t) &&
           std::ranges::none_of(number.first(2), isPadding);
}

ByteCell byteCellOf(const Field& field, Bytes bytes, PayloadForm payload)
{
    const char* const mask = maskOf(field);
    if (mask == nullptr) {
        const bool isPadded = fixedSize(field.spec->type) > 0 && field.spec->kind != FieldKind::Crc;
        if (isPadded && hidesAsStrayBytes(bytes, payload)) {
            return unexplainedCell(bytes, payload);
        }
        return {.shown = spacedHex(bytes), .width = bytes.size()};
    }

    ByteCell content{.width = bytes.size(), .fill = fillOf(field.spec->kind)};
    const bool wantsText = payload == PayloadForm::Text || payload == PayloadForm::Decoded;
    if (payload == PayloadForm::Hidden) {
        content.shown = sentence(mask);
        content.isMask = true;
    } else if (std::optional<std::string> text = wantsText ? asOneLineOfText(bytes) : std::nullopt) {
        content.shown = cell::asText(arg::words(std::move(*text)));
    } else {
        content.shown = spacedHex(bytes);
    }
    return content;
}

ByteCell unexplainedCell(Bytes bytes, PayloadForm payload)
{
    const bool revealsNothing = std::ranges::all_of(bytes, [](std::byte each) { return each == std::byte{0}; });
    return byteCellOf({.spec = &kUnparsedSpec}, bytes, revealsNothing ? PayloadForm::Hex : payload);
}

Figure byteLinesFigure(const std::vector<ByteLine>& lines)
{
    Figure figure;
    figure.table.push_back(
        {sentence(TR("Position")), sentence(TR("Bytes")), sentence(TR("Meaning")), sentence(TR("State"))});
    for (const ByteLine& line : lines) {
        drawByteLine(figure, line);
        figure.table.push_back({line.position, bytesAsText(line), line.title, line.state});
    }
    return figure;
}

} // namespace core
