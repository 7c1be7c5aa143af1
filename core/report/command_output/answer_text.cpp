// The answer is built as a list of paragraphs, shortened until it fits, and only then wrapped into lines. There are
// three kinds of screen:
//   - withProblems(): what was read, each incident with its reason and place or the question about a copy,
//     all steps, and an ending. The first incident is never shortened. The others get only their title if
//     they do not fit in kScreenLines, or would push the first step off a terminal's first screen;
//   - withoutProblems(): the all-clear in kHealthyLines, or in kIncidentLines if notes explain what the user sees;
//   - withOpenQuestions(): no problem was found, but something may be lost.
// In the last two, each paragraph says how easily it can be spared. fitted() leaves out one class of paragraphs after
// the other, until the screen is short enough.

#include "core/report/command_output/answer_text.h"

#include <algorithm>
#include <array>
#include <cctype>
#include <fmt/format.h>
#include <utility>

#include "core/base/escape.h"
#include "core/base/paragraph.h"
#include "core/diagnosis/answer/answer_steps.h"
#include "core/diagnosis/answer/loss_cells.h"
#include "core/diagnosis/catalogue/finding_draft.h"
#include "core/diagnosis/catalogue/finding_sets.h"
#include "core/diagnosis/catalogue/named_facts.h"
#include "core/diagnosis/follow_up/follow_up_words.h"
#include "core/diagnosis/headlines/note_interest.h"
#include "core/diagnosis/headlines/note_total.h"
#include "core/diagnosis/headlines/source_question.h"
#include "core/diagnosis/incidents/incident_text.h"
#include "core/diagnosis/incidents/problem_order.h"
#include "core/diagnosis/log_answers/answer_lines.h"
#include "core/diagnosis/log_answers/recent_deletions.h"
#include "core/diagnosis/offsets/account_text.h"
#include "core/diagnosis/offsets/affected_names.h"
#include "core/diagnosis/replicas/replica_findings.h"
#include "core/diagnosis/replicas/replica_phrases.h"
#include "core/remedy/steps/case_fixes.h"
#include "core/report/command_output/check_text.h"
#include "core/report/command_output/log_answer_rows.h"
#include "core/report/command_output/loss_lines.h"
#include "core/report/text/readable.h"

namespace core {

namespace {

constexpr std::size_t kHealthyLines = 5;
constexpr std::size_t kIncidentLines = 20;
constexpr std::size_t kScreenLines = 40;
/// With a heading and two lines of the first step, they fill a terminal of 24 rows.
constexpr std::size_t kLinesBeforeSteps = 20;
constexpr std::size_t kMostBareTitles = 5; // and more, if they cost records
constexpr std::size_t kFewestTableRows = 2;
constexpr std::size_t kFewPartitions = 6; // their table is never folded
constexpr std::size_t kMostNotes = 3;
constexpr std::size_t kMostPlaceRows = 8;
constexpr std::size_t kMostPlaceNames = 40;
constexpr std::size_t kFewPlaceNames = 3;
/// What fits is measured at this width if the output is not wrapped.
constexpr std::size_t kAssumedColumns = 120;

/// What a screen that is too tall can do without, in the order in which it is left out.
enum class Spare : std::uint8_t {
    Blank,   // empty lines
    Aside,   // what the user did not ask about
    HowRead, // how the paths were read
    Detail,  // further reasons and figures
    Warning, // about the paths
    Never
};

struct Paragraph {
    std::string text = {};
    Tone tone = Tone::Plain;
    std::string lead = {};  // before the first line
    std::size_t indent = 0; // of the other lines
    bool wraps = true;      // commands and paths are copied, so they stay on one line
    Spare spare = Spare::Never;
    std::string shorter = {}; // replaces the text when the paragraph is spared; empty: nothing remains
};
using Paragraphs = std::vector<Paragraph>;

/// A paragraph of which all lines are indented by two spaces.
Paragraph indentedParagraph(std::string text, Tone tone, Spare spare = Spare::Never)
{
    return {.text = std::move(text), .tone = tone, .lead = "  ", .indent = 2, .spare = spare};
}

Paragraph commandParagraph(std::string command, const char* lead = "  ")
{
    return {.text = std::move(command), .tone = Tone::Strong, .lead = lead, .wraps = false};
}

bool isTitleParagraph(const Paragraph& paragraph)
{
    return paragraph.tone != Tone::Plain;
}

/// Returns what follows a title and the paragraphs that are indented below it.
Paragraphs::iterator afterBlockOf(Paragraphs::iterator title, Paragraphs& screen)
{
    const auto isIndented = [](const Paragraph& each) {
        return !each.lead.empty() && each.lead.find_first_not_of(' ') == std::string::npos;
    };
    return title == screen.end() ? title : std::find_if_not(title + 1, screen.end(), isIndented);
}

/// Chinese characters and their punctuation take three bytes and two columns.
bool startsWide(char lead)
{
    const auto byte = static_cast<std::uint8_t>(lead);
    // In UTF-8, 0xe3 to 0xe9 begin U+3000 to U+9FFF, and 0xef begins the full-width forms.
    return (byte >= 0xe3 && byte <= 0xe9) || byte == 0xef;
}

/// What stays on one line: a word or a Chinese character, with the Chinese punctuation that follows.
std::string_view unbreakableStart(std::string_view text)
{
    constexpr std::size_t kWideBytes = 3;
    const auto endsWord = [](char c) { return c == ' ' || startsWide(c); };
    std::size_t end = !text.empty() && startsWide(text.front())
                          ? kWideBytes
                          : static_cast<std::size_t>(std::ranges::find_if(text, endsWord) - text.begin());
    while (end + kWideBytes <= text.size() && startsWide(text[end]) &&
           std::string_view("，。：；、）").find(text.substr(end, kWideBytes)) != std::string_view::npos) {
        end += kWideBytes;
    }
    return text.substr(0, end);
}

TextArg counted(std::size_t count, const char* one, const char* many)
{
    return arg::text(sentence(count == 1 ? one : many, {arg::count(static_cast<std::int64_t>(count))}));
}

/// Joins two sentences with a space, except after Chinese punctuation, which has its own.
std::string spacedAfter(const std::string& text, const std::string& next)
{
    return text + (text.empty() || text.ends_with("。") || text.ends_with("：") ? "" : " ") + next;
}

void endWithColon(std::string& text)
{
    for (const auto& [period, colon] : {std::pair<std::string_view, const char*>(".", ":"), {"。", "："}}) {
        if (text.ends_with(period)) {
            text.replace(text.size() - period.size(), period.size(), colon);
        }
    }
}

Text withPathsFrom(const std::string& workingDir, const Text& text)
{
    const std::string prefix = escapeName(workingDir) + '/';
    std::vector<TextArg> args = text.args.list();
    for (TextArg& each : args) {
        if (each.kind == TextArg::Kind::Name && !workingDir.empty() && each.text.starts_with(prefix)) {
            each.text.erase(0, prefix.size());
        }
    }
    return {text.sentence, args, text.count};
}

class AnswerScreen {
public:
    AnswerScreen(const Assessment& assessment, const AnswerLayout& layout)
        : assessment_(assessment)
        , verdict_(assessment.verdict)
        , layout_(layout)
        , answer_(answerOf(assessment, {.reader = AnswerReader::Terminal, .loader = layout.loader}))
        , answers_(printedAnswers(assessment))
        , question_(assessment.question.get())
        , listing_(answerStepsOf(assessment, steps_, {.reader = AnswerReader::Terminal}))
    {
        for (const CaseIncident& incident : assessment.incidents) {
            if (!incident.isProblem()) {
                notes_.push_back(&incident);
            }
        }
    }

