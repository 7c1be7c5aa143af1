// Each replica in turn is the target, and the others are its sources. What the target wants depends on its state:
//   - If it is absent, of another topic or outdated, it wants the whole log. It is outdated if it ends before the
//     logs of the sources start.
//   - Otherwise it wants its holes, and then the offsets after its end.
//   - If it has diverged and can be elected, it wants the history from there on in the place of its own records. If it
//     cannot be elected, it will truncate and fetch by itself, so only its holes count. The exception is a log that
//     was compacted past the divergence: fetching cannot make that whole, so it wants the history too.
//   - If its segments overlap and another replica is whole, a restore takes that one's log. So only its holes
//     after the overlap count, where that log may have ended.
// A wanted range is covered from left to right, each time by the source whose intact batches reach furthest. What no
// source has is lost, unless an account explains it or tiered storage has it.
//
// `comparison_.end` is how far any replica has the history intact. A replica's `start` is where its log should begin.
// If it has lost its first segments, `start` lies below its first batch, and a hole begins there.
//
// Misplaced batches have a valid CRC and a wrong header. A restore drops them like any corrupt bytes, which is only
// safe if a source supplies their records. Where that is not certain, the target is marked with
// `restoreWouldDropBatches`, and is not restored until a repair of its own has corrected the headers.

#include "core/diagnosis/replica_states/find_fills.h"

#include <algorithm>

#include "core/diagnosis/replica_states/acks_one.h"
#include "core/diagnosis/replica_states/epoch_history.h"
#include "core/diagnosis/replica_states/tiered_start.h"

namespace core {

namespace {

/// Stands for offsets in whose place the target has no corrupt bytes.
constexpr BytesInHole kNoBytes{};

/// Finds the fills of one replica.
class FillFinder {
public:
    /// `explainedOnAny` are the offsets whose absence is explained on at least one replica.
    FillFinder(const PartitionReplicas& partition, ReplicaComparison& comparison, std::size_t target,
               const OffsetSet& explainedOnAny)
        : partition_(partition)
        , comparison_(comparison)
        , replicas_(partition.replicas)
        , reference_(partition.replicas[comparison.reference])
        , targetIndex_(target)
        , target_(partition.replicas[target])
        , needs_(comparison.needs[target])
        , explainedOnAny_(explainedOnAny)
        , explainedOnTarget_(target_.facts.explainedOffsets())
    {
    }

    void run()
    {
        // A follower that ends below its leader's log start offset discards its log, and fetches from that offset on.
        // `newStart` stands for that offset. Some examples, by what the sources have:
        //   sources                                      lowestStart   newStart
        //   500 to 899                                   500           500
        //   0 to 99, and 500 to 899                      0             500
        //   500 to 899, but it may have begun at 0       500           0
        // A target with 0 to 99 is outdated in the first two, and not in the third.
        //
        // Copies from --replica may be only a few segments (`copiesMayBePartial`), and begin at 500 only because the
        // user has named no earlier ones. So they never make the target outdated, and an empty target gets all that
        // they have. A diverged target is not called outdated either: the rules for a divergence decide whether its
        // records may be replaced.
        const bool startsEmpty = target_.absent || needs_.otherTopic;
        const Offset lowestStart = lowestStartOfSources();
        const Offset newStart = partition_.copiesMayBePartial ? lowestStart : gaplessStartOfSources();
        const bool endsBeforeSources = !partition_.copiesMayBePartial && target_.end < newStart;
        needs_.outdated = endsBeforeSources && !startsEmpty && !needs_.divergedAt;
        needs_.wasCompactedPastDivergence = wasCompactedPastDivergence();
        needs_.mustReplaceDivergedEnd = mustReplaceDivergedEnd();
        tieredEnd_ = tieredEndFor(partition_, comparison_, targetIndex_);

        // The sources have no local batch, and tiered storage has all that lies between the target's end and theirs.
        if (needs_.outdated && newStart >= comparison_.end && tieredEnd_ >= newStart) {
            needs_.tiered.push_back({target_.end, newStart});
            if (target_.lostItsEnd() && target_.formerEnd > newStart) {
                addLost({OffsetSpan{newStart, target_.formerEnd}}, target_.tail.bytes);
            }
            return;
        }

        if (startsEmpty || needs_.outdated) {
            // An absent replica's `formerEnd` is its high watermark checkpoint. If that says 950 and the sources end at
            // 900, nothing else shows that 900 to 949 existed. The same holds for a log that is only outdated because
            // it has lost its segments. The sources' own high watermarks are left out, because a source that ends below
            // its own lists that loss itself, in fillEnd().
            const bool wasLonger = target_.absent || (needs_.outdated && target_.lostItsEnd());
            const Offset end = wasLonger ? std::max(comparison_.end, target_.formerEnd) : comparison_.end;
            // In the third example, nobody can supply 0 to 499. They may as well have been deleted by retention, so
            // they are not wanted, and not called lost.
            addLost(fill({std::max(newStart, lowestStart), end}, reference_), kNoBytes);
            return;
        }

        needs_.mustReplaceOverlappingLog = mustReplaceOverlappingLog();
        if (needs_.mustReplaceOverlappingLog) {
            fillHoles(lowestStart);
            // Whatever bytes follow the target's last intact batch go with the rest of its log.
            addLost(fill({target_.end, comparison_.end}, reference_), kNoBytes);
            return;
        }

        fillHoles(lowestStart);
        if (needs_.mustReplaceDivergedEnd) {
            addLost(fill({*needs_.divergedAt, comparison_.end}, reference_), kNoBytes);
        } else if (!needs_.divergedAt) {
            fillEnd();
        }
    }

private:
    bool isSource(std::size_t replica) const
    {
        return replica != targetIndex_ && !replicas_[replica].absent && !comparison_.needs[replica].otherTopic;
    }

