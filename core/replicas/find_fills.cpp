// Each replica in turn is the target, and the others are its sources. What the target wants depends on its state:
//   - If it is absent, of another topic or outdated, it wants the whole log.
//   - Otherwise it wants its holes, and then the offsets after its end.
//   - If it has diverged and can be elected, it wants the history from there on in the place of its own records. If it
//     cannot be elected, it will truncate and fetch by itself, so only its holes count.
// A wanted range is covered from left to right, each time by the source whose intact batches reach furthest. What no
// source has is lost, unless an account explains it.

#include "core/replicas/find_fills.h"

#include <algorithm>

#include "core/replicas/epoch_history.h"

namespace core {

namespace {

bool hasWholeLog(const ReplicaState& replica)
{
    return replica.holes.empty() && !replica.lostItsEnd();
}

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
        // A follower that ends below its leader's log start offset discards its log and begins anew there. Copies that
        // may be a few segments do not tell where that is.
        const bool startsEmpty = target_.absent || needs_.otherTopic;
        const Offset lowestStart = lowestStartOfSources();
        const Offset newStart = partition_.copiesMayBePartial ? lowestStart : gaplessStartOfSources();
        const bool endsBeforeSources = !partition_.copiesMayBePartial && target_.end < newStart;
        needs_.outdated = endsBeforeSources && !startsEmpty && !needs_.divergedAt;
        needs_.mustReplaceDivergedEnd = mustDropDivergedTail();

        if (startsEmpty || needs_.outdated) {
            // The high watermark checkpoint of an absent replica can show offsets that no other one has.
            const Offset end = target_.absent ? std::max(comparison_.end, target_.formerEnd) : comparison_.end;
            addLost(fill({std::max(newStart, lowestStart), end}, reference_), BytesInHole());
            return;
        }

        fillHoles(lowestStart);
        if (needs_.mustReplaceDivergedEnd) {
            addLost(fill({*needs_.divergedAt, comparison_.end}, reference_), BytesInHole());
        } else if (!needs_.divergedAt) {
            fillEnd();
        }
    }

private:
    bool isSource(std::size_t replica) const
    {
        return replica != targetIndex_ && !replicas_[replica].absent && !comparison_.needs[replica].otherTopic;
    }

    /// The first offset that any source has.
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

    /// From where the sources together have the log without a gap. A replica that ends before the newer ones start only
    /// holds what retention or tiered storage has taken from those, unless they may have lost their beginning.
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

    /// A diverged replica that is elected makes the others truncate. If that would cost committed records, a restore
    /// replaces its end first. Where the ISR is unknown, the user must have asked for that.
    bool mustDropDivergedTail() const
    {
        if (!needs_.divergedAt || target_.running) {
            return false;
        }
        const bool userAsked = partition_.followsCopies && targetIndex_ == 0;
        const bool endangersCommitted = *needs_.divergedAt < std::min(comparison_.committed, comparison_.end);
        return needs_.electable.value_or(userAsked) && endangersCommitted;
    }

    void fillHoles(Offset lowestStart)
    {
        for (const SurveyedHole& hole : target_.holes) {
            OffsetSpan wanted = hole.offsets;
            if (needs_.mustReplaceDivergedEnd) { // all from the divergence on is replaced anyway
                if (wanted.from >= *needs_.divergedAt) {
                    break;
                }
                wanted.to = std::min(wanted.to, *needs_.divergedAt);
            }

            // Retention may have deleted from the others what is missing before the target's first segment.
            if (!hole.isCorrupt() && wanted.from == target_.start) {
                wanted.from = std::max(wanted.from, lowestStart);
            }

            // The batches must fit between the target's own, so its epochs count here, even if it has diverged.
            addLost(fill(wanted, target_), hole.bytes);
            if (hole.bytes.hasMisplacedBatches && hole.offsets.size() == 0) { // nothing would be copied for them
                needs_.restoreWouldDropBatches = true;
            }
        }
    }

    void fillEnd()
    {
        Offset wantedEnd = comparison_.end;
        if (target_.lostItsEnd()) { // then offsets existed that perhaps no replica has any more
            wantedEnd = std::max({comparison_.end, target_.formerEnd, comparison_.committed});
        }
        std::vector<OffsetSpan> lost = fill({target_.end, wantedEnd}, reference_);

        // What partial copies lack is no gap in the partition. So the fills stop there, and only what the target itself
        // once had counts as lost.
        if (partition_.copiesMayBePartial && !partition_.noOtherCopies && !lost.empty()) {
            const Offset gap = lost.front().from;
            std::erase_if(needs_.fills, [gap](const ReplicaFill& each) { return each.offsets.from > gap; });
            lost.clear();
            if (gap < target_.formerEnd) {
                lost.push_back({gap, target_.formerEnd});
            }
        }

        addLost(lost, target_.tail.bytes);
        if (target_.tail.bytes.hasMisplacedBatches && target_.end == wantedEnd) { // nothing would be copied for them
            needs_.restoreWouldDropBatches = true;
        }
    }

    /// For each replica, the offset up to which it may give batches of `wanted`. That is where its leader epochs
    /// leave those of `history`, or the beginning of `wanted` if it is no source.
    std::vector<Offset> limitsOfSources(OffsetSpan wanted, const ReplicaState& history) const
    {
        std::vector<Offset> limits(replicas_.size(), wanted.from);
        for (std::size_t i = 0; i < replicas_.size(); ++i) {
            // A replica that has missed tombstones would pass the deleted keys on.
            const ReplicaState& source = replicas_[i];
            const bool wouldReviveKeys = source.holdsKeysOthersDeleted() && wanted.from < source.facts.cleanedBelow();
            if (isSource(i) && !wouldReviveKeys) {
                limits[i] = std::min(firstEpochConflict(source, history).value_or(wanted.to), wanted.to);
            }
        }
        return limits;
    }

    /// The longest fill that begins at `from`. It is empty if no source has that offset.
    ReplicaFill longestFillFrom(Offset from, const std::vector<Offset>& limits) const
    {
        ReplicaFill best{.offsets = {from, from}};
        for (std::size_t i = 0; i < replicas_.size(); ++i) {
            const Offset until = std::min(intactUntil(replicas_[i], from), limits[i]);
            // Of two sources that reach equally far, an undamaged one can serve the other ranges too.
            const bool winsTie =
                until == best.offsets.to && hasWholeLog(replicas_[i]) && !hasWholeLog(replicas_[best.source]);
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
        std::vector<OffsetSpan> lost;
        Offset at = wanted.from;
        while (at < wanted.to) {
            if (const ReplicaFill found = longestFillFrom(at, limits); found.offsets.size() > 0) {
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
        if (bytes.hasMisplacedBatches && !lost.empty()) { // they may be the only copy of these records
            needs_.restoreWouldDropBatches = true;
        }

        // A gap is replicated, so its explanation on one replica holds for all. But corrupt bytes are still to be given
        // up, whatever became of their offsets on other replicas.
        const OffsetSet unexplained = OffsetSet(lost) - (bytes.size == 0 ? explainedOnAny_ : explainedOnTarget_);
        needs_.lost.insert(needs_.lost.end(), unexplained.spans().begin(), unexplained.spans().end());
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
        }
    }
}

} // namespace core
