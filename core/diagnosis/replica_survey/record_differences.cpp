// Reading two logs record by record is slow, so not all pairs are compared. One replica is chosen as the baseline, and
// each other one is held against it, unless their digests are equal. Such a pair can differ in two ways:
//
//   - Both have a record at some offset, and not the same. That is a conflict, which is only reported.
//   - One has a key of which the other has no record at all. In a compacted log, either the first was offline while the
//     key's tombstone was written and removed again, or the second has lost the record. A restore in the wrong
//     direction would bring deleted keys back or destroy the only copy, so judgeKeys() decides only with evidence.
//
// A replica can testify about a record (canTestifyAboutRecord()) unless it has diverged, has a hole there, or may have
// missed tombstones. It may have missed some if it ends below the furthest cleaner point of all replicas.

#include "core/diagnosis/replica_survey/record_differences.h"

#include <algorithm>

#include "core/diagnosis/replica_states/compare_replicas.h"
#include "core/diagnosis/replica_survey/record_comparisons.h"
#include "core/storage/segment/scrubbed.h"

namespace core {

namespace {

/// How well a replica serves as the baseline. The members count in their order, and the lowest rank is the best.
struct BaselineRank {
    bool hasDiverged = false;
    bool mayHaveMissedTombstones = false;
    bool isDamaged = false;
    /// A replica's extra keys only show against a baseline that lacks them, and the smallest log most likely does.
    std::uint64_t logBytes = 0;
    // NOLINTNEXTLINE(modernize-use-nullptr): it mistakes the 0 of the generated comparison for a pointer
    friend auto operator<=>(const BaselineRank&, const BaselineRank&) = default;
};

class RecordDifferenceJudge {
public:
    RecordDifferenceJudge(SurveyedPartition& surveyed, const SurveyOptions& options, const RunContext& context)
        : surveyed_(surveyed)
        , replicas_(surveyed.partition.replicas)
        , options_(options)
        , records_(surveyed, context)
    {
    }

    std::vector<ContentConflict> run() &&
    {
        const std::vector<std::size_t> comparable = comparableReplicas();
        // Each run of `seglens scrub` fills the records with other bytes, so only the vote on headers applies to them.
        // Scrubbed copies beside real data were left out before the survey, so the first replica speaks for all.
        if (comparable.size() < 2 || isScrubbedLogDir(*surveyed_.files[comparable.front()].files.directory)) {
            return {};
        }

        const std::size_t baseline = std::ranges::min(comparable, {}, [this](std::size_t i) { return rankOf(i); });
        for (const std::size_t replica : comparable) {
            if (!digestsProveEqual(replica, baseline)) {
                judgePair(replica, baseline);
            }
        }

        // The baseline can be the shortest log, and then says nothing about batches that the vote has left disputed.
        const auto disputed = [this](std::size_t i) { return surveyed_.files[i].disputed.from(options_.digested.to); };
        for (const std::size_t a : comparable) {
            for (const std::size_t b : comparable) {
                if (a < b && conflicts_.empty() && !commonOffsets(disputed(a), disputed(b)).empty()) {
                    noteConflict(b, a);
                }
            }
        }

        // A hole keeps a replica from testifying, so none is added before all pairs are judged.
        for (const LostRecord& lost : lostRecords_) {
            addHoleFor(lost);
        }
        surveyed_.comparison = compareReplicas(surveyed_.partition);
        return std::move(conflicts_);
    }

private:
    /// The first record that a replica has lost without a trace in its own files.
    struct LostRecord {
        std::size_t replica = 0;
        Offset offset = {};
    };

    /// A replica that has diverged discards its records from this offset on when it follows, so they do not matter.
    Offset keptUntil(std::size_t i) const
    {
        return surveyed_.comparison.needs[i].divergedAt.value_or(Offset{INT64_MAX});
    }

