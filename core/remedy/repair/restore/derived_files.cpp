// A restore keeps the clean shutdown file, so the broker may skip log recovery and trust every file. These are
// therefore made to match the restored log, in this order:
//   1. the offset and time indexes of the changed segments,
//   2. the transaction indexes and producer snapshots, from the first changed segment on,
//   3. leader-epoch-checkpoint,
//   4. the partition's entries in the checkpoints of the log dir.
//
// The target is the restored replica. Its log now consists of pieces, each a run of batches from one replica. The
// functions whose names end in "Step" are parts of other repairs, and change the overlay of `work`.

#include "core/remedy/repair/restore/derived_files.h"

#include <algorithm>

#include "core/base/kafka_names.h"
#include "core/base/release_rules.h"
#include "core/remedy/repair/repair_steps.h"
#include "core/remedy/repair/restore/write_restored_segments.h"
#include "core/storage/segment/file_roles.h"
#include "core/storage/segment/possibly_deleted.h"

namespace core {

namespace {

void deleteIndexesWithoutSegment(RepairWork& work, const PartitionDir& restored)
{
    for (const NamedFile& file : restored.files) {
        // A file with a suffix such as .deleted has no live base offset, and stays.
        const std::optional<Offset> base = liveBase(file.name, file.name.kind);
        if (isIndexKind(file.name.kind) && base && restored.segment(*base) == nullptr) {
            deleteFileOfDroppedSegment(work, file.entry.name);
        }
    }
}

void rebuildIndexesAndSnapshots(RepairWork& work, const PartitionDir& restored, const std::set<Offset>& stale)
{
    const std::size_t earlierOmissions = work.outcome().omissions.size();

    RebuildRequest indexes{.settings = work.settings()};
    for (const Segment& segment : restored.segments) {
        // The segment before a new one may have been active, with preallocated indexes.
        const bool precedesStaleSegment = segment.nextBase && stale.contains(*segment.nextBase);
        if (stale.contains(segment.base) || precedesStaleSegment) {
            indexes.segments.insert(segment.base);
        }
    }
    rebuildStep(work, indexes);

    // The state of the producers carries over from one segment to the next, so all later ones are replayed too.
    if (rulesOf(work.settings().release).producerStates) {
        const Segment* const firstStale = restored.segmentOf(*stale.begin());
        // No segment covers the first stale offset if the restore has dropped the first segment.
        const Offset replayFrom = firstStale != nullptr ? firstStale->base : restored.segments.front().base;
        rebuildStep(work, {.kinds = {IndexKind::TxnIndex, IndexKind::Snapshot}, .settings = work.settings()},
                    replayFrom);
    }

    // A rebuild only notes the files that it has to leave out. A clean startup would trust them, so the restore fails.
    if (work.outcome().omissions.size() > earlierOmissions) {
        refuse(work.outcome().omissions[earlierOmissions].why);
    }
}

/// The entries of leader-epoch-checkpoint that the restored batches call for. The log must have a piece.
std::vector<EpochEntry> epochsOfRestoredLog(const RestoreTarget& target, const RestoredLog& log)
{
    // The entries up to the first batch come from that batch's replica. No batch can show them, and a tiered log needs
    // them to find its remote segments. The later entries are dropped here, and made from the batches below.
    // If the first batch has epoch 5 and offset 100, the entry (4, 100) contradicts it, and goes. An entry of epoch 5
    // stays even if it starts after 100, because a broker moves the first entry up to the log start offset.
    const RestorePiece& first = log.pieces.front();
    std::vector<EpochEntry> epochs = target.stateOf(first.replica).epochs;
    std::erase_if(epochs, [&](const EpochEntry& entry) {
        const bool contradictsFirstBatch = entry.epoch < first.run.epoch && entry.startOffset >= first.run.offsets.from;
        return entry.epoch > first.run.epoch || contradictsFirstBatch;
    });

    // A source that has adopted the target's wrong log start offset has moved its first entry up to there.
    if (const EarlyDeletion* const deletion = target.undoneDeletion(); deletion != nullptr && !epochs.empty()) {
        const Offset restoredStart = std::max(deletion->offsets.from, first.run.offsets.from);
        epochs.front().startOffset = std::min(epochs.front().startOffset, restoredStart);
    }

    // Segments that were moved back by hand lie before the source's first entry, although nothing was deleted.
    const PartitionDir& source = target.dirOf(first.replica);
    if (!epochs.empty() && source.root->known && !possiblyDeletedBelow(source)) {
        const Offset start = std::max(source.logStart().value_or(first.run.offsets.from), first.run.offsets.from);
        epochs.front().startOffset = std::min(epochs.front().startOffset, start);
    }

    for (const RestorePiece& piece : log.pieces) {
        const std::int32_t latestEpoch = epochs.empty() ? -1 : epochs.back().epoch;
        if (piece.run.epoch > latestEpoch) {
            epochs.push_back({piece.run.epoch, piece.run.offsets.from});
        }
    }
    return epochs;
}

/// Whether the target gets a new log that begins where the partition does. A copy from --replica that may be only a few
/// segments does not show that, and the target's files then stay as the evidence of earlier offsets.
bool startsWithSource(const RestoreTarget& target, const RestoredLog& log)
{
    const bool lacksOwnBeginning = !target.needs().lost.empty() && !log.pieces.empty() &&
                                   target.needs().lost.front().from < log.pieces.front().run.offsets.from;
    return log.replaced && !log.pieces.empty() && !target.surveyed.partition.copiesMayBePartial && !lacksOwnBeginning;
}

/// Whether the target's own leader-epoch-checkpoint is right for the restored log. It is then the better one, because
/// it also knows epochs whose first batches are compacted, deleted or lost.
bool ownEpochFileFits(const RestoreTarget& target, const RestoredLog& log, const PartitionDir& before, Offset logEnd)
{
    const ReplicaState& own = target.state();
    // The survey takes the epochs from the batches instead of the file if the file is invalid or contradicts them.
    const bool surveyAgreesWithFile = before.leaderEpochs && before.leaderEpochs->entries == own.epochs;
    if (target.needs().otherTopic || !surveyAgreesWithFile || own.epochs.empty()) {
        return false;
    }
    // The log now starts where its source does. Epochs from before that would show a lost beginning.
    const std::vector<EpochEntry>& ofSource = target.stateOf(log.pieces.front().replica).epochs;
    if (startsWithSource(target, log) && !ofSource.empty() &&
        own.epochs.front().startOffset < ofSource.front().startOffset) {
        return false;
    }
    // An epoch that begins after the log end is one of records that the restored log does not have.
    if (own.epochs.back().startOffset > logEnd) {
        return false;
    }
    // A wrong deletion has trimmed the file, unless the segments were removed by hand.
    const EarlyDeletion* const deletion = target.undoneDeletion();
    if (deletion != nullptr && own.epochs.front().startOffset > deletion->offsets.from) {
        return false;
    }

    const std::optional<Offset> logStart = deletion != nullptr ? deletion->offsets.from : before.logStartCheckpoint;
    return std::ranges::all_of(log.pieces, [&](const RestorePiece& piece) {
        const BatchRun& run = piece.run;
        const bool hasItsEpoch =
            own.epochAt(run.offsets.from) == run.epoch && own.epochAt(run.offsets.to + -1) == run.epoch;
        const bool beginsBelowLogStart = run.offsets.from < logStart; // where the file has no entries
        return hasItsEpoch || beginsBelowLogStart;
    });
}

void updateLeaderEpochs(RepairWork& work, const RestoreTarget& target, const RestoredLog& log,
                        const PartitionDir& before, Offset logEnd)
{
    if (log.pieces.empty() || ownEpochFileFits(target, log, before, logEnd)) {
        return;
    }
    std::vector<EpochEntry> epochs = epochsOfRestoredLog(target, log);
    if (!epochs.empty()) { // old message formats have no leader epochs
        writeEpochsStep(work, std::move(epochs),
                        sentence(TR("The checkpoint's entries do not match the leader epochs in the batches.")));
    }
}

/// A follower that begins anew moves its high watermark and log start offset up to its new first segment. Lower entries
/// would show that segments were removed by hand, or that they are in tiered storage.
void raiseCheckpointsToNewStart(RepairWork& work, const PartitionDir& source)
{
    const PartitionDir restored = work.partition();
    const Offset start = restored.segments.front().base;
    const Text why = sentence(TR("The restored log starts at offset %1."), {start});
    if (restored.highWatermark && *restored.highWatermark < start) {
        setCheckpointLine(work, kHighWatermarkFile, start, why);
    }

    // The source would have an entry if the log were tiered.
    const bool sourceHasNoEntry = source.root->known && !source.logStartCheckpoint;
    if (sourceHasNoEntry && restored.logStartCheckpoint && *restored.logStartCheckpoint < start) {
        setCheckpointLine(work, kLogStartFile, /*offset=*/std::nullopt, why);
    }
}

void updateCheckpoints(RepairWork& work, const RestoreTarget& target, const PartitionDir& restored, Offset logEnd)
{
    // Suppose the restored log ends at 90 and its high watermark is 100. If an assigned replica was not read, that
    // replica may still have offsets 90 to 99, and the checkpoint stays as the proof that they are lacking. If all were
    // read, those offsets are announced as lost and the checkpoint is lowered.
    // The checkpoints can also be of another history: of an earlier topic of this name, or of diverged records that the
    // restore has dropped (`mustReplaceDivergedEnd`). They then say nothing about this log, and are lowered without a
    // loss.
    const bool areOfOtherHistory = target.needs().otherTopic || target.needs().mustReplaceDivergedEnd;
    const bool mayLower = target.surveyed.partition.hasAllReplicas() || areOfOtherHistory;
    if (mayLower) {
        if (!areOfOtherHistory) {
            nameLostEndStep(work); // announces the offsets from the log end to the checkpoints as lost
        }
        // This corrects the high watermark and the cleaner point. The recovery point is corrected below.
        clampCheckpointsStep(work, logEnd);
    }

    // A clean shutdown leaves the recovery point at the log end, so it is also raised if the log has grown.
    // `recoveryPoint` is an optional. Without a value it compares as lower than any offset, so the entry is added.
    const bool isBeyondEnd = restored.recoveryPoint > logEnd;
    const bool lagsAfterCleanShutdown = restored.root->cleanMarker && restored.recoveryPoint < logEnd;
    // No broker takes a recovery point from a malformed file, and its repair keeps none. The records need not wait.
    const bool isReadable = !restored.root->recoveryPoints.fault;
    if (isReadable && ((isBeyondEnd && mayLower) || lagsAfterCleanShutdown)) {
        setCheckpointLine(work, kRecoveryPointFile, logEnd, sentence(TR("The log end offset is now %1."), {logEnd}));
    }

    // A log dir from before the topic was created has no entries for it. A recovery point without a high watermark
    // would look like a lost checkpoint, so the replica takes the source's, as a follower does.
    const std::optional<Offset> ofSource = target.stateOf(target.surveyed.comparison.reference).highWatermark;
    const bool isNewToLogDir = target.state().absent && !restored.highWatermark && !restored.root->highWatermarks.fault;
    if (isNewToLogDir && lagsAfterCleanShutdown && ofSource) {
        setCheckpointLine(work, kHighWatermarkFile, std::min(*ofSource, logEnd),
                          sentence(TR("A follower takes its high watermark from the leader.")));
    }
}

} // namespace

void rebuildFilesOfRestoredLog(RepairWork& work, const RestoreTarget& target, const RestoredLog& log,
                               const PartitionDir& before, const std::set<Offset>& stale)
{
    const PartitionDir restored = work.partition();
    if (restored.segments.empty()) { // the target had no segment, and no source had a batch to give it
        return;
    }
    deleteIndexesWithoutSegment(work, restored);
    rebuildIndexesAndSnapshots(work, restored, stale);

    // An empty active segment can begin after the last batch.
    const Offset endOfBatches = log.pieces.empty() ? Offset{} : log.pieces.back().run.offsets.to;
    const Offset logEnd = std::max(endOfBatches, restored.segments.back().base);
    updateLeaderEpochs(work, target, log, before, logEnd);
    updateCheckpoints(work, target, restored, logEnd);
    if (startsWithSource(target, log)) {
        raiseCheckpointsToNewStart(work, target.dirOf(log.pieces.front().replica));
    }
}

} // namespace core