    /// The lowest `start` of the sources. No source has a batch below that, or is known to have lost one there.
    Offset lowestStartOfSources() const
    {
        Offset lowest = comparison_.end;
        for (std::size_t i = 0; i < replicas_.size(); ++i) {
            if (isSource(i)) {
                lowest = std::min(lowest, replicas_[i].start);
            }
        }
        return lowest;
    }

    /// From where the sources together have the log without a gap. If broker 1 stopped long ago with offsets 0 to 99,
    /// and broker 2 has 500 to 899, that is 500: retention or tiered storage has taken the earlier offsets, and 100 to
    /// 499 are no loss. But if broker 2 may have lost its first segments, its log counts from where it may have begun
    /// (`possibleEarlierStart`). The records of broker 1 are then still wanted.
    Offset gaplessStartOfSources() const
    {
        std::vector<OffsetSpan> logs;
        for (std::size_t i = 0; i < replicas_.size(); ++i) {
            if (isSource(i)) {
                logs.push_back({replicas_[i].possibleEarlierStart.value_or(replicas_[i].start), replicas_[i].end});
            }
        }
        if (logs.empty()) {
            return comparison_.end;
        }

        // The search goes backwards from the log that reaches furthest.
        std::ranges::sort(logs, std::greater(), &OffsetSpan::to);
        Offset start = std::min(comparison_.end, logs.front().from);
        for (const OffsetSpan& log : logs) {
            if (log.to >= start) {
                start = std::min(start, log.from);
            }
        }
        return start;
    }

    /// Whether one source alone can take the place of the target's log up to `end`.
    bool hasWholeSourceUpTo(Offset end) const
    {
        for (std::size_t i = 0; i < replicas_.size(); ++i) {
            const ReplicaState& source = replicas_[i];
            const bool isWhole = source.isUndamaged() && !source.overlap && !source.holdsKeysOthersDeleted();
            // A copy from --replica that starts later may be only the last few segments.
            const bool startsInTime = !partition_.copiesMayBePartial || source.start <= target_.start;
            const bool sharesHistory = isSource(i) && !comparison_.needs[i].divergedAt;
            if (sharesHistory && isWhole && startsInTime && source.end >= end) {
                return true;
            }
        }
        return false;
    }

    /// Say that key K has a value at offset 10, and another at 350, after the divergence at 300. Once the cleaner has
    /// passed 350, the value at 10 is gone. The truncation to 300 then leaves no record of K, while the leader has one.
    bool wasCompactedPastDivergence() const
    {
        if (!needs_.divergedAt || *needs_.divergedAt <= target_.start) { // nothing stays that could lack a key
            return false;
        }
        // The cleaner stops at the high watermark. A cleaner point above it is only the end of a segment whose first
        // batches were already compacted when the replica fetched them.
        const Offset cleanedTo = std::min(target_.facts.ownCleanerPoint, target_.highWatermark.value_or(target_.end));
        return *needs_.divergedAt < cleanedTo;
    }

