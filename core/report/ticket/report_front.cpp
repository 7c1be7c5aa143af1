// Lays out a FrontPage, which report_summary.cpp has gathered, as ReportBlocks. These are elements with translated
// texts that do not depend on the output format. The kind of a block decides what its `rows` hold.
//
// An incident is a group of findings with one cause. The story tells of a repair that has been made.

#include "core/report/ticket/report_front.h"

#include <algorithm>

#include "core/case/server_log/quote_text.h"
#include "core/diagnosis/incidents/problem_order.h"
#include "core/diagnosis/log_answers/answer_lines.h"
#include "core/diagnosis/log_answers/recent_deletions.h"
#include "core/diagnosis/replicas/replica_phrases.h"
#include "core/report/command_output/log_answer_rows.h"
#include "core/report/ticket/records_section.h"
#include "core/report/ticket/report_words.h"
#include "core/report/ticket/steps_section.h"

namespace core {

namespace {

/// Translates a FrontPage and lays it out as blocks, from top to bottom. A section without content has no heading.
class FrontWriter {
public:
    FrontWriter(const FrontPage& page, const ReportLanguage& language)
        : page_(page)
        , language_(language)
    {
    }

    std::vector<ReportBlock> write(const ReportLanguage& languageOfSteps) &&
    {
        addTitle();
        blocks_.push_back({.kind = Kind::Verdict,
                           .text = said(page_.headline),
                           .rows = linesOf(page_.outlook),
                           .style = page_.style,
                           .loss = said(page_.loss)});
        if (!page_.note.empty()) {
            blocks_.push_back({Kind::Quote, page_.note});
        }

        addAnswersAndCauses();
        addRecords();
        addOtherProblems();
        addStory();
        append(stepsBlocks(page_, languageOfSteps));
        addRecentDeletions();
        addWhatWasNotChecked();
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
        for (const Text& part : page_.origin) {
            origin += said(part) + " · ";
        }
        const std::string time = englishTime(page_.madeMs);
        origin += said("%1", {arg::name(time.substr(0, time.find(' ')))});

        const TextArg subject = arg::name(page_.subject);
        const char* const footer =
            page_.hasPayloads ? TR("Made with Seglens from %1. This report can contain record keys and values.")
                              : TR("Made with Seglens from %1. This report contains no record keys or values.");
        const bool isCalm = page_.incidents.empty() && page_.done.empty() && page_.followUps.empty();
        blocks_.push_back({.kind = Kind::Title,
                           .text = said(isCalm ? TR("Kafka health report") : TR("Kafka incident report")),
                           .rows = {{page_.ticket.empty() ? said("%1", {subject}) : page_.ticket, origin,
                                     said(footer, {subject}), said(TR("Contents"))}},
                           .aside = isCalm ? "" : said(page_.scope)}); // a calm page lists it under "What was checked"
    }

    /// The chain of causes is the answer to a line that the first incident explains. Otherwise it has its own heading.
    void addAnswersAndCauses()
    {
        bool hasChain = page_.causes.links.empty();
        for (const LogAnswer& answer : page_.answers) {
            const bool isFirst = &answer == &page_.answers.front();
            const bool isOfHeadline =
                answer.kind == LogAnswer::Kind::StillAProblem && answer.incident == std::size_t{0};
            if (isFirst) {
                section(answer.pasted || answer.incident ? TR("Your error") : TR("In your server log"));
            }

            if (isFirst && isOfHeadline && !hasChain && !page_.asksForSource) {
                blocks_.back().loss = said(TR("is still a problem"));
                blocks_.back().style = page_.style;
                addLogLine(answer);
                addChain();
                hasChain = true;
            } else {
                addLogLine(answer);
                addAnswer(answer);
            }
        }

        if (!hasChain) {
            section(page_.lossAwaitsAnswer ? TR("What the files show") : TR("The cause"));
            addChain();
        }
    }

    void addLogLine(const LogAnswer& answer)
    {
        if (answer.line.empty()) {
            blocks_.push_back({Kind::LogLine, said(headingOf(answer))});
        } else {
            blocks_.push_back(
                {.kind = Kind::LogLine, .text = said("%1", {loggedWords(answer.line)}), .aside = said(answer.origin)});
        }
    }

    void addAnswer(const LogAnswer& answer)
    {
        blocks_.push_back({.kind = Kind::Incident, .rows = linesOf({textBelowHeadline(answer)})});
        const std::optional<Step>& request = answer.request;
        if (request && std::ranges::count(page_.requests, request->command, &Step::command) == 0) {
            blocks_.push_back({Kind::Paragraph, said(request->text)});
            blocks_.push_back({Kind::Code, request->command});
        }
    }

