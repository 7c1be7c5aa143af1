#include "ui/overview/case_sections.h"

#include <QCoreApplication>

#include <algorithm>

#include "core/base/phrase.h"
#include "core/case/case_evidence.h"
#include "core/diagnosis/follow_up/follow_up_words.h"
#include "core/diagnosis/log_answers/recent_deletions.h"
#include "core/diagnosis/permission/permission_words.h"
#include "core/remedy/steps/case_fixes.h"
#include "core/remedy/steps/command_lines/case_commands.h"
#include "ui/document/names.h"
#include "ui/document/selection.h"
#include "ui/document/start_words.h"
#include "ui/widgets/words.h"

namespace ui {

namespace {

constexpr qsizetype kMostCaveats = 8;
constexpr std::size_t kMostFollowUpButtons = 3; // the next ones get theirs when these are marked as done

class CaseWords {
    Q_DECLARE_TR_FUNCTIONS(ui::Overview)
};

SectionOffer offerOfHealth(const char* name, const QString& text, const CaseAnswer& answer, const std::string& dir)
{
    return {name, text, [context = answer.context, place = decodedName(dir)] {
                context.selection.visit(place, {}, QStringLiteral("health"));
            }};
}

Look lookOfAnswer(const core::LogAnswer& line, const core::Assessment& assessment)
{
    if (line.kind == core::LogAnswer::Kind::Over) {
        return Look::Ok;
    }
    const bool hasIncident = line.incident && *line.incident < assessment.incidents.size();
    const bool isOpen = line.kind == core::LogAnswer::Kind::NotSent;
    return hasIncident && !isOpen ? lookOf(assessment.incidents[*line.incident].first.severity) : Look::Info;
}

/// A server log does not name its time zone, so its times are shown as they are written.
QString timeOfDeletion(const core::RecentDeletion& deletion)
{
    if (deletion.isServerLogTime) {
        return localized(deletion.shownTime());
    }
    return formatTime(deletion.time.value).section(u'.', 0, 0);
}

} // namespace

Section preliminarySection(const CaseAnswer& answer)
{
    if (!answer.worstSoFar) {
        return {};
    }
    const core::Finding& problem = *answer.worstSoFar;
    Section section{.name = "overview.preliminary",
                    .title = CaseWords::tr("Preliminary"),
                    .remark = CaseWords::tr("the worst problem so far")};
    section.add(localized(problem.sentence));

    const CaseReplica* const replica = answer.map->replicaOf(problem);
    if (replica != nullptr && !replica->foreign && answer.subject != nullptr) {
        const core::AssessOptions options;
        const core::Command check = core::CaseCommands(*answer.subject, options).checkOf({replica->name});
        section.link = offerOfHealth("preliminary.open", CaseWords::tr("Open the partition"), answer, replica->dir);
        section.add(CaseWords::tr("To get its steps now, check only this partition."));
        section.add(QString::fromStdString(core::render(check)), SectionLine::Style::Command);
    }
    return section;
}

Section logAnswerSection(const CaseAnswer& answer, const core::LogAnswer& line,
                         const std::function<void(std::size_t)>& reveal)
{
    Section section{.name = "overview.answer",
                    .title = CaseWords::tr("In your log"),
                    .remark = localized(line.origin),
                    .helpTopic = QString::fromStdString(line.message)};
    section.add(shownName(QString::fromStdString(line.line)), SectionLine::Style::Quote);
    section.lines.push_back({.text = localized(line.verdict),
                             .style = SectionLine::Style::Strong,
                             .remark = localized(core::fixesOf(answer.assessment.get()).explanationOf(line)),
                             .look = lookOfAnswer(line, *answer.assessment)});
    if (line.request) {
        section.add(QString::fromStdString(line.request->command), SectionLine::Style::Command);
    }

    // A line without a problem leads to the manual's entry for its message.
    using Kind = core::LogAnswer::Kind;
    if (line.incident && (line.kind == Kind::StillAProblem || line.kind == Kind::NotInFiles)) {
        section.link = {"answer.incident", CaseWords::tr("Show the problem"),
                        [reveal, incident = *line.incident] { reveal(incident); }};
    }
    return section;
}

Section permissionSection(const CaseAnswer& answer)
{
    // The steps can still ask to keep a broker stopped, or put a question in the place of a hold.
    if (!answer.hasSteps) {
        return {};
    }

    // The bar has the first objection to a start, though without its reason if the start is only not proven safe.
    const core::Assessment& assessment = *answer.assessment;
    const core::StartState state = core::toldPermission(assessment).state();
    const std::vector<core::Text> shown = core::shownPermission(assessment);
    QStringList sentences = localizedAll(shown);
    const bool isInBar = state != core::StartState::Safe || !assessment.verdict.problem.severity;
    if (isInBar && !shown.empty()) {
        sentences.removeFirst();
        if (const core::Text reason = core::phraseOf(shown.front()).rest;
            state == core::StartState::Unknown && !reason.empty()) {
            sentences.prepend(CaseWords::tr("Why the start is not proven safe: %1").arg(localized(reason)));
        }
    }
    sentences << localized(core::permissionBelowSteps(assessment));

    Section section{.name = "overview.permission"};
    section.add(paragraphOf(sentences), SectionLine::Style::SmallPrint);
    return section;
}

Section followUpSection(const CaseAnswer& answer)
{
    if (answer.followUps.empty()) {
        return {};
    }
    Section section{.name = "overview.followUps", .title = CaseWords::tr("Follow-up")};
    for (const core::Text& line : core::followUpLines(answer.followUps)) {
        section.add(localized(line));
    }

    const auto offerOf = [&answer](const std::string& dir) {
        return offerOfHealth("overview.followUp", CaseWords::tr("Open the partition"), answer, dir);
    };
    const std::span<const std::string> dirs = answer.followUpDirs;
    if (dirs.size() == 1) {
        section.link = offerOf(dirs.front());
        return section;
    }
    for (const std::string& dir : dirs.first(std::min(dirs.size(), kMostFollowUpButtons))) {
        section.lines.push_back({.text = answer.map->nameOf(dir), .button = offerOf(dir)});
    }
    return section;
}

Section deletionSection(const CaseAnswer& answer)
{
    const std::shared_ptr<const core::RecentDeletions>& deletions = answer.assessment->deletions;
    if (deletions == nullptr) {
        return {};
    }
    Section section{.name = "overview.deletions",
                    .title = CaseWords::tr("Recent deletions"),
                    .remark = localized(deletions->sources())};
    for (const core::RecentDeletion& deletion : deletions->lines) {
        section.lines.push_back({.text = localized(deletion.text), .caption = timeOfDeletion(deletion)});
    }

    if (const CaseReplica* const metadata = metadataLogIn(*answer.map)) {
        section.link = {"deletions.all", CaseWords::tr("All deleted topics"),
                        [context = answer.context, dir = metadata->dir] {
                            showFilteredRecords(context, dir, QStringLiteral("RemoveTopicRecord"));
                        }};
    }
    return section;
}

Section requestSection(const CaseAnswer& answer)
{
    const core::Assessment& assessment = *answer.assessment;
    Section section{.name = "overview.requests", .title = CaseWords::tr("Further files")};
    for (const core::Step& request : assessment.requests) {
        const auto asksTheSame = [&request](const core::LogAnswer& line) {
            return line.request && line.request->command == request.command;
        };
        const bool isStep = std::ranges::count(assessment.steps, request.command, &core::Step::command) > 0;
        if (!isStep && std::ranges::none_of(core::shownAnswers(assessment.answers), asksTheSame)) {
            section.add(localized(core::sentenceOf(request)));
            section.add(QString::fromStdString(request.command), SectionLine::Style::Command);
        }
    }

    // If only server logs or settings were opened, the command of `further` collects the data files.
    if (assessment.further && assessment.coverage.onlyEvidence) {
        section.add(localized(assessment.further->text));
        section.add(QString::fromStdString(assessment.further->command), SectionLine::Style::Command);
    }
    return section;
}

Section caveatSection(const CaseAnswer& answer)
{
    const core::Assessment& assessment = *answer.assessment;
    QStringList caveats{localized(assessment.onlyCopyNote)};

    // The bar counts the brokers and partitions, unless a warning or the question takes that place.
    const core::StartState start = core::toldPermission(assessment).state();
    if (start == core::StartState::Unsafe || assessment.question != nullptr) {
        caveats << localized(assessment.summary);
    } else if (answer.subject != nullptr && !answer.subject->evidence().logs.empty()) {
        caveats << localized(core::phraseOf(assessment.summary).rest); // which logs were read
    }

    caveats << localizedAll(assessment.verdict.startup.notes)
            << localizedAll(assessment.verdict.notChecked).mid(0, kMostCaveats) << localized(answer.takenAs);
    if (!assessment.verdict.problem.severity) {
        caveats << localizedAll(assessment.verdict.scope);
    }
    if (assessment.further && !assessment.coverage.onlyEvidence) {
        caveats << CaseWords::tr("If something is still wrong, add the broker's server log from the menu More.");
    }
    caveats.removeDuplicates();

    Section section{.name = "overview.caveats"};
    section.add(paragraphOf(caveats), SectionLine::Style::SmallPrint);
    return section;
}

} // namespace ui
