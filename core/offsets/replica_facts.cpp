#include "core/offsets/replica_facts.h"

#include "core/offsets/make_account.h"
#include "core/offsets/witnesses.h"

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
    // The cleaner's checkpoint is a file of the log dir, so copies of partition dirs alone come without it.
    const bool hasCheckpoints =
        std::ranges::any_of(replicas, [](const PartitionDir* each) { return each->root->known; });

    ReplicaFacts facts{.tiered = tiered};
    for (const PartitionDir* const replica : replicas) {
        if (replica->segments.empty()) {
            continue;
        }
        const CleanupPolicy policy = cleanupPolicyOf(*replica, settings);
        const bool compactionIsUnknown = !hasCheckpoints && !policy.known;
        facts.compacted = facts.compacted || policy.everCompacted || compactionIsUnknown;

        // Without a checkpoint, all that is certain is that the cleaner leaves the active segment alone.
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

    // A log that is not tiered can have an outdated checkpoint below its first segment, or none. Its leader epochs
    // follow retention, whereas those of a tiered log go on to cover the uploaded offsets.
    const std::vector<EpochEntry> epochs = checkpointedEpochs(replica);
    if (!epochs.empty()) {
        return {std::max(checkpointedStart, epochs.front().startOffset), firstLocal};
    }

    // The epochs are lost. A checkpoint cannot be outdated after a clean shutdown, and only a tiered log has one of 0.
    const bool checkpointShowsTiering =
        replica.logStartCheckpoint && (replica.root->cleanMarker || checkpointedStart == Offset{0});
    return checkpointShowsTiering ? OffsetSpan{checkpointedStart, firstLocal} : OffsetSpan();
}

std::vector<AccountRange> explainCorruptOffsets(const PartitionDir& replica, const OffsetSet& corrupt,
                                                const Settings& settings, RemoteUploads& uploads,
                                                const RunContext& context)
{
    GapCauses causes = gapCausesOf(replica, settings, /*cluster=*/nullptr);
    addUploads(causes, replica, uploads, context);
    const OffsetSet uploaded = corrupt.below(causes.uploadedTo.value_or(Offset{}));
    if (uploaded.empty()) { // this spares the slow proof that the uploads are of this log
        return {};
    }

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

    // Compaction is not among these states: a survey only calls a gap of a compacted log missing if it is in doubt.
    std::vector<AccountRange> explained;
    for (const OffsetState state : {OffsetState::Tiered, OffsetState::GivenUp, OffsetState::NotSent}) {
        const OffsetSet offsets = commonOffsets(missing, offsetsIn(account, state));
        for (const OffsetSpan& span : offsets.spans()) {
            explained.push_back({.offsets = span, .state = state, .uploaded = state == OffsetState::Tiered});
        }
    }
    return explained;
}

} // namespace core
