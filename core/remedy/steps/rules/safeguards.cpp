#include "core/remedy/steps/rules/safeguards.h"

#include <algorithm>

#include "core/remedy/steps/rules/groups_beyond_end.h"
#include "core/remedy/steps/rules/step_parts.h"

namespace core {
namespace {

/// Whether the step saves the records that a start would lose, controls that start, or gives them up openly.
bool dealsWithLossAtStartup(const Action& step)
{
    const bool savesRecords = step.kind == StepSpec::Export;
    const bool controlsStart = step.kind == StepSpec::Hold || step.kind == StepSpec::Start;
    // The user is shown `loses` only for a step that has a command.
    const bool namesLoss = !step.loses.empty() && !step.command.empty();
    return savesRecords || controlsStart || namesLoss;
}

/// The advice for a problem that loses records at startup must be followed before any other advice starts a broker.
void turnAdviceIntoHold(const IncidentFacts& incident, Actions& steps)
{
    // Advice about the files says itself what must happen before the start. One Hold anywhere forbids the start, and
    // the last piece of advice is the nearest to it. Advice from a server log knows nothing of the loss.
    const auto isAdviceBeforeStart = [](const Action& step) {
        return step.kind == StepSpec::Own && !step.needsCluster && !step.startsBroker && !step.fromServerLog;
    };
    const auto lastAdvice = std::find_if(steps.rbegin(), steps.rend(), isAdviceBeforeStart);
    if (lastAdvice != steps.rend()) {
        lastAdvice->kind = StepSpec::Hold;
        return;
    }

    // These lists have no advice because their repair waits for the next check. They get the hold for that.
    if (incident.hasCaseManualChange() || incident.isRoomMadeFirst()) {
        return;
    }
    const Text text = sentence(
        TR("Do not start a broker while a check still reports this problem, because the startup can discard records."));
    const auto checkOrEnd = std::ranges::find(steps, StepSpec::Check, &Action::kind);
    steps.insert(checkOrEnd, Action{.advice = text, .kind = StepSpec::Hold});
}

/// The write that found the disk full leaves an incomplete batch, which log recovery removes once there is room.
bool isLeftByFailedWrite(const IncidentFacts& problem)
{
    return std::ranges::all_of(problem.occurrences(), [&problem](const Incident* occurrence) {
        const Finding& fix = problem.ofCase().finding(occurrence->fix);
        const bool costsRecords =
            fix.cost.records > 0 || fix.cost.acknowledged || isAtLeast(occurrence->severity, Severity::Wrong);
        return fix.has(Trait::CorruptTail) && fix.effect == BrokerEffect::Repairs && !costsRecords;
    });
}

/// Whether the steps for the findings `own` wait for the check after `changes`, which the user makes by hand.
///
/// Say that broker 1 must format a log directory, and this problem is a corrupt index on broker 2. Its repair is part
/// of one command for all brokers, which would be worked out with broker 1's files as they are now. So all work on
/// files waits. On broker 1 itself, mere advice waits too, because it is about files that will be gone or elsewhere.
bool waitsForChanges(const Actions& steps, const std::vector<const Finding*>& own,
                     const std::vector<const Finding*>& changes, const CaseFacts& ofCase)
{
    // Steps for the running cluster come after that check in any case.
    if (changes.empty() || std::ranges::all_of(steps, &Action::needsCluster)) {
        return false;
    }
    const std::set<std::size_t> changed = ofCase.brokersOf(changes);
    const auto isChanged = [&changed](std::size_t broker) { return changed.contains(broker); };
    return worksOnFiles(steps) || std::ranges::any_of(ofCase.brokersOf(own), isChanged);
}

} // namespace

Actions withSafeguards(const IncidentFacts& problem, Actions steps)
{
    if (problem.startLosesWithoutRepair() && std::ranges::none_of(steps, dealsWithLossAtStartup)) {
        turnAdviceIntoHold(problem, steps);
    }
    steps = joinedActions({steps, give::resetsBeyondEnd(problem)});

    if (problem.isFullDisk()) { // every other change needs that room
        return steps;
    }
    const CaseFacts& ofCase = problem.ofCase();
    if (!problem.mustChangeFilesByHand() && waitsForChanges(steps, problem.fixes(), ofCase.manualChanges(), ofCase)) {
        const Text text = sentence(TR("Do not start a broker yet. These steps fix only some of the problems, and the "
                                      "check after them gives the steps for the others."));
        steps = {Action{.advice = text, .kind = StepSpec::Hold}};
    }
    if (!isLeftByFailedWrite(problem) && waitsForChanges(steps, problem.causes(), ofCase.disksWithoutRoom(), ofCase)) {
        const Text text = sentence(TR("Once the disk has room, the next check gives the steps for the "
                                      "remaining problems. Do not start a broker before that check."));
        steps = {Action{.advice = text, .kind = StepSpec::Hold}};
    }
    return steps;
}

} // namespace core
