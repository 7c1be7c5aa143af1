// For each partition that some broker of a cluster has or must have:
//   1. If its replicas differ, the check has compared them, and its result is used.
//   2. Otherwise the replicas whose segments are at hand are compared by their ends, which a glance can do too.
//   3. A replica whose segments were not sent is compared with nothing, but still shows that the partition has records.

#include "core/diagnosis/permission/replicas_of_case.h"

#include <algorithm>

#include "core/case/case_evidence.h"
#include "core/case/unsent_files.h"
#include "core/diagnosis/offsets/partial_copy.h"
#include "core/diagnosis/replica_states/compare_replicas.h"
#include "core/diagnosis/replica_states/elections.h"
#include "core/diagnosis/replica_survey/replica_glance.h"
#include "core/diagnosis/replicas/election_evidence.h"
#include "core/diagnosis/replicas/listed_cluster.h"
#include "core/diagnosis/replicas/replica_peers.h"
#include "core/diagnosis/replicas/uncommitted_end.h"
#include "core/storage/internal_topics/cluster_settings.h"
#include "core/storage/settings/setting_value.h"

namespace core {

namespace {

/// A replica that a broker of the case has or must have.
struct HeldReplica {
    const Broker* broker = nullptr;
    std::size_t logDir = 0;
    const Absence* absence = nullptr; // null if its directory is there
};
using HeldReplicas = std::vector<HeldReplica>;

/// An assigned replica that is neither here nor known to be gone was not sent, or its broker has not created it yet.
void addOtherAssignedReplicas(HeldReplicas& replicas, const std::string& dir, const Case& subject,
                              const ListedCluster& cluster)
{
    static const Absence notSent{.kind = Absence::Kind::Elsewhere};
    static const Absence notCreated{.kind = Absence::Kind::Assigned};

    const std::optional<Assignment> assignment = assignmentIn(subject, cluster.metadata.get(), dir, {});
    for (const Broker* const broker : cluster.brokers) {
        const bool isAssigned = assignment && broker->nodeId && assignment->state.hasReplica(*broker->nodeId);
        if (isAssigned && std::ranges::count(replicas, broker, &HeldReplica::broker) == 0) {
            const Absence& absence = isPartitionDirNotSent(subject, *broker, dir) ? notSent : notCreated;
            replicas.push_back({.broker = broker, .logDir = broker->logDirs.front(), .absence = &absence});
        }
    }
}

std::map<std::string, HeldReplicas> heldReplicasOf(const Case& subject, const ListedCluster& cluster)
{
    std::map<std::string, HeldReplicas> byPartition;
    for (const Broker* const broker : cluster.brokers) {
        for (const std::size_t logDir : broker->logDirs) {
            for (const std::string& dir : cluster.listings.at(logDir).dirs) {
                const std::optional<PartitionDirName> name = parsePartitionDirName(dir);
                if (name && name->state == PartitionDirState::Live) {
                    byPartition[dir].push_back({.broker = broker, .logDir = logDir});
                }
            }
        }

        // A high watermark can outlast a partition that was deleted or moved.
        for (const auto& [dir, absence] : cluster.absent.at(broker).all) {
            if (absence.kind != Absence::Kind::Lingering) {
                byPartition[dir].push_back({.broker = broker, .logDir = absence.logDir, .absence = &absence});
            }
        }
    }

    for (auto& [dir, replicas] : byPartition) {
        if (replicas.size() < cluster.brokers.size() && dir != kClusterMetadataDir) {
            addOtherAssignedReplicas(replicas, dir, subject, cluster);
        }
    }
    return byPartition;
}

class ReplicasAtStart {
public:
    ReplicasAtStart(const Case& subject, std::vector<const Broker*> brokers, const std::set<std::int32_t>& emptyNodes,
                    const ComparedByCheck& compared, const RunContext& context)
        : case_(subject)
        , context_(context)
        , emptyNodes_(emptyNodes)
        , depth_(compared.depth)
        , cluster_(listCluster(subject, std::move(brokers), context))
        , held_(heldReplicasOf(subject, cluster_))
        , hasAllBrokers_(seemsToHaveAllBrokers())
    {
        for (const SurveyedPartition& surveyed : compared.differing) {
            const std::vector<ReplicaState>& states = surveyed.partition.replicas;
            if (!states.empty() && cluster_.listings.contains(states.front().logDir)) {
                differing_[surveyed.partition.name] = &surveyed;
            }
        }
        for (const auto& [logDir, listed] : cluster_.listings) {
            brokerStates_[logDir] =
                listed.root != nullptr ? brokerStateOf(subject, logDir, *listed.root) : ReplicaState();
        }
        findNodesWithMetadata();
    }

