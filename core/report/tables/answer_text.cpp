#include "core/report/tables/answer_text.h"

#include <algorithm>
#include <array>
#include <cctype>
#include <fmt/format.h>

#include "core/base/escape.h"
#include "core/health/catalogue/finding_draft.h"
#include "core/health/replicas/replica_findings.h"
#include "core/offsets/account_text.h"
#include "core/report/tables/check_text.h"
#include "core/report/text/readable.h"

namespace core {

namespace {

constexpr std::size_t kHealthyLines = 5;
constexpr std::size_t kIncidentLines = 20;
constexpr std::size_t kScreenLines = 40;
constexpr std::size_t kMostBareTitles = 5;
constexpr std::size_t kMostNotes = 3;
constexpr std::size_t kMostPlaceRows = 8;
constexpr std::size_t kMostPlaceNames = 40;
/// What fits is measured at this width if the output is not wrapped.
constexpr std::size_t kAssumedColumns = 120;

/// What a screen that is too tall can do without, in the order in which it is left out.
enum class Spare : std::uint8_t { Table, Blank, Aside, HowRead, Detail, Place, Never };

struct Paragraph {
    std::string text = {};
    Tone tone = Tone::Plain;
    std::string lead = {};
    std::size_t indent = 0;
    bool wraps = true; // commands and paths are copied, so they stay on one line
    Spare spare = Spare::Never;
    std::string shorter = {}; // what remains of it then
};
using Paragraphs = std::vector<Paragraph>;

/// Chinese characters and their punctuation take three bytes and two columns.
bool startsWide(char lead)
{
    const auto byte = static_cast<std::uint8_t>(lead);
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

/// Chinese punctuation has its own space.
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

class AnswerScreen {
public:
    AnswerScreen(const Assessment& assessment, const AnswerLayout& layout)
        : assessment_(assessment)
        , verdict_(assessment.verdict)
        , layout_(layout)
    {
        for (const CaseIncident& incident : assessment.incidents) {
            (incident.first.kind == Incident::Kind::Problem ? problems_ : notes_).push_back(&incident);
        }
    }

    std::vector<TonedLine> lines() const
    {
        std::vector<TonedLine> out;
        for (const Paragraph& paragraph : problems_.empty() ? withoutProblems() : withProblems()) {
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

    /// The wording may add --lang to it.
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
        constexpr std::array kLabels{CORE_TEXT("core", "FATAL"),     CORE_TEXT("core", "OFFLINE"),
                                     CORE_TEXT("core", "DATA LOSS"), CORE_TEXT("core", "WRONG RESULTS"),
                                     CORE_TEXT("core", "DEGRADED"),  CORE_TEXT("core", "NOTE")};
        const Severity severity = incident.first.severity;
        const Text label = sentence(kLabels.at(static_cast<std::size_t>(severity)));
        return {say(incident.title), toneOf(severity),
                say(incident.inferred ? CORE_TEXT("core", "%1 (inferred)") : "%1", {arg::text(label)}) + "  ", 2};
    }

    Paragraph stepParagraph(const Step& step, std::size_t number, bool named) const
    {
        std::string text = say(step.loses.empty() ? "%1" : CORE_TEXT("core", "%1 What is lost: %2"),
                               {arg::text(step.text), arg::text(step.loses)});
        if (!step.command.empty() && step.loses.empty()) {
            endWithColon(text);
        }
        if (const std::string place = escapeName(lastName(step.partition));
            named && !step.isShared() && text.find(place) == std::string::npos) {
            text = say(CORE_TEXT("core", "%1: %2"), {arg::name(place), arg::words(text)});
        }
        const std::string lead = fmt::format("  {}. ", number);
        return {text, Tone::Plain, lead, lead.size()};
    }

    /// The rows of a terminal, which breaks a long command by itself.
    std::size_t heightOf(const Paragraphs& paragraphs) const
    {
        const std::size_t columns = layout_.columns > 0 ? layout_.columns : kAssumedColumns;
        std::size_t height = 0;
        for (const Paragraph& each : paragraphs) {
            for (const std::string& line : wrapped(each.text, each.wraps ? columns : 0, each.lead, each.indent)) {
                height += layout_.columns == 0 || line.empty() ? 1 : (shownWidth(line) + columns - 1) / columns;
            }
        }
        return height;
    }

    Paragraphs fitted(Paragraphs screen, std::size_t rows, Spare last = Spare::Place) const
    {
        const auto spareOf = [](const Paragraph& each) { return each.text.empty() ? Spare::Blank : each.spare; };
        for (const Spare spare :
             {Spare::Table, Spare::Blank, Spare::Aside, Spare::HowRead, Spare::Detail, Spare::Place}) {
            if (spare > last || heightOf(screen) <= rows) {
                break;
            }
            Paragraphs kept;
            for (Paragraph& each : screen) {
                if (spareOf(each) != spare) {
                    kept.push_back(std::move(each));
                } else if (!each.shorter.empty()) {
                    kept.push_back({each.shorter, each.tone, each.lead,
                                    std::max(each.indent, spare == Spare::Table ? each.lead.size() : 0)});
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
            out.push_back({.text = line, .spare = out.empty() ? Spare::Never : warns ? Spare::Place : Spare::HowRead});
        }
        return out;
    }

    /// Of a single partition. Someone who gave a folder that only happens to hold one can do without it.
    void addSum(Paragraphs& out, Spare ifWanted = Spare::Detail) const
    {
        if (assessment_.accounts.size() != 1 || assessment_.accounts.front().account.ranges.empty()) {
            return;
        }
        const ReplicaAccount& only = assessment_.accounts.front();
        Finding place;
        place.dir = only.name;
        place.input = static_cast<std::uint32_t>(only.input);
        const bool wanted = layout_.originOf(place).dir.empty() || !problems_.empty();
        out.push_back({.text = say(sumSentence(only.account)), .spare = wanted ? ifWanted : Spare::Aside});
    }

    /// A normal state that looks odd can be what the user asks about, but only if there is no problem.
    std::string notesCount() const
    {
        const auto normal = static_cast<std::size_t>(
            problems_.empty() ? std::ranges::count(assessment_.findings, true, &Finding::harmless) : 0);
        if (layout_.findingsListed || notes_.size() + normal == 0) {
            return {};
        }
        return say({{CORE_TEXT_N("core", "Add --verbose for %n minor details."), "Add --verbose for %n minor detail."},
                    {},
                    static_cast<std::int64_t>(notes_.size() + normal)});
    }

    const Finding& causeOf(const CaseIncident& incident) const { return assessment_.findings[incident.first.cause]; }

    /// In the order of how well a note may explain what the user saw.
    enum class Interest : std::uint8_t { Mistake, Symptom, Notice, Retention, Setting, Overview, None };

    Interest interestOf(const CaseIncident& note) const
    {
        const Finding& cause = causeOf(note);
        const bool ofSettings = cause.has(Trait::DependsOnSettings);
        if (layout_.findingsListed || cause.has(Trait::LimitsCoverage | Trait::Unsettled)) {
            return Interest::None;
        }
        if (cause.has(Trait::Symptom)) {
            return Interest::Symptom;
        }
        if (note.first.kind == Incident::Kind::Notice) {
            return ofSettings && cause.has(Trait::Topic) && cause.dir.empty() ? Interest::Mistake : Interest::Notice;
        }
        if (ofSettings && cause.titleFrom != nullptr && verdict_.startup.notes.empty()) {
            return Interest::Retention;
        }
        // Someone who adds a log has a complaint.
        const bool complains = !assessment_.further || assessment_.coverage.onlyEvidence;
        if (complains && cause.has(Trait::Overview)) {
            return Interest::Overview;
        }
        return ofSettings && complains && cause.has(Trait::Topic) && cause.dir.empty() ? Interest::Setting
                                                                                       : Interest::None;
    }

    std::vector<const CaseIncident*> notesWorthShowing(Interest least, std::size_t most) const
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
        return {named ? words : dir + ": " + words, Tone::Plain, say(CORE_TEXT("core", "NOTE")) + "  ", 2};
    }

    void addCaveats(Paragraphs& out) const
    {
        for (const Text& note : verdict_.startup.notes) {
            out.push_back({say(note)});
        }
        const bool asksForFiles = assessment_.coverage.onlyEvidence && assessment_.further;
        if (!verdict_.notChecked.empty()) {
            out.push_back({joinedSentences(notChecked()), verdict_.complete ? Tone::Dim : Tone::Warning});
            out.back().spare = asksForFiles && verdict_.notChecked.size() == 1 ? Spare::Aside : Spare::Never;
        }
        if (asksForFiles) {
            out.push_back({say(assessment_.further->text)});
            out.push_back({commandOf(*assessment_.further), Tone::Strong, "  ", 0, false});
        }
    }

    /// With the option that reads more. The window has a button for that.
    std::vector<Text> notChecked() const
    {
        std::vector<Text> gaps = verdict_.notChecked;
        if (assessment_.coverage.undecodedPartitions > 0) {
            gaps.push_back(sentence(CORE_TEXT("core", "Use --depth decode to decode all records.")));
        }
        return gaps;
    }

    std::string scopedTitle() const
    {
        const std::string title = say(CORE_TEXT("core", "%1."), {arg::text(verdict_.problem.title)});
        const bool hasScope = verdict_.complete && !verdict_.scope.empty();
        return hasScope ? spacedAfter(title, joinedSentences(verdict_.scope)) : title;
    }

    /// `shownNotes` are the answer, rather than an aside.
    std::string allClear(std::size_t shownNotes) const
    {
        std::string text = scopedTitle();
        if (shownNotes > 0) { // a reader would stop at the all-clear
            text = spacedAfter(text, say(CORE_TEXT("core", "But the following may explain what you see.")));
            return shownNotes == notes_.size() ? text : spacedAfter(text, notesCount());
        }
        if (verdict_.startup.rating == Rating::Healthy && !layout_.loader.empty() && verdict_.complete) {
            text = spacedAfter(text, say(assessment_.outlook.clean
                                             ? CORE_TEXT("core", "%1 can load these files.")
                                             : CORE_TEXT("core", "%1 can load these files after log recovery."),
                                         {arg::name(layout_.loader)}));
        } else if (!verdict_.complete && !verdict_.action.explanation.empty()) {
            text = spacedAfter(text, say(verdict_.action.explanation));
        }
        const std::string notes = notesCount();
        return notes.empty() ? text : spacedAfter(text, notes);
    }

    /// The all-clear and its caveats as one paragraph, for a screen that has no room for more.
    Paragraph shortestAllClear() const
    {
        std::string text = scopedTitle();
        for (const std::vector<Text>& caveats : {verdict_.startup.notes, notChecked()}) {
            text = caveats.empty() ? text : spacedAfter(text, joinedSentences(caveats));
        }
        return {notesCount().empty() ? text : spacedAfter(text, say(CORE_TEXT("core", "See --verbose."))),
                Tone::Strong};
    }

    /// Everything was read, but one unknown fact decides whether something is lost.
    Paragraphs withOpenQuestions() const
    {
        Paragraphs out = whatWasRead();
        out.insert(out.end(), {{}, {scopedTitle(), Tone::Strong}});
        out.push_back({joinedSentences(notChecked()), Tone::Warning, "  ", 2});
        out.push_back({say(verdict_.action.explanation), Tone::Plain, "  ", 2});
        out.push_back({});
        addSum(out);
        for (const Text& note : verdict_.startup.notes) {
            out.push_back({say(note)});
        }
        for (const CaseIncident* const note : notesWorthShowing(Interest::Symptom, kMostNotes)) {
            out.push_back(noteParagraph(*note));
        }
        if (const std::string notes = notesCount(); !notes.empty()) {
            out.push_back({notes, Tone::Dim});
        }
        return fitted(std::move(out), kIncidentLines);
    }

    Paragraphs withoutProblems() const
    {
        // Without data files, or with a symptom, the notes are the answer.
        const bool onlyEvidence = assessment_.coverage.onlyEvidence;
        std::vector<const CaseIncident*> shown = notesWorthShowing(Interest::Symptom, kMostNotes);
        const bool explains = !shown.empty() && causeOf(*shown.back()).has(Trait::Symptom);
        if (!explains || onlyEvidence) {
            shown = notesWorthShowing(Interest::Setting, onlyEvidence ? kMostNotes : 1);
        }
        if (shown.empty()) {
            shown = notesWorthShowing(Interest::Overview, 2);
        }
        Paragraphs notes;
        for (const CaseIncident* const note : shown) {
            notes.push_back(noteParagraph(*note));
            if (causeOf(*note).has(Trait::Logged)) { // its quote can be long
                notes.back().spare = onlyEvidence || explains ? Spare::Detail : Spare::Aside;
                notes.back().shorter = say(note->title);
            }
            const bool answers = !onlyEvidence && causeOf(*note).has(Trait::Logged);
            notes.push_back(
                {say(causeOf(*note).repair.how), Tone::Plain, "  ", 2, true, answers ? Spare::Detail : Spare::Aside});
        }
        if (const std::optional<Step>& further = assessment_.further; shown.empty() && further && verdict_.complete) {
            notes.push_back(
                {spacedAfter(say(further->text), commandOf(*further)), Tone::Plain, "", 0, false, Spare::Aside});
        }
        if (!verdict_.complete && assessment_.coverage.isComplete() && !verdict_.action.explanation.empty()) {
            return withOpenQuestions();
        }
        Paragraphs out = whatWasRead();
        out.insert(out.end(), {{}, {allClear(onlyEvidence || explains ? shown.size() : 0), Tone::Strong}});
        addSum(out);
        const auto addNotes = [&notes](Paragraphs& to) { to.insert(to.end(), notes.begin(), notes.end()); };
        if (onlyEvidence || explains) {
            addNotes(out);
            addCaveats(out);
            return fitted(std::move(out), shown.empty() ? kHealthyLines : kIncidentLines);
        }
        addCaveats(out);
        addNotes(out);
        out = fitted(std::move(out), kHealthyLines, Spare::HowRead);
        if (heightOf(out) <= kHealthyLines || !verdict_.complete) {
            return out;
        }
        Paragraphs shortest = whatWasRead();
        shortest.push_back(shortestAllClear());
        addSum(shortest, Spare::Never);
        addNotes(shortest);
        return fitted(std::move(shortest), kHealthyLines);
    }

    std::string placeOf(const CaseIncident& incident) const
    {
        const Finding& cause = causeOf(incident);
        std::string place = findingPath(layout_.originOf(cause), cause);
        if (!place.empty() && !cause.places.empty()) {
            place = say(CORE_TEXT("core", "%1, position %2"),
                        {arg::name(place), arg::byte(static_cast<std::int64_t>(cause.places.front().filePos))});
        }
        if (!incident.repeats.empty()) {
            const TextArg more = counted(incident.repeats.size(), CORE_TEXT("core", "and %1 more place"),
                                         CORE_TEXT("core", "and %1 more places"));
            place = say(place.empty() ? "%2" : CORE_TEXT("core", "%1, %2"), {arg::name(place), more});
        }
        return place.empty() ? cause.id : cause.id + "  " + place;
    }

    std::string extentOf(const Finding& cause) const
    {
        const std::optional<TextArg> count = cause.facts.find(kPluralFact);
        if (count && cause.has(Trait::Replicas) && cause.severity == Severity::Loss) {
            return say({{CORE_TEXT_N("core", "%n records"), "%n record"}, {}, count->number});
        }
        std::optional<TextArg> first = cause.evidence.find("firstMissing");
        if (!first && !cause.places.empty() && cause.places.front().offset) {
            first = arg::offset(cause.places.front().offset->value);
        }
        return first ? say(CORE_TEXT("core", "offset %1"), {arg::offset(first->number)}) : "";
    }

    /// The other partitions of an incident, one to a row.
    void addOtherPlaces(Paragraphs& out, const CaseIncident& incident) const
    {
        std::set<std::string> seen{lastName(causeOf(incident).partition()), ""};
        std::vector<std::pair<std::string, const Finding*>> rows;
        std::vector<Text> names;
        std::size_t width = 0;
        for (const std::size_t i : incident.repeats) {
            const Finding& cause = assessment_.findings[i];
            if (const std::string name = lastName(cause.partition()); seen.insert(name).second) {
                names.push_back(sentence("%1", {arg::path(name)}));
                if (rows.size() < kMostPlaceRows) {
                    width = std::max(
                        width,
                        shownWidth(rows.emplace_back(findingPath(layout_.originOf(cause), cause), &cause).first));
                }
            }
        }
        const auto list = [this](const std::vector<Text>& some) {
            return say(CORE_TEXT("core", "Also in %1."), {arg::text(listPhrase(some, kMostPlaceNames))});
        };
        for (const auto& [path, cause] : rows) {
            const std::string extent = extentOf(*cause);
            out.push_back({extent.empty() ? path : std::string(path).append(width + 2 - shownWidth(path), ' ') + extent,
                           Tone::Dim, "    ", 0, false, Spare::Table, cause == rows.front().second ? list(names) : ""});
        }
        if (names.size() > rows.size()) {
            out.push_back(
                {list({names.begin() + std::ssize(rows), names.end()}), Tone::Dim, "    ", 4, true, Spare::Table});
        }
    }

    /// Steps that stop or repair a broker serve several incidents, so all steps then follow them as one list.
    bool hasOneList() const
    {
        return problems_.size() > 1 && std::ranges::any_of(assessment_.steps, [](const Step& step) {
                   return step.kind == StepSpec::Stop || step.kind == StepSpec::Repair;
               });
    }

    template <class Wanted>
    void addSteps(Paragraphs& out, const Wanted& wanted) const
    {
        std::size_t number = 0;
        for (const Step& step : assessment_.steps) {
            if (wanted(step)) {
                out.push_back(stepParagraph(step, ++number, hasOneList()));
                if (!step.command.empty()) {
                    out.push_back({commandOf(step), Tone::Strong, "       ", 0, false});
                }
            }
        }
    }

    void addIncident(Paragraphs& out, const CaseIncident& incident) const
    {
        out.push_back({});
        out.push_back(titleParagraph(incident));
        if (!incident.why.empty()) {
            out.push_back(
                {joinedSentences(incident.why), Tone::Plain, "  ", 2, true, Spare::Detail, say(incident.why.front())});
        }
        out.push_back({placeOf(incident), Tone::Dim, "  ", 0, false, Spare::Place});
        addOtherPlaces(out, incident);
        Paragraphs steps{{}};
        addSteps(steps, [&](const Step& step) {
            return !hasOneList() && step.incidents.front() == incident.index &&
                   (problems_.size() == 1 || step.kind != StepSpec::Check);
        });
        if (steps.size() > 1) {
            out.insert(out.end(), steps.begin(), steps.end());
        }
    }

    /// What the predicted startup adds to the titles.
    void addStartup(Paragraphs& out) const
    {
        const NextStartup& startup = verdict_.startup;
        const StartOutlook& outlook = assessment_.outlook;
        const bool told =
            readable(problems_.front()->title).find(' ' + readableCount(outlook.lostRecords) + " record") !=
            std::string::npos;
        if (outlook.lostRecords > 0 ? !told && !assessment_.losesOnlyInReplicaIncidents() : outlook.recordsAtRisk > 0) {
            out.push_back({say(startup.lossSentence), Tone::Warning});
        }
        if (!outlook.failure && !outlook.possibleFailure.empty()) {
            out.push_back({say(CORE_TEXT("core", "Startup can fail after an unclean shutdown. %1"),
                               {arg::text(outlook.possibleFailure)})});
        }
        if (outlook.failure && outlook.retry == StartPrediction::Outcome::Started && startup.details.size() > 1) {
            out.push_back({say(startup.details.back())});
        }
    }

    Paragraphs ending() const
    {
        Paragraphs out{{}};
        const auto checked = std::ranges::find(assessment_.steps, StepSpec::Check, &Step::kind);
        if (problems_.size() > 1 && !hasOneList() && checked != assessment_.steps.end()) {
            const Step& check = *checked;
            std::string text = say(check.text);
            text.front() = static_cast<char>(std::tolower(static_cast<unsigned char>(text.front())));
            if (!check.command.empty()) {
                endWithColon(text);
            }
            out.push_back({say(CORE_TEXT("core", "After these steps, %1"), {arg::words(text)})});
            if (!check.command.empty()) {
                out.push_back({commandOf(check), Tone::Strong, "  ", 0, false});
            }
        }
        addSum(out);
        addStartup(out);
        for (const CaseIncident* const note : notesWorthShowing(Interest::Mistake, 1)) {
            out.push_back(noteParagraph(*note));
            out.back().spare = Spare::Detail;
        }
        addCaveats(out);
        if (const std::string notes = notesCount(); !notes.empty()) {
            out.push_back({notes, Tone::Dim});
        }
        return out.size() > 1 ? out : Paragraphs{};
    }

    /// Only the titles of the problems from `first` on.
    Paragraphs remaining(std::size_t first) const
    {
        if (first == problems_.size()) {
            return {};
        }
        Paragraphs out{{}};
        for (std::size_t i = first; i < std::min(problems_.size(), first + kMostBareTitles); ++i) {
            out.push_back(titleParagraph(*problems_[i]));
        }
        out.push_back(
            {say(problems_.size() - first == 1
                     ? CORE_TEXT("core", "Add --limit %2 to see the details of %1 more problem.")
                     : CORE_TEXT("core", "Add --limit %2 to see the details of %1 more problems."),
                 {arg::count(static_cast<std::int64_t>(problems_.size() - first)), arg::number(std::ssize(problems_))}),
             Tone::Dim});
        return out;
    }

    Paragraphs withProblems() const
    {
        const Paragraphs end = ending();
        const auto completed = [&](Paragraphs screen, std::size_t listed) {
            std::ranges::copy(remaining(listed), std::back_inserter(screen));
            if (hasOneList()) {
                screen.insert(screen.end(), {{}, {say(CORE_TEXT("core", "What to do")), Tone::Strong}});
                addSteps(screen, [listed](const Step& step) { return step.isListed(listed); });
            }
            std::ranges::copy(end, std::back_inserter(screen));
            return screen;
        };
        Paragraphs out = whatWasRead();
        std::size_t listed = 0;
        for (; listed < std::min<std::uint64_t>(problems_.size(), layout_.limit.value_or(UINT64_MAX)); ++listed) {
            const std::size_t before = out.size();
            addIncident(out, *problems_[listed]);
            if (listed > 0 && !layout_.limit && heightOf(completed(out, listed + 1)) > kScreenLines) {
                out.resize(before);
                break;
            }
        }
        out = completed(std::move(out), listed);
        return problems_.size() == 1 ? fitted(std::move(out), kIncidentLines) : out;
    }

    const Assessment& assessment_;
    const Verdict& verdict_;
    const AnswerLayout& layout_;
    std::vector<const CaseIncident*> problems_;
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
    bool spaced = false;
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
