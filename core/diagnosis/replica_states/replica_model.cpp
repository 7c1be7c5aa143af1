#include "core/diagnosis/replica_states/replica_model.h"

#include <algorithm>

namespace core {

namespace {

std::vector<SurveyedHole>::const_iterator firstHoleEndingAfter(const ReplicaState& replica, Offset offset)
{
    return std::ranges::upper_bound(replica.holes, offset, {},
                                    [](const SurveyedHole& each) { return each.offsets.to; });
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

std::int32_t lastLeaderOf(const ClusterPartition& state)
{
    // When a partition loses its leader, the controller keeps that node as the first of the last known ELR.
    return state.leader < 0 && !state.lastKnownElr.empty() ? state.lastKnownElr.front() : state.leader;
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

} // namespace core
