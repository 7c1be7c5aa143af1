#pragma once
// The facts about one replica that decide whether offsets without a batch are a loss: how far the log cleaner has come,
// whether the topic is tiered, and which gaps are explained. They are computed here, and the survey of replicas, the
// restore and the merge of several hosts' results all read the same ones.

#include <algorithm>
#include <span>

#include "core/diagnosis/offsets/gap_causes.h"
#include "core/diagnosis/offsets/offset_tally.h"

namespace core {

struct ReplicaFacts {
    // The same for all replicas of the partition:

    /// The topic is or was compacted, or the files cannot rule that out.
    bool compacted = false;
    Tri tiered = Tri::Unknown;
    /// The furthest cleaner point of all replicas, as far as it was known before they were compared. A follower copies
    /// the gaps of its leader, so a log can have gaps that its own cleaner did not make.
    Offset furthestCleanerPoint = {};

    // Of this replica alone:

    /// How far compaction has come in this log: its cleaner-offset-checkpoint, or later if its batches show that.
    Offset ownCleanerPoint = {};
    /// The offsets without a valid batch that are no new loss: uploaded, given up in a repair, or not sent.
    std::vector<AccountRange> explainedGaps = {};
    /// Tiered storage has this log up to here (tieredEndOf()). Only looked up for a partition with damage.
    Offset tieredEnd = {};

    /// Below this offset, compaction on this or another replica may have removed records from this log.
    Offset cleanedBelow() const { return std::max(ownCleanerPoint, furthestCleanerPoint); }
    bool wasCleaned() const { return cleanedBelow() > Offset{}; }
    void advanceOwnCleanerPoint(Offset offset) { ownCleanerPoint = std::max(ownCleanerPoint, offset); }
    /// The offsets of `explainedGaps`.
    OffsetSet explainedOffsets() const;
};

/// The replica's entry in cleaner-offset-checkpoint, or 0 if it has none.
Offset checkpointedCleanerPoint(const PartitionDir& replica);

/// The facts that these replicas of one partition share. `tiered` comes from tieringOf().
ReplicaFacts factsOfPartition(std::span<const PartitionDir* const> replicas, const Settings& settings, Tri tiered);
/// Adds to the `shared` facts what is known of one replica before its batches are read.
ReplicaFacts factsOfReplica(const PartitionDir& replica, ReplicaFacts shared);

/// The offsets from the log start offset to the first local segment, which only tiered storage can have. Empty if the
/// log starts with its local segments. Unless the topic is known to be tiered, the replica's files must show them.
/// An empty span can have its `from` above its `to`.
OffsetSpan offsetsBeforeLocalSegments(const PartitionDir& replica, Tri tiered);

/// The part of the `corrupt` offsets that tiered storage can serve instead.
std::vector<AccountRange> explainCorruptOffsets(const PartitionDir& replica, const OffsetSet& corrupt,
                                                const Settings& settings, RemoteUploads& uploads,
                                                const RunContext& context);
/// The part of the `missing` offsets that the replica's account explains. `intact` has the replica's valid batches.
std::vector<AccountRange> explainMissingOffsets(const PartitionDir& replica, const OffsetSet& missing,
                                                const OffsetTally& intact, const Case& openedCase,
                                                const RunContext& context);

} // namespace core