    std::vector<TonedLine> lines() const
    {
        std::vector<TonedLine> out;
        const bool isAllClear = problems_.empty();
        Paragraphs screen = isAllClear ? withInventoryHint(withoutProblems()) : withProblems();
        if (isAllClear) { // a start that needs proof has steps without any problem
            addSteps(screen);
        }
        if (!isAllClear) {
            insertFollowUps(screen, screen.end());
        }
        addRecentDeletions(screen);
        insertLogAnswers(screen);
        if (isAllClear) { // a reader would stop at "No problems found", or at an error that is over
            const auto title = std::ranges::find_if(screen, isTitleParagraph);
            insertFollowUps(screen, hasUnacceptedLoss() ? title : afterBlockOf(title, screen));
        }
        for (const Paragraph& paragraph : screen) {
            for (std::string& line :
                 wrapped(paragraph.text, paragraph.wraps ? layout_.columns : 0, paragraph.lead, paragraph.indent)) {
                out.push_back({std::move(line), paragraph.tone});
            }
        }
        return out;
    }

private:
    std::string say(const Text& text) const { return layout_.say(text); }
    std::string say(const char* english, TextArgs args = {}) const { return say(sentence(english, std::move(args))); }

    /// The command goes through say(), which may add --lang to it.
    std::string commandOf(const Step& step) const { return say("%1", {arg::words(step.command)}); }

    std::string joinedSentences(const std::vector<Text>& sentences) const
    {
        std::string text;
        for (const Text& each : sentences) {
            text = spacedAfter(text, say(each));
        }
        return text;
    }

    Paragraph titleParagraph(const CaseIncident& incident) const
    {
        const Incident& first = incident.first;
        const bool saysInferred = incident.inferred && !first.isQuestion;
        const bool isHeadline = &incident == problems_.front() && !answer_.headline.isTotal;
        return {say(isHeadline ? answer_.headline.text.whole() : incident.title),
                first.isQuestion ? Tone::Warning : toneOf(first.severity),
                say(saysInferred ? TR("%1 (inferred)") : "%1", {arg::text(labelOf(first).banner)}) + "  ", 2};
    }

    Paragraph stepParagraph(const AnswerStep& step) const
    {
        std::string text = say(followedBy(followedBy(step.instruction(), step.loses), step.outcome));
        if (step.hasCommand() && step.loses.empty() && step.note.empty() && step.noteWithCommand.empty()) {
            endWithColon(text);
        }
        const std::string lead = fmt::format("  {}. ", step.number);
        return {text, Tone::Plain, lead, lead.size()};
    }

    /// The rows that the paragraphs take on a terminal, which breaks a long command by itself.
    std::size_t heightOf(const Paragraphs& paragraphs) const
    {
        const std::size_t columns = layout_.columns > 0 ? layout_.columns : kAssumedColumns;
        std::size_t height = 0;
        for (const Paragraph& each : paragraphs) {
            // In output that is not wrapped, the summary of what was read counts as one row. However long it is, it
            // then pushes no advice off the screen.
            if (layout_.columns == 0 && !layout_.read.empty() && each.text == layout_.read.front()) {
                ++height;
                continue;
            }
            for (const std::string& line : wrapped(each.text, each.wraps ? columns : 0, each.lead, each.indent)) {
                height += layout_.columns == 0 || line.empty() ? 1 : (shownWidth(line) + columns - 1) / columns;
            }
        }
        return height;
    }

    /// Leaves out one class of paragraphs after the other, up to `last`, until the screen has at most `rows`.
    Paragraphs fitted(Paragraphs screen, std::size_t rows, Spare last = Spare::Warning) const
    {
        const auto spareOf = [](const Paragraph& each) { return each.text.empty() ? Spare::Blank : each.spare; };
        for (const Spare spare : {Spare::Blank, Spare::Aside, Spare::HowRead, Spare::Detail, Spare::Warning}) {
            if (spare > last || heightOf(screen) <= rows) {
                break;
            }
            Paragraphs kept;
            for (Paragraph& each : screen) {
                if (spareOf(each) != spare) {
                    kept.push_back(std::move(each));
                } else if (!each.shorter.empty()) {
                    kept.push_back({each.shorter, each.tone, each.lead, each.indent});
                }
            }
            screen = std::move(kept);
        }
        return screen;
    }