    /// On a running broker, an overlap may only be a segment swap of the cleaner that was seen halfway. A replica that
    /// has also diverged is left to the rules for that.
    bool mustReplaceOverlappingLog() const
    {
        return target_.overlap && !target_.running && !target_.isCopy() && !needs_.divergedAt &&
               hasWholeSourceUpTo(target_.overlap->offsets.to);
    }

    /// A diverged replica that is elected makes the others truncate. If that would cost committed records, a restore
    /// replaces its end first. `electable` is empty where the ISR is unknown, and the end is then only replaced if the
    /// user has asked for it. The files of a running broker are never replaced.
    bool mustReplaceDivergedEnd() const
    {
        if (!needs_.divergedAt || target_.running) {
            return false;
        }
        if (needs_.wasCompactedPastDivergence && !target_.isCopy() && hasWholeSourceUpTo(comparison_.end)) {
            return true; // whether it can be elected or not, it would rejoin the ISR without some keys
        }

        // With --replica, replica 0 is the one to be repaired and the others are its copies. --accept-loss then sets
        // `followsCopies`.
        const bool isReplicaUnderRepair = targetIndex_ == 0;
        const bool userAsked = partition_.followsCopies && isReplicaUnderRepair;

        // `committed` is the highest high watermark. It can lie beyond what any replica still has, and an election
        // cannot cost those records any more. A divergence above it is left to Kafka even if the user has asked:
        // whichever replica is elected, the others truncate only uncommitted records. Those of acks=1 are the
        // exception.
        const bool endangersCommitted = *needs_.divergedAt < std::min(comparison_.committed, comparison_.end);
        return needs_.electable.value_or(userAsked) &&
               (endangersCommitted || discardsAcksOneRecords(partition_, comparison_, *needs_.divergedAt));
    }

    bool isInTieredStorage(OffsetSpan offsets) const
    {
        const auto coversThem = [offsets](const AccountRange& gap) {
            return gap.state == OffsetState::Tiered && gap.offsets.from <= offsets.from && offsets.to <= gap.offsets.to;
        };
        return offsets.to <= tieredEnd_ || std::ranges::any_of(target_.facts.explainedGaps, coversThem);
    }

    void fillHoles(Offset lowestStart)
    {
        for (const SurveyedHole& hole : target_.holes) {
            OffsetSpan wanted = hole.offsets;
            if (needs_.mustReplaceOverlappingLog) { // the whole source is only known to reach the end of the overlap
                if (wanted.to <= target_.overlap->offsets.to) {
                    continue;
                }
                wanted.from = std::max(wanted.from, target_.overlap->offsets.to);
            }
            if (needs_.mustReplaceDivergedEnd) { // all from the divergence on is replaced anyway
                if (wanted.from >= *needs_.divergedAt) {
                    break;
                }
                wanted.to = std::min(wanted.to, *needs_.divergedAt);
            }

            // Say the target should begin at 0, and its first segment is 200. If the sources start at 100, then 100 to
            // 199 are copied, and 0 to 99 count as deleted by retention. But if a source should begin at 0 too,
            // `lowestStart` is 0, and what no source has of 0 to 199 is lost.
            const bool isMissingBeginning = !hole.isCorrupt() && wanted.from == target_.start;
            if (isMissingBeginning) {
                wanted.from = std::max(wanted.from, lowestStart);
            }

            // The batches must fit between the target's own, so its epochs count here, even if it has diverged.
            const std::vector<OffsetSpan> lost = fill(wanted, target_);
            addLost(lost, hole.bytes);

            // A broker reads from tiered storage only below its first segment. A restored beginning that does not
            // reach that segment would hide the offsets in between.
            const bool leavesGap = !lost.empty() && lost.back().to == wanted.to;
            if (isMissingBeginning && leavesGap && isInTieredStorage(lost.back())) {
                std::erase_if(needs_.fills, [&](const ReplicaFill& each) { return each.offsets.to <= wanted.to; });
            }

            // A hole has no offsets if its bytes lie between consecutive batches, such as 40 to 49 and 50 to 59.
            // Misplaced batches there would be dropped with nothing in their place. addLost() does not notice that,
            // because nothing was wanted and so nothing is lost.
            if (hole.bytes.hasMisplacedBatches && hole.offsets.size() == 0) {
                needs_.restoreWouldDropBatches = true;
            }
        }
    }

