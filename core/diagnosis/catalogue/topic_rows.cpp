// Catalogue rows of groups, topic owners, record formats and log compaction.
// These files in core/diagnosis/topics raise them:
//   group_check.cpp          group-*, share-records-archived
//   owner_check.cpp          topic-owner-settings, topic-state-deleted
//   value_format_check.cpp   record-poison
//   compaction_check.cpp     compaction-pending
//   client_check.cpp         topic-min-isr-unreachable, topic-seems-empty, compaction-removed-records
//   moved_keys_check.cpp     keys-moved

#include <algorithm>

#include "core/diagnosis/catalogue/check_row.h"

namespace core {

namespace {

constexpr const char* kMismatchCause =
    TR("The producer serialized the value with one schema but wrote the ID of a different schema.");
constexpr const char* kTopicSection = "internal topics 4";

constexpr FactSpec kTopicGroup = {"group", FactKind::Name, TR("Group")};
constexpr FactSpec kTopicCommitted = {"committedOffset", FactKind::LogOffset, TR("Committed offset")};
constexpr FactSpec kTopicCommittedAt = {"committedAt", FactKind::Time, TR("Committed at")};
constexpr FactSpec kTopicCommand = {"command", FactKind::Words, TR("Command")};
constexpr FactSpec kTopicPartition = {"partition", FactKind::Name, TR("Partition")};
constexpr FactSpec kTopicPartitions = {"partitions", FactKind::Count, TR("Partitions")};
constexpr FactSpec kTopicOffset = {"offset", FactKind::LogOffset, TR("Offset")};
constexpr FactSpec kTopicKeys = {"keys", FactKind::Count, TR("Distinct keys read")};
constexpr FactSpec kTopicOwner = {"owner", FactKind::Words, TR("Application")};
constexpr FactSpec kTopicRequired = {"required", FactKind::Name, TR("Required settings")};
constexpr FactSpec kTopicRetention = {"retention", FactKind::Duration, TR("Retention time")};
constexpr FactSpec kTopicExpiresAt = {"expiresAt", FactKind::Time, TR("Last record expires at")};

constexpr const char* kTopicResets =
    TR("Consumers fall back to auto.offset.reset: by default they skip to the log end.");
/// For a group that is known to reset to the earliest offset (group_findings.h).
constexpr FindingText kTopicToEarliest = {
    .variant = "to-earliest",
    .inService = TR("Kafka Streams and Connect sinks then start again at the earliest offset.")};
constexpr StepSpec kTopicConfirmOwner = {
    TR("Confirm that {owner} uses {topic}, and check the topic's settings."),
    "kafka-configs.sh --bootstrap-server HOST:PORT --describe --all --entity-type topics --entity-name {topic}"};
constexpr const char* kTopicAutoCreated = TR("The topic was created automatically or by hand, not by its application.");

CORE_TABLE CheckRow kTopicRows[] = {
    {.info = {"group-offset-beyond-end", Depth::Walk, TR("Committed offset beyond the log end"),
              TR("The group's lag is negative. Its consumers reset their position or, once the log has "
                 "grown past the offset, silently skip the records below it."),
              kTopicSection},
     .facts = {kTopicGroup,
               kTopicCommitted,
               kTopicCommittedAt,
               kTopicCommand,
               {"logEnd", FactKind::LogOffset, TR("Log end offset")},
               {"firstMissing", FactKind::LogOffset, TR("First missing offset")},
               {"lastMissing", FactKind::LogOffset, TR("Last missing offset")},
               {"lastProcessed", FactKind::LogOffset},
               {"lastOffset", FactKind::LogOffset}},
     .text = {.message = {TR("Group {group} committed offset {committedOffset}, but {dir} ends at "
                             "{logEnd}. The log was probably truncated after the commit.")},
              .inService = kTopicResets,
              .fix = {.how = TR("Stop the group and reset it to the first record that it has not "
                                "processed (kafka-consumer-groups.sh --reset-offsets).")},
              .consequence = {TR("Group {group} can skip new records of {dir}.")}},
     .variants =
         {kTopicToEarliest,
          // The commit is for an earlier topic, or is older than the first record of the log.
          {.variant = "recreated",
           .message = {TR("Group {group} committed offset {committedOffset}, but {dir} ends at "
                          "{logEnd}. The log was probably lost, or the topic was recreated.")},
           .cause = TR("The offset was committed at {committedAt} for an earlier log with the same name."),
           .fix = {.how = TR("Stop group {group} and reset it to the earliest offset.")}},
          // The group has read records that the log no longer has.
          {.variant = "lost",
           .message = {TR("Group {group} has reached offset {committedOffset}, but {dir} ends at "
                          "{logEnd}. Offsets {firstMissing} to {lastMissing} were truncated after the "
                          "group had read them.")},
           .consequence = {TR_N("{dir} has lost at least %n records, and group {group} can skip new ones."),
                           "{dir} has lost at least %n record, and group {group} can skip new ones."}},
          // The log has grown past the committed offset since.
          {.variant = "rewritten",
           .message = {TR("Log recovery truncated {dir} to offset {firstMissing} after group {group} had committed "
                          "offset {committedOffset}. New records have those offsets now, and the group skips them.")}},
          // Another replica may be ahead, or the files may have been copied from a running broker.
          {.variant = "may-lag",
           .message = {TR(
               "Group {group} committed offset {committedOffset}, but this replica of {dir} ends at {logEnd}.")},
           .fix = {.how = TR("Reset the group only if the leader's log also ends below {committedOffset}.")}},
          // This is the only replica, it was closed cleanly, and the commit is not known to be a consumer's.
          {.variant = "set-by-hand",
           .message = {TR("Group {group} committed offset {committedOffset}, but the only replica of "
                          "{dir} ends at {logEnd}. Reset the group, or it can skip new records.")}},
          {.variant = "graylog",
           .message = {TR("graylog2-committed-read-offset has offset {lastProcessed}, but the last "
                          "message of {dir} has offset {lastOffset}.")},
           .cause = TR("The journal lost its end in a crash, or its segments were deleted."),
           .inService = TR("Graylog skips new messages up to that offset, without an error."),
           .fix = {.how = TR("Stop Graylog, and write {lastOffset} into graylog2-committed-read-offset. "
                             "If Graylog has run since, write the offset of the last message that it "
                             "has processed.")},
           .consequence = {TR("Graylog skips new messages until its journal has passed offset "
                              "{lastProcessed}.")}},
          // Unlike a consumer, a share group does not fall back to auto.offset.reset.
          {.variant = "share",
           .message = {TR("Share group {group} has reached offset {committedOffset}, but {dir} ends at "
                          "{logEnd}.")},
           .inService = TR("The group skips new records below that offset, without an error."),
           .fix = {.how = TR("Stop share group {group} and reset it to the first record that it has not "
                             "processed (kafka-share-groups.sh --reset-offsets).")}}}},
    {.info = {"group-offset-below-start", Depth::Walk, TR("Committed offset below the log start"),
              TR("Records were deleted before the group committed past them. A fetch at the committed "
                 "offset fails with OFFSET_OUT_OF_RANGE."),
              kTopicSection},
     .lesson = 8,
     .facts = {kTopicGroup,
               kTopicCommitted,
               kTopicCommittedAt,
               kTopicCommand,
               {"logStart", FactKind::LogOffset, TR("Log start offset")},
               {"lastMissed", FactKind::LogOffset}},
     .text =
         {.message = {TR("Group {group} committed offset {committedOffset}, but {dir} starts at {logStart}. Offsets "
                         "{committedOffset} to {lastMissed} were probably deleted before it read them.")},
          .cause = TR("Retention or a DeleteRecords request deleted records while the group was slow or stopped."),
          .inService = kTopicResets,
          .fix = {.how = TR("If the running cluster shows the same offsets, stop the group and "
                            "reset it to the earliest offset.")},
          .consequence = {TR(
              "Group {group} missed offsets {committedOffset} to {lastMissed} of {dir}, which have been deleted.")}},
     .variants = {kTopicToEarliest,
                  {.variant = "graylog",
                   .message = {TR("Graylog's next offset is {committedOffset}, but {dir} starts at "
                                  "{logStart}.")},
                   .cause = TR("The journal's retention deleted messages before Graylog had processed "
                               "them."),
                   .inService = TR("Graylog goes on with the first message of the journal."),
                   .fix = {.how = TR("Raise message_journal_max_size or message_journal_max_age, and "
                                     "find out why Graylog fell behind.")},
                   .consequence = {TR("Graylog missed offsets {committedOffset} to {lastMissed} of its "
                                      "journal, which have been deleted.")}},
                  // The topic's settings are unknown, but its files suggest that the log starts in tiered storage.
                  {.variant = "maybe-tiered",
                   .message = {TR(
                       "Group {group} committed offset {committedOffset}, but the local log of {dir} starts at "
                       "{logStart}. The group can still read the earlier offsets only if tiered storage has them.")},
                   .inService = TR(
                       "Otherwise, consumers fall back to auto.offset.reset: by default they skip to the log end."),
                   .consequence = {TR("Group {group} may have missed offsets {committedOffset} to "
                                      "{lastMissed} of {dir}, which are not in the local log.")}}}},
    {.info = {"group-blocked", Depth::Walk, TR("Group is stuck on corrupt data"),
              TR("A consumer fails on a corrupt batch and fetches the same offset again. This continues "
                 "until the partition is repaired or the group is moved past the batch."),
              kTopicSection},
     .facts = {kTopicGroup,
               kTopicCommitted,
               kTopicCommand,
               {"nextGoodOffset", FactKind::LogOffset, TR("Base offset of the next valid batch")},
               {"lastSkipped", FactKind::LogOffset},
               {"otherGroups", FactKind::Name}},
     .text = {.message = {TR("Group {group} is stuck there, at offset {committedOffset}. The first valid "
                             "offset after the corrupt data is {nextGoodOffset}.")},
              .fix = {.how = TR("Repair the partition. The group then continues by itself.")}},
     .variants =
         {// The batch only has a wrong CRC, so the broker can find the offset after it.
          {.variant = "skip",
           .steps =
               {{TR("If group {group} cannot wait for the repair, stop it and reset it to offset {nextGoodOffset}."),
                 "{command}",
                 TR("The records at offsets {committedOffset} to {lastSkipped}, but only for this "
                    "group, which skips them.")}}},
          {.variant = "skip-several",
           .steps = {{TR("If group {group} cannot wait for the repair, stop it and reset it to offset "
                         "{nextGoodOffset}. The same goes for {otherGroups}."),
                      "{command}",
                      TR("The records at offsets {committedOffset} to {lastSkipped}, but only for this "
                         "group, which skips them.")}}}}},
    {.info = {"group-may-be-blocked", Depth::Walk, TR("Group may be stuck before corrupt data"),
              TR("Some clients, such as Sarama, reject a whole fetch response if one of its batches is "
                 "corrupt. They stop up to one fetch before that batch."),
              kTopicSection},
     .facts = {kTopicGroup, kTopicCommitted, {"corruptOffset", FactKind::LogOffset, TR("First corrupt offset")}},
     .text = {.message = {TR("Group {group} may be stuck at offset {committedOffset}, because a fetch "
                             "from there includes the corrupt data at offset {corruptOffset}.")},
              .fix = {.how = TR("Repair the partition. The group then continues by itself.")}}},
    {.info = {"group-offsets-expired", Depth::Walk, TR("Expired group offsets"),
              TR("The coordinator removes the offsets of an inactive group after "
                 "offsets.retention.minutes. The old values stay in the log until it is compacted."),
              kTopicSection},
     .facts = {kTopicGroup,
               kTopicPartition,
               kTopicCommitted,
               {"removedAt", FactKind::Time, TR("Removed at")},
               kTopicCommand,
               {"resumed", FactKind::LogOffset},
               {"idle", FactKind::Duration}},
     .text = {.message = {TR("The offsets of group {group} probably expired: offset {committedOffset} "
                             "of {partition} was removed at {removedAt}, {idle} after its commit.")},
              .cause =
                  TR("The group was inactive for longer than offsets.retention.minutes, or its offsets were deleted."),
              .inService = kTopicResets,
              .fix = {.how = TR("To resume where the group stopped, reset the group to the expired offsets "
                                "that seglens groups lists. Increase offsets.retention.minutes.")},
              .consequence = {TR("Group {group} lost its position in {partition} while it was inactive.")},
              .steps = {{TR("Look up the group's current offsets."), "seglens groups {logDir}", "", StepSpec::Groups},
                        {TR("If the group should continue at offset {committedOffset} instead, stop it "
                            "and reset it. Do the same for its other partitions."),
                         "{command}"},
                        {TR("On the brokers, set offsets.retention.minutes to more than the longest "
                            "time that a group stays inactive.")}}},
     .variants = {kTopicToEarliest,
                  {.variant = "started-over",
                   .inService = TR("With no committed offset, the consumers fell back to auto.offset.reset."),
                   .consequence = {TR("Group {group} lost its offsets and is rereading {partition}: it went "
                                      "back from offset {committedOffset} to {resumed} or below.")}}}},
    {.info = {"group-never-committed", Depth::Walk, TR("Group without committed offsets"),
              TR("A group without committed offsets falls back to auto.offset.reset every time it "
                 "starts. This is expected only if the application stores its position elsewhere."),
              kTopicSection},
     .facts = {kTopicGroup, {"generation", FactKind::Number, TR("Generation")}, {"stops", FactKind::Count}},
     .text =
         {.message = {TR("Group {group} reached generation {generation} without a committed offset.")},
          .cause = TR(
              "enable.auto.commit is false and the application does not commit, or it stops before its first commit."),
          .inService = kTopicResets,
          .fix = {.how = TR("Unless the application stores its position elsewhere, make it commit its "
                            "offsets. To read the skipped records, set auto.offset.reset=earliest.")},
          .consequence = {TR("Group {group} probably loses its position at every restart.")},
          .confirm = {TR("Confirm that the application of group {group} does not store its offsets "
                         "elsewhere, as Flink and Spark do.")}},
     .variants = {{.variant = "restarted",
                   .message = {TR("Group {group} ran {stops} times and never committed an offset, so it "
                                  "probably misses the records produced between runs.")}},
                  kTopicToEarliest}},
    {.info = {"group-offsets-orphaned", Depth::Walk, TR("Group offsets in the wrong partition"),
              TR("A group's coordinator is determined by the hash of the group ID, modulo the partition count "
                 "of __consumer_offsets. Offsets do not move when that count changes (KAFKA-14418)."),
              kTopicSection},
     .facts = {kTopicGroup,
               kTopicPartition,
               kTopicCommitted,
               kTopicPartitions,
               {"coordinatorPartition", FactKind::Name, TR("Coordinator partition")}},
     .text =
         {.message = {TR(
              "__consumer_offsets now has {partitions} partitions, so group {group} is looked up in "
              "{coordinatorPartition}. Its earlier offsets are in {dir} ({partition} at {committedOffset}).")},
          .cause = TR("Partitions were added to __consumer_offsets."),
          .inService = kTopicResets,
          .fix = fixByStart(
              {.how = TR(
                   "Restart each broker that has not been restarted since the partitions were added. To resume where "
                   "the group left off, stop it and reset it to the offsets that seglens groups lists as Orphaned.")}),
          .consequence = {TR("Group {group} no longer finds its committed offsets.")}},
     // No cluster metadata gives the partition count of __consumer_offsets.
     .variants = {{.variant = "inferred",
                   .message = {TR("Group {group} now uses {coordinatorPartition}, but its earlier offsets are in {dir} "
                                  "({partition} at {committedOffset}). The partition count has probably changed.")}}}},
    {.info =
         {"groups-partly-read", Depth::Walk, TR("Groups not fully checked"),
          TR("A check reads only part of large internal topics. Groups that have not written recently can be missed."),
          kTopicSection},
     .text = {.message = {TR("Only part of {dir} was read for the group checks.")},
              .cause = TR("The internal topic exceeds the check's size limit."),
              .fix = {.how = TR("Run seglens groups to read all of it.")}}},
    {.info = {"share-records-archived", Depth::Walk, TR("Share group gave up on records"),
              TR("A share group archives a record that reaches the delivery count limit or is rejected. "
                 "The record stays in the topic but is not delivered to that group again."),
              kTopicSection},
     .facts = {kTopicGroup,
               kTopicPartition,
               {"offsets", FactKind::Words, TR("Archived offsets")},
               {"deliveries", FactKind::Count, TR("Delivery attempts")},
               {"updatedAt", FactKind::Time}},
     .text = {.message = {TR("Share group {group} archived offsets {offsets} of {partition} after up to "
                             "{deliveries} delivery attempts (as of {updatedAt}).")},
              .cause = TR("Consumers released or rejected the records, or did not acknowledge them in time."),
              .inService = TR("Archived records are not delivered to this group again."),
              .fix = {.how = TR("Fix the consumer, then produce these records again or reset the share "
                                "group. seglens groups lists the archived offsets.")}}},
    {.info = {"topic-owner-settings", Depth::Walk, TR("Wrong settings for an application's topic"),
              TR("Kafka Connect, Debezium, Kafka Streams, Schema Registry and MirrorMaker keep state in topics that "
                 "need specific settings. The application is inferred from the topic name or the first records."),
              kTopicSection},
     .traits = Trait::DependsOnSettings,
     .facts = {kTopicOwner, kTopicRequired, kTopicRetention, kTopicExpiresAt, kTopicPartitions, kTopicCommand},
     .text = {.message = {TR(
                  "{dir} probably belongs to {owner} and needs {required}, which is not set for the topic.")},
              .cause = kTopicAutoCreated,
              .fix = {.how = TR("Set {required} on the topic.")},
              .consequence = {TR("{owner} can fail or lose state because of the settings of {topic}.")},
              .steps = {{TR("Set {required} on each topic in this command. First confirm which application uses it, "
                            "since only its name or its records suggest that."),
                         "{command}"}}},
     .variants = {{.variant = "expires-by-default",
                   .message = {TR(
                       "{dir} probably belongs to {owner} and needs {required}. If the broker has the default "
                       "retention.ms, it deletes the records after {retention} (assumed).")}},
                  {.variant = "expires",
                   .message = {TR("{dir} probably belongs to {owner} and needs {required}. Retention now deletes its "
                                  "records after {retention}; the last one expires at {expiresAt}.")}},
                  {.variant = "partitions",
                   .message = {TR("{dir} probably belongs to {owner} and needs a single partition, but "
                                  "the topic has at least {partitions}.")},
                   .fix = {.how = TR("Stop the application and move its records to a topic with one partition.")},
                   .confirm = kTopicConfirmOwner}}},
    {.info = {"topic-state-deleted", Depth::Walk, TR("Application state was deleted"),
              TR("The application rebuilds its state by reading this topic from the beginning, but the oldest records "
                 "have been deleted. The application is inferred from the topic name or the first records."),
              kTopicSection},
     .traits = Trait::DependsOnSettings,
     .facts = {kTopicOwner,
               kTopicRequired,
               kTopicRetention,
               kTopicExpiresAt,
               kTopicCommand,
               {"lastDeleted", FactKind::LogOffset, TR("Last deleted offset")}},
     .text = {.message = {TR("{dir} probably belongs to {owner}, which needs its old records. Offsets 0 "
                             "to {lastDeleted} have been deleted.")},
              .cause = kTopicAutoCreated,
              .consequence = {TR("{owner} has probably lost state that it kept in {topic}.")},
              .confirm = kTopicConfirmOwner},
     .variants =
         {{.variant = "expires-by-default",
           .message = {TR(
               "{dir} probably belongs to {owner}, which needs its old records. Offsets 0 to {lastDeleted} have been "
               "deleted, and the rest follows after {retention} (assumed).")}},
          {.variant = "expires",
           .message = {TR(
               "{dir} probably belongs to {owner}, which needs its old records. Offsets 0 to {lastDeleted} have been "
               "deleted, and retention ({retention}) will delete the rest by {expiresAt}.")}},
          // The deleted records are an application's state, not a schema history.
          {.variant = "state",
           .fix = {.how = TR("Retention keeps deleting older state. Before you restore what the "
                             "application is missing, set {required} on the topic. A running process may hold the "
                             "only copy, so export its state before a restart.")}},
          // The deleted records are a connector's schema history.
          {.variant = "history",
           .fix = {.how = TR(
                       "The history has to be rebuilt: with snapshot.mode=recovery if no schema changed since the "
                       "connector stopped, otherwise with a new snapshot. Before that, set {required} on the topic.")}},
          // Records were deleted, but the settings are right by now.
          {.variant = "corrected",
           .fix = {.how = TR("Retention is unlimited now. If the connector reports a missing history, "
                             "rebuild it or take a new snapshot.")}}}},
    {.info = {"record-poison", Depth::Walk, TR("Record in an unexpected format"),
              TR("A value does not match its schema, or its format differs from the values around it. A deserializer "
                 "fails on it, for example with \"Unknown magic byte\", and the consumer retries the same offset."),
              kTopicSection},
     .facts = {kTopicOffset,
               kTopicGroup,
               kTopicCommitted,
               kTopicCommand,
               {"schemaId", FactKind::Number, TR("Schema ID")},
               {"valuePosition", FactKind::Byte, TR("Position in the value")},
               {"nextOffset", FactKind::LogOffset}},
     .text = {.cause = TR("A producer that uses a different serializer, such as the console producer."),
              .fix = {.how = TR("Fix the producer, and let consumers handle or skip such records (in "
                                "Kafka Connect: errors.tolerance=all with a dead letter queue).")},
              .consequence = {TR("Consumers probably fail on record {offset} of {dir}.")},
              .confirm = {TR("Look at the record, and confirm in a consumer's log that it cannot be deserialized."),
                          "seglens find {dirPath} --offset {offset}"}},
     // One variant says what is wrong with the record. Its name ends in -stuck if a group waits there.
     .variants = {{.variant = "json",
                   .message = {TR("Record {offset} is plain JSON among records with schema ID {schemaId}. "
                                  "Consumers probably fail on it.")}},
                  {.variant = "no-schema",
                   .message = {TR("Record {offset} has no schema ID, unlike the records with ID {schemaId} next "
                                  "to it. Consumers probably fail on it.")}},
                  {.variant = "json-stuck",
                   .message = {TR("Record {offset} is plain JSON among records with schema ID {schemaId}. It "
                                  "probably blocks group {group}, which is at offset {committedOffset}.")}},
                  {.variant = "no-schema-stuck",
                   .message = {TR("Record {offset} has no schema ID, unlike the records with ID {schemaId} next to it. "
                                  "It probably blocks group {group}, which is at offset {committedOffset}.")}},
                  {.variant = "not-json-stuck",
                   .message = {TR("Record {offset} is not a JSON object or array, unlike the records next to it. It "
                                  "probably blocks group {group}, which is at offset {committedOffset}.")}},
                  {.variant = "unframed",
                   .message = {TR("Record {offset} has no schema ID, while the records next to it "
                                  "decode with the registered schema {schemaId}.")}},
                  {.variant = "unframed-stuck",
                   .message = {TR("Record {offset} has no schema ID, while the records next to it "
                                  "decode with the registered schema {schemaId}. Group {group} is at "
                                  "offset {committedOffset}.")}},
                  {.variant = "mismatch",
                   .message = {TR("Record {offset} does not match its schema {schemaId} at position "
                                  "{valuePosition} of the value.")},
                   .cause = kMismatchCause},
                  {.variant = "mismatch-stuck",
                   .message = {TR("Record {offset} does not match its schema {schemaId} at position "
                                  "{valuePosition} of the value. Group {group} is at offset "
                                  "{committedOffset}.")},
                   .cause = kMismatchCause},
                  // Added if a registered schema proves that the record cannot be decoded.
                  {.variant = "proven",
                   .consequence = {TR("Consumers cannot deserialize record {offset} of {dir}.")},
                   .confirm = {""}},
                  // Added to "skip" if the record is proven to be undecodable.
                  {.variant = "proven-skip",
                   .consequence = {TR("Group {group} is stuck on record {offset} of {dir}, which cannot "
                                      "be deserialized.")}},
                  // Added if a group waits at the record.
                  {.variant = "skip",
                   .fix = {.how = TR("To skip it, stop group {group} and reset it to offset {nextOffset}.")},
                   .consequence = {TR("Group {group} is probably stuck on record {offset} of {dir}.")}}}},
    {.info = {"compaction-pending", Depth::Walk, TR("Log not compacted yet"),
              TR("The log cleaner compacts only closed segments below the last stable offset, and only when the "
                 "dirty ratio is high enough. Until then consumers see several records for a key."),
              kTopicSection},
     .traits = Trait::DependsOnSettings,
     .lesson = 9,
     .facts = {{"records", FactKind::Count, TR("Records read")},
               kTopicKeys,
               kTopicOffset,
               {"rollsAt", FactKind::Time, TR("Rolls after")},
               {"cleanableAt", FactKind::Time, TR("Cleanable from")},
               {"segmentBytes", FactKind::Size},
               {"segments", FactKind::Count},
               {"dirtyPercent"},
               {"minPercent"},
               {"minLag", FactKind::Duration},
               {"producerId"},
               {"segment", FactKind::LogOffset}},
     .text = {.message = {TR("The partition has {records} records for {keys} keys. The uncompacted ones "
                             "are in the active segment, which is never compacted.")},
              .cause = TR("Log compaction runs in the background, not when a record is written."),
              .fix = {.how = TR(
                          "To compact sooner, lower segment.ms or max.compaction.lag.ms and write another record.")}},
     .variants =
         {{.variant = "rolls",
           .message = {TR(
               "The partition has {records} records for {keys} keys, because the active segment is never compacted. It "
               "rolls on the first write after {rollsAt}, or on reaching {segmentBytes}.")}},
          {.variant = "rolls-by-default",
           .message = {TR(
               "The partition has {records} records for {keys} keys, because the active segment is never compacted. It "
               "rolls on the first write after segment.ms (7 days, assumed), or on reaching {segmentBytes}.")}},
          {.variant = "ratio",
           .message = {TR("The partition has {records} records for {keys} keys. Its dirty ratio is "
                          "{dirtyPercent}%, and compaction starts only above {minPercent}%.")},
           .fix = {.how = TR("To compact sooner, lower min.cleanable.dirty.ratio or max.compaction.lag.ms.")}},
          {.variant = "lag",
           .message = {TR("The partition has {records} records for {keys} keys, because "
                          "min.compaction.lag.ms ({minLag}) delays compaction until {cleanableAt}.")},
           .fix = {.how = TR("To compact sooner, lower min.compaction.lag.ms.")}},
          {.variant = "disabled",
           .message = {TR("The partition has {records} records for {keys} keys, because the log cleaner is disabled.")},
           .cause = "",
           .fix = {.how = TR("Set log.cleaner.enable=true, and log.cleaner.threads to at least 1.")}},
          {.variant = "corrupt",
           .message = {TR("The partition has {records} records for {keys} keys. The log cleaner "
                          "probably fails on segment {segment}, which is corrupt or unreadable.")},
           .cause = "",
           .fix = {.how = TR("Repair that segment. The log cleaner tries again after a restart.")}},
          {.variant = "transaction",
           .message = {TR("The partition has {records} records for {keys} keys. Compaction stops at "
                          "offset {offset}, where producer {producerId} has an open transaction.")},
           .cause = "",
           .fix = {.how = TR("Run seglens txns to see whether the coordinator will end the transaction.")}},
          {.variant = "stalled",
           .message = {TR(
               "The partition has {records} records for {keys} keys. The log cleaner has probably stopped: it "
               "is at offset {offset}, although compaction has been due since {cleanableAt}.")},
           .cause = "",
           .fix =
               fixByStart({.how = TR("Fix the cause, then restart the broker to restart the log cleaner. If the "
                                     "cleaner's offset map was too small, increase log.cleaner.dedupe.buffer.size.")}),
           .confirm = {TR("Confirm that log-cleaner.log ends with an error, or that "
                          "log.cleaner.enable is false.")}},
          // Applied over "stalled" if the sign is a backlog of segments, and not the time that has passed.
          {.variant = "backlog",
           .message = {TR("The partition has {records} records for {keys} keys. The log cleaner is still at offset "
                          "{offset}, although {segments} segments have rolled since compaction became due.")},
           .cause = ""},
          // Added if the cause makes this a problem, not a note.
          {.variant = "grows", .consequence = {TR("{dir} keeps growing because it is no longer compacted.")}},
          // The same for __consumer_offsets.
          {.variant = "offsets-grow",
           .consequence = {TR("Groups take longer and longer to load, because {dir} is no longer compacted.")}}}},
    {.info = {"topic-min-isr-unreachable", Depth::Walk, TR("Fewer replicas than min.insync.replicas"),
              TR("Before Kafka 3.7, a partition with fewer replicas than min.insync.replicas rejects "
                 "every write with acks=all. Group coordinators always write with acks=all."),
              kTopicSection},
     .traits = Trait::DependsOnSettings,
     .facts = {{"topic", FactKind::Name},
               {"minIsr", FactKind::Number, TR("Minimum in-sync replicas")},
               {"replicas", FactKind::Count, TR("Replicas")},
               kTopicCommand},
     .text = {.message = {TR("{topic} has a replication factor of {replicas}, but min.insync.replicas is "
                             "{minIsr}.")},
              .cause = TR("min.insync.replicas was raised without adding replicas."),
              .inService = TR("Writes fail with NOT_ENOUGH_REPLICAS."),
              .fix = {.how = TR("Lower min.insync.replicas of {topic} to {replicas}. If there are "
                                "enough brokers, add replicas afterwards and raise the setting again.")},
              .consequence = {TR("Producers with acks=all cannot write to {topic}.")}},
     // The topic is __consumer_offsets.
     .variants = {{.variant = "offsets",
                   .consequence = {TR(
                       "No group can join or commit offsets, so consumers in groups receive no records.")}},
                  // No cluster metadata has the topic, so its replication factor comes from the settings.
                  {.variant = "by-settings",
                   .message = {TR("{topic} is created with a replication factor of {replicas} "
                                  "(offsets.topic.replication.factor), but min.insync.replicas is {minIsr}.")},
                   .confirm = {TR("Confirm the replication factor and min.insync.replicas of {topic}."),
                               "kafka-topics.sh --bootstrap-server HOST:PORT --describe --topic {topic}"}}}},
    {.info = {"topic-seems-empty", Depth::Walk, TR("No records to consume"),
              TR("Consumers do not receive transaction markers or records below the log start offset. A "
                 "partition can therefore look empty to them although its files contain data."),
              kTopicSection},
     .lesson = 8,
     .facts = {{"logStart", FactKind::LogOffset, TR("Log start offset")},
               {"logEnd", FactKind::LogOffset},
               {"bytes", FactKind::Size, TR("Log size")}},
     .text =
         {.message = {TR("{dir} has {bytes} on disk, but all its records are below the log start offset, {logStart}.")},
          .cause = TR("A DeleteRecords request, for example from kafka-delete-records.sh or an admin tool's purge."),
          .fix = {.how = TR("If the records are needed, copy {dir} now: the next retention check "
                            "deletes its files. The option --include-deleted of seglens records still lists them.")},
          .consequence = {TR("Consumers see {dir} as empty because its records were deleted on request.")}},
     .variants = {{.variant = "markers",
                   .message = {TR("From its log start offset {logStart} to its log end offset {logEnd}, {dir} "
                                  "has only transaction markers and empty batches.")},
                   .cause = TR("Retention or log compaction removed the records."),
                   .fix = {.how = TR("Nothing to do.")},
                   .consequence = {TR(
                       "Consumers get no records from {dir}, although its start and end offsets differ.")}},
                  {.variant = "emptied",
                   .message = {TR("{dir} is empty: all its records, up to the log start offset "
                                  "{logStart}, have been deleted.")},
                   .cause = TR("Retention or a DeleteRecords request. Retention deletes even the last "
                               "segment once its newest record is older than retention.ms."),
                   .fix = {.how = TR("To keep records longer, raise the topic's retention.ms.")},
                   .consequence = {TR("All records of {dir} have been deleted.")}}}},
    {.info = {"compaction-removed-records", Depth::Walk, TR("Compaction has removed most records"),
              TR("Log compaction keeps only the last record of each key. This suits a topic that stores "
                 "state, but a topic that stores events loses its history."),
              kTopicSection},
     .lesson = 9,
     .facts = {{"removed", FactKind::Count, TR("Removed records")},
               {"written", FactKind::Count, TR("Offsets since the log start")}},
     .text = {.message = {TR("Compaction removed {removed} of the {written} records of {dir}.")},
              .cause = TR("cleanup.policy includes compact, and later records have the same keys."),
              .inService = TR("That is what a compacted topic is for. A topic whose consumers need every record "
                              "would have cleanup.policy=delete.")},
     .variants = {{.variant = "inferred",
                   .message = {TR("{removed} of the {written} offsets of {dir} have no record, probably "
                                  "because of compaction.")},
                   .cause = TR("The topic's cleanup.policy is unknown, but only compaction leaves "
                               "this many gaps between intact batches.")}}},
    {.info = {"keys-moved", Depth::Walk, TR("Keys moved to other partitions"),
              TR("Adding partitions changes which partition a key is written to, but existing records "
                 "are not moved. Consumers can see a key's records out of order, and compaction never "
                 "removes its last value from the old partition."),
              kTopicSection},
     .facts = {{"earlierPartitions", FactKind::Count, TR("Earlier partition count")},
               kTopicPartitions,
               {"movedKeys", FactKind::Count, TR("Moved keys")},
               kTopicKeys,
               kTopicOffset},
     .text = {.message = {TR(
                  "The topic probably grew from {earlierPartitions} to {partitions} partitions: {movedKeys} of "
                  "the {keys} keys in {dir} up to offset {offset} now go to another partition.")},
              .cause = TR("Partitions were added to a topic with keyed records."),
              .fix = {.how = TR("If per-key ordering matters, consume the old records first. For a "
                                "compacted topic, copy the latest value of each key to a new topic.")},
              .consequence = {TR("Consumers of {topic} can see the records of a key out of order.")},
              .confirm = {TR("Confirm that partitions were added, and that the producers use the default "
                             "partitioner.")}}},
};

} // namespace

std::span<const CheckRow> topicRows()
{
    return kTopicRows;
}

} // namespace core