    void addTo(StartFacts& facts) const
    {
        std::map<const Broker*, std::vector<ReplicaAtStart>> byBroker;
        for (const auto& [dir, replicas] : held_) {
            if (dir == kClusterMetadataDir || context_.stopRequested()) {
                continue;
            }
            std::vector<ReplicaAtStart> ofPartition = factsOfPartition(dir, replicas);
            for (std::size_t i = 0; i < replicas.size(); ++i) {
                byBroker[replicas[i].broker].push_back(std::move(ofPartition[i]));
            }
        }

        const bool hasAssignments = cluster_.metadata != nullptr || isDescribedWhole();
        for (BrokerAtStart& each : facts.brokers) {
            const Broker* const broker = each.identity.broker ? &case_.brokers()[*each.identity.broker] : nullptr;
            if (!cluster_.absent.contains(broker)) {
                continue;
            }
            const bool mayHaveLostReplicas =
                !byBroker.contains(broker) || (emptyNodes_.empty() && !case_.emptyDirs().empty());
            each.knowsAllReplicas = ((hasAssignments && broker->nodeId) || (hasAllBrokers_ && !mayHaveLostReplicas)) &&
                                    !context_.stopRequested();
            each.assumesAllBrokers = !hasAssignments;
            each.evidence = evidenceOfNode(case_, broker->nodeId);
            each.hasSettingsOfVoters = hasSettingsOfVoters();
            each.replicas = std::move(byBroker[broker]);
            if (broker->kraft) {
                each.replicas.push_back(factsOfMetadataLog(*broker, each.replicas));
            }
        }
    }

private:
    /// In ZooKeeper mode no file lists the brokers. A cluster has at least as many as its offsets topic has replicas,
    /// and a broker that is left out usually leaves some partitions of a topic with fewer replicas than the others.
    bool seemsToHaveAllBrokers() const
    {
        constexpr std::int64_t kDefaultOffsetsReplicas = 3;
        const std::int64_t fewest =
            givenNumber(cluster_.brokers.front()->settings, {"offsets.topic.replication.factor"})
                .value_or(kDefaultOffsetsReplicas);
        const std::int64_t count = std::ssize(cluster_.brokers) + std::ssize(emptyNodes_);
        if (count < 2 || count < fewest || std::ranges::any_of(cluster_.brokers, &Broker::kraft)) {
            return false;
        }

        // A broker without partitions leaves the same gaps, and has a hold of its own.
        const auto hasNoPartition = [](const auto& entry) { return entry.second.dirs.empty(); };
        if (!emptyNodes_.empty() || std::ranges::any_of(cluster_.listings, hasNoPartition)) {
            return true;
        }

        std::map<std::string, std::size_t> replicasByTopic;
        for (const auto& [dir, replicas] : held_) {
            const std::string topic = dir.substr(0, dir.rfind('-'));
            if (replicasByTopic.try_emplace(topic, replicas.size()).first->second != replicas.size()) {
                return false;
            }
        }
        return true;
    }

    /// The output of --describe can be that of one topic. Only the partitions on the disks show that it is not.
    bool isDescribedWhole() const
    {
        const auto hasPartitions = [](const auto& entry) { return !entry.second.dirs.empty(); };
        const auto isDescribed = [this](const auto& entry) {
            return entry.first == kClusterMetadataDir || case_.evidence().partitions.contains(entry.first);
        };
        return !case_.evidence().partitions.empty() && std::ranges::any_of(cluster_.listings, hasPartitions) &&
               std::ranges::all_of(held_, isDescribed);
    }

    bool hasSettingsOfVoters() const
    {
        const auto hasSettings = [this](const auto& voter) { return evidenceOfNode(case_, voter.first).hasSettings; };
        return cluster_.metadata == nullptr || std::ranges::all_of(cluster_.metadata->quorum.voters, hasSettings);
    }

    void findNodesWithMetadata()
    {
        if (!held_.contains(kClusterMetadataDir)) {
            return;
        }
        for (const HeldReplica& each : held_.at(kClusterMetadataDir)) {
            if (each.broker->nodeId && !lacksSegments(case_, each.logDir, kClusterMetadataDir)) {
                nodesWithMetadata_.insert(*each.broker->nodeId);
            }
        }
    }