    void fillEnd()
    {
        // A target that is merely behind wants only what the others have, and has lost nothing itself. One that has
        // lost its end also wants what it once had (`formerEnd`, by its checkpoints and indexes) and what was
        // committed. If no source has that, it is listed as lost.
        Offset wantedEnd = comparison_.end;
        if (target_.lostItsEnd()) { // then offsets existed that perhaps no replica has any more
            wantedEnd = std::max({comparison_.end, target_.formerEnd, comparison_.committed});
        }
        std::vector<OffsetSpan> lost = fill({target_.end, wantedEnd}, reference_);

        // The user may have named only some segments as copies. What those lack is no gap in the partition, unless the
        // user has said that there are no other copies (`noOtherCopies`). So only the offsets that the target itself
        // once had can be lost, and beyond those the fills stop at the first gap.
        const OffsetSet gaps = OffsetSet(lost).from(tieredEnd_);
        if (partition_.copiesMayBePartial && !partition_.noOtherCopies && !gaps.empty()) {
            const Offset limit = std::max(gaps.first(), target_.formerEnd);
            // Copies that do not even continue the log are most likely the wrong segments. Taking them would turn an
            // end that the replica can still fetch from its leader into a gap that replication never fills.
            const bool continuesLog = gaps.first() > target_.end;
            const Offset fillsEnd = continuesLog ? limit : gaps.first();
            std::erase_if(needs_.fills, [fillsEnd](const ReplicaFill& each) { return each.offsets.from >= fillsEnd; });

            lost = OffsetSet(lost).below(fillsEnd).spans();
            if (fillsEnd < limit) {
                lost.push_back({fillsEnd, limit});
            }
        }

        addLost(lost, target_.tail.bytes);

        // No source is longer, so misplaced batches after the end would be dropped with nothing in their place.
        if (target_.tail.bytes.hasMisplacedBatches && target_.end == wantedEnd) {
            needs_.restoreWouldDropBatches = true;
        }
    }

    /// For each replica, the offset up to which it may give batches of `wanted`. That is where its leader epochs
    /// leave those of `history`, or the beginning of `wanted` if it is no source.
    std::vector<Offset> limitsOfSources(OffsetSpan wanted, const ReplicaState& history) const
    {
        std::vector<Offset> limits(replicas_.size(), wanted.from);
        for (std::size_t i = 0; i < replicas_.size(); ++i) {
            if (isSource(i)) {
                limits[i] = std::min(firstEpochConflict(replicas_[i], history).value_or(wanted.to), wanted.to);
            }
        }
        return limits;
    }

    /// A replica that has missed tombstones still has the deleted keys in the part of its log that is already compacted
    /// (below cleanedBelow()). Copying from there could bring those keys back on the target. A limit can only cut off
    /// the end of what a source gives, so such a source is left out for all of `wanted`.
    std::vector<Offset> withoutDeletedKeys(std::vector<Offset> limits, OffsetSpan wanted) const
    {
        for (std::size_t i = 0; i < replicas_.size(); ++i) {
            if (replicas_[i].holdsKeysOthersDeleted() && wanted.from < replicas_[i].facts.cleanedBelow()) {
                limits[i] = wanted.from;
            }
        }
        return limits;
    }

    /// The longest fill that begins at `from`. It is empty if no source has that offset.
    ReplicaFill longestFillFrom(Offset from, const std::vector<Offset>& limits) const
    {
        // The node ID keeps the choice independent of the order of the paths.
        const auto rankOf = [this](std::size_t i) { return std::pair(!replicas_[i].isUndamaged(), replicas_[i].node); };
        ReplicaFill best{.offsets = {from, from}};
        for (std::size_t i = 0; i < replicas_.size(); ++i) {
            const Offset until = std::min(intactUntil(replicas_[i], from), limits[i]);
            // Of two sources that reach equally far, an undamaged one can serve the other ranges too. While `best` is
            // empty, its source is 0 and means nothing. A tie then only replaces it with another empty fill.
            const bool winsTie = until == best.offsets.to && rankOf(i) < rankOf(best.source);
            if (until > best.offsets.to || winsTie) {
                best = {.offsets = {from, until}, .source = i};
            }
        }
        return best;
    }