    std::vector<std::size_t> comparableReplicas() const
    {
        const bool compacted = isAnyReplicaCompacted(surveyed_, options_);
        std::vector<std::size_t> comparable;
        for (std::size_t i = 0; i < replicas_.size(); ++i) {
            // A compacted replica can have deleted keys in its intact part even if it is damaged or has diverged.
            // Without compaction, only a conflict is left to find, and judgePair() reports none for a damaged replica
            // or after a divergence. Such a replica is therefore not read again.
            const bool hasBatchesOfTopic =
                !surveyed_.comparison.needs[i].otherTopic && !surveyed_.files[i].runs.empty();
            const bool isSound = followsPartitionHistory(surveyed_, i) && replicas_[i].isUndamaged();
            // Overlapping segments are compared one by one, when their replica is replaced.
            const bool overlaps = surveyed_.comparison.needs[i].mustReplaceOverlappingLog;
            if ((compacted ? hasBatchesOfTopic : isSound) && !overlaps) {
                comparable.push_back(i);
            }
        }
        return comparable;
    }

    BaselineRank rankOf(std::size_t i) const
    {
        return {.hasDiverged = !followsPartitionHistory(surveyed_, i),
                .mayHaveMissedTombstones = !hasSeenCleanedTombstones(surveyed_, i),
                .isDamaged = !replicas_[i].isUndamaged(),
                .logBytes = surveyed_.files[i].files.logBytes()};
    }

    /// The digests end with the shortest log. Say that a third replica ends at 100, and these two are cleaned up to
    /// 500. Their keys can then differ between 100 and 500 although the digests are equal, so the pair must be read.
    ///
    /// Above the cleaner point no key can have vanished, so the digests need not reach further. The vote in
    /// replica_contents.cpp has compared the batches beyond them.
    bool digestsProveEqual(std::size_t a, std::size_t b) const
    {
        const Offset cleanedBelow =
            std::min({replicas_[a].end, replicas_[b].end, surveyed_.partition.cleanedBelowOnAny()});
        return surveyed_.files[a].digest == surveyed_.files[b].digest && cleanedBelow <= options_.digested.to;
    }

    /// Returns whether the two have a conflict. It is not recorded for a damaged replica, which is reported for that.
    bool noteConflict(std::size_t replica, std::size_t other)
    {
        const std::optional<Offset> conflict = records_.conflictOf(replica, other);
        if (!conflict || *conflict >= std::min(keptUntil(replica), keptUntil(other))) {
            return false;
        }
        if (replicas_[replica].isUndamaged() && replicas_[other].isUndamaged()) {
            conflicts_.push_back({.replica = replica, .other = other, .offset = *conflict});
        }
        return true;
    }

    void judgePair(std::size_t replica, std::size_t baseline)
    {
        if (!noteConflict(replica, baseline)) { // the comparison counts no records after a conflict
            judgeKeys(replica, baseline);
            judgeKeys(baseline, replica);
        }
    }

    /// Judges the keys that the replica `with` has and the replica `without` lacks, by the first of them.
    ///   A third replica    A tombstone is   Verdict
    ///   lacks them too     possible         `with` has missed the tombstones: its extra keys are proven deleted
    ///   lacks them too     ruled out        open, because the evidence conflicts
    ///   has them too       either           `without` has lost them, provided that `with` is reliable; otherwise open
    ///   does not decide    ruled out        `without` has lost them
    ///   does not decide    possible         open
    /// An open verdict gives `with` extra keys that are not proven deleted, and the user is asked about them.
    void judgeKeys(std::size_t with, std::size_t without)
    {
        std::optional<ExtraKeys> keys = records_.lackOf({.lacking = without, .holder = with}).keys;
        if (!keys) {
            return;
        }

        // The lack needs no verdict if `without` has another reason for it, such as a known hole, or if `with` will
        // discard the record anyway.
        const Offset first = keys->firstOffset;
        if (!canTestifyAboutRecord(surveyed_, without, first) || first >= keptUntil(with)) {
            return;
        }

        // If `with` has a record at every offset from the key on, a tombstone would be among them. So there was none.
        // To be reliable, `with` must have no hole at all, since one at a later offset could have held the tombstone.
        const bool withIsReliable = canTestifyAboutRecord(surveyed_, with, first) && replicas_[with].holes.empty();
        const bool tombstoneIsRuledOut = withIsReliable && surveyed_.files[with].gaplessFrom <= first;

        if (records_.thirdReplicaSidesWith(without, with, first)) {
            // Two replicas lack the keys. That proves them deleted, unless it contradicts the above.
            keys->provenDeleted = !tombstoneIsRuledOut;
        } else if (tombstoneIsRuledOut || (withIsReliable && records_.thirdReplicaSidesWith(with, without, first))) {
            // The keys are right on `with`, so it gets no verdict. If `without` only seems to lack them, because its
            // files are changing or are only some segments, nothing is wrong with either replica.
            if (canProveLossOn(without)) {
                lostRecords_.push_back({without, first});
            }
            return;
        }

        // A replica keeps one verdict. A proven one is always recorded. An open one must not replace a proven one, and
        // is not worth a finding while `with` is running and may be about to fetch the tombstones.
        if (keys->provenDeleted ||
            (!mayStillFetchTombstones(with, without) && !replicas_[with].holdsKeysOthersDeleted())) {
            replicas_[with].extraKeys = std::move(keys);
        }
    }