    /// A second sentence about how the paths were read is a warning.
    Paragraphs whatWasRead() const
    {
        Paragraphs out;
        for (const std::string& line : layout_.read) {
            const std::size_t end = std::min(line.find(". "), line.find("。"));
            const bool warns = end != std::string::npos && end + std::string_view("。").size() < line.size();
            Spare spare = warns ? Spare::Warning : Spare::HowRead;
            if (const bool isSummary = out.empty(); isSummary || std::ranges::count(layout_.renamings, line) > 0) {
                spare = Spare::Never;
            }
            out.push_back({.text = line, .spare = spare});
        }

        // A line for each host would push the steps off the screen, and another line sums them up.
        if (layout_.linesOfHosts.size() > 1) {
            std::erase_if(out, [this](const Paragraph& each) {
                return each.spare == Spare::HowRead && std::ranges::count(layout_.linesOfHosts, each.text) > 0;
            });
        }
        return out;
    }

    /// Adds the offset summary if the case has a single partition. Someone who gave a folder that only happens to hold
    /// one, and has no problem there, can do without it.
    void addOffsetSummary(Paragraphs& out, Spare ifWanted = Spare::Detail) const
    {
        if (assessment_.accounts.size() != 1 || assessment_.accounts.front().account.ranges.empty()) {
            return;
        }
        const ReplicaAccount& only = assessment_.accounts.front();
        // originOf() takes a finding, so one is made up. An origin has no `dir` if the user named the partition.
        Finding place;
        place.dir = only.name;
        place.input = static_cast<std::uint32_t>(only.input);
        const bool isNamedByUser = layout_.originOf(place).dir.empty();
        const bool wanted = isNamedByUser || !problems_.empty();

        // After problems and their steps, bare offsets would seem to be part of those.
        std::string summary = say(sumSentence(only.account));
        if (const std::string name = lastName(only.name); !problems_.empty() && !name.empty()) {
            const OffsetSet offsets(std::vector<OffsetSpan>{{Offset{0}, only.account.end()}});
            summary =
                say(TR("Summary of %1 (%2): %3."), {arg::path(name), offsetsPhrase(offsets), sumPhrase(only.account)});
        }
        out.push_back({.text = std::move(summary), .spare = wanted ? ifWanted : Spare::Aside});
    }

    /// The hint at --verbose, or nothing. Normal states that look odd count only if there is no problem, since only
    /// then can they be what the user asks about.
    std::string notesCount() const
    {
        const auto normal = static_cast<std::size_t>(
            problems_.empty() ? std::ranges::count(assessment_.findings, true, &Finding::harmless) : 0);
        if (layout_.findingsListed || notes_.size() + normal == 0) {
            return {};
        }
        return say({{TR_N("Add --verbose to see %n minor details."), "Add --verbose to see %n minor detail."},
                    {},
                    static_cast<std::int64_t>(notes_.size() + normal)});
    }

    const Finding& causeOf(const CaseIncident& incident) const { return assessment_.findings[incident.first.cause]; }

    NoteInterest interestOf(const CaseIncident& note) const
    {
        const bool isAnswered = std::ranges::count(answers_, note.first.cause, &LogAnswer::finding) > 0;
        return layout_.findingsListed || isAnswered ? NoteInterest::None : interestOfNote(note, assessment_);
    }

    /// At most `most` notes that are at least as interesting as `least`, the most interesting first.
    std::vector<const CaseIncident*> notesWorthShowing(NoteInterest least, std::size_t most) const
    {
        std::vector<const CaseIncident*> notes;
        std::ranges::copy_if(notes_, std::back_inserter(notes),
                             [&](const CaseIncident* each) { return interestOf(*each) <= least; });
        std::ranges::stable_sort(notes, {}, [this](const CaseIncident* each) { return interestOf(*each); });
        notes.resize(std::min(notes.size(), most));
        return notes;
    }

    Paragraph noteParagraph(const CaseIncident& note) const
    {
        const Finding& cause = causeOf(note);
        const std::string dir = layout_.originOf(cause).dir;
        const std::string words = say(cause.sentence);
        const bool named = cause.dir.empty() || words.find(dir.substr(dir.rfind('/') + 1)) != std::string::npos;
        const std::string total = say(totalOfNote(note, assessment_));
        return {spacedAfter(total, named ? words : dir + ": " + words), Tone::Plain, say(TR("NOTE")) + "  ", 2};
    }

    std::span<const FollowUp> openFollowUps() const
    {
        return assessment_.followUps != nullptr ? assessment_.followUps->open : std::span<const FollowUp>();
    }

    /// Whoever has repaired knows what that has cost. Any other loss may be news, and leads the answer.
    bool hasUnacceptedLoss() const
    {
        return std::ranges::any_of(openFollowUps(), [](const FollowUp& each) {
            const bool isLoss =
                each.records.openEnd || std::ranges::count(each.records.entries, Aftermath::Lost, aftermathOf) > 0;
            return isLoss && each.source != FollowUp::Source::Repair;
        });
    }

    void insertFollowUps(Paragraphs& screen, Paragraphs::iterator before) const
    {
        Paragraphs block;
        for (const Text& line : followUpLines(openFollowUps())) {
            block.push_back({say(line), Tone::Warning, say(TR("FOLLOW-UP")) + "  ", 2});
        }
        screen.insert(before, block.begin(), block.end());
    }

    /// They take no room from the problems and their steps, so they are added after the screen has been fitted.
    void addRecentDeletions(Paragraphs& out) const
    {
        if (assessment_.deletions == nullptr) {
            return;
        }
        const RecentDeletions& deletions = *assessment_.deletions;
        out.push_back({});
        out.push_back({say(TR("Recent deletions, %1:"), {deletions.sources()}), Tone::Strong});
        for (const RecentDeletion& line : deletions.lines) {
            out.push_back({.text = say(line.text), .lead = "  " + english(line.shownTime()) + "  ", .indent = 4});
        }
    }

