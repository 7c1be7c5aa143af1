// A broker fetches its metadata from the quorum's leader, so some voter has all that it has. If every voter is stopped
// and is behind a broker, the voters have gone back in time. The results only say how far each copy has got, and not
// what the missing records change. So the finding is a note, which asks for a check of the files.

#include "core/cluster/outdated_voters.h"

#include <algorithm>

#include "core/base/kafka_names.h"
#include "core/diagnosis/brokers/cluster_id_check.h"
#include "core/diagnosis/dirs/root_check.h"

namespace core {

namespace {

using LogDirsOfNodes = std::vector<const HostedLogDir*>;

bool hasIntactMetadata(const HostedLogDir& logDir)
{
    return logDir.info.metadata.progress.epoch != MetadataProgress::kUnknown;
}

/// Returns the log dir with the most advanced intact copy of the metadata log, or null.
const HostedLogDir* logDirWithNewestMetadata(const HostedCluster& cluster, const HostedLogDirs& logDirs)
{
    const HostedLogDir* newest = nullptr;
    for (const auto& [node, index] : cluster.logDirOfNode) {
        const HostedLogDir& logDir = logDirs.all[index];
        const bool isNewer = newest == nullptr || logDir.info.metadata.progress > newest->info.metadata.progress;
        if (hasIntactMetadata(logDir) && isNewer) {
            newest = &logDir;
        }
    }
    return newest;
}

/// Returns the voters as the node's own metadata has them. They are listed with its metadata log, on any of its disks.
std::vector<std::int32_t> votersKnownTo(const HostedLogDir& node, const HostedCluster& cluster,
                                        const HostedLogDirs& logDirs)
{
    for (const std::uint32_t index : cluster.logDirs) {
        const HostedLogDir& disk = logDirs.all[index];
        const bool isOfNode = disk.info.broker.node == node.info.broker.node;
        if (const auto metadataLog = isOfNode ? disk.replicas.find(kClusterMetadataDir) : std::nullopt) {
            return metadataLog->assignment.value_or(Assignment{}).state.replicas;
        }
    }
    return {};
}

/// Returns a log dir of each voter. It is empty unless all have a result, were not running, and are behind `broker`.
LogDirsOfNodes votersIfAllAreBehind(const HostedLogDir& broker, const HostedCluster& cluster,
                                    const HostedLogDirs& logDirs)
{
    LogDirsOfNodes voters;
    for (const std::int32_t node : votersKnownTo(broker, cluster, logDirs)) {
        if (!cluster.logDirOfNode.contains(node)) {
            return {};
        }
        const HostedLogDir& voter = logDirs.all[cluster.logDirOfNode.at(node)];
        const bool isBehind = hasIntactMetadata(voter) && voter.info.metadata.progress < broker.info.metadata.progress;
        if (voter.info.broker.running || !isBehind) {
            return {};
        }
        voters.push_back(&voter);
    }
    return voters;
}

bool mayBeCopyOfRunningNode(const HostedLogDir* node)
{
    return node->info.source == BrokerSource::LiveCopy ||
           node->info.source.value_or(BrokerSource::CrashedOrCopied) == BrokerSource::CrashedOrCopied;
}

Finding findingOfOutdatedVoters(const LogDirsOfNodes& voters, const HostedLogDir& broker)
{
    std::vector<std::int32_t> nodes;
    std::int64_t longestEnd = 0;
    for (const HostedLogDir* const voter : voters) {
        nodes.push_back(*voter->info.broker.node);
        longestEnd = std::max(longestEnd, voter->info.metadata.progress.offset);
    }

    FindingDraft draft = draftOfLogDir("kraft-voters-behind", Severity::Info, kClusterMetadataDir, /*file=*/{});
    draft.variant("in-results").phrase("nodes", nodeIdsPhrase(nodes));
    draft.fact("logEnd", longestEnd).fact("otherLogEnd", broker.info.metadata.progress.offset);
    draft.fact("otherNode", *broker.info.broker.node);
    return std::move(draft).finish();
}

} // namespace

void reportOutdatedVoters(const HostedLogDirs& logDirs, MergedCauses& causes, std::span<HostSummary> hosts)
{
    for (const auto& [clusterId, cluster] : logDirs.clusters) {
        const HostedLogDir* const broker = logDirWithNewestMetadata(cluster, logDirs);
        const LogDirsOfNodes voters =
            broker == nullptr ? LogDirsOfNodes() : votersIfAllAreBehind(*broker, cluster, logDirs);
        if (voters.empty()) {
            continue;
        }
        // In copies of a running cluster, the node that was copied last is ahead.
        if (mayBeCopyOfRunningNode(broker) && std::ranges::all_of(voters, mayBeCopyOfRunningNode)) {
            continue;
        }

        const Finding finding = findingOfOutdatedVoters(voters, *broker);
        causes.addAboutHost(finding, *voters.front());

        // The text of a report has only the title of a note, so the hold goes among what was not checked. The notes of
        // a host are kept in English.
        const std::string note = english(finding.sentence) + ' ' + english(finding.repair.how);
        for (const HostedLogDir* const voter : voters) {
            HostSummary& host = hosts[voter->host];
            host.unsettled = true;
            if (std::ranges::count(host.notes, note) == 0) {
                host.notes.push_back(note);
            }
        }
    }
}

} // namespace core
