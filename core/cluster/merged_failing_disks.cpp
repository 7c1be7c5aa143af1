#include "core/cluster/merged_failing_disks.h"

#include <algorithm>

#include "core/cluster/merged_hosts.h"
#include "core/remedy/steps/command_lines/case_commands.h"

namespace core {

std::vector<FailingDisk> failingDisksIn(std::span<const HostIncident> incidents, std::span<const HostedLogDir> logDirs)
{
    std::vector<FailingDisk> disks;
    for (const HostedLogDir& logDir : logDirs) {
        const LogDirInfo& info = logDir.info;
        auto disk = std::ranges::find(disks, info.broker.node, &FailingDisk::node);
        if (disk == disks.end()) {
            ClusterHost host{.origin = info.origin.value_or(Origin()),
                             .label = rawName(logDir.hostName),
                             .broker = logDir.host,
                             .isRunning = info.broker.running,
                             .hasOrigin = info.origin.has_value()};
            host.origin.host = host.label;
            disk = disks.insert(disk, {.host = std::move(host), .node = info.broker.node});
        }
        disk->host.origin.logDirs.push_back(logDir.commandPath());

        DirToCopy dir{.from = logDir.commandPath()};
        for (const HostIncident& incident : incidents) {
            const bool isInLogDir = logDirs.size() == 1 || isAtOrBelow(incident.path, info.path);
            for (const Finding& finding : incident.findings) {
                if (isInLogDir && finding.has(Trait::ReadError)) {
                    dir.count(finding);
                }
            }
        }
        if (dir.readErrors > 0) {
            disk->dirs.push_back(std::move(dir));
        }
    }

    std::erase_if(disks, [](const FailingDisk& disk) { return disk.dirs.empty(); });
    for (FailingDisk& disk : disks) {
        for (std::size_t i = 0; i < disk.dirs.size(); ++i) {
            disk.dirs[i].to = newDirPlaceholder(i, disk.dirs.size());
        }
    }
    return disks;
}

Procedure leaveFailingDisksOfHosts(std::span<const FailingDisk> disks, std::span<const HostSummary> hosts,
                                   const HostedLogDirs& logDirs)
{
    std::set<std::size_t> stopped;
    for (const FailingDisk& disk : disks) {
        stopped.insert(*disk.host.broker);
    }
    return leaveFailingDisksOnHosts(disks, placesOfHosts(hostsOfResults(hosts, logDirs), logDirs, stopped, {}),
                                    /*isOfCluster=*/true);
}

} // namespace core
