#include "core/cluster/host_steps.h"

#include "core/diagnosis/catalogue/manual_fixes.h"
#include "core/remedy/steps/command_lines/case_commands.h"
#include "core/remedy/steps/command_lines/fix_advice.h"
#include "core/remedy/steps/procedure/cluster_words.h"

namespace core {

namespace {

void addCatalogueStep(Actions& steps, const StepSpec& spec, const Finding& finding, const HostedLogDir& logDir)
{
    if (spec.kind == StepSpec::Stop || spec.kind == StepSpec::Repair || spec.kind == StepSpec::Check) {
        steps.push_back({.kind = spec.kind, .brokers = {logDir.host}});
        return;
    }

    // There is no step if the finding lacks a fact that the text names.
    if (std::optional<Action> step = stepOfRow(spec, finding, RowPaths{logDir.commandPath()})) {
        if (!step->command.empty() || spec.replacesLogDir) {
            placeAdvice(*step, logDir.host);
        }
        step->partition = finding.partition();
        steps.push_back(std::move(*step));
    }
}

} // namespace

Actions adviceFor(const Finding& finding, const HostedLogDir& logDir)
{
    if (isProblem(finding) && needsNoAction(finding)) {
        return {};
    }

    Actions steps;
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
    Action advice = adviceOfFix(finding);
    advice.kind = holdsBrokers ? StepSpec::Hold : StepSpec::Own;
    advice.partition = finding.dir;
    steps.push_back(std::move(advice));
    return steps;
}

void placeAdvice(Action& action, std::size_t host)
{
    action.hostOfBroker = host;
    action.brokers = {host};
}

Action adviceOnHost(Action action, const ClusterHosts& hosts)
{
    if (!action.hostOfBroker) {
        return action;
    }
    const ClusterHost& host = hosts.all[*action.hostOfBroker];
    action.host = host.label;

    Command command = commandOfStep(action);
    if (action.what.is<act::CheckForAdvice>()) {
        command = host.placed(onFilesAndLogs(host, Command("seglens check")));
    } else if (command.empty() || !host.hasOrigin) {
        return action;
    } else if (command.tool == Command::Tool::Kafka && !command.formatsStorage()) {
        command = hosts.connected(command);
    } else {
        command = host.placed(command.fillIn(kServerPropertiesPlaceholder, host.origin.settingsPath));
    }
    return withCommand(std::move(action), std::move(command));
}

} // namespace core
