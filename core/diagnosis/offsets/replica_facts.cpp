// The facts are filled in as a survey learns more:
//   1. factsOfPartition() and factsOfReplica() need only the settings, the checkpoints and the names of the segments.
//   2. Reading the batches can advance a replica's own cleaner point (advanceOwnCleanerPoint).
//   3. Once the holes are known, explainCorruptOffsets() and explainMissingOffsets() find those that are no new loss.
//
// A gap below a cleaner point can pass for the cleaner's work. So a point that is too high can hide a loss, and one
// that is too low makes a healthy compacted log look damaged.

#include "core/diagnosis/offsets/replica_facts.h"

#include "core/diagnosis/offsets/make_account.h"
#include "core/diagnosis/offsets/witnesses.h"

namespace core {

OffsetSet ReplicaFacts::explainedOffsets() const
{
    std::vector<OffsetSpan> spans;
    std::ranges::transform(explainedGaps, std::back_inserter(spans), &AccountRange::offsets);
    return OffsetSet(std::move(spans));
}

Offset checkpointedCleanerPoint(const PartitionDir& replica)
{
    return replica.cleanerPoint.value_or(Offset{});
}

ReplicaFacts factsOfPartition(std::span<const PartitionDir* const> replicas, const Settings& settings, Tri tiered)
{
    // The cleaner's checkpoint is a root file of the log dir, and `root->known` says that those were given. Copies of
    // partition dirs alone come without it. One replica with root files is enough, and speaks for those without.
    const bool hasCheckpoints =
        std::ranges::any_of(replicas, [](const PartitionDir* each) { return each->root->known; });

    ReplicaFacts facts{.tiered = tiered};
    for (const PartitionDir* const replica : replicas) {
        // A cleaner checkpoint describes segments, so it says nothing about a replica that has none.
        if (replica->segments.empty()) {
            continue;
        }
        const CleanupPolicy policy = cleanupPolicyOf(*replica, settings);
        // `policy.known` is false if neither the settings nor the metadata state cleanup.policy for certain, so that it
        // is inferred from the cleaner's checkpoint. Without that file too, nothing rules compaction out.
        const bool compactionIsUnknown = !hasCheckpoints && !policy.known;
        facts.compacted = facts.compacted || policy.everCompacted || compactionIsUnknown;

        // If the topic is compacted and there is no checkpoint, all that is certain is that the cleaner leaves the
        // active segment alone. If compaction is merely not ruled out, nothing shows that a cleaner has ever run. The
        // point then stays 0, and only the batches can advance it later.
        const bool progressIsUnknown = !hasCheckpoints && policy.everCompacted;
        const Offset cleanerPoint =
            progressIsUnknown ? replica->segments.back().base : checkpointedCleanerPoint(*replica);
        facts.furthestCleanerPoint = std::max(facts.furthestCleanerPoint, cleanerPoint);
    }
    return facts;
}

ReplicaFacts factsOfReplica(const PartitionDir& replica, ReplicaFacts shared)
{
    if (!replica.segments.empty()) { // otherwise the checkpoint describes no file that is here
        shared.ownCleanerPoint = checkpointedCleanerPoint(replica);
    }
    return shared;
}

OffsetSpan offsetsBeforeLocalSegments(const PartitionDir& replica, Tri tiered)
{
    if (replica.segments.empty() || tiered == Tri::No) {
        return {};
    }
    const Offset checkpointedStart = replica.logStartCheckpoint.value_or(Offset{});
    const Offset firstLocal = replica.segments.front().base;
    if (tiered == Tri::Yes) {
        return {checkpointedStart, firstLocal};
    }

    // It is unknown whether the topic is tiered. Say that the first segment is 500 and the checkpoint says 100. Either
    // 100 to 499 are in tiered storage, or retention has deleted them and the checkpoint is outdated. The leader epochs
    // tell which: after retention they begin at 500, which gives an empty span, whereas those of a tiered log still
    // cover the uploaded offsets.
    const std::vector<EpochEntry> epochs = checkpointedEpochs(replica);
    if (!epochs.empty()) {
        return {std::max(checkpointedStart, epochs.front().startOffset), firstLocal};
    }

    // There are no usable epochs, so the checkpoint alone must tell. An entry below the first segment shows tiering
    // unless it may just be outdated. It cannot be outdated in two cases:
    //   - The shutdown was clean, which brings the entry up to date.
    //   - The entry is 0. For a log that is not tiered, a broker only writes an entry that is above the first base
    //     offset, and so never 0.
    const bool checkpointShowsTiering =
        replica.logStartCheckpoint && (replica.root->cleanMarker || checkpointedStart == Offset{0});
    return checkpointShowsTiering ? OffsetSpan{checkpointedStart, firstLocal} : OffsetSpan();
}

std::vector<AccountRange> explainCorruptOffsets(const PartitionDir& replica, const OffsetSet& corrupt,
                                                const Settings& settings, RemoteUploads& uploads,
                                                const RunContext& context)
{
    // Only the uploads matter here, and those are found without the cluster metadata.
    GapCauses causes = gapCausesOf(replica, settings, /*cluster=*/nullptr);
    addUploads(causes, replica, uploads, context);
    const OffsetSet uploaded = corrupt.below(causes.uploadedTo.value_or(Offset{}));
    if (uploaded.empty()) { // this spares the slow proof that the uploads are of this log
        return {};
    }

    // An upload can be of a history that this log has left in an unclean election, and the broker would not serve it.
    // replaceableBelow() proves by the leader epochs that the uploads are of this log.
    const OffsetSet replaceable = uploaded.below(replaceableBelow(replica, uploads, context));
    std::vector<AccountRange> explained;
    for (const OffsetSpan& span : replaceable.spans()) {
        explained.push_back({.offsets = span, .state = OffsetState::Corrupt, .uploaded = true});
    }
    return explained;
}

std::vector<AccountRange> explainMissingOffsets(const PartitionDir& replica, const OffsetSet& missing,
                                                const OffsetTally& intact, const Case& openedCase,
                                                const RunContext& context)
{
    const Account account = accountOf(replica, intact, gapCausesIn(openedCase, replica, context), context);

    // These states are the gaps that are no new loss. OffsetState::Compacted is left out on purpose, because the
    // account gives it to nearly every gap of a compacted log. A gap is only among `missing` if the survey has found
    // something that speaks against the cleaner, such as index entries in the gap, and that must not be undone here.
    std::vector<AccountRange> explained;
    for (const OffsetState state :
         {OffsetState::Tiered, OffsetState::Skipped, OffsetState::GivenUp, OffsetState::NotSent}) {
        const OffsetSet offsets = commonOffsets(missing, offsetsIn(account, state));
        for (const OffsetSpan& span : offsets.spans()) {
            explained.push_back({.offsets = span, .state = state, .uploaded = state == OffsetState::Tiered});
        }
    }
    return explained;
}

} // namespace core
