// A fetch reads the segment with the highest base offset up to its own, so it never sees what the earlier segment has
// there. The finding is therefore replica-incomplete, which also explains the wrong indexes of the old segments. The
// texts of its variants are in core/diagnosis/catalogue/replica_rows.cpp.

#include "core/diagnosis/replicas/overlapping_replica.h"

#include "core/diagnosis/replica_survey/record_comparisons.h"
#include "core/format/file_name.h"

namespace core {

FindingDraft overlappingReplicaFinding(const ComparedPartition& compared, std::size_t replica)
{
    const ReplicaState& state = compared.state(replica);
    const SegmentOverlap& overlap = *state.overlap;

    FindingDraft draft = compared.draftAbout(replica, "replica-incomplete", Severity::Wrong);
    draft.segment = overlap.laterSegments.front();
    draft.file = segmentFileName(overlap.laterSegments.front(), ".log");
    draft.phrase("places", offsetsPhrase(OffsetSet({overlap.offsets}))).fact("offset", overlap.firstSegment);
    draft.variant("overlap");

    // The replica may be shorter than the others too. A cut below its end is one of log recovery, at batches that the
    // survey has rejected. But Kafka recovers each segment on its own, and keeps them.
    const std::optional<Offset> cut = compared.outcome().cutIfElected(replica);
    if (cut && *cut >= state.end) {
        compared.warnOfDiscard(draft, replica, *cut);
    }

    const ReplicaDetails& details = compared.details();
    if (details.overlapHasOwnRecords && details.overlapHasOwnRecords(replica)) {
        draft.variant("overlap-own-records");
    }
    return draft;
}

bool hasLosslessReplacement(const SurveyedPartition& surveyed, std::size_t replica, const RunContext& context)
{
    RecordComparisons records(surveyed, context);
    for (std::size_t source = 0; source < surveyed.files.size(); ++source) {
        const ReplicaState& state = surveyed.partition.replicas[source];
        const bool isWhole = followsPartitionHistory(surveyed, source) && state.holes.empty() && !state.overlap;
        const bool coversOverlap = state.end >= surveyed.partition.replicas[replica].overlap->offsets.to;
        if (isWhole && coversOverlap && !records.keysAtRiskOfReplacement({.lacking = source, .holder = replica})) {
            return true;
        }
    }
    return false;
}

} // namespace core
