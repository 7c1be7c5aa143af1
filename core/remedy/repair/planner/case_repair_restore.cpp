// The phases RestoreWithoutLoss and RestoreWithLoss of CaseRepair. They differ only in the loss that they allow. The
// batches are copied by restoreReplica() (restore.h); this file decides where that may run. For each partition,
//   1. the options and the brokers at hand say how much may be lost,
//   2. each requested replica that lacks something is restored, unless there is a reason against it. A refusal is
//      noted, and the other replicas and partitions go on,
//   3. if a leader lost its oldest segments, its followers have adopted its higher log start offset. These "adopters"
//      get the former one back, or their retention would delete the restored records again (spread_log_start.h). They
//      have nothing to do with `place --adopt`.
//
// case_repair.h explains the rounds, the phases and the members.
// A `request` without the underscore is the RestoreRequest for one replica. With --replica, beginRequest() turns
// `request_.asksFirst` off.
//
// A restore may lose one of these (AllowedLoss). The plan lists every loss.
//
//   None          nothing
//   CorruptBytes  corrupt bytes at offsets that no surveyed replica has intact. Nobody can read those records now.
//   Any           also valid records that only this replica has, and the outcome of transactions

#include <algorithm>
#include <numeric>

#include "core/diagnosis/brokers/full_disk.h"
#include "core/diagnosis/replica_states/compare_replicas.h"
#include "core/diagnosis/replicas/outdated_log.h"
#include "core/remedy/repair/planner/accepted_losses.h"
#include "core/remedy/repair/planner/case_repair.h"
#include "core/remedy/repair/planner/copy_refusals.h"
#include "core/remedy/repair/planner/finding_classes.h"
#include "core/remedy/repair/planner/flipped_bit_refusal.h"
#include "core/remedy/repair/planner/unproven_loss.h"
#include "core/remedy/repair/restore/spread_log_start.h"

