#include "core/replicas/replica_model.h"

#include <algorithm>
#include <tuple>

#include "core/replicas/elections.h"
#include "core/replicas/epoch_history.h"
#include "core/replicas/find_fills.h"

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

        // Without a checkpointed high watermark, every record may be committed.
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

    /// Whether its last epoch counts although it has no records. Followers truncate to the start of such an epoch. Only
    /// the voters of the metadata log compare the epochs of their last records instead.
    bool hasEmptyLastEpoch(const ReplicaState& replica) const
    {
        return replica.ledWithoutWriting() && !partition_.isMetadataLog();
    }

    /// The first record that `replica` discards when it follows `leader`.
    std::optional<Offset> divergenceOf(const ReplicaState& replica, const ReplicaState& leader) const
    {
        std::optional<Offset> at = firstEpochConflict(replica, leader);

        // A leader that has written nothing in its epoch cuts off what others have from earlier epochs. But while it is
        // stopped, it can still be given those records, so it only counts as behind.
        if (!at && leader.running && hasEmptyLastEpoch(leader)) {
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
                hasEmptyLastEpoch(each) ? each.epochs.back().epoch : lastEpochWithRecords(each);
            return std::tuple(isUsable(each), lastEpoch, each.end, each.holes.empty());
        });
    }

    /// The replica whose history the partition goes on with. That is the newest one, unless it cannot be elected and
    /// another one can that has committed other records. An old copy that can be elected has no such records, and is to
    /// be restored instead.
    const ReplicaState& lastLeader() const
    {
        const ReplicaState& newest = newestReplica();
        if (isElectable(partition_, newest).value_or(true)) {
            return newest;
        }

        const auto winsInstead = [&](const ReplicaState& each) {
            const std::optional<Offset> divergence = divergenceOf(each, newest);
            const bool hasCommittedOtherRecords = divergence && each.highWatermark && *divergence < *each.highWatermark;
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
            const bool sharesHistory =
                isUsable(each) && !divergenceOf(each, leader) && !firstEpochConflict(leader, each);
            return std::tuple(sharesHistory, lastEpochWithRecords(each), each.end, each.holes.empty());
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

        const bool overlaps = std::max(replica.start, reference.start) < std::min(replica.end, reference.end);
        needs.comparable = index == result_.reference || !overlaps || lastComparableOffset(replica, reference);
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

std::vector<SurveyedHole>::const_iterator firstHoleEndingAfter(const ReplicaState& replica, Offset offset)
{
    return std::ranges::upper_bound(replica.holes, offset, {},
                                    [](const SurveyedHole& each) { return each.offsets.to; });
}

/// Whether a restore removes corrupt bytes from a replica to which nothing can be copied.
bool dropsCorruptBytes(const PartitionReplicas& partition, const ReplicaState& replica, const ReplicaNeeds& needs)
{
    const bool isCorrupt = replica.lostItsEnd() || std::ranges::any_of(replica.holes, &SurveyedHole::isCorrupt);
    const bool hasForeignBatches =
        replica.tail.holdsForeignBatches() || std::ranges::any_of(replica.holes, &SurveyedHole::holdsForeignBatches);
    // They are only given up once every replica was read, because another one might still have their records.
    return isCorrupt && (hasForeignBatches || !needs.lost.empty()) && partition.hasAllReplicas();
}

} // namespace

std::optional<std::int32_t> ReplicaState::epochAt(Offset offset) const
{
    const auto next = std::ranges::upper_bound(epochs, offset, {}, &EpochEntry::startOffset);
    return next == epochs.begin() ? std::nullopt : std::optional(std::prev(next)->epoch);
}

ElectionRules electionRulesOf(const ClusterState& cluster)
{
    ElectionRules rules{.eligibleLeaders = cluster.features.contains("eligible.leader.replicas.version"),
                        .asOf = cluster.lastTime};
    for (const auto& [node, registration] : cluster.quorum.brokers) {
        rules.brokerEpochs[node] = registration.epoch;
    }
    return rules;
}

bool PartitionReplicas::hasAllReplicas() const
{
    if (noOtherCopies) {
        return true;
    }
    const auto isHere = [this](std::int32_t node) {
        return std::ranges::count(replicas, std::optional(node), &ReplicaState::node) > 0;
    };
    return assignment && !copiesMayBePartial && std::ranges::all_of(assignment->state.replicas, isHere);
}

Offset PartitionReplicas::cleanedBelowOnAny() const
{
    Offset furthest;
    for (const ReplicaState& replica : replicas) {
        furthest = std::max(furthest, replica.facts.cleanedBelow());
    }
    return furthest;
}

void confirmBeginnings(std::vector<ReplicaState>& replicas)
{
    for (ReplicaState& replica : replicas) {
        if (!replica.possibleEarlierStart) {
            continue;
        }

        Offset missingFrom = replica.start;
        for (const ReplicaState& other : replicas) {
            const bool canConfirm =
                other.keepsItsStart && other.topicId == replica.topicId && other.end >= replica.start;
            if (canConfirm) {
                // DeleteRecords moves the first leader epoch, and can leave the segment.
                const Offset undeleted = other.epochs.empty() ? other.start : other.epochs.front().startOffset;
                missingFrom = std::min(missingFrom, std::max({*replica.possibleEarlierStart, other.start, undeleted}));
            }
        }

        if (missingFrom < replica.start) {
            replica.holes.insert(replica.holes.begin(), {.offsets = {missingFrom, replica.start}});
            replica.start = missingFrom;
        }
    }
}

ReplicaComparison compareReplicas(const PartitionReplicas& partition)
{
    ReplicaComparison comparison = HistoryFinder(partition).run();
    findFills(partition, comparison);
    return comparison;
}

Offset intactUntil(const ReplicaState& replica, Offset offset)
{
    if (replica.absent || offset < replica.start || offset >= replica.end) {
        return offset;
    }
    // Corrupt bytes that have displaced no offsets interrupt nothing.
    const auto hasOffsets = [](const SurveyedHole& each) { return each.offsets.size() > 0; };
    const auto hole = std::find_if(firstHoleEndingAfter(replica, offset), replica.holes.end(), hasOffsets);
    return hole == replica.holes.end() ? replica.end : std::max(hole->offsets.from, offset);
}

Offset intactAgainFrom(const ReplicaState& replica, Offset offset)
{
    const auto hole = firstHoleEndingAfter(replica, offset);
    const bool isInHole = hole != replica.holes.end() && hole->offsets.from <= offset;
    return isInHole ? hole->offsets.to : std::max(offset, replica.start);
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
    const ReplicaState& reference = partition.replicas[comparison.reference];
    return !needs.divergedAt && reference.holes.empty() && reference.end > replica.end;
}

bool needsRestoring(const PartitionReplicas& partition, const ReplicaComparison& comparison, std::size_t replica)
{
    const ReplicaState& state = partition.replicas[replica];
    const ReplicaNeeds& needs = comparison.needs[replica];
    const bool mayBeElected = needs.electable.value_or(true);

    // A node cannot skip a record of the metadata log, so a gap there would stop it.
    const bool leavesGap = !needs.lost.empty() && needs.lost.front().from < comparison.end;
    if (needs.restoreWouldDropBatches || (partition.isMetadataLog() && leavesGap)) {
        return false;
    }
    if (needs.otherTopic) { // it starts empty, which only does harm if it is elected
        return !needs.fills.empty() && !state.running && mayBeElected;
    }
    if (state.holdsKeysOthersDeleted() || needs.mustReplaceDivergedEnd) {
        return true;
    }
    if (needs.fills.empty()) {
        return dropsCorruptBytes(partition, state, needs);
    }

    // Replication only appends, so it never repairs what lies below the log end offset.
    const bool hasHoleToFill = !needs.outdated && needs.fills.front().offsets.from < state.end;
    if (state.lostItsEnd() || hasHoleToFill) {
        return true;
    }

    // The replica is only behind. As a follower it catches up, but as the leader it would make the others truncate.
    const bool isEmptyVoter = partition.isMetadataLog() && state.end == state.start;
    return !state.running && (state.absent || isEmptyVoter || mayBeElected);
}

} // namespace core
