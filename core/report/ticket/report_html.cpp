#include <algorithm>
#include <fmt/format.h>
#include <utility>

#include "core/base/version.h"
#include "core/report/text/severity_colours.h"
#include "core/report/ticket/markup.h"
#include "core/report/ticket/printed_command.h"
#include "core/report/ticket/printed_scale.h"
#include "core/report/ticket/report_blocks.h"
#include "core/report/ticket/report_timeline.h"

namespace core {

namespace {

constexpr const char* kStyle = R"css(
:root{color-scheme:light dark;--paper:#fff;--ink:#18202B;--quiet:#4A5667;--rule:#D3D8DF;--shade:#F1F3F6;--accent:#1B5FB8}
body{font:16px/1.4 "Noto Sans","Segoe UI","Helvetica Neue","Noto Sans CJK SC",sans-serif;color:var(--ink);background:var(--paper);margin:0 auto;padding:32px 20px;max-width:800px;overflow-wrap:anywhere}
header{display:flex;flex-wrap:wrap;justify-content:space-between;align-items:baseline;gap:0 24px;border-bottom:1px solid var(--quiet);padding-bottom:6px}.front+header{margin-top:72px}header span{font-weight:400;color:var(--quiet);margin-left:8px}
h1{font-size:16px;margin:0}h2{font-size:21px;margin:24px 0 6px}h2 em{font-style:normal;color:var(--fg)}h3{font-size:16px;margin:12px 0 2px}h4{font-size:13px;margin:12px 0 2px}h2.part{font-size:28px;margin:18px 0 0}
p{margin:4px 0}a{color:var(--accent)}.place,footer,caption{color:var(--quiet);font-size:13px}header p{color:var(--quiet);font-size:15px;margin:0}footer{margin-top:24px;border-top:1px solid var(--rule);padding-top:8px}
.verdict{border-left:6px solid var(--fg);background:var(--bg);padding:18px 26px;margin:20px 0}.verdict strong{font-size:30px;line-height:1.25;display:block}.verdict.long strong{font-size:23px}.verdict strong+strong{color:var(--fg)}
code,.line{font:12.5px/1.5 "DejaVu Sans Mono",Menlo,Consolas,monospace;color:var(--quiet)}.line{padding-left:12px;border-left:3px solid var(--rule);margin:8px 0}p code{margin-left:6px;display:inline-block}
.chain{display:flex;margin:12px 0 8px}.chain p{background:var(--shade);border-radius:6px;padding:9px 14px;margin:0;align-content:center}.chain p:last-child{background:var(--bg)}.chain i{flex:0 0 34px;align-self:center;text-align:center;font-style:normal;color:var(--quiet)}
figure{margin:20px 0;padding-bottom:16px;border-bottom:1px solid var(--rule);break-inside:avoid}figcaption{white-space:pre-wrap}
.event{padding-left:34px;margin:9px 0}.event .swatch{width:22px;margin:0 12px -3px -34px}
.badge{color:var(--fg);background:var(--bg);border-radius:4px;padding:1px 7px;font-size:12px;font-weight:700;white-space:nowrap;vertical-align:1px}
.incident a{font-size:13px;white-space:nowrap}.quote{white-space:pre-wrap;padding-left:12px;border-left:3px solid var(--rule)}ul{margin:4px 0;padding-left:20px}
.scroll{overflow-x:auto}table{border-collapse:collapse;width:100%;margin:8px 0;font-size:13px}caption{text-align:left}
th,td{text-align:left;vertical-align:top;padding:4px 14px 4px 0;border-bottom:1px solid var(--rule);overflow-wrap:break-word}th{color:var(--quiet);font-size:13px}.whole{white-space:nowrap}
.pairs{font-size:14px}.pairs th{font-weight:400;width:24%}.pairs th,.pairs td{border:0;padding:1px 10px 1px 0}.pairs td{overflow-wrap:anywhere}
.records{font-size:15px;margin:6px 0 0}.records thead th{font-weight:400;border-color:var(--quiet)}.records td{padding:5px 16px 5px 0;white-space:pre-line}.records td:first-child{padding-left:28px;font-weight:700}.records td:last-child{padding-right:0}
.records tr>:nth-child(2){text-align:right;white-space:nowrap;padding-right:22px}.records td.none{color:var(--fg)}.records tfoot td{border:0;color:var(--quiet)}
.losses{font-size:14px}.losses td,.losses th{padding:5px 12px 5px 0}.losses tr>:last-child{padding-right:0}.losses .count{text-align:right}.losses td[class]{color:var(--fg)}.losses tr:last-child{font-weight:700}
.swatch{width:20px;margin:0 8px -2px -28px}.timeline{display:block;width:100%;margin:10px 0}svg g{font-family:inherit}
pre{background:var(--shade);border-radius:4px;padding:7px 12px;font:12.5px/1.5 "DejaVu Sans Mono",Menlo,Consolas,monospace;white-space:pre-wrap;margin:6px 0}
.step{position:relative;padding-left:36px;margin:12px 0}.step pre{user-select:all}.step .loss{display:block;color:var(--fg)}
.number{position:absolute;left:0;width:24px;line-height:24px;border-radius:50%;background:var(--accent);color:var(--paper);text-align:center;font-size:13px}
.step.none .number,.ends{background:var(--fg)}.step.none pre{background:var(--bg)}.ends{float:right;color:var(--paper);font-size:14px;line-height:22px;border-radius:11px;padding:0 12px;margin-left:12px}
summary{cursor:pointer;padding:22px 0 6px;border-bottom:1px solid var(--rule)}summary>h2{display:inline;font-size:19px}summary.marked{display:flex;flex-wrap:wrap;justify-content:space-between;align-items:baseline;gap:0 16px}summary.marked h2{margin:0}summary svg{width:19px;margin:0 9px -3px 0}details>div{padding:6px 0;scroll-margin-top:72px}details:has(>:target)>summary{color:var(--accent)}
nav{display:none}nav ul{padding:0;list-style:none}nav li{white-space:nowrap;overflow:hidden;text-overflow:ellipsis;padding:2px 0}nav a{text-decoration:none}
@media screen and (min-width:1400px){nav{display:block;position:fixed;top:36px;left:calc(50% - 680px);width:210px;max-height:90vh;overflow-y:auto;font-size:13px}}
@media screen and (max-width:600px){.chain{flex-direction:column}.chain i{rotate:90deg;line-height:34px}.verdict strong{font-size:23px}}
@page{size:A4;margin:14mm;@bottom-right{content:counter(page) " / " counter(pages);font:8pt sans-serif;color:#4A5667}}@media print{body{padding:0;max-width:none;zoom:.78;print-color-adjust:exact}.front{zoom:var(--fit)}.front+.front,.front+header{break-before:page;margin:0}h2,h3,summary{break-after:avoid}tr,.step,.chain{break-inside:avoid}nav,.incident a{display:none}::details-content{content-visibility:visible}}
)css";

constexpr const char* kDarkStyle =
    ":root{--paper:#14171C;--ink:#E4E8EE;--quiet:#A7B1BF;--rule:#343B47;--shade:#1F242C;--accent:#7FB2F5}";

std::string severityRules(std::uint32_t ThemedColour::*theme)
{
    const auto rule = [theme](std::string_view name, const SeverityColours& colours) {
        return fmt::format(".{}{{--fg:#{:06X};--bg:#{:06X}}}", name, colours.foreground.*theme,
                           colours.background.*theme);
    };
    std::string css = rule("none", kHealthyColours);
    for (const Severity severity :
         {Severity::Fatal, Severity::Offline, Severity::Loss, Severity::Wrong, Severity::Degraded, Severity::Info}) {
        css += rule(severityName(severity), coloursOf(severity));
    }
    return css;
}

/// `tag` may have attributes.
std::string htmlAround(std::string_view tag, const std::string& markup)
{
    return fmt::format("<{}>{}</{}>", tag, markup, tag.substr(0, tag.find(' ')));
}

/// Empty without text.
std::string htmlElement(std::string_view tag, std::string_view text)
{
    return text.empty() ? std::string() : htmlAround(tag, htmlEscaped(text));
}

std::string htmlBadged(const ReportBlock& block)
{
    if (!block.mark.empty()) {
        return htmlAround(R"(span role="img" title=")" + htmlEscaped(block.badge) + '"', block.mark) +
               htmlEscaped(block.text);
    }
    return (block.badge.empty() ? "" : htmlElement("span class=\"badge " + block.style + "\"", block.badge) + " ") +
           htmlEscaped(block.text);
}

std::string htmlHeaderRow(const std::vector<std::string>& cells)
{
    std::string out;
    for (const std::string& cell : cells) {
        out += htmlAround("th scope=\"col\"", htmlEscaped(cell));
    }
    return htmlAround("thead", htmlAround("tr", out));
}

std::string htmlTable(const ReportBlock& block)
{
    std::string out = htmlElement("caption", block.text) + htmlHeaderRow(block.rows.front());
    for (const std::vector<std::string>& row : std::span(block.rows).subspan(1)) {
        out += "\n<tr>";
        for (const std::string& cell : row) {
            // Numbers, sizes and file names are unreadable when they are broken.
            const bool whole = cell.size() <= 10 || (cell.size() <= 31 && cell.find(' ') == std::string::npos);
            out += htmlAround(whole ? "td class=\"whole\"" : "td", htmlEscaped(cell));
        }
        out += "</tr>";
    }
    return htmlAround("div class=\"scroll\"", htmlAround("table", out));
}

/// A blank and the element, or nothing without text.
std::string htmlAppended(std::string_view tag, std::string_view text)
{
    return text.empty() ? std::string() : " " + htmlElement(tag, text);
}

std::string htmlRecords(const ReportBlock& block)
{
    const RecordsRow& header = block.records.front();
    std::string out = htmlHeaderRow({header.fate, header.count, header.offsets, header.outcome});
    for (const RecordsRow& row : std::span(block.records).subspan(1)) {
        out += htmlAround("tr", htmlAround("td", row.swatch + htmlEscaped(row.fate)) +
                                    htmlAround("td", htmlElement("b", row.count)) + htmlElement("td", row.offsets) +
                                    htmlElement(row.isSaved ? "td class=\"none\"" : "td", row.outcome));
    }
    if (!block.text.empty()) {
        out +=
            htmlAround("tfoot", htmlAround("tr", "<td></td><td></td>" + htmlElement("td colspan=\"2\"", block.text)));
    }
    return htmlAround("div class=\"scroll\"", htmlAround("table class=\"records\"", out));
}

std::string htmlLossCell(const ReportBlock& block, std::size_t row, std::size_t column)
{
    const LossColumn kind = block.columns[column];
    const std::string text = htmlEscaped(block.rows[row][column]);
    if (row == 0) {
        return htmlAround(holdsCounts(kind) ? R"(th scope="col" class="count")" : R"(th scope="col")", text);
    }
    if (kind == LossColumn::Outcome) {
        return htmlAround(isGoodOutcome(block.outcomes[row - 1]) ? R"(td class="none")" : R"(td class="loss")", text);
    }
    const bool isBold = kind == LossColumn::Partition || kind == LossColumn::Lost;
    return htmlAround(holdsCounts(kind) ? R"(td class="count")" : "td", isBold ? htmlAround("b", text) : text);
}

std::string htmlLosses(const ReportBlock& block)
{
    std::string out;
    for (std::size_t row = 0; row < block.rows.size(); ++row) {
        std::string cells;
        for (std::size_t column = 0; column < block.columns.size(); ++column) {
            cells += htmlLossCell(block, row, column);
        }
        out += row == 0 ? htmlAround("thead", htmlAround("tr", cells)) : htmlAround("tr", cells);
    }
    return htmlAround("div class=\"scroll\"", htmlAround("table class=\"losses\"", out)) +
           htmlElement("p class=\"place\"", block.text);
}

std::string htmlCommand(const std::string& command)
{
    std::string out;
    for (const std::string lines = continuedCommand(command); const CommandPiece& piece : piecesOfCommand(lines)) {
        out += piece.isStressed ? htmlElement("b", piece.text) : htmlEscaped(piece.text);
    }
    return out.empty() ? out : htmlAround("pre", out);
}

std::string htmlPinned(const ReportBlock& block)
{
    const std::string caption = htmlAround("p", htmlElement("b", block.badge) + " " + htmlEscaped(block.caption));
    return htmlAround("figure",
                      block.text + htmlAround("figcaption", caption + htmlElement("p class=\"place\"", block.aside)));
}

class HtmlWriter {
public:
    explicit HtmlWriter(std::span<const ReportBlock> blocks)
        : blocks_(blocks)
    {
    }

    std::string body() &&
    {
        const std::size_t front = frontSize(blocks_);
        const std::span<const ReportBlock> page = blocks_.first(front);
        const std::size_t onFirstSheet = printedScale(page) ? front : sizeOfFirstSheet(page);
        if (onFirstSheet < front) {
            addSheet(page.first(onFirstSheet), /*footer=*/{});
            addSheet(page.subspan(onFirstSheet), titleCells().at(2));
        } else {
            addSheet(page, titleCells().at(2));
        }

        if (front < blocks_.size()) {
            out_ += header("b");
            addBlocks(blocks_.subspan(front), blocks_.front().aside);
        }
        return std::move(out_);
    }

private:
    using Kind = ReportBlock::Kind;

    const std::vector<std::string>& titleCells() const { return blocks_.front().rows.front(); }

    std::string endOfSection() { return std::exchange(inSection_, false) ? "</div></details>" : ""; }

    void addBlocks(std::span<const ReportBlock> blocks, const std::string& footer)
    {
        for (const ReportBlock& block : blocks) {
            out_ += markupOf(block) + '\n';
        }
        out_ += endOfSection() + htmlElement("footer", footer);
    }

    void addSheet(std::span<const ReportBlock> blocks, const std::string& footer)
    {
        out_ += fmt::format(R"(<div class="front" style="--fit:{:.2f}">)", printedScale(blocks).value_or(1));
        addBlocks(blocks, footer);
        out_ += "</div>";
    }

    std::string header(std::string_view tag) const
    {
        const std::string title = htmlEscaped(blocks_.front().text) + htmlAppended("span", titleCells().at(0));
        return htmlAround("header", htmlAround(tag, title) + htmlElement("p", titleCells().at(1)));
    }

    std::string markupOf(const ReportBlock& block)
    {
        std::string rows;
        switch (block.kind) {
        case Kind::Title:
            return header("h1");
        case Kind::Heading:
            return heading(block);
        case Kind::Verdict:
            return htmlAround("section class=\"verdict " + block.style + (hasLongHeadline(block) ? " long\"" : "\""),
                              htmlElement("strong", block.text) + htmlAppended("strong", block.loss) +
                                  htmlElement("p", sentencesOf(block)));
        case Kind::Event:
            return htmlAround("p class=\"event\"", block.text + htmlElement("b", block.rows.front().at(0)) + " " +
                                                       htmlEscaped(block.rows.front().at(1)));
        case Kind::Incident:
            return incident(block);
        case Kind::LogLine:
            return htmlElement("p class=\"line\"",
                               block.aside.empty() ? block.text : block.text + " (" + block.aside + ")");
        case Kind::Chain:
            return chain(block);
        case Kind::Records:
            return htmlRecords(block);
        case Kind::Losses:
            return htmlLosses(block);
        case Kind::Step:
            return step(block);
        case Kind::Paragraph:
            return htmlAround("p", htmlEscaped(block.text) + htmlAppended("code", block.aside));
        case Kind::Aside:
            return htmlElement("p class=\"place\"", block.text);
        case Kind::Quote:
            return htmlElement("p class=\"quote\"", block.text);
        case Kind::Code:
            return htmlElement("pre", block.text);
        case Kind::List:
            for (const std::vector<std::string>& row : block.rows) {
                rows += htmlAround("li", htmlEscaped(row.front()) +
                                             htmlElement("p class=\"place\"", row.size() > 1 ? row[1] : ""));
            }
            return htmlAround("ul", rows);
        case Kind::Pairs:
            for (const std::vector<std::string>& row : block.rows) {
                rows += htmlAround("tr", htmlElement("th scope=\"row\"", row.front()) + htmlElement("td", row.back()));
            }
            return htmlAround("table class=\"pairs\"", rows);
        case Kind::Table:
            return htmlTable(block);
        case Kind::Pinned:
            return htmlPinned(block);
        case Kind::Picture:
            break;
        }
        return block.text;
    }

    /// The anchor is inside the fold, so that following a link unfolds it.
    std::string heading(const ReportBlock& block)
    {
        if (block.style == kFiguresStyle) {
            return endOfSection() + htmlElement("h2 class=\"part\"", block.text);
        }
        if (block.level == 1) {
            return htmlElement("h2 class=\"part\"", block.text) + contents();
        }
        std::string markup =
            htmlAround(fmt::format("h{}", block.level),
                       htmlBadged(block) + htmlAppended("em class=\"" + block.style + "\"", block.loss)) +
            htmlAppended("code", block.aside);
        if (block.id.empty()) {
            return markup;
        }
        return fmt::format("{}<details{}><summary{}>{}</summary><div id=\"{}\">",
                           std::exchange(inSection_, true) ? "</div></details>" : "", block.folded ? "" : " open",
                           block.mark.empty() ? "" : " class=\"marked\"", markup, block.id);
    }

    std::string contents() const
    {
        std::string items;
        for (const ReportBlock& block : blocks_) {
            if (block.kind == Kind::Heading && !block.id.empty()) {
                items += htmlAround("li", htmlElement("a href=\"#" + block.id + "\"", block.text));
            }
        }
        return htmlAround("nav", htmlElement("b", titleCells().at(3)) + htmlAround("ul", items));
    }

    std::string linkToEvidence(const ReportBlock& block) const
    {
        const auto evidence = std::ranges::find(blocks_, 1, &ReportBlock::level);
        return evidence == blocks_.end() || evidence->style == kFiguresStyle || block.id.empty()
                   ? ""
                   : htmlAppended("a href=\"#" + block.id + "\"", evidence->text);
    }

    std::string incident(const ReportBlock& block) const
    {
        return htmlAround("section class=\"incident\"",
                          (block.text.empty() ? "" : htmlAround("h3", htmlBadged(block))) +
                              htmlAround("p", htmlEscaped(sentencesOf(block)) + linkToEvidence(block)));
    }

    std::string chain(const ReportBlock& block) const
    {
        const std::vector<double> shares = sharesOfLinks(block);
        std::string out;
        for (std::size_t i = 0; i < shares.size(); ++i) {
            const bool isLast = i + 1 == shares.size();
            const std::string text = htmlElement(isStressedLink(block, i) ? "b" : "span", block.rows[i].front());
            out += htmlAround(fmt::format(R"(p style="flex:{:.0f}")", 100 * shares[i]),
                              isLast ? text + linkToEvidence(block) : text);
            out += isLast ? "" : "<i>→</i>";
        }
        return htmlAround("section class=\"incident chain " + block.style + "\"", out);
    }

    static std::string step(const ReportBlock& block)
    {
        const std::vector<std::string>& cells = block.rows.front();
        const std::string text = htmlElement("b class=\"ends\"", block.aside) + htmlElement("b", block.text) +
                                 htmlEscaped(block.caption) + htmlAppended("span class=\"place\"", cells.at(2)) +
                                 htmlAppended("span class=\"loss\"", cells.at(1));
        return htmlAround(block.aside.empty() ? "div class=\"step\"" : "div class=\"step none\"",
                          htmlElement("b class=\"number\"", block.badge) + htmlAround("p", text) +
                              htmlCommand(cells.at(0)));
    }

    std::span<const ReportBlock> blocks_;
    bool inSection_ = false;
    std::string out_;
};

} // namespace

std::string htmlPage(std::span<const ReportBlock> blocks, const ReportLanguage& language)
{
    return fmt::format(
        "<!DOCTYPE html>\n<html lang=\"{}\"><head><meta charset=\"utf-8\">"
        "<meta http-equiv=\"Content-Security-Policy\" content=\"default-src 'none'; style-src 'unsafe-inline'; "
        "img-src data:\">"
        "<meta name=\"viewport\" content=\"width=device-width\"><meta name=\"generator\" content=\"Seglens {}\">"
        "<title>{}</title><style>{}{}\n@media screen and (prefers-color-scheme:dark){{{}{}{}}}</style></head>\n"
        "<body>\n<main>\n{}</main>\n</body></html>\n",
        htmlEscaped(language.code), programVersion(), htmlEscaped(titleOf(blocks)), kStyle,
        severityRules(&ThemedColour::light), kDarkStyle, severityRules(&ThemedColour::dark), darkPictureRules(),
        HtmlWriter(blocks).body());
}

} // namespace core