    /// The answers follow the headline and what is indented below it, or come last if they would hide the first step.
    /// They are inserted after the screen has been fitted, so that a pasted line changes nothing else on it.
    void insertLogAnswers(Paragraphs& screen) const
    {
        Paragraphs block;
        std::set<std::string> calls;
        for (const LogAnswer& answer : answers_) {
            block.push_back({});
            block.push_back({.text = say(headingOf(answer)), .indent = 2});
            block.push_back(indentedParagraph(say(textBelowHeadline(answer)), Tone::Strong));
            if (answer.request && calls.insert(answer.request->command).second) {
                block.push_back(indentedParagraph(say(answer.request->text), Tone::Plain));
                block.push_back(commandParagraph(commandOf(*answer.request), "    "));
            }
        }

        auto headline = std::ranges::find_if(screen, isTitleParagraph);
        // Directly below the question, an answer about a problem would seem to depend on it.
        const bool isOfSecondProblem =
            !answers_.empty() && problems_.size() > 1 && answers_.front().incident == problems_[1]->index;
        if (isOfSecondProblem && isQuestionOfSource(*problems_.front()) && headline != screen.end()) {
            headline = std::find_if(headline + 1, screen.end(), isTitleParagraph);
        }
        const auto steps = std::ranges::find(screen, say(listing_.title), &Paragraph::text);
        const bool wouldHideSteps =
            layout_.columns > 0 && !problems_.empty() && steps != screen.end() &&
            heightOf(Paragraphs(screen.begin(), steps)) + heightOf(block) > kLinesBeforeSteps + 1;
        const auto next = wouldHideSteps ? screen.end() : afterBlockOf(headline, screen);
        if (block.empty() || next == screen.end()) {
            screen.insert(next, block.begin(), block.end());
            return;
        }

        const auto following = next->text.empty() ? next + 1 : next;
        block.push_back({});
        screen.insert(screen.erase(next, following), block.begin(), block.end());
    }

    void addRequests(Paragraphs& out) const
    {
        // A request asks for files that the broker has and the answer needs, but that were left out of the copy.
        for (const Step& request : answer_.requests) {
            const auto hasIt = [&request](const LogAnswer& each) {
                return each.request && each.request->command == request.command;
            };
            if (std::ranges::none_of(answers_, hasIt)) {
                out.push_back({say(sentenceOf(request))});
                out.push_back(commandParagraph(commandOf(request)));
            }
        }
    }

    void addRequestsWithoutSteps(Paragraphs& out) const
    {
        if (steps_.empty()) {
            addRequests(out);
        }
    }

    void addCaveats(Paragraphs& out) const
    {
        for (const Text& note : verdict_.startup.notes) {
            out.push_back({say(note)});
        }

        // `onlyEvidence` means that the case has server logs or settings, but no data files. `further` is then the step
        // that collects those.
        const bool asksForFiles = assessment_.coverage.onlyEvidence && assessment_.further;
        if (!verdict_.notChecked.empty()) {
            for (const std::string& paragraph : notCheckedParagraphs()) {
                out.push_back({paragraph, verdict_.complete ? Tone::Dim : Tone::Warning});
            }
            out.back().spare = asksForFiles && verdict_.notChecked.size() == 1 ? Spare::Aside : Spare::Never;
        }
        addRequestsWithoutSteps(out);
        if (asksForFiles) {
            out.push_back({say(assessment_.further->text)});
            out.push_back(commandParagraph(commandOf(*assessment_.further)));
        }
    }

    /// What was not checked. Each read error is long and ends in its own advice, so several are kept apart.
    std::vector<std::string> notCheckedParagraphs() const
    {
        const std::vector<Text>& unreadable = assessment_.coverage.unreadable;
        const auto quotesError = [&unreadable](const Text& gap) {
            return !gap.args.empty() && std::ranges::count(unreadable, gap) > 0;
        };

        std::vector<std::string> paragraphs(1);
        bool hasError = false;
        for (const Text& gap : verdict_.notChecked) {
            if (quotesError(gap) && std::exchange(hasError, true)) {
                paragraphs.emplace_back();
            }
            paragraphs.back() = spacedAfter(paragraphs.back(), say(gap));
        }
        return paragraphs;
    }

    std::string titleOfAllClear() const { return say(followedBy(answer_.allClear, layout_.safeStart)); }

    /// `shownNotes`: how many notes follow that are the real answer, rather than an aside.
    std::string allClear(std::size_t shownNotes) const
    {
        std::string text = titleOfAllClear();
        if (shownNotes > 0) { // a reader would stop at the all-clear
            text = spacedAfter(text, say(TR("However, the following notes may explain your symptoms.")));
            return shownNotes == notes_.size() ? text : spacedAfter(text, notesCount());
        }
        if (!answer_.afterAllClear.empty()) {
            text = spacedAfter(text, say(answer_.afterAllClear));
        }
        const std::string notes = notesCount();
        return notes.empty() ? text : spacedAfter(text, notes);
    }

    /// The all-clear and its caveats as one paragraph, for a screen that has no room for more.
    Paragraph shortestAllClear() const
    {
        std::string text = titleOfAllClear();
        for (const std::vector<Text>& caveats : {verdict_.startup.notes, verdict_.notChecked}) {
            text = caveats.empty() ? text : spacedAfter(text, joinedSentences(caveats));
        }
        return {notesCount().empty() ? text : spacedAfter(text, say(TR("See --verbose."))), Tone::Strong};
    }

    /// Everything was read, but one unknown fact decides whether something is lost.
    Paragraphs withOpenQuestions() const
    {
        Paragraphs out = whatWasRead();
        out.insert(out.end(), {{}, {say(answer_.allClear), Tone::Strong}});
        out.push_back(indentedParagraph(joinedSentences(verdict_.notChecked), Tone::Warning));
        if (answer_.requests.empty()) {
            out.push_back(indentedParagraph(say(verdict_.action.explanation), Tone::Plain));
            out.back().wraps = !out.back().text.ends_with("seglens-collect"); // half of that command would run too
        }

        out.push_back({});
        addRequestsWithoutSteps(out);
        addOffsetSummary(out);
        for (const Text& note : verdict_.startup.notes) {
            out.push_back({say(note)});
        }
        for (const CaseIncident* const note : notesWorthShowing(NoteInterest::Symptom, kMostNotes)) {
            out.push_back(noteParagraph(*note));
        }
        if (const std::string notes = notesCount(); !notes.empty()) {
            out.push_back({notes, Tone::Dim});
        }
        return fitted(std::move(out), kIncidentLines);
    }

