// The order of a restore's steps, which restore.h lists, and what it may lose. A loss is refused as soon as it is
// certain. Some are known only after the files are written. refuse() throws, and makeRepair() then takes all changes
// back and returns the error.
//
// The comparison of the replicas has found what the target `needs()`. Three things can be lost:
//   - `needs().lost`: offsets that no replica has intact. They need AllowedLoss::CorruptBytes.
//   - `needs().mustReplaceDivergedEnd`: the target has diverged and cannot be left to truncate by itself, so its own
//     valid records from `divergedAt` on are replaced. That needs AllowedLoss::Any.
//   - `log.unproven`: a compacted or overlapping target is replaced by a copy of one source, and nothing proves that
//     this source has all of the target's keys. That needs AllowedLoss::Any too.
//
// `hasAllReplicas()` says that no further replica could have what the surveyed ones lack: every assigned one was read,
// or the planner assumes that there is no other.

#include "core/remedy/repair/restore/restore.h"

#include <algorithm>

#include "core/remedy/repair/repair_markers.h"
#include "core/remedy/repair/restore/derived_files.h"
#include "core/remedy/repair/restore/later_local_start.h"
#include "core/remedy/repair/restore/restored_beginning.h"
#include "core/remedy/repair/restore/settle_files.h"
#include "core/remedy/repair/restore/write_restored_segments.h"

