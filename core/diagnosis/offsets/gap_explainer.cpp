// The hard case is a topic whose cleanup.policy is unknown, because the same gap is harmless in a compacted log and a
// loss in any other. explain() tries, in this order:
//   1. the journal of a repair that gave the offsets up,
//   2. proof of compaction, from the settings, the cleaner's checkpoint or the batches,
//   3. so many gaps that compaction is inferred, if nothing speaks against it,
//   4. files of a segment that is gone, or another witness against compaction. Then the offsets are missing.
// If nothing decides, they are "missing unless compaction removed them", and the user is asked for the policy.

#include "core/diagnosis/offsets/gap_explainer.h"

#include <algorithm>

#include "core/diagnosis/offsets/compacted_gaps.h"
#include "core/diagnosis/offsets/replica_facts.h"
#include "core/diagnosis/offsets/witnesses.h"
#include "core/storage/segment/finished_swaps.h"
#include "core/storage/segment/second_look.h"

namespace core {

namespace {

/// A fault takes batches away in a few places. At least this many gaps between intact batches suggest the cleaner.
constexpr std::uint64_t kGapsOfCleaner = 10;

/// Whether a witness against compaction leaves no doubt: the topic's policy is known and is not "compact", or the log
/// has a record without a key, which the cleaner would have removed. The others only make compaction unlikely, such as
/// a key that occurs twice, or metadata without an override of the policy.
bool rulesOutCleaner(const Witness& witness)
{
    return witness.kind == Witness::Kind::CleanupPolicy || witness.kind == Witness::Kind::NullKey;
}

} // namespace

AccountRange givenUpRange(OffsetSpan offsets, AccountRange::Location location)
{
    return {.offsets = offsets,
            .state = OffsetState::GivenUp,
            .location = location,
            .witnesses = {{Witness::Kind::Journal, offsets.from}}};
}

GapExplainer::GapExplainer(const PartitionDir& partition, const OffsetTally& tally, const GapCauses& causes,
                           const RunContext& context)
    : partition_(partition)
    , tally_(tally)
    , causes_(causes)
    , context_(context)
{
    for (const SegmentPart& part : tally.parts()) {
        innerGapCount_ += part.gapCount;
        hasCleanedBatches_ = hasCleanedBatches_ || part.removedFromBatches > 0;
    }
}

AccountRange GapExplainer::explain(OffsetSpan gap, AccountRange::Location location)
{
    // Steps 1 and 2.
    if (causes_.givenUp.covers(gap)) {
        return givenUpRange(gap, location);
    }
    if (causes_.compacted() == Tri::Yes || hasCleanedBatches_) {
        return {.offsets = gap, .state = OffsetState::Compacted, .location = location};
    }

    // Steps 3 and 4 both need the orphans. The cleaner takes the other files of a segment away with it, so an orphan
    // shows that a .log file was lost.
    AccountRange missing{.offsets = gap, .state = OffsetState::Missing, .location = location};
    if (location == AccountRange::Location::BetweenSegments) {
        missing.witnesses = orphansIn(gap);
    }

    // Step 3. An orphan is an index or a producer snapshot. Only an index outweighs many gaps, because a clean shutdown
    // also leaves snapshots where no segment starts.
    const auto isIndex = [](const Witness& each) { return each.kind != Witness::Kind::Snapshot; };
    const bool looksCleaned = innerGapCount_ >= kGapsOfCleaner && std::ranges::none_of(missing.witnesses, isIndex);
    if (looksCleaned && !witnessAgainstCleaner(gap.from)) {
        return {.offsets = gap, .state = OffsetState::Compacted, .location = location, .inferred = true};
    }

    // Step 4. With few gaps, or a witness against the cleaner, even a snapshot counts.
    if (!missing.witnesses.empty()) {
        return missing;
    }

    if (const std::optional<Witness> against = witnessAgainstCleaner(gap.from)) {
        missing.witnesses = {*against};
        missing.inferred = !rulesOutCleaner(*against);
    } else {
        missing.unless = AccountRange::Unless::Compacted;
    }
    return missing;
}

bool GapExplainer::awaitsSwap(OffsetSpan gap)
{
    // The cleaner names the joined segment after the first one that it replaces, which can be the one before the gap.
    const Segment* const before = partition_.segmentOf(gap.from + -1);
    const OffsetSpan possibleNames{before != nullptr ? before->base : gap.from, gap.to};
    const auto mayHaveGap = [&](const Segment& swap) { return possibleNames.contains(swap.base); };
    return !swapBases().empty() && std::ranges::any_of(finishedSwapsOf(partition_), mayHaveGap);
}

bool GapExplainer::isAboveCleanerPoint(Offset offset)
{
    const Offset cleanerPoint = checkpointedCleanerPoint(partition_);
    // The checkpoint only counts if the root files were given (`known`).
    if (!partition_.root->known || offset < cleanerPoint) {
        return false;
    }
    // The cleaner checkpoints only at the end of a pass. A .swap file shows that it has come further, and so do its
    // traces in batches above the checkpoint: removed records, gaps, or a delete horizon.
    if (tally_.cleanerMarksEnd() > cleanerPoint || !swapBases().empty()) {
        return false;
    }
    if (!isCleanerAtRest_) {
        isCleanerAtRest_ = partition_.root->lock != LockState::Held || rulesOutRunningCleaner(partition_);
    }
    return *isCleanerAtRest_;
}

const std::vector<Witness>& GapExplainer::orphans()
{
    if (!orphans_) {
        orphans_ = orphansOf(partition_);
    }
    return *orphans_;
}

std::vector<Witness> GapExplainer::orphansIn(OffsetSpan gap)
{
    const std::vector<Witness>& all = orphans();
    std::vector<Witness> inside;
    auto orphan = std::ranges::lower_bound(all, gap.from, {}, &Witness::offset);
    for (; orphan != all.end() && orphan->offset < gap.to && inside.size() < kMostWitnesses; ++orphan) {
        inside.push_back(*orphan);
    }
    return inside;
}

/// The strongest reason why the cleaner cannot have made a gap that begins at `gapStart`.
std::optional<Witness> GapExplainer::witnessAgainstCleaner(Offset gapStart)
{
    if (causes_.againstCleaner == Witness::Kind::CleanupPolicy) { // no record needs to be read then
        return Witness{Witness::Kind::CleanupPolicy};
    }
    const std::optional<Witness> record = uncleanedRecordBelow(gapStart);
    if (record && rulesOutCleaner(*record)) {
        return record;
    }
    // Neither of the remaining witnesses is a proof. `againstCleaner` speaks for the whole log, as when the metadata
    // has no override of the policy. So it comes before `record`, which can now only be a key that occurs twice.
    if (causes_.againstCleaner) {
        return Witness{*causes_.againstCleaner};
    }
    return record;
}

/// Returns a record below `offset` that compaction would have removed. The cleaner works from the beginning of the log,
/// so it has hardly made a gap above such a record. A gap below the record may still be its work.
std::optional<Witness> GapExplainer::uncleanedRecordBelow(Offset offset)
{
    if (!hasSampledRecords_) {
        uncleanedRecord_ = uncleanedRecord(partition_, context_);
        hasSampledRecords_ = true;
    }
    return uncleanedRecord_ && uncleanedRecord_->offset < offset ? uncleanedRecord_ : std::nullopt;
}

/// The base offsets of the .log.swap files.
const std::vector<Offset>& GapExplainer::swapBases()
{
    if (!swapBases_) {
        swapBases_.emplace();
        for (const NamedFile& file : partition_.files) {
            if (file.name.kind == FileKind::Log && file.name.state == FileState::Swap && file.name.base) {
                swapBases_->push_back(*file.name.base);
            }
        }
    }
    return *swapBases_;
}

} // namespace core
