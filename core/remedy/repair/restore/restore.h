#pragma once
// Restores one replica (the target) with batches of the others (the sources), in the overlay of a repair. The
// comparison of the replicas (core/diagnosis/replica_states/compare_replicas.h) has said which offsets it lacks, and
// who has them.
//   1. The batches are chosen, and each source is proven to be the same log (restore_pieces.h).
//   2. The target's own intact batches and the copied ones are laid out in segments (restored_layout.h).
//   3. The .log files are patched in place or written anew (write_restored_segments.h).
//   4. What no replica has is recorded as lost, or stays missing if the sources are only some copies. Transaction
//   markers among it are written again where other files prove
//      them (core/remedy/repair/repair_markers.h).
//   5. Snapshots, indexes, leader epochs and checkpoints are made to match (restored_beginning.h, derived_files.h).
// The clean shutdown file stays, because deleting it changes the elections of all the broker's partitions.

#include "core/diagnosis/replica_survey/replica_survey.h"
#include "core/remedy/repair/repair.h"

namespace core {

/// What a restore may give up.
enum class AllowedLoss : std::uint8_t {
    None,
    CorruptBytes, // at offsets that no replica has intact
    Any           // also valid records that only this replica has, and the outcome of transactions
};

struct RestoreRequest {
    const SurveyedPartition& surveyed;
    std::size_t replica = 0; // the target, as an index in the survey
    Settings settings = {};
    AllowedLoss allowed = AllowedLoss::CorruptBytes;
    /// The base offsets of segments whose indexes and snapshots need rebuilding even if their .log files stay.
    std::set<Offset> suspect = {};
    /// Whether the caller lowers the log start offset on all other replicas if they have adopted it from this one
    /// (spread_log_start.h). Otherwise the plan tells the user to.
    bool lowersLogStart = false;
};

/// Refuses if a source is not proven, if a compacted range has no source in the same state of compaction, or if more
/// would be lost than is allowed. A failure leaves `logDir` as it was.
Result<RepairOutcome> restoreReplica(const RepairStage& logDir, const RestoreRequest& request,
                                     const RunContext& context);

} // namespace core
