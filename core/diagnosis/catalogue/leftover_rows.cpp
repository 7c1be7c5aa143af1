// Catalogue rows of leftovers and of what the file system does (health checks 11).

#include "core/diagnosis/catalogue/check_row.h"
#include "core/diagnosis/catalogue/finding_sets.h"

namespace core {

namespace {

constexpr const char* kLeftoverSection = "health checks 11";
constexpr FactSpec kLeftoverFiles = {"files", FactKind::Count, TR("Files")};
constexpr FactSpec kLeftoverBytes = {"allocated", FactKind::Size, TR("Size on disk")};
constexpr FactSpec kAccessUser = {"user", FactKind::Number};
constexpr FactSpec kAccessOwner = {"owner", FactKind::Number, TR("Owner")};
constexpr FactSpec kAccessMode = {"mode", FactKind::Name, TR("Permissions")};
constexpr const char* kLeftoverLoss = TR("Any records that exist only in these files.");
constexpr FixSpec kCheckSwapFirst =
    orIfAlone({RepairVerb::Propose, false,
               TR("Back up the partition before startup. If all original segments remain, move the "
                  ".swap files out of the directory; otherwise restore from another replica.")},
              TR("Back up the partition before startup. Move the .swap files out of the directory only "
                 "if all original segments remain."));
constexpr FixSpec kAccessFix = {RepairVerb::Permissions, true,
                                TR("Restore ownership and permissions for the broker's user before startup.")};

constexpr Sentence kAccessConsequence = {
    TR("The log directory will go offline, because the broker's user (uid {user}) is denied access to its files.")};
/// Wrong owners in one log dir have one cause and one repair.
constexpr Explains kOtherAccessFaults{Explains::SameLogDir, kDeniedAccess};

CORE_TABLE CheckRow kLeftoverRows[] = {
    {.info = {"tmp-deleted", Depth::Glance, TR("Leftover .deleted files"),
              TR("Retention, compaction and log recovery rename files to .deleted and remove them after "
                 "file.delete.delay.ms. Startup removes any that remain."),
              kLeftoverSection},
     .traits = Trait::Routine,
     .lesson = 8,
     .facts = {kLeftoverFiles,
               kLeftoverBytes,
               {"behindLogEnd", FactKind::Name, TR("Beyond the log end offset")},
               {"logEnd", FactKind::LogOffset}},
     .text =
         {.message = {TR_N("%n .deleted files are pending deletion ({allocated})."),
                      "%n .deleted file is pending deletion ({allocated})."},
          .cause = TR("The broker stopped, or the files were read, before file.delete.delay.ms elapsed."),
          .effect = BrokerEffect::Repairs,
          .fix =
              {RepairVerb::Clean, false,
               TR("To free the space, delete the files by hand once you are sure that their records are not needed."),
               kLeftoverLoss}},
     .variants = {{.variant = "only-copy",
                   .fix = {RepairVerb::Clean, false,
                           TR("Back up {behindLogEnd} before startup deletes it. It starts at or after "
                              "log end offset {logEnd}, so it may be the only copy of its records."),
                           kLeftoverLoss}}}},
    {.info = {"tmp-cleaned", Depth::Glance, TR("Leftover .cleaned files"),
              TR("Log compaction and segment splits write their output to .cleaned files first. Startup "
                 "deletes these files and keeps the original segments."),
              kLeftoverSection},
     .traits = Trait::Routine | Trait::DependsOnSettings,
     .facts = {kLeftoverFiles, kLeftoverBytes},
     .text = {.message = {TR_N("An unfinished compaction or segment split left %n .cleaned files ({allocated})."),
                          "An unfinished compaction or segment split left %n .cleaned file ({allocated})."},
              .effect = BrokerEffect::Repairs,
              .fix = {RepairVerb::Clean, true, TR("Delete the .cleaned files, or let startup delete them.")}}},
    {.info = {"tmp-swap", Depth::Walk, TR("Interrupted segment swap"),
              TR(".swap files are the finished output of a compaction or segment split. At startup they "
                 "replace the segments that they cover."),
              kLeftoverSection},
     .traits = Trait::Routine | Trait::TitleNamesSegment,
     .explains = {{Explains::SamePartition, {.ids = "seg-duplicate-base-swap tmp-cleaned"}}},
     .facts = {kLeftoverFiles, kLeftoverBytes, {"position", FactKind::Byte}, {"firstDropped", FactKind::LogOffset}},
     .text = {.message = {TR_N("An interrupted segment swap left %n .swap files ({allocated})."),
                          "An interrupted segment swap left %n .swap file ({allocated})."},
              .effect = BrokerEffect::Repairs,
              .fix = {RepairVerb::FinishSwap, true,
                      TR("Complete the swap as startup would. If the .log.swap file is corrupt, keep "
                         "the original segments instead.")}},
     .variants =
         {{.variant = "corrupt",
           .message = {TR(
               "{file} is corrupt at position {position}. Records can be lost if it replaces the original segments.")},
           .effect = BrokerEffect::MakesWorse,
           .fix = kCheckSwapFirst},
          {.variant = "short",
           .message = {TR("{file} is incomplete. When it replaces the original segment, the records "
                          "from offset {firstDropped} to the end of that segment are lost.")},
           .effect = BrokerEffect::MakesWorse,
           .fix = kCheckSwapFirst}}},
    {.info = {"fs-unreadable", Depth::Glance, TR("Files not readable by the broker"),
              TR("At startup the broker checks that it can read every file in a partition directory. "
                 "One unreadable file takes the log directory offline."),
              kLeftoverSection},
     .traits = Trait::Unreadable | Trait::BeyondPrediction,
     .explains = {kOtherAccessFaults},
     .facts = {kAccessUser, kAccessOwner, kAccessMode},
     .text = {.message = {TR_N("The broker's user (uid {user}) cannot read %n files, including {file}."),
                          "The broker's user (uid {user}) cannot read {file}."},
              .effect = BrokerEffect::DirOffline,
              .fix = kAccessFix,
              .consequence = kAccessConsequence}},
    {.info = {"fs-log-not-writable", Depth::Glance, TR("Segment files not writable by the broker"),
              TR("The broker opens every .log and .txnindex file for writing, even in inactive "
                 "segments. If that fails, the log directory goes offline."),
              kLeftoverSection},
     .traits = Trait::BeyondPrediction,
     .explains = {kOtherAccessFaults},
     .facts = {kAccessUser, kAccessOwner, kAccessMode},
     .text = {.message = {TR_N("The broker's user (uid {user}) cannot write to %n segment files, including {file}."),
                          "The broker's user (uid {user}) cannot write to {file}."},
              .effect = BrokerEffect::DirOffline,
              .fix = kAccessFix,
              .consequence = kAccessConsequence}},
    {.info = {"fs-index-not-writable", Depth::Glance, TR("Indexes not writable by the broker"),
              TR("The broker opens index files for writing, even to read them. If that fails, the log "
                 "directory goes offline, possibly long after startup."),
              kLeftoverSection},
     .traits = Trait::BeyondPrediction,
     .explains = {kOtherAccessFaults},
     .facts = {kAccessUser, kAccessOwner, kAccessMode},
     .text = {.message = {TR_N("The broker's user (uid {user}) cannot write to %n index files, including {file}."),
                          "The broker's user (uid {user}) cannot write to {file}."},
              .effect = BrokerEffect::DirOffline,
              .inService = TR("The log directory goes offline when the broker opens the index: at startup for active "
                              "and recovered segments, and no later than the first read for other segments."),
              .fix = kAccessFix,
              .consequence = kAccessConsequence}},
    {.info = {"fs-dir-not-writable", Depth::Glance, TR("Directory not writable by the broker"),
              TR("If the broker cannot create or rename files, the log directory goes offline. Since Kafka 4.0, "
                 "log recovery also empties the first segment that it recovers in such a directory."),
              kLeftoverSection},
     .traits = Trait::BeyondPrediction,
     .explains = {kOtherAccessFaults},
     .facts = {kAccessUser, kAccessOwner, kAccessMode, {"logDirOwner", FactKind::Number}},
     .text = {.message = {TR("The broker's user (uid {user}) cannot create files in the partition "
                             "directory, which is owned by uid {owner}.")},
              .effect = BrokerEffect::DirOffline,
              .inService = TR("The log directory goes offline when the broker tries to create a file here."),
              .fix = kAccessFix,
              .consequence = kAccessConsequence},
     .variants =
         {{.variant = "log-dir",
           .message = {TR(
               "The broker's user (uid {user}) cannot create files in the log directory, "
               "which is owned by uid {logDirOwner}.")},
           .steps = {kStopStep,
                     {TR("As root, make the broker's user the owner of the log directory."),
                      "sudo chown -R {user} {logDir} && chmod -R u+rwX {logDir}"},
                     kCheckStep}},
          {.variant = "empties-segment",
           .effect = BrokerEffect::MakesWorse,
           .inService = TR(
               "Log recovery empties the first segment that it recovers, and then the log directory goes offline.")}}},
    {.info = {"seg-deletion-interrupted", Depth::Glance, TR("Interrupted deletion of a segment"),
              TR("The broker deletes a segment by renaming its files to .deleted, the .log file first. "
                 "If a rename fails, as it does on Windows for an open file (KAFKA-1194), the broker "
                 "takes the log directory offline. If the broker has no other log directory, it stops."),
              kLeftoverSection},
     .explains = {{Explains::SamePartition, {.ids = "idx-orphan tmp-deleted"}}},
     .lesson = 8,
     .facts = {{"renamed", FactKind::Name}},
     .text = {.message = {TR("{renamed} was renamed for deletion, but {file} was not.")},
              .effect = BrokerEffect::Repairs,
              .fix = fixByStart(
                  {.how =
                       TR("Start the broker, which finishes the deletion. If it runs on Windows or on a Windows mount, "
                          "move log.dirs to a Linux file system, or the next deletion will also fail.")}),
              .consequence = {TR("The broker failed or was stopped while deleting segment {segment} of {dir}.")}},
     .variants = {{.variant = "running",
                   .fix = fixByStart({.how = TR("The broker's next restart finishes the deletion. Look "
                                                "for the failed rename in its server log.")}),
                   .consequence = {TR("Segment {segment} of {dir} is only partly deleted.")}}}},
    {.info = {"disk-largest-topic", Depth::Glance, TR("Largest topic in the log directory"),
              TR("Kafka has no limit for a log directory as a whole. Each topic grows until its own "
                 "retention deletes segments, and retention.bytes applies to each partition."),
              kLeftoverSection},
     .traits = Trait::Topic | Trait::Routine | Trait::Overview | Trait::DependsOnSettings,
     .lesson = 8,
     .facts = {{"topic", FactKind::Name, TR("Topic")},
               {"bytes", FactKind::Size, TR("Log size")},
               {"use", FactKind::Words}},
     .text = {.message = {"{use}"},
              .fix = {.how = TR("If the disk is too full, lower retention.ms or set retention.bytes for "
                                "{topic}. Kafka then deletes the topic's oldest records.")}},
     .variants = {{.variant = "compacted",
                   .fix = {.how = TR("If the disk is too full, check that the log cleaner is running and "
                                     "that the application deletes the keys it no longer needs.")}}}},
    {.info = {"disk-topics-unlimited", Depth::Glance, TR("Topics without a size limit have filled the disk"),
              TR("Kafka has no limit for a log directory as a whole. Without retention.bytes, a topic grows as fast "
                 "as it is written until its records expire, so the disk can fill up again."),
              kLeftoverSection},
     .traits = Trait::Topic | Trait::Symptom | Trait::DependsOnSettings,
     .lesson = 8,
     .facts = {{"topics", FactKind::Words, TR("Topics")},
               {"bytes", FactKind::Size, TR("Log size")},
               {"command", FactKind::Words, TR("Command")}},
     .text =
         {.message = {TR(
              "The disk was full, and can fill up again. These files show no size limit for {topics} ({bytes}).")},
          .fix = {.how = TR("Set retention.bytes on the large topics.")},
          .steps = {{TR("To keep the disk from filling up again, limit the partitions of {topics} to the size of "
                        "the largest one here. Raise the limits if other brokers have larger partitions."),
                     "{command}",
                     TR("The oldest records of each partition that exceeds its limit, now or later, even unread ones."),
                     StepSpec::OnCluster}}}},
    {.info = {"fs-disk-full", Depth::Glance, TR("Low disk space"),
              TR("Startup writes indexes, producer snapshots and checkpoints, so a full disk takes the log directory "
                 "offline. Since Kafka 4.0, log recovery can also empty a segment if it cannot write a snapshot."),
              kLeftoverSection},
     .traits = Trait::BeyondPrediction | Trait::Routine,
     .facts = {{"freeBytes", FactKind::Size, TR("Free space")},
               {"indexBytes", FactKind::Size, TR("Maximum index growth")},
               {"neededBytes", FactKind::Size, TR("Free space needed")},
               {"restoreBytes", FactKind::Size, TR("Size of the records to restore")},
               {"fetchBytes", FactKind::Size, TR("Size of the records to fetch")},
               {"use", FactKind::Words}},
     .text = {.message = {TR("The disk has {freeBytes} free, and the broker needs about {neededBytes}. {use}")},
              .cause = "",
              .effect = BrokerEffect::DirOffline,
              .inService = TR("The log directory goes offline when a write fails."),
              .fix = {RepairVerb::Propose, false,
                      TR("Enlarge the volume. If you cannot, delete old server logs, .deleted files or "
                         "non-Kafka files. Do not delete segments.")},
              .consequence = {TR("The disk is full, so the broker cannot use this log directory.")}},
     .variants = {{.variant = "empties-segment",
                   .effect = BrokerEffect::MakesWorse,
                   .inService = TR(
                       "If a write fails, log recovery can empty a segment, and the log directory goes offline."),
                   .consequence = {TR("The disk is full, so startup can empty a segment.")}},
                  {.variant = "no-room-to-restore",
                   .message = {TR("The disk has {freeBytes} free. Restoring the records (about {restoreBytes}) "
                                  "and starting the broker requires {neededBytes}. {use}")},
                   .effect = BrokerEffect::LeavesIt,
                   .consequence = {TR("The disk is too full to restore the missing records.")}},
                  {.variant = "no-room-to-fetch",
                   .message = {TR("The disk has {freeBytes} free, which is enough to start the broker. Its "
                                  "missing replicas need about {fetchBytes}. {use}")},
                   .effect = BrokerEffect::LeavesIt,
                   .consequence = {TR("The disk will fill up when the broker fetches its missing replicas.")}},
                  {.variant = "enough-to-start",
                   .message = {TR("The disk has {freeBytes} free. The indexes of the active segments "
                                  "can grow by up to {indexBytes}.")},
                   .cause = TR("Index files are sparse: they use disk space only as they fill."),
                   .effect = BrokerEffect::Normal,
                   .inService = TR("Preallocating the indexes does not use this space.")}}},
    {.info = {"fs-symlink-dangling", Depth::Glance, TR("Broken symbolic link"),
              TR("The broker skips a link whose target does not exist. It does not report the missing data."),
              kLeftoverSection},
     .traits = Trait::BeyondPrediction | Trait::Routine,
     .facts = {{"link", FactKind::Name, TR("Link")}, {"target", FactKind::Words, TR("Target")}},
     .text = {.message = {TR("{file} is a symbolic link whose target does not exist.")},
              .effect = BrokerEffect::DoesNotNotice,
              .inService = TR("The broker skips the link."),
              .fix = {.how = TR("Check whether the target held data that is still needed.")}},
     .variants = {{.variant = "has-records",
                   .message = {TR_N("%n .log files are symbolic links whose targets cannot be reached. The first, "
                                    "{link}, leads to {target}."),
                               "{link} is a symbolic link to {target}, which cannot be reached."},
                   .effect = BrokerEffect::MakesWorse,
                   .inService = TR("A broker that starts without them fails, or gives their offsets to new "
                                   "records and deletes their indexes."),
                   .fix = {RepairVerb::Propose, false,
                           TR("Before the broker starts, mount the volume of {target}, or correct the links.")},
                   .traits = Trait::OwnBytes | Trait::ComesFirst,
                   .consequence = {TR("Segments of {dir} are links to files that cannot be reached, so their "
                                      "records were not read.")},
                   .steps = {{.text = TR("Do not start the broker while these links lead nowhere."),
                              .kind = StepSpec::Hold},
                             kStopStep, // a running broker does not open the segments when they are back
                             {TR("Mount the volume of {target}, or correct the links. Remove the links only if "
                                 "their targets are gone for good.")},
                             kCheckStep}},
                  {.variant = "partitions",
                   .message = {TR_N("%n partition directories are symbolic links whose targets cannot be "
                                    "reached. The first, {link}, leads to {target}."),
                               "{link} is a symbolic link to {target}, which cannot be reached."},
                   .inService = TR("The broker cannot serve these partitions."),
                   .consequence = {TR("{link} is a link to a directory that cannot be reached, so its records "
                                      "were not read.")}}}},
    {.info = {"fs-mtime-anomaly", Depth::Walk, TR("Unreliable file modification times"),
              TR("For records without timestamps or in old message formats, retention or compaction uses the "
                 "modification time of the .log file. Copying resets that time, and a future time delays deletion."),
              kLeftoverSection},
     .traits = Trait::BeyondPrediction | Trait::Routine | Trait::DependsOnSettings,
     .facts = {{"modified", FactKind::Time, TR("Modified")}, {"segments", FactKind::Count, TR("Segments")}},
     .text =
         {.message =
              {TR_N("%n segments expire based on file modification times that are in the future (first: {modified})."),
               "Segment {segment} expires based on a file modification time that is in the future ({modified})."},
          .effect = BrokerEffect::DoesNotNotice,
          .inService = TR("Retention and compaction calculate the segment's age from that time."),
          .fix = {RepairVerb::ModifiedTime, false,
                  TR("Restore the modification times. Use each segment's largest timestamp, if it has one.")}},
     .variants = {{.variant = "identical",
                   .message = {TR("All {segments} segments that expire by file time have the same modification "
                                  "time ({modified}), which suggests that they were copied.")}}}},
    {.info = {"fs-live-copy", Depth::Glance, TR("Unclean shutdown or copy of a running broker"),
              TR("If the indexes are preallocated and there is no clean shutdown file, the broker crashed or was "
                 "copied while running. Log recovery handles this if the checkpoints are no newer than the logs."),
              kLeftoverSection},
     .traits = Trait::BeyondPrediction | Trait::Routine,
     .facts = {{"partitions", FactKind::Count, TR("Partitions")},
               {"zeroTailed", FactKind::Count, TR("With preallocated indexes")},
               {"aheadOfLog", FactKind::Count, TR("Checkpoints ahead of the log")}},
     .text = {.message = {TR("The broker crashed or was copied while running: there is no clean shutdown file, "
                             "and {zeroTailed} of {partitions} partitions have preallocated indexes.")},
              .effect = BrokerEffect::Repairs,
              .fix = {RepairVerb::HandOver, true, TR("Log recovery deals with this.")}},
     .variants = {{.variant = "checkpoints-ahead",
                   .message = {TR(
                       "Checkpoints or producer snapshots are ahead of the log in {aheadOfLog} of {partitions} "
                       "partitions. The broker crashed or was copied while running.")},
                   .effect = BrokerEffect::DoesNotNotice,
                   .inService = TR("The broker serves the segments below the recovery points without validating them."),
                   .fix = {RepairVerb::HandOver, true,
                           TR("Remove any checkpoint entries that are beyond the log end offset, so "
                              "that log recovery validates the log.")},
                   .consequence = {TR("The broker's checkpoints refer to records that are not in its logs.")}},
                  {.variant = "known",
                   .title = TR("Copy of a running broker"),
                   .message = {TR("Files that the broker wrote during the copy can be inconsistent. To "
                                  "start a broker on this copy, check it with --source crashed.")},
                   .cause = TR("Each file is copied at a different time."),
                   .effect = BrokerEffect::LeavesIt,
                   .fix = {.how = TR("Nothing to do.")},
                   .traits = Trait::NamesSource}}},
    {.info = {"copy-without-indexes", Depth::Glance, TR("Most offset indexes are missing"),
              TR("Most Kafka versions rebuild missing indexes at startup by reading the segments in "
                 "full. On a large disk that can take hours."),
              kLeftoverSection},
     .traits = Trait::BeyondPrediction,
     .explains = {{Explains::SamePartition, {Trait::MissingIndex}}},
     .facts = {{"withoutIndex", FactKind::Count, TR("Segments without an index")},
               {"logs", FactKind::Count, TR("Segments")},
               {"logBytes", FactKind::Size, TR("Log size")}},
     .text = {.message = {TR("{withoutIndex} of {logs} segments have no offset index (log size: {logBytes}).")},
              .effect = BrokerEffect::Repairs,
              .fix = {RepairVerb::RebuildIndexes, true, TR("Rebuild the indexes before startup.")},
              .consequence = {TR("Startup or fetches will be slow, because the offset indexes are missing.")}},
     .variants =
         {{.variant = "log-dir",
           .message = {TR("{withoutIndex} of {logs} segments in this log directory have no offset index.")},
           .inService = TR(
               "The broker rebuilds the indexes, which can take hours. Kafka 1.1 to 2.2 use empty indexes instead.")},
          {.variant = "not-rebuilt",
           .effect = BrokerEffect::DoesNotNotice,
           .inService =
               TR("This Kafka version uses empty indexes instead, so lookups scan each segment from the beginning.")}}},
};

} // namespace

std::span<const CheckRow> leftoverRows()
{
    return kLeftoverRows;
}

} // namespace core
