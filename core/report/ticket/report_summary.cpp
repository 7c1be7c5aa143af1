// Gathers the content of page 1 from the report on a case. report_front.cpp lays it out.
//
// A case is everything that the user gave. Its assessment is the whole answer of the check, and the verdict is the
// rating with the headline. An incident is a group of findings with one cause: CaseIncident::first is its first
// occurrence, and `repeats` are those in other places. `Assessment::outlook` is the predicted next startup. The story
// tells of a repair that has been made.

#include <algorithm>

#include "core/base/whole_name.h"
#include "core/broker/fetch/fetch_effect.h"
#include "core/case/server_log/quote_text.h"
#include "core/diagnosis/answer_types/loss_words.h"
#include "core/diagnosis/catalogue/finding_sets.h"
#include "core/diagnosis/incidents/first_minutes.h"
#include "core/diagnosis/permission/permission_words.h"
#include "core/diagnosis/replicas/replica_phrases.h"
#include "core/io/path.h"
#include "core/report/command_output/log_answer_rows.h"
#include "core/report/ticket/follow_up_section.h"
#include "core/report/ticket/report_page.h"
#include "core/report/ticket/report_question.h"
#include "core/report/ticket/report_records.h"
#include "core/report/ticket/report_story.h"

namespace core {

namespace {

/// The CSS class of the verdict: the severity of the worst finding, or else one that suits the rating.
std::string verdictStyle(const Problem& problem)
{
    if (problem.severity) {
        return std::string(severityName(*problem.severity));
    }
    switch (problem.rating) {
    case Rating::Healthy:
        return "none";
    case Rating::Unknown:
        return "info";
    case Rating::Loss:
        return "loss";
    default:
        return "fatal";
    }
}

void addOrigin(FrontPage& page, const Report& report)
{
    constexpr std::size_t kMostHosts = 2;
    if (report.summary != nullptr && !report.summary->hosts.empty()) {
        const std::vector<std::string>& hosts = report.summary->hosts;
        std::vector<Text> names(hosts.size());
        std::ranges::transform(hosts, names.begin(),
                               [](const std::string& host) { return cell::asText(arg::path(host)); });
        page.origin.push_back(listPhrase(names, kMostHosts));
    }

    // During an upgrade no version is true of all brokers.
    const Text version = report.partitions.empty() ? Text() : versionPhrase(report.logDirs.front().broker);
    const auto hasVersion = [&version](const ReportLogDir& each) { return versionPhrase(each.broker) == version; };
    if (!version.empty() && std::ranges::all_of(report.logDirs, hasVersion)) {
        page.origin.push_back(version);
    }
}

void addWhatWasNotChecked(FrontPage& page, const Report& report)
{
    // An open question that decides the next startup already stands below the headline.
    if (!report.isOfEmptyLogDir) {
        page.openQuestions = report.verdict.notChecked;
    }
    std::erase_if(page.openQuestions, [&page](const Text& each) { return std::ranges::count(page.outlook, each) > 0; });

    // Rot shows in no file list, and without a step the page would leave its reader no way to find it.
    const auto isOfUnsentSegments = [](const Finding& each) { return isAmong(each.id, kLeftOutSegments); };
    const bool asksForNothing = page.steps.empty() && page.requests.empty();
    if (asksForNothing && std::ranges::any_of(report.assessment->findings, isOfUnsentSegments)) {
        page.openQuestions.push_back(sentence(
            TR("If a partition causes trouble, send it with the collector, or run seglens check on its host.")));
    }

    if (!report.hasLogs) {
        page.notChecked.push_back(sentence(TR("the server log")));
    }
    if (!report.partitions.empty() && report.brokers == 1) {
        page.notChecked.push_back(sentence(TR("other brokers")));
    }
    page.notChecked.push_back(sentence(TR("disks, network, clients")));
    page.notChecked.push_back(sentence(TR("later changes to the files")));
}

/// The page is the reply to an error, so it opens with the line that the headline explains, pasted or not.
std::vector<LogAnswer> answersOnFrontPage(const Assessment& assessment)
{
    const auto isOfHeadline = [](const LogAnswer& each) {
        return each.kind == LogAnswer::Kind::StillAProblem && each.incident == std::size_t{0};
    };
    std::vector<LogAnswer> answers = printedAnswers(assessment);
    const auto own = std::ranges::find_if(assessment.answers, isOfHeadline);
    if (own != assessment.answers.end() && std::ranges::none_of(answers, &LogAnswer::pasted)) {
        std::erase_if(answers, isOfHeadline);
        answers.insert(answers.begin(), *own);
    }
    answers.resize(shownAnswers(answers).size());
    return answers;
}

/// The row of records that a wrong offset index endangers says all that its incident would.
bool isToldByRecords(const FrontPage& page, const Finding& cause)
{
    if (cause.consumers == nullptr) { // the row then has no offsets, so only the incident names the segment
        return false;
    }
    const auto partition = std::ranges::find(page.records, lastName(cause.partition()), &PartitionRecords::name);
    // Records that also have a worse fate are not in that row.
    const auto skips = cause.consumers->total(FetchEffect::Kind::Skips);
    const auto hasThemAll = [&skips](const AffectedEntry& each) {
        return each.state == RecordState::Misindexed && (!skips || each.offsets.size() >= skips->records);
    };
    return cause.has(Trait::OffsetIndex) && cause.severity == Severity::Wrong && partition != page.records.end() &&
           std::ranges::any_of(partition->entries, hasThemAll);
}

/// The chain is about one partition, which a headline with a total does not single out.
void namePartitionInChain(FrontPage& page, const Finding& cause)
{
    if (page.records.size() < 2 || page.causes.links.empty() || cause.partition().empty()) {
        return;
    }
    const TextArg partition = arg::path(lastName(cause.partition()));
    Text& first = page.causes.links.front();
    if (!hasWholeName(english(page.headline) + ' ' + english(first), partition.text)) {
        first = sentence(TR("%1: %2"), {partition, first});
    }
}

void addProblemsOfCase(FrontPage& page, const Report& report)
{
    for (const ReportIncident& incident : report.incidents) {
        const CaseIncident& told = incident.told;
        if (!incident.isProblem()) {
            continue;
        }
        if (page.incidents.empty()) {
            const bool hasLogLine =
                std::ranges::count(page.answers, std::optional(told.index), &LogAnswer::incident) > 0;
            page.causes = causeChainOf(report, told, hasLogLine);
            page.headline = told.title;
            namePartitionInChain(page, incident.cause.finding);
        }
        page.incidents.push_back(
            {.first = told.first,
             .title = told.title,
             .proof = told.why.empty() ? Text() : told.why.front(),
             .inferred = told.inferred,
             .isShownElsewhere = page.causes.includes == told.index || isToldByRecords(page, incident.cause.finding)});
    }
}

void addStepsOfCase(FrontPage& page, const Report& report)
{
    const Assessment& assessment = *report.assessment;
    page.stepsAreForOrigin = assessment.stepsAreForOrigin;
    page.onlyCopyNote = assessment.onlyCopyNote;
    page.steps = assessment.steps;
    page.requests = assessment.requests;
    page.safeStart = permissionBelowSteps(assessment);

    // The page shortens local paths, also in commands, so it has to say where those work. The paths of the data come
    // first in `localPaths`, and all count from one folder.
    const bool shortensPaths = !report.showsPaths && !report.localPaths.empty() && report.localPaths.front().isData;
    if (shortensPaths && !assessment.stepsAreForOrigin) {
        page.whereToRun = sentence(TR("Paths in the commands are relative to the folder that contains %1."),
                                   {arg::path(report.localPaths.front().shown)});
    }
}

/// Adds the sentences below the headline, which say what it leaves open.
void addOutlook(FrontPage& page, const NextStartup& startup, const Assessment& assessment)
{
    const StartOutlook& outlook = assessment.outlook;
    const Severity worst = assessment.verdict.problem.severity.value_or(Severity::Info);
    const FigureSum discarded = sumOfFigure(assessment.verdict.affected(), LossFigure::Discarded);
    if (discarded.count() > 0 && page.incidents.empty()) {
        page.outlook.push_back(discardSentence(discarded));
    }
    // `possibleFailure` is for a log dir without its top-level files, whose last shutdown is unknown.
    if (!outlook.failure && !outlook.possibleFailure.empty()) {
        page.outlook.push_back(
            sentence(TR("Startup can fail after an unclean shutdown. %1"), {outlook.possibleFailure}));
    }

    // That a broker starts is no comfort if it then loses records.
    const bool isMilderThanLoss = !isAtLeast(worst, Severity::Loss);
    const std::vector<Text> permission = permissionAfterHeadline(assessment);
    std::ranges::copy(permission, std::back_inserter(page.outlook));
    if (permission.empty() && page.safeStart.empty() && startup.outcome != NextStartup::Outcome::Unknown &&
        isMilderThanLoss) {
        page.outlook.push_back(startup.sentence);
    }

    // `startup.notes` are the firstMinutesNotes() of the whole outlook. They are made again without the routine one.
    if (!startup.notes.empty()) {
        StartOutlook unusual = outlook;
        unusual.timedOutTransactions = 0; // the coordinator aborts those after every restart
        std::ranges::copy(firstMinutesNotes(unusual), std::back_inserter(page.outlook));
    }
}

} // namespace

// The headline is the first of these that applies:
//   - the question whether the files were copied from a running broker, if it stands for the first incident;
//   - "The files are repaired." or the like, from addStory(), if a repair has left the files healthy;
//   - the title of the first incident;
//   - the sentence of the verdict, if no incident is a problem.
// They are set in the reverse order, each over the one before.
FrontPage frontPageOf(const Report& report, const Translate& translate)
{
    const Verdict& verdict = report.verdict;
    FrontPage page{.subject = report.title,
                   .scope = report.assessment->summary,
                   .madeMs = report.madeMs,
                   .ticket = report.ticket,
                   .note = report.note,
                   .hasPayloads = report.payload != PayloadForm::Hidden || figuresShowContents(report),
                   .headline = sentenceOf(verdict.problem, translate),
                   .style = verdictStyle(verdict.problem)};

    if (report.summary != nullptr) {
        page.records = report.summary->partitions;
    }
    if (report.isOfEmptyLogDir) {
        page.headline = sentence(TR("The log directory is empty."));
    }
    page.deletions = report.assessment->deletions;
    page.answers = answersOnFrontPage(*report.assessment);
    addOrigin(page, report);
    addStepsOfCase(page, report);

    // Each of these builds on the ones before it.
    addProblemsOfCase(page, report);
    addOutlook(page, verdict.startup, *report.assessment);
    addStory(page, report, translate);
    addFollowUps(page, *report.assessment);
    addSourceQuestion(page, *report.assessment);
    addWhatWasNotChecked(page, report);

    // A further check runs on the author's files, and a report on a repair needs none.
    if (page.done.empty() && !page.stepsAreForOrigin) {
        page.further = report.assessment->further;
    }
    return page;
}

} // namespace core
