// After each round, CaseRepair looks at what it has made. reviewRound()
//   1. builds the case as it would be after all changes so far,
//   2. checks the changed directories in it again, and compares their partitions with the other replicas,
//   3. lets the guard judge that result (case_repair_guard.cpp), after the journal has taken up any hidden loss,
//   4. replaces the findings, surveys and accounts that are now out of date, and keeps the others,
//   5. lets the phases try again where the round may have changed their answer.
// A case can have thousands of partitions and very large logs, so as little as possible is read again.
//
// case_repair.h explains the rounds, the phases and the members.

#include <algorithm>

#include "core/base/kafka_names.h"
#include "core/change/plan_after.h"
#include "core/diagnosis/check_case/assess.h"
#include "core/diagnosis/check_case/replica_part.h"
#include "core/remedy/repair/planner/case_repair.h"

namespace core {

namespace {

/// A smaller log is checked again as a whole, which takes a fraction of a second.
constexpr std::uint64_t kLeastPartlyCheckedBytes = std::uint64_t{256} << 20;

/// Findings with these traits can only be judged from all batches of a log.
constexpr Traits kOfWholeLog =
    Trait::TxnIndex | Trait::Snapshot | Trait::LeaderEpochs | Trait::LostMarker | Trait::OpenTransaction;

/// False also if the log dir cannot be read.
bool logDirHasEntry(const Case& files, std::size_t logDir, const std::string& name)
{
    const auto entry = files.logDirs()[logDir].directory->find(name);
    return entry && entry.value();
}

bool isLargeLog(const Case& files, const CaseDir& replica)
{
    const auto entries = files.logDirs()[replica.logDir].directory->list(replica.name);
    if (!entries) {
        return false;
    }
    std::uint64_t bytes = 0;
    for (const DirEntry& entry : entries.value()) {
        bytes += entry.size;
    }
    return bytes >= kLeastPartlyCheckedBytes;
}

/// The finding is about one partition's line in a root file that the repair has removed.
bool isAboutRemovedRootFile(const Finding& finding, const Case& before, const Case& after)
{
    const bool isAboutLine = finding.dir.empty() && !finding.lineOf.empty();
    return isAboutLine && logDirHasEntry(before, finding.logDir, finding.file) &&
           !logDirHasEntry(after, finding.logDir, finding.file);
}

/// A repair that removes the clean shutdown file makes the broker recover every partition of that log dir, which can
/// rewrite their leader epochs. A command that names such a finding would then be refused, because it is gone.
void dropEpochFaultsThatRecoveryEnds(std::vector<Finding>& findings, const Case& before, const Case& after,
                                     const RunContext& context)
{
    std::erase_if(findings, [&](const Finding& fault) {
        if (!isProblem(fault) || !fault.has(Trait::LeaderEpochs) || fault.repair.automatic ||
            !logDirHasEntry(before, fault.logDir, kCleanShutdownFile) ||
            logDirHasEntry(after, fault.logDir, kCleanShutdownFile)) {
            return false;
        }
        const Assessment now = assess(after.viewing({{fault.logDir, std::vector{fault.dir}}}),
                                      AssessOptions::atDepth(Depth::Walk), context);
        const auto isSame = [&fault](const Finding& each) { return isProblem(each) && each.id == fault.id; };
        return !now.error && std::ranges::none_of(now.findings, isSame);
    });
}

} // namespace

AccountIndex CaseRepair::accountsByReplica(std::vector<ReplicaAccount> accounts)
{
    AccountIndex index;
    for (ReplicaAccount& replica : accounts) {
        index[{replica.logDir, lastName(replica.name)}] = std::move(replica.account);
    }
    return index;
}

Status CaseRepair::reviewRound(const DirSet& changed)
{
    // `earlier` lets the check reuse what it has read of the segments that have not changed. `onlyCopied` also spares
    // it from comparing the new batches with the other replicas, from which they were just copied. Every other phase
    // can remove or alter batches, so its result is compared.
    EarlierReading earlier{.surveys = surveyIndex_, .onlyCopied = phase_ == RepairPhase::RestoreWithoutLoss};
    noteChangedSegments(earlier);
    // `check` rehearses repairs only to word its advice, and must stay fast. A plan that can be executed is checked in
    // full.
    if (scope_ == Scope::Rehearsal) {
        limitCheckOfLargeLogs(earlier, changed);
    }

    Result<CheckedRound> checked = checkAfterRound(changed, earlier);
    if (checked && keepHiddenLossesOpen(changed, checked.value())) {
        checked = checkAfterRound(changed, earlier); // the journal changes what a check finds
    }
    RETURN_IF_ERROR(checked);
    CheckedRound& after = checked.value();

    // The guard needs the state before the round, so the members are replaced only afterwards.
    RETURN_IF_ERROR(guardRound(changed, after, earlier));

    if (scope_ == Scope::Rehearsal) {
        dropEpochFaultsThatRecoveryEnds(findings_, current_, after.files, context_.withoutProgress());
    }
    replaceFindings(after.assessment.findings, changed, after.recheck, after.files);
    current_ = std::move(after.files);
    replaceSurveys(std::move(after.assessment.replicas), after.recheck);
    for (auto& [replica, account] : after.accounts) {
        accounts_[replica] = std::move(account);
    }

    std::erase_if(attempts_, [&](const Attempt& attempt) { return isWorthRetrying(attempt, after.recheck); });
    return Done{};
}

Result<CaseRepair::CheckedRound> CaseRepair::checkAfterRound(const DirSet& changed, const EarlierReading& earlier) const
{
    ASSIGN_OR_RETURN(Case changedCase, caseWithAllChanges());
    CheckedRound after{.files = std::move(changedCase)};
    after.recheck = chooseRecheck(changed, after.files);

    AssessOptions options = optionsOfRecheck(after.files);
    options.earlier = &earlier;
    // The surveys of these partitions are wanted even if they are healthy now, because the guard compares them.
    options.followed = after.recheck.partitions;
    Assessment& assessed = after.assessment;
    assessed = assess(after.files.viewing(after.recheck.dirsByLogDir), options, context_.withoutProgress());
    if (assessed.isCancelled()) {
        return *assessed.error;
    }
    useNamesOfLogDirs(assessed.findings, after.files); // "broker-1/orders-0" becomes "orders-0", as in findings_
    after.accounts = accountsByReplica(std::move(assessed.accounts));

    // An assessment compares brokers, and knows nothing of the copies.
    if (rules_.withCopies) {
        RETURN_IF_ERROR(replaceWithSurveysOfCopies(after.files, after.recheck.partitions, assessed.replicas));
    }
    return after;
}

/// A check that walks decodes what the repair has written. It also decodes the segments with a problem that only
/// decoding shows, or the round would seem to have resolved that.
AssessOptions CaseRepair::optionsOfRecheck(const Case& after) const
{
    AssessOptions options = checkOptionsOf(request_);
    if (options.depth != Depth::Walk) {
        return options;
    }

    std::set<std::pair<CaseDir, Offset>> segments = changedLogs_;
    for (const Finding& finding : findings_) {
        if (!isProblem(finding) || !finding.segment || !needsDecoding(finding.id)) {
            continue;
        }
        if (!logDirHasEntry(after, finding.logDir, finding.dir)) { // renamed, so the segment can be in any directory
            return AssessOptions::atDepth(Depth::Decode);
        }
        segments.emplace(CaseDir::of(finding), *finding.segment);
    }
    options.alsoDecodes = [isNamed = std::move(options.alsoDecodes), segments = std::move(segments)](
                              std::size_t logDir, const std::string& dir, const Segment& segment) {
        return isNamed(logDir, dir, segment) || segments.contains({CaseDir{logDir, dir}, segment.base});
    };
    return options;
}

/// Fills in EarlierReading::changed from the changes since the last review. It also sets changedLogFile_, by which the
/// callers of CaseRepair later tell a plan that has mended a log from one that has only rebuilt the files beside it.
void CaseRepair::noteChangedSegments(EarlierReading& earlier)
{
    for (const auto& [logDir, work] : work_) {
        const std::vector<RepairNote>& notes = work.made().notes; // one for each change of a file, oldest first
        const std::size_t firstNew = std::exchange(reviewedChangeCounts_[logDir], notes.size());
        for (const RepairNote& note : std::span(notes).subspan(firstNew)) {
            const FileName file = parseFileName(lastName(note.path));
            if (!file.base) { // the file belongs to no segment
                continue;
            }
            const std::string partitionDir = note.path.substr(0, note.path.find('/'));
            earlier.changed[{logDir, partitionDir}].insert(*file.base);
            if (file.kind == FileKind::Log) {
                changedLogFile_ = true;
                changedLogs_.emplace(CaseDir{logDir, partitionDir}, *file.base);
            }
        }
    }
}

/// Fills in EarlierReading::checked. A replica with an entry there has only those segments checked, and any other all.
void CaseRepair::limitCheckOfLargeLogs(EarlierReading& earlier, const DirSet& changed) const
{
    for (const CaseDir& replica : changed) {
        if (isLargeLog(current_, replica)) {
            // If no file of a segment has changed, this set is empty, and the check reads only the active segment.
            earlier.checked[replica.key()] = earlier.changed[replica.key()];
        }
    }

    // Every problem must show again if it is still there, or the round would seem to have resolved it. Differences
    // between replicas do so anyway, since they come from the survey.
    for (const Finding& finding : findings_) {
        const auto limited = earlier.checked.find(CaseDir::of(finding).key());
        if (limited == earlier.checked.end() || !isProblem(finding) || finding.has(Trait::Replicas)) {
            continue;
        }
        if (finding.segment && !finding.has(kOfWholeLog)) {
            std::set<Offset>& checkedSegments = limited->second;
            checkedSegments.insert(*finding.segment);
        } else {
            earlier.checked.erase(limited);
        }
    }
}

/// Returns the original case as the plans so far would leave it, with the journals that they would write.
Result<Case> CaseRepair::caseWithAllChanges() const
{
    std::vector<RepairPlan> plans;
    std::map<std::size_t, std::shared_ptr<const Directory>> changedLogDirs;
    bool metadataChanged = false;
    for (const auto& [logDir, work] : work_) {
        ASSIGN_OR_RETURN(RepairPlan plan, work.plan("repair", /*command=*/{}, context_));
        ASSIGN_OR_RETURN(const auto directory, directoryAfter(plan, original_.logDirs()[logDir].directory));
        if (!plan.isEmpty()) {
            changedLogDirs[logDir] = directory;
            metadataChanged = metadataChanged || directory->isChanged(kClusterMetadataDir);
            plans.push_back(std::move(plan));
        }
    }

    Case after = original_.afterChanges(changedLogDirs, metadataChanged, context_);
    // The journals tell the check which offsets were given up, so that it does not report them as a new loss.
    after.assumeChanges(original_, plans);
    return after;
}

/// Returns what to check again. For each changed log dir, `dirsByLogDir` has either a list of partition dirs, which may
/// be empty, or nullopt for the whole log dir. `partitions` reach across brokers: their replicas are compared again,
/// their surveys are replaced, and their earlier attempts may be retried. The root of a log dir adds its empty name
/// there, which matches no partition.
CaseRepair::Recheck CaseRepair::chooseRecheck(const DirSet& changed, const Case& after) const
{
    Recheck recheck;
    for (const CaseDir& dir : changed) {
        recheck.dirsByLogDir.try_emplace(dir.logDir, std::vector<std::string>());
        std::optional<std::vector<std::string>>& onlyDirs = recheck.dirsByLogDir[dir.logDir];

        const bool stillExists = logDirHasEntry(after, dir.logDir, dir.name); // a repair can rename it or move it out
        const bool concernsEveryPartition = dir.isLogDirRoot() || dir.name == kClusterMetadataDir;
        if (concernsEveryPartition) {
            onlyDirs.reset(); // the whole log dir
        } else if (const bool isLimitedToList = onlyDirs.has_value(); isLimitedToList && stillExists) {
            onlyDirs->push_back(dir.name);
        }
        recheck.partitions.insert(dir.name);
    }

    // A root file that has now changed, such as a checkpoint, may have been the reason for a refusal. Listing the
    // partition gets it a new survey, and isWorthRetrying() then allows its restore another attempt.
    for (const auto& [refused, why] : refusals_) {
        if (changed.contains(CaseDir::rootOf(refused.logDir))) {
            recheck.partitions.insert(refused.name);
        }
    }
    return recheck;
}

/// Takes over the `fresh` findings where the new check was complete, and keeps the earlier ones everywhere else.
void CaseRepair::replaceFindings(const std::vector<Finding>& fresh, const DirSet& changed, const Recheck& recheck,
                                 const Case& after)
{
    const auto isWholeLogDirRechecked = [&recheck](std::size_t logDir) {
        return recheck.dirsByLogDir.contains(logDir) && !recheck.dirsByLogDir.at(logDir).has_value();
    };
    const auto isRechecked = [&](const Finding& finding) {
        if (isWholeLogDirRechecked(finding.logDir) || changed.contains(CaseDir::of(finding))) {
            return true;
        }
        // An unchanged replica was not checked, but it was compared with the changed one.
        const bool comparesReplicas = finding.has(Trait::Replicas) && !finding.dir.empty();
        return comparesReplicas && recheck.partitions.contains(finding.dir);
    };

    // Other partitions are not read again, but what was found about a removed root file holds for none of them.
    std::erase_if(findings_, [&](const Finding& finding) {
        return isRechecked(finding) || isAboutRemovedRootFile(finding, original_, after);
    });
    // The new check also reports findings about a whole broker or topic. Outside the rechecked directories the earlier
    // findings were kept, so those would be there twice.
    std::ranges::copy_if(fresh, std::back_inserter(findings_), isRechecked);
}

void CaseRepair::replaceSurveys(std::vector<SurveyedPartition> fresh, const Recheck& recheck)
{
    const auto isRechecked = [&recheck](const SurveyedPartition& surveyed) {
        return recheck.partitions.contains(surveyed.partition.name);
    };

    // A directory is renamed by a repair of the root, which names no partition.
    const auto isOfRenamedDir = [this](const SurveyedPartition& surveyed) {
        const std::vector<ReplicaState>& replicas = surveyed.partition.replicas;
        return replicas.size() == 1 && !replicas.front().absent && replicas.front().logDir != ReplicaState::kCopy &&
               !logDirHasEntry(current_, replicas.front().logDir, surveyed.partition.name);
    };

    std::erase_if(surveys_, isRechecked);
    std::erase_if(surveys_, isOfRenamedDir);
    for (SurveyedPartition& surveyed : fresh) {
        if (isRechecked(surveyed)) {
            surveys_.push_back(std::move(surveyed));
        }
    }
    surveyIndex_ = SurveyIndex(surveys_);
}

/// Tells whether an earlier attempt could end differently after the round that has just run in phase_.
bool CaseRepair::isWorthRetrying(const Attempt& attempt, const Recheck& recheck) const
{
    const bool isOfRecheckedPartition = recheck.partitions.contains(attempt.dir.name);

    // One replica's repair can make the restore of another possible.
    if (attempt.phase == RepairPhase::RestoreWithoutLoss || attempt.phase == RepairPhase::RestoreWithLoss) {
        return isOfRecheckedPartition;
    }

    // A salvage removes all corrupt batches of a log at once, and GiveUpGaps lists all its gaps. What the first turn
    // has left, a second would leave too, so these get one turn in a request. That holds even if another phase changes
    // the log afterwards. The next request begins without attempts.
    if (attempt.phase == RepairPhase::Salvage || attempt.phase == RepairPhase::GiveUpGaps) {
        return false;
    }

    // What remains are attempts to repair findings: Correct, RestoreBit, UseTieredCopy, RepairFindings and
    // ReplaceFiles. They are worth retrying if this round can have brought new findings. A round that has worked on a
    // log changes the findings of that partition.
    if (isAimedAtLogFiles(phase_)) {
        return isOfRecheckedPartition;
    }
    // This round was RepairFindings or ReplaceFiles. RepairFindings has had its turn at the findings of each directory,
    // and does not get another from its own changes. ReplaceFiles makes new work for it: a checkpoint in the root has a
    // line for each partition, so once it was recreated, the check can have a new finding for any of them.
    return phase_ == RepairPhase::ReplaceFiles && attempt.phase == RepairPhase::RepairFindings;
}

} // namespace core
