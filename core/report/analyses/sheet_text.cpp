// A table is printed in three steps. textColumns() words all cells and drops the empty columns. columnsInLine() decides
// how many columns stand side by side. printTable() prints these in rows, and the others on lines below each row.
//
// If the rows are still wider than the terminal, the headings get two lines. The columns that do not fit even then
// follow each row with their names.

#include "core/report/analyses/sheet_text.h"

#include <algorithm>

#include "core/report/command_output/answer_text.h"

namespace core {

namespace {

// In characters:
constexpr std::size_t kWideTable = 120; // a wider table moves its long columns below the rows
constexpr std::size_t kLongCell = 40;   // a wider column is long
constexpr std::size_t kShortRow = 20;   // a row that would be narrower keeps its only long column
constexpr std::string_view kCellGap = "  ";

Tone terminalTone(SheetTone tone)
{
    switch (tone) {
    case SheetTone::Wrong:
    case SheetTone::Loss:
        return Tone::Bad;
    case SheetTone::Degraded:
        return Tone::Warning;
    default:
        return Tone::Plain;
    }
}

/// Quantities are aligned to the right: numbers of all kinds, but not times, names or words.
bool isQuantity(const SheetCell& content)
{
    if (const auto* const value = std::get_if<TextArg>(&content)) {
        // This relies on the order of TextArg::Kind, which has all numbers before Name.
        return value->kind != TextArg::Kind::Time && value->kind < TextArg::Kind::Name;
    }
    return std::holds_alternative<SheetShare>(content);
}

struct TextColumn {
    std::string title = {};
    std::vector<std::string> cells = {}; // the heading comes first
    std::size_t width = 0;
    bool quantities = false;
    std::string aboveHeading = {}; // the first words of a heading that has two lines

    std::string padded(const std::string& text) const
    {
        const std::string padding(width - shownWidth(text), ' ');
        return quantities ? padding + text : text + padding;
    }
};

/// Without the columns that are empty in every row.
std::vector<TextColumn> textColumns(const SheetTable& table, const RowWording& say)
{
    std::vector<TextColumn> columns;
    for (std::size_t at = 0; at < table.columns.size(); ++at) {
        const std::string title = say(sentence(table.columns[at]));
        TextColumn column{title, {title}};
        if (title == table.columns[at]) { // a translation keeps its spelling
            std::ranges::transform(title, column.cells.front().begin(),
                                   [](unsigned char c) { return static_cast<char>(std::toupper(c)); });
        }
        for (const SheetRow& row : table.rows) {
            const std::string text = say(cell::asText(row.cells[at]));
            column.cells.push_back(text.empty() ? "-" : text);
            column.quantities = column.quantities || isQuantity(row.cells[at]);
        }

        if (std::ranges::count(column.cells, "-") < std::ssize(table.rows)) {
            column.width = shownWidth(std::ranges::max(column.cells, {}, shownWidth));
            columns.push_back(std::move(column));
        }
    }
    return columns;
}

/// How many columns stand side by side. In a wide table, the long texts at its end go below their rows.
std::size_t columnsInLine(const std::vector<TextColumn>& columns)
{
    std::size_t width = 0;
    for (const TextColumn& column : columns) {
        width += column.width + kCellGap.size();
    }
    std::size_t count = columns.size();
    for (const bool wide = width > kWideTable; wide && count > 1 && columns[count - 1].width > kLongCell; --count) {
        width -= columns[count - 1].width;
    }
    const bool movesOnlyOne = count + 1 == columns.size();
    return movesOnlyOne && width < kShortRow ? columns.size() : count;
}

/// How many columns fit side by side, and at least one.
std::size_t columnsOnScreen(std::span<const TextColumn> columns, std::size_t screenWidth)
{
    std::size_t width = columns.front().width;
    for (std::size_t count = 1; count < columns.size(); ++count) {
        width += kCellGap.size() + columns[count].width;
        if (screenWidth > 0 && width > screenWidth) {
            return count;
        }
    }
    return columns.size();
}

/// Breaks the heading before its last word, if that makes the column narrower.
void breakColumnHeading(TextColumn& column)
{
    std::string& heading = column.cells.front();
    const std::size_t space = heading.rfind(' ');
    const std::size_t widestCell = shownWidth(std::ranges::max(std::span(column.cells).subspan(1), {}, shownWidth));
    if (space != std::string::npos && widestCell < column.width) {
        column.aboveHeading = heading.substr(0, space);
        heading.erase(0, space + 1);
        column.width = std::max({widestCell, shownWidth(column.aboveHeading), shownWidth(heading)});
    }
}

class SheetPrinter {
public:
    SheetPrinter(bool colour, const Text& more, const RowWording& say, std::size_t screenWidth)
        : colour_(colour)
        , more_(more)
        , say_(say)
        , screenWidth_(screenWidth)
    {
    }

    std::string print(const Sheet& sheet)
    {
        if (!sheet.subject.empty()) {
            line(sheet.subject, Tone::Strong);
        }
        for (const Text& text : sheet.answer) {
            // Only the very first line is bold, and only if its tone has no colour.
            const bool isCalmHeadline = out_.empty() && sheet.tone < SheetTone::Degraded;
            paragraph(say_(text), isCalmHeadline ? Tone::Strong : terminalTone(sheet.tone));
        }
        lines(sheet.explanation);
        printFacts(sheet.facts);

        const auto filled =
            std::ranges::count_if(sheet.tables, [](const SheetTable& each) { return !each.rows.empty(); });
        for (const SheetTable& table : sheet.tables) {
            printTable(table, filled > 1);
        }
        for (const SheetNote& note : sheet.notes) {
            line({});
            lines(note.paragraphs);
            if (!note.command.empty()) {
                line("  " + note.command);
            }
        }
        return std::move(out_);
    }

private:
    void line(std::string_view text, Tone tone = Tone::Plain) { out_.append(toned(text, tone, colour_)) += '\n'; }

