// Builds the finding replica-diverged, which compares a replica with the reference: the replica whose leader epochs are
// the partition's history. A follower truncates its log to where the epochs part. That is routine after a leader change
// if the records there were never acknowledged, and a loss if they were, so the severity goes by the high watermark.
// The texts of the variants are in core/diagnosis/catalogue/replica_rows.cpp.
//
// Variants add up: each replaces only the texts that it has, and the last one wins where they overlap.

#include "core/diagnosis/replicas/diverged_replica.h"

#include <algorithm>

#include "core/diagnosis/catalogue/own_tail_advice.h"
#include "core/diagnosis/replica_states/acks_one.h"

namespace core {

namespace {

/// Returns the offset below which the replica's records count as acknowledged. Without a checkpoint, all of them do.
Offset acknowledgedEndOf(const ReplicaState& state)
{
    return std::min(state.highWatermark.value_or(state.end), state.end);
}

/// Tells whether the divergence is worth a finding, and is no passing state of a running broker. Right after a leader
/// change, a running follower still has records above its high watermark that it is about to truncate. Either of the
/// two replicas may be that follower. The files of a stopped broker stay as they are until it starts.
bool isDivergenceSettled(const ComparedPartition& compared, const ReplicaState& state, Offset divergedAt)
{
    const ReplicaState& reference = compared.state(compared.comparison().reference);
    const std::optional<Assignment>& assignment = compared.partition().assignment;

    const bool referenceLeads = assignment && reference.node == assignment->state.leader;
    const bool isCommittedOnReference = reference.highWatermark && divergedAt < *reference.highWatermark;
    // ZooKeeper's brokers have no file that names the leader, and a new leader may not have committed anything yet.
    const bool isCommittedOnStoppedReplica = !state.running && state.highWatermark && divergedAt < *state.highWatermark;
    const bool referenceIsSettled =
        !reference.running || referenceLeads || isCommittedOnReference || isCommittedOnStoppedReplica;
    const bool replicaIsSettled = !state.running || divergedAt < acknowledgedEndOf(state);
    return referenceIsSettled && replicaIsSettled;
}

/// Returns the replica with the highest leader epoch, even if that epoch has no records.
std::size_t lastElectedOf(const PartitionReplicas& partition)
{
    const auto lastEpoch = [](const ReplicaState& each) { return each.epochs.empty() ? -1 : each.epochs.back().epoch; };
    const auto last = std::ranges::max_element(partition.replicas, {}, lastEpoch);
    return static_cast<std::size_t>(last - partition.replicas.begin());
}

FindingDraft draftOfDivergence(const ComparedPartition& compared, std::size_t replica, std::size_t otherReplica)
{
    FindingDraft draft = compared.draftAbout(replica, "replica-diverged", Severity::Wrong);
    draft.fact("other", compared.details().path(otherReplica));
    return draft;
}

std::optional<FindingDraft> otherTopicIdFinding(const ComparedPartition& compared, std::size_t replica)
{
    // If the current ID is known, the check of partition.metadata reports the wrong one. If the others also have
    // records for this replica, it counts as absent, since its broker will start an empty log, and
    // absentReplicaFinding() names the ID. What remains is the case in which either ID may be the current one.
    if (compared.partition().knowsTopicId() || !compared.needs(replica).fills.empty()) {
        return std::nullopt;
    }

    FindingDraft draft = draftOfDivergence(compared, replica, compared.comparison().reference);
    draft.variant("topic-id");
    return draft;
}

/// Says what is lost at the next start: the records that only this replica has, or those of the others if it wins.
void judgeDivergedRecords(FindingDraft& draft, const ComparedPartition& compared, std::size_t replica,
                          Offset divergedAt)
{
    const PartitionReplicas& partition = compared.partition();
    const ReplicaState& state = compared.state(replica);
    const std::optional<Offset> cut = compared.outcome().cutIfElected(replica);
    const Offset acknowledgedEnd = acknowledgedEndOf(state);
    const bool isAboveHighWatermark = divergedAt >= acknowledgedEnd;
    // Never set for the metadata log, which therefore cannot take the branch for an unclean election below.
    const bool electsUncleanly = partition.assignment && partition.assignment->uncleanElection;
    const bool checkpointMayLag = !state.cleanShutdown.has_value(); // the broker runs, or left no clean shutdown file

    if (compared.needs(replica).mustReplaceDivergedEnd && cut) {
        // The replica can be elected, and the others would then discard committed records of the newer leader epoch.
        // Only such a diverged replica has a `cut`. warnOfDiscard() makes the finding a loss, and the variant offers
        // the restore that makes this replica follow the others. In the other branches it truncates by itself.
        compared.warnOfDiscard(draft, replica, *cut);
        draft.variant("follow");
    } else if (isAboveHighWatermark && checkpointMayLag && electsUncleanly) {
        // The records may have been acknowledged since the checkpoint, and a leader from outside the ISR lacked them.
        // The second variant adds that doubt to the texts of the first.
        draft.severity = Severity::Loss;
        draft.variant("only-copy").variant("only-copy-unconfirmed").plural(state.end - divergedAt);
    } else if (isAboveHighWatermark && hasDivergedAcksOneRecords(partition, compared.comparison(), replica)) {
        draft.severity = Severity::Loss;
        draft.variant("only-copy").variant("only-copy-unconfirmed").variant("acks-one").plural(state.end - divergedAt);
    } else if (!acksOneTailOf(partition, compared.comparison(), replica).empty()) {
        draft.severity = Severity::Loss;
        draft.assumes.acksOne = true;
        draft.variant("only-copy")
            .variant("only-copy-unconfirmed")
            .advise(kOwnTailAdvice)
            .plural(state.end - divergedAt);
    } else if (partition.isMetadataLog() || isAboveHighWatermark) {
        // In the metadata log, Raft only ever replaces records that were not committed.
        draft.severity = Severity::Info;
        draft.variant("uncommitted");
    } else {
        // Only a checkpoint proves that the records were acknowledged.
        draft.severity = state.highWatermark ? Severity::Loss : Severity::Wrong;
        const RecordCount records = compared.recordsAt(replica, {divergedAt, acknowledgedEnd});
        draft.variant("only-copy").plural(records.count());
        if (!records.isExact()) {
            draft.variant("only-copy-at-most");
        }
    }

    // The replica must then not be left to truncate by itself. Only a whole replica can replace it.
    const ReplicaNeeds& needs = compared.needs(replica);
    if (needs.wasCompactedPastDivergence) {
        draft.variant("compacted");
    }
    if (needs.wasCompactedPastDivergence && needs.mustReplaceDivergedEnd) {
        draft.variant("replace-compacted");
    }
}

} // namespace

std::optional<FindingDraft> divergedReplicaFinding(const ComparedPartition& compared, std::size_t replica)
{
    const ReplicaState& state = compared.state(replica);
    const ReplicaNeeds& needs = compared.needs(replica);
    if (needs.otherTopic) {
        return otherTopicIdFinding(compared, replica);
    }

    const OffsetSpan tail = acksOneTailOf(compared.partition(), compared.comparison(), replica);
    const Offset divergedAt = tail.empty() ? needs.divergedAt.value_or(state.end) : tail.from;
    if (divergedAt >= state.end || (tail.empty() && !isDivergenceSettled(compared, state, divergedAt))) {
        return std::nullopt;
    }

    const std::size_t other = needs.divergedAt ? compared.comparison().reference : lastElectedOf(compared.partition());
    FindingDraft draft = draftOfDivergence(compared, replica, other);
    draft.fact("offset", divergedAt).fact("logEnd", state.end);
    judgeDivergedRecords(draft, compared, replica, divergedAt);
    return draft;
}

std::optional<FindingDraft> extraKeysFinding(const ComparedPartition& compared, std::size_t replica)
{
    // The finding about a damaged replica names its deleted keys itself.
    const std::optional<ExtraKeys>& keys = compared.state(replica).extraKeys;
    if (!keys || compared.isDamaged(replica)) {
        return std::nullopt;
    }

    FindingDraft draft = draftOfDivergence(compared, replica, keys->replicaWithout);
    draft.fact("offset", keys->firstOffset).phrase("keys", compared.keysPhrase(*keys));
    draft.variant(keys->provenDeleted ? "deleted-keys" : "disputed-keys");

    const PartitionReplicas& partition = compared.partition();
    const bool hasThirdReplica = partition.replicas.size() > 2;
    if (!keys->provenDeleted && (hasThirdReplica || partition.hasAllReplicas())) {
        draft.variant("disputed-keys-all-compared");
    }
    return draft;
}

} // namespace core
