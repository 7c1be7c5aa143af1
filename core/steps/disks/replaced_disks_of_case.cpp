// A replaced disk shows in one of three ways:
//   - The host has no log dir with any file. It is no broker of the case, and only its settings and manifest name it.
//   - One of a broker's several disks is empty.
//   - The disk is formatted, and lacks the replicas that are assigned to it.

#include "core/steps/disks/replaced_disks_of_case.h"

#include <algorithm>

#include "core/case/case_evidence.h"
#include "core/case/expected_replicas.h"
#include "core/case/listed_files.h"
#include "core/case/origin_commands.h"
#include "core/case/unsent_files.h"
#include "core/health/permission/start_facts.h"
#include "core/health/replicas/missing_log_dirs.h"
#include "core/offsets/partial_copy.h"
#include "core/steps/disks/replaced_disks.h"

namespace core {

namespace {

ClusterHost clusterHostOfBroker(const CaseFacts& ofCase, std::size_t index)
{
    const Case& subject = ofCase.subject();
    const Broker& broker = subject.brokers()[index];
    ClusterHost host = hostOfCase(ofCase.commands(), index);

    for (const auto& [logDir, listed] : listingsOf(subject, broker.logDirs)) {
        const std::string path = logDirOnHost(host.origin, logDir);
        for (const std::string& dir : listed.dirs) {
            if (dir != kClusterMetadataDir || !listed.hasUnusedMetadataDir) {
                host.logDirOfPartition[dir] = path;
            }
        }

        std::set<std::string> unsent = unsentPartitionDirs(subject, broker);
        unsent.emplace(kClusterMetadataDir);
        for (const std::string& dir : unsent) {
            if (const PartitionOnBroker* const files = listedPartition(subject, logDir, dir);
                files != nullptr && !files->logs.empty()) {
                host.logDirOfPartition[dir] = path;
            }
        }
    }
    return host;
}

std::optional<ReplacedDisk> emptyDiskOfBroker(const Broker& broker, const Origin& origin)
{
    std::vector<std::string> withoutFiles = origin.logDirs;
    for (const auto& [logDir, path] : origin.pathOfLogDir) {
        std::erase(withoutFiles, path);
    }

    // A further log dir that was not sent may have any of the replicas.
    if (broker.emptyDisks.empty() || withoutFiles.size() != broker.emptyDisks.size()) {
        return std::nullopt;
    }
    return ReplacedDisk{.node = *broker.nodeId, .logDir = withoutFiles.front()};
}

std::optional<ReplacedDisk> formattedDiskOfBroker(const Case& subject, const Broker& broker, const Origin& origin,
                                                  const ClusterState* metadata)
{
    const AbsentReplicas absent = absentReplicas(subject, broker, metadata);
    for (const auto& [dir, absence] : absent.all) {
        if (absence.kind != Absence::Kind::WithItsDisk && !absent.unused) {
            continue;
        }
        for (std::size_t other = 0; other < subject.logDirs().size(); ++other) {
            if (lacksSegments(subject, other, dir)) {
                return ReplacedDisk{
                    .node = *broker.nodeId, .logDir = logDirOnHost(origin, absence.logDir), .isFormatted = true};
            }
        }
    }
    return std::nullopt;
}

/// Returns false if the paths of such a host are unknown.
bool addHostsWithoutFiles(ClusterWithNewDisks& cluster, const CaseFacts& ofCase)
{
    for (const Finding& finding : ofCase.assessment().findings) {
        const std::optional<std::int32_t> node = emptyNodeOf(finding);
        if (!node || cluster.hosts.ofNode(*node) != nullptr) {
            continue;
        }
        const Origin origin = originOfNode(ofCase.subject(), node);
        if (origin.logDirs.empty()) {
            return false;
        }

        std::vector<Origin> origins = ofCase.commands().origins();
        origins.push_back(origin);
        cluster.hosts.all.push_back({.origin = origin,
                                     .label = hostLabelOf(origins, origins.size() - 1),
                                     .options = cluster.hosts.all.front().options,
                                     .hasNewDisk = true});
        cluster.disks.push_back({.node = *node, .logDir = origin.logDirs.front()});
    }
    return true;
}

} // namespace

std::optional<Procedure> procedureForReplacedDisks(const CaseFacts& ofCase)
{
    const Case& subject = ofCase.subject();
    const Broker& first = subject.brokers().front();
    const auto isMember = [&first](const Broker& each) {
        return each.inView && each.nodeId && !each.successor && each.clusterId == first.clusterId &&
               each.kraft == first.kraft;
    };
    if (!std::ranges::all_of(subject.brokers(), isMember)) {
        return std::nullopt;
    }

    const std::shared_ptr<const ClusterState> metadata = subject.newestMetadata(first, ofCase.context());
    const ClusterState described = describedAssignments(subject);
    ClusterWithNewDisks cluster{.hosts = {.isKraft = first.kraft}, .clusterId = first.clusterId};
    if (metadata != nullptr && metadata->asOf > Offset{0}) {
        cluster.assignments = metadata.get();
    } else if (!first.kraft && !described.topics.empty()) { // for KRaft, that output lacks the voters
        cluster.assignments = &described;
        cluster.hosts.hasSavedDescribe = true;
    }

    for (std::size_t i = 0; i < subject.brokers().size(); ++i) {
        const Broker& broker = subject.brokers()[i];
        ClusterHost& host = cluster.hosts.all.emplace_back(clusterHostOfBroker(ofCase, i));
        if (host.origin.nodeId != broker.nodeId || host.origin.sameHostAs) { // volumes were swapped, or sent twice
            return std::nullopt;
        }

        const std::optional<ReplacedDisk> disk =
            broker.emptyDisks.empty() ? formattedDiskOfBroker(subject, broker, host.origin, metadata.get())
                                      : emptyDiskOfBroker(broker, host.origin);
        if (disk && !host.isRunning) {
            host.hasNewDisk = true;
            cluster.disks.push_back(*disk);
        }
    }
    if (!addHostsWithoutFiles(cluster, ofCase)) {
        return std::nullopt;
    }
    return procedureForNewDisks(std::move(cluster), ofCase.assessment().findings);
}

} // namespace core
