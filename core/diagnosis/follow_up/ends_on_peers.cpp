#include "core/diagnosis/follow_up/ends_on_peers.h"

#include <algorithm>

namespace core {

namespace {

/// Where a replica's log ended after a loss, and the newest leader epoch that it had then.
struct EndAfterLoss {
    Offset end = {};
    std::int32_t lastEpoch = 0;
};

/// A replica that has grown beyond its lost end has fetched it again, or has new records at those offsets.
std::optional<EndAfterLoss> endAfterLossOf(const ReplicaState& own, std::optional<Offset> openEnd)
{
    if (own.epochs.empty()) {
        return std::nullopt;
    }
    if (!openEnd || *openEnd >= own.end) {
        return EndAfterLoss{own.end, own.epochs.back().epoch};
    }
    const std::optional<std::int32_t> epoch = *openEnd > Offset{0} ? own.epochAt(*openEnd + -1) : std::nullopt;
    return epoch ? std::optional(EndAfterLoss{*openEnd, *epoch}) : std::nullopt;
}

/// Returns the offsets beyond that end at which `peer` continues the same log.
OffsetSet offsetsContinuedBy(const ReplicaState& peer, EndAfterLoss own)
{
    const auto nextLeader =
        std::ranges::find_if(peer.epochs, [&own](const EpochEntry& each) { return each.epoch > own.lastEpoch; });
    const Offset end = nextLeader != peer.epochs.end() ? std::min(nextLeader->startOffset, peer.end) : peer.end;

    std::vector<OffsetSpan> holes;
    std::ranges::transform(peer.holes, std::back_inserter(holes), &SurveyedHole::offsets);
    return OffsetSet({{own.end, end}}) - OffsetSet(std::move(holes));
}

} // namespace

void dropEndThatPeersHave(AffectedPartition& records, const ReplicaState& own, std::span<const ReplicaState> replicas)
{
    const std::optional<EndAfterLoss> lost = endAfterLossOf(own, records.openEnd);
    for (const ReplicaState& peer : replicas) {
        if (!lost || &peer == &own || peer.epochs.empty() || peer.topicId != own.topicId) {
            continue;
        }

        const OffsetSet continued = offsetsContinuedBy(peer, *lost);
        for (AffectedEntry& entry : records.entries) {
            if (aftermathOf(entry) == Aftermath::LostOnThisReplica) {
                entry = entry.within(entry.offsets - continued);
            }
        }
        std::erase_if(records.entries, [](const AffectedEntry& each) { return each.count == 0; });
        if (!continued.empty() && records.openEnd >= lost->end && records.entries.empty()) {
            records.openEnd.reset();
        }
    }
}

} // namespace core
