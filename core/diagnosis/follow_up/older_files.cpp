// Any of these shows that the files of a stopped broker are older than its last run:
//   - The metadata of the other nodes has a later registration than its own, with which it served clients.
//   - Without metadata, the server log of a controller has one.
//   - A follower has records that the broker wrote as leader and no longer has. This needs no restart in between.

#include "core/diagnosis/follow_up/older_files.h"

#include <algorithm>

#include "core/case/case_evidence.h"
#include "core/diagnosis/replica_survey/surveyed_partition.h"
#include "core/diagnosis/replicas/replica_peers.h"
#include "core/io/path.h"
#include "core/storage/internal_topics/cluster_state.h"

namespace core {

namespace {

std::int64_t epochOfCleanShutdown(const RootState& root)
{
    return root.marker ? root.marker->brokerEpoch.value_or(-1) : -1;
}

bool hasLaterRunInMetadata(const Case& subject, const Broker& broker, const RootState& root, const RunContext& context)
{
    const std::shared_ptr<const ClusterState> newest = subject.newestMetadata(broker, context);
    const std::int32_t node = *broker.nodeId;
    if (newest == nullptr || !newest->quorum.brokers.contains(node) || !broker.cluster->quorum.brokers.contains(node)) {
        return false;
    }
    const NodeRegistration& last = newest->quorum.brokers.at(node);
    const NodeRegistration& own = broker.cluster->quorum.brokers.at(node);

    // If only the metadata log is old or cut short, the checkpoints are still those of the last run.
    const bool hasOldCheckpoints = timeOfCheckpointIn(root) < last.upAt;
    return last.epoch > std::max(own.epoch, epochOfCleanShutdown(root)) && last.upAt > own.upAt && hasOldCheckpoints;
}

bool hasLaterRunInServerLogs(const Case& subject, const Broker& broker, const RootState& root)
{
    std::int64_t ownLogged = -1;
    std::int64_t last = -1;
    for (const LogDigest& log : subject.evidence().logs) {
        const LoggedIdentity& identity = log.identity;
        if (identity.announcedClusterId != broker.clusterId) {
            continue;
        }
        if (log.nodeId == broker.nodeId) {
            ownLogged = std::max(ownLogged, identity.ownEpoch);
        } else if (identity.unfencedEpochs.contains(*broker.nodeId)) {
            last = std::max(last, identity.unfencedEpochs.at(*broker.nodeId));
        }
    }

    // Only the collector is sure to have sent the broker's newest server log.
    const std::int64_t own = root.cleanMarker || broker.manifest == nullptr ? epochOfCleanShutdown(root) : ownLogged;
    return own >= 0 && last > own;
}

bool lacksWritesAsLeader(const Case& subject, const Assessment& assessment, std::size_t logDir)
{
    const Broker& broker = subject.brokerOf(logDir);
    return std::ranges::any_of(assessment.replicas, [&](const SurveyedPartition& surveyed) {
        const std::vector<ReplicaState>& replicas = surveyed.partition.replicas;
        const auto own = std::ranges::find(replicas, logDir, &ReplicaState::logDir);
        const auto assignment = assignmentIn(subject, broker.cluster.get(), surveyed.partition.name, {});
        const bool hasLed = own != replicas.end() && assignment && assignment->state.leader == broker.nodeId &&
                            !own->epochs.empty() && own->epochs.back().epoch == assignment->state.leaderEpoch;
        return hasLed &&
               std::ranges::any_of(replicas, [&](const ReplicaState& peer) { return lacksOwnWrites(*own, peer); });
    });
}

/// The broker may have been started between two rounds of the collector.
bool wasCollectedBeforePeers(const Case& subject, const Broker& broker)
{
    constexpr std::int64_t kOneRoundMs = 300'000;
    return std::ranges::any_of(broker.peerLogDirs, [&](std::size_t peer) {
        const CollectorManifest* const ofPeer = subject.brokerOf(peer).manifest.get();
        return broker.manifest != nullptr && broker.manifest->finished && ofPeer != nullptr &&
               ofPeer->started > *broker.manifest->finished + kOneRoundMs;
    });
}

/// Without an assignment, a partition that no peer has is only known to be unreplicated if no broker was left out.
bool hasAllLoggedBrokers(const Case& subject)
{
    return std::ranges::all_of(subject.evidence().logs, [&](const LogDigest& log) {
        return std::ranges::all_of(log.identity.unfencedEpochs, [&](const auto& entry) {
            const auto& [node, epoch] = entry;
            return std::ranges::count(subject.brokers(), std::optional(node), &Broker::nodeId) > 0;
        });
    });
}

} // namespace

bool lacksOwnWrites(const ReplicaState& leader, const ReplicaState& follower)
{
    // A log that is shorter than its own checkpoints or indexes say was damaged alone.
    const bool isConsistent = !leader.absent && !leader.lostItsEnd() && !leader.indexAhead && leader.highWatermark &&
                              *leader.highWatermark <= leader.end;
    return isConsistent && !leader.epochs.empty() && follower.topicId == leader.topicId && follower.end > leader.end &&
           follower.epochAt(leader.end) == leader.epochs.back().epoch;
}

std::vector<FollowUp> followUpsOfOlderFiles(const Case& subject, const Assessment& assessment, std::size_t logDir,
                                            ReplicasNow& replicas, const RunContext& context)
{
    // A copy of a running broker is older than its last run too.
    const Broker& broker = subject.brokerOf(logDir);
    const BrokerSource source = assessment.sources[subject.logDirs()[logDir].broker];
    const bool isDown = source == BrokerSource::Stopped || source == BrokerSource::Crashed;
    if (!isDown || !broker.kraft || !broker.nodeId || broker.peerLogDirs.empty() ||
        wasCollectedBeforePeers(subject, broker) || replicas.rootOf(logDir) == nullptr) {
        return {};
    }

    const std::shared_ptr<const RootState> root = replicas.rootOf(logDir);
    const bool hasMetadata = broker.cluster != nullptr;
    const bool isShownByFiles = hasMetadata && (hasLaterRunInMetadata(subject, broker, *root, context) ||
                                                lacksWritesAsLeader(subject, assessment, logDir));
    const bool isShownByLogs =
        hasLaterRunInServerLogs(subject, broker, *root) && (hasMetadata || hasAllLoggedBrokers(subject));
    if (!isShownByFiles && !isShownByLogs) {
        return {};
    }

    std::vector<FollowUp> found;
    for (const ReplicaAccount& replica : assessment.accounts) {
        const std::optional<ReplicaNow> now =
            replica.logDir == logDir ? replicas.find(logDir, lastName(replica.name)) : std::nullopt;
        if (!now || now->isReplicated != (hasMetadata ? Tri::No : Tri::Unknown)) {
            continue;
        }
        AffectedPartition records{.name = now->files.dir, .openEnd = replica.account.end()};
        if (now->narrow(records, /*cut=*/std::nullopt)) {
            found.push_back({.source = FollowUp::Source::OlderFiles,
                             .time = timeOfCheckpointIn(*root),
                             .logDir = logDir,
                             .records = std::move(records)});
        }
    }
    return found;
}

} // namespace core
