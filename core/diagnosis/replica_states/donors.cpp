#include "core/diagnosis/replica_states/donors.h"

#include <algorithm>

#include "core/diagnosis/replica_states/find_fills.h"
#include "core/diagnosis/replica_states/partition_outcome.h"

namespace core {

std::set<std::size_t> allDonorsFor(const PartitionReplicas& partition, std::size_t replica)
{
    std::set<std::size_t> others;
    for (std::size_t i = 0; i < partition.replicas.size(); ++i) {
        if (i != replica && !partition.replicas[i].absent) {
            others.insert(i);
        }
    }
    return others;
}

bool lacksCompactedOffsets(const PartitionReplicas& partition, const ReplicaNeeds& needs)
{
    return needs.wasCompactedPastDivergence ||
           (!needs.fills.empty() && needs.fills.front().offsets.from < partition.cleanedBelowOnAny());
}

std::set<std::size_t> donorsFor(const PartitionReplicas& partition, const ReplicaComparison& comparison,
                                std::size_t replica)
{
    const ReplicaNeeds& needs = comparison.needs[replica];
    if (!needs.lacksAny()) {
        return {};
    }

    // What is corrupt everywhere may be only a flipped bit on one of the others. Which history wins, and whether a
    // beginning was due for deletion, also follows from all of them.
    std::set<std::size_t> others = allDonorsFor(partition, replica);
    if (!needs.lost.empty() || !needs.tiered.empty() || needs.divergedAt || partition.replicas[replica].earlyDeletion ||
        lacksCompactedOffsets(partition, needs)) {
        return others;
    }

    const OffsetSet wanted = filledOffsets(needs);
    std::vector<std::size_t> complete;
    std::ranges::copy_if(others, std::back_inserter(complete), [&](std::size_t i) {
        return (wanted - intactOffsetsOf(partition.replicas[i], comparison.needs[i])).empty();
    });
    if (complete.empty()) {
        return others;
    }

    // A donor without its checkpoint does not show the host which records were acknowledged.
    const auto drawbacksOf = [&](std::size_t i) {
        const ReplicaState& donor = partition.replicas[i];
        const bool isDamaged = !donor.isUndamaged() || comparison.needs[i].divergedAt;
        return std::tuple(isDamaged, !donor.highWatermark, donor.node);
    };
    return {std::ranges::min(complete, {}, drawbacksOf)};
}

} // namespace core
