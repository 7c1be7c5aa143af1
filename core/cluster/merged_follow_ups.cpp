#include "core/cluster/merged_follow_ups.h"

#include <algorithm>

#include "core/base/kafka_names.h"
#include "core/cluster/earlier_losses.h"
#include "core/diagnosis/follow_up/ends_on_peers.h"
#include "core/diagnosis/follow_up/older_files.h"

namespace core {

namespace {

/// Whether the newest metadata has a registration of the broker that its own files do not know.
bool hasRegisteredSince(const LogDirInfo& info, const HostMetadata& newest, std::optional<TimestampMs> lastWrite)
{
    const std::int32_t node = info.broker.node.value_or(-1);
    const auto knowsNode = [node](const HostMetadata& copy) {
        return copy.exists() && copy.progress.epoch != MetadataProgress::kUnknown &&
               copy.rules->brokerEpochs.contains(node);
    };
    if (!knowsNode(info.metadata) || !knowsNode(newest)) {
        return false;
    }

    // If only the metadata log is old or cut short, the checkpoints were written long after its last record.
    constexpr std::int64_t kSameMomentMs = 60'000;
    const std::optional<TimestampMs> ownEnd = info.metadata.rules->asOf;
    const bool areAllFilesOld = ownEnd && lastWrite && *lastWrite <= *ownEnd + kSameMomentMs;
    const std::int64_t own =
        std::max(info.metadata.rules->brokerEpochs.at(node), info.broker.cleanShutdown.value_or(-1));
    return areAllFilesOld && newest.rules->brokerEpochs.at(node) > own;
}

std::set<std::size_t> hostsWithLostEnd(std::span<const FollowUp> followUps)
{
    std::set<std::size_t> hosts;
    for (const FollowUp& followUp : followUps) {
        if (followUp.records.openEnd) {
            hosts.insert(followUp.logDir);
        }
    }
    return hosts;
}

} // namespace

void MergedFollowUps::addHost(FollowUps ofHost, std::size_t host, const std::string& hostName)
{
    for (FollowUp& followUp : ofHost.open) {
        followUp.logDir = host;
        std::vector<FollowUp>& ofPartition = byPartition_[followUp.records.name];
        ofPartition.push_back(std::move(followUp));
    }
    for (PastRepair& repair : ofHost.repairs) {
        repair.host = hostName;
        repairs_.push_back(std::move(repair));
    }
}

void MergedFollowUps::addPartition(const GatheredPartition& partition, Offset reached,
                                   std::vector<FollowUp> earlierLosses)
{
    if (byPartition_.contains(partition.name)) {
        std::vector<FollowUp>& followUps = byPartition_.at(partition.name);
        const bool haveAllLostEnd = hostsWithLostEnd(followUps).size() >= partition.replicas.size();
        for (FollowUp& followUp : followUps) {
            holdAgainstPeers(followUp, partition, haveAllLostEnd);
        }
    }
    for (FollowUp& loss : earlierLosses) {
        byPartition_[partition.name].push_back(std::move(loss));
    }
    if (!partition.assignment || partition.name == kClusterMetadataDir) {
        return;
    }

    const ClusterPartition& assigned = partition.assignment->state;
    const bool hasRunningReplica = std::ranges::any_of(partition.replicas, &ReplicaState::running);
    for (const ReplicaState& replica : partition.replicas) {
        const std::optional<BrokerSource> source = logDirs_.of(replica).info.source;
        if (replica.absent || (source != BrokerSource::Stopped && source != BrokerSource::Crashed)) {
            continue;
        }
        if (assigned.replicas.size() == 1) {
            AffectedPartition records{.name = partition.name, .openEnd = replica.end};
            records.add(entryOfGoneOffsets(OffsetSet({{replica.end, reached}}), StateAfter::NeedsBackup));
            ifFilesAreOlder_[replica.logDir].push_back(
                {.source = FollowUp::Source::OlderFiles,
                 .time = replica.retention ? replica.retention->lastRun : std::nullopt,
                 .logDir = logDirs_.of(replica).host,
                 .records = std::move(records)});
        }
        if (std::ranges::any_of(partition.replicas, [&](const auto& peer) { return lacksOwnWrites(replica, peer); })) {
            behindInOwnEpoch_[replica.logDir].insert(partition.name);
        }
        // The last member of an ISR can stay in it while it is down.
        if (hasRunningReplica && assigned.isr.size() > 1 &&
            std::ranges::count(assigned.isr, replica.node.value_or(-1)) > 0) {
            startedSince_.insert(replica.logDir);
        }
    }
}

void MergedFollowUps::holdAgainstPeers(FollowUp& followUp, const GatheredPartition& partition,
                                       bool haveAllLostEnd) const
{
    const auto own = std::ranges::find_if(
        partition.replicas, [&](const ReplicaState& each) { return logDirs_.of(each).host == followUp.logDir; });
    if (own == partition.replicas.end()) {
        return;
    }

    // Without the metadata, a host does not know that it has other replicas to fetch from.
    AffectedPartition& records = followUp.records;
    if (followUp.source == FollowUp::Source::ServerLog && partition.replicas.size() > 1) {
        records = {};
        return;
    }

    // In ZooKeeper mode, a leader can go on in its old epoch. Its new records then look like the lost ones.
    const bool mayAllHaveNewRecords = haveAllLostEnd && records.openEnd && *records.openEnd < own->end;
    if (!mayAllHaveNewRecords) {
        dropEndThatPeersHave(records, *own, partition.replicas);
    }
    if (runsWithoutPeers(partition)) {
        for (AffectedEntry& entry : records.entries) {
            entry.after = entry.after == StateAfter::NeedsReplicaOrBackup ? StateAfter::NeedsBackup : entry.after;
        }
    }
}

/// For ZooKeeper mode. If a broker without a result had the partition too, a running replica would have fetched its
/// records, or made it discard them.
bool MergedFollowUps::runsWithoutPeers(const GatheredPartition& partition) const
{
    if (partition.assignment || partition.hasLeftOutReplica || partition.replicas.size() != 1) {
        return false;
    }
    const ReplicaState& only = partition.replicas.front();
    const HostedCluster& cluster = logDirs_.clusters.at(logDirs_.of(only).info.clusterId);
    return only.running && cluster.logDirOfNode.size() >= kFewestBrokers;
}

bool MergedFollowUps::hasOlderFiles(std::size_t logDir) const
{
    const HostedLogDir& own = logDirs_.all[logDir];
    if (startedSince_.contains(logDir) || !logDirs_.clusters.contains(own.info.clusterId)) {
        return false;
    }

    // Only the host's own metadata says what the broker was leading when its files end.
    for (std::size_t i = 0; i < own.replicas.size() && behindInOwnEpoch_.contains(logDir); ++i) {
        if (own.info.metadata.exists() && behindInOwnEpoch_.at(logDir).contains(own.replicas.partition(i))) {
            const std::optional<Assignment> assignment = own.replicas.unpack(i).assignment;
            if (assignment && assignment->state.leader == own.info.broker.node) {
                return true;
            }
        }
    }
    return hasRegisteredSince(own.info, logDirs_.clusters.at(own.info.clusterId).newestMetadata,
                              ifFilesAreOlder_.at(logDir).front().time);
}

std::shared_ptr<const FollowUps> MergedFollowUps::finish() &&
{
    std::vector<FollowUp> open;
    for (auto& [partition, ofPartition] : byPartition_) {
        // Of a loss on several replicas, only the first follow-up is kept. This one says what could be exported.
        std::stable_partition(ofPartition.begin(), ofPartition.end(), [](const FollowUp& each) {
            return !each.records.offsetsIn(RecordState::Unverified).empty();
        });
        std::ranges::move(ofPartition, std::back_inserter(open));
    }
    for (auto& [logDir, unreplicated] : ifFilesAreOlder_) {
        if (hasOlderFiles(logDir)) {
            std::ranges::move(unreplicated, std::back_inserter(open));
        }
    }

    FollowUps all{.open = countedOnce(std::move(open)), .repairs = std::move(repairs_)};
    return all.open.empty() && all.repairs.empty() ? nullptr : std::make_shared<const FollowUps>(std::move(all));
}

} // namespace core
