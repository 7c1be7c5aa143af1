#pragma once
// Chooses the sources for a compacted log. Each broker compacts on its own, so intact replicas differ. A log that mixes
// them could keep a value without its tombstone, or an aborted record without its marker, and so bring back what was
// deleted. Everything here throws Error.

#include "core/remedy/repair/restore/piece_locator.h"
#include "core/remedy/repair/restore/restore_target.h"

namespace core {

/// The fills of a log that replaces the target's as a whole.
struct ReplacementLog {
    std::vector<ReplicaFill> fills = {};
    /// Set if nothing proves that the source has all keys of the target. These are the keys that only the target has,
    /// with a count of 0 if they are unknown. The caller must treat them as a loss.
    std::optional<ExtraKeys> unproven = {};
};

/// Adds the target's own intact batches from the offset `from` on to the fills of a log that replaces it.
void addOwnBatches(std::vector<ReplicaFill>& fills, const RestoreTarget& target, Offset from);

/// The caller uses this class in one of two ways:
///   - If the target begins anew, because it is absent, of an earlier topic or too far behind, the fills are its whole
///     log. They must pass requireOneCompactionState() and requireUndisputedKeys().
///   - Otherwise adaptFillsToOwnBatches() comes first. If it fails, chooseReplacement() gives other fills, which must
///     pass requireUndisputedKeys().
class CompactedSources {
public:
    /// The survey, the locator and the context must outlive this object.
    CompactedSources(const RestoreTarget& target, const PieceLocator& locator, const RunContext& context);

    /// Changes `fills` so that the target can keep its own batches: each hole in the compacted part is given to a
    /// source in the same state of compaction. Returns false if that is impossible, and `fills` are then of no use.
    bool adaptFillsToOwnBatches(std::vector<ReplicaFill>& fills) const;

    /// A whole log for a target that cannot keep its batches. Refuses if no safe one can be put together.
    ReplacementLog chooseReplacement() const;

    /// Refuses if the fills of a new log change their source where the two were compacted differently.
    void requireOneCompactionState(const std::vector<ReplicaFill>& fills) const;

    /// Refuses if a source and a third replica disagree about keys, and nothing shows which is right. A copy of either
    /// would later count as a second vote.
    void requireUndisputedKeys(const std::vector<ReplicaFill>& fills) const;

    /// Refuses if the fill may have a key whose tombstone its source has missed.
    void requireNoDeletedKeys(const ReplicaFill& fill) const;

private:
    bool hasIntact(std::size_t source, OffsetSpan offsets) const;
    bool hasEveryOffsetFrom(std::size_t replica, Offset offset) const;
    bool hasSameIndexes(std::size_t source, OffsetSpan offsets) const;
    bool fitsExactly(std::size_t source, const SurveyedHole& hole) const;
    std::optional<std::size_t> firstSourceThatFits(const SurveyedHole& hole) const;
    bool appendsCleanedBatches() const;

    bool canReplaceTarget(std::size_t source) const;
    std::vector<ReplicaFill> fillsForCopyOf(std::size_t source) const;
    ReplicaFill longestSafeFill(OffsetSpan wanted, std::optional<std::size_t> firstSource) const;
    std::optional<std::vector<ReplicaFill>> spliceBeginningWith(std::size_t firstSource) const;

    RestoreTarget target_;
    const PieceLocator& locator_;
    const RunContext& context_;
    Offset cleanedBelow_; // the cleaner has changed nothing from here on, on any replica. 0 if the log is not compacted
};

} // namespace core
