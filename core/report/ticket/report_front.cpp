// Lays out a ReportAnswer as ReportBlocks. These are elements with translated texts that do not depend on the output
// format. The kind of a block decides what its `rows` hold.
//
// An incident is a group of findings with one cause. The story tells of a repair that has been made.

#include "core/report/ticket/report_front.h"

#include <algorithm>

#include "core/base/shown_zone.h"
#include "core/case/server_log/quote_text.h"
#include "core/diagnosis/answer/loss_cells.h"
#include "core/diagnosis/incidents/problem_order.h"
#include "core/diagnosis/log_answers/answer_lines.h"
#include "core/diagnosis/log_answers/recent_deletions.h"
#include "core/diagnosis/replicas/replica_phrases.h"
#include "core/report/command_output/log_answer_rows.h"
#include "core/report/ticket/printed_scale.h"
#include "core/report/ticket/records_picture.h"
#include "core/report/ticket/records_section.h"
#include "core/report/ticket/report_words.h"
#include "core/report/ticket/steps_section.h"

namespace core {

namespace {

/// Translates an answer and lays it out as blocks, from top to bottom. A section without content has no heading.
class FrontWriter {
public:
    FrontWriter(const ReportHead& head, const ReportAnswer& answer, const ReportLanguage& language,
                std::size_t mostRows)
        : head_(head)
        , answer_(answer)
        , language_(language)
        , mostRows_(mostRows)
    {
    }

    std::vector<ReportBlock> write(const ReportLanguage& languageOfSteps) &&
    {
        addTitle();
        blocks_.push_back({.kind = Kind::Verdict,
                           .text = said(answer_.headline.text.lead),
                           .rows = linesOf(answer_.remarks),
                           .style = style_,
                           .loss = said(answer_.story.loss)});
        if (!head_.note.empty()) {
            blocks_.push_back({Kind::Quote, head_.note});
        }

        addAnswersAndCauses();
        hasTable() ? addTable() : addRecords();
        addOtherProblems();
        addStory();
        append(stepsBlocks(answer_, languageOfSteps));
        if (!answer_.problemsOutside.empty()) {
            section(TR("Problems outside this report"));
            blocks_.push_back({.kind = Kind::List, .rows = linesOf(answer_.problemsOutside)});
        }
        const std::size_t afterSteps = blocks_.size();
        addRecentDeletions();
        addWhatWasNotChecked();
        if (hasTable()) {
            insertPicturesOfRows(afterSteps);
        }
        return std::move(blocks_);
    }

private:
    using Kind = ReportBlock::Kind;

    std::string said(const Text& text) const { return text.empty() ? std::string() : language_.text(text); }
    std::string said(const char* english, TextArgs args = {}) const { return said(sentence(english, std::move(args))); }
    void section(const char* title) { blocks_.push_back({.kind = Kind::Heading, .text = said(title), .level = 2}); }
    void append(std::vector<ReportBlock> more) { std::ranges::move(more, std::back_inserter(blocks_)); }

    std::vector<std::vector<std::string>> linesOf(const std::vector<Text>& sentences) const
    {
        std::vector<std::vector<std::string>> rows(sentences.size());
        std::ranges::transform(sentences, rows.begin(), [this](const Text& text) { return std::vector{said(text)}; });
        return rows;
    }

    void addTitle()
    {
        std::string origin;
        for (const Text& part : head_.origin) {
            origin += said(part) + " · ";
        }
        origin += said("%1", {arg::timePart(TimePart::Date, head_.madeMs)});

        const TextArg subject = arg::name(head_.subject);
        const char* const footer =
            head_.hasPayloads ? TR("Made with Seglens from %1. This report can contain record keys and values.")
                              : TR("Made with Seglens from %1. This report contains no record keys or values.");
        const bool isCalm = answer_.problems.empty() && answer_.story.done.empty() && answer_.story.followUps.empty();
        blocks_.push_back({.kind = Kind::Title,
                           .text = said(isCalm ? TR("Kafka health report") : TR("Kafka incident report")),
                           .rows = {{head_.ticket.empty() ? said("%1", {subject}) : head_.ticket, origin,
                                     said(footer, {subject}), said(TR("Contents"))}},
                           .aside = isCalm ? "" : said(head_.scope)}); // a calm page lists it under "What was checked"
    }

    /// The chain of causes is the answer to a line that the first incident explains. Otherwise it has its own heading.
    void addAnswersAndCauses()
    {
        bool hasChain = answer_.causes.links.empty();
        for (const LogAnswer& line : answer_.logAnswers) {
            const bool isFirst = &line == &answer_.logAnswers.front();
            const bool isOfHeadline = line.kind == LogAnswer::Kind::StillAProblem && line.incident == std::size_t{0};
            if (isFirst) {
                section(line.pasted || line.incident ? TR("Your error") : TR("In your server log"));
            }

            if (isFirst && isOfHeadline && !hasChain && !answer_.asksForSource) {
                blocks_.back().loss = said(TR("is still a problem"));
                blocks_.back().style = style_;
                addLogLine(line);
                addChain();
                hasChain = true;
            } else {
                addLogLine(line);
                addAnswer(line);
            }
        }

        if (!hasChain) {
            section(answer_.lossAwaitsAnswer ? TR("What the files show") : TR("The cause"));
            addChain();
        }
    }

