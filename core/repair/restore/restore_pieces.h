#pragma once
// Finds the bytes for a restore in the replicas' files, and proves that they belong to the same log. Throws Error.

#include "core/health/replicas/replica_survey.h"

namespace core {

struct RestorePiece {
    std::size_t replica = 0;
    BatchRun run = {};
};

struct RestoredLog {
    std::vector<RestorePiece> pieces = {};   // by offset; none crosses the base of one of the replica's segments
    std::map<std::size_t, Text> proofs = {}; // by donor
    bool replaced = false;                   // none of its own segments stays
    /// The replica is replaced by a copy that nothing proves complete, and these are the keys that only it has.
    std::optional<ExtraKeys> unproven = {};
};

RestoredLog restoredLogOf(const SurveyedPartition& surveyed, std::size_t replica, const RunContext& context);

/// The segment file that holds a piece.
FileContent logOf(const SurveyedPartition& surveyed, const RestorePiece& piece);

} // namespace core
