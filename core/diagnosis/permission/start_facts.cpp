#include "core/diagnosis/permission/start_facts.h"

#include <algorithm>

#include "core/diagnosis/catalogue/finding_sets.h"
#include "core/diagnosis/incidents/incident_text.h"
#include "core/diagnosis/replica_states/acks_one.h"
#include "core/diagnosis/replica_states/partition_outcome.h"
#include "core/diagnosis/replica_states/put_back_records.h"

namespace core {

namespace {

/// Checkpoints lag, so records above the high watermarks may have been acknowledged too. That is ruled out only for a
/// log that its broker has closed whole, and without which no record could be acknowledged.
bool mayLackRecordsAboveCheckpoints(const PartitionReplicas& partition, const ReplicaState& state)
{
    const std::optional<Assignment>& assignment = partition.assignment;
    const bool isOutOfSync = assignment && std::ranges::count(assignment->state.isr, state.node) == 0 &&
                             std::ranges::count(assignment->state.elr, state.node) == 0;
    const bool checkpointsLag =
        std::ranges::any_of(partition.replicas, [](const ReplicaState& each) { return !each.cleanShutdown; });
    return state.absent || state.hasCrashed() || state.lostItsEnd() || (isOutOfSync && checkpointsLag);
}

bool recoveryCutsWhatPeersCompacted(const PartitionReplicas& partition, const ReplicaState& state,
                                    const ReplicaNeeds& needs)
{
    const bool keepsEarlierRecords = state.recoveryCut && *state.recoveryCut > state.start;
    if (!keepsEarlierRecords) {
        return false;
    }
    const OffsetSet truncated = intactOffsetsOf(state, needs).from(*state.recoveryCut);
    return std::ranges::any_of(partition.replicas, [&](const ReplicaState& peer) {
        return &peer != &state && !truncated.below(peer.facts.ownCleanerPoint).empty();
    });
}

} // namespace

ReplicaAtStart comparedReplicaAtStart(const PartitionReplicas& partition, const ReplicaComparison& comparison,
                                      std::size_t replica, bool hasAllBrokers)
{
    const ReplicaState& state = partition.replicas[replica];
    ReplicaAtStart facts{.partition = partition.name, .isAbsent = state.absent};
    facts.wasCompared = partition.assignment ? partition.hasAllReplicas() : hasAllBrokers;
    if (comparison.needs.empty()) { // no replica has a log
        return facts;
    }

    const ReplicaNeeds& needs = comparison.needs[replica];
    if (needs.electable) {
        facts.electable = *needs.electable ? Tri::Yes : Tri::No;
    }
    if (const std::optional<Offset> cut = outcomeOf(partition, comparison).cutIfElected(replica)) {
        facts.lacksAcknowledged = *cut < comparison.committed || mayLackRecordsAboveCheckpoints(partition, state) ||
                                  discardsAcksOneRecords(partition, comparison, *cut);
        facts.reliesOnLaterLeader =
            !facts.lacksAcknowledged && historyHasAcksOneRecordsFrom(partition, comparison, *cut);
    }

    const auto fillsHole = [&state](const ReplicaFill& fill) { return fill.offsets.from < state.end; };
    facts.hasRestorableHoles = !state.holes.empty() && std::ranges::any_of(needs.fills, fillsHole);
    facts.mayLoseTombstones = recoveryCutsWhatPeersCompacted(partition, state, needs);

    // Raft only ever replaces records that were not committed.
    if (needs.divergedAt && !partition.isMetadataLog()) {
        facts.hasDiverged = *needs.divergedAt < std::min(state.highWatermark.value_or(state.end), state.end) ||
                            hasDivergedAcksOneRecords(partition, comparison, replica);
        facts.lacksAcknowledged = facts.lacksAcknowledged || *needs.divergedAt < comparison.committed;
    }
    facts.hasPutBackSegments = !needs.otherTopic && !putBackOffsetsOf(partition, replica).empty();
    facts.recordsOfOwnTail = acksOneTailOf(partition, comparison, replica).size();
    return facts;
}

std::optional<std::int32_t> emptyNodeOf(const Finding& finding)
{
    const std::optional<TextArg> node = isAmong(finding.id, kEmptyLogDir) ? factOf(finding, "emptyNode") : std::nullopt;
    return node ? std::optional(static_cast<std::int32_t>(node->number)) : std::nullopt;
}

} // namespace core
