// Builds the finding replica-absent. The broker creates an empty log for such a replica. As a follower it fetches
// everything again, which needs no repair. But if it can be elected, the other replicas truncate to its empty log, and
// the finding becomes a loss. The texts of the variants are in core/diagnosis/catalogue/replica_rows.cpp.
//
// A replica also counts as absent if its directory has the topic ID of an earlier topic of the same name
// (`otherTopic`), since it then has no record of the current topic either.
//
// Variants add up: each replaces only the texts that it has, and the last one wins where they overlap.
//   Situation                                    Severity           Variants
//   a follower without a directory               Degraded or Info   none
//   the directory is of an earlier topic         Info               old-topic (the message and the cause)
//     and the replica will follow                Info               + old-topic-follower
//   the replica can be elected while empty       Loss               those of warnOfDiscard()
//     and its directory is of an earlier topic   Loss               + replace-old-topic (the fix)
//     and its checkpoint is beyond all logs      Loss               + checkpointed
//   the metadata log of a stopped node           by the quorum      those of adviseOnMetadataLog(), metadata-log-dir

#include "core/diagnosis/replicas/absent_replica.h"

#include "core/base/escape.h"
#include "core/case/expected_replicas.h"
#include "core/diagnosis/replica_states/elections.h"

namespace core {

namespace {

/// Returns the severity for a replica that will not be elected.
Severity severityOfAbsentFollower(const ComparedPartition& compared, const ReplicaState& state)
{
    // A running broker may be about to create the directory, and so may one that a reassignment has only just chosen.
    const std::optional<Assignment>& assignment = compared.partition().assignment;
    const bool isBeingAdded = assignment && isStillBeingAdded(assignment->state, state.node.value_or(-1));
    if (state.running || isBeingAdded) {
        return Severity::Info;
    }

    // If broker 1 lacks the directory and broker 2 has corrupt batches, both findings join one incident. That incident
    // should be about the corruption, which needs a repair. So this finding, which needs none, is then only a note.
    return compared.damagedReplicas().empty() ? Severity::Degraded : Severity::Info;
}

Text whereAbsentRecordsAre(const ComparedPartition& compared, std::size_t replica)
{
    Text intact = compared.whereIntact({replica});
    if (!compared.state(replica).absent || !hasLostLastInSyncLog(compared.partition())) {
        return intact;
    }
    return sentence(TR("%1 No other replica was in sync, so later records and transaction markers may "
                       "already be lost with the directory."),
                    {intact});
}

/// The replica can be elected while it is empty, and the others would then truncate to `cut`.
void warnOfEmptyLeader(FindingDraft& draft, const ComparedPartition& compared, std::size_t replica, Offset cut)
{
    const ReplicaNeeds& needs = compared.needs(replica);
    compared.warnOfDiscard(draft, replica, cut); // raises the severity to Loss, whatever it was
    if (needs.otherTopic) {
        draft.variant("replace-old-topic");
    }

    // The high watermark checkpoint outlives the directory, and gives an absent replica its `formerEnd`. If that is 900
    // and the other replicas end at 850 (`comparison().end`), acknowledged records are on no replica. `needs.lost` has
    // the offsets that no replica can supply. It is empty if the checkpoint is that of an earlier, longer topic.
    const OffsetSet lost(needs.lost);
    if (compared.state(replica).formerEnd > compared.comparison().end && !lost.empty()) {
        draft.variant("checkpointed").phrase("lost", offsetsPhrase(lost)).fact("lostOffsets", lost.size());
    }

    // If offsets are lost and an assigned broker is not in the case, the finding asks for that broker's log dir.
    compared.askForUnreadReplicas(draft, lost);
}

} // namespace

FindingDraft absentReplicaFinding(const ComparedPartition& compared, std::size_t replica)
{
    const ReplicaState& state = compared.state(replica);
    const bool isOfEarlierTopic = compared.needs(replica).otherTopic;

    FindingDraft draft = compared.draftAbout(replica, "replica-absent", severityOfAbsentFollower(compared, state));
    draft.phrase("offsets", offsetsPhrase(compared.lackedBy(replica)));
    draft.phrase("intact", whereAbsentRecordsAre(compared, replica));
    if (isOfEarlierTopic) {
        // The check of partition.metadata reports the wrong topic ID as a problem, so this only adds what follows.
        draft.severity = Severity::Info;
        draft.variant("old-topic").fact("topicId", escapeName(state.topicId));
    }

    // cutIfElected() gives the offset to which the others would truncate if this replica were elected, and nothing if
    // it cannot be elected or they would lose nothing.
    //
    // A running node must have its metadata log somewhere, so only a stopped one takes the first branch. A running one
    // stays a note, because cutIfElected() gives nothing for a running replica.
    if (compared.partition().isMetadataLog() && !state.running) {
        // The metadata log may merely be in a metadata.log.dir that was not given, so the user must confirm that it is
        // gone.
        compared.adviseOnMetadataLog(draft, replica);
        draft.variant("metadata-log-dir");
    } else if (const std::optional<Offset> cut = compared.outcome().cutIfElected(replica)) {
        warnOfEmptyLeader(draft, compared, replica, *cut);
    } else if (isOfEarlierTopic) {
        draft.variant("old-topic-follower");
    }
    return draft;
}

} // namespace core
