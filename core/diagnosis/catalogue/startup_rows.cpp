// Catalogue rows of what a node reads at startup besides its partitions.
// core/diagnosis/dirs/node_check.cpp raises most of them, some from the faults that core/broker/startup/start_node.cpp
// finds. The others come from these files in core/diagnosis:
//   kraft-topics-lost            replicas/metadata_findings.cpp
//   kraft-metadata-reset         node_check.cpp, and also adoption/lost_metadata.cpp and its callers
//   kraft-quorum-state-missing   last_quorum_leader.cpp
//   meta-invalid                 dirs/across_dirs_check.cpp, broker_agreement.cpp
//   dir-left-behind              check_log_dir.cpp

#include "core/broker/startup/start_node.h"
#include "core/diagnosis/catalogue/adoption_rows.h"
#include "core/diagnosis/catalogue/check_row.h"

namespace core {

namespace {

constexpr const char* kNodeSection = "health checks 10";
constexpr const char* kReplaceBootstrap =
    TR("Restore bootstrap.checkpoint, or move it out of the log directory if the metadata log has "
       "records. Only an empty metadata log needs the file.");

constexpr const char* kMoveDeleteDirsOut =
    TR("Move {file} and any other -delete directory out of the log directory. The broker was about to "
       "remove them.");

constexpr FixSpec kRaiseMetadataVersion{
    RepairVerb::Propose, false,
    TR("Start Kafka 3.9, raise metadata.version with kafka-features.sh, and then upgrade.")};
constexpr StepList kRaiseMetadataVersionSteps{{TR("Run all nodes with one Kafka version from 3.3 to 3.9.")},
                                              {TR("Raise metadata.version. This cannot be undone."),
                                               "kafka-features.sh --bootstrap-server HOST:PORT upgrade --metadata 3.3"},
                                              kCheckStep};

constexpr const char* kSwitchedToKraft = TR("The settings or the image were changed to KRaft without a migration.");
constexpr const char* kStayWithZooKeeper =
    TR("Go back to the earlier Kafka version and settings: {brokerId}, zookeeper.connect, and no "
       "process.roles. The topics are still in ZooKeeper.");
constexpr StepSpec kMigrateOrAdopt{
    TR("To switch to KRaft, follow Kafka's migration procedure with Kafka 3.9. If the ZooKeeper data is "
       "gone, a new cluster can adopt the records: see seglens explain adoption.")};

constexpr StepSpec kHoldAllNodes{.text = TR("Do not start any node, and back up all log directories."),
                                 .kind = StepSpec::Hold};

constexpr const char* kOtherVotersFirst =
    TR("Start the other voters first. Once they have elected a leader, start node {node}. If it still "
       "exits with an IllegalStateException, start it again.");

constexpr const char* kRemoveController =
    "kafka-metadata-quorum.sh --bootstrap-server HOST:PORT remove-controller --controller-id {node} "
    "--controller-directory-id={voterDirectoryId}";
constexpr StepSpec kAddController{
    TR("On that controller, use its own settings to add it back to the quorum."),
    "kafka-metadata-quorum.sh --bootstrap-server HOST:PORT --command-config SERVER_PROPERTIES add-controller", "",
    StepSpec::OnCluster};
constexpr StepSpec kConfirmVoter{TR("Confirm that the controller is listed under CurrentVoters."),
                                 "kafka-metadata-quorum.sh --bootstrap-server HOST:PORT describe --status", "",
                                 StepSpec::OnCluster};

constexpr StepSpec kHoldLostQuorum{
    .text = TR("Stop all nodes, or keep them stopped. No leader is elected until a majority of the "
               "controllers has its old directory IDs."),
    .kind = StepSpec::Hold};
constexpr const char* kRestoreVoterFirst =
    TR("Do not edit meta.properties yet. Once the metadata logs are restored, the next answer for all "
       "nodes has the commands for the old directory IDs.");
constexpr const char* kGiveVoterItsId =
    TR("On controller {node}, give the voter's old directory.id to the log directory with the "
       "metadata log, and to no other. The JSON of a check on that host names the ID.");

CORE_TABLE CheckRow kStartupRows[] = {
    {.info = {"kraft-metadata-version", Depth::Glance, TR("Unsupported metadata.version"),
              TR("Each Kafka version supports a range of metadata.version levels. Once the level has "
                 "been raised, older versions cannot run in the cluster."),
              kNodeSection},
     .traits = Trait::OfOneStartup,
     .facts = {{"level", FactKind::Number, TR("Feature level")},
               {"limit", FactKind::Number, TR("Nearest supported level")},
               {"release", FactKind::Name},
               {"feature", FactKind::Name},
               {"neededRelease", FactKind::Name}},
     .text = {.message = {kLevelTooNew},
              .cause = TR("Kafka was downgraded after metadata.version had been raised."),
              .effect = BrokerEffect::WillNotStart,
              .fix = {RepairVerb::Propose, false,
                      TR("Go back to Kafka {neededRelease} or newer. Do not delete or reformat the metadata log.")},
              .consequence = {TR("Kafka {release} will not start with this cluster metadata.")}},
     .variants =
         {// metadata.version is above the newest level that this Kafka version supports.
          {.variant = "unknown-level",
           .cause = TR("A newer Kafka version wrote the log, or unstable feature versions were enabled."),
           .fix = {RepairVerb::Propose, false,
                   TR("Run the Kafka version and settings that wrote this log. Do not delete or reformat it.")}},
          // An enabled feature needs a newer Kafka version.
          {.variant = "feature",
           .title = TR("Unsupported feature level"),
           .message = {kFeatureTooNew},
           .cause = TR("Kafka was downgraded after the feature had been enabled.")},
          // The feature was lowered again, but the node still replays the record that had raised it.
          {.variant = "replayed",
           .title = TR("Unsupported feature level"),
           .message = {kFeatureReplayed},
           .cause = TR("Kafka was downgraded before a snapshot had replaced the earlier records."),
           .fix = {RepairVerb::Propose, false,
                   TR("Run Kafka {neededRelease} or newer until every controller has written a new "
                      "snapshot, and only then downgrade. A lower "
                      "metadata.log.max.snapshot.interval.ms makes that happen sooner.")},
           .consequence = {TR("The controller does not start with Kafka {release}.")}},
          // The log has no metadata.version, and this Kafka version requires one.
          {.variant = "missing",
           .message = {kLevelMissing},
           .cause = TR("Kafka 3.2 or older wrote the metadata log."),
           .fix = kRaiseMetadataVersion,
           .consequence = {TR("The node does not start with Kafka {release}.")},
           .steps = kRaiseMetadataVersionSteps},
          // metadata.version is below the oldest level that this Kafka version supports.
          {.variant = "too-old",
           .message = {kLevelTooOld},
           .cause = TR("Kafka was upgraded without raising metadata.version first."),
           .fix = kRaiseMetadataVersion,
           .steps = kRaiseMetadataVersionSteps},
          // The unsupported level is that of bootstrap.checkpoint.
          {.variant = "bootstrap",
           .message = {kBootstrapLevelUnknown},
           .cause = TR("Another Kafka version formatted the storage."),
           .fix = {RepairVerb::Propose, false, kReplaceBootstrap}}}},
    {.info = {"kraft-duplicate-topic", Depth::Glance, TR("Contradictory metadata log"),
              TR("The metadata log creates a topic twice with different IDs. Since Kafka 3.6, a "
                 "controller stops at the second of these records every time it starts."),
              kNodeSection},
     .facts = {{"topic", FactKind::Name},
               {"offset", FactKind::LogOffset},
               {"firstOffset", FactKind::LogOffset},
               {"firstLeader"},
               {"leader"},
               {"keep"},
               {"wipe"},
               {"firstTopicId", FactKind::Name, TR("First topic ID")},
               {"topicId", FactKind::Name, TR("Second topic ID")}},
     .text = {.message = {kDuplicateTopicRecord},
              .cause = TR("The controllers were formatted or started as separate quorums, and joined later."),
              .effect = BrokerEffect::WillNotStart,
              .fix = {RepairVerb::Propose, false,
                      TR("Back up all nodes. Keep the metadata log of a controller whose only ID for "
                         "{topic} matches partition.metadata, and let the other nodes fetch it. Never wipe "
                         "all copies.")},
              .consequence = {TR("The node will not start, because its metadata log creates topic {topic} twice.")}},
     .variants =
         {{.variant = "two-leaders",
           .message = {TR(
               "Two quorums wrote the metadata log: the TopicRecord at offset {offset} (leader {leader}) contradicts "
               "the one at offset {firstOffset} (leader {firstLeader}), giving {topic} a different ID.")}},
          // Added to "two-leaders" if this node has partitions with only one of the two topic IDs.
          {.variant = "side-known",
           .fix = {RepairVerb::Propose, false,
                   TR("Back up all nodes. Restore a metadata log written only by controller "
                      "{keep}'s quorum, which matches these partitions. Then wipe controller "
                      "{wipe}'s, and every mixed copy. Topics created only under controller {wipe} "
                      "are lost.")}}}},
    {.info = {"kraft-file-corrupt", Depth::Glance, TR("Corrupt KRaft file"),
              TR("A KRaft node reads its newest snapshot, quorum-state and bootstrap.checkpoint before "
                 "it loads any partition. It does not fall back to an older snapshot."),
              kNodeSection},
     .facts = {{"name", FactKind::Name}, {"topicId", FactKind::Name}},
     .text =
         {.message = {kNodeFileCorrupt},
          .effect = BrokerEffect::WillNotStart,
          .fix =
              {RepairVerb::Propose, false,
               TR("Restore the snapshot. Move it out of the log directory only if the metadata log starts at offset 0 "
                  "or an older snapshot reaches the log start offset. Never reformat a single controller.")}},
     .variants =
         {// The corrupt file is bootstrap.checkpoint.
          {.variant = "bootstrap", .fix = {RepairVerb::Propose, false, kReplaceBootstrap}},
          {.variant = "quorum-state",
           .fix = orIfAlone(
               {RepairVerb::Propose, false,
                TR("Move quorum-state out of the log directory, and the node will recreate it. On a controller this "
                   "erases its recorded vote, so if there are other controllers, let them elect a leader first.")},
               TR("Move quorum-state out of the log directory, and the node will recreate it."))},
          // partition.metadata of the metadata log has the wrong topic ID.
          {.variant = "topic-id",
           .message = {kMetadataTopicIdWrong},
           .fix = {RepairVerb::Propose, false,
                   TR("Move this partition.metadata file out of the log directory, and the node will recreate it.")}}}},
    {.info = {"kraft-voters-changed", Depth::Glance, TR("Voters differ from the stored ones"),
              TR("Up to Kafka 3.7, a KRaft node starts only if controller.quorum.voters has the same "
                 "node IDs as its quorum-state file. Later versions do not compare them."),
              kNodeSection},
     .facts = {{"configured", FactKind::Name}, {"stored", FactKind::Name}, {"release", FactKind::Name}},
     .text = {.message = {kVotersDiffer},
              .cause = TR("Controllers were added or removed in the settings, as when a Helm chart is "
                          "scaled. A static quorum cannot change its voters."),
              .effect = BrokerEffect::WillNotStart,
              .fix = {RepairVerb::Propose, false,
                      TR("Set controller.quorum.voters back to the stored IDs, and add new nodes only "
                         "as brokers. Do not delete quorum-state: new, empty voters could then outvote "
                         "this node and erase the metadata.")},
              .consequence = {TR("The broker will not start, because controller.quorum.voters differs "
                                 "from the stored voters.")}}},
    {.info = {"kraft-log-gap", Depth::Glance, TR("Gap in the metadata log"),
              TR("A KRaft node replays its metadata log starting from the newest snapshot. Later "
                 "records depend on earlier ones, so none may be missing."),
              kNodeSection},
     .traits = Trait::HealedByQuorum,
     .explains = {{Explains::SamePartition, {Trait::OffsetGap}}},
     .facts = {{"offset", FactKind::LogOffset, TR("First missing offset")}},
     .text = {.message = {kMetadataLogGap}, .effect = BrokerEffect::WillNotStart, .fix = kMetadataGapFix}},
    {.info = {"kraft-topics-lost", Depth::Walk, TR("Metadata log is corrupt on all voters"),
              TR("Log recovery truncates the metadata log at its first corrupt batch. If no voter has "
                 "that batch intact, the cluster forgets all topics that were created later."),
              kNodeSection},
     .traits = Trait::ComesFirst | Trait::ConcernsBroker | Trait::BeyondPrediction,
     .facts = {{"offset", FactKind::LogOffset, TR("First missing offset")},
               {"topicCount", FactKind::Count, TR("Topics")},
               {"topics", FactKind::Words}},
     .text = {.message = {TR("Offset {offset} of the metadata log is not intact on any voter, and the "
                             "log is truncated there at startup.")},
              .effect = BrokerEffect::MakesWorse,
              .inService = TR("The broker renames these partitions to -stray. Kafka 3.6 and older delete them."),
              .fix = {RepairVerb::Propose, false,
                      TR("Do not start any node. Restore the metadata log from a backup, or let a new "
                         "cluster adopt the records: see seglens explain adoption.")},
              .consequence = {TR_N("If the cluster starts now, %n topics disappear: {topics}."),
                              "If the cluster starts now, %n topic disappears: {topics}."},
              .steps = {kHoldAllNodes,
                        {TR("If a backup or a broker that is not in this check has an intact "
                            "__cluster_metadata-0, add its log directory and check again.")},
                        {TR("Otherwise a new cluster can adopt the records, which are still in the "
                            "partition directories."),
                         "seglens explain adoption"}}},
     .variants = {{.variant = "flipped-bit",
                   .fix = {RepairVerb::Propose, false,
                           TR("Do not start any node. A single flipped bit explains the "
                              "corruption, and a repair with the option --restore-bits flips it "
                              "back.")},
                   .steps = {kHoldAllNodes,
                             {TR("A single flipped bit explains the corruption. Flip it back."),
                              "seglens repair {dirPath} --restore-bits"},
                             kCheckStep}}}},
    {.info = {"kraft-metadata-unknown", Depth::Glance, TR("Metadata that Seglens does not recognise"),
              TR("A newer Kafka version or another distribution wrote the metadata log. Seglens checks "
                 "the files using the metadata that it can read, and does not predict the startup."),
              kNodeSection},
     .traits = Trait::Unsettled | Trait::LimitsCoverage | Trait::ConcernsBroker | Trait::BeyondPrediction,
     .facts = {{"reason", FactKind::Words}},
     .text = {.message = {TR("{reason}")},
              .effect = BrokerEffect::LeavesIt,
              .fix = {.how = TR("Use a newer Seglens. To learn whether an older Kafka can start with "
                                "these files, specify its version with --release.")}}},
    {.info = {"kraft-record-unknown", Depth::Glance, TR("Unknown record in the metadata log"),
              TR("A KRaft node exits when it replays a metadata record of a type that its Kafka version "
                 "does not know. A newer version wrote the record, or it is corrupt."),
              kNodeSection},
     .traits = Trait::OfOneStartup,
     .facts = {{"type", FactKind::Number, TR("Record type")}, {"release", FactKind::Name}},
     .text = {.message = {kUnknownRecordType},
              .cause = TR("A newer Kafka version wrote the record."),
              .effect = BrokerEffect::WillNotStart,
              .fix = {RepairVerb::Propose, false,
                      TR("Run the Kafka version and settings that wrote this log. Do not delete or reformat it.")},
              .consequence = {TR("Kafka {release} will not start with this cluster metadata.")}}},
    {.info = {"kraft-log-missing", Depth::Glance, TR("Files of the metadata log are missing"),
              TR("The .log files of __cluster_metadata-0 hold the cluster's topics and settings. Without "
                 "them the node knows only what is in its newest snapshot, if it has one."),
              kNodeSection},
     .traits = Trait::ConcernsBroker,
     .explains = {{Explains::SamePartition, {Trait::Snapshot | Trait::BeyondLogEnd, "idx-orphan kraft-log-behind-hw"}},
                  {Explains::SameLogDir, {Trait::ForeignTopicId, "kraft-metadata-reset startup-stray"}}},
     .facts = {{"move", FactKind::Name},
               {"newClusterId", FactKind::Name},
               {"check", FactKind::Name},
               {"snapshotOffset", FactKind::LogOffset}},
     .text = {.message = {TR("__cluster_metadata-0 has indexes or producer snapshots, but no .log file.")},
              .effect = BrokerEffect::MakesWorse,
              .inService = TR("Unless other controllers have the metadata, the node forgets its topics. "
                              "It stops serving their partitions, and can delete them."),
              .fix =
                  orIfAlone({RepairVerb::Propose, false,
                             TR("If the .log files are missing on the node too, restore them from a backup. "
                                "Without one, this node may start only while other controllers that have the "
                                "metadata are running.")},
                            TR("This node is the only voter. Restore the old __cluster_metadata-0 before it starts.")),
              .consequence = {TR("The files of the metadata log are missing, so this node no longer "
                                 "knows its topics.")}},
     .variants = {kBeginAdoption,
                  {.variant = "after-snapshot",
                   .message = {TR("__cluster_metadata-0 has no .log file. The node starts from its "
                                  "snapshot at offset {snapshotOffset}, and keeps the topics in it.")},
                   .inService = TR("Unless other controllers have the later changes, the node stops serving the "
                                   "topics and partitions that were created after the snapshot."),
                   .fix = orIfAlone({RepairVerb::Propose, false,
                                     TR("If the node itself lacks the .log files, restore them from a backup. Without "
                                        "one, it must not start before the other controllers. Keep the snapshot, and "
                                        "never empty or reformat a single controller.")},
                                    TR("Keep the snapshot, and never empty or reformat this controller, which is the "
                                       "only voter. Restore the missing segments from a backup if you have one.")),
                   .traits = Trait::MissingRecords,
                   .consequence = {TR("This node has lost the metadata changes at or after offset {snapshotOffset}.")}},
                  // There are several partitions, and none has a .log file (check_log_dir.cpp).
                  {.variant = "no-logs-at-all",
                   .consequence = {TR("No partition here has a .log file: they were left out of the "
                                      "copy, or deleted.")}}}},
    {.info = {"kraft-metadata-reset", Depth::Glance, TR("Metadata log is newer than the data"),
              TR("A topic exists only as long as it is in the metadata log. If the metadata log is "
                 "replaced, the broker treats every existing partition as a stray."),
              kNodeSection},
     .traits = Trait::ConcernsBroker,
     .explains = {{Explains::SameLogDir, {Trait::ForeignTopicId, "pmeta-missing dir-stray startup-stray"}}},
     .facts = {{"move", FactKind::Name},
               {"newClusterId", FactKind::Name},
               {"check", FactKind::Name},
               {"node", FactKind::Number},
               {"brokerId", FactKind::Words},
               {"source", FactKind::Name},
               {"created", FactKind::Time},
               {"age", FactKind::Duration},
               {"topics", FactKind::Count}},
     .text =
         {.message = {TR_N("The metadata log was created at {created} ({age} ago), and does not include "
                           "%n older partitions found here. Topics in the metadata: {topics}."),
                      "The metadata log was created at {created} ({age} ago), and does not include %n older partition "
                      "found here. Topics in the metadata: {topics}."},
          .cause = TR("The storage was reformatted, or the metadata log was not on a persistent volume."),
          .effect = BrokerEffect::MakesWorse,
          .inService = TR("The broker renames these partitions to -stray. Kafka 3.6 and older delete them."),
          .fix = {RepairVerb::Propose, false,
                  TR("Do not start the broker. Restore the old __cluster_metadata-0 and its "
                     "meta.properties. Without a backup, copy the partitions to a safe place first.")},
          .consequence =
              {TR_N("If the broker starts with this metadata log, it stops serving %n partitions and can delete them."),
               "If the broker starts with this metadata log, it stops serving %n partition and can delete it."}},
     .variants = {kBeginAdoption,
                  {.variant = "empty",
                   .message = {TR_N("The metadata log is empty, but there are %n partitions with records here."),
                               "The metadata log is empty, but there is %n partition with records here."},
                   .fix = orIfAlone(
                       {RepairVerb::Propose, false,
                        TR("This node may start only if other controllers still have the metadata. Otherwise "
                           "restore the old __cluster_metadata-0 first.")},
                       TR("This node is the only voter. Restore the old __cluster_metadata-0 before it starts."))},
                  // The broker has already renamed all the old partitions to -stray.
                  {.variant = "set-aside",
                   .fix = fixByRemoval(
                       {RepairVerb::Propose, false,
                        TR("With the broker stopped, restore the old __cluster_metadata-0 and its meta.properties. "
                           "Keep "
                           "the -stray directories: move new directories of their partitions out of the log directory, "
                           "and only then rename them back to TOPIC-PARTITION.")})},
                  {.variant = "controllers-empty",
                   .title = TR("The controllers have lost the metadata"),
                   .message = {TR("The controllers started a new metadata log at {created}. Only the brokers' "
                                  "copies, such as {source}, still have the topics.")},
                   .fix = {RepairVerb::Propose, false,
                           TR("Stop all nodes, and copy a broker's metadata log to the controllers.")},
                   .traits = Trait::ComesFirst,
                   .consequence = {TR(
                       "All topics will be lost. A broker that joins these controllers stops serving its "
                       "partitions, and can overwrite the last copy of the metadata.")},
                   .steps = {{TR("Stop all brokers and controllers, or keep them stopped.")},
                             replacingLogDir(
                                 {TR("On every controller, move the new metadata log aside and put this copy in its "
                                     "place."),
                                  "{move}",
                                  TR("Everything that was created since {created}, and any recent changes that this "
                                     "broker had not fetched.")}),
                             kCheckStep,
                             {.text = TR("Start the controllers, followed by the brokers."), .kind = StepSpec::Start}}},
                  // Applied over "controllers-empty" if the broker's copy cannot restore the controllers.
                  {.variant = "copy-unfit",
                   .message = {TR("The controllers began a new metadata log at {created}. {source} cannot "
                                  "replace it, because it is corrupt or already has records of the new log.")},
                   .fix = {RepairVerb::Propose, false,
                           TR("Stop all nodes, and keep every partition directory, including -stray directories. Check "
                              "again with a controller's backup, or with a broker that has stayed down. If you have "
                              "neither, see seglens explain adoption.")},
                   .consequence = {TR(
                       "All topics are gone from the metadata, so the brokers stop serving their partitions.")}},
                  // The next startup would rename the partitions to -stray.
                  {.variant = "zookeeper",
                   .title = TR("Log directory from ZooKeeper mode, settings for KRaft"),
                   .message = {TR("{source} sets process.roles, but broker {node} wrote this log directory in "
                                  "ZooKeeper mode, and its topics are not in any KRaft metadata.")},
                   .cause = kSwitchedToKraft,
                   .fix = {RepairVerb::Propose, false, kStayWithZooKeeper},
                   .traits = Trait::ComesFirst,
                   .consequence =
                       {TR_N("Starting in KRaft mode loses all topics: the broker stops serving %n partitions "
                             "and can delete them."),
                        "Starting in KRaft mode loses all topics: the broker stops serving %n partition and can delete "
                        "it."},
                   .steps =
                       {kStopStep,
                        {TR("Do not start the broker in KRaft mode, not even with node.id={node}.")},
                        {kStayWithZooKeeper},
                        kMigrateOrAdopt,
                        kCheckStep}},
                  // A startup has already renamed the partitions to -stray.
                  {.variant = "zookeeper-set-aside",
                   .title = TR("Log directory from ZooKeeper mode was started with KRaft"),
                   .message = {TR("Broker {node} wrote this log directory in ZooKeeper mode, and was then "
                                  "started with KRaft metadata that contains none of its topics.")},
                   .cause = kSwitchedToKraft,
                   .inService = TR("The broker keeps these directories, but does not serve them."),
                   .fix = fixByStart(
                       {RepairVerb::Propose, false,
                        TR("Keep the -stray directories, rename them back, and start the broker in ZooKeeper "
                           "mode again.")}),
                   .traits = Trait::ComesFirst,
                   .consequence =
                       {TR_N("All topics disappeared when the broker started in KRaft mode. The "
                             "records of %n partitions are still in -stray directories."),
                        "All topics disappeared when the broker started in KRaft mode. The records of %n partition "
                        "are still in a -stray directory."},
                   .steps =
                       {
                           kStopStep,
                           movingOut(MovedOut::BesideStrays,
                                     {TR("Move aside everything that KRaft created, and rename the -stray directories "
                                         "back. Do the "
                                         "same on every broker. Records that kafka-delete-records had hidden can "
                                         "reappear."),
                                      "{move}"}),
                           {kStayWithZooKeeper},
                           kMigrateOrAdopt,
                           kCheckStep}}}},
    {.info = {"kraft-log-dir-replaced", Depth::Glance, TR("Replicas are on a new disk"),
              TR("The metadata assigns the replicas to a log directory that the broker no longer has. If the "
                 "broker is their last known leader, the controller does not elect it when it first starts."),
              kNodeSection},
     .facts = {{"node"}},
     .text = {.message = {TR("Broker {node} has a new directory ID, so partitions can stay without a "
                             "leader after its first startup.")},
              .cause = TR("The disk was replaced or reformatted."),
              .effect = BrokerEffect::LeavesIt,
              .fix = fixByStart({.how = TR("If partitions have no leader, restart broker {node} once.")})}},
    {.info = {"kraft-quorum-state-missing", Depth::Glance, TR("Last quorum leader lost its election state"),
              TR("The other voters may still regard this node as their leader. If the node learns this "
                 "before they have elected a new leader, it exits with an IllegalStateException."),
              kNodeSection},
     .facts = {{"node"}, {"epoch"}},
     .text = {.message = {TR("Node {node} was the last leader of the metadata quorum, but has no quorum-state file.")},
              .effect = BrokerEffect::LeavesIt,
              .fix = {.how = kOtherVotersFirst},
              .consequence = {TR("Node {node} can fail to start if it starts before the other voters.")},
              .steps = {{.text = TR("Start the other voters first. Once they have elected a leader, start "
                                    "node {node}. If it still exits with an IllegalStateException, start it "
                                    "again. This command shows whether there is a leader."),
                         .command = "kafka-metadata-quorum.sh --bootstrap-server HOST:PORT describe --status",
                         .kind = StepSpec::Start}}},
     .variants = {{.variant = "outdated",
                   .message = {TR("Node {node} was the last leader of the metadata quorum, but its "
                                  "quorum-state file is from the earlier epoch {epoch}.")},
                   .cause = TR("The log directory was restored from an old backup.")}}},
    {.info = {"kraft-voter-replaced", Depth::Glance, TR("Controller is no longer a voter"),
              TR("A dynamic quorum identifies a voter by node ID and directory ID. If its directory ID "
                 "changes, the controller is only an observer."),
              kNodeSection},
     .facts = {{"node", FactKind::Number, TR("Node ID")},
               {"directoryId", FactKind::Name},
               {"voterDirectoryId", FactKind::Name, TR("Directory ID in the quorum")},
               {"edit", FactKind::Name}},
     .text =
         {.message = {TR("Voter {node} has directory ID {voterDirectoryId} in the quorum, but "
                         "meta.properties has {directoryId}.")},
          .cause = TR("The disk was replaced or reformatted."),
          .effect = BrokerEffect::LeavesIt,
          .inService = TR("The controller runs as an observer, so the quorum has one vote fewer."),
          .fix =
              {RepairVerb::Propose, false,
               TR("Use kafka-metadata-quorum.sh: remove-controller with the old directory ID, then add-controller.")},
          .consequence = {TR("The quorum has lost the vote of controller {node}.")},
          .steps = {startingBroker({TR("Start the controller, and remove its old directory ID from the quorum."),
                                    kRemoveController, "", StepSpec::OnCluster}),
                    kAddController, kConfirmVoter}},
     .variants =
         {// Too few of the other voters are in the case.
          {.variant = "majority-unknown",
           .steps = {startingBroker({TR("Start the controller, and remove its old directory ID from the quorum. "
                                        "That needs a majority of the voters running with their old disks."),
                                     kRemoveController, "", StepSpec::OnCluster}),
                     kAddController, kConfirmVoter}},
          // One of the next two variants can follow this one.
          {.variant = "no-majority",
           .message = {TR("Voter {node} no longer has the directory ID by which the quorum knows it, "
                          "and the remaining voters are no majority.")},
           .inService = TR("The quorum cannot elect a leader without this voter, so no broker becomes ready."),
           .fix = {RepairVerb::Propose, false, kGiveVoterItsId},
           .traits = Trait::ConcernsBroker,
           .consequence = {TR("The controllers cannot elect a leader, so no broker becomes ready.")},
           .steps = {kHoldLostQuorum, replacingLogDir({kGiveVoterItsId}), kCheckStep}},
          {.variant = "restore-first",
           .fix = {RepairVerb::Propose, false, kRestoreVoterFirst},
           .steps = {kHoldLostQuorum, {kRestoreVoterFirst}, kCheckStep}},
          {.variant = "write-back",
           .fix =
               {RepairVerb::Propose, false,
                TR("If this is the complete metadata log of the voter, set directory.id back to {voterDirectoryId}.")},
           .steps = {kHoldLostQuorum,
                     replacingLogDir(
                         {TR("Write the old directory ID of controller {node} back. Metadata changes that only "
                             "the old disks had stay lost, and those disks must never be used again."),
                          "sed -i {edit} {filePath}"}),
                     kCheckStep}}}},
    {.info = {"kraft-old-registration", Depth::Glance, TR("Old registration blocks an upgrade"),
              TR("metadata.version can be raised only to a level that all registered nodes support. A "
                 "node stays registered after it is shut down."),
              kNodeSection},
     .facts = {{"node"}, {"level"}, {"newestLevel"}},
     .text = {.message = {TR("Node {node} is registered with metadata.version up to {level}, which blocks "
                             "an upgrade to {newestLevel}.")},
              .effect = BrokerEffect::LeavesIt,
              .inService = TR("The controller rejects a higher metadata.version."),
              .fix = {RepairVerb::Propose, false,
                      TR("Upgrade broker {node}. If it was permanently removed, unregister it.")},
              .consequence = {TR("Node {node} prevents metadata.version from being raised to {newestLevel}.")},
              .steps = {{TR("Upgrade broker {node}. If it was permanently removed, unregister it."),
                         "kafka-cluster.sh unregister --bootstrap-server HOST:PORT --id {node}"},
                        kCheckStep}},
     .variants =
         {// The registration is that of a controller, not of a broker.
          {.variant = "controller",
           .fix = fixByStart({RepairVerb::Propose, false,
                              TR("Start controller {node} with the new Kafka version, so that it registers again.")})},
          // The same, but the controller is no voter, and this Kafka version can unregister it.
          {.variant = "former-controller",
           .fix = {RepairVerb::Propose, false,
                   TR("Upgrade controller {node}. If it was permanently removed, unregister it.")},
           .steps = {{TR("Upgrade controller {node}. If it was permanently removed, unregister it."),
                      "kafka-cluster.sh unregister-controller --bootstrap-server HOST:PORT --id {node}"},
                     kCheckStep}}}},
    {.info = {"meta-invalid", Depth::Glance, TR("Invalid meta.properties"),
              TR("A KRaft node validates meta.properties in all its log directories before it loads any "
                 "log. An invalid file stops the node or takes that log directory offline."),
              kNodeSection},
     .traits = Trait::DecidedByPrediction,
     .text = {.message = {TR("This Kafka version rejects the log directory's meta.properties.")},
              .effect = BrokerEffect::WillNotStart,
              .fix = {RepairVerb::Propose, false,
                      TR("Correct or restore the file. Never reformat a log directory that contains data.")}},
     .variants =
         {// meta.properties is blank.
          {.variant = "empty",
           .message = {kBlankMeta},
           .fix = {RepairVerb::Propose, false,
                   TR("For KRaft, write version=1, this node's node.id and the other nodes' cluster.id "
                      "into the file. For ZooKeeper, delete it, and set the old broker.id and "
                      "broker.id.generation.enable=false. Never reformat a log directory that contains "
                      "data.")}},
          // Added to "empty" in ZooKeeper mode, for the Kafka versions that rewrite a blank file.
          {.variant = "rewritten",
           .effect = BrokerEffect::Repairs,
           .inService = TR("In ZooKeeper mode the broker rewrites the file at startup."),
           .fix = {.how = TR("Make sure that broker.id is set to the broker's old ID. With a newly "
                             "generated ID, the broker would not serve these partitions. An ID above "
                             "1000 also needs broker.id.generation.enable=false.")}}}},
    {.info = {"dir-left-behind", Depth::Glance, TR("Log directory of an earlier setup"),
              TR("A broker reads only the directories in log.dirs. When that setting changes, the "
                 "broker starts with no data, and its earlier data stays on the disk unused."),
              kNodeSection},
     .facts = {{"earlier", FactKind::Name},
               {"inner", FactKind::Name},
               {"used", FactKind::Name},
               {"where", FactKind::Words},
               {"strandedOffsets", FactKind::Count, TR("Stranded offsets")},
               {"settings", FactKind::Words},
               {"current", FactKind::Name, TR("Newer log dir")},
               {"partitions", FactKind::Count, TR("Partitions")}},
     .text = {.message = {TR("{earlier} and {current} have the same node ID, but different metadata "
                             "logs. The one in {current} is newer.")},
              .cause = TR("The cluster was set up again in other directories."),
              .inService = TR("A broker that uses the newer directory does not read these files."),
              .fix = {.how = TR("Never list both directories in log.dirs, and do not copy topic IDs between them.")},
              .consequence = {TR("{earlier} is probably left over from an earlier cluster.")},
              .confirm = {TR("Confirm that the broker has last used {current}.")}},
     .variants =
         {{.variant = "not-in-log-dirs",
           .message = {TR(
               "log.dirs is {used}. The topics in {earlier} are empty, or are also in a log "
               "directory that is in use.")},
           .cause = TR("The data was copied to a new log directory, and the old one was kept."),
           .fix = {.how = TR("Do not add {earlier} to log.dirs: a broker does not start with two "
                             "directories for one partition.")},
           .consequence = {TR("The broker no longer uses {earlier}.")},
           .confirm = {""}},
          // Added to "not-in-log-dirs".
          {.variant = "not-compared",
           .message = {TR(
               "log.dirs is {used}. The files do not show whether only {earlier} has records of {where}, so keep it.")},
           .cause = TR("log.dirs or a mount was changed.")},
          {.variant = "stranded",
           .title = TR("The broker does not use this log directory"),
           .message = {TR("log.dirs is {used}, so the broker does not open {earlier}. The records are still there.")},
           .cause = TR("log.dirs or a mount was changed, and the data was not moved along."),
           .inService = TR("Consumers cannot read them."),
           .fix = {RepairVerb::Propose, false, TR("Keep {earlier}, and follow the steps of the check.")},
           .consequence =
               {TR_N("Up to %n records of {where} are stranded in a log directory that the broker does not use."),
                "%n record of {where} is stranded in a log directory that the broker does not use."},
           .confirm = {""}},
          // These two are added to "stranded".
          {.variant = "offsets-reused",
           .message = {TR("log.dirs is {used}, so the broker does not open {earlier}. The records are still there, but "
                          "others now have the same offsets, so the logs cannot be merged.")}},
          {.variant = "maybe-unwanted",
           .confirm = {TR("Confirm that {where} should still be on this broker. If not, nothing needs to be done.")}},
          {.variant = "wrong-path",
           .title = TR("The broker does not use this log directory"),
           .message = {TR("log.dirs is {used}, but the broker's data is in {earlier}.")},
           .cause = TR("log.dirs or a mount was changed, and the data was not moved along."),
           .effect = BrokerEffect::WillNotStart,
           .fix = {RepairVerb::Propose, false,
                   TR("Point log.dirs at {earlier}. Do not move, delete or format anything.")},
           .consequence = {TR("The broker will not start, because log.dirs does not point at its data.")},
           .confirm = {""}},
          // These two are added to "wrong-path".
          {.variant = "nested",
           .message = {TR("log.dirs is {used}, but the broker's data is one level further down, in {earlier}.")},
           .cause = TR("The volume is mounted one level off.")},
          {.variant = "nested-by-files",
           .message = {TR(
               "The broker was last started on the folder above its data. log.dirs must point at {earlier}.")},
           .cause = TR("The volume is mounted one level off."),
           .confirm = {TR("Confirm that log.dirs still names the folder above {earlier}.")}},
          {.variant = "maybe-nested",
           .title = TR("The log directory lies inside another"),
           .message = {TR("The folder above the log directory \"{inner}\" also has Kafka's files, but "
                          "no partitions. log.dirs must point to the inner directory.")},
           .cause = TR("The volume is mounted one level off."),
           .inService = TR("A broker does not start on the outer directory."),
           .fix = {.how = TR("Point log.dirs at {earlier}. Do not move, delete or format anything.")},
           .consequence = {TR("log.dirs must point to the inner directory.")},
           .confirm = {""}},
          {.variant = "container",
           .message = {TR("This log directory and the newer {current} are named after two containers.")},
           .cause = TR("log.dirs contains the host name, which changes with each container."),
           .fix = {.how = TR("Set log.dirs (KAFKA_LOG_DIRS) and the broker's ID to fixed values "
                             "that match the directory whose records you need. Keep the other "
                             "directory as a backup, and never list both.")},
           .consequence = {TR_N("A new container started with an empty log directory, and left "
                                "the records of %n partitions behind in {earlier}."),
                           "A new container started with an empty log directory, and left the records of %n "
                           "partition behind in {earlier}."}},
          // Without settings, if the earlier directory has more data than the newer.
          {.variant = "larger",
           .fix = {.how = TR("If you still need those records, keep {earlier}, and check again with the "
                             "broker's server.properties for the steps. Never list both in log.dirs.")},
           .consequence = {TR_N("The broker started empty in {current}, and left the records of %n "
                                "partitions behind in {earlier}."),
                           "The broker started empty in {current}, and left the records of %n partition behind in "
                           "{earlier}."}},
          // Added to "container" if the node ID of the earlier directory is known.
          {.variant = "container-with-id",
           .fix = fixByRemoval({.how = TR("To serve these records again, stop the broker, point log.dirs "
                                          "(KAFKA_LOG_DIRS) to {earlier} only, and set {settings}. Move {current}, "
                                          "which holds the records written since then, to a backup location.")})}}},
    {.info = {"dir-unknown-to-version", Depth::Glance, TR("Directory from a newer Kafka version"),
              TR("Kafka has supported -delete directories since 0.10.2, -future since 1.1, remote-log-index-cache "
                 "since 3.5 and -stray since 3.6.1. Older versions fail to start if they find one."),
              kNodeSection},
     .text = {.message = {TR("{file} was created by a newer Kafka version.")},
              .cause = TR("Kafka was downgraded."),
              .effect = BrokerEffect::WillNotStart,
              .fix = {RepairVerb::Propose, false,
                      TR("Move the directory out of the log directory before the downgrade.")}},
     .variants =
         {{.variant = "dotted-topic",
           .title = TR("Directory of a deleted topic with a dot in its name"),
           .message = {TR(
               "Kafka 0.10.2.0 and 0.10.2.1 cannot parse the name {file}, because "
               "the topic has a dot (KAFKA-5232).")},
           .cause = TR("The broker stopped before it had removed the files of a deleted topic."),
           .fix = {RepairVerb::Propose, false, kMoveDeleteDirsOut},
           .steps = {kStopStep,
                     replacingLogDir(
                         {kMoveDeleteDirsOut,
                          R"sh(sudo mv -v {logDir}/*-delete "$(mktemp -d {logDir}/../deleted-old.seglens.XXXXXX)")sh"}),
                     kCheckStep}}}},
};

} // namespace

std::span<const CheckRow> startupRows()
{
    return kStartupRows;
}

} // namespace core
