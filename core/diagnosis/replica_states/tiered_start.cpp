#include "core/diagnosis/replica_states/tiered_start.h"

#include <algorithm>

#include "core/diagnosis/replica_states/epoch_history.h"

namespace core {

namespace {

/// The offset up to which the replica `other` has the history that `target` is to have. 0 if it has none of it.
Offset endOfSharedHistory(const PartitionReplicas& partition, const ReplicaComparison& comparison, std::size_t target,
                          std::size_t other)
{
    const ReplicaNeeds& needs = comparison.needs[target];
    if (partition.replicas[other].absent || comparison.needs[other].otherTopic) {
        return {};
    }

    // A target whose own records are replaced gets the partition's history.
    const bool takesReference = partition.replicas[target].absent || needs.otherTopic || needs.mustReplaceDivergedEnd;
    const ReplicaState& history = partition.replicas[takesReference ? comparison.reference : target];
    return firstEpochConflict(partition.replicas[other], history).value_or(Offset{INT64_MAX});
}

} // namespace

Offset tieredEndFor(const PartitionReplicas& partition, const ReplicaComparison& comparison, std::size_t target)
{
    Offset end;
    for (std::size_t other = 0; other < partition.replicas.size(); ++other) {
        const Offset tieredEnd = partition.replicas[other].facts.tieredEnd;
        if (tieredEnd > end) {
            end = std::max(end, std::min(tieredEnd, endOfSharedHistory(partition, comparison, target, other)));
        }
    }
    return end;
}

bool lacksOnlyUploads(const ReplicaNeeds& needs)
{
    return needs.outdated && needs.fills.empty() && needs.newLocalStart.has_value();
}

std::vector<std::size_t> replicasWithSameHistory(const PartitionReplicas& partition,
                                                 const ReplicaComparison& comparison, std::size_t target, Offset offset)
{
    std::vector<std::size_t> replicas;
    for (std::size_t other = 0; other < partition.replicas.size(); ++other) {
        if (endOfSharedHistory(partition, comparison, target, other) >= offset) {
            replicas.push_back(other);
        }
    }
    return replicas;
}

std::optional<Offset> localStartAfterTiered(const PartitionReplicas& partition, const ReplicaComparison& comparison,
                                            std::size_t target)
{
    const std::vector<OffsetSpan>& tiered = comparison.needs[target].tiered;
    if (tiered.empty()) {
        return std::nullopt;
    }
    const Offset lowest = tiered.back().to;
    const Offset highest = tieredEndFor(partition, comparison, target);

    // A log needs the producers' state at its first offset, and a broker writes that snapshot where it rolls a segment.
    // Replicas roll at different offsets, but an upload ends where its leader has rolled.
    std::optional<Offset> start;
    for (const std::size_t other : replicasWithSameHistory(partition, comparison, target, lowest)) {
        const std::vector<Offset>& segments = partition.replicas[other].segments;
        const auto base = std::ranges::lower_bound(segments, lowest);
        if (base != segments.end() && *base <= highest) {
            start = std::min(start.value_or(*base), *base);
        }
    }

    // Without transactions, a log does without that snapshot: the broker accepts any sequence number from a producer
    // that it does not know. Only intact batches after the damage show that the topic has no transactions.
    const bool hasTransactions = std::ranges::any_of(partition.replicas, &ReplicaState::transactional);
    if (!start && !hasTransactions && lowest < comparison.end) {
        return lowest;
    }
    return start;
}

} // namespace core
