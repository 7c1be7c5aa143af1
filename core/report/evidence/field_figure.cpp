#include "core/report/evidence/field_figure.h"

#include <algorithm>

#include "core/report/analyses/sheet.h"
#include "core/report/evidence/byte_lines.h"
#include "core/report/evidence/correction.h"

namespace core {

namespace {

bool overlapsMark(const Field& field, const Mark& mark)
{
    return field.pos < mark.end() && mark.pos < field.end();
}

Bytes firstLineOf(const PlaceCell& field)
{
    return Bytes(field.bytes).first(std::min(field.bytes.size(), kBytesPerLine));
}

std::vector<ByteLine> linesOfBinaryFields(const MarkedPlace& place, PayloadForm payload)
{
    std::vector<ByteLine> lines;
    for (const PlaceCell& each : place.cells) {
        ByteCell bytes = byteCellOf(each.field, firstLineOf(each), payload);
        bytes.fill = fillOf(each.field.spec->kind);
        bytes.isWrong = each.field.damaged || (place.mark.field != nullptr && overlapsMark(each.field, place.mark));

        const auto* const number = bytes.isMask ? nullptr : std::get_if<std::int64_t>(&each.field.value);
        lines.push_back({.position = sentence(place.isDecompressed ? "+%1" : "%1", {cell::position(each.from)}),
                         .cells = {bytes},
                         .title = cell::asText(arg::name(each.field.spec->name)),
                         .state = number != nullptr ? cell::asText(arg::number(*number)) : Text(),
                         .stateColour = bytes.isWrong ? kWrongBytes.foreground : kInk});
    }
    return lines;
}

/// A line of a checkpoint file has a version or count, two numbers, or a topic and two numbers.
bool isCheckpointLine(std::span<const PlaceCell> fields)
{
    constexpr std::size_t kLongestCount = 7;
    if (fields.size() == 1 && fields.front().field.length > kLongestCount) {
        return false;
    }
    const auto isNumber = [](const PlaceCell& field) {
        return textOf(field.bytes).find_first_not_of("-0123456789 \r") == std::string_view::npos;
    };
    return std::ranges::all_of(fields.subspan(fields.size() == 3 ? 1 : 0), isNumber);
}

/// After a crash, a file can contain blocks of any other file. So a line of another form is masked like a record, and
/// so is every line of a malformed file, in which a record can have the right form by chance.
ByteCell cellOfTextLine(std::span<const PlaceCell> fields, bool isMalformed, PayloadForm payload)
{
    if (!isCheckpointLine(fields) || (isMalformed && payload == PayloadForm::Hidden)) {
        return unexplainedCell(firstLineOf(fields.front()), payload);
    }

    std::string words;
    for (const PlaceCell& each : fields) {
        words += textOf(each.bytes);
        words += each.bytes.size() < each.field.length ? "… " : "";
    }
    return {.shown = cell::asText(arg::path(words)), .fill = kFigureShade};
}

std::vector<ByteLine> linesOfText(const MarkedPlace& place, PayloadForm payload)
{
    const bool isMalformed = std::ranges::any_of(place.cells, [](const PlaceCell& each) { return each.field.damaged; });
    std::vector<ByteLine> lines;
    for (auto first = place.cells.begin(); first != place.cells.end();) {
        const auto end = std::ranges::find_if(first + 1, place.cells.end(), &PlaceCell::startsRow);
        ByteLine line{.position = cell::asText(cell::position(first->field.pos)),
                      .cells = {cellOfTextLine({first, end}, isMalformed, payload)}};
        line.cells.front().width = kBytesPerLine;
        if (first->field.pos == place.pos) {
            line.cells.front().isWrong = true;
            line.title = place.title;
            line.state = sentence(TR("affected"));
        }
        lines.push_back(std::move(line));
        first = end;
    }
    return lines;
}

} // namespace

Illustration illustrateFields(const MarkedPlace& place, PayloadForm payload)
{
    const bool isText = place.form == MarkedPlace::Form::Lines;
    Figure figure = byteLinesFigure(isText ? linesOfText(place, payload) : linesOfBinaryFields(place, payload));
    if (const std::optional<Correction> correction = correctionOf(place.mark); correction && correction->right) {
        appendCorrection(figure, *correction);
    }
    return {.figure = std::move(figure)};
}

} // namespace core
