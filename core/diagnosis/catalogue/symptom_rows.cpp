// Catalogue rows of intact partitions that behave otherwise than their users expect. All of them are notes.
// In core/diagnosis/topics, group_progress_check.cpp raises group-*, client_check.cpp raises partition-skew, and
// kept_data_check.cpp raises most others. Those about producers come from core/diagnosis/producers/producer_habits.cpp.

#include "core/diagnosis/catalogue/check_row.h"

namespace core {

namespace {

constexpr const char* kSymptomSection = "internal topics 4";
constexpr FactSpec kSymptomGroup = {"group", FactKind::Name, TR("Group")};
constexpr FactSpec kSymptomCommitted = {"committedOffset", FactKind::LogOffset, TR("Committed offset")};
constexpr FactSpec kSymptomOffset = {"offset", FactKind::LogOffset, TR("Offset")};
constexpr FactSpec kSymptomRecords = {"records", FactKind::Count};

CORE_TABLE CheckRow kSymptomRows[] = {
    {.info = {"group-not-advancing", Depth::Walk, TR("Group makes no progress"),
              TR("The group's consumers are active and have records to read, but its committed offset "
                 "stays the same. After each rebalance they start at that offset again."),
              kSymptomSection},
     .traits = Trait::Symptom,
     .facts = {kSymptomGroup,
               kSymptomCommitted,
               {"lag", FactKind::Count},
               {"time", FactKind::Duration},
               {"rebalances", FactKind::Count},
               {"bytes", FactKind::Size},
               kSymptomOffset},
     .text = {.message = {TR("Group {group} has committed offset {committedOffset} of {dir} again and "
                             "again for {time}, with a lag of {lag}.")},
              .fix = {.how = TR(
                          "Check the consumer's log for a record that it keeps retrying, or for a paused partition.")}},
     .variants =
         {{.variant = "transaction",
           .message = {TR("Group {group} is at offset {committedOffset} of {dir}, where a transaction has been "
                          "open for {time}. read_committed consumers wait there, with a lag of {lag}.")},
           .fix = {.how = TR("If that wait is too long, find the transaction's producer with seglens "
                             "txns and make it commit sooner.")}},
          {.variant = "large",
           .message = {TR(
               "Group {group} is at offset {committedOffset} of {dir}, with a lag of {lag}. The batch at that offset "
               "is {bytes}, far larger than the others, and may exceed the fetch size of an old client.")},
           .fix = {.how = TR(
                       "Raise max.partition.fetch.bytes or fetch.message.max.bytes in the consumer above that size.")}},
          {.variant = "gap",
           .message = {TR(
               "Group {group} has been at offset {committedOffset} of {dir} for {time}, with a lag of {lag}. "
               "Log compaction removed that offset, and some clients get stuck at such a gap.")},
           .fix = {.how = TR("Update the group's client library, or stop the group and reset it to "
                             "offset {offset}. That reset skips no records.")}},
          {.variant = "rebalances",
           .message = {TR("Group {group} has rebalanced {rebalances} times in {time} without getting past offset "
                          "{committedOffset} of {dir}, so it reads the same records again. Its lag is {lag}.")},
           .fix = {.how = TR("Unless its consumers crash at that offset, lower max.poll.records or "
                             "raise max.poll.interval.ms.")}}}},
    {.info = {"group-went-back", Depth::Walk, TR("Committed offset went back"),
              TR("The coordinator accepts any offset from a group member, even one below the last "
                 "committed offset. The records in between are then processed again."),
              kSymptomSection},
     .traits = Trait::Symptom,
     .facts = {kSymptomGroup, kSymptomCommitted, kSymptomOffset, {"committedAt", FactKind::Time, TR("Committed at")}},
     .text = {.message = {TR("Group {group} went back from offset {offset} to {committedOffset} of "
                             "{dir} at {committedAt}, so it reads those records again.")},
              .fix = {.how = TR("Check the consumers' logs around that time for a seek, an offset "
                                "reset, or a late commit after a rebalance.")}},
     .variants = {{.variant = "from-outside",
                   .message = {TR("Group {group} was rewound from offset {offset} to {committedOffset} "
                                  "of {dir} at {committedAt}, while it had no members.")},
                   .fix = {.how = TR("If nobody reset the group, look for a tool or a consumer with "
                                     "assign() that uses the same group.id.")}}}},
    {.info = {"group-skipped-to-end", Depth::Walk, TR("Group skipped to the log end"),
              TR("If retention deletes the offset of a group, its consumers fall back to "
                 "auto.offset.reset. By default they skip to the log end, past records that still "
                 "exist."),
              kSymptomSection},
     .traits = Trait::Symptom,
     .lesson = 8,
     .facts = {kSymptomGroup,
               kSymptomCommitted,
               kSymptomOffset,
               {"committedAt", FactKind::Time, TR("Committed at")},
               {"logStart", FactKind::LogOffset, TR("Log start offset")},
               {"records", FactKind::Count, TR("Records")}},
     .text = {.message = {TR("Group {group} probably skipped from offset {offset} to {committedOffset} "
                             "of {dir} at {committedAt}, because its offset had been deleted. {records} "
                             "of those records can still be read, from offset {logStart} on.")},
              .fix = {.how = TR("If the group needs them, export them or reset it to offset {logStart} "
                                "before retention deletes them too. Set auto.offset.reset=earliest in "
                                "its consumers.")}}},
    {.info = {"group-lag", Depth::Walk, TR("Largest lag of a group"),
              TR("The lag is the distance from the committed offset of a group to the end of the "
                 "partition. It matters if it keeps growing."),
              kSymptomSection},
     .traits = Trait::Routine | Trait::Overview,
     .facts = {kSymptomGroup,
               kSymptomCommitted,
               {"lag", FactKind::Count},
               {"committedAt", FactKind::Time, TR("Committed at")}},
     .text = {.message = {TR("Group {group} has the largest lag: {lag} on {dir}. It reached offset "
                             "{committedOffset} at {committedAt}.")},
              .fix = {.how = TR("If the lag grows, check the consumer's log. seglens groups lists all offsets.")}},
     .variants = {{.variant = "stopped",
                   .message = {TR("Group {group} has the largest lag: {lag} on {dir}. It has no running "
                                  "consumer, and reached offset {committedOffset} at {committedAt}.")}}}},
    {.info = {"group-idle-members", Depth::Walk, TR("More consumers than partitions"),
              TR("Within a group, each partition is read by one consumer. Any additional consumers stay idle."),
              kSymptomSection},
     .facts = {kSymptomGroup, {"members", FactKind::Count}, {"topic", FactKind::Name}, {"partitions", FactKind::Count}},
     .text = {.message = {TR("Group {group} has {members} consumers, but the partition count of {topic} "
                             "is {partitions}, so some consumers get no records.")},
              .fix = {.how = TR("Add partitions to share the work. If each consumer needs all records, "
                                "give each its own group.id.")}}},
    {.info = {"group-lag-is-markers", Depth::Walk, TR("Lag without unread records"),
              TR("A transaction marker takes an offset, but consumers never receive it. A client that "
                 "commits the offset after its last record therefore always shows a lag."),
              kSymptomSection},
     .facts = {kSymptomGroup, kSymptomCommitted, {"lag", FactKind::Count}},
     .text = {.message = {TR("Group {group} shows a lag of {lag} on {dir}, but it has read every record. Only "
                             "transaction markers follow its committed offset, {committedOffset}.")},
              .fix = {.how = TR(
                          "Allow for this in lag alerts, or have the application commit the consumer's position().")}}},
    {.info =
         {"group-behind-cleaner", Depth::Walk, TR("Log compaction overtook a group"),
          TR("The log cleaner does not wait for consumers. A lagging consumer gets only the last record of each key."),
          kSymptomSection},
     .traits = Trait::Symptom,
     .facts = {kSymptomGroup, kSymptomCommitted, kSymptomOffset, {"removed", FactKind::Count}},
     .text = {.message = {TR("Group {group} probably missed records of {dir}. Log compaction removed {removed} "
                             "records between its committed offset {committedOffset} and offset {offset}.")},
              .fix = {.how = TR("If the group needs every record, raise min.compaction.lag.ms above the "
                                "group's longest delay, or use a topic that is not compacted.")}}},
    {.info = {"partition-skew", Depth::Walk, TR("One partition gets most records"),
              TR("A producer chooses the partition by the key, unless the application specifies a "
                 "partition. With few distinct keys, only a few partitions and consumers get records."),
              kSymptomSection},
     .facts = {{"percent"}, {"partitions", FactKind::Count}, {"keyPercent"}},
     .text = {.message = {TR("{dir} received {percent}% of the records in the topic's {partitions} partitions "
                             "found here. In a sample, {keyPercent}% of the records have the same key.")},
              .fix =
                  {.how = TR(
                       "Use more varied keys, or no key if order does not matter. Adding partitions will not help.")}},
     // No single key explains the skew, which leaves the producers' choice of partition.
     .variants = {{.variant = "chosen",
                   .message = {TR("{dir} received {percent}% of the records in the topic's {partitions} "
                                  "partitions found here. The skew is not caused by a single key.")},
                   .fix = {.how = TR("Unless the other partitions are newer, check the producer's "
                                     "partitioner and whether the producer specifies a partition.")}}}},
    {.info = {"retention-size-exceeded", Depth::Walk, TR("Partition far above retention.bytes"),
              TR("retention.bytes deletes a segment only if the rest of the partition would still be at "
                 "or above the limit. The setting applies only if cleanup.policy includes delete."),
              kSymptomSection},
     .traits = Trait::Symptom | Trait::DependsOnSettings,
     .facts = {{"bytes", FactKind::Size, TR("Log size")},
               {"limit", FactKind::Size},
               {"segmentBytes", FactKind::Size},
               {"topic", FactKind::Name},
               {"topicBytes", FactKind::Size},
               {"partitions", FactKind::Count},
               {"most", FactKind::Size},
               kSymptomOffset},
     .text = {.message = {TR("{dir} holds {bytes} although retention.bytes is {limit}. Retention "
                             "deletes only whole segments, and segment.bytes is {segmentBytes}.")},
              .fix = {.how = TR("Set the topic's segment.bytes well below retention.bytes.")}},
     .variants = {{.variant = "per-partition",
                   .message = {TR("Topic {topic} holds {topicBytes} here although retention.bytes is {limit}. Each "
                                  "of its {partitions} partitions can hold that much plus a segment of "
                                  "{segmentBytes}, so the topic can reach {most}. The largest partition is {dir}.")},
                   .fix = {.how = TR("Set retention.bytes to the size that you want for the topic, divided "
                                     "by its number of partitions. Set segment.bytes well below that.")}},
                  {.variant = "uncommitted",
                   .message = {TR("{dir} holds {bytes} although retention.bytes is {limit}. Retention "
                                  "stops at the high watermark, which is still at offset {offset}.")},
                   .fix = {.how = TR(
                               "Find the follower that is not fetching. Producers with acks=1 do not wait for it.")}},
                  {.variant = "compacted",
                   .message = {TR("{dir} holds {bytes} although retention.bytes is {limit}. That limit "
                                  "does not apply with cleanup.policy=compact, which keeps every key.")},
                   .fix = {.how = TR("Delete old keys with tombstones. Set cleanup.policy=compact,delete "
                                     "only if you can afford to lose their last values.")}}}},
    {.info = {"deleted-keys-stay", Depth::Walk, TR("Deleted keys stay in a compacted topic"),
              TR("Only a null value deletes a key. The log cleaner never touches the active segment. It "
                 "removes the key's values first, and the tombstone only in a later pass."),
              kSymptomSection},
     .traits = Trait::Symptom | Trait::DependsOnSettings,
     .facts = {kSymptomRecords,
               kSymptomOffset,
               {"time", FactKind::Duration},
               {"limit", FactKind::Duration},
               {"bytes", FactKind::Size}},
     .text = {.message = {TR("The tombstone at offset {offset} of {dir} is {time} old, although delete.retention.ms is "
                             "{limit}. It is removed only after its segment has rolled and been compacted twice.")},
              .fix = {.how = TR("Lower segment.ms and keep producing records. An idle partition does "
                                "not roll, and versions before Kafka 3.1 do not compact it again.")}},
     .variants =
         {// KAFKA-8522
          {.variant = "merged",
           .message = {TR(
               "The tombstone at offset {offset} of {dir} is {time} old, although "
               "delete.retention.ms is {limit}. Before Kafka 3.1, the cleaner takes the age from "
               "the segment, and merges newer records into that as long as they fit.")},
           .fix = {.how = TR("Lower segment.bytes to below {bytes}, the size of that segment, and keep "
                             "producing records. It must stay above the largest batch of the producers.")}},
          {.variant = "not-null",
           .message = {TR(
               "{dir} has no tombstones, so log compaction keeps all its keys. It does have {records} "
               "values that are empty or the text \"null\", the first at offset {offset}.")},
           .fix = {.how = TR("If those values are meant to delete their keys, make the producer "
                             "or its serializer send a real null value.")}}}},
    {.info = {"repartition-not-purged", Depth::Walk, TR("Repartition topic is not purged"),
              TR("A repartition topic has unlimited retention, because Kafka Streams deletes its records "
                 "once it has processed them. If those requests fail, the topic grows until the disk is "
                 "full."),
              kSymptomSection},
     .traits = Trait::Symptom,
     .facts = {kSymptomGroup,
               kSymptomCommitted,
               {"bytes", FactKind::Size, TR("Size of the processed segments")},
               {"command", FactKind::Name, TR("Command")}},
     .text = {.message = {TR("Group {group} has processed {bytes} of {dir}, but Kafka Streams has not "
                             "purged those records, and retention never deletes them.")},
              .fix = {.how =
                          TR("Give the application the Delete permission on its repartition topics. To free the space "
                             "now, run kafka-delete-records for this partition with offset {committedOffset}.")}}},
    {.info = {"producers-short-lived", Depth::Walk, TR("A new producer for every batch"),
              TR("Each idempotent producer gets its own ID, and the broker keeps the state of every ID in "
                 "memory until it expires. Many short-lived producers can fill the heap and slow down "
                 "startup."),
              kSymptomSection},
     .traits = Trait::Symptom,
     .facts = {{"producers", FactKind::Count, TR("Producer IDs with one batch")}},
     .text = {.message = {TR("{producers} producer IDs wrote only one batch each to {dir}, and the broker "
                             "keeps every ID in its heap until it expires.")},
              .cause = TR("An application creates a new producer for each message or flush."),
              .fix = {.how = TR("Make the application reuse one producer, or set "
                                "enable.idempotence=false in it. From Kafka 3.4 on, a lower "
                                "producer.id.expiration.ms frees the memory sooner.")}}},
    {.info = {"txn-long-aborted-run", Depth::Walk, TR("Long run of aborted records"),
              TR("A read_committed consumer fetches aborted records and drops them. Over a long run it "
                 "returns nothing although it has a lag, and some clients do not advance there."),
              kSymptomSection},
     .traits = Trait::Symptom,
     .facts = {{"firstOffset", FactKind::LogOffset, TR("First offset")},
               {"lastOffset", FactKind::LogOffset, TR("Last offset")},
               {"records", FactKind::Count, TR("Aborted records")},
               kSymptomOffset},
     .text = {.message = {TR("All {records} records at offsets {firstOffset} to {lastOffset} of {dir} are "
                             "aborted, so read_committed consumers get nothing there and can seem "
                             "stuck.")},
              .cause = TR("A transactional producer aborted again and again, or aborted a large "
                          "transaction."),
              .fix = {.how = TR("If a group stays within these offsets, update its client library, or "
                                "stop it and reset this partition with kafka-consumer-groups "
                                "--reset-offsets --to-offset {offset}. That skips no committed "
                                "record.")}}},
};

} // namespace

std::span<const CheckRow> symptomRows()
{
    return kSymptomRows;
}

} // namespace core
