// Catalogue rows of the root files and directories of a log dir (health checks 10).

#include "core/base/kafka_names.h"
#include "core/diagnosis/catalogue/check_row.h"

namespace core {

namespace {

constexpr const char* kRootSection = "health checks 10";
constexpr FactSpec kRootPartition = {"partition", FactKind::Name, CORE_TEXT("core", "Partition directory")};
constexpr FactSpec kRootLogEnd = {"logEnd", FactKind::LogOffset, CORE_TEXT("core", "Log end offset")};
constexpr FactSpec kRootRecoveryPoint = {"recoveryPoint", FactKind::LogOffset, CORE_TEXT("core", "Recovery point")};
constexpr FactSpec kRootTopicId = {"topicId", FactKind::Name, CORE_TEXT("core", "Topic ID")};
constexpr FactSpec kRootDirBytes = {"allocated", FactKind::Size, CORE_TEXT("core", "Size on disk")};
constexpr FactSpec kRootTopicPartition = {"topicPartition", FactKind::Name};
constexpr FactSpec kRootOtherDir = {"other", FactKind::Name};
constexpr const char* kRootNestedDirs =
    CORE_TEXT("core", "A broker loads only the partitions directly in its log directory. It treats any directory named "
                      "TOPIC-PARTITION there as a partition, and may rename or delete it.");
constexpr FactSpec kRootNested = {"nested", FactKind::Name};
constexpr FindingText kRootHoldsPartitions = {
    .variant = "holds-partitions",
    .fix = {RepairVerb::Propose, false,
            CORE_TEXT("core", "Do not delete this directory: {nested} contains other partitions. Copy them to a safe "
                              "place before the broker starts.")}};

constexpr const char* kCompressedLogsCause =
    CORE_TEXT("core", "gzip or logrotate mistook the segments for application logs.");
constexpr FixSpec kCompressedLogsFix = {
    RepairVerb::Propose, false,
    CORE_TEXT("core", "Before startup, decompress the files to their original names, for example with gunzip *.log.gz, "
                      "and check again.")};

constexpr StepList kOwnDirectorySteps{
    kStopStep,
    replacingLogDir({CORE_TEXT("core", "Move Kafka's data into a directory of its own. {file} does not belong to "
                                       "Kafka, so leave it where it is."),
                     "{move}"}),
    {CORE_TEXT("core", "In log.dirs, append /{subdirectory} to the path of this log directory.")},
    {.command = "{check}", .kind = StepSpec::Check}};

CORE_TABLE CheckRow kRootRows[] = {
    {.info = {"ck-malformed", Depth::Glance, CORE_TEXT("core", "Malformed checkpoint file"),
              CORE_TEXT("core", "A checkpoint file holds a version, an entry count and one entry per partition. Most "
                                "parse errors take the log directory offline."),
              kRootSection},
     .traits = Trait::DecidedByPrediction | Trait::Routine,
     .facts = {{"line", FactKind::Number, CORE_TEXT("core", "Line")},
               {"fileSize", FactKind::Size, CORE_TEXT("core", "File size")},
               {"reason", FactKind::Words}},
     .text = {.message = {CORE_TEXT("core", "{file} is malformed at line {line}. {reason}")},
              .effect = BrokerEffect::DirOffline,
              .fix = {RepairVerb::Checkpoint, false, CORE_TEXT("core", "Recreate the recovery point checkpoint."),
                      CORE_TEXT(
                          "core",
                          "Only the recovery points. All records are kept, but the next startup can be slower.")}},
     .variants =
         {{.variant = "read-later",
           .inService = CORE_TEXT(
               "core",
               "The log directory goes offline when the broker first reads the file, after it has loaded the logs.")},
          {.variant = "ignored",
           .effect = BrokerEffect::LeavesIt,
           .inService =
               CORE_TEXT("core", "The broker logs a warning and uses offset 0 for every partition in this file."),
           .consequence = {CORE_TEXT("core", "The broker ignores {file} and uses offset 0 for every partition.")}},
          {.variant = "log-start-offsets",
           .fix = {RepairVerb::Checkpoint, false, CORE_TEXT("core", "Recreate the log start offset checkpoint."),
                   CORE_TEXT("core",
                             "Only the log start offsets. All records are kept, but deleted ones can reappear.")}},
          {.variant = "high-watermarks",
           .fix = {RepairVerb::Checkpoint, false, CORE_TEXT("core", "Recreate the high watermark checkpoint."),
                   CORE_TEXT(
                       "core",
                       "Only the unreadable high watermarks, which replication sets again. All records are kept.")}},
          {.variant = "cleaner-offsets",
           .fix = {RepairVerb::Checkpoint, false, CORE_TEXT("core", "Recreate the log cleaner checkpoint."),
                   CORE_TEXT("core", "Only the log cleaner's progress, so each log is compacted again from the start. "
                                     "All records are kept.")}}}},
    {.info = {"ck-missing-line", Depth::Glance, CORE_TEXT("core", "Partition missing from a checkpoint file"),
              CORE_TEXT("core", "The broker uses offset 0 for a partition without an entry. This is normal until the "
                                "partition's first checkpoint."),
              kRootSection},
     .traits = Trait::OtherFiles | Trait::Routine,
     .facts = {kRootPartition, kRootLogEnd},
     .text = {.message = {CORE_TEXT("core", "{file} has no entry for {partition}, so the broker uses offset 0.")},
              .effect = BrokerEffect::Normal,
              .inService = CORE_TEXT("core", "The broker adds the entry at the next checkpoint.")}},
    {.info = {"ck-rp-beyond-leo", Depth::Glance, CORE_TEXT("core", "Recovery point beyond the log end offset"),
              CORE_TEXT("core", "All records below the recovery point were flushed to disk. If the log ends before it, "
                                "flushed records are missing."),
              kRootSection},
     .traits = Trait::BeyondLogEnd | Trait::Routine,
     .explains = {{Explains::SamePartition, {Trait::BeyondLogEnd}}, {Explains::SameLogDir, {.ids = "fs-live-copy"}}},
     .lesson = 11,
     .resetsLineOf = kRecoveryPointFile,
     .facts = {kRootPartition, kRootLogEnd, kRootRecoveryPoint},
     .text =
         {.message = {CORE_TEXT("core", "Flushed records are missing from {partition}: the recovery point is "
                                        "{recoveryPoint}, but the log end offset is {logEnd}.")},
          .effect = BrokerEffect::DoesNotNotice,
          .inService = CORE_TEXT(
              "core",
              "The broker continues from the log end offset and serves the older segments without validating them."),
          .fix = {RepairVerb::Checkpoint, true,
                  CORE_TEXT("core", "If the data was restored, set the recovery point to the first segment's base "
                                    "offset, so that log recovery validates the whole log.")},
          .consequence = {CORE_TEXT(
              "core", "The records of {dir} at or after offset {logEnd} are missing from this replica.")}}},
    {.info = {"ck-rp-ahead-of-damage", Depth::Walk, CORE_TEXT("core", "Corruption below the recovery point"),
              CORE_TEXT("core", "Log recovery validates segments only from the recovery point onwards. Corruption in "
                                "older segments remains and reaches consumers."),
              kRootSection},
     .traits = Trait::Routine | Trait::SkippedByRecovery,
     .lesson = 11,
     .facts = {kRootPartition, kRootLogEnd, kRootRecoveryPoint},
     .text = {.message = {CORE_TEXT("core", "Segment {segment} of {partition} is corrupt, but log recovery skips it "
                                            "because it is below recovery point {recoveryPoint}.")},
              .effect = BrokerEffect::DoesNotNotice,
              .inService = CORE_TEXT("core", "The broker keeps serving the corrupt segment."),
              .fix = {RepairVerb::HandOver, true,
                      CORE_TEXT("core",
                                "Lower the recovery point to this segment; log recovery then truncates the log at the "
                                "corruption. To keep the later records, remove only the corrupt bytes instead.")}}},
    {.info = {"ck-hw-beyond-leo", Depth::Glance, CORE_TEXT("core", "High watermark beyond the log end offset"),
              CORE_TEXT("core", "Records below the high watermark were acknowledged by all in-sync replicas. If the "
                                "log ends before it, this replica has lost some of them."),
              kRootSection},
     .traits = Trait::MissingRecords | Trait::BeyondLogEnd | Trait::Routine,
     .explains = {{Explains::SamePartition, {Trait::BeyondLogEnd}}, {Explains::SameLogDir, {.ids = "fs-live-copy"}}},
     .facts = {kRootPartition,
               kRootLogEnd,
               {"highWatermark", FactKind::LogOffset, CORE_TEXT("core", "High watermark")},
               {"missing", FactKind::Count}},
     .text = {.message = {CORE_TEXT("core", "Acknowledged records are missing from {partition}: the high watermark is "
                                            "{highWatermark}, but the log end offset is {logEnd} ({missing} behind).")},
              .effect = BrokerEffect::DoesNotNotice,
              .inService = CORE_TEXT("core", "The broker lowers the high watermark to the log end offset. If this "
                                             "replica becomes leader, its followers truncate the missing records too."),
              .fix = orIfAlone(
                  {RepairVerb::Propose, false,
                   CORE_TEXT("core", "Before this broker starts, copy the partition from a replica that has all "
                                     "acknowledged records. Do not remove it to let Kafka copy it again, because the emptied replica can be elected.")},
                  CORE_TEXT("core", "This is the only replica, so only a backup can have these records.")),
              .consequence = {CORE_TEXT_N("core", "%n acknowledged records of {dir} are missing from this replica."),
                              "%n acknowledged record of {dir} is missing from this replica."}}},
    {.info =
         {"ck-hw-zero", Depth::Glance, CORE_TEXT("core", "High watermark is 0 or missing"),
          CORE_TEXT(
              "core",
              "The replica starts with its high watermark at the log start offset. Consumers see no records until the "
              "high watermark advances, and a follower without leader epochs truncates its log to that offset."),
          kRootSection},
     .traits = Trait::Routine,
     .facts = {kRootPartition, kRootLogEnd},
     .text = {.message = {CORE_TEXT(
                  "core", "The checkpointed high watermark of {partition} is 0, but the log end offset is {logEnd}.")},
              .effect = BrokerEffect::LeavesIt,
              .inService =
                  CORE_TEXT("core", "The high watermark stays at the log start offset until the leader advances it."),
              .fix = {RepairVerb::Propose, false,
                      CORE_TEXT("core", "No repair is needed. After startup, the leader advances the high watermark as "
                                        "soon as the in-sync replicas have fetched from it.")},
              .consequence = {CORE_TEXT("core",
                                        "Consumers cannot read {dir} until its leader advances the high watermark.")}},
     .variants = {{.variant = "missing",
                   .message = {CORE_TEXT(
                       "core", "{partition} has no checkpointed high watermark. Its log end offset is {logEnd}.")}}}},
    {.info = {"kraft-log-behind-hw", Depth::Glance, CORE_TEXT("core", "Metadata log is behind its snapshot"),
              CORE_TEXT("core", "The node starts from the snapshot, and must fetch any metadata committed after the "
                                "snapshot from the quorum. With a single controller, that metadata is lost."),
              kRootSection},
     .traits = Trait::MissingRecords | Trait::BeyondPrediction,
     .facts = {kRootLogEnd, {"snapshotOffset", FactKind::LogOffset, CORE_TEXT("core", "Snapshot offset")}},
     .text = {.message = {CORE_TEXT("core", "The metadata log is behind its snapshot: the log end offset is {logEnd}, "
                                            "but {file} ends at offset {snapshotOffset}.")},
              .effect = BrokerEffect::Repairs,
              .inService = CORE_TEXT("core", "The node continues from the snapshot at offset {snapshotOffset}. Any "
                                             "later metadata has to come from the quorum."),
              .fix = orIfAlone(
                  {RepairVerb::Propose, false,
                   CORE_TEXT("core", "Keep the snapshot: never empty or reformat a single controller. This node "
                                     "must not start before the other controllers. If there are none, restore the "
                                     "missing segments from a backup where possible.")},
                  CORE_TEXT("core", "Keep the snapshot, and never empty or reformat this controller, which is the only "
                                    "voter. Restore the missing segments from a backup if you have one."))}},
    {.info = {"ck-cleaner-out-of-range", Depth::Glance, CORE_TEXT("core", "Cleaner checkpoint out of range"),
              CORE_TEXT("core", "The log cleaner resumes at its checkpointed offset, or at the log start offset if the "
                                "checkpoint is out of range. Some Kafka versions before 2.5 loop forever instead."),
              kRootSection},
     .traits = Trait::Routine | Trait::DependsOnSettings,
     .resetsLineOf = kCleanerPointFile,
     .facts = {kRootPartition,
               kRootLogEnd,
               {"cleanerOffset", FactKind::LogOffset, CORE_TEXT("core", "Cleaner checkpoint")},
               {"logStart", FactKind::LogOffset, CORE_TEXT("core", "Log start offset")}},
     .text = {.message = {CORE_TEXT("core", "The cleaner checkpoint of {partition} is out of range: {cleanerOffset} is "
                                            "not between log start offset {logStart} and log end offset {logEnd}.")},
              .effect = BrokerEffect::LeavesIt,
              .inService =
                  CORE_TEXT("core", "The log cleaner compacts the whole log again, from the log start offset."),
              .fix = {RepairVerb::Checkpoint, true, CORE_TEXT("core", "Remove the partition's entry from {file}.")}}},
    {.info = {"ck-cleaner-on-other-disk", Depth::Glance, CORE_TEXT("core", "Cleaner checkpoint on the wrong disk"),
              CORE_TEXT("core", "The log cleaner merges the checkpoints of all log directories. An outdated entry on "
                                "another disk can win, and the same offsets are then compacted forever."),
              kRootSection},
     .facts = {kRootTopicPartition,
               kRootOtherDir,
               {"cleanerOffset", FactKind::LogOffset, CORE_TEXT("core", "Cleaner checkpoint")},
               {"cleanedTo", FactKind::LogOffset}},
     .text = {.message = {CORE_TEXT("core", "{file} still lists {topicPartition} at offset {cleanerOffset}, but the "
                                            "partition is in {other} and was compacted up to offset {cleanedTo}.")},
              .cause = CORE_TEXT(
                  "core",
                  "The partition was moved between disks. Kafka before 2.7 leaves this entry behind (KAFKA-8362)."),
              .effect = BrokerEffect::LeavesIt,
              .fix = {RepairVerb::Checkpoint, true,
                      CORE_TEXT("core", "Remove the entries of moved partitions from cleaner-offset-checkpoint.")}},
     // Which entry wins depends on the order of log.dirs, so only the cleaner's own log proves the harm.
     .variants = {{.variant = "repeats",
                   .consequence = {CORE_TEXT("core", "The log cleaner compacts {topicPartition} again and again, so "
                                                     "other partitions can stay uncompacted.")}}}},
    {.info = {"ck-stale-partition-line", Depth::Glance, CORE_TEXT("core", "Stale checkpoint entries"),
              CORE_TEXT(
                  "core",
                  "A checkpoint file lists partitions that are not in this log directory. The entries are harmless."),
              kRootSection},
     .traits = Trait::Routine,
     .facts = {kRootTopicPartition},
     .text = {.message = {CORE_TEXT_N("core", "{file} has %n entries for partitions that are not in this log "
                                              "directory, including {topicPartition}."),
                          "{file} has an entry for {topicPartition}, which is not in this log directory."},
              .cause = CORE_TEXT("core", "Partitions were deleted or moved."),
              .effect = BrokerEffect::Normal,
              .inService = CORE_TEXT("core", "The broker drops stale entries the next time it writes the file.")}},
    {.info = {"ck-tmp-left", Depth::Glance, CORE_TEXT("core", "Leftover temporary checkpoint file"),
              CORE_TEXT("core", "The broker writes each checkpoint to a temporary file and then renames it. A leftover "
                                "temporary file is harmless."),
              kRootSection},
     .traits = Trait::Routine,
     .text = {.message = {CORE_TEXT("core", "Leftover temporary file {file}. The broker ignores it.")},
              .effect = BrokerEffect::LeavesIt,
              .inService = CORE_TEXT(
                  "core", "The broker overwrites the temporary file the next time it saves the original file."),
              .fix = {RepairVerb::Clean, true, CORE_TEXT("core", "Delete the file.")}}},
    {.info = {"marker-present-but-dirty", Depth::Glance, CORE_TEXT("core", "Clean shutdown file contradicts the logs"),
              CORE_TEXT("core", "The clean shutdown file tells the broker that all logs were flushed and closed. The "
                                "broker then skips log recovery and trusts the indexes."),
              kRootSection},
     .traits = Trait::BeyondLogEnd | Trait::Routine,
     .explains = {{Explains::SamePartition, {Trait::Preallocated}}},
     .lesson = 11,
     .facts = {kRootPartition,
               kRootLogEnd,
               kRootRecoveryPoint,
               {"log", FactKind::Name},
               {"modified", FactKind::Time},
               {"shutdown", FactKind::Time}},
     .text = {.message = {CORE_TEXT(
                  "core",
                  "The clean shutdown file is present, but the active segment of {partition} ends in corrupt data.")},
              .effect = BrokerEffect::DoesNotNotice,
              .fix = {RepairVerb::HandOver, true,
                      CORE_TEXT("core",
                                "Delete the clean shutdown file so that the broker runs log recovery. That takes "
                                "longer and truncates corrupt logs, so first preview a startup after an unclean "
                                "shutdown.")},
              .consequence = {CORE_TEXT("core", "The next startup skips log recovery, although {dir} may need it.")}},
     .variants = {{.variant = "preallocated",
                   .message = {CORE_TEXT("core",
                                         "The clean shutdown file is present, but the active segment of {partition} "
                                         "still has a preallocated index.")}},
                  {.variant = "recovery-point",
                   .message = {CORE_TEXT("core",
                                         "The clean shutdown file is present, but recovery point {recoveryPoint} of "
                                         "{partition} differs from its log end offset {logEnd}.")}},
                  {.variant = "modified",
                   .message = {CORE_TEXT(
                       "core",
                       "{log} of {partition} was modified at {modified}, after the clean shutdown at {shutdown}.")}},
                  {.variant = "loses-data",
                   .effect = BrokerEffect::MakesWorse,
                   .inService = CORE_TEXT("core",
                                          "Without log recovery the broker uses the segment as it is, so records can "
                                          "become unreadable or be deleted too early.")}}},
    {.info = {"marker-bad-json", Depth::Glance, CORE_TEXT("core", "Clean shutdown file without a broker epoch"),
              CORE_TEXT("core",
                        "Since Kafka 3.7 the clean shutdown file holds the broker epoch. Without it the broker still "
                        "skips log recovery, but the controller cannot tell that the shutdown was clean."),
              kRootSection},
     .traits = Trait::Routine,
     .text = {.message = {CORE_TEXT("core",
                                    "The clean shutdown file has no broker epoch. The broker still accepts it.")},
              .cause = CORE_TEXT("core", "An older Kafka version wrote the file."),
              .effect = BrokerEffect::Normal}},
    {.info = {"lock-held", Depth::Glance, CORE_TEXT("core", "A broker is running"),
              CORE_TEXT("core", "A running broker locks its log directories. Files can change during the check, and "
                                "nothing can be repaired until the broker stops."),
              kRootSection},
     .traits = Trait::BeyondPrediction,
     .text = {.message = {CORE_TEXT("core", "This log directory is locked by a running broker.")},
              .cause = CORE_TEXT("core", "The broker is running."),
              .effect = BrokerEffect::Normal}},
    {.info = {"lock-not-writable", Depth::Glance, CORE_TEXT("core", "Lock file not writable by the broker"),
              CORE_TEXT("core", "If the broker cannot open .lock for writing, the log directory goes offline. If it is "
                                "the only log directory, the broker shuts down."),
              kRootSection},
     .traits = Trait::BeyondPrediction,
     .facts = {{"user", FactKind::Number}, {"owner", FactKind::Number}},
     .text = {.message = {CORE_TEXT(
                  "core", "The broker's user (uid {user}) cannot write to .lock, which is owned by uid {owner}.")},
              .cause = CORE_TEXT("core", "A tool was run as another user."),
              .effect = BrokerEffect::DirOffline,
              .fix = {RepairVerb::Permissions, true,
                      CORE_TEXT("core", "Make the broker's user the owner of .lock, with write permission.")}}},
    {.info = {"meta-missing", Depth::Glance, CORE_TEXT("core", "meta.properties is missing"),
              CORE_TEXT("core", "This file holds the cluster ID and node ID of the log directory. A KRaft broker does "
                                "not start without it."),
              kRootSection},
     .traits = Trait::BeyondPrediction | Trait::Routine,
     .text = {.message = {CORE_TEXT("core",
                                    "meta.properties is missing, so the log directory has no cluster ID or node ID.")},
              .effect = BrokerEffect::WillNotStart,
              .fix = {RepairVerb::Propose, false,
                      CORE_TEXT("core", "Restore the file. Never reformat a log directory that contains data.")}},
     .variants = {{.variant = "partial-copy",
                   .cause = CORE_TEXT("core", "Only some of the log directory's top-level files were copied."),
                   .effect = BrokerEffect::LeavesIt,
                   .inService = CORE_TEXT("core", "The prediction assumes that the broker has the file.")}}},
    {.info = {"meta-mismatch", Depth::Glance, CORE_TEXT("core", "Log directories belong to different brokers"),
              CORE_TEXT("core", "All log directories of a broker must have the same cluster ID and node ID. Otherwise "
                                "the broker fails to start."),
              kRootSection},
     .traits = Trait::BeyondPrediction,
     .facts = {{"key", FactKind::Name},
               {"configured"},
               {"settings", FactKind::Words},
               {"here", FactKind::Name, CORE_TEXT("core", "This log dir")},
               {"there", FactKind::Name, CORE_TEXT("core", "Other log dir")},
               kRootOtherDir},
     .text = {.message = {CORE_TEXT(
                  "core",
                  "Inconsistent {key} in meta.properties: {here} in this log directory, but {there} in {other}.")},
              .effect = BrokerEffect::WillNotStart,
              .fix = {RepairVerb::Propose, false,
                      CORE_TEXT("core", "Mount each volume on the broker that it belongs to. Edit meta.properties only "
                                        "if the log directory was moved on purpose.")},
              .consequence = {CORE_TEXT(
                  "core", "The broker will not start, because its log directories belong to different brokers.")}},
     .variants =
         {{.variant = "cluster",
           .title = CORE_TEXT("core", "Log directories belong to different clusters"),
           .message = {CORE_TEXT(
               "core",
               "Inconsistent cluster.id in meta.properties: {here} in this log directory, but {there} in {other}.")},
           .consequence = {CORE_TEXT(
               "core", "The broker will not start, because its log directories belong to different clusters.")}},
          {.variant = "configured",
           .title = CORE_TEXT("core", "Log directory belongs to another broker"),
           .message = {CORE_TEXT(
               "core", "meta.properties has node ID {here}, but the broker is configured with {configured}.")},
           .fix = {RepairVerb::Propose, false,
                   CORE_TEXT("core", "Set {settings}, or mount the volume of broker {configured}.")},
           .consequence = {CORE_TEXT(
               "core", "Broker {configured} will not start, because the log directory belongs to broker {here}.")}}}},
    {.info = {"meta-dup-dirid", Depth::Glance, CORE_TEXT("core", "Duplicate directory ID"),
              CORE_TEXT(
                  "core",
                  "Each log directory needs a unique directory.id. The broker fails to start if two are the same."),
              kRootSection},
     .traits = Trait::BeyondPrediction,
     .facts = {{"directoryId", FactKind::Name}, kRootOtherDir},
     .text = {.message = {CORE_TEXT("core", "Duplicate directory.id {directoryId}: {other} has the same ID.")},
              .cause = CORE_TEXT("core", "A log directory was cloned."),
              .effect = BrokerEffect::WillNotStart,
              .fix = {RepairVerb::Propose, false, CORE_TEXT("core", "Remove the clone from log.dirs.")},
              .consequence = {CORE_TEXT(
                  "core", "The broker will not start, because one of its log directories is a clone of another.")}}},
    {.info = {"dir-foreign-name", Depth::Glance, CORE_TEXT("core", "Not a partition directory"),
              CORE_TEXT("core", "The broker treats the subdirectories of a log directory as partitions. It fails to "
                                "start if a name is not in the form TOPIC-PARTITION."),
              kRootSection},
     .traits = Trait::ForeignDirectory | Trait::BeyondPrediction | Trait::DecidedByPrediction | Trait::Routine,
     .explains = {{Explains::SameLogDir, {{}, "marker-present-but-dirty"}}},
     .facts = {{"logDir", FactKind::Name},
               {"move", FactKind::Name},
               {"subdirectory", FactKind::Name},
               {"newLogDir", FactKind::Name},
               {"check", FactKind::Name},
               {"formerName", FactKind::Name, CORE_TEXT("core", "Former name")}},
     .text = {.message = {CORE_TEXT("core",
                                    "{file} is not a valid partition directory name (expected TOPIC-PARTITION).")},
              .effect = BrokerEffect::WillNotStart,
              .fix = {RepairVerb::Names, false,
                      CORE_TEXT("core", "Move the directory out of the log directory, or move Kafka's data into a "
                                        "subdirectory and point log.dirs to it.")}},
     .variants =
         {{.variant = "unpacked",
           .cause = CORE_TEXT("core",
                              "The directory was created when a ZIP file from macOS was unpacked. It is "
                              "probably not in the original log directory.")},
          {.variant = "holds-segments",
           .cause = CORE_TEXT("core", "A partition directory was renamed or copied by hand."),
           .fix = {RepairVerb::Names, false,
                   CORE_TEXT("core",
                             "If the broker should serve the records in this directory, restore the original "
                             "directory name instead. Otherwise move it out of the log directory."),
                   CORE_TEXT("core", "The records in {file}, which remain only in the backup.")}},
          {.variant = "renamed",
           .cause = CORE_TEXT(
               "core",
               "The directory was renamed. The checkpoints list {formerName}, but no directory has that name."),
           .fix = {RepairVerb::Names, true, CORE_TEXT("core", "Rename the directory back to {formerName}.")}},
          {.variant = "file-system",
           .fix = {RepairVerb::Propose, false,
                   CORE_TEXT("core",
                             "Move Kafka's data into a subdirectory and point log.dirs to it. lost+found "
                             "belongs to the file system.")},
           .steps = kOwnDirectorySteps},
          {.variant = "other-program",
           .cause = CORE_TEXT(
               "core",
               "The directory holds files that do not belong to Kafka, so another program may be using this volume."),
           .fix = {RepairVerb::Propose, false,
                   CORE_TEXT("core", "Move Kafka's data into a subdirectory and point log.dirs to it. Leave {file} in "
                                     "place, since its files do not belong to Kafka.")},
           .steps = kOwnDirectorySteps},
          {.variant = "container",
           .message = {CORE_TEXT("core", "{file} contains a log directory or partitions, which were not checked.")},
           .fix = {RepairVerb::Propose, false,
                   CORE_TEXT("core", "Open {logDir} to check it. If that is the broker's log directory, leave it in "
                                     "place and point log.dirs to it: one log directory must not contain another.")}},
          {.variant = "loaded-as-partition", .effect = BrokerEffect::MakesWorse, .inService = kRootNestedDirs},
          {.variant = "outside-log-dir", .effect = BrokerEffect::DoesNotNotice, .inService = kRootNestedDirs}}},
    {.info = {"dir-duplicate-partition", Depth::Glance, CORE_TEXT("core", "Duplicate partition directories"),
              CORE_TEXT("core",
                        "A broker can have only one current log per partition. It fails to start if it finds two."),
              kRootSection},
     .traits = Trait::BeyondPrediction,
     .facts = {kRootNested,
               kRootTopicPartition,
               kRootOtherDir,
               {"logEndHere", FactKind::LogOffset, CORE_TEXT("core", "Log end offset")},
               {"logEndThere", FactKind::LogOffset, CORE_TEXT("core", "Log end offset of the duplicate")},
               {"topicIdHere", FactKind::Name, CORE_TEXT("core", "Topic ID")},
               {"topicIdThere", FactKind::Name, CORE_TEXT("core", "Topic ID of the duplicate")}},
     .text = {.message = {CORE_TEXT("core", "Duplicate log directories for {topicPartition}: this one and {other}.")},
              .effect = BrokerEffect::WillNotStart,
              .fix = fixByRemoval(
                  {RepairVerb::Propose, false,
                   CORE_TEXT("core", "Keep the directory with the cluster's topic ID and the higher log end offset. "
                                     "Move the other out of the log directory.")}),
              .consequence = {CORE_TEXT(
                  "core", "The broker will not start, because it has two directories for {topicPartition}.")}},
     .variants = {kRootHoldsPartitions}},
    {.info = {"dir-copied-partition", Depth::Glance, CORE_TEXT("core", "Partition copied under another name"),
              CORE_TEXT("core", "The broker identifies replicas by topic ID and partition number, so it does not treat "
                                "the copy as a stray. The copy uses disk space, and no client can read it."),
              kRootSection},
     .traits = Trait::BeyondPrediction,
     .facts = {kRootNested, kRootTopicId, kRootOtherDir, {"topic", FactKind::Name}},
     .text = {.message = {CORE_TEXT(
                  "core", "{dir} appears to be a copy of {other}: both have the same topic ID and partition number.")},
              .cause = CORE_TEXT("core", "A backup copy was made inside the log directory."),
              .effect = BrokerEffect::LeavesIt,
              .inService = CORE_TEXT("core", "The broker keeps the copy open as a log of topic {topic}."),
              .fix = {RepairVerb::Propose, false, CORE_TEXT("core", "Move the copy out of the log directory.")}},
     .variants = {kRootHoldsPartitions}},
    {.info = {"dir-future", Depth::Glance, CORE_TEXT("core", "Future replica"),
              CORE_TEXT("core", "A replica that moves between log directories is copied to a -future directory. It "
                                "replaces the current log once it has caught up."),
              kRootSection},
     .traits = Trait::BeyondPrediction | Trait::Routine,
     .facts = {kRootTopicPartition, kRootTopicId, kRootDirBytes, kRootLogEnd},
     .text = {.message = {CORE_TEXT("core",
                                    "{topicPartition} is being moved to this log directory ({allocated} so far).")},
              .cause = CORE_TEXT("core", "A move between log directories is in progress or was abandoned."),
              .effect = BrokerEffect::LeavesIt,
              .inService = CORE_TEXT("core", "The broker resumes the move if it is still requested."),
              .fix = {.how = CORE_TEXT("core", "Nothing to do.")}}},
    {.info = {"dir-delete", Depth::Glance, CORE_TEXT("core", "Directory marked for deletion"),
              CORE_TEXT("core", "The broker removes a -delete directory after a delay. It still loads the directory at "
                                "startup, so corruption in it can make startup fail."),
              kRootSection},
     .traits = Trait::BeyondPrediction | Trait::Routine | Trait::DependsOnSettings,
     .facts = {kRootNested, kRootTopicPartition, kRootTopicId, kRootDirBytes, kRootLogEnd},
     .text = {.message = {CORE_TEXT("core", "This replica of {topicPartition} is marked for deletion ({allocated}).")},
              .cause = CORE_TEXT("core", "The topic was deleted, or the replica was reassigned."),
              .effect = BrokerEffect::LeavesIt,
              .inService = CORE_TEXT("core", "The broker deletes the directory after file.delete.delay.ms."),
              .fix = {RepairVerb::Clean, false,
                      CORE_TEXT("core",
                                "If you need the space, delete the directory by hand while the broker is stopped."),
                      CORE_TEXT("core", "The records of the deleted replica.")}},
     .variants = {kRootHoldsPartitions,
                  {.variant = "outside-log-dir", .fix = {.how = CORE_TEXT("core", "Nothing to do.")}}}},
    {.info = {"dir-stray", Depth::Glance, CORE_TEXT("core", "Stray replica"),
              CORE_TEXT("core", "The broker renames a directory to -stray if the cluster metadata does not assign that "
                                "replica to it. The directory stays on disk until you remove it."),
              kRootSection},
     .traits = Trait::BeyondPrediction | Trait::DependsOnSettings,
     .facts = {kRootNested, kRootTopicPartition, kRootTopicId, kRootDirBytes, kRootLogEnd},
     .text =
         {.message = {CORE_TEXT("core", "The broker marked this replica of {topicPartition} as stray ({allocated}).")},
          .effect = BrokerEffect::LeavesIt,
          .inService = CORE_TEXT("core", "The broker does not serve these records, and retention never deletes them."),
          .fix = fixByRemoval(
              {RepairVerb::Propose, false,
               CORE_TEXT("core", "If you need the records, write the correct topic ID and rename the directory "
                                 "back. Otherwise delete it.")}),
          .consequence = {CORE_TEXT("core", "The broker does not serve the records in {dir}.")}},
     .variants = {kRootHoldsPartitions}},
    {.info = {"dir-stray-has-records", Depth::Glance, CORE_TEXT("core", "Records that only a stray replica has"),
              CORE_TEXT("core",
                        "The broker renamed a partition's directory to -stray, although the partition still "
                        "belongs to it. The partition then begins empty, and no replica serves the old records."),
              kRootSection},
     .traits = Trait::BeyondPrediction | Trait::OtherFiles,
     .explains = {{Explains::SamePartition, {Trait::BeyondLogEnd, "group-offset-beyond-end replica-absent"}}},
     .facts = {{"stray", FactKind::Name, CORE_TEXT("core", "Stray directory")},
               {"firstOffset", FactKind::LogOffset, CORE_TEXT("core", "First offset")},
               {"lastOffset", FactKind::LogOffset, CORE_TEXT("core", "Last offset")}},
     .text =
         {.message = {CORE_TEXT("core", "{stray} has offsets {firstOffset} to {lastOffset}, and no replica of {dir} "
                                        "has these records.")},
          .cause = CORE_TEXT("core", "The broker started while the cluster metadata did not assign the partition "
                                     "to it."),
          .effect = BrokerEffect::LeavesIt,
          .inService = CORE_TEXT("core", "The broker does not serve them, and gives their offsets to new records."),
          .fix = {RepairVerb::Propose, false,
                  CORE_TEXT("core", "Do not delete {stray}. Follow the steps of the check to get its records back.")},
          .consequence = {CORE_TEXT_N("core", "Up to %n records of {dir} are not served. They are in a -stray "
                                              "directory, and can be recovered."),
                          "%n record of {dir} is not served. It is in a -stray directory, and can be recovered."}},
     .variants = {{.variant = "no-topic-id",
                   .cause = CORE_TEXT("core", "The directory had no partition.metadata when the broker started.")},
                  {.variant = "put-back", .effect = BrokerEffect::MakesWorse, .traits = Trait::ComesFirst}}},
    {.info = {"dir-empty", Depth::Glance, CORE_TEXT("core", "Partition without log segments"),
              CORE_TEXT("core", "The directory has no .log file, so the broker creates an empty log. Either the "
                                "partition was being created or its segments were deleted."),
              kRootSection},
     .traits = Trait::MissingRecords | Trait::BeyondPrediction | Trait::TitleNamesSegment,
     .explains = {{Explains::SamePartition, {Trait::Snapshot, "idx-orphan lepoch-beyond-leo"}}},
     .facts = {{"logStart", FactKind::LogOffset},
               {"example", FactKind::Name},
               {"files", FactKind::Count, CORE_TEXT("core", "Files")},
               {"firstMissing", FactKind::LogOffset, CORE_TEXT("core", "First missing offset")},
               {"lastMissing", FactKind::LogOffset, CORE_TEXT("core", "Last missing offset")}},
     .text = {.message = {CORE_TEXT("core", "The partition directory has no .log file.")},
              .effect = BrokerEffect::LeavesIt,
              .inService = CORE_TEXT("core", "The replica continues with an empty log at offset {logStart}."),
              .fix = {.how = CORE_TEXT("core", "If the partition had data, restore it before startup.")}},
     .variants = {{.variant = "lost",
                   .message = {CORE_TEXT("core", "All .log files are missing. The remaining files show that the log "
                                                 "held offsets {firstMissing} to at least {lastMissing}.")},
                   .fix = orIfAlone(
                       {RepairVerb::Propose, false,
                        CORE_TEXT("core", "If only your copy lacks the .log files, copy them too. Otherwise restore "
                                          "them from a replica or a backup before starting the broker.")},
                       CORE_TEXT("core", "If only your copy lacks the .log files, copy them too. Otherwise restore "
                                         "them from a backup before starting the broker.")),
                   .consequence = {CORE_TEXT("core", "All records of {dir} are missing from this replica.")}},
                  {.variant = "no-logs-at-all",
                   .consequence = {CORE_TEXT("core", "No partition here has a .log file: they were left out of the "
                                                     "copy, or deleted.")},
                   .steps = {{CORE_TEXT(
                                 "core",
                                 "If only your copy lacks the .log files, copy them too: they hold the records.")},
                             {CORE_TEXT("core", "If the .log files are also missing on the broker, keep it stopped and "
                                                "restore them from a backup or from other replicas.")},
                             kCheckStep}},
                  {.variant = "upper-case",
                   .message = {CORE_TEXT("core", "The .log files have names in upper case, such as {example}. The "
                                                 "broker does not read such files.")},
                   .cause = CORE_TEXT("core", "A copy through another file system changed the names."),
                   .fix = {RepairVerb::Propose, false,
                           CORE_TEXT("core", "Before startup, change the names of the files back to lower case.")},
                   .consequence = {CORE_TEXT("core", "The broker cannot read any record of {dir}.")}},
                  {.variant = "compressed",
                   .message = {CORE_TEXT("core", "All .log files were compressed, for example to {example}. The broker "
                                                 "does not read such files.")},
                   .cause = kCompressedLogsCause,
                   .fix = kCompressedLogsFix,
                   .consequence = {CORE_TEXT("core", "The broker cannot read any record of {dir}.")}}}},
    {.info = {"seg-compressed", Depth::Glance, CORE_TEXT("core", "Log segment replaced by a compressed file"),
              CORE_TEXT("core", "The broker ignores files such as .log.gz. Their records are missing from the log."),
              kRootSection},
     .traits = Trait::MissingRecords,
     .explains = {{Explains::SamePartition,
                   {Trait::BeyondLogEnd | Trait::OffsetGap, "idx-orphan seg-first-missing seg-active-missing"}}},
     .facts = {{"files", FactKind::Count, CORE_TEXT("core", "Files")}},
     .text = {.message = {CORE_TEXT("core",
                                    "A segment was compressed to {file}. The broker does not read such files.")},
              .cause = kCompressedLogsCause,
              .effect = BrokerEffect::LeavesIt,
              .inService = CORE_TEXT("core", "Consumers skip the records in these files."),
              .fix = kCompressedLogsFix,
              .consequence = {CORE_TEXT("core", "Consumers of {dir} skip the records of a whole segment.")}}},
};

} // namespace

std::span<const CheckRow> rootRows()
{
    return kRootRows;
}

} // namespace core
