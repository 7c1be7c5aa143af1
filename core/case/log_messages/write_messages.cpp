// The log messages about writes and topics that a broker refuses, in the words of the broker and of its clients.
// The limits on the size of a fetch, and on the settings of a client's topics, are here too.
//
// log_messages.h explains the columns, and why a specific row must stand before a general one.

#include "core/case/log_messages/message_rows.h"

namespace core {

namespace {

Text requiredReplicas(const LogValues& values)
{
    return sentenceIfLogged(TR("min.insync.replicas is %1."), arg::number, values.numbers.find(Quantity::MinIsr));
}

CORE_TABLE LogMessage kWriteMessages[] = {
    {.id = "not-enough-replicas",
     .patterns = {"is insufficient to satisfy the min.isr requirement of {n:minIsr}",
                  "Number of insync replicas for partition *below required minimum", "NotEnoughReplicas",
                  "NOT_ENOUGH_REPLICAS", "fewer in-sync replicas than required", "Broker: Not enough in-sync replicas",
                  "written to insufficient number of in-sync replicas"},
     .versions = "0.8.2+",
     .findings = {.ids = "topic-min-isr-unreachable setting-min-isr"},
     .title = TR("Fewer replicas are in sync than min.insync.replicas requires"),
     .meaning = TR("The leader rejects writes with acks=all. Followers are down or behind, or the topic has fewer "
                   "replicas than the setting requires."),
     .fix = TR("Start or check the brokers that are missing from the partition's ISR. If the topic "
               "has too few replicas, add some or lower its min.insync.replicas, which makes "
               "acknowledged writes less durable."),
     .fixEffect = FixEffect::StartsBroker,
     .impact = Impact::Writes,
     .detail = requiredReplicas},

    // This row must come before group-not-stored and record-too-large, whose words are in the same entry.
    {.id = "group-too-large",
     .patterns = {"Appending metadata message for group*RecordTooLarge",
                  "Appending metadata message for group*RecordBatchTooLarge"},
     .versions = "0.10+",
     .title = TR("A group cannot form, because its assignment is too large for __consumer_offsets"),
     .meaning = TR("All members and their partitions are stored in one record. When that write fails, the group "
                   "rebalances again."),
     .fix = TR("Raise max.message.bytes for __consumer_offsets, or reduce the number of members and "
               "subscriptions in the group."),
     .impact = Impact::Problem},

    {.id = "group-not-stored",
     .patterns = {"when storing group assignment", "Appending metadata message for group",
                  "Failed to persist metadata for group"},
     .versions = "0.10+",
     .title = TR("A group's assignment cannot be written to __consumer_offsets"),
     .meaning =
         TR("The group rebalances again after each failed write. Either its __consumer_offsets partition has too "
            "few in-sync replicas or a slow follower, or the assignment exceeds that topic's max.message.bytes."),
     .fix = TR("Compare Replicas and Isr of __consumer_offsets in kafka-topics --describe, and read the server "
               "logs of the followers. For a very large group, raise that topic's max.message.bytes."),
     .impact = Impact::Problem,
     .runEffect = RunEffect::Transient},

    // This row must come before replication-factor-too-high, which takes any number of brokers.
    {.id = "no-broker-alive",
     .patterns = {"Number of alive brokers '0'", "larger than available brokers: 0",
                  "All brokers are currently fenced"},
     .versions = "0.8+",
     .title = TR("The cluster has no available brokers"),
     .meaning = TR("No broker has registered yet, or the controller cannot reach the brokers at their "
                   "advertised addresses. For a few seconds at startup this is normal."),
     .fix = TR("Make advertised.listeners reachable from the broker itself, including from inside its container. If "
               "a tool with --zookeeper prints this error, give it the same chroot path as zookeeper.connect."),
     .impact = Impact::Unavailable},

    {.id = "replication-factor-too-high",
     .patterns = {"larger than available brokers", "The target replication factor of",
                  "does not meet the required replication factor", "InvalidReplicationFactorException",
                  "InvalidReplicationFactorError", "INVALID_REPLICATION_FACTOR"},
     .versions = "0.8+",
     .findings = {.ids = "setting-offsets-replicas"},
     .title = TR("A topic needs more replicas than there are brokers"),
     .meaning = TR("The topic cannot be created. If it is __consumer_offsets or __transaction_state, "
                   "groups or transactions cannot find their coordinator."),
     .fix = TR("Start the missing brokers. In a cluster of one or two brokers, lower "
               "offsets.topic.replication.factor, transaction.state.log.replication.factor and "
               "transaction.state.log.min.isr. For a _confluent topic, lower its confluent.*.replication.factor."),
     .fixEffect = FixEffect::StartsBroker,
     .impact = Impact::Unavailable},

    {.id = "fetch-size-too-small",
     .patterns = {"whose size is larger than the fetch size", "is greater than replica.fetch.max.bytes",
                  "Found a message larger than the maximum fetch size"},
     .versions = "0.8–0.10.0",
     .title = TR("A batch is larger than the fetch size"),
     .meaning =
         TR("An old consumer or follower never gets past a batch that exceeds its fetch size. The batch is intact."),
     .fix = TR("Raise max.partition.fetch.bytes, fetch.message.max.bytes or replica.fetch.max.bytes to the "
               "topic's max.message.bytes."),
     .impact = Impact::Reads},

    // This row must come before record-too-large.
    {.id = "batch-exceeds-segment",
     .patterns = {"RecordBatchTooLargeException", "RECORD_LIST_TOO_LARGE", "larger than the configured segment size",
                  "larger than configured server segment size", "exceeds the maximum configured segment size"},
     .versions = "0.8.2+",
     .title = TR("A batch is larger than a whole segment"),
     .meaning = TR("The topic's segment.bytes is below its max.message.bytes, and a batch must fit into one "
                   "segment. The broker logs nothing for this."),
     .fix = TR("Raise the topic's segment.bytes above max.message.bytes, or send smaller batches."),
     .impact = Impact::Writes},

    {.id = "record-too-large",
     .patterns = {"RecordTooLargeException", "MessageSizeTooLargeException", "MessageSizeTooLargeError",
                  "MESSAGE_TOO_LARGE", "Message size too large",
                  "larger than the max message size the server will accept", "which exceeds the maximum configured"},
     .versions = "0.8+",
     .title = TR("A batch exceeds the size limit"),
     .meaning = TR("The batch is larger than the topic's max.message.bytes, the broker's message.max.bytes or the "
                   "producer's own limit."),
     .fix = TR("Send smaller or compressed batches, or raise both the topic's max.message.bytes and the "
               "producer's max.request.size."),
     .impact = Impact::Writes},

    // This row must come before record-invalid, which is the general rejection.
    {.id = "record-without-key",
     .patterns = {"Compacted topic cannot accept message without key"},
     .versions = "0.9+",
     .title = TR("A compacted topic rejects records without a key"),
     .meaning = TR("Log compaction keeps the last record of each key, so every record needs one."),
     .fix = TR("Give every record a key, or set cleanup.policy=delete on the topic. With that policy, "
               "retention deletes old records."),
     .impact = Impact::Writes},

    // This row is only about timestamps, despite its id, which users see and which therefore stays.
    {.id = "record-rejected",
     .patterns = {"is out of range. The timestamp should be within", "InvalidTimestampException", "INVALID_TIMESTAMP",
                  "timestamp of the message is out of acceptable range", "Broker: Invalid timestamp"},
     .versions = "0.9+",
     .title = TR("The timestamp of a record is too far from the broker's time"),
     .meaning = TR("The timestamp must be within message.timestamp.before.max.ms and "
                   "message.timestamp.after.max.ms. Since Kafka 4.0 the latter defaults to one hour."),
     .fix = TR("Check the clocks, and make sure that the producer's timestamps are in milliseconds. If "
               "the timestamps are intentional, raise that limit on the topic."),
     .impact = Impact::Writes},

    {.id = "record-invalid",
     .patterns = {"Broker failed to validate record", "This record has failed the validation on broker",
                  "records have been rejected"},
     .versions = "0.11+",
     .title = TR("The broker rejects a record as invalid"),
     .meaning = TR("Usually the topic is compacted and the record has no key. An invalid timestamp, an "
                   "invalid sequence number or failed schema validation causes the same error."),
     .fix = TR("Check that the producer's keys suit the topic's cleanup.policy. Newer clients and "
               "brokers give the reason in the exception."),
     .impact = Impact::Writes},

    {.id = "invalid-topic-name",
     .patterns = {"InvalidTopicException", "INVALID_TOPIC_EXCEPTION", "Broker: Invalid topic",
                  "collides with existing topic", "operation on an invalid topic"},
     .versions = "0.8+",
     .title = TR("A topic name is not allowed"),
     .meaning =
         TR("A topic name can have up to 249 ASCII letters, digits, dots, dashes and underscores. Two names must "
            "not differ only in dots and underscores. Clients may not write to Kafka's internal topics."),
     .fix = TR("Correct the name in the client. Look for spaces, quotes and commas around it."),
     .impact = Impact::Problem},

    {.id = "policy-violation",
     .patterns = {"PolicyViolationException", "POLICY_VIOLATION", "Broker: Policy violation",
                  "do not satisfy the configured policy"},
     .versions = "0.10.2+",
     .title = TR("A cluster policy forbids the request"),
     .meaning = TR("A plug-in or a managed service limits topics, settings or writes. Kafka itself "
                   "gives this error for a request to delete records from a compacted topic."),
     .fix = TR("Read the rest of the message, and compare the request with the limits of the service."),
     .impact = Impact::Problem},

    {.id = "unknown-producer-id",
     .patterns = {"UnknownProducerIdException", "UNKNOWN_PRODUCER_ID", "could not locate the producer metadata",
                  "Found no record of producerId", "Broker: Unknown Producer Id"},
     .versions = "0.11+",
     .title = TR("The leader has no state for this producer ID"),
     .meaning =
         TR("The producer state expired, or retention deleted the producer's last batch. No stored record is corrupt."),
     .fix = TR("Create a new producer; clients of Kafka 2.5 and later recover by themselves. For producers "
               "that write rarely, raise producer.id.expiration.ms and retention.ms."),
     .impact = Impact::Writes},

    {.id = "producer-fenced",
     .patterns = {"ProducerFencedException", "InvalidProducerEpochException", "PRODUCER_FENCED",
                  "INVALID_PRODUCER_EPOCH", "Producer attempted to produce with an old epoch",
                  "Producer attempted an operation with an old epoch",
                  "There is a newer producer with the same transactionalId", "has been fenced by a newer instance"},
     .versions = "0.11+",
     .title = TR("The producer was fenced"),
     .meaning = TR("Another producer uses the same transactional.id, or the coordinator aborted a transaction that "
                   "exceeded transaction.timeout.ms."),
     .fix =
         TR("Give each running producer its own transactional.id, and commit sooner or raise transaction.timeout.ms."),
     .impact = Impact::Writes},

    {.id = "topic-must-be-compacted",
     .patterns = {"is required to have 'cleanup.policy=compact'", "retention policy of the schema topic"},
     .versions = "Connect, Schema Registry",
     .title = TR("An application's state topic is not compacted"),
     .meaning = TR("The application keeps its state in this topic and refuses to start, because retention would "
                   "delete that state. The topic was probably created automatically."),
     .fix = TR("Set cleanup.policy=compact on the topic with kafka-configs. Records that retention has already "
               "deleted do not come back."),
     .impact = Impact::Problem},

    {.id = "append-failed",
     .patterns = {"Error processing append operation on partition {dir}"},
     .versions = "0.8+",
     .title = TR("The leader rejected a write"),
     .meaning = TR("The producer got an error for this batch. The exception names the reason."),
     .fix = TR("If only one producer is affected, check its client library and compression. "
               "Otherwise check the files of the affected partition."),
     .impact = Impact::Wrapper},
};

} // namespace

std::span<const LogMessage> writeMessages()
{
    return kWriteMessages;
}

} // namespace core
