// The lesson is played step by step, as in the window, and each step adds its texts, its transcript and its pictures to
// the page. A segment is drawn as a strip in which CSS places each batch by its position in the file.

#include "core/lab/handout.h"

#include <algorithm>
#include <fmt/format.h>

#include "core/base/pieces.h"
#include "core/lab/lab_excerpt.h"
#include "core/lab/lab_frame.h"
#include "core/lab/lab_words.h"
#include "core/report/text/field_colours.h"
#include "core/report/text/report_language.h"
#include "core/report/ticket/markup.h"
#include "core/report/ticket/report_indexes.h"

namespace core {

namespace {

constexpr std::string_view kHandoutStyle = R"(
body{font:16px/1.5 system-ui,sans-serif;color:#1c2128;background:#fff;max-width:58rem;margin:2rem auto;padding:0 1rem}
*{box-sizing:border-box;print-color-adjust:exact;-webkit-print-color-adjust:exact}
h2{border-top:1px solid #d0d7de;padding-top:1rem;break-after:avoid}
pre{white-space:pre-wrap;overflow-wrap:anywhere;background:#f4f6f8;padding:.5rem;font-size:13px}
aside{border-left:4px solid #8a6500;background:#fff8dc;padding:1px 1rem;break-inside:avoid}
figure{margin:1rem 0;font-size:12px;break-inside:avoid}figure p{margin:.3rem 0}
.strip,.flags{position:relative}.strip{height:58px;background:#f4f6f8;margin-bottom:2px}.flags{height:18px}
.strip span,.flags span{position:absolute;height:100%;white-space:nowrap}
.flags span{color:#0b5cad;font-weight:600;border-left:2px solid;padding:0 4px}
.flags .end{transform:translateX(-100%);border-left:0;border-right:2px solid}
.cell{border:1px solid #8c9bab;border-radius:4px;background:#e6edf5;text-align:center;overflow:hidden}
.cell b{display:block}.group{color:#fff}p .group{border-radius:4px;padding:0 6px;margin-right:4px}
.bytes{font:13px/1.4 monospace;border-collapse:collapse;white-space:pre}.bytes td{padding:0 6px}
p .cell{padding:0 4px;margin-left:2px}.special{border-style:dashed}
.changed{border-color:#0a7565;background:#dcf5ef}.corrupt{border-color:#7a3fb8;background:#f0e4fb}
.removed,.missed{border:1px dashed #b4480b;background:#fdeee2}.removed b,.aborted b{text-decoration:line-through}
.aborted,.expired{background:#eee;color:#666}.waiting{border-color:#8a6500;background:#fff3c4}
.passed{border:2px solid #0b5cad}.found{background:#0b5cad;color:#fff}
)";

/// Converts the bold text and the code spans of one line of Markdown. Everything else stays text.
std::string inlineHtml(std::string_view text)
{
    std::string html;
    while (!text.empty()) {
        const std::size_t open = std::min(text.find('`'), text.find("**"));
        const std::string_view sign = open != std::string_view::npos && text[open] == '`' ? "`" : "**";
        const std::size_t close = open == std::string_view::npos ? open : text.find(sign, open + sign.size());
        if (close == std::string_view::npos) {
            return html + htmlEscaped(text);
        }
        html += fmt::format("{0}<{1}>{2}</{1}>", htmlEscaped(text.substr(0, open)), sign == "`" ? "code" : "b",
                            htmlEscaped(text.substr(open + sign.size(), close - open - sign.size())));
        text.remove_prefix(close + sign.size());
    }
    return html;
}

/// Converts paragraphs, lists and code blocks.
std::string proseHtml(std::string_view markdown)
{
    std::string html;
    std::string_view open; // the element that the next line may continue
    const auto enter = [&](std::string_view element) {
        if (element != open) {
            html += open.empty() ? "" : fmt::format("</{}>\n", open);
            html += element.empty() ? "" : fmt::format("<{}>", element);
            open = element;
        }
    };

    for (std::size_t start = 0; start < markdown.size();) {
        const std::string_view line = markdown.substr(start, markdown.find('\n', start) - start);
        start += line.size() + 1;
        if (line.starts_with("```")) {
            enter(open == "pre" ? "" : "pre");
        } else if (open == "pre") {
            html += htmlEscaped(line) + "\n";
        } else if (line.starts_with("- ") || line.starts_with("* ")) {
            enter("ul");
            html += "<li>" + inlineHtml(line.substr(2)) + "</li>";
        } else {
            enter(withoutBlanks(line).empty() ? "" : "p");
            html += inlineHtml(line) + "\n";
        }
    }
    enter("");
    return html;
}

class HandoutWriter {
public:
    HandoutWriter(std::string_view language, HandoutAnswers answers)
        : language_(reportLanguage(language))
        , answers_(answers)
    {
    }

    void begin(const Lesson& lesson)
    {
        html_ = fmt::format("<!DOCTYPE html>\n<html lang=\"{0}\"><head><meta charset=\"utf-8\">"
                            "<meta name=\"viewport\" content=\"width=device-width\"><title>{1}</title>"
                            "<style>{2}</style></head><body>\n<h1>{1}</h1>\n{3}",
                            language_.code, htmlEscaped(lesson.title), kHandoutStyle, proseHtml(lesson.summary));
        addSpeakerNotes(lesson.notes);
    }

    void add(const LessonStep& step, std::size_t number, const PlayedStep& played)
    {
        html_ += fmt::format("<h2>{}. {}</h2>\n", number, htmlEscaped(step.title));
        addSpeakerNotes(step.notes);
        html_ += proseHtml(step.introduction);
        if (played.asked) {
            addQuestion(step, *played.asked);
            if (answers_ == HandoutAnswers::Without) {
                return;
            }
        }

        addTranscript(played.done);
        // The first `prepared` commands ran before the question. Without further ones, there is nothing new to draw.
        if (step.commands.size() > step.prepared) {
            addPictures(played.done);
        }
        addAnswer(step);

        html_ += proseHtml(step.explanation);
        if (!step.kafka.empty()) {
            html_ += fmt::format("<p>{}</p><pre>{}</pre>\n", shown(sentence(TR("With real Kafka:"))),
                                 htmlEscaped(step.kafka));
        }
    }

    std::string end() && { return std::move(html_) + "</body></html>\n"; }

private:
    std::string shown(const Text& text) const { return htmlEscaped(language_.text(text)); }

    void addSpeakerNotes(const std::string& notes)
    {
        if (answers_ == HandoutAnswers::WithSpeakerNotes && !notes.empty()) {
            html_ += "<aside>" + proseHtml(notes) + "</aside>\n";
        }
    }

    void addQuestion(const LessonStep& step, const LabFrame& asked)
    {
        addTranscript(asked);
        // The files are drawn at the question only if no picture follows with the answer.
        const bool pictureFollows = answers_ != HandoutAnswers::Without && step.prepared != step.commands.size();
        if (step.prepared > 0 && !pictureFollows) {
            addPictures(asked);
        }

        html_ += proseHtml(step.question) + "<ol type=\"A\">";
        for (const std::string& choice : step.choices) {
            html_ += "<li>" + htmlEscaped(choice) + "</li>";
        }
        html_ += "</ol>\n";
    }

    /// The right answer, and in an exercise why each other one is wrong.
    void addAnswer(const LessonStep& step)
    {
        if (step.answer) {
            html_ +=
                "<p><b>" + shown(sentence(TR("Answer: %1"), {arg::words(step.choices[*step.answer])})) + "</b></p>\n";
        }
        for (std::size_t i = 0; i < step.objections.size(); ++i) {
            if (i != step.answer) {
                html_ += proseHtml(fmt::format("{}) {}", static_cast<char>('A' + i), step.objections[i]));
            }
        }
    }

    void addTranscript(const LabFrame& frame)
    {
        std::string lines;
        for (const auto& [command, reply] : frame.transcript) {
            lines += "<b>› " + htmlEscaped(english(labQuote(command.text))) + "</b>\n";
            for (const Text& line : reply.lines) {
                lines += shown(line) + "\n";
            }
        }
        html_ += lines.empty() ? "" : "<pre>" + lines + "</pre>\n";
    }

    void addDensityChart(const LabLog& log, const LabFiles& files)
    {
        const PartitionDir partition = log.partition(files);
        std::vector<SegmentGlance> glances;
        glances.reserve(partition.segments.size());
        for (const Segment& segment : partition.segments) {
            glances.push_back(glanceSegment(partition, segment));
        }
        ReportIndexes indexes{.health = indexHealth(partition, glances, glanceLogEnd(partition), {})};
        // A log without any offsets gets no chart.
        if (const auto& rows = indexes.health.segments; !rows.empty() && rows.back().end > rows.front().base) {
            readIndexPicture(indexes, partition, log.settings, /*isChecked=*/true, kMaxLabFileBytes, {});
            html_ += "<figure>" + indexChartSvg(indexes, language_) + "</figure>\n";
        }
    }

    /// The diagram, and what the step has asked for with `show indexes` or `show bytes`.
    void addPictures(const LabFrame& frame)
    {
        addDiagram(frame.diagram);
        const bool holdsFiles = !frame.diagram.replicas.empty() && !frame.diagram.replicas.front().segments.empty();
        if (frame.focus.view == "indexes" && !frame.focus.lookup && holdsFiles) {
            addDensityChart(*frame.lab.focusedLog(), frame.lab.broker().files);
        }

        if (frame.focus.view != "bytes") {
            return;
        }
        for (const LabExcerpt& excerpt : labExcerpts(frame.lab.broker().files, frame.focus)) {
            html_ += "<figure><p><b>" + shown(excerpt.title) + "</b></p><table class=\"bytes\">";
            for (const ExcerptRow& row : excerpt.rows) {
                html_ += fmt::format("<tr><td>{}</td><td style=\"background:#{:06X}\">{}</td><td>{}</td></tr>", row.pos,
                                     kFieldColours.at(static_cast<std::size_t>(row.kind)).light, row.hex,
                                     htmlEscaped(row.meaning));
            }
            html_ += "</table></figure>\n";
        }
    }

    /// The attributes that give an element the colour of its group.
    static std::string inGroup(std::optional<std::size_t> group)
    {
        return group
                   ? fmt::format(R"( class="group" style="background:#{:06X}")", kDiagramGroupColours.at(*group).light)
                   : "";
    }

    static const char* kindClass(DiagramCell::Kind kind)
    {
        switch (kind) {
        case DiagramCell::Kind::Special:
            return " special";
        case DiagramCell::Kind::Corrupt:
            return " corrupt";
        case DiagramCell::Kind::Plain:
            break;
        }
        return "";
    }

    static const char* markClass(DiagramCell::Mark mark)
    {
        using Mark = DiagramCell::Mark;
        switch (mark) {
        case Mark::Removed:
            return " removed";
        case Mark::Aborted:
            return " aborted";
        case Mark::Open:
        case Mark::Blocked:
        case Mark::OutOfTime:
            return " waiting";
        case Mark::Expired:
            return " expired";
        case Mark::Passed:
            return " passed";
        case Mark::Found:
            return " found";
        case Mark::Missed:
            return " missed";
        case Mark::None:
        case Mark::Committed:
            break;
        }
        return "";
    }

    /// The classes of kHandoutStyle for a cell.
    static std::string classesOf(const DiagramCell& cell)
    {
        return fmt::format("cell{}{}{}", cell.changed ? " changed" : "", kindClass(cell.kind), markClass(cell.mark));
    }

    double percent(std::uint64_t bytes) const
    {
        return std::min(100.0, 100.0 * static_cast<double>(bytes) / static_cast<double>(fullBytes_));
    }

    void addStrip(std::initializer_list<std::span<const DiagramCell>> parts)
    {
        html_ += "<div class=\"strip\">";
        for (const auto part : parts) {
            for (const DiagramCell& cell : part) {
                html_ += fmt::format(
                    "<span class=\"{}\" style=\"left:{:.2f}%;width:{:.2f}%\"><b{}>{}</b>{}<br>{}</span>",
                    classesOf(cell), percent(cell.pos), percent(cell.length), inGroup(cell.group),
                    htmlEscaped(cell.label), shown(cell.detail), cell.note.empty() ? cell.time : shown(cell.note));
            }
        }
        html_ += "</div>\n";
    }

    void addFlag(std::uint64_t pos, const std::string& label)
    {
        // In the right part of a strip the label stands left of its line, to stay on the page.
        html_ += fmt::format("<div class=\"flags\"><span{} style=\"left:{:.2f}%\">{}</span></div>",
                             percent(pos) > 55 ? " class=\"end\"" : "", percent(pos), label);
    }

    void addFiles(std::span<const DiagramFile> files, bool shortNames)
    {
        html_ += "<p>";
        for (const DiagramFile& file : files) {
            const std::string name =
                shortNames ? file.name.substr(std::min(file.name.find('.'), file.name.size())) : file.name;
            html_ += fmt::format("{} {}", htmlEscaped(name), sizeOf(file));
            for (const DiagramCell& cell : file.cells) {
                html_ += fmt::format("<span class=\"{}\">{}</span>", classesOf(cell), htmlEscaped(cell.label));
            }
            html_ += " &emsp;";
        }
        html_ += "</p>\n";
    }

    std::string sizeOf(const DiagramFile& file) const
    {
        return "(" + shown(file.size ? sentence("%1", {arg::fileSize(*file.size)}) : sentence(TR("removed"))) + ")";
    }

    void addSegment(const DiagramSegment& segment)
    {
        html_ += fmt::format("<p><b>{}</b> {} {}</p>", htmlEscaped(segment.log.name), sizeOf(segment.log),
                             shown(segment.state));
        for (const DiagramFlag& flag : segment.flags) {
            addFlag(flag.pos, shown(flag.label));
        }
        // After compaction, other batches lie at the positions of the removed ones, so those get a strip of their own.
        if (segment.removedOverlap()) {
            addStrip({segment.removed});
            addStrip({segment.log.cells});
        } else if (segment.live || !segment.log.cells.empty() || !segment.removed.empty()) {
            addStrip({segment.log.cells, segment.removed});
        }
        addFiles(segment.companions, /*shortNames=*/true);
    }

    void addDiagram(const LabDiagram& diagram)
    {
        fullBytes_ = diagram.fullBytes;
        for (const DiagramReplica& replica : diagram.replicas) {
            html_ += fmt::format("<figure><p><b>{} {}/</b></p>", shown(replica.role), htmlEscaped(replica.dir));
            std::ranges::for_each(replica.segments, [this](const DiagramSegment& each) { addSegment(each); });
            addFiles(replica.otherFiles, /*shortNames=*/false);
            addFiles(replica.rootFiles, /*shortNames=*/false);
            html_ += "</figure>\n";
        }

        // The legend of the group colours.
        html_ += "<p>";
        for (std::size_t group = 0; group < diagram.groups.size(); ++group) {
            html_ += fmt::format("<small{}>{}</small>", inGroup(group), shown(diagram.groups[group]));
        }
        html_ += "</p>\n";
    }

    ReportLanguage language_;
    HandoutAnswers answers_;
    std::string html_;
    std::uint64_t fullBytes_ = 1;
};

} // namespace

Result<std::string> lessonHandout(const Lesson& lesson, const Lab& start, std::string_view language,
                                  HandoutAnswers answers, const RunContext& context)
{
    HandoutWriter writer(language, answers);
    writer.begin(lesson);

    // The answers are in the steps after the questions of an exercise, and in the summary at the end of a lesson.
    const auto tellsAnswers = [&lesson](std::size_t i) {
        if (lesson.isExercise) {
            return !lesson.isPuzzle(i);
        }
        return i > 0 && i + 1 == lesson.steps.size() && lesson.steps[i].isOnlyText();
    };
    Lab lab = start;
    for (std::size_t i = 0; i < lesson.steps.size() && (answers != HandoutAnswers::Without || !tellsAnswers(i)); ++i) {
        ASSIGN_OR_RETURN(const PlayedStep played, playLessonStep(lab, lesson, i, context));
        writer.add(lesson.steps[i], i + 1, played);
        lab = played.done.lab;
    }
    return std::move(writer).end();
}

} // namespace core
