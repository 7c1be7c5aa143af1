// The log messages about segments, their indexes and producer state, about offsets that are not in a log, and those of
// kafka-dump-log. At the end are the actions of a broker that can explain a finding about the data files.
//
// log_messages.h explains the columns, and why a specific row must stand before a general one.

#include "core/case/log_messages/message_rows.h"

namespace core {

namespace {

/// A follower also resets its offset forwards, when the leader has deleted what it needs. That loses nothing.
bool movedBack(const LogValues& values)
{
    // Kafka writes -1 for an offset that it does not know.
    const std::int64_t after = values.numbers.at(Quantity::OffsetAfterReset);
    return after >= 0 && values.numbers.at(Quantity::OffsetBeforeReset) > after;
}

Text discardedByFollower(const LogValues& values)
{
    return sentence(TR("The follower reset its fetch offset from %1 back to %2."),
                    {arg::offset(values.numbers.at(Quantity::OffsetBeforeReset)),
                     arg::offset(values.numbers.at(Quantity::OffsetAfterReset))});
}

Text removedBelowHighWatermark(const LogValues& values)
{
    // The row's second pattern reads no numbers, so they may be missing.
    const std::optional<std::int64_t> logEnd = values.numbers.find(Quantity::TruncatedTo);
    const std::optional<std::int64_t> highWatermark = values.numbers.find(Quantity::HighWatermark);
    if (!logEnd || !highWatermark || *logEnd < 0 || *logEnd >= *highWatermark) {
        return {};
    }
    return sentence(TR("Offsets %1 to %2 were committed."), {arg::offset(*logEnd), arg::offset(*highWatermark - 1)});
}

constexpr const char* kIndexWasRebuilt =
    TR("The broker rebuilt the index from the records at startup. Do not delete index files.");

CORE_TABLE LogMessage kSegmentMessages[] = {
    // --- Indexes ---

    {.id = "corrupt-offset-index",
     .patterns = {"Corrupt index found*base offset {segment}", "Corrupt index found*base offset is {segment}",
                  "Corrupt index found", "Index file *is corrupt, found *multiple of 8"},
     .versions = "0.8–2.2, kafka-dump-log",
     .file = ".index",
     .findings = {.ids = "idx-zero-tail-active idx-zero-tail-inactive idx-all-zero idx-size-not-multiple "
                         "idx-last-offset-below-base idx-last-offset-not-above-base"},
     .title = TR("An offset index failed its sanity check"),
     .meaning = TR("Usually the broker was killed, so its preallocated index still ends in zeros. "
                   "Kafka mistakes these zeros for an entry at the base offset. The message says "
                   "nothing about the records, and Kafka 2.3 and later no longer make this check. "
                   "Only Kafka 0.8, or a closed segment for which kafka-dump-log reports this, "
                   "needs a rebuild."),
     .fix = TR("Let startup finish: Kafka 0.9 to 2.2 rebuild the index. Otherwise stop the broker and use "
               "seglens rebuild. Do not delete the index files (xargs rm): that forces log recovery, which "
               "truncates corrupt segments."),
     .impact = Impact::Note,
     .endedBy = EndedBy::Rebuild,
     .whenOver = TR("After a broker is killed, its indexes end in preallocated zeros, which Kafka 2.2 and older "
                    "call corrupt. The broker rebuilt them at startup. Do not delete index files.")},

    {.id = "corrupt-time-index",
     .patterns = {"Corrupt time index found", "Time index file *is corrupt, found"},
     .versions = "0.10.1–2.2, kafka-dump-log",
     .file = ".timeindex",
     .findings = {.traits = Trait::TimeIndex},
     .title = TR("A time index failed its sanity check"),
     .meaning = TR("The last entry or the size of the .timeindex file is invalid. A last timestamp of 0 "
                   "means that the preallocated file was not trimmed. Kafka 2.2 and older rebuild the "
                   "file. Later versions trust it, so retention can delete the segment early."),
     .fix = TR("Kafka 2.2 and older rebuild the index automatically, so let startup finish. If kafka-dump-log "
               "reports this error for a closed segment, stop the broker and run seglens rebuild."),
     .impact = Impact::Note,
     .endedBy = EndedBy::Rebuild,
     .whenOver = kIndexWasRebuilt},

    {.id = "corrupt-transaction-index",
     .patterns = {"Last offset of aborted transaction *is less than start offset",
                  "Unexpected aborted transaction version", "The last offset of appended transactions must increase"},
     .versions = "0.11+",
     .file = ".txnindex",
     .findings = {.traits = Trait::TxnIndex},
     .title = TR("A transaction index has an invalid entry"),
     .meaning = TR("An entry of the .txnindex file is invalid. An offset below the base offset triggers log "
                   "recovery of the segment. An unknown version stops startup."),
     .fix = TR("Stop the broker and rebuild the transaction index, with the option --only "
               "txnindex. Do not just delete the file: read_committed consumers would see aborted "
               "records."),
     .impact = Impact::Problem,
     .endedBy = EndedBy::Rebuild,
     .whenOver = kIndexWasRebuilt},

    {.id = "corrupt-index",
     .patterns = {"Found a corrupted index file", "Found an corrupted index file"},
     .versions = "0.9+",
     .findings = {.traits = Trait::OffsetIndex | Trait::TimeIndex | Trait::TxnIndex},
     .title = TR("An index failed its sanity check"),
     .meaning = TR("The broker recovers the segment and rebuilds its indexes. Since Kafka 2.3 only the transaction "
                   "index is checked at startup."),
     .fix = kFixNothing,
     .impact = Impact::Note,
     .endedBy = EndedBy::Rebuild,
     .whenOver = kIndexWasRebuilt},

    {.id = "missing-offset-index",
     .patterns = {"Could not find offset index file corresponding to log file",
                  "Could not find index file corresponding to log file"},
     .versions = "0.8–1.0, 2.3+",
     .file = ".index",
     .findings = {.ids = "idx-missing"},
     .title = TR("An offset index was not found"),
     .meaning = TR("A segment has no .index file. The broker recovers the segment, even after a clean shutdown, "
                   "and truncates it at its first corrupt batch, if any."),
     .fix = kFixRebuild,
     .impact = Impact::Note,
     .endedBy = EndedBy::Rebuild,
     .whenOver = TR("A segment had no .index file, so the broker rebuilt its indexes from the records "
                    "at startup. Do not delete index files.")},

    {.id = "orphaned-index",
     .patterns = {"Found an orphaned index file"},
     .versions = "0.8+",
     .findings = {.ids = "idx-orphan seg-missing seg-gap seg-active-missing"},
     .title = TR("An index has no .log file"),
     .meaning = TR("The broker deletes an index whose .log file is missing. This is harmless after an interrupted "
                   "deletion. If the segment was in the middle or at the end of the log, its records are gone."),
     .fix = TR("Look for an offset gap with seglens check. Restore missing records from another replica or a backup."),
     .impact = Impact::Note,
     .endedBy = EndedBy::Truncation},

    {.id = "index-append-order",
     .patterns = {"Attempt to append an offset *no larger than the last offset appended",
                  "Attempt to append a timestamp *no larger than the last timestamp appended"},
     .versions = "0.8+",
     .findings = {.traits = Trait::OffsetIndex | Trait::TimeIndex,
                  .ids = "batch-offset-backwards batch-header-outside-crc-damaged"},
     .title = TR("An index entry is out of order"),
     .meaning = TR("A new index entry is lower than the last one. Either offsets go backwards in the log, or the "
                   "index is ahead of the log. Startup or the append fails."),
     .fix = TR("Check the partition's directory. If offsets go backwards, copy the partition from a "
               "replica that has all its offsets intact. Otherwise rebuild the index."),
     .impact = Impact::Problem,
     .endedBy = EndedBy::SoundBytes},

    {.id = "index-too-small",
     .patterns = {"Attempt to append to a full index", "Attempt to append to a full time index",
                  "during logs loading*newPosition > limit"},
     .versions = "0.8+",
     .findings = {.ids = "idx-unindexable idx-active-larger-than-config"},
     .title = TR("An index does not fit segment.index.bytes"),
     .meaning = TR("The segment needs more index entries than segment.index.bytes allows. Usually that setting or "
                   "index.interval.bytes was lowered after the segment was written."),
     .fix = TR("Raise segment.index.bytes (log.index.size.max.bytes on the broker) and start the broker again."),
     .fixEffect = FixEffect::StartsBroker,
     .impact = Impact::Problem},

    {.id = "segment-already-exists",
     .patterns = {"Trying to roll a new log segment*while it already exists"},
     .versions = "1.1–2.1",
     .findings = {.ids = "idx-full-empty-segment"},
     .title = TR("An empty segment cannot be rolled"),
     .meaning = TR("The active segment is empty but its index counts as full. Kafka 1.1.0 to 2.1.0 reject every "
                   "append. Later versions log a warning and recreate the segment."),
     .fix = TR("Upgrade to Kafka 2.1.1 or later, or repair the partition with the option --release set to the "
               "broker's version."),
     .impact = Impact::Writes},

    // --- Log recovery, and batches that cannot be read ---

    // The next three rows are about log recovery, and are rated by how sure a loss is. This line also appears for mere
    // zeros at the end of a segment, so it is a Note. A truncation usually costs only an incomplete last batch, but may
    // cost more, so it is a Problem, and Lasting because it is logged once during the startup. An emptied segment is a
    // Loss.
    {.id = "invalid-messages",
     .patterns = {"Found invalid messages in log segment"},
     .versions = "0.8+",
     .file = ".log",
     .findings = {.traits = Trait::CorruptLog, .ids = "txn-marker-undecodable"},
     .title = TR("Log recovery found an invalid batch"),
     .meaning = TR("The broker truncates the segment at the given position. Valid batches after that position are "
                   "discarded too. If only zeros follow, as with log.preallocate, the truncation discards no records."),
     .fix = kFixRescue,
     .impact = Impact::Note,
     .endedBy = EndedBy::Truncation},

    {.id = "recovery-truncated",
     .patterns = {"Corruption found in segment {segment} of log {dir}", "Corruption found in segment {segment}"},
     .versions = "0.8+",
     .file = ".log",
     .findings = {.traits = Trait::CorruptLog, .ids = "group-offset-beyond-end"},
     .title = TR("Log recovery truncated the log"),
     .meaning = TR(
         "The broker truncates this segment and deletes all later ones. After a crash, this usually affects only an "
         "incomplete last batch. In an older segment, truncation discards every record at or after the given offset."),
     .fix = kFixRescue,
     .impact = Impact::Problem,
     .runEffect = RunEffect::Lasting,
     .endedBy = EndedBy::Truncation},

    {.id = "recovery-deleted-segments",
     .patterns = {"Deleting segments as part of log recovery"},
     .versions = "2.7+",
     .title = TR("Log recovery deleted segments"),
     .meaning = TR("The broker deletes all segments after the one that log recovery has truncated. The "
                   "lines before this one say why."),
     .fix = kFixRescue,
     .impact = Impact::Note,
     .endedBy = EndedBy::Truncation},

    {.id = "recovery-emptied-segment",
     .patterns = {"Found invalid offset during recovery*starting offset {segment}",
                  "Found invalid offset during recovery"},
     .versions = "0.8+",
     .file = ".log",
     .findings = {.ids = "batch-offset-backwards batch-header-outside-crc-damaged fs-dir-not-writable fs-disk-full"},
     .title = TR("Log recovery emptied a segment"),
     .meaning =
         TR("Offsets went backwards, so the broker empties the segment and deletes all later ones. Since Kafka 4.0, an "
            "I/O error during recovery (caused by a read-only directory, for example) has the same effect."),
     .fix = kFixRescue,
     .impact = Impact::Loss},

    {.id = "coordinator-read-zeros",
     .patterns = {"Failed to load metadata from {dir}*Record size 0 is less",
                  "Error loading offsets from {dir}*Record size 0 is less",
                  "Error loading offsets from {dir}*Record size is less",
                  "Error loading transactions from transaction log {dir}*Record size 0 is less"},
     .versions = "0.11+",
     .file = ".log",
     .findings = {.traits = Trait::CorruptLog},
     .title = TR("A coordinator found zeros while loading its partition"),
     .meaning = TR("With log.preallocate=true, a coordinator reads past the last batch into unused "
                   "space (KAFKA-13664). Without that setting, the .log file is corrupt."),
     .fix = TR("If log.preallocate is true, set it to false on every broker, and restart them one at a "
               "time. Otherwise give seglens check the partition's directory with its .log files."),
     .fixEffect = FixEffect::StartsBroker,
     .impact = Impact::Reads,
     .runEffect = RunEffect::Lasting},

    {.id = "record-size-too-small",
     .patterns = {"smaller than minimum record overhead", "less than the minimum record overhead",
                  "is smaller than the minimum allowed overhead", "Invalid message size: "},
     .versions = "0.10+",
     .file = ".log",
     .findings = {.traits = Trait::CorruptLog, .ids = "idx-position-not-batch-start"},
     .title = TR("A batch has an invalid length"),
     .meaning = TR("Kafka expected a batch and read an impossible length. A size of 0 means zeros in the .log file. "
                   "An index entry that points into the middle of a batch has the same effect."),
     .fix = TR(
         "To find the cause, give seglens check the partition's directory with its .log files. Trailing zeros and an "
         "incorrect index can be repaired. Repairing corruption inside a segment requires another replica."),
     .impact = Impact::Reads},

    {.id = "codec-library",
     .patterns = {"Could not initialize class org.xerial.snappy", "Could not initialize class com.github.luben.zstd",
                  "UnsatisfiedLinkError: *snappy", "UnsatisfiedLinkError: *zstd", "FAILED_TO_LOAD_NATIVE_LIBRARY",
                  "Cannot unpack libzstd", "CompressionType$ZstdConstructors", "CompressionType$SnappyConstructors"},
     .versions = "0.8+",
     .title = TR("The broker cannot load the native library for Snappy or zstd"),
     .meaning = TR("The broker rejects all batches with that compression type. The library needs glibc, "
                   "a matching CPU architecture, and a temporary directory that allows execution."),
     .fix = TR("If the error names ld-linux, as on Alpine, install gcompat or use an image with glibc. Otherwise point "
               "java.io.tmpdir at a writable directory without noexec. Then restart the broker."),
     .fixEffect = FixEffect::StartsBroker,
     .impact = Impact::Writes},

    {.id = "append-undecodable",
     .patterns = {"Error processing append operation*Failed to decompress",
                  "Error processing append operation*Record is corrupt", "Error processing ProducerRequest*is corrupt",
                  "Error processing append operation*failed to read chunk",
                  "Error processing ProducerRequest*failed to read chunk",
                  "Error processing append operation*FAILED_TO_UNCOMPRESS"},
     .versions = "0.10+",
     .title = TR("A producer's batch cannot be decoded"),
     .meaning = TR("The producer or the network corrupted the batch, or the broker's own compression "
                   "library is faulty. Nothing was written."),
     .fix = TR("If only one producer is affected, update its client library. Otherwise update the "
               "broker's library for that codec. Until then, try another compression.type."),
     .impact = Impact::Writes},

    {.id = "crc-mismatch",
     .patterns = {"Record is corrupt (stored crc = {n:storedCrc}", "Message is corrupt (stored crc = {n:storedCrc}",
                  "Record is corrupt (stored crc", "Message is corrupt (stored crc",
                  "MessageSet at offset {offset} ({n} bytes) failed CRC32C check",
                  "Message at offset {offset} ({n} bytes) failed CRC32 check", "bytes) failed CRC32C check (original",
                  "bytes) failed CRC32 check (original", "CRC didn't match expected",
                  "Message contents does not match its CRC"},
     .versions = "0.8+",
     .file = ".log",
     .findings = {.traits = Trait::CorruptLog, .ids = "idx-position-not-batch-start legacy-inner-crc"},
     .title = TR("A batch failed its CRC check"),
     .meaning =
         TR("The bytes of a batch changed on disk, in memory or on the network. Brokers serve batches without "
            "verifying them, so consumers and followers usually report this first. Check the files of the leader."),
     .fix = kFixRefetch,
     .impact = Impact::Reads},

    {.id = "invalid-magic",
     .patterns = {"Invalid magic found in record", "Unsupported Message(Set) MagicByte {n} at offset {offset}"},
     .versions = "0.11+",
     .file = ".log",
     .findings = {.traits = Trait::CorruptLog, .ids = "idx-position-not-batch-start"},
     .title = TR("A batch has an unknown message format version"),
     .meaning = TR("The magic byte is not 0, 1 or 2. Either the batch header is corrupt, or the read did not start "
                   "at a batch boundary."),
     .fix = kFixRepair,
     .impact = Impact::Reads},

    {.id = "undecodable-batch",
     .patterns = {"Incorrect declared batch size", "Found invalid record count", "Found invalid record structure",
                  "Invalid record size: expected", "Failed to decompress record stream",
                  "Found invalid number of record headers", "Decompression (codec *) of message at {offset} of",
                  "Local: Invalid compressed data"},
     .versions = "0.11+",
     .file = ".log",
     .findings = {.ids = "batch-undecodable batch-count-mismatch batch-crc-mismatch"},
     .title = TR("The records of a batch cannot be decoded"),
     .meaning = TR("The records do not match the batch header or cannot be decompressed. If the CRC is valid, the "
                   "batch was written this way and every replica has it."),
     .fix = TR("Find the batch with seglens check, and move the consumer past its "
               "last offset."),
     .impact = Impact::Reads},

    {.id = "corrupt-fetch",
     .patterns = {"Found invalid messages during fetch for partition {dir} offset {offset}",
                  "Found invalid messages during fetch", "Encountered corrupt message when fetching offset {offset}",
                  "Encountered corrupt message when fetching",
                  "Unexpected error code 2 while fetching at offset {offset}", "Unexpected error code 2 while fetching",
                  "Fetch from broker {n} failed at offset {offset}*Broker: Invalid message",
                  "Fetch from broker *Broker: Invalid message"},
     .versions = "0.8+",
     .file = ".log",
     .findings = {.traits = Trait::CorruptLog, .ids = "idx-position-not-batch-start"},
     .title = TR("A fetch returned corrupt data"),
     .meaning = TR("A follower or consumer cannot get past this offset. The data comes from the leader, so check "
                   "the leader's files."),
     .fix = kFixRefetch,
     .impact = Impact::Reads},

    {.id = "offset-overflow",
     .patterns = {"Detected offset overflow at offset*baseOffset={segment}", "Detected offset overflow",
                  "Integer overflow for offset", "Split operation is only permitted for segments with overflow"},
     .versions = "0.10+",
     .file = ".log",
     .findings =
         {.ids =
              "batch-offset-overflow batch-offset-below-base log-wrong-segment-name batch-header-outside-crc-damaged"},
     .title = TR("An offset does not fit its segment"),
     .meaning = TR("An offset is below the base offset or more than 2147483647 above it. Kafka 2.0 and later split "
                   "a segment whose last batch overflows. In the other cases startup fails."),
     .fix = kFixRepair,
     .impact = Impact::Problem,
     .endedBy = EndedBy::SoundBytes},

    {.id = "segment-too-large",
     .patterns = {"is larger than the maximum allowed segment size"},
     .versions = "2.1+",
     .file = ".log",
     .findings = {.ids = "log-size-limit"},
     .title = TR("A segment exceeds 2 GiB"),
     .meaning = TR("Positions in a segment are 32-bit integers, so the broker cannot open this file and does not "
                   "start. The segment has to be split."),
     .fix = kFixRepair,
     .impact = Impact::Problem,
     .endedBy = EndedBy::SoundBytes},

    {.id = "log-start-beyond-end",
     .patterns = {"Deleting all segments because logEndOffset"},
     .versions = "2.2.1+",
     .findings = {.ids = "log-start-beyond-leo"},
     .title = TR("All segments were deleted at startup"),
     .meaning = TR("The offset in log-start-offset-checkpoint is above the log end offset, so the broker discards the "
                   "whole log. This happens when segments are removed by hand or restored from an older backup."),
     .fix = kFixRescue,
     .impact = Impact::Loss},

    // --- Producer state and transactions ---

    {.id = "corrupt-producer-snapshot",
     .patterns = {"Failed to load producer snapshot", "Snapshot is corrupt (CRC is no longer valid)"},
     .versions = "0.11+",
     .file = ".snapshot",
     .findings = {.ids = "psnap-corrupt"},
     .title = TR("A producer snapshot cannot be loaded"),
     .meaning = TR("The broker deletes the snapshot and rebuilds the producer state from an older one and the log. "
                   "Startup takes longer."),
     .fix = kFixNothing,
     .impact = Impact::Note,
     .endedBy = EndedBy::Rebuild,
     .whenOver = TR(
         "The broker deleted the snapshot at startup, and rebuilt the producer state from an older one and the log.")},

    {.id = "invalid-transaction-marker",
     .patterns = {"Invalid control record type for end transaction marker", "Invalid version found for control record",
                  "Invalid version found for end transaction marker"},
     .versions = "0.11+",
     .file = ".log",
     .findings = {.ids = "txn-marker-undecodable"},
     .title = TR("A transaction marker cannot be decoded"),
     .meaning =
         TR("A control batch is not a valid COMMIT or ABORT marker. Startup fails whenever the broker replays it."),
     .fix = kFixRefetch,
     .impact = Impact::Problem,
     .endedBy = EndedBy::SoundBytes},

    {.id = "expected-transactional-write",
     .patterns = {"Expected transactional write from producer"},
     .versions = "0.11+",
     .findings = {.ids = "txn-nontransactional-inside psnap-content-mismatch psnap-open-txn-stale"},
     .title = TR("An open transaction contains a non-transactional batch"),
     .meaning = TR("A producer with an open transaction wrote a non-transactional batch. If the batch is already "
                   "in the log, startup fails when the broker replays it."),
     .fix = TR("Give seglens check the partition's directory. Rebuild the producer snapshots if they are "
               "stale; otherwise copy the partition from a replica that has all its offsets intact."),
     .impact = Impact::Problem},

    {.id = "producer-state-not-replayed",
     .patterns = {"during logs loading*ProducerFencedException",
                  "during logs loading*TransactionCoordinatorFencedException",
                  "during logs loading*InvalidProducerEpochException"},
     .versions = "0.11–2.4",
     .findings = {.ids = "psnap-content-mismatch"},
     .title = TR("Startup rejects the epoch of a stored batch"),
     .meaning = TR("While rebuilding the producer state, the broker finds an older producer or coordinator "
                   "epoch after a newer one, and fails to start. No running producer is involved."),
     .fix = TR("Give seglens check the partition's directory. Rebuild the producer snapshots if they are "
               "stale; otherwise copy the partition from a replica that has all its offsets intact."),
     .impact = Impact::Problem},

    {.id = "sequence-out-of-order",
     .patterns = {"Out of order sequence number for producer", "received an out of order sequence number",
                  "OutOfOrderSequenceException", "OUT_OF_ORDER_SEQUENCE_NUMBER"},
     .versions = "0.11+",
     .findings = {.ids =
                      "pid-sequence-gap psnap-none-clean psnap-content-mismatch ck-hw-beyond-leo seg-active-missing"},
     .title = TR("A batch has an unexpected producer sequence number"),
     .meaning = TR("The leader rejected a batch because it does not follow the producer's previous one. An earlier "
                   "request failed, or the leader lost records or producer state."),
     .fix = TR("Look in the producer's log for a batch that failed or exceeded delivery.timeout.ms, which leaves such "
               "a gap. If the leader changed or crashed, compare the replicas with seglens compare."),
     .impact = Impact::Writes},

    // --- Offsets that followers and consumers do not find ---

    // A reset to a higher offset falls through: to follower-too-slow if it goes to the leader's start offset, to
    // offset-out-of-range for "Current offset ... out of range", and to high-watermark-went-back for "Reset fetch
    // offset ... to current leader's latest offset".
    {.id = "follower-reset",
     .patterns =
         {"ReplicaFetcher*Current offset {n:offsetBefore} for partition *out of range*offset to {n:offsetAfter}",
          "Reset fetch offset for partition {dir} from {n:offsetBefore} to current leader's latest offset "
          "{n:offsetAfter}",
          "its fetch offset *from {n:offsetBefore} to current leader *latest offset {n:offsetAfter}"},
     .versions = "0.8+",
     .title = TR("A follower discarded records that its leader does not have"),
     .meaning = TR("The leader's log is shorter. The leader lost its files or was elected uncleanly, or "
                   "the topic was recreated."),
     .fix = TR(
         "Back up the partition from any replica that has not started following this leader yet. To prevent this kind "
         "of loss, leave unclean.leader.election.enable off and keep log.dirs on a persistent volume."),
     .impact = Impact::Loss,
     .detail = discardedByFollower,
     .onlyIf = movedBack},

    // The partition is read as {name}, so that each is counted apart. One reset for each of many partitions is normal
    // for a new replica. Only the same partition again and again shows a follower that cannot catch up.
    {.id = "follower-too-slow",
     .patterns = {"its fetch offset *start offset", "Truncate fully and reset fetch offset for partition {name}",
                  "Reset fetch offset for partition {name}*leader's start offset"},
     .versions = "0.8+",
     .title = TR("A follower fell behind the leader's retention and copies the partition again"),
     .meaning = TR("The leader has deleted the offsets that the follower needs. For a new replica or after a long "
                   "outage, it is normal for this to happen once."),
     .fix = TR("If it repeats, the follower is too slow: raise the replication throttle, num.replica.fetchers "
               "or the topic's retention."),
     .impact = Impact::Replication,
     .runEffect = RunEffect::Transient},

    {.id = "follower-log-start-race",
     .patterns = {"Cannot increment the log start offset to"},
     .versions = "0.11–2.0",
     .title = TR("A follower fails because the leader's log starts above its high watermark"),
     .meaning = TR("The leader deleted records during a fetch. In old Kafka versions, this race "
                   "condition stops the follower from replicating."),
     .fix = TR("Restart this broker. Upgrade Kafka if it happens again."),
     .fixEffect = FixEffect::StartsBroker,
     .impact = Impact::Replication},

    {.id = "consumer-out-of-range",
     .patterns = {"Offsets out of range with no configured reset policy",
                  "consumer.OffsetOutOfRangeException: Fetch position *offset={offset}",
                  "consumer.OffsetOutOfRangeException", "errors.OffsetOutOfRange: ", "code=_AUTO_OFFSET_RESET"},
     .versions = "0.9+",
     .findings = {.ids = "group-offset-beyond-end group-offset-below-start"},
     .title = TR("A consumer stops, because its offset is not in the log"),
     .meaning = TR("Retention deleted that offset before it was read, or the topic was recreated or "
                   "truncated. The consumer is configured to fail in this case."),
     .fix = TR("Stop the group's consumers and run kafka-consumer-groups --reset-offsets. --to-earliest reads all "
               "records that remain, and --to-latest skips them. Raise retention.ms if the group lags that far."),
     .impact = Impact::Reads},

    {.id = "offset-out-of-range",
     .patterns = {"Fetch position *offset={offset}*is out of range for partition",
                  "Fetch offset {offset} is out of range for",
                  "Received request for offset {offset}*but we only have log segments",
                  "Request for offset {offset}*but we only have log segments",
                  "Current offset {offset} for partition *out of range",
                  "offset reset (at offset {offset}*Broker: Offset out of range",
                  "Fetch position *is out of range for partition", "Fetch offset *is out of range for partition",
                  "but we only have log segments", "Current offset *for partition *out of range",
                  "Broker: Offset out of range", "OffsetOutOfRangeException", "OffsetOutOfRangeError",
                  "OFFSET_OUT_OF_RANGE", "requested offset is outside the range",
                  "requested offset is not within the range"},
     .versions = "0.8+",
     .findings = {.ids = "group-offset-beyond-end group-offset-below-start"},
     .title = TR("A consumer or follower asked for an offset that is not in the log"),
     .meaning = TR("Retention deleted the requested offset, or the topic was truncated or recreated. A consumer then "
                   "resets its position according to auto.offset.reset, so it skips records or reads them again."),
     .fix = TR("If the group lags beyond retention, raise retention.ms and retention.bytes, or add "
               "consumers. With auto.offset.reset=earliest, a consumer skips only the deleted records."),
     .impact = Impact::Note},

    {.id = "consumer-saw-truncation",
     .patterns = {"Truncation detected for partition {dir} at offset *offset={offset}",
                  "Detected truncated partitions: *fetchOffset={offset}", "Truncation detected for partition {dir}",
                  "LogTruncationException"},
     .versions = "2.3+",
     .findings = {.ids = "group-offset-beyond-end"},
     .title = TR("A consumer has read records that the leader no longer has"),
     .meaning = TR("The leader was elected uncleanly or lost the end of its log, or the topic was recreated."),
     .fix = kFixCompare,
     .impact = Impact::Loss},

    {.id = "truncated-below-high-watermark",
     .patterns = {"Truncating {dir} to offset {n:truncatedTo} below high watermark {n:highWatermark}",
                  "Truncating *below high watermark"},
     .versions = "0.11+",
     .title = TR("A follower removed committed records"),
     .meaning = TR("The leader did not have these records. This can happen after an unclean leader "
                   "election, or when the leader lost the end of its log."),
     .fix = kFixCompare,
     .impact = Impact::Loss,
     .detail = removedBelowHighWatermark},

    {.id = "high-watermark-went-back",
     .patterns = {"Non-monotonic update of high watermark",
                  "Reset fetch offset for partition {dir}*to current leader's latest offset",
                  "Attempt to read with a maximum offset"},
     .versions = "0.11+",
     .title = TR("The high watermark moved backwards"),
     .meaning = TR("A new leader can start with an older high watermark than its followers. That removes no "
                   "records. A follower that does remove committed records logs a truncation."),
     .fix = kFixCompare,
     .impact = Impact::Replication,
     .runEffect = RunEffect::Transient},

    {.id = "unexpected-append-offset",
     .patterns = {"Unexpected offset in append to {dir} *is less than the next offset",
                  "Out of order offsets found in append to {dir}", "Out of order offsets found in",
                  "Offset mismatch for partition"},
     .versions = "0.8+",
     .findings = {.ids = "batch-offset-backwards batch-overlaps-next-segment batch-header-outside-crc-damaged"},
     .title = TR("A follower cannot append the fetched offsets"),
     .meaning = TR("The fetched batches do not continue the follower's log. The replicas have diverged, or offsets "
                   "go backwards on the leader."),
     .fix = kFixCompare,
     .impact = Impact::Replication},

    // --- The output of kafka-dump-log ---

    {.id = "dump-index-mismatch",
     .patterns = {"Mismatches in :", "Found timestamp mismatch in :", "Found out of order timestamp in :"},
     .versions = "kafka-dump-log",
     .findings = {.traits = Trait::OffsetIndex | Trait::TimeIndex},
     .title = TR("kafka-dump-log reports index mismatches"),
     .meaning = TR("This is often a false alarm. The tool also flags the zeros in a preallocated index, as "
                   "well as valid entries written by followers, the log cleaner or older Kafka versions."),
     .fix = TR("Run seglens check, and rebuild the index only if the check reports a problem."),
     .impact = Impact::Note,
     .endedBy = EndedBy::SoundBytes},

    {.id = "dump-first-batch",
     .patterns = {"Non-consecutive offsets in *.log -1 is followed by {n}{end}"},
     .versions = "kafka-dump-log 4.3+",
     .title = TR("kafka-dump-log reports a gap before the first batch"),
     .meaning = TR("The tool compares the first offset of the file with -1. No records are missing."),
     .fix = TR("Nothing to do."),
     .impact = Impact::Note,
     .endedBy = EndedBy::Nothing},

    {.id = "dump-offset-gap",
     .patterns = {"Non-consecutive offsets in"},
     .versions = "kafka-dump-log",
     .file = ".log",
     .findings = {.ids = "batch-offset-gap batch-offset-backwards"},
     .title = TR("kafka-dump-log reports offset gaps"),
     .meaning = TR("Gaps are normal in compacted topics. In a topic that was never compacted they mean that "
                   "records are missing."),
     .fix = TR("Look for an offset gap with seglens check. Restore missing records from another replica or a backup."),
     .impact = Impact::Note,
     .endedBy = EndedBy::Nothing},

    {.id = "dump-invalid-bytes",
     .patterns = {"Found *invalid bytes at the end of"},
     .versions = "kafka-dump-log",
     .file = ".log",
     .findings = {.traits = Trait::CorruptLog},
     .title = TR("kafka-dump-log stopped before the end of the file"),
     .meaning = TR("The last batch is incomplete, or a batch length is corrupt. An incomplete last batch is "
                   "expected in a copy of a running broker's active segment."),
     .fix = TR("Run seglens check, which reads past corrupt bytes and finds any valid batches after them."),
     .impact = Impact::Note,
     .endedBy = EndedBy::SoundBytes},
};

} // namespace

std::span<const LogMessage> segmentMessages()
{
    return kSegmentMessages;
}

/// Lets a server log replace the likely cause of a finding by the real one. For example, a check finds a gap after
/// segment 100 of orders-0, and the log says that recovery truncated that segment.
///
/// An act fits if the finding is among those that it `leaves` behind, and the log has one of its `messages` (ids from
/// any table) for the same partition and the same segment or offset. Its `cause` then becomes that of the finding, with
/// the name of the server log as %1. The first act that fits wins.
std::span<const BrokerAct> brokerActs()
{
    static constexpr FindingSet kTracesOfTruncation{.traits = Trait::DanglingEntry | Trait::BeyondLogEnd,
                                                    .ids = "seg-gap seg-active-missing seg-empty-middle"};
    static constexpr BrokerAct kBrokerActs[] = {
        {.messages = "recovery-emptied-segment",
         .leaves = kTracesOfTruncation,
         .cause = TR("The broker emptied the segment during log recovery, as %1 shows.")},
        {.messages = "recovery-truncated invalid-messages",
         .leaves = kTracesOfTruncation,
         .cause = TR("The broker truncated the log during log recovery, as %1 shows.")},
        {.messages = "follower-truncated",
         .leaves = {.traits = Trait::BeyondLogEnd, .ids = "seg-active-missing"},
         .cause = TR("The broker truncated the log to follow its leader, as %1 shows.")},
    };
    return kBrokerActs;
}

} // namespace core
