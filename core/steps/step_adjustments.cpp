// Three things about a Step matter here. The kind Own is plain advice. A Check is the closing check of the procedure,
// whereas a Recheck is a step with words of its own, such as "start the broker and check its new log". `needsCluster`
// moves a step behind the start of the brokers.

#include "core/steps/step_adjustments.h"

#include <algorithm>

#include "core/steps/step_parts.h"

namespace core::adjust {

namespace {

bool stopsBroker(const std::vector<Step>& steps)
{
    return std::ranges::count(steps, StepSpec::Stop, &Step::kind) > 0;
}

void markAsNeedingCluster(std::vector<Step>& steps)
{
    for (Step& step : steps) {
        step.needsCluster = true;
    }
}

/// Whether the step saves the records that a start would lose, controls that start, or gives them up openly.
bool dealsWithLossAtStartup(const Step& step)
{
    const bool savesRecords = step.kind == StepSpec::Export;
    const bool controlsStart = step.kind == StepSpec::Hold || step.kind == StepSpec::Start;
    // The user is shown `loses` only for a step that has a command.
    const bool namesLoss = !step.loses.empty() && !step.command.empty();
    return savesRecords || controlsStart || namesLoss;
}

} // namespace

void appendVerification(const IncidentFacts& incident, std::vector<Step>& steps)
{
    if (steps.back().kind == StepSpec::Check) {
        return;
    }

    std::vector<Step> verification;
    appendCatalogueStep(verification, checkRow(incident.fix().id).verify, incident.fix(), incident);
    // A problem from a server log is verified in the broker's new log. If the case has repairs, that log is written
    // only after the start that follows them.
    if (incident.isLoggedBesideRepairs()) {
        markAsNeedingCluster(verification);
    }
    steps.insert(steps.end(), verification.begin(), verification.end());
}

void recheckAfterStart(const IncidentFacts& /*incident*/, std::vector<Step>& steps)
{
    for (Step& step : steps) {
        if (step.kind == StepSpec::Recheck) {
            step.text = sentence(CORE_TEXT("core", "Check again with the broker's new log."));
            step.needsCluster = true;
        }
    }
}

void prependConfirmation(const IncidentFacts& incident, std::vector<Step>& steps)
{
    const Finding& cause = incident.cause();
    std::vector<Step> confirmation;
    appendCatalogueStep(confirmation, cause.confirmFrom->confirm, cause, incident);
    steps.insert(steps.begin(), confirmation.begin(), confirmation.end());
}

void moveToRunningCluster(const IncidentFacts& /*incident*/, std::vector<Step>& steps)
{
    if (!stopsBroker(steps)) {
        markAsNeedingCluster(steps);
    }
}

void appendStepsForClient(const IncidentFacts& incident, std::vector<Step>& steps)
{
    const Finding& client = *incident.affectedClient();
    std::vector<Step> forClient;
    for (const StepSpec& spec : client.stepsFrom->steps) {
        appendCatalogueStep(forClient, spec, client, incident);
    }
    markAsNeedingCluster(forClient);
    steps.insert(steps.end(), forClient.begin(), forClient.end());
}

void namePartition(const IncidentFacts& incident, std::vector<Step>& steps)
{
    for (Step& step : steps) {
        if (step.partition.empty()) {
            step.partition = incident.fix().partition();
        }
    }
}

void holdBeforeCheck(const IncidentFacts& incident, std::vector<Step>& steps)
{
    const Text text = sentence(CORE_TEXT("core", "Do not start a broker yet. In a rehearsal, a start "
                                                 "after these repairs still lost records: %1"),
                               {arg::text(incident.lossAfterRepairs())});
    const auto checkOrEnd = std::ranges::find(steps, StepSpec::Check, &Step::kind);
    steps.insert(checkOrEnd, Step{.text = text, .kind = StepSpec::Hold, .rehearsed = true});
}

void turnAdviceIntoHold(const IncidentFacts& /*incident*/, std::vector<Step>& steps)
{
    if (std::ranges::any_of(steps, dealsWithLossAtStartup)) {
        return;
    }

    // No new sentence is needed, because the advice itself says what must happen before the start.
    // One Hold anywhere forbids the start, and the last piece of advice is the nearest to it. A list without advice
    // stays as it is, and then nothing in it holds the start.
    const auto isAdviceBeforeStart = [](const Step& step) { return step.kind == StepSpec::Own && !step.needsCluster; };
    const auto lastAdvice = std::find_if(steps.rbegin(), steps.rend(), isAdviceBeforeStart);
    if (lastAdvice != steps.rend()) {
        lastAdvice->kind = StepSpec::Hold;
    }
}

void postponeToNextCheck(const IncidentFacts& incident, std::vector<Step>& steps)
{
    // Steps for the running cluster come after that check in any case.
    if (std::ranges::all_of(steps, &Step::needsCluster)) {
        return;
    }

    // On the broker whose log directory is replaced, the steps were worked out for files that will be gone or
    // elsewhere. Work on the files of other brokers waits too, because one repair command covers all brokers. A list
    // works on files if it stops a broker.
    const bool worksOnFiles = stopsBroker(steps);
    if (worksOnFiles || incident.isOnBrokerWithReplacedLogDir()) {
        const Text text = sentence(CORE_TEXT("core", "Do not start a broker yet. A log directory must be moved or "
                                                     "formatted first, and the check after that gives the steps "
                                                     "for the remaining problems."));
        steps = {Step{.text = text, .kind = StepSpec::Hold}};
    }
}

} // namespace core::adjust
