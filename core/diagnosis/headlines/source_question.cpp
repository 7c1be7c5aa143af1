// Files without a clean shutdown file come either from a crash or from copying a running broker, and an incomplete last
// batch is a problem only in the first case. This file counts the brokers by that source for the answer's first line,
// merges the problems that depend on it into one incident, and words the question that is shown in its place.
//
// The case (`subject`) is everything that the user gave, and a broker is in view if the user asked about it. An
// incident is the findings of one cause, and `assumes.crash` marks a finding that copying can cause. A step is one
// thing for the user to do.

#include "core/diagnosis/headlines/source_question.h"

#include <algorithm>
#include <array>

#include "core/case/log_dir_use.h"
#include "core/diagnosis/answer_types/loss_words.h"
#include "core/diagnosis/answer_types/step_role.h"
#include "core/diagnosis/brokers/node_roles.h"
#include "core/diagnosis/permission/permission_words.h"
#include "core/diagnosis/replicas/replica_phrases.h"
#include "core/io/path.h"

namespace core {

namespace {

struct SourceWords {
    BrokerSource source;
    Sentence all;     // if every broker has this source
    const char* some; // in the list behind their number
};

constexpr auto kSourceWords = std::to_array<SourceWords>({
    {BrokerSource::Stopped, {TR_N("%n stopped brokers"), "%n stopped broker"}, nullptr},
    {BrokerSource::RunningHere, {TR_N("%n running brokers"), "%n running broker"}, TR("%1 running")},
    {BrokerSource::LiveCopy,
     {TR_N("%n brokers copied while running"), "%n broker copied while running"},
     TR("%1 copied while running")},
    {BrokerSource::Crashed, {TR_N("%n crashed brokers"), "%n crashed broker"}, TR("%1 crashed")},
    {BrokerSource::CrashedOrCopied,
     {TR_N("%n brokers (crashed or copied while running)"), "%n broker (crashed or copied while running)"},
     TR("%1 crashed or copied while running")},
});

Text brokersBySourcePhrase(std::int64_t brokers, const std::map<BrokerSource, std::int64_t>& bySource)
{
    // A node whose files cannot show how it ended counts with the others, unless those run.
    const bool hasOneSource =
        bySource.size() == 1 && (bySource.begin()->second == brokers || !bySource.contains(BrokerSource::RunningHere));
    if (bySource.empty() || hasOneSource) {
        const BrokerSource source = bySource.empty() ? BrokerSource::Stopped : bySource.begin()->first;
        return {std::ranges::find(kSourceWords, source, &SourceWords::source)->all, {}, brokers};
    }

    Text list;
    for (const SourceWords& words : kSourceWords) {
        if (words.some != nullptr && bySource.contains(words.source)) {
            const Text some = sentence(words.some, {arg::count(bySource.at(words.source))});
            list = list.empty() ? some : sentence(TR("%1, %2"), {list, some});
        }
    }
    return sentence(TR("%1 brokers (%2)"), {arg::count(brokers), list});
}

bool isOnlyAfterCrash(const CaseIncident& incident, std::span<const Finding> findings)
{
    const auto isOwnProblem = [findings](std::size_t i) {
        return isProblem(findings[i]) && !findings[i].assumes.crash;
    };
    return incident.first.kind == Incident::Kind::Problem && std::ranges::none_of(incident.findings, isOwnProblem);
}

void absorbIncident(CaseIncident& question, const CaseIncident& other)
{
    question.repeats.push_back(other.first.cause);
    std::ranges::copy(other.repeats, std::back_inserter(question.repeats));
    std::ranges::copy(other.findings, std::back_inserter(question.findings));
    question.first.severity = worseOf(question.first.severity, other.first.severity);
}

/// Makes the steps refer to the incidents by their new indexes, and gives each problem those that serve it.
void renumberSteps(Assessment& assessment, std::span<const std::size_t> newIndexes)
{
    for (CaseIncident& incident : assessment.incidents) {
        if (incident.first.kind == Incident::Kind::Problem) {
            incident.steps.clear();
        }
    }
    for (Step& step : assessment.steps) {
        std::set<std::size_t> served;
        for (const std::size_t old : step.incidents) {
            served.insert(newIndexes[old]);
        }
        step.incidents.assign(served.begin(), served.end());
        for (const std::size_t index : served) {
            if (CaseIncident& incident = assessment.incidents[index]; incident.first.kind == Incident::Kind::Problem) {
                incident.steps.push_back(step);
            }
        }
    }
}

/// Makes one incident of those that a copy explains, in the place of the first, which is the worst. Returns its index.
std::optional<std::size_t> joinIncidentsOfCopy(Assessment& assessment)
{
    const auto isExplained = [&](const CaseIncident& each) { return isOnlyAfterCrash(each, assessment.findings); };
    if (std::ranges::none_of(assessment.incidents, isExplained)) {
        return std::nullopt;
    }

    std::vector<CaseIncident> kept;
    std::vector<std::size_t> newIndexes;
    std::optional<std::size_t> joined;
    for (CaseIncident& incident : assessment.incidents) {
        const bool belongsToQuestion = isExplained(incident);
        if (belongsToQuestion && joined) {
            absorbIncident(kept[*joined], incident);
            newIndexes.push_back(*joined);
            continue;
        }
        if (belongsToQuestion) {
            joined = kept.size();
        }
        incident.index = kept.size();
        newIndexes.push_back(kept.size());
        kept.push_back(std::move(incident));
    }
    assessment.incidents = std::move(kept);
    renumberSteps(assessment, newIndexes);
    return joined;
}

/// A loss always does. A milder fault does not if the startup repairs it, or the steps for another problem do.
bool answerChangesWhatToDo(const CaseIncident& incident)
{
    const auto isWorkForItAlone = [](const Step& step) {
        return step.incidents.size() == 1 && step.kind != StepSpec::Check && step.kind != StepSpec::Start;
    };
    return isAtLeast(incident.first.severity, Severity::Loss) || std::ranges::any_of(incident.steps, isWorkForItAlone);
}

Text twoSentences(const Text& first, const Text& second)
{
    return sentence(TR("%1 %2"), {first, second});
}

/// Words the question about one incident.
class QuestionWriter {
public:
    QuestionWriter(const Assessment& assessment, const CaseIncident& incident, const BrokerNamer& nameBrokers)
        : assessment_(assessment)
        , incident_(incident)
    {
        std::vector<const Finding*> problems;
        for (const std::size_t i : incident.findings) {
            if (const Finding& finding = assessment.findings[i]; isProblem(finding)) {
                problems.push_back(&finding);
                partitions_.insert(lastName(finding.partition()));
            }
        }
        partitions_.erase("");
        brokers_ = nameBrokers(problems);
    }

