// outcomeOf() first unites what the replicas have intact. It then lets each replica that can be elected win in turn:
// followers truncate to their leader's log end offset, so the intact offsets above it are what that start discards.

#include "core/diagnosis/replica_states/partition_outcome.h"

#include <algorithm>

#include "core/diagnosis/replica_states/tiered_start.h"

namespace core {

namespace {

constexpr Offset kNoTruncation{INT64_MAX};

/// The offset from which the partition's history is discarded if this replica is elected.
Offset truncationIfElected(const ReplicaState& replica, const ReplicaNeeds& needs)
{
    if (lacksOnlyUploads(needs)) {
        return needs.tiered.front().from;
    }

    // The replica has none of the offsets that the other logs have now: it has no directory, or an earlier topic's, or
    // it ends before they start (`outdated`). So everything that a restore would copy to it is discarded, from its
    // first fill on. Without fills, the others have nothing to lose. The old records of an outdated replica are still
    // part of the history, which is why intactOffsetsOf() counts them.
    if (replica.absent || needs.otherTopic || needs.outdated) {
        return needs.fills.empty() ? kNoTruncation : needs.fills.front().offsets.from;
    }

    const Offset endAfterRecovery = replica.recoveryCut.value_or(replica.end);
    if (!needs.divergedAt) {
        return endAfterRecovery;
    }

    // A diverged replica has missed a leader change, and has then usually left the ISR. So unlike the others, it is
    // not assumed to be electable where the ISR is unknown, unless the user has asked to replace its end for that
    // reason. A log that was compacted past the divergence is replaced even if it can only be a follower.
    const bool isReplacedForElection = needs.mustReplaceDivergedEnd && !needs.wasCompactedPastDivergence;
    if (!needs.electable.value_or(isReplacedForElection)) {
        return kNoTruncation;
    }

    // Uncommitted records are discarded routinely after a leader change. So the divergence itself only counts if it
    // would cost committed records, which is when `mustReplaceDivergedEnd` is set. But the crash that caused it can
    // also have corrupted an earlier batch, at which log recovery then truncates.
    const bool cutsOthers = needs.mustReplaceDivergedEnd || endAfterRecovery < *needs.divergedAt;
    return cutsOthers ? std::min(endAfterRecovery, *needs.divergedAt) : kNoTruncation;
}

} // namespace

OffsetSet PartitionOutcome::discardable() const
{
    Offset lowestCut = kNoTruncation;
    for (const Lead& lead : leads) {
        lowestCut = std::min(lowestCut, lead.cut.value_or(kNoTruncation));
    }
    return discardedFrom(lowestCut);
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

        // Retention has deleted what lies before the start of a log, with three exceptions. A replica without intact
        // offsets may be absent or of another topic, so its start is not trusted. A copy from --replica may be only a
        // few segments. And a replica that may have lost its first segments only proves a deletion up to where it may
        // have begun.
        const bool mayBeOnlySomeSegments = partition.copiesMayBePartial && replica.isCopy();
        if (!own.empty() && !mayBeOnlySomeSegments) {
            outcome.retainedFrom = std::max(outcome.retainedFrom, replica.possibleEarlierStart.value_or(replica.start));
        }

        // No broker starts on a copy, so its records only count once they are restored to a replica. Offsets that only
        // a copy has can still be restored, so they are not in `needs.lost` either, and do not appear in lost().
        if (!replica.isCopy()) {
            outcome.intact = outcome.intact | own;
            outcome.existed = outcome.existed | own | OffsetSet(needs.lost);
        }
        if (lacksOnlyUploads(needs)) {
            outcome.uploaded = outcome.uploaded | OffsetSet(needs.tiered);
        }
    }

    for (std::size_t i = 0; i < comparison.needs.size(); ++i) {
        const ReplicaState& replica = partition.replicas[i];
        const ReplicaNeeds& needs = comparison.needs[i];
        // The outcome is about brokers that are yet to start. If a running replica leads, the others have truncated
        // already. Where the ISR is unknown, any replica is assumed to be electable.
        const bool willStart = !replica.running && !replica.isCopy();
        if (willStart && needs.electable.value_or(true)) {
            const Offset cut = truncationIfElected(replica, needs);
            const bool discardsAny = !outcome.discardedFrom(cut).empty();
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