namespace core {

namespace {

bool hasTransactions(const PartitionReplicas& partition)
{
    return std::ranges::any_of(partition.replicas, &ReplicaState::transactional);
}

/// The copies that a user names with --replica may be just a few segments (`copiesMayBePartial`), so what they lack may
/// well be on another broker. It is therefore not given up, until the planner assumes that no further replica or backup
/// exists (`noOtherCopies`), as it does with --accept-loss.
bool mayOtherCopiesHaveMore(const PartitionReplicas& partition)
{
    return partition.copiesMayBePartial && !partition.noOtherCopies;
}

[[noreturn]] void refuseWithoutOtherCopy(OffsetSpan lacking)
{
    refuse(sentence(TR("None of these copies has offsets %1 to %2 intact. Add a replica that "
                       "has them. If there is none, add --accept-loss."),
                    {lacking.from, arg::offset(lacking.to.value - 1)}));
}

/// Only the records that the restore itself drops are counted (recordDroppedRecords()). Any other loss is of offsets
/// that were already missing or corrupt.
bool wasLackingBeforeRestore(const LostRange& range)
{
    return range.records == 0;
}

/// The survey can be much older than the plan, and decides which bytes are copied and which are dropped as corrupt.
WatchedFiles surveyedSegmentsOf(const RestoreTarget& target, const RestoredLog& log, const Overlay& overlay)
{
    WatchedFiles watched;
    for (const RestorePiece& piece : log.pieces) {
        const PartitionDir& source = target.dirOf(piece.replica);
        watched.addSource(source, source.segment(piece.run.segment)->log);
    }

    // After an earlier repair in the same plan, the survey is of the overlay, whose listing is watched anyway.
    const PartitionDir& own = target.dirOf(target.index);
    if (const std::optional<std::string> disk = overlay.base().diskPath(); disk && !overlay.isChanged(own.dir)) {
        for (const Segment& segment : own.segments) {
            watched.addFile(joinPath(*disk, own.dir), segment.log);
        }
    }
    return watched;
}

// Changing the files

/// The producer snapshots and transaction indexes describe the log that is replaced, and a replay would start from
/// them.
void deleteProducerFiles(RepairWork& work, const PartitionDir& before)
{
    for (const NamedFile& file : before.files) {
        const bool isProducerFile =
            file.name.kind == FileKind::ProducerSnapshot || file.name.kind == FileKind::TxnIndex;
        if (isProducerFile && file.name.state == FileState::Live) {
            work.unlink(work.in(file.entry.name), sentence(TR("Delete the file")),
                        sentence(TR("The producer state of the old log does not apply to the restored one.")));
        }
    }
}

/// Records the offsets that no replica has intact, and writes the transaction markers among them again where they are
/// proven. Returns the segments whose indexes this makes stale.
std::set<Offset> giveUpLostOffsets(RepairWork& work, const RestoreTarget& target, const PartitionDir& before)
{
    const ReplicaNeeds& needs = target.needs();
    std::map<std::pair<Offset, Offset>, std::uint64_t> bytesByHole;
    for (const SurveyedHole& hole : target.state().holes) {
        bytesByHole.try_emplace({hole.offsets.from, hole.offsets.to}, hole.bytes.size);
    }

    std::set<Offset> stale;
    for (const OffsetSpan& lost : needs.lost) {
        // The number of corrupt bytes is only known for a hole as a whole. If a source fills a part of the hole, or the
        // loss lies after the log end, no hole matches, and the loss is recorded with its offsets and 0 bytes.
        const auto hole = bytesByHole.find({lost.from, lost.to});
        work.lose({.from = lost.from, .to = lost.to, .bytes = hole != bytesByHole.end() ? hole->second : 0});

        // An entry of a transaction index whose marker is given up would hide the producer's later records.
        const auto endsBeforeLoss = [&lost](const Segment& each) {
            return each.nextBase.value_or(lost.to) <= lost.from;
        };
        auto segment = std::ranges::partition_point(before.segments, endsBeforeLoss);
        for (; segment != before.segments.end() && segment->base < lost.to; ++segment) {
            if (segment->txnIndex) {
                stale.insert(segment->base);
            }
        }
    }

    const PartitionReplicas& partition = target.surveyed.partition;
    if (!needs.lost.empty() && hasTransactions(partition)) {
        // The rebuild that follows removes the last traces of markers beyond the log end. So they are written now,
        // unless the target will still get them from another replica: from one that was not read, or, if the target has
        // diverged, from the history that replaces its end.
        const bool beyondEnd = partition.hasAllReplicas() && !needs.divergedAt;
        std::set<Offset> withNewMarkers = restoreMarkersStep(work, witnessesOf(target.surveyed), beyondEnd);

        // A marker that is written into a gap closes its transaction for good, so that gap cannot be left open.
        const OffsetSet gaps = offsetsGivenUpBy(work);
        if (mayOtherCopiesHaveMore(partition) && !withNewMarkers.empty() && !gaps.empty()) {
            refuseWithoutOtherCopy(gaps.spans().front());
        }
        stale.merge(withNewMarkers);
    }
    return stale;
}

/// Records the valid records of the target that the restored log does not have, or may not have.
void recordDroppedRecords(RepairWork& work, const RestoreTarget& target, const RestoredLog& log)
{
    // This is where the target's batches end before the restore. It is not ReplicaState::formerEnd, the end that its
    // checkpoints and indexes claim, because only records that are there can be dropped.
    const Offset formerEnd = target.state().end;
    if (target.needs().mustReplaceDivergedEnd) {
        const OffsetSpan tail{*target.needs().divergedAt, formerEnd};
        // A loss without a count would stand for the offsets as such, which the restored log has.
        const std::int64_t records =
            std::max<std::int64_t>(countRecordsIn(target.surveyed.files[target.index], tail), 1);
        work.lose({.from = tail.from, .to = tail.to, .records = static_cast<std::uint64_t>(records)});
    }
    if (log.unproven) {
        // If the keys could not be compared, the count is 0, and `first` is merely the first offset of the source. The
        // plan must still show a loss, so it gets at least one record. Making the range at least one offset long is a
        // precaution, for a source that starts at or after the target's end.
        const Offset first = log.unproven->firstOffset;
        work.lose({.from = first,
                   .to = std::max(first + 1, formerEnd),
                   .records = std::max<std::uint64_t>(log.unproven->count, 1)});
    }
}

/// Steps 2 to 5 of restore.h.
void writeRestoredReplica(RepairWork& work, const RestoreRequest& request, const RestoreTarget& target,
                          const RestoredLog& log)
{
    std::set<Offset> stale = settleFilesAsSurveyed(work, target.dirOf(target.index)); // segments with stale indexes
    const PartitionDir before = work.partition();

    const RestoredLayout layout = layOutRestoredLog(target, log, before, request.settings);
    stale.merge(writeRestoredSegments(work, target, log, layout, before));
    // `replaced` means that none of the target's segments stays. That is so if it has no batch worth keeping (it is
    // absent, for example, or of an earlier topic), drops a diverged end, or was compacted unlike its sources.
    if (log.replaced) {
        deleteProducerFiles(work, before);
    }
    writeStateAtLocalStart(work, target, log);

    stale.merge(giveUpLostOffsets(work, target, before));
    recordDroppedRecords(work, target, log);

    stale.insert(request.suspect.begin(), request.suspect.end());
    // The active segment's other files still describe a lost end. They stay as evidence until every replica was read.
    if (target.state().lostItsEnd() && target.surveyed.partition.hasAllReplicas() && !layout.empty()) {
        const auto& [activeBase, activePieces] = *layout.rbegin();
        stale.insert(activeBase);
    }

    // Every segment that was created, rewritten or deleted is stale. So without a stale one, the log was at most
    // patched in place, and all its other files are still right.
    if (!stale.empty()) {
        // A log that gets its first segment from a source also needs that source's partition.metadata, producer
        // snapshots and checkpoint entries, which are its "beginning".
        takeBeginningFromSource(work, target, log, before, request.lowersLogStart);
        rebuildFilesOfRestoredLog(work, target, log, before, stale);
    }
}

// Refusing losses

void requireLossAllowed(const std::vector<OffsetSpan>& lost, AllowedLoss allowed)
{
    if (allowed == AllowedLoss::None && !lost.empty()) {
        refuse(sentence(TR("No replica has offsets %1 to %2 intact, so the partition cannot be restored without loss."),
                        {lost.front().from, arg::offset(lost.front().to.value - 1)}));
    }
}

/// A restore leaves no corrupt bytes in the log. Those that the copies cannot replace would be given up.
void requireCopiesCoverCorruptBytes(const RestoreTarget& target)
{
    if (!mayOtherCopiesHaveMore(target.surveyed.partition)) {
        return;
    }
    const std::vector<OffsetSpan>& lost = target.needs().lost;
    for (const SurveyedHole& hole : target.state().holes) {
        // The lost offsets were worked out hole by hole, so those of this hole begin inside it.
        const auto uncovered =
            std::ranges::find_if(lost, [&](const OffsetSpan& span) { return hole.offsets.contains(span.from); });
        if (hole.isCorrupt() && uncovered != lost.end()) {
            refuseWithoutOtherCopy(*uncovered);
        }
    }
}

/// Valid records that only the target has are dropped only with the user's consent.
void requireConsentToDropRecords(const RestoreTarget& target, const RestoredLog& log, AllowedLoss allowed)
{
    if (allowed == AllowedLoss::Any) {
        return;
    }
    if (target.needs().mustReplaceDivergedEnd) {
        refuse(sentence(
            TR("The records at or after offset %1 exist only on this replica. Export them, then add --accept-loss."),
            {*target.needs().divergedAt}));
    }
    if (log.unproven) {
        refuse(sentence(TR("The whole replica must be replaced, but %1 may lack some keys at or after "
                           "offset %2. Add a third replica. If there is none, add --accept-loss."),
                        {target.nameOf(log.unproven->replicaWithout), log.unproven->firstOffset}));
    }
}

/// Judges what is still lost after the transaction markers were written again.
void requireOutcomeAllowed(const RepairWork& work, AllowedLoss allowed)
{
    const std::vector<ChangedTransaction>& changed = work.outcome().transactions;
    if (allowed != AllowedLoss::Any && !changed.empty()) {
        refuse(sentence(TR("%1 If no backup has the marker, add --accept-loss."), {changed.front().consequence}));
    }
    requireLossAllowed(offsetsGivenUpBy(work).spans(), allowed);
}

} // namespace

Result<RepairOutcome> restoreReplica(const RepairStage& logDir, const RestoreRequest& request,
                                     const RunContext& context)
{
    const RestoreTarget target{request.surveyed, request.replica};
    WatchedFiles watched;

    // The work starts outside the partition dir, which may have to be created first.
    Result<RepairOutcome> outcome = makeRepair(logDir, /*dir=*/{}, request.settings, context, [&](RepairWork& work) {
        requireLocalStart(target);

        // With transactions, the lost offsets may all be markers that can be written again, which shows only later.
        if (!hasTransactions(request.surveyed.partition)) {
            requireLossAllowed(target.needs().lost, request.allowed);
        }
        requireCopiesCoverCorruptBytes(target);

        const RestoredLog log = restoredLogOf(request.surveyed, request.replica, context);
        requireConsentToDropRecords(target, log, request.allowed);
        watched = surveyedSegmentsOf(target, log, *work.overlay());

        const std::string& dir = target.dirOf(target.index).dir;
        if (target.state().absent) {
            orThrow(work.overlay()->makeDirectory(dir));
        }
        work.enter(dir);
        writeRestoredReplica(work, request, target, log);
        confirmLocalStart(work, target);
        requireOutcomeAllowed(work, request.allowed);
    });

    if (outcome) {
        outcome.value().watched = std::move(watched);
    }
    // What such copies lack stays missing, so that the next check asks for another replica.
    if (outcome && mayOtherCopiesHaveMore(request.surveyed.partition)) {
        std::erase_if(outcome.value().lost, wasLackingBeforeRestore);
    }
    return outcome;
}

} // namespace core
