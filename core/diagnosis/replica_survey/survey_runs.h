#pragma once
// The step of a survey that reads the batches of a replica, and groups the intact ones into runs.

#include "core/diagnosis/replica_survey/replica_survey.h"

namespace core {

/// A position in the .log file of the segment with this base offset. Positions compare in the order of the log.
struct SegmentPosition {
    Offset segment = {};
    std::uint64_t pos = 0;
    // NOLINTNEXTLINE(modernize-use-nullptr): it mistakes the 0 of the generated comparison for a pointer
    friend auto operator<=>(const SegmentPosition&, const SegmentPosition&) = default;
};

/// Batches that have a valid CRC, and still are no intact part of the log.
struct RejectedBatches {
    /// The positions of batches whose header does not fit their place in the log, in no particular order.
    std::vector<SegmentPosition> misplaced = {};
    /// Batches that are proven to be of another log, and that ReplicaFiles::foreign does not have yet.
    std::vector<SegmentSpan> newlyForeign = {};
};

/// Whether compaction can explain a gap in the offsets: the topic may be compacted, or a cleaner has been at work.
inline bool mayHaveCompactionGaps(const ReplicaFacts& facts)
{
    return facts.compacted || facts.wasCleaned();
}

/// Fills in the runs, the digests (of the batches in `digested`) and `gaplessFrom` of `replica`. In `state` it notes
/// transactional batches and how far the cleaner has come. `earlier` may be null. There is no result if the log could
/// not be read to its end, or has too many runs.
///
/// `digested` are the offsets that lie within the logs of all replicas, since only there can the digests be equal. From
/// `gaplessFrom` on, compaction has removed nothing, so no tombstone can have vanished there. `earlier` must be of a
/// log that was never cleaned, and have the same `digested` if its digests are to be compared.
std::optional<RejectedBatches> readBatchRuns(ReplicaFiles& replica, ReplicaState& state, OffsetSpan digested,
                                             const RunContext& context, const EarlierSurvey* earlier);

} // namespace core