    SourceQuestion write() const
    {
        SourceQuestion asked{.incident = incident_.index,
                             .reason = reason(),
                             .ifYes = ifYes(),
                             .ifNo = incident_.ifCrashed,
                             .decidesLoss = !hasOtherLoss(),
                             .isOfHosts = brokers_.areHosts};
        addWordsForCount(asked);

        // The permission is that after a crash, and a lone partition has none. With a loss if the brokers were running,
        // the one that would truncate is not among those asked about.
        asked.meanwhile = objectionHeadlines(assessment_.startPermission);
        if (asked.meanwhile.empty() || !assessment_.lossIfRunning.empty()) {
            asked.meanwhile = sentence(TR("Do not start any broker yet."));
        }

        // The title is that of only the worst of the problems that were joined.
        const AffectedRecords& affected = assessment_.verdict.affected();
        if (asked.decidesLoss && sumOfFigure(affected, LossFigure::Discarded).count() > incident_.first.harm.records) {
            const FigureSum discarded = sumOfFigure(affected, LossFigure::DiscardedBesidesDestroyed);
            asked.ifNo = twoSentences(asked.ifNo, discardSentence(discarded));
        }
        return asked;
    }

private:
    bool holdsEitherWay(const CaseIncident& other) const
    {
        return other.index != incident_.index && other.first.kind == Incident::Kind::Problem;
    }

    /// Corrupt records count too, although their severity is only that of wrong results.
    bool hasOtherLoss() const
    {
        const auto costsRecords = [this](std::size_t i) {
            return assessment_.findings[i].has(Trait::CorruptLog | Trait::CorruptHeader | Trait::WrongCrc |
                                               Trait::MissingRecords | Trait::OffsetGap);
        };
        return std::ranges::any_of(assessment_.incidents, [&](const CaseIncident& other) {
            return holdsEitherWay(other) && (isAtLeast(other.first.severity, Severity::Loss) ||
                                             std::ranges::any_of(other.findings, costsRecords));
        });
    }

    void addWordsForCount(SourceQuestion& asked) const
    {
        const TextArgs names{arg::text(brokers_.names)};
        if (brokers_.count == 1) {
            asked.question = sentence(TR("Was %1 running throughout the copy?"), names);
            asked.yes = sentence(TR("Yes, it was running"));
            asked.no = sentence(TR("No, it was down"));
            return;
        }

        const bool areTwo = brokers_.count == 2;
        asked.question = sentence(areTwo ? TR("Were %1 both running throughout the copy?")
                                         : TR("Were %1 all running throughout the copy?"),
                                  names);
        asked.yes = sentence(areTwo ? TR("Yes, both were running") : TR("Yes, all were running"));
        asked.no = sentence(TR("No, at least one was down"));
    }

