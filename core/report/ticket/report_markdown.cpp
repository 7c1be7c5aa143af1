#include <algorithm>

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
    std::string out = block.badge + ". " + markdownEscaped(block.text);
    out += cells.at(1).empty() ? "" : " **" + markdownEscaped(cells[1]) + "**";
    out += cells.at(2).empty() ? "\n" : " (" + markdownEscaped(cells[2]) + ")\n";
    return cells.front().empty() ? out : out + markdownCode(cells.front(), std::string(block.badge.size() + 2, ' '));
}

std::string markdownCoverage(const ReportBlock& block)
{
    std::string out;
    for (const std::vector<std::string>& column : block.rows) {
        for (std::size_t i = 0; i < column.size() && column.size() > 1; ++i) {
            out += i > 0 ? "- " : out.empty() ? "## " : "\n## ";
            out.append(markdownEscaped(column[i])).append(i > 0 ? "\n" : "\n\n");
        }
    }
    return out;
}

std::string markdownVerdict(const ReportBlock& block)
{
    const std::string headline =
        "**" + markdownEscaped(block.text + (block.loss.empty() ? "" : " " + block.loss)) + "**";
    const std::string rest = markdownEscaped(sentencesOf(block)) + "\n";
    std::string list; // not a table, which many ticket systems cannot show
    for (std::size_t row = 1; row < block.records.size(); ++row) {
        for (std::size_t i = 0; i < block.records[row].size(); ++i) {
            if (const std::string& cell = block.records[row][i]; !cell.empty()) {
                list += (i == 0 ? "- " : " · ") + markdownEscaped(block.records.front()[i] + ": " + cell);
            }
        }
        list += '\n';
    }
    if (list.empty()) {
        return headline + (block.rows.empty() ? "" : " ") + rest;
    }
    return headline + "\n\n" + list + (block.rows.empty() ? "" : "\n" + rest);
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
    case Kind::Risk: // not a table, which many ticket systems cannot show
        return "- **" + markdownEscaped(block.rows.back().front()) + "**\n" +
               markdownList({.rows = {{block.rows.front().at(1), block.rows.back().at(1)},
                                      {block.rows.front().at(2), block.rows.back().at(2)}}},
                            ": ", "  - ");
    case Kind::Step:
        return markdownStep(block);
    case Kind::Coverage:
        return markdownCoverage(block);
    case Kind::Heading:
        return std::string(static_cast<std::size_t>(block.level), '#') + " " +
               (block.badge.empty() ? "" : markdownEscaped(block.badge) + " · ") + text + "\n";
    case Kind::Verdict:
        return markdownVerdict(block);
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
        return text + "\n";
    }
}

} // namespace

std::string markdownPage(std::span<const ReportBlock> blocks)
{
    std::string out;
    for (const ReportBlock& block : blocks) {
        if (block.kind != ReportBlock::Kind::Picture) {
            out += (out.empty() ? "" : "\n") + markdownBlock(block);
        }
    }
    return out;
}

} // namespace core
