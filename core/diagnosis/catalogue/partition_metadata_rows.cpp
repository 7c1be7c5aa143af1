// Catalogue rows of partition.metadata (health checks 9).

#include "core/diagnosis/catalogue/check_row.h"

namespace core {

namespace {

constexpr const char* kPartitionMetadataSection = "health checks 9";
constexpr FactSpec kTopicIdFileSize = {"fileSize", FactKind::Size, TR("File size")};
constexpr FactSpec kTopicIdLine = {"line", FactKind::Number, TR("Line")};
constexpr FactSpec kTopicIdProposed = {"proposedTopicId", FactKind::Name, TR("Proposed topic ID")};
constexpr FixSpec kTopicIdFix = {
    RepairVerb::PartitionMetadata, false,
    TR("Before startup, recreate the file with the topic ID from another replica or the metadata log.")};
constexpr FindingText kTopicIdFromCluster = {
    .variant = "id-from-cluster",
    .fix = {RepairVerb::PartitionMetadata, false,
            TR("Before startup, recreate the file with topic ID {proposedTopicId} from the metadata log.")}};
constexpr FindingText kTopicIdFromSiblings = {
    .variant = "id-from-siblings",
    .fix = {RepairVerb::PartitionMetadata, false,
            TR("Before startup, recreate the file with topic ID {proposedTopicId} from the topic's "
               "other partition directories.")}};
constexpr FindingText kTopicIdFromReplicas = {
    .variant = "id-from-replicas",
    .fix = {RepairVerb::PartitionMetadata, false,
            TR("Before startup, recreate the file with topic ID {proposedTopicId} from the other "
               "replicas.")}};
constexpr FindingText kTopicIdFromDescription = {
    .variant = "id-from-description",
    .fix = {RepairVerb::PartitionMetadata, false,
            TR("Before startup, recreate the file with topic ID {proposedTopicId} from the output of kafka-topics.")}};
constexpr FindingText kTopicIdStray = {
    .variant = "stray",
    .effect = BrokerEffect::MakesWorse,
    .inService = TR("The broker renames the directory to -stray and no longer serves its records.")};
constexpr FindingText kTopicIdFatal = {.variant = "fatal", .effect = BrokerEffect::WillNotStart};

CORE_TABLE CheckRow kPartitionMetadataRows[] = {
    {.info = {"pmeta-missing", Depth::Glance, TR("partition.metadata is missing"),
              TR("This file holds the topic ID. Since Kafka 3.7.1, a KRaft broker renames a directory "
                 "without it to -stray, and the replica starts empty."),
              kPartitionMetadataSection},
     .traits = Trait::BeyondPrediction,
     .facts = {kTopicIdProposed},
     .text = {.message = {TR("partition.metadata is missing, so the partition has no topic ID.")},
              .effect = BrokerEffect::LeavesIt,
              .inService = TR("A ZooKeeper broker recreates the file. Since Kafka 3.7.1, a KRaft broker "
                              "treats the directory as a stray partition."),
              .fix = kTopicIdFix},
     .variants = {kTopicIdStray,
                  kTopicIdFatal,
                  {.variant = "keeps-strays",
                   .inService = TR("The broker serves the partition, but its cleanup of stray replicas fails.")},
                  kTopicIdFromCluster,
                  kTopicIdFromSiblings,
                  kTopicIdFromReplicas,
                  kTopicIdFromDescription}},
    {.info = {"pmeta-empty", Depth::Glance, TR("partition.metadata is empty or incomplete"),
              TR("The file needs two lines: the version and the topic ID. If either is missing, the "
                 "broker fails to start."),
              kPartitionMetadataSection},
     .facts = {kTopicIdFileSize, kTopicIdLine, kTopicIdProposed},
     .text = {.message = {TR("Incomplete partition.metadata: line {line} is missing (file size: {fileSize}).")},
              .effect = BrokerEffect::WillNotStart,
              .fix = kTopicIdFix},
     .variants = {kTopicIdFromCluster, kTopicIdFromSiblings, kTopicIdFromReplicas, kTopicIdFromDescription}},
    {.info = {"pmeta-malformed", Depth::Glance, TR("Malformed partition.metadata"),
              TR("The file needs two lines: the version and the topic ID. If either is invalid, the "
                 "broker cannot load the partition."),
              kPartitionMetadataSection},
     .facts = {kTopicIdFileSize, kTopicIdLine, {"encoding", FactKind::Words}, kTopicIdProposed},
     .text = {.message = {TR("partition.metadata is malformed at line {line}. The broker expects a "
                             "version of 0 or higher, followed by a valid topic ID.")},
              .effect = BrokerEffect::DirOffline,
              .fix = kTopicIdFix},
     .variants = {kTopicIdFatal,
                  kTopicIdFromCluster,
                  kTopicIdFromSiblings,
                  kTopicIdFromReplicas,
                  kTopicIdFromDescription,
                  {.variant = "encoding",
                   .message = {TR("The broker cannot read partition.metadata. {encoding}")},
                   .cause = TR("The file was saved by an editor or by PowerShell.")}}},
    {.info = {"pmeta-id-mismatch", Depth::Glance, TR("Topic ID mismatch"),
              TR("A topic gets a new ID when it is deleted and recreated. A KRaft broker renames a "
                 "directory with an unknown ID to -stray; older versions delete it."),
              kPartitionMetadataSection},
     .traits = Trait::ForeignTopicId | Trait::BeyondPrediction,
     .explains = {{Explains::SamePartition, {.ids = "replica-diverged ck-hw-zero"}}},
     .facts = {{"topicId", FactKind::Name, TR("Topic ID")},
               {"expectedTopicId", FactKind::Name, TR("Expected topic ID")},
               {"topic", FactKind::Name},
               {"other", FactKind::Name}},
     .text = {.message = {TR("Topic ID mismatch: partition.metadata has {topicId}, but the cluster "
                             "metadata has {expectedTopicId} for topic {topic}.")},
              .effect = BrokerEffect::MakesWorse,
              .inService = TR("The broker no longer serves these records and may delete the directory."),
              .fix = {RepairVerb::PartitionMetadata, false,
                      TR("Check which topic the records belong to. To keep them in the current topic, "
                         "write that topic's ID from the cluster metadata to partition.metadata.")}},
     .variants =
         {kTopicIdStray,
          {.variant = "unknown-topic",
           .message = {TR(
               "Unknown topic: the cluster metadata has neither topic ID {topicId} nor a topic named {topic}.")}},
          {.variant = "deleted-topic",
           .message = {TR(
               "The cluster metadata shows that {topic} was deleted. The broker had not removed this directory yet.")},
           .fix = {.how = TR("If the deletion was a mistake, copy the directory before the broker "
                             "starts. Otherwise nothing needs to be done.")},
           .traits = Trait::Symptom,
           .consequence = {TR("{dir} is left over from a deleted topic, and the broker will not serve it.")}},
          {.variant = "sibling",
           .message = {TR("Topic ID mismatch: partition.metadata has {topicId}, but {other}, in the "
                          "same topic, has {expectedTopicId}.")},
           .effect = BrokerEffect::LeavesIt,
           .inService = TR("If the cluster does not know this ID, the broker renames the directory to "
                           "-stray. Older versions delete it or refuse to replicate it."),
           .consequence = {TR("The broker can stop serving the records of {dir}.")}},
          {.variant = "described",
           .message = {TR("Topic ID mismatch: partition.metadata has {topicId}, but kafka-topics shows "
                          "{expectedTopicId} for topic {topic}.")},
           .inService = TR("The broker does not serve a replica whose topic ID differs from the cluster's."),
           .fix =
               fixByRemoval({.how = TR("Find out whether the topic was deleted on purpose. Only if it was, move this "
                                       "directory out of the log directory while the broker is stopped.")}),
           .consequence = {TR("The broker does not serve {dir}, because its topic ID differs from the cluster's.")}},
          {.variant = "replicated",
           .fix = {RepairVerb::Clean, false,
                   TR("Move the old topic's directory into the backup, so that the replica can be repopulated."),
                   TR("The records of the old topic. They remain in the backup.")},
           .confirm = {TR("Confirm that {topic} was deleted on purpose, and that kafka-topics "
                          "--describe still shows the ID {expectedTopicId}. If it was not deleted, "
                          "change nothing, and check the files of all its replicas together.")}}}},
    {.info = {"pmeta-tmp-left", Depth::Glance, TR("Leftover partition.metadata.tmp"),
              TR("The broker writes partition.metadata to a temporary file and then renames it. A "
                 "leftover temporary file is harmless."),
              kPartitionMetadataSection},
     .text = {.message = {TR("Leftover temporary file {file}. The broker ignores it.")},
              .effect = BrokerEffect::LeavesIt,
              .inService = TR("The broker overwrites the temporary file the next time it saves the original file."),
              .fix = {RepairVerb::Clean, true, TR("Delete the file.")}}},
};

} // namespace

std::span<const CheckRow> partitionMetadataRows()
{
    return kPartitionMetadataRows;
}

} // namespace core