    Text reason() const
    {
        Text alike = sentence(TR("The files look the same after a crash and in a copy of a running broker."));
        if (partitions_.empty()) {
            return alike;
        }
        const char* const pattern = incident_.first.severity == Severity::Loss && partitions_.size() == 1
                                        ? TR("%1 lacks records on %2.")
                                        : TR("The files of %1 are inconsistent on %2.");
        return twoSentences(sentence(pattern, {partitionDirsPhrase(partitions_), brokers_.names}), alike);
    }

    /// The all-clear goes only as far as the other problems and the coverage allow.
    Text ifYes() const
    {
        if (!assessment_.lossIfRunning.empty()) {
            return assessment_.lossIfRunning;
        }
        const bool hasReadAll = assessment_.verdict.complete;
        if (hasReadAll && isAtLeast(incident_.first.severity, Severity::Loss) && !hasOtherLoss()) {
            return sentence(TR("Nothing is lost."));
        }
        const auto isOtherProblem = [this](const CaseIncident& other) { return holdsEitherWay(other); };
        if (hasReadAll && std::ranges::none_of(assessment_.incidents, isOtherProblem)) {
            return sentence(TR("Nothing is wrong."));
        }
        Text ofCopying = sentence(TR("These differences only result from the copying."));
        const auto isOtherLoss = [this](const CaseIncident& other) {
            return holdsEitherWay(other) && other.first.severity == Severity::Loss;
        };
        if (std::ranges::any_of(assessment_.incidents, isOtherLoss)) {
            return twoSentences(ofCopying, sentence(TR("A separate problem loses data with either answer.")));
        }
        return ofCopying;
    }

