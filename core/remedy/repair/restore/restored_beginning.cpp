// The restored log consists of pieces, each a run of batches from one replica. If the first piece is copied, the
// replica that it comes from also gives the files that no batch can rebuild, and the log start offset.
//
// `root->known` says whether a replica came with the root files of its log dir, and so with its checkpoints.
// setCheckpointLine() without an offset removes the partition's line. `work.omit()` puts a warning into the plan.

#include "core/remedy/repair/restore/restored_beginning.h"

#include <algorithm>

#include "core/base/kafka_names.h"
#include "core/remedy/repair/repair_steps.h"
#include "core/remedy/repair/restore/spread_log_start.h"
#include "core/storage/segment/file_roles.h"

namespace core {

namespace {

/// Copies the topic ID, the snapshots of a metadata log, and the producers' state at the start of the first segment.
/// The first two hold for the whole log, so the target's own stay, unless they are of an earlier topic of this name.
/// The producer snapshot must fit the copied segment, so it always comes from the source.
void copyFilesThatCannotBeRebuilt(RepairWork& work, const RestoreTarget& target, const RestorePiece& first)
{
    const PartitionDir& source = target.dirOf(first.replica);
    for (const NamedFile& file : source.files) {
        const std::string path = work.in(file.entry.name);
        const bool isForWholeLog =
            file.name.kind == FileKind::PartitionMetadata || file.name.kind == FileKind::KraftSnapshot;
        const bool lacksValidFile = isForWholeLog && (target.needs().otherTopic || !work.exists(path));
        // A log that leaves its beginning to tiered storage has the snapshot already (later_local_start.h).
        const bool isFirstProducerSnapshot =
            liveBase(file.name, FileKind::ProducerSnapshot) == first.run.segment && !target.needs().newLocalStart;
        if ((lacksValidFile && file.name.state == FileState::Live) || isFirstProducerSnapshot) {
            work.write(path, orThrow(openFile(source, file.entry.name)),
                       sentence(TR("Copy the file from %1"), {target.nameOf(first.replica)}),
                       sentence(TR("Its content cannot be rebuilt from the log.")));
            work.markAsCopied(path, target.surveyed.files[first.replica].shown);
        }
    }
}

/// The copied segments can hold records below the source's log start offset, which must stay deleted. The checkpoint of
/// an earlier topic of this name says nothing about this log, and is replaced even if it is higher.
/// If the source has no entry to replace it with, it is removed, and the log starts at its first segment.
void takeLogStartOffset(RepairWork& work, const RestoreTarget& target, const PartitionDir& source,
                        const PartitionDir& before)
{
    const bool sourceStartsLater = source.logStartCheckpoint > before.logStartCheckpoint; // no entry is the lowest
    const bool isOfEarlierTopic = target.needs().otherTopic && before.logStartCheckpoint;
    if (sourceStartsLater || isOfEarlierTopic) {
        setCheckpointLine(work, kLogStartFile, source.logStartCheckpoint,
                          sentence(TR("The records before this offset were deleted.")));
    }
}

/// The target's own entry is that of the wrong deletion, and would hide the restored records. The source's may be
/// outdated or adopted from the target. So the log starts where the missing records do.
void startAtRestoredRecords(RepairWork& work, const EarlyDeletion& deletion, const PartitionDir& before)
{
    // Without an entry in the checkpoint, a log starts at its first segment.
    const bool needsEntry = deletion.offsets.from > work.partition().segments.front().base;
    const std::optional<Offset> entry = needsEntry ? std::optional(deletion.offsets.from) : std::nullopt;
    if (entry != before.logStartCheckpoint) {
        setCheckpointLine(work, kLogStartFile, entry,
                          sentence(TR("The restored log starts at offset %1."), {deletion.offsets.from}));
    }
}

/// A copy of a partition dir comes without log-start-offset-checkpoint. But a broker cuts the leader epochs at its log
/// start offset, so epochs that begin after the first batch are a sign of deleted records.
void warnOfUnknownLogStart(RepairWork& work, const RestoreTarget& target, const RestorePiece& first,
                           const PartitionDir& before)
{
    const std::vector<EpochEntry>& epochs = target.stateOf(first.replica).epochs;
    const bool hasCheckpoints = target.dirOf(first.replica).root->known;
    const bool batchHasEpoch = first.run.epoch >= 0; // old message formats have none
    if (hasCheckpoints || epochs.empty() || !batchHasEpoch) {
        return;
    }

    const Offset restoredStart = std::max(first.run.offsets.from, before.logStartCheckpoint.value_or(Offset{}));
    if (epochs.front().startOffset > restoredStart) {
        work.omit(
            /*segment=*/std::nullopt, kLogStartFile,
            sentence(TR("The copy does not include the log directory's top-level files, so its log start offset "
                        "is unknown. Records before offset %1 may have been deleted and can reappear."),
                     {epochs.front().startOffset}));
    }
}

} // namespace

void takeBeginningFromSource(RepairWork& work, const RestoreTarget& target, const RestoredLog& log,
                             const PartitionDir& before, bool callerLowersOtherReplicas)
{
    // In a replaced log every piece counts as copied, even one of the target's own batches before a divergence. The
    // target can then be its own source below.
    const bool beginsWithCopiedPiece = !log.pieces.empty() && !log.staysInItsSegment(log.pieces.front());
    if (!beginsWithCopiedPiece) {
        return;
    }
    const RestorePiece& first = log.pieces.front();
    copyFilesThatCannotBeRebuilt(work, target, first);

    // A replaced log has none of its old segments, and may be less compacted than those. With the old cleaner point,
    // the cleaner would take it for clean, and could drop tombstones and keep the values before them. A log that keeps
    // its segments only got batches in its own state of compaction, so its cleaner point stays right.
    // Without root files there is no entry to remove, and setCheckpointLine() would only add a warning about them.
    // A malformed file gives the cleaner no point either, and its repair keeps none.
    if (log.replaced && before.root->known && !before.root->cleanerPoints.fault) {
        setCheckpointLine(work, kCleanerPointFile, /*offset=*/std::nullopt,
                          sentence(TR("The restored log may be less compacted.")));
    }

    // Suppose someone deleted the target's segments below offset 500 by hand. The target then led, and its followers
    // adopted 500 as their log start offset, although they still have the older segments. The offset has "spread". If
    // it were copied back, retention would delete the restored records again. It must be lowered on the followers
    // instead, either by the caller or, after this warning, by the user.
    const std::optional<SpreadLogStart> spread = spreadLogStart(target.surveyed, target.index);
    if (const EarlyDeletion* const deletion = target.undoneDeletion()) {
        startAtRestoredRecords(work, *deletion, before);
    } else if (!spread) {
        takeLogStartOffset(work, target, target.dirOf(first.replica), before);
    } else if (spread->former >
               std::max(work.partition().segments.front().base, before.logStartCheckpoint.value_or(Offset{}))) {
        setCheckpointLine(work, kLogStartFile, spread->former,
                          sentence(TR("The records before this offset were deleted.")));
    }
    if (spread && !callerLowersOtherReplicas) {
        work.omit(/*segment=*/std::nullopt, kLogStartFile, howToLower(*spread, work.dir()));
    }

    warnOfUnknownLogStart(work, target, first, before);
}

} // namespace core
