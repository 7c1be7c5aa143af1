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
    CORE_TEXT("core", "The producer serialized the value with one schema but wrote the ID of a different schema.");
constexpr const char* kTopicSection = "internal topics 4";

constexpr FactSpec kTopicGroup = {"group", FactKind::Name, CORE_TEXT("core", "Group")};
constexpr FactSpec kTopicCommitted = {"committedOffset", FactKind::LogOffset, CORE_TEXT("core", "Committed offset")};
constexpr FactSpec kTopicCommittedAt = {"committedAt", FactKind::Time, CORE_TEXT("core", "Committed at")};
constexpr FactSpec kTopicCommand = {"command", FactKind::Words, CORE_TEXT("core", "Command")};
constexpr FactSpec kTopicPartition = {"partition", FactKind::Name, CORE_TEXT("core", "Partition")};
constexpr FactSpec kTopicPartitions = {"partitions", FactKind::Count, CORE_TEXT("core", "Partitions")};
constexpr FactSpec kTopicOffset = {"offset", FactKind::LogOffset, CORE_TEXT("core", "Offset")};
constexpr FactSpec kTopicKeys = {"keys", FactKind::Count, CORE_TEXT("core", "Distinct keys read")};
constexpr FactSpec kTopicOwner = {"owner", FactKind::Words, CORE_TEXT("core", "Application")};
constexpr FactSpec kTopicRequired = {"required", FactKind::Name, CORE_TEXT("core", "Required settings")};
constexpr FactSpec kTopicRetention = {"retention", FactKind::Duration, CORE_TEXT("core", "Retention time")};
constexpr FactSpec kTopicExpiresAt = {"expiresAt", FactKind::Time, CORE_TEXT("core", "Last record expires at")};

constexpr const char* kTopicResets =
    CORE_TEXT("core", "Consumers fall back to auto.offset.reset: by default they skip to the log end.");
/// For a group that is known to reset to the earliest offset (group_findings.h).
constexpr FindingText kTopicToEarliest = {
    .variant = "to-earliest",
    .inService = CORE_TEXT("core", "Kafka Streams and Connect sinks then start again at the earliest offset.")};
constexpr StepSpec kTopicConfirmOwner = {
    CORE_TEXT("core", "Confirm that {owner} uses {topic}, and check the topic's settings."),
    "kafka-configs.sh --bootstrap-server HOST:PORT --describe --all --entity-type topics --entity-name {topic}"};
constexpr StepSpec kTopicVerifyGroup = {
    CORE_TEXT("core", "Once group {group} runs again, verify that its committed offsets advance.")};
constexpr StepSpec kTopicVerifyOwner = {
    CORE_TEXT("core", "Verify that {owner} has all its state. A running process may hold the only copy, so export the "
                      "state before a restart.")};
constexpr const char* kTopicAutoCreated =
    CORE_TEXT("core", "The topic was created automatically or by hand, not by its application.");

