// The table kRepairAttempts, at the end of this file, lists the kinds of command in the order in which they are tried.
// All that lose nothing come first, so that records are only given up for what those leave.
//
// Each attempt picks the candidates that its command can help, writes the request, and offers it. An attempt without
// candidates does nothing, and a command that achieves nothing gives no step. The rules in step_rules.cpp have already
// decided which problems are candidates, and which of them may lose records.
//
// Normally each command is rehearsed, which shows what it really does. There is no rehearsal if a broker runs, if not
// everything was checked, for a large index rebuild, or after a rehearsal has failed. A command is then taken to work,
// so it is only offered where the finding itself promises that.

#include "core/remedy/steps/rehearsal/repair_attempts.h"

#include <algorithm>
#include <functional>

#include "core/diagnosis/catalogue/named_facts.h"
#include "core/remedy/steps/rehearsal/added_copies.h"

namespace core {

namespace {

/// So many commands that name their findings are tried in one attempt. The next check lists the others.
constexpr std::size_t kMostNamedRepairs = 5;

using FindingTest = std::function<bool(const Finding&)>;

bool anyProblemIs(const std::vector<const Finding*>& problems, const FindingTest& test)
{
    return std::ranges::any_of(problems, [&test](const Finding* problem) { return test(*problem); });
}

bool isRefusedCandidate(const RepairCandidate* candidate)
{
    return candidate->refusal.has_value();
}

/// Returns the partitions in which the group has problems left. An empty name stands for the root files.
std::set<std::string> partitionsOfGroup(const RepairTrials& trials, const CandidateGroup& group)
{
    std::set<std::string> partitions;
    for (const RepairCandidate* const candidate : group) {
        for (const Finding* const problem : trials.problems().of(*candidate)) {
            partitions.insert(lastName(problem->partition()));
        }
    }
    return partitions;
}

// The one lossless command, which covers all that it can.

/// Whether --restore-bits is worth trying for the finding. One finding can cover several batches with a wrong CRC, but
/// only says whether a flipped bit explains the first. If it does, a rehearsal can try the others. Without a rehearsal
/// the command must be sure to work, so the finding must have just that one batch.
bool needsBitsRestored(const RepairTrials& trials, const Finding& finding)
{
    if (trials.isRehearsed()) {
        // mayHaveFlippedBits() holds for any finding with several such batches. The second test asks for a real sign of
        // a flipped bit. If only a later batch has one, --accept-loss restores it while it gives up the first.
        return mayHaveFlippedBits(finding) && isFirstCrcMismatchOneBit(finding);
    }
    return hasOneFlippedBit(finding); // there is only one mismatch, and one bit explains it
}

/// Whether a repair that is not automatic may still lose nothing. A restore does so if the other replicas have all
/// records, and a lost transaction marker if other files prove COMMIT or ABORT. A rehearsal finds that out, so it tries
/// every restore and every lost marker. Without one, only the catalogue says what a restore loses.
bool mayBeLossless(const RepairTrials& trials, const Finding& finding)
{
    if (finding.repair.verb == RepairVerb::Restore) {
        return trials.isRehearsed() || finding.repair.loses.empty();
    }
    return needsBitsRestored(trials, finding) || (trials.isRehearsed() && finding.has(Trait::LostMarker));
}

bool fitsLosslessRepair(const RepairTrials& trials, const RepairCandidate& candidate)
{
    if (candidate.mustLose) {
        return false;
    }
    const Finding& fix = trials.problems().fixOf(candidate);
    if (hasAutomaticRepair(fix) || mayBeLossless(trials, fix)) {
        return true;
    }

    // The incident's first fix loses something, but the repair of another of its findings may make that fix needless.
    // For example, a patched length field makes a batch readable again. Only a rehearsal can show whether that is
    // enough. Patches are tested apart from mayBeLossless(), which is for repairs that are not automatic.
    const auto maySaveBatches = [&trials](const Finding& problem) {
        return mayBeLossless(trials, problem) || problem.repair.verb == RepairVerb::PatchHeader;
    };
    return trials.isRehearsed() && anyProblemIs(trials.problems().of(candidate), maySaveBatches);
}

/// Whether the shorter command, without --finding, does no more than the request that names its findings.
bool mayOmitFindingIds(const RepairTrials& trials, const RepairRequest& request)
{
    // After a check of only some findings or files, it would also repair what was not looked at.
    const Assessment& assessment = trials.assessment();
    if (!trials.options().only.empty() || assessment.coverage.singleFiles) {
        return false;
    }

    // Without ids, the command also repairs the notes in each log directory that it changes. If there is such a note,
    // the ids stay, so that the step changes only what it speaks of. That is tidiness and not safety, because those
    // repairs lose nothing. A request that restores from other replicas is exempt, and may repair the notes in passing.
    const auto isRepairableNote = [](const Finding& finding) {
        return !isProblem(finding) && !finding.harmless && finding.repair.automatic;
    };
    return restoresFromReplicas(request) || std::ranges::none_of(assessment.findings, isRepairableNote);
}

/// Completes a request for the candidates that a lossless repair may help, and offers it.
void offerAsLossless(RepairTrials& trials, RepairRequest request)
{
    request.lossless = true;
    CandidateGroup group;
    for (RepairCandidate* const candidate : trials.repairable()) {
        if (!fitsLosslessRepair(trials, *candidate)) {
            continue;
        }
        group.push_back(candidate);

        // A batch from another replica is certain, and a restored bit only very likely. So --restore-bits is not added
        // for a candidate whose records another replica has completely.
        const Repair& repair = trials.problems().fixOf(*candidate).repair;
        const bool replicaHasAll = repair.verb == RepairVerb::Restore && repair.loses.empty();
        for (const Finding* const problem : trials.problems().of(*candidate)) {
            if (needsBitsRestored(trials, *problem) && !replicaHasAll) {
                request.restoreBits = true;
            }
            if (hasAutomaticRepair(*problem) || mayBeLossless(trials, *problem)) {
                request.ids.insert(problem->id);
            }
        }
    }

    if (mayOmitFindingIds(trials, request)) {
        request.ids.clear();
    }
    trials.offer(request, group);
}

void attemptLossless(RepairTrials& trials)
{
    offerAsLossless(trials, trials.commands().request());
}

/// The first attempt prefers a copy from another replica. If the planner has refused that copy, the bit is next best.
void attemptBitsInsteadOfCopies(RepairTrials& trials)
{
    const auto hasFlippedBit = [&trials](const Finding& problem) { return needsBitsRestored(trials, problem); };
    const auto isRefusedWithFlippedBit = [&](const RepairCandidate* candidate) {
        return isRefusedCandidate(candidate) && anyProblemIs(trials.problems().of(*candidate), hasFlippedBit);
    };
    if (std::ranges::any_of(trials.repairable(), isRefusedWithFlippedBit)) {
        RepairRequest request = trials.commands().request();
        request.restoreBits = true;
        offerAsLossless(trials, std::move(request));
    }
}

/// The steps so far can make a repair automatic that was not, which is called easing it. For example, a repair that
/// relies on segments in tiered storage may be possible only after an earlier step has written new leader epochs.
/// findEasedRepairs() gives such problems their new repair, so the same attempt now picks them.
void attemptEasedRepairs(RepairTrials& trials)
{
    if (trials.findEasedRepairs()) {
        attemptLossless(trials);
    }
}

// The command that gives up records.

/// Whether the paths of the command lead to a partition that is not one of these.
bool hasOtherPartitionInView(const Case& subject, const std::set<std::string>& partitions)
{
    const auto isOther = [&partitions](const std::string& dir) { return !partitions.contains(dir); };
    return std::ranges::any_of(subject.logDirs(), [&isOther](const CaseLogDir& logDir) {
        if (!logDir.isInView()) {
            return false;
        }
        if (const auto dirs = logDir.onlyDirs()) {
            return std::ranges::any_of(*dirs, isOther);
        }
        const Result<LogDirListing> listing = listLogDir(*logDir.directory);
        return !listing || std::ranges::any_of(listing.value().partitionDirs, isOther);
    });
}

CandidateGroup candidatesForAcceptedLoss(const RepairTrials& trials)
{
    CandidateGroup group;
    for (RepairCandidate* const candidate : trials.repairable()) {
        // With `mustLose`, no other repair can help, so this one is tried even without the permission `mayLose`.
        if (candidate->mustLose ||
            (candidate->mayLose && anyProblemIs(trials.problems().of(*candidate), repairConcernsBatches))) {
            group.push_back(candidate);
        }
    }
    return group;
}

/// --accept-loss gives up whatever is damaged in the partitions that it reaches, even where another broker could
/// restore it, and also damage that has occurred since the check. So the command always names its partitions.
void attemptAcceptedLoss(RepairTrials& trials)
{
    const CandidateGroup group = candidatesForAcceptedLoss(trials);
    std::set<std::string> partitions = partitionsOfGroup(trials, group);
    partitions.erase(""); // a root file gets a command of its own, from attemptNamedWithLoss()
    if (partitions.empty()) {
        return;
    }

    RepairRequest request = trials.commands().request();
    request.acceptLoss = true;
    if (hasOtherPartitionInView(trials.subject(), partitions)) {
        request.partitions = std::move(partitions);
    }
    trials.offer(request, group);
}

// The repairs that are not automatic and leave the batches alone. `repair` makes them when --finding names them.

enum class NamedRepairs : std::uint8_t { WithoutLoss, WithLoss };

/// Returns the candidates for such repairs, by the id of their first open problem.
std::map<std::string, CandidateGroup> candidatesByFindingId(const RepairTrials& trials, NamedRepairs kind)
{
    std::map<std::string, CandidateGroup> groups;
    for (RepairCandidate* const candidate : trials.repairable()) {
        const std::vector<const Finding*> open = trials.problems().of(*candidate);
        const bool needsNaming = anyProblemIs(open, std::not_fn(hasAutomaticRepair));
        if (!needsNaming || anyProblemIs(open, repairConcernsBatches)) {
            continue;
        }

        const bool loses = anyProblemIs(open, [](const Finding& problem) { return !problem.repair.loses.empty(); });
        const bool fitsWithoutLoss = !loses && !candidate->mustLose;
        const bool fitsWithLoss = loses && candidate->mayLose;
        if (kind == NamedRepairs::WithoutLoss ? fitsWithoutLoss : fitsWithLoss) {
            groups[open.front()->id].push_back(candidate);
        }
    }
    return groups;
}

/// Narrows a request that names findings, if it would otherwise also change partitions for which it was not chosen.
void limitToGroup(RepairRequest& request, const RepairTrials& trials, const CandidateGroup& group)
{
    std::set<std::string> ownPartitions = partitionsOfGroup(trials, group);
    std::set<std::string> idsInOtherPartitions;
    for (const Finding& finding : trials.assessment().findings) {
        // Only problems are followed through the earlier steps, so a note is taken to be still there.
        const bool isStillThere = !isProblem(finding) || trials.problems().remains(finding);
        if (request.ids.contains(finding.id) && isStillThere &&
            !ownPartitions.contains(lastName(finding.partition()))) {
            idsInOtherPartitions.insert(finding.id);
        }
    }
    if (idsInOtherPartitions.empty()) {
        return;
    }

    // --partition cannot name a root file. A command for one that may lose something leaves out the findings that other
    // partitions have too. The next check offers their repair again.
    if (!ownPartitions.contains("")) {
        request.partitions = std::move(ownPartitions);
    } else if (!request.lossless) {
        std::erase_if(request.ids, [&](const std::string& id) { return idsInOtherPartitions.contains(id); });
    }
}

/// Offers one command for each kind of problem.
void offerNamedRepairs(RepairTrials& trials, NamedRepairs kind, const std::map<std::string, CandidateGroup>& groups)
{
    std::size_t tried = 0;
    for (const auto& [firstId, group] : groups) {
        if (tried == kMostNamedRepairs) {
            break;
        }
        ++tried;

        RepairRequest request = trials.commands().request();
        request.lossless = kind == NamedRepairs::WithoutLoss;
        for (const RepairCandidate* const candidate : group) {
            for (const Finding* const problem : trials.problems().of(*candidate)) {
                request.ids.insert(problem->id);
            }
        }
        limitToGroup(request, trials, group);

        // The command for an earlier group may have ended these problems too, and no id would mean all findings.
        if (!request.ids.empty()) {
            trials.offer(request, group);
        }
    }
}

void attemptNamedWithoutLoss(RepairTrials& trials)
{
    offerNamedRepairs(trials, NamedRepairs::WithoutLoss, candidatesByFindingId(trials, NamedRepairs::WithoutLoss));
}

/// Returns the log dirs in which a problem of the group is repaired by a restore.
std::set<std::size_t> logDirsToRestoreInto(const RepairTrials& trials, const CandidateGroup& group)
{
    std::set<std::size_t> logDirs;
    for (const RepairCandidate* const candidate : group) {
        for (const Finding* const problem : trials.problems().of(*candidate)) {
            if (problem->repair.verb == RepairVerb::Restore) {
                logDirs.insert(problem->logDir);
            }
        }
    }
    return logDirs;
}

/// A restore updates the checkpoints of its log dir, and is refused if one of them is malformed. --accept-loss with
/// --partition cannot replace that file, so it would skip this replica and have to be run a second time. A new
/// checkpoint costs no record, and can come first.
void attemptBlockingCheckpoints(RepairTrials& trials)
{
    const CandidateGroup losing = candidatesForAcceptedLoss(trials);
    const std::set<std::size_t> logDirs = logDirsToRestoreInto(trials, losing);
    const auto blocksRestore = [&](const RepairCandidate* candidate) {
        const Finding& fix = trials.problems().fixOf(*candidate);
        return fix.repair.verb == RepairVerb::Checkpoint && fix.partition().empty() && logDirs.contains(fix.logDir);
    };
    std::map<std::string, CandidateGroup> groups = candidatesByFindingId(trials, NamedRepairs::WithLoss);
    std::erase_if(groups, [&](const auto& entry) { return std::ranges::none_of(entry.second, blocksRestore); });
    if (groups.empty() || !hasOtherPartitionInView(trials.subject(), partitionsOfGroup(trials, losing))) {
        return;
    }

    const std::size_t stepsBefore = trials.stepCount();
    offerNamedRepairs(trials, NamedRepairs::WithLoss, groups);

    // The checkpoint may also have blocked a restore that loses nothing.
    if (trials.stepCount() > stepsBefore && std::ranges::any_of(trials.repairable(), isRefusedCandidate)) {
        trials.findEasedRepairs();
        attemptLossless(trials);
    }
}

void attemptNamedWithLoss(RepairTrials& trials)
{
    const std::size_t stepsBefore = trials.stepCount();
    offerNamedRepairs(trials, NamedRepairs::WithLoss, candidatesByFindingId(trials, NamedRepairs::WithLoss));

    // A root file or leader-epoch-checkpoint that was replaced just now may have been the reason for an earlier
    // refusal.
    if (trials.stepCount() > stepsBefore && std::ranges::any_of(trials.repairable(), isRefusedCandidate)) {
        trials.findEasedRepairs();
        attemptLossless(trials);
        attemptAcceptedLoss(trials);
    }
}

/// Offers one command that names the findings of the root files. On a host, a command with neither --finding nor
/// --partition would also change partitions that nobody has seen.
void attemptRootFilesOnHosts(RepairTrials& trials)
{
    if (!trials.commands().isForOrigin()) {
        return;
    }

    // On a host, ownership is restored by chown.
    const auto needsOtherCommand = [](const Finding& problem) {
        return !hasAutomaticRepair(problem) || !problem.dir.empty() || problem.repair.verb == RepairVerb::Permissions;
    };

    RepairRequest request = trials.commands().request();
    request.lossless = true;
    CandidateGroup group;
    for (RepairCandidate* const candidate : trials.repairable()) {
        const std::vector<const Finding*> open = trials.problems().of(*candidate);
        if (open.empty() || anyProblemIs(open, needsOtherCommand)) {
            continue;
        }
        group.push_back(candidate);
        for (const Finding* const problem : open) {
            request.ids.insert(problem->id);
            request.lossless = request.lossless && problem->repair.loses.empty();
        }
    }
    trials.offer(request, group);
}

using RepairAttempt = void (*)(RepairTrials&);

/// They are made in this order, each on what the earlier ones have left. The two that replace files with a loss go
/// back: if one adds a step while a refusal stands, it repeats the lossless attempt, and the last also that with
/// --accept-loss.
constexpr RepairAttempt kRepairAttempts[] = {
    attemptRootFilesOnHosts,    // --lossless --finding ID, so that the later commands can name their partitions
    attemptCompleteCopies,      // --lossless --replica PATH: the backups that the user has added
    attemptLossless,            // --lossless: corrections, rebuilds and copies from other replicas
    attemptBitsInsteadOfCopies, // --lossless --restore-bits, where a copy was refused
    attemptNamedWithoutLoss,    // --lossless --finding ID: repairs that are not automatic
    attemptEasedRepairs,        // --lossless again, for what the steps so far have made possible
    attemptBlockingCheckpoints, // --finding ID: malformed checkpoints that would block the next command
    attemptPartialCopies,       // --accept-loss --replica PATH: gives up only what those backups lack
    attemptAcceptedLoss,        // --accept-loss: gives up corrupt bytes and missing records
    attemptNamedWithLoss,       // --finding ID: repairs that lose something other than batches
};

} // namespace

void attemptRepairs(RepairTrials& trials)
{
    for (const RepairAttempt attempt : kRepairAttempts) {
        attempt(trials);
    }
}

} // namespace core
