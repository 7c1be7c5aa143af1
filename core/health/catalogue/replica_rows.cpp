// Catalogue rows about the replicas of a partition on different brokers.

#include "core/health/catalogue/check_row.h"

namespace core {

namespace {

constexpr FactSpec kOtherReplica{"other", FactKind::Name, CORE_TEXT("core", "Other replica")};
constexpr FactSpec kReplicaBroker{"broker", FactKind::Words};
constexpr FactSpec kReplicaLogEnd{"logEnd", FactKind::LogOffset, CORE_TEXT("core", "Log end offset")};
constexpr FactSpec kWhereIntact{"intact", FactKind::Words};
constexpr FactSpec kMetadataTime{"metadataTime", FactKind::Time, CORE_TEXT("core", "Last record of the metadata log")};

/// A restore also rebuilds the files that are derived from the log.
constexpr Explains kEffectsOnReplicas{
    Explains::AllReplicas,
    {Trait::Replicas | Trait::CorruptLog | Trait::CorruptHeader | Trait::OffsetGap | Trait::MissingRecords |
         Trait::BeyondLogEnd | Trait::OffsetIndex | Trait::TimeIndex | Trait::TxnIndex | Trait::Snapshot |
         Trait::LeaderEpochs | Trait::LostMarker | Trait::SkippedByRecovery,
     "batch-offset-backwards batch-offset-below-base batch-offset-overflow batch-overlaps-next-segment "
     "seg-first-missing seg-active-missing seg-empty-middle seg-gap log-start-beyond-leo kraft-log-gap "
     "pid-sequence-gap "
     "kraft-log-missing kraft-metadata-reset startup-discards-records"}};

constexpr FixSpec kRestoreFix{RepairVerb::Restore, false,
                              CORE_TEXT("core", "Copy the missing batches from the other replicas.")};
constexpr FixSpec kReplaceWholeFix{RepairVerb::Restore, false,
                                   CORE_TEXT("core", "Replace the whole replica with a copy of an intact one.")};
constexpr FixSpec kRestorePartlyFix{
    RepairVerb::Restore, false,
    CORE_TEXT("core", "Restore what any replica has, and remove the remaining corrupt bytes."),
    CORE_TEXT("core", "The records at {lost}. They leave the same gap on all replicas.")};
constexpr const char* kIfElected =
    CORE_TEXT("core", "If {broker} is elected, the other replicas truncate to the end of its log.");

constexpr const char* kUncleanEnd = CORE_TEXT("core", "A power failure, or a copy of a running broker.");
constexpr StepSpec kConfirmAbsence{
    CORE_TEXT("core", "Confirm that {dir} is missing on the broker too, and not only in this copy.")};

constexpr const char* kStartsEmpty =
    CORE_TEXT("core", "The broker creates an empty log, which starts at offset 0 again.");
constexpr const char* kAllRecordsMissing = CORE_TEXT("core", "All records of {dir} are missing.");
constexpr FixSpec kPutItBack{
    .how = CORE_TEXT("core", "Put the directory back, or restore it from a backup, before the broker starts.")};

constexpr FindingText kDiscardVariant{
    .variant = "discard",
    .inService = kIfElected,
    .fix = kRestoreFix,
    .traits = Trait::MissingRecords,
    .consequence = {CORE_TEXT_N("core", "Starting the cluster now can discard %n acknowledged records of {dir}."),
                    "Starting the cluster now can discard %n acknowledged record of {dir}."}};
constexpr FindingText kUnconfirmedVariant{
    .variant = "discard-unconfirmed",
    .inService = kIfElected,
    .fix = kRestoreFix,
    .traits = Trait::MissingRecords,
    .consequence = {
        CORE_TEXT_N("core",
                    "Starting the cluster now can discard %n records of {dir} that may have been acknowledged."),
        "Starting the cluster now can discard %n record of {dir} that may have been acknowledged."}};
constexpr FindingText kElectableVariant{
    .variant = "electable",
    .inService = CORE_TEXT("core", "According to the metadata of {metadataTime}, {broker} can be elected. The others "
                                   "would then truncate their logs to match.")};
constexpr FindingText kVoterVariant{
    .variant = "voter",
    .inService = CORE_TEXT(
        "core", "A majority of the voters is intact, so this node also recovers by itself if you start it after them."),
    .fix = kRestoreFix,
    .traits = Trait::Refetched,
    .consequence = {CORE_TEXT("core", "At startup {broker} loses part of its metadata log, and must fetch it again.")}};
constexpr FindingText kQuorumVariant{
    .variant = "quorum",
    .inService =
        CORE_TEXT("core", "The affected voters are a majority, so they can elect a leader with a shorter log."),
    .fix = kRestoreFix,
    .traits = Trait::MissingRecords,
    .consequence = {
        CORE_TEXT("core", "Starting the cluster now can roll back its metadata, including topics and ISRs.")}};

constexpr FindingText kAskOthersVariant{
    .variant = "ask-others",
    .fix = {RepairVerb::Propose, false,
            CORE_TEXT("core", "Do not start any broker yet. The records at {lost} may be on {others}, so add that log "
                              "dir and check again. Only if it is gone, run seglens repair with --accept-loss.")}};

constexpr StepSpec kExportTail{
    .text = CORE_TEXT("core", "Export the records that only {broker} has, from offset {offset} on."),
    .command = "seglens records {dirPath} --from {offset} --jsonl --payload base64 > {dir}-from-{offset}.jsonl",
    .kind = StepSpec::Export};
constexpr StepSpec kProduceAgain{
    .text = CORE_TEXT("core", "Start the brokers, and produce the exported records again if you still need them. They "
                              "will get new offsets. Until the brokers have run, check keeps reporting them."),
    .kind = StepSpec::OnCluster};

constexpr StepSpec kHoldEmptyBroker{
    .text = CORE_TEXT("core", "Do not start {broker} yet. If it is elected while it is empty, it erases the other "
                              "replicas."),
    .kind = StepSpec::Hold};
constexpr const char* kFormatEmptyDir =
    CORE_TEXT("core", "If its data is gone, format it with that broker's settings.");
constexpr StepSpec kCheckFormatted{
    .text = CORE_TEXT("core", "Check again for the repair that copies its replicas back. Start {broker} only when the "
                              "check says so."),
    .command = "seglens check {inputs}",
    .kind = StepSpec::Recheck};

constexpr Sentence kOneDiskEmpty{
    CORE_TEXT("core", "{folder} is empty, and {broker} had one more log dir than those that are here.")};

const CheckRow kReplicaRows[] = {
    {.info = {"replica-incomplete", Depth::Walk, CORE_TEXT("core", "Replica lacks records"),
              CORE_TEXT("core", "Batches of this replica are corrupt or missing. Replication only appends, so it never "
                                "repairs them, and the replica still counts as in sync."),
              "health checks 12"},
     .explains = {kEffectsOnReplicas},
     .facts = {kReplicaBroker,
               kWhereIntact,
               kMetadataTime,
               {"places", FactKind::Words},
               {"firstMissing", FactKind::LogOffset, CORE_TEXT("core", "First missing offset")},
               {"missingOffsets", FactKind::Count, CORE_TEXT("core", "Missing offsets (at least)")},
               {"lostOffsets", FactKind::Count, CORE_TEXT("core", "Offsets that no replica has")},
               {"lost", FactKind::Words},
               {"offset", FactKind::LogOffset},
               {"groups", FactKind::Words},
               {"others", FactKind::Words},
               {"stuck", FactKind::Words}},
     .text = {.message = {CORE_TEXT("core", "Records are corrupt or missing at {places}. {intact}")},
              .cause = CORE_TEXT("core", "A disk fault, a power failure or deleted files."),
              .effect = BrokerEffect::LeavesIt,
              .inService = CORE_TEXT("core", "Replication never repairs this, and the brokers do not notice it."),
              .fix = kRestoreFix},
     .variants =
         {kDiscardVariant,
          kUnconfirmedVariant,
          kElectableVariant,
          kVoterVariant,
          kQuorumVariant,
          {.variant = "voter-gap",
           .inService = CORE_TEXT("core", "A node fetches only the end of its log, so it never fills this gap."),
           .fix = kRestoreFix,
           .consequence = {CORE_TEXT("core", "A gap in its metadata log stops {broker} at startup.")}},
          {.variant = "corrupt",
           .fix = kRestoreFix,
           .consequence = {CORE_TEXT(
               "core", "Consumers of {dir} cannot get past offset {offset} while {broker} is the leader.")}},
          {.variant = "foreign",
           .cause =
               CORE_TEXT("core", "The disk wrote a page to the wrong file, or a file was copied to the wrong place."),
           .inService = CORE_TEXT(
               "core", "Valid batches from another log are in their place, and the brokers do not notice it."),
           .fix = {RepairVerb::Restore, false,
                   CORE_TEXT("core", "Replace the wrong batches with those of the other replicas.")},
           .consequence = {CORE_TEXT("core", "Consumers of {dir} get errors or records of another log from offset "
                                             "{offset} on while {broker} is the leader.")}},
          {.variant = "replace-whole", .fix = kReplaceWholeFix},
          {.variant = "marker",
           .fix = {RepairVerb::Restore, false, CORE_TEXT("core", "Write the lost transaction marker again.")}},
          {.variant = "gap",
           .fix = kRestoreFix,
           .traits = Trait::MissingRecords,
           .consequence = {CORE_TEXT_N("core", "Consumers miss %n records of {dir} while {broker} is the leader."),
                           "Consumers miss %n record of {dir} while {broker} is the leader."}},
          {.variant = "beginning",
           .cause = CORE_TEXT("core", "The oldest segments were deleted by hand."),
           .inService = CORE_TEXT("core", "Once {broker} leads, the others adopt its log start offset and delete their "
                                          "copies, which makes the loss permanent.")},
          {.variant = "follower",
           .inService = CORE_TEXT(
               "core", "This replica cannot be elected, so it will also fetch the records by itself as a follower."),
           .fix = kRestoreFix,
           .traits = Trait::Refetched,
           .consequence = {CORE_TEXT("core",
                                     "The end of {dir} is missing on {broker}, but not on the other replicas.")}},
          {.variant = "offsets",
           .inService = CORE_TEXT("core", "The coordinator fails to load (NOT_COORDINATOR) or serves wrong offsets."),
           .fix = kRestoreFix,
           .consequence = {CORE_TEXT("core", "The groups in {dir} can lose their coordinator or their committed "
                                             "offsets while {broker} is the leader.")}},
          {.variant = "groups",
           .inService = CORE_TEXT("core", "The coordinator fails to load (NOT_COORDINATOR) or serves wrong offsets."),
           .fix = kRestoreFix,
           .consequence = {CORE_TEXT("core", "The groups in {dir} ({groups}) can lose their coordinator or their "
                                             "committed offsets while {broker} is the leader.")}},
          {.variant = "transactions",
           .inService = CORE_TEXT("core", "The coordinator logs the error and continues with what it has read."),
           .fix = kRestoreFix,
           .consequence = {CORE_TEXT("core", "Transactions in {dir} can hang or be forgotten while {broker} is the "
                                             "leader.")}},
          {.variant = "lost",
           .fix = kRestorePartlyFix,
           .consequence = {CORE_TEXT_N("core", "%n records of {dir} are lost on all replicas."),
                           "%n record of {dir} is lost on all replicas."}},
          {.variant = "lost-here",
           .inService = CORE_TEXT("core", "A replica that you did not include may still have them."),
           .fix = kRestorePartlyFix,
           .consequence = {CORE_TEXT_N("core", "%n records of {dir} are missing from all of these replicas."),
                           "%n record of {dir} is missing from all of these replicas."}},
          {.variant = "stuck",
           .inService = CORE_TEXT("core", "Replication to {stuck} is stuck at offset {offset}, so a copy from there "
                                          "would lose all later records.")},
          kAskOthersVariant,
          {.variant = "unclean-end", .cause = kUncleanEnd},
          {.variant = "copied-or-lost",
           .cause = kUncleanEnd,
           .confirm = {CORE_TEXT("core", "Confirm that the brokers were stopped when these files were copied. If not, "
                                         "check the brokers themselves instead.")}},
          {.variant = "partly", .fix = kRestorePartlyFix}}},
    {.info = {"replica-absent", Depth::Walk, CORE_TEXT("core", "Replica is absent"),
              CORE_TEXT("core", "The broker is assigned this partition but has no directory for it, so it creates an "
                                "empty log. If it is then elected, the other replicas truncate to nothing."),
              "health checks 12"},
     .explains = {kEffectsOnReplicas, {Explains::SamePartition, {Trait::ForeignTopicId}}},
     .facts = {kReplicaBroker,
               kWhereIntact,
               kMetadataTime,
               {"topicId", FactKind::Name},
               {"lostOffsets", FactKind::Count, CORE_TEXT("core", "Offsets that no replica has")},
               {"offsets", FactKind::Words},
               {"lost", FactKind::Words},
               {"others", FactKind::Words},
               {"partitions", FactKind::Words},
               {"total", FactKind::Count},
               {"lostOffsets", FactKind::Count, CORE_TEXT("core", "Offsets that no replica has")},
               {"highWatermark", FactKind::LogOffset, CORE_TEXT("core", "High watermark")}},
     .text = {.message = {CORE_TEXT(
                  "core",
                  "The directory is missing on {broker}, which therefore lacks the records at {offsets}. {intact}")},
              .cause = CORE_TEXT("core", "The directory was moved away, or the disk was replaced."),
              .effect = BrokerEffect::LeavesIt,
              .inService = CORE_TEXT("core", "It cannot be elected until it has caught up."),
              .fix = {.how = CORE_TEXT(
                          "core",
                          "Nothing to repair: the broker fetches the partition from the leader once it runs.")},
              .consequence = {CORE_TEXT("core", "{dir} has one replica fewer until {broker} has fetched it again.")}},
     .variants = {kDiscardVariant,
                  kUnconfirmedVariant,
                  kElectableVariant,
                  kVoterVariant,
                  kQuorumVariant,
                  kAskOthersVariant,
                  {.variant = "checkpointed",
                   .message = {CORE_TEXT("core", "The directory is missing on {broker}. Its checkpoint shows that "
                                                 "{lost} were acknowledged, and no other replica has them.")},
                   .fix = {RepairVerb::Restore, false,
                           CORE_TEXT("core", "Copy what the other replicas have. If the directory still exists "
                                             "somewhere, put it back instead."),
                           CORE_TEXT("core", "The records at {lost}.")}},
                  {.variant = "old-topic",
                   .message = {CORE_TEXT(
                       "core", "The directory on {broker} has the ID of an earlier topic ({topicId}). The broker will "
                               "not use it, and starts without the records at {offsets}. {intact}")},
                   .cause = CORE_TEXT("core", "The directory is from before the topic was deleted and created again.")},
                  {.variant = "replace-old-topic",
                   .fix = {RepairVerb::Restore, false,
                           CORE_TEXT("core", "Move the earlier topic's files into the backup, and copy the current "
                                             "records from the other replicas.")}},
                  {.variant = "old-topic-follower", .traits = Trait::Refetched},
                  {.variant = "metadata-log-dir",
                   .confirm = {CORE_TEXT("core",
                                         "Confirm that {broker} sets no metadata.log.dir. If it does, check again with "
                                         "that directory instead.")}},
                  {.variant = "only-replica",
                   .message = {CORE_TEXT(
                       "core", "The directory is missing, although {broker} has the only replica and its high "
                               "watermark is {highWatermark}.")},
                   .inService = kStartsEmpty,
                   .fix = kPutItBack,
                   .consequence = {kAllRecordsMissing},
                   .confirm = kConfirmAbsence},
                  {.variant = "only-replica-new-disk",
                   .message = {CORE_TEXT("core", "The only replica was on a disk of {broker} that has been replaced or "
                                                 "formatted again.")},
                   .cause = "",
                   .inService = kStartsEmpty,
                   .fix = {.how = CORE_TEXT("core", "Before the broker starts, copy the directory from the old disk or "
                                                    "a backup. Without either, the partition begins again empty.")},
                   .consequence = {CORE_TEXT("core", "All records of {dir} are lost.")}},
                  {.variant = "logged-end",
                   .message = {CORE_TEXT("core", "A disk of {broker} has been replaced or formatted again. By the "
                                                 "broker's log it held up to {total} records of {partitions}, which "
                                                 "have no other replica.")},
                   .consequence = {CORE_TEXT_N("core", "All records of {dir} are lost, up to %n of them."),
                                   "All records of {dir} are lost, up to %n of them."}},
                  {.variant = "alone-new-disk",
                   .message = {CORE_TEXT("core", "The replica was on a disk of {broker} that has been replaced or "
                                                 "formatted again.")},
                   .cause = "",
                   .confirm = {""}},
                  {.variant = "everywhere",
                   .message = {CORE_TEXT("core", "The directory is missing on all brokers that it is assigned to.")},
                   .inService = kStartsEmpty,
                   .fix = kPutItBack,
                   .consequence = {kAllRecordsMissing},
                   .confirm = kConfirmAbsence},
                  {.variant = "alone",
                   .message = {CORE_TEXT("core",
                                         "The directory is missing, although the partition is assigned to {broker} and "
                                         "its high watermark there is {highWatermark}.")},
                   .inService = kIfElected,
                   .fix = {.how = CORE_TEXT("core", "If the leader of {dir} is running on {others}, start this broker "
                                                    "and it will fetch the partition. Otherwise check the log dirs of "
                                                    "all these brokers together before you start any of them.")},
                   .consequence = {CORE_TEXT("core", "Starting {broker} can empty {dir} on all replicas.")},
                   .confirm = kConfirmAbsence}}},
    {.info = {"replica-not-here", Depth::Walk, CORE_TEXT("core", "Replicas are lost or were not copied"),
              CORE_TEXT("core", "The metadata or the checkpoints name replicas that are in none of the given log dirs. "
                                "The files do not show whether the broker lacks them too."),
              "health checks 12"},
     .traits = Trait::Unsettled | Trait::LimitsCoverage,
     .facts = {kReplicaBroker,
               {"partitions", FactKind::Words},
               {"emptyFolder", FactKind::Name, CORE_TEXT("core", "Empty folder")},
               {"absentPartitions", FactKind::Count, CORE_TEXT("core", "Absent partitions")}},
     .text = {.message = {CORE_TEXT_N("core", "%n partitions of {broker} are not here: {partitions}. Their records are "
                                              "lost, unless they were only left out of this copy."),
                          "%n partition of {broker} is not here: {partitions}. Its records are lost, unless it was "
                          "only left out of this copy."},
              .effect = BrokerEffect::LeavesIt,
              .fix = {.how = CORE_TEXT("core", "Find or restore the absent partitions before the broker starts.")}},
     .variants = {{.variant = "checkpointed",
                   .message = {CORE_TEXT_N("core", "The checkpoints of {broker} name %n partitions that are not here: "
                                                   "{partitions}. They are lost, unless they were deleted, moved or "
                                                   "left out of this copy."),
                               "The checkpoints of {broker} name %n partition that is not here: {partitions}. It is "
                               "lost, unless it was deleted, moved or left out of this copy."},
                   .fix = {.how = CORE_TEXT("core", "Add the output of kafka-topics.sh --describe to the check, and "
                                                    "look for the absent partitions on the broker.")}},
                  {.variant = "other-disk",
                   .message = {CORE_TEXT_N("core", "%n partitions of {broker} are in none of these log dirs: "
                                                   "{partitions}. If their disk is lost, format the new one and check "
                                                   "again before its broker starts."),
                               "%n partition of {broker} is in none of these log dirs: {partitions}. If its disk is "
                               "lost, format the new one and check again before its broker starts."},
                   .fix = {.how = CORE_TEXT("core", "Check with all log dirs of each broker, or add its "
                                                    "server.properties if these are all.")}},
                  {.variant = "others-not-sent",
                   .message = {CORE_TEXT("core", "These partitions have no directory on {broker}: {partitions}. If "
                                                 "such a replica is elected, the others delete their records.")},
                   .fix = {.how = CORE_TEXT("core", "Do not start the brokers yet. Ask for these partitions from the "
                                                    "other brokers, and check them together.")}},
                  {.variant = "no-records",
                   .message = {CORE_TEXT_N("core", "%n partitions have no directory on {broker}: {partitions}. The "
                                                   "replicas that are here have no records either."),
                               "%n partition has no directory on {broker}: {partitions}. The replicas that are here "
                               "have no records either."},
                   .fix = {.how = CORE_TEXT("core", "The broker creates the absent directories at startup.")}},
                  {.variant = "empty-folder",
                   .message = {CORE_TEXT("core", "{emptyFolder} is empty, and is named like the log dirs. If a broker "
                                                 "uses it, its replicas there are missing.")},
                   .fix = {.how = CORE_TEXT("core", "Check the mount, and add the output of kafka-topics.sh --describe "
                                                    "to the check.")}}}},
    {.info = {"replica-not-checked", Depth::Walk, CORE_TEXT("core", "A broker's files are not here"),
              CORE_TEXT("core", "The metadata assigns replicas to a broker whose log dir you did not give. If one of "
                                "them is corrupt and becomes the leader, the others can lose records too."),
              "health checks 12"},
     .traits = Trait::LimitsCoverage | Trait::Routine,
     .facts = {{"others", FactKind::Words}, {"copy", FactKind::Name}},
     .text = {.message = {CORE_TEXT("core", "The replicas on {others} were not checked.")},
              .cause = CORE_TEXT("core", "Only some log dirs of the cluster were collected."),
              .effect = BrokerEffect::LeavesIt,
              .fix = {.how = CORE_TEXT("core", "Check the log dirs of all brokers together.")}},
     .variants = {{.variant = "scrubbed",
                   .message = {CORE_TEXT("core", "{copy} was scrubbed, so its records are filler. It is not compared "
                                                 "with the other replicas, and no repair copies from it.")},
                   .fix = {.how = CORE_TEXT("core", "Check with the original log dir of that broker instead.")}}}},
    {.info = {"replica-log-dir-empty", Depth::Walk, CORE_TEXT("core", "Log dir of a broker is empty"),
              CORE_TEXT("core", "The metadata assigns replicas to a broker, but the folder that should be its log dir "
                                "is empty. Its volume is not mounted, or its disk was replaced."),
              "health checks 12"},
     .traits = Trait::ConcernsBroker,
     .facts = {kReplicaBroker,
               {"folder", FactKind::Name, CORE_TEXT("core", "Empty folder")},
               {"erased", FactKind::Words},
               {"partitions", FactKind::Words},
               {"clusterId", FactKind::Name, CORE_TEXT("core", "Cluster ID")}},
     .text =
         {.message = {CORE_TEXT_N("core", "{folder} is empty, and the metadata assigns %n replicas to {broker}."),
                      "{folder} is empty, and the metadata assigns %n replica to {broker}."},
          .cause = CORE_TEXT("core", "The volume is not mounted, or the disk was replaced."),
          .effect = BrokerEffect::LeavesIt,
          .fix =
              {RepairVerb::Propose, false,
               CORE_TEXT("core", "Check the mount. If the data is gone, format the log dir with the cluster ID "
                                 "{clusterId}, and check again before the broker starts.")},
          .consequence = {CORE_TEXT_N("core", "All %n replicas of {broker} are missing, and the broker cannot start."),
                          "The only replica of {broker} is missing, and the broker cannot start."},
          .confirm = {CORE_TEXT("core", "Confirm that the log dir is empty on {broker} too, and that its volume is "
                                        "mounted.")},
          .steps =
              {kHoldEmptyBroker,
               replacingLogDir(
                   {kFormatEmptyDir,
                    "kafka-storage.sh format --cluster-id {clusterId} --config SERVER_PROPERTIES --ignore-formatted"}),
               kCheckFormatted}},
     .variants = {{.variant = "dynamic-quorum",
                   .steps = {kHoldEmptyBroker,
                             replacingLogDir({kFormatEmptyDir,
                                              "kafka-storage.sh format --cluster-id {clusterId} --config "
                                              "SERVER_PROPERTIES --ignore-formatted --no-initial-controllers"}),
                             kCheckFormatted}},
                  {.variant = "last-in-sync",
                   .inService = CORE_TEXT("core", "It was the last in-sync replica, so it is elected as soon as it "
                                                  "starts, and the other replicas truncate to its empty logs."),
                   .traits = Trait::MissingRecords,
                   .consequence = {CORE_TEXT("core", "The log dir of {broker} is empty. Starting that broker erases "
                                                     "{erased} on all replicas.")}},
                  {.variant = "one-disk",
                   .message = kOneDiskEmpty,
                   .effect = BrokerEffect::WillNotStart,
                   .inService = CORE_TEXT("core", "A KRaft node exits if one of its log dirs is not formatted."),
                   .traits = Trait::ComesFirst,
                   .consequence = {CORE_TEXT("core", "A disk of {broker} is empty, so it will not start.")}},
                  {.variant = "one-disk-with-replicas",
                   .consequence = {CORE_TEXT("core", "A disk of {broker} is empty, so it will not start. Before it "
                                                     "does, restore what that disk held: {partitions}.")}},
                  {.variant = "one-disk-zookeeper",
                   .message = kOneDiskEmpty,
                   .consequence = {CORE_TEXT("core", "A disk of {broker} is empty. If that broker starts first, it can "
                                                     "be elected and erase the other replicas.")}},
                  {.variant = "zookeeper",
                   .fix = {RepairVerb::Propose, false,
                           CORE_TEXT("core",
                                     "Check the mount. If the data is gone, start the other brokers first. Start "
                                     "this one only when each of its partitions has a leader.")},
                   .consequence = {CORE_TEXT("core", "The log dir of {broker} is empty. If it starts first, it can be "
                                                     "elected and erase the other replicas.")},
                   .steps = {{.text = CORE_TEXT("core", "Keep {broker} stopped, and start the other brokers."),
                              .kind = StepSpec::Start},
                             {CORE_TEXT("core", "Start {broker} only when this command lists no partition."),
                              "kafka-topics.sh --bootstrap-server HOST:PORT --describe --unavailable-partitions"}}}}},
    {.info = {"replica-behind", Depth::Walk, CORE_TEXT("core", "Replica lags behind"),
              CORE_TEXT("core", "Another broker has newer records of this partition. They are lost if this replica "
                                "becomes leader before it has caught up."),
              "health checks 12"},
     .explains = {kEffectsOnReplicas},
     .facts = {kOtherReplica,
               kReplicaBroker,
               kReplicaLogEnd,
               kMetadataTime,
               {"otherLogEnd", FactKind::LogOffset, CORE_TEXT("core", "Log end offset of the other replica")}},
     .text = {.message = {CORE_TEXT(
                  "core",
                  "This replica lags behind {other}: its log end offset is {logEnd} instead of {otherLogEnd}.")},
              .cause = CORE_TEXT("core", "This broker was out of sync, or was stopped or copied earlier."),
              .effect = BrokerEffect::LeavesIt,
              .inService = CORE_TEXT("core", "This is safe if the replica is not in the ISR. To find out, add the "
                                             "output of kafka-topics.sh --describe to the check."),
              .fix = kRestoreFix,
              .consequence = {CORE_TEXT("core", "If {broker} is elected, {dir} loses its records from offset {logEnd} "
                                                "on.")}},
     .variants = {kDiscardVariant,
                  kUnconfirmedVariant,
                  kElectableVariant,
                  {.variant = "follower",
                   .inService = CORE_TEXT("core", "As a follower, it fetches the missing records from the leader."),
                   .fix = {.how = CORE_TEXT("core", "Nothing to do: it cannot be elected until it has caught up.")},
                   .traits = Trait::Routine},
                  {.variant = "uncommitted",
                   .inService = CORE_TEXT("core", "The files do not show that the missing records were acknowledged, "
                                                  "because they are above every checkpointed high watermark."),
                   .fix = {.how = CORE_TEXT("core", "Nothing to do, unless the hosts lost power. In that case, run "
                                                    "seglens repair on all log dirs to keep these records.")},
                   .traits = Trait::Routine},
                  {.variant = "elected",
                   .cause =
                       CORE_TEXT("core", "It was elected while it was out of sync, and nothing was written since.")},
                  {.variant = "power-loss",
                   .cause = kUncleanEnd,
                   .confirm = {CORE_TEXT("core", "Confirm that the brokers will start from these files. Ignore this "
                                                 "warning if you copied them from brokers that are still running, or "
                                                 "if only the processes were killed and all producers use acks=all.")}},
                  {.variant = "metadata-log",
                   .inService = CORE_TEXT("core", "As a follower, it fetches the missing records from the leader."),
                   .fix = {.how = CORE_TEXT(
                               "core", "Nothing to do: the quorum never elects a voter that lacks committed records.")},
                   .traits = Trait::Routine}}},
    {.info = {"replica-diverged", Depth::Walk, CORE_TEXT("core", "Replicas have diverged"),
              CORE_TEXT("core", "Two brokers have different data for the same partition. What consumers read depends "
                                "on which of them is the leader."),
              "health checks 12"},
     .facts = {kOtherReplica,
               kReplicaBroker,
               kReplicaLogEnd,
               kMetadataTime,
               {"keys", FactKind::Words},
               {"offset", FactKind::LogOffset, CORE_TEXT("core", "First difference")}},
     .text = {.message = {CORE_TEXT("core", "This replica differs from {other} at offset {offset}.")},
              .cause =
                  CORE_TEXT("core", "A leader change before all records were replicated, or an incomplete restore."),
              .effect = BrokerEffect::LeavesIt,
              .fix = {.how = CORE_TEXT("core", "Back up both replicas before starting the brokers. Run seglens compare "
                                               "on them to see which one to keep.")},
              .consequence = {CORE_TEXT("core",
                                        "What consumers read from {dir} depends on which broker is the leader.")}},
     .variants =
         {{.variant = "only-copy",
           .cause = CORE_TEXT("core", "A replica that was out of sync was elected."),
           .inService = CORE_TEXT("core",
                                  "The other replica has a newer leader epoch, so this one will truncate to "
                                  "offset {offset} as its follower."),
           .fix = {RepairVerb::Propose, false,
                   CORE_TEXT("core", "Export the records from offset {offset} on before this broker starts.")},
           .consequence = {CORE_TEXT_N(
                               "core",
                               "Starting {broker} discards the only copy of %n records of {dir} that "
                               "were acknowledged."),
                           "Starting {broker} discards the only copy of %n record of {dir} that was acknowledged."},
           .steps = {kStopStep, kExportTail, kProduceAgain}},
          {.variant = "only-copy-unconfirmed",
           .cause = CORE_TEXT("core", "The leader failed, and the topic allows unclean elections."),
           .consequence =
               {CORE_TEXT_N(
                    "core",
                    "Starting {broker} discards the only copy of %n records of {dir} that may have been acknowledged."),
                "Starting {broker} discards the only copy of %n record of {dir} that may have been acknowledged."}},
          kDiscardVariant,
          kUnconfirmedVariant,
          kElectableVariant,
          {.variant = "follow",
           .cause = CORE_TEXT("core", "This replica missed an election, or was restored from an old copy."),
           .fix = {RepairVerb::Restore, false,
                   CORE_TEXT("core", "Replace the end of this replica with the records of the newer leader epoch."),
                   CORE_TEXT("core", "The records that only {broker} has, from offset {offset} on.")},
           .steps = {kStopStep, kExportTail, kRepairStep, kCheckStep, kProduceAgain}},
          {.variant = "deleted-keys",
           .message = {CORE_TEXT("core", "This replica has {keys} that the other replicas have deleted.")},
           .cause =
               CORE_TEXT("core", "It was away for longer than delete.retention.ms, or was restored from an old copy."),
           .inService = CORE_TEXT("core", "The others have removed the tombstones, so replication never repairs this."),
           .fix = kReplaceWholeFix,
           .consequence = {CORE_TEXT("core", "Deleted keys of {dir} reappear while {broker} is the leader.")}},
          {.variant = "disputed-keys",
           .message = {CORE_TEXT("core", "This replica has {keys} that {other} lacks.")},
           .cause = CORE_TEXT("core", "Either this replica missed their tombstones, or the other one lost records. "
                                      "The files do not show which."),
           .fix = {RepairVerb::Propose, false,
                   CORE_TEXT("core", "Back up both replicas. Check again with the log dir of a third replica, or ask "
                                     "the topic's owner whether these keys were deleted.")}},
          {.variant = "uncommitted",
           .cause = CORE_TEXT("core", "The leader changed before these records were replicated."),
           .inService = CORE_TEXT("core", "This replica will truncate to offset {offset} as a follower."),
           .fix = {.how =
                       CORE_TEXT("core",
                                 "These records are above its high watermark, so at most producers with acks=1 had "
                                 "them acknowledged. To keep them, export them with seglens records --from {offset}.")},
           .traits = Trait::Routine},
          {.variant = "topic-id",
           .message = {CORE_TEXT("core", "This replica and {other} have different topic IDs.")},
           .cause = CORE_TEXT("core", "The topic was deleted and created again while one of the brokers was down."),
           .fix = {.how = CORE_TEXT("core", "Find the current topic ID with kafka-topics.sh --describe. Back "
                                            "up the other replica if you need its records.")}}}},
};

} // namespace

std::span<const CheckRow> replicaRows()
{
    return kReplicaRows;
}

} // namespace core
