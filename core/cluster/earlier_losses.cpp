// Only two kinds of loss need the history. A gap inside a log stays visible, as a problem or in a repair's journal.
//   - The end of a log. Its records are lost if a later leader has begun below it, however far the log has grown since.
//   - A whole partition that no host had, and that has begun again at offset 0.

#include "core/cluster/earlier_losses.h"

#include <algorithm>

#include "core/diagnosis/catalogue/named_facts.h"

namespace core {

namespace {

using EarlierLog = EarlierLosses::Log;
using EarlierPartition = EarlierLosses::Partition;

void addUnlessListed(AffectedPartition& records, const AffectedEntry& entry)
{
    records.add(entry.within(entry.offsets - records.offsets()));
}

/// A topic that was deleted and created again has partitions of the same names.
bool isOfOtherTopic(const EarlierLog& log, const GatheredPartition& now)
{
    const std::string& topicId = now.replicas.front().topicId;
    return !log.topicId.empty() && !topicId.empty() && log.topicId != topicId;
}

std::optional<Offset> startOfLeaderAfter(const EarlierLog& log, const ReplicaState& replica)
{
    const auto next = std::ranges::find_if(
        replica.epochs, [&log](const EpochEntry& each) { return log.lastEpoch && each.epoch > *log.lastEpoch; });
    return next != replica.epochs.end() ? std::optional(next->startOffset) : std::nullopt;
}

/// The offset up to which some replica still has the records of this log, or continues it.
Offset survivingEndOf(const EarlierLog& log, const GatheredPartition& now)
{
    Offset end;
    for (const ReplicaState& replica : now.replicas) {
        end = std::max(end, std::min(startOfLeaderAfter(log, replica).value_or(replica.end), replica.end));
    }
    return end;
}

AffectedPartition lostEndOf(const EarlierPartition& earlier, const GatheredPartition& now)
{
    const bool hasAllReplicas = now.assignment ? now.hasAllReplicas() : now.replicas.size() > 1;
    const StateAfter after = hasAllReplicas ? StateAfter::NeedsBackup : StateAfter::NeedsReplicaOrBackup;
    Offset cut;
    for (const EarlierLog& log : earlier.logs) {
        cut = std::max(cut, survivingEndOf(log, now));
    }

    // What a host has announced comes first, since it has counted and dated those records.
    AffectedPartition lost{.name = now.name};
    for (const AffectedEntry& announced : earlier.announced.entries) {
        if (isLost(announced.state) || announced.state == RecordState::Discardable) {
            AffectedEntry gone = announced.within(announced.offsets.from(cut));
            gone.state = isLost(announced.state) ? announced.state : RecordState::Gone;
            gone.after = after;
            addUnlessListed(lost, gone);
        }
    }
    if (earlier.announced.openEnd >= cut) {
        lost.openEnd = earlier.announced.openEnd;
    }

    for (const EarlierLog& log : earlier.logs) {
        // Its own records can have diverged. Those that only its checkpoint knew may have come back from a peer.
        const OffsetSet replaced({{std::max(log.start, survivingEndOf(log, now)), log.end}});
        const OffsetSet acknowledged =
            replaced.below(log.highWatermark) | OffsetSet({{std::max(log.end, cut), log.highWatermark}});
        if (log.exportedFrom) {
            addUnlessListed(lost,
                            entryOfGoneOffsets(replaced.from(*log.exportedFrom), StateAfter::RemovedButExportable));
        }
        addUnlessListed(lost, entryOfGoneOffsets(acknowledged, after));
        if (!acknowledged.empty() && !log.isWatermarkExact && !log.exportedFrom) {
            lost.openEnd = std::max(lost.openEnd, std::optional(log.highWatermark));
        }
    }
    return lost;
}

/// A log from a backup begins with the partition's first leader, or with a record from before the earlier results.
bool hasBegunAgain(const ReplicaState& replica, std::optional<TimestampMs> since)
{
    const bool hasFirstLeader = !replica.epochs.empty() && replica.epochs.front().epoch == 0;
    const bool hasOldRecord =
        replica.retention && replica.retention->firstKept && replica.retention->firstKeptTime <= since;
    return replica.start == Offset{0} && !hasFirstLeader && !hasOldRecord;
}

/// `reached` is how far a group had come in the old log.
AffectedPartition lostPartitionOf(const std::string& name, std::span<const EarlierLog> logs, Offset reached)
{
    for (const EarlierLog& log : logs) {
        reached = std::max(reached, log.highWatermark);
    }
    AffectedPartition lost{.name = name, .openEnd = Offset{0}};
    lost.add(entryOfGoneOffsets(OffsetSet({{Offset{0}, reached}}), StateAfter::NeedsBackup));
    return lost;
}

/// A broker that runs no longer shows that its files were old, and its server log may have been rotated.
bool outlastsItsEvidence(const FollowUp& followUp, const EarlierPartition& earlier, const GatheredPartition& now)
{
    const auto wasRestored = [&now](const EarlierLog& log) { return survivingEndOf(log, now) > log.end; };
    return followUp.source == FollowUp::Source::ServerLog ||
           (followUp.source == FollowUp::Source::OlderFiles && std::ranges::none_of(earlier.logs, wasRestored));
}

} // namespace

AffectedEntry entryOfGoneOffsets(const OffsetSet& offsets, StateAfter after)
{
    return {.offsets = offsets, .count = offsets.size(), .bound = CountBound::UpTo, .after = after};
}

void EarlierLosses::rememberPartition(const GatheredPartition& partition, std::span<const Finding> findings)
{
    Partition& remembered = unfinished_.partitions[partition.name];
    remembered.wasOnNoHost = !partition.hasLeftOutReplica && (!partition.assignment || partition.hasAllReplicas()) &&
                             std::ranges::all_of(partition.replicas, &ReplicaState::absent);

    for (const ReplicaState& replica : partition.replicas) {
        Log log{.topicId = replica.absent && partition.assignment ? partition.assignment->topicId : replica.topicId,
                .lastEpoch = replica.epochs.empty() ? std::nullopt : std::optional(replica.epochs.back().epoch),
                .start = replica.start,
                .end = replica.end,
                .highWatermark = replica.highWatermark.value_or(Offset{}),
                .isWatermarkExact = replica.cleanShutdown.has_value()};
        for (const Finding& finding : findings) {
            if (finding.logDir == replica.logDir && isProblem(finding) && !log.exportedFrom) {
                log.exportedFrom = firstOffsetToExport(finding);
            }
        }

        // An absent replica has no epochs, so beside others it would seem to be continued by any log.
        if ((!replica.absent || remembered.wasOnNoHost) && std::ranges::count(remembered.logs, log) == 0) {
            remembered.logs.push_back(std::move(log));
        }
    }
}

void EarlierLosses::rememberRound(const ClusterReport& report, const HostedLogDirs& logDirs, MergedGroups groups,
                                  std::optional<TimestampMs> time)
{
    Round& round = rounds_.emplace_back(std::exchange(unfinished_, {}));
    round.groups = std::move(groups);
    round.time = time;

    for (const AffectedPartition& announced : report.assessment.verdict.affected().partitions) {
        round.partitions[announced.name].announced = announced;
    }
    if (const FollowUps* const followUps = report.assessment.followUps.get()) {
        for (const FollowUp& followUp : followUps->open) {
            round.partitions[followUp.records.name].followUps.push_back(followUp);
        }
    }

    for (const std::int32_t node : logDirs.nodesWithNewDisk()) {
        for (const auto& [id, cluster] : logDirs.clusters) {
            if (cluster.unlistedReplicas.contains(node) && cluster.unlistedReplicas.at(node) > 0) {
                round.nodesWithUnlistedLoss.insert(node);
            }
        }
    }
}

std::vector<FollowUp> EarlierLosses::lossesOf(const GatheredPartition& now, const MergedGroups& groupsNow) const
{
    // The report still has such a partition among its problems.
    const auto isUnsettled = [](const ReplicaState& each) { return each.absent || each.lostItsEnd(); };
    if (now.replicas.empty() || now.isMetadataLog() || std::ranges::any_of(now.replicas, isUnsettled)) {
        return {};
    }

    std::vector<FollowUp> losses;
    const Partition unlisted;
    for (const Round& round : rounds_) {
        const bool wasListed = round.partitions.contains(now.name);
        const Partition& earlier = wasListed ? round.partitions.at(now.name) : unlisted;
        if (std::ranges::any_of(earlier.logs, [&now](const Log& log) { return isOfOtherTopic(log, now); })) {
            continue;
        }

        const auto isLostWithDisk = [&](const ReplicaState& each) {
            const bool wasGone =
                wasListed ? earlier.wasOnNoHost : round.nodesWithUnlistedLoss.contains(each.node.value_or(-1));
            return wasGone && (hasBegunAgain(each, round.time) || (wasListed && each.end == Offset{0}));
        };
        const Offset reached = std::max(round.groups.reachedIn(now.name), groupsNow.seenBeyondEndOf(now.name));
        AffectedPartition lost = std::ranges::all_of(now.replicas, isLostWithDisk)
                                     ? lostPartitionOf(now.name, earlier.logs, reached)
                                     : lostEndOf(earlier, now);

        const std::size_t known = losses.size();
        if (!lost.entries.empty() || lost.openEnd) {
            losses.push_back(
                {.source = FollowUp::Source::EarlierArchive, .time = round.time, .records = std::move(lost)});
        }
        std::ranges::copy_if(earlier.followUps, std::back_inserter(losses),
                             [&](const FollowUp& each) { return outlastsItsEvidence(each, earlier, now); });

        // countedOnce() takes two follow-ups of one source and log dir for two events, so each round gets its own.
        for (FollowUp& each : std::span(losses).subspan(known)) {
            each.logDir = SIZE_MAX - known;
        }
    }
    return losses;
}

} // namespace core
