#pragma once
// Restores a replica from the others. The comparison (core/health/replicas) says which offsets to take from whom.
//   1. Each donor must be proven to be the same log: by topic ID and leader epochs, and by a batch that both have.
//   2. The replica's own intact batches and the donors' are laid out in its segments, by offset.
//   3. Bytes that fit exactly are written in place. Other segments are written anew, with the files derived from them.
//   4. Transaction markers that no replica has are written again where other files prove them.
// The clean shutdown file stays, because deleting it changes the elections of all the broker's partitions.

#include "core/health/replicas/replica_survey.h"
#include "core/repair/repair.h"

namespace core {

enum class AllowedLoss : std::uint8_t {
    None,
    CorruptBytes, // at offsets that no replica has intact
    Any           // also valid records that only this replica has, and the outcome of transactions
};

struct RestoreRequest {
    const SurveyedPartition& surveyed;
    std::size_t replica = 0;
    Settings settings = {};
    AllowedLoss allowed = AllowedLoss::CorruptBytes;
    std::set<Offset> suspect = {}; // segments whose derived files need rebuilding even if their logs stay
    bool lowersLogStart = false;   // the caller does so on all other replicas (spread_log_start.h)
};

/// Refused if a donor is not proven, if a compacted range has no donor in the same state, or if more would be
/// lost than is allowed.
Result<RepairOutcome> restoreReplica(const RepairStage& logDir, const RestoreRequest& request,
                                     const RunContext& context);

} // namespace core