    /// Each committed record is on a majority of the voters, so one of them has the newest ISR.
    bool hasSeenMajorityOfVoters() const
    {
        const auto& voters = cluster_.metadata->quorum.voters;
        const auto seen =
            std::ranges::count_if(nodesWithMetadata_, [&](std::int32_t id) { return voters.contains(id); });
        return 2 * seen > std::ssize(voters);
    }

    /// Voters compare their logs in an election. But a majority that has lost its logs outvotes the rest, and only the
    /// other voters and the brokers' copies show that. The findings say whether it has.
    ReplicaAtStart factsOfMetadataLog(const Broker& broker, const std::vector<ReplicaAtStart>& ofTopics) const
    {
        ReplicaAtStart facts{.partition = kClusterMetadataDir};

        // A broker leaves the ISR through a quorum that works without it.
        facts.hasOtherLeader = std::ranges::any_of(ofTopics, &ReplicaAtStart::hasOtherLeader);
        if (cluster_.metadata == nullptr || !broker.nodeId) {
            return facts;
        }

        const QuorumFacts& quorum = cluster_.metadata->quorum;
        const auto isThisNode = [&broker](const auto& entry) { return entry.first == *broker.nodeId; };
        const auto isSeen = [this](const auto& entry) { return nodesWithMetadata_.contains(entry.first); };
        facts.isOnlyReplica = std::ranges::all_of(quorum.voters, isThisNode) &&
                              std::ranges::all_of(quorum.brokers, isThisNode) &&
                              std::ranges::all_of(quorum.controllers, isThisNode);

        const bool hasSeenAnother = nodesWithMetadata_.size() > nodesWithMetadata_.count(*broker.nodeId);
        const bool hasSeenBroker = quorum.brokers.empty() || std::ranges::any_of(quorum.brokers, isSeen);
        const auto isSeenOrThis = [&](const auto& entry) {
            return isSeen(entry) || isThisNode(entry) || emptyNodes_.contains(entry.first);
        };
        const bool hasSeenVoters =
            !quorum.voters.contains(*broker.nodeId) || std::ranges::all_of(quorum.voters, isSeenOrThis);
        facts.wasCompared = hasSeenAnother && hasSeenBroker && hasSeenVoters &&
                            (depth_ != Depth::Glance || differing_.contains(kClusterMetadataDir));
        return facts;
    }

    /// After an unclean election, a replica can hold the only copy of records although it is out of the ISR.
    bool hasOtherLeader(const PartitionReplicas& partition, const Broker& broker) const
    {
        const auto described = case_.evidence().partitions.find(partition.name);
        if (described == case_.evidence().partitions.end() || !broker.nodeId || !partition.assignment ||
            partition.assignment->uncleanElection) {
            return false;
        }

        const ClusterPartition& state = described->second;
        const auto isStoppedLeader = [&](const Broker* each) {
            return each->nodeId == state.leader && !each->wasRunning();
        };
        // A file that was saved during an earlier stop of the broker also shows it outside the ISR.
        const bool hasLeftIsr = std::ranges::count(state.isr, *broker.nodeId) == 0;
        return state.leader >= 0 && hasLeftIsr && isDescribedAfterStopOf(case_, broker) != Tri::No &&
               std::ranges::none_of(cluster_.brokers, isStoppedLeader);
    }

    /// In ZooKeeper mode no file has the ISR from the time when the broker stopped.
    bool mayHaveLaggingPeer(const PartitionReplicas& partition, const Broker& broker) const
    {
        if (cluster_.metadata == nullptr || !partition.assignment) {
            return true;
        }
        const ClusterPartition& state = partition.assignment->state;
        return std::ranges::any_of(state.replicas, [&](std::int32_t node) {
            return node != broker.nodeId && std::ranges::count(state.isr, node) == 0;
        });
    }

    /// The state of a replica without what its segments say.
    ReplicaState bareStateOf(const HeldReplica& held, ReplicaState state = {}) const
    {
        state.logDir = held.logDir;
        state.node = held.broker->nodeId;
        state.absent = held.absence != nullptr;
        state.running = held.broker->wasRunning();
        state.cleanShutdown = brokerStates_.at(held.logDir).cleanShutdown;
        return state;
    }