    void addChain()
    {
        blocks_.push_back(
            {.kind = Kind::Chain, .rows = linesOf(page_.causes.links), .style = page_.style, .id = incidentAnchor(0)});
        if (!page_.causes.remarks.empty()) {
            blocks_.push_back({Kind::Paragraph, said(sentencesAsOneText(page_.causes.remarks))});
        }
    }

    void addRecords()
    {
        std::vector<ReportBlock> blocks = recordsBlocks(
            page_.records, english(page_.headline) + ' ' + english(page_.loss), !page_.steps.empty(), language_);
        if (std::string svg = timelineSvg(page_.pictured, page_.replicas, {}, language_, page_.accounts);
            !svg.empty()) {
            blocks.insert(blocks.begin(), {Kind::Picture, std::move(svg)});
        }

        // Markdown has no pictures, and would be left with an empty section.
        if (std::ranges::count(blocks, Kind::Records, &ReportBlock::kind) > 0) {
            section(page_.lossAwaitsAnswer ? TR("The records, if the answer is no") : TR("The records"));
        }
        append(std::move(blocks));
    }

    void addOtherProblems()
    {
        std::vector<ReportBlock> listed;
        std::size_t unlisted = 0;
        for (std::size_t i = 1; i < page_.incidents.size(); ++i) {
            const FrontPage::Incident& incident = page_.incidents[i];
            if (incident.isShownElsewhere) {
                continue;
            }
            if (i >= FrontPage::kMaxIncidents && !costsRecords(incident.first.harm.kind)) {
                ++unlisted;
                continue;
            }
            const Text doubt = incident.inferred && !incident.first.isQuestion
                                   ? sentence(TR("This is inferred; the files do not prove it."))
                                   : Text();
            listed.push_back({.kind = Kind::Incident,
                              .text = said(incident.title),
                              .rows = linesOf({sentencesAsOneText({incident.proof, doubt})}),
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
        if (!page_.story.empty()) {
            section(TR("What was wrong"));
            blocks_.push_back({.kind = Kind::Incident, .rows = linesOf({page_.story})});
            addEvents(page_.happened);
        }
        if (!page_.done.empty()) {
            section(TR("What was done"));
            addEvents(page_.done);
        }
        if (!page_.followUps.empty()) {
            section(TR("Follow-up"));
            addEvents(page_.followUps);
        }
    }

    void addEvents(const std::vector<FrontPage::Event>& events)
    {
        for (const FrontPage::Event& event : events) {
            blocks_.push_back({Kind::Event, swatchSvg(event.mark), {{said(event.lead), said(event.rest)}}});
        }
    }

    void addRecentDeletions()
    {
        if (page_.deletions == nullptr) {
            return;
        }
        section(TR("Recent deletions"));
        for (const RecentDeletion& line : page_.deletions->lines) {
            blocks_.push_back({Kind::Event, swatchSvg(OffsetState::Deleted), {{line.timeText(), said(line.text)}}});
        }
    }

    /// Beside a problem this is a line or two. Without one, the limits of the all-clear are the news.
    void addWhatWasNotChecked()
    {
        const bool hasProblem = !page_.incidents.empty();
        const std::size_t mostQuestions = hasProblem ? 1 : 6;
        std::vector<Text> lines = page_.openQuestions;
        if (lines.size() > mostQuestions) {
            constexpr Sentence kRest{TR_N("The full report lists %n more limits."),
                                     "The full report lists %n more limit."};
            lines.resize(mostQuestions);
            lines.push_back(cell::counted(kRest, page_.openQuestions.size() - mostQuestions));
        }
        if (!page_.notChecked.empty()) {
            lines.push_back(sentence(TR("Not checked: %1."), {listPhrase(page_.notChecked, page_.notChecked.size())}));
        }

        if (hasProblem || !page_.done.empty() || !page_.followUps.empty()) {
            blocks_.push_back({Kind::Aside, said(sentencesAsOneText(lines))});
        } else {
            section(TR("What was checked"));
            lines.insert(lines.begin(), page_.scope);
            blocks_.push_back({.kind = Kind::List, .rows = linesOf(lines)});
        }
    }

    const FrontPage& page_;
    const ReportLanguage& language_;
    std::vector<ReportBlock> blocks_;
};

} // namespace

std::vector<ReportBlock> frontBlocks(const FrontPage& page, const ReportLanguage& language,
                                     const ReportLanguage& originLanguage)
{
    return FrontWriter(page, language).write(page.stepsAreForOrigin ? originLanguage : language);
}

std::string incidentAnchor(std::size_t index)
{
    return "incident-" + std::to_string(index + 1);
}

} // namespace core