namespace core {

namespace {

CaseDir dirOfReplica(const SurveyedPartition& surveyed, std::size_t replica)
{
    return {surveyed.partition.replicas[replica].logDir, surveyed.partition.name};
}

/// Returns the indexes of the compared replicas, by falling log end offset. The order matters in a compacted partition,
/// of which a round restores only one replica without loss.
///
/// Say that A is long and has a hole, B is intact, and C is short. Once A is whole, its keys can show that B still has
/// keys which were deleted. If C were filled from B first, B and C would agree, and outvote A.
std::vector<std::size_t> longestReplicasFirst(const SurveyedPartition& surveyed)
{
    std::vector<std::size_t> indexes(surveyed.comparison.needs.size());
    std::iota(indexes.begin(), indexes.end(), std::size_t{0});
    std::ranges::stable_sort(indexes, std::greater(),
                             [&surveyed](std::size_t i) { return surveyed.partition.replicas[i].end; });
    return indexes;
}

/// Returns the first replica with batches whose CRC is valid and whose header is wrong, and that no other replica has.
/// A restore would drop those batches, so needsRestoring() is false for such a replica.
std::optional<std::size_t> replicaWithWrongHeaders(const SurveyedPartition& surveyed)
{
    for (std::size_t i = 0; i < surveyed.comparison.needs.size(); ++i) {
        if (surveyed.comparison.needs[i].restoreWouldDropBatches) {
            return i;
        }
    }
    return std::nullopt;
}

/// Unlike hasAllReplicas(), this does not take the user's word. --accept-loss says that no other broker has the lost
/// records, but such a broker can still have adopted a log start offset.
bool isEveryBrokerSurveyed(const PartitionReplicas& partition)
{
    const auto isSurveyed = [&partition](std::int32_t node) {
        return std::ranges::count(partition.replicas, std::optional(node), &ReplicaState::node) > 0;
    };
    return partition.assignment && std::ranges::all_of(partition.assignment->state.replicas, isSurveyed);
}

} // namespace

Result<CaseRepair::DirSet> CaseRepair::restoreReplicas()
{
    // A restore rebuilds the derived files (indexes, snapshots and leader epochs) of the segments that it writes. It
    // also does so for the segments that are collected here, by replica, because such a file has a problem. A finding
    // without a segment adds nullopt, which stands for the active one.
    SuspectSegments suspect;
    for (const Finding& finding : findings_) {
        if (isProblem(finding) && finding.has(kOfDerivedFiles)) {
            suspect[CaseDir::of(finding)].insert(finding.segment);
        }
    }

    // A replica that was removed to make room must not come back and fill the disk, so it counts as attempted.
    for (std::size_t logDir = 0; !rules_.withCopies && logDir < original_.logDirs().size(); ++logDir) {
        for (const std::string& dir : absentReplicasWithoutRoom(original_, logDir, surveys_)) {
            beginAttempt({logDir, dir});
        }
    }

    DirSet changed;
    for (SurveyedPartition& surveyed : surveys_) {
        const bool withLoss = phase_ == RepairPhase::RestoreWithLoss;
        const AllowedLoss allowed = withLoss ? allowedLoss(surveyed) : AllowedLoss::None;
        if (withLoss && allowed == AllowedLoss::None) { // RestoreWithoutLoss has already tried that
            continue;
        }

        // `restoresFromOthers` is false if the command names findings, and none of them is about how replicas differ. A
        // user who asks to repair an index must not get batches copied between brokers. A lone replica needs no such
        // test: it has no other to copy from, and surveyLoneReplicas() has chosen it by a requested finding.
        const bool isAlone = surveyed.files.size() == 1;
        if (!isAlone && !rules_.restoresFromOthers) {
            continue;
        }

        // While an unread replica might have the missing records, a restore keeps the evidence that they are missing.
        // `noOtherCopies` forces hasAllReplicas() to be true, and so ends that caution. The restore then lowers
        // checkpoints that lie beyond the log end, rebuilds the files that describe a lost end, and writes lost markers
        // at the end again (restore.cpp, derived_files.cpp). With --replica, it also stops refusing corrupt bytes that
        // no copy replaces. The flag is set in two situations:
        //   - Any loss is allowed, so the user has said so or will be asked.
        //   - The replica is alone in the case. Its corrupt bytes may have been a COMMIT or ABORT marker, which the
        //     restore can write again if other files prove the outcome. That needs no other replica, so the flag is set
        //     even if an assigned broker was not read. It permits no loss: `allowed` still decides about that.
        // Other phases share the survey, so the flag is taken back afterwards. An error ends the use of this object, so
        // that path need not take it back.
        const bool noOtherCopiesAsSurveyed = surveyed.partition.noOtherCopies;
        surveyed.partition.noOtherCopies = noOtherCopiesAsSurveyed || allowed == AllowedLoss::Any || isAlone;
        RETURN_IF_ERROR(restorePartition(surveyed, allowed, suspect, changed));
        surveyed.partition.noOtherCopies = noOtherCopiesAsSurveyed;
    }
    return changed;
}

/// Returns what the phase RestoreWithLoss may give up in this partition.
AllowedLoss CaseRepair::allowedLoss(const SurveyedPartition& surveyed) const
{
    if (request_.lossless) {
        return AllowedLoss::None;
    }

    // A broker that is not here may have what these replicas lack. Without metadata there is no assignment, and so no
    // such broker is known.
    const PartitionReplicas& partition = surveyed.partition;
    const bool noKnownReplicaIsUnread = !partition.assignment || partition.hasAllReplicas();
    if (request_.acceptLoss || (request_.asksFirst && noKnownReplicaIsUnread)) {
        return AllowedLoss::Any;
    }

    // Without consent to a loss, bytes may still go if several replicas were compared and none has those offsets
    // intact: the records are lost already, and the plan lists them. If a known replica was not read, even that must be
    // asked for, by the id of a finding or by naming copies.
    const bool hasSeveralReplicas = surveyed.files.size() > 1;
    if (hasSeveralReplicas && (noKnownReplicaIsUnread || rules_.namesFindingsOrCopies)) {
        return AllowedLoss::CorruptBytes;
    }
    return AllowedLoss::None;
}

Status CaseRepair::restorePartition(const SurveyedPartition& surveyed, AllowedLoss allowed, SuspectSegments& suspect,
                                    DirSet& changed)
{
    for (const std::size_t replica : longestReplicasFirst(surveyed)) {
        const ReplicaState& state = surveyed.partition.replicas[replica];
        const CaseDir dir = dirOfReplica(surveyed, replica);
        if (state.isCopy() || !isRequested(dir)) { // such a replica only gives batches
            continue;
        }
        if (!needsRestoring(surveyed.partition, surveyed.comparison, replica) || !beginAttempt(dir)) {
            continue;
        }

        RestoreRequest request{surveyed, replica, settingsOf(dir), allowed};
        if (const std::vector<Segment>& segments = surveyed.files[replica].files.segments; !segments.empty()) {
            const Offset activeSegment = segments.back().base;
            for (const std::optional<Offset>& segment : suspect[dir]) {
                request.suspect.insert(segment.value_or(activeSegment));
            }
        }

        ASSIGN_OR_RETURN(const bool restored, restoreOneReplica(std::move(request), changed));
        if (!restored) {
            continue;
        }
        changed.insert(dir);

        // Once a compacted replica is whole, its keys may contradict the replica from which the next one would be
        // copied (see longestReplicasFirst()). So the others wait for the next round, in which the partition is
        // compared again.
        //
        // RestoreWithLoss restores all replicas by one comparison. To miss a contradiction there, one replica must have
        // missed tombstones while all have lost the same records. Waiting would cost a round for each replica (see
        // kMostRounds), and the earlier phases would run while only some replicas have given up the lost offsets.
        if (phase_ == RepairPhase::RestoreWithoutLoss && state.facts.wasCleaned()) {
            break;
        }
    }
    return Done{};
}

/// Returns whether the replica has changed; a refusal is no error. The adopters that change are added to `changed`.
Result<bool> CaseRepair::restoreOneReplica(RestoreRequest request, DirSet& changed)
{
    const SurveyedPartition& surveyed = request.surveyed;
    const CaseDir dir = dirOfReplica(surveyed, request.replica);
    LogDirWork& work = workOf(dir.logDir);

    // `spread` has the replicas that have adopted this one's too high log start offset, and is usually empty. After the
    // restore, lowerLogStarts() corrects those that the request may change. With --replica, the adopters are copies,
    // which are never changed, so none is looked for.
    SpreadLogStart spread;
    if (!rules_.withCopies) {
        spread = spreadLogStart(surveyed, request.replica).value_or(SpreadLogStart());
    }
    const std::vector<CaseDir> adopters = requestedAdopters(surveyed, spread);

    // The restore calls spreadLogStart() itself, also with copies. If the offset has spread, it tells the user how to
    // lower it by hand, unless `lowersLogStart` says that this plan takes care of that. If nothing has spread, the flag
    // is not read.
    const bool reachesAllAdopters =
        adopters.size() == spread.adopters.size() && isEveryBrokerSurveyed(surveyed.partition);
    request.lowersLogStart = !rules_.withCopies && reachesAllAdopters;

    // A refusal can come from whyNotRestore() or from the restore itself. Both end up in `outcome`, and are treated
    // alike: only this replica is left out. Any other error ends the whole request.
    const Result<std::optional<Error>> examined = whyNotRestore(request, spread);
    RETURN_IF_ERROR(examined); // a file could not be read, or the planning was cancelled
    const std::optional<Error>& obstacle = examined.value();
    Result<RepairOutcome> outcome = obstacle ? *obstacle : restoreReplica(work.stage(), request, context_);
    if (!outcome) {
        if (outcome.error().code != Errc::Refused) {
            return outcome.error();
        }
        // A lone replica has nothing to copy from, so it is no news that it cannot be restored without a loss.
        const bool isAloneAndLossless = surveyed.files.size() <= 1 && request.allowed == AllowedLoss::None;
        if (!isAloneAndLossless) {
            recordRefusal(dir, outcome.error());
        }
        return false;
    }

    refusals_.erase(dir); // of an earlier phase or round
    if (const Text removal = announcementOfOutdatedLog(surveyed, request.replica); !removal.empty()) {
        work.omit(/*dir=*/{}, {.segment = {}, .file = {}, .why = removal, .warnsOfLoss = true});
    }
    if (!surveyed.comparison.needs[request.replica].fills.empty()) {
        copiedInto_.insert(dir);
    }
    if (events_.restored) {
        events_.restored(surveyed, request.replica);
    }
    RETURN_IF_ERROR(lowerLogStarts(adopters, spread, changed));

    return work.add(dir.name, std::move(outcome).value());
}

/// Returns the refusal if the restore must not even be tried. The error of the Result is for a failure to find out.
///
/// The planning goes on after a refusal. But if it ends without having repaired any batch, a plain `repair` fails with
/// that refusal, lest the plan look like a cure (plan_case_repair.cpp). A refusal that --restore-bits would lift is
/// excepted, because the plan names that option. refusedForFlippedBit_ marks those replicas.
Result<std::optional<Error>> CaseRepair::whyNotRestore(const RestoreRequest& request, const SpreadLogStart& spread)
{
    const CaseDir dir = dirOfReplica(request.surveyed, request.replica);
    refusedForFlippedBit_.erase(dir);

    if (std::optional<Error> obstacle = obstacleAmongReplicas(request, spread)) {
        return obstacle;
    }
    if (std::optional<Error> rotated = refusalOfCuttingRotatedLog(current_, dir)) {
        return rotated;
    }
    if (request.allowed != AllowedLoss::None && !request.surveyed.comparison.needs[request.replica].lost.empty()) {
        if (std::optional<Error> unproven = refusalOfUnprovenLoss(current_, dir, accounts_, surveyIndex_)) {
            return unproven;
        }
    }

    // A batch with one flipped bit can be saved, so no restore may drop it before that was tried:
    //   - With --restore-bits, the phase Correct has saved it before any restore, and the test below finds nothing.
    //   - With --accept-loss or `asksFirst`, the phase RestoreBit tries it, between the two restores.
    //     RestoreWithoutLoss must still leave the batch alone, whereas RestoreWithLoss only meets batches that were not
    //     saved.
    // Only --accept-loss gives those up. With `asksFirst` the test is repeated, which is cautious: a batch that one bit
    // would still save leads to a refusal rather than to a question.
    const bool bitsWereTried = request_.acceptLoss && phase_ == RepairPhase::RestoreWithLoss;
    if (bitsWereTried) {
        return std::optional<Error>();
    }

    Result<std::optional<Error>> refusedForBit = refusalForFlippedBit(request.surveyed, request.replica, context_);
    if (refusedForBit && refusedForBit.value()) {
        refusedForFlippedBit_.insert(dir);
    }
    return refusedForBit;
}

/// Returns the reasons against a restore that the survey already shows.
std::optional<Error> CaseRepair::obstacleAmongReplicas(const RestoreRequest& request,
                                                       const SpreadLogStart& spread) const
{
    const SurveyedPartition& surveyed = request.surveyed;
    if (rules_.withCopies) {
        const CaseDir dir = dirOfReplica(surveyed, request.replica);
        if (std::optional<Error> undoes =
                refusalToUndoLaterHistory(surveyed, givenUpIn(original_, dir.logDir, dir.name))) {
            return undoes;
        }

        // Nothing is given up on the word of a copy that was named by mistake. Only --accept-loss needs this test.
        // Without it, allowedLoss() gives at most CorruptBytes, since `asksFirst` is off with copies, and
        // requireCopiesCoverCorruptBytes() (restore.cpp) refuses to give up corrupt bytes that no copy replaces.
        //
        // The tests below are not needed with copies, where only one replica can change. Whether its broker is running
        // is left to the preconditions of the plan. If it has wrong headers, needsRestoring() has already kept it from
        // getting here, and a copy that has some is not changed.
        return request_.acceptLoss ? wrongCopyAmong(surveyed) : std::nullopt;
    }

    // A running broker may give batches, but its files are never changed. A running adopter blocks the restore even if
    // it is not requested and so would not be changed, which is cautious. A stopped one that is not requested is left
    // to the user, with instructions (see `lowersLogStart`).
    std::vector<std::size_t> toChange = spread.adopters;
    toChange.insert(toChange.begin(), request.replica);
    for (const std::size_t replica : toChange) {
        // The steps stop a broker before its repair, so the rehearsal may change a copy that was taken while it ran.
        const ReplicaState& state = surveyed.partition.replicas[replica];
        const bool isRehearsedOnCopy = scope_ == Scope::Rehearsal && !original_.brokerOf(state.logDir).running;
        if (state.running && !isRehearsedOnCopy) {
            return makeError(Errc::Refused, TR("the broker of %1 is running"),
                             {arg::path(surveyed.files[replica].shown)});
        }
    }

    // The replica with wrong headers is another one, since needsRestoring() has passed this one. Its batches may be the
    // very records that this one lacks, so nothing is given up before those headers are corrected. A restore that loses
    // nothing can go ahead.
    const std::optional<std::size_t> withWrongHeaders = replicaWithWrongHeaders(surveyed);
    if (withWrongHeaders && request.allowed != AllowedLoss::None) {
        return makeError(Errc::Refused,
                         TR("%1 has batches with a valid CRC and a wrong header, which may hold "
                            "the missing records"),
                         {arg::path(surveyed.files[*withWrongHeaders].shown)});
    }
    return std::nullopt;
}

/// Returns the replicas that have adopted too high a log start offset, as far as the request may change them.
std::vector<CaseDir> CaseRepair::requestedAdopters(const SurveyedPartition& surveyed,
                                                   const SpreadLogStart& spread) const
{
    std::vector<CaseDir> adopters;
    for (const std::size_t replica : spread.adopters) {
        if (CaseDir dir = dirOfReplica(surveyed, replica); isRequested(dir)) {
            adopters.push_back(std::move(dir));
        }
    }
    return adopters;
}

/// Any error ends the request, even a refusal, because the restore before it counts on the lower log start offset.
Status CaseRepair::lowerLogStarts(const std::vector<CaseDir>& adopters, const SpreadLogStart& spread, DirSet& changed)
{
    for (const CaseDir& adopter : adopters) {
        LogDirWork& work = workOf(adopter.logDir);
        ASSIGN_OR_RETURN(RepairOutcome lowered,
                         lowerLogStart(work.stage(), adopter.name, spread, settingsOf(adopter), context_));
        // Whether or not add() reports a changed file, the adopter is checked again after the round.
        work.add(adopter.name, std::move(lowered));
        changed.insert(adopter);
    }
    return Done{};
}

} // namespace core
