#include <algorithm>
#include <fmt/format.h>
#include <utility>

#include "core/base/version.h"
#include "core/report/text/severity_colours.h"
#include "core/report/ticket/markup.h"
#include "core/report/ticket/printed_scale.h"
#include "core/report/ticket/report_blocks.h"
#include "core/report/ticket/report_timeline.h"

namespace core {

namespace {

constexpr const char* kStyle = R"css(
:root{color-scheme:light dark;--paper:#fff;--ink:#18202B;--quiet:#4A5667;--rule:#D3D8DF;--shade:#F1F3F6;--accent:#1B5FB8}
body{font:15px/1.5 "Noto Sans","Segoe UI","Helvetica Neue","Noto Sans CJK SC",sans-serif;color:var(--ink);background:var(--paper);margin:0 auto;padding:32px 20px;max-width:860px;overflow-wrap:anywhere}
header{display:flex;flex-wrap:wrap;justify-content:space-between;align-items:baseline;gap:0 24px;border-bottom:1px solid var(--quiet);padding-bottom:6px}
h1{font-size:17px;margin:0}h1 span{font-weight:400;color:var(--quiet);margin-left:8px}h2{font-size:19px;margin:26px 0 6px}h3{font-size:15px;margin:14px 0 2px}h4{font-size:13px;margin:12px 0 2px}
h2.part{font-size:24px;margin-top:48px;padding-top:20px;border-top:2px solid var(--ink)}
p{margin:4px 0}a{color:var(--accent)}.place,header p,footer,caption{color:var(--quiet);font-size:13px}footer{margin-top:36px;border-top:1px solid var(--rule);padding-top:8px}
.verdict{border-left:6px solid var(--fg);background:var(--bg);padding:14px 20px;margin:18px 0}.verdict strong{font-size:23px;line-height:1.3;display:block;margin-bottom:6px}
.verdict strong+strong{color:var(--fg);margin-top:-4px}.verdict table{font-size:15px;margin:10px 0}.verdict th{border-color:#8886}.verdict th:nth-last-child(2){width:24%}.verdict td{border:0;padding:3px 28px 0 0}.verdict tr>:first-child{text-align:right;font-weight:700;width:1%;white-space:nowrap;padding-left:24px;padding-right:32px}
.event{padding-left:34px;margin:9px 0}.event .swatch{width:22px;margin:0 12px -3px -34px}
.badge{color:var(--fg);background:var(--bg);border-radius:4px;padding:1px 7px;font-size:12px;font-weight:700;white-space:nowrap;vertical-align:1px}
.incident a{font-size:13px;white-space:nowrap}.quote{white-space:pre-wrap;padding-left:12px;border-left:3px solid var(--rule)}ul{margin:4px 0;padding-left:20px}
.scroll{overflow-x:auto}table{border-collapse:collapse;width:100%;margin:8px 0;font-size:13px}caption{text-align:left}
th,td{text-align:left;vertical-align:top;padding:4px 14px 4px 0;border-bottom:1px solid var(--rule);overflow-wrap:break-word}th{color:var(--quiet);font-size:13px}.whole{white-space:nowrap}
.pairs{font-size:14px}.pairs th{font-weight:400;width:24%}.pairs th,.pairs td{border:0;padding:1px 10px 1px 0}.pairs td,.risks td{overflow-wrap:anywhere}
.risks{font-size:inherit;table-layout:fixed}.risks td{padding:7px 14px 7px 0;white-space:pre-line}.risks td:first-child{padding-left:28px;font-weight:700}.risks td.none{color:var(--fg);font-weight:700}
.swatch{width:18px;margin:0 10px -2px -28px}.timeline{width:100%;margin:16px 0 0}svg g{font-family:inherit}
pre{background:var(--shade);border-radius:4px;padding:7px 12px;font:13px/1.5 "DejaVu Sans Mono",Menlo,Consolas,monospace;white-space:pre-wrap;margin:6px 0}
.step{position:relative;padding-left:36px;margin:12px 0}.step pre{user-select:all}.step .loss{color:var(--fg)}
.number{position:absolute;left:0;width:24px;line-height:24px;border-radius:50%;background:var(--accent);color:var(--paper);text-align:center;font-size:13px}
.coverage{display:grid;grid-template-columns:repeat(auto-fit,minmax(280px,1fr));gap:0 32px}.coverage ul{font-size:14px}.coverage li{padding-left:4px;list-style:"\2013  "}.coverage .none li{list-style:"\2713  "}.coverage li::marker{color:var(--fg);font-weight:700}
details{border-top:1px solid var(--rule)}summary{cursor:pointer;padding:9px 0}summary>*{display:inline;font-size:16px}details>div{padding:0 0 16px 16px;scroll-margin-top:72px}details:has(>:target)>summary{color:var(--accent)}
nav{font-size:14px;margin-bottom:20px}nav ul{padding:0;list-style:none}nav li{white-space:nowrap;overflow:hidden;text-overflow:ellipsis;padding:2px 0}nav a{text-decoration:none}
@media screen and (min-width:1400px){nav{position:fixed;top:36px;left:calc(50% - 680px);width:210px;max-height:90vh;overflow-y:auto;font-size:13px}}
@page{size:A4;margin:14mm}@media print{body{padding:0;max-width:none;zoom:.78;print-color-adjust:exact}.front{zoom:var(--fit)}h2.part{break-before:page;border:0;margin:0}h2,h3,summary{break-after:avoid}tr,.step,.coverage{break-inside:avoid}nav,.incident a{display:none}::details-content{content-visibility:visible}}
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

std::string htmlCoverage(const ReportBlock& block)
{
    std::string out;
    for (const std::vector<std::string>& column : block.rows) {
        std::string items;
        for (const std::string& item : std::span(column).subspan(1)) {
            items += htmlElement("li", item);
        }
        out += htmlAround(&column == &block.rows.front() ? "div class=\"none\"" : "div class=\"info\"",
                          items.empty() ? items : htmlElement("h2", column.front()) + htmlAround("ul", items));
    }
    return htmlAround("section class=\"coverage\"", out);
}

class HtmlWriter {
public:
    explicit HtmlWriter(std::span<const ReportBlock> blocks)
        : blocks_(blocks)
    {
    }

    std::string body() &&
    {
        const auto front =
            static_cast<std::size_t>(std::ranges::find(blocks_, 1, &ReportBlock::level) - blocks_.begin());
        out_ = fmt::format(R"(<div class="front" style="--fit:{:.2f}">)", printedScale(blocks_.first(front)));
        for (const ReportBlock& block : blocks_) {
            out_ += (block.level == 1 ? endOfSection() + "</div>" : "") + markupOf(block) + '\n';
        }
        out_ += endOfSection() + (front == blocks_.size() ? "</div>" : "");
        return std::move(out_) + htmlElement("footer", titleCells().at(2));
    }

private:
    using Kind = ReportBlock::Kind;

    const std::vector<std::string>& titleCells() const { return blocks_.front().rows.front(); }

    std::string endOfSection() { return std::exchange(inSection_, false) ? "</div></details>" : ""; }

    std::string markupOf(const ReportBlock& block)
    {
        std::string rows;
        switch (block.kind) {
        case Kind::Title:
            return htmlAround(
                "header", htmlAround("h1", htmlEscaped(block.text) + " " + htmlElement("span", titleCells().at(0))) +
                              htmlElement("p", titleCells().at(1)));
        case Kind::Heading:
            return heading(block);
        case Kind::Verdict:
            return htmlAround("section class=\"verdict " + block.style + "\"",
                              htmlElement("strong", block.text) + htmlElement("strong", block.loss) +
                                  (block.records.empty() ? "" : htmlTable({.rows = block.records})) +
                                  htmlElement("p", sentencesOf(block)));
        case Kind::Event:
            return htmlAround("p class=\"event\"", block.text + htmlElement("b", block.rows.front().at(0)) + " " +
                                                       htmlEscaped(block.rows.front().at(1)));
        case Kind::Incident:
            return incident(block);
        case Kind::Risk:
            return risk(block);
        case Kind::Step:
            return step(block);
        case Kind::Coverage:
            return htmlCoverage(block);
        case Kind::Paragraph:
            return htmlElement("p", block.text);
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
        case Kind::Picture:
            break;
        }
        return block.text;
    }

    /// The anchor is inside the fold, so that following a link unfolds it.
    std::string heading(const ReportBlock& block)
    {
        if (block.level == 1) {
            return htmlElement("h2 class=\"part\"", block.text) + contents();
        }
        std::string markup = htmlAround(fmt::format("h{}", block.level), htmlBadged(block));
        if (block.id.empty()) {
            return markup;
        }
        return fmt::format("{}<details{}><summary>{}</summary><div id=\"{}\">",
                           std::exchange(inSection_, true) ? "</div></details>" : "", block.folded ? "" : " open",
                           markup, block.id);
    }

    std::string contents() const
    {
        std::string items;
        for (const ReportBlock& block : blocks_) {
            const bool onFrontPage = !block.badge.empty() && !block.folded;
            if (block.kind == Kind::Heading && !block.id.empty() && !onFrontPage) {
                items += htmlAround("li", htmlElement("a href=\"#" + block.id + "\"", block.text));
            }
        }
        return htmlAround("nav", htmlElement("b", titleCells().at(3)) + htmlAround("ul", items));
    }

    std::string incident(const ReportBlock& block) const
    {
        const auto evidence = std::ranges::find(blocks_, 1, &ReportBlock::level);
        const std::string link = evidence == blocks_.end() || block.id.empty()
                                     ? ""
                                     : " " + htmlElement("a href=\"#" + block.id + "\"", evidence->text);
        return htmlAround("section class=\"incident\"",
                          (block.text.empty() ? "" : htmlAround("h3", htmlBadged(block))) +
                              htmlAround("p", htmlEscaped(sentencesOf(block)) + link));
    }

    /// Risks that follow each other are one table.
    std::string risk(const ReportBlock& block) const
    {
        const auto at = static_cast<std::size_t>(&block - blocks_.data());
        const bool last = at + 1 == blocks_.size() || blocks_[at + 1].kind != Kind::Risk;
        const std::vector<std::string>& cells = block.rows.back();
        return (blocks_[at - 1].kind == Kind::Risk ? ""
                                                   : "<table class=\"risks\">" + htmlHeaderRow(block.rows.front())) +
               htmlAround("tr", htmlAround("td", block.text + htmlEscaped(cells.at(0))) +
                                    htmlElement("td", cells.at(1)) +
                                    htmlElement("td class=\"" + block.style + "\"", cells.at(2))) +
               (last ? "</table>" : "");
    }

    static std::string step(const ReportBlock& block)
    {
        const auto [lead, rest] = leadAndRest(block.text);
        const std::vector<std::string>& cells = block.rows.front();
        const std::string text = htmlElement("b", lead) + htmlEscaped(rest) + " " +
                                 htmlElement("span class=\"loss\"", cells.at(1)) + " " +
                                 htmlElement("span class=\"place\"", cells.at(2));
        return htmlAround("div class=\"step\"", htmlElement("b class=\"number\"", block.badge) + htmlAround("p", text) +
                                                    htmlElement("pre", cells.at(0)));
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
        "<meta http-equiv=\"Content-Security-Policy\" content=\"default-src 'none'; style-src 'unsafe-inline'\">"
        "<meta name=\"viewport\" content=\"width=device-width\"><meta name=\"generator\" content=\"Seglens {}\">"
        "<title>{}</title><style>{}{}\n@media screen and (prefers-color-scheme:dark){{{}{}{}}}</style></head>\n"
        "<body>\n<main>\n{}</main>\n</body></html>\n",
        htmlEscaped(language.code), programVersion(), htmlEscaped(titleOf(blocks)), kStyle,
        severityRules(&ThemedColour::light), kDarkStyle, severityRules(&ThemedColour::dark), darkPictureRules(),
        HtmlWriter(blocks).body());
}

} // namespace core
