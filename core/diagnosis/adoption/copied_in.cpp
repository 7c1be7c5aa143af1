// Records that are older than their cluster are no proof of copying, because producers choose the timestamps. So a
// partition counts as copied in only if its old records also contradict the cluster, in one of these ways:
//   - The broker's checkpoints say that the partition was empty when the broker last saw it.
//   - The directory has a topic ID that the cluster does not know, and its high watermark is 0.
//   - The batches have a leader epoch or a producer ID that the controller has not given out yet.
// looksCopiedIn() looks for that cheaply, to decide whether to scan the logs. isProvenCopiedIn() judges the scan. The
// proof is strict, because one proven partition makes the caller treat all that look copied in as copied.

#include "core/diagnosis/adoption/copied_in.h"

#include <algorithm>

#include "core/diagnosis/adoption/old_replicas.h"
#include "core/format/producer_snapshot.h"

namespace core {

namespace {

/// The checkpoints are in the root of the log dir, so copying a partition dir leaves them at 0, beside a log that has
/// records. That is no sign on a running broker, which writes its checkpoints only now and then.
bool wasEmptyAtLastCheckpoint(const PartitionDir& partition)
{
    const bool brokerIsRunning = partition.frozen != nullptr; // only then is the list of files frozen for reading
    return partition.highWatermark == Offset{0} && partition.recoveryPoint == Offset{0} && !brokerIsRunning;
}

/// The directory was copied with its partition.metadata, over a new partition that had no committed records. An unknown
/// topic ID alone does not show that, since a deleted topic of the same name can leave one too. The high watermark of 0
/// adds that the broker knew this partition as empty. With these two signs, the recovery point is not asked, and the
/// broker may be running.
bool replacesEmptyPartition(const PartitionDir& partition, const ClusterState& metadata)
{
    const std::string topicId = topicIdOf(partition);
    const bool hasForeignTopicId = !topicId.empty() && metadata.topicOfId(topicId) == nullptr;
    return hasForeignTopicId && partition.highWatermark == Offset{0};
}

bool contradictsCheckpoints(const PartitionDir& partition, const ClusterState& metadata)
{
    return wasEmptyAtLastCheckpoint(partition) || replacesEmptyPartition(partition, metadata);
}

/// A running broker wrote to the partition after the metadata was read, so newer epochs and producers are normal.
bool isNewerThanMetadata(const PartitionDir& partition, const ClusterState& metadata)
{
    const bool wasReadFromRunningNode = metadata.liveAsOf.has_value();
    if (!wasReadFromRunningNode) {
        return false;
    }
    return std::ranges::any_of(partition.files,
                               [&](const NamedFile& file) { return file.entry.mtimeMs >= metadata.liveAsOf->value; });
}

bool newestSnapshotHasUnassignedId(const PartitionDir& partition, std::int64_t nextProducerId)
{
    // The files are sorted by name, and so the snapshots by offset.
    const auto newest = std::find_if(partition.files.rbegin(), partition.files.rend(), [](const NamedFile& file) {
        return file.name.kind == FileKind::ProducerSnapshot && file.name.state == FileState::Live;
    });
    if (newest == partition.files.rend()) {
        return false;
    }

    const Result<FileContent> file = openFile(partition, newest->entry.name);
    if (!file) {
        return false;
    }
    const Result<ProducerSnapshot> snapshot = readProducerSnapshot(file.value().bytes());
    const auto isUnassigned = [nextProducerId](const ProducerEntry& each) { return each.producerId >= nextProducerId; };
    return snapshot && std::ranges::any_of(snapshot.value().entries, isUnassigned);
}

/// Looks for a leader epoch or producer ID from the cluster's future, wherever that is possible without a scan.
/// The partition must have a segment.
bool seemsAheadOfCluster(const PartitionDir& partition, const ClusterPartition& state, std::int64_t nextProducerId)
{
    const bool hasEpochs = partition.leaderEpochs && !partition.leaderEpochs->entries.empty();
    if (hasEpochs && partition.leaderEpochs->entries.back().epoch > state.leaderEpoch) {
        return true;
    }

    // The leader epochs may not have been copied. So two batch headers are sampled, one near each end of the log. This
    // can miss a sign that a scan would find.
    for (const Segment* const segment : {&partition.segments.front(), &partition.segments.back()}) {
        const std::optional<BatchHeader> batch = glanceSegment(partition, *segment).firstBatch;
        if (batch && (batch->partitionLeaderEpoch > state.leaderEpoch || batch->producerId >= nextProducerId)) {
            return true;
        }
    }

    return newestSnapshotHasUnassignedId(partition, nextProducerId);
}

} // namespace

bool looksCopiedIn(const PartitionDir& partition, const ClusterState& metadata)
{
    const std::optional<PartitionKey> key = liveKeyOf(partition.name);
    const ClusterPartition* const state = key ? partitionNamed(metadata, *key) : nullptr;
    if (state == nullptr) {
        return false; // the signs below compare the files with the cluster's partition of the same name
    }
    // beginsBeforeCluster() is false without a segment, which seemsAheadOfCluster() relies on.
    if (isNewerThanMetadata(partition, metadata) || !beginsBeforeCluster(partition, metadata)) {
        return false;
    }
    return contradictsCheckpoints(partition, metadata) ||
           seemsAheadOfCluster(partition, *state, metadata.nextProducerId);
}

bool isProvenCopiedIn(const ScannedReplica& replica, const ClusterPartition& state, const ClusterState& metadata)
{
    // A batch from before the cluster has an epoch or a producer ID that the cluster has not reached even now. One such
    // batch is a proof, whatever was appended later.
    if (replica.highestEpoch > state.leaderEpoch || replica.highestProducerId >= metadata.nextProducerId) {
        return true;
    }

    // The checkpoints are weaker evidence: they are also 0 if the broker took records and crashed before it wrote them
    // again. A record from the cluster's lifetime would fit that, so there must be none. Complete metadata always has
    // `created`.
    const bool allRecordsAreOlder = replica.newestTimestamp < *metadata.quorum.created;
    return allRecordsAreOlder && contradictsCheckpoints(replica.files, metadata);
}

} // namespace core
