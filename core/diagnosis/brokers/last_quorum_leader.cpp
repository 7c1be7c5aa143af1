// The quorum-state files of the other voters say whom they take for the leader. The metadata log is no substitute for
// them: a leader that was elected while the cluster shut down has replicated no record. So the log only decides if the
// file of some voter is not in the case.

#include "core/diagnosis/brokers/last_quorum_leader.h"

#include <algorithm>

#include "core/base/kafka_names.h"
#include "core/diagnosis/adoption/old_replicas.h"
#include "core/diagnosis/brokers/replaced_voters.h"
#include "core/diagnosis/dirs/root_check.h"
#include "core/diagnosis/incidents/incident.h"
#include "core/io/path.h"

namespace core {

namespace {

/// In a smaller quorum the others have no majority, so they elect no leader however long the node waits.
constexpr std::size_t kFewestVotersToElectWithoutOne = 3;

bool isVoterThatCanWait(const Broker& broker)
{
    if (!broker.kraft || broker.cluster == nullptr || !broker.nodeId || broker.successor) {
        return false;
    }
    const auto& voters = broker.cluster->quorum.voters;
    return voters.contains(*broker.nodeId) && voters.size() >= kFewestVotersToElectWithoutOne;
}

std::optional<KnownElection> readLastElection(const CaseLogDir& logDir)
{
    const std::string path = joinPath(kClusterMetadataDir, kQuorumStateFile);
    const auto entry = logDir.directory->find(path);
    if (entry && !entry.value()) {
        // The file may lie behind the cut of an archive.
        return logDir.isCutOff ? std::nullopt : std::optional(KnownElection{});
    }

    const Result<FileContent> file = logDir.directory->open(path);
    if (!file) {
        return std::nullopt;
    }
    const QuorumState state = readQuorumState(file.value().bytes());
    if (state.fault) { // a finding of its own
        return std::nullopt;
    }
    return KnownElection{.leader = state.leaderId, .epoch = state.leaderEpoch};
}

std::optional<KnownElection> lastElectionOfNode(const Case& subject, const Broker& node)
{
    const std::optional<std::size_t> logDir = logDirWithMetadataLog(subject, node);
    return logDir ? readLastElection(subject.logDirs()[*logDir]) : std::nullopt;
}

/// Whether another voter would tell `node` that it leads in an epoch later than that of `own`.
bool hasForgottenElection(const Case& subject, const Broker& broker, std::int32_t node, const KnownElection& own)
{
    const ClusterState& metadata = *broker.cluster;
    std::map<std::int32_t, std::string> unreadVoters = metadata.quorum.voters;
    unreadVoters.erase(node);

    for (const Broker& other : subject.brokers()) {
        const std::int32_t otherNode = other.nodeId.value_or(-1);
        if (other.clusterId != broker.clusterId || other.successor || !unreadVoters.contains(otherNode)) {
            continue;
        }
        if (const std::optional<KnownElection> election = lastElectionOfNode(subject, other)) {
            if (election->isForgottenBy(node, own)) {
                return true;
            }
            // A copy may have left out all such files, so only one that exists clears the node.
            if (election->epoch >= 0) {
                unreadVoters.erase(otherNode);
            }
        }
    }

    // No checksum covers the epoch of a batch, so a corrupt log only shows that there was an election at all.
    const KnownElection inLog{.leader = metadata.quorum.leader.value_or(-1),
                              .epoch = metadata.isWhole() ? metadata.lastEpoch : 0};
    return !unreadVoters.empty() && inLog.isForgottenBy(node, own);
}

} // namespace

std::optional<std::size_t> logDirThatLostMetadataLog(const Broker& broker, std::span<const Finding> found)
{
    for (const Finding& finding : found) {
        if (finding.has(Trait::Replicas) && isProblem(finding) && lastName(finding.dir) == kClusterMetadataDir &&
            std::ranges::count(broker.logDirs, finding.logDir) > 0) {
            return finding.logDir;
        }
    }
    return std::nullopt;
}

std::optional<KnownElection> lastElectionOfVoter(const Case& subject, const Broker& broker)
{
    return isVoterThatCanWait(broker) ? lastElectionOfNode(subject, broker) : std::nullopt;
}

Finding forgottenElectionFinding(std::int32_t node, const KnownElection& own)
{
    FindingDraft draft = draftOfLogDir("kraft-quorum-state-missing", Severity::Degraded, /*dir=*/{}, /*file=*/{});
    draft.fact("node", node);
    if (own.epoch >= 0) {
        draft.variant("outdated").fact("epoch", own.epoch);
    }
    return std::move(draft).finish();
}

std::vector<Finding> checkLastQuorumLeader(const Case& subject, std::span<const Finding> found)
{
    // No order of starts helps until the other voters can elect a leader.
    if (std::ranges::any_of(found, saysQuorumIsLost)) {
        return {};
    }

    std::vector<Finding> findings;
    for (const Broker& broker : subject.brokers()) {
        if (!broker.inView || broker.wasRunning() || !broker.nodeId || !isVoterThatCanWait(broker)) {
            continue;
        }

        std::optional<std::size_t> logDir = logDirWithMetadataLog(subject, broker);
        std::optional<KnownElection> own = KnownElection{};
        if (logDir) {
            own = readLastElection(subject.logDirs()[*logDir]);
        } else {
            logDir = logDirThatLostMetadataLog(broker, found);
        }

        if (logDir && own && hasForgottenElection(subject, broker, *broker.nodeId, *own)) {
            Finding& finding = findings.emplace_back(forgottenElectionFinding(*broker.nodeId, *own));
            finding.logDir = static_cast<std::uint32_t>(*logDir);
        }
    }
    return findings;
}

} // namespace core