    void addLogLine(const LogAnswer& line)
    {
        if (line.line.empty()) {
            blocks_.push_back({Kind::LogLine, said(headingOf(line))});
        } else {
            blocks_.push_back(
                {.kind = Kind::LogLine, .text = said("%1", {loggedWords(line.line)}), .aside = said(line.origin)});
        }
    }

    void addAnswer(const LogAnswer& line)
    {
        blocks_.push_back({.kind = Kind::Incident, .rows = linesOf({textBelowHeadline(line)})});
        const std::optional<Step>& request = line.request;
        if (request && std::ranges::count(answer_.requests, request->command, &Step::command) == 0) {
            blocks_.push_back({Kind::Paragraph, said(request->text)});
            blocks_.push_back({Kind::Code, request->command});
        }
    }

    void addChain()
    {
        blocks_.push_back(
            {.kind = Kind::Chain, .rows = linesOf(answer_.causes.links), .style = style_, .id = incidentAnchor(0)});
        if (!answer_.causes.remarks.empty()) {
            blocks_.push_back({Kind::Paragraph, said(sentencesAsOneText(answer_.causes.remarks))});
        }
    }

    std::string beforeAndAfterSvg() const
    {
        return timelineSvg(answer_.story.pictured, answer_.story.replicas, {}, language_, answer_.story.accounts);
    }

    void addRecords()
    {
        std::vector<ReportBlock> blocks =
            recordsBlocks(answer_.records, english(answer_.headline.text.lead) + ' ' + english(answer_.story.loss),
                          !answer_.steps.empty(), language_);
        if (std::string svg = beforeAndAfterSvg(); !svg.empty()) {
            blocks.insert(blocks.begin(), {Kind::Picture, std::move(svg)});
        }

        // Markdown has no pictures, and would be left with an empty section.
        if (std::ranges::count(blocks, Kind::Records, &ReportBlock::kind) > 0) {
            section(answer_.lossAwaitsAnswer ? TR("The records, if the answer is no") : TR("The records"));
        }
        append(std::move(blocks));
    }

    bool hasTable() const { return answer_.table.isShown(); }

    void addTable()
    {
        const std::vector<LossRow> rows = printedRows(answer_.table, mostRows_);
        ReportBlock table{.kind = Kind::Losses, .text = said(exportableSentence(rows.back()))};
        table.columns = filledColumns(rows);
        for (auto& titles = table.rows.emplace_back(); const LossColumn column : table.columns) {
            titles.push_back(said(titleOfColumn(column)));
        }
        for (const LossRow& row : rows) {
            table.outcomes.push_back(row.outcome);
            for (auto& cells = table.rows.emplace_back(); const LossColumn column : table.columns) {
                cells.push_back(said(lossCell(row, column)));
            }
        }
        const char* const title = answer_.problems.empty() ? TR("What was lost") : TR("What is affected");
        section(answer_.lossAwaitsAnswer ? TR("What is affected, if the answer is no") : title);
        blocks_.push_back(std::move(table));
    }

    std::vector<ReportBlock> picturesOfRows() const
    {
        std::vector<ReportBlock> pictures;
        if (std::string svg = beforeAndAfterSvg(); !svg.empty()) {
            pictures.push_back({Kind::Picture, std::move(svg)});
        }
        for (const LossRow& row : answer_.table.rows) {
            const auto drawn = std::ranges::find_if(answer_.records, [&row](const PartitionRecords& each) {
                return !each.lanes.empty() && each.name == row.partition;
            });
            if (drawn == answer_.records.end() || !row.hasRecords()) {
                continue;
            }
            if (std::string svg = recordsSvg(*drawn, /*isOneOfSeveral=*/true, language_); !svg.empty()) {
                pictures.push_back({Kind::Picture, std::move(svg)});
            }
        }
        return pictures;
    }

    /// They only illustrate the table, so the last ones give way if the page then fits on one sheet. Markdown has no
    /// pictures, and leaves out their heading with them.
    void insertPicturesOfRows(std::size_t position)
    {
        constexpr double kSmallestScaleWithPictures = 0.76;
        const std::vector<ReportBlock> pictures = picturesOfRows();
        const bool fitsWithout = printedScale(blocks_).has_value();
        for (auto end = pictures.end(); end != pictures.begin(); --end) {
            std::vector<ReportBlock> page = blocks_;
            const auto first = page.insert(page.begin() + static_cast<std::ptrdiff_t>(position), pictures.begin(), end);
            page.insert(first, {.kind = Kind::Heading,
                                .text = said(TR("Where the records were")),
                                .style = std::string(kOnlyPicturesStyle),
                                .level = 2});
            if (!fitsWithout || printedScale(page) >= kSmallestScaleWithPictures) {
                blocks_ = std::move(page);
                return;
            }
        }
    }

