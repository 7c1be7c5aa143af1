// The phases of CaseRepair that run the repair which a finding itself names: Correct, RestoreBit, UseTieredCopy,
// RepairFindings and ReplaceFiles. The files are changed by repairFindings() (repair_findings.h); this file decides
// which findings it gets. Each of these phases
//   1. selects the findings that the request asks for and that belong to the phase,
//   2. chooses the log dirs in which one of them is a reason to change anything,
//   3. holds back, in each directory, the repairs that would erase the evidence of a loss or confirm wrong batches,
//   4. runs the others.
//
// case_repair.h explains the rounds and the members. The phases of this file, in their order:
//
//   Correct         wrong batch headers and file names, and missing segments that tiered storage has
//   RestoreBit      flipped bits in batches that no other replica could give back
//   UseTieredCopy   corrupt segments that tiered storage has
//   RepairFindings  all other findings, such as a corrupt index
//   ReplaceFiles    corrupt checkpoints and the like; only with --accept-loss, after batches were given up
//
// The first three are the lossless corrections (isLosslessCorrection()). Between them and after them come phases of
// other files, which restore batches from other replicas or give them up.
//
// A repair is automatic if it is marked so and loses nothing, as the rebuild of an index. Any other is manual, as the
// replacement of a corrupt checkpoint, whose content is then lost. `rules_` follows from the command:
//
//   takesManualRepairs  it names findings, or repairs one directory without --replica; never with --accept-loss
//   takesNonProblems    it has neither --accept-loss nor --replica
//   mayLose             it has --accept-loss, or will ask at the terminal; never with --lossless
//   inPlace             it has no --output
//
// Finding::has() with several traits asks for any of them.

#include <algorithm>

#include "core/diagnosis/catalogue/finding_sets.h"
#include "core/diagnosis/catalogue/named_facts.h"
#include "core/remedy/repair/planner/case_repair.h"
#include "core/remedy/repair/planner/finding_classes.h"