    /// Breaks a text at the edge of the terminal, and keeps its indentation.
    void paragraph(std::string_view text, Tone tone = Tone::Plain)
    {
        const std::size_t indent = std::min(text.find_first_not_of(' '), text.size());
        for (const std::string& part : wrapped(text.substr(indent), screenWidth_, std::string(indent, ' '), indent)) {
            line(part, tone);
        }
    }

    void lines(const std::vector<Text>& texts)
    {
        for (const Text& text : texts) {
            paragraph(say_(text));
        }
    }

    void printFacts(const std::vector<SheetFact>& facts)
    {
        TextColumn labels;
        for (const SheetFact& fact : facts) {
            labels.width = std::max(labels.width, shownWidth(labels.cells.emplace_back(say_(fact.label))));
        }
        for (std::size_t i = 0; i < facts.size(); ++i) {
            line(("  " + labels.padded(labels.cells[i])).append(kCellGap) + say_(facts[i].value));
        }
    }

    void printRow(std::span<const TextColumn> columns, std::size_t at, Tone tone)
    {
        std::string text;
        for (const TextColumn& column : columns) {
            text.append(column.padded(column.cells[at])).append(kCellGap);
        }
        line(text.erase(text.find_last_not_of(' ') + 1), tone);
    }

    void printHeadings(std::span<const TextColumn> columns)
    {
        std::string above;
        for (const TextColumn& column : columns) {
            above.append(column.padded(column.aboveHeading)).append(kCellGap);
        }
        if (const std::size_t last = above.find_last_not_of(' '); last != std::string::npos) {
            line(above.erase(last + 1), Tone::Strong);
        }
        printRow(columns, 0, Tone::Strong);
    }

    /// The cells of a row that the terminal has no room for, as many on a line as fit.
    void printRestOfRow(std::span<const TextColumn> columns, std::size_t at, Tone tone)
    {
        std::vector<std::string> rest;
        for (const TextColumn& column : columns) {
            if (column.cells[at] == "-") {
                continue;
            }
            const std::string named =
                "    " + say_(sentence(TR("%1: %2"), {arg::words(column.title), arg::words(column.cells[at])}));
            if (rest.empty() || shownWidth(rest.back() + named) > screenWidth_) {
                rest.emplace_back();
            }
            rest.back() += named;
        }
        for (const std::string& text : rest) {
            paragraph(text, tone);
        }
    }

    /// The lines below a row: its cells in the `columns` that were moved there, and its details if they are needed.
    std::vector<std::string> linesBelow(const SheetTable& table, std::span<const TextColumn> columns,
                                        std::size_t row) const
    {
        std::vector<std::string> below;
        for (const TextColumn& column : columns) {
            below.push_back("    " + say_(sentence(columns.size() > 1 ? TR("%1: %2") : "%2",
                                                   {arg::words(column.title), arg::words(column.cells[row + 1])})));
        }
        if (table.needsDetails) {
            for (const Text& detail : table.rows[row].details) {
                below.push_back("    " + say_(detail));
            }
        }
        return below;
    }

    void printTable(const SheetTable& table, bool titled)
    {
        std::vector<TextColumn> columns = textColumns(table, say_);
        if (columns.empty()) {
            return;
        }

        line({});
        const std::string title = say_(sentence(table.title));
        // "Segments" above the heading SEGMENT would say nothing.
        if (!table.caption.empty() || (titled && !title.starts_with(columns.front().title))) {
            paragraph(table.caption.empty() ? title : say_(sentence(TR("%1. %2"), {arg::words(title), table.caption})));
        }

        const auto inLine = std::span(columns).first(columnsInLine(columns));
        const auto moved = std::span(columns).subspan(inLine.size());
        if (columnsOnScreen(inLine, screenWidth_) < inLine.size()) {
            std::ranges::for_each(inLine, breakColumnHeading);
        }
        const auto onScreen = inLine.first(columnsOnScreen(inLine, screenWidth_));

        printHeadings(onScreen);
        for (std::size_t row = 0; row < table.rows.size(); ++row) {
            const Tone tone = terminalTone(table.rows[row].tone);
            printRow(onScreen, row + 1, tone);
            printRestOfRow(inLine.subspan(onScreen.size()), row + 1, tone);
            // What holds for several rows in sequence is said once, after the last.
            const std::vector<std::string> below = linesBelow(table, moved, row);
            if (row + 1 == table.rows.size() || below != linesBelow(table, moved, row + 1)) {
                std::ranges::for_each(below, [this](const std::string& text) { paragraph(text, Tone::Dim); });
            }
        }

        if (table.omitted > 0) {
            line(say_(sentence(more_.empty() ? TR("and %1 more") : TR("and %1 more; %2"),
                               {cell::count(table.omitted), more_})));
        }
    }

    bool colour_;
    const Text& more_;
    const RowWording& say_;
    std::size_t screenWidth_;
    std::string out_;
};

} // namespace

std::string sheetText(const Sheet& sheet, bool colour, const Text& more, const RowWording& say, std::size_t screenWidth)
{
    return SheetPrinter(colour, more, say, screenWidth).print(sheet);
}

} // namespace core
