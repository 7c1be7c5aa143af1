// Catalogue rows of offset order within a segment (health checks 5) and between segments (6).

#include "core/diagnosis/catalogue/log_row_parts.h"

namespace core {

namespace {

constexpr FactSpec kOffsetBefore{"offsetBefore", FactKind::LogOffset, TR("Previous offset")};
constexpr FactSpec kGapRange{"range", FactKind::Words};
constexpr FactSpec kGapFirst{"firstMissing", FactKind::LogOffset, TR("First missing offset")};
constexpr FactSpec kGapLast{"lastMissing", FactKind::LogOffset, TR("Last missing offset")};
constexpr FactSpec kGapSize{"missingOffsets", FactKind::Count, TR("Missing offsets")};
constexpr FixSpec kGapRestore = orIfAlone({RepairVerb::Propose, false,
                                           TR("Replication never fills a gap. Copy the partition from a replica "
                                              "that has these offsets and all later ones intact."),
                                           TR("The missing records, but only if no replica or backup has them.")},
                                          TR("This is the only replica, so only a backup can have these records."));
constexpr const char* kGapSkipped = TR("Consumers skip the missing offsets without an error.");
constexpr StepSpec kConfirmNoCompaction{
    TR("Confirm that cleanup.policy has never included compact. If it has, the gap is normal."),
    "kafka-configs.sh --bootstrap-server HOST:PORT --describe --all --entity-type topics --entity-name {topic}"};
constexpr FindingText kGapInferred{
    .variant = "inferred",
    .cause = TR("A batch or segment was lost. This is inferred from a matching gap in a producer's "
                "sequence numbers, and the inference is not valid if the topic was ever compacted."),
    .confirm = kConfirmNoCompaction};
constexpr FindingText kGapNotOverridden{
    .variant = "not-overridden",
    .cause = TR("A batch or segment was lost. This is inferred: the topic sets no cleanup.policy of "
                "its own, and the log cleaner has no checkpoint for it."),
    .confirm = kConfirmNoCompaction};
constexpr FindingText kGapAfterNullKey{
    .variant = "null-key",
    .cause = TR("A batch or segment was lost. Compaction did not cause the gap, because it would also "
                "have removed the record at offset {witness}, which has no key.")};
constexpr FindingText kGapAfterRepeatedKey{
    .variant = "repeated-key",
    .cause = TR("A batch or segment was lost. This is inferred because the record at offset {witness} "
                "has the same key as an earlier record, which compaction would have removed."),
    .confirm = kConfirmNoCompaction};
constexpr FindingText kGapOrJump{
    .variant = "jump",
    .cause = TR("Records were lost, or a corrupt base offset has made the offsets jump. The files do "
                "not show which."),
    .confirm = {TR("Confirm that the partition ever had this many records. If the server log shows that "
                   "an overflowed segment was split here, none is lost.")}};
constexpr FindingText kGapUnlessCompacted{
    .variant = "unless",
    .fix = {.how = TR("Pass the topic's cleanup.policy with --config, or add the output of kafka-configs.sh "
                      "--describe, and check again. If a repair left the gap, add that repair's --backup folder.")},
    .traits = Trait::Unsettled};
constexpr FactSpec kGapWitness{"witness", FactKind::LogOffset};

CORE_TABLE CheckRow kOffsetRows[] = {
    {.info = {"batch-offset-backwards", Depth::Walk, TR("Out-of-order offsets"),
              TR("Offsets in a log must increase. If they go backwards, two histories of the partition "
                 "are mixed, and consumers read offsets twice or loop. If log recovery detects this at "
                 "an index entry, it empties the segment and deletes all later ones."),
              "health checks 5"},
     .explains = {{Explains::SameSegment, {.ids = "idx-position-not-batch-start"}}}, // inserted batches move the rest
     .facts = {kLogPosition,
               kLogBaseOffset,
               kOffsetBefore,
               kLogEpochBefore,
               kLogEpoch,
               {"firstOffset", FactKind::LogOffset},
               {"repeatsUpTo", FactKind::LogOffset, TR("Last offset of the repeated batches")}},
     .text = {.message =
                  {TR_N("Offsets go backwards in segment {segment}: the batch at position {position} starts at offset "
                        "{firstOffset}, after offset {offsetBefore} was already written. %n batches are affected."),
                   "Offsets go backwards in segment {segment}: the batch at position {position} starts at offset "
                   "{firstOffset}, after offset {offsetBefore} was already written."},
              .effect = BrokerEffect::DoesNotNotice,
              .inService = TR("Consumers can read some offsets twice."),
              .fix = orIfAlone(
                  {RepairVerb::Salvage, false,
                   TR("Copy the partition from a replica that has these offsets and all later ones intact. If there is "
                      "none, keep the first batch for each offset and remove the batches that repeat that offset."),
                   TR("The records in the batches that repeat earlier offsets. These records may differ "
                      "from the ones that are kept.")},
                  TR("Remove the batches that repeat earlier offsets.")),
              .consequence = {TR("Consumers of {dir} can read the same offsets twice.")}},
     .variants =
         {{.variant = "no-index",
           .effect = BrokerEffect::WillNotStart,
           .inService =
               TR("If the entries of the rebuilt offset index are out of order too, the broker fails to start.")},
          {.variant = "recovered",
           .effect = BrokerEffect::MakesWorse,
           .inService = TR("If the entries of the rebuilt offset index are out of order too, "
                           "the broker empties this segment and deletes all later ones.")},
          {.variant = "unacknowledged",
           .message =
               {TR_N("Offsets go backwards in segment {segment}: from position {position} on, %n batches repeat offset "
                     "{firstOffset}. They were never acknowledged, since the high watermark stayed there."),
                "Offsets go backwards in segment {segment}: the batch at position {position} repeats offset "
                "{firstOffset}. It was never acknowledged, since the high watermark stayed there."},
           .cause = TR("Appends that failed after writing their batch, as when an index cannot be written.")},
          {.variant = "exact-copy",
           .title = TR("Repeated batch"),
           .message = {TR("Segment {segment} repeats earlier batches byte for byte, first at "
                          "position {position} (offset {firstOffset}). No record is missing.")},
           .cause = TR("A write or a copy was resumed at an earlier position."),
           .fix = {RepairVerb::DropRepeats, true, TR("Remove the repeated batches, and keep the originals.")}}}},
    {.info = {"batch-offset-below-base", Depth::Walk, TR("Offset below the segment's base offset"),
              TR("No offset in a segment may be below the base offset in its file name. Log recovery "
                 "treats such a batch as an offset overflow, cannot split the segment and fails."),
              "health checks 5"},
     .traits = Trait::TitleNamesSegment,
     .facts = {kLogPosition, kLogBaseOffset, kOffsetBefore, {"lastOffset", FactKind::LogOffset}},
     .text = {.message = {TR_N("The segment file is named {segment}, but its batch at position {position} "
                               "ends at the lower offset {lastOffset}. %n batches are affected."),
                          "The segment file is named {segment}, but its batch at position {position} ends at the lower "
                          "offset {lastOffset}."},
              .effect = BrokerEffect::DoesNotNotice,
              .fix = orIfAlone(
                  {RepairVerb::Propose, false,
                   TR("Copy the partition from a replica that has these offsets and all later ones intact. If there "
                      "is none, find the segment that these batches belong to."),
                   TR("The batches below the base offset.")},
                  TR("Find the segment that these batches belong to."))},
     .variants = {kLogStopsStartup}},
    {.info = {"batch-offset-overflow", Depth::Walk, TR("Segment offset overflow"),
              TR("Indexes store 32-bit offsets relative to the base offset of the segment, so a batch "
                 "beyond that range cannot be indexed. Since Kafka 2.0, log recovery splits the segment "
                 "if its last batch overflows. Otherwise recovery fails."),
              "health checks 5"},
     .traits = Trait::DependsOnSettings,
     .explains = {{Explains::SameSegment, {Trait::OffsetIndex | Trait::TimeIndex}}},
     .facts = {kLogPosition,
               kLogBaseOffset,
               kLogLastOffset,
               {"distance", FactKind::Count, TR("Relative offset")},
               {"skipped", FactKind::Count}},
     .text =
         {.message =
              {TR_N("Offset overflow in %n batches of segment {segment}, the first at position {position}: relative "
                    "offset {distance} exceeds 2147483647. The segment must be split before that batch."),
               "Offset overflow in the batch at position {position} of segment {segment}: relative offset "
               "{distance} exceeds 2147483647. The segment must be split before that batch."},
          .effect = BrokerEffect::DoesNotNotice,
          .inService = TR("In a compacted topic, the log cleaner cannot clean this segment until it is split."),
          .fix = {RepairVerb::Split, true,
                  TR("Split the segment where the relative offset overflows, as log recovery does.")},
          .consequence = {TR("Segment {segment} of {dir} cannot be indexed or compacted.")}},
     .variants = {kLogStopsStartup,
                  {.variant = "recovered", .effect = BrokerEffect::Repairs},
                  {.variant = "skips",
                   .consequence = {TR("Consumers of {dir} can silently skip up to {skipped} records, because "
                                      "the offsets of segment {segment} overflow its indexes.")}}}},
    {.info = {"batch-overlaps-next-segment", Depth::Walk, TR("Overlapping segments"),
              TR("A segment contains offsets at or above the base offset of the next segment. The two "
                 "can hold different records for the same offset."),
              "health checks 5"},
     .traits = Trait::TitleNamesSegment,
     .facts = {kLogEpoch,
               {"firstOverlap", FactKind::LogOffset, TR("First overlapping offset")},
               {"lastOffset", FactKind::LogOffset, TR("Last offset of the segment")},
               {"nextBase", FactKind::LogOffset, TR("Base offset of the next segment")}},
     .text = {.message = {TR("Segments overlap from offset {firstOverlap}: segment {segment} continues to offset "
                             "{lastOffset}, but a fetch at offset {firstOverlap} reads segment {nextBase}.")},
              .effect = BrokerEffect::DoesNotNotice,
              .inService = TR("Fetches for these offsets read the later segment. A fetch that starts "
                              "before them can return the records of the earlier one."),
              .fix = fixByRemoval(
                  orIfAlone({RepairVerb::Propose, false,
                             TR("Stop the broker, and check all replicas' log directories together, so that a "
                                "repair can replace this replica. If none is intact, move the files of the "
                                "outdated segment out of the directory."),
                             TR("The records of the removed range.")},
                            TR("Stop the broker, and move the files of the outdated segment out of the directory."))),
              .consequence = {TR(
                  "Consumers of {dir} can get different records for the same offsets, starting at {firstOverlap}.")}}},
    {.info = {"batch-offset-gap", Depth::Walk, TR("Offset gap between batches"),
              TR("Some offsets have no record. This is normal in a topic that has ever been compacted. In any "
                 "other topic the records are lost, and consumers skip the gap without an error."),
              "health checks 5"},
     .traits = Trait::OffsetGap | Trait::MissingRecords | Trait::DependsOnSettings,
     .explains = {{Explains::SameSegment, {Trait::DanglingEntry}},
                  {Explains::SamePartition, {.ids = "pid-sequence-gap"}}},
     .facts = {kGapRange,
               kGapFirst,
               kGapLast,
               kGapSize,
               kGapWitness,
               {"missingInAll", FactKind::Count, TR("Missing offsets in all gaps")}},
     .text = {.message = {TR_N("Segment {segment} has %n offset gaps ({missingInAll} offsets in total); the first "
                               "gap is {range}. Unless the topic has ever been compacted, records are lost."),
                          "Segment {segment} has an offset gap {range}. Unless the topic has "
                          "ever been compacted, records are lost."},
              .effect = BrokerEffect::DoesNotNotice,
              .inService = kGapSkipped,
              .fix = kGapRestore},
     .variants = {kGapInferred,
                  kGapNotOverridden,
                  kGapOrJump,
                  kGapAfterNullKey,
                  kGapAfterRepeatedKey,
                  kGapUnlessCompacted,
                  {.variant = "lost",
                   .message = {TR_N("Lost records: segment {segment} has %n offset gaps ({missingInAll} "
                                    "offsets in total); the first gap is {range}."),
                               "Lost records: segment {segment} has an offset gap {range}."},
                   .cause = TR("A batch or segment was lost.")},
                  {.variant = "compacted",
                   .message = {TR_N("Normal: compacted segment {segment} has %n offset gaps "
                                    "({missingInAll} offsets in total); the first gap is {range}."),
                               "Normal: compacted segment {segment} has an offset gap {range}."},
                   .effect = BrokerEffect::Normal,
                   .inService = TR("Log compaction removes records and never renumbers the remaining ones.")}}},
    {.info = {"seg-gap", Depth::Walk, TR("Offset gap between segments"),
              TR("Offsets are missing between the end of one segment and the start of the next. A fetch "
                 "inside the gap returns the next available record without an error."),
              "health checks 6"},
     .traits = Trait::OffsetGap | Trait::MissingRecords | Trait::TitleNamesSegment | Trait::DependsOnSettings,
     .explains = {{Explains::SameSegment, {Trait::DanglingEntry}},
                  {Explains::SamePartition, {.ids = "pid-sequence-gap"}},
                  {Explains::SameGap, {.ids = "batch-offset-gap"}}},
     .facts = {kGapRange,
               kGapFirst,
               kGapLast,
               kGapSize,
               kGapWitness,
               {"previous", FactKind::LogOffset, TR("Previous segment")}},
     .text = {.message = {TR("Offset gap {range} between segments {previous} and "
                             "{segment}. Unless the topic has ever been compacted, records are lost.")},
              .effect = BrokerEffect::DoesNotNotice,
              .inService = kGapSkipped,
              .fix = kGapRestore},
     .variants = {kGapInferred,
                  kGapNotOverridden,
                  kGapOrJump,
                  kGapAfterNullKey,
                  kGapAfterRepeatedKey,
                  kGapUnlessCompacted,
                  {.variant = "lost",
                   .message = {TR("Lost records: offset gap {range} "
                                  "between segments {previous} and {segment}.")}},
                  {.variant = "uploaded",
                   .message = {TR("The local log has an offset gap {range}. Tiered storage has these offsets, but the "
                                  "broker uses tiered storage only for offsets below its first local segment.")},
                   .fix = kServeFromTieredStorage,
                   .consequence = kSkipsUploaded},
                  {.variant = "not-cleaned",
                   .message = {TR("Offset gap {range} between segments {previous} and {segment}. The topic is "
                                  "compacted, but nothing shows that this part of the log was cleaned.")},
                   .confirm = {TR("Confirm that another replica has records at these offsets. A "
                                  "follower also replicates any gaps in its leader's log.")}}}},
    {.info = {"seg-missing", Depth::Walk, TR("Missing segment"),
              TR("A segment's index or snapshot files exist, but its .log file and its offsets are "
                 "missing. The broker starts without the segment and deletes the orphaned files. In a "
                 "compacted log, this finding also covers a segment whose indexes point past its end."),
              "health checks 6"},
     .traits = Trait::OffsetGap | Trait::MissingRecords | Trait::OtherFiles | Trait::TitleNamesSegment,
     .explains = {{Explains::SameSegment, {Trait::DanglingEntry, "tidx-last-too-high"}},
                  {Explains::SameSegment, {.ids = "idx-orphan psnap-stray"}},
                  {Explains::SamePartition, {.ids = "pid-sequence-gap"}},
                  {Explains::SameGap, {.ids = "seg-gap batch-offset-gap"}}},
     .facts = {kGapRange, kGapFirst, kGapLast, kGapSize, {"traces", FactKind::Count, TR("Orphaned files")}},
     .text = {.message = {TR("Segment {segment} is missing, which leaves an offset gap {range}. {file} "
                             "shows that the segment existed.")},
              .effect = BrokerEffect::MakesWorse,
              .inService = kGapSkipped,
              .fix = orIfAlone({RepairVerb::Propose, false,
                                TR("Replication never fills a gap. With the broker stopped, restore the "
                                   ".log file from a backup, or copy the partition from a replica that has "
                                   "these offsets and all later ones intact."),
                                TR("The missing records, but only if no replica or backup has them.")},
                               TR("This is the only replica, so only a backup can have these records."))},
     .variants = {{.variant = "cut-off",
                   .message = {TR("The end of segment {segment} is missing. Its indexes show records in "
                                  "the offset gap {range}.")},
                   .effect = BrokerEffect::DoesNotNotice},
                  {.variant = "journal",
                   .message = {TR("Records are still missing in the offset gap {range}, as the journal "
                                  "of an earlier repair shows.")},
                   .cause = kShownByJournal,
                   .effect = BrokerEffect::DoesNotNotice},
                  kInferredByJournal}},
    {.info = {"offsets-unexplained", Depth::Walk, TR("Unexplained missing offsets"),
              TR("The files show that these offsets were written, but no valid batch contains them. "
                 "Retention, compaction, tiered storage and earlier repairs do not explain the gap."),
              "health checks 6"},
     .traits = Trait::OffsetGap | Trait::MissingRecords | Trait::OtherFiles,
     .facts = {kGapFirst, kGapLast, kGapSize, {"sum", FactKind::Words}},
     .text = {.message = {TR("Offsets {firstMissing} to {lastMissing} are missing for an unknown reason. {sum}")},
              .effect = BrokerEffect::DoesNotNotice,
              .inService = kGapSkipped,
              .fix = kGapRestore}},
    {.info = {"seg-not-listed", Depth::Glance, TR("Segment missing on the broker"),
              TR("Indexes or checkpoints show that these offsets were written. The broker's own file "
                 "list has no .log file for them."),
              "health checks 6"},
     .traits = Trait::OtherFiles | Trait::BeyondPrediction,
     .facts = {kGapFirst, kGapLast, kGapSize, {"sum", FactKind::Words}},
     .text = {.message = {TR("The broker's file list has no segment for offsets {firstMissing} to "
                             "{lastMissing}. {sum}")},
              .cause = TR("A .log file was deleted or emptied on the broker."),
              .effect = BrokerEffect::DoesNotNotice,
              .fix = {.how = TR("Another replica or tiered storage may still have the records. Ask for the whole "
                                "partition from every broker that hosts it, and check the copies together.")},
              .consequence = {TR("This replica of {dir} lacks offsets {firstMissing} to {lastMissing}.")}},
     .variants = {{.variant = "unless",
                   .message = {TR("Offsets {firstMissing} to {lastMissing} are missing, unless the topic has "
                                  "ever been compacted. The broker's file list has no segment for them.")},
                   .cause = "",
                   .fix = kGapUnlessCompacted.fix,
                   .traits = Trait::Unsettled | Trait::OffsetGap}}},
    {.info = {"segments-needed", Depth::Glance, TR("Segments to request"),
              TR("These segments were not sent. They are needed to investigate a possible problem in "
                 "the files that were sent."),
              "health checks 6"},
     .traits = Trait::Unsettled,
     .facts = {{"files", FactKind::Name, TR("Files")},
               {"from", FactKind::LogOffset},
               {"smaller", FactKind::Count, TR("Bytes on one replica")},
               {"larger", FactKind::Count, TR("Bytes on another replica")}},
     .text = {.message = {TR("The check needs {files}.")},
              .cause = TR("The copy was made without these files."),
              .fix = {.how = TR("Use the collector to add these files, and check the new archive. For a "
                                "repair, ask for the whole partition.")}},
     .variants =
         {{.variant = "logged",
           .message = {TR("The check needs {files}, because the broker has logged an error there.")}},
          {.variant = "index",
           .message = {TR(
               "The check needs {files}, because the offset index is corrupt or does not match the size of the log.")}},
          // Added to "index" if no work of a running broker explains it.
          {.variant = "wrong-index",
           .consequence = {TR(
               "Segment {segment} of {dir} has a wrong offset index, with unknown effects on consumers.")}},
          {.variant = "gap",
           .message = {TR("The check needs {files}, because the other files suggest that offsets are "
                          "missing before the following segment.")}},
          {.variant = "end",
           .message = {TR("The check needs {files}, because the broker's file list shows it shorter "
                          "than its index or the checkpoints say.")}},
          {.variant = "again",
           .message = {TR(
               "The check needs a second archive of {dir}, because its log is shorter than its index or the "
               "checkpoints say. Either records are missing, or the broker has truncated or compacted the log.")},
           .cause = TR("Those files were written before the log was copied."),
           .fix = {.how = TR("Collect the partition again. If only this note returns, the index has "
                             "entries left from a truncation, and no acknowledged record is missing.")}},
          {.variant = "sizes-differ",
           .message = {TR(
               "The replicas of {dir} differ in size ({smaller} and {larger} bytes), starting with segment {from}.")},
           .fix = {.how = TR("Ask for this partition from each broker, and check the copies "
                             "together before you start any stopped broker.")}},
          {.variant = "no-index",
           .message = {TR("The check needs {files}, because that segment has no .index file on the "
                          "broker, so the next startup runs log recovery on it.")}}}},
    {.info = {"files-not-sent", Depth::Glance, TR("A file type was not included"),
              TR("The broker's file list shows files of this type that are missing from the copy, or the archive has "
                 "no files of this type. These files cannot be checked, and the next startup cannot be predicted."),
              "health checks 6"},
     .traits = Trait::Unsettled | Trait::BeyondPrediction,
     .facts = {{"kind", FactKind::Name, TR("Files")}},
     .text = {.message = {TR(
                  "The archive has no {kind} files. Either they were not sent, or the broker has lost them.")},
              .fix = {.how = TR("Ask for a complete copy. If the broker does not have these files either, "
                                "extract the archive and run the check on the extracted folder.")}},
     .variants = {{.variant = "listed",
                   .message = {TR("The broker has {kind} files that were not sent.")},
                   .cause =
                       TR("The broker's file list or the archive names the files, but their contents are not here."),
                   .fix = {.how = TR("Ask for these files too.")}}}},
    {.info = {"segments-not-sent", Depth::Glance, TR("Segments were not included"),
              TR("The broker's file list shows .log files that are missing from the copy, or no data partition "
                 "has a .log file. The records cannot be checked, and the next startup cannot be predicted."),
              "health checks 6"},
     .traits = Trait::Unsettled | Trait::BeyondPrediction,
     .facts = {{"call", FactKind::Name}},
     .text = {.message = {TR("No partition here has a .log file, so no records were checked. Either the "
                             "files were not sent, or the broker has lost them.")},
              .fix = {.how = TR("Copy the partitions again with their .log files. If these are also missing on the "
                                "broker, keep it stopped and restore them from a backup or from other replicas.")}},
     .variants = {{.variant = "listed",
                   .message = {TR("The broker has .log files that were not sent, so their records were "
                                  "not checked.")},
                   .cause = TR("The broker's file list or the archive names the files, but the copy "
                               "omits them or contains only their first part."),
                   .fix = {.how = TR("If the problem concerns a specific partition, ask for that "
                                     "partition: {call}")}}}},
};

} // namespace

std::span<const CheckRow> offsetRows()
{
    return kOffsetRows;
}

} // namespace core
