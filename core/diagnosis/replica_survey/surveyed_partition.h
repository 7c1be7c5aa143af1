#pragma once
// What a survey keeps of a partition. A survey reads every batch of every replica once (replica_survey.h). The
// comparison of replicas needs only offsets and epochs (ReplicaState). The types here also say where the batches are in
// the files, which a vote on their contents and a restore need. They keep ranges, never a list of all batches.

#include "core/diagnosis/producers/lost_markers.h"
#include "core/diagnosis/replica_states/replica_model.h"
#include "core/storage/segment/partition.h"

namespace core {

/// Intact batches of one leader epoch that follow each other in a segment. In a compacted log, `offsets` includes the
/// gaps between them.
struct BatchRun {
    Offset segment = {}; // its base offset
    std::uint64_t pos = 0;
    std::uint64_t bytes = 0;
    OffsetSpan offsets = {};
    std::int32_t epoch = -1;   // batches of magic 0 and 1 have none
    bool isSingleBatch = true; // one corrupt header can explain a wrong epoch then (survey_epochs.h)
};

/// The bytes from `pos` up to `end` in the .log file of a segment.
struct SegmentSpan {
    Offset segment = {}; // its base offset
    std::uint64_t pos = 0;
    std::uint64_t end = 0;
    // NOLINTNEXTLINE(modernize-use-nullptr): it mistakes the 0 of the generated comparison for a pointer
    friend auto operator<=>(const SegmentSpan&, const SegmentSpan&) = default;
};

/// The sum of the hashes of those batches of a segment that end in one block of offsets. Replicas roll their segments
/// at different offsets, but the blocks are the same on all, so their sums can be compared.
struct BlockDigest {
    static constexpr std::int64_t kOffsets = std::int64_t{1} << 14; // in one block

    Offset segment = {};
    std::int64_t block = 0; // the last offset of its batches, divided by kOffsets
    std::uint64_t digest = 0;
};

/// The files of one replica, and what the survey and the vote have found in them.
struct ReplicaFiles {
    PartitionDir files = {};
    /// The path of the replica in messages, not escaped.
    std::string shown = {};
    /// What only journals still show to be missing (journaled_gaps.h). The caller of a survey sets this.
    std::vector<OpenGap> openGaps = {};
    /// All intact batches, in order.
    std::vector<BatchRun> runs = {};
    /// The sum of the hashes of the batches in SurveyOptions::digested. Replicas with the same batches have the same.
    std::uint64_t digest = 0;
    /// From this offset on compaction has removed nothing: there is a record at every offset outside the holes.
    Offset gaplessFrom = {};
    /// Valid batches that are proven to be of another log, in order. A survey takes them for corrupt bytes.
    std::vector<SegmentSpan> foreign = {};
    /// Whether some of those are this log's own, but have corrupt records under a valid CRC.
    bool hasSpoiledBatches = false;
    /// The offsets at which another replica has other batches, while nothing shows which of the two is right.
    OffsetSet disputed = {};
    /// The parts of `digest`, in order.
    std::vector<BlockDigest> blocks = {};
};

/// What must be the same in the surveys of all replicas of a partition, for the results to be comparable.
struct SurveyOptions {
    /// The facts that all the replicas share.
    ReplicaFacts facts = {};
    /// The offsets whose batches go into the digests: those between the latest start and the earliest end of the logs.
    OffsetSpan digested = {};
};

/// All replicas of a partition, read and compared. A replica has the same index in `partition.replicas`, `files` and
/// `comparison.needs`.
struct SurveyedPartition {
    PartitionReplicas partition = {};
    std::vector<ReplicaFiles> files = {};
    ReplicaComparison comparison = {};
    OffsetSpan digested = {}; // SurveyOptions::digested
};

/// Whether the replica has an intact batch at any of these offsets. This reads batch headers, because a run also spans
/// the gaps that compaction leaves. The answer is true if the file cannot be read.
/// That is the cautious answer: a gap is only accepted as harmless if no replica has a batch in it.
bool hasBatchIn(const ReplicaFiles& replica, OffsetSpan offsets);

/// Counts the records of the replica's intact batches that end at these offsets. This reads batch headers where the
/// cleaner has been. Offsets whose file cannot be read count as one record each, so the result is never too low.
std::int64_t countRecordsIn(const ReplicaFiles& replica, OffsetSpan offsets);

/// The replicas in which a lost transaction marker can be looked up: all that have a segment. Those of another topic or
/// of a diverged history are not filtered out here.
MarkerWitnesses witnessesOf(const SurveyedPartition& surveyed);

} // namespace core
