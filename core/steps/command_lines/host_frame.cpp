#include "core/steps/command_lines/host_frame.h"

#include <algorithm>

#include "core/case/option_words.h"
#include "core/case/origin_commands.h"
#include "core/steps/command_lines/case_commands.h"
#include "core/steps/procedure/frame_words.h"

namespace core {

namespace {

/// Completes `command` with all log directories of the host and its settings.
Action stepOnWholeHost(const StepHost& host, Command command)
{
    const Origin& origin = host.origin;
    command.add("%1", {origin.logDirs.empty() ? word::path(kLogDirPlaceholder) : word::paths(origin.logDirs)});
    command.add("%1", {word::path(settingsOnHost(origin))}).addOptions(host.options);
    return withCommand({.kind = StepSpec::Check, .host = host.label, .hostOfBroker = host.broker},
                       atOrigin(origin, std::move(command)));
}

} // namespace

StepHost hostOfCase(const CaseCommands& commands, std::size_t broker)
{
    // A version that was only assumed must not overrule the metadata log on the host.
    Settings stated = commands.subject().given().settings;
    const Settings& known = commands.subject().brokers()[broker].settings;
    stated.files.clear();
    if (known.releaseSource != SettingSource::Default) {
        stated.release = known.release;
        stated.releaseSource = SettingSource::Given;
    }
    return {.origin = commands.origins()[broker],
            .label = hostLabelOf(commands.origins(), broker),
            .broker = broker,
            .options = settingWords(commands.afterUpgrade(stated))};
}

Action previewStep(const StepHost& host)
{
    Action preview = stepOnWholeHost(host, Command("seglens preview"));
    preview.what = act::Preview{};
    preview.role = StepRole::Preview;
    return preview;
}

Action resultStep(const StepHost& host, bool isOfCluster)
{
    Action step = stepOnWholeHost(host, Command(isOfCluster ? "seglens check" : "seglens report"));
    Command command = commandOfStep(step);
    if (!host.origin.logsPath.empty()) {
        command.add("%1", {word::path(host.origin.logsPath)});
    }

    // A merge names each host after its file.
    const std::string name = host.origin.host.empty() || host.origin.host != host.label
                                 ? "node-" + std::to_string(host.origin.nodeId.value_or(0))
                                 : host.origin.host;
    command.add(isOfCluster ? "--jsonl" : "-o -").outputFile = isOfCluster ? lastName(name) + ".jsonl" : "report.md";

    step.what = act::CheckWholeHost{};
    return withCommand(std::move(step), std::move(command));
}

void addForHost(Actions& steps, Action step)
{
    const auto same = std::ranges::find_if(steps, [&step](const Action& each) {
        return each.command == step.command && each.what == step.what && each.advice == step.advice &&
               each.caveats == step.caveats;
    });
    if (same == steps.end()) {
        steps.push_back(std::move(step));
    } else if (same->host != step.host) {
        same->host += ", " + step.host;
    }
}

} // namespace core
