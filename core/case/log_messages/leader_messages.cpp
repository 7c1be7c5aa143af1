// The log messages about leaders, their election, and the reassignment of partitions.
//
// log_messages.h explains the columns, and why a specific row must stand before a general one.

#include "core/case/log_messages/message_rows.h"

namespace core {

namespace {

/// Whether a partition that had a leader is now led by a replica that a reassignment added. Cancelling a reassignment
/// also empties addingReplicas, but gives the lead to another replica, and that can be a real unclean election.
bool electsAddedReplica(const LogValues& values)
{
    const LogNumbers& numbers = values.numbers;
    const bool hadLeader = numbers.at(Quantity::OldLeader) >= 0;
    return hadLeader && numbers.contains(Quantity::AddedReplica, numbers.at(Quantity::NewLeader));
}

/// Whether the new leader is one of the eligible leader replicas (ELR) that the controller had kept as candidates.
bool electsCandidate(const LogValues& values)
{
    return values.numbers.contains(Quantity::EligibleReplica, values.numbers.at(Quantity::NewLeader));
}

/// The leader -1 means none. The line of a ZooKeeper controller has no such number, and is only logged for an election.
bool namesNewLeader(const LogValues& values)
{
    return values.numbers.find(Quantity::NewLeader).value_or(0) >= 0;
}

Text recordsAheadOfLeader(const LogValues& values)
{
    const std::optional<std::int64_t> leaderEnd = values.numbers.find(Quantity::LeaderEnd);
    const std::optional<std::int64_t> followerEnd = values.numbers.find(Quantity::FollowerEnd);
    if (!leaderEnd || !followerEnd || *leaderEnd < 0 || *leaderEnd >= *followerEnd) {
        return {};
    }
    return sentence(TR("The leader is missing offsets %1 to %2 (up to %3 records)."),
                    {arg::offset(*leaderEnd), arg::offset(*followerEnd - 1), arg::count(*followerEnd - *leaderEnd)});
}

CORE_TABLE LogMessage kLeaderMessages[] = {
    {.id = "truncation-refused",
     .patterns = {"log truncation is not allowed for partition {dir}, *latest offset {n:leaderEnd} is less than "
                  "*latest offset {n:followerEnd}",
                  "log truncation is not allowed for topic *latest offset {n:leaderEnd} is less than *latest offset "
                  "{n:followerEnd}",
                  "log truncation is not allowed"},
     .versions = "0.8.2–2.0",
     .findings = {.traits = Trait::Replicas},
     .title = TR("The follower has records that its leader has lost"),
     .meaning = TR("The leader came back with a shorter log. The follower stops instead of discarding "
                   "records, and may have the only remaining copy."),
     .fix = TR("Back up the follower's partition directory, stop the leader, and check both brokers' log directories "
               "together to get the repair. Deleting the directory or enabling unclean.leader.election.enable lets the "
               "follower start, but discards the records."),
     .impact = Impact::Replication,
     .detail = recordsAheadOfLeader},

    {.id = "leader-cannot-move",
     .patterns = {"under strategy PreferredReplica", "is either not alive or not in the isr",
                  "PREFERRED_LEADER_NOT_AVAILABLE", "under strategy ControlledShutdown", "No other replicas in ISR"},
     .versions = "0.8+",
     .title = TR("The leadership of a partition cannot move to another replica"),
     .meaning = TR("The replica that should take over is down or not in the ISR. The partition keeps its leader "
                   "for as long as that broker runs."),
     .fix = TR("Compare Replicas and Isr in kafka-topics --describe, and read the log of the broker that is missing."),
     .impact = Impact::Note},

    // For each partition that this message names, MatchCounter takes back the message of the next row, no-leader.
    {.id = "leader-elected",
     .patterns = {"Changed partition {dir} from OfflinePartition to OnlinePartition",
                  "changed partition {dir} from OfflinePartition to OnlinePartition",
                  "Selected new leader and ISR *for offline partition {dir}"},
     .versions = "0.8–3.9",
     .title = TR("A partition has a leader again"),
     .meaning = TR("An in-sync replica has come back, or the controller has chosen another."),
     .fix = TR("Nothing to do."),
     .impact = Impact::Note},

    {.id = "no-leader",
     .patterns = {"Failed to elect leader for partition {dir}", "No replica in ISR for partition {dir}",
                  "No broker in ISR for partition {dir}", "No replica for partition {dir}*is alive",
                  "Cannot trigger unclean leader election for offline partition {dir}", "NoReplicaOnlineException",
                  "No assigned replica is alive"},
     .versions = "0.8+",
     .title = TR("A partition has no leader"),
     .meaning = TR("No in-sync replica is running, so nobody can read from or write to the "
                   "partition. kafka-topics --describe lists those that can be elected under Isr "
                   "and, in Kafka 4, under Elr. Add that output to the check."),
     .fix = TR("Check all brokers' files together first: an empty or outdated leader erases the "
               "other replicas. Start a broker of the ISR or ELR, with its old ID and data. An "
               "unclean election discards records."),
     .fixEffect = FixEffect::StartsBroker,
     .impact = Impact::Unavailable,
     .runEffect = RunEffect::Lasting},

    {.id = "leader-not-available",
     .patterns = {"partitions have leader brokers without a matching listener", "LEADER_NOT_AVAILABLE",
                  "There is no leader for this topic-partition", "LeaderNotAvailableException",
                  "LeaderNotAvailableError", "Broker: Leader not available", "currently no leader for this partition",
                  "LISTENER_NOT_FOUND"},
     .versions = "0.8+",
     .title = TR("A client is told that a partition has no leader"),
     .meaning = TR("Its in-sync replicas are down, or the controller cannot reach the broker at its advertised "
                   "address. For a few seconds after a topic is created this is normal."),
     .fix = TR("Run kafka-topics --describe. If the leader is none or -1, start a broker listed under Isr, "
               "with its old ID and volume. Otherwise correct advertised.listeners."),
     .fixEffect = FixEffect::StartsBroker,
     .impact = Impact::Unavailable,
     .runEffect = RunEffect::Transient},

    // Kafka logs three kinds of elections as UNCLEAN. This row and the next take the two harmless kinds, and leave the
    // rest to unclean-election.
    {.id = "reassignment-completed",
     .patterns = {"UNCLEAN partition change for {dir}*addingReplicas: [{n:added...}] -> []*leader: {n:oldLeader} -> "
                  "{n:newLeader}"},
     .versions = "3.3+ (KRaft)",
     .title = TR("A reassignment has moved the leader"),
     .meaning = TR("Kafka logs the change as unclean if the new leader joins the ISR in the same step. "
                   "The new leader had caught up, so no records are lost."),
     .fix = TR("Nothing to do."),
     .impact = Impact::Note,
     .onlyIf = electsAddedReplica},

    // Only a lone entry of lastKnownElr is surely the last leader.
    {.id = "last-leader-elected",
     .patterns = {"UNCLEAN partition change for {dir}*leader: *-> {n:newLeader}*, lastKnownElr: [{n:eligible}] ->",
                  "UNCLEAN partition change for {dir}*leader: *-> {n:newLeader}*, elr: [{n:eligible...}] ->"},
     .versions = "4.0+",
     .title = TR("The last known leader, or an eligible replica, was elected"),
     .meaning = TR("Kafka logs the election as unclean because the ISR was empty, for example after all "
                   "replicas crashed. The new leader had all committed records, unless it lost the end of its "
                   "log in a power failure. In that case, followers log a truncation below the high watermark."),
     .fix = TR("Nothing to do."),
     .impact = Impact::Note,
     .onlyIf = electsCandidate},

    {.id = "unclean-election",
     .patterns = {"UNCLEAN partition change for {dir}*leader: *-> {n:newLeader}", "There's potential data loss"},
     .versions = "0.8+",
     .title = TR("A replica outside the ISR became leader"),
     .meaning = TR("Records that only the previous ISR had are discarded when those replicas follow the new leader."),
     .fix = TR("Back up the partition on the previous leader before that broker starts again, then compare the "
               "replicas with seglens compare."),
     .impact = Impact::Loss,
     .onlyIf = namesNewLeader},

    {.id = "recovering-partition-changed",
     .patterns = {"UNCLEAN partition change for {dir}"},
     .versions = "3.3+ (KRaft)",
     .title = TR("A partition changed while it was recovering from an election"),
     .meaning = TR("Kafka logs every change to a recovering partition as unclean. Only a line that "
                   "names a new leader, as in leader: -1 -> 2, is an election and can lose records."),
     .fix = TR("Nothing to do."),
     .impact = Impact::Note},

    {.id = "leader-epoch-went-back",
     .patterns = {"Received a PartitionLeaderEpoch assignment for an epoch < latestEpoch",
                  "Received a PartitionLeaderEpoch assignment for an offset"},
     .versions = "0.11–2.0",
     .findings = {.traits = Trait::LeaderEpochs},
     .title = TR("A batch has an older leader epoch than the log"),
     .meaning = TR("leader-epoch-checkpoint has a higher epoch than the leader uses. The topic or the data in "
                   "ZooKeeper was recreated, or the partition was copied from another cluster."),
     .fix = TR("Run seglens check to compare the leader epoch checkpoint with the batches."),
     .impact = Impact::Replication},

    {.id = "reassignment-running",
     .patterns = {"There is an existing assignment running", "there is an existing partition assignment",
                  "ReassignmentInProgressException", "A partition reassignment is in progress"},
     .versions = "0.8+",
     .title = TR("An earlier reassignment has not finished"),
     .meaning = TR("A reassignment finishes when all new replicas are in the ISR. It cannot finish "
                   "while a target broker is down or the throttle is below the write rate."),
     .fix = TR("Find the reassignment with kafka-reassign-partitions --list. Start its target brokers, "
               "raise its throttle, or end it with --cancel."),
     .fixEffect = FixEffect::StartsBroker,
     .impact = Impact::Problem},

    {.id = "controlled-shutdown-failed",
     .patterns = {"Proceeding to do an unclean shutdown as all",
                  "waiting for the controller to approve controlled shutdown", "Error during controlled shutdown"},
     .versions = "0.8+",
     .title = TR("The broker stopped without handing over its partitions"),
     .meaning = TR("The controller did not answer, or a partition had no other in-sync replica. This is expected "
                   "when a whole cluster is stopped."),
     .fix = TR("Stop brokers one at a time, and only while no partition is under-replicated. Stop "
               "ZooKeeper or the controllers last."),
     .impact = Impact::Note},
};

} // namespace

std::span<const LogMessage> leaderMessages()
{
    return kLeaderMessages;
}

} // namespace core
