// A result has no directory IDs, but shows a replaced voter in one of three ways:
//   - Its host has the metadata log, and has reported the new ID itself.
//   - Its disk is newly formatted, and the comparison misses its metadata log.
//   - Its host has only empty folders.

#include "core/cluster/lost_quorum.h"

#include <algorithm>

#include "core/base/kafka_names.h"
#include "core/cluster/empty_host_steps.h"
#include "core/diagnosis/brokers/replaced_voters.h"
#include "core/diagnosis/catalogue/finding_sets.h"
#include "core/diagnosis/permission/start_facts.h"
#include "core/io/path.h"

namespace core {

namespace {

class VotersInResults {
public:
    VotersInResults(const HostedLogDirs& logDirs, std::span<const Finding> found, const LocalIncidents& localIncidents)
        : logDirs_(logDirs)
        , found_(found)
        , localIncidents_(localIncidents)
    {
    }

    std::vector<ReplacedVoter> replacedIn(const HostedCluster& cluster) const
    {
        std::vector<ReplacedVoter> replaced;
        for (const std::int32_t node : cluster.voters) {
            if (auto voter = cluster.logDirOfNode.contains(node) ? ifReformatted(node, cluster) : ifEmpty(node)) {
                replaced.push_back(std::move(*voter));
            }
        }
        return replaced;
    }

private:
    std::optional<ReplacedVoter> ifReformatted(std::int32_t node, const HostedCluster& cluster) const
    {
        const auto withLog = std::ranges::find_if(cluster.logDirs, [&](std::uint32_t i) {
            return logDirs_.all[i].info.broker.node == node && logDirs_.all[i].replicas.find(kClusterMetadataDir);
        });
        const std::size_t index = withLog != cluster.logDirs.end() ? *withLog : cluster.logDirOfNode.at(node);
        const HostedLogDir& logDir = logDirs_.all[index];

        // Before 0.8.0 a stored finding named no node, which matters only in a result with several.
        const bool sharesResult = std::ranges::any_of(cluster.logDirs, [&](std::uint32_t i) {
            return logDirs_.all[i].host == logDir.host && logDirs_.all[i].info.broker.node != node;
        });
        const std::optional<std::int32_t> named = sharesResult ? std::optional(node) : std::nullopt;
        if (const Finding* const own = localIncidents_.causeOnHost(logDir.host, named, kReplacedVoter)) {
            return ReplacedVoter{.node = node,
                                 .logDir = index,
                                 .hasMetadataLog = logDir.info.metadata.progress.offset > 0,
                                 .oldId = own->evidence.find("voterDirectoryId").value_or(TextArg()).text};
        }

        // A host that knows the voters has compared its own ID.
        const auto missesLog = [&logDir](const Finding& each) {
            return each.input == logDir.host && each.has(Trait::Replicas) && lastName(each.dir) == kClusterMetadataDir;
        };
        if (logDir.info.isNewDisk && !logDir.info.metadata.dynamicQuorum && std::ranges::any_of(found_, missesLog)) {
            return ReplacedVoter{.node = node, .logDir = index};
        }
        return std::nullopt;
    }

    std::optional<ReplacedVoter> ifEmpty(std::int32_t node) const
    {
        for (std::size_t i = 0; i < logDirs_.all.size(); ++i) {
            const HostedLogDir& logDir = logDirs_.all[i];
            const auto namesNode = [&](const Finding& each) {
                return each.input == logDir.host && emptyNodeOf(each) == node;
            };
            if (folderOfEmptyHost(logDir.host, logDirs_) == &logDir &&
                (logDir.info.broker.node == node || std::ranges::any_of(found_, namesNode))) {
                return ReplacedVoter{.node = node, .logDir = i};
            }
        }
        return std::nullopt;
    }

    const HostedLogDirs& logDirs_;
    std::span<const Finding> found_;
    const LocalIncidents& localIncidents_;
};

} // namespace

bool reportLostQuorums(const HostedLogDirs& logDirs, std::span<const Finding> found, LocalIncidents& localIncidents,
                       MergedCauses& causes)
{
    // All are gathered first, because a new cause invalidates `found`.
    std::vector<ReplacedVoter> needed;
    for (const auto& [clusterId, cluster] : logDirs.clusters) {
        if (!cluster.newestMetadata.dynamicQuorum) {
            continue;
        }
        const std::vector<ReplacedVoter> replaced = VotersInResults(logDirs, found, localIncidents).replacedIn(cluster);
        if (isQuorumLost(replaced.size(), cluster.voters.size()) && !isMetadataLost(replaced, cluster.voters.size())) {
            std::ranges::copy(replaced, std::back_inserter(needed));
        }
    }

    for (const ReplacedVoter& voter : needed) {
        const HostedLogDir& logDir = logDirs.all[voter.logDir];
        const Finding finding = lostQuorumFinding(voter);
        localIncidents.supersedeOnHost(logDir.host, finding.id);
        localIncidents.supersedeOnHost(logDir.host, kForgottenElection.ids);
        causes.addAboutHost(finding, logDir);
    }
    return !needed.empty();
}

} // namespace core
