// Asks five questions about each replica of a compared partition, each of which gives at most one finding:
//   1. Does it have records that are not in the partition's history?   replica-diverged (diverged_replica.h)
//   2. Does it lack records? Then it is one of these:
//        its segments overlap, and hide each other's records           replica-incomplete (overlapping_replica.h)
//        damaged: it has holes, or has lost its end                    replica-incomplete (incomplete_replica.h)
//        it starts empty: it has no directory, or an earlier topic's   replica-absent (absent_replica.h)
//        it is intact, but shorter than another                        replica-behind (lagging_replica.h)
//   3. Does it have keys that another replica has deleted?             replica-diverged (diverged_replica.h)
//   4. Does it start later for a reason that the files cannot tell?    replica-starts-later (missing_beginning.h)
//   5. Were segments put back that the others have given up?           replica-starts-earlier (missing_beginning.h)

#include "core/diagnosis/replicas/replica_findings.h"

#include "core/diagnosis/replica_states/tiered_start.h"
#include "core/diagnosis/replicas/absent_replica.h"
#include "core/diagnosis/replicas/diverged_replica.h"
#include "core/diagnosis/replicas/incomplete_replica.h"
#include "core/diagnosis/replicas/lagging_replica.h"
#include "core/diagnosis/replicas/missing_beginning.h"
#include "core/diagnosis/replicas/overlapping_replica.h"

namespace core {

namespace {

std::optional<FindingDraft> lackedRecordsFinding(const ComparedPartition& compared, std::size_t replica)
{
    if (compared.needs(replica).mustReplaceOverlappingLog) {
        return overlappingReplicaFinding(compared, replica);
    }
    if (compared.isDamaged(replica)) {
        return incompleteReplicaFinding(compared, replica);
    }

    // Where a restore replaces a diverged end, the finding about the divergence also covers what the replica lacks.
    // Without fills, no other replica has anything for this one. If it is absent, reportAbsences() reports it.
    const ReplicaNeeds& needs = compared.needs(replica);
    if ((needs.fills.empty() && !lacksOnlyUploads(needs)) || needs.mustReplaceDivergedEnd) {
        return std::nullopt;
    }

    if (compared.startsEmpty(replica)) {
        return absentReplicaFinding(compared, replica);
    }
    return laggingReplicaFinding(compared, replica);
}

} // namespace

void reportReplicas(const PartitionReplicas& partition, const ReplicaComparison& comparison,
                    const ReplicaDetails& details, const ReplicaSink& sink)
{
    const ComparedPartition compared(partition, comparison, details);

    // If all replicas are absent, nothing was compared and `needs` is empty. reportAbsences() covers that.
    for (std::size_t replica = 0; replica < comparison.needs.size(); ++replica) {
        const auto report = [&](std::optional<FindingDraft> draft) {
            if (draft) {
                sink(replica, std::move(*draft).finish());
            }
        };
        report(divergedReplicaFinding(compared, replica));
        report(lackedRecordsFinding(compared, replica));
        report(extraKeysFinding(compared, replica));
        report(laterStartFinding(compared, replica));
        report(earlierStartFinding(compared, replica));
    }
}

} // namespace core