    /// The first offset above `from` at which a source may be intact again, or `end` if there is none before it.
    Offset nextChanceAfter(Offset from, Offset end, const std::vector<Offset>& limits) const
    {
        Offset next = end;
        for (std::size_t i = 0; i < replicas_.size(); ++i) {
            const Offset resumes = intactAgainFrom(replicas_[i], from);
            if (resumes > from && resumes < limits[i]) {
                next = std::min(next, resumes);
            }
        }
        return next;
    }

    /// Adds fills for `wanted` from the sources that share `history` there, and returns what none of them has.
    std::vector<OffsetSpan> fill(OffsetSpan wanted, const ReplicaState& history)
    {
        const std::vector<Offset> limits = limitsOfSources(wanted, history);
        const std::vector<Offset> safeLimits = withoutDeletedKeys(limits, wanted);
        std::vector<OffsetSpan> lost;
        Offset at = wanted.from;
        while (at < wanted.to) {
            ReplicaFill found = longestFillFrom(at, safeLimits);
            // What only a replica with deleted keys has is not lost. The restore refuses if it may have such a key.
            if (found.offsets.empty()) {
                found = longestFillFrom(at, limits);
                found.offsets.to = nextChanceAfter(at, found.offsets.to, safeLimits);
            }
            if (!found.offsets.empty()) {
                needs_.fills.push_back(found);
                at = found.offsets.to;
                continue;
            }

            const Offset next = nextChanceAfter(at, wanted.to, limits);
            if (!lost.empty() && lost.back().to == at) {
                lost.back().to = next;
            } else {
                lost.push_back({at, next});
            }
            at = next;
        }
        return lost;
    }

    /// Notes offsets that no source has. `bytes` stand in their place on the target.
    void addLost(const std::vector<OffsetSpan>& lost, const BytesInHole& bytes)
    {
        const bool mayBeOnlyCopy = !lost.empty() && lost.back().to > tieredEnd_;
        if (bytes.hasMisplacedBatches && mayBeOnlyCopy) {
            needs_.restoreWouldDropBatches = true;
        }

        // Offsets whose absence is explained, as by compaction or an earlier repair, are no loss. Followers copy a gap
        // from their leader, so for a plain gap the explanation of any replica holds. Where the target has corrupt
        // bytes, only its own counts: they must still be removed, even if a repair of another replica has already given
        // up the same offsets.
        const bool isPlainGap = bytes.size == 0;
        const OffsetSet unexplained = OffsetSet(lost) - (isPlainGap ? explainedOnAny_ : explainedOnTarget_);
        const OffsetSet tiered = unexplained.below(tieredEnd_);
        const OffsetSet nowhere = unexplained - tiered;
        needs_.tiered.insert(needs_.tiered.end(), tiered.spans().begin(), tiered.spans().end());
        needs_.lost.insert(needs_.lost.end(), nowhere.spans().begin(), nowhere.spans().end());
    }

    const PartitionReplicas& partition_;
    const ReplicaComparison& comparison_;
    const std::vector<ReplicaState>& replicas_;
    const ReplicaState& reference_;
    std::size_t targetIndex_;
    const ReplicaState& target_;
    ReplicaNeeds& needs_;
    const OffsetSet& explainedOnAny_;
    OffsetSet explainedOnTarget_;
    Offset tieredEnd_ = {}; // tiered storage has the offsets below it
};

} // namespace

void findFills(const PartitionReplicas& partition, ReplicaComparison& comparison)
{
    OffsetSet explainedOnAny;
    for (std::size_t i = 0; i < comparison.needs.size(); ++i) {
        if (!partition.replicas[i].absent && !comparison.needs[i].otherTopic) {
            explainedOnAny = explainedOnAny | partition.replicas[i].facts.explainedOffsets();
        }
    }

    for (std::size_t i = 0; i < comparison.needs.size(); ++i) {
        // Without the metadata, either topic ID may be the current one, so neither log may replace the other.
        if (!comparison.needs[i].otherTopic || partition.knowsTopicId()) {
            FillFinder(partition, comparison, i, explainedOnAny).run();
            comparison.needs[i].newLocalStart = localStartAfterTiered(partition, comparison, i);
        }
    }
}

OffsetSet filledOffsets(const ReplicaNeeds& needs)
{
    std::vector<OffsetSpan> spans;
    std::ranges::transform(needs.fills, std::back_inserter(spans), &ReplicaFill::offsets);
    return OffsetSet(std::move(spans));
}

} // namespace core
