// Retention deletes whole segments and leaves no trace of them, so a log that has lost its oldest files looks almost
// like a healthy one. beginningOf() asks the witnesses in this order:
//   1. log-start-offset-checkpoint. If it reaches the first segment, nothing is left to explain. The metadata log
//      has no entry there, and its newest snapshot takes that place.
//   2. The high watermark. Retention never deletes above it, so the offsets from there on are missing. This step is
//      skipped if the end of the uploads to tiered storage is known, because step 3 then tells more exactly.
//   3. Tiered storage, which has the offsets before the local segments as far as they were uploaded.
//   4. The leader epochs. A broker trims them when it deletes segments, so epochs that begin before the first segment
//      show a loss, unless they only lag behind a deletion. If a repair has rebuilt them, its journal speaks for them.
//
// GapCauses has what is known beside the files: how the broker stopped (Unknown for a partition dir without its log
// dir), the cleanup policy, whether the topic is tiered, and in `uploadedTo` the end of its finished uploads, if that
// is known. A range is `inferred` if its state is likely but not proven. Its `unless` names a harmless explanation that
// the files cannot rule out.
//
// A broker writes an entry to log-start-offset-checkpoint every minute and at a clean shutdown, but only for a log that
// is tiered or whose log start offset is above its first base offset. So an entry below the first segment means one of
// two things: the log is tiered, or segments were deleted after the entry was written.
//
// `claimedStart` passes on what the leader epochs say, whether or not a loss is reported here. For a running broker,
// findEarlyDeletions() holds it against the other replicas. The account names retention as the cause of a deletion only
// if `claimedStart` does not contradict that.

#include "core/diagnosis/offsets/log_beginning.h"

#include <algorithm>

#include "core/base/kafka_names.h"
#include "core/diagnosis/offsets/journaled_gaps.h"
#include "core/diagnosis/offsets/witnesses.h"
#include "core/records/statistics/local_replicas.h"
#include "core/storage/damage/emptied_log.h"
#include "core/storage/segment/finished_swaps.h"
#include "core/storage/segment/metadata_snapshots.h"
#include "core/storage/segment/second_look.h"

