// The replica that starts later is the suspect, and one that still has earlier records is a holder. The first row that
// applies to such a pair decides:
//
//   the records were due under a retention that was lowered               a note: purged
//   retention by time or size allowed the deletion                        nothing to report
//   the suspect's leader epochs still cover the records                   missing: its files were removed
//   the records had expired only by the suspect's clock, which is ahead   missing: wrong clock
//   the holder no longer serves them, or DeleteRecords has left a trace   nothing to report
//   the topic's retention is unknown                                      a note
//   the holder stayed in sync, and still serves them                      missing
//   otherwise                                                             a note: missing, unless deleted on purpose
//
// Being in sync matters because DeleteRecords and the leader's retention both move the leader's log start offset, which
// every follower adopts with its next fetch. A holder that was there and kept its own rules out both. One that was down
// rules out nothing.
//
// For the same reason, the holders have adopted the suspect's start if it has led since. They then keep their segments
// only until their next retention check. That looks just like DeleteRecords, so it takes evidence of the suspect's own,
// as in the third and fourth row, or a topic for which Kafka has always refused DeleteRecords.

#include "core/diagnosis/replica_states/early_deletion.h"

#include <algorithm>

namespace core {

namespace {

using DeletionCause = EarlyDeletion::Cause;

/// Clocks that differ by less count as equal.
constexpr std::int64_t kClockToleranceMs = 600'000;

bool isLastLeaderOf(const PartitionReplicas& partition, const ReplicaState& replica)
{
    return partition.assignment && replica.node == lastLeaderOf(partition.assignment->state);
}

bool wasLastInIsr(const PartitionReplicas& partition, const ReplicaState& replica)
{
    const bool isListed = partition.assignment && std::ranges::count(partition.assignment->state.isr, replica.node) > 0;
    return isListed || isLastLeaderOf(partition, replica);
}

bool hasClock(const ReplicaState& replica)
{
    return replica.retention && replica.retention->lastRun;
}

/// How far the clock of `replica` is ahead of that of `other`. Its files can also be newer because the other broker has
/// stopped earlier. The cluster metadata tells these apart, since both copies of it have the times of one clock.
std::int64_t clockLeadOver(const PartitionReplicas& partition, const ReplicaState& replica, const ReplicaState& other)
{
    const RetentionFacts& own = *replica.retention;
    const RetentionFacts& theirs = *other.retention;
    const std::int64_t newerByMs = *own.lastRun - *theirs.lastRun;
    if (newerByMs <= 0) {
        return 0;
    }
    if (own.metadataTime && theirs.metadataTime) {
        const std::int64_t ranLongerMs = std::max<std::int64_t>(*own.metadataTime - *theirs.metadataTime, 0);
        return newerByMs - ranLongerMs;
    }
    const bool otherRanToTheEnd = other.running || wasLastInIsr(partition, other);
    return otherRanToTheEnd ? newerByMs : 0;
}

/// How far the replica's clock is ahead of those of all other replicas. 0 if it agrees with one, or that is unknown.
std::int64_t clockLeadOf(const PartitionReplicas& partition, const ReplicaState& replica)
{
    std::optional<std::int64_t> leastLeadMs;
    for (const ReplicaState& other : partition.replicas) {
        if (&other != &replica && hasClock(replica) && hasClock(other)) {
            const std::int64_t leadMs = clockLeadOver(partition, replica, other);
            leastLeadMs = std::min(leadMs, leastLeadMs.value_or(leadMs));
        }
    }
    return leastLeadMs > kClockToleranceMs ? *leastLeadMs : 0;
}

/// Judges the offsets before the first segment of one replica.
class DeletionJudge {
public:
    DeletionJudge(const PartitionReplicas& partition, const ReplicaState& suspect, TimestampMs now)
        : partition_(partition)
        , suspect_(suspect)
        , now_(now)
        , clockLeadMs_(clockLeadOf(partition, suspect))
    {
    }