namespace core {

namespace {

/// The finding is about a root file, but its repair is made in each partition dir. HandOver leaves a log to the
/// broker's own log recovery at the next startup.
bool isRepairedInEveryPartition(const Finding& ofRoot)
{
    return ofRoot.repair.verb == RepairVerb::RebuildIndexes || ofRoot.repair.verb == RepairVerb::HandOver;
}

/// The log has valid batches of another log, because a write went to the wrong place on the disk.
bool isMisdirected(const Finding& finding)
{
    return finding.has(Trait::Misdirected);
}

/// A wrong batch header or file name makes valid indexes, snapshots and checkpoints look wrong, or intact records
/// corrupt, until it is corrected. So does a repeated batch, which moves all later ones.
/// PatchHeader corrects the header fields that no CRC covers, and Names renames files. isCorrection() says that the
/// files prove the right value.
bool misleadsOtherChecks(const Finding& finding)
{
    const RepairVerb verb = finding.repair.verb;
    return (verb == RepairVerb::PatchHeader || verb == RepairVerb::Names || verb == RepairVerb::DropRepeats) &&
           isCorrection(finding);
}

/// Tells whether ReplaceFiles may run the finding's repair. That may lose what a checkpoint said, but must neither
/// remove records nor assign them to another topic.
bool costsNoRecord(const Finding& finding)
{
    switch (finding.repair.verb) {
    case RepairVerb::Checkpoint:
    case RepairVerb::LeaderEpochs:
        return true;
    case RepairVerb::Propose:  // only a person can decide
    case RepairVerb::HandOver: // forces log recovery, which may truncate
    case RepairVerb::Salvage:
    case RepairVerb::Truncate:
        return false;
    default:
        // Replacing a topic ID declares the records to be those of another topic. --accept-loss is no consent to that.
        return finding.repair.loses.empty() && !finding.has(Trait::ForeignTopicId);
    }
}

bool anyHasTrait(std::span<const Finding> findings, Trait trait)
{
    return std::ranges::any_of(findings, [trait](const Finding& finding) { return finding.has(trait); });
}

/// The log ends in corrupt bytes, and some of their offsets lie below the high watermark.
bool hasCorruptAcknowledgedEnd(std::span<const Finding> findings)
{
    return std::ranges::any_of(findings, [](const Finding& finding) { return acknowledgedInCorruptEnd(finding) > 0; });
}

} // namespace

Result<CaseRepair::DirSet> CaseRepair::runRepairsOfFindings()
{
    // The one directory that the user has named is visited even without a problem: its other findings are repaired too,
    // and --downgrade needs no finding at all.
    std::set<std::size_t> logDirsToRepair;
    if (scope_ == Scope::OneDirectory && phase_ == RepairPhase::RepairFindings) {
        logDirsToRepair.insert(original_.indexOf());
    }

    const bool keepsTopicIds = mustKeepTopicIds();
    std::map<std::size_t, FindingsByDir> selected; // by log dir
    for (const Finding& finding : findings_) {
        if (!isWanted(finding) || !belongsToCurrentPhase(finding)) {
            continue;
        }
        if (keepsTopicIds && finding.has(Trait::ForeignTopicId)) {
            continue;
        }
        selected[finding.logDir][finding.partition()].push_back(finding);
        if (justifiesRepairOfLogDir(finding)) {
            logDirsToRepair.insert(finding.logDir);
        }
    }

    DirSet changed;
    for (const std::size_t logDir : logDirsToRepair) {
        RETURN_IF_ERROR(repairLogDir(logDir, selected[logDir], changed));
    }
    return changed;
}

/// Returns what repairFindings() may do in the current phase.
FindingRepairRequest CaseRepair::findingRequest() const
{
    FindingRepairRequest wanted;
    wanted.ids = request_.ids;
    if (!request_.topicId.empty()) {
        wanted.topicId = request_.topicId;
    }

    // `wanted.lossless` means "only automatic repairs", and is set more often than the option --lossless. Manual
    // repairs are made in two phases, and never with that option:
    //   - ReplaceFiles exists for them, and only gets findings that pass costsNoRecord().
    //   - RepairFindings makes them if the command asks for them, and no earlier round has restored or removed batches.
    //     After such a round, the plan promises to lose only the offsets that it lists. A manual repair may lose
    //     whatever its own description says, so the guard skips its round and could not vouch for that promise.
    const bool commandAsksForManualRepairs = rules_.takesManualRepairs && !restoredOrRemovedBatches_;
    const bool phaseTakesManualRepairs =
        phase_ == RepairPhase::ReplaceFiles || (commandAsksForManualRepairs && !isLosslessCorrection(phase_));
    wanted.lossless = request_.lossless || !phaseTakesManualRepairs;

    // A restored bit is very likely right, but a batch from another replica is certain. So a bit is restored at once
    // only if the user asks for it with --restore-bits. Otherwise it is the last resort of a plan that would give up
    // the batch: in the phase RestoreBit, after the other replicas were tried.
    wanted.restoreBits = request_.restoreBits || (phase_ == RepairPhase::RestoreBit && rules_.mayLose);

    // No finding selects --downgrade, so it would otherwise be made in whichever phase comes first.
    wanted.downgrade = request_.downgrade && phase_ == RepairPhase::RepairFindings;
    return wanted;
}

/// Tells whether the request covers a finding of this severity in this directory. Findings with other ids than the
/// named ones pass too: holdBackHarmfulRepairs() must see them, and repairFindings() leaves them alone.
bool CaseRepair::isWanted(const Finding& finding) const
{
    // A finding is a problem, a note, or `harmless`: a healthy state that only looks odd. A harmless one is taken only
    // if it is named. A plan that has restored or removed batches keeps to the damage, and leaves the notes alone too.
    const bool takesNonProblems = rules_.takesNonProblems && !restoredOrRemovedBatches_;
    const bool isSevereEnough = takesNonProblems ? !finding.harmless : isProblem(finding);
    if (!isSevereEnough && !request_.ids.contains(finding.id)) {
        return false;
    }

    // `views` has an entry for each path by which the user has asked about this log dir.
    const bool isOnlyContext = original_.logDirs()[finding.logDir].views.empty();
    if (isOnlyContext) {
        return false;
    }

    // Without --partition, every line of a checkpoint counts, even one about a partition that is not in view.
    const bool isOfRootFile = finding.dir.empty();
    return isRequested(CaseDir::of(finding)) || (isOfRootFile && request_.partitions.empty());
}

bool CaseRepair::belongsToCurrentPhase(const Finding& finding) const
{
    // These findings are about offsets that were uploaded, and their repair leaves the records to tiered storage. That
    // only works in place: the broker's tiered storage does not serve a copy made with --output. A missing segment is
    // left to it at once. A corrupt one may have been uploaded with its damage, so it waits for UseTieredCopy, after
    // the other replicas were tried.
    const bool isLeftToTieredStorage = lastUploadedOffset(finding).has_value();
    if (isLeftToTieredStorage) {
        const RepairPhase itsPhase = isCorruptButUploaded(finding) ? RepairPhase::UseTieredCopy : RepairPhase::Correct;
        return rules_.inPlace && phase_ == itsPhase;
    }

    // A finding whose repair is a restore belongs to the restore phases, which are not in this file.
    //
    // Correct and RestoreBit do not repair misdirected batches. They take that finding only so that
    // holdBackHarmfulRepairs() sees it.
    const bool needsOtherReplica = finding.repair.verb == RepairVerb::Restore;
    switch (phase_) {
    case RepairPhase::Correct:
        // These are the two ways to a restored bit that findingRequest() explains: here with --restore-bits, and
        // otherwise in RestoreBit.
        if (mayHaveFlippedBits(finding)) {
            return request_.restoreBits;
        }
        return misleadsOtherChecks(finding) || isMisdirected(finding);
    case RepairPhase::RestoreBit:
        return isMisdirected(finding) || (mayHaveFlippedBits(finding) && rules_.mayLose);
    case RepairPhase::UseTieredCopy: // takes only the findings above
        return false;
    case RepairPhase::ReplaceFiles:
        return costsNoRecord(finding) && !needsOtherReplica;
    default: // RepairPhase::RepairFindings
        return !needsOtherReplica;
    }
}

/// If any broker as a whole has a finding, such as a lost metadata log, the partitions' topic IDs may be right although
/// the metadata disagrees. Replacing them would contradict the fix of the metadata log, so the user must ask.
bool CaseRepair::mustKeepTopicIds() const
{
    // With a topic ID or with named findings, the user says what to change, and repairFindings() keeps to that.
    const bool mayBeAskedFor = !request_.topicId.empty() || !request_.ids.empty();
    return !mayBeAskedFor && anyHasTrait(findings_, Trait::ConcernsBroker);
}

/// A log dir is changed only for a problem, or for a finding that was named. Lesser findings are then repaired with it.
bool CaseRepair::justifiesRepairOfLogDir(const Finding& finding) const
{
    // Among several brokers, a running one is skipped. The one directory that the user has named still gets its plan,
    // whose preconditions keep it from being executed on a running broker.
    if (scope_ != Scope::OneDirectory && original_.brokerOf(finding.logDir).running) {
        return false;
    }
    return request_.ids.empty() ? isProblem(finding) : request_.ids.contains(finding.id);
}

Status CaseRepair::repairLogDir(std::size_t logDir, FindingsByDir& findingsByDir, DirSet& changed)
{
    findingsByDir.try_emplace(""); // the root is visited even without a finding, for --downgrade
    RETURN_IF_ERROR(shareRootFindingsWithPartitions(logDir, findingsByDir));

    for (auto& [name, findings] : findingsByDir) {
        // The findings of root files can have brought in partitions that the request does not cover.
        const CaseDir dir{logDir, name};
        const bool isExcluded = !dir.isLogDirRoot() && !isRequested(dir);
        if (isExcluded) {
            continue;
        }
        // A repair that does not resolve its finding would otherwise be made again in every round.
        const bool isFirstTryOfPhase = beginAttempt(dir);
        if (!isFirstTryOfPhase) {
            continue;
        }

        holdBackHarmfulRepairs(dir, findings);
        RETURN_IF_ERROR(repairDir(dir, findings, changed));
    }
    return Done{};
}

Status CaseRepair::shareRootFindingsWithPartitions(std::size_t logDir, FindingsByDir& findingsByDir) const
{
    std::vector<Finding> shared;
    std::ranges::copy_if(findingsByDir[""], std::back_inserter(shared), isRepairedInEveryPartition);
    if (shared.empty()) {
        return Done{};
    }

    ASSIGN_OR_RETURN(const LogDirListing listing, listLogDir(*current_.logDirs()[logDir].directory));
    for (const std::string& partition : listing.partitionDirs) {
        std::ranges::copy(shared, std::back_inserter(findingsByDir[partition]));
    }
    return Done{};
}

/// Removes from `findings` those whose repair would do harm while other damage in the directory remains. The four rules
/// are independent, and each only removes findings, so their order does not matter. The last three all keep the
/// evidence of a loss, in different situations: only the indexes show it, --lossless cannot resolve it, or another
/// replica may still make it good.
void CaseRepair::holdBackHarmfulRepairs(const CaseDir& dir, std::vector<Finding>& findings) const
{
    // An index or snapshot that is rebuilt from misdirected batches would agree with them, and make them look right.
    // The repair that later removes the batches rebuilds these files anyway.
    if (anyHasTrait(findings, Trait::Misdirected)) {
        std::erase_if(findings, [](const Finding& finding) {
            const bool dependsOnBatches =
                finding.has(kOfDerivedFiles | Trait::CorruptLog | Trait::CorruptHeader | Trait::BeyondLogEnd);
            return dependsOnBatches && !isMisdirected(finding);
        });
    }

    // Where only the indexes show that the log was longer, a rebuild erases the only evidence of the loss. In place,
    // the journal keeps it (hidden_losses.h). A copy has none, so there the request must name the indexes' finding.
    if (!rules_.inPlace && anyHasTrait(findings, Trait::ShownByIndexes)) {
        std::erase_if(findings, [this](const Finding& finding) {
            return finding.has(Trait::OffsetIndex | Trait::TimeIndex) && !request_.ids.contains(finding.id);
        });
    }

    // A corrupt end with acknowledged records, and the checkpoints and snapshots beyond it, are the evidence of a loss.
    // --lossless keeps them until the records are restored or given up. A request that names findings is exempt,
    // because only the named ones are repaired, and the user has chosen those.
    if (request_.lossless && request_.ids.empty() && hasCorruptAcknowledgedEnd(findings)) {
        std::erase_if(findings,
                      [](const Finding& finding) { return finding.has(Trait::BeyondLogEnd | Trait::CorruptTail); });
    }

    // While the replica still needs batches from others, its own repairs would destroy what proves the damage, such as
    // an index or a checkpoint beyond the log end.
    if (awaitsRestore(dir)) {
        std::erase_if(findings, [this](const Finding& finding) { return mustWaitForRestore(finding); });
    }
}

/// Tells whether this finding stays as long as its replica still needs batches from others. Most findings do.
bool CaseRepair::mustWaitForRestore(const Finding& finding) const
{
    // The remote segment may have the same damage, and another replica has not.
    if (isCorruptButUploaded(finding)) {
        return true;
    }

    // A correction of a corrupt batch is proven by its CRC, whatever the other replicas have. So are rotated batches.
    const bool isProvenByCrc = finding.has(Trait::CorruptLog | Trait::WrongCrc) || isAmong(finding.id, kRotatedSegment);
    if (isLosslessCorrection(phase_) && isProvenByCrc) {
        return false;
    }

    // A finding that the user has named is repaired, except in the files that record transactions. Rebuilt from a log
    // with a gap, these would be false evidence of their outcome.
    const bool recordsTransactions = finding.has(Trait::TxnIndex | Trait::Snapshot);
    return recordsTransactions || !request_.ids.contains(finding.id);
}

Status CaseRepair::repairDir(const CaseDir& dir, std::vector<Finding>& findings, DirSet& changed)
{
    FindingRepairRequest wanted = findingRequest();
    wanted.settings = settingsOf(dir);
    sortFindings(findings);
    Result<RepairOutcome> outcome = repairFindings(workOf(dir.logDir).stage(), dir.name, findings, wanted, context_);

    // `transactions` lists those whose outcome the repair can change, which counts as a loss. A phase without manual
    // repairs must not do that, unless the user has given --accept-loss. The change is already on the overlay, so the
    // whole request fails.
    const bool mustKeepAll = wanted.lossless && !request_.acceptLoss;
    if (outcome && mustKeepAll && !outcome.value().transactions.empty()) {
        return makeError(Errc::Refused, TR("%1 Nothing was changed"),
                         {outcome.value().transactions.front().consequence});
    }

    // A segment that gets its name back changes the log, although its old name is not that of a .log file.
    const auto bringsBackSegment = [this](const Finding& finding) {
        return isRequested(finding) && holdsMissingSegment(finding) && firstMissingOffsetOf(finding).has_value();
    };
    if (outcome && !outcome.value().notes.empty() && std::ranges::any_of(findings, bringsBackSegment)) {
        changedLogFile_ = true;
    }
    return recordOutcome(dir, std::move(outcome), changed);
}

} // namespace core
