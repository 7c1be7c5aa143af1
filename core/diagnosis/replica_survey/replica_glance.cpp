// This file has three groups of functions, none of which reads a whole segment:
//   - glanceReplica() and its parts tell where a log begins and ends, and how far it once reached.
//   - absentPartition() and absentReplica() let a replica whose directory is gone take part in a comparison.
//   - The last three tell lost first segments from those that retention has deleted. The files look alike in both
//     cases, so it takes the leader epochs, which a broker trims when it deletes segments, or another replica.

#include "core/diagnosis/replica_survey/replica_glance.h"

#include <algorithm>

#include "core/diagnosis/offsets/log_beginning.h"
#include "core/diagnosis/offsets/witnesses.h"
#include "core/storage/internal_topics/cluster_settings.h"
#include "core/storage/segment/file_roles.h"

namespace core {

ReplicaState stateOfBroker(const RootState& root)
{
    ReplicaState state;
    // An archive cannot tell whether its lock was held. It counts as stopped, or a killed broker's damage would be
    // hidden.
    state.running = root.lock == LockState::Held;
    state.node = root.meta ? nodeIdOf(*root.meta) : std::nullopt;

    // `root.cleanMarker` says that the clean shutdown file exists, and `root.marker` is its content if that could be
    // parsed. `state.cleanShutdown` becomes the broker epoch in it.
    const bool hasCleanShutdownFile = root.cleanMarker;
    if (hasCleanShutdownFile) {
        constexpr std::int64_t kNoBrokerEpoch = -1; // older versions of Kafka write none into the clean shutdown file
        state.cleanShutdown = root.marker ? root.marker->brokerEpoch.value_or(kNoBrokerEpoch) : kNoBrokerEpoch;
    }
    return state;
}

ReplicaState glanceReplica(const PartitionDir& partition)
{
    ReplicaState state = stateOfBroker(*partition.root);
    if (partition.metadata && isTopicId(partition.metadata->topicId)) {
        state.topicId = partition.metadata->topicId;
    }

    std::ranges::transform(partition.segments, std::back_inserter(state.segments), &Segment::base);
    if (!state.segments.empty()) {
        state.start = state.segments.front();
        // If the active segment is empty, its name is the log end offset.
        state.end = std::max(glanceLogEnd(partition).value_or(Offset{}), state.segments.back());
    }

    state.highWatermark = partition.highWatermark;
    state.facts.ownCleanerPoint = checkpointedCleanerPoint(partition);
    state.epochs = checkpointedEpochs(partition);
    state.formerEnd = formerLogEndOf(partition, state);
    return state;
}

PartitionDir absentPartition(std::shared_ptr<const Directory> logDir, const std::string& dir,
                             std::shared_ptr<const RootState> root)
{
    PartitionDir partition;
    partition.directory = std::move(logDir);
    partition.dir = dir;
    partition.name = parsePartitionDirName(dir);
    partition.root = std::move(root);
    return partition;
}

ReplicaState absentReplica(const PartitionDir& partition, const std::optional<Assignment>& assignment)
{
    ReplicaState state = stateOfBroker(*partition.root);
    state.absent = true;
    // A running broker may be creating or deleting the replica just now, so its checkpoint proves no loss.
    if (!assignment || !partition.name || state.running) {
        return state;
    }

    // The broker's high watermark checkpoint still shows how far the log had come. But it names topics only by name, so
    // the entry could be of a deleted topic. If the broker was in sync, the entry is of the current one.
    const bool wasInSync = std::ranges::count(assignment->state.isr, state.node) > 0 ||
                           std::ranges::count(assignment->state.elr, state.node) > 0;
    const std::optional<Offset> highWatermark =
        partition.root->highWatermarks.find(partition.name->topic, partition.name->partition);
    // The whole log is missing, so the high watermark is also the number of missing offsets. An absurd number is more
    // likely a corrupt checkpoint.
    const bool isPlausible = highWatermark && *highWatermark < Offset{kMostMissingOffsets};
    if (wasInSync && isPlausible) {
        state.formerEnd = *highWatermark;
    }
    return state;
}

Offset formerLogEndOf(const PartitionDir& partition, const ReplicaState& state)
{
    // endOfCutLog() has a result only if both indexes of the active segment name offsets beyond its last batch.
    const Offset byIndexes = endOfCutLog(partition, state.end).value_or(state.end);
    const Offset byLeaderEpochs = state.epochs.empty() ? Offset{} : state.epochs.back().startOffset;
    return std::max({byIndexes, checkpointedEnd(partition), byLeaderEpochs});
}

bool isIndexAhead(const PartitionDir& partition, Offset end)
{
    return std::ranges::any_of(partition.files, [&](const NamedFile& file) {
        const std::optional<Offset> base = liveBase(file.name, FileKind::OffsetIndex);
        if (!base) {
            return false;
        }
        const bool precedesActiveSegment = !partition.segments.empty() && *base < partition.segments.back().base;
        if (precedesActiveSegment) {
            return false;
        }

        const OffsetIndexView index(openFileOrEmpty(partition, file.entry.name), *base);
        const std::size_t entries = index.entries();
        // An index without its .log file shows a later segment by its name alone, even if it has no entries.
        const bool hasLostItsLogFile = partition.segment(*base) == nullptr;
        return hasLostItsLogFile || (entries > 0 && index.at(entries - 1).offset >= end);
    });
}

std::optional<Offset> claimedLogStartOf(const PartitionDir& partition, Tri tiered)
{
    // Without the checkpoints of the log dir, the log start offset is unknown. The metadata log is not listed in them.
    const bool hasRootFiles = partition.root->known;
    if (!hasRootFiles || partition.dir == kClusterMetadataDir) {
        return std::nullopt;
    }
    // `claimedStart` is where the leader epochs begin, if that is before the first segment. For a broker that stopped
    // cleanly, beginningOf() may not get as far as the epochs: it takes a log start checkpoint below the first segment
    // as proof of tiering. It draws no such conclusion for a running broker, whose checkpoints can be outdated. So
    // StillRunning is passed for every broker, and the caller decides whether the claim is a loss.
    return beginningOf(partition, {.brokerStop = BrokerStop::StillRunning, .tiered = tiered}).claimedStart;
}

bool hasLostItsEpochs(const PartitionDir& partition)
{
    // A partition dir that was copied without the root files of its log dir may have been copied without this file too.
    const bool hasRootFiles = partition.root->known;
    return hasRootFiles && !partition.segments.empty() && partition.dir != kClusterMetadataDir &&
           !hasEpochFileWithContent(partition);
}

std::optional<Offset> possibleEarlierStartOf(const ReplicaState& state, const PartitionDir& partition, Tri tiered)
{
    // This is a suspicion: the log may have lost the offsets from there to its first segment. findEarlyDeletions()
    // makes a hole of them if another replica has those records, and they have not expired.
    //
    // The replica is            Its log may have begun
    // running                   at its first leader epoch, unless the epochs just lag behind a deletion by retention;
    //                           without epochs, nothing is suspected
    // stopped, with epochs      nowhere else: a survey has already made its missing beginning a hole
    // stopped, without epochs   at its log start checkpoint, unless tiered storage may have the first offsets
    // absent                    nowhere, running or not: its whole log is missing, and neither branch applies
    if (state.running && !state.absent) {
        return claimedLogStartOf(partition, tiered);
    }
    if (tiered == Tri::No && hasLostItsEpochs(partition)) {
        // Nothing tells where this log began, so it may have had everything from its checkpointed log start offset on.
        return partition.logStartCheckpoint.value_or(Offset{});
    }
    return std::nullopt;
}

} // namespace core