    /// The notes of a screen without problems.
    struct ChosenNotes {
        std::vector<const CaseIncident*> shown = {};
        bool areTheAnswer = false; // rather than an aside to the all-clear
    };

    /// Notes that explain a symptom come first. Without one, notes of ever less interest will do.
    ChosenNotes chooseNotes() const
    {
        const bool onlyEvidence = assessment_.coverage.onlyEvidence;
        std::vector<const CaseIncident*> shown = notesWorthShowing(NoteInterest::Symptom, kMostNotes);
        // The notes are sorted by interest, and Symptom is the lowest that was asked for. So a symptom comes last.
        const bool explains = !shown.empty() && causeOf(*shown.back()).has(Trait::Symptom);
        // A lesser note is only there for want of an answer.
        if (!answers_.empty()) {
            return {.shown = std::move(shown), .areTheAnswer = explains};
        }
        if (!explains || onlyEvidence) {
            shown = notesWorthShowing(NoteInterest::Setting, onlyEvidence ? kMostNotes : 1);
        }
        if (shown.empty()) {
            shown = notesWorthShowing(NoteInterest::Overview, 2);
        }
        // Without data files, or with a symptom, the notes are the answer.
        return {.shown = std::move(shown), .areTheAnswer = onlyEvidence || explains};
    }

    /// Each note with its fix. Without any note, what else could be checked.
    Paragraphs noteParagraphs(const ChosenNotes& chosen) const
    {
        Paragraphs notes;
        for (const CaseIncident* const note : chosen.shown) {
            notes.push_back(noteParagraph(*note));
            if (causeOf(*note).has(Trait::Logged)) { // its quote can be long
                notes.back().spare = chosen.areTheAnswer ? Spare::Detail : Spare::Aside;
                notes.back().shorter = say(note->title);
            }

            // This note only says how the files got here, such as by copying a running broker, so no fix is shown.
            if (causeOf(*note).has(Trait::NamesSource)) {
                continue;
            }
            const bool answers = !assessment_.coverage.onlyEvidence && causeOf(*note).has(Trait::Logged);
            const Text fix = fixesOf(&assessment_).fixOf(causeOf(*note)).how;
            notes.push_back(indentedParagraph(say(fix), Tone::Plain, answers ? Spare::Detail : Spare::Aside));
        }

        const std::optional<Step>& further = assessment_.further;
        if (chosen.shown.empty() && further && verdict_.complete) {
            notes.push_back(
                {.text = spacedAfter(say(further->text), commandOf(*further)), .wraps = false, .spare = Spare::Aside});
        }
        return notes;
    }

    Paragraphs withoutProblems() const
    {
        const ChosenNotes chosen = chooseNotes();
        const Paragraphs notes = noteParagraphs(chosen);
        const auto addNotes = [&notes](Paragraphs& to) { to.insert(to.end(), notes.begin(), notes.end()); };
        if (!verdict_.complete && assessment_.coverage.isComplete() && !verdict_.action.explanation.empty()) {
            return withOpenQuestions();
        }

        Paragraphs out = whatWasRead();
        out.insert(out.end(), {{}, {allClear(chosen.areTheAnswer ? chosen.shown.size() : 0), Tone::Strong}});
        addOffsetSummary(out);
        if (chosen.areTheAnswer) {
            addNotes(out);
            addCaveats(out);
            return fitted(std::move(out), chosen.shown.empty() ? kHealthyLines : kIncidentLines);
        }

        addCaveats(out);
        addNotes(out);
        out = fitted(std::move(out), kHealthyLines, Spare::HowRead);
        if (heightOf(out) <= kHealthyLines || !verdict_.complete) {
            return out;
        }

        // The screen is still too tall, so the all-clear and its caveats become one paragraph.
        Paragraphs shortest = whatWasRead();
        shortest.push_back(shortestAllClear());
        addOffsetSummary(shortest, Spare::Never);
        addNotes(shortest);
        return fitted(std::move(shortest), kHealthyLines);
    }

    /// Many who get an all-clear only wanted to know what is on the disk. Where the screen is full, this line takes the
    /// place of the blank one, and then of the one that says how the paths were read.
    Paragraphs withInventoryHint(Paragraphs screen) const
    {
        // Follow-ups and recent deletions come next, and can be what the user asks about.
        if (layout_.inventoryCommand.empty() || !verdict_.complete || assessment_.deletions != nullptr ||
            !openFollowUps().empty()) {
            return screen;
        }
        const auto fits = [this](const Paragraphs& all) {
            return (layout_.columns == 0 ? all.size() : heightOf(all)) <= kHealthyLines;
        };

        Paragraphs longer = screen;
        const std::string line =
            say(TR("Size, retention and codec of each topic: %1"), {arg::words(layout_.inventoryCommand)});
        longer.push_back({.text = line, .wraps = false});
        if (!fits(longer)) {
            std::erase_if(longer, [](const Paragraph& each) { return each.text.empty(); });
        }
        if (!fits(longer)) {
            std::erase_if(longer, [](const Paragraph& each) { return each.spare == Spare::HowRead; });
        }
        return fits(longer) ? longer : screen;
    }

    /// The topic that the incident's reasons call the largest. Empty if they name none.
    std::string largestTopicIn(const CaseIncident& incident) const
    {
        const std::string reasons = joinedSentences(incident.why);
        for (const Finding& finding : assessment_.findings) {
            if (isAmong(finding.id, kLargestTopic) && reasons.find(say(finding.sentence)) != std::string::npos) {
                return finding.evidence.find("topic").value_or(TextArg()).text;
            }
        }
        return {};
    }

