// No file records which acks a producer used. So a record counts if every in-sync replica had it: only
// min.insync.replicas has then kept it from being committed. What one of them lacks is lag.
//
// The ISR that matters is the one from when a replica's broker stopped. Say that broker 1 ends at 450, and broker 2 has
// since been elected at 150. If broker 1 last knew the ISR {1, 2}, that was an ordinary failover. If it knew {1}, it
// has accepted 300 records alone.

#include "core/diagnosis/replica_states/acks_one.h"

#include <algorithm>

#include "core/diagnosis/replica_states/epoch_history.h"

namespace core {

namespace {

/// Coordinators and the quorum answer only once their records are committed.
bool isWrittenOnlyByKafka(const PartitionReplicas& partition)
{
    const std::string topic = partition.name.substr(0, partition.name.rfind('-'));
    return topic == kMetadataTopic || topic == kOffsetsTopic || topic == kTransactionTopic || topic == kShareStateTopic;
}

std::optional<std::size_t> indexOfReplicaOn(const PartitionReplicas& partition, std::optional<std::int32_t> node)
{
    const auto found = std::ranges::find(partition.replicas, node, &ReplicaState::node);
    if (!node || found == partition.replicas.end() || found->absent) {
        return std::nullopt;
    }
    return static_cast<std::size_t>(found - partition.replicas.begin());
}

/// The offset up to which two replicas have the same records.
Offset endOfSharedRecords(const PartitionReplicas& partition, const ReplicaComparison& comparison, std::size_t one,
                          std::size_t other)
{
    const Offset shorter = std::min(partition.replicas[one].end, partition.replicas[other].end);
    const std::optional<Offset>& oneLeavesAt = comparison.needs[one].divergedAt;
    const std::optional<Offset>& otherLeavesAt = comparison.needs[other].divergedAt;
    if (oneLeavesAt == otherLeavesAt) {
        return shorter;
    }
    return std::min({shorter, oneLeavesAt.value_or(shorter), otherLeavesAt.value_or(shorter)});
}

/// Returns the replicas that were in sync when the broker of `holder` stopped. Nothing if one is not at hand.
std::optional<std::vector<std::size_t>> replicasInSyncWith(const PartitionReplicas& partition,
                                                           const ReplicaState& holder)
{
    std::vector<std::size_t> inSync;

    // In ZooKeeper mode no file has the ISR, but the leader epoch rises when a stopped broker is taken out of it.
    if (!partition.assignment || !holder.node) {
        for (std::size_t i = 0; i < partition.replicas.size(); ++i) {
            const std::vector<EpochEntry>& epochs = partition.replicas[i].epochs;
            if (epochs.empty() || epochs.back().epoch >= lastEpochWithRecords(holder)) {
                inSync.push_back(i);
            }
        }
        return inSync;
    }

    for (const std::int32_t node : holder.uncommitted.lastIsr.value_or(lastIsrOf(*partition.assignment, holder))) {
        const std::optional<std::size_t> member = indexOfReplicaOn(partition, node);
        if (!member) {
            return std::nullopt;
        }
        inSync.push_back(*member);
    }
    return inSync;
}

/// Whether the replica has records above its high watermark, from `cut` on, that are more than lag.
bool hasAcksOneRecordsFrom(const PartitionReplicas& partition, const ReplicaComparison& comparison, std::size_t replica,
                           Offset cut)
{
    const ReplicaState& holder = partition.replicas[replica];
    const Offset from = std::max(cut, holder.highWatermark.value_or(holder.end));
    const bool isRoutine = holder.uncommitted.wasInFlight || isWrittenOnlyByKafka(partition);
    if (from >= holder.end || isRoutine || comparison.needs[replica].otherTopic) {
        return false;
    }

    // Without a controller, a stopped follower stays in the ISR however much it misses.
    if (holder.uncommitted.outlastsLag) {
        return true;
    }
    const auto hasThemToo = [&](std::size_t member) {
        return endOfSharedRecords(partition, comparison, replica, member) > from;
    };
    const std::optional<std::vector<std::size_t>> inSync = replicasInSyncWith(partition, holder);
    return inSync && std::ranges::all_of(*inSync, hasThemToo);
}

std::optional<std::size_t> replicaOfLaterLeader(const PartitionReplicas& partition, const ReplicaComparison& comparison)
{
    const std::optional<std::size_t> leader =
        partition.assignment ? indexOfReplicaOn(partition, partition.assignment->laterLeader) : std::nullopt;
    if (!leader || comparison.needs.empty()) {
        return std::nullopt;
    }
    const ReplicaNeeds& needs = comparison.needs[*leader];
    return needs.otherTopic || needs.divergedAt ? std::nullopt : leader;
}

/// Returns the log end offset of a replica that was elected after this one, and was stopped before it wrote anything.
/// The two logs do not differ yet, but this one truncates to that offset when it follows. Nothing if the successor may
/// lack more than this replica's last writes: it is then held, and restored.
std::optional<Offset> endOfIdleSuccessor(const PartitionReplicas& partition, const ReplicaComparison& comparison,
                                         std::size_t replica)
{
    const ReplicaState& holder = partition.replicas[replica];
    if (holder.epochs.empty() || comparison.needs[replica].electable == true) {
        return std::nullopt;
    }

    for (std::size_t i = 0; i < comparison.needs.size(); ++i) {
        const ReplicaState& peer = partition.replicas[i];
        const ReplicaNeeds& needs = comparison.needs[i];
        const bool isIdleSuccessor = peer.ledWithoutWriting() && peer.epochs.back().epoch > holder.epochs.back().epoch;
        const bool canLead = !needs.otherTopic && !needs.divergedAt && needs.electable != false;
        const bool hasAllCommitted = peer.cleanShutdown && peer.end >= comparison.committed;
        if (isIdleSuccessor && canLead && hasAllCommitted && !discardsAcksOneRecords(partition, comparison, peer.end)) {
            return peer.end;
        }
    }
    return std::nullopt;
}

} // namespace

std::vector<std::int32_t> lastIsrOf(const Assignment& known, const ReplicaState& holder)
{
    // A broker that stops cleanly still learns who follows it as the leader. One that is then alone in the ISR may have
    // been elected from outside it.
    const ClusterPartition& state = known.state;
    const bool electsFromOutside = known.uncleanElection || std::ranges::count(state.elr, holder.node) > 0;
    if (state.isr.size() == 1 && electsFromOutside) {
        return {};
    }
    return state.isr.empty() ? state.lastKnownElr : state.isr;
}

bool historyHasAcksOneRecordsFrom(const PartitionReplicas& partition, const ReplicaComparison& comparison, Offset cut)
{
    for (std::size_t i = 0; i < comparison.needs.size(); ++i) {
        if (!comparison.needs[i].divergedAt && hasAcksOneRecordsFrom(partition, comparison, i, cut)) {
            return true;
        }
    }
    return false;
}

bool discardsAcksOneRecords(const PartitionReplicas& partition, const ReplicaComparison& comparison, Offset cut)
{
    const std::optional<std::size_t> leader = replicaOfLaterLeader(partition, comparison);
    const bool leaderHasThemAll =
        leader && !historyHasAcksOneRecordsFrom(partition, comparison, partition.replicas[*leader].end);
    return !leaderHasThemAll && historyHasAcksOneRecordsFrom(partition, comparison, cut);
}

bool hasDivergedAcksOneRecords(const PartitionReplicas& partition, const ReplicaComparison& comparison,
                               std::size_t replica)
{
    const std::optional<Offset>& divergedAt = comparison.needs[replica].divergedAt;
    return divergedAt && hasAcksOneRecordsFrom(partition, comparison, replica, *divergedAt);
}

OffsetSpan acksOneTailOf(const PartitionReplicas& partition, const ReplicaComparison& comparison, std::size_t replica)
{
    const ReplicaState& holder = partition.replicas[replica];
    const ReplicaNeeds& needs = comparison.needs[replica];
    if (holder.running || !holder.highWatermark || needs.otherTopic || isWrittenOnlyByKafka(partition)) {
        return {};
    }

    const std::optional<Offset> cut =
        needs.divergedAt ? needs.divergedAt : endOfIdleSuccessor(partition, comparison, replica);
    const Offset idempotentFrom = std::min(holder.uncommitted.idempotentFrom.value_or(holder.end), holder.end);
    if (!cut || *cut < *holder.highWatermark || *cut >= idempotentFrom) {
        return {};
    }
    return {*cut, holder.end};
}

void followLaterLeader(const PartitionReplicas& partition, ReplicaComparison& comparison)
{
    const std::optional<std::size_t> leader = replicaOfLaterLeader(partition, comparison);
    if (!leader) {
        return;
    }

    // A leader that may lack committed records stays behind, and so stays held.
    const ReplicaState& elected = partition.replicas[*leader];
    const bool hasAllCommitted = elected.cleanShutdown && !elected.lostItsEnd() &&
                                 elected.end >= comparison.committed && !partition.assignment->uncleanElection;
    if (!hasAllCommitted || !historyHasAcksOneRecordsFrom(partition, comparison, elected.end)) {
        return;
    }

    comparison.reference = *leader;
    comparison.end = elected.end;
    for (std::size_t i = 0; i < comparison.needs.size(); ++i) {
        ReplicaNeeds& needs = comparison.needs[i];
        if (!needs.otherTopic && needs.divergedAt.value_or(partition.replicas[i].end) > elected.end) {
            needs.divergedAt = elected.end;
        }
    }
}

} // namespace core
