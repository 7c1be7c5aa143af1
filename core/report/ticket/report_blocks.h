#pragma once
// A report as a list of translated blocks. HTML, PDF and Markdown render the same list, so they say the same.

#include <cstdint>
#include <span>
#include <string>
#include <vector>

#include "core/report/ticket/report_language.h"

namespace core {

/// One element of a report. Its kind decides which members are used. Text is not escaped yet, except in SVG.
struct ReportBlock {
    enum class Kind : std::uint8_t {
        Title,    // the first block. Its row has the subject, what was read, the footer, and the name of the contents
        Heading,  // the one of level 1 begins the evidence
        Verdict,  // `text`, `loss` and `records`, and a sentence per row
        Incident, // `text` may be empty; a sentence per row; `id` is that of its evidence
        Event,    // `text` is the SVG of its mark. Its row has a sentence in bold, and the rest
        Risk,     // `text` is the SVG of its pattern. Rows: the header, then records, outlook and result
        Step,     // `badge` is its number. Its row has the command, what it loses and its subject; each may be empty
        Coverage, // two rows, each a heading and its items: what was checked, and what was not
        Paragraph,
        Aside, // a location or remark in small print
        Quote, // may have several lines
        Code,
        List,   // an item per row, with an aside as an optional second cell
        Pairs,  // rows of label and value
        Table,  // `text` is the caption, and the first row the header
        Picture // `text` is SVG. Markdown shows `rows` instead, as a table with a header, or else nothing
    };
    Kind kind = Kind::Paragraph;
    std::string text = {};
    std::vector<std::vector<std::string>> rows = {};
    std::string style = {}; // a CSS class: a severity, "none" for what is well, or a kind of table
    int level = 0;
    std::string badge = {}; // in front of the text
    std::string id = {};    // a heading with one is in the contents, and its section can be folded
    bool folded = false;
    std::string loss = {};                              // a second headline
    std::vector<std::vector<std::string>> records = {}; // a table with a header; its first column has numbers
    std::string aside = {}; // in small print: at the right of a Heading, or at the end of a Paragraph
    std::string mark = {};  // the SVG of a square mark, which a Heading shows instead of its badge
};

/// The first sentence of a step, which is set in bold, and the rest.
std::pair<std::string_view, std::string_view> leadAndRest(std::string_view text);
/// Joins the rows of a Verdict or an Incident into running text.
std::string sentencesOf(const ReportBlock& block);
/// "Kafka incident report · orders-0"
std::string titleOf(std::span<const ReportBlock> blocks);

/// One file that loads nothing and runs no script.
std::string htmlPage(std::span<const ReportBlock> blocks, const ReportLanguage& language);
std::string markdownPage(std::span<const ReportBlock> blocks);

} // namespace core
