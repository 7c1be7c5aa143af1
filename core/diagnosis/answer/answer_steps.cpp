#include "core/diagnosis/answer/answer_steps.h"

#include <algorithm>

#include "core/base/whole_name.h"
#include "core/diagnosis/answer/planned_steps.h"
#include "core/diagnosis/answer_types/step_command.h"
#include "core/io/path.h"

namespace core {

namespace {

StepDoes whatStepDoes(const Step& step)
{
    if (commandOfStep(step).isSeglens("preview")) {
        return StepDoes::Preview;
    }
    if (step.kind == StepSpec::Check || step.kind == StepSpec::Recheck) {
        return StepDoes::Check;
    }
    return step.kind == StepSpec::Groups ? StepDoes::ShowGroups : StepDoes::ByHand;
}

class StepWording {
public:
    StepWording(const Assessment& assessment, std::span<const Step> steps, const StepsRequest& request)
        : assessment_(assessment)
        , steps_(steps)
        , request_(request)
    {
    }

    AnswerSteps word() const
    {
        const StepListing listing = listingOf(steps_);
        AnswerSteps worded{titleOf(listing), onlyCopyNote()};
        for (const ListedStep& listed : listing.steps) {
            worded.list.push_back(stepOf(listed));
        }
        return worded;
    }

private:
    bool isFor(AnswerReader reader) const { return request_.reader == reader; }

    Text titleOf(const StepListing& listing) const
    {
        if (isFor(AnswerReader::Report) && assessment_.question != nullptr) {
            return listing.titled(sentence(TR("If no: what to do")));
        }
        return request_.followRepair ? listing.titled(sentence(TR("What remains to do"))) : listing.title();
    }

    /// The window says above its steps that the files are only a copy.
    Text onlyCopyNote() const
    {
        const Text& onlyCopy = assessment_.onlyCopyNote;
        if (isFor(AnswerReader::Report)) {
            return onlyCopy;
        }
        const bool hasCommand = !std::ranges::all_of(steps_, [](const Step& step) { return step.command.empty(); });
        if (isFor(AnswerReader::Window) || onlyCopy.empty() || !hasCommand) {
            return {};
        }
        return followedBy(onlyCopy, sentence(TR("For the commands on the broker's host, run seglens report.")));
    }

    /// A shared step, such as a stop or a check, belongs to the whole procedure and to no partition.
    Text partitionOf(const ListedStep& listed) const
    {
        const Step& step = listed.step();
        if (!hasSeveralProblems_ || listed.places.size() > 1 || step.isShared() || step.partition.empty()) {
            return {};
        }
        const TextArg partition = arg::path(lastName(step.partition));
        return hasWholeName(english(followedBy(step.text, step.note)), partition.text) ? Text()
                                                                                       : sentence("%1", {partition});
    }

    Text outcomeOf(const Step& step) const
    {
        if (step.endsOutage && isFor(AnswerReader::Report)) {
            return sentence(TR("Ends the outage"));
        }
        return step.endsOutage && assessment_.stepsAreForOrigin ? sentence(TR("This ends the outage.")) : Text();
    }

    AnswerStep stepOf(const ListedStep& listed) const
    {
        const Step& step = listed.step();
        AnswerStep worded{.number = listed.number,
                          .heading = listed.heading,
                          .partition = partitionOf(listed),
                          .text = phraseOf(step.text),
                          .loses = step.loses.empty() ? Text() : lossSentence(step.loses),
                          .outcome = outcomeOf(step),
                          .replays = listed.replays(),
                          .setUp = listed.setUp,
                          .does = whatStepDoes(step),
                          .sources = listed.parts()};
        for (const Step& place : listed.places) {
            worded.runs.push_back({listed.labelOf(place), place.command});
        }
        for (const Step& sequel : listed.sequels) {
            worded.runs.push_back({followedBy(sequel.text, sequel.note), sequel.command});
        }

        // Above the step's own command, the one that accepts a loss would be taken for it.
        const bool quotesLossCommand = english(step.note).find(" --only-offsets ") != std::string::npos;
        (quotesLossCommand && isFor(AnswerReader::Terminal) ? worded.noteWithCommand : worded.note) = step.note;

        if (repairsOnlyCopy_ && step.startsBroker && !isFor(AnswerReader::Report)) {
            worded.warning = sentence(
                TR("A repair of this copy does not count. Before any start, do the same on the broker's own files."));
        }
        return worded;
    }

    const Assessment& assessment_;
    std::span<const Step> steps_;
    const StepsRequest& request_;
    const bool hasSeveralProblems_ = std::ranges::count_if(assessment_.incidents, &CaseIncident::isProblem) > 1;
    const bool repairsOnlyCopy_ =
        !assessment_.onlyCopyNote.empty() && std::ranges::count(steps_, StepSpec::Repair, &Step::kind) > 0;
};

} // namespace

Text AnswerStep::instruction() const
{
    return partition.empty() ? text.whole() : sentence(TR("%1: %2"), {partition, text.whole()});
}

AnswerSteps answerStepsOf(const Assessment& assessment, std::span<const Step> steps, const StepsRequest& request)
{
    AnswerSteps worded = StepWording(assessment, steps, request).word();
    if (!request.planButton.empty()) {
        worded.list = withPlannedSteps(std::move(worded.list), assessment, request);
    }
    return worded;
}

} // namespace core
