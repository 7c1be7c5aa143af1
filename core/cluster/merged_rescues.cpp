#include "core/cluster/merged_rescues.h"

#include <algorithm>

#include "core/base/equal_span.h"
#include "core/diagnosis/brokers/held_segments.h"
#include "core/remedy/steps/command_lines/case_commands.h"

namespace core {

namespace {

/// Returns one for each broker of a result that may be running. The paths of a copy are not those of its broker, so a
/// copy only sends the user to the host.
std::vector<Rescue> rescuesOnHost(std::span<const HostedLogDir> logDirs, bool hasSeenFiles)
{
    std::map<std::optional<std::int32_t>, Rescue> byNode;
    for (const HostedLogDir& logDir : logDirs) {
        const LogDirInfo& info = logDir.info;
        const bool runs = info.source == BrokerSource::RunningHere;
        const bool mayRun =
            info.source == BrokerSource::LiveCopy || (info.source == BrokerSource::CrashedOrCopied && !info.isNewDisk);
        if (!runs && !mayRun) {
            continue;
        }
        const Rescue first{.certainty = runs ? Rescue::Certainty::BrokerRuns : Rescue::Certainty::BrokerMayRun,
                           .host = {.origin = info.origin.value_or(Origin()),
                                    .label = rawName(logDir.hostName),
                                    .broker = logDir.host,
                                    .hasOrigin = info.origin.has_value()},
                           .logDir = logDir.commandPath()};
        Rescue& rescue = byNode.try_emplace(info.broker.node, first).first->second;
        rescue.host.origin.logDirs.push_back(logDir.commandPath());
    }

    std::vector<Rescue> rescues;
    for (auto& [node, rescue] : byNode) {
        // Of several brokers in one result, the user's look tells which one has the files.
        if (hasSeenFiles && byNode.size() == 1) {
            rescue.certainty = Rescue::Certainty::Seen;
        }
        rescue.checkPathsOfOrigin();
        rescues.push_back(std::move(rescue));
    }
    return rescues;
}

} // namespace

void MergedRescues::add(std::span<const HostIncident> incidents, std::size_t host)
{
    const auto sawFiles = [](const Finding& finding) { return isAmong(finding.id, kHeldSegments); };
    for (const HostIncident& incident : incidents) {
        if (std::ranges::any_of(incident.findings, sawFiles)) {
            hostsThatSaw_.insert(host);
            partitionsLackingFiles_.try_emplace(host);
        }
        for (const std::size_t sign : signsOfDeletedSegments(incident.findings)) {
            partitionsLackingFiles_[host].insert(lastName(incident.findings[sign].partition()));
        }
    }
}

std::vector<Rescue> MergedRescues::rescues(const HostedLogDirs& logDirs, std::span<const Finding> merged) const
{
    const std::set<std::string> whole = partitionsWholeOnPeers(merged);
    std::vector<Rescue> all;
    for (const auto& [host, partitions] : partitionsLackingFiles_) {
        const bool hasSeenFiles = hostsThatSaw_.contains(host);
        if (!hasSeenFiles && std::ranges::includes(whole, partitions)) {
            continue;
        }
        std::vector<Rescue> own = rescuesOnHost(equalSpan(logDirs.all, host, &HostedLogDir::host), hasSeenFiles);
        // A truncated result has its findings, but not its log dirs.
        if (own.empty() && hasSeenFiles) {
            own.push_back({.certainty = Rescue::Certainty::BrokerMayRun, .host = {.broker = host}});
        }
        std::ranges::move(own, std::back_inserter(all));
    }
    return all;
}

} // namespace core
