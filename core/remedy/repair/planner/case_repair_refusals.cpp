// How CaseRepair tells the user what it has not repaired. Nothing here changes a file. There are three channels:
//   - before the rounds, RepairEvents::unmet gets the findings that were named and are absent or cannot be repaired,
//   - after the rounds, the plan gets an omission, a line of text, for each directory in which a problem stays, and for
//     a copy that was probably named by mistake,
//   - the caller asks for the refusals, and decides whether one of them fails the command.
//
// case_repair.h explains the rounds, the phases and the members.
//
// An omission with a `file`, which here is the partition dir, is printed as "skipped: orders-0. REASON". One with
// neither a file nor a segment is printed as "note: REASON".

#include <algorithm>

#include "core/base/shell_word.h"
#include "core/diagnosis/catalogue/named_facts.h"
#include "core/diagnosis/incidents/incident.h"
#include "core/diagnosis/replicas/replica_check.h"
#include "core/diagnosis/replicas/replica_findings.h"
#include "core/remedy/repair/planner/accepted_losses.h"
#include "core/remedy/repair/planner/case_repair.h"
#include "core/remedy/repair/planner/copy_refusals.h"
#include "core/remedy/repair/planner/finding_classes.h"

namespace core {

namespace {

/// A restore or a salvage takes care of the finding, so it does not matter that repairFindings() cannot.
bool isLeftToRestoreOrSalvage(const Finding& finding, bool acceptsLoss)
{
    // Corrupt batches are removed with --accept-loss. If they were a transaction marker, a restore may be able to write
    // that again without a loss, and so needs no option. That shows only in the rounds. If they refuse the restore, the
    // user learns why from the plan's omissions or from refusal().
    if (needsBatchesRemoved(finding) && (acceptsLoss || finding.has(Trait::LostMarker))) {
        return true;
    }

    // A difference between replicas is mended from another replica, and not from the directory's own files. Whether
    // that works is only known in the rounds, so the finding is not refused in advance. The trait is the wider test:
    // all findings from the comparison of replicas have it, and only some of them name a restore as their repair.
    const bool isDifferenceBetweenReplicas = finding.has(Trait::Replicas);
    return finding.repair.verb == RepairVerb::Restore || isDifferenceBetweenReplicas;
}

/// Returns the first reason against repairing a finding with this id. Nothing if there is no such finding, or if at
/// least one of them can be repaired.
std::optional<Text> whyNoneIsRepaired(const std::string& id, std::span<const Finding> findings,
                                      const FindingRepairRequest& wanted, bool acceptsLoss)
{
    std::optional<Text> firstReason;
    for (const Finding& finding : findings) {
        if (finding.id != id) {
            continue;
        }
        if (isLeftToRestoreOrSalvage(finding, acceptsLoss)) {
            return std::nullopt;
        }
        std::optional<Text> reason = whyNotRepaired(finding, wanted);
        if (!reason) {
            return std::nullopt;
        }
        if (!firstReason) {
            firstReason = std::move(reason);
        }
    }
    return firstReason;
}

/// If the finding is about lost records, returns the brokers outside the case that are known to have a replica.
std::vector<std::int32_t> brokersThatMayHaveRecords(const Case& files, const Finding& finding)
{
    if (!needsBatchesRemoved(finding) && !provesMissingRecords(finding)) {
        return {};
    }
    return unseenReplicasOf(files, finding).value_or(std::vector<std::int32_t>());
}

/// Says what to do about a problem that the plan leaves. Records that the next startup would discard must be exported
/// before it, so that command is given right away.
Text whatToDoAbout(const Finding& finding, const Directory& logDir)
{
    const std::optional<Offset> from = firstOffsetToExport(finding);
    const std::optional<std::string> logDirPath = logDir.diskPath();
    if (!from || !logDirPath) {
        return whyLeft(finding);
    }

    const std::string partition = lastName(finding.partition());
    const std::string offset = std::to_string(from->value);
    const std::string command = "seglens records " + shellPath(joinPath(*logDirPath, partition)) + " --from " + offset +
                                " --jsonl --payload base64 --include-deleted > " +
                                shellPath(partition + "-from-" + offset + ".jsonl");
    return sentence(TR("Before this broker starts, export the records that only it has: %1"), {arg::name(command)});
}

} // namespace

void CaseRepair::reportUnmetIds() const
{
    if (request_.ids.empty()) {
        return;
    }

    const FindingRepairRequest wanted = findingRequest();
    for (const std::string& id : request_.ids) {
        if (const std::optional<Text> why = whyNoneIsRepaired(id, findings_, wanted, request_.acceptLoss)) {
            events_.unmet(makeError(Errc::Refused, TR("%1: %2"), {arg::name(id), *why}));
        }
    }

    // The command line has already rejected mistyped ids, so an absent id is a kind of problem that these files do not
    // have. With `--finding A --finding B` and only A present, repairing A is all that the user wants. If both are
    // absent, the command must not look as if it had repaired them.
    const auto isNamed = [this](const Finding& finding) { return request_.ids.contains(finding.id); };
    if (std::ranges::none_of(findings_, isNamed)) {
        events_.unmet(makeError(Errc::Refused, TR("none of the requested findings is present")));
    }
}

/// Adds at most one omission for each directory, about the first of its problems that needs one.
void CaseRepair::explainWhatStays()
{
    DirSet explained;
    for (const Finding& finding : findings_) {
        const CaseDir dir = CaseDir::of(finding);
        // asksForRepair(): the finding has a remedy in the files, and is not harmless. isRequested(): the user's paths
        // and --partition include its directory.
        const bool wasToBeRepaired = isProblem(finding) && asksForRepair(finding) && isRequested(dir);
        if (!wasToBeRepaired || explained.contains(dir)) {
            continue;
        }

        // This advice tells the user how to get the records back, whereas the reasons below only say why nothing was
        // done. So it is given even if the plan has a reason already, or the broker is running.
        const std::vector<std::int32_t> otherBrokers = brokersThatMayHaveRecords(original_, finding);
        if (!otherBrokers.empty()) {
            const Text advice = sentence(TR("The missing records may be intact on %1. Add that log directory to the "
                                            "paths, or pass a copy of the partition with --replica."),
                                         {nodesPhrase(otherBrokers)});
            workOf(dir.logDir).omit(dir.name, {.segment = {}, .file = dir.name, .why = advice});
            explained.insert(dir);
            continue;
        }

        // The user needs no second reason where the plan has one already:
        //   - The repair of a single directory tries the repair of every finding, and each says itself what it leaves
        //     out.
        //   - The repair of a whole case tries only some. Say it has refused to restore orders-0. The plan then has
        //     that reason as an omission for orders-0. That omission is "tentative", because it is dropped if a later
        //     round repairs orders-0 after all. One that is still there explains the problem.
        if (scope_ == Scope::OneDirectory || workOf(dir.logDir).hasTentativeOmissions(dir.name)) {
            continue;
        }
        const bool isRunning = original_.brokerOf(dir.logDir).running;
        const Text reason = isRunning ? sentence(TR("The broker is running."))
                                      : whatToDoAbout(finding, *original_.logDirs()[dir.logDir].directory);
        const Text why = problemWithReason(finding, reason);
        // A broker with an empty folder has no plan of its own, so its finding is filed under a neighbouring log dir.
        const bool isOfOtherFolder = dir.isLogDirRoot() && finding.file.starts_with("../");
        workOf(dir.logDir)
            .omit(dir.name,
                  {.segment = finding.segment, .file = isOfOtherFolder ? finding.file : dir.name, .why = why});
        explained.insert(dir);
    }
}

/// A plan that changes something must not hide that the user has named the wrong copy, or that some of the copy's
/// records come too late to be restored.
/// This only runs with --replica, where every survey has the replica to restore first, and then its copies.
void CaseRepair::mentionWrongCopies()
{
    for (const SurveyedPartition& surveyed : surveys_) {
        const std::string& partition = surveyed.partition.name;
        if (refusal(partition)) { // that is in the plan already
            continue;
        }
        std::optional<Error> wrongCopy = wrongCopyAmong(surveyed);
        if (!wrongCopy) {
            const GivenUp accepted = givenUpIn(original_, original_.indexOf(), partition);
            wrongCopy = offerToExportAcceptedLoss(surveyed, accepted, /*refusal=*/std::nullopt);
        }
        if (!wrongCopy) {
            continue;
        }
        const ReplicaState& ownReplica = surveyed.partition.replicas.front();
        const Text why = sentence(TR("%1."), {arg::error(*wrongCopy)});
        workOf(ownReplica.logDir).omit(partition, {.segment = {}, .file = {}, .why = why});
    }
}

/// Returns the first refusal in the partition `dir` on any broker. Without `dir`, it returns the first of all, which
/// can also be that of a log dir's root files.
std::optional<Error> CaseRepair::refusal(const std::string& dir) const
{
    for (const auto& [refused, why] : refusals_) {
        if (dir.empty() || refused.name == dir) {
            return why;
        }
    }
    return std::nullopt;
}

/// Returns the first refusal for which planCaseRepair() may fail the command although its plans change something. A
/// restore that was refused because it would drop a batch with one flipped bit does not count: the plan tells the user
/// to add --restore-bits, and the other repairs can go on.
std::optional<Error> CaseRepair::refusalApartFromBits() const
{
    for (const auto& [refused, why] : refusals_) {
        if (!refusedForFlippedBit_.contains(refused)) {
            return why;
        }
    }
    return std::nullopt;
}

/// Returns a refusal if the command has --replica and the copies were of no use, because a plan without a restore would
/// look like success. planFindingRepairs() then fails with that refusal.
std::optional<Error> CaseRepair::refusalOfUnusedCopies() const
{
    // The command has not been in vain if a restore or a salvage has changed anything. Nor has it if a .log file was
    // changed in another way, as by correcting a batch header, which can make the copies unnecessary.
    if (!rules_.withCopies || restoredOrRemovedBatches_ || changedLogFile_) {
        return std::nullopt;
    }

    for (const SurveyedPartition& surveyed : surveys_) {
        const std::string& partition = surveyed.partition.name;
        const GivenUp accepted = givenUpIn(original_, original_.indexOf(), partition);
        if (std::optional<Error> offer = offerToExportAcceptedLoss(surveyed, accepted, refusal(partition))) {
            return offer;
        }
    }

    // Unlike in refusalApartFromBits(), a refusal for a flipped bit counts. The user came for this very restore.
    if (std::optional<Error> refused = refusal()) {
        return refused;
    }

    // The steps that `check` prints use --lossless, and an earlier one of them may have done the work. That is no
    // failure. There is one survey for each partition with copies.
    if (request_.lossless && std::ranges::all_of(surveys_, isAsCompleteAsCopies)) {
        return std::nullopt;
    }

    // `repair --replica COPY --accept-loss` can succeed without changing a log. The copy has then served to show that
    // the records are gone:
    //   - The log ends at offset 80, its high watermark is 100, and the copy ends at 80 too. The checkpoints are
    //     lowered.
    //   - Both lack the segment with the offsets 40 to 59. The gap is listed as lost, for the journal.
    // Any change is taken for one of these, without looking closer. So is damage that the copies cannot mend
    // (isLostInCopies()), even if the plan is empty. The command fails if there is neither, as for a healthy replica.
    // It also fails if a copy is of another topic, because such a copy shows nothing about these records.
    const auto hasCopyOfOtherTopic = [](const SurveyedPartition& surveyed) {
        return std::ranges::any_of(surveyed.comparison.needs, &ReplicaNeeds::otherTopic);
    };
    const auto withOtherTopic = std::ranges::find_if(surveys_, hasCopyOfOtherTopic);
    if (withOtherTopic != surveys_.end()) {
        return nothingToRestore(*withOtherTopic);
    }
    const auto withLoss = std::ranges::find_if(surveys_, isLostInCopies);
    const auto& [logDir, work] = *work_.begin(); // a repair with copies has one log dir
    if (request_.acceptLoss && (!work.isEmpty() || withLoss != surveys_.end())) {
        return std::nullopt;
    }

    // The command has room for one reason, and a partition that still lacks records matters most.
    return nothingToRestore(withLoss != surveys_.end() ? *withLoss : surveys_.front());
}

} // namespace core
