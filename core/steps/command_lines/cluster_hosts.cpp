#include "core/steps/command_lines/cluster_hosts.h"

#include <algorithm>

#include "core/case/origin_commands.h"
#include "core/health/model/step_command.h"
#include "core/steps/procedure/cluster_words.h"
#include "core/steps/procedure/frame_words.h"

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
        StepSpec::Repair, act::ReturnOwnership{},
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
    constexpr std::size_t kMostAddresses = 3;
    const bool prefersRunning = isAnyRunning();
    std::string addresses;
    std::size_t count = 0;
    for (const ClusterHost& host : all) {
        if (!host.origin.address.empty() && host.isRunning == prefersRunning && ++count <= kMostAddresses) {
            addresses += (addresses.empty() ? "" : ",") + host.origin.address;
        }
    }
    return all.front().placed(tool.fillIn(kBootstrapServerPlaceholder, addresses));
}

Command describeTopicsCommand(const ClusterHosts& hosts)
{
    return hosts.connected(Command("kafka-topics.sh --bootstrap-server HOST:PORT --describe"));
}

} // namespace core