    std::optional<EarlyDeletion> run() const
    {
        std::optional<EarlyDeletion> found;
        for (std::size_t i = 0; i < partition_.replicas.size(); ++i) {
            const ReplicaState& holder = partition_.replicas[i];
            const std::optional<DeletionCause> cause = judgeBy(holder);
            if (!cause) {
                continue;
            }

            const EarlyDeletion byThis{.cause = *cause,
                                       .offsets = {firstMissingBy(holder), suspect_.start},
                                       .holder = i,
                                       .clockLeadMs = *cause == DeletionCause::WrongClock ? clockLeadMs_ : 0};
            if (!byThis.offsets.empty() && (!found || showsMore(byThis, *found))) {
                found = byThis;
            }
        }
        return found;
    }

private:
    static bool showsMore(const EarlyDeletion& a, const EarlyDeletion& b)
    {
        return a.isProven() == b.isProven() ? a.offsets.from < b.offsets.from : a.isProven();
    }

    std::optional<DeletionCause> judgeBy(const ReplicaState& holder) const
    {
        // A log that ends before the suspect starts is an old one, and does not show what has happened since.
        const bool joinsSuspect = holder.topicId == suspect_.topicId && holder.end >= suspect_.start;
        if (!joinsSuspect || !holder.retention || holder.segments.empty()) {
            return std::nullopt;
        }
        if (holdsPurgedRecords(holder)) {
            return DeletionCause::Purged;
        }
        return holdsUnexpiredRecords(holder) ? causeBy(holder) : std::nullopt;
    }

    /// Whether the holder has records before the suspect's start, all of which were due under the suspect's purge.
    bool holdsPurgedRecords(const ReplicaState& holder) const
    {
        const std::optional<Purge>& purge = suspect_.retention->purge;
        if (!purge || holder.segments.front() >= suspect_.start) {
            return false;
        }

        // `firstUnpurged` may go by the settings of a third broker, so the one timestamp that is known must fit too.
        // In merged results it is unknown if only the suspect's host saw the purge, which then excuses nothing.
        const RetentionFacts& held = *holder.retention;
        const bool fitsFirstKept = !holdsUnexpiredRecords(holder) || held.firstKeptTime < purge->dueBefore;
        return fitsFirstKept && held.firstUnpurged >= suspect_.start;
    }

    /// Whether the holder has a record before the suspect's start that retention should have spared.
    bool holdsUnexpiredRecords(const ReplicaState& holder) const
    {
        const std::optional<Offset> firstKept = holder.retention->firstKept;
        return firstKept && *firstKept < suspect_.start && !hasExpiredAt(now_, holder) && !wasDueBySize(holder);
    }

    /// The brokers can have different defaults, and either one's allows the deletion.
    bool hasExpiredAt(TimestampMs time, const ReplicaState& holder) const
    {
        const std::int64_t ageMs = time - holder.retention->firstKeptTime;
        const auto exceeds = [ageMs](std::int64_t retentionMs) { return retentionMs >= 0 && ageMs > retentionMs; };

        // A broker whose settings were not given is assumed to be configured like the other.
        const RetentionFacts& own = *suspect_.retention;
        return exceeds(holder.retention->retentionMs) || (own.knowsTimeLimit && exceeds(own.retentionMs));
    }

    bool wasDueBySize(const ReplicaState& holder) const
    {
        const bool mayHaveBeenTruncated = !suspect_.running && suspect_.end < holder.end && clockLeadMs_ == 0;
        return suspect_.retention->mayDeleteBySize || (mayHaveBeenTruncated && holder.retention->mayDeleteBySize);
    }