    /// For an incident about a full disk, says what fills it.
    void addDiskUse(Paragraphs& out, const CaseIncident& incident) const
    {
        const auto full = std::ranges::find_if(
            incident.findings, [this](std::size_t i) { return saysDiskIsFull(assessment_.findings[i]); });
        const std::vector<Text> use =
            full != incident.findings.end() && layout_.diskUseOf
                ? layout_.diskUseOf(assessment_.findings[*full].logDir, largestTopicIn(incident))
                : std::vector<Text>();
        if (!use.empty()) {
            out.push_back(indentedParagraph(joinedSentences(use), Tone::Plain));
        }
    }

    /// The id of the incident's cause, its file and position, and how many more places have it.
    std::string placeOf(const CaseIncident& incident) const
    {
        const Finding& cause = causeOf(incident);
        std::string place = findingPath(layout_.originOf(cause), cause);
        if (!place.empty() && !cause.places.empty()) {
            place = say(TR("%1, position %2"),
                        {arg::name(place), arg::byte(static_cast<std::int64_t>(cause.places.front().filePos))});
        }
        if (!incident.repeats.empty() && place.empty()) {
            place = say(TR("in %1 places"), {arg::count(std::ssize(incident.repeats) + 1)});
        } else if (!incident.repeats.empty()) {
            const TextArg more = counted(incident.repeats.size(), TR("and %1 more place"), TR("and %1 more places"));
            place = say(TR("%1, %2"), {arg::name(place), more});
        }
        return place.empty() ? cause.id : cause.id + "  " + place;
    }

    /// How many records a replica has lost, or else the first offset concerned. Empty if neither is known.
    std::string extentOf(const Finding& cause) const
    {
        const std::optional<TextArg> count = cause.facts.find(kPluralFact);
        if (count && cause.has(Trait::Replicas) && cause.severity == Severity::Loss) {
            return say(recordsPhrase(RecordCount::ofOffsets(count->number, !countsAtMost(cause))));
        }
        std::optional<TextArg> first = cause.evidence.find("firstMissing");
        if (!first && !cause.places.empty() && cause.places.front().offset) {
            first = arg::offset(cause.places.front().offset->value);
        }
        return first ? say(TR("offset %1"), {arg::offset(first->number)}) : "";
    }

    /// The other partitions of an incident that are not in the table, or its other entries of the log directory.
    struct OtherPlaces {
        struct Row {
            std::string path;
            const Finding* cause = nullptr;
        };
        std::vector<Text> names = {};
        std::vector<Row> rows = {}; // for the first few of `names`
        std::size_t pathWidth = 0;
        bool arePartitions = true;
    };

    OtherPlaces otherPlacesOf(const CaseIncident& incident) const
    {
        OtherPlaces places;
        if (isQuestionOfSource(incident)) {
            return places;
        }
        const auto nameOf = [](const Finding& each) {
            return each.partition().empty() ? each.file : lastName(each.partition());
        };
        places.arePartitions = !causeOf(incident).partition().empty();
        std::set<std::string> seen{nameOf(causeOf(incident)), ""};
        for (const LossRow& row : answer_.table.isShown() ? answer_.table.rows : std::span<const LossRow>()) {
            if (row.hasRecords() && row.incident == incident.index) {
                seen.insert(row.partition);
            }
        }
        for (const std::size_t i : incident.repeats) {
            const Finding& cause = assessment_.findings[i];
            const std::string name = nameOf(cause);
            if (!seen.insert(name).second) {
                continue;
            }
            places.names.push_back(sentence("%1", {arg::path(name)}));

            // Entries of one checkpoint file would all get the same row, so they are only named.
            const bool isOnlyAnEntry = cause.dir.empty() && extentOf(cause).empty();
            const bool haveEarlierOnesRows = places.rows.size() + 1 == places.names.size();
            if (places.rows.size() < kMostPlaceRows && haveEarlierOnesRows && !isOnlyAnEntry) {
                places.rows.push_back({findingPath(layout_.originOf(cause), cause), &cause});
                places.pathWidth = std::max(places.pathWidth, shownWidth(places.rows.back().path));
            }
        }
        return places;
    }

    Paragraph alsoInParagraph(const OtherPlaces& places, const std::vector<Text>& names, std::size_t most) const
    {
        const char* const words = places.arePartitions ? TR("Also in %1.") : TR("The same applies to %1.");
        return {
            .text = say(words, {arg::text(listPhrase(names, most))}), .tone = Tone::Dim, .lead = "    ", .indent = 4};
    }

    /// Adds a row for each of the first other partitions, and a sentence that names the rest.
    void addOtherPlaces(Paragraphs& out, const OtherPlaces& places) const
    {
        for (const OtherPlaces::Row& row : places.rows) {
            Paragraph line{.text = row.path, .tone = Tone::Dim, .lead = "    ", .wraps = false};
            if (const std::string extent = extentOf(*row.cause); !extent.empty()) {
                line.text.append(places.pathWidth + 2 - shownWidth(row.path), ' ').append(extent);
            }
            out.push_back(std::move(line));
        }

        if (places.names.size() > places.rows.size()) {
            const std::vector<Text> rest(places.names.begin() + std::ssize(places.rows), places.names.end());
            out.push_back(alsoInParagraph(places, rest, kMostPlaceNames));
        }
    }

    bool isQuestionOfSource(const CaseIncident& incident) const
    {
        return question_ != nullptr && incident.index == question_->incident;
    }

    void addQuestion(Paragraphs& out) const
    {
        out.push_back({});
        out.push_back({say(question_->question), Tone::Warning, say(TR("QUESTION")) + "  ", 2});
        out.push_back(indentedParagraph(say(TR("Some files are incomplete or disagree, as after a crash or in a "
                                               "copy of a running broker. Ask whoever made the copy.")),
                                        Tone::Plain));
        const auto asksForAnswer = [](const Step& step) {
            return step.kind == StepSpec::Check && step.command.empty();
        };
        const CrashSteps crashSteps =
            std::ranges::all_of(steps_, asksForAnswer) ? CrashSteps::OnRequest : CrashSteps::AfterCommonOnes;
        for (const Text& line : answerSentences(*question_, crashSteps)) {
            out.push_back(indentedParagraph(say(line), Tone::Plain));
        }
    }

