#include "core/diagnosis/replica_states/put_back_records.h"

#include <algorithm>

namespace core {

OffsetSpan putBackOffsetsOf(const PartitionReplicas& partition, std::size_t replica)
{
    // The copy of a running broker can lack the indexes of segments that retention was just deleting.
    const ReplicaState& holder = partition.replicas[replica];
    if (holder.running || holder.segments.empty() || !holder.retention || !holder.retention->putBackBelow) {
        return {};
    }

    const RetentionFacts& facts = *holder.retention;
    const Offset end = *facts.putBackBelow;
    const bool isDue = !facts.firstKept || *facts.firstKept >= end || facts.mayDeleteBySize;
    const auto startsThere = [&](const ReplicaState& peer) {
        if (&peer == &holder || peer.topicId != holder.topicId || !peer.retention) {
            return false;
        }
        // If a stopped peer has those segments back too, it starts with them, although its leader epochs begin later.
        const bool hasThemBack = !peer.running && peer.retention->putBackBelow == end;
        return peer.retention->logStart == end && !hasThemBack;
    };
    if (isDue || std::ranges::none_of(partition.replicas, startsThere)) {
        return {};
    }
    return {holder.segments.front(), end};
}

} // namespace core