CORE_TABLE CheckRow kTopicRows[] = {
    {.info = {"group-offset-beyond-end", Depth::Walk, CORE_TEXT("core", "Committed offset beyond the log end"),
              CORE_TEXT("core", "The group's lag is negative. Its consumers reset their position or, once the log has "
                                "grown past the offset, silently skip the records below it."),
              kTopicSection},
     .facts = {kTopicGroup,
               kTopicCommitted,
               kTopicCommittedAt,
               kTopicCommand,
               {"logEnd", FactKind::LogOffset, CORE_TEXT("core", "Log end offset")},
               {"firstMissing", FactKind::LogOffset, CORE_TEXT("core", "First missing offset")},
               {"lastMissing", FactKind::LogOffset, CORE_TEXT("core", "Last missing offset")},
               {"lastProcessed", FactKind::LogOffset},
               {"lastOffset", FactKind::LogOffset}},
     .verify = kTopicVerifyGroup,
     .text = {.message = {CORE_TEXT("core", "Group {group} committed offset {committedOffset}, but {dir} ends at "
                                            "{logEnd}. The log was probably truncated after the commit.")},
              .inService = kTopicResets,
              .fix = {.how = CORE_TEXT("core", "Stop the group and reset it to the first record that it has not "
                                               "processed (kafka-consumer-groups.sh --reset-offsets).")},
              .consequence = {CORE_TEXT("core", "Group {group} can skip new records of {dir}.")}},
     .variants =
         {kTopicToEarliest,
          // The commit is for an earlier topic, or is older than the first record of the log.
          {.variant = "recreated",
           .message = {CORE_TEXT("core", "Group {group} committed offset {committedOffset}, but {dir} ends at "
                                         "{logEnd}. The log was probably lost, or the topic was recreated.")},
           .cause =
               CORE_TEXT("core", "The offset was committed at {committedAt} for an earlier log with the same name."),
           .fix = {.how = CORE_TEXT("core", "Stop group {group} and reset it to the earliest offset.")}},
          // The group has read records that the log no longer has.
          {.variant = "lost",
           .message = {CORE_TEXT(
               "core",
               "Group {group} has reached offset {committedOffset}, but {dir} ends at "
               "{logEnd}. Offsets {firstMissing} to {lastMissing} were truncated after the "
               "group had read them.")},
           .consequence = {CORE_TEXT_N("core", "{dir} has lost %n records, and group {group} can skip new ones."),
                           "{dir} has lost %n record, and group {group} can skip new ones."}},
          // Another replica may be ahead, or the files may have been copied from a running broker.
          {.variant = "may-lag",
           .message = {CORE_TEXT(
               "core",
               "Group {group} committed offset {committedOffset}, but this replica of {dir} ends at {logEnd}.")},
           .fix = {.how = CORE_TEXT("core",
                                    "Reset the group only if the leader's log also ends below {committedOffset}.")}},
          // This is the only replica, it was closed cleanly, and the commit is not known to be a consumer's.
          {.variant = "set-by-hand",
           .message = {CORE_TEXT("core", "Group {group} committed offset {committedOffset}, but the only replica of "
                                         "{dir} ends at {logEnd}. Reset the group, or it can skip new records.")}},
          {.variant = "graylog",
           .message = {CORE_TEXT("core", "graylog2-committed-read-offset has offset {lastProcessed}, but the last "
                                         "message of {dir} has offset {lastOffset}.")},
           .cause = CORE_TEXT("core", "The journal lost its end in a crash, or its segments were deleted."),
           .inService = CORE_TEXT("core", "Graylog skips new messages up to that offset, without an error."),
           .fix = {.how = CORE_TEXT("core", "Stop Graylog, and write {lastOffset} into graylog2-committed-read-offset. "
                                            "If Graylog has run since, write the offset of the last message that it "
                                            "has processed.")},
           .consequence = {CORE_TEXT("core", "Graylog skips new messages until its journal has passed offset "
                                             "{lastProcessed}.")}},
          // Unlike a consumer, a share group does not fall back to auto.offset.reset.
          {.variant = "share",
           .message = {CORE_TEXT("core", "Share group {group} has reached offset {committedOffset}, but {dir} ends at "
                                         "{logEnd}.")},
           .inService = CORE_TEXT("core", "The group skips new records below that offset, without an error."),
           .fix = {.how = CORE_TEXT("core", "Stop share group {group} and reset it to the first record that it has not "
                                            "processed (kafka-share-groups.sh --reset-offsets).")}}}},
    {.info = {"group-offset-below-start", Depth::Walk, CORE_TEXT("core", "Committed offset below the log start"),
              CORE_TEXT("core", "Records were deleted before the group committed past them. A fetch at the committed "
                                "offset fails with OFFSET_OUT_OF_RANGE."),
              kTopicSection},
     .lesson = 8,
     .facts = {kTopicGroup,
               kTopicCommitted,
               kTopicCommittedAt,
               kTopicCommand,
               {"logStart", FactKind::LogOffset, CORE_TEXT("core", "Log start offset")},
               {"lastMissed", FactKind::LogOffset}},
     .verify = kTopicVerifyGroup,
     .text =
         {.message = {CORE_TEXT(
              "core", "Group {group} committed offset {committedOffset}, but {dir} starts at {logStart}. Offsets "
                      "{committedOffset} to {lastMissed} were probably deleted before it read them.")},
          .cause =
              CORE_TEXT("core",
                        "Retention or a DeleteRecords request deleted records while the group was slow or stopped."),
          .inService = kTopicResets,
          .fix =
              {.how =
                   CORE_TEXT("core", "If the running cluster shows the same offsets, stop the group and "
                                     "reset it to the earliest offset.")},
          .consequence = {CORE_TEXT(
              "core",
              "Group {group} missed offsets {committedOffset} to {lastMissed} of {dir}, which have been deleted.")}},
     .variants = {kTopicToEarliest,
                  {.variant = "graylog",
                   .message = {CORE_TEXT("core", "Graylog's next offset is {committedOffset}, but {dir} starts at "
                                                 "{logStart}.")},
                   .cause = CORE_TEXT("core", "The journal's retention deleted messages before Graylog had processed "
                                              "them."),
                   .inService = CORE_TEXT("core", "Graylog goes on with the first message of the journal."),
                   .fix = {.how = CORE_TEXT("core", "Raise message_journal_max_size or message_journal_max_age, and "
                                                    "find out why Graylog fell behind.")},
                   .consequence = {CORE_TEXT("core", "Graylog missed offsets {committedOffset} to {lastMissed} of its "
                                                     "journal, which have been deleted.")}},
                  // The topic's settings are unknown, but its files suggest that the log starts in tiered storage.
                  {.variant = "maybe-tiered",
                   .message = {CORE_TEXT(
                       "core",
                       "Group {group} committed offset {committedOffset}, but the local log of {dir} starts at "
                       "{logStart}. The group can still read the earlier offsets only if tiered storage has them.")},
                   .inService = CORE_TEXT(
                       "core",
                       "Otherwise, consumers fall back to auto.offset.reset: by default they skip to the log end."),
                   .consequence = {CORE_TEXT("core", "Group {group} may have missed offsets {committedOffset} to "
                                                     "{lastMissed} of {dir}, which are not in the local log.")}}}},
    {.info = {"group-blocked", Depth::Walk, CORE_TEXT("core", "Group is stuck on corrupt data"),
              CORE_TEXT("core", "A consumer fails on a corrupt batch and fetches the same offset again. This continues "
                                "until the partition is repaired or the group is moved past the batch."),
              kTopicSection},
     .facts = {kTopicGroup,
               kTopicCommitted,
               kTopicCommand,
               {"nextGoodOffset", FactKind::LogOffset, CORE_TEXT("core", "Base offset of the next valid batch")},
               {"lastSkipped", FactKind::LogOffset},
               {"otherGroups", FactKind::Name}},
     .text = {.message = {CORE_TEXT("core",
                                    "Group {group} is stuck there, at offset {committedOffset}. The first valid "
                                    "offset after the corrupt data is {nextGoodOffset}.")},
              .fix = {.how = CORE_TEXT("core", "Repair the partition. The group then continues by itself.")}},
     .variants =
         {// The batch only has a wrong CRC, so the broker can find the offset after it.
          {.variant = "skip",
           .steps =
               {{CORE_TEXT(
                     "core",
                     "If group {group} cannot wait for the repair, stop it and reset it to offset {nextGoodOffset}."),
                 "{command}",
                 CORE_TEXT("core", "The records at offsets {committedOffset} to {lastSkipped}, but only for this "
                                   "group, which skips them.")}}},
          {.variant = "skip-several",
           .steps = {{CORE_TEXT("core", "If group {group} cannot wait for the repair, stop it and reset it to offset "
                                        "{nextGoodOffset}. The same goes for {otherGroups}."),
                      "{command}",
                      CORE_TEXT("core", "The records at offsets {committedOffset} to {lastSkipped}, but only for this "
                                        "group, which skips them.")}}}}},
    {.info = {"group-may-be-blocked", Depth::Walk, CORE_TEXT("core", "Group may be stuck before corrupt data"),
              CORE_TEXT("core", "Some clients, such as Sarama, reject a whole fetch response if one of its batches is "
                                "corrupt. They stop up to one fetch before that batch."),
              kTopicSection},
     .facts = {kTopicGroup,
               kTopicCommitted,
               {"corruptOffset", FactKind::LogOffset, CORE_TEXT("core", "First corrupt offset")}},
     .text = {.message = {CORE_TEXT("core", "Group {group} may be stuck at offset {committedOffset}, because a fetch "
                                            "from there includes the corrupt data at offset {corruptOffset}.")},
              .fix = {.how = CORE_TEXT("core", "Repair the partition. The group then continues by itself.")}}},
    {.info = {"group-offsets-expired", Depth::Walk, CORE_TEXT("core", "Expired group offsets"),
              CORE_TEXT("core", "The coordinator removes the offsets of an inactive group after "
                                "offsets.retention.minutes. The old values stay in the log until it is compacted."),
              kTopicSection},
     .facts = {kTopicGroup,
               kTopicPartition,
               kTopicCommitted,
               {"removedAt", FactKind::Time, CORE_TEXT("core", "Removed at")},
               kTopicCommand,
               {"resumed", FactKind::LogOffset},
               {"idle", FactKind::Duration}},
     .text = {.message = {CORE_TEXT("core", "The offsets of group {group} probably expired: offset {committedOffset} "
                                            "of {partition} was removed at {removedAt}, {idle} after its commit.")},
              .cause = CORE_TEXT(
                  "core",
                  "The group was inactive for longer than offsets.retention.minutes, or its offsets were deleted."),
              .inService = kTopicResets,
              .fix = {.how =
                          CORE_TEXT("core", "To resume where the group stopped, reset the group to the expired offsets "
                                            "that seglens groups lists. Increase offsets.retention.minutes.")},
              .consequence = {CORE_TEXT("core",
                                        "Group {group} lost its position in {partition} while it was inactive.")},
              .steps = {{CORE_TEXT("core", "Look up the group's current offsets."), "seglens groups {logDir}", "",
                         StepSpec::Groups},
                        {CORE_TEXT("core", "If the group should continue at offset {committedOffset} instead, stop it "
                                           "and reset it. Do the same for its other partitions."),
                         "{command}"},
                        {CORE_TEXT("core", "On the brokers, set offsets.retention.minutes to more than the longest "
                                           "time that a group stays inactive.")}}},
     .variants =
         {kTopicToEarliest,
          {.variant = "started-over",
           .inService = CORE_TEXT("core", "With no committed offset, the consumers fell back to auto.offset.reset."),
           .consequence = {CORE_TEXT("core", "Group {group} lost its offsets and is rereading {partition}: it went "
                                             "back from offset {committedOffset} to {resumed} or below.")}}}},
    {.info = {"group-never-committed", Depth::Walk, CORE_TEXT("core", "Group without committed offsets"),
              CORE_TEXT("core", "A group without committed offsets falls back to auto.offset.reset every time it "
                                "starts. This is expected only if the application stores its position elsewhere."),
              kTopicSection},
     .facts = {kTopicGroup,
               {"generation", FactKind::Number, CORE_TEXT("core", "Generation")},
               {"stops", FactKind::Count}},
     .verify = kTopicVerifyGroup,
     .text =
         {.message = {CORE_TEXT("core", "Group {group} reached generation {generation} without a committed offset.")},
          .cause = CORE_TEXT(
              "core",
              "enable.auto.commit is false and the application does not commit, or it stops before its first commit."),
          .inService = kTopicResets,
          .fix = {.how = CORE_TEXT("core", "Unless the application stores its position elsewhere, make it commit its "
                                           "offsets. To read the skipped records, set auto.offset.reset=earliest.")},
          .consequence = {CORE_TEXT("core", "Group {group} probably loses its position at every restart.")},
          .confirm = {CORE_TEXT("core", "Confirm that the application of group {group} does not store its offsets "
                                        "elsewhere, as Flink and Spark do.")}},
     .variants = {{.variant = "restarted",
                   .message = {CORE_TEXT("core", "Group {group} ran {stops} times and never committed an offset, so it "
                                                 "probably misses the records produced between runs.")}},
                  kTopicToEarliest}},
    {.info = {"group-offsets-orphaned", Depth::Walk, CORE_TEXT("core", "Group offsets in the wrong partition"),
              CORE_TEXT("core",
                        "A group's coordinator is determined by the hash of the group ID, modulo the partition count "
                        "of __consumer_offsets. Offsets do not move when that count changes (KAFKA-14418)."),
              kTopicSection},
     .facts = {kTopicGroup,
               kTopicPartition,
               kTopicCommitted,
               kTopicPartitions,
               {"coordinatorPartition", FactKind::Name, CORE_TEXT("core", "Coordinator partition")}},
     .verify = kTopicVerifyGroup,
     .text =
         {.message = {CORE_TEXT(
              "core", "__consumer_offsets now has {partitions} partitions, so group {group} is looked up in "
                      "{coordinatorPartition}. Its earlier offsets are in {dir} ({partition} at {committedOffset}).")},
          .cause = CORE_TEXT("core", "Partitions were added to __consumer_offsets."),
          .inService = kTopicResets,
          .fix = fixByStart(
              {.how = CORE_TEXT(
                   "core",
                   "Restart each broker that has not been restarted since the partitions were added. To resume where "
                   "the group left off, stop it and reset it to the offsets that seglens groups lists as Orphaned.")}),
          .consequence = {CORE_TEXT("core", "Group {group} no longer finds its committed offsets.")}},
     // No cluster metadata gives the partition count of __consumer_offsets.
     .variants = {{.variant = "inferred",
                   .message = {CORE_TEXT(
                       "core", "Group {group} now uses {coordinatorPartition}, but its earlier offsets are in {dir} "
                               "({partition} at {committedOffset}). The partition count has probably changed.")}}}},
    {.info =
         {"groups-partly-read", Depth::Walk, CORE_TEXT("core", "Groups not fully checked"),
          CORE_TEXT(
              "core",
              "A check reads only part of large internal topics. Groups that have not written recently can be missed."),
          kTopicSection},
     .text = {.message = {CORE_TEXT("core", "Only part of {dir} was read for the group checks.")},
              .cause = CORE_TEXT("core", "The internal topic exceeds the check's size limit."),
              .fix = {.how = CORE_TEXT("core", "Run seglens groups to read all of it.")}}},
    {.info = {"share-records-archived", Depth::Walk, CORE_TEXT("core", "Share group gave up on records"),
              CORE_TEXT("core", "A share group archives a record that reaches the delivery count limit or is rejected. "
                                "The record stays in the topic but is not delivered to that group again."),
              kTopicSection},
     .facts = {kTopicGroup,
               kTopicPartition,
               {"offsets", FactKind::Words, CORE_TEXT("core", "Archived offsets")},
               {"deliveries", FactKind::Count, CORE_TEXT("core", "Delivery attempts")},
               {"updatedAt", FactKind::Time}},
     .text = {.message = {CORE_TEXT("core", "Share group {group} archived offsets {offsets} of {partition} after up to "
                                            "{deliveries} delivery attempts (as of {updatedAt}).")},
              .cause =
                  CORE_TEXT("core", "Consumers released or rejected the records, or did not acknowledge them in time."),
              .inService = CORE_TEXT("core", "Archived records are not delivered to this group again."),
              .fix = {.how = CORE_TEXT("core", "Fix the consumer, then produce these records again or reset the share "
                                               "group. seglens groups lists the archived offsets.")}}},
    {.info = {"topic-owner-settings", Depth::Walk, CORE_TEXT("core", "Wrong settings for an application's topic"),
              CORE_TEXT(
                  "core",
                  "Kafka Connect, Debezium, Kafka Streams, Schema Registry and MirrorMaker keep state in topics that "
                  "need specific settings. The application is inferred from the topic name or the first records."),
              kTopicSection},
     .traits = Trait::DependsOnSettings,
     .facts = {kTopicOwner, kTopicRequired, kTopicRetention, kTopicExpiresAt, kTopicPartitions, kTopicCommand},
     .text = {.message = {CORE_TEXT(
                  "core", "{dir} probably belongs to {owner} and needs {required}, which is not set for the topic.")},
              .cause = kTopicAutoCreated,
              .fix = {.how = CORE_TEXT("core", "Set {required} on the topic.")},
              .consequence = {CORE_TEXT("core", "{owner} can fail or lose state because of the settings of {topic}.")},
              .confirm = kTopicConfirmOwner},
     .variants = {{.variant = "expires-by-default",
                   .message = {CORE_TEXT(
                       "core", "{dir} probably belongs to {owner} and needs {required}. If the broker has the default "
                               "retention.ms, it deletes the records after {retention} (assumed).")}},
                  {.variant = "expires",
                   .message = {CORE_TEXT(
                       "core", "{dir} probably belongs to {owner} and needs {required}. Retention now deletes its "
                               "records after {retention}; the last one expires at {expiresAt}.")}},
                  {.variant = "partitions",
                   .message = {CORE_TEXT("core", "{dir} probably belongs to {owner} and needs a single partition, but "
                                                 "the topic has at least {partitions}.")},
                   .fix = {.how = CORE_TEXT(
                               "core", "Stop the application and move its records to a topic with one partition.")}}}},
    {.info = {"topic-state-deleted", Depth::Walk, CORE_TEXT("core", "Application state was deleted"),
              CORE_TEXT(
                  "core",
                  "The application rebuilds its state by reading this topic from the beginning, but the oldest records "
                  "have been deleted. The application is inferred from the topic name or the first records."),
              kTopicSection},
     .traits = Trait::DependsOnSettings,
     .facts = {kTopicOwner,
               kTopicRequired,
               kTopicRetention,
               kTopicExpiresAt,
               kTopicCommand,
               {"lastDeleted", FactKind::LogOffset, CORE_TEXT("core", "Last deleted offset")}},
     .verify = kTopicVerifyOwner,
     .text = {.message = {CORE_TEXT("core", "{dir} probably belongs to {owner}, which needs its old records. Offsets 0 "
                                            "to {lastDeleted} have been deleted.")},
              .cause = kTopicAutoCreated,
              .consequence = {CORE_TEXT("core", "{owner} has probably lost state that it kept in {topic}.")},
              .confirm = kTopicConfirmOwner},
     .variants =
         {{.variant = "expires-by-default",
           .message = {CORE_TEXT(
               "core",
               "{dir} probably belongs to {owner}, which needs its old records. Offsets 0 to {lastDeleted} have been "
               "deleted, and the rest follows after {retention} (assumed).")}},
          {.variant = "expires",
           .message = {CORE_TEXT(
               "core",
               "{dir} probably belongs to {owner}, which needs its old records. Offsets 0 to {lastDeleted} have been "
               "deleted, and retention ({retention}) will delete the rest by {expiresAt}.")}},
          // The deleted records are an application's state, not a schema history.
          {.variant = "state",
           .fix = {.how = CORE_TEXT("core", "Retention keeps deleting older state. Before you restore what the "
                                            "application is missing, set {required} on the topic.")}},
          // The deleted records are a connector's schema history.
          {.variant = "history",
           .fix = {.how = CORE_TEXT(
                       "core",
                       "The history has to be rebuilt: with snapshot.mode=recovery if no schema changed since the "
                       "connector stopped, otherwise with a new snapshot. Before that, set {required} on the topic.")}},
          // Records were deleted, but the settings are right by now.
          {.variant = "corrected",
           .fix = {.how = CORE_TEXT("core", "Retention is unlimited now. If the connector reports a missing history, "
                                            "rebuild it or take a new snapshot.")}}}},
    {.info = {"record-poison", Depth::Walk, CORE_TEXT("core", "Record in an unexpected format"),
              CORE_TEXT(
                  "core",
                  "A value does not match its schema, or its format differs from the values around it. A deserializer "
                  "fails on it, for example with \"Unknown magic byte\", and the consumer retries the same offset."),
              kTopicSection},
     .facts = {kTopicOffset,
               kTopicGroup,
               kTopicCommitted,
               kTopicCommand,
               {"schemaId", FactKind::Number, CORE_TEXT("core", "Schema ID")},
               {"valuePosition", FactKind::Byte, CORE_TEXT("core", "Position in the value")},
               {"nextOffset", FactKind::LogOffset}},
     .verify = kTopicVerifyGroup,
     .text = {.cause = CORE_TEXT("core", "A producer that uses a different serializer, such as the console producer."),
              .fix = {.how = CORE_TEXT("core", "Fix the producer, and let consumers handle or skip such records (in "
                                               "Kafka Connect: errors.tolerance=all with a dead letter queue).")},
              .consequence = {CORE_TEXT("core", "Consumers probably fail on record {offset} of {dir}.")},
              .confirm =
                  {CORE_TEXT("core",
                             "Look at the record, and confirm in a consumer's log that it cannot be deserialized."),
                   "seglens find {dirPath} --offset {offset}"}},
     // One variant says what is wrong with the record. Its name ends in -stuck if a group waits there.
     .variants = {{.variant = "json",
                   .message = {CORE_TEXT("core",
                                         "Record {offset} is plain JSON among records with schema ID {schemaId}. "
                                         "Consumers probably fail on it.")}},
                  {.variant = "no-schema",
                   .message = {CORE_TEXT("core",
                                         "Record {offset} has no schema ID, unlike the records with ID {schemaId} next "
                                         "to it. Consumers probably fail on it.")}},
                  {.variant = "json-stuck",
                   .message = {CORE_TEXT("core",
                                         "Record {offset} is plain JSON among records with schema ID {schemaId}. It "
                                         "probably blocks group {group}, which is at offset {committedOffset}.")}},
                  {.variant = "no-schema-stuck",
                   .message = {CORE_TEXT(
                       "core", "Record {offset} has no schema ID, unlike the records with ID {schemaId} next to it. "
                               "It probably blocks group {group}, which is at offset {committedOffset}.")}},
                  {.variant = "not-json-stuck",
                   .message = {CORE_TEXT(
                       "core", "Record {offset} is not a JSON object or array, unlike the records next to it. It "
                               "probably blocks group {group}, which is at offset {committedOffset}.")}},
                  {.variant = "unframed",
                   .message = {CORE_TEXT("core", "Record {offset} has no schema ID, while the records next to it "
                                                 "decode with the registered schema {schemaId}.")}},
                  {.variant = "unframed-stuck",
                   .message = {CORE_TEXT("core", "Record {offset} has no schema ID, while the records next to it "
                                                 "decode with the registered schema {schemaId}. Group {group} is at "
                                                 "offset {committedOffset}.")}},
                  {.variant = "mismatch",
                   .message = {CORE_TEXT("core", "Record {offset} does not match its schema {schemaId} at position "
                                                 "{valuePosition} of the value.")},
                   .cause = kMismatchCause},
                  {.variant = "mismatch-stuck",
                   .message = {CORE_TEXT("core", "Record {offset} does not match its schema {schemaId} at position "
                                                 "{valuePosition} of the value. Group {group} is at offset "
                                                 "{committedOffset}.")},
                   .cause = kMismatchCause},
                  // Added if a registered schema proves that the record cannot be decoded.
                  {.variant = "proven",
                   .consequence = {CORE_TEXT("core", "Consumers cannot deserialize record {offset} of {dir}.")},
                   .confirm = {""}},
                  // Added to "skip" if the record is proven to be undecodable.
                  {.variant = "proven-skip",
                   .consequence = {CORE_TEXT("core", "Group {group} is stuck on record {offset} of {dir}, which cannot "
                                                     "be deserialized.")}},
                  // Added if a group waits at the record.
                  {.variant = "skip",
                   .fix = {.how = CORE_TEXT("core",
                                            "To skip it, stop group {group} and reset it to offset {nextOffset}.")},
                   .consequence = {CORE_TEXT("core",
                                             "Group {group} is probably stuck on record {offset} of {dir}.")}}}},
    {.info = {"compaction-pending", Depth::Walk, CORE_TEXT("core", "Log not compacted yet"),
              CORE_TEXT("core",
                        "The log cleaner compacts only closed segments below the last stable offset, and only when the "
                        "dirty ratio is high enough. Until then consumers see several records for a key."),
              kTopicSection},
     .traits = Trait::DependsOnSettings,
     .lesson = 9,
     .facts = {{"records", FactKind::Count, CORE_TEXT("core", "Records read")},
               kTopicKeys,
               kTopicOffset,
               {"rollsAt", FactKind::Time, CORE_TEXT("core", "Rolls after")},
               {"cleanableAt", FactKind::Time, CORE_TEXT("core", "Cleanable from")},
               {"segmentBytes", FactKind::Size},
               {"segments", FactKind::Count},
               {"dirtyPercent"},
               {"minPercent"},
               {"minLag", FactKind::Duration},
               {"producerId"},
               {"segment", FactKind::LogOffset}},
     .text = {.message = {CORE_TEXT("core", "The partition has {records} records for {keys} keys. The uncompacted ones "
                                            "are in the active segment, which is never compacted.")},
              .cause = CORE_TEXT("core", "Log compaction runs in the background, not when a record is written."),
              .fix = {.how = CORE_TEXT(
                          "core",
                          "To compact sooner, lower segment.ms or max.compaction.lag.ms and write another record.")}},
     .variants =
         {{.variant = "rolls",
           .message = {CORE_TEXT(
               "core",
               "The partition has {records} records for {keys} keys, because the active segment is never compacted. It "
               "rolls on the first write after {rollsAt}, or on reaching {segmentBytes}.")}},
          {.variant = "rolls-by-default",
           .message = {CORE_TEXT(
               "core",
               "The partition has {records} records for {keys} keys, because the active segment is never compacted. It "
               "rolls on the first write after segment.ms (7 days, assumed), or on reaching {segmentBytes}.")}},
          {.variant = "ratio",
           .message = {CORE_TEXT("core", "The partition has {records} records for {keys} keys. Its dirty ratio is "
                                         "{dirtyPercent}%, and compaction starts only above {minPercent}%.")},
           .fix = {.how = CORE_TEXT("core",
                                    "To compact sooner, lower min.cleanable.dirty.ratio or max.compaction.lag.ms.")}},
          {.variant = "lag",
           .message = {CORE_TEXT("core", "The partition has {records} records for {keys} keys, because "
                                         "min.compaction.lag.ms ({minLag}) delays compaction until {cleanableAt}.")},
           .fix = {.how = CORE_TEXT("core", "To compact sooner, lower min.compaction.lag.ms.")}},
          {.variant = "disabled",
           .message = {CORE_TEXT(
               "core", "The partition has {records} records for {keys} keys, because the log cleaner is disabled.")},
           .cause = "",
           .fix = {.how = CORE_TEXT("core", "Set log.cleaner.enable=true, and log.cleaner.threads to at least 1.")}},
          {.variant = "corrupt",
           .message = {CORE_TEXT("core", "The partition has {records} records for {keys} keys. The log cleaner "
                                         "probably fails on segment {segment}, which is corrupt or unreadable.")},
           .cause = "",
           .fix = {.how = CORE_TEXT("core", "Repair that segment. The log cleaner tries again after a restart.")}},
          {.variant = "transaction",
           .message = {CORE_TEXT("core", "The partition has {records} records for {keys} keys. Compaction stops at "
                                         "offset {offset}, where producer {producerId} has an open transaction.")},
           .cause = "",
           .fix = {.how =
                       CORE_TEXT("core", "Run seglens txns to see whether the coordinator will end the transaction.")}},
          {.variant = "stalled",
           .message = {CORE_TEXT(
               "core", "The partition has {records} records for {keys} keys. The log cleaner has probably stopped: it "
                       "is at offset {offset}, although compaction has been due since {cleanableAt}.")},
           .cause = "",
           .fix = fixByStart(
               {.how = CORE_TEXT(
                    "core", "Fix the cause, then restart the broker to restart the log cleaner. If the "
                            "cleaner's offset map was too small, increase log.cleaner.dedupe.buffer.size.")}),
           .confirm = {CORE_TEXT("core", "Confirm that log-cleaner.log ends with an error, or that "
                                         "log.cleaner.enable is false.")}},
          // Applied over "stalled" if the sign is a backlog of segments, and not the time that has passed.
          {.variant = "backlog",
           .message = {CORE_TEXT(
               "core", "The partition has {records} records for {keys} keys. The log cleaner is still at offset "
                       "{offset}, although {segments} segments have rolled since compaction became due.")},
           .cause = ""},
          // Added if the cause makes this a problem, not a note.
          {.variant = "grows",
           .consequence = {CORE_TEXT("core", "{dir} keeps growing because it is no longer compacted.")}},
          // The same for __consumer_offsets.
          {.variant = "offsets-grow",
           .consequence = {CORE_TEXT(
               "core", "Groups take longer and longer to load, because {dir} is no longer compacted.")}}}},
    {.info = {"topic-min-isr-unreachable", Depth::Walk, CORE_TEXT("core", "Fewer replicas than min.insync.replicas"),
              CORE_TEXT("core", "Before Kafka 3.7, a partition with fewer replicas than min.insync.replicas rejects "
                                "every write with acks=all. Group coordinators always write with acks=all."),
              kTopicSection},
     .traits = Trait::DependsOnSettings,
     .facts = {{"topic", FactKind::Name},
               {"minIsr", FactKind::Number, CORE_TEXT("core", "Minimum in-sync replicas")},
               {"replicas", FactKind::Count, CORE_TEXT("core", "Replicas")},
               kTopicCommand},
     .verify = {CORE_TEXT("core", "Verify that the broker no longer logs NotEnoughReplicasException.")},
     .text = {.message = {CORE_TEXT("core",
                                    "{topic} has a replication factor of {replicas}, but min.insync.replicas is "
                                    "{minIsr}.")},
              .cause = CORE_TEXT("core", "min.insync.replicas was raised without adding replicas."),
              .inService = CORE_TEXT("core", "Writes fail with NOT_ENOUGH_REPLICAS."),
              .fix = {.how = CORE_TEXT("core", "Lower min.insync.replicas of {topic} to {replicas}. If there are "
                                               "enough brokers, add replicas afterwards and raise the setting again.")},
              .consequence = {CORE_TEXT("core", "Producers with acks=all cannot write to {topic}.")}},
     // The topic is __consumer_offsets.
     .variants = {{.variant = "offsets",
                   .consequence = {CORE_TEXT(
                       "core", "No group can join or commit offsets, so consumers in groups receive no records.")}},
                  // No cluster metadata has the topic, so its replication factor comes from the settings.
                  {.variant = "by-settings",
                   .message = {CORE_TEXT("core",
                                         "{topic} is created with a replication factor of {replicas} "
                                         "(offsets.topic.replication.factor), but min.insync.replicas is {minIsr}.")},
                   .confirm = {CORE_TEXT("core", "Confirm the replication factor and min.insync.replicas of {topic}."),
                               "kafka-topics.sh --bootstrap-server HOST:PORT --describe --topic {topic}"}}}},
    {.info = {"topic-seems-empty", Depth::Walk, CORE_TEXT("core", "No records to consume"),
              CORE_TEXT("core", "Consumers do not receive transaction markers or records below the log start offset. A "
                                "partition can therefore look empty to them although its files contain data."),
              kTopicSection},
     .lesson = 8,
     .facts = {{"logStart", FactKind::LogOffset, CORE_TEXT("core", "Log start offset")},
               {"logEnd", FactKind::LogOffset},
               {"bytes", FactKind::Size, CORE_TEXT("core", "Log size")}},
     .text =
         {.message = {CORE_TEXT(
              "core", "{dir} has {bytes} on disk, but all its records are below the log start offset, {logStart}.")},
          .cause = CORE_TEXT(
              "core", "A DeleteRecords request, for example from kafka-delete-records.sh or an admin tool's purge."),
          .fix = {.how = CORE_TEXT(
                      "core",
                      "If the records are needed, copy {dir} now: the next retention check "
                      "deletes its files. The option --include-deleted of seglens records still lists them.")},
          .consequence = {CORE_TEXT("core",
                                    "Consumers see {dir} as empty because its records were deleted on request.")}},
     .variants = {{.variant = "markers",
                   .message = {CORE_TEXT("core",
                                         "From its log start offset {logStart} to its log end offset {logEnd}, {dir} "
                                         "has only transaction markers and empty batches.")},
                   .cause = CORE_TEXT("core", "Retention or log compaction removed the records."),
                   .fix = {.how = CORE_TEXT("core", "Nothing to do.")},
                   .consequence = {CORE_TEXT(
                       "core", "Consumers get no records from {dir}, although its start and end offsets differ.")}},
                  {.variant = "emptied",
                   .message = {CORE_TEXT("core", "{dir} is empty: all its records, up to the log start offset "
                                                 "{logStart}, have been deleted.")},
                   .cause = CORE_TEXT("core", "Retention or a DeleteRecords request. Retention deletes even the last "
                                              "segment once its newest record is older than retention.ms."),
                   .fix = {.how = CORE_TEXT("core", "To keep records longer, raise the topic's retention.ms.")},
                   .consequence = {CORE_TEXT("core", "All records of {dir} have been deleted.")}}}},
    {.info = {"compaction-removed-records", Depth::Walk, CORE_TEXT("core", "Compaction has removed most records"),
              CORE_TEXT("core", "Log compaction keeps only the last record of each key. This suits a topic that stores "
                                "state, but a topic that stores events loses its history."),
              kTopicSection},
     .lesson = 9,
     .facts = {{"removed", FactKind::Count, CORE_TEXT("core", "Removed records")},
               {"written", FactKind::Count, CORE_TEXT("core", "Offsets since the log start")}},
     .text = {.message = {CORE_TEXT("core", "Compaction removed {removed} of the {written} records of {dir}.")},
              .cause = CORE_TEXT("core", "cleanup.policy includes compact, and later records have the same keys."),
              .fix = {.how = CORE_TEXT("core", "If consumers need every record, set cleanup.policy=delete. This does "
                                               "not restore the removed records.")}},
     .variants = {{.variant = "inferred",
                   .message = {CORE_TEXT("core", "{removed} of the {written} offsets of {dir} have no record, probably "
                                                 "because of compaction.")},
                   .cause = CORE_TEXT("core", "The topic's cleanup.policy is unknown, but only compaction leaves "
                                              "this many gaps between intact batches.")}}},
    {.info = {"keys-moved", Depth::Walk, CORE_TEXT("core", "Keys moved to other partitions"),
              CORE_TEXT("core", "Adding partitions changes which partition a key is written to, but existing records "
                                "are not moved. Consumers can see a key's records out of order, and compaction never "
                                "removes its last value from the old partition."),
              kTopicSection},
     .facts = {{"earlierPartitions", FactKind::Count, CORE_TEXT("core", "Earlier partition count")},
               kTopicPartitions,
               {"movedKeys", FactKind::Count, CORE_TEXT("core", "Moved keys")},
               kTopicKeys,
               kTopicOffset},
     .text = {.message = {CORE_TEXT(
                  "core", "The topic probably grew from {earlierPartitions} to {partitions} partitions: {movedKeys} of "
                          "the {keys} keys in {dir} up to offset {offset} now go to another partition.")},
              .cause = CORE_TEXT("core", "Partitions were added to a topic with keyed records."),
              .fix = {.how = CORE_TEXT("core", "If per-key ordering matters, consume the old records first. For a "
                                               "compacted topic, copy the latest value of each key to a new topic.")},
              .consequence = {CORE_TEXT("core", "Consumers of {topic} can see the records of a key out of order.")},
              .confirm = {CORE_TEXT("core",
                                    "Confirm that partitions were added, and that the producers use the default "
                                    "partitioner.")}}},
};

} // namespace

std::span<const CheckRow> topicRows()
{
    return kTopicRows;
}

} // namespace core
