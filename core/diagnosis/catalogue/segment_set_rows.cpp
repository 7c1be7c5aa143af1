// Catalogue rows of the segment set (health checks 6).

#include "core/base/kafka_names.h"
#include "core/diagnosis/catalogue/log_row_parts.h"

namespace core {

namespace {

constexpr FactSpec kSegmentSetLogStart{"logStart", FactKind::LogOffset, TR("Log start offset")};
constexpr Sentence kNotUploaded{
    TR("The first local segment starts at offset {firstBase}, but __remote_log_metadata lists no upload "
       "at or after offset {firstMissing}.")};
constexpr Sentence kNeitherLocalNorRemote{
    TR("Offsets {firstMissing} to {lastMissing} of {dir} are neither on this replica nor in tiered storage.")};

CORE_TABLE CheckRow kSegmentSetRows[] = {
    {.info = {"seg-first-missing", Depth::Glance, TR("Log starts above offset 0"),
              TR("The first segment has a base offset above 0, which is normal once retention has deleted "
                 "segments. It indicates data loss if checkpoints still refer to earlier offsets."),
              "health checks 6"},
     .traits = Trait::OtherFiles | Trait::MissingRecords,
     .explains = {{Explains::SamePartition, {.ids = "idx-orphan"}}},
     .facts = {{"firstBase", FactKind::LogOffset, TR("Base offset of the first segment")},
               {"highWatermark", FactKind::LogOffset, TR("High watermark")},
               {"firstEpochStart", FactKind::LogOffset, TR("Start offset of the first leader epoch")},
               {"firstMissing", FactKind::LogOffset, TR("First missing offset")},
               {"lastMissing", FactKind::LogOffset, TR("Last missing offset")},
               {"missingOffsets", FactKind::Count, TR("Missing offsets")},
               {"epoch", FactKind::Number},
               {"snapshotOffset", FactKind::LogOffset},
               {"logStart", FactKind::LogOffset}},
     .text = {.message = {TR("Earlier segments are missing: the first segment starts at offset "
                             "{firstBase}, above the high watermark {highWatermark}.")},
              .effect = BrokerEffect::DoesNotNotice,
              .inService = TR("This broker cannot serve offsets below {firstBase}."),
              .fix = orIfAlone({RepairVerb::Propose, false,
                                TR("Restore the segments from a backup, or copy the partition from a replica "
                                   "that has these offsets and all later ones intact."),
                                TR("The missing records, but only if no replica or backup has them.")},
                               TR("This is the only replica, so only a backup can have these records.")),
              .consequence = {TR("The records of {dir} below offset {firstBase} are missing from this replica.")}},
     .variants = {{.variant = "leader-epoch",
                   .message = {TR("Earlier segments are missing: the first segment starts at offset {firstBase}, but "
                                  "leader epoch {epoch} still starts at offset {firstEpochStart}.")}},
                  {.variant = "journal",
                   .message = {TR("Offsets {firstMissing} to {lastMissing} are still missing, as the journal of "
                                  "an earlier repair shows.")},
                   .cause = kShownByJournal},
                  {.variant = "after-crash",
                   .confirm = {TR(
                       "Confirm in the server log that the broker was not deleting these segments when it stopped.")}},
                  {.variant = "while-running",
                   .confirm = {TR("Confirm in the server log that the broker did not delete these segments.")}},
                  {.variant = "unless",
                   .message = {TR("Offsets {firstMissing} to {lastMissing} are missing, unless only the "
                                  "newest segments were copied or the topic is tiered.")},
                   .fix = {.how = TR("If these offsets matter, check the whole log directory.")},
                   .traits = Trait::Unsettled,
                   .consequence = {TR("This copy of {dir} lacks its first segments.")}},
                  {.variant = "behind-swap",
                   .message = {TR("Offsets {firstMissing} to {lastMissing} are missing between a "
                                  ".log.swap file and segment {firstBase}.")},
                   .inService = TR("This broker cannot serve them."),
                   .consequence = {TR("Offsets {firstMissing} to {lastMissing} of {dir} are missing, "
                                      "and consumers skip them without an error.")}},
                  {.variant = "not-uploaded", .message = kNotUploaded, .consequence = kNeitherLocalNorRemote},
                  {.variant = "not-uploaded-inferred",
                   .message = kNotUploaded,
                   .consequence = kNeitherLocalNorRemote,
                   .confirm = {TR("Confirm that these offsets were not deleted shortly before the "
                                  "broker stopped. Its checkpoint of the log start offset can lag.")}},
                  {.variant = "in-snapshot",
                   .message = {TR("The segments below offset {firstBase} are gone, but the snapshot at "
                                  "offset {snapshotOffset} has all of their metadata.")},
                   .effect = BrokerEffect::LeavesIt,
                   .inService = TR("The node loads the snapshot and keeps its topics."),
                   .fix = {.how = TR("Nothing needs to be repaired. Make sure that no cleanup job "
                                     "deletes files in the log directory.")},
                   .traits = Trait::Symptom,
                   .consequence = {TR("Old segments of the metadata log were deleted without loss.")}},
                  {.variant = "deleted",
                   .message = {TR(
                       "Normal: the first segment starts at offset {firstBase}. Earlier records have been deleted.")},
                   .cause = TR("Retention or a DeleteRecords request."),
                   .effect = BrokerEffect::Normal},
                  {.variant = "tiered",
                   .message = {TR("Normal: the local log starts at offset {firstBase}. Earlier records, "
                                  "from offset {logStart}, are in tiered storage.")}},
                  {.variant = "probably-tiered",
                   .message = {TR("Normal: the local log starts at offset {firstBase}. Earlier records, "
                                  "from offset {logStart}, are probably in tiered storage.")}}}},
    {.info = {"seg-active-missing", Depth::Walk, TR("End of the log is missing"),
              TR("A checkpoint, a producer snapshot or the indexes refer to offsets beyond the log end offset. If this "
                 "replica becomes leader, its followers truncate to match, and acknowledged records are lost on all "
                 "replicas."),
              "health checks 6"},
     .traits = Trait::OtherFiles,
     .explains = {{Explains::SameSegment, {Trait::DanglingEntry, "tidx-last-too-high"}},
                  {Explains::SamePartition, {Trait::BeyondLogEnd, "idx-orphan"}},
                  {Explains::SameLogDir, {.ids = "fs-live-copy"}}},
     .facts = {kLogEndOffset,
               {"missingOffsets", FactKind::Count, TR("Missing offsets (at least)")},
               {"expected", FactKind::LogOffset}},
     .text =
         {.message = {TR_N("%n acknowledged records are missing: the log end offset is {logEnd}, but "
                           "the high watermark is {expected}."),
                      "%n acknowledged record is missing: the log end offset is {logEnd}, but the high watermark is "
                      "{expected}."},
          .effect = BrokerEffect::DoesNotNotice,
          .inService = TR("If this replica becomes leader, it reuses offsets starting at {logEnd}, and "
                          "any followers truncate their logs to match."),
          .fix = orIfAlone(
              {RepairVerb::Propose, false,
               TR("Before this broker starts, copy the partition from a replica that has the missing "
                  "records. Do not remove it to let Kafka copy it again, because the emptied replica can be elected."),
               TR("The missing records, but only if no replica or backup has them.")},
              TR("This is the only replica, so only a backup can have these records.")),
          .consequence = {TR_N("The last %n records of {dir} are missing from this replica."),
                          "The last record of {dir} is missing from this replica."}},
     .variants =
         // If the high watermark shows the loss, ck-hw-beyond-leo has Trait::MissingRecords. Otherwise this finding
         // must.
     {{.variant = "recovery-point",
       .message = {TR_N(
                       "%n records are missing: the log end offset is {logEnd}, but the recovery point is {expected}."),
                   "%n record is missing: the log end offset is {logEnd}, but the recovery point is {expected}."},
       .traits = Trait::MissingRecords},
      {.variant = "snapshot",
       .message = {TR_N("%n records are missing: the log end offset is {logEnd}, but a producer "
                        "snapshot was taken at offset {expected}."),
                   "%n record is missing: the log end offset is {logEnd}, but a producer snapshot was taken at "
                   "offset {expected}."},
       .traits = Trait::MissingRecords},
      {.variant = "indexes",
       .message = {TR_N("At least %n records are missing: the log end offset is {logEnd}, but the "
                        "indexes of the active segment show that the log had reached {expected}."),
                   "At least %n record is missing: the log end offset is {logEnd}, but the indexes of the active "
                   "segment show that the log had reached {expected}."},
       .traits = Trait::BeyondLogEnd | Trait::ShownByIndexes,
       .confirm = {TR("Confirm that the broker was stopped when these files were copied, and that "
                      "the copy is complete.")}},
      {.variant = "journal",
       .message = {TR_N("%n records are still missing: the log end offset is {logEnd}, but the journal "
                        "of an earlier repair shows that the log had reached {expected}."),
                   "%n record is still missing: the log end offset is {logEnd}, but the journal of an earlier "
                   "repair shows that the log had reached {expected}."},
       .cause = kShownByJournal,
       .traits = Trait::BeyondLogEnd},
      kInferredByJournal}},
    {.info = {"seg-deleted-but-open", Depth::Glance, TR("Deleted segment that the broker has open"),
              TR("A .log file was deleted while the broker runs. The broker still reads and writes it, "
                 "and its records can be rescued until the broker stops."),
              "health checks 6"},
     .traits =
         Trait::MayBeHeldOpen | Trait::ComesFirst | Trait::ConcernsBroker | Trait::BeyondPrediction | Trait::Transient,
     .facts = {{"segments", FactKind::Count, TR("Segments")},
               {"bytes", FactKind::Count, TR("Bytes")},
               {"firstFile", FactKind::Name},
               {"otherName", FactKind::Name, TR("Deleted under another name")},
               {"partition", FactKind::Name},
               {"partitions", FactKind::Words}},
     .text = {.message = {TR_N("The broker has %n deleted segments of {partition} open, starting with "
                               "{firstFile}."),
                          "The broker has %n deleted segment of {partition} open: {firstFile}."},
              .cause = TR("A person or a cleanup job deleted the files while the broker was running."),
              .effect = BrokerEffect::DoesNotNotice,
              .inService = TR("The broker serves these records until it stops. It can fail as soon as "
                              "it rolls, compacts or deletes a segment."),
              .fix = {RepairVerb::Propose, false,
                      TR("Do not stop the broker. Follow the steps of the check to rescue the files.")},
              .consequence = {TR("Segments of {partitions} were deleted, and can be rescued only while "
                                 "the broker keeps running.")}}},
    {.info = {"seg-empty-middle", Depth::Glance, TR("Empty segment"),
              TR("A segment other than the active one is empty. Log compaction and forced rolls leave such "
                 "segments, and some older Kafka versions left one for every 2147483647 offsets of a compacted "
                 "topic. If the segment's indexes have entries, it was emptied and its records are lost."),
              "health checks 6"},
     .traits = Trait::TitleNamesSegment | Trait::DependsOnSettings,
     .explains = {{Explains::SameGap, {.ids = "seg-gap batch-offset-gap"}},
                  {Explains::SamePartition, {Trait::BeyondLogEnd, "pid-sequence-gap seg-active-missing"}}},
     .facts = {{"segments", FactKind::Count, TR("Segments")},
               {"firstMissing", FactKind::LogOffset, TR("First missing offset")},
               {"lastMissing", FactKind::LogOffset, TR("Last missing offset")},
               {"missingOffsets", FactKind::Count, TR("Missing offsets")},
               {"files", FactKind::Words},
               {"lastEmpty", FactKind::LogOffset, TR("Last empty segment (of the first 100)")}},
     .text = {.message = {TR_N("Normal: %n inactive segments are empty, starting with segment {segment}."),
                          "Normal: inactive segment {segment} is empty."},
              .cause = TR("Log compaction removed all records in the segment, or the segment was rolled while empty."),
              .effect = BrokerEffect::Normal,
              .inService = TR("Fetches skip empty segments, and log compaction can merge them with adjacent ones.")},
     .variants = {{.variant = "emptied",
                   .message = {TR("{files}, although other files show that offsets {firstMissing} to "
                                  "{lastMissing} were written.")},
                   .cause = TR("Somebody or logrotate emptied the file. Look for a rotated copy, and "
                               "move it into the partition directory."),
                   .effect = BrokerEffect::DoesNotNotice,
                   .inService = TR("Consumers skip the missing offsets without an error."),
                   .fix = orIfAlone(
                       {RepairVerb::Salvage, false,
                        TR("Restore the .log files from a backup, or copy the partition from a replica that "
                           "has these offsets. If neither exists, remove the empty segments."),
                        TR("The missing records, but only if no replica or backup has them.")},
                       TR("Restore the .log files from a backup. If there is none, remove the empty segments.")),
                   .traits = Trait::MissingRecords | Trait::OffsetGap,
                   .consequence = {TR_N("%n records of {dir} are missing from this replica."),
                                   "%n record of {dir} is missing from this replica."}},
                  {.variant = "emptied-compacted",
                   .consequence = {TR_N("Up to %n records of {dir} are missing from this replica."),
                                   "Up to %n record of {dir} is missing from this replica."}},
                  {.variant = "uploaded",
                   .inService = TR("The broker reads from tiered storage only below its first local segment."),
                   .fix = kServeFromTieredStorage,
                   .consequence = kSkipsUploaded},
                  {.variant = "restore-only",
                   .fix = {RepairVerb::Propose, false,
                           TR("Restore the .log files from a backup, or copy the partition from a replica that "
                              "has these offsets."),
                           TR("The missing records, but only if no replica or backup has them.")}}}},
    {.info = {"seg-rotated", Depth::Glance, TR("Segment emptied by log rotation"),
              TR("A tool such as logrotate took a segment for an application's log, and moved its batches "
                 "into a copy such as .log.1.gz. The broker ignores that copy."),
              "health checks 6"},
     .traits = Trait::TitleNamesSegment | Trait::BeyondPrediction | Trait::DependsOnSettings,
     .explains = {{Explains::SameSegment,
                   {Trait::CorruptLog | Trait::CorruptTail | Trait::OffsetGap | Trait::MissingRecords |
                        Trait::DanglingEntry | Trait::OffsetIndex | Trait::TimeIndex | Trait::TxnIndex,
                    "seg-empty-middle"}},
                  {Explains::SameGap, {.ids = "seg-gap seg-first-missing batch-offset-gap"}},
                  {Explains::SamePartition,
                   {Trait::BeyondLogEnd, "pid-sequence-gap seg-active-missing group-offset-beyond-end"}}},
     .facts = {{"firstMissing", FactKind::LogOffset, TR("First missing offset")},
               {"lastMissing", FactKind::LogOffset, TR("Last missing offset")},
               {"missingOffsets", FactKind::Count, TR("Missing offsets")},
               {"copy", FactKind::Name, TR("Rotated copy")}},
     .text = {.message = {TR_N("{file} lacks offsets {firstMissing} to {lastMissing}. Their batches "
                               "are in %n rotated copies, the last of which is {copy}."),
                          "{file} lacks offsets {firstMissing} to {lastMissing}. Their batches are in the rotated "
                          "copy {copy}."},
              .cause = TR("A tool such as logrotate rotates *.log files in the log directory. Exclude "
                          "that directory, or it will happen again."),
              .effect = BrokerEffect::LeavesIt,
              .inService = TR("The broker does not read rotated copies."),
              .fix = {RepairVerb::Names, true, TR("Restore the segment from its rotated copies.")},
              .consequence = {TR("Log rotation took records out of segment {segment} of {dir}. They "
                                 "can be restored from the rotated copy.")}},
     .variants = {{.variant = "active",
                   .effect = BrokerEffect::MakesWorse,
                   .inService = TR("The broker does not read rotated copies, and can give their offsets "
                                   "to new records.")}}},
    {.info = {"seg-rotated-differs", Depth::Glance, TR("Records that only a rotated copy has"),
              TR("A rotated copy such as .log.1 has records that the log lacks, and that cannot be put "
                 "back into it. The broker ignores that copy."),
              "health checks 6"},
     .traits = Trait::OtherFiles,
     .facts = {{"firstOffset", FactKind::LogOffset, TR("First offset")}},
     .text = {.message = {TR(
                  "{file} has records that the log lacks. At offset {firstOffset}, the log has a different batch.")},
              .effect = BrokerEffect::LeavesIt,
              .fix = {RepairVerb::Propose, false,
                      TR("Export the records of {file} with seglens records, and then move the file out "
                         "of the log directory.")},
              .consequence = {TR("A rotated copy in {dir} has records that the broker does not serve.")},
              .steps = {{.text = TR("Export the records of {file}."),
                         .command = "seglens records {filePath} --jsonl --payload base64 --include-deleted > "
                                    "{dir}-{file}.jsonl",
                         .kind = StepSpec::Export},
                        {.text = TR("Move {file} out of the log directory, and keep it. Produce those "
                                    "of its records again that you still need.")},
                        kCheckStep}},
     .variants = {{.variant = "contradicted",
                   .message = {TR(
                       "{file} has records from offset {firstOffset} on that the log lacks. Another copy, an "
                       "index or the leader epochs contradict them, so they are not restored.")}}}},
    {.info = {"seg-rotated-unread", Depth::Glance, TR("Rotated copy that could not be read"),
              TR("A compressed copy such as .log.1.gz is corrupt, or too large to be unpacked during a "
                 "check. It may have records that the log lacks."),
              "health checks 6"},
     .traits = Trait::OtherFiles,
     .text = {.message = {TR("{file} could not be unpacked to its end, because it is corrupt or too large.")},
              .cause = TR("A tool such as logrotate rotates *.log files in the log directory. Exclude "
                          "that directory, or it will happen again."),
              .effect = BrokerEffect::LeavesIt,
              .fix = {RepairVerb::Propose, false,
                      TR("Unpack {file} in its place, and check again. If that fails, first run any repair that "
                         "restores records from it. Then move it out of the log directory, and keep it.")},
              .consequence = {TR(
                  "A rotated copy in {dir} could not be read, and may have records that the log lacks.")}}},
    {.info = {"seg-empty-only", Depth::Glance, TR("Empty partition"),
              TR("The only segment of the partition is empty. Its base offset is the log end offset."),
              "health checks 6"},
     .text = {.message = {TR("Normal: the partition is empty. The log end offset is {segment}.")},
              .cause = TR("Nothing has been written yet, all records were deleted, or the replica was reset."),
              .effect = BrokerEffect::Normal}},
    {.info = {"seg-name-not-canonical", Depth::Glance, TR("Invalid segment file name"),
              TR("The broker treats every file with a segment suffix as a segment file and expects a "
                 "20-digit base offset as its name. A non-numeric name makes startup fail. If the name "
                 "has a different number of digits, the broker ignores the data in the file."),
              "health checks 6"},
     .traits = Trait::Routine | Trait::TitleNamesSegment,
     .explains = {{Explains::SameSegment, {Trait::OffsetGap | Trait::MissingRecords | Trait::DanglingEntry}},
                  {Explains::SameGap, {.ids = "seg-gap seg-first-missing seg-active-missing"}}},
     .lesson = 4,
     .facts = {{"fileSize", FactKind::Size, TR("File size")},
               {"firstMissing", FactKind::LogOffset, TR("First missing offset")},
               {"canonicalName", FactKind::Name, TR("Expected file name")}},
     .text = {.message = {TR("{file} is not a valid segment file name (expected {canonicalName}). The "
                             "broker does not read its data.")},
              .effect = BrokerEffect::LeavesIt,
              .fix = {RepairVerb::Names, false,
                      TR("Move files that do not belong to Kafka out of the directory, and pad short "
                         "segment names to 20 digits.")}},
     .variants = {{.variant = "log",
                   .effect = BrokerEffect::MakesWorse,
                   .inService = TR(
                       "The broker serves {canonicalName} instead, and creates it as an empty file if it is missing.")},
                  {.variant = "not-numeric",
                   .message = {TR(
                       "{file} is not a valid segment file name: the broker cannot parse a base offset from it.")},
                   .effect = BrokerEffect::WillNotStart},
                  {.variant = "renamed",
                   .cause = TR("The file was renamed: it contains the batches of {canonicalName}, which is missing."),
                   .fix = {RepairVerb::Names, true, TR("Restore the file's original name.")}},
                  {.variant = "deleted-on-nfs",
                   .cause = TR("Someone deleted {canonicalName} while the broker had it open. NFS keeps "
                               "such a file under a .nfs name only until it is closed."),
                   .consequence = {TR("Segment {segment} of {dir} was deleted, but its records are "
                                      "still in a .nfs file.")}},
                  {.variant = "not-served",
                   .consequence = {TR("Segment {segment} of {dir} was renamed, so the broker does not "
                                      "serve its records.")}}}},
    {.info = {"seg-duplicate-base-swap", Depth::Glance, TR("Interrupted segment swap"),
              TR("The broker stopped while it was replacing a segment, so both the old and the new file exist. Startup "
                 "completes the swap, or rolls it back if .cleaned files show that the new segment is incomplete."),
              "health checks 6"},
     .traits = Trait::Routine | Trait::TitleNamesSegment,
     .text = {.message = {TR("Interrupted swap of segment {segment}: {file} has not replaced the .log file yet.")},
              .cause = TR("The broker stopped during log compaction or a segment split."),
              .effect = BrokerEffect::Repairs,
              .fix = {RepairVerb::None, true, TR("The broker resolves this at startup.")}}},
    {.info = {"log-start-beyond-leo", Depth::Walk, TR("Log start offset beyond the log end offset"),
              TR("The offset in log-start-offset-checkpoint is greater than the log end offset. The "
                 "broker then deletes all segments of the partition."),
              "health checks 6"},
     .resetsLineOf = kLogStartFile,
     .facts = {kLogEndOffset, kSegmentSetLogStart},
     .text = {.message = {TR("Log start offset {logStart} in log-start-offset-checkpoint is beyond the "
                             "log end offset {logEnd}. The broker treats all records as deleted.")},
              .effect = BrokerEffect::MakesWorse,
              .fix = {RepairVerb::Checkpoint, false,
                      TR("Before starting the broker, lower or remove the partition's entry in "
                         "log-start-offset-checkpoint.")}}},
    {.info = {"tiered-segment-not-uploaded", Depth::Walk, TR("Waiting for an upload to tiered storage"),
              TR("In a tiered topic, local.retention.ms and local.retention.bytes apply to the segments "
                 "on disk. A segment is deleted only after the leader has uploaded all of its offsets."),
              "health checks 6"},
     .traits = Trait::DependsOnSettings,
     .facts = {{"firstNotUploaded", FactKind::LogOffset, TR("First offset not uploaded")},
               kLogLastOffset,
               {"localRetentionMs", FactKind::Number},
               {"localRetentionBytes", FactKind::Number}},
     .text = {.message = {TR("The topic is tiered (local.retention.ms={localRetentionMs}, "
                             "local.retention.bytes={localRetentionBytes}). Segment {segment} exceeds local retention, "
                             "but stays until offsets {firstNotUploaded} to {lastOffset} are uploaded.")},
              .effect = BrokerEffect::LeavesIt,
              .fix = {RepairVerb::Propose, false,
                      TR("Do not delete the segment. If it stays, look for RemoteLogManager errors in "
                         "the leader's server.log.")},
              .consequence = {TR("Segment {segment} of {dir} uses local disk space until it is uploaded.")}},
     .variants = {{.variant = "partly",
                   .cause = TR("This replica rolled its segments at different offsets than the leader, "
                               "and the leader uploads only its own closed segments."),
                   .fix = {RepairVerb::Propose, false,
                           TR("Do not delete the segment: the broker does that after the next upload. To make "
                              "the leader roll and upload sooner, lower segment.ms and produce a record.")}},
                  {.variant = "unknown",
                   .message = {TR(
                       "The topic is tiered. Segment {segment} exceeds local retention and stays until it is "
                       "uploaded. This log directory has no readable record of its uploads.")}}}},
    {.info = {"log-start-inside-batch", Depth::Walk, TR("Log start offset inside a batch"),
              TR("Records below the log start offset count as deleted, but stay on disk if they share a "
                 "batch with later records. A follower's log can also start at such an offset."),
              "health checks 6"},
     .facts = {kSegmentSetLogStart, {"first", FactKind::LogOffset}, {"last", FactKind::LogOffset}},
     .text = {.message = {TR(
                  "Normal: log start offset {logStart} is inside the batch with offsets {first} to {last}.")},
              .cause = TR("A DeleteRecords request for an offset inside a batch."),
              .effect = BrokerEffect::Normal,
              .inService =
                  TR("The broker sends the whole batch, and consumers skip the records below their fetch offset.")}},
};

} // namespace

std::span<const CheckRow> segmentSetRows()
{
    return kSegmentSetRows;
}

} // namespace core