    Result<PartitionDir> filesOf(const HeldReplica& held, const std::string& dir) const
    {
        return glancePartition(case_.logDirs()[held.logDir].directory, dir, cluster_.listings.at(held.logDir).root);
    }

    /// Nothing if the end of the log is not at hand. If the replicas `areAlike`, their logs need not be looked at.
    std::optional<ReplicaState> glancedStateOf(const HeldReplica& held, const std::string& dir, bool areAlike) const
    {
        if (held.absence != nullptr) {
            return held.absence->kind == Absence::Kind::Elsewhere ? std::nullopt : std::optional(bareStateOf(held));
        }
        if (lacksSegments(case_, held.logDir, dir)) {
            return std::nullopt;
        }
        if (areAlike) {
            return bareStateOf(held);
        }

        const Result<PartitionDir> files = filesOf(held, dir);
        if (!files || (!files.value().segments.empty() && !glanceLogEnd(files.value()))) {
            return std::nullopt;
        }
        ReplicaState state = bareStateOf(held, glanceReplica(files.value()));
        state.uncommitted = uncommittedEndOf(state, files.value(), *held.broker);
        return state;
    }

    bool hasListedRecords(const HeldReplica& held, const std::string& dir) const
    {
        const Result<PartitionDir> files = held.absence != nullptr ? Error{} : filesOf(held, dir);
        return files && withUnsent(files.value(), unsentSegments(case_, held.logDir, files.value())).logBytes() > 0;
    }

    /// Steps 1 and 2. `partition` has no replicas yet.
    SurveyedPartition comparisonOf(const PartitionReplicas& partition, const HeldReplicas& replicas) const
    {
        if (const auto differing = differing_.find(partition.name); differing != differing_.end()) {
            return {.partition = differing->second->partition, .comparison = differing->second->comparison};
        }

        // A full check has read the logs that are there, and has found no difference.
        const bool areAlike = depth_ != Depth::Glance && std::ranges::none_of(replicas, [](const HeldReplica& each) {
                                  return each.absence != nullptr;
                              });
        SurveyedPartition compared{.partition = partition};
        for (const HeldReplica& held : replicas) {
            if (std::optional<ReplicaState> state = glancedStateOf(held, partition.name, areAlike)) {
                compared.partition.replicas.push_back(std::move(*state));
            }
        }
        if (!compared.partition.replicas.empty()) {
            compared.comparison = compareReplicas(compared.partition);
        }
        return compared;
    }

    ReplicaAtStart comparedFactsOf(const SurveyedPartition& compared, const HeldReplica& held,
                                   std::size_t heldCount) const
    {
        const std::vector<ReplicaState>& states = compared.partition.replicas;
        const auto own = std::ranges::find(states, held.logDir, &ReplicaState::logDir);
        if (own == states.end()) {
            return {.partition = compared.partition.name};
        }
        ReplicaAtStart facts = comparedReplicaAtStart(compared.partition, compared.comparison,
                                                      static_cast<std::size_t>(own - states.begin()),
                                                      hasAllBrokers_ && states.size() == heldCount);

        if (const std::optional<Assignment>& assignment = compared.partition.assignment) {
            facts.wasCompared = std::ranges::all_of(assignment->state.replicas, [&](std::int32_t node) {
                return emptyNodes_.contains(node) ||
                       std::ranges::count(states, std::optional(node), &ReplicaState::node) > 0;
            });
        }

        // Only their timestamps tell whether the records before this replica's first segment were due for deletion.
        const auto startsEarlier = [&own](const ReplicaState& each) { return !each.absent && each.start < own->start; };
        if (depth_ == Depth::Glance && std::ranges::any_of(states, startsEarlier)) {
            facts.wasCompared = false;
        }
        return facts;
    }

    /// Step 3.
    void judgeAbsentByFileLists(ReplicaAtStart& facts, PartitionReplicas partition, const HeldReplicas& replicas,
                                std::size_t own) const
    {
        for (const HeldReplica& held : replicas) {
            partition.replicas.push_back(bareStateOf(held));
            facts.lacksAcknowledged = facts.lacksAcknowledged || hasListedRecords(held, partition.name);
        }

        // A broker's copy of the metadata ends when that broker stops, and the ISR can have changed since.
        const bool isIsrCurrent = cluster_.metadata == nullptr || hasSeenMajorityOfVoters();
        const std::optional<bool> electable = isElectable(partition, partition.replicas[own]);
        facts.isAbsent = true;
        facts.electable = Tri::Unknown;
        if (electable == true) {
            facts.electable = Tri::Yes;
        } else if (electable == false && isIsrCurrent) {
            facts.electable = Tri::No;
        }
    }