    /// An objection stands above the steps, because it is about the files as they are before them.
    void addPermission(Paragraphs& out) const
    {
        if (const std::vector<Text>& sentences = answer_.permission; !sentences.empty()) {
            const bool isHeld = assessment_.startPermission.state() == StartState::Unsafe;
            out.push_back({joinedSentences(sentences), isHeld ? Tone::Warning : Tone::Plain});
        }
    }

    /// Only the details of incidents give way on a small screen. The steps are all listed, with the same numbers.
    void addSteps(Paragraphs& out) const
    {
        if (!steps_.empty()) {
            out.push_back({});
        }
        addPermission(out);
        if (!steps_.empty()) {
            out.push_back({say(listing_.title), Tone::Strong});
        }
        if (!listing_.onlyCopyNote.empty()) {
            out.push_back({.text = say(listing_.onlyCopyNote), .lead = " ", .indent = 1});
        }
        for (const AnswerStep& step : listing_.list) {
            addStep(out, step);
        }

        if (const Text& safeStart = answer_.safeStart; !safeStart.empty()) {
            out.insert(out.end(), {{}, {say(safeStart)}});
        }
        if (!steps_.empty()) {
            addRequests(out);
        }
    }

    void addStep(Paragraphs& out, const AnswerStep& step) const
    {
        const auto addBelow = [&](const Text& text, Tone tone = Tone::Plain, bool wraps = true) {
            if (!text.empty()) {
                out.push_back({.text = say(text), .tone = tone, .lead = "     ", .indent = 5, .wraps = wraps});
            }
        };
        const auto addCommand = [&](const std::string& command) {
            if (!command.empty()) {
                out.push_back(commandParagraph(say("%1", {arg::words(command)}), "       "));
            }
        };

        if (!step.heading.empty()) {
            out.push_back({.text = say(step.heading), .lead = " "});
        }
        out.push_back(stepParagraph(step));
        addBelow(step.note);
        for (const StepRun& run : step.runs) {
            addBelow(run.label);
            addCommand(run.command);
        }
        addBelow(step.setUp);
        addBelow(step.replays.empty() ? Text() : replayLabel());
        std::ranges::for_each(step.replays, addCommand);
        addBelow(step.noteWithCommand, Tone::Plain, /*wraps=*/false);
        addBelow(step.warning, Tone::Warning);
    }

    /// The likely cause has a line of its own, so that it is not read as part of the proof.
    void addReasons(Paragraphs& out, const CaseIncident& incident) const
    {
        const Finding& finding = causeOf(incident);
        const bool isMeaningOfQuote = finding.has(Trait::Logged);
        const Text cause = isMeaningOfQuote ? finding.cause : sentence(TR("Likely cause: %1"), {finding.cause});

        std::vector<Text> proof = incident.why;
        const bool isAmongReasons =
            std::erase_if(proof, [&cause](const Text& each) { return english(each) == english(cause); }) > 0;
        // Any other path may be quoted from the broker's settings.
        if (finding.has(Trait::Replicas) && !proof.empty()) {
            proof.front() = withPathsFrom(layout_.workingDir, proof.front());
        }
        if (!proof.empty()) {
            out.push_back(indentedParagraph(joinedSentences(proof), Tone::Plain));
        }
        if (!finding.cause.empty() && (isAmongReasons || &incident == problems_.front())) {
            out.push_back(indentedParagraph(say(cause), Tone::Plain));
        }
    }

    void addIncident(Paragraphs& out, const CaseIncident& incident) const
    {
        if (isQuestionOfSource(incident)) {
            addQuestion(out);
            return;
        }
        out.push_back({});
        out.push_back(titleParagraph(incident));
        addReasons(out, incident);
        addDiskUse(out, incident);
        out.push_back({.text = placeOf(incident), .tone = Tone::Dim, .lead = "  ", .wraps = false});
    }

    /// What follows the incidents and their steps.
    Paragraphs ending() const
    {
        Paragraphs out{{}};         // starts with a blank line
        if (question_ == nullptr) { // it would call offsets missing that a copy has only missed
            addOffsetSummary(out);
        }
        for (const Text& remark : answer_.remarks) {
            out.push_back({say(remark)});
        }

        // A failure that only the server log shows can have its cause in a note, such as a topic that was deleted.
        const bool isOnlyLogged = !problems_.empty() && causeOf(*problems_.front()).has(Trait::Logged);
        const NoteInterest least = isOnlyLogged ? NoteInterest::Symptom : NoteInterest::Mistake;
        for (const CaseIncident* const note : notesWorthShowing(least, 1)) {
            out.push_back(noteParagraph(*note));
        }

        addCaveats(out);
        if (const std::string notes = notesCount(); !notes.empty()) {
            out.push_back({notes, Tone::Dim});
        }
        return out.size() > 1 ? out : Paragraphs{};
    }

    /// Only the titles of the problems from `first` on.
    Paragraphs remainingTitles(std::size_t first) const
    {
        if (first == problems_.size()) {
            return {};
        }
        Paragraphs out{{}};
        for (std::size_t i = first; i < problems_.size(); ++i) {
            if (isQuestionOfSource(*problems_[i])) { // the steps wait for its answer
                addQuestion(out);
                out.push_back({});
            } else if (i < first + kMostBareTitles || costsRecords(problems_[i]->first.harm.kind) ||
                       isAtLeast(problems_[i]->first.severity, Severity::Loss)) {
                out.push_back(titleParagraph(*problems_[i]));
            }
        }
        if (layout_.detailsFollowSteps) {
            out.push_back({say(sentence(TR("The details of all further problems follow the steps."))), Tone::Dim});
            return out;
        }
        out.push_back(
            {say(problems_.size() - first == 1 ? TR("Add --limit %2 to see the details of %1 more problem.")
                                               : TR("Add --limit %2 to see the details of %1 more problems."),
                 {arg::count(static_cast<std::int64_t>(problems_.size() - first)), arg::number(std::ssize(problems_))}),
             Tone::Dim});
        return out;
    }

