#include "core/diagnosis/answer/planned_steps.h"

#include <algorithm>
#include <utility>

#include "core/diagnosis/answer_types/loss_words.h"
#include "core/diagnosis/answer_types/repair_command.h"
#include "core/diagnosis/answer_types/step_role.h"
#include "core/io/path.h"

namespace core {

namespace {

bool isCorruptionOfLog(const Finding& finding)
{
    return isProblem(finding) && finding.has(Trait::CorruptLog | Trait::WrongCrc);
}

bool offersCopy(const Step& step)
{
    return step.takesCopy || step.role == StepRole::OffersLoss;
}

bool isDoneByPlan(const AnswerStep& listed)
{
    using Verb = RepairRequest::Verb;
    const Step& step = listed.sources.front();
    const bool repairsInPlace =
        step.repair != nullptr && (step.repair->verb == Verb::Findings || step.repair->verb == Verb::Rebuild);
    const bool precedesItsLoss = offersCopy(step) && listed.number.ends_with('a');
    return repairsInPlace || step.takesCopy || precedesItsLoss;
}

/// The window checks the files by itself after a plan.
bool onlyChecksAgain(const Step& step)
{
    return step.role == StepRole::PlainCheck && step.caveats.empty() && !step.needsCluster;
}

Text distinctSentences(const std::vector<Text>& sentences)
{
    std::set<std::string> said;
    Text paragraph;
    for (const Text& each : sentences) {
        if (said.insert(english(each)).second) {
            paragraph = followedBy(paragraph, each);
        }
    }
    return paragraph;
}

class StepJoiner {
public:
    StepJoiner(const Assessment& assessment, const StepsRequest& request)
        : assessment_(assessment)
        , request_(request)
    {
    }

    std::vector<AnswerStep> join(std::vector<AnswerStep> steps) &&
    {
        addHintAtCopy(steps);
        for (AnswerStep& listed : steps) {
            const Step& step = listed.sources.front();
            if (isDoneByPlan(listed)) {
                if (needsPlanOfItsOwn(step)) {
                    addPlan();
                }
                planned_.push_back(step);
                continue;
            }
            if (onlyChecksAgain(step) && !planned_.empty()) {
                continue;
            }

            // An export between two repairs comes before their common plan.
            if (step.kind != StepSpec::Export) {
                addPlan();
            }
            listed.number = nextNumber(listed.number);
            joined_.push_back(std::move(listed));
        }
        addPlan();
        return std::move(joined_);
    }

private:
    /// A plan does the first repair and the losses after it. Any other repair is planned once that has run. The
    /// restores from added copies share a plan, which does nothing else.
    bool needsPlanOfItsOwn(const Step& step) const
    {
        const auto repairs = [](const Step& each) { return each.repair != nullptr; };
        const auto usesCopies = [](const Step& each) { return each.role == StepRole::UsesAddedCopies; };
        if (std::ranges::any_of(planned_, usesCopies)) {
            return !usesCopies(step);
        }
        return repairs(step) && (!step.repair->acceptLoss || usesCopies(step)) &&
               std::ranges::any_of(planned_, repairs);
    }

    /// Alternatives keep their letters, as in 2a and 2b.
    std::string nextNumber(const std::string& listed)
    {
        const bool isAlternative = listed.ends_with('a') || listed.ends_with('b');
        count_ += listed.ends_with('b') ? 0 : 1;
        return std::to_string(count_) + (isAlternative ? listed.substr(listed.size() - 1) : "");
    }

    /// No step repairs records that nothing at hand has, but the plan takes a copy of them. The last advice says so,
    /// because the first may only say how to confirm the loss.
    void addHintAtCopy(std::vector<AnswerStep>& steps) const
    {
        const auto found = std::find_if(steps.rbegin(), steps.rend(), [this](const AnswerStep& each) {
            const Step& step = each.sources.front();
            const bool isAdvice = step.kind == StepSpec::Own || step.kind == StepSpec::Hold;
            const bool comesBeforeStart = !step.needsCluster && !step.startsBroker;
            return isAdvice && comesBeforeStart && step.command.empty() &&
                   request_.needingCopy.contains(lastName(step.partition));
        });
        if (found != steps.rend() && std::ranges::none_of(steps, isDoneByPlan)) {
            found->hint = sentence(TR("To restore the records from a copy, click %1."), {request_.planButton});
        }
    }

