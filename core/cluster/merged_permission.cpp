// Nothing is decided here. judgeStart() gets the same kinds of facts as from a check of all files:
//   1. A broker's own startup is as its host has judged it. If the host objected only because of certain partitions,
//      the other replicas can clear each of them: they have what log recovery discards, or what is absent.
//   2. The facts about its replicas come from the comparison.
//   3. The findings are those of the merge, and those of a host that has found its start unsafe for its peers.
//
// Finding::logDir is an index into HostedLogDirs::all. A finding about a whole host gets a number behind those.

#include "core/cluster/merged_permission.h"

#include <algorithm>

#include "core/diagnosis/catalogue/finding_sets.h"
#include "core/diagnosis/permission/judge_start.h"
#include "core/diagnosis/permission/lasting_problems.h"
#include "core/io/path.h"

namespace core {

namespace {

/// A large cluster has millions of replicas, and those with equal facts are judged alike.
void addUnlessRepeated(std::vector<ReplicaAtStart>& replicas, ReplicaAtStart replica)
{
    const auto hasSameFacts = [&replica](ReplicaAtStart known) {
        known.partition = replica.partition;
        return known == replica;
    };
    if (std::ranges::none_of(replicas, hasSameFacts)) {
        replicas.push_back(std::move(replica));
    }
}

/// A directory that is not assigned to its broker takes part in no election either.
bool isWithoutPeers(const HostedCluster& cluster, const GatheredPartition& partition, const ReplicaState& replica)
{
    if (partition.assignment) {
        const ClusterPartition& state = partition.assignment->state;
        return state.replicas.size() == 1 || (replica.node && !state.hasReplica(*replica.node));
    }
    if (cluster.newestMetadata.exists()) {
        return cluster.newestMetadata.progress.epoch != MetadataProgress::kUnknown;
    }
    return partition.replicas.size() == 1;
}

bool isLeaderSeenStopped(const GatheredPartition& partition)
{
    return !partition.assignment || std::ranges::any_of(partition.replicas, [&](const ReplicaState& each) {
        return each.node == partition.assignment->state.leader && !each.running;
    });
}

/// Step 1, for one objection of a host.
bool isClearedByPeers(const std::string& findingId, const GatheredPartition& partition, const ReplicaState& replica,
                      std::span<const Finding> findings)
{
    if (replica.absent) {
        return !std::ranges::all_of(partition.replicas, &ReplicaState::absent);
    }

    // The comparison has its own hold for segments that were put back.
    if (findingId == kPutBackSegments.ids) {
        return partition.assignment ? partition.hasAllReplicas() : partition.replicas.size() > 1;
    }

    // The host's copy of the metadata was too old to know the replica.
    if (!findingId.empty() && isAmong(findingId, kNotAssignedHere)) {
        return partition.knowsTopicId() && replica.topicId == partition.assignment->topicId &&
               partition.assignment->state.hasReplica(replica.node.value_or(-1));
    }
    return std::ranges::any_of(findings, [&replica](const Finding& each) {
        return each.logDir == replica.logDir && each.has(Trait::Refetched);
    });
}

} // namespace

MergedPermission::MergedPermission(const HostedLogDirs& logDirs, std::span<const HostSummary> hosts)
    : logDirs_(logDirs)
    , hosts_(hosts)
{
    std::map<std::tuple<std::size_t, std::string, std::optional<std::int32_t>>, std::size_t> byHostAndNode;
    const std::set<std::size_t> hostsWithNode = logDirs.hostsWithNode();
    brokerOfLogDir_.resize(logDirs.all.size());
    for (std::size_t i = 0; i < logDirs.all.size(); ++i) {
        const HostedLogDir& logDir = logDirs.all[i];
        // A broker's own check has judged an empty folder beside its other disks.
        if (logDir.info.isUnformatted && hostsWithNode.contains(logDir.host)) {
            continue;
        }

        const std::tuple key(logDir.host, logDir.info.clusterId, logDir.info.broker.node);
        if (!byHostAndNode.contains(key)) {
            byHostAndNode[key] = brokers_.size();
            addBroker(logDir);
        }
        brokerOfLogDir_[i] = byHostAndNode.at(key);
        brokers_[brokerOfLogDir_[i]].facts.logDirs.push_back(i);
    }
}

void MergedPermission::addBroker(const HostedLogDir& logDir)
{
    const LogDirInfo& info = logDir.info;
    MergedBroker& broker = brokers_.emplace_back();
    broker.cluster = info.isUnformatted ? nullptr : &logDirs_.clusters.at(info.clusterId);
    broker.knowsAssignments = !info.replicaCounts.empty();
    broker.isDuplicate = logDir.firstHostOfSameNode != logDir.host;
    broker.facts.identity = {.broker = logDir.host, .node = info.broker.node, .host = logDir.hostName};
    broker.facts.logDirs = {logDirs_.all.size() + logDir.host};
    broker.facts.evidence = info.evidence;
    broker.facts.hasSettingsOfVoters = true; // until addMetadataLog() knows of voters
    broker.facts.isRunning = info.broker.running;
    if (info.isUnformatted && info.broker.node && logDirs_.clusters.size() == 1) {
        emptyNodes_.insert(*info.broker.node);
    }

    const std::vector<BrokerPermission>& stored = hosts_[logDir.host].startPermission.brokers;
    const auto own = std::ranges::find(stored, info.broker.node, &BrokerPermission::node);
    if (std::ranges::count(stored, info.broker.node, &BrokerPermission::node) != 1) {
        broker.facts.startup.reason = sentence(
            TR("The result does not cover the startup, which can truncate logs. Run seglens preview on the host."));
        return;
    }

    broker.facts.startup = own->ownStartup;
    broker.arePeersSafeByHost = own->peers.state == StartState::Safe;
    for (const StartupDoubt& doubt : info.startupDoubts) {
        broker.openDoubts.emplace(doubt.partition, doubt.findingId);
    }
}

void MergedPermission::addPartition(const HostedCluster& cluster, const GatheredPartition& partition,
                                    const ReplicaComparison* comparison, std::span<const Finding> findings)
{
    std::ranges::copy_if(findings, std::back_inserter(findings_), isProblem);
    if (partition.hasAllReplicas() && !partition.isMetadataLog() &&
        std::ranges::all_of(partition.replicas, &ReplicaState::absent)) {
        absentEverywhere_.insert(partition.name);
    }

    for (std::size_t i = 0; i < partition.replicas.size(); ++i) {
        const ReplicaState& replica = partition.replicas[i];
        MergedBroker& broker = brokers_[brokerOfLogDir_[replica.logDir]];
        if (replica.running) {
            continue;
        }

        clearDoubts(broker, partition, replica, findings);
        if (partition.isMetadataLog()) {
            continue;
        }

        ReplicaAtStart facts = comparedFactsOf(partition, comparison, i);
        facts.isOnlyReplica = isWithoutPeers(cluster, partition, replica);
        facts.hasOtherLeader =
            broker.arePeersSafeByHost && !isLeaderSeenStopped(partition) && !partition.assignment->uncleanElection;
        addUnlessRepeated(broker.facts.replicas, std::move(facts));
    }

    if (partition.isMetadataLog()) {
        addMetadataLog(cluster, partition);
    } else {
        noteShape(cluster, partition);
        addUngatheredReplicas(cluster, partition);
    }
}

void MergedPermission::clearDoubts(MergedBroker& broker, const GatheredPartition& partition,
                                   const ReplicaState& replica, std::span<const Finding> findings)
{
    const auto [first, end] = broker.openDoubts.equal_range(partition.name);
    const auto isCleared = [&](const auto& doubt) {
        const auto& [dir, findingId] = doubt;
        return isClearedByPeers(findingId, partition, replica, findings);
    };
    if (first != end && std::all_of(first, end, isCleared)) {
        broker.openDoubts.erase(first, end);
        if (broker.openDoubts.empty()) {
            broker.facts.startup = {.state = StartState::Safe};
        }
    }
}

ReplicaAtStart MergedPermission::comparedFactsOf(const GatheredPartition& partition,
                                                 const ReplicaComparison* comparison, std::size_t i) const
{
    const ReplicaState& replica = partition.replicas[i];

    // Without assignments, knowsAllReplicasOf() tells in the end whether all brokers were there.
    ReplicaAtStart facts{.partition = partition.name, .isAbsent = replica.absent};
    if (comparison != nullptr) {
        facts = comparedReplicaAtStart(partition, *comparison, i, /*hasAllBrokers=*/true);
    }

    const bool isShort = comparison != nullptr && !comparison->needs.empty() && !comparison->needs[i].fills.empty();
    if (isShort && facts.electable == Tri::No && mayHaveRejoinedUnseen(partition, replica)) {
        facts.electable = Tri::Unknown;
        facts.lacksAcknowledged = true;
    }
    facts.wasCompared = facts.wasCompared || hasAllButEmptyReplicas(partition);
    return facts;
}

/// A result has the ISR only for the host's own replicas. If another node has newer metadata, this broker may have
/// rejoined the ISR since, and then have come back from a backup. The clean shutdown file of its last run rules that
/// out.
bool MergedPermission::mayHaveRejoinedUnseen(const GatheredPartition& partition, const ReplicaState& replica) const
{
    if (partition.rules == nullptr || std::ranges::any_of(partition.replicas, &ReplicaState::running)) {
        return false;
    }
    const auto hasNewestMetadata = [&](const ReplicaState& each) {
        const std::shared_ptr<const ElectionRules>& own = logDirs_.of(each).info.metadata.rules;
        return own != nullptr && own->asOf >= partition.rules->asOf;
    };

    // Before Kafka 3.7, that file names no broker epoch.
    const auto registered = partition.rules->brokerEpochs.find(replica.node.value_or(-1));
    const bool endedLastRun = replica.cleanShutdown == -1 || (registered != partition.rules->brokerEpochs.end() &&
                                                              replica.cleanShutdown == registered->second);
    return !endedLastRun && std::ranges::none_of(partition.replicas, hasNewestMetadata);
}

/// An empty host has no records to discard, and is held by a finding of its own.
bool MergedPermission::hasAllButEmptyReplicas(const GatheredPartition& partition) const
{
    const auto isSeen = [&](std::int32_t node) {
        return emptyNodes_.contains(node) ||
               std::ranges::count(partition.replicas, std::optional(node), &ReplicaState::node) > 0;
    };
    return partition.assignment && std::ranges::all_of(partition.assignment->state.replicas, isSeen);
}

void MergedPermission::noteShape(const HostedCluster& cluster, const GatheredPartition& partition)
{
    ClusterShape& shape = shapes_[&cluster];
    if (partition.assignment) {
        return;
    }
    shape.lacksAssignments = true;

    const std::string topic = partition.name.substr(0, partition.name.rfind('-'));
    shape.replicasByTopic.try_emplace(topic, partition.replicas.size());
    if (partition.hasLeftOutReplica || shape.replicasByTopic.at(topic) != partition.replicas.size()) {
        shape.isUneven = true;
    }
}

/// A majority of voters that has lost its logs shows only beside the other voters and a broker's copy.
void MergedPermission::addMetadataLog(const HostedCluster& cluster, const GatheredPartition& metadataLog)
{
    shapes_[&cluster].hasMetadataLog = true;
    if (!cluster.newestMetadata.exists()) {
        return;
    }

    const auto& registered = cluster.newestMetadata.rules->brokerEpochs;
    const auto isOfBroker = [&](const ReplicaState& copy) {
        return !copy.absent && registered.contains(copy.node.value_or(-1));
    };
    const bool hasSeenBroker = registered.empty() || std::ranges::any_of(metadataLog.replicas, isOfBroker);
    const std::optional<Assignment>& voters = metadataLog.assignment;
    const auto hasSettings = [&](std::int32_t node) {
        return cluster.logDirOfNode.contains(node) &&
               logDirs_.all[cluster.logDirOfNode.at(node)].info.evidence.hasSettings;
    };

    for (const auto& [node, logDir] : cluster.logDirOfNode) {
        MergedBroker& broker = brokers_[brokerOfLogDir_[logDir]];
        const bool mayVote = !voters || voters->state.hasReplica(node);
        const bool hasSeenVoters = !mayVote || hasAllButEmptyReplicas(metadataLog) ||
                                   (!voters && metadataLog.replicas.size() == cluster.logDirOfNode.size());
        const bool hasSeenAnother = std::ssize(metadataLog.replicas) >
                                    std::ranges::count(metadataLog.replicas, std::optional(node), &ReplicaState::node);

        broker.facts.hasSettingsOfVoters = !voters || std::ranges::all_of(voters->state.replicas, hasSettings);
        broker.facts.identity.isController = !registered.empty() && !registered.contains(node);
        broker.facts.replicas.push_back(
            {.partition = kClusterMetadataDir,
             .wasCompared = broker.arePeersSafeByHost || (hasSeenAnother && hasSeenBroker && hasSeenVoters)});
    }
}

/// Nothing is known of a replica that its host could not read, or has not listed.
void MergedPermission::addUngatheredReplicas(const HostedCluster& cluster, const GatheredPartition& partition)
{
    if (!partition.assignment) {
        return;
    }
    const std::vector<std::int32_t>& assigned = partition.assignment->state.replicas;
    for (const std::int32_t node : assigned) {
        const bool isGathered = std::ranges::count(partition.replicas, std::optional(node), &ReplicaState::node) > 0;
        if (!isGathered && cluster.logDirOfNode.contains(node)) {
            addUnlessRepeated(brokers_[brokerOfLogDir_[cluster.logDirOfNode.at(node)]].facts.replicas,
                              {.partition = partition.name, .isOnlyReplica = assigned.size() == 1});
        }
    }
}

void MergedPermission::addFindingOfMerge(Finding finding)
{
    // A result without settings does not name the node of its empty folder.
    if (const std::optional<std::int32_t> node = emptyNodeOf(finding)) {
        for (MergedBroker& broker : brokers_) {
            if (broker.cluster == nullptr && broker.facts.identity.broker == finding.input) {
                broker.facts.identity.node = node;
            }
        }
    }
    finding.logDir = static_cast<std::uint32_t>(logDirs_.all.size() + finding.input);
    findings_.push_back(std::move(finding));
}

void MergedPermission::addFindingOfHost(const Finding& finding)
{
    if (!logDirsWithLastingProblem({finding}).empty()) {
        for (MergedBroker& broker : brokers_) {
            broker.facts.identity.keepsProblem |= broker.facts.identity.broker == finding.input;
        }
    }

    // A stored finding has lost the steps of its row, and with them their hold.
    if (isAmong(finding.id, kEmptyLogDir)) {
        Finding held = finding;
        held.stepsFrom = &checkRow(finding.id).text;
        addFindingOfMerge(std::move(held));
        return;
    }

    const auto endangersPeers = [](const BrokerPermission& each) { return each.peers.state == StartState::Unsafe; };
    if (std::ranges::any_of(hosts_[finding.input].startPermission.brokers, endangersPeers)) {
        addFindingOfMerge(finding);
    }
}

bool MergedPermission::knowsAllReplicasOf(const MergedBroker& broker) const
{
    if (broker.isDuplicate || !broker.facts.identity.node || !shapes_.contains(broker.cluster)) {
        return false;
    }

    // On a new disk, a finding reports the partitions that no result lists.
    const std::int32_t node = *broker.facts.identity.node;
    const auto& unlisted = broker.cluster->unlistedReplicas;
    const bool hasNewDisk = logDirs_.all[broker.cluster->logDirOfNode.at(node)].info.isNewDisk;
    if (unlisted.contains(node) && unlisted.at(node) > 0 && !broker.knowsAssignments && !hasNewDisk) {
        return false;
    }

    const ClusterShape& shape = shapes_.at(broker.cluster);
    if (shape.hasMetadataLog) {
        return broker.cluster->newestMetadata.exists();
    }

    const bool hasAllResults = std::ranges::count(hosts_, HostSummary::Status::NotChecked, &HostSummary::status) == 0;
    const bool seemsWhole = hasAllResults && !shape.isUneven && broker.cluster->logDirOfNode.size() >= kFewestBrokers;
    return !shape.lacksAssignments || (seemsWhole && !hasNewDisk) || broker.arePeersSafeByHost;
}

bool MergedPermission::isOnNoHost(const Finding& finding) const
{
    const bool isOfUnlisted = finding.dir.empty();
    return isAmong(finding.id, kAbsentReplica) && (isOfUnlisted || absentEverywhere_.contains(lastName(finding.dir)));
}

StartPermission MergedPermission::judge(LostPartitions lost) const
{
    const bool accepts = lost == LostPartitions::Accept;
    const auto isOfLostPartition = [this](const auto& doubt) {
        const auto& [dir, findingId] = doubt;
        return absentEverywhere_.contains(dir);
    };

    StartFacts facts;
    for (const MergedBroker& broker : brokers_) {
        BrokerAtStart& added = facts.brokers.emplace_back(broker.facts);
        added.knowsAllReplicas = knowsAllReplicasOf(broker);
        if (added.knowsAllReplicas) {
            const ClusterShape& shape = shapes_.at(broker.cluster);
            added.assumesAllBrokers = shape.lacksAssignments && !shape.hasMetadataLog;
        }
        if (accepts && !broker.openDoubts.empty() && std::ranges::all_of(broker.openDoubts, isOfLostPartition)) {
            added.startup = {.state = StartState::Safe};
        }
    }
    if (!accepts) {
        return judgeStart(facts, refsTo(findings_));
    }

    std::vector<Finding> remaining;
    std::ranges::copy_if(findings_, std::back_inserter(remaining),
                         [this](const Finding& each) { return !isOnNoHost(each); });
    return judgeStart(facts, refsTo(remaining));
}

} // namespace core
