// A node cannot skip a record of the metadata log, so without another copy the log ends at the damage. The first of
// these ways out that applies is advised:
//   1. Other brokers are registered. They have a copy of the log, although they do not vote.
//   2. One bit has flipped, and can be flipped back.
//   3. The log after the damage changes nothing that protects records, so it is truncated. This is the usual case,
//      because an idle controller writes two empty records each second.
//   4. A new cluster adopts the partitions.

#include "core/diagnosis/adoption/only_voter.h"

#include "core/case/commands/command_fact.h"
#include "core/diagnosis/adoption/adoption_check.h"
#include "core/diagnosis/adoption/adoption_paths.h"
#include "core/diagnosis/catalogue/adoption_rows.h"
#include "core/diagnosis/catalogue/finding_draft.h"
#include "core/diagnosis/catalogue/finding_sets.h"
#include "core/diagnosis/replicas/replica_phrases.h"
#include "core/storage/internal_topics/cluster_state.h"
#include "core/storage/segment/metadata_snapshots.h"
#include "core/storage/segment/partition.h"

namespace core {

namespace {

constexpr FindingText kTakeMetadataFromBrokers{
    .fix = {RepairVerb::Propose, false,
            TR("This node is the only voter, but each broker has a copy of the metadata log. Before it "
               "starts, check the log directories of all nodes together.")}};

constexpr FindingText kRestoreBitOfOnlyVoter{
    .fix = {RepairVerb::Propose, false,
            TR("Do not start any node. A single flipped bit explains the corruption, and a repair "
               "with the option --restore-bits flips it back.")},
    .steps = {
        kStopStep,
        {TR("A single flipped bit explains the corruption. Flip it back."), "seglens repair {dirPath} --restore-bits"},
        kCheckStep}};

constexpr StepSpec kLookForMetadataBackup{
    .text = TR("This node is the only voter, so no other node has its metadata log. If you have an intact "
               "__cluster_metadata-0, as in a backup or by seglens undo, restore it and check again instead.")};

constexpr FindingText kTruncateLogOfOnlyVoter{
    .fix = {RepairVerb::Propose, false,
            TR("This node is the only voter. Restore the metadata log from a backup, or truncate it at the damage.")},
    .steps = {kStopStep,
              kLookForMetadataBackup,
              {TR("Truncate the metadata log at the damage. No topic disappears."),
               "seglens truncate {dirPath} --to-offset {damagedAt}",
               TR("The changes to the metadata from the damage on (the files show {truncated}), such as "
                  "new ACLs or users.")},
              kCheckStep}};

constexpr FindingText kAdoptFromOnlyVoter{
    .fix = {RepairVerb::Propose, false,
            TR("This node is the only voter. Restore the metadata log from a backup, or let a new "
               "cluster adopt the records.")},
    .steps = {
        kStopStep, kLookForMetadataBackup,
        movingOut(
            MovedOut::ForAdoption,
            {TR("Move the contents of the log directories aside, so that a new cluster can adopt the records. All "
                "topics disappear until you create them again, and their settings, ACLs, users and quotas are lost."),
             "{move}"}),
        kFormatNewCluster, kCheckNewCluster}};

bool knowsAllPartitionDirs(const ClusterState& metadata, const Directory& logDir)
{
    const auto isKnown = [&metadata](const std::string& dir) {
        const std::optional<PartitionDirName> name = parsePartitionDirName(dir);
        if (!name || name->state != PartitionDirState::Live || dir == kClusterMetadataDir) {
            return true;
        }
        const ClusterTopic* const topic = metadata.topicNamed(name->topic);
        return topic != nullptr && topic->partitions.contains(name->partition);
    };
    const Result<LogDirListing> listing = listLogDir(logDir);
    return listing && std::ranges::all_of(listing.value().partitionDirs, isKnown);
}

/// A forgotten partition becomes a stray, an older retention setting deletes records, and a producer whose ID is given
/// out twice has its batches dropped as duplicates.
bool keepsRecordsIfTruncated(const Case& kafkaCase, std::size_t logDir, Offset end, const RunContext& context)
{
    const Result<std::optional<ClusterState>> read =
        readClusterState(*kafkaCase.logDirs()[logDir].directory, context, end);
    if (!read || !read.value()) {
        return false;
    }
    const Broker& node = kafkaCase.brokerOf(logDir);
    const ClusterState& kept = *read.value();
    const ClusterState& newest = *node.cluster;
    const bool hasSameSettings = kept.topicConfigs == newest.topicConfigs && kept.brokerConfigs == newest.brokerConfigs;
    const bool hasSameIds = kept.topicIdByName == newest.topicIdByName && kept.nextProducerId == newest.nextProducerId;

    // The damaged batch itself may have created a partition, which only its directory still shows.
    const auto isKnown = [&kept](const auto& directory) { return knowsAllPartitionDirs(kept, *directory); };
    return hasSameSettings && hasSameIds && std::ranges::all_of(kafkaCase.directoriesOf(node.logDirs), isKnown);
}

Result<PartitionDir> metadataLogOfVoter(const std::shared_ptr<const Directory>& logDir)
{
    return glancePartition(logDir, kClusterMetadataDir);
}

/// Returns the offset of the newest snapshot, if the segments that follow it are gone.
std::optional<Offset> lostBeginningOfMetadata(const Result<PartitionDir>& log)
{
    if (!log || log.value().segments.empty() || coveredBySnapshot(log.value()) >= log.value().segments.front().base) {
        return std::nullopt;
    }
    return coveredBySnapshot(log.value());
}

std::optional<Offset> firstDamagedOffset(const QuorumFacts& quorum, const Result<PartitionDir>& log)
{
    if (const std::optional<Offset> snapshot = lostBeginningOfMetadata(log)) {
        return snapshot > Offset{0} ? snapshot : std::nullopt; // without a snapshot, nothing can be kept
    }
    if (quorum.gap && quorum.corruptAt) {
        return std::min(quorum.gap, quorum.corruptAt);
    }
    return quorum.gap ? quorum.gap : quorum.corruptAt;
}

/// Corrupt bytes at the end of the log can hide further offsets.
OffsetSet metadataOffsetsFrom(Offset damagedAt, const ClusterState& metadata, const Result<PartitionDir>& log)
{
    const std::optional<Offset> ofLastSegment = log ? glanceLogEnd(log.value()) : std::nullopt;
    // A gap can come from a corrupt base offset, which leads the reader of the metadata far beyond the end.
    const Offset read = metadata.quorum.gap ? damagedAt : metadata.asOf;
    return OffsetSet({OffsetSpan{damagedAt, std::max({damagedAt + 1, read, ofLastSegment.value_or(read)})}});
}

} // namespace

void adviseOnlyVoter(Finding& finding, const Case& kafkaCase, const std::string& workingDir, const RunContext& context)
{
    // With several nodes in the case, the comparison of their copies gives the advice.
    const bool losesTopics = isAmong(finding.id, kTopicsVanish) && finding.fixVariant == 0;
    if (kafkaCase.brokers().size() != 1 || !(finding.has(Trait::HealedByQuorum) || losesTopics)) {
        return;
    }
    const Broker& node = kafkaCase.brokers().front();
    if (node.cluster == nullptr || !node.nodeId) {
        return;
    }
    const QuorumFacts& quorum = node.cluster->quorum;
    if (quorum.voters.size() != 1 || !quorum.voters.contains(*node.nodeId)) {
        return;
    }

    const bool hasOtherBrokers = quorum.brokers.size() > quorum.brokers.count(*node.nodeId);
    const Result<PartitionDir> log = metadataLogOfVoter(kafkaCase.logDirs()[finding.logDir].directory);
    const std::optional<Offset> damagedAt = firstDamagedOffset(quorum, log);
    FindingDraft draft(std::move(finding));
    if (hasOtherBrokers) {
        draft.advise(kTakeMetadataFromBrokers);
    } else if (draft.count == 1 && draft.evidence.find("flippedBit")) {
        draft.advise(kRestoreBitOfOnlyVoter);
    } else if (!losesTopics && damagedAt && keepsRecordsIfTruncated(kafkaCase, draft.logDir, *damagedAt, context)) {
        draft.advise(kTruncateLogOfOnlyVoter);
        addUndeclaredFact(draft, "damagedAt", arg::offset(damagedAt->value));
        addUndeclaredFact(draft, "truncated",
                          arg::text(offsetsPhrase(metadataOffsetsFrom(*damagedAt, *node.cluster, log))));
    } else {
        const AdoptionPaths::Move move = AdoptionPaths(kafkaCase, node.logDirs, workingDir).moveLogDirs();
        draft.advise(kAdoptFromOnlyVoter);
        addUndeclaredFact(draft, "move", arg::text(commandFact(move.command)));
        addUndeclaredFact(draft, "newClusterId", arg::path(proposeClusterId(node.clusterId)));
        addUndeclaredFact(draft, "check", arg::text(commandFact(move.nextCheck)));
    }
    finding = std::move(draft).finish();
}

} // namespace core
