#include "core/merge/host_steps.h"

#include <algorithm>

#include "core/base/shell_word.h"
#include "core/health/catalogue/manual_fixes.h"
#include "core/steps/command_lines/case_commands.h"
#include "core/steps/command_lines/fix_advice.h"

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
        if (!step->command.empty()) {
            placeAdvice(*step, logDir.host);
        }
        step->partition = finding.partition();
        steps.push_back(std::move(*step));
    }
}

/// Whether the shell of the administrator who types the line does no more than write an export into its folder.
bool isLoneCommand(std::string_view line)
{
    const std::size_t redirection = line.rfind(" > ");
    const std::string_view file = redirection == std::string_view::npos ? "" : line.substr(redirection + 3);
    const bool isExport = file.ends_with(".jsonl") && file.find_first_of("/ $;&|`(<>") == std::string_view::npos;
    return (isExport ? line.substr(0, redirection) : line).find_first_of(";&|`(<>") == std::string_view::npos;
}

/// A result has its commands as lines for the user of its check. Returns nothing for one that anybody can type.
Command commandOfStoredLine(const std::string& line, const ClusterHost& host)
{
    constexpr std::string_view kProgram = "seglens ";
    if (line.starts_with(kProgram)) {
        Command command = host.placed(Command("seglens check"));
        command.verb = line.substr(kProgram.size());
        const std::string script = shellWord(command.place.program) + ' ' + command.verb;
        return isLoneCommand(line) ? command : host.placed(Command("sh -c %1", {word::value(script)}));
    }
    const auto isNamed = [&line](const std::string& logDir) { return line.find(logDir) != std::string::npos; };
    if (line.starts_with("sudo ") || std::ranges::none_of(host.origin.logDirs, isNamed)) {
        return {};
    }
    return host.placed(Command("sh -c %1", {word::value(line)}));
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
    if (!host.hasOrigin) {
        return action;
    }

    Command command = commandOfStep(action);
    if (command.empty() || command.isSeglens("check")) {
        command = commandOfStoredLine(action.command, host);
    } else if (command.tool == Command::Tool::Kafka && !command.formatsStorage()) {
        command = hosts.connected(command);
    } else {
        command = host.placed(command.fillIn(kServerPropertiesPlaceholder, host.origin.settingsPath));
    }
    return command.empty() ? action : withCommand(std::move(action), std::move(command));
}

} // namespace core
