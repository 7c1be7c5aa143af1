// The log messages about consumers, groups and transactions, and about clients that wait in vain.
//
// log_messages.h explains the columns, and why a specific row must stand before a general one.

#include "core/case/log_messages/message_rows.h"

namespace core {

namespace {

CORE_TABLE LogMessage kClientMessages[] = {
    {.id = "undecodable-for-consumer",
     .patterns = {"Error deserializing key/value for partition {dir} at offset {offset}",
                  "RecordDeserializationException", "Unknown magic byte!",
                  "Error deserializing *for partition {dir} at offset {offset}", "Error deserializing Avro message",
                  "Tolerance exceeded in error handler*SerializationException",
                  "Deserialization exception handler is set to fail"},
     .versions = "0.10+",
     .findings = {.traits = Trait::CorruptLog, .ids = "batch-undecodable legacy-inner-crc"},
     .title = TR("A consumer cannot deserialize a record"),
     .meaning = TR("The record is not in the format that the consumer expects, or it is corrupt (old clients use the "
                   "same error for a CRC mismatch). The consumer stops at this record on every attempt."),
     .fix = TR("Look up that offset with seglens find. If the record is intact, correct the "
               "deserializer, or move the group past that offset, which skips the record."),
     .impact = Impact::Reads},

    {.id = "poll-too-slow",
     .patterns = {"consumer poll timeout has expired", "CommitFailedError", "Application maximum poll interval",
                  "Commit cannot be completed since the group has already",
                  "Offset commit cannot be completed since the consumer is not", "Maximum application poll interval",
                  "consumer.CommitFailedException", "CommitFailedException: Commit cannot",
                  "CommitFailedException: Offset commit cannot"},
     .versions = "0.10.1+",
     .title = TR("A consumer polls too rarely and is removed from its group"),
     .meaning = TR("Processing one batch took longer than max.poll.interval.ms. The consumer's commit "
                   "then fails, so the group reads the same records again."),
     .fix = TR("Lower max.poll.records or raise max.poll.interval.ms in the consumer."),
     .impact = Impact::Problem},

    {.id = "member-timed-out",
     .patterns = {"has failed, removing it from the group", "because the member session expired",
                  "Heartbeat session expired", "on heartbeat expiration", "Consumer group session timed out",
                  "removed dynamic members who haven't joined", "UNKNOWN_MEMBER_ID",
                  "coordinator is not aware of this member", "ILLEGAL_GENERATION",
                  "Specified group generation id is not valid", "Broker: Unknown member", "UnknownMemberId"},
     .versions = "0.9+",
     .title = TR("A consumer stopped sending heartbeats and was removed from its group"),
     .meaning = TR("The consumer crashed, was paused or lost its connection for session.timeout.ms. "
                   "Each removal makes the group rebalance, which interrupts consumption."),
     .fix = TR("Look for restarts and long pauses in that consumer's log, or raise its session.timeout.ms and "
               "max.poll.interval.ms."),
     .impact = Impact::Problem,
     .runEffect = RunEffect::Transient},

    {.id = "group-refuses-member",
     .patterns = {"InconsistentGroupProtocolException", "INCONSISTENT_GROUP_PROTOCOL", "Inconsistent group protocol",
                  "FencedInstanceIdException", "FENCED_INSTANCE_ID", "UnreleasedInstanceIdException",
                  "supported protocols are incompatible", "another consumer with the same group.instance.id"},
     .versions = "0.9+",
     .title = TR("A consumer conflicts with another member of its group"),
     .meaning =
         TR("The members have no assignment strategy in common, or two of them have the same group.instance.id."),
     .fix = TR("Give each application its own group.id. Give the members of a group the same "
               "partition.assignment.strategy, and each member its own group.instance.id."),
     .impact = Impact::Problem},

    {.id = "group-limit",
     .patterns = {"InvalidSessionTimeout", "INVALID_SESSION_TIMEOUT", "Invalid session timeout",
                  "session timeout is not within the range", "GroupMaxSizeReachedException", "GROUP_MAX_SIZE_REACHED"},
     .versions = "0.9+",
     .title = TR("The broker's limits keep a consumer out of its group"),
     .meaning = TR("The consumer's session.timeout.ms is not between group.min.session.timeout.ms and "
                   "group.max.session.timeout.ms, or the group has reached group.max.size."),
     .fix = TR("Change the consumer's setting, or that limit on the brokers."),
     .impact = Impact::Problem},

    {.id = "offsets-unstable",
     .patterns = {"still have unstable offsets", "UNSTABLE_OFFSET_COMMIT", "There are unstable offsets"},
     .versions = "2.5+",
     .title = TR("A consumer is waiting for offsets in an open transaction"),
     .meaning = TR("The consumer cannot start until the transaction that committed its offsets ends. If "
                   "that takes longer than transaction.timeout.ms, the transaction is hanging."),
     .fix = TR("Run seglens check on the coordinator's log directory to find hanging transactions."),
     .impact = Impact::Problem,
     .runEffect = RunEffect::Transient},

    {.id = "transaction-still-ending",
     .patterns = {"CONCURRENT_TRANSACTIONS", "another concurrent operation on the same transaction"},
     .versions = "0.11+",
     .title = TR("A producer is waiting for its previous transaction to end"),
     .meaning = TR("A short wait is normal. If it persists, the coordinator cannot write the "
                   "transaction marker to one of the transaction's partitions."),
     .fix = TR("Look for partitions without a leader or below min.insync.replicas in kafka-topics --describe, "
               "including __transaction_state."),
     .impact = Impact::Problem,
     .runEffect = RunEffect::Transient},

    // request-timed-out matches such lines too, but as a Waiting row it is tried later.
    {.id = "commit-timed-out",
     .patterns = {"Offset commit failed on partition *timed out", "Offset commit failed*REQUEST_TIMED_OUT",
                  "expired before successfully committing offsets"},
     .versions = "0.10+",
     .title = TR("Offset commits time out"),
     .meaning = TR("A commit waits for all in-sync replicas of its __consumer_offsets partition. The coordinator "
                   "or one of its followers is slow or cut off."),
     .fix = TR("Look at the load and the ISR changes of those brokers. Commit less often, or raise "
               "offsets.commit.timeout.ms."),
     .impact = Impact::Problem,
     .runEffect = RunEffect::Transient},

    {.id = "coordinator-loading",
     .patterns = {"COORDINATOR_LOAD_IN_PROGRESS", "CoordinatorLoadInProgress", "Coordinator load in progress",
                  "The coordinator is loading", "coordinator is still loading",
                  "still loading offsets after a leader change"},
     .versions = "0.9+",
     .findings = {.ids = "compaction-pending"},
     .title = TR("The coordinator is still loading its groups or transactions"),
     .meaning = TR("This is normal for a few seconds after a leader change. Loading takes minutes if "
                   "log compaction has stopped and __consumer_offsets has grown large."),
     .fix = TR("Check log.cleaner.enable and log-cleaner.log, and run seglens check on the log directory."),
     .impact = Impact::Problem,
     .runEffect = RunEffect::Transient},

    {.id = "no-coordinator",
     .patterns = {"Sent auto-creation request for *__consumer_offsets",
                  "Sent auto-creation request for *__transaction_state", "COORDINATOR_NOT_AVAILABLE",
                  "CoordinatorNotAvailable", "The coordinator is not available", "Coordinator not available",
                  "Group coordinator not available", "NOT_COORDINATOR", "Broker: Not coordinator",
                  "This is not the correct coordinator", "while awaiting InitProducerId",
                  "Timeout expired while initializing transactional state", "not coordinated by this broker",
                  "Marking the coordinator *dead", "Group coordinator *is unavailable or invalid", "NotCoordinator"},
     .versions = "0.9+",
     .findings = {.ids = "setting-offsets-replicas described-unavailable"},
     .title = TR("No coordinator is available for groups or transactions"),
     .meaning = TR("The __consumer_offsets or __transaction_state partition for the group or "
                   "transaction has no reachable leader, or loads slowly because it is not compacted. "
                   "It is also possible that the topic cannot be created with 3 replicas."),
     .fix = TR("Check that this internal topic has running, reachable leaders and is being compacted. "
               "If it is missing in a cluster of one or two brokers, lower "
               "offsets.topic.replication.factor, transaction.state.log.replication.factor and "
               "transaction.state.log.min.isr."),
     .impact = Impact::Problem,
     .runEffect = RunEffect::Transient},

    {.id = "transaction-timed-out",
     .patterns = {"Completed rollback of ongoing transaction for transactionalId {name}",
                  "Completed rollback ongoing transaction of transactionalId: {name}"},
     .versions = "0.11+",
     .title = TR("The coordinator aborted a transaction that timed out"),
     .meaning = TR("The transaction was open for longer than the producer's transaction.timeout.ms. The producer is "
                   "fenced at its next request, as if another producer had the same transactional.id."),
     .fix = TR("If the producer did not crash, make it commit sooner, or raise its "
               "transaction.timeout.ms up to transaction.max.timeout.ms."),
     .impact = Impact::Problem},

    {.id = "transaction-refused",
     .patterns = {"InvalidTxnStateException", "INVALID_TXN_STATE", "InvalidPidMappingException",
                  "INVALID_PRODUCER_ID_MAPPING", "The transaction timeout is larger than the maximum",
                  "transactional operation in an invalid state", "not currently assigned to its transactional id",
                  "INVALID_TRANSACTION_TIMEOUT"},
     .versions = "0.11+",
     .title = TR("The coordinator refuses a transaction"),
     .meaning = TR("The transaction has timed out, its transactional.id has expired, or transaction.timeout.ms "
                   "exceeds the broker's transaction.max.timeout.ms."),
     .fix = TR("Create a new producer. Set transaction.timeout.ms above its longest transaction, but no higher "
               "than transaction.max.timeout.ms."),
     .impact = Impact::Writes},

    {.id = "producer-timed-out",
     .patterns = {"Expiring {n} record(s) for {dir}", "Failed to update metadata after",
                  "not present in metadata after", "Local: Message timed out",
                  "Failed to allocate *within the configured max blocking time"},
     .versions = "0.9+",
     .title = TR("A producer gave up waiting for the cluster"),
     .meaning = TR("The topic does not exist, its leader cannot be reached at its advertised address, or the producer "
                   "sends records faster than the cluster accepts them. These records may not have been stored."),
     .fix = TR("Look up the leader with kafka-topics --describe, and check that the client can reach its "
               "address in advertised.listeners."),
     .impact = Impact::Writes},

    {.id = "no-committed-offset",
     .patterns = {"Found no committed offset for partition {dir}", "NoOffsetForPartitionException"},
     .versions = "0.9+",
     .title = TR("A group has no committed offset"),
     .meaning = TR("The group is new or has never committed, or its offsets have expired. It starts according "
                   "to auto.offset.reset (by default at the log end) and skips the earlier records."),
     .fix = TR("Set auto.offset.reset=earliest to read the earlier records. seglens groups shows "
               "whether the group had offsets before."),
     .impact = Impact::Note},

    {.id = "read-failed",
     .patterns = {"Error processing fetch *on partition {dir}",
                  "Received exception when fetching the next record from {dir}", "Local: Bad message format"},
     .versions = "0.8+",
     .findings = {.traits = Trait::CorruptLog | Trait::OffsetIndex, .ids = "batch-undecodable legacy-inner-crc"},
     .title = TR("A partition cannot be read at some offset"),
     .meaning = TR("The consumer or follower retries the same offset and makes no progress. A segment or its index "
                   "may be corrupt."),
     .fix = TR("Run seglens check on the leader's files."),
     .impact = Impact::Wrapper},

    {.id = "broker-internal-error",
     .patterns = {"Unknown server error while fetching offset {offset}", "UnknownServerException",
                  "Unknown error fetching data for topic-partition", "The server experienced an unexpected error",
                  "Unknown broker error", "Unexpected (unknown?) server error", "Error: UNKNOWN_SERVER_ERROR"},
     .versions = "0.8+",
     .title = TR("A request failed inside the broker"),
     .meaning = TR("The client is not told why. Only the broker's server log has the exception."),
     .fix = TR("Run seglens check on the server.log from that time. Take it from the partition's "
               "leader, the coordinator or the controller."),
     .impact = Impact::Wrapper},

    {.id = "request-timed-out",
     .patterns = {"RequestTimedOutError", "REQUEST_TIMED_OUT", "The request timed out", "Broker: Request timed out",
                  "Timed out *Request in flight", "Disconnecting from node {n} due to request timeout",
                  "TimeoutException: Timeout of {n}ms expired", "Timeout expired while fetching topic metadata"},
     .versions = "0.9+",
     .title = TR("A broker does not answer in time"),
     .meaning = TR("The broker is overloaded, paused or waiting for a slow follower, or it cannot be "
                   "reached with this address and security.protocol."),
     .fix = TR("If no request succeeds, check advertised.listeners and security.protocol. Otherwise "
               "read that broker's server log and GC log for this time."),
     .impact = Impact::Waiting,
     .runEffect = RunEffect::Transient},

    // A rebalance is a Wrapper because its cause is another message, such as poll-too-slow.
    {.id = "group-rebalances",
     .patterns = {"Preparing to rebalance group {name}", "REBALANCE_IN_PROGRESS", "RebalanceInProgress",
                  "group is rebalancing", "group is already rebalancing", "Group rebalance in progress"},
     .versions = "0.11+",
     .title = TR("Rebalances interrupt a consumer group"),
     .meaning =
         TR("A group rebalances whenever a member joins, leaves or changes its subscription. Constant rebalances mean "
            "that members are restarting, exceeding max.poll.interval.ms or subscribing to different topics."),
     .fix = TR("The coordinator's server log gives the reason for each rebalance. Keep consumers open "
               "between polls, and give each application its own group.id."),
     .impact = Impact::Wrapper,
     .runEffect = RunEffect::Transient},
};

} // namespace

std::span<const LogMessage> clientMessages()
{
    return kClientMessages;
}

} // namespace core
