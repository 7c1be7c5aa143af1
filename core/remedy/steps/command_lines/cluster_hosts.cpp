#include "core/remedy/steps/command_lines/cluster_hosts.h"

#include <algorithm>

#include "core/case/option_words.h"
#include "core/case/origin_commands.h"
#include "core/diagnosis/answer_types/step_command.h"
#include "core/remedy/steps/command_lines/case_commands.h"
#include "core/remedy/steps/procedure/cluster_words.h"
#include "core/remedy/steps/procedure/frame_words.h"

namespace core {

Command ClusterHost::placed(Command command) const
{
    return hasOrigin ? atOrigin(origin, std::move(command)) : command;
}

Command ClusterHost::onAllFiles(Command command) const
{
    command.add("%1", {origin.logDirs.empty() ? word::path(kLogDirPlaceholder) : word::paths(origin.logDirs)});
    if (hasOrigin) {
        command.add("%1", {word::path(settingsOnHost(origin))});
    }
    return command.addOptions(options);
}

Action ClusterHost::action(StepSpec::Kind kind, Meaning what, Command command) const
{
    Action made{.what = std::move(what), .kind = kind, .host = label, .hostOfBroker = broker};
    if (broker) {
        made.brokers = {*broker};
    }
    return withCommand(std::move(made), placed(std::move(command)));
}

Settings optionsOnHost(Settings given, const Settings& ofBroker)
{
    // A version that was only assumed must not overrule the metadata log on the host.
    given.files.clear();
    if (ofBroker.releaseSource != SettingSource::Default) {
        given.release = ofBroker.release;
        given.releaseSource = SettingSource::Given;
    }
    return given;
}

ClusterHost hostOfCase(const CaseCommands& commands, std::size_t broker)
{
    const Broker& own = commands.subject().brokers()[broker];
    return {.origin = commands.origins()[broker],
            .label = hostLabelOf(commands.origins(), broker),
            .broker = broker,
            .options =
                settingWords(commands.afterUpgrade(optionsOnHost(commands.subject().given().settings, own.settings))),
            .isRunning = own.wasRunning()};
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

Command onFilesAndLogs(const ClusterHost& host, Command command)
{
    command = host.onAllFiles(std::move(command));
    return host.origin.logsPath.empty() ? command : command.add("%1", {word::path(host.origin.logsPath)});
}

Action resultAction(const ClusterHost& host, bool isOfCluster)
{
    Command command = onFilesAndLogs(host, Command(isOfCluster ? "seglens check" : "seglens report"));

    // A merge names each host after its file.
    const std::string name = host.origin.host.empty() || host.origin.host != host.label
                                 ? "node-" + std::to_string(host.origin.nodeId.value_or(0))
                                 : host.origin.host;
    command.add(isOfCluster ? "--jsonl" : "-o -").outputFile = isOfCluster ? lastName(name) + ".jsonl" : "report.md";
    return host.action(StepSpec::Check, act::kCheckWholeHost, std::move(command));
}

Command limitedToStartup(Command check, const std::set<std::string>& partitions)
{
    check.add("--depth glance");
    for (const std::string& partition : partitions) {
        check.add("--also-read %1", {word::value(partition)});
    }
    return check;
}

Action mergeAction(std::span<const ClusterHost> hosts, const std::string& extension)
{
    // Little is known of a host that has sent no files.
    const auto rankOf = [](const ClusterHost& each) { return std::pair(!each.broker, each.label); };
    const ClusterHost& host = *std::ranges::min_element(hosts, {}, rankOf);
    Command merge = host.placed(Command("seglens report --from *%1", {word::value(extension)}));
    merge.user = Command::User::Anyone;
    merge.place.backupFolder.clear();
    Action action = host.action(StepSpec::Check, act::kMergeResults.with({arg::path(host.label)}), {});
    action.mergesResults = true;
    return withCommand(std::move(action), std::move(merge));
}

Action previewAction(const ClusterHost& host)
{
    Action preview = host.action(StepSpec::Check, act::Preview{}, host.onAllFiles(Command("seglens preview")));
    preview.role = StepRole::Preview;
    return preview;
}

Action ownershipAction(const ClusterHost& host)
{
    // The collector names the owner of most files. Root is denied nothing, so it cannot be this broker's user.
    const std::string user = userOnHost(userOnHost(host.origin) != "root" ? host.origin : Origin());
    return host.action(
        StepSpec::Repair, act::kReturnOwnership,
        Command("sudo chown -RH -- %1 %2 && chmod -R u+rwX %2", {word::value(user), word::paths(host.origin.logDirs)}));
}

const ClusterHost* ClusterHosts::ofNode(std::int32_t node) const
{
    const auto found =
        std::ranges::find_if(all, [node](const ClusterHost& host) { return host.origin.nodeId == node; });
    return found == all.end() ? nullptr : &*found;
}

bool ClusterHosts::isAnyRunning() const
{
    return std::ranges::any_of(all, &ClusterHost::isRunning);
}

Command ClusterHosts::connected(Command tool) const
{
    const bool prefersRunning = isAnyRunning();
    std::vector<Origin> asked;
    for (const ClusterHost& host : all) {
        if (host.isRunning == prefersRunning) {
            asked.push_back(host.origin);
        }
    }
    return all.front().placed(tool.fillIn(kBootstrapServerPlaceholder, bootstrapServersOf(asked)));
}

Command describeTopicsCommand(const ClusterHosts& hosts)
{
    return hosts.connected(Command("kafka-topics.sh --bootstrap-server HOST:PORT --describe"));
}

} // namespace core