    /// The rows of the table from the third on.
    std::optional<DeletionCause> causeBy(const ReplicaState& holder) const
    {
        if (holder.retention->logStart > suspect_.start) { // the records have since been deleted for another reason
            return std::nullopt;
        }
        const bool isTopicKnown = partition_.assignment.has_value();
        const bool stillServes = holder.retention->logStart < suspect_.start;

        // A suspect without leader epochs has a possible earlier start too, but no evidence against DeleteRecords.
        const bool epochsCoverRecords =
            !suspect_.epochs.empty() && suspect_.epochs.front().startOffset < suspect_.start;
        if (isTopicKnown && suspect_.possibleEarlierStart && (stillServes || epochsCoverRecords)) {
            return DeletionCause::FilesRemoved;
        }
        if (isTopicKnown && clockLeadMs_ > 0 && hasExpiredAt(*suspect_.retention->lastRun, holder)) {
            return DeletionCause::WrongClock;
        }

        // Retention deletes whole segments, so a log start offset inside one was set on purpose.
        const bool startsInsideSegment = suspect_.retention->logStart > suspect_.start;
        if (holder.retention->onlyCompacts && !mayHaveDeletedUnderEarlierPolicy(holder)) {
            const bool isCurrent = hasAllCommittedRecords(holder) || stayedInSync(holder);
            return isCurrent ? DeletionCause::NeverExpires : DeletionCause::UnlessOnPurpose;
        }
        if (!stillServes || startsInsideSegment || mayHaveCompactedBeforeDeleting(holder)) {
            return std::nullopt;
        }

        if (!knowsLimits(holder)) {
            return DeletionCause::UnknownSettings;
        }
        return stayedInSync(holder) ? DeletionCause::NotDue : DeletionCause::UnlessOnPurpose;
    }

    Offset firstMissingBy(const ReplicaState& holder) const
    {
        const bool hasAdoptedStart = holder.retention->logStart == suspect_.start;
        const Offset heldFrom = hasAdoptedStart ? holder.segments.front() : holder.retention->logStart;
        return std::max(heldFrom, suspect_.possibleEarlierStart.value_or(heldFrom));
    }

    /// A topic that was always only compacted still has segment 0. Any other has had cleanup.policy=delete, and a log
    /// start offset from that time can lie inside the holder's first segment, which then stays for good.
    bool mayHaveDeletedUnderEarlierPolicy(const ReplicaState& holder) const
    {
        return holder.segments.front() > Offset{0} && holder.retention->logStart == suspect_.start;
    }

    bool isSuspectEmpty() const { return suspect_.end <= suspect_.start; }

    /// With cleanup.policy=compact,delete, the suspect's cleaner may have removed the unexpired records that the holder
    /// still has. What was left of their segment had then expired. The cleaner spares the newest records, so it does
    /// not explain an empty log.
    bool mayHaveCompactedBeforeDeleting(const ReplicaState& holder) const
    {
        return !isSuspectEmpty() && suspect_.facts.ownCleanerPoint > holder.facts.ownCleanerPoint;
    }

    bool knowsLimits(const ReplicaState& holder) const
    {
        // Retention by size does not empty a log.
        const bool rulesOutSize = isSuspectEmpty() || suspect_.retention->knowsSizeLimit ||
                                  (holder.retention->knowsSizeLimit && !holder.retention->mayDeleteBySize);
        const bool knowsTimeLimit = suspect_.retention->knowsTimeLimit || holder.retention->knowsTimeLimit;
        return knowsTimeLimit && rulesOutSize;
    }

    bool hasAllCommittedRecords(const ReplicaState& holder) const
    {
        return holder.end >= suspect_.highWatermark.value_or(suspect_.end);
    }

    /// Whether the holder was leading or following when the suspect's log start offset moved, or has been since.
    bool stayedInSync(const ReplicaState& holder) const
    {
        return isStillInSync(holder) || stoppedAfterDeletion(holder);
    }

    bool servesEarlierRecords(const ReplicaState& replica) const
    {
        return replica.retention && replica.retention->logStart < suspect_.start;
    }

    /// The metadata is about the broker, and the files may be an old backup. Two things show that they are not.
    bool isStillInSync(const ReplicaState& holder) const
    {
        if (!wasLastInIsr(partition_, holder)) {
            return false;
        }

        // A current follower has adopted its leader's log start offset.
        const auto leadsWithLaterStart = [this](const ReplicaState& each) {
            return isLastLeaderOf(partition_, each) && each.retention && !servesEarlierRecords(each);
        };
        if (std::ranges::any_of(partition_.replicas, leadsWithLaterStart)) {
            return false;
        }

        // A holder that was copied before the suspect is shorter too, so a second holder makes up for that.
        const auto isHolderInIsr = [this](const ReplicaState& each) {
            return wasLastInIsr(partition_, each) && servesEarlierRecords(each);
        };
        return holder.running || hasAllCommittedRecords(holder) ||
               std::ranges::count_if(partition_.replicas, isHolderInIsr) > 1;
    }

