#pragma once
// Decides which batches a restored replica (the target) consists of, and from which replica (a source) each comes.
// Nothing is written here.

#include <map>

#include "core/remedy/repair/restore/piece_locator.h"

namespace core {

/// The batches of a replica after its restore.
struct RestoredLog {
    std::size_t target = 0; // the replica, as an index in the survey
    /// In offset order. Unless the log is `replaced`, none crosses the base offset of one of the target's segments.
    std::vector<RestorePiece> pieces = {};
    /// For each source, the sentence that says why it is the same log.
    std::map<std::size_t, Text> proofs = {};
    /// None of the target's segments stays. Batches of its own can be among the pieces, and are copied like any others.
    bool replaced = false;
    /// Set if a compacted target is replaced by the log of a source that may lack some of its keys. These are the keys.
    /// The caller refuses the restore, or with --accept-loss announces them as lost.
    std::optional<ExtraKeys> unproven = {};
    /// Set if tiered storage is to serve the offsets below this one, at which the first segment then begins.
    std::optional<Offset> localStart = {};

    /// Whether the target keeps its segment with this base offset.
    bool keepsSegment(Offset base) const { return !replaced && base >= localStart.value_or(base); }

    /// Whether the piece is the target's own, and stays in the segment that has it.
    bool staysInItsSegment(const RestorePiece& piece) const
    {
        return piece.replica == target && keepsSegment(piece.run.segment);
    }
};

/// Throws Error. Refuses if a source is disputed or not proven to be the same log, or if compaction leaves no safe one.
RestoredLog restoredLogOf(const SurveyedPartition& surveyed, std::size_t replica, const RunContext& context);

} // namespace core
