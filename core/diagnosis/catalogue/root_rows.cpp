// Catalogue rows of the root files and directories of a log dir (health checks 10).

#include "core/base/kafka_names.h"
#include "core/diagnosis/catalogue/check_row.h"

namespace core {

namespace {

constexpr const char* kRootSection = "health checks 10";
constexpr FactSpec kRootPartition = {"partition", FactKind::Name, TR("Partition directory")};
constexpr FactSpec kRootLogEnd = {"logEnd", FactKind::LogOffset, TR("Log end offset")};
constexpr FactSpec kRootRecoveryPoint = {"recoveryPoint", FactKind::LogOffset, TR("Recovery point")};
constexpr FactSpec kRootTopicId = {"topicId", FactKind::Name, TR("Topic ID")};
constexpr FactSpec kRootDirBytes = {"allocated", FactKind::Size, TR("Size on disk")};
constexpr FactSpec kRootTopicPartition = {"topicPartition", FactKind::Name};
constexpr FactSpec kRootOtherDir = {"other", FactKind::Name};
constexpr const char* kRootNestedDirs =
    TR("A broker loads only the partitions directly in its log directory. It treats any directory named "
       "TOPIC-PARTITION there as a partition, and may rename or delete it.");
constexpr FactSpec kRootNested = {"nested", FactKind::Name};
constexpr FindingText kRootHoldsPartitions = {
    .variant = "holds-partitions",
    .fix = {RepairVerb::Propose, false,
            TR("Do not delete this directory: {nested} contains other partitions. Copy them to a safe "
               "place before the broker starts.")}};

constexpr const char* kCompressedLogsCause = TR("gzip or logrotate mistook the segments for application logs.");
constexpr FixSpec kCompressedLogsFix = {
    RepairVerb::Propose, false,
    TR("Before startup, decompress the files to their original names, for example with gunzip *.log.gz, "
       "and check again.")};

constexpr StepList kOwnDirectorySteps{
    kStopStep,
    replacingLogDir({TR("Move Kafka's data into a directory of its own. {file} does not belong to "
                        "Kafka, so leave it where it is."),
                     "{move}"}),
    {TR("In log.dirs, append /{subdirectory} to the path of this log directory.")},
    {.command = "{check}", .kind = StepSpec::Check}};

constexpr const char* kMountRightVolume =
    TR("Mount this host's own volume. If that is gone, mount an empty one, and keep the present one elsewhere. "
       "The next check then has the steps for a replaced disk.");

CORE_TABLE CheckRow kRootRows[] = {
    {.info = {"ck-malformed", Depth::Glance, TR("Malformed checkpoint file"),
              TR("A checkpoint file holds a version, an entry count and one entry per partition. Most "
                 "parse errors take the log directory offline."),
              kRootSection},
     .traits = Trait::DecidedByPrediction | Trait::Routine,
     .facts = {{"line", FactKind::Number, TR("Line")},
               {"fileSize", FactKind::Size, TR("File size")},
               {"reason", FactKind::Words}},
     .text = {.message = {TR("{file} is malformed at line {line}. {reason}")},
              .effect = BrokerEffect::DirOffline,
              .fix = {RepairVerb::Checkpoint, false, TR("Recreate the recovery point checkpoint."),
                      TR("Only the recovery points. All records are kept, but the next startup can be slower.")}},
     .variants =
         {{.variant = "read-later",
           .inService = TR(
               "The log directory goes offline when the broker first reads the file, after it has loaded the logs.")},
          {.variant = "ignored",
           .effect = BrokerEffect::LeavesIt,
           .inService = TR("The broker logs a warning and uses offset 0 for every partition in this file."),
           .consequence = {TR("The broker ignores {file} and uses offset 0 for every partition.")}},
          {.variant = "log-start-offsets",
           .fix = {RepairVerb::Checkpoint, false, TR("Recreate the log start offset checkpoint."),
                   TR("Only the log start offsets. All records are kept, but deleted ones can reappear.")}},
          {.variant = "high-watermarks",
           .fix = {RepairVerb::Checkpoint, false, TR("Recreate the high watermark checkpoint."),
                   TR("Only the unreadable high watermarks, which replication sets again. All records are kept.")}},
          {.variant = "cleaner-offsets",
           .fix = {RepairVerb::Checkpoint, false, TR("Recreate the log cleaner checkpoint."),
                   TR("Only the log cleaner's progress, so each log is compacted again from the start. "
                      "All records are kept.")}}}},
    {.info = {"ck-missing-line", Depth::Glance, TR("Partition missing from a checkpoint file"),
              TR("The broker uses offset 0 for a partition without an entry. This is normal until the "
                 "partition's first checkpoint."),
              kRootSection},
     .traits = Trait::OtherFiles | Trait::Routine,
     .facts = {kRootPartition, kRootLogEnd},
     .text = {.message = {TR("{file} has no entry for {partition}, so the broker uses offset 0.")},
              .effect = BrokerEffect::Normal,
              .inService = TR("The broker adds the entry at the next checkpoint.")}},
    {.info = {"ck-rp-beyond-leo", Depth::Glance, TR("Recovery point beyond the log end offset"),
              TR("All records below the recovery point were flushed to disk. If the log ends before it, "
                 "flushed records are missing."),
              kRootSection},
     .traits = Trait::BeyondLogEnd | Trait::Routine,
     .explains = {{Explains::SamePartition, {Trait::BeyondLogEnd}}, {Explains::SameLogDir, {.ids = "fs-live-copy"}}},
     .lesson = 11,
     .resetsLineOf = kRecoveryPointFile,
     .facts = {kRootPartition, kRootLogEnd, kRootRecoveryPoint},
     .text =
         {.message = {TR("Flushed records are missing from {partition}: the recovery point is "
                         "{recoveryPoint}, but the log end offset is {logEnd}.")},
          .effect = BrokerEffect::DoesNotNotice,
          .inService =
              TR("The broker continues from the log end offset and serves the older segments without validating them."),
          .fix = {RepairVerb::Checkpoint, true,
                  TR("If the data was restored, set the recovery point to the first segment's base "
                     "offset, so that log recovery validates the whole log.")},
          .consequence = {TR("The records of {dir} at or after offset {logEnd} are missing from this replica.")}}},
    {.info = {"ck-rp-ahead-of-damage", Depth::Walk, TR("Corruption below the recovery point"),
              TR("Log recovery validates segments only from the recovery point onwards. Corruption in "
                 "older segments remains and reaches consumers."),
              kRootSection},
     .traits = Trait::Routine | Trait::SkippedByRecovery,
     .lesson = 11,
     .facts = {kRootPartition, kRootLogEnd, kRootRecoveryPoint},
     .text = {.message = {TR("Segment {segment} of {partition} is corrupt, but log recovery skips it "
                             "because it is below recovery point {recoveryPoint}.")},
              .effect = BrokerEffect::DoesNotNotice,
              .inService = TR("The broker keeps serving the corrupt segment."),
              .fix = {RepairVerb::HandOver, true,
                      TR("Lower the recovery point to this segment; log recovery then truncates the log at the "
                         "corruption. To keep the later records, remove only the corrupt bytes instead.")}}},
    {.info = {"ck-hw-beyond-leo", Depth::Glance, TR("High watermark beyond the log end offset"),
              TR("Records below the high watermark were acknowledged by all in-sync replicas. If the "
                 "log ends before it, this replica has lost some of them."),
              kRootSection},
     .traits = Trait::MissingRecords | Trait::BeyondLogEnd | Trait::Routine,
     .explains = {{Explains::SamePartition, {Trait::BeyondLogEnd}}, {Explains::SameLogDir, {.ids = "fs-live-copy"}}},
     .facts = {kRootPartition,
               kRootLogEnd,
               {"highWatermark", FactKind::LogOffset, TR("High watermark")},
               {"missing", FactKind::Count}},
     .text = {.message = {TR("Acknowledged records are missing from {partition}: the high watermark is "
                             "{highWatermark}, but the log end offset is {logEnd} ({missing} behind).")},
              .effect = BrokerEffect::DoesNotNotice,
              .inService = TR("The broker lowers the high watermark to the log end offset. If this "
                              "replica becomes leader, its followers truncate the missing records too."),
              .fix = orIfAlone({RepairVerb::Propose, false,
                                TR("Before this broker starts, copy the partition from a replica that has all "
                                   "acknowledged records. Do not remove it to let Kafka copy it again, because the "
                                   "emptied replica can be elected.")},
                               TR("This is the only replica, so only a backup can have these records.")),
              .consequence = {TR_N("%n acknowledged records of {dir} are missing from this replica."),
                              "%n acknowledged record of {dir} is missing from this replica."}}},
    {.info =
         {"ck-hw-zero", Depth::Glance, TR("High watermark is 0 or missing"),
          TR(
              "The replica starts with its high watermark at the log start offset. Consumers see no records until the "
              "high watermark advances, and a follower without leader epochs truncates its log to that offset."),
          kRootSection},
     .traits = Trait::Routine,
     .facts = {kRootPartition, kRootLogEnd},
     .text = {.message = {TR(
                  "The checkpointed high watermark of {partition} is 0, but the log end offset is {logEnd}.")},
              .effect = BrokerEffect::LeavesIt,
              .inService = TR("The high watermark stays at the log start offset until the leader advances it."),
              .fix = {RepairVerb::Propose, false,
                      TR("No repair is needed. After startup, the leader advances the high watermark as "
                         "soon as the in-sync replicas have fetched from it.")},
              .consequence = {TR("Consumers cannot read {dir} until its leader advances the high watermark.")}},
     .variants = {{.variant = "missing",
                   .message = {TR(
                       "{partition} has no checkpointed high watermark. Its log end offset is {logEnd}.")}}}},
    {.info = {"kraft-log-behind-hw", Depth::Glance, TR("Metadata log is behind its snapshot"),
              TR("The node starts from the snapshot, and must fetch any metadata committed after the "
                 "snapshot from the quorum. With a single controller, that metadata is lost."),
              kRootSection},
     .traits = Trait::MissingRecords | Trait::BeyondPrediction,
     .facts = {kRootLogEnd, {"snapshotOffset", FactKind::LogOffset, TR("Snapshot offset")}},
     .text = {.message = {TR("The metadata log is behind its snapshot: the log end offset is {logEnd}, "
                             "but {file} ends at offset {snapshotOffset}.")},
              .effect = BrokerEffect::Repairs,
              .inService = TR("The node continues from the snapshot at offset {snapshotOffset}. Any "
                              "later metadata has to come from the quorum."),
              .fix = orIfAlone({RepairVerb::Propose, false,
                                TR("Keep the snapshot: never empty or reformat a single controller. This node "
                                   "must not start before the other controllers. If there are none, restore the "
                                   "missing segments from a backup where possible.")},
                               TR("Keep the snapshot, and never empty or reformat this controller, which is the only "
                                  "voter. Restore the missing segments from a backup if you have one."))}},
    {.info = {"ck-cleaner-out-of-range", Depth::Glance, TR("Cleaner checkpoint out of range"),
              TR("The log cleaner resumes at its checkpointed offset, or at the log start offset if the "
                 "checkpoint is out of range. Some Kafka versions before 2.5 loop forever instead."),
              kRootSection},
     .traits = Trait::Routine | Trait::DependsOnSettings,
     .resetsLineOf = kCleanerPointFile,
     .facts = {kRootPartition,
               kRootLogEnd,
               {"cleanerOffset", FactKind::LogOffset, TR("Cleaner checkpoint")},
               {"logStart", FactKind::LogOffset, TR("Log start offset")}},
     .text = {.message = {TR("The cleaner checkpoint of {partition} is out of range: {cleanerOffset} is "
                             "not between log start offset {logStart} and log end offset {logEnd}.")},
              .effect = BrokerEffect::LeavesIt,
              .inService = TR("The log cleaner compacts the whole log again, from the log start offset."),
              .fix = {RepairVerb::Checkpoint, true, TR("Remove the partition's entry from {file}.")}}},
    {.info = {"ck-cleaner-on-other-disk", Depth::Glance, TR("Cleaner checkpoint on the wrong disk"),
              TR("The log cleaner merges the checkpoints of all log directories. An outdated entry on "
                 "another disk can win, and the same offsets are then compacted forever."),
              kRootSection},
     .facts = {kRootTopicPartition,
               kRootOtherDir,
               {"cleanerOffset", FactKind::LogOffset, TR("Cleaner checkpoint")},
               {"cleanedTo", FactKind::LogOffset}},
     .text = {.message = {TR("{file} still lists {topicPartition} at offset {cleanerOffset}, but the "
                             "partition is in {other} and was compacted up to offset {cleanedTo}.")},
              .cause =
                  TR("The partition was moved between disks. Kafka before 2.7 leaves this entry behind (KAFKA-8362)."),
              .effect = BrokerEffect::LeavesIt,
              .fix = {RepairVerb::Checkpoint, true,
                      TR("Remove the entries of moved partitions from cleaner-offset-checkpoint.")}},
     // Which entry wins depends on the order of log.dirs, so only the cleaner's own log proves the harm.
     .variants = {{.variant = "repeats",
                   .consequence = {TR("The log cleaner compacts {topicPartition} again and again, so "
                                      "other partitions can stay uncompacted.")}}}},
    {.info = {"ck-stale-partition-line", Depth::Glance, TR("Stale checkpoint entries"),
              TR("A checkpoint file lists partitions that are not in this log directory. The entries are harmless."),
              kRootSection},
     .traits = Trait::Routine,
     .facts = {kRootTopicPartition},
     .text = {.message = {TR_N("{file} has %n entries for partitions that are not in this log "
                               "directory, including {topicPartition}."),
                          "{file} has an entry for {topicPartition}, which is not in this log directory."},
              .cause = TR("Partitions were deleted or moved."),
              .effect = BrokerEffect::Normal,
              .inService = TR("The broker drops stale entries the next time it writes the file.")}},
    {.info = {"ck-tmp-left", Depth::Glance, TR("Leftover temporary checkpoint file"),
              TR("The broker writes each checkpoint to a temporary file and then renames it. A leftover "
                 "temporary file is harmless."),
              kRootSection},
     .traits = Trait::Routine,
     .text = {.message = {TR("Leftover temporary file {file}. The broker ignores it.")},
              .effect = BrokerEffect::LeavesIt,
              .inService = TR("The broker overwrites the temporary file the next time it saves the original file."),
              .fix = {RepairVerb::Clean, true, TR("Delete the file.")}}},
    {.info = {"marker-present-but-dirty", Depth::Glance, TR("Clean shutdown file contradicts the logs"),
              TR("The clean shutdown file tells the broker that all logs were flushed and closed. The "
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
     .text = {.message = {TR(
                  "The clean shutdown file is present, but the active segment of {partition} ends in corrupt data.")},
              .effect = BrokerEffect::DoesNotNotice,
              .fix = {RepairVerb::HandOver, true,
                      TR("Delete the clean shutdown file so that the broker runs log recovery. That takes "
                         "longer and truncates corrupt logs, so first preview a startup after an unclean "
                         "shutdown.")},
              .consequence = {TR("The next startup skips log recovery, although {dir} may need it.")}},
     .variants = {{.variant = "preallocated",
                   .message = {TR("The clean shutdown file is present, but the active segment of {partition} "
                                  "still has a preallocated index.")}},
                  {.variant = "recovery-point",
                   .message = {TR("The clean shutdown file is present, but recovery point {recoveryPoint} of "
                                  "{partition} differs from its log end offset {logEnd}.")}},
                  {.variant = "modified",
                   .message = {TR(
                       "{log} of {partition} was modified at {modified}, after the clean shutdown at {shutdown}.")}},
                  {.variant = "loses-data",
                   .effect = BrokerEffect::MakesWorse,
                   .inService = TR("Without log recovery the broker uses the segment as it is, so records can "
                                   "become unreadable or be deleted too early.")}}},
    {.info = {"marker-bad-json", Depth::Glance, TR("Clean shutdown file without a broker epoch"),
              TR("Since Kafka 3.7 the clean shutdown file holds the broker epoch. Without it the broker still "
                 "skips log recovery, but the controller cannot tell that the shutdown was clean."),
              kRootSection},
     .traits = Trait::Routine,
     .text = {.message = {TR("The clean shutdown file has no broker epoch. The broker still accepts it.")},
              .cause = TR("An older Kafka version wrote the file."),
              .effect = BrokerEffect::Normal}},
    {.info = {"lock-held", Depth::Glance, TR("A broker is running"),
              TR("A running broker locks its log directories. Files can change during the check, and "
                 "nothing can be repaired until the broker stops."),
              kRootSection},
     .traits = Trait::BeyondPrediction,
     .text = {.message = {TR("This log directory is locked by a running broker.")},
              .cause = TR("The broker is running."),
              .effect = BrokerEffect::Normal}},
    {.info = {"lock-not-writable", Depth::Glance, TR("Lock file not writable by the broker"),
              TR("If the broker cannot open .lock for writing, the log directory goes offline. If it is "
                 "the only log directory, the broker shuts down."),
              kRootSection},
     .traits = Trait::BeyondPrediction,
     .facts = {{"user", FactKind::Number}, {"owner", FactKind::Number}},
     .text = {.message = {TR("The broker's user (uid {user}) cannot write to .lock, which is owned by uid {owner}.")},
              .cause = TR("A tool was run as another user."),
              .effect = BrokerEffect::DirOffline,
              .fix = {RepairVerb::Permissions, true,
                      TR("Make the broker's user the owner of .lock, with write permission.")}}},
    {.info = {"meta-missing", Depth::Glance, TR("meta.properties is missing"),
              TR("This file holds the cluster ID and node ID of the log directory. A KRaft broker does "
                 "not start without it."),
              kRootSection},
     .traits = Trait::BeyondPrediction | Trait::Routine,
     .text = {.message = {TR("meta.properties is missing, so the log directory has no cluster ID or node ID.")},
              .effect = BrokerEffect::WillNotStart,
              .fix = {RepairVerb::Propose, false,
                      TR("Restore the file. Never reformat a log directory that contains data.")}},
     .variants = {{.variant = "partial-copy",
                   .cause = TR("Only some of the log directory's top-level files were copied."),
                   .effect = BrokerEffect::LeavesIt,
                   .inService = TR("The prediction assumes that the broker has the file.")}}},
    {.info = {"meta-mismatch", Depth::Glance, TR("Log directories belong to different brokers"),
              TR("All log directories of a broker must have the same cluster ID and node ID. Otherwise "
                 "the broker fails to start."),
              kRootSection},
     .traits = Trait::BeyondPrediction,
     .facts = {{"key", FactKind::Name},
               {"configured"},
               {"host", FactKind::Name},
               {"settings", FactKind::Words},
               {"here", FactKind::Name, TR("This log dir")},
               {"there", FactKind::Name, TR("Other log dir")},
               kRootOtherDir},
     .text = {.message = {TR(
                  "Inconsistent {key} in meta.properties: {here} in this log directory, but {there} in {other}.")},
              .effect = BrokerEffect::WillNotStart,
              .fix = {RepairVerb::Propose, false,
                      TR("Mount each volume on the broker that it belongs to. Edit meta.properties only "
                         "if the log directory was moved on purpose.")},
              .consequence = {TR(
                  "The broker will not start, because its log directories belong to different brokers.")}},
     .variants =
         {{.variant = "cluster",
           .title = TR("Log directories belong to different clusters"),
           .message = {TR(
               "Inconsistent cluster.id in meta.properties: {here} in this log directory, but {there} in {other}.")},
           .consequence = {TR("The broker will not start, because its log directories belong to different clusters.")}},
          {.variant = "configured",
           .title = TR("Log directory belongs to another broker"),
           .message = {TR("meta.properties has node ID {here}, but the broker is configured with {configured}.")},
           .fix = {RepairVerb::Propose, false,
                   TR("Mount the volume of broker {configured}. If these are its own files, set {settings} instead.")},
           .consequence = {TR(
               "Broker {configured} will not start, because the log directory belongs to broker {here}.")}},
          // In a merge, in the place of "configured".
          {.variant = "twice",
           .title = TR("Log directory belongs to another broker"),
           .message = {TR("meta.properties has node ID {here}, and so has that of {other}.")},
           .consequence = {TR("The broker on {host} cannot start, because it has the files of broker {here}.")}},
          // Added to either, if both IDs are in use.
          {.variant = "of-other-node",
           .cause = TR("The volume, or a snapshot of it, was attached to the wrong host."),
           .fix = {RepairVerb::Propose, false, kMountRightVolume},
           .steps = {{.text = TR("Do not start a broker on these files. Node ID {here} belongs to another broker. "
                                 "If you have set it on this host, undo that."),
                      .kind = StepSpec::Hold},
                     replacingLogDir({kMountRightVolume}),
                     kCheckStep}}}},
    {.info = {"meta-dup-dirid", Depth::Glance, TR("Duplicate directory ID"),
              TR("Each log directory needs a unique directory.id. The broker fails to start if two are the same."),
              kRootSection},
     .traits = Trait::BeyondPrediction,
     .facts = {{"directoryId", FactKind::Name}, kRootOtherDir},
     .text = {.message = {TR("Duplicate directory.id {directoryId}: {other} has the same ID.")},
              .cause = TR("A log directory was cloned."),
              .effect = BrokerEffect::WillNotStart,
              .fix = {RepairVerb::Propose, false, TR("Remove the clone from log.dirs.")},
              .consequence = {TR(
                  "The broker will not start, because one of its log directories is a clone of another.")}}},
    {.info = {"dir-foreign-name", Depth::Glance, TR("Not a partition directory"),
              TR("The broker treats the subdirectories of a log directory as partitions. It fails to "
                 "start if a name is not in the form TOPIC-PARTITION."),
              kRootSection},
     .traits = Trait::ForeignDirectory | Trait::BeyondPrediction | Trait::DecidedByPrediction | Trait::Routine,
     .explains = {{Explains::SameLogDir, {{}, "marker-present-but-dirty"}}},
     .facts = {{"logDir", FactKind::Name},
               {"move", FactKind::Name},
               {"subdirectory", FactKind::Name},
               {"newLogDir", FactKind::Name},
               {"check", FactKind::Name},
               {"formerName", FactKind::Name, TR("Former name")}},
     .text = {.message = {TR("{file} is not a valid partition directory name (expected TOPIC-PARTITION).")},
              .effect = BrokerEffect::WillNotStart,
              .fix = {RepairVerb::Names, false,
                      TR("Move the directory out of the log directory, or move Kafka's data into a "
                         "subdirectory and point log.dirs to it.")}},
     .variants =
         {{.variant = "unpacked",
           .cause =
               TR("The directory was created when a ZIP file from macOS was unpacked. It is "
                  "probably not in the original log directory.")},
          {.variant = "holds-segments",
           .cause = TR("A partition directory was renamed or copied by hand."),
           .fix = {RepairVerb::Names, false,
                   TR(
                       "If the broker should serve the records in this directory, restore the original "
                       "directory name instead. Otherwise move it out of the log directory."),
                   TR("The records in {file}, which remain only in the backup.")}},
          {.variant = "renamed",
           .cause = TR("The directory was renamed. The checkpoints list {formerName}, but no directory has that name."),
           .fix = {RepairVerb::Names, true, TR("Rename the directory back to {formerName}.")}},
          {.variant = "file-system",
           .fix = {RepairVerb::Propose, false,
                   TR(
                       "Move Kafka's data into a subdirectory and point log.dirs to it. lost+found "
                       "belongs to the file system.")},
           .steps = kOwnDirectorySteps},
          {.variant = "other-program",
           .cause = TR(
               "The directory holds files that do not belong to Kafka, so another program may be using this volume."),
           .fix = {RepairVerb::Propose, false,
                   TR(
                       "Move Kafka's data into a subdirectory and point log.dirs to it. Leave {file} in "
                       "place, since its files do not belong to Kafka.")},
           .steps = kOwnDirectorySteps},
          {.variant = "container",
           .message = {TR("{file} contains a log directory or partitions, which were not checked.")},
           .fix = {RepairVerb::Propose, false,
                   TR(
                       "Open {logDir} to check it. If that is the broker's log directory, leave it in "
                       "place and point log.dirs to it: one log directory must not contain another.")}},
          {.variant = "loaded-as-partition", .effect = BrokerEffect::MakesWorse, .inService = kRootNestedDirs},
          {.variant = "outside-log-dir", .effect = BrokerEffect::DoesNotNotice, .inService = kRootNestedDirs}}},
    {.info = {"dir-duplicate-partition", Depth::Glance, TR("Duplicate partition directories"),
              TR("A broker can have only one current log per partition. It fails to start if it finds two."),
              kRootSection},
     .traits = Trait::BeyondPrediction,
     .facts = {kRootNested,
               kRootTopicPartition,
               kRootOtherDir,
               {"logEndHere", FactKind::LogOffset, TR("Log end offset")},
               {"logEndThere", FactKind::LogOffset, TR("Log end offset of the duplicate")},
               {"topicIdHere", FactKind::Name, TR("Topic ID")},
               {"topicIdThere", FactKind::Name, TR("Topic ID of the duplicate")}},
     .text = {.message = {TR("Duplicate log directories for {topicPartition}: this one and {other}.")},
              .effect = BrokerEffect::WillNotStart,
              .fix = fixByRemoval({RepairVerb::Propose, false,
                                   TR("Keep the directory with the cluster's topic ID and the higher log end offset. "
                                      "Move the other out of the log directory.")}),
              .consequence = {TR("The broker will not start, because it has two directories for {topicPartition}.")}},
     .variants = {kRootHoldsPartitions}},
    {.info = {"dir-copied-partition", Depth::Glance, TR("Partition copied under another name"),
              TR("The broker identifies replicas by topic ID and partition number, so it does not treat "
                 "the copy as a stray. The copy uses disk space, and no client can read it."),
              kRootSection},
     .traits = Trait::BeyondPrediction,
     .facts = {kRootNested, kRootTopicId, kRootOtherDir, {"topic", FactKind::Name}},
     .text = {.message = {TR(
                  "{dir} appears to be a copy of {other}: both have the same topic ID and partition number.")},
              .cause = TR("A backup copy was made inside the log directory."),
              .effect = BrokerEffect::LeavesIt,
              .inService = TR("The broker keeps the copy open as a log of topic {topic}."),
              .fix = {RepairVerb::Propose, false, TR("Move the copy out of the log directory.")}},
     .variants = {kRootHoldsPartitions}},
    {.info = {"dir-future", Depth::Glance, TR("Future replica"),
              TR("A replica that moves between log directories is copied to a -future directory. It "
                 "replaces the current log once it has caught up."),
              kRootSection},
     .traits = Trait::BeyondPrediction | Trait::Routine,
     .facts = {kRootTopicPartition, kRootTopicId, kRootDirBytes, kRootLogEnd},
     .text = {.message = {TR("{topicPartition} is being moved to this log directory ({allocated} so far).")},
              .cause = TR("A move between log directories is in progress or was abandoned."),
              .effect = BrokerEffect::LeavesIt,
              .inService = TR("The broker resumes the move if it is still requested."),
              .fix = {.how = TR("Nothing to do.")}}},
    {.info = {"dir-delete", Depth::Glance, TR("Directory marked for deletion"),
              TR("The broker removes a -delete directory after a delay. It still loads the directory at "
                 "startup, so corruption in it can make startup fail."),
              kRootSection},
     .traits = Trait::BeyondPrediction | Trait::Routine | Trait::DependsOnSettings,
     .facts = {kRootNested, kRootTopicPartition, kRootTopicId, kRootDirBytes, kRootLogEnd},
     .text = {.message = {TR("This replica of {topicPartition} is marked for deletion ({allocated}).")},
              .cause = TR("The topic was deleted, or the replica was reassigned."),
              .effect = BrokerEffect::LeavesIt,
              .inService = TR("The broker deletes the directory after file.delete.delay.ms."),
              .fix = {RepairVerb::Clean, false,
                      TR("If you need the space, delete the directory by hand while the broker is stopped."),
                      TR("The records of the deleted replica.")}},
     .variants = {kRootHoldsPartitions, {.variant = "outside-log-dir", .fix = {.how = TR("Nothing to do.")}}}},
    {.info = {"dir-stray", Depth::Glance, TR("Stray replica"),
              TR("The broker renames a directory to -stray if the cluster metadata does not assign that "
                 "replica to it. The directory stays on disk until you remove it."),
              kRootSection},
     .traits = Trait::BeyondPrediction | Trait::DependsOnSettings,
     .facts = {kRootNested, kRootTopicPartition, kRootTopicId, kRootDirBytes, kRootLogEnd},
     .text = {.message = {TR("The broker marked this replica of {topicPartition} as stray ({allocated}).")},
              .effect = BrokerEffect::LeavesIt,
              .inService = TR("The broker does not serve these records, and retention never deletes them."),
              .fix = fixByRemoval({RepairVerb::Propose, false,
                                   TR("If you need the records, write the correct topic ID and rename the directory "
                                      "back. Otherwise delete it.")}),
              .consequence = {TR("The broker does not serve the records in {dir}.")}},
     .variants = {kRootHoldsPartitions}},
    {.info = {"dir-stray-has-records", Depth::Glance, TR("Records that only a stray replica has"),
              TR("The broker renamed a partition's directory to -stray, although the partition still "
                 "belongs to it. The partition then begins empty, and no replica serves the old records."),
              kRootSection},
     .traits = Trait::BeyondPrediction | Trait::OtherFiles,
     .explains = {{Explains::SamePartition, {Trait::BeyondLogEnd, "group-offset-beyond-end replica-absent"}}},
     .facts = {{"stray", FactKind::Name, TR("Stray directory")},
               {"firstOffset", FactKind::LogOffset, TR("First offset")},
               {"lastOffset", FactKind::LogOffset, TR("Last offset")}},
     .text = {.message = {TR("{stray} has offsets {firstOffset} to {lastOffset}, and no replica of {dir} "
                             "has these records.")},
              .cause = TR("The broker started while the cluster metadata did not assign the partition "
                          "to it."),
              .effect = BrokerEffect::LeavesIt,
              .inService = TR("The broker does not serve them, and gives their offsets to new records."),
              .fix = {RepairVerb::Propose, false,
                      TR("Do not delete {stray}. Follow the steps of the check to get its records back.")},
              .consequence = {TR_N("Up to %n records of {dir} are not served. They are in a -stray "
                                   "directory, and can be recovered."),
                              "%n record of {dir} is not served. It is in a -stray directory, and can be recovered."}},
     .variants = {{.variant = "no-topic-id",
                   .cause = TR("The directory had no partition.metadata when the broker started.")},
                  {.variant = "put-back", .effect = BrokerEffect::MakesWorse, .traits = Trait::ComesFirst}}},
    {.info = {"dir-empty", Depth::Glance, TR("Partition without log segments"),
              TR("The directory has no .log file, so the broker creates an empty log. Either the "
                 "partition was being created or its segments were deleted."),
              kRootSection},
     .traits = Trait::MissingRecords | Trait::BeyondPrediction | Trait::TitleNamesSegment,
     .explains = {{Explains::SamePartition, {Trait::Snapshot, "idx-orphan lepoch-beyond-leo"}}},
     .facts = {{"logStart", FactKind::LogOffset},
               {"example", FactKind::Name},
               {"files", FactKind::Count, TR("Files")},
               {"firstMissing", FactKind::LogOffset, TR("First missing offset")},
               {"lastMissing", FactKind::LogOffset, TR("Last missing offset")}},
     .text = {.message = {TR("The partition directory has no .log file.")},
              .effect = BrokerEffect::LeavesIt,
              .inService = TR("The replica continues with an empty log at offset {logStart}."),
              .fix = {.how = TR("If the partition had data, restore it before startup.")}},
     .variants = {{.variant = "lost",
                   .message = {TR("All .log files are missing. The remaining files show that the log "
                                  "held offsets {firstMissing} to at least {lastMissing}.")},
                   .fix = orIfAlone({RepairVerb::Propose, false,
                                     TR("If only your copy lacks the .log files, copy them too. Otherwise restore "
                                        "them from a replica or a backup before starting the broker.")},
                                    TR("If only your copy lacks the .log files, copy them too. Otherwise restore "
                                       "them from a backup before starting the broker.")),
                   .consequence = {TR("All records of {dir} are missing from this replica.")}},
                  {.variant = "no-logs-at-all",
                   .consequence = {TR("No partition here has a .log file: they were left out of the "
                                      "copy, or deleted.")},
                   .steps = {{TR("If only your copy lacks the .log files, copy them too: they hold the records.")},
                             {TR("If the .log files are also missing on the broker, keep it stopped and "
                                 "restore them from a backup or from other replicas.")},
                             kCheckStep}},
                  {.variant = "upper-case",
                   .message = {TR("The .log files have names in upper case, such as {example}. The "
                                  "broker does not read such files.")},
                   .cause = TR("A copy through another file system changed the names."),
                   .fix = {RepairVerb::Propose, false,
                           TR("Before startup, change the names of the files back to lower case.")},
                   .consequence = {TR("The broker cannot read any record of {dir}.")}},
                  {.variant = "compressed",
                   .message = {TR("All .log files were compressed, for example to {example}. The broker "
                                  "does not read such files.")},
                   .cause = kCompressedLogsCause,
                   .fix = kCompressedLogsFix,
                   .consequence = {TR("The broker cannot read any record of {dir}.")}}}},
    {.info = {"seg-compressed", Depth::Glance, TR("Log segment replaced by a compressed file"),
              TR("The broker ignores files such as .log.gz. Their records are missing from the log."), kRootSection},
     .traits = Trait::MissingRecords,
     .explains = {{Explains::SamePartition,
                   {Trait::BeyondLogEnd | Trait::OffsetGap, "idx-orphan seg-first-missing seg-active-missing"}}},
     .facts = {{"files", FactKind::Count, TR("Files")}},
     .text = {.message = {TR("A segment was compressed to {file}. The broker does not read such files.")},
              .cause = kCompressedLogsCause,
              .effect = BrokerEffect::LeavesIt,
              .inService = TR("Consumers skip the records in these files."),
              .fix = kCompressedLogsFix,
              .consequence = {TR("Consumers of {dir} skip the records of a whole segment.")}}},
};

} // namespace

std::span<const CheckRow> rootRows()
{
    return kRootRows;
}

} // namespace core
