// Log messages about what removes records, and about retention and log compaction that have stopped.

#include "core/server_log/messages/message_rows.h"

namespace core {

namespace {

bool namesUserTopic(const LogValues& values)
{
    return !values.name.starts_with("__");
}

Text timeLimit(const LogValues& values)
{
    return withFirstNumber(CORE_TEXT("core", "retention.ms was %1."), arg::duration, values);
}

Text sizeLimit(const LogValues& values)
{
    return withFirstNumber(CORE_TEXT("core", "retention.bytes was %1."), arg::size, values);
}

Text newLogStart(const LogValues& values)
{
    return withFirstNumber(CORE_TEXT("core", "The records below offset %1 are gone."), arg::offset, values);
}

Text newLogEnd(const LogValues& values)
{
    return withFirstNumber(CORE_TEXT("core", "Its records from offset %1 on were removed."), arg::offset, values);
}

/// The numbers are the time of the file, its largest timestamp and, in newer versions, retention.ms.
bool expiredOnArrival(const LogValues& values)
{
    constexpr std::int64_t kHourMs = 3'600'000;
    constexpr std::int64_t kYearMs = kHourMs * 24 * 365;
    const std::vector<std::int64_t>& numbers = values.numbers;
    // A new replica also writes records that are about to expire.
    return numbers[1] >= 0 && numbers[0] > numbers[1] &&
           (numbers[0] - numbers[1] - kHourMs) / 2 > (numbers.size() > 2 ? numbers[2] : 10 * kYearMs);
}

Text ageOnArrival(const LogValues& values)
{
    return sentence(CORE_TEXT("core", "The segment was written at %1, but its newest timestamp is %2."),
                    {arg::time(values.numbers[0]), arg::time(values.numbers[1])});
}

const LogMessage kRetentionMessages[] = {
    {"future-timestamp",
     {"contains future timestamp(s)"},
     "4.x",
     "",
     {.ids = "ts-far-future"},
     CORE_TEXT("core", "Retention cannot delete a segment with a timestamp in the future"),
     CORE_TEXT("core", "The segment and all later ones stay until that time has passed, so the disk fills. A producer "
                       "has a wrong clock, or sent microseconds."),
     CORE_TEXT("core", "Correct the producer. To free the space, set retention.bytes on the topic, which deletes the "
                       "oldest records. seglens retention shows the segment.")},
    {"cleaner-buffer-too-small",
     {"Unable to build the offset map for segment", "but offset map can fit only",
      "Attempt to add a new entry to a full offset map"},
     "0.8.1+",
     "",
     {.ids = "compaction-pending"},
     CORE_TEXT("core", "The cleaner's buffer is too small for the keys of one segment"),
     CORE_TEXT("core", "The cleaner thread exits, and no topic is compacted until the broker restarts. "
                       "__consumer_offsets keeps growing, and groups take longer and longer to load."),
     CORE_TEXT("core", "Raise log.cleaner.dedupe.buffer.size or lower log.cleaner.threads, and restart the broker."),
     Impact::Compaction},
    {"cleaner-batch-too-large",
     {"This log contains a message larger than maximum allowable size"},
     "0.8.1–2.0",
     "",
     {},
     CORE_TEXT("core", "The log cleaner failed on a batch larger than max.message.bytes"),
     CORE_TEXT("core",
               "The limit was lowered after the batch was written, or the batch grew when it was compressed again."),
     CORE_TEXT("core", "Raise message.max.bytes on the brokers above the largest batch, and restart this broker."),
     Impact::Compaction},
    {"cleaner-state-race",
     {"cannot be aborted and paused since it is in", "cannot be resumed since it is",
      "In-progress partition *cannot be in"},
     "0.8.1+",
     "",
     {},
     CORE_TEXT("core", "The log cleaner's state of a partition is inconsistent"),
     CORE_TEXT("core", "A truncation, deletion or move raced with log compaction. The state is only in memory, and no "
                       "file is corrupt."),
     CORE_TEXT("core", "Restart this broker. Upgrade Kafka if it happens again.")},
    {"cleaner-offset-overflow",
     {"can not be safely converted to relative offset"},
     "0.10.2 to 1.1",
     "",
     {.ids = "batch-offset-overflow"},
     CORE_TEXT("core", "A segment spans more offsets than its index can hold"),
     CORE_TEXT("core", "Old log cleaners merged segments that are more than 2147483647 offsets apart, usually in "
                       "__consumer_offsets. Compaction stops at that segment."),
     CORE_TEXT("core", "Upgrade to Kafka 2.0 or later, which splits such segments."),
     Impact::Compaction},
    {"snapshot-missing-for-upload",
     {"\"producerStateSnapshotFile\" is null", "producerSnapshotIndex can not be null"},
     "3.6+",
     "",
     {},
     CORE_TEXT("core", "Tiered storage cannot upload a segment without its producer snapshot"),
     CORE_TEXT("core", "Each upload needs the .snapshot file at the end of the segment. Segments from before Kafka 2.8 "
                       "and restored ones can lack it. Later segments wait, so the disk fills."),
     CORE_TEXT(
         "core",
         "Move the leadership to a replica that has the snapshot, or wait until retention has deleted that segment.")},
    {"topic-deletion-disabled",
     {"Topic deletion is disabled", "TopicDeletionDisabledException", "TOPIC_DELETION_DISABLED",
      "since topic deletion is disabled", "since delete topic is disabled"},
     "0.8.2+",
     "",
     {},
     CORE_TEXT("core", "Topics cannot be deleted, because delete.topic.enable is false"),
     CORE_TEXT("core", "That was the default before Kafka 1.0. The topic and its files stay."),
     CORE_TEXT(
         "core",
         "Set delete.topic.enable=true on all brokers and controllers, restart them, and delete the topic again.")},
    {"topic-deletion-waits",
     {"Halted deletion of topics", "Not retrying deletion of topic", "is already marked for deletion",
      "' is marked for deletion"},
     "0.8.2–3.9",
     "",
     {},
     CORE_TEXT("core", "The deletion of a topic waits for one of its replicas"),
     CORE_TEXT("core", "In ZooKeeper mode it ends only when every replica is deleted. A broker or log directory that "
                       "is down, or a reassignment, holds it up."),
     CORE_TEXT("core", "Start every broker that kafka-topics --describe lists under Replicas. If all of them are "
                       "running, restart the controller.")},
    {"cleaner-dropped-keyless",
     {"invalid messages during compaction"},
     "0.9+",
     "",
     {},
     CORE_TEXT("core", "Log compaction removed records without a key"),
     CORE_TEXT("core", "They were written before the topic's cleanup.policy became compact."),
     CORE_TEXT("core", "If that was not intended, copy any replica that is not compacted yet. Then set "
                       "cleanup.policy=delete on the topic, with a retention.ms that keeps its records."),
     Impact::Loss},
    {"deleted-on-arrival",
     {"lastModifiedTime={n}, largestRecordTimestamp=Some({n})) due to *retention time {n}ms",
      "lastModifiedTime={n}, largestRecordTimestamp={n}) due to *retention time {n}ms",
      "lastModifiedTime={n}, largestTime={n})"},
     "2.4+",
     "",
     {},
     CORE_TEXT("core", "Retention deletes new records at once, because their timestamps are old"),
     CORE_TEXT("core", "Retention uses the timestamps in the records, not the time when they were written."),
     CORE_TEXT(
         "core",
         "Correct the producer's timestamps, which are in milliseconds, or set message.timestamp.type=LogAppendTime or "
         "a longer retention.ms on the topic. Then send the records again."),
     Impact::Loss,
     ageOnArrival,
     Course::Plain,
     expiredOnArrival},
    {"deleted-by-time",
     {"due to log retention time {n}ms breach", "due to retention time {n}ms breach"},
     "1.0+",
     "",
     {},
     CORE_TEXT("core", "Retention deleted segments because of their age"),
     CORE_TEXT("core", "A segment is deleted when its newest timestamp is older than retention.ms. The producer's "
                       "timestamps count, so old ones expire at once."),
     CORE_TEXT("core", "If the records were recent, correct the producer's timestamps. Otherwise raise retention.ms. "
                       "They do not come back."),
     Impact::Deletion,
     timeLimit},
    {"deleted-by-size",
     {"due to log retention size {n} breach", "due to retention size {n} breach",
      "due to retention size in bytes {n} breach"},
     "1.0+",
     "",
     {},
     CORE_TEXT("core", "Retention deleted segments because of the size of the partition"),
     CORE_TEXT(
         "core",
         "The oldest segments are deleted when a partition exceeds retention.bytes, however young their records are."),
     CORE_TEXT("core", "To keep more records, raise the topic's retention.bytes. Deleted records do not come back."),
     Impact::Deletion,
     sizeLimit},
    {"deleted-by-request",
     {"Incremented log start offset to {n} due to client delete records request"},
     "2.6+",
     "",
     {},
     CORE_TEXT("core", "A client deleted records"),
     CORE_TEXT("core", "A DeleteRecords request raised the log start offset. It comes from kafka-delete-records, an "
                       "admin client, or Kafka Streams for its repartition topics."),
     CORE_TEXT("core", "If this was not intended, copy the partition at once: the segments stay on disk only until the "
                       "next retention check."),
     Impact::Deletion,
     newLogStart},
    {"follower-truncated",
     {"] Truncating to offset {n}"},
     "1.1+",
     "",
     {},
     CORE_TEXT("core", "A follower truncated its log to match a new leader"),
     CORE_TEXT("core", "The new leader did not have these records. They were written with acks=0 or 1 or were never "
                       "acknowledged, unless the election was unclean or that leader lost its files."),
     CORE_TEXT("core",
               "To prevent such a loss, produce with acks=all and set min.insync.replicas=2 on three replicas."),
     Impact::Deletion,
     newLogEnd},
    {"topic-auto-created",
     {"Sent auto-creation request for Set({name}", "Sent auto-creation request for [{name}",
      "Auto creation of topic {name} with"},
     "0.10.2+",
     "",
     {},
     CORE_TEXT("core", "A topic was created automatically"),
     CORE_TEXT("core",
               "A client asked for a topic that did not exist. It got num.partitions and default.replication.factor."),
     CORE_TEXT("core", "If that is not intended, create topics beforehand and set auto.create.topics.enable=false."),
     Impact::Note,
     nullptr,
     Course::Plain,
     namesUserTopic},
    {"topic-came-back",
     {},
     "0.10.2+",
     "",
     {},
     CORE_TEXT("core", "A deleted topic was created again automatically"),
     CORE_TEXT("core", "A client still asks for it, and auto.create.topics.enable is true. The new topic is empty and "
                       "has the default settings."),
     CORE_TEXT(
         "core",
         "Stop the clients and monitors that use it, or set auto.create.topics.enable=false. Then delete it again.")},
    {"partition-deleted",
     {"Log for partition {dir} is renamed to *is scheduled for deletion"},
     "0.10.2+",
     "",
     {},
     CORE_TEXT("core", "A partition was deleted from this broker"),
     CORE_TEXT("core", "Its topic was deleted, or the replica was reassigned to another broker."),
     CORE_TEXT("core", "If this was not intended, copy the directory that ends in -delete at once. It is removed after "
                       "file.delete.delay.ms, 60 seconds by default."),
     Impact::Deletion},
    {"offsets-expired",
     {"Removed {count} expired offsets", "Expired offsets from group '"},
     "0.9+",
     "",
     {},
     CORE_TEXT("core", "Committed offsets expired"),
     CORE_TEXT("core", "The offsets of a group are removed after offsets.retention.minutes without members or commits. "
                       "Its consumers then start from auto.offset.reset."),
     CORE_TEXT("core", "Raise offsets.retention.minutes for groups that pause that long. seglens groups shows what "
                       "__consumer_offsets still has."),
     Impact::Deletion},
    {"cleaner-stopped",
     {"kafka-log-cleaner-thread-*Error due to"},
     "0.8.1+",
     "",
     {Trait::CorruptLog, "batch-undecodable batch-offset-overflow compaction-pending"},
     CORE_TEXT("core", "The log cleaner thread died"),
     CORE_TEXT(
         "core",
         "It compacts no topic until the broker restarts, so compacted topics and __consumer_offsets keep growing."),
     CORE_TEXT("core", "The lines before this error name the partition. Check it with seglens check PARTITION --depth "
                       "decode, fix it, and restart the broker."),
     Impact::Wrapper},
    {"retention-failed",
     {"Uncaught exception in scheduled task*kafka-log-retention"},
     "0.8+",
     "",
     {Trait::CorruptLog | Trait::TimeIndex},
     CORE_TEXT("core", "The retention check fails, so the disk fills"),
     CORE_TEXT("core",
               "An exception in one partition ends each check, and the partitions after it keep their old segments."),
     CORE_TEXT("core", "Run seglens check on the log directory, fix what it finds, and restart the broker."),
     Impact::Wrapper},
    {"tiered-storage-failed",
     {"Error occurred while copying log segments of partition", "RemoteStorageException",
      "Error building remote log auxiliary state", "Error occurred while reading the remote",
      "Unable to fetch data from remote storage"},
     "3.6+",
     "",
     {},
     CORE_TEXT("core", "A request to the remote storage fails"),
     CORE_TEXT("core", "Local segments are deleted only after their upload, so failing uploads fill the disk."),
     CORE_TEXT("core", "Check the credentials, the bucket and the network of the remote storage plug-in. The broker "
                       "retries by itself."),
     Impact::Wrapper},
};

} // namespace

const LogMessage kDeletedWhenNew = {
    "deleted-when-new",
    {},
    "1.0+",
    "",
    {},
    CORE_TEXT("core",
              "Retention deleted records of a partition that had just been created, so their timestamps are old"),
    CORE_TEXT("core", "Retention uses the timestamps in the records, not the time when they were written."),
    CORE_TEXT("core", "Unless this is a new replica of an old partition, correct the producer's timestamps, or set "
                      "message.timestamp.type=LogAppendTime or a longer retention.ms on the topic."),
    Impact::Deletion,
    timeLimit};

std::span<const LogMessage> retentionMessages()
{
    return kRetentionMessages;
}

} // namespace core