    /// The files of a running broker change while they are read, and a copy that the user names may be only a few
    /// segments. In a restore from such copies, replica 0 is the target and all others are the copies.
    bool canProveLossOn(std::size_t replica) const
    {
        const bool mayBePartialCopy = surveyed_.partition.copiesMayBePartial && replica > 0;
        return !replicas_[replica].running && !mayBePartialCopy;
    }

    /// Whether `with` is a running follower that has not yet caught up with the tombstones. It can never fetch those
    /// that its leader has already removed.
    bool mayStillFetchTombstones(std::size_t with, std::size_t without) const
    {
        const std::optional<Assignment>& assignment = surveyed_.partition.assignment;
        const bool leaderLacksKeys = assignment && replicas_[without].node == assignment->state.leader;
        const bool isCatchingUp =
            replicas_[with].running && replicas_[with].end < replicas_[without].facts.cleanedBelow();
        return isCatchingUp && !leaderLacksKeys;
    }

    void addHoleFor(const LostRecord& lost)
    {
        // Several pairs can show the same loss.
        ReplicaState& replica = replicas_[lost.replica];
        const bool isInHoleAlready = intactUntil(replica, lost.offset) <= lost.offset;
        if (isInHoleAlready) {
            return;
        }

        const OffsetSpan offsets = offsetsLostWith(lost);
        const auto isLater = [&](const SurveyedHole& hole) { return hole.offsets.from >= offsets.to; };
        replica.holes.insert(std::ranges::find_if(replica.holes, isLater), SurveyedHole{offsets});
        // The survey saw no hole here, because compaction could explain the gap. So the cleaner may have been at work
        // around it. The cleaner point tells a restore to be careful there: batches that are simply copied into a
        // compacted range can bring deleted keys back.
        replica.facts.advanceOwnCleanerPoint(offsets.to);
    }

    /// The offsets from the lost record to the next run, but not into a hole that is already recorded. A run of a
    /// compacted log spans the gaps between its batches, so the record can also lie inside one. Then only its own
    /// offset is known.
    OffsetSpan offsetsLostWith(const LostRecord& lost) const
    {
        const std::vector<BatchRun>& runs = surveyed_.files[lost.replica].runs;
        const auto endOfRun = [](const BatchRun& run) { return run.offsets.to; };
        const auto next = std::ranges::upper_bound(runs, lost.offset, {}, endOfRun);
        const bool isBeforeRun = next != runs.end() && next->offsets.from > lost.offset;
        const Offset end = isBeforeRun ? next->offsets.from : lost.offset + 1;
        return {lost.offset, std::min(end, intactUntil(replicas_[lost.replica], lost.offset))};
    }

    SurveyedPartition& surveyed_;
    std::vector<ReplicaState>& replicas_;
    const SurveyOptions& options_;
    RecordComparisons records_;
    std::vector<ContentConflict> conflicts_;
    std::vector<LostRecord> lostRecords_;
};

} // namespace

bool isAnyReplicaCompacted(const SurveyedPartition& surveyed, const SurveyOptions& options)
{
    return options.facts.compacted || surveyed.partition.cleanedBelowOnAny() > Offset{};
}

std::vector<ContentConflict> judgeRecordDifferences(SurveyedPartition& surveyed, const SurveyOptions& options,
                                                    const RunContext& context)
{
    return RecordDifferenceJudge(surveyed, options, context).run();
}

} // namespace core
