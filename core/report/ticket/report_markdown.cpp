#include <algorithm>
#include <cctype>

#include "core/report/ticket/markup.h"
#include "core/report/ticket/report_blocks.h"

namespace core {

namespace {

/// Applies `format` to each line.
template <class Format>
std::string markdownLines(std::string_view text, const Format& format)
{
    std::string out;
    while (!text.empty()) {
        const std::string_view line = text.substr(0, text.find('\n'));
        out += format(line) + "\n";
        text.remove_prefix(std::min(line.size() + 1, text.size()));
    }
    return out;
}

std::string markdownList(const ReportBlock& block, const char* separator, const char* bullet = "- ")
{
    std::string out;
    for (const std::vector<std::string>& row : block.rows) {
        out += bullet + markdownEscaped(row.front());
        out += row.size() > 1 ? separator + markdownEscaped(row[1]) + "\n" : "\n";
    }
    return out;
}

std::string markdownTable(const ReportBlock& block)
{
    std::string out = block.text.empty() ? "" : markdownEscaped(block.text) + "\n\n";
    for (const std::vector<std::string>& row : block.rows) {
        std::string rule;
        for (const std::string& cell : row) {
            out += "| " + markdownEscaped(cell) + " ";
            rule += "|---";
        }
        out += &row == &block.rows.front() ? "|\n" + rule + "|\n" : "|\n";
    }
    return out;
}

/// The fence is longer than any run of backticks inside.
std::string markdownCode(std::string_view code, const std::string& indent = {})
{
    const std::string fence =
        indent + std::string(3 + static_cast<std::size_t>(std::ranges::count(code, '`')), '`') + "\n";
    return fence + markdownLines(code, [&](std::string_view line) { return indent + std::string(line); }) + fence;
}

std::string markdownStep(const ReportBlock& block)
{
    const std::vector<std::string>& cells = block.rows.front();
    if (block.badge.empty()) {
        const std::string indent(4, ' ');
        const std::string words = block.text + block.caption;
        const std::string label = words.empty() ? "" : indent + markdownEscaped(words) + '\n';
        return cells.front().empty() ? label : label + markdownCode(cells.front(), indent);
    }
    std::string out = block.badge + ". " + markdownEscaped(block.text + block.caption);
    out += cells.at(1).empty() ? "" : " **" + markdownEscaped(cells[1]) + "**";
    out += block.aside.empty() ? "" : " **(" + markdownEscaped(block.aside) + ")**";
    out += cells.at(2).empty() ? "\n" : " (" + markdownEscaped(cells[2]) + ")\n";

    // "2a." begins no list item in Markdown, and outside one a fence may be indented by only three spaces.
    const bool isListItem = std::isdigit(static_cast<unsigned char>(block.badge.back())) != 0;
    const std::string indent(isListItem ? block.badge.size() + 2 : 3, ' ');
    return cells.front().empty() ? out : out + markdownCode(cells.front(), indent);
}

/// A list instead of a table, which many ticket systems cannot show.
std::string markdownRecords(const ReportBlock& block)
{
    const RecordsRow& header = block.records.front();
    std::string out;
    for (const RecordsRow& row : std::span(block.records).subspan(1)) {
        out += "- **" + markdownEscaped(row.fate + ": " + row.count) + "**\n";
        std::string offsets = row.offsets;
        for (std::size_t at = offsets.find('\n'); at != std::string::npos; at = offsets.find('\n', at)) {
            offsets.replace(at, 1, "; ");
        }
        out += markdownList({.rows = {{header.offsets, offsets}, {header.outcome, row.outcome}}}, ": ", "  - ");
    }
    return block.text.empty() ? out : out + "\n" + markdownEscaped(block.text) + "\n";
}

std::string markdownChain(const ReportBlock& block)
{
    std::string out;
    for (const std::vector<std::string>& link : block.rows) {
        out += (out.empty() ? "" : " → ") + markdownEscaped(link.front());
    }
    return out + "\n";
}

/// Nothing without text.
std::string markdownBetween(const char* before, const std::string& text, const char* after = "")
{
    return text.empty() ? "" : before + markdownEscaped(text) + after;
}

std::string markdownBlock(const ReportBlock& block)
{
    using Kind = ReportBlock::Kind;
    const std::string text = markdownEscaped(block.text);
    switch (block.kind) {
    case Kind::Title:
        return "# " + markdownEscaped(titleOf({&block, 1})) + "\n\n" + markdownEscaped(block.rows.front().at(1)) + "\n";
    case Kind::Incident:
        return (text.empty() ? "" : "**" + markdownEscaped(block.badge) + " · " + text + "** ") +
               markdownEscaped(sentencesOf(block)) + "\n";
    case Kind::LogLine:
        return "> " + text + markdownBetween("  \n> (", block.aside, ")") + "\n";
    case Kind::Chain:
        return markdownChain(block);
    case Kind::Records:
        return markdownRecords(block);
    case Kind::Losses:
        return markdownTable({.rows = block.rows}) + markdownBetween("\n", block.text, "\n");
    case Kind::Step:
        return markdownStep(block);
    case Kind::Heading:
        return std::string(static_cast<std::size_t>(block.level), '#') + " " + markdownBetween("", block.badge, " · ") +
               text + markdownBetween(" ", block.loss) + markdownBetween("\n\n", block.aside) + "\n";
    case Kind::Verdict:
        return "**" + text + markdownBetween(" ", block.loss) + "**" + markdownBetween(" ", sentencesOf(block)) + "\n";
    case Kind::Pinned:
        return "**" + markdownEscaped(block.badge) + "** " + markdownEscaped(block.caption) + "  \n" +
               markdownEscaped(block.aside) + (block.rows.empty() ? "\n" : "\n\n") +
               markdownTable({.rows = block.rows});
    case Kind::Picture:
        return markdownTable({.rows = block.rows});
    case Kind::Event:
        return "- **" + markdownEscaped(block.rows.front().at(0)) + "** " + markdownEscaped(block.rows.front().at(1)) +
               "\n";
    case Kind::Quote:
        return markdownLines(block.text, [](std::string_view line) { return "> " + markdownEscaped(line) + "  "; });
    case Kind::Code:
        return markdownCode(block.text);
    case Kind::List:
        return markdownList(block, "\n  - ");
    case Kind::Pairs:
        return markdownList(block, ": ");
    case Kind::Table:
        return markdownTable(block);
    default:
        return text + markdownBetween(" (", block.aside, ")") + "\n";
    }
}

} // namespace

std::string markdownPage(std::span<const ReportBlock> blocks)
{
    std::string out;
    for (const ReportBlock& block : blocks) {
        const bool isOnlyPicture = block.kind == ReportBlock::Kind::Picture && block.rows.empty();
        if (!isOnlyPicture && block.style != kOnlyPicturesStyle) {
            out += (out.empty() ? "" : "\n") + markdownBlock(block);
        }
    }
    if (blocks.empty()) {
        return out;
    }
    const ReportBlock& title = blocks.front();
    return out + "\n" + markdownBetween("", title.aside, " ") + markdownEscaped(title.rows.front().at(2)) + "\n";
}

} // namespace core
