// A table is printed in three steps. textColumns() words all cells and drops the empty columns. columnsInLine() decides
// how many columns stand side by side. printTable() prints these in rows, and the others on lines below each row.

#include "core/report/sheets/sheet_text.h"

#include <algorithm>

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

    std::string padded(std::size_t line) const
    {
        const std::string padding(width - shownWidth(cells[line]), ' ');
        return quantities ? padding + cells[line] : cells[line] + padding;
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

class SheetPrinter {
public:
    SheetPrinter(bool colour, const Text& more, const RowWording& say)
        : colour_(colour)
        , more_(more)
        , say_(say)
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
            line(say_(text), isCalmHeadline ? Tone::Strong : terminalTone(sheet.tone));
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

    void lines(const std::vector<Text>& texts)
    {
        for (const Text& text : texts) {
            line(say_(text));
        }
    }

    void printFacts(const std::vector<SheetFact>& facts)
    {
        TextColumn labels;
        for (const SheetFact& fact : facts) {
            labels.width = std::max(labels.width, shownWidth(labels.cells.emplace_back(say_(fact.label))));
        }
        for (std::size_t i = 0; i < facts.size(); ++i) {
            line(("  " + labels.padded(i)).append(kCellGap) + say_(facts[i].value));
        }
    }

    void printRow(std::span<const TextColumn> columns, std::size_t at, Tone tone)
    {
        std::string text;
        for (const TextColumn& column : columns) {
            text.append(column.padded(at)).append(kCellGap);
        }
        line(text.erase(text.find_last_not_of(' ') + 1), tone);
    }

    /// The lines below a row: its cells in the `columns` that were moved there, and its details if they are needed.
    std::vector<std::string> linesBelow(const SheetTable& table, std::span<const TextColumn> columns,
                                        std::size_t row) const
    {
        std::vector<std::string> below;
        for (const TextColumn& column : columns) {
            below.push_back("    " + say_(sentence(columns.size() > 1 ? CORE_TEXT("core", "%1: %2") : "%2",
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
        const std::vector<TextColumn> columns = textColumns(table, say_);
        if (columns.empty()) {
            return;
        }

        line({});
        const std::string title = say_(sentence(table.title));
        // "Segments" above the heading SEGMENT would say nothing.
        if (!table.caption.empty() || (titled && !title.starts_with(columns.front().title))) {
            line(table.caption.empty()
                     ? title
                     : say_(sentence(CORE_TEXT("core", "%1. %2"), {arg::words(title), arg::text(table.caption)})));
        }

        const auto inLine = std::span(columns).first(columnsInLine(columns));
        const auto moved = std::span(columns).subspan(inLine.size());
        printRow(inLine, 0, Tone::Strong);
        for (std::size_t row = 0; row < table.rows.size(); ++row) {
            printRow(inLine, row + 1, terminalTone(table.rows[row].tone));
            // What holds for several rows in sequence is said once, after the last.
            const std::vector<std::string> below = linesBelow(table, moved, row);
            if (row + 1 == table.rows.size() || below != linesBelow(table, moved, row + 1)) {
                std::ranges::for_each(below, [this](const std::string& text) { line(text, Tone::Dim); });
            }
        }

        if (table.omitted > 0) {
            line(say_(sentence(more_.empty() ? CORE_TEXT("core", "and %1 more") : CORE_TEXT("core", "and %1 more; %2"),
                               {cell::count(table.omitted), arg::text(more_)})));
        }
    }

    bool colour_;
    const Text& more_;
    const RowWording& say_;
    std::string out_;
};

} // namespace

std::string sheetText(const Sheet& sheet, bool colour, const Text& more, const RowWording& say)
{
    return SheetPrinter(colour, more, say).print(sheet);
}

} // namespace core