    /// The whole answer, if `top` shows the first `listed` incidents in full.
    Paragraphs completed(Paragraphs top, std::size_t listed) const
    {
        std::ranges::copy(remainingTitles(listed), std::back_inserter(top));
        addSteps(top);
        std::ranges::copy(ending(), std::back_inserter(top));
        return top;
    }

    /// Whether the first step of that answer would be off a terminal's first screen.
    bool hidesFirstStep(Paragraphs top, std::size_t listed) const
    {
        std::ranges::copy(remainingTitles(listed), std::back_inserter(top));
        addPermission(top);
        if (!listing_.onlyCopyNote.empty()) {
            top.push_back({say(listing_.onlyCopyNote)});
        }
        return layout_.columns > 0 && !steps_.empty() && heightOf(top) > kLinesBeforeSteps;
    }

    void addTable(Paragraphs& out, std::size_t mostRows) const
    {
        if (!answer_.table.isShown() || mostRows == 0) {
            return;
        }
        constexpr std::size_t kIndent = 2;
        const std::size_t width = layout_.columns > kIndent ? layout_.columns - kIndent : 0;
        for (std::string& line : lossLines(answer_.table, mostRows, width, layout_.say)) {
            out.push_back({.text = std::move(line), .lead = std::string(kIndent, ' '), .wraps = false});
        }
        if (const Text exportable = exportableSentence(answer_.table.total); !exportable.empty()) {
            out.push_back(indentedParagraph(say(exportable), Tone::Plain));
        }
    }

    bool showsFirstStep(const Paragraphs& screen) const
    {
        const auto steps = std::ranges::find(screen, say(listing_.title), &Paragraph::text);
        return layout_.columns == 0 || heightOf(Paragraphs(screen.begin(), steps)) <= kLinesBeforeSteps;
    }

    /// A long table gives up rows, and at last its place, if the answer then fits. With --limit, it has that many.
    Paragraphs withProblems() const
    {
        if (layout_.limit || answer_.table.partitions <= kFewPartitions) {
            return withProblemsAndTable(std::max<std::uint64_t>(layout_.limit.value_or(0), kMostLossRows));
        }

        // Many steps fit on no screen. The table then only leaves room for the first.
        std::size_t rowsAboveFirstStep = kFewestTableRows;
        for (const std::size_t rows : {kMostLossRows, kFewPartitions, kFewestTableRows, std::size_t{0}}) {
            Paragraphs screen = withProblemsAndTable(rows);
            if (!showsFirstStep(screen)) {
                continue;
            }
            if ((layout_.columns == 0 ? screen.size() : heightOf(screen)) <= kScreenLines) {
                return screen;
            }
            rowsAboveFirstStep = std::max(rowsAboveFirstStep, rows);
        }
        return withProblemsAndTable(rowsAboveFirstStep);
    }

    Paragraphs withProblemsAndTable(std::size_t tableRows) const
    {
        Paragraphs out = whatWasRead();
        const Headline& headline = answer_.headline;
        if (headline.isTotal) {
            out.push_back({});
            out.push_back(
                {say(headline.text.whole()), toneOf(headline.label.severity), say(headline.label.banner) + "  ", 2});
            addTable(out, tableRows);
        }

        // Without --limit, incidents are added for as long as they fit. The first one is always shown,
        // unless the total stands in its place.
        const bool mayFold = !layout_.limit;
        std::size_t listed = 0;
        for (; listed < std::min<std::uint64_t>(problems_.size(), layout_.limit.value_or(UINT64_MAX)); ++listed) {
            const std::size_t before = out.size();
            addIncident(out, *problems_[listed]);

            if (listed == 0 && !headline.isTotal) {
                addTable(out, tableRows);
            }
            const std::size_t beforePlaces = out.size();
            const OtherPlaces places = otherPlacesOf(*problems_[listed]);
            addOtherPlaces(out, places);
            if (mayFold && places.names.size() > kFewPlaceNames && hidesFirstStep(out, listed + 1)) {
                out.resize(beforePlaces);
                out.push_back(alsoInParagraph(places, places.names, kFewPlaceNames));
            }

            if (mayFold && (listed > 0 || headline.isTotal) &&
                (hidesFirstStep(out, listed + 1) || heightOf(completed(out, listed + 1)) > kScreenLines)) {
                out.resize(before);
                break;
            }
        }
        out = completed(std::move(out), listed);
        for (; layout_.detailsFollowSteps && listed < problems_.size(); ++listed) {
            addIncident(out, *problems_[listed]);
            addOtherPlaces(out, otherPlacesOf(*problems_[listed]));
        }
        return out;
    }

    const Assessment& assessment_;
    const Verdict& verdict_;
    const AnswerLayout& layout_;
    const Answer answer_;
    std::vector<LogAnswer> answers_; // to the lines of the server logs
    const SourceQuestion* question_; // null if nothing is asked
    const std::vector<Step>& steps_ = answer_.steps;
    AnswerSteps listing_; // of those
    const std::vector<const CaseIncident*>& problems_ = answer_.problems;
    std::vector<const CaseIncident*> notes_;
};

} // namespace

std::vector<std::string> wrapped(std::string_view text, std::size_t columns, const std::string& lead,
                                 std::size_t indent)
{
    if (columns == 0) {
        return {lead + std::string(text)};
    }

    std::vector<std::string> lines{lead};
    std::size_t width = shownWidth(lead);
    bool spaced = false; // whether a space came before the next word
    for (std::size_t start = 0; start < text.size();) {
        const std::string_view word = unbreakableStart(text.substr(start));
        if (start > 0 && width + (spaced ? 1 : 0) + shownWidth(word) > columns) {
            lines.emplace_back(indent, ' ');
            width = indent;
        } else if (spaced) {
            lines.back() += ' ';
            ++width;
        }
        lines.back() += word;
        width += shownWidth(word);
        start += word.size();
        spaced = start < text.size() && text[start] == ' ';
        start += spaced ? 1 : 0;
    }
    return lines;
}

std::vector<TonedLine> answerLines(const Assessment& assessment, const AnswerLayout& layout)
{
    return AnswerScreen(assessment, layout).lines();
}

} // namespace core
