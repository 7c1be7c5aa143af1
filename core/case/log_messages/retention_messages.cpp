// The log messages about what removes records, and about retention and log compaction that have stopped.
//
// log_messages.h explains the columns, and why a specific row must stand before a general one.

#include "core/case/log_messages/message_rows.h"

namespace core {

namespace {

/// Kafka creates its internal topics automatically in every cluster.
bool namesUserTopic(const LogValues& values)
{
    return !values.name.starts_with("__");
}

Text timeLimit(const LogValues& values)
{
    return sentenceIfLogged(TR("retention.ms was %1."), arg::duration, values.numbers.find(Quantity::RetentionMs));
}

Text sizeLimit(const LogValues& values)
{
    return sentenceIfLogged(TR("retention.bytes was %1."), arg::size, values.numbers.find(Quantity::RetentionBytes));
}

Text newLogStart(const LogValues& values)
{
    return sentenceIfLogged(TR("The records below offset %1 are gone."), arg::offset,
                            values.numbers.find(Quantity::LogStartOffset));
}

Text newLogEnd(const LogValues& values)
{
    return sentenceIfLogged(TR("The records from offset %1 onwards were removed."), arg::offset,
                            values.numbers.find(Quantity::TruncatedTo));
}

/// Whether the records of a deleted segment had long expired when they were written. A new replica also writes records
/// that are about to expire, so their age must exceed 2 * retention.ms + 1 hour.
bool expiredOnArrival(const LogValues& values)
{
    constexpr std::int64_t kHourMs = 3'600'000;
    constexpr std::int64_t kYearMs = kHourMs * 24 * 365;
    const std::int64_t written = values.numbers.at(Quantity::LastModified);
    const std::int64_t newest = values.numbers.at(Quantity::LargestTimestamp);
    // Kafka logs -1 for a segment without timestamps, which has no age. Neither has one whose newest timestamp is not
    // before its last write.
    if (newest < 0 || written <= newest) {
        return false;
    }

    // Older Kafka versions do not log retention.ms in this line.
    // With ten years in its place, only an age of over twenty years counts, as for a timestamp of 0 or one in seconds.
    const std::int64_t retentionMs = values.numbers.find(Quantity::RetentionMs).value_or(10 * kYearMs);
    const std::int64_t ageMs = written - newest;
    return (ageMs - kHourMs) / 2 > retentionMs; // doubling retention.ms could overflow
}

Text ageOnArrival(const LogValues& values)
{
    return sentence(TR("The segment was written at %1, but its newest timestamp is %2."),
                    {arg::time(values.numbers.at(Quantity::LastModified)),
                     arg::time(values.numbers.at(Quantity::LargestTimestamp))});
}

CORE_TABLE LogMessage kRetentionMessages[] = {
    // --- What keeps retention, log compaction or a deletion from working ---

    {.id = "future-timestamp",
     .patterns = {"contains future timestamp(s)"},
     .versions = "4.x",
     .findings = {.ids = "ts-far-future"},
     .title = TR("Retention cannot delete a segment with a timestamp in the future"),
     .meaning = TR("The segment and all later ones stay until that time has passed, so the disk fills. "
                   "A producer's clock is wrong, or it sent timestamps in microseconds."),
     .fix = TR("Correct the producer. seglens retention shows the segment, and what deleting it would free and lose."),
     .impact = Impact::Problem},

    {.id = "cleaner-buffer-too-small",
     .patterns = {"Unable to build the offset map for segment", "but offset map can fit only",
                  "Attempt to add a new entry to a full offset map"},
     .versions = "0.8.1+",
     .findings = {.ids = "compaction-pending"},
     .title = TR("The cleaner's buffer is too small for the keys of one segment"),
     .meaning = TR("The cleaner thread exits, and no topic is compacted until the broker restarts. "
                   "__consumer_offsets keeps growing, and groups take longer and longer to load."),
     .fix = TR("Raise log.cleaner.dedupe.buffer.size or lower log.cleaner.threads, and restart the broker."),
     .fixEffect = FixEffect::StartsBroker,
     .impact = Impact::Compaction},

    {.id = "cleaner-batch-too-large",
     .patterns = {"This log contains a message larger than maximum allowable size"},
     .versions = "0.8.1–2.0",
     .title = TR("The log cleaner failed on a batch larger than max.message.bytes"),
     .meaning =
         TR("The limit was lowered after the batch was written, or the batch grew when it was compressed again."),
     .fix = TR("On the brokers, raise message.max.bytes above the size of the largest batch, and restart this broker."),
     .fixEffect = FixEffect::StartsBroker,
     .impact = Impact::Compaction},

    // As a Problem, this counts while it is recent or recurs. The impact Compaction would keep it until a restart.
    {.id = "cleaner-state-race",
     .patterns = {"cannot be aborted and paused since it is in", "cannot be resumed since it is",
                  "In-progress partition *cannot be in"},
     .versions = "0.8.1+",
     .title = TR("The log cleaner's state for a partition is inconsistent"),
     .meaning = TR("A truncation, deletion or move raced with log compaction. The state is only in memory, and no "
                   "file is corrupt."),
     .fix = TR("Restart this broker. Upgrade Kafka if it happens again."),
     .fixEffect = FixEffect::StartsBroker,
     .impact = Impact::Problem},

    {.id = "cleaner-offset-overflow",
     .patterns = {"can not be safely converted to relative offset"},
     .versions = "0.10.2 to 1.1",
     .findings = {.ids = "batch-offset-overflow"},
     .title = TR("A segment spans more offsets than its index can hold"),
     .meaning = TR("Old log cleaners merged segments that are more than 2147483647 offsets apart, usually in "
                   "__consumer_offsets. Compaction stops at that segment."),
     .fix = TR("Upgrade to Kafka 2.0 or later, which splits such segments."),
     .impact = Impact::Compaction},

    {.id = "snapshot-missing-for-upload",
     .patterns = {"\"producerStateSnapshotFile\" is null", "producerSnapshotIndex can not be null"},
     .versions = "3.6+",
     .title = TR("Tiered storage cannot upload a segment without its producer snapshot"),
     .meaning = TR("Each upload needs the .snapshot file at the end of the segment. Segments from before Kafka "
                   "2.8 and restored segments may not have one. Later uploads wait, so the disk fills."),
     .fix = TR(
         "Move the leadership to a replica that has the snapshot, or wait until retention has deleted that segment."),
     .impact = Impact::Problem},

    {.id = "topic-deletion-disabled",
     .patterns = {"Topic deletion is disabled", "TopicDeletionDisabledException", "TOPIC_DELETION_DISABLED",
                  "since topic deletion is disabled", "since delete topic is disabled"},
     .versions = "0.8.2+",
     .title = TR("Topics cannot be deleted, because delete.topic.enable is false"),
     .meaning = TR("That was the default before Kafka 1.0. The topic and its files stay."),
     .fix =
         TR("Set delete.topic.enable=true on all brokers and controllers, restart them, and delete the topic again."),
     .fixEffect = FixEffect::StartsBroker,
     .impact = Impact::Problem},

    {.id = "topic-deletion-waits",
     .patterns = {"Halted deletion of topics", "Not retrying deletion of topic", "is already marked for deletion",
                  "' is marked for deletion"},
     .versions = "0.8.2–3.9",
     .title = TR("A topic deletion is waiting for one of the replicas"),
     .meaning = TR("In ZooKeeper mode, a topic deletion finishes only when every replica is deleted. An "
                   "offline broker or log directory, or a reassignment, blocks it."),
     .fix = TR("Start every broker that kafka-topics --describe lists under Replicas. If all of them are "
               "running, restart the controller."),
     .fixEffect = FixEffect::StartsBroker,
     .impact = Impact::Problem},

    // --- What removed records, topics or committed offsets ---

    {.id = "cleaner-dropped-keyless",
     .patterns = {"invalid messages during compaction"},
     .versions = "0.9+",
     .title = TR("Log compaction removed records without a key"),
     .meaning = TR("The records were written before the topic's cleanup.policy became compact."),
     .fix = TR("If that was not intended, copy any replica that is not compacted yet. Then set "
               "cleanup.policy=delete on the topic, with a retention.ms that keeps its records."),
     .impact = Impact::Loss},

    // Lines whose timestamps are not unusually old fall through to the rows below.
    // The third pattern is for older versions, whose line need not give the reason. The extreme age must do there.
    {.id = "deleted-on-arrival",
     .patterns =
         {"lastModifiedTime={n:modified}, largestRecordTimestamp=Some({n:largest})) due to *retention time "
          "{n:retentionMs}ms",
          "lastModifiedTime={n:modified}, largestRecordTimestamp={n:largest}) due to *retention time {n:retentionMs}ms",
          "lastModifiedTime={n:modified}, largestTime={n:largest})"},
     .versions = "2.4+",
     .title = TR("Retention deletes new records at once, because their timestamps are old"),
     .meaning = TR("Retention uses the timestamps in the records, not the time when they were written."),
     .fix = TR(
         "Correct the producer's timestamps, which are in milliseconds, or set message.timestamp.type=LogAppendTime or "
         "a longer retention.ms on the topic. Then send the records again."),
     .impact = Impact::Loss,
     .detail = ageOnArrival,
     .onlyIf = expiredOnArrival},

    {.id = "deleted-by-time",
     .patterns = {"due to log retention time {n:retentionMs}ms breach",
                  "due to retention time {n:retentionMs}ms breach"},
     .versions = "1.0+",
     .title = TR("Retention deleted segments because of their age"),
     .meaning = TR("A segment is deleted when its newest timestamp is older than retention.ms. Retention uses "
                   "the producer's timestamps, so records with old timestamps expire at once."),
     .fix = TR("If the records were recent, correct the producer's timestamps. Otherwise raise "
               "retention.ms. Deleted records do not come back."),
     .impact = Impact::Deletion,
     .detail = timeLimit},

    {.id = "deleted-by-size",
     .patterns = {"due to log retention size {n:retentionBytes} breach",
                  "due to retention size {n:retentionBytes} breach",
                  "due to retention size in bytes {n:retentionBytes} breach"},
     .versions = "1.0+",
     .title = TR("Retention deleted segments because of the size of the partition"),
     .meaning = TR(
         "The oldest segments are deleted when a partition exceeds retention.bytes, however young their records are."),
     .fix = TR("To keep more records, raise the topic's retention.bytes. Deleted records do not come back."),
     .impact = Impact::Deletion,
     .detail = sizeLimit},

    {.id = "deleted-by-request",
     .patterns = {"Incremented log start offset to {n:logStart} due to client delete records request"},
     .versions = "2.6+",
     .title = TR("A client deleted records"),
     .meaning = TR("A DeleteRecords request raised the log start offset. Such requests come from "
                   "kafka-delete-records, an admin client, or Kafka Streams (for its repartition topics)."),
     .fix = TR("If this was not intended, copy the partition at once: the segments stay on disk only until the "
               "next retention check."),
     .impact = Impact::Deletion,
     .detail = newLogStart},

    // The impact is Deletion and not Loss, because followers routinely drop uncommitted records after a leader change.
    // An unclean election has its own row, which is a Loss.
    {.id = "follower-truncated",
     .patterns = {"] Truncating to offset {n:truncatedTo}"},
     .versions = "1.1+",
     .title = TR("A follower truncated its log to match a new leader"),
     .meaning = TR("The new leader did not have these records. They were written with acks=0 or 1 or were never "
                   "acknowledged, unless the election was unclean or that leader lost its files."),
     .fix = TR("To prevent such a loss, produce with acks=all and set min.insync.replicas=2 on three replicas."),
     .impact = Impact::Deletion,
     .detail = newLogEnd},

    {.id = "topic-auto-created",
     .patterns = {"Sent auto-creation request for Set({name}", "Sent auto-creation request for [{name}",
                  "Auto creation of topic {name} with"},
     .versions = "0.10.2+",
     .title = TR("A topic was created automatically"),
     .meaning = TR("A client asked for a topic that did not exist. The topic was created with "
                   "num.partitions and default.replication.factor."),
     .fix = TR("If that is not intended, create topics beforehand and set auto.create.topics.enable=false."),
     .impact = Impact::Note,
     .onlyIf = namesUserTopic},

    // No pattern: message_in_context.cpp puts this row in the place of topic-auto-created if the topic was deleted
    // before.
    {.id = "topic-came-back",
     .versions = "0.10.2+",
     .title = TR("A deleted topic was created again automatically"),
     .meaning = TR("A client still requests the topic, and auto.create.topics.enable is true. The new "
                   "topic is empty and has the default settings."),
     .fix = TR("If the topic is still needed, restore its settings and partition count. To prevent "
               "automatic creation, set auto.create.topics.enable=false."),
     .impact = Impact::Problem},

    {.id = "partition-deleted",
     .patterns = {"Log for partition {dir} is renamed to *is scheduled for deletion"},
     .versions = "0.10.2+",
     .title = TR("A partition was deleted from this broker"),
     .meaning = TR("Its topic was deleted, or the replica was reassigned to another broker."),
     .fix = TR("If the deletion was not intended, copy the directory that ends in -delete at once. "
               "Kafka removes it after file.delete.delay.ms, 60 seconds by default."),
     .impact = Impact::Deletion},

    {.id = "offsets-expired",
     .patterns = {"Removed {count} expired offsets", "Expired offsets from group '"},
     .versions = "0.9+",
     .title = TR("Committed offsets expired"),
     .meaning = TR("A group's offsets are removed once it has had no members or commits for "
                   "offsets.retention.minutes. Its consumers then start from auto.offset.reset."),
     .fix = TR("Raise offsets.retention.minutes for groups that pause that long. seglens groups shows what "
               "__consumer_offsets still has."),
     .impact = Impact::Deletion},

    // --- Background tasks that fail ---

    // These rows are Wrappers, so that a row for the exception in the same entry, such as a full disk, wins.
    {.id = "cleaner-stopped",
     .patterns = {"kafka-log-cleaner-thread-*Error due to"},
     .versions = "0.8.1+",
     .findings = {.traits = Trait::CorruptLog, .ids = "batch-undecodable batch-offset-overflow compaction-pending"},
     .title = TR("The log cleaner thread died"),
     .meaning = TR(
         "No topic is compacted until the broker restarts, so compacted topics and __consumer_offsets keep growing."),
     .fix = TR("Run seglens check on the partition that the lines before this error name. "
               "Fix it, and restart the broker."),
     .fixEffect = FixEffect::StartsBroker,
     .impact = Impact::Wrapper},

    {.id = "retention-failed",
     .patterns = {"Uncaught exception in scheduled task*kafka-log-retention"},
     .versions = "0.8+",
     .findings = {.traits = Trait::CorruptLog | Trait::TimeIndex},
     .title = TR("The retention check fails, so the disk fills"),
     .meaning = TR("An exception in one partition aborts every retention check, and the partitions "
                   "after it keep their old segments."),
     .fix = TR("Run seglens check on the log directory, fix what it finds, and restart the broker."),
     .fixEffect = FixEffect::StartsBroker,
     .impact = Impact::Wrapper},

    {.id = "tiered-storage-failed",
     .patterns = {"Error occurred while copying log segments of partition", "RemoteStorageException",
                  "Error building remote log auxiliary state", "Error occurred while reading the remote",
                  "Unable to fetch data from remote storage"},
     .versions = "3.6+",
     .title = TR("A request to the remote storage fails"),
     .meaning = TR("Local segments are deleted only after they are uploaded, so the disk fills when uploads fail."),
     .fix = TR("Check the credentials, the bucket and the network of the remote storage plug-in. The broker "
               "retries by itself."),
     .impact = Impact::Wrapper},
};

} // namespace

// message_in_context.cpp puts this in the place of deleted-by-time if the partition is far younger than retention.ms.
// Unlike deleted-on-arrival it is no Loss, since the line does not show the timestamps, and the records may really be
// old.
//
// Nothing depends on whether a message without patterns is a constant or a row, such as topic-came-back. A row is less
// work to add: logMessage() finds it by its id, whereas a constant must also be declared in message_rows.h and listed
// in joinTables().
CORE_TABLE LogMessage kDeletedWhenNew = {
    .id = "deleted-when-new",
    .versions = "1.0+",
    .title = TR("Retention deleted records of a partition that had just been created, so their timestamps are old"),
    .meaning = TR("Retention uses the timestamps in the records, not the time when they were written."),
    .fix = TR("Unless this is a new replica of an old partition, correct the producer's timestamps, or set "
              "message.timestamp.type=LogAppendTime or a longer retention.ms on the topic."),
    .impact = Impact::Deletion,
    .detail = timeLimit};

std::span<const LogMessage> retentionMessages()
{
    return kRetentionMessages;
}

} // namespace core
