// Take a broker with a replaced disk that was the last in-sync replica. The files say that it must not start before its
// replicas are restored. The controller's log says that partitions have no leader, and the advice for that message is
// to start the broker in the ISR: the empty one, which then erases the other replicas. Likewise, a log's advice to
// reformat would wipe replicas that the steps have just restored.
//
// A condition before such advice would not do, because it would come true once the files are repaired, although the
// advice is outdated by then. So the advice is left out. A later check gives it if the problem is still there.

#include "core/remedy/steps/slots/start_gate.h"

#include <algorithm>

#include "core/diagnosis/answer_types/step_role.h"
#include "core/remedy/steps/procedure/frame_words.h"

namespace core {

namespace {

bool hasStepThatForbidsStart(const Actions& steps)
{
    return std::ranges::any_of(steps, forbidsStart);
}

bool keepsBrokerStopped(const Actions& steps)
{
    return hasStepThatForbidsStart(steps) || std::ranges::count(steps, StepSpec::Stop, &Action::kind) > 0;
}

/// Removes the first unsafe advice of the list, and the advice after it, which builds on it. Marks, holds and what
/// saves records stay.
void withholdUnsafeAdvice(Actions& steps)
{
    const auto firstUnsafe = std::ranges::find_if(steps, isGated);
    if (firstUnsafe == steps.end()) {
        return;
    }

    const auto isAdvice = [](const Action& step) {
        return step.kind == StepSpec::Own || step.kind == StepSpec::OnCluster || step.kind == StepSpec::Recheck;
    };
    steps.erase(std::remove_if(firstUnsafe, steps.end(), isAdvice), steps.end());

    steps.push_back({.what = act::kCheckForWithheldAdvice, .needsCluster = true, .role = StepRole::WithheldAdvice});
}

} // namespace

bool isGated(const Action& advice)
{
    return advice.kind != StepSpec::Start && (advice.startsBroker || (advice.changesLogDir && advice.fromServerLog));
}

bool forbidsStart(const Action& step)
{
    return step.kind == StepSpec::Hold || (step.changesLogDir && !step.fromServerLog);
}

std::vector<Actions> withoutForbiddenStarts(std::span<const Actions> byIncident)
{
    std::vector<Actions> allowed(byIncident.begin(), byIncident.end());
    if (std::ranges::any_of(byIncident, hasStepThatForbidsStart)) {
        std::ranges::for_each(allowed, withholdUnsafeAdvice);
    }
    return allowed;
}

void reconcileWithNotes(std::vector<Actions>& ofProblems, std::span<Actions> ofNotes)
{
    const bool isHeld =
        std::ranges::any_of(ofProblems, keepsBrokerStopped) || std::ranges::any_of(ofNotes, hasStepThatForbidsStart);

    // Problems that end by themselves have no steps, and get none here.
    if (!std::ranges::all_of(ofProblems, [](const Actions& steps) { return steps.empty(); })) {
        const auto opensWithHold = [](const Actions& note) { return std::ranges::any_of(note, &Action::leads); };
        std::ranges::copy_if(ofNotes, std::back_inserter(ofProblems), opensWithHold);
    }

    if (isHeld) {
        std::ranges::for_each(ofNotes, withholdUnsafeAdvice);
    }
}

} // namespace core
