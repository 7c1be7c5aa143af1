// Catalogue rows about old partitions in a new cluster. adoption_check.cpp and adoption_warnings.cpp in
// core/diagnosis/adoption raise them.

#include "core/diagnosis/catalogue/adoption_rows.h"

namespace core {

namespace {

constexpr const char* kAdoptionSection = "adoption 3";
constexpr const char* kCopiedFromOldCluster = TR("These files were written by another cluster.");
constexpr FixSpec kPrepareFirst{
    RepairVerb::Propose, false,
    TR("Prepare the new cluster before starting it with the old files. seglens check lists the steps.")};
constexpr StepSpec kCheckAdoption{TR("Check again to get the next steps."), "{check}"};
constexpr StepSpec kStopNewCluster{TR("Stop all brokers of the new cluster, or keep them stopped.")};

CORE_TABLE std::initializer_list<FactSpec> kAdoptionFacts = {
    {"partition", FactKind::Name, TR("Partition")},
    {"partitions", FactKind::Count, TR("Partitions affected")},
    {"epoch", FactKind::Number, TR("Highest old leader epoch")},
    {"leaderEpoch", FactKind::Number, TR("Leader epoch")},
    {"producerId", FactKind::Number, TR("Producer ID")},
    {"nextProducerId", FactKind::Number, TR("Next producer ID")},
    {"logStart", FactKind::LogOffset, TR("Log start offset")},
    {"keptFrom", FactKind::LogOffset},
    {"source", FactKind::Name},
    {"reason", FactKind::Words},
    {"elections", FactKind::Count},
    // The commands of the steps:
    {"move", FactKind::Name},
    {"create", FactKind::Name},
    {"keep", FactKind::Name},
    {"raiseEpochs", FactKind::Name},
    {"skipIds", FactKind::Name},
    {"place", FactKind::Name},
    {"checkOld", FactKind::Name},
    {"check", FactKind::Name}};

/// They share their steps, which also resolve what the other checks say about files that were copied in.
CORE_TABLE std::initializer_list<Explains> kOneAdoption = {
    {Explains::SameLogDir,
     {Trait::ForeignTopicId, "adopt-topic adopt-producer-id adopt-retention adopt-leader-epoch kraft-metadata-reset "
                             "dir-stray startup-stray marker-present-but-dirty lepoch-mismatch-batches"}}};

CORE_TABLE CheckRow kAdoptionRows[] = {
    {.info = {"adopt-topic", Depth::Walk, TR("Old partition is unknown to the new cluster"),
              TR("A broker serves a partition only if its cluster has the topic under the same topic "
                 "ID. Otherwise it renames the partition directory to -stray."),
              kAdoptionSection},
     .explains = kOneAdoption,
     .facts = kAdoptionFacts,
     .text = {.message = {TR("The partition.metadata of {partition} has the topic ID of the old cluster.")},
              .cause = kCopiedFromOldCluster,
              .effect = BrokerEffect::MakesWorse,
              .inService = TR("The broker renames the directory to -stray, and the topic is empty."),
              .fix = kPrepareFirst,
              .consequence = {TR("The new cluster would not serve the old records of {partition}.")}},
     .variants = {{.variant = "missing",
                   .message = {TR("The metadata of the new cluster has no partition {partition}.")}}}},
    {.info = {"adopt-producer-id", Depth::Walk, TR("Old producer IDs will be reused"),
              TR("A new cluster assigns producer IDs from 0 again. The broker then mistakes a new "
                 "producer's batches for duplicates from the old producer with that ID."),
              kAdoptionSection},
     .explains = kOneAdoption,
     .facts = kAdoptionFacts,
     .text = {.message = {TR("The old records of {partition} have producer IDs up to {producerId}, but "
                             "the new cluster will assign ID {nextProducerId} next.")},
              .cause = kCopiedFromOldCluster,
              .effect = BrokerEffect::DoesNotNotice,
              .inService = TR("The broker acknowledges new batches and drops them as duplicates."),
              .fix = kPrepareFirst,
              .consequence = {TR("New records for {partition} can be acknowledged and silently dropped "
                                 "as duplicates of old ones.")}}},
    {.info = {"adopt-retention", Depth::Walk, TR("Retention would delete the old records"),
              TR("The topic settings were lost with the metadata. The new topic uses the default "
                 "retention unless you configure a different one."),
              kAdoptionSection},
     .explains = kOneAdoption,
     .facts = kAdoptionFacts,
     .text = {.message = {TR("The records of {partition} below offset {keptFrom} are past the retention "
                             "of the new topic.")},
              .cause = kCopiedFromOldCluster,
              .effect = BrokerEffect::MakesWorse,
              .inService = TR("The broker deletes these records about 30 seconds after startup."),
              .fix = kPrepareFirst,
              .consequence = {TR("The new cluster would delete old records of {partition} right after "
                                 "it starts.")}}},
    {.info = {"adopt-leader-epoch", Depth::Walk, TR("Old leader epochs are ahead of the new cluster"),
              TR("The leader epoch of a new partition starts at 0. Followers reject batches whose epoch "
                 "is higher than the current one."),
              kAdoptionSection},
     .explains = kOneAdoption,
     .facts = kAdoptionFacts,
     .text = {.message = {TR("The old records of {partition} have leader epochs up to {epoch}, but the "
                             "new partition is at epoch {leaderEpoch}.")},
              .cause = kCopiedFromOldCluster,
              .effect = BrokerEffect::LeavesIt,
              .inService = TR("Followers cannot fetch these records, and consumers with old committed offsets hang."),
              .fix = kPrepareFirst,
              .consequence = {TR("Followers of {partition} would never catch up in the new cluster, and "
                                 "writes with acks=all would fail.")}},
     // The partition has only one replica in the new cluster.
     .variants =
         {{.variant = "one-replica",
           .fix = fixByStart({RepairVerb::None, false,
                              TR("Before clients connect, restart the broker repeatedly until the leader epoch is "
                                 "above {epoch}. With one replica, only a restart raises the epoch.")}),
           .consequence = {TR("Consumers of {partition} that committed offsets in the old cluster can hang.")}}}},
    {.info = {"adopt-pending", Depth::Walk, TR("Old records are not in the new cluster yet"),
              TR("Every replica of the new partition needs the same old records. If an empty replica "
                 "becomes leader, the other replicas truncate their logs."),
              kAdoptionSection},
     .explains = {{Explains::SameLogDir, {{}, "kraft-metadata-reset dir-stray logged-error"}}},
     .facts = kAdoptionFacts,
     .text = {.message = {TR("The new cluster is prepared, and {partition} is still empty in it.")},
              .cause = kCopiedFromOldCluster,
              .effect = BrokerEffect::LeavesIt,
              .fix = {RepairVerb::Propose, false,
                      TR("Copy the old files into the new cluster, as "
                         "seglens explain adoption describes.")},
              .consequence = {TR("The new cluster does not have the old records yet.")}},
     .variants =
         {{.variant = "corrupt",
           .message = {TR(
               "{source}, the most complete old replica of {partition}, is corrupt, "
               "incomplete or unreadable.")},
           .consequence = {TR(
               "The new cluster would be missing the records of {partition} that are not intact in the old files.")},
           .steps = {{TR("First run seglens check on the old files, and repair them."), "{checkOld}"}, kCheckAdoption}},
          {.variant = "unreadable",
           .message = {TR("Not all old files could be read: {reason}")},
           .fix =
               {RepairVerb::Propose, false,
                TR("Give this user access to all old log directories, or name only the readable ones with --adopt.")},
           .consequence = {TR("The new cluster could be missing old partitions, or their newest records.")}},
          {.variant = "scrubbed",
           .message = {TR("{source} was scrubbed, so its records are filler.")},
           .fix = {RepairVerb::Propose, false, TR("Adopt the original files instead.")},
           .consequence = {TR("The new cluster would serve filler as the records of {partition}.")}},
          {.variant = "stray",
           .message = {TR("{source} has the records of an earlier topic with the same name. A "
                          "partition can adopt only one of the two logs.")},
           .fix = {RepairVerb::Propose, false,
                   TR(
                       "Keep that directory; you can export it with seglens records. To adopt it instead, move "
                       "the newer directories of {partition} out of the old log directories.")},
           .consequence = {TR("The adoption leaves out the older records of {partition}.")}},
          {.variant = "occupied",
           .message = {TR("{partition} already has other records in the new cluster.")},
           .fix = {RepairVerb::Propose, false,
                   TR(
                       "Do not let clients connect. Save the new records if you need them, then delete the "
                       "new topic and check again. Or adopt the old files into an unused cluster.")},
           .consequence = {TR("Adopting the old files would overwrite new records of {partition}.")}}}},
    {.info = {"adopt-transactions", Depth::Walk, TR("Old transactions have no coordinator"),
              TR("The coordinator ends an open transaction only if it is recorded in __transaction_state. "
                 "Otherwise the transaction stays open until it is aborted manually."),
              kAdoptionSection},
     .facts = kAdoptionFacts,
     .text =
         {.message = {TR("Producer {producerId} has an open transaction in {partition}, and the old "
                         "__transaction_state is missing.")},
          .cause = kCopiedFromOldCluster,
          .effect = BrokerEffect::LeavesIt,
          .fix =
              {RepairVerb::None, false,
               TR("Adopt the old __transaction_state too, so that the transaction times out. If you do not have that "
                  "topic, check again once the cluster runs, to get the command that aborts the transaction.")},
          .consequence = {TR(
              "read_committed consumers of {partition} would be blocked by an old transaction that never ends.")}}},
    {.info = {"adopt-log-start", Depth::Walk, TR("Log start offset was not carried over"),
              TR("Deleting records only raises the log start offset, which is stored outside the partition "
                 "directory. If that offset is lost, the broker serves the deleted records again."),
              kAdoptionSection},
     .explains = {{Explains::SamePartition, {{}, "lepoch-mismatch-batches"}}},
     .facts = kAdoptionFacts,
     .text = {.message = {TR("{partition} began at offset {logStart} in the old cluster, but that "
                             "offset is missing from the log-start-offset-checkpoint file here.")},
              .cause = kCopiedFromOldCluster,
              .effect = BrokerEffect::LeavesIt,
              .fix = {RepairVerb::Propose, false,
                      TR("Carry over the old log start offsets, as seglens explain adoption "
                         "describes.")},
              .consequence = {TR("Deleted records of {partition} would return, up to offset {logStart}.")},
              .steps = {kStopNewCluster,
                        {TR("Carry over the old log start offsets. This can be undone."), "{place}"},
                        kCheckStep}},
     .variants =
         {// No checkpoint has the log start offset; only the leader epochs suggest it.
          {.variant = "inferred",
           .message = {TR(
               "The leader epochs of {partition} begin at offset {logStart}, so earlier records may have been deleted. "
               "Those records are visible here, because no log start offset excludes them.")},
           .fix = {RepairVerb::None, false,
                   TR("If these records were deleted in the old cluster and you no longer have the old "
                      "log directory, delete them again with kafka-delete-records.sh after startup.")},
           .confirm = {TR("Check again with the old log directory included. Its checkpoint has the log start offset."),
                       "{check}"}}}},
    {.info = {"adopt-group-commits", Depth::Walk, TR("Commits refer to the old topic ID"),
              TR("Since Kafka 4.1, a committed offset includes the topic ID. Consumers with "
                 "group.protocol=consumer ignore commits that have a different topic ID."),
              kAdoptionSection},
     .facts = {{"group", FactKind::Name, TR("Group")},
               {"groups", FactKind::Count, TR("Groups affected")},
               {"command", FactKind::Name},
               {"check", FactKind::Name}},
     .text = {.message = {TR(
                  "The committed offsets of group {group} predate the cluster and have different topic IDs.")},
              .cause = kCopiedFromOldCluster,
              .effect = BrokerEffect::LeavesIt,
              .fix = {RepairVerb::Propose, false, TR("Commit the same offsets again.")},
              .consequence = {TR("Group {group} can lose its position and skip or repeat records.")},
              .steps = {{TR("With the brokers running and before the consumers start, commit the same "
                            "offsets again."),
                         "{command}"},
                        {TR("Check again."), "{check}"}}}},
};

} // namespace

const FindingText kMoveAdoptedOut{
    .confirm = {TR("Confirm that these files were copied in from another cluster. If not, skip these steps.")},
    .steps = {kStopNewCluster,
              movingOut(MovedOut::ForAdoption, {TR("Move the old partitions out of the log directories of all brokers. "
                                                   "The cluster must run without them while you prepare it."),
                                                "{move}"}),
              kCheckAdoption}};

const FindingText kPrepareForAdoption{
    .steps = {
        {.text = TR("Start the new cluster. Do not let clients connect until the old records are in it."),
         .kind = StepSpec::Start},
        {TR("Create the old topics again. Their partition counts come from the files that you provided."), "{create}"},
        {TR("Turn off retention."), "{keep}"},
        {TR("Raise the leader epochs above the old ones. Kafka can only raise them by one, so run this "
            "{elections} times, by hand or from a script. The next check says how many runs remain."),
         "{raiseEpochs}"},
        {TR("Use up the old producer IDs. This needs a PLAINTEXT listener."), "{skipIds}"},
        kCheckAdoption}};

const FindingText kPlaceAdopted{
    .steps = {kStopNewCluster,
              {TR("Copy the best old replica of each partition to all its brokers. The old files stay as "
                  "they are, and this can be undone."),
               "{place}"},
              {.text = TR("Start the brokers. Set the retention and the other settings of the topics again; they "
                          "were lost with the metadata."),
               .kind = StepSpec::Start},
              {TR("Check again before the clients connect."), "{check}"}}};

std::span<const CheckRow> adoptionRows()
{
    return kAdoptionRows;
}

} // namespace core
