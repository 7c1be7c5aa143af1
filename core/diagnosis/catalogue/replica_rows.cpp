// Catalogue rows about the replicas of a partition on different brokers.
// These files raise them, in core/diagnosis/replicas unless a folder is given:
//   replica-incomplete      incomplete_replica.cpp, overlapping_replica.cpp
//   replica-absent          absent_replica.cpp, absence_findings.cpp, core/cluster/partition_incidents.cpp
//   replica-not-here        absence_findings.cpp, missing_log_dirs.cpp
//   replica-not-checked     cluster_survey.cpp, missing_log_dirs.cpp
//   replica-log-dir-empty   empty_log_dir.cpp, core/diagnosis/brokers/host_check.cpp
//   replica-behind          lagging_replica.cpp
//   replica-starts-later    missing_beginning.cpp
//   replica-starts-earlier  missing_beginning.cpp
//   replica-diverged        diverged_replica.cpp
// compared_partition.cpp applies the variants that several rows share.

#include "core/diagnosis/catalogue/check_row.h"
#include "core/diagnosis/catalogue/describe_steps.h"
#include "core/diagnosis/catalogue/own_tail_advice.h"

namespace core {

namespace {

constexpr FactSpec kOtherReplica{"other", FactKind::Name, TR("Other replica")};
constexpr FactSpec kReplicaBroker{"broker", FactKind::Words};
constexpr FactSpec kReplicaLogEnd{"logEnd", FactKind::LogOffset, TR("Log end offset")};
constexpr FactSpec kWhereIntact{"intact", FactKind::Words};
constexpr FactSpec kMetadataTime{"metadataTime", FactKind::Time, TR("Last record of the metadata log")};
constexpr FactSpec kMetadataMinute{"metadataMinute", FactKind::Name};

/// A restore also rebuilds the files that are derived from the log.
constexpr Explains kEffectsOnReplicas{
    Explains::AllReplicas,
    {Trait::Replicas | Trait::CorruptLog | Trait::CorruptHeader | Trait::OffsetGap | Trait::MissingRecords |
         Trait::BeyondLogEnd | Trait::OffsetIndex | Trait::TimeIndex | Trait::TxnIndex | Trait::Snapshot |
         Trait::LeaderEpochs | Trait::LostMarker | Trait::SkippedByRecovery,
     "batch-offset-backwards batch-offset-below-base batch-offset-overflow batch-overlaps-next-segment "
     "seg-first-missing seg-active-missing seg-empty-middle seg-gap log-start-beyond-leo kraft-log-gap "
     "pid-sequence-gap legacy-inner-crc "
     "kraft-log-missing kraft-metadata-reset startup-discards-records"}};

constexpr FixSpec kRestoreFix{RepairVerb::Restore, false, TR("Restore the records from the other replicas.")};
constexpr FixSpec kReplaceWholeFix{RepairVerb::Restore, false,
                                   TR("Replace the whole replica with a copy of an intact one.")};
constexpr FixSpec kRestorePartlyFix{
    RepairVerb::Restore, false,
    TR("Restore the data that is intact on any replica, and remove the remaining corrupt bytes."),
    TR("The records at {lost}. All replicas will have the same gap.")};
constexpr const char* kIfElected = TR("If {broker} is elected, the other replicas truncate to the end of its log.");

constexpr StepSpec kConfirmAbsence{TR("Confirm that {dir} is missing on {broker} too, and not only in this copy.")};

constexpr const char* kStartsEmpty = TR("The broker creates an empty log, which starts at offset 0 again.");
constexpr const char* kAllRecordsMissing = TR("All records of {dir} are missing.");
constexpr FixSpec kPutItBack{.how =
                                 TR("Put the directory back, or restore it from a backup, before the broker starts.")};

constexpr FixSpec kPutOnNewDisk{
    .how = TR("Put the directory back, or restore it from a backup, before the broker starts. With "
              "KRaft, it may get its leader only at the second startup.")};

/// The replica can be elected, and the others would then discard acknowledged records.
constexpr FindingText kDiscardVariant{
    .variant = "discard",
    .inService = kIfElected,
    .fix = kRestoreFix,
    .traits = Trait::MissingRecords | Trait::DiscardsIfElected,
    .consequence = {TR_N("Starting the cluster now can discard %n acknowledged records of {dir}."),
                    "Starting the cluster now can discard %n acknowledged record of {dir}."}};
/// Added to "discard" if the number of records is only an upper bound.
constexpr FindingText kDiscardAtMostVariant{
    .variant = "discard-at-most",
    .consequence = {TR_N("Starting the cluster now can discard up to %n acknowledged records of {dir}."),
                    "Starting the cluster now can discard up to %n acknowledged record of {dir}."}};
/// Added to "discard" if some of the records lie above the checkpointed high watermarks.
constexpr FindingText kMixedDiscardVariant{
    .variant = "discard-mixed",
    .consequence = {TR_N("Starting the cluster now can discard %n records of {dir}, including acknowledged ones."),
                    "Starting the cluster now can discard %n record of {dir}."}};
constexpr FindingText kMixedDiscardAtMostVariant{
    .variant = "discard-mixed-at-most",
    .consequence = {
        TR_N("Starting the cluster now can discard up to %n records of {dir}, including acknowledged ones."),
        "Starting the cluster now can discard up to %n record of {dir}."}};
/// Like "discard", but nothing shows that the records were acknowledged.
constexpr FindingText kUnconfirmedVariant{
    .variant = "discard-unconfirmed",
    .inService = kIfElected,
    .fix = kRestoreFix,
    .traits = Trait::MissingRecords | Trait::DiscardsIfElected,
    .consequence = {TR_N("Starting the cluster now can discard %n records of {dir} that may have been acknowledged."),
                    "Starting the cluster now can discard %n record of {dir} that may have been acknowledged."}};
/// Added to a discard if cluster metadata of a known time shows that the replica can be elected.
constexpr FindingText kElectableVariant{
    .variant = "electable",
    .inService = TR("If {broker} is elected, the others truncate their logs to match. The metadata of "
                    "{metadataMinute} allows that election.")};
/// In the metadata log, if a majority of the voters is intact and the node recovers by itself.
constexpr FindingText kVoterVariant{
    .variant = "voter",
    .inService = TR("A majority of the controller quorum is intact. Without the repair, this node has to start last."),
    .fix = kRestoreFix,
    .traits = Trait::Refetched,
    .consequence = {
        TR("The metadata log of {broker} is incomplete. Without a repair, the node fetches the rest at startup.")}};
/// In the metadata log, if no majority of the voters is intact.
constexpr FindingText kQuorumVariant{
    .variant = "quorum",
    .inService = TR("The affected nodes are a majority of the controller quorum, so they can elect a "
                    "leader that lacks metadata records."),
    .fix = kRestoreFix,
    .traits = Trait::MissingRecords,
    .consequence = {TR("Starting the cluster now can roll back its metadata, including topics and ISRs.")}};

/// Records seem lost, but some assigned replicas were not given.
constexpr FindingText kAskOthersVariant{
    .variant = "ask-others",
    .fix = {RepairVerb::Propose, false,
            TR("Do not start any broker yet. Check again with the log directory of {others}, which may have "
               "{lost}. Repair with --accept-loss only if it is gone.")}};

constexpr StepSpec kExportTail{.text = kExportBeforeTruncation.text,
                               .command = "seglens records {dirPath} --from {offset} --jsonl --payload base64 "
                                          "--include-deleted > {dir}-from-{offset}.jsonl",
                               .kind = StepSpec::Export};
constexpr StepSpec kProduceAgain{
    .text = TR(
        "Once you have started the brokers, produce the exported records again with seglens-replay if you still need "
        "them. They get new offsets. Until the brokers have run, a check still reports this problem."),
    .kind = StepSpec::OnCluster};

constexpr const char* kWrittenWithAcksOne =
    TR("Too few replicas were in sync, so the high watermark stood still while writes with acks=1 went on.");
constexpr StepSpec kTruncateExportedTail{
    .text = TR("Truncate {dir} on {broker} to offset {offset}, as its start would. This can be undone."),
    .command = "seglens truncate {dirPath} --to-offset {offset}",
    .loses = TR("The records that only {broker} has, starting at offset {offset}.")};

constexpr StepSpec kExportOverlap{
    .text = TR("Export the overlapping segments of {broker}, because they may have records that no "
               "other replica has."),
    .command = "seglens records {dirPath} --from {offset} --jsonl --payload base64 --include-deleted > "
               "{dir}-from-{offset}.jsonl",
    .kind = StepSpec::Export};
constexpr StepSpec kExportPutBack{
    .text = TR("Export offsets {offset} to {lastOffset} of {dir}, which {broker} deletes once it runs."),
    .command = "seglens records {dirPath} --from {offset} --to {lastOffset} --jsonl --payload base64 "
               "--include-deleted > {dir}-{offset}-{otherLogStart}.jsonl",
    .kind = StepSpec::Export};
constexpr StepSpec kProduceIntoCompactedTopic{
    .text = TR("If you still need the exported records, produce them again with seglens-replay. They "
               "get new offsets, and so replace any newer values of the same keys."),
    .kind = StepSpec::OnCluster};

constexpr StepSpec kCorrectClock{
    TR("Correct the clock on the host of {broker}, which was {clockLead} ahead. Otherwise retention "
       "deletes the restored records again."),
    "date -u"};
constexpr StepSpec kCompareClocks{
    TR("Compare the time on the host of {broker} with the time on the other hosts, and correct the "
       "clock. If the clock is ahead, retention deletes the restored records again."),
    "date -u"};

constexpr const char* kFormatEmptyDir =
    TR("If the data is gone, format the log directory with that broker's settings.");
constexpr StepSpec kFormatForDynamicQuorum =
    replacingLogDir({kFormatEmptyDir, "kafka-storage.sh format --cluster-id={clusterId} --config SERVER_PROPERTIES "
                                      "--ignore-formatted --no-initial-controllers"});
constexpr StepSpec kCheckFormatted{.text = TR("Check again to get the command that restores the replicas of "
                                              "{broker}, and start that broker only when a check says so."),
                                   .command = "seglens check {inputs}",
                                   .kind = StepSpec::Recheck};

constexpr const char* kGetOtherCopies =
    TR("Do not start the brokers yet. Get the other brokers' copies of these partitions, and check them together.");

constexpr const char* kCheckEmptyHost =
    TR("Check the mount. If the data is gone, check the files of all brokers together before this "
       "broker starts. Include their metadata log or the output of kafka-topics.sh --describe.");

constexpr Sentence kOneDiskEmpty{TR("{folder} is empty, and one log directory of {broker} is missing.")};

CORE_TABLE CheckRow kReplicaRows[] = {
    {.info = {"replica-incomplete", Depth::Walk, TR("Replica lacks records"),
              TR("Batches of this replica are corrupt or missing. Replication only appends, so it never "
                 "repairs them, and the replica still counts as in sync."),
              "health checks 12"},
     .explains = {kEffectsOnReplicas},
     .facts = {kReplicaBroker,
               kWhereIntact,
               kMetadataTime,
               kMetadataMinute,
               {"damage", FactKind::Words},
               {"places", FactKind::Words},
               {"firstMissing", FactKind::LogOffset, TR("First missing offset")},
               {"missingOffsets", FactKind::Count, TR("Missing offsets (at least)")},
               {"lostOffsets", FactKind::Count, TR("Offsets that no replica has")},
               {"lost", FactKind::Words},
               {"offset", FactKind::LogOffset},
               {"groups", FactKind::Words},
               {"others", FactKind::Words},
               {"tieredOffsets", FactKind::Count, TR("Offsets that only tiered storage has")},
               {"adopters", FactKind::Words},
               {"clockLead", FactKind::Duration, TR("The broker's clock was ahead by")},
               {"stuck", FactKind::Words}},
     .text = {.message = {TR("{damage} {intact}")},
              .effect = BrokerEffect::LeavesIt,
              .inService = TR("Replication never repairs this, and the brokers do not notice it."),
              .fix = kRestoreFix},
     .variants =
         {kDiscardVariant,
          kDiscardAtMostVariant,
          kMixedDiscardVariant,
          kMixedDiscardAtMostVariant,
          kUnconfirmedVariant,
          kElectableVariant,
          kVoterVariant,
          kQuorumVariant,
          // Instead of "voter" if the metadata log has a gap without corrupt bytes.
          {.variant = "voter-gap",
           .inService = TR("A node fetches only the end of its log, so it never fills this gap."),
           .fix = kRestoreFix,
           .consequence = {TR("The metadata log of {broker} has a gap, so the node will not start.")}},
          // Corrupt bytes stay in the log, and other replicas have the records.
          {.variant = "corrupt",
           .fix = kRestoreFix,
           .consequence = {TR("Consumers of {dir} cannot read offset {offset} whenever {broker} is the leader.")}},
          {.variant = "foreign",
           .inService =
               TR("Valid batches from another log have replaced the original ones, and the brokers do not notice it."),
           .fix = {RepairVerb::Restore, false, TR("Replace the wrong batches with those of the other replicas.")},
           .consequence = {TR("Whenever {broker} is the leader, consumers of {dir} get errors or "
                              "another log's records, starting at offset {offset}.")}},
          // The replica also holds keys that the others have deleted, so filling its holes is not enough.
          {.variant = "replace-whole", .fix = kReplaceWholeFix},
          {.variant = "overlap",
           .title = TR("Replica has overlapping segments"),
           .message = {TR("Segments overlap at {places} on {broker}. Another replica is intact.")},
           .cause = TR("The partition was copied over an older copy without deleting the old segments, "
                       "for example by rsync without --delete."),
           .inService = TR("Depending on where it starts, a fetch can read either segment, so consumers "
                           "and followers can miss records or receive deleted keys."),
           .fix = kReplaceWholeFix,
           .consequence = {TR(
               "Consumers of {dir} can get different records for the same offsets whenever {broker} is the leader.")}},
          // Added to "overlap" if the overlapping segments have records of their own.
          {.variant = "overlap-own-records",
           .fix = {RepairVerb::Restore, false, kReplaceWholeFix.how,
                   TR("The records that only the overlapping segments of {broker} have.")},
           .steps = {kStopStep, kExportOverlap, kRepairStep, kCheckStep}},
          // Tiered storage has records that the replicas lack, and nothing is lost for good.
          {.variant = "tiered",
           .fix = {RepairVerb::Restore, false,
                   TR("Make the local log start after the corrupt or missing data, so that the broker "
                      "serves the earlier records from tiered storage.")}},
          // The replica lacks only a transaction marker whose outcome other files show.
          {.variant = "marker", .fix = {RepairVerb::Restore, false, TR("Write the lost transaction marker again.")}},
          // Records are missing without corrupt bytes, and other replicas have them.
          {.variant = "gap",
           .fix = kRestoreFix,
           .traits = Trait::MissingRecords,
           .consequence = {TR_N("Consumers miss %n records of {dir} whenever {broker} is the leader."),
                           "Consumers miss %n record of {dir} whenever {broker} is the leader."}},
          // Added to "gap" if compaction may have left fewer records than offsets.
          {.variant = "gap-at-most",
           .consequence = {TR_N("Consumers miss up to %n records of {dir} whenever {broker} is the leader."),
                           "Consumers miss up to %n record of {dir} whenever {broker} is the leader."}},
          // The replica lacks its oldest records. The next four variants replace the cause, by EarlyDeletion::Cause.
          {.variant = "beginning",
           .inService = TR("Once {broker} becomes the leader, the other replicas adopt its log start "
                           "offset and delete their copies, which makes the loss permanent."),
           .traits = Trait::SpreadsIfLeader},
          {.variant = "wrong-clock",
           .cause = TR("File timestamps show that the clock of {broker} was {clockLead} ahead, so "
                       "retention deleted records that have not expired."),
           .steps = {kStopStep, kCorrectClock, kRepairStep, kCheckStep}},
          {.variant = "not-due", .steps = {kStopStep, kCompareClocks, kRepairStep, kCheckStep}},
          {.variant = "never-expires",
           .cause = TR("The oldest segments were removed outside Kafka, which never deletes the first "
                       "segment of a topic that is only compacted.")},
          {.variant = "adopted-start",
           .cause = TR("This replica adopted the log start offset of a leader that lacked the records, "
                       "and then deleted its own copy.")},
          // Added to "beginning" if other replicas have already adopted the log start offset.
          {.variant = "spreading",
           .inService = TR("Once {broker} becomes the leader, the other replicas adopt its log start offset and "
                           "delete their copies, which makes the loss permanent. On {adopters}, the log start "
                           "offset has already moved, but the records are still on disk."),
           .traits = Trait::StopsAllReplicas},
          // The replica lacks only its end, or fetches what it lacks, and no election discards records.
          {.variant = "follower",
           .inService =
               TR("Without the repair, this replica lacks the records until it has fetched them as a follower."),
           .fix = kRestoreFix,
           .traits = Trait::Refetched,
           .consequence = {TR("The end of {dir} is missing on {broker}, but not on the other replicas.")}},
          // In __consumer_offsets, if no affected group can be named.
          {.variant = "offsets",
           .inService = TR("The coordinator fails to load (NOT_COORDINATOR) or serves wrong offsets."),
           .fix = kRestoreFix,
           .consequence = {TR("The groups in {dir} can lose their coordinator or their committed "
                              "offsets whenever {broker} is the leader.")}},
          // In __consumer_offsets, if the affected groups are known.
          {.variant = "groups",
           .inService = TR("The coordinator fails to load (NOT_COORDINATOR) or serves wrong offsets."),
           .fix = kRestoreFix,
           .consequence = {TR("The groups in {dir} ({groups}) can lose their coordinator or their "
                              "committed offsets whenever {broker} is the leader.")}},
          // In __transaction_state.
          {.variant = "transactions",
           .inService = TR("The coordinator logs the error and continues with what it has read."),
           .fix = kRestoreFix,
           .consequence = {TR("Transactions in {dir} can hang or be forgotten whenever {broker} is the leader.")}},
          // No replica has the records, and all replicas were given.
          {.variant = "lost",
           .fix = kRestorePartlyFix,
           .consequence = {TR_N("%n records of {dir} are lost on all replicas."),
                           "%n record of {dir} is lost on all replicas."}},
          // No given replica has the records, but there may be other replicas.
          {.variant = "lost-here",
           .inService = TR("A replica that you did not include may still have them."),
           .fix = kRestorePartlyFix,
           .consequence = {TR_N("%n records of {dir} are missing from all of these replicas."),
                           "%n record of {dir} is missing from all of these replicas."}},
          // Added to those two if compaction may have left fewer records than offsets.
          {.variant = "lost-at-most",
           .consequence = {TR_N("Up to %n records of {dir} are lost on all replicas."),
                           "Up to %n record of {dir} is lost on all replicas."}},
          {.variant = "lost-here-at-most",
           .consequence = {TR_N("Up to %n records of {dir} are missing from all of these replicas."),
                           "Up to %n record of {dir} is missing from all of these replicas."}},
          // Added if some replicas end at the lost offsets while another goes on.
          {.variant = "stuck",
           .inService = TR("Replication to {stuck} is stuck at offset {offset}. Replacing a longer "
                           "replica with a stuck one would lose all later records.")},
          kAskOthersVariant,
          // The replica lacks only its end after a crash, and another replica has that end.
          {.variant = "unclean-end"},
          // The same, but no replica has the end. A copy of running brokers looks alike.
          {.variant = "copied-or-lost",
           .confirm = {TR("Confirm that the brokers were stopped when these files were copied. If not, "
                          "check the brokers themselves instead.")}},
          // Some records are lost for good, but the consequence is about the quorum or an election.
          {.variant = "partly", .fix = kRestorePartlyFix},
          // The first damage is corrupt bytes, so deleted files are no likely cause.
          {.variant = "corrupt-bytes"},
          // Added to "follower" if some of the records are only in tiered storage.
          {.variant = "follower-tiered",
           .inService = TR("Without the repair, this replica is out of sync until it has caught up as a follower."),
           .consequence = {TR("Records of {dir} are corrupt or missing on {broker}. Some were uploaded "
                              "to tiered storage, and other replicas have the rest.")}},
          // Added to "follower-tiered" if no other replica has any of the records.
          {.variant = "follower-only-tiered",
           .consequence = {TR(
               "Records of {dir} are corrupt or missing on {broker}, but they were uploaded to tiered storage.")}},
          // Added to "voter" if the log has corrupt bytes, and does not merely end early.
          {.variant = "voter-corrupt",
           .consequence = {TR("The metadata log of {broker} is corrupt. Without a repair, the node "
                              "fetches that part again at startup.")}}}},
    {.info = {"replica-absent", Depth::Walk, TR("Replica is absent"),
              TR("The broker is assigned this partition but has no directory for it, so it creates an empty "
                 "log. If this replica is then elected, the other replicas truncate all their records."),
              "health checks 12"},
     .explains = {kEffectsOnReplicas, {Explains::SamePartition, {Trait::ForeignTopicId}}},
     .facts = {kReplicaBroker,
               kWhereIntact,
               kMetadataTime,
               kMetadataMinute,
               {"topicId", FactKind::Name},
               {"lostOffsets", FactKind::Count, TR("Offsets that no replica has")},
               {"offsets", FactKind::Words},
               {"lost", FactKind::Words},
               {"others", FactKind::Words},
               {"partitions", FactKind::Words},
               {"total", FactKind::Count},
               {"highWatermark", FactKind::LogOffset, TR("High watermark")}},
     .text = {.message = {TR("The directory is missing on {broker}, and with it the records at {offsets}. {intact}")},
              .effect = BrokerEffect::LeavesIt,
              .inService = TR("This replica cannot be elected until it has caught up."),
              .fix = {.how = TR("Nothing to repair: the broker fetches the partition from the leader once it runs.")},
              .consequence = {TR("{dir} has one replica fewer until {broker} has fetched it again.")}},
     .variants = {kDiscardVariant,
                  kDiscardAtMostVariant,
                  kMixedDiscardVariant,
                  kMixedDiscardAtMostVariant,
                  kUnconfirmedVariant,
                  kElectableVariant,
                  kVoterVariant,
                  kQuorumVariant,
                  kAskOthersVariant,
                  {.variant = "checkpointed",
                   .message = {TR("The directory is missing on {broker}. That broker's checkpoint shows "
                                  "acknowledged records at {lost}, which no other replica has.")},
                   .fix = {RepairVerb::Restore, false,
                           TR("If the directory still exists somewhere, put it back and check again. "
                              "Otherwise copy the records that the other replicas have."),
                           TR("The records at {lost}.")}},
                  {.variant = "old-topic",
                   .message = {TR(
                       "The directory on {broker} has the ID of an earlier topic ({topicId}). The broker will "
                       "not use it, and starts without the records at {offsets}. {intact}")},
                   .cause = TR("The directory is from before the topic was deleted and created again.")},
                  // The earlier topic's directory must be replaced, because its election would discard records.
                  {.variant = "replace-old-topic",
                   .fix = {RepairVerb::Restore, false,
                           TR("Move the earlier topic's files into the backup, and copy the current "
                              "records from the other replicas.")}},
                  // Added to "old-topic" if no election of this replica discards records.
                  {.variant = "old-topic-follower", .traits = Trait::Refetched},
                  // The absent directory is the metadata log.
                  {.variant = "metadata-log-dir",
                   .confirm = {TR("Confirm that {broker} sets no metadata.log.dir. If it does, check again with "
                                  "that directory instead.")}},
                  {.variant = "only-replica",
                   .message = {TR("The directory is missing, although {broker} has the only replica and its high "
                                  "watermark is {highWatermark}.")},
                   .inService = kStartsEmpty,
                   .fix = kPutItBack,
                   .consequence = {kAllRecordsMissing},
                   .confirm = kConfirmAbsence},
                  {.variant = "only-replica-new-disk",
                   .message = {TR("The only replica was on a disk of {broker} that has been replaced or reformatted.")},
                   .cause = "",
                   .inService = kStartsEmpty,
                   .fix = {.how = TR("Before the broker starts, copy the directory from the old disk or a "
                                     "backup. If you have neither, the partition starts with an empty log. "
                                     "Getting a leader may take a second startup.")},
                   .consequence = {TR("All records of {dir} are lost.")}},
                  // Added if the only replica went with its disk, and the server log shows its end offset.
                  {.variant = "logged-at-most",
                   .message = {TR(
                       "A disk of {broker} has been replaced or reformatted. According to the server log, it "
                       "held up to {total} records of {partitions}, which have no other replica.")},
                   .consequence = {TR_N("All records of {dir} are lost, up to %n of them."),
                                   "All records of {dir} are lost, up to %n of them."}},
                  // Added to "alone" if the replica went with its disk.
                  {.variant = "alone-new-disk",
                   .message = {TR("The replica was on a disk of {broker} that has been replaced or reformatted.")},
                   .cause = "",
                   .confirm = {""}},
                  {.variant = "everywhere",
                   .message = {TR("The directory is missing on all brokers that it is assigned to.")},
                   .inService = kStartsEmpty,
                   .fix = kPutItBack,
                   .consequence = {kAllRecordsMissing},
                   .confirm = {TR("Confirm that {dir} is missing on all its brokers, and not only in these copies.")}},
                  // Added to "everywhere" in a merge, if a host's result has the high watermark.
                  {.variant = "everywhere-checkpointed",
                   .message = {TR("The directory is missing on all brokers that it is assigned to. A "
                                  "checkpoint shows that its log had reached offset {highWatermark}.")}},
                  // The replica can be elected, and only the file lists of the other brokers show their records.
                  {.variant = "others-not-sent",
                   .message = {TR("The directory is missing on {broker}, which can be elected. The file "
                                  "lists show records on {others}.")},
                   .inService = kIfElected,
                   .fix = {.how = TR("Restore the replica from {others} before {broker} starts.")},
                   .traits = Trait::DiscardsIfElected,
                   .consequence = {TR("Starting {broker} can empty {dir} on all replicas.")}},
                  // In a merge, which knows only how many they are.
                  {.variant = "on-no-host",
                   .message =
                       {TR_N("%n partitions that were on a replaced disk of {broker} are on none of these hosts."),
                        "%n partition that was on a replaced disk of {broker} is on none of these hosts."},
                   .cause = "",
                   .inService = kStartsEmpty,
                   .fix = kPutOnNewDisk,
                   .consequence = {TR(
                       "Partitions of {broker} were lost with its disk, unless another host has them.")}},
                  {.variant = "server-log",
                   .message = {TR("The server log shows {lostOffsets} offsets in this replica. It is on no "
                                  "disk of {broker}, and one of them was formatted since.")},
                   .cause = "",
                   .inService = kStartsEmpty,
                   .fix = kPutOnNewDisk,
                   .consequence = {TR(
                       "Partitions of {broker} were lost with its disk, unless another host has them.")}},
                  {.variant = "peers-unknown",
                   .message = {TR("The directory is missing, although its high watermark on {broker} is "
                                  "{highWatermark}.")},
                   .inService = kStartsEmpty,
                   .fix = {.how = TR("Put the directory back, or restore it from another replica or a "
                                     "backup, before the broker starts. If none has it, a start is your "
                                     "decision: the partition begins empty.")},
                   .consequence = {kAllRecordsMissing}},
                  // Added if the broker has failed on a missing file of the partition, which leaves nothing to confirm.
                  {.variant = "vanished",
                   .cause = TR("The directory was deleted or moved while the broker was running."),
                   .confirm = {""}},
                  {.variant = "earlier-archive",
                   .message = {TR("An earlier archive shows this replica on a disk of {broker} that has since "
                                  "been replaced or reformatted. Its high watermark was {highWatermark}.")},
                   .cause = "",
                   .inService = kStartsEmpty,
                   .fix = kPutOnNewDisk,
                   .consequence = {kAllRecordsMissing}},
                  // No given broker has the partition, but one that was not given may have it.
                  {.variant = "alone",
                   .message = {TR("The directory is missing, although the partition is assigned to {broker} and "
                                  "its high watermark there is {highWatermark}.")},
                   .inService = kIfElected,
                   .fix = {.how = TR("This broker may start only if the leader of {dir} is running on "
                                     "{others}. Otherwise check the log directories of all these brokers "
                                     "together before you start any of them.")},
                   .consequence = {TR("Starting {broker} can empty {dir} on all replicas.")},
                   .confirm = kConfirmAbsence}}},
    {.info = {"replica-not-here", Depth::Walk, TR("Replicas are lost or were not copied"),
              TR("The metadata or the checkpoints list replicas that are not in any of the log directories "
                 "provided. The files do not show whether these replicas are also missing on the broker."),
              "health checks 12"},
     .traits = Trait::Unsettled | Trait::LimitsCoverage,
     .facts = {kReplicaBroker,
               {"partitions", FactKind::Words},
               {"emptyFolder", FactKind::Name, TR("Empty folder")},
               {"absentPartitions", FactKind::Count, TR("Absent partitions")}},
     .text = {.message = {TR_N("%n partitions of {broker} were not found: {partitions}. Confirm that "
                               "they exist in the cluster. Otherwise their records are lost."),
                          "%n partition of {broker} was not found: {partitions}. Confirm that it exists in the "
                          "cluster. Otherwise its records are lost."},
              .effect = BrokerEffect::LeavesIt,
              .fix = {.how = TR(
                          "Find or restore the missing partitions before the broker starts. If no broker or backup has "
                          "them, a start is your decision: they begin empty, and their groups need a reset.")}},
     .variants = {{.variant = "checkpointed",
                   .message =
                       {TR_N("The checkpoints of {broker} list %n partitions that were not found: {partitions}. "
                             "If they were not deleted, moved or left out of this copy, they are lost."),
                        "The checkpoints of {broker} list %n partition that was not found: {partitions}. If it was not "
                        "deleted, moved or left out of this copy, it is lost."},
                   .fix = {.how = TR("Add the output of kafka-topics.sh --describe to the check, and look for "
                                     "the missing partitions on the broker. If they exist nowhere, a start is "
                                     "your decision: they begin empty.")}},
                  // The replicas may be in a log directory of this broker that was not given.
                  {
                      .variant = "other-disk",
                      .message =
                          {TR_N("%n partitions of {broker} are in none of these log directories: {partitions}. If "
                                "their disk is lost, format the new disk and check again before the broker starts."),
                           "%n partition of {broker} is in none of these log directories: {partitions}. If its disk is "
                           "lost, format the new disk and check again before the broker starts."},
                      .fix = {.how = TR("Check all log directories of each broker together. If a broker has no "
                                        "others, add its server.properties.")}},
                  // Another broker has segments of these partitions that were not sent.
                  {.variant = "others-not-sent",
                   .message = {TR("These partitions have no directory on {broker}: {partitions}. If "
                                  "such a replica is elected, the others delete their records.")},
                   .fix = {.how = kGetOtherCopies},
                   .steps = {{.text = kGetOtherCopies, .kind = StepSpec::Hold}}},
                  {.variant = "no-records",
                   .message =
                       {TR_N("%n partitions have no directory on {broker}: {partitions}. Their other replicas "
                             "in this check are empty."),
                        "%n partition has no directory on {broker}: {partitions}. Its other replicas in this check are "
                        "empty."},
                   .fix = {.how = TR("The broker creates the missing directories at startup.")}},
                  {.variant = "empty-folder",
                   .message = {TR("{emptyFolder} is empty, and its name resembles those of the log directories. If a "
                                  "broker uses this folder, the replicas that it stored there are missing.")},
                   .fix = {.how = TR("Check the mount, and add the output of kafka-topics.sh --describe "
                                     "to the check.")}}}},
    {.info = {"replica-not-checked", Depth::Walk, TR("A broker's files were not provided"),
              TR("The metadata assigns replicas to a broker whose log directory was not included in the check. "
                 "If one of those replicas is corrupt and becomes the leader, the others can lose records too."),
              "health checks 12"},
     .traits = Trait::LimitsCoverage | Trait::Routine,
     .facts = {{"others", FactKind::Words}, {"copy", FactKind::Name}},
     .text = {.message = {TR("The replicas on {others} were not checked.")},
              .cause = TR("Only some log directories of the cluster were collected."),
              .effect = BrokerEffect::LeavesIt,
              .fix = {.how = TR("Check the log directories of all brokers together.")}},
     .variants = {{.variant = "scrubbed",
                   .message = {TR("{copy} was scrubbed, so its records contain only filler data. It is not "
                                  "compared with the other replicas or used as a source for repairs.")},
                   .fix = {.how = TR("Check with the original log directory of that broker instead.")}}}},
    {.info = {"replica-log-dir-empty", Depth::Walk, TR("Log directory of a broker is empty"),
              TR("The metadata assigns replicas to a broker, but the folder that should be its log "
                 "directory is empty. Its volume is not mounted, or its disk was replaced."),
              "health checks 12"},
     .traits = Trait::ConcernsBroker,
     .facts = {kReplicaBroker,
               {"folder", FactKind::Name, TR("Empty folder")},
               {"source", FactKind::Name},
               {"node", FactKind::Number, TR("Node ID")},
               {"emptyNode", FactKind::Number, TR("Broker")},
               {"erased", FactKind::Words},
               {"erasingNode", FactKind::Number, TR("Last in-sync broker")},
               {"partitions", FactKind::Words},
               {"create", FactKind::Name},
               {"clusterId", FactKind::Name, TR("Cluster ID")}},
     .text = {.message = {TR_N("{folder} is empty, and the metadata assigns %n replicas to {broker}."),
                          "{folder} is empty, and the metadata assigns %n replica to {broker}."},
              .effect = BrokerEffect::LeavesIt,
              .inService = TR(
                  "A KRaft broker cannot start until the directory is formatted. In ZooKeeper mode, it starts empty."),
              .fix = {RepairVerb::Propose, false,
                      TR("Check the mount. If the data is gone, format the log directory with the "
                         "cluster ID {clusterId}, and check again before the broker starts.")},
              .consequence = {TR_N("The log directory of {broker} is empty, and lacks all its %n replicas."),
                              "The log directory of {broker} is empty, and lacks its only replica."},
              .confirm = {TR("Confirm on {broker} itself that the volume is mounted and the log directory is empty.")},
              .steps = {kHoldEmptyBroker,
                        replacingLogDir({kFormatEmptyDir, "kafka-storage.sh format --cluster-id={clusterId} --config "
                                                          "SERVER_PROPERTIES --ignore-formatted"}),
                        kCheckFormatted}},
     // The controller quorum is dynamic, which changes the format command.
     .variants = {{.variant = "dynamic-quorum", .steps = {kHoldEmptyBroker, kFormatForDynamicQuorum, kCheckFormatted}},
                  {.variant = "by-settings",
                   .message = {TR("{folder} is empty, but {source} names it as a log directory of "
                                  "{broker}.")},
                   .inService = TR("If the broker was the last in-sync replica of a partition, starting "
                                   "it erases that partition on the other replicas."),
                   .fix = {RepairVerb::Propose, false, kCheckEmptyHost},
                   .consequence = {TR("The log directory of {broker} is empty. Starting {broker} can "
                                      "erase records on the other replicas.")},
                   .steps = {kHoldEmptyBroker, {kCheckEmptyHost}}},
                  // The metadata shows that starting this broker erases topics. It adds to "dynamic-quorum".
                  {.variant = "last-in-sync",
                   .inService = TR("The broker was the last in-sync replica, so it is elected as soon as it "
                                   "starts. The other replicas then truncate to match its empty logs."),
                   .traits = Trait::MissingRecords,
                   .consequence = {TR("The log directory of {broker} is empty. Starting {broker} erases "
                                      "{erased} on all replicas.")}},
                  // One of several log directories of a KRaft node is empty.
                  {.variant = "one-disk",
                   .message = kOneDiskEmpty,
                   .effect = BrokerEffect::WillNotStart,
                   .inService = TR("A KRaft node exits if one of its log directories is not formatted."),
                   .traits = Trait::ComesFirst,
                   .consequence = {TR("A disk of {broker} is empty, so the broker will not start.")}},
                  // Added to "one-disk" if it is known which partitions the disk held.
                  {.variant = "one-disk-with-replicas",
                   .consequence = {TR("A disk of {broker} is empty, so the broker will not start. First "
                                      "restore the partitions that the disk held: {partitions}.")}},
                  // One of several log directories of a ZooKeeper broker is empty.
                  {.variant = "one-disk-zookeeper",
                   .message = kOneDiskEmpty,
                   .consequence = {TR("A disk of {broker} is empty. If that broker starts first, it can "
                                      "be elected and erase the other replicas.")}},
                  {.variant = "zookeeper",
                   .inService = TR("In ZooKeeper mode, an empty log directory does not stop the broker."),
                   .fix = {RepairVerb::Propose, false,
                           TR("Check the mount. If the data is gone, this broker must stay stopped "
                              "until each of its partitions has a leader on another broker.")},
                   .consequence = {TR("The log directory of {broker} is empty. If that broker starts "
                                      "first, it can be elected and erase the other replicas.")},
                   .steps = {kHoldEmptyBroker,
                             kStartBrokersWithData,
                             {TR("Start {broker} only when this command lists no partition. If some "
                                 "stay listed, save the current output of kafka-topics.sh --describe in "
                                 "a file, and check again with that file."),
                              "kafka-topics.sh --bootstrap-server HOST:PORT --describe --unavailable-partitions"}}},
                  // Added to "zookeeper" if some partition waits for this very broker, and so gets no other leader.
                  {.variant = "zookeeper-awaited",
                   .fix = {RepairVerb::Propose, false,
                           TR("Check the mount. If the data is gone, create meta.properties in the log "
                              "directory, and check again before the broker starts.")},
                   .steps = {kHoldEmptyBroker,
                             replacingLogDir({TR("If the data is gone, create meta.properties as the broker's user, so "
                                                 "that the replicas can be restored into this log directory."),
                                              "{create}"}),
                             kCheckFormatted}}}},
    {.info = {"replica-behind", Depth::Walk, TR("Replica lags behind"),
              TR("Another broker has newer records of this partition. They are lost if this replica "
                 "becomes leader before it has caught up."),
              "health checks 12"},
     .explains = {kEffectsOnReplicas},
     .facts = {kOtherReplica,
               kReplicaBroker,
               kReplicaLogEnd,
               kMetadataTime,
               kMetadataMinute,
               {"otherLogEnd", FactKind::LogOffset, TR("Log end offset of the other replica")},
               {"corruptAhead", FactKind::LogOffset, TR("Corrupt offset of the other replica")}},
     .text =
         {.message = {TR(
              "The replica on {broker} lags behind {other}: its log end offset is {logEnd} instead of {otherLogEnd}.")},
          .effect = BrokerEffect::LeavesIt,
          .inService = TR("The lag is safe if {broker} is not in the ISR. To find out, add the output "
                          "of kafka-topics.sh --describe to the check."),
          .fix = kRestoreFix,
          .consequence = {TR("If {broker} is elected, {dir} loses its records at or after offset {logEnd}.")}},
     .variants = {kDiscardVariant,
                  kDiscardAtMostVariant,
                  kMixedDiscardVariant,
                  kMixedDiscardAtMostVariant,
                  kUnconfirmedVariant,
                  kElectableVariant,
                  // The replica is known not to be electable.
                  {.variant = "follower",
                   .inService = TR("As a follower, it fetches the missing records from the leader."),
                   .fix = {.how = TR("Nothing to do: this replica cannot be elected until it has caught up.")},
                   .traits = Trait::Routine},
                  // The ISR is unknown, but a running replica has continued this log in a later leader epoch.
                  {.variant = "left-behind",
                   .inService = TR("As a follower, it fetches the missing records from the leader."),
                   .fix = {.how = TR("This is normal during a rolling restart: a running replica has a "
                                     "later leader epoch, so this one has probably left the ISR. To be "
                                     "sure, add the output of kafka-topics.sh --describe.")},
                   .traits = Trait::Routine},
                  // The replica lacks no record that is known or likely to have been acknowledged.
                  {.variant = "uncommitted",
                   .inService = TR("The missing records are above every checkpointed high watermark, so the "
                                   "files do not show that they were acknowledged."),
                   .fix = {.how = TR("Nothing to do, unless the hosts lost power. In that case, run seglens "
                                     "repair on all log directories to keep these records.")},
                   .traits = Trait::Routine},
                  // Its last leader epoch begins at its log end, so it has been elected already.
                  {.variant = "elected",
                   .cause =
                       TR("This replica was elected while it was out of sync, and nothing has been written since.")},
                  // The broker crashed, and may have lost acknowledged records that were not flushed.
                  {.variant = "power-loss",
                   .confirm = {TR("Confirm that these are the files that the brokers will use, and not "
                                  "copies from brokers that still run. Ignore this warning if only the "
                                  "processes were killed and all producers use acks=all.")}},
                  // Added if the longer log is corrupt in the segment that this replica fetches from next.
                  {.variant = "before-damage",
                   .message = {TR("The follower on {broker} stands at offset {logEnd} instead of {otherLogEnd}, "
                                  "before the corrupt batch at offset {corruptAhead} of the longer replica.")},
                   .cause = "",
                   .confirm = {""}},
                  // The replica is a copy of the metadata log.
                  {.variant = "metadata-log",
                   .inService = TR("As a follower, it fetches the missing records from the leader."),
                   .fix = {.how = TR("Nothing to do: the quorum never elects a voter that lacks committed records.")},
                   .traits = Trait::Routine},
                  // Added to "discard-unconfirmed" if only producers with acks=1 can lose records.
                  {.variant = "acks-one", .cause = kWrittenWithAcksOne}}},
    {.info = {"replica-starts-later", Depth::Walk, TR("Replica starts later than another"),
              TR("Another replica still has older records that may not have expired. The files do not "
                 "show whether they were deleted on purpose, so nothing is restored."),
              "health checks 12"},
     .facts = {kOtherReplica,
               kReplicaBroker,
               {"holder", FactKind::Words},
               {"offsets", FactKind::Words},
               {"logStart", FactKind::LogOffset, TR("Log start offset")},
               {"otherLogStart", FactKind::LogOffset, TR("Log start offset of the other replica")},
               {"changedAt", FactKind::Time, TR("Retention changed")}},
     .text =
         {.message = {TR(
              "The records at {offsets} are missing on {broker}, unless they were deleted on purpose. They have not "
              "expired. They are still on {holder}, which may have been out of sync when they were deleted.")},
          .effect = BrokerEffect::LeavesIt,
          .inService = TR("Once {broker} becomes the leader, the other replicas adopt its log start "
                          "offset and delete their copies."),
          .fix = {.how = TR("If nobody deleted the records on purpose, copy {other} to a safe place "
                            "before {holder} becomes a follower again.")},
          .consequence = {TR(
              "The oldest records of {dir} are missing on {broker}, unless they were deleted on purpose.")}},
     .variants = {{.variant = "unknown-settings",
                   .message = {TR("The records at {offsets} are gone on {broker}, and {holder} still "
                                  "has them. The topic's retention is unknown, so they may have "
                                  "expired.")},
                   .cause = TR("Each broker applies retention on its own schedule."),
                   .fix = {.how = TR("To find out whether they had expired, check again with the "
                                     "brokers' server.properties, or with the output of "
                                     "kafka-topics.sh --describe.")},
                   .consequence = {TR("{dir} has a higher log start offset on {broker} than on "
                                      "{holder}, and its retention is unknown.")}},
                  {.variant = "purged",
                   .message = {TR("Retention deleted {offsets} on {broker}, under a setting that was "
                                  "changed at {changedAt}. The records are still on {holder}.")},
                   .cause = TR("Retention was lowered, and each broker applies it on its own schedule."),
                   .fix = {.how = TR("If you still need the records, copy {other} to a safe place now.")},
                   .consequence = {TR("{dir} was purged on {broker}, but not on {holder}.")}},
                  // Added to "unknown-settings" if the replica still has records, as healthy ones often differ by a
                  // segment.
                  {.variant = "common", .traits = Trait::Routine},
                  // The replica is empty, or the retention settings are known.
                  {.variant = "rare", .traits = Trait::Symptom}}},
    {.info = {"replica-starts-earlier", Depth::Walk, TR("Old segments were put back too late"),
              TR("Once a broker has led without its oldest segments, the other replicas have its log "
                 "start offset. If the files are put back, it deletes them as a follower."),
              "health checks 12"},
     .traits = Trait::DiscardsOwnRecords,
     .explains = {{Explains::AllReplicas, {.ids = "replica-starts-later"}}},
     .facts = {kReplicaBroker,
               {"offset", FactKind::LogOffset, TR("First offset")},
               {"lastOffset", FactKind::LogOffset, TR("Last offset")},
               {"otherLogStart", FactKind::LogOffset, TR("Log start offset of the other replica")}},
     .text = {.message = {TR("Offsets {offset} to {lastOffset} seem to have been put back on {broker} "
                             "by hand, and another replica already starts at offset {otherLogStart}.")},
              .cause = TR("The broker has led while these segments were moved away."),
              .effect = BrokerEffect::LeavesIt,
              .inService = TR("A follower adopts its leader's log start offset, and deletes the segments below it."),
              .fix = {RepairVerb::Propose, false,
                      TR("Export offsets {offset} to {lastOffset} before {broker} runs again.")},
              .consequence = {TR_N("Starting {broker} deletes the %n oldest records of {dir}, which the "
                                   "other replicas no longer serve."),
                              "Starting {broker} deletes the %n oldest record of {dir}, which the other replicas no "
                              "longer serve."},
              .steps = {kStopStep, kExportPutBack, kProduceAgain}},
     .variants = {{.variant = "put-back-at-most",
                   .consequence = {TR_N("Starting {broker} deletes up to %n old records of {dir}, which "
                                        "the other replicas no longer serve."),
                                   "Starting {broker} deletes up to %n old record of {dir}, which the other replicas "
                                   "no longer serve."}}}},
    {.info = {"replica-diverged", Depth::Walk, TR("Replicas have diverged"),
              TR("Two brokers have different data for the same partition. What consumers read depends "
                 "on which of them is the leader."),
              "health checks 12"},
     .facts = {kOtherReplica,
               kReplicaBroker,
               kReplicaLogEnd,
               kMetadataTime,
               kMetadataMinute,
               {"keys", FactKind::Words},
               {"offset", FactKind::LogOffset, TR("First difference")}},
     .text = {.message = {TR("The replica on {broker} differs from {other} at offset {offset}.")},
              .effect = BrokerEffect::LeavesIt,
              .fix = {.how = TR("Back up both replicas before starting the brokers. Run seglens compare "
                                "on them to see which one to keep.")},
              .consequence = {TR("What consumers read from {dir} depends on which broker is the leader.")}},
     .variants =
         {// The diverged end is not known to be uncommitted, and this replica truncates it as a follower.
          {.variant = "only-copy",
           .cause = TR("A replica that was out of sync was elected."),
           .inService = TR("The other replica has a newer leader epoch, so {broker} will truncate to "
                           "offset {offset} as its follower."),
           .fix = {RepairVerb::Propose, false,
                   TR("Before this broker starts, export the records at or after offset {offset}.")},
           .traits = Trait::DiscardsOwnRecords,
           .consequence = {TR_N("Starting {broker} discards the only copy of %n acknowledged records of {dir}."),
                           "Starting {broker} discards the only copy of %n acknowledged record of {dir}."},
           .steps = {kStopStep, kExportTail, kProduceAgain}},
          // Added to "only-copy" if the number of records is only an upper bound.
          {.variant = "only-copy-at-most",
           .consequence = {TR_N("Starting {broker} discards the only copy of up to %n acknowledged records of {dir}."),
                           "Starting {broker} discards the only copy of up to %n acknowledged record of {dir}."}},
          {.variant = "compacted",
           .message = {TR(
               "The replica on {broker} differs from {other} at offset {offset}, and was compacted beyond that offset. "
               "As a follower it truncates there and can lose whole keys, as compaction removed their older values.")}},
          // Added to "compacted" if a restore must also replace the diverged end.
          {.variant = "replace-compacted",
           .fix = {RepairVerb::Restore, false, kReplaceWholeFix.how,
                   TR("The records that only {broker} has, starting at offset {offset}.")},
           .steps = {kStopStep, kExportTail, kRepairStep, kCheckStep, kProduceIntoCompactedTopic}},
          // Added to "only-copy" for records above a high watermark that may lag, if elections can be unclean.
          {.variant = "only-copy-unconfirmed",
           .cause = TR("The leader failed, and the topic allows unclean elections."),
           .consequence =
               {TR_N(
                    "Starting {broker} discards the only copy of %n records of {dir} that may have been acknowledged."),
                "Starting {broker} discards the only copy of %n record of {dir} that may have been acknowledged."}},
          kDiscardVariant,
          kDiscardAtMostVariant,
          kMixedDiscardVariant,
          kMixedDiscardAtMostVariant,
          kUnconfirmedVariant,
          kElectableVariant,
          // The diverged replica can be elected, and the others would then discard committed records.
          {.variant = "follow",
           .fix = {RepairVerb::Restore, false,
                   TR("Replace the end of this replica with the records of the newer leader epoch."),
                   TR("The records that only {broker} has, starting at offset {offset}.")},
           .steps = {kStopStep, kExportTail, kRepairStep, kCheckStep, kProduceAgain}},
          {.variant = "deleted-keys",
           .message = {TR("This replica has {keys} that the other replicas have deleted.")},
           .cause =
               TR("This replica missed the tombstones, which the other replicas removed after delete.retention.ms."),
           .inService = TR("The others have removed the tombstones, so replication never repairs this."),
           .fix = kReplaceWholeFix,
           .consequence = {TR("Deleted keys of {dir} reappear whenever {broker} is the leader.")}},
          {.variant = "disputed-keys",
           .message = {TR("This replica has {keys} that {other} lacks.")},
           .cause = TR("Either this replica missed their tombstones, or the other one lost records. "
                       "The files do not show which."),
           .fix = {RepairVerb::Propose, false,
                   TR(
                       "Back up both replicas. Check again with the log directory of a third replica, or "
                       "ask the topic's owner whether these keys were deleted.")}},
          // The diverged records are above the high watermark, or in the metadata log.
          {
              .variant = "uncommitted",
              .cause = TR("The leader changed before these records were replicated."),
              .inService = TR("This replica will truncate to offset {offset} as a follower."),
              .fix = {.how = TR("To keep the records, export them from offset {offset} on with "
                                "seglens records. They are above this replica's high watermark, so "
                                "only producers with acks=1 could have received an acknowledgement.")},
              .traits = Trait::Routine},
          {.variant = "topic-id",
           .message = {TR("This replica and {other} have different topic IDs.")},
           .cause = TR("The topic was deleted and created again while one of the brokers was down."),
           .fix = {.how = TR("Find the current topic ID with kafka-topics.sh --describe. Back "
                             "up the other replica if you need its records.")}},
          // Added to "disputed-keys" if there is no further replica to ask for.
          {.variant = "disputed-keys-all-compared",
           .fix = {RepairVerb::Propose, false,
                   TR(
                       "Back up the replicas. If the topic's owner says that these keys were "
                       "deleted, produce their tombstones again. Otherwise export them from this "
                       "replica, starting at offset {offset}, and produce them again.")}},
          // Added to "only-copy-unconfirmed" if only producers with acks=1 can lose records.
          {.variant = "acks-one",
           .cause = kWrittenWithAcksOne,
           .steps = {kStopStep, kExportBeforeTruncation, kTruncateExportedTail, kCheckStep, kProduceExported}}}},
};

} // namespace

std::span<const CheckRow> replicaRows()
{
    return kReplicaRows;
}

} // namespace core