    void addOtherProblems()
    {
        std::vector<ReportBlock> listed;
        std::size_t unlisted = 0;
        for (const CaseIncident* const problem : answer_.problems) {
            const CaseIncident& incident = *problem;
            const std::size_t i = incident.index;
            if (answer_.toldElsewhere.contains(i)) {
                continue;
            }
            if (i >= ReportAnswer::kMostProblems && !costsRecords(incident.first.harm.kind)) {
                ++unlisted;
                continue;
            }
            const Text doubt = incident.inferred && !incident.first.isQuestion
                                   ? sentence(TR("This is inferred; the files do not prove it."))
                                   : Text();
            listed.push_back(
                {.kind = Kind::Incident,
                 .text = said(incident.title),
                 .rows = linesOf({sentencesAsOneText({incident.why.empty() ? Text() : incident.why.front(), doubt})}),
                 .style = std::string(severityName(incident.first.severity)),
                 .badge = said(labelOf(incident.first).badge),
                 .id = incidentAnchor(i)});
        }

        if (!listed.empty()) {
            section(TR("Other problems"));
            append(std::move(listed));
        }
        if (unlisted > 0) {
            constexpr Sentence kNotTold{TR_N("%n more problems did not fit on this page."),
                                        "%n more problem did not fit on this page."};
            blocks_.push_back({Kind::Aside, said(cell::counted(kNotTold, unlisted))});
        }
    }

    void addStory()
    {
        if (!answer_.story.found.empty()) {
            section(TR("What was wrong"));
            blocks_.push_back({.kind = Kind::Incident, .rows = linesOf({answer_.story.found})});
            addEvents(answer_.story.happened);
        }
        if (!answer_.story.done.empty()) {
            section(TR("What was done"));
            addEvents(answer_.story.done);
        }
        if (!answer_.story.followUps.empty()) {
            section(TR("Follow-up"));
            addEvents(answer_.story.followUps);
        }
    }

    void addEvents(const std::vector<RepairStory::Event>& events)
    {
        for (const RepairStory::Event& event : events) {
            blocks_.push_back({Kind::Event, swatchSvg(event.mark), {{said(event.lead), said(event.rest)}}});
        }
    }

    void addRecentDeletions()
    {
        if (answer_.deletions == nullptr) {
            return;
        }
        section(TR("Recent deletions"));
        for (const RecentDeletion& line : answer_.deletions->lines) {
            blocks_.push_back(
                {Kind::Event, swatchSvg(OffsetState::Deleted), {{said("%1", {line.shownTime()}), said(line.text)}}});
        }
    }

    /// Beside a problem this is a line or two. Without one, the limits of the all-clear are the news.
    void addWhatWasNotChecked()
    {
        const bool hasProblem = !answer_.problems.empty();
        const std::size_t mostQuestions = hasProblem ? 1 : 6;
        std::vector<Text> lines = answer_.limits;
        if (lines.size() > mostQuestions) {
            constexpr Sentence kRest{TR_N("The full report lists %n more limits."),
                                     "The full report lists %n more limit."};
            lines.resize(mostQuestions);
            lines.push_back(cell::counted(kRest, answer_.limits.size() - mostQuestions));
        }
        if (!answer_.notChecked.empty()) {
            lines.push_back(
                sentence(TR("Not checked: %1."), {listPhrase(answer_.notChecked, answer_.notChecked.size())}));
        }

        if (hasProblem || !answer_.story.done.empty() || !answer_.story.followUps.empty()) {
            blocks_.push_back({Kind::Aside, said(sentencesAsOneText(lines))});
        } else {
            section(TR("What was checked"));
            lines.insert(lines.begin(), head_.scope);
            blocks_.push_back({.kind = Kind::List, .rows = linesOf(lines)});
        }
    }

    const ReportHead& head_;
    const ReportAnswer& answer_;
    const std::string style_{answer_.headline.colour ? severityName(*answer_.headline.colour) : "none"};
    const ReportLanguage& language_;
    std::size_t mostRows_; // of the table
    std::vector<ReportBlock> blocks_;
};

} // namespace

std::vector<ReportBlock> frontBlocks(const ReportHead& head, const ReportAnswer& answer, const ReportLanguage& language,
                                     const ReportLanguage& originLanguage)
{
    const auto pageWith = [&](std::size_t rows) {
        return FrontWriter(head, answer, language, rows).write(answer.stepsAreForOrigin ? originLanguage : language);
    };
    std::vector<ReportBlock> page = pageWith(kMostLossRows);

    // The steps matter more than the last rows, which the evidence has too.
    constexpr std::size_t kFewestRows = 4;
    if (answer.table.partitions > kFewestRows + 1 && !printedScale(page)) {
        if (std::vector<ReportBlock> shorter = pageWith(kFewestRows); printedScale(shorter)) {
            return shorter;
        }
    }
    return page;
}

std::string incidentAnchor(std::size_t index)
{
    return "incident-" + std::to_string(index + 1);
}

} // namespace core
