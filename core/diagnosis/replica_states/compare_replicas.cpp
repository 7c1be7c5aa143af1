// HistoryFinder does steps 1 to 3 of the header, and findFills() step 4. The functions after compareReplicas() answer
// questions about the result. The last one, needsRestoring(), decides which replicas a repair rewrites.
//
// A restore copies batches from other replicas into a damaged one, and a fill is one range that it copies. A hole is a
// place in a log without intact batches. Foreign batches are valid ones of another log, which a disk wrote to the wrong
// place. firstEpochConflict() gives the first offset for which two replicas name different leader epochs.

#include "core/diagnosis/replica_states/compare_replicas.h"

#include <algorithm>
#include <tuple>

#include "core/diagnosis/replica_states/acks_one.h"
#include "core/diagnosis/replica_states/elections.h"
#include "core/diagnosis/replica_states/epoch_history.h"
#include "core/diagnosis/replica_states/find_fills.h"
#include "core/diagnosis/replica_states/tiered_start.h"

namespace core {

namespace {

/// Steps 1 to 3 of compareReplicas().
class HistoryFinder {
public:
    explicit HistoryFinder(const PartitionReplicas& partition)
        : partition_(partition)
        , replicas_(partition.replicas)
        , topicId_(partition.assignment ? partition.assignment->topicId : std::string())
    {
    }

    ReplicaComparison run() &&
    {
        if (std::ranges::none_of(replicas_, [this](const ReplicaState& each) { return isUsable(each); })) {
            return {};
        }

        const ReplicaState& leader = lastLeader();
        if (topicId_.empty()) { // without the metadata, the last leader's topic is taken for the current one
            topicId_ = leader.topicId;
        }
        result_.reference = longestLogOfHistory(leader);

        for (std::size_t i = 0; i < replicas_.size(); ++i) {
            compareWithReference(i);
        }

        // If the reference has no checkpointed high watermark, all its records may be committed. The checkpoint of a
        // shorter replica does not rule that out, because that broker may have stopped long before. The metadata log
        // never has a checkpoint, and needs no such caution: Raft itself keeps its committed records.
        if (!replicas_[result_.reference].highWatermark && !partition_.isMetadataLog()) {
            result_.committed = std::max(result_.committed, result_.end);
        }
        return std::move(result_);
    }

private:
    bool isOfAnotherTopic(const ReplicaState& replica) const
    {
        return !topicId_.empty() && !replica.topicId.empty() && replica.topicId != topicId_;
    }

    bool isUsable(const ReplicaState& replica) const { return !replica.absent && !isOfAnotherTopic(replica); }

    /// Whether the replica's last epoch has no records, and still decides the history. A leader whose epoch 2 begins at
    /// its log end 100 makes a follower of epoch 0 truncate to 100. The voters of the metadata log compare the epochs
    /// of their last records instead, so there an empty epoch decides nothing.
    bool endsWithBindingEmptyEpoch(const ReplicaState& replica) const
    {
        return replica.ledWithoutWriting() && !partition_.isMetadataLog();
    }

    /// The first record that `replica` discards when it follows `leader`.
    std::optional<Offset> divergenceOf(const ReplicaState& replica, const ReplicaState& leader) const
    {
        std::optional<Offset> at = firstEpochConflict(replica, leader);

        // A leader that has written nothing in its epoch cuts off what others have from earlier epochs. But while it is
        // stopped, a restore can still give it those records, so it only counts as behind.
        if (!at && leader.running && endsWithBindingEmptyEpoch(leader)) {
            const std::optional<std::int32_t> epochThere = replica.epochAt(leader.end);
            if (epochThere && *epochThere < leader.epochs.back().epoch) {
                at = leader.end;
            }
        }
        return at && *at < replica.end ? at : std::nullopt;
    }

    /// The replica with the highest last leader epoch. Among equals, a longer log wins, and then one without holes.
    const ReplicaState& newestReplica() const
    {
        return *std::ranges::max_element(replicas_, {}, [this](const ReplicaState& each) {
            const std::int32_t lastEpoch =
                endsWithBindingEmptyEpoch(each) ? each.epochs.back().epoch : lastEpochWithRecords(each);
            return std::tuple(isUsable(each), lastEpoch, each.end, each.holes.empty());
        });
    }

