// Log messages about segments, indexes and producer state.

#include "core/server_log/messages/message_rows.h"

namespace core {

namespace {

/// The numbers are the follower's offset before and after the reset.
bool movedBack(const LogValues& values)
{
    return values.numbers[1] >= 0 && values.numbers[0] > values.numbers[1];
}

Text discardedByFollower(const LogValues& values)
{
    return sentence(CORE_TEXT("core", "It went back from offset %1 to %2."),
                    {arg::offset(values.numbers[0]), arg::offset(values.numbers[1])});
}

Text removedBelowHighWatermark(const LogValues& values)
{
    const std::vector<std::int64_t>& ends = values.numbers; // the new log end and the high watermark
    if (ends.size() < 2 || ends[0] < 0 || ends[0] >= ends[1]) {
        return {};
    }
    return sentence(CORE_TEXT("core", "Offsets %1 to %2 were committed."),
                    {arg::offset(ends[0]), arg::offset(ends[1] - 1)});
}

const LogMessage kSegmentMessages[] = {
    {"corrupt-offset-index",
     {"Corrupt index found*base offset {segment}", "Corrupt index found*base offset is {segment}",
      "Corrupt index found", "Index file *is corrupt, found *multiple of 8"},
     "0.8–2.2, kafka-dump-log",
     ".index",
     {.ids = "idx-zero-tail-active idx-zero-tail-inactive idx-all-zero idx-size-not-multiple "
             "idx-last-offset-below-base idx-last-offset-not-above-base"},
     CORE_TEXT("core", "Offset index failed its sanity check"),
     CORE_TEXT("core", "Usually the broker was killed, so its preallocated index still ends in zeros. Kafka mistakes "
                       "those for an entry at the base offset. The message says nothing about the records, and Kafka "
                       "2.3 and later no longer make this check."),
     CORE_TEXT("core", "Kafka 0.9 to 2.2 rebuild the index themselves: let startup finish. With Kafka 0.8, or if "
                       "kafka-dump-log reports it for a closed segment, stop the broker and run seglens rebuild. "
                       "Do not delete the index files, as many articles advise (find -name '*.index' | xargs rm). That "
                       "forces log recovery, which discards the rest of each segment that has a corrupt batch."),
     Impact::Note},
    {"corrupt-time-index",
     {"Corrupt time index found", "Time index file *is corrupt, found"},
     "0.10.1–2.2, kafka-dump-log",
     ".timeindex",
     {Trait::TimeIndex},
     CORE_TEXT("core", "Time index failed its sanity check"),
     CORE_TEXT("core", "The last entry or the size of the .timeindex file is invalid. A last timestamp of 0 means that "
                       "the preallocated file was not trimmed. Kafka up to 2.2 rebuilds it. Later versions trust it, "
                       "so retention can delete the segment early."),
     CORE_TEXT("core", "Kafka up to 2.2 rebuilds the index itself: let startup finish. If kafka-dump-log reports it "
                       "for a closed segment, stop the broker and run seglens rebuild."),
     Impact::Note},
    {"corrupt-transaction-index",
     {"Last offset of aborted transaction *is less than start offset", "Unexpected aborted transaction version",
      "The last offset of appended transactions must increase"},
     "0.11+",
     ".txnindex",
     {Trait::TxnIndex},
     CORE_TEXT("core", "Invalid transaction index entry"),
     CORE_TEXT("core", "An entry of the .txnindex file is invalid. An offset below the base offset triggers log "
                       "recovery of the segment. An unknown version stops startup."),
     CORE_TEXT("core", "Stop the broker and run seglens rebuild --only txnindex. Do not just delete the file: "
                       "read_committed consumers would see aborted records.")},
    {"corrupt-index",
     {"Found a corrupted index file", "Found an corrupted index file"},
     "0.9+",
     "",
     {Trait::OffsetIndex | Trait::TimeIndex | Trait::TxnIndex},
     CORE_TEXT("core", "An index failed its sanity check"),
     CORE_TEXT("core", "The broker recovers the segment and rebuilds its indexes. Since Kafka 2.3 only the transaction "
                       "index is checked at startup."),
     kFixNothing,
     Impact::Note},
    {"missing-offset-index",
     {"Could not find offset index file corresponding to log file",
      "Could not find index file corresponding to log file"},
     "0.8–1.0, 2.3+",
     ".index",
     {.ids = "idx-missing"},
     CORE_TEXT("core", "Offset index not found"),
     CORE_TEXT("core", "A segment has no .index file. The broker recovers the segment, even after a clean shutdown, "
                       "and truncates it at its first corrupt batch, if any."),
     kFixRebuild,
     Impact::Note},
    {"orphaned-index",
     {"Found an orphaned index file"},
     "0.8+",
     "",
     {.ids = "idx-orphan seg-missing seg-gap seg-active-missing"},
     CORE_TEXT("core", "Index file without a log file"),
     CORE_TEXT("core", "The broker deletes an index whose .log file is missing. This is harmless after an interrupted "
                       "deletion. If the segment was in the middle or at the end of the log, its records are gone."),
     CORE_TEXT("core",
               "Look for an offset gap with seglens check. Restore missing records from another replica or a backup."),
     Impact::Note},
    {"index-append-order",
     {"Attempt to append an offset *no larger than the last offset appended",
      "Attempt to append a timestamp *no larger than the last timestamp appended"},
     "0.8+",
     "",
     {Trait::OffsetIndex | Trait::TimeIndex, "batch-offset-backwards batch-header-outside-crc-damaged"},
     CORE_TEXT("core", "Index entry out of order"),
     CORE_TEXT("core", "A new index entry is lower than the last one. Either offsets go backwards in the log, or the "
                       "index is ahead of the log. Startup or the append fails."),
     CORE_TEXT("core", "Run seglens check. Rebuild the index if only the index is wrong. If offsets go backwards, "
                       "copy the partition from a replica that has all its offsets intact.")},
    {"index-too-small",
     {"Attempt to append to a full index", "Attempt to append to a full time index",
      "during logs loading*newPosition > limit"},
     "0.8+",
     "",
     {.ids = "idx-unindexable idx-active-larger-than-config"},
     CORE_TEXT("core", "Index does not fit segment.index.bytes"),
     CORE_TEXT("core", "The segment needs more index entries than segment.index.bytes allows. Usually that setting or "
                       "index.interval.bytes was lowered after the segment was written."),
     CORE_TEXT("core",
               "Raise segment.index.bytes (log.index.size.max.bytes on the broker) and start the broker again.")},
    {"segment-already-exists",
     {"Trying to roll a new log segment*while it already exists"},
     "1.1–2.1",
     "",
     {.ids = "idx-full-empty-segment"},
     CORE_TEXT("core", "Empty segment cannot be rolled"),
     CORE_TEXT("core", "The active segment is empty but its index counts as full. Kafka 1.1.0 to 2.1.0 reject every "
                       "append. Later versions log a warning and recreate the segment."),
     CORE_TEXT("core",
               "Upgrade to Kafka 2.1.1 or later, or run seglens repair with --release set to the broker's version."),
     Impact::Writes},
    {"invalid-messages",
     {"Found invalid messages in log segment"},
     "0.8+",
     ".log",
     {Trait::CorruptLog, "txn-marker-undecodable"},
     CORE_TEXT("core", "Log recovery found an invalid batch"),
     CORE_TEXT("core",
               "The broker truncates the segment at the given position. Valid batches after that position are "
               "discarded too. If only zeros follow, as with log.preallocate, the truncation discards no records."),
     kFixRescue,
     Impact::Note},
    {"recovery-truncated",
     {"Corruption found in segment {segment} of log {dir}", "Corruption found in segment {segment}"},
     "0.8+",
     ".log",
     {Trait::CorruptLog},
     CORE_TEXT("core", "Log recovery truncated the log"),
     CORE_TEXT("core",
               "The broker truncated this segment and deletes all later ones. After a crash this usually affects only "
               "an incomplete last batch. In an older segment it discards every record from the given offset on."),
     kFixRescue,
     Impact::Problem,
     nullptr,
     Course::Lasting},
    {"recovery-emptied-segment",
     {"Found invalid offset during recovery*starting offset {segment}", "Found invalid offset during recovery"},
     "0.8+",
     ".log",
     {.ids = "batch-offset-backwards batch-header-outside-crc-damaged fs-dir-not-writable fs-disk-full"},
     CORE_TEXT("core", "Log recovery emptied a segment"),
     CORE_TEXT("core", "Offsets went backwards, so the broker emptied the segment and deletes all later ones. Since "
                       "Kafka 4.0 an I/O error during recovery, such as a read-only directory, has the same effect."),
     kFixRescue,
     Impact::Loss},
    {"record-size-too-small",
     {"smaller than minimum record overhead", "less than the minimum record overhead",
      "is smaller than the minimum allowed overhead", "Invalid message size: "},
     "0.10+",
     ".log",
     {Trait::CorruptLog, "idx-position-not-batch-start"},
     CORE_TEXT("core", "Invalid batch length"),
     CORE_TEXT(
         "core",
         "Kafka expected a batch and read an impossible length. A size of 0 means zeros in the .log file, typically "
         "after a power failure. An index entry that points into the middle of a batch has the same effect."),
     CORE_TEXT("core", "Run seglens check on the partition's files. It tells trailing zeros and a wrong index, which "
                       "can be repaired, from corruption inside a segment, which needs another replica."),
     Impact::Reads},
    {"codec-library",
     {"Could not initialize class org.xerial.snappy", "Could not initialize class com.github.luben.zstd",
      "UnsatisfiedLinkError: *snappy", "UnsatisfiedLinkError: *zstd", "FAILED_TO_LOAD_NATIVE_LIBRARY",
      "Cannot unpack libzstd", "CompressionType$ZstdConstructors", "CompressionType$SnappyConstructors"},
     "0.8+",
     "",
     {},
     CORE_TEXT("core", "The broker cannot load the native library for Snappy or zstd"),
     CORE_TEXT("core", "It rejects all batches with that compression. The library needs glibc, its own CPU "
                       "architecture, and a temporary directory that allows execution."),
     CORE_TEXT("core",
               "If the error names ld-linux, as on Alpine, install gcompat or use an image with glibc. Otherwise point "
               "java.io.tmpdir at a writable directory without noexec. Then restart the broker."),
     Impact::Writes},
    {"append-undecodable",
     {"Error processing append operation*Failed to decompress", "Error processing append operation*Record is corrupt",
      "Error processing ProducerRequest*is corrupt", "Error processing append operation*failed to read chunk",
      "Error processing ProducerRequest*failed to read chunk",
      "Error processing append operation*FAILED_TO_UNCOMPRESS"},
     "0.10+",
     "",
     {},
     CORE_TEXT("core", "A producer's batch cannot be decoded"),
     CORE_TEXT("core", "The producer or the network corrupted it, or the broker's own compression library is faulty. "
                       "Nothing was written."),
     CORE_TEXT("core", "Try another compression.type. If one producer is affected, update its client library. If all "
                       "are, update the broker's library for that codec."),
     Impact::Writes},
    {"crc-mismatch",
     {"Record is corrupt (stored crc = {n}", "Message is corrupt (stored crc = {n}", "Record is corrupt (stored crc",
      "Message is corrupt (stored crc", "bytes) failed CRC32C check (original",
      "Message contents does not match its CRC"},
     "0.8+",
     ".log",
     {Trait::CorruptLog, "idx-position-not-batch-start"},
     CORE_TEXT("core", "Batch failed its CRC check"),
     CORE_TEXT("core",
               "The bytes of a batch changed on disk, in memory or on the network. Brokers serve batches without "
               "verifying them, so consumers and followers usually report this first. Check the files of the leader."),
     kFixRefetch,
     Impact::Reads},
    {"invalid-magic",
     {"Invalid magic found in record"},
     "0.11+",
     ".log",
     {Trait::CorruptLog, "idx-position-not-batch-start"},
     CORE_TEXT("core", "Unknown message format version"),
     CORE_TEXT("core", "The magic byte is not 0, 1 or 2. Either the batch header is corrupt, or the read did not start "
                       "at a batch boundary."),
     kFixRepair,
     Impact::Reads},
    {"undecodable-batch",
     {"Incorrect declared batch size", "Found invalid record count", "Found invalid record structure",
      "Invalid record size: expected", "Failed to decompress record stream"},
     "0.11+",
     ".log",
     {.ids = "batch-undecodable batch-count-mismatch batch-crc-mismatch"},
     CORE_TEXT("core", "Records of a batch cannot be decoded"),
     CORE_TEXT("core", "The records do not match the batch header or cannot be decompressed. If the CRC is valid, the "
                       "batch was written this way and every replica has it."),
     CORE_TEXT("core", "Find the batch with seglens check --depth decode, and move the consumer past its last offset."),
     Impact::Reads},
    {"corrupt-fetch",
     {"Found invalid messages during fetch for partition {dir} offset {offset}", "Found invalid messages during fetch",
      "Encountered corrupt message when fetching offset {offset}", "Encountered corrupt message when fetching"},
     "0.8+",
     ".log",
     {Trait::CorruptLog, "idx-position-not-batch-start"},
     CORE_TEXT("core", "Fetch returned corrupt data"),
     CORE_TEXT("core", "A follower or consumer cannot get past this offset. The data comes from the leader, so check "
                       "the leader's files."),
     kFixRefetch,
     Impact::Reads},
    {"offset-overflow",
     {"Detected offset overflow at offset*baseOffset={segment}", "Detected offset overflow",
      "Integer overflow for offset", "Split operation is only permitted for segments with overflow"},
     "0.10+",
     ".log",
     {.ids = "batch-offset-overflow batch-offset-below-base log-wrong-segment-name batch-header-outside-crc-damaged"},
     CORE_TEXT("core", "Offset does not fit its segment"),
     CORE_TEXT("core", "An offset is below the base offset or more than 2147483647 above it. Kafka 2.0 and later split "
                       "a segment whose last batch overflows. In the other cases startup fails."),
     kFixRepair},
    {"segment-too-large",
     {"is larger than the maximum allowed segment size"},
     "2.1+",
     ".log",
     {.ids = "log-size-limit"},
     CORE_TEXT("core", "Segment exceeds 2 GiB"),
     CORE_TEXT("core", "Positions in a segment are 32-bit integers, so the broker cannot open this file and does not "
                       "start. The segment has to be split."),
     kFixRepair},
    {"log-start-beyond-end",
     {"Deleting all segments because logEndOffset"},
     "2.2.1+",
     "",
     {.ids = "log-start-beyond-leo"},
     CORE_TEXT("core", "All segments deleted at startup"),
     CORE_TEXT("core",
               "The offset in log-start-offset-checkpoint is above the log end offset, so the broker discards the "
               "whole log. This happens when segments are removed by hand or restored from an older backup."),
     kFixRescue,
     Impact::Loss},
    {"corrupt-producer-snapshot",
     {"Failed to load producer snapshot", "Snapshot is corrupt (CRC is no longer valid)"},
     "0.11+",
     ".snapshot",
     {.ids = "psnap-corrupt"},
     CORE_TEXT("core", "Producer snapshot cannot be loaded"),
     CORE_TEXT("core", "The broker deletes the snapshot and rebuilds the producer state from an older one and the log. "
                       "Startup takes longer."),
     kFixNothing,
     Impact::Note},
    {"invalid-transaction-marker",
     {"Invalid control record type for end transaction marker", "Invalid version found for control record",
      "Invalid version found for end transaction marker"},
     "0.11+",
     ".log",
     {.ids = "txn-marker-undecodable"},
     CORE_TEXT("core", "Transaction marker cannot be decoded"),
     CORE_TEXT("core",
               "A control batch is not a valid COMMIT or ABORT marker. Startup fails whenever the broker replays it."),
     kFixRefetch},
    {"expected-transactional-write",
     {"Expected transactional write from producer"},
     "0.11+",
     "",
     {.ids = "txn-nontransactional-inside psnap-content-mismatch psnap-open-txn-stale"},
     CORE_TEXT("core", "Non-transactional batch in an open transaction"),
     CORE_TEXT("core", "A producer with an open transaction wrote a non-transactional batch. If the batch is already "
                       "in the log, startup fails when the broker replays it."),
     CORE_TEXT("core", "Run seglens check. Rebuild the producer snapshots if they are stale; otherwise copy the "
                       "partition from a replica that has all its offsets intact.")},
    {"producer-state-not-replayed",
     {"during logs loading*ProducerFencedException", "during logs loading*TransactionCoordinatorFencedException",
      "during logs loading*InvalidProducerEpochException"},
     "0.11–2.4",
     "",
     {.ids = "psnap-content-mismatch"},
     CORE_TEXT("core", "Startup rejects the epoch of a stored batch"),
     CORE_TEXT("core", "While it rebuilds the producer state, the broker finds an older producer or coordinator epoch "
                       "after a newer one, and does not start. No running producer is involved."),
     CORE_TEXT("core", "Run seglens check. Rebuild the producer snapshots if they are stale; otherwise copy the "
                       "partition from a replica that has all its offsets intact.")},
    {"sequence-out-of-order",
     {"Out of order sequence number for producer", "The broker received an out of order sequence number",
      "OutOfOrderSequenceException", "OUT_OF_ORDER_SEQUENCE_NUMBER"},
     "0.11+",
     "",
     {.ids = "pid-sequence-gap psnap-none-clean psnap-content-mismatch ck-hw-beyond-leo seg-active-missing"},
     CORE_TEXT("core", "Unexpected producer sequence number"),
     CORE_TEXT("core", "The leader rejected a batch because it does not follow the producer's previous one. An earlier "
                       "request failed, or the leader lost records or producer state."),
     CORE_TEXT("core",
               "Look in the producer's log for a batch that failed or exceeded delivery.timeout.ms, which leaves such "
               "a gap. If the leader changed or crashed, compare the replicas with seglens compare."),
     Impact::Writes},
    {"follower-reset",
     {"ReplicaFetcher*Current offset {n} for partition *out of range*offset to {n}",
      "Reset fetch offset for partition {dir} from {n} to current leader's latest offset {n}",
      "its fetch offset *from {n} to current leader *latest offset {n}"},
     "0.8+",
     "",
     {},
     CORE_TEXT("core", "A follower discarded records that its leader does not have"),
     CORE_TEXT("core",
               "The leader's log is shorter. It lost its files or was elected uncleanly, or the topic was recreated."),
     CORE_TEXT("core", "Back up the partition on any replica that has not followed this leader yet. To prevent it, "
                       "keep unclean.leader.election.enable off and log.dirs on a persistent volume."),
     Impact::Loss,
     discardedByFollower,
     Course::Plain,
     movedBack},
    {"follower-too-slow",
     {"its fetch offset *start offset", "Truncate fully and reset fetch offset for partition {name}",
      "Reset fetch offset for partition {name}*leader's start offset"},
     "0.8+",
     "",
     {},
     CORE_TEXT("core", "A follower fell behind the leader's retention and copies the partition again"),
     CORE_TEXT("core", "The leader has deleted the offsets that the follower needs. For a new replica or after a long "
                       "outage, it is normal for this to happen once."),
     CORE_TEXT("core", "If it repeats, the follower is too slow: raise the replication throttle, num.replica.fetchers "
                       "or the topic's retention."),
     Impact::Replication,
     nullptr,
     Course::Transient},
    {"follower-log-start-race",
     {"Cannot increment the log start offset to"},
     "0.11–2.0",
     "",
     {},
     CORE_TEXT("core", "A follower fails because the leader's log starts above its high watermark"),
     CORE_TEXT("core", "The leader deleted records during a fetch. This is a race in old Kafka versions, and the "
                       "follower stops replicating."),
     CORE_TEXT("core", "Restart this broker. Upgrade Kafka if it happens again."),
     Impact::Replication},
    {"consumer-out-of-range",
     {"Offsets out of range with no configured reset policy", "consumer.OffsetOutOfRangeException",
      "errors.OffsetOutOfRange: ", "code=_AUTO_OFFSET_RESET"},
     "0.9+",
     "",
     {},
     CORE_TEXT("core", "A consumer stops, because its offset is not in the log"),
     CORE_TEXT("core", "Retention deleted that offset before it was read, or the topic was recreated or truncated. The "
                       "consumer is set to fail in this case."),
     CORE_TEXT("core",
               "Stop the group's consumers and run kafka-consumer-groups --reset-offsets. --to-earliest reads all "
               "records that remain, and --to-latest skips them. Raise retention.ms if the group lags that far."),
     Impact::Reads},
    {"offset-out-of-range",
     {"Fetch position *is out of range for partition", "Fetch offset *is out of range for partition",
      "but we only have log segments", "Current offset *for partition *out of range", "Broker: Offset out of range",
      "OffsetOutOfRangeException", "OffsetOutOfRangeError", "OFFSET_OUT_OF_RANGE",
      "requested offset is outside the range", "requested offset is not within the range"},
     "0.8+",
     "",
     {},
     CORE_TEXT("core", "A consumer or follower asked for an offset that is not in the log"),
     CORE_TEXT("core", "Retention deleted it, or the topic was truncated or recreated. A consumer then jumps to "
                       "auto.offset.reset, so it skips records or reads them again."),
     CORE_TEXT("core", "If the group lags beyond retention, raise retention.ms and retention.bytes, or add consumers. "
                       "With auto.offset.reset=earliest it skips only the deleted records."),
     Impact::Note},
    {"consumer-saw-truncation",
     {"Truncation detected for partition {dir}", "LogTruncationException"},
     "2.3+",
     "",
     {},
     CORE_TEXT("core", "A consumer has read records that the leader no longer has"),
     CORE_TEXT("core", "The leader was elected uncleanly or lost the end of its log, or the topic was recreated."),
     kFixCompare,
     Impact::Loss},
    {"truncated-below-high-watermark",
     {"Truncating {dir} to offset {n} below high watermark {n}", "Truncating *below high watermark"},
     "0.11+",
     "",
     {},
     CORE_TEXT("core", "A follower removed committed records"),
     CORE_TEXT("core", "Its leader did not have them, as after an unclean leader election or when the leader lost the "
                       "end of its log."),
     kFixCompare,
     Impact::Loss,
     removedBelowHighWatermark},
    {"high-watermark-went-back",
     {"Non-monotonic update of high watermark",
      "Reset fetch offset for partition {dir}*to current leader's latest offset",
      "Attempt to read with a maximum offset"},
     "0.11+",
     "",
     {},
     CORE_TEXT("core", "The high watermark moved backwards"),
     CORE_TEXT("core", "A new leader can start with an older high watermark than its followers. That removes no "
                       "records. A follower that does remove committed records logs a truncation."),
     kFixCompare,
     Impact::Replication,
     nullptr,
     Course::Transient},
    {"unexpected-append-offset",
     {"Unexpected offset in append to {dir} *is less than the next offset",
      "Out of order offsets found in append to {dir}", "Out of order offsets found in",
      "Offset mismatch for partition"},
     "0.8+",
     "",
     {.ids = "batch-offset-backwards batch-overlaps-next-segment batch-header-outside-crc-damaged"},
     CORE_TEXT("core", "Follower cannot append the fetched offsets"),
     CORE_TEXT("core", "The fetched batches do not continue the follower's log. The replicas have diverged, or offsets "
                       "go backwards on the leader."),
     kFixCompare,
     Impact::Replication},
    {"dump-index-mismatch",
     {"Mismatches in :", "Found timestamp mismatch in :", "Found out of order timestamp in :"},
     "kafka-dump-log",
     "",
     {Trait::OffsetIndex | Trait::TimeIndex},
     CORE_TEXT("core", "kafka-dump-log reports index mismatches"),
     CORE_TEXT("core", "This is often a false alarm. The tool also reports valid entries that followers, the log "
                       "cleaner and older Kafka versions write, and the zeros of a preallocated index."),
     CORE_TEXT("core", "Run seglens check, and rebuild the index only if it reports a problem."),
     Impact::Note},
    {"dump-first-batch",
     {"Non-consecutive offsets in *.log -1 is followed by {n}{end}"},
     "kafka-dump-log 4.3+",
     "",
     {},
     CORE_TEXT("core", "kafka-dump-log reports a gap before the first batch"),
     CORE_TEXT("core", "The tool compares the first offset of the file with -1. No records are missing."),
     CORE_TEXT("core", "Nothing to do."),
     Impact::Note},
    {"dump-offset-gap",
     {"Non-consecutive offsets in"},
     "kafka-dump-log",
     ".log",
     {.ids = "batch-offset-gap batch-offset-backwards"},
     CORE_TEXT("core", "kafka-dump-log reports offset gaps"),
     CORE_TEXT("core", "Gaps are normal in compacted topics. In a topic that was never compacted they mean that "
                       "records are missing."),
     CORE_TEXT("core",
               "Look for an offset gap with seglens check. Restore missing records from another replica or a backup."),
     Impact::Note},
    {"dump-invalid-bytes",
     {"Found *invalid bytes at the end of"},
     "kafka-dump-log",
     ".log",
     {Trait::CorruptLog},
     CORE_TEXT("core", "kafka-dump-log stopped before the end of the file"),
     CORE_TEXT("core", "The last batch is incomplete, or a batch length is corrupt. An incomplete last batch is "
                       "expected in a copy of a running broker's active segment."),
     CORE_TEXT("core", "Run seglens check, which reads past corrupt bytes and finds any valid batches after them."),
     Impact::Note},
};

} // namespace

std::span<const LogMessage> segmentMessages()
{
    return kSegmentMessages;
}

std::span<const BrokerAct> brokerActs()
{
    static constexpr FindingSet kTracesOfTruncation{Trait::DanglingEntry | Trait::BeyondLogEnd,
                                                    "seg-gap seg-active-missing seg-empty-middle"};
    static constexpr BrokerAct kBrokerActs[] = {
        {"recovery-emptied-segment", kTracesOfTruncation,
         CORE_TEXT("core", "The broker emptied the segment during log recovery, as %1 shows.")},
        {"recovery-truncated invalid-messages", kTracesOfTruncation,
         CORE_TEXT("core", "The broker truncated the log during log recovery, as %1 shows.")},
        {"follower-truncated",
         {Trait::BeyondLogEnd, "seg-active-missing"},
         CORE_TEXT("core", "The broker truncated the log to follow its leader, as %1 shows.")},
    };
    return kBrokerActs;
}

} // namespace core
