// The comparison itself is compareReplicas(), the same as in a check of all files. Such a check surveys the replicas of
// a partition together, whereas each host has surveyed its own alone. This file makes up for that beforehand, and
// afterwards counts what offsets and leader epochs could not decide, so that the report can name its limits.

#include "core/cluster/compare_gathered.h"

#include <algorithm>

#include "core/diagnosis/replica_states/compare_replicas.h"
#include "core/diagnosis/replica_states/early_deletion.h"

namespace core {

namespace {

/// A follower copies the gaps of its leader, so every replica counts as compacted as far as any of them is. Holes
/// that this explains are removed. Returns the furthest cleaner point.
Offset shareCleanerPoint(GatheredPartition& partition)
{
    const Offset cleanedOnAny = partition.cleanedBelowOnAny();
    for (ReplicaState& replica : partition.replicas) {
        replica.facts.furthestCleanerPoint = cleanedOnAny;

        // Broker 1 is cleaned up to 100 and broker 2 up to 500. Broker 1's host has listed its gap from 300 to 349 as a
        // hole, but broker 1 may have copied that gap from broker 2. Only the first offset counts, as in a check of all
        // files (isGapDoubtful()). So a hole from 480 to 519 is removed whole, which would hide a real loss of 500 to
        // 519.
        //
        // Three kinds of holes are not the cleaner's work, and stay:
        // - one with corrupt bytes;
        // - one before the first segment, because compaction keeps the first base offset;
        // - one below the replica's own cleaner point. The host has already allowed for compaction there, and lists a
        //   hole only if an index shows that records were lost.
        const Offset firstBase = replica.segments.empty() ? replica.start : replica.segments.front();
        const Offset mayBeCopiedFrom = std::max(firstBase, replica.facts.ownCleanerPoint);
        std::erase_if(replica.holes, [&](const SurveyedHole& hole) {
            return !hole.isCorrupt() && hole.offsets.from >= mayBeCopiedFrom && hole.offsets.from < cleanedOnAny;
        });
    }
    return cleanedOnAny;
}

/// Whether some replica lacks the offset and no other can supply it. One replica's `lost` is enough to tell, because
/// it lists only what none of the others has.
bool isLostEverywhere(Offset offset, const ReplicaComparison& comparison)
{
    const OffsetSet wanted({{offset, offset + 1}});
    return std::ranges::any_of(
        comparison.needs, [&wanted](const ReplicaNeeds& needs) { return (wanted - OffsetSet(needs.lost)).empty(); });
}

void countLimits(const GatheredPartition& partition, const ReplicaComparison& comparison, Offset cleanedOnAny,
                 ReplicaCounts& counts)
{
    // Such a replica may have missed tombstones and markers that the cleaner has since removed from the others.
    const auto isBehindCleaner = [cleanedOnAny](const ReplicaState& replica) {
        const bool hasRecords = replica.start < replica.end;
        return hasRecords && replica.end < cleanedOnAny;
    };
    if (std::ranges::any_of(partition.replicas, isBehindCleaner)) {
        ++counts.behindCleaner;
    }
    // A replica is not `comparable` if there are no leader epochs for the offsets that it shares with the others.
    if (!std::ranges::all_of(comparison.needs, &ReplicaNeeds::comparable)) {
        ++counts.withoutEpochs;
    }
}

/// The lag of a running replica is no finding, because its host may only have been checked earlier than the others.
/// The report just names the largest.
void noteRunningLag(const GatheredPartition& partition, const ReplicaComparison& comparison,
                    const HostedLogDirs& logDirs, RunningLag& largest)
{
    for (std::size_t i = 0; i < comparison.needs.size(); ++i) {
        const ReplicaState& replica = partition.replicas[i];
        // The end of a diverged replica lies in another history, so it does not show how much is left to fetch.
        const bool isFollowing = replica.running && !replica.absent && !comparison.needs[i].divergedAt;
        if (!isFollowing) {
            continue;
        }
        const auto lag = static_cast<std::uint64_t>(std::max(replica.end, comparison.end) - replica.end);
        if (lag > largest.offsets) {
            largest = {.offsets = lag, .host = logDirs.of(replica).host, .partition = partition.name};
        }
    }
}

} // namespace

std::optional<ReplicaComparison> compareGathered(GatheredPartition& partition, const HostedLogDirs& logDirs,
                                                 ClusterReport& report)
{
    ReplicaCounts& counts = report.counts;
    const bool hasNothingToCompare = partition.replicas.size() < 2;
    ++counts.partitions;
    // A replica is left out if its host could not read it, for example. The report says so, and the rest are still
    // compared.
    if (partition.hasLeftOutReplica) {
        ++counts.unusable;
    } else if (hasNothingToCompare) {
        ++counts.single;
    }
    if (hasNothingToCompare) {
        return std::nullopt;
    }

    // A host alone cannot always tell lost first segments from retention. A replica now gets a hole before its first
    // segment, if another one still has those records and they were not due for deletion.
    findEarlyDeletions(partition, lastRetentionTimeOf(partition));
    const Offset cleanedOnAny = shareCleanerPoint(partition);
    ReplicaComparison comparison = compareReplicas(partition);

    // `provenMarkers` are the offsets of COMMIT or ABORT markers that some host lacks, and can write again from its
    // other files. The report does not count those as lost records. A marker that another replica has is copied with
    // the records around it, and need not be written again.
    std::erase_if(partition.provenMarkers,
                  [&comparison](Offset marker) { return !isLostEverywhere(marker, comparison); });

    countLimits(partition, comparison, cleanedOnAny, counts);

    // The report asks to confirm the lag with kafka-topics.sh, which does not show the metadata log.
    if (!partition.isMetadataLog()) {
        noteRunningLag(partition, comparison, logDirs, report.largestRunningLag);
    }
    return comparison;
}

} // namespace core
