// outcomeOf() first unites what the replicas have intact. It then lets each replica that can be elected win in turn:
// followers truncate to their leader's log end offset, so the intact offsets above it are what that start discards.

#include "core/replicas/partition_outcome.h"

#include <algorithm>

namespace core {

namespace {

constexpr Offset kNoTruncation{INT64_MAX};

/// The offset from which the partition's history is discarded if this replica is elected.
Offset truncationIfElected(const ReplicaState& replica, const ReplicaNeeds& needs)
{
    // Such a replica has nothing of the current log, so all that it lacks is discarded.
    if (replica.absent || needs.otherTopic || needs.outdated) {
        return needs.fills.empty() ? kNoTruncation : needs.fills.front().offsets.from;
    }

    const Offset endAfterRecovery = replica.recoveryCut.value_or(replica.end);
    if (needs.divergedAt) { // a divergence only counts as a loss if it costs committed records, which
                            // `mustReplaceDivergedEnd` says
        return needs.mustReplaceDivergedEnd ? std::min(endAfterRecovery, *needs.divergedAt) : kNoTruncation;
    }
    return endAfterRecovery;
}

} // namespace

OffsetSet PartitionOutcome::discardable() const
{
    Offset lowestCut = kNoTruncation;
    for (const Lead& lead : leads) {
        lowestCut = std::min(lowestCut, lead.cut.value_or(kNoTruncation));
    }
    return intact.from(lowestCut);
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
    const Offset endOfHistory = std::min(replica.end, needs.divergedAt.value_or(replica.end));
    std::vector<OffsetSpan> holes;
    std::ranges::transform(replica.holes, std::back_inserter(holes), &SurveyedHole::offsets);
    return OffsetSet({{replica.start, endOfHistory}}) - OffsetSet(std::move(holes));
}

PartitionOutcome outcomeOf(const PartitionReplicas& partition, const ReplicaComparison& comparison)
{
    PartitionOutcome outcome{.acknowledged = comparison.committed};
    for (std::size_t i = 0; i < comparison.needs.size(); ++i) {
        const ReplicaState& replica = partition.replicas[i];
        const ReplicaNeeds& needs = comparison.needs[i];
        const OffsetSet own = intactOffsetsOf(replica, needs);

        // A copy that may be a few segments says nothing about retention by where it starts.
        const bool mayBeExcerpt = partition.copiesMayBePartial && replica.isCopy();
        if (!own.empty() && !mayBeExcerpt) {
            outcome.retainedFrom = std::max(outcome.retainedFrom, replica.possibleEarlierStart.value_or(replica.start));
        }

        // No broker starts on a copy, so its records only count once they are restored to a replica.
        if (!replica.isCopy()) {
            outcome.intact = outcome.intact | own;
            outcome.existed = outcome.existed | own | OffsetSet(needs.lost);
        }
    }

    for (std::size_t i = 0; i < comparison.needs.size(); ++i) {
        const ReplicaState& replica = partition.replicas[i];
        const ReplicaNeeds& needs = comparison.needs[i];
        const bool willStart = !replica.running && !replica.isCopy();
        if (willStart && needs.electable.value_or(true)) {
            const Offset cut = truncationIfElected(replica, needs);
            const bool discardsAny = !outcome.intact.from(cut).empty();
            outcome.leads.push_back({.replica = i, .cut = discardsAny ? std::optional(cut) : std::nullopt});
        }
    }
    return outcome;
}

OffsetSet lossBetween(const PartitionOutcome& before, const PartitionOutcome& after)
{
    // What retention has deleted from one replica is no loss when it goes from the others too.
    const OffsetSet gone = (before.intact - after.intact).from(before.retainedFrom);

    // Offsets that the repair has only just brought back are no worse off than before, even if a start discards them.
    const OffsetSet regained = after.intact - before.intact;
    const OffsetSet endangered = after.discardable() - before.discardable() - regained;
    return gone | endangered;
}

} // namespace core
