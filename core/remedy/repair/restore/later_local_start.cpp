// A restore repairs one replica, the target, with batches from the others. Its result is a list of pieces, each a run
// of whole batches in one segment of one replica. Replicas are named by their index. The functions are in the order of
// use: check that a later start is possible, drop the pieces below it, write the state there, and confirm the result.
//
// In the target's needs(), `tiered` are the offsets that only tiered storage has, and `newLocalStart` is the offset
// after them at which the local log can begin. RepairWork changes files only in memory, and takes two sentences for the
// plan with each change: what is done, and why. proveSameLog() returns such a reason, or throws a refusal.

#include "core/remedy/repair/restore/later_local_start.h"

#include <algorithm>

#include "core/diagnosis/replica_states/tiered_start.h"
#include "core/remedy/repair/repair_steps.h"
#include "core/remedy/repair/restore/same_log_proof.h"
#include "core/remedy/repair/tiered_aborts.h"
#include "core/remedy/repair/tiered_epochs.h"
#include "core/storage/segment/file_roles.h"

namespace core {

namespace {

/// The replicas that can give the state at `start`. The target comes first, because its own files need no proof.
std::vector<std::size_t> replicasWithStateAt(const RestoreTarget& target, Offset start)
{
    std::vector<std::size_t> replicas =
        replicasWithSameHistory(target.surveyed.partition, target.surveyed.comparison, target.index, start);
    std::ranges::stable_sort(replicas, {}, [&target](std::size_t each) { return each != target.index; });
    return replicas;
}

void deleteSnapshotsBelow(RepairWork& work, Offset start)
{
    const PartitionDir partition = work.partition();
    for (const NamedFile& file : partition.files) {
        const std::optional<Offset> offset = liveBase(file.name, FileKind::ProducerSnapshot);
        if (offset && *offset < start) {
            work.unlink(work.in(file.entry.name), sentence(TR("Delete the file")),
                        sentence(TR("The restored log has no such segment.")));
        }
    }
}

void copySnapshotAt(RepairWork& work, const RestoreTarget& target, Offset start)
{
    const PieceLocator locator(target.surveyed, work.run());
    for (const std::size_t replica : replicasWithStateAt(target, start)) {
        if (std::optional<FileContent> snapshot = validSnapshotAt(target.dirOf(replica), start)) {
            work.write(work.in(segmentFileName(start, ".snapshot")), std::move(*snapshot),
                       sentence(TR("Copy the file from %1"), {target.nameOf(replica)}),
                       proveSameLog(target, replica, locator));
            return;
        }
    }

    // A transaction that is open at `start` would be forgotten, and consumers would get its records even if it aborts.
    if (std::ranges::any_of(target.surveyed.partition.replicas, &ReplicaState::transactional)) {
        refuse(sentence(TR("The local log must start at offset %1, because some earlier records exist only in "
                           "tiered storage. However, no replica has an intact producer snapshot at that offset."),
                        {start}));
    }
}

/// The target may have missed an election, and no restored batch tells it of that epoch.
void copyEpochsBelow(RepairWork& work, const RestoreTarget& target, Offset start)
{
    const std::vector<std::size_t> replicas = replicasWithStateAt(target, start);
    const auto best = std::ranges::max_element(
        replicas, {}, [&target](std::size_t each) { return target.stateOf(each).facts.tieredEnd; });
    // `tieredEnd` is how far a replica's own leader epochs lead through the uploaded segments. If the target's reach
    // `start`, it needs no others.
    if (best == replicas.end() || target.state().facts.tieredEnd >= start) {
        return;
    }

    std::vector<EpochEntry> epochs = target.stateOf(*best).epochs;
    std::erase_if(epochs, [start](const EpochEntry& entry) { return entry.startOffset >= start; });
    writeEpochsStep(work, std::move(epochs), sentence(TR("The broker finds remote segments by their leader epochs.")));
}

} // namespace

void requireLocalStart(const RestoreTarget& target)
{
    const ReplicaNeeds& needs = target.needs();
    if (!needs.tiered.empty() && !needs.newLocalStart) {
        refuse(whyTieredOffsetsStay(target.surveyed.partition.name, OffsetSet(needs.tiered)));
    }
}

void leaveBeginningToTieredStorage(RestoredLog& log, const RestoreTarget& target, const PieceLocator& locator)
{
    log.localStart = target.needs().newLocalStart;
    if (!log.localStart) {
        return;
    }

    const Offset start = *log.localStart;
    std::vector<RestorePiece> kept;
    for (const RestorePiece& piece : log.pieces) {
        const OffsetSpan offsets = piece.run.offsets;
        if (offsets.from >= start) {
            kept.push_back(piece);
        } else if (offsets.to > start) {
            // The piece straddles the new start, so its batches from there on are located again.
            const ReplicaFill rest{.offsets = {start, offsets.to}, .source = piece.replica};
            std::ranges::copy(locator.piecesOf(rest), std::back_inserter(kept));
        }
    }
    log.pieces = std::move(kept);

    // Own batches from a segment that began before `start` move into a new one, and are described like copied ones.
    log.proofs.try_emplace(target.index, proveSameLog(target, target.index, locator));
}

void writeStateAtLocalStart(RepairWork& work, const RestoreTarget& target, const RestoredLog& log)
{
    if (!log.localStart) {
        return;
    }
    deleteSnapshotsBelow(work, *log.localStart);
    copySnapshotAt(work, target, *log.localStart);
    if (log.pieces.empty()) {
        copyEpochsBelow(work, target, *log.localStart);
    }
}

void confirmLocalStart(RepairWork& work, const RestoreTarget& target)
{
    if (const std::optional<Offset> start = target.needs().newLocalStart) {
        relyOnTieredStorageStep(work, *start);
    }
}

} // namespace core