    const Assessment& assessment_;
    const CaseIncident& incident_;
    std::set<std::string> partitions_;
    QuestionedBrokers brokers_;
};

bool mustWaitForAnswer(const Step& step)
{
    return step.startsBroker || step.kind == StepSpec::Start || !step.loses.empty() ||
           step.role == StepRole::OffersLoss || step.role == StepRole::ConditionOfStart;
}

} // namespace

Text brokersPhrase(const Case& subject, std::span<const BrokerSource> sources)
{
    std::int64_t brokers = 0;
    std::int64_t controllers = 0;
    std::map<BrokerSource, std::int64_t> bySource;
    for (std::size_t i = 0; i < sources.size(); ++i) {
        const Broker& broker = subject.brokers()[i];
        // Without the files at the top of a log dir, nothing is known about the shutdown.
        if (!broker.inView || !broker.rootFiles || isUnusedLogDir(subject, broker)) {
            continue;
        }
        if (isDedicatedController(subject, broker)) {
            ++controllers;
            continue;
        }
        ++brokers;
        const bool restsOnAbsentFile =
            sources[i] == BrokerSource::Crashed || sources[i] == BrokerSource::CrashedOrCopied;
        if (!restsOnAbsentFile || hasLoadedLogs(subject, broker)) {
            ++bySource[sources[i]];
        }
    }
    if (brokers + controllers == 0) {
        return sentence(TR("Files without their log directory"));
    }

    Text ofControllers{{TR_N("%n controllers"), "%n controller"}, {}, controllers};
    if (brokers == 0) {
        return ofControllers;
    }
    Text ofBrokers = brokersBySourcePhrase(brokers, bySource);
    if (controllers == 0) {
        return ofBrokers;
    }
    return sentence(TR("%1 and %2"), {ofBrokers, ofControllers});
}

Text SourceQuestion::asMessage() const
{
    return sentence(TR("%1 If so, %2 If not, or if you are not sure, %3 %4"),
                    {question, arg::afterComma(ifYes), arg::afterComma(ifNo), meanwhile});
}

BrokerNamer brokerNamerOf(const Case& subject)
{
    return [&subject](const std::vector<const Finding*>& findings) {
        std::set<const Broker*> brokers;
        for (const Finding* const finding : findings) {
            brokers.insert(&subject.brokerOf(finding->logDir));
        }
        std::set<std::int32_t> nodes;
        for (const Broker* const broker : brokers) {
            if (broker->nodeId) {
                nodes.insert(*broker->nodeId);
            }
        }

        // A partition dir that was copied alone shows no node ID.
        if (nodes.size() < brokers.size()) {
            const char* const names = brokers.size() == 1 ? TR("the broker") : TR("the brokers");
            return QuestionedBrokers{.names = sentence(names), .count = brokers.size()};
        }
        return QuestionedBrokers{.names = nodesPhrase({nodes.begin(), nodes.end()}), .count = nodes.size()};
    };
}

void askForSource(Assessment& assessment, const BrokerNamer& nameBrokers)
{
    const std::optional<std::size_t> joined = joinIncidentsOfCopy(assessment);
    if (!joined) {
        return;
    }
    CaseIncident& incident = assessment.incidents[*joined];
    incident.ifCrashed = incident.title;
    incident.first.isQuestion = answerChangesWhatToDo(incident);
    if (!incident.first.isQuestion) {
        incident.why.push_back(sentence(TR("Copying a running broker has the same effect, and needs no other steps.")));
        return;
    }

    // Programs that list the incidents by their titles must not state a loss either.
    assessment.question = std::make_shared<SourceQuestion>(QuestionWriter(assessment, incident, nameBrokers).write());
    incident.title =
        sentence(TR("%1 If not, %2"), {assessment.question->question, arg::afterComma(incident.ifCrashed)});
}

std::vector<Text> answerSentences(const SourceQuestion& question, CrashSteps steps)
{
    const char* const yes = question.isOfHosts ? TR("Yes: %1 Check again there with --source live-copy.")
                                               : TR("Yes: %1 Add --source live-copy.");
    const char* no = TR("No, or not sure: %1");
    const char* howToGoOn = TR("Add --source crashed to get the steps.");
    if (steps == CrashSteps::Below) {
        howToGoOn = TR("Follow the steps under \"If no\".");
    } else if (question.isOfHosts) {
        howToGoOn = TR("Check again there with --source crashed, and merge the results to get the steps.");
    } else if (steps == CrashSteps::AfterCommonOnes) {
        no = TR("No, or not sure: %1 Add --source crashed.");
        howToGoOn = TR("The steps below hold with either answer.");
    }
    return {sentence(yes, {arg::afterComma(question.ifYes)}), sentence(no, {arg::afterComma(question.ifNo)}),
            twoSentences(question.meanwhile, sentence(howToGoOn))};
}

std::vector<Step> stepsBeforeAnswer(const Assessment& assessment)
{
    if (assessment.question == nullptr) {
        return assessment.steps;
    }

    // The later steps of a problem build on the earlier ones, so they wait with them. A hold never waits.
    std::vector<Step> shown;
    std::set<std::size_t> waiting;
    bool isStartWithheld = false;
    const auto request = std::ranges::find(assessment.steps, StepRole::Request, &Step::role);
    for (Step step : std::span(assessment.steps.begin(), request)) {
        std::erase(step.incidents, assessment.question->incident);
        const bool holdsOrStarts = step.kind == StepSpec::Hold || step.kind == StepSpec::Start;
        isStartWithheld = isStartWithheld || (holdsOrStarts && step.incidents.empty());
        if (mustWaitForAnswer(step) || (isStartWithheld && step.needsCluster)) {
            waiting.insert(step.incidents.begin(), step.incidents.end());
            continue;
        }
        if (step.kind != StepSpec::Hold) {
            std::erase_if(step.incidents, [&waiting](std::size_t incident) { return waiting.contains(incident); });
        }
        // "If you have restored any file" would refer to advice that waits for the answer.
        const bool lacksItsAdvice = step.role == StepRole::AsksForCheck && step.command.empty() && !shown.empty() &&
                                    shown.back().kind == StepSpec::Stop;
        if (!step.incidents.empty() && !lacksItsAdvice) {
            shown.push_back(std::move(step));
        }
    }

    // A check on the host sees whether its broker runs. Otherwise the check with the answer replaces the closing one.
    if (request != assessment.steps.end()) {
        shown.insert(shown.end(), request, assessment.steps.end());
    } else if (!waiting.empty()) {
        std::erase_if(shown, [](const Step& step) { return step.kind == StepSpec::Check; });
        shown.emplace_back(Action{.advice = sentence(TR("Answer the question to get the remaining steps.")),
                                  .kind = StepSpec::Check,
                                  .incidents = {waiting.begin(), waiting.end()}});
    }
    return shown;
}

Text assumingCrash(const Text& statement)
{
    return sentence(TR("If the broker crashed, %1"), {arg::afterComma(statement)});
}

std::vector<Step> stepsToOffer(const Assessment& assessment, const CaseIncident& incident)
{
    if (assessment.question == nullptr) {
        return incident.steps;
    }

    // The advice of a note is not among the steps of the case.
    if (incident.first.kind != Incident::Kind::Problem) {
        std::vector<Step> advice = incident.steps;
        std::erase_if(advice, [](const Step& step) { return step.startsBroker || step.kind == StepSpec::Start; });
        return advice;
    }
    std::vector<Step> steps = stepsBeforeAnswer(assessment);
    std::erase_if(steps,
                  [&incident](const Step& step) { return std::ranges::count(step.incidents, incident.index) == 0; });
    return steps;
}

bool awaitsAnswer(const Assessment& assessment, const Finding& finding)
{
    if (assessment.question == nullptr) {
        return false;
    }
    return std::ranges::any_of(assessment.incidents.at(assessment.question->incident).findings, [&](std::size_t i) {
        return assessment.findings[i].id == finding.id && assessment.findings[i].file == finding.file;
    });
}

} // namespace core
