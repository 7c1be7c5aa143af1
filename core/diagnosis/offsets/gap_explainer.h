#pragma once
// Decides whether offsets that no segment has were given up in a repair, were removed by compaction, or are missing.
// A healthy log has no gap, so the files that can tell are only searched when the first question needs them.

#include "core/diagnosis/offsets/gap_causes.h"
#include "core/diagnosis/offsets/offset_tally.h"

namespace core {

/// Limits the witnesses of one range, because thousands of segments can be lost at once.
inline constexpr std::size_t kMostWitnesses = 100;

/// The range for offsets whose loss the journal of a repair announces.
AccountRange givenUpRange(OffsetSpan offsets, AccountRange::Location location);

/// Answers for one replica. The arguments of the constructor must outlive it.
class GapExplainer {
public:
    GapExplainer(const PartitionDir& partition, const OffsetTally& tally, const GapCauses& causes,
                 const RunContext& context);

    /// The state of a gap inside a segment or between two, by what holds for any gap of this log. In a compacted log,
    /// that is Compacted unless a repair gave the offsets up. The caller asks awaitsSwap() before, and afterwards looks
    /// for a loss among the compacted offsets, with the indexes and isAboveCleanerPoint().
    AccountRange explain(OffsetSpan gap, AccountRange::Location location);

    /// Whether a .log.swap file may have these offsets. The next startup puts such a file in the place of the segments
    /// from its base offset on.
    bool awaitsSwap(OffsetSpan gap);

    /// Whether the cleaner of this compacted log has not come as far as `offset`, by its checkpoint and the batches.
    bool isAboveCleanerPoint(Offset offset);

    /// The indexes and producer snapshots without a .log file, sorted by their base offset.
    const std::vector<Witness>& orphans();

private:
    std::vector<Witness> orphansIn(OffsetSpan gap);
    std::optional<Witness> witnessAgainstCleaner(Offset gapStart);
    std::optional<Witness> uncleanedRecordBelow(Offset offset);
    const std::vector<Offset>& swapBases();

    const PartitionDir& partition_;
    const OffsetTally& tally_;
    const GapCauses& causes_;
    const RunContext& context_;
    std::uint64_t innerGapCount_ = 0;
    bool hasCleanedBatches_ = false;

    std::optional<std::vector<Witness>> orphans_;
    std::optional<std::vector<Offset>> swapBases_;
    std::optional<bool> isCleanerAtRest_;
    bool hasSampledRecords_ = false;
    std::optional<Witness> uncleanedRecord_;
};

} // namespace core
