#include "core/replicas/partition_outcome.h"

#include <algorithm>

namespace core {

namespace {

/// The log end offset that the replica's part of the history has after startup.
Offset endAfterStartup(const ReplicaState& replica, const ReplicaNeeds& needs)
{
    if (replica.absent || needs.otherTopic || needs.outdated) {
        return needs.fills.empty() ? Offset{INT64_MAX} : needs.fills.front().offsets.from;
    }
    const Offset end = replica.recoveryCut.value_or(replica.end);
    if (needs.divergedAt) {
        return needs.dropsTail ? std::min(end, *needs.divergedAt) : Offset{INT64_MAX};
    }
    return end;
}

} // namespace

OffsetSet PartitionOutcome::discardable() const
{
    Offset lowest{INT64_MAX};
    for (const Lead& lead : leads) {
        lowest = std::min(lowest, lead.cut.value_or(lowest));
    }
    return intact.from(lowest);
}

std::optional<Offset> PartitionOutcome::cutIfElected(std::size_t replica) const
{
    const auto lead = std::ranges::find(leads, replica, &Lead::replica);
    return lead == leads.end() ? std::nullopt : lead->cut;
}

OffsetSet intactOffsetsOf(const ReplicaState& replica, const ReplicaNeeds& needs)
{
    if (replica.absent || needs.otherTopic) {
        return {};
    }
    std::vector<OffsetSpan> holes;
    std::ranges::transform(replica.holes, std::back_inserter(holes), &ReplicaHole::offsets);
    return OffsetSet({{replica.start, std::min(replica.end, needs.divergedAt.value_or(replica.end))}}) -
           OffsetSet(std::move(holes));
}

PartitionOutcome outcomeOf(const PartitionReplicas& partition, const ReplicaComparison& comparison)
{
    PartitionOutcome outcome{.acknowledged = comparison.committed};
    for (std::size_t i = 0; i < comparison.needs.size(); ++i) {
        const ReplicaState& replica = partition.replicas[i];
        const ReplicaNeeds& needs = comparison.needs[i];
        const OffsetSet own = intactOffsetsOf(replica, needs);
        if (!own.empty() && !(partition.partialCopies && replica.isCopy())) {
            outcome.retainedFrom = std::max(outcome.retainedFrom, replica.claimedStart.value_or(replica.start));
        }
        if (!replica.isCopy()) {
            outcome.intact = outcome.intact | own;
            outcome.existed = outcome.existed | own | OffsetSet(needs.lost);
        }
    }
    for (std::size_t i = 0; i < comparison.needs.size(); ++i) {
        const bool starts = !partition.replicas[i].running && !partition.replicas[i].isCopy();
        if (starts && comparison.needs[i].electable.value_or(true)) {
            const Offset end = endAfterStartup(partition.replicas[i], comparison.needs[i]);
            outcome.leads.push_back({i, outcome.intact.from(end).empty() ? std::nullopt : std::optional(end)});
        }
    }
    return outcome;
}

OffsetSet lossBetween(const PartitionOutcome& before, const PartitionOutcome& after)
{
    const OffsetSet gone = (before.intact - after.intact).from(before.retainedFrom);
    const OffsetSet endangered = after.discardable() - before.discardable() - (after.intact - before.intact);
    return gone | endangered;
}

} // namespace core