    /// The replica whose history the partition goes on with. That is normally the newest one, with one exception.
    ///
    /// Broker 1 has written epoch 5 from offset 100 on, but is not in the ISR. Broker 2 is in the ISR, and has other
    /// records of epoch 4 from offset 100 up to its high watermark 150. Broker 2 will be elected and broker 1 will
    /// truncate, so the history is that of broker 2. If broker 2 had only an old copy that ends at 100, it would have
    /// no other committed records. The history would then stay that of broker 1, and broker 2 would be restored.
    const ReplicaState& lastLeader() const
    {
        const ReplicaState& newest = newestReplica();
        // isElectable() has no answer if the ISR or the node ID is unknown. The newest replica then counts as the
        // leader.
        if (isElectable(partition_, newest).value_or(true)) {
            return newest;
        }

        const auto winsInstead = [&](const ReplicaState& each) {
            const std::optional<Offset> divergence = divergenceOf(each, newest);
            const bool hasCommittedOtherRecords = divergence && each.highWatermark && *divergence < *each.highWatermark;
            // As a precaution, a replica that has lost its end does not overrule the newest one, since it is damaged
            // itself.
            const bool canLead = isUsable(each) && !each.lostItsEnd() && isElectable(partition_, each).value_or(false);
            return hasCommittedOtherRecords && canLead;
        };
        const auto winner = std::ranges::find_if(replicas_, winsInstead);
        return winner != replicas_.end() ? *winner : newest;
    }

    /// The replica that has most of the leader's history. It need not be the leader, which may have lost its end.
    std::size_t longestLogOfHistory(const ReplicaState& leader) const
    {
        const auto best = std::ranges::max_element(replicas_, {}, [&](const ReplicaState& each) {
            // Both tests are needed. If a running leader's empty epoch begins at 100, only divergenceOf() knows that a
            // follower with older records up to 120 must truncate. But divergenceOf() ignores a conflict at or after
            // the end of `each`. If `each` has lost its records from 100 on, and its leader-epoch-checkpoint shows that
            // they were of another history, only firstEpochConflict() rules it out.
            const bool sharesHistory =
                isUsable(each) && !divergenceOf(each, leader) && !firstEpochConflict(leader, each);
            // Followers learn of an epoch with its first record. Until then, only the leader shows who must truncate.
            const bool leadsInEmptyEpoch = &each == &leader && leader.running && endsWithBindingEmptyEpoch(leader);
            return std::tuple(sharesHistory, lastEpochWithRecords(each), each.end, each.holes.empty(),
                              leadsInEmptyEpoch);
        });
        return static_cast<std::size_t>(best - replicas_.begin());
    }

    /// Appends the needs of a replica, so far without fills, and extends the history by what the replica has of it.
    void compareWithReference(std::size_t index)
    {
        const ReplicaState& replica = replicas_[index];
        const ReplicaState& reference = replicas_[result_.reference];
        ReplicaNeeds& needs = result_.needs.emplace_back();
        needs.otherTopic = isOfAnotherTopic(replica);
        needs.electable = isElectable(partition_, replica);
        if (!isUsable(replica)) {
            return;
        }

        // Logs without a common offset cannot contradict each other, so they count as comparable.
        const bool overlaps = std::max(replica.start, reference.start) < std::min(replica.end, reference.end);
        needs.comparable =
            index == result_.reference || !overlaps || lastComparableOffset(replica, reference).has_value();
        needs.divergedAt = divergenceOf(replica, reference);

        // What a replica has written or committed after it diverged is no part of the history.
        result_.end = std::max(result_.end, needs.divergedAt.value_or(replica.end));
        if (!needs.divergedAt) {
            result_.committed = std::max(result_.committed, replica.highWatermark.value_or(Offset{}));
        }
    }

