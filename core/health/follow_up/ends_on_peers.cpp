#include "core/health/follow_up/ends_on_peers.h"

#include <algorithm>

namespace core {

namespace {

/// Returns the offsets beyond the end of `own` at which `peer` continues the same log.
OffsetSet offsetsContinuedBy(const ReplicaState& peer, const ReplicaState& own)
{
    if (own.epochs.empty() || peer.epochs.empty() || peer.topicId != own.topicId) {
        return {};
    }
    const auto nextLeader = std::ranges::find_if(
        peer.epochs, [&own](const EpochEntry& each) { return each.epoch > own.epochs.back().epoch; });
    const Offset end = nextLeader != peer.epochs.end() ? std::min(nextLeader->startOffset, peer.end) : peer.end;

    std::vector<OffsetSpan> holes;
    std::ranges::transform(peer.holes, std::back_inserter(holes), &SurveyedHole::offsets);
    return OffsetSet({{own.end, end}}) - OffsetSet(std::move(holes));
}

} // namespace

void dropEndThatPeersHave(AffectedPartition& records, const ReplicaState& own, std::span<const ReplicaState> replicas)
{
    for (const ReplicaState& peer : replicas) {
        const OffsetSet continued = offsetsContinuedBy(peer, own);
        for (AffectedEntry& entry : records.entries) {
            if (aftermathOf(entry) == Aftermath::LostOnThisReplica) {
                entry = entry.within(entry.offsets - continued);
            }
        }
        std::erase_if(records.entries, [](const AffectedEntry& each) { return each.count == 0; });
        if (!continued.empty() && records.openEnd >= own.end && records.entries.empty()) {
            records.openEnd.reset();
        }
    }
}

} // namespace core
