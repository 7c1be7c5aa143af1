// Advice and its order are those of a check of files: the steps come from the finding's row in the catalogue, and
// orderSteps() makes one list of all procedures. Two things differ in a merge. A command must say on which host it
// runs, and the final check is not one command, but collecting and merging the results again.
//
// A merge has only the results of the hosts and not their files, so it cannot plan a repair. A host's procedure is
// therefore of one of two kinds:
//   - checkOnHost() (host_check.h) has the user fetch copies of the other replicas to the host, and run a check there.
//     That check prints the repair.
//   - adviceFor(), in this file, gives the catalogue's steps for a finding that gets no such check.
// Both kinds are put in order here. A Hold is a step that forbids starting any broker yet.

#include "core/merge/host_steps.h"

#include <algorithm>

#include "core/case/origin_commands.h"
#include "core/health/catalogue/manual_fixes.h"
#include "core/steps/case_commands.h"
#include "core/steps/fix_advice.h"
#include "core/steps/start_gate.h"
#include "core/steps/start_steps.h"
#include "core/steps/step_limit.h"

namespace core {

namespace {

void addCatalogueStep(HostProcedure& steps, const StepSpec& spec, const Finding& finding, const HostedLogDir& logDir)
{
    // Stop and Check are marks without words. orderSteps() words the Stop, and orderedSteps() below the Check.
    if (spec.kind == StepSpec::Stop || spec.kind == StepSpec::Check) {
        steps.push_back({.kind = spec.kind, .brokers = {logDir.host}});
        return;
    }

    // There is no step if the finding lacks a fact that the text names. The third mark, Repair, is dropped here too: it
    // has no text, and a merge has no repair command to put in its place.
    std::optional<Step> step = stepOfRow(spec, finding, RowPaths{logDir.commandPath()});
    if (!step) {
        return;
    }
    if (!step->command.empty()) {
        step->text = onHost(logDir.hostName, step->text);
    }
    if (const std::optional<Origin>& origin = logDir.info.origin; origin && step->changesLogDir) {
        Command command = commandOfStep(*step);
        setCommand(*step, atOrigin(*origin, command.fillIn(kServerPropertiesPlaceholder, origin->settingsPath)));
    }
    step->partition = finding.partition();
    steps.push_back(std::move(*step));
}

/// The repairs are chosen on the hosts, so only the next merge can allow a start.
Text finalCheckText(bool areBrokersStopped)
{
    Text mergeAgain =
        sentence(CORE_TEXT("core", "Delete any fetched copies, then collect and merge the results again."));
    if (!areBrokersStopped) {
        return mergeAgain;
    }
    return sentence(CORE_TEXT("core", "%1 That merge says whether the stopped brokers may start."),
                    {arg::text(mergeAgain)});
}

/// Makes one list of the procedures. `incidentOfProcedure` has the index of the incident that each of them serves.
std::vector<Step> orderedSteps(std::span<const HostProcedure> procedures,
                               std::span<const std::size_t> incidentOfProcedure, std::span<const StepBroker> hosts)
{
    std::vector<Step> steps = orderSteps(procedures, /*repairs=*/{}, hosts, /*checkCommand=*/{});
    const bool stopsBrokers = std::ranges::count(steps, StepSpec::Stop, &Step::kind) > 0;

    for (Step& step : steps) {
        // orderSteps() takes each procedure for an incident, but here an incident has one for each host or partition.
        // The indexes are ascending and the procedures of an incident are adjacent, so std::unique needs no sorting.
        for (std::size_t& index : step.incidents) {
            index = incidentOfProcedure[index];
        }
        step.incidents.erase(std::unique(step.incidents.begin(), step.incidents.end()), step.incidents.end());

        // A check with `needsCluster` is made when the brokers run again, so there is no start left to offer.
        if (step.kind == StepSpec::Check) {
            step.startsBroker = false;
            step.text = finalCheckText(stopsBrokers && !step.needsCluster);
        }
    }
    proveStarts(steps, hosts);
    return steps;
}

} // namespace

Text onHost(const std::string& hostName, const Text& text)
{
    return sentence(CORE_TEXT("core", "On %1: %2"), {arg::name(hostName), arg::text(text)});
}

HostProcedure adviceFor(const Finding& finding, const HostedLogDir& logDir)
{
    if (isProblem(finding) && needsNoAction(finding)) {
        return {};
    }

    HostProcedure steps;
    // `confirmFrom` and `stepsFrom` point to the texts in the catalogue that have the confirmation and the steps.
    if (finding.confirmFrom != nullptr) {
        addCatalogueStep(steps, finding.confirmFrom->confirm, finding, logDir);
    }
    if (finding.stepsFrom != nullptr) {
        for (const StepSpec& spec : finding.stepsFrom->steps) {
            addCatalogueStep(steps, spec, finding, logDir);
        }
        return steps;
    }

    // A row without steps has only its sentence on the fix, which becomes the one step. If there is something to fix,
    // and the severity is Fatal, Offline or Loss, that step is a Hold: no broker may start before it is done. Otherwise
    // it is plain advice (Own).
    const bool holdsBrokers = finding.repair.verb != RepairVerb::None && isAtLeast(finding.severity, Severity::Loss);
    Step advice = adviceOfFix(finding);
    advice.kind = holdsBrokers ? StepSpec::Hold : StepSpec::Own;
    advice.partition = finding.dir;
    steps.push_back(std::move(advice));
    return steps;
}

void orderOnHosts(Assessment& assessment, std::span<const std::vector<HostProcedure>> proceduresByIncident,
                  std::span<const StepBroker> hosts)
{
    // The problems share one list of steps, so that each broker is stopped once. Each note has a list of its own.
    std::vector<HostProcedure> ofProblems;
    std::vector<std::size_t> incidentOfProcedure;
    std::vector<HostProcedure> ofNotes;
    for (const CaseIncident& incident : assessment.incidents) {
        const std::vector<HostProcedure>& own = proceduresByIncident[incident.index];
        // `first` is the incident's first occurrence, which speaks for all.
        if (incident.first.kind == Incident::Kind::Problem) {
            ofProblems.insert(ofProblems.end(), own.begin(), own.end());
            incidentOfProcedure.insert(incidentOfProcedure.end(), own.size(), incident.index);
        } else {
            ofNotes.insert(ofNotes.end(), own.begin(), own.end());
        }
    }
    reconcileWithNotes(ofProblems, ofNotes);
    // What that has appended is shown with the last problem, which keeps the indexes ascending.
    if (!incidentOfProcedure.empty()) {
        const std::size_t lastProblem = incidentOfProcedure.back();
        incidentOfProcedure.resize(ofProblems.size(), lastProblem);
    }

    std::span<const HostProcedure> ofLaterNotes = ofNotes;
    for (CaseIncident& incident : assessment.incidents) {
        if (incident.first.kind != Incident::Kind::Problem) {
            const std::size_t count = proceduresByIncident[incident.index].size();
            const std::vector<std::size_t> allOfThisIncident(count, incident.index);
            incident.steps = orderedSteps(ofLaterNotes.first(count), allOfThisIncident, hosts);
            ofLaterNotes = ofLaterNotes.subspan(count);
        }
    }

    assessment.steps = orderedSteps(ofProblems, incidentOfProcedure, hosts);
    const bool hasOneCause = !incidentOfProcedure.empty() && incidentOfProcedure.front() == incidentOfProcedure.back();
    if (hasOneCause) {
        joinAdviceToFit(assessment.steps);
    }

    for (const Step& step : assessment.steps) {
        for (const std::size_t incident : step.incidents) {
            assessment.incidents[incident].steps.push_back(step);
        }
    }
}

} // namespace core
