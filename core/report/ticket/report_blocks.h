#pragma once
// A report as a list of translated blocks. HTML, PDF and Markdown render the same list, so they say the same.

#include <cstdint>
#include <span>
#include <string>
#include <vector>

#include "core/diagnosis/answer/loss_cells.h"
#include "core/report/text/report_language.h"

namespace core {

/// A row of the table of records on page 1.
struct RecordsRow {
    std::string swatch = {}; // SVG
    std::string fate = {};
    std::string count = {};
    std::string offsets = {}; // a line for each partition
    std::string outcome = {};
    bool isSaved = false;
};

/// One element of a report. Its kind decides which members are used. Text is not escaped yet, except in SVG.
struct ReportBlock {
    enum class Kind : std::uint8_t {
        Title,    // the first block. Its row has the subject, the origin, the footer, and the name of the contents.
                  // `aside` is what was read, for the footer of the later pages
        Heading,  // one of level 1 begins the evidence or the figures
        Verdict,  // `text` and `loss`, and a sentence per row
        LogLine,  // `aside` says where it is from
        Chain,    // a cause per row, which leads to the next; `id` is that of its evidence
        Records,  // `records`, and `text` below them
        Losses,   // the titles of `columns`, a row for each of `outcomes`, of which the last is the total; `text` is
                  // a note on that
        Incident, // `text` may be empty; a sentence per row; `id` is that of its evidence
        Event,    // `text` is the SVG of its mark. Its row has a sentence in bold, and the rest
        Step, // `badge` is its number. `text` is bold, and `caption` follows it. Its row has the command, what it loses
              // and its subject; each may be empty. Only the step that ends the outage has an `aside`, which says so.
              // Without a number, it is one of the places of the step before
        Paragraph,
        Aside, // a location or remark in small print
        Quote, // may have several lines
        Code,
        List,   // an item per row, with an aside as an optional second cell
        Pairs,  // rows of label and value
        Table,  // `text` is the caption, and the first row the header
        Pinned, // a Picture with its number in `badge`, its `caption`, and its origin in `aside`
        Picture // `text` is SVG. Markdown shows `rows` instead, as a table with a header, or else nothing
    };
    Kind kind = Kind::Paragraph;
    std::string text = {};
    std::vector<std::vector<std::string>> rows = {};
    std::string style = {}; // a CSS class: a severity, "none" for what is well, or kFiguresStyle
    int level = 0;
    std::string badge = {}; // in front of the text
    std::string id = {};    // a heading with one is in the contents, and its section can be folded
    bool folded = false;
    std::string loss = {};                // continues a Verdict or a Heading, in the colour of `style`
    std::vector<RecordsRow> records = {}; // the first is the header
    std::string aside = {};               // in small print: at the right of a Heading, or at the end of a Paragraph
    std::string mark = {};                // the SVG of a square mark, which a Heading shows instead of its badge
    std::string caption = {};
    std::vector<LossColumn> columns = {};
    std::vector<RowOutcome> outcomes = {};
};

/// The style of the Heading that begins the pinned figures, on a page of their own.
inline constexpr const char* kFiguresStyle = "figures";

/// The style of a Heading above nothing but pictures.
inline constexpr const char* kOnlyPicturesStyle = "pictures";

/// Joins the rows of a Verdict or an Incident into running text.
std::string sentencesOf(const ReportBlock& block);
/// Whether a Verdict is set in a smaller type, because it would take more than three lines.
bool hasLongHeadline(const ReportBlock& verdict);
/// How the width of the page is shared among the links of a Chain. The shares add up to 1.
std::vector<double> sharesOfLinks(const ReportBlock& chain);
/// Whether a link is set in bold. Those between the first and the last are not, and neither is a long one.
bool isStressedLink(const ReportBlock& chain, std::size_t link);
/// The number of blocks on page 1. It ends before the evidence, or before the repairs and figures of a short report.
std::size_t frontSize(std::span<const ReportBlock> blocks);
/// "Kafka incident report · orders-0"
std::string titleOf(std::span<const ReportBlock> blocks);

/// One file that loads nothing and runs no script.
std::string htmlPage(std::span<const ReportBlock> blocks, const ReportLanguage& language);
std::string markdownPage(std::span<const ReportBlock> blocks);

} // namespace core
