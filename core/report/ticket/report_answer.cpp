// A case is everything that the user gave. An incident is a group of findings with one cause. The story tells of a
// repair that has been made, and takes the headline if that has left no problem.

#include "core/report/ticket/report_answer.h"

#include <algorithm>

#include "core/base/whole_name.h"
#include "core/broker/fetch/fetch_effect.h"
#include "core/case/server_log/quote_text.h"
#include "core/diagnosis/answer_types/repair_command.h"
#include "core/diagnosis/answer_types/step_command.h"
#include "core/diagnosis/catalogue/finding_sets.h"
#include "core/diagnosis/replicas/replica_phrases.h"
#include "core/io/path.h"
#include "core/remedy/steps/procedure/repair_words.h"
#include "core/report/command_output/log_answer_rows.h"
#include "core/report/ticket/follow_up_section.h"
#include "core/report/ticket/report_records.h"
#include "core/report/ticket/report_story.h"

namespace core {

namespace {

void addOrigin(ReportHead& head, const Report& report)
{
    constexpr std::size_t kMostHosts = 2;
    if (report.summary != nullptr && !report.summary->hosts.empty()) {
        const std::vector<std::string>& hosts = report.summary->hosts;
        std::vector<Text> names(hosts.size());
        std::ranges::transform(hosts, names.begin(),
                               [](const std::string& host) { return cell::asText(arg::path(host)); });
        head.origin.push_back(listPhrase(names, kMostHosts));
    }

    // During an upgrade no version is true of all brokers.
    const Text version = report.partitions.empty() ? Text() : versionPhrase(report.logDirs.front().broker);
    const auto hasVersion = [&version](const ReportLogDir& each) { return versionPhrase(each.broker) == version; };
    if (!version.empty() && std::ranges::all_of(report.logDirs, hasVersion)) {
        head.origin.push_back(version);
    }
}

void addWhatWasNotChecked(ReportAnswer& answer, const Report& report)
{
    if (report.isOfEmptyLogDir) {
        answer.limits.clear();
    }

    // Rot shows in no file list, and without a step the page would leave its reader no way to find it.
    const auto isOfUnsentSegments = [](const Finding& each) { return isAmong(each.id, kLeftOutSegments); };
    const bool asksForNothing = answer.steps.empty() && answer.requests.empty();
    if (asksForNothing && std::ranges::any_of(report.assessment->findings, isOfUnsentSegments)) {
        answer.limits.push_back(sentence(
            TR("If a partition causes trouble, send it with the collector, or run seglens check on its host.")));
    }

    if (!report.hasLogs) {
        answer.notChecked.push_back(sentence(TR("the server log")));
    }
    if (!report.partitions.empty() && report.brokers == 1) {
        answer.notChecked.push_back(sentence(TR("other brokers")));
    }
    answer.notChecked.push_back(sentence(TR("disks, network, clients")));
    answer.notChecked.push_back(sentence(TR("later changes to the files")));
}

/// The page is the reply to an error, so it opens with the line that the headline explains, pasted or not.
std::vector<LogAnswer> answersOnFirstPage(const Assessment& assessment)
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
bool isToldByRecords(const ReportAnswer& answer, const Finding& cause)
{
    if (cause.consumers == nullptr) { // the row then has no offsets, so only the incident names the segment
        return false;
    }
    const auto partition = std::ranges::find(answer.records, lastName(cause.partition()), &PartitionRecords::name);
    // Records that also have a worse fate are not in that row.
    const auto skips = cause.consumers->total(FetchEffect::Kind::Skips);
    const auto hasThemAll = [&skips](const AffectedEntry& each) {
        return each.state == RecordState::Misindexed && (!skips || each.offsets.size() >= skips->records);
    };
    return cause.has(Trait::OffsetIndex) && cause.severity == Severity::Wrong && partition != answer.records.end() &&
           std::ranges::any_of(partition->entries, hasThemAll);
}

/// The chain is about one partition, which a headline with a total does not single out.
void namePartitionInChain(ReportAnswer& answer, const Finding& cause)
{
    if (answer.records.size() < 2 || answer.causes.links.empty() || cause.partition().empty()) {
        return;
    }
    const TextArg partition = arg::path(lastName(cause.partition()));
    Text& first = answer.causes.links.front();
    if (!hasWholeName(english(answer.headline.text.lead) + ' ' + english(first), partition.text)) {
        first = sentence(TR("%1: %2"), {partition, first});
    }
}

void addProblemsOfCase(ReportAnswer& answer, const Report& report)
{
    if (answer.explainsFirstProblem()) {
        const CaseIncident& first = *answer.problems.front();
        const bool hasLogLine =
            std::ranges::count(answer.logAnswers, std::optional(first.index), &LogAnswer::incident) > 0;
        answer.causes = causeChainOf(report, first, hasLogLine);
        namePartitionInChain(answer, report.assessment->findings[first.first.cause]);
    }
    for (const CaseIncident* const problem : answer.problems) {
        const Finding& cause = report.assessment->findings[problem->first.cause];
        if (answer.causes.includes == problem->index || (!answer.table.isShown() && isToldByRecords(answer, cause))) {
            answer.toldElsewhere.insert(problem->index);
        }
    }
}

/// Only if all of one broker was read, and each problem has its partition.
Text intactPartitionsSentence(const ReportAnswer& answer, const Report& report)
{
    const auto hasProblem = [](const ReportFinding& each) { return isProblem(each.finding); };
    if (!answer.table.isShown() || !report.verdict.complete || report.brokers > 1 ||
        std::ranges::any_of(report.rootFindings, hasProblem) || answer.table.total.lost.isOpen()) {
        return {};
    }
    const std::int64_t intact = std::ranges::count_if(report.partitions, [&](const ReportPartition& each) {
        return std::ranges::none_of(each.findings, hasProblem) &&
               report.assessment->verdict.affected().find(each.localDir) == nullptr;
    });
    return intact > 0
               ? Text{{TR_N("The other %n partitions are intact."), "The other partition is intact."}, {}, intact}
               : Text();
}

bool runsSeglensHere(const AnswerStep& step)
{
    return std::ranges::any_of(step.sources, [](const Step& each) {
        return !each.hostOfBroker && commandOfStep(each).tool == Command::Tool::Seglens;
    });
}

void addWhereToRun(ReportAnswer& answer, const Report& report)
{
    // The page shortens local paths, also in commands, so it has to say where those work. The paths of the data come
    // first in `localPaths`, and all count from one folder.
    const bool shortensPaths = !report.showsPaths && !report.localPaths.empty() && report.localPaths.front().isData;
    if (shortensPaths && !answer.stepsAreForOrigin && std::ranges::any_of(answer.listed.list, runsSeglensHere)) {
        answer.whereToRun = sentence(TR("Paths in the commands are relative to the folder that contains %1."),
                                     {arg::path(report.localPaths.front().shown)});
    }

    for (const LocalPath& path : report.localPaths) {
        const auto names = [&path](const Step& step) {
            return step.repair != nullptr && std::ranges::count(step.repair->replicas, path.whole) > 0;
        };
        if (path.isPlaceholder && !report.showsPaths && std::ranges::any_of(report.assessment->steps, names)) {
            const Text meaning = sentence(TR("%1 stands for %2"), {arg::name(path.shown), addedCopyPhrase(path.whole)});
            answer.whereToRun = followedBy(answer.whereToRun, sentence(TR("%1."), {meaning}));
        }
    }
}

} // namespace

ReportAnswer::ReportAnswer(const Assessment& assessment, const Translate& translate)
    : Answer(answerOf(assessment, {.reader = AnswerReader::Report, .translate = translate}))
    , deletions(assessment.deletions)
{
    if (explainsFirstProblem()) {
        toldElsewhere.insert(problems.front()->index);
    }
    if (assessment.question != nullptr) {
        toldElsewhere.insert(assessment.question->incident);
    }
    for (const LossRow& row : table.isShown() ? table.rows : std::span<const LossRow>()) {
        // Nothing in a row says that a start can be the cause.
        if (row.hasRecords() && row.label.harm != ProblemHarm::ImminentLoss && row.label.harm != ProblemHarm::Outage) {
            toldElsewhere.insert(row.incident);
        }
    }
}

void ReportAnswer::listSteps(const Assessment& assessment, const std::optional<Step>& further)
{
    std::vector<Step> all = steps;
    if (further) {
        all.push_back(*further);
    }
    listed = answerStepsOf(assessment, all, {.reader = AnswerReader::Report, .followRepair = !story.done.empty()});
}

ReportHead headOfReport(const Report& report)
{
    ReportHead head{.subject = report.title,
                    .scope = report.assessment->summary,
                    .madeMs = report.madeMs,
                    .ticket = report.ticket,
                    .note = report.note,
                    .hasPayloads = report.payload != PayloadForm::Hidden || figuresShowContents(report)};
    addOrigin(head, report);
    return head;
}

ReportAnswer answerOfReport(const Report& report, const Translate& translate)
{
    ReportAnswer answer(*report.assessment, translate);
    answer.problemsOutside = report.problemsOutside;
    if (report.summary != nullptr) {
        answer.records = report.summary->partitions;
    }
    if (report.isOfEmptyLogDir) {
        answer.headline.text = {sentence(TR("The log directory is empty."))};
    }
    answer.logAnswers = answersOnFirstPage(*report.assessment);

    // Each of these builds on the ones before it.
    addProblemsOfCase(answer, report);
    if (const Text intact = intactPartitionsSentence(answer, report); !intact.empty()) {
        answer.remarks.push_back(intact);
    }
    addStory(answer, report);
    addFollowUps(answer, *report.assessment);
    addWhatWasNotChecked(answer, report);

    // A further check runs on the author's files, and a report on a repair needs none.
    const bool offersFurtherCheck = answer.story.done.empty() && !answer.stepsAreForOrigin;
    answer.listSteps(*report.assessment, offersFurtherCheck ? report.assessment->further : std::nullopt);
    addWhereToRun(answer, report);
    return answer;
}

} // namespace core