namespace core {

namespace {

AccountRange missingBeginning(OffsetSpan offsets, Witness witness)
{
    return {.offsets = offsets,
            .state = OffsetState::Missing,
            .location = AccountRange::Location::Beginning,
            .witnesses = {witness}};
}

/// The replica's entry in log-start-offset-checkpoint, unless it is so far beyond the log that it must be corrupt.
std::optional<Offset> plausibleLogStartCheckpoint(const PartitionDir& partition)
{
    const Offset last = partition.segments.empty() ? checkpointedEnd(partition) : partition.segments.back().base;
    const bool isPlausible = partition.logStartCheckpoint && *partition.logStartCheckpoint < last + kMostMissingOffsets;
    return isPlausible ? partition.logStartCheckpoint : std::nullopt;
}

/// The offsets before the first segment that a snapshot of the metadata log stands for count as deleted, whoever has
/// removed their segments. 0 for other partitions.
Offset replacedBySnapshot(const PartitionDir& partition)
{
    const Offset covered = coveredBySnapshot(partition);
    return partition.segments.empty() ? covered : std::min(covered, partition.segments.front().base);
}

/// Whether the checkpointed high watermark proves that segments before `firstBase` were removed by hand.
bool isHighWatermarkBelow(Offset firstBase, const PartitionDir& partition, const GapCauses& causes)
{
    if (causes.uploadedTo || !partition.highWatermark) { // known uploads tell more exactly what is missing
        return false;
    }
    // A running broker can delete segments before it checkpoints the high watermark again. A checkpoint entry names
    // only the topic and the partition, so it need not be about a -delete, -stray or -future directory. The entry was
    // found by the directory's name, so there is a name.
    return *partition.highWatermark < firstBase && causes.brokerStop != BrokerStop::StillRunning &&
           partition.name->state == PartitionDirState::Live;
}

/// A broker deletes a local segment only after its upload. So the offsets before `firstBase` are in tiered storage,
/// unless __remote_log_metadata says that the uploads end earlier.
Beginning tieredBeginning(Offset recordedStart, Offset firstBase, const GapCauses& causes)
{
    // The replica's files lag behind a deletion of remote segments if its broker was down, or if the segments were
    // deleted when tiered storage was turned off for the topic.
    const Offset logStart = std::max(recordedStart, std::min(causes.uploadsDeletedBelow, firstBase));

    // A running broker may have uploaded more since its metadata was read.
    const bool mayHaveUploadedMore = causes.brokerStop == BrokerStop::StillRunning && causes.uploadedTo < firstBase;
    const bool uploadsAreKnown = causes.uploadedTo && !mayHaveUploadedMore;
    const Offset uploadedTo = uploadsAreKnown ? std::clamp(*causes.uploadedTo, logStart, firstBase) : firstBase;

    Beginning beginning{.logStart = logStart};
    if (logStart < uploadedTo) {
        beginning.ranges.push_back({.offsets = {logStart, uploadedTo},
                                    .state = OffsetState::Tiered,
                                    .location = AccountRange::Location::Beginning,
                                    .inferred = !uploadsAreKnown,
                                    .uploaded = true});
    }
    if (uploadedTo < firstBase) {
        AccountRange missing = missingBeginning({uploadedTo, firstBase}, {Witness::Kind::LastUpload, uploadedTo});
        missing.inferred = causes.brokerStop != BrokerStop::Clean; // the log start offset may have moved since
        beginning.ranges.push_back(std::move(missing));
    }
    return beginning;
}

/// Confluent Server has its own tiered storage, and keeps its state in a file such as "0….tierstate.adler".
bool usesConfluentTier(const PartitionDir& partition, const GapCauses& causes)
{
    const auto isTierState = [](const NamedFile& file) {
        return file.entry.name.find(".tierstate") != std::string::npos;
    };

    // The setting can be the broker's default, which is no evidence for a compacted or an internal topic.
    const bool isOrdinaryTopic = !causes.policy.compacts && !partition.dir.starts_with("__");
    return (causes.enablesConfluentTier && isOrdinaryTopic) || std::ranges::any_of(partition.files, isTierState);
}

/// Neither retention nor DeleteRecords applies to a topic that is only compacted, and the cleaner keeps the first base
/// offset. So the leader epochs cannot lag behind a deletion.
bool keepsItsFirstOffset(const GapCauses& causes)
{
    const bool topicKnown = causes.policy.known && causes.tiered == Tri::No;
    return topicKnown && causes.policy.compacts && !causes.policy.deletes;
}

/// Whether the leader epochs can lag behind a deletion. Retention renames segments to .deleted, trims the epochs
/// moments later, and removes the renamed files after a minute. A broker that crashed before it trimmed the epochs has
/// therefore left .deleted files below `firstBase`. Without those, the epochs of a stopped broker are up to date. Later
/// ones are from the cleaner or from a truncation.
/// This rule is only relied on for live data partitions. For other directories and the metadata log, the answer is a
/// cautious yes, so that no loss is claimed.
bool mayBeDeleting(const PartitionDir& partition, const GapCauses& causes, Offset firstBase)
{
    const bool isLiveDataPartition = liveKeyOf(partition.name) && partition.dir != kClusterMetadataDir;
    const auto isRenamedForDeletion = [firstBase](const NamedFile& file) {
        return file.name.state == FileState::Deleted && file.name.base < firstBase;
    };
    if (!isLiveDataPartition || std::ranges::any_of(partition.files, isRenamedForDeletion)) {
        return true;
    }
    return causes.brokerStop == BrokerStop::StillRunning && !rulesOutRunningRetention(partition);
}

/// Step 4. The leader epochs cover the offsets `absent`, which end at the first segment.
/// The first row that applies decides what these offsets are:
///   a time index is left without its .log file      missing
///   the log dir was not given                       missing, unless this is a partial copy
///   the epochs are up to date (a clean stop, or a
///     topic from which nothing is ever deleted)     missing
///   the log may be tiered, or in a deletion         deleted
///   otherwise                                       missing, but only inferred
Beginning beginningByEpochs(const PartitionDir& partition, const GapCauses& causes, OffsetSpan absent,
                            bool hasLogStartCheckpoint)
{
    // A tiered log keeps the epochs of its uploaded offsets, so they would claim a loss where there is none. A log that
    // is known to be tiered does not get here. Where that is unknown, a checkpoint entry hints at it, because here any
    // entry lies below the first segment.
    const bool mayBeTiered = causes.tiered != Tri::No && hasLogStartCheckpoint;
    const std::optional<Offset> claimedStart = mayBeTiered ? std::nullopt : std::optional(absent.from);

    AccountRange missing = missingBeginning(absent, {Witness::Kind::LeaderEpochs, absent.from});
    if (const NamedFile* const index = indexOfLostSegment(partition, Offset{0}, absent.to)) {
        // Retention would have deleted the indexes too.
        missing.witnesses.push_back({Witness::Kind::TimeIndex, *index->name.base});
    } else if (causes.brokerStop == BrokerStop::Unknown) {
        // A partition dir without its log dir may be a copy of only the newest segments.
        missing.unless = AccountRange::Unless::NotCopied;
    } else if (causes.brokerStop != BrokerStop::Clean && !keepsItsFirstOffset(causes)) {
        // The last two rows of the table. The third row takes none of the branches, and leaves `missing` as it is.
        if (mayBeTiered || mayBeDeleting(partition, causes, absent.to)) {
            return {.logStart = absent.to, .claimedStart = claimedStart};
        }
        missing.inferred = true; // with file.delete.delay.ms=0, a deletion leaves no .deleted files
    }
    return {.logStart = absent.from, .ranges = {std::move(missing)}, .claimedStart = claimedStart};
}

/// Where the offsets end that `swap` stands for. It may have joined several segments, and lost its last records to the
/// cleaner. But the cleaner leaves no index of such a segment without a .log file in some state.
Offset reachOfLeadingSwap(const PartitionDir& partition, const GapCauses& causes, const Segment& swap)
{
    const Offset firstBase = partition.segments.front().base;
    const Offset end = swap.log.size == 0 ? swap.base : glanceSegmentEnd(partition, swap).value_or(firstBase);
    if (causes.compacted() == Tri::No) {
        return std::clamp(end, swap.base, firstBase);
    }

    for (const Witness& orphan : orphansOf(partition)) {
        const auto isItsLog = [&orphan](const NamedFile& file) {
            return file.name.kind == FileKind::Log && file.name.base == orphan.offset;
        };
        const bool isIndexInGap =
            orphan.kind == Witness::Kind::TimeIndex && end <= orphan.offset && orphan.offset < firstBase;
        if (isIndexInGap && std::ranges::none_of(partition.files, isItsLog)) {
            return orphan.offset;
        }
    }
    return firstBase;
}

/// The log begins with `swaps` once a startup has renamed them. They are not read, so their offsets count as present.
Beginning beginningWithSwaps(const PartitionDir& partition, const GapCauses& causes, const std::vector<Segment>& swaps)
{
    PartitionDir started = partition;
    started.segments.insert(started.segments.begin(), swaps.begin(), swaps.end());
    Beginning beginning = beginningOf(started, causes);

    const Offset firstBase = partition.segments.front().base;
    const Offset reach = std::max(reachOfLeadingSwap(partition, causes, swaps.back()), beginning.logStart);
    beginning.ranges.push_back(
        {.offsets = {swaps.front().base, std::min(reach, firstBase)}, .state = OffsetState::Present});
    if (reach < firstBase) {
        beginning.ranges.push_back(missingBeginning({reach, firstBase}, {Witness::Kind::SegmentName, firstBase}));
    }
    return beginning;
}

} // namespace

Beginning beginningOf(const PartitionDir& partition, const GapCauses& causes)
{
    if (const std::vector<Segment> swaps = leadingSwapsOf(partition); !swaps.empty()) {
        return beginningWithSwaps(partition, causes, swaps);
    }

    const std::optional<Offset> checkpoint = plausibleLogStartCheckpoint(partition);
    const Offset checkpointedStart = std::max(checkpoint.value_or(Offset{}), replacedBySnapshot(partition));
    if (partition.segments.empty() || partition.segments.front().base <= checkpointedStart) {
        return {.logStart = checkpointedStart};
    }

    // The offsets from `epochsStart` to `firstBase` are those that the leader epochs cover and no segment has. Without
    // epochs that span is empty, so step 4 claims no loss.
    const Offset firstBase = partition.segments.front().base;
    const std::vector<EpochEntry> epochs = checkpointedEpochs(partition);
    const Offset epochsStart =
        epochs.empty() ? firstBase : std::clamp(epochs.front().startOffset, checkpointedStart, firstBase);

    // That format is not public, so nothing can tell an upload from a loss.
    if (epochsStart < firstBase && usesConfluentTier(partition, causes)) {
        return {.logStart = epochsStart,
                .ranges = {{.offsets = {epochsStart, firstBase},
                            .state = OffsetState::Tiered,
                            .location = AccountRange::Location::Beginning,
                            .inferred = true,
                            .inConfluentTier = true}}};
    }

    if (isHighWatermarkBelow(firstBase, partition, causes)) {
        // Say the first segment is 500 and the high watermark 300. Then 300 to 499 are missing for certain. If the
        // epochs begin at 100, the loss begins there. Offsets below the checkpointed start were deleted in any case.
        const Offset highWatermark = *partition.highWatermark;
        const Offset logStart = std::max(checkpointedStart, std::min(highWatermark, epochsStart));
        return {.logStart = logStart,
                .ranges = {missingBeginning({logStart, firstBase}, {Witness::Kind::HighWatermark, highWatermark})},
                .claimedStart = epochsStart};
    }

    // Step 3. A checkpoint entry is below the first segment here, so it is either outdated or that of a tiered log. A
    // clean shutdown leaves no outdated entry. After one, the log counts as tiered even if its settings are unknown.
    const bool checkpointIsCurrent = checkpoint && causes.brokerStop == BrokerStop::Clean;
    if (causes.tiered == Tri::Yes || (causes.tiered == Tri::Unknown && checkpointIsCurrent)) {
        // A checkpoint that may be outdated gives way to the leader epochs, which follow the log start offset sooner.
        // Without epochs, it is still the only witness.
        const bool checkpointDecides = checkpointIsCurrent || (checkpoint && epochs.empty());
        return tieredBeginning(checkpointDecides ? checkpointedStart : epochsStart, firstBase, causes);
    }

    if (std::optional<AccountRange> open = openGapBefore(causes.openGaps, firstBase)) {
        open->offsets.from = std::max(open->offsets.from, checkpointedStart);
        return {.logStart = open->offsets.from, .ranges = {*open}, .claimedStart = open->offsets.from};
    }
    if (epochsStart == firstBase) {
        return {.logStart = firstBase};
    }
    return beginningByEpochs(partition, causes, {epochsStart, firstBase}, checkpoint.has_value());
}

} // namespace core
