// Builds the finding replica-absent. The broker creates an empty log for such a replica. As a follower it fetches
// everything again, which needs no repair. But if it can be elected, the other replicas truncate to its empty log, and
// the finding becomes a loss. The texts of the variants are in core/health/catalogue/replica_rows.cpp.

#include "core/health/replicas/absent_replica.h"

#include <algorithm>

#include "core/base/escape.h"
#include "core/case/expected_replicas.h"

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

    // Beside a damaged replica, this finding must not lead the incident, because by itself it needs no repair.
    return compared.damagedReplicas().empty() ? Severity::Degraded : Severity::Info;
}

/// Tells whether none of the replicas that are left was in sync. The absent log may then have been longer than any
/// other, so they do not show where the partition ended.
bool mayHaveBeenLongestLog(const PartitionReplicas& partition, const ReplicaState& state)
{
    if (!state.absent || !partition.assignment || partition.isMetadataLog()) { // the metadata log has no ISR
        return false;
    }

    const ClusterPartition& assigned = partition.assignment->state;
    const auto isPresentAndInSync = [&assigned](const ReplicaState& each) {
        const bool isInIsr = std::ranges::count(assigned.isr, each.node) > 0;
        const bool isInElr = std::ranges::count(assigned.elr, each.node) > 0;
        return !each.absent && (isInIsr || isInElr);
    };
    return partition.hasAllReplicas() && std::ranges::none_of(partition.replicas, isPresentAndInSync);
}

Text whereAbsentRecordsAre(const ComparedPartition& compared, std::size_t replica)
{
    Text intact = compared.whereIntact({replica});
    if (!mayHaveBeenLongestLog(compared.partition(), compared.state(replica))) {
        return intact;
    }
    return sentence(
        CORE_TEXT("core", "%1 No other replica was in sync, so later records and transaction markers may be lost."),
        {arg::text(intact)});
}

/// The replica can be elected while it is empty, and the others would then truncate to `cut`.
void warnOfEmptyLeader(FindingDraft& draft, const ComparedPartition& compared, std::size_t replica, Offset cut)
{
    const ReplicaNeeds& needs = compared.needs(replica);
    compared.warnOfDiscard(draft, replica, cut);
    if (needs.otherTopic) {
        draft.variant("replace-old-topic");
    }

    // The high watermark checkpoint outlives the directory, and can show acknowledged records that no replica has.
    const OffsetSet lost(needs.lost);
    if (compared.state(replica).formerEnd > compared.comparison().end) {
        draft.variant("checkpointed").phrase("lost", offsetsPhrase(lost)).fact("lostOffsets", lost.size());
    }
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
        draft.severity = Severity::Info;
        draft.variant("old-topic").fact("topicId", escapeName(state.topicId));
    }

    if (compared.partition().isMetadataLog() && !state.running) {
        // The node may only keep its metadata log in a metadata.log.dir that was not given, so the user must confirm.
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