    Text clickSentence() const
    {
        std::set<std::string> partitions;
        for (const Step& step : planned_) {
            for (const std::size_t index : step.incidents) {
                const CaseIncident& incident = assessment_.incidents.at(index);
                partitions.insert(lastName(assessment_.findings.at(incident.first.fix).partition()));
                for (const std::size_t repeat : incident.repeats) {
                    partitions.insert(lastName(assessment_.findings.at(repeat).partition()));
                }
            }
        }

        const Text& button = request_.planButton;
        const bool repairsRootFiles = partitions.empty() || partitions.contains(std::string());
        if (repairsRootFiles) {
            return sentence(TR("Click %1 to repair the files."), {button});
        }
        if (partitions.size() == 1) {
            return sentence(TR("Click %1 to repair %2."), {button, arg::path(*partitions.begin())});
        }
        return sentence(TR("Click %1 to repair %2 partitions."), {button, arg::count(std::ssize(partitions))});
    }

    /// What the plan does, if it loses nothing.
    std::vector<Text> plannedWork() const
    {
        std::vector<Text> sentences;
        for (const Step& step : planned_) {
            if (!step.takesCopy) {
                sentences.push_back(sentenceOf(step));
            } else if (step.partition.empty()) {
                sentences.push_back(sentence(
                    TR("If another broker or a backup has these partitions, add copies of them to the plan.")));
            } else {
                sentences.push_back(sentence(TR("If another broker or a backup has %1, add a copy of it to the plan."),
                                             {arg::path(lastName(step.partition))}));
            }
        }
        return sentences;
    }

    std::vector<Text> plannedLosses() const
    {
        // No step names what is gone already, but the plan counts it among its losses.
        std::vector<Text> sentences{destroyedSentence(assessment_.verdict.affected())};
        bool copyHelps = false;
        for (const Step& step : planned_) {
            // Every repair has one caveat, on its risk, which the loss replaces. Further ones are worth reading.
            const bool isSpecial = step.caveats.size() > (step.repair != nullptr ? 1U : 0U) && !step.takesCopy;
            sentences.insert(sentences.end(), {isSpecial ? step.text : Text(), step.note});

            copyHelps = copyHelps || offersCopy(step);
            if (!step.loses.empty() && std::exchange(copyHelps, false)) {
                sentences.push_back(sentence(TR("Unless you add a copy from another broker or a backup, you lose %1"),
                                             {arg::afterComma(step.loses)}));
            } else if (!step.loses.empty()) {
                sentences.push_back(lossSentence(step.loses));
            }
        }
        if (std::ranges::any_of(assessment_.findings, isCorruptionOfLog)) {
            sentences.push_back(sentence(TR("The plan first offers to export what is still readable.")));
        }
        return sentences;
    }

    void addPlan()
    {
        if (planned_.empty()) {
            return;
        }
        const bool loses = std::ranges::any_of(planned_, [](const Step& each) { return !each.loses.empty(); });
        AnswerStep plan{.number = nextNumber({}),
                        .text = {clickSentence(), loses ? sentence(TR("The repair can be undone.")) : Text()},
                        .note = distinctSentences(loses ? plannedLosses() : plannedWork()),
                        .does = StepDoes::Plan};

        // A command with a placeholder for the copy is an alternative, and would not run among the others.
        for (const Step& step : planned_) {
            plan.runs.push_back({.command = step.takesCopy ? std::string() : step.command});
        }
        plan.sources = std::exchange(planned_, {});
        joined_.push_back(std::move(plan));
    }

    const Assessment& assessment_;
    const StepsRequest& request_;
    std::vector<AnswerStep> joined_;
    std::vector<Step> planned_; // that wait for their common step
    int count_ = 0;
};

} // namespace

std::vector<AnswerStep> withPlannedSteps(std::vector<AnswerStep> steps, const Assessment& assessment,
                                         const StepsRequest& request)
{
    return StepJoiner(assessment, request).join(std::move(steps));
}

} // namespace core
