// Catalogue rows about nodes that do not fit the other nodes of their cluster. These files raise the findings:
//   cluster-id-wrong             core/diagnosis/brokers/cluster_id_check.cpp, core/cluster/wrongly_formatted_hosts.cpp
//   kraft-voters-behind          core/diagnosis/brokers/rolled_back_voters.cpp, core/cluster/outdated_voters.cpp
//   replica-assignment-unknown   core/diagnosis/replicas/unknown_assignment.cpp

#include "core/diagnosis/catalogue/check_row.h"
#include "core/diagnosis/catalogue/describe_steps.h"

namespace core {

namespace {

constexpr StepSpec kHoldNodeWithWrongId{
    .text = TR("Stop {nodes} if still running, and do not start any node yet. With the right cluster "
               "ID, a node that lacks its records can be elected and erase them everywhere."),
    .kind = StepSpec::Hold};
// A step that names {placeholders} is only given for log dirs in archives.
constexpr StepSpec kFillInPathsOnHost{
    TR("In the commands, replace each placeholder with the path of that log directory on its host: {placeholders}.")};
constexpr StepSpec kMoveOutWrongFormat = replacingLogDir(
    {TR("On {nodes}, move the files with the wrong cluster ID into a backup. They hold no partitions."), "{change}"});
constexpr const char* kFormatWithRightId =
    TR("Format {nodes} again with the cluster's ID, using each node's own settings. If a container or "
       "script sets the cluster ID, correct it there too.");
constexpr StepSpec kCheckWithRightId{
    .text = TR("Check again to see what must be restored, and start a node only when a check says so."),
    .command = "seglens check {inputs}",
    .kind = StepSpec::Recheck};
constexpr const char* kMountOwnVolume =
    TR("Mount the volume that belongs to node {node}. If it is gone, move all files out of the log "
       "directories of that node, and keep them. Do not edit meta.properties.");

constexpr StepSpec kHoldOutdatedVoters{
    .text = TR("Stop all brokers and controllers, or keep them stopped. A broker that joins these "
               "controllers deletes the newer metadata from its own copy."),
    .kind = StepSpec::Hold};
constexpr const char* kReplaceMetadataLogs =
    TR("Move the metadata log of {nodes} into a backup, and put a copy of that of node {otherNode} in its place.");
constexpr const char* kReplaceInTheseFolders =
    TR("Move the metadata log of {nodes} into a backup, and replace it with a copy from node "
       "{otherNode}. Run this where all the named folders are.");
constexpr StepSpec kFillInUnpackedPaths{
    TR("Unpack the archives, and use the unpacked folders in all further commands. In those, {placeholders}.")};
constexpr StepSpec kReturnMetadataLogs = replacingLogDir(
    {TR("If those folders are copies, move __cluster_metadata-0 out of the log directory on each of these "
        "controllers' hosts, and put the new one there. Either way, the controller's user must own the new files.")});
constexpr StepSpec kCheckRestoredVoters{
    .text = TR("Check again. When seglens preview allows the startup, the controllers go first."),
    .command = "seglens check {inputs}",
    .kind = StepSpec::Recheck};
constexpr const char* kSaveForgottenTopics =
    TR("Keep the brokers stopped that have not joined yet, and back up the directories of {topics}, "
       "including -stray directories. To get their records back, see seglens explain adoption.");
constexpr const char* kAddOtherVoters =
    TR("Do not start any node yet. Check again with the files of {others}, taken while stopped.");
constexpr const char* kCheckVotersWithBrokers =
    TR("Do not start any node yet. Give the files of all controllers and brokers, taken while stopped, "
       "to one seglens check, and follow its steps.");

constexpr const char* kCheckWithAllDisks =
    TR("Do not start {broker} yet. Check again, and add its server.properties and its other log directories.");

CORE_TABLE CheckRow kMembershipRows[] = {
    {.info = {"cluster-id-wrong", Depth::Glance, TR("Node has the wrong cluster ID"),
              TR("All nodes of a cluster must have the same cluster.id in meta.properties. The cluster "
                 "rejects a node that was formatted with another ID."),
              "health checks 12"},
     .traits = Trait::ComesFirst,
     .facts = {{"node", FactKind::Number, TR("Node ID")},
               {"storedClusterId", FactKind::Name, TR("Stored cluster ID")},
               {"clusterId", FactKind::Name, TR("Cluster ID")},
               {"nodes", FactKind::Words},
               {"placeholders", FactKind::Words},
               {"change", FactKind::Name}},
     .text = {.message = {TR("Node {node} has the cluster ID {storedClusterId}, but its settings make it "
                             "a member of the cluster with the ID {clusterId}.")},
              .cause = TR("The node was formatted with a newly generated cluster ID."),
              .effect = BrokerEffect::WillNotStart,
              .fix = {RepairVerb::Propose, false,
                      TR("Format the node again with the cluster ID {clusterId}, and check again before "
                         "any node starts.")},
              .consequence = {TR("Node {node} cannot join its cluster, because it does not have the "
                                 "cluster ID {clusterId}.")},
              .steps = {kHoldNodeWithWrongId, kFillInPathsOnHost, kMoveOutWrongFormat,
                        replacingLogDir({kFormatWithRightId,
                                         "kafka-storage.sh format --cluster-id={clusterId} --config "
                                         "SERVER_PROPERTIES --ignore-formatted"}),
                        kCheckWithRightId}},
     .variants =
         {// No settings show which cluster the node is meant for. The variants below add to this one.
          {.variant = "by-node-id",
           .message = {TR("Node {node} has the cluster ID {storedClusterId}. The cluster with the ID "
                          "{clusterId} has a node {node}, and no other files of that node are here.")},
           .confirm = {TR("Confirm that node {node} is meant to join the cluster {clusterId}, or check "
                          "again with the server.properties of the nodes.")}},
          {.variant = "dynamic-quorum",
           .steps = {kHoldNodeWithWrongId, kFillInPathsOnHost, kMoveOutWrongFormat,
                     replacingLogDir({kFormatWithRightId,
                                      "kafka-storage.sh format --cluster-id={clusterId} --config SERVER_PROPERTIES "
                                      "--ignore-formatted --no-initial-controllers"}),
                     kCheckWithRightId}},
          // The node has the cluster's data, or is a ZooKeeper broker.
          {.variant = "edit",
           .cause = TR("meta.properties was edited, or deleted and written again with a new ID."),
           .fix = {RepairVerb::Propose, false,
                   TR("Set cluster.id={clusterId} in each meta.properties of the node, and check again "
                      "before any node starts.")},
           .steps = {kHoldNodeWithWrongId, kFillInPathsOnHost,
                     replacingLogDir({TR("On {nodes}, write the cluster's ID into meta.properties."), "{change}"}),
                     kCheckWithRightId}},
          // Added to "edit". The ID that counts is in ZooKeeper, whose data is not read.
          {.variant = "zookeeper",
           .cause = TR("The broker was first started with another zookeeper.connect."),
           .confirm = {TR("Confirm that node {node} has the same zookeeper.connect as the other brokers, "
                          "and that /cluster/id in that ZooKeeper is {clusterId}.")}},
          // The node has partitions that the cluster does not know.
          {.variant = "other-data",
           .cause = "",
           .fix = {RepairVerb::Propose, false, kMountOwnVolume},
           .confirm = {TR("Confirm that node {node} is meant to join the cluster {clusterId}.")},
           .steps = {kHoldNodeWithWrongId, movingOut(MovedOut::AllOfNode, {kMountOwnVolume}), kCheckWithRightId}}}},
    {.info = {"kraft-voters-behind", Depth::Glance, TR("The controllers have outdated metadata"),
              TR("A broker has metadata records that a majority of the controllers lacks. Controllers "
                 "never fetch from a broker, so the cluster forgets these changes."),
              "health checks 12"},
     .facts = {{"logEnd", FactKind::LogOffset, TR("First missing offset")},
               {"otherLogEnd", FactKind::LogOffset, TR("Log end offset of the other replica")},
               {"otherNode", FactKind::Number, TR("Node with the newest metadata")},
               {"nodes", FactKind::Words},
               {"others", FactKind::Words},
               {"topics", FactKind::Words},
               {"placeholders", FactKind::Words},
               {"change", FactKind::Name}},
     .text = {.message = {TR("The metadata records from offset {logEnd} on are missing on {nodes}. The "
                             "copy on node {otherNode} reaches offset {otherLogEnd}.")},
              .effect = BrokerEffect::MakesWorse,
              .inService = TR("The brokers stop serving the topics that were created since, and an "
                              "outdated ISR can elect a replica that lacks records."),
              .fix = {RepairVerb::Propose, false, kReplaceMetadataLogs},
              .consequence = {TR("Starting the cluster now can roll back its metadata, including topics and ISRs.")},
              .steps = {kHoldOutdatedVoters, kFillInUnpackedPaths,
                        replacingLogDir({kReplaceInTheseFolders, "{change}"}), kReturnMetadataLogs,
                        kCheckRestoredVoters}},
     .variants =
         {// The missing records created topics that are on a disk. The variants below add to this one.
          {.variant = "topics",
           .consequence = {TR("Starting the cluster now rolls back its metadata, and the brokers stop "
                              "serving the newer topics ({topics}).")}},
          // The finding is a problem, and the other repairs would be planned with the outdated metadata.
          {.variant = "leads", .traits = Trait::ComesFirst},
          // The controllers have run since, and have other records at the same offsets.
          {.variant = "gone-on",
           .steps = {kHoldOutdatedVoters, kFillInUnpackedPaths,
                     replacingLogDir({kReplaceInTheseFolders, "{change}",
                                      TR("The changes that the controllers have made since they were "
                                         "restored.")}),
                     kReturnMetadataLogs, kCheckRestoredVoters}},
          // So has a broker, whose partitions may have leader epochs that the newer metadata does not know.
          {.variant = "followed",
           .fix = {RepairVerb::Propose, false, kSaveForgottenTopics},
           .consequence = {TR("The cluster has run with outdated metadata, and has forgotten {topics}.")},
           .steps = {{.text = kSaveForgottenTopics, .kind = StepSpec::Hold}}},
          // Some nodes are known to have been down when their files were taken, and others are not.
          {.variant = "unconfirmed",
           .confirm = {TR(
               "Confirm that these are the files that the controllers will start with, and "
               "not copies that were made before those of the brokers.")}},
          // A note, because none is known to have been down.
          {.variant = "unless-copied",
           .message = {TR(
               "The metadata on node {otherNode} is newer than on {nodes}. That is normal in "
               "copies of a running cluster. Otherwise a startup rolls back the metadata.")},
           .effect = BrokerEffect::LeavesIt,
           .fix = {.how = TR("Check again with --source live-copy or --source crashed.")},
           .traits = Trait::Unsettled},
          // A note, because the voters that are not in the case may have the best copy.
          {.variant = "unseen-voters",
           .effect = BrokerEffect::LeavesIt,
           .fix = {.how = kAddOtherVoters},
           .traits = Trait::Unsettled,
           .steps = {{.text = kAddOtherVoters, .kind = StepSpec::Hold}}},
          // A note, because merged results do not show what the missing records change.
          {.variant = "in-results",
           .effect = BrokerEffect::LeavesIt,
           .fix = {.how = kCheckVotersWithBrokers},
           .traits = Trait::Unsettled,
           .steps = {{.text = kCheckVotersWithBrokers, .kind = StepSpec::Hold}}}}},
    {.info = {"replica-assignment-unknown", Depth::Walk, TR("A broker's replicas are unknown"),
              TR("In ZooKeeper mode, no file says which replicas a broker must have. If it is elected "
                 "for a partition that it lacks, the other replicas delete their records."),
              "health checks 12"},
     .traits = Trait::Unsettled | Trait::LimitsCoverage,
     .facts = {{"broker", FactKind::Words}, {"partitions", FactKind::Words}},
     .text = {.message = {TR("The files of {broker} do not show whether it must have replicas of "
                             "{partitions}. If it must, starting it can erase them on all brokers.")},
              .effect = BrokerEffect::LeavesIt,
              .fix = {.how = TR(
                          "Do not start {broker} yet. Once the other brokers run, save the output of kafka-topics.sh "
                          "--describe in a file, and check again with that file.")},
              .steps = {{.text = TR("Do not start {broker} yet."), .kind = StepSpec::Hold},
                        {.text = TR("Keep {broker} stopped, and start only the other brokers."),
                         .kind = StepSpec::Start},
                        kSaveDescribeOutput,
                        {TR("Check again with that file, and follow the steps of that check."),
                         "seglens check {inputs} topics.txt"}}},
     // The server log names replicas that the broker lacks, and no other replica was compared.
     .variants = {{.variant = "logged",
                   .message = {TR("The server log of {broker} shows records in {partitions}, but its log "
                                  "directories do not have them.")},
                   .fix = {.how = TR("Unless the partitions were deleted, restore them from another "
                                     "replica or a backup before the broker starts.")}},
                  // --describe shows that partitions wait for the broker, but not which log dirs it has.
                  {.variant = "other-disk",
                   .message = {TR("The only in-sync replicas of {partitions} are on {broker}, but in none of these log "
                                  "directories. If it has no others, starting it erases them on all brokers.")},
                   .fix = {.how = kCheckWithAllDisks},
                   .steps = {{.text = kCheckWithAllDisks, .kind = StepSpec::Hold}}}}},
};

} // namespace

std::span<const CheckRow> membershipRows()
{
    return kMembershipRows;
}

} // namespace core
