#include "core/diagnosis/answer/answer.h"

#include <algorithm>
#include <set>

#include "core/diagnosis/answer_types/loss_words.h"
#include "core/diagnosis/follow_up/follow_up.h"
#include "core/diagnosis/headlines/source_question.h"
#include "core/diagnosis/incidents/first_minutes.h"
#include "core/diagnosis/permission/permission_words.h"

namespace core {

namespace {

/// A narrower scope has the steps that serve one of its problems. Those for the brokers' hosts are one procedure.
std::vector<Step> stepsInScope(const Assessment& assessment, const Answer& answer, const AnswerRequest& request)
{
    if (request.reader == AnswerReader::Report) {
        return assessment.steps;
    }
    // A start that needs proof has steps without any problem.
    if (request.scope && answer.problems.empty() && assessment.verdict.problem.severity) {
        return {};
    }
    std::vector<Step> steps = stepsBeforeAnswer(assessment);
    if (request.scope && !assessment.stepsAreForOrigin) {
        std::set<std::size_t> inScope;
        for (const CaseIncident* const problem : answer.problems) {
            inScope.insert(problem->index);
        }
        std::erase_if(steps, [&inScope](const Step& step) {
            const auto isInScope = [&inScope](std::size_t incident) { return inScope.contains(incident); };
            return !step.incidents.empty() && std::ranges::none_of(step.incidents, isInScope);
        });
    }
    return steps;
}

/// The gaps of an accepted loss stay in the log, also once no follow-up tells of them any more.
Text givenUpWithoutFollowUp(const Assessment& assessment)
{
    const auto tellsLoss = [](const FollowUp& each) {
        return each.source == FollowUp::Source::Repair &&
               std::ranges::count(each.records.entries, Aftermath::Lost, aftermathOf) > 0;
    };
    const bool isTold = assessment.followUps != nullptr && std::ranges::any_of(assessment.followUps->open, tellsLoss);
    return isTold ? Text() : givenUpSentence(assessment.verdict.affected());
}

Text allClearWithScope(const Assessment& assessment)
{
    const Verdict& verdict = assessment.verdict;
    Text words = followedBy(sentence(TR("%1."), {verdict.problem.title}), givenUpWithoutFollowUp(assessment));
    for (const Text& limit : verdict.complete ? verdict.scope : std::span<const Text>()) {
        words = followedBy(words, limit);
    }
    return words;
}

Text outlookOfAllClear(const Assessment& assessment, const std::string& loader)
{
    if (!assessment.verdict.complete) {
        return assessment.verdict.action.explanation;
    }
    if (assessment.verdict.startup.rating != Rating::Healthy || loader.empty()) {
        return {};
    }
    if (assessment.coverage.partitions == 0) { // a wiped disk or a wrong path looks the same
        return sentence(TR("There is no partition here. If you expected some, first "
                           "compare this path with the broker's log.dirs."));
    }
    return sentence(assessment.outlook.clean ? TR("%1 can load these files.")
                                             : TR("%1 can load these files after log recovery."),
                    {arg::name(loader)});
}

/// Only where everything was read, and the worst problem is milder than a loss.
bool showsThatNothingIsLost(const Assessment& assessment)
{
    const auto isMild = [](const CaseIncident& each) { return !isWorseThan(each.first.severity, Severity::Degraded); };
    const auto missesRecords = [](const Finding& each) {
        return provesMissingRecords(each) || (isProblem(each) && each.has(Trait::DependsOnSettings));
    };
    return assessment.verdict.complete && assessment.verdict.affected().partitions.empty() &&
           assessment.deletions == nullptr && std::ranges::all_of(assessment.incidents, isMild) &&
           std::ranges::none_of(assessment.findings, missesRecords);
}

/// `possibleFailure` is for a log dir without its top-level files, whose last shutdown is unknown.
Text possibleFailureSentence(const StartOutlook& outlook)
{
    const bool canFail = !outlook.failure && !outlook.possibleFailure.empty();
    return canFail ? sentence(TR("Startup can fail after an unclean shutdown. %1"), {outlook.possibleFailure}) : Text();
}

/// What the predicted startup adds to the titles of the problems.
void addRemarksOfTerminal(Answer& answer, const Assessment& assessment)
{
    const StartOutlook& outlook = assessment.outlook;
    answer.remarks = {givenUpWithoutFollowUp(assessment), possibleFailureSentence(outlook)};

    // The first detail is the reason for the failure. The second, if there is one, is about the next attempt.
    const std::vector<Text>& details = assessment.verdict.startup.details;
    if (outlook.failure && outlook.retry == StartPrediction::Outcome::Started && details.size() > 1) {
        answer.remarks.push_back(details.back());
    }
}

void addRemarksOnStartup(Answer& answer, const Assessment& assessment)
{
    const StartOutlook& outlook = assessment.outlook;
    const NextStartup& startup = assessment.verdict.startup;
    std::vector<Text>& remarks = answer.remarks;
    const FigureSum discarded = sumOfFigure(assessment.verdict.affected(), LossFigure::Discarded);
    if (discarded.count() > 0 && answer.problems.empty()) {
        remarks.push_back(discardSentence(discarded));
    }

    remarks.push_back(possibleFailureSentence(outlook));

    // That a broker starts is no comfort if it then loses records.
    const bool isMilderThanLoss =
        !isAtLeast(answer.headline.colour.value_or(Severity::Info), Severity::Loss) || answer.problems.empty();
    std::ranges::copy(answer.permission, std::back_inserter(remarks));
    if (answer.permission.empty() && answer.safeStart.empty() && startup.outcome != NextStartup::Outcome::Unknown &&
        isMilderThanLoss) {
        remarks.push_back(startup.sentence);
    }

    // `startup.notes` are the firstMinutesNotes() of the whole outlook. They are made again without the routine one.
    if (!startup.notes.empty()) {
        StartOutlook unusual = outlook;
        unusual.timedOutTransactions = 0; // the coordinator aborts those after every restart
        std::ranges::copy(firstMinutesNotes(unusual), std::back_inserter(remarks));
    }
}

/// A worse problem that holds with either answer keeps the headline.
void addQuestionOfSource(Answer& answer, const SourceQuestion& asked)
{
    std::vector<Text> lines = answerSentences(asked, CrashSteps::Below);
    if (asked.incident == 0) {
        answer.headline = {.text = {asked.question}, .label = answer.headline.label, .colour = Severity::Info};
    } else {
        lines.insert(lines.begin(), asked.question);
    }
    answer.remarks.insert(answer.remarks.begin(), lines.begin(), lines.end());
}

/// The second sentence of a title can have its figure, so a page sets all of a title large.
void addRemarksOfReport(Answer& answer, const Assessment& assessment)
{
    Phrase& headline = answer.headline.text;
    if (answer.headline.isTotal && !headline.rest.empty()) {
        answer.remarks.push_back(headline.rest);
    }
    headline = {answer.headline.isTotal ? headline.lead : headline.whole()};

    addRemarksOnStartup(answer, assessment);
    if (assessment.question != nullptr) {
        addQuestionOfSource(answer, *assessment.question);
    }
}

} // namespace

Answer answerOf(const Assessment& assessment, const AnswerRequest& request)
{
    const bool isReport = request.reader == AnswerReader::Report;
    Answer answer{leadOf(assessment, request.scope, request.translate)};
    answer.permission = isReport ? permissionAfterHeadline(assessment) : shownPermission(assessment);
    answer.asksForSource = assessment.question != nullptr;
    answer.lossAwaitsAnswer = answer.asksForSource && assessment.question->decidesLoss;

    answer.steps = stepsInScope(assessment, answer, request);
    answer.stepsAreForOrigin = assessment.stepsAreForOrigin;
    answer.safeStart = permissionBelowSteps(assessment);
    answer.requests = assessment.requests;

    if (isReport) {
        addRemarksOfReport(answer, assessment);
    } else if (request.reader == AnswerReader::Terminal) {
        addRemarksOfTerminal(answer, assessment);
    }
    std::erase_if(answer.remarks, [](const Text& each) { return each.empty(); });

    if (answer.problems.empty()) {
        answer.allClear = allClearWithScope(assessment);
        answer.afterAllClear = outlookOfAllClear(assessment, request.loader);
    }
    answer.losesNothing = showsThatNothingIsLost(assessment);
    answer.limits = assessment.verdict.notChecked;
    std::erase_if(answer.limits, [&answer](const Text& each) { return std::ranges::count(answer.remarks, each) > 0; });
    return answer;
}

} // namespace core