    const PartitionReplicas& partition_;
    const std::vector<ReplicaState>& replicas_;
    std::string topicId_; // the current one; empty while it is unknown
    ReplicaComparison result_;
};

/// Whether a restore rewrites a replica although there is nothing to copy to it. It does so to give up offsets that no
/// replica has, or to remove foreign batches, which the broker would serve as this log's records. Other corrupt bytes,
/// which have displaced no offsets, need no other replica and are left to the repair of the single segment.
///
/// A log that is merely cut short counts too. It has no bytes to drop, but the restore announces its end as lost and
/// lowers its checkpoints.
bool dropsCorruptBytes(const PartitionReplicas& partition, const ReplicaState& replica, const ReplicaNeeds& needs)
{
    const bool isCorruptOrCutShort =
        replica.lostItsEnd() || std::ranges::any_of(replica.holes, &SurveyedHole::isCorrupt);
    const bool hasForeignBatches =
        replica.tail.holdsForeignBatches() || std::ranges::any_of(replica.holes, &SurveyedHole::holdsForeignBatches);
    // Nothing is given up until every replica was read, because another one might still have the records.
    return isCorruptOrCutShort && (hasForeignBatches || !needs.lost.empty()) && partition.hasAllReplicas();
}

} // namespace

ReplicaComparison compareReplicas(const PartitionReplicas& partition)
{
    ReplicaComparison comparison = HistoryFinder(partition).run();
    followLaterLeader(partition, comparison);
    findFills(partition, comparison);
    return comparison;
}

bool lagsBehind(const PartitionReplicas& partition, const ReplicaComparison& comparison, const ReplicaState& replica)
{
    if (comparison.needs.empty()) {
        return false;
    }
    const auto index = static_cast<std::size_t>(std::distance(partition.replicas.data(), &replica));
    const ReplicaNeeds& needs = comparison.needs[index];
    if (needs.otherTopic) { // it has nothing of the current topic, if it is certain which one that is
        return partition.knowsTopicId();
    }
    // If the reference has holes, the shorter replica may have records that the reference lacks. It is then more than a
    // mere prefix of the reference.
    const ReplicaState& reference = partition.replicas[comparison.reference];
    return !needs.divergedAt && reference.holes.empty() && reference.end > replica.end;
}

bool needsRestoring(const PartitionReplicas& partition, const ReplicaComparison& comparison, std::size_t replica)
{
    const ReplicaState& state = partition.replicas[replica];
    const ReplicaNeeds& needs = comparison.needs[replica];
    const bool mayBeElected = needs.electable.value_or(true);

    // Two kinds of damaged replica cannot be helped by a restore. One would lose batches to it. The other is a metadata
    // log that would keep a gap: a node cannot skip a record of that log, so the gap would stop it. Offsets that
    // are lost from `comparison.end` on leave no gap, because no record follows them.
    const bool leavesGap = !needs.lost.empty() && needs.lost.front().from < comparison.end;
    if (needs.restoreWouldDropBatches || (partition.isMetadataLog() && leavesGap)) {
        return false;
    }

    // A replica of another topic starts empty, which only does harm if it is elected. Like one that is only behind
    // (see the end), it needs nothing once its broker runs. But the broker loads the old log before it sets that aside,
    // and corrupt bytes at its end can stop the startup.
    if (needs.otherTopic) {
        return !needs.fills.empty() && !state.running && (mayBeElected || state.tail.isCorrupt());
    }

    // Deleted keys and holes stay however long the broker runs, so a running replica can need a restore too. The
    // planner then refuses to change its files until the broker is stopped.
    if (state.holdsKeysOthersDeleted() || needs.mustReplaceDivergedEnd || needs.mustReplaceOverlappingLog) {
        return true;
    }
    // Tiered storage makes up for damage only once the local log begins after it.
    const bool isTieredDamage = !needs.tiered.empty() && (state.lostItsEnd() || needs.tiered.front().from < state.end);
    if (isTieredDamage && !needs.outdated) {
        return true;
    }
    if (needs.fills.empty() && !lacksOnlyUploads(needs)) {
        return dropsCorruptBytes(partition, state, needs);
    }

    // Replication only appends, so it never repairs what lies below the log end offset. The exception is an
    // outdated replica, which discards its whole log, holes included, and fetches anew.
    const bool hasHoleToFill = !needs.outdated && needs.fills.front().offsets.from < state.end;
    if (state.lostItsEnd() || hasHoleToFill) {
        return true;
    }

    // The replica is only behind, or has nothing at all. A running one is fetching. A stopped one is restored
    //   - if it may be elected, because as the leader it would make the others truncate,
    //   - if it is an empty voter, because it could vote for a node that lacks committed records,
    //   - if it is absent, even if it cannot be elected. The restore is then possible but not necessary, and the
    //     finding replica-absent says that the broker fetches the partition by itself.
    const bool isEmptyVoter = partition.isMetadataLog() && state.end == state.start;
    return !state.running && (state.absent || isEmptyVoter || mayBeElected);
}

std::int64_t offsetsLackedBy(const ReplicaNeeds& needs)
{
    // Another history is another topic ID, a divergence, or a log that ends before the others start (`outdated`).
    std::int64_t lack = needs.otherTopic || needs.divergedAt || needs.outdated ? INT64_MAX : 0;
    for (const ReplicaFill& fill : needs.fills) {
        lack += std::min(fill.offsets.size(), INT64_MAX - lack);
    }
    return lack;
}

std::optional<std::size_t> intactSourceOf(const ReplicaNeeds& needs, Offset offset)
{
    // From the divergence on, the other replicas have different records at the same offsets.
    if (needs.divergedAt && offset >= *needs.divergedAt) {
        return std::nullopt;
    }
    for (const ReplicaFill& fill : needs.fills) {
        if (offset >= fill.offsets.from && offset < fill.offsets.to) {
            return fill.source;
        }
    }
    return std::nullopt;
}

} // namespace core
