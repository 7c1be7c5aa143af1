// Builds the finding replica-behind. Lag is normal, because brokers stop, and are copied, at different times. It costs
// records only if the shorter replica is elected, since the others then truncate to its end. So the finding is
//   - a note if the replica cannot be elected, if running replicas have gone on without it, or if it lacks only records
//     that are not known to be acknowledged,
//   - a loss if it may be elected, and either lacks acknowledged records or shows signs of having lost its end,
//   - also a loss if it may be elected, and lacks more than lag of what was written with acks=1 (acks_one.h),
//   - in between if it lacks acknowledged records and nothing tells whether it is in the ISR.
// The texts of the variants are in core/diagnosis/catalogue/replica_rows.cpp.
//
// ReplicaNeeds::electable already takes unclean elections into account: where they are enabled, every replica is
// electable. `comparison.committed` is the highest high watermark in any checkpoint.

#include "core/diagnosis/replicas/lagging_replica.h"

#include <algorithm>

#include "core/diagnosis/replica_states/acks_one.h"
#include "core/diagnosis/replica_states/tiered_start.h"

namespace core {

namespace {

/// Tells whether the log was cut short by something other than Kafka. An index that points beyond the log is also left
/// by a truncation, but a follower truncates only to the end of a leader epoch, and this log ends within one.
bool wasCutWithinAnEpoch(const ReplicaState& state, const ReplicaState& reference)
{
    const Offset lastOffset = state.end + -1;
    return state.indexAhead && reference.epochAt(state.end) == state.epochAt(lastOffset);
}

/// Kafka acknowledges records before it flushes them. After a power failure, a replica that was in sync can therefore
/// lack acknowledged records, and the checkpointed high watermarks are too old to show that.
bool mayHaveLostUnflushedRecords(const ComparedPartition& compared, std::size_t replica)
{
    const ReplicaState& state = compared.state(replica);
    // A crash is not blamed in two cases. Without a node ID, the files lack meta.properties, so they may be a copy that
    // also left out the clean shutdown file. And an outdated replica ends before the other logs even start, which is
    // more than unflushed writes explain.
    if (!state.hasCrashed() || !state.node || compared.needs(replica).outdated) {
        return false;
    }

    // A power failure takes the end of a log. It can take the whole log only if the partition is so new that no
    // checkpoint has a high watermark beyond its start. An empty log beside committed records more likely has another
    // cause. It is still reported for lacking them, but without the words about a power failure.
    const bool hasRecords = state.end > state.start;
    return hasRecords || state.end >= compared.comparison().committed;
}

/// Tells whether the replica may lack acknowledged records although it reaches every checkpointed high watermark. That
/// takes two things. The replica is outside the ISR, so records were acknowledged without it, and only an unclean
/// election can choose it. And some checkpoint lags, because its broker has crashed or is still running.
bool mayLackRecordsBeyondCheckpoints(const PartitionReplicas& partition, const ReplicaState& state)
{
    if (!partition.assignment || !partition.assignment->uncleanElection) {
        return false;
    }
    const bool checkpointsLag =
        std::ranges::any_of(partition.replicas, [](const ReplicaState& each) { return !each.cleanShutdown; });
    const bool isInIsr = std::ranges::count(partition.assignment->state.isr, state.node) > 0;
    return checkpointsLag && !isInIsr;
}

/// Stands in for the ISR in ZooKeeper mode. The controller raises the leader epoch when it takes a stopped broker out
/// of the ISR. So if a running replica continues this log in a later epoch, as during a rolling restart, this one
/// follows.
///
/// The last in-sync replica looks the same if it came back from a backup. But then the partition has no leader, so the
/// others have got no record since they were started.
bool hasRunningReplicaGoneOn(const ComparedPartition& compared, std::size_t replica)
{
    const ReplicaState& state = compared.state(replica);
    const ReplicaNeeds& needs = compared.needs(replica);
    if (state.epochs.empty() || needs.divergedAt || !needs.comparable) {
        return false;
    }

    const auto& isIdleSinceStartup = compared.details().isIdleSinceStartup;
    for (std::size_t i = 0; i < compared.partition().replicas.size(); ++i) {
        const ReplicaState& other = compared.state(i);
        const bool sharesHistory = !compared.startsEmpty(i) && !compared.needs(i).divergedAt;
        const bool hasLaterEpoch = !other.epochs.empty() && other.epochs.back().epoch > state.epochs.back().epoch;
        const bool isInService = other.running && !(isIdleSinceStartup && isIdleSinceStartup(i));
        if (isInService && sharesHistory && hasLaterEpoch && other.end > state.end) {
            return true;
        }
    }
    return false;
}

/// A fetch gets many batches of one segment, and a follower rejects them all if one is corrupt. So it can stand well
/// before the damage.
std::optional<Offset> corruptionInNextFetch(const ReplicaState& follower, const ReplicaState& leader)
{
    const auto nextSegment = std::ranges::upper_bound(leader.segments, follower.end);
    for (const SurveyedHole& hole : leader.holes) {
        const bool isInSegment = nextSegment == leader.segments.end() || hole.offsets.from < *nextSegment;
        if (hole.isCorrupt() && hole.offsets.from >= follower.end && isInSegment) {
            return hole.offsets.from;
        }
    }
    return std::nullopt;
}

/// Judges the lag of a replica that can be elected, or of which that is unknown. The first branch that fits decides,
/// so signs of a lost end give a loss even if the ISR is unknown.
///
/// warnOfDiscard() makes the finding a loss. Its last argument is the offset to which the other replicas would truncate
/// after the election, and the finding tells how many intact records they have from there on.
void judgeLagOfCandidate(FindingDraft& draft, const ComparedPartition& compared, std::size_t replica)
{
    const ReplicaState& state = compared.state(replica);
    const ReplicaState& reference = compared.state(compared.comparison().reference);
    const bool lacksCommittedRecords = state.end < compared.comparison().committed;
    const bool isIsrKnown = compared.needs(replica).electable.has_value();
    const bool mayLackAcksAll = lacksCommittedRecords || mayLackRecordsBeyondCheckpoints(compared.partition(), state);

    if (wasCutWithinAnEpoch(state, reference)) {
        compared.warnOfDiscard(draft, replica, state.end);
    } else if (state.ledWithoutWriting() && lacksCommittedRecords) {
        // Its last leader epoch begins at its log end and has no records. A broker writes such an entry when it becomes
        // the leader, so this one has been elected already, while it was out of sync.
        compared.warnOfDiscard(draft, replica, state.end);
        draft.variant("elected");
    } else if (mayHaveLostUnflushedRecords(compared, replica)) {
        compared.warnOfDiscard(draft, replica, state.end);
        draft.variant("power-loss");
    } else if (!mayLackAcksAll && !discardsAcksOneRecords(compared.partition(), compared.comparison(), state.end)) {
        draft.variant("uncommitted");
    } else if (!isIsrKnown) {
        // As in ZooKeeper mode. The text without a variant asks for the output of kafka-topics.sh --describe.
        draft.severity = Severity::Degraded;
    } else {
        // The main case: the replica can be elected, and lacks acknowledged records. The predicted cut is its log end,
        // unless log recovery shortens the log first, or it ends before the other logs start.
        compared.warnOfDiscard(draft, replica, compared.outcome().cutIfElected(replica).value_or(state.end));
        if (!mayLackAcksAll) {
            draft.variant("acks-one");
        }
    }

    const std::optional<Offset> corrupt = corruptionInNextFetch(state, reference);
    if (corrupt && draft.severity != Severity::Info && !wasCutWithinAnEpoch(state, reference)) {
        draft.variant("before-damage").fact("corruptAhead", *corrupt);
    }
}

} // namespace

std::optional<FindingDraft> laggingReplicaFinding(const ComparedPartition& compared, std::size_t replica)
{
    const ReplicaState& state = compared.state(replica);
    const ReplicaNeeds& needs = compared.needs(replica);
    const ReplicaFill lastFill =
        lacksOnlyUploads(needs) ? ReplicaFill{.offsets = needs.tiered.back(), .source = compared.comparison().reference}
                                : needs.fills.back();

    // There are three cases without a finding:
    //   - `running`: the replica is still fetching.
    //   - `restoreWouldDropBatches`: the replica has batches with a valid CRC and a wrong header, which the restore
    //     that this finding offers would drop. The check of its own files reports those batches.
    //   - Not `lacksItsEnd`: all its fills are for holes, so it is not behind. A replica with holes normally gets the
    //     finding of incompleteReplicaFinding() instead. It comes here only if no restore can make it whole, as with a
    //     metadata log that has a gap which no voter can fill.
    const bool lacksItsEnd = lastFill.offsets.to > state.end;
    if (state.running || needs.restoreWouldDropBatches || !lacksItsEnd) {
        return std::nullopt;
    }

    FindingDraft draft = compared.draftAbout(replica, "replica-behind", Severity::Info);
    draft.fact("other", compared.details().path(lastFill.source));
    draft.fact("logEnd", state.end).fact("otherLogEnd", compared.comparison().end);

    const bool cannotBeElected = needs.electable == false; // as opposed to unknown
    if (compared.partition().isMetadataLog()) {
        // Unlike the controller, Raft looks at the logs, and never elects a voter that lacks committed records.
        draft.variant("metadata-log");
    } else if (cannotBeElected) {
        draft.variant("follower");
    } else if (!needs.electable.has_value() && hasRunningReplicaGoneOn(compared, replica)) {
        draft.variant("left-behind");
    } else {
        judgeLagOfCandidate(draft, compared, replica);
    }
    return draft;
}

} // namespace core