    /// In the order of `replicas`.
    std::vector<ReplicaAtStart> factsOfPartition(const std::string& dir, const HeldReplicas& replicas) const
    {
        const ClusterState* const metadata = cluster_.metadata.get();
        const std::string topic = dir.substr(0, dir.rfind('-'));
        if (!settingsByTopic_.contains(topic)) {
            settingsByTopic_[topic] = settingsOfTopic(cluster_.brokers.front()->settings, metadata, topic);
        }
        const PartitionReplicas partition{.name = dir,
                                          .assignment = assignmentIn(case_, metadata, dir, settingsByTopic_.at(topic)),
                                          .rules = cluster_.electionRules};
        const SurveyedPartition compared = replicas.size() > 1 || !emptyNodes_.empty()
                                               ? comparisonOf(partition, replicas)
                                               : SurveyedPartition{.partition = partition};

        std::vector<ReplicaAtStart> all;
        for (const HeldReplica& held : replicas) {
            ReplicaAtStart& facts = all.emplace_back(comparedFactsOf(compared, held, replicas.size()));
            facts.hasOtherLeader = hasOtherLeader(partition, *held.broker);
            facts.mayHaveLaggingPeer = mayHaveLaggingPeer(partition, *held.broker);
            facts.isOnlyReplica = hasNoPeers(partition, held, replicas.size());
            if (held.absence == nullptr) {
                continue;
            }

            const bool mayBeOnOtherDisk = held.absence->kind == Absence::Kind::Elsewhere;
            // The checkpoint can be gone too, and is only a lower bound. Replicas that were not seen leave the peers
            // unproven, but without any, nothing else asks where the records are.
            const bool mayLoseRecords =
                held.absence->highWatermark > Offset{0} || facts.isOnlyReplica || facts.wasCompared;
            facts.isUnaccountedFor =
                mayBeOnOtherDisk || (mayLoseRecords && !facts.hasOtherLeader && !cluster_.hasPartitionDir(dir));
            if (!mayBeOnOtherDisk && !facts.wasCompared) {
                judgeAbsentByFileLists(facts, partition, replicas, all.size() - 1);
            }
        }
        return all;
    }

    /// A directory that the metadata does not assign to its broker is set aside at startup, which a finding judges.
    bool hasNoPeers(const PartitionReplicas& partition, const HeldReplica& held, std::size_t heldCount) const
    {
        if (!partition.assignment) {
            return cluster_.metadata != nullptr ? cluster_.metadata->isWhole() : hasAllBrokers_ && heldCount == 1;
        }
        const std::vector<std::int32_t>& assigned = partition.assignment->state.replicas;
        return assigned.size() == 1 || std::ranges::count(assigned, held.broker->nodeId) == 0;
    }

    const Case& case_;
    const RunContext& context_;
    const std::set<std::int32_t>& emptyNodes_; // they are not in the case, but are known to have nothing
    const Depth depth_;
    const ListedCluster cluster_;
    const std::map<std::string, HeldReplicas> held_;
    const bool hasAllBrokers_;

    std::map<std::string, const SurveyedPartition*> differing_;
    std::map<std::size_t, ReplicaState> brokerStates_; // by log dir
    std::set<std::int32_t> nodesWithMetadata_;
    mutable std::map<std::string, Settings> settingsByTopic_;
};

} // namespace

void addReplicasAtStart(StartFacts& facts, const Case& subject, const ComparedByCheck& compared,
                        const RunContext& context)
{
    if (facts.brokers.empty()) {
        return;
    }

    std::map<std::string, std::vector<const Broker*>> byClusterId;
    for (const Broker& broker : subject.brokers()) {
        if (!broker.successor) {
            byClusterId[broker.clusterId].push_back(&broker);
        }
    }
    std::set<std::int32_t> emptyNodes;
    for (const BrokerAtStart& each : facts.brokers) {
        if (!each.identity.broker && each.identity.node) {
            emptyNodes.insert(*each.identity.node);
        }
    }

    const RunContext quiet = context.withoutProgress();
    for (auto& [clusterId, brokers] : byClusterId) {
        ReplicasAtStart(subject, std::move(brokers), emptyNodes, compared, quiet).addTo(facts);
    }
}

} // namespace core