    /// When a cluster is stopped one broker after the other, all but the last leave the ISR. File times then tell
    /// whether the suspect's start had moved before the holder stopped.
    bool stoppedAfterDeletion(const ReplicaState& holder) const
    {
        const RetentionFacts& own = *suspect_.retention;
        if (!holder.cleanShutdown || !hasClock(holder) || !own.lastRun || !own.startUnchangedSince ||
            !own.metadataTime) {
            return false;
        }

        // Files that are newer than the cluster metadata have the times of a copy. A holder that stopped last and is
        // not in the ISR may have run without a leader to fetch from.
        constexpr std::int64_t kMostMetadataLagMs = 2000;
        const bool hasOriginalTimes = *own.startUnchangedSince - *own.metadataTime < kMostMetadataLagMs;
        const TimestampMs holderStop = *holder.retention->lastRun;
        return hasOriginalTimes && *own.startUnchangedSince < holderStop && holderStop <= *own.lastRun;
    }

    const PartitionReplicas& partition_;
    const ReplicaState& suspect_;
    TimestampMs now_;
    std::int64_t clockLeadMs_;
};

/// A replica whose own files show the loss has a hole before its first segment already.
bool startsWithItsFirstSegment(const ReplicaState& replica)
{
    return replica.retention && !replica.segments.empty() && replica.start == replica.segments.front();
}

/// A replica that has adopted a wrong log start offset and deleted its segments shows no sign of that itself. It lacks
/// the same records as the one from which it has the offset.
void shareProvenLoss(std::vector<ReplicaState>& replicas, const EarlyDeletion& proven)
{
    for (ReplicaState& replica : replicas) {
        const bool hasOwnProof = replica.earlyDeletion && replica.earlyDeletion->isProven();
        const bool startsInLoss = replica.start > proven.offsets.from && replica.start <= proven.offsets.to;
        const bool isSameTopic = replica.topicId == replicas[proven.holder].topicId;
        if (!hasOwnProof && startsInLoss && isSameTopic && startsWithItsFirstSegment(replica) &&
            replica.retention->logStart == proven.offsets.to) {
            replica.earlyDeletion = EarlyDeletion{.cause = DeletionCause::AdoptedStart,
                                                  .offsets = {proven.offsets.from, replica.start},
                                                  .holder = proven.holder};
        }
    }
}

} // namespace

TimestampMs lastRetentionTimeOf(const PartitionReplicas& partition)
{
    TimestampMs last{0};
    for (const ReplicaState& replica : partition.replicas) {
        if (hasClock(replica)) {
            last = std::max(last, *replica.retention->lastRun + -clockLeadOf(partition, replica));
        }
    }
    return last;
}

void findEarlyDeletions(PartitionReplicas& partition, TimestampMs now)
{
    // All replicas are judged before any start is lowered.
    std::vector<EarlyDeletion> proven;
    for (ReplicaState& replica : partition.replicas) {
        if (startsWithItsFirstSegment(replica)) {
            replica.earlyDeletion = DeletionJudge(partition, replica, now).run();
        }
        if (replica.earlyDeletion && replica.earlyDeletion->isProven()) {
            proven.push_back(*replica.earlyDeletion);
        }
    }
    for (const EarlyDeletion& loss : proven) {
        shareProvenLoss(partition.replicas, loss);
    }

    for (ReplicaState& replica : partition.replicas) {
        if (replica.earlyDeletion && replica.earlyDeletion->isProven()) {
            replica.holes.insert(replica.holes.begin(), {.offsets = replica.earlyDeletion->offsets});
            replica.start = replica.earlyDeletion->offsets.from;
        }
    }
}

} // namespace core
