#include "core/steps/step_limit.h"

#include "core/health/model/step_role.h"

namespace core {

namespace {

/// Whether the step is only a sentence. One that takes a copy has a button in the window.
bool isOnlyAdvice(const Step& step)
{
    const bool isAdvice = step.kind == StepSpec::Own || step.kind == StepSpec::OnCluster;
    return isAdvice && step.command.empty() && !step.takesCopy;
}

bool areBothWithoutCommand(const Step& first, const Step& second)
{
    return first.command.empty() && second.command.empty();
}

/// A repair keeps its words, which are the result of its rehearsal, and a check has its command right after them.
bool isNeitherRepairNorCheck(const Step& first, const Step& second)
{
    const auto keepsItsWords = [](const Step& step) {
        return step.kind == StepSpec::Repair || step.kind == StepSpec::Check;
    };
    return !keepsItsWords(first) && !keepsItsWords(second);
}

/// Joins the last two neighbours that `suits` accepts, and of which one is only advice. Returns whether there were any.
bool joinOnePair(std::vector<Step>& steps, bool (*suits)(const Step&, const Step&))
{
    for (std::size_t i = steps.size() - 1; i > 0; --i) {
        Step& first = steps[i - 1];
        const Step& second = steps[i];
        const bool areOnOneSideOfStart = first.needsCluster == second.needsCluster;
        const bool areOfOnePartition =
            first.partition == second.partition || first.partition.empty() || second.partition.empty();
        if (!areOnOneSideOfStart || !areOfOnePartition || !(isOnlyAdvice(first) || isOnlyAdvice(second)) ||
            !suits(first, second)) {
            continue;
        }

        // The other step gives the kind and the command.
        Text text = sentence(CORE_TEXT("core", "%1 %2"), {arg::text(first.text), arg::text(second.text)});
        const bool startsBroker = first.startsBroker || second.startsBroker;
        const bool offersLoss = first.role == StepRole::OffersLoss || second.role == StepRole::OffersLoss;
        if (!isOnlyAdvice(second)) {
            first = second;
        }
        first.role = offersLoss ? StepRole::OffersLoss : first.role;
        first.startsBroker = startsBroker;
        first.text = std::move(text);
        steps.erase(steps.begin() + static_cast<std::ptrdiff_t>(i));
        return true;
    }
    return false;
}

} // namespace

void joinAdviceToFit(std::vector<Step>& steps)
{
    // A command is easier to find under a short text, so steps without one are joined first.
    for (const auto suits : {areBothWithoutCommand, isNeitherRepairNorCheck}) {
        bool hasJoined = true;
        while (hasJoined && steps.size() > kMostStepsOfOneCause) {
            hasJoined = joinOnePair(steps, suits);
        }
    }
}

} // namespace core
