// An incident's list of steps comes from one rule. step_rules.cpp then passes it through these functions, in the order
// of this file. It calls each only under the condition that the header gives as "Only for", so the functions do not
// test that again. In the end, sortIntoSlots() merges the lists of all incidents into one procedure:
//
//   confirm, stop the brokers, repair, closing check, start the brokers, steps for the running cluster
//
// These things about an Action matter here:
//   - The kind Own is plain advice.
//   - A Check is the closing check of that procedure. A Recheck is a step with words of its own, such as "start the
//     broker and check its new log".
//   - A Hold in any list forbids the start for the whole procedure.
//   - `needsCluster` moves a step behind the start of the brokers.

#include "core/steps/rules/step_adjustments.h"

#include <algorithm>

#include "core/steps/rules/step_parts.h"

namespace core::adjust {

namespace {

bool stopsBroker(const Actions& steps)
{
    return std::ranges::count(steps, StepSpec::Stop, &Action::kind) > 0;
}

void markAsNeedingCluster(Actions& steps)
{
    for (Action& step : steps) {
        step.needsCluster = true;
    }
}

/// Whether the step saves the records that a start would lose, controls that start, or gives them up openly.
bool dealsWithLossAtStartup(const Action& step)
{
    const bool savesRecords = step.kind == StepSpec::Export;
    const bool controlsStart = step.kind == StepSpec::Hold || step.kind == StepSpec::Start;
    // The user is shown `loses` only for a step that has a command.
    const bool namesLoss = !step.loses.empty() && !step.command.empty();
    return savesRecords || controlsStart || namesLoss;
}

} // namespace

void appendVerification(const IncidentFacts& incident, Actions& steps)
{
    // The closing check verifies the fix. It cannot verify steps that come after it, so only a Check at the end counts.
    if (steps.back().kind == StepSpec::Check) {
        return;
    }

    Actions verification;
    appendCatalogueStep(verification, checkRow(incident.fix().id).verify, incident.fix(), incident);
    // A problem from a server log is verified in the broker's new log. If the case also has repairs, the broker must
    // not start before them, so the verification waits for the common start.
    if (incident.isLoggedBesideRepairs()) {
        markAsNeedingCluster(verification);
    }
    steps.insert(steps.end(), verification.begin(), verification.end());
}

void recheckAfterStart(const IncidentFacts& /*incident*/, Actions& steps)
{
    for (Action& step : steps) {
        if (step.kind == StepSpec::Recheck) {
            step.advice =
                sentence(CORE_TEXT("core", "After the startup, repeat the check with the broker's new server log."));
            step.needsCluster = true;
            step.startsBroker = false;
        }
    }
}

void prependConfirmation(const IncidentFacts& incident, Actions& steps)
{
    const Finding& cause = incident.cause();
    Actions confirmation;
    appendCatalogueStep(confirmation, cause.confirmFrom->confirm, cause, incident);
    steps.insert(steps.begin(), confirmation.begin(), confirmation.end());
}

void moveToRunningCluster(const IncidentFacts& /*incident*/, Actions& steps)
{
    if (!stopsBroker(steps)) {
        markAsNeedingCluster(steps);
    }
}

void appendStepsForClient(const IncidentFacts& incident, Actions& steps)
{
    const Finding& client = *incident.affectedClient();
    Actions forClient;
    for (const StepSpec& spec : client.stepsFrom->steps) {
        appendCatalogueStep(forClient, spec, client, incident);
    }
    for (Action& step : forClient) {
        step.needsCluster = true;
        step.partition = client.partition();
    }
    steps.insert(steps.end(), forClient.begin(), forClient.end());
}

void namePartition(const IncidentFacts& incident, Actions& steps)
{
    for (Action& step : steps) {
        if (step.partition.empty()) {
            step.partition = incident.fix().partition();
        }
    }
}

void turnAdviceIntoHold(const IncidentFacts& incident, Actions& steps)
{
    if (std::ranges::any_of(steps, dealsWithLossAtStartup)) {
        return;
    }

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

    // These lists have no advice because their repair waits for the next check. A later safeguard holds them.
    if (incident.hasCaseManualChange() || incident.isRoomMadeFirst()) {
        return;
    }
    const Text text = sentence(CORE_TEXT(
        "core",
        "Do not start a broker while a check still reports this problem, because the startup can discard records."));
    const auto checkOrEnd = std::ranges::find(steps, StepSpec::Check, &Action::kind);
    steps.insert(checkOrEnd, Action{.advice = text, .kind = StepSpec::Hold});
}

void appendStartDespiteLoss(const IncidentFacts& incident, Actions& steps)
{
    steps.push_back({.kind = StepSpec::Start, .brokers = give::stopOwnBrokers(incident).front().brokers});
}

void postponeToNextCheck(const IncidentFacts& incident, Actions& steps)
{
    // Steps for the running cluster come after that check in any case.
    if (std::ranges::all_of(steps, &Action::needsCluster)) {
        return;
    }

    // Say that broker 1 must format a log directory, and this incident is a corrupt index on broker 2. Its repair is
    // part of one command for all brokers, which was worked out with broker 1's files as they are now. So all work on
    // files waits for the next check, and a list works on files if it stops a broker. On broker 1 itself, mere advice
    // waits too, because it is about files that will be gone or elsewhere.
    const bool worksOnFiles = stopsBroker(steps);
    if (worksOnFiles || incident.isOnBrokerWithManualChange()) {
        const Text text =
            sentence(CORE_TEXT("core", "Do not start a broker yet. These steps fix only some of the problems, and the "
                                       "check after them gives the steps for the others."));
        steps = {Action{.advice = text, .kind = StepSpec::Hold}};
    }
}

void postponeUntilThereIsRoom(const IncidentFacts& incident, Actions& steps)
{
    // The write that found the disk full leaves an incomplete batch, which log recovery removes once there is room.
    const auto isLeftByFailedWrite = [&incident](const Incident* occurrence) {
        const Finding& fix = incident.ofCase().finding(occurrence->fix);
        const bool costsRecords =
            fix.cost.records > 0 || fix.cost.acknowledged || isAtLeast(occurrence->severity, Severity::Wrong);
        return fix.has(Trait::CorruptTail) && fix.effect == BrokerEffect::Repairs && !costsRecords;
    };
    if (std::ranges::all_of(incident.occurrences(), isLeftByFailedWrite)) {
        return;
    }

    const bool comesAfterStart = std::ranges::all_of(steps, &Action::needsCluster);
    if (!comesAfterStart && (stopsBroker(steps) || incident.isOnBrokerWithoutRoom())) {
        const Text text = sentence(CORE_TEXT("core", "Once the disk has room, the next check gives the steps for the "
                                                     "remaining problems. Do not start a broker before that check."));
        steps = {Action{.advice = text, .kind = StepSpec::Hold}};
    }
}

} // namespace core::adjust
