// Catalogue rows of leftovers and of what the file system does (health checks 11).

#include "core/diagnosis/catalogue/check_row.h"
#include "core/diagnosis/catalogue/finding_sets.h"

namespace core {

namespace {

constexpr const char* kLeftoverSection = "health checks 11";
constexpr FactSpec kLeftoverFiles = {"files", FactKind::Count, CORE_TEXT("core", "Files")};
constexpr FactSpec kLeftoverBytes = {"allocated", FactKind::Size, CORE_TEXT("core", "Size on disk")};
constexpr FactSpec kAccessUser = {"user", FactKind::Number};
constexpr FactSpec kAccessOwner = {"owner", FactKind::Number, CORE_TEXT("core", "Owner")};
constexpr FactSpec kAccessMode = {"mode", FactKind::Name, CORE_TEXT("core", "Permissions")};
constexpr const char* kLeftoverLoss = CORE_TEXT("core", "Any records that exist only in these files.");
constexpr FixSpec kCheckSwapFirst =
    orIfAlone({RepairVerb::Propose, false,
               CORE_TEXT("core", "Back up the partition before startup. If all original segments remain, move the "
                                 ".swap files out of the directory; otherwise restore from another replica.")},
              CORE_TEXT("core", "Back up the partition before startup. Move the .swap files out of the directory only "
                                "if all original segments remain."));
constexpr FixSpec kAccessFix = {
    RepairVerb::Permissions, true,
    CORE_TEXT("core", "Restore ownership and permissions for the broker's user before startup.")};

constexpr Sentence kAccessConsequence = {CORE_TEXT(
    "core",
    "The log directory will go offline, because the broker's user (uid {user}) is denied access to its files.")};
/// Wrong owners in one log dir have one cause and one repair.
constexpr Explains kOtherAccessFaults{Explains::SameLogDir, kDeniedAccess};

CORE_TABLE CheckRow kLeftoverRows[] = {
    {.info = {"tmp-deleted", Depth::Glance, CORE_TEXT("core", "Leftover .deleted files"),
              CORE_TEXT("core", "Retention, compaction and log recovery rename files to .deleted and remove them after "
                                "file.delete.delay.ms. Startup removes any that remain."),
              kLeftoverSection},
     .traits = Trait::Routine,
     .lesson = 8,
     .facts = {kLeftoverFiles,
               kLeftoverBytes,
               {"behindLogEnd", FactKind::Name, CORE_TEXT("core", "Beyond the log end offset")},
               {"logEnd", FactKind::LogOffset}},
     .text =
         {.message = {CORE_TEXT_N("core", "%n .deleted files are pending deletion ({allocated})."),
                      "%n .deleted file is pending deletion ({allocated})."},
          .cause =
              CORE_TEXT("core", "The broker stopped, or the files were read, before file.delete.delay.ms elapsed."),
          .effect = BrokerEffect::Repairs,
          .fix =
              {RepairVerb::Clean, false,
               CORE_TEXT(
                   "core",
                   "To free the space, delete the files by hand once you are sure that their records are not needed."),
               kLeftoverLoss}},
     .variants = {{.variant = "only-copy",
                   .fix = {RepairVerb::Clean, false,
                           CORE_TEXT("core", "Back up {behindLogEnd} before startup deletes it. It starts at or after "
                                             "log end offset {logEnd}, so it may be the only copy of its records."),
                           kLeftoverLoss}}}},
    {.info = {"tmp-cleaned", Depth::Glance, CORE_TEXT("core", "Leftover .cleaned files"),
              CORE_TEXT("core", "Log compaction and segment splits write their output to .cleaned files first. Startup "
                                "deletes these files and keeps the original segments."),
              kLeftoverSection},
     .traits = Trait::Routine | Trait::DependsOnSettings,
     .facts = {kLeftoverFiles, kLeftoverBytes},
     .text = {.message = {CORE_TEXT_N(
                              "core",
                              "An unfinished compaction or segment split left %n .cleaned files ({allocated})."),
                          "An unfinished compaction or segment split left %n .cleaned file ({allocated})."},
              .effect = BrokerEffect::Repairs,
              .fix = {RepairVerb::Clean, true,
                      CORE_TEXT("core", "Delete the .cleaned files, or let startup delete them.")}}},
    {.info = {"tmp-swap", Depth::Walk, CORE_TEXT("core", "Interrupted segment swap"),
              CORE_TEXT("core", ".swap files are the finished output of a compaction or segment split. At startup they "
                                "replace the segments that they cover."),
              kLeftoverSection},
     .traits = Trait::Routine | Trait::TitleNamesSegment,
     .explains = {{Explains::SamePartition, {.ids = "seg-duplicate-base-swap tmp-cleaned"}}},
     .facts = {kLeftoverFiles, kLeftoverBytes, {"position", FactKind::Byte}, {"firstDropped", FactKind::LogOffset}},
     .text = {.message = {CORE_TEXT_N("core", "An interrupted segment swap left %n .swap files ({allocated})."),
                          "An interrupted segment swap left %n .swap file ({allocated})."},
              .effect = BrokerEffect::Repairs,
              .fix = {RepairVerb::FinishSwap, true,
                      CORE_TEXT("core", "Complete the swap as startup would. If the .log.swap file is corrupt, keep "
                                        "the original segments instead.")}},
     .variants =
         {{.variant = "corrupt",
           .message = {CORE_TEXT(
               "core",
               "{file} is corrupt at position {position}. Records can be lost if it replaces the original segments.")},
           .effect = BrokerEffect::MakesWorse,
           .fix = kCheckSwapFirst},
          {.variant = "short",
           .message = {CORE_TEXT("core", "{file} is incomplete. When it replaces the original segment, the records "
                                         "from offset {firstDropped} to the end of that segment are lost.")},
           .effect = BrokerEffect::MakesWorse,
           .fix = kCheckSwapFirst}}},
    {.info = {"fs-unreadable", Depth::Glance, CORE_TEXT("core", "Files not readable by the broker"),
              CORE_TEXT("core", "At startup the broker checks that it can read every file in a partition directory. "
                                "One unreadable file takes the log directory offline."),
              kLeftoverSection},
     .traits = Trait::Unreadable | Trait::BeyondPrediction,
     .explains = {kOtherAccessFaults},
     .facts = {kAccessUser, kAccessOwner, kAccessMode},
     .text = {.message = {CORE_TEXT_N("core", "The broker's user (uid {user}) cannot read %n files, including {file}."),
                          "The broker's user (uid {user}) cannot read {file}."},
              .effect = BrokerEffect::DirOffline,
              .fix = kAccessFix,
              .consequence = kAccessConsequence}},
    {.info = {"fs-log-not-writable", Depth::Glance, CORE_TEXT("core", "Segment files not writable by the broker"),
              CORE_TEXT("core", "The broker opens every .log and .txnindex file for writing, even in inactive "
                                "segments. If that fails, the log directory goes offline."),
              kLeftoverSection},
     .traits = Trait::BeyondPrediction,
     .explains = {kOtherAccessFaults},
     .facts = {kAccessUser, kAccessOwner, kAccessMode},
     .text =
         {.message = {CORE_TEXT_N("core",
                                  "The broker's user (uid {user}) cannot write to %n segment files, including {file}."),
                      "The broker's user (uid {user}) cannot write to {file}."},
          .effect = BrokerEffect::DirOffline,
          .fix = kAccessFix,
          .consequence = kAccessConsequence}},
    {.info = {"fs-index-not-writable", Depth::Glance, CORE_TEXT("core", "Indexes not writable by the broker"),
              CORE_TEXT("core", "The broker opens index files for writing, even to read them. If that fails, the log "
                                "directory goes offline, possibly long after startup."),
              kLeftoverSection},
     .traits = Trait::BeyondPrediction,
     .explains = {kOtherAccessFaults},
     .facts = {kAccessUser, kAccessOwner, kAccessMode},
     .text =
         {.message = {CORE_TEXT_N("core",
                                  "The broker's user (uid {user}) cannot write to %n index files, including {file}."),
                      "The broker's user (uid {user}) cannot write to {file}."},
          .effect = BrokerEffect::DirOffline,
          .inService = CORE_TEXT(
              "core", "The log directory goes offline when the broker opens the index: at startup for active "
                      "and recovered segments, and no later than the first read for other segments."),
          .fix = kAccessFix,
          .consequence = kAccessConsequence}},
    {.info = {"fs-dir-not-writable", Depth::Glance, CORE_TEXT("core", "Directory not writable by the broker"),
              CORE_TEXT("core",
                        "If the broker cannot create or rename files, the log directory goes offline. Since Kafka 4.0, "
                        "log recovery also empties the first segment that it recovers in such a directory."),
              kLeftoverSection},
     .traits = Trait::BeyondPrediction,
     .explains = {kOtherAccessFaults},
     .facts = {kAccessUser, kAccessOwner, kAccessMode, {"logDirOwner", FactKind::Number}},
     .text = {.message = {CORE_TEXT("core", "The broker's user (uid {user}) cannot create files in the partition "
                                            "directory, which is owned by uid {owner}.")},
              .effect = BrokerEffect::DirOffline,
              .inService =
                  CORE_TEXT("core", "The log directory goes offline when the broker tries to create a file here."),
              .fix = kAccessFix,
              .consequence = kAccessConsequence},
     .variants =
         {{.variant = "log-dir",
           .message = {CORE_TEXT(
               "core",
               "The broker's user (uid {user}) cannot create files in the log directory, "
               "which is owned by uid {logDirOwner}.")},
           .steps = {kStopStep,
                     {CORE_TEXT("core", "As root, make the broker's user the owner of the log directory."),
                      "sudo chown -R {user} {logDir} && chmod -R u+rwX {logDir}"},
                     kCheckStep}},
          {.variant = "empties-segment",
           .effect = BrokerEffect::MakesWorse,
           .inService = CORE_TEXT(
               "core",
               "Log recovery empties the first segment that it recovers, and then the log directory goes offline.")}}},
    {.info = {"seg-deletion-interrupted", Depth::Glance, CORE_TEXT("core", "Interrupted deletion of a segment"),
              CORE_TEXT("core", "The broker deletes a segment by renaming its files to .deleted, the .log file first. "
                                "If a rename fails, as it does on Windows for an open file (KAFKA-1194), the broker "
                                "takes the log directory offline. If the broker has no other log directory, it stops."),
              kLeftoverSection},
     .explains = {{Explains::SamePartition, {.ids = "idx-orphan tmp-deleted"}}},
     .lesson = 8,
     .facts = {{"renamed", FactKind::Name}},
     .text = {.message = {CORE_TEXT("core", "{renamed} was renamed for deletion, but {file} was not.")},
              .effect = BrokerEffect::Repairs,
              .fix = fixByStart(
                  {.how = CORE_TEXT(
                       "core",
                       "Start the broker, which finishes the deletion. If it runs on Windows or on a Windows mount, "
                       "move log.dirs to a Linux file system, or the next deletion will also fail.")}),
              .consequence = {CORE_TEXT(
                  "core", "The broker failed or was stopped while deleting segment {segment} of {dir}.")}},
     .variants = {{.variant = "running",
                   .fix = fixByStart({.how = CORE_TEXT("core", "The broker's next restart finishes the deletion. Look "
                                                               "for the failed rename in its server log.")}),
                   .consequence = {CORE_TEXT("core", "Segment {segment} of {dir} is only partly deleted.")}}}},
    {.info = {"disk-largest-topic", Depth::Glance, CORE_TEXT("core", "Largest topic in the log directory"),
              CORE_TEXT("core", "Kafka has no limit for a log directory as a whole. Each topic grows until its own "
                                "retention deletes segments, and retention.bytes applies to each partition."),
              kLeftoverSection},
     .traits = Trait::Topic | Trait::Routine | Trait::Overview | Trait::DependsOnSettings,
     .lesson = 8,
     .facts = {{"topic", FactKind::Name, CORE_TEXT("core", "Topic")},
               {"bytes", FactKind::Size, CORE_TEXT("core", "Log size")},
               {"use", FactKind::Words}},
     .text = {.message = {"{use}"},
              .fix = {.how = CORE_TEXT("core", "If the disk is too full, lower retention.ms or set retention.bytes for "
                                               "{topic}. Kafka then deletes the topic's oldest records.")}},
     .variants = {{.variant = "compacted",
                   .fix = {.how =
                               CORE_TEXT("core", "If the disk is too full, check that the log cleaner is running and "
                                                 "that the application deletes the keys it no longer needs.")}}}},
    {.info = {"fs-disk-full", Depth::Glance, CORE_TEXT("core", "Low disk space"),
              CORE_TEXT(
                  "core",
                  "Startup writes indexes, producer snapshots and checkpoints, so a full disk takes the log directory "
                  "offline. Since Kafka 4.0, log recovery can also empty a segment if it cannot write a snapshot."),
              kLeftoverSection},
     .traits = Trait::BeyondPrediction | Trait::Routine,
     .facts = {{"freeBytes", FactKind::Size, CORE_TEXT("core", "Free space")},
               {"indexBytes", FactKind::Size, CORE_TEXT("core", "Maximum index growth")},
               {"neededBytes", FactKind::Size, CORE_TEXT("core", "Free space needed")},
               {"restoreBytes", FactKind::Size, CORE_TEXT("core", "Size of the records to restore")},
               {"fetchBytes", FactKind::Size, CORE_TEXT("core", "Size of the records to fetch")},
               {"use", FactKind::Words}},
     .text = {.message = {CORE_TEXT("core",
                                    "The disk has {freeBytes} free, and the broker needs about {neededBytes}. {use}")},
              .cause = "",
              .effect = BrokerEffect::DirOffline,
              .inService = CORE_TEXT("core", "The log directory goes offline when a write fails."),
              .fix = {RepairVerb::Propose, false,
                      CORE_TEXT("core", "Enlarge the volume. If you cannot, delete old server logs, .deleted files or "
                                        "non-Kafka files. Do not delete segments.")},
              .consequence = {CORE_TEXT("core", "The disk is full, so the broker cannot use this log directory.")}},
     .variants = {{.variant = "empties-segment",
                   .effect = BrokerEffect::MakesWorse,
                   .inService = CORE_TEXT(
                       "core",
                       "If a write fails, log recovery can empty a segment, and the log directory goes offline."),
                   .consequence = {CORE_TEXT("core", "The disk is full, so startup can empty a segment.")}},
                  {.variant = "no-room-to-restore",
                   .message = {CORE_TEXT("core",
                                         "The disk has {freeBytes} free. Restoring the records (about {restoreBytes}) "
                                         "and starting the broker requires {neededBytes}. {use}")},
                   .effect = BrokerEffect::LeavesIt,
                   .consequence = {CORE_TEXT("core", "The disk is too full to restore the missing records.")}},
                  {.variant = "no-room-to-fetch",
                   .message = {CORE_TEXT("core",
                                         "The disk has {freeBytes} free, which is enough to start the broker. Its "
                                         "missing replicas need about {fetchBytes}. {use}")},
                   .effect = BrokerEffect::LeavesIt,
                   .consequence = {CORE_TEXT("core",
                                             "The disk will fill up when the broker fetches its missing replicas.")}},
                  {.variant = "enough-to-start",
                   .message = {CORE_TEXT("core", "The disk has {freeBytes} free. The indexes of the active segments "
                                                 "can grow by up to {indexBytes}.")},
                   .cause = CORE_TEXT("core", "Index files are sparse: they use disk space only as they fill."),
                   .effect = BrokerEffect::Normal,
                   .inService = CORE_TEXT("core", "Preallocating the indexes does not use this space.")}}},
    {.info = {"fs-symlink-dangling", Depth::Glance, CORE_TEXT("core", "Broken symbolic link"),
              CORE_TEXT("core",
                        "The broker skips a link whose target does not exist. It does not report the missing data."),
              kLeftoverSection},
     .traits = Trait::BeyondPrediction | Trait::Routine,
     .facts = {{"link", FactKind::Name, CORE_TEXT("core", "Link")},
               {"target", FactKind::Words, CORE_TEXT("core", "Target")}},
     .text = {.message = {CORE_TEXT("core", "{file} is a symbolic link whose target does not exist.")},
              .effect = BrokerEffect::DoesNotNotice,
              .inService = CORE_TEXT("core", "The broker skips the link."),
              .fix = {.how = CORE_TEXT("core", "Check whether the target held data that is still needed.")}},
     .variants =
         {
             {.variant = "has-records",
              .message = {CORE_TEXT_N("core",
                                      "%n .log files are symbolic links whose targets cannot be reached. The first, "
                                      "{link}, leads to {target}."),
                          "{link} is a symbolic link to {target}, which cannot be reached."},
              .effect = BrokerEffect::MakesWorse,
              .inService = CORE_TEXT("core", "A broker that starts without them fails, or gives their offsets to new "
                                             "records and deletes their indexes."),
              .fix = {RepairVerb::Propose, false,
                      CORE_TEXT("core",
                                "Before the broker starts, mount the volume of {target}, or correct the links.")},
              .traits = Trait::OwnBytes | Trait::ComesFirst,
              .consequence = {CORE_TEXT("core", "Segments of {dir} are links to files that cannot be reached, so their "
                                                "records were not read.")},
              .steps = {{.text = CORE_TEXT("core", "Do not start the broker while these links lead nowhere."),
                         .kind = StepSpec::Hold},
                        kStopStep, // a running broker does not open the segments when they are back
                        {CORE_TEXT("core",
                                   "Mount the volume of {target}, or correct the links. Remove the links only if "
                                   "their targets are gone for good.")},
                        kCheckStep}},
             {.variant = "partitions",
              .message = {CORE_TEXT_N("core", "%n partition directories are symbolic links whose targets cannot be "
                                              "reached. The first, {link}, leads to {target}."),
                          "{link} is a symbolic link to {target}, which cannot be reached."},
              .inService = CORE_TEXT("core", "The broker cannot serve these partitions."),
              .consequence = {CORE_TEXT("core",
                                        "{link} is a link to a directory that cannot be reached, so its records "
                                        "were not read.")}}}},
    {.info = {"fs-mtime-anomaly", Depth::Walk, CORE_TEXT("core", "Unreliable file modification times"),
              CORE_TEXT(
                  "core",
                  "For records without timestamps or in old message formats, retention or compaction uses the "
                  "modification time of the .log file. Copying resets that time, and a future time delays deletion."),
              kLeftoverSection},
     .traits = Trait::BeyondPrediction | Trait::Routine | Trait::DependsOnSettings,
     .facts = {{"modified", FactKind::Time, CORE_TEXT("core", "Modified")},
               {"segments", FactKind::Count, CORE_TEXT("core", "Segments")}},
     .text =
         {.message =
              {CORE_TEXT_N(
                   "core",
                   "%n segments expire based on file modification times that are in the future (first: {modified})."),
               "Segment {segment} expires based on a file modification time that is in the future ({modified})."},
          .effect = BrokerEffect::DoesNotNotice,
          .inService = CORE_TEXT("core", "Retention and compaction calculate the segment's age from that time."),
          .fix = {RepairVerb::ModifiedTime, false,
                  CORE_TEXT("core",
                            "Restore the modification times. Use each segment's largest timestamp, if it has one.")}},
     .variants = {{.variant = "identical",
                   .message = {CORE_TEXT("core",
                                         "All {segments} segments that expire by file time have the same modification "
                                         "time ({modified}), which suggests that they were copied.")}}}},
    {.info = {"fs-live-copy", Depth::Glance, CORE_TEXT("core", "Unclean shutdown or copy of a running broker"),
              CORE_TEXT(
                  "core",
                  "If the indexes are preallocated and there is no clean shutdown file, the broker crashed or was "
                  "copied while running. Log recovery handles this if the checkpoints are no newer than the logs."),
              kLeftoverSection},
     .traits = Trait::BeyondPrediction | Trait::Routine,
     .facts = {{"partitions", FactKind::Count, CORE_TEXT("core", "Partitions")},
               {"zeroTailed", FactKind::Count, CORE_TEXT("core", "With preallocated indexes")},
               {"aheadOfLog", FactKind::Count, CORE_TEXT("core", "Checkpoints ahead of the log")}},
     .text = {.message = {CORE_TEXT("core",
                                    "The broker crashed or was copied while running: there is no clean shutdown file, "
                                    "and {zeroTailed} of {partitions} partitions have preallocated indexes.")},
              .effect = BrokerEffect::Repairs,
              .fix = {RepairVerb::HandOver, true, CORE_TEXT("core", "Log recovery deals with this.")}},
     .variants = {{.variant = "checkpoints-ahead",
                   .message = {CORE_TEXT(
                       "core", "Checkpoints or producer snapshots are ahead of the log in {aheadOfLog} of {partitions} "
                               "partitions. The broker crashed or was copied while running.")},
                   .effect = BrokerEffect::DoesNotNotice,
                   .inService = CORE_TEXT(
                       "core", "The broker serves the segments below the recovery points without validating them."),
                   .fix = {RepairVerb::HandOver, true,
                           CORE_TEXT("core", "Remove any checkpoint entries that are beyond the log end offset, so "
                                             "that log recovery validates the log.")},
                   .consequence = {CORE_TEXT("core",
                                             "The broker's checkpoints refer to records that are not in its logs.")}},
                  {.variant = "known",
                   .title = CORE_TEXT("core", "Copy of a running broker"),
                   .message = {CORE_TEXT("core", "Files that the broker wrote during the copy can be inconsistent. To "
                                                 "start a broker on this copy, check it with --source crashed.")},
                   .cause = CORE_TEXT("core", "Each file is copied at a different time."),
                   .effect = BrokerEffect::LeavesIt,
                   .fix = {.how = CORE_TEXT("core", "Nothing to do.")},
                   .traits = Trait::NamesSource}}},
    {.info = {"copy-without-indexes", Depth::Glance, CORE_TEXT("core", "Most offset indexes are missing"),
              CORE_TEXT("core", "Most Kafka versions rebuild missing indexes at startup by reading the segments in "
                                "full. On a large disk that can take hours."),
              kLeftoverSection},
     .traits = Trait::BeyondPrediction,
     .explains = {{Explains::SamePartition, {Trait::MissingIndex}}},
     .facts = {{"withoutIndex", FactKind::Count, CORE_TEXT("core", "Segments without an index")},
               {"logs", FactKind::Count, CORE_TEXT("core", "Segments")},
               {"logBytes", FactKind::Size, CORE_TEXT("core", "Log size")}},
     .text = {.message = {CORE_TEXT("core",
                                    "{withoutIndex} of {logs} segments have no offset index (log size: {logBytes}).")},
              .effect = BrokerEffect::Repairs,
              .fix = {RepairVerb::RebuildIndexes, true, CORE_TEXT("core", "Rebuild the indexes before startup.")},
              .consequence = {CORE_TEXT("core",
                                        "Startup or fetches will be slow, because the offset indexes are missing.")}},
     .variants =
         {{.variant = "log-dir",
           .message =
               {CORE_TEXT("core", "{withoutIndex} of {logs} segments in this log directory have no offset index.")},
           .inService = CORE_TEXT(
               "core",
               "The broker rebuilds the indexes, which can take hours. Kafka 1.1 to 2.2 use empty indexes instead.")},
          {.variant = "not-rebuilt",
           .effect = BrokerEffect::DoesNotNotice,
           .inService = CORE_TEXT(
               "core",
               "This Kafka version uses empty indexes instead, so lookups scan each segment from the beginning.")}}},
};

} // namespace

std::span<const CheckRow> leftoverRows()
{
    return kLeftoverRows;
}

} // namespace core
