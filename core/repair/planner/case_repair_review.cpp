// What CaseRepair knows of the files: it reads them again after each round, and has the guard judge the result.

#include <algorithm>
#include <numeric>

#include "core/change/plan_after.h"
#include "core/health/replicas/replica_check.h"
#include "core/repair/planner/case_repair.h"
#include "core/repair/planner/plan_guard.h"
#include "core/repair/planner/replica_copies.h"
#include "core/replicas/partition_outcome.h"

namespace core {

namespace {

/// A smaller log is checked again as a whole, which takes a fraction of a second.
constexpr std::uint64_t kLeastPartlyCheckedBytes = std::uint64_t{256} << 20;
/// These can only be judged from all batches of a log.
constexpr Traits kOfWholeLog =
    Trait::TxnIndex | Trait::Snapshot | Trait::LeaderEpochs | Trait::LostMarker | Trait::OpenTransaction;

/// Adds a survey for each of `wanted`, unless that of another replica includes it.
void surveyMissing(const Case& files, const std::set<ReplicaKey>& wanted, std::vector<SurveyedPartition>& surveys,
                   const EarlierReading* earlier, const RunContext& context)
{
    std::set<ReplicaKey> covered;
    for (const auto& [logDir, dir] : wanted) {
        if (!covered.contains({logDir, dir})) {
            const Case around = files.viewing({{logDir, std::vector{dir}}});
            surveys.push_back(surveyWithPeers(around, logDir, dir, context.withoutProgress(), earlier));
            for (const ReplicaState& each : surveys.back().partition.replicas) {
                covered.emplace(each.logDir, dir);
            }
        }
    }
}

} // namespace

void CaseRepair::addSurveys(std::set<Replica> wanted)
{
    std::erase_if(wanted, [this](const Replica& each) {
        return each.second == kClusterMetadataDir || surveyed_.find(each) != nullptr;
    });
    surveyMissing(now_, wanted, surveys_, nullptr, context_);
    surveyed_ = SurveyIndex(surveys_);
}

/// They take the place of all other surveys, because only the copies that were named may give batches.
Status CaseRepair::surveyWithCopies(const Case& files, const std::set<std::string>& dirs,
                                    std::vector<SurveyedPartition>& surveys) const
{
    const std::size_t logDir = subject_.indexOf();
    surveys.clear();
    for (const std::string& dir : dirs) {
        if (!request_.partitions.contains(dir)) {
            continue;
        }
        Result<SurveyedPartition> surveyed = surveyCopies(files, logDir, dir, request_, context_.withoutProgress());
        if (!surveyed) {
            return surveyed.error();
        }
        surveys.push_back(std::move(surveyed).value());
    }
    return Done{};
}

AccountIndex CaseRepair::indexOf(std::vector<ReplicaAccount> accounts)
{
    AccountIndex index;
    for (ReplicaAccount& each : accounts) {
        index[{each.logDir, lastName(each.name)}] = std::move(each.account);
    }
    return index;
}

Status CaseRepair::assessAgain(const Changed& changed)
{
    std::vector<RepairPlan> plans;
    std::map<std::size_t, std::shared_ptr<const Directory>> directories;
    std::map<std::size_t, std::optional<std::vector<std::string>>> view;
    AssessOptions options = AssessOptions::atDepth(request_.depth);
    EarlierReading earlier{surveyed_, way_ == Way::Lossless};
    takeChangedSegments(earlier);
    if (scope_ == Scope::Rehearsal) {
        chooseCheckedSegments(earlier, changed);
    }
    options.earlier = &earlier;
    bool metadataChanged = false;
    for (const auto& [logDir, work] : work_) {
        Result<RepairPlan> plan = work.plan("repair", {}, context_);
        const auto after = plan ? directoryAfter(plan.value(), subject_.logDirs()[logDir].directory) : plan.error();
        if (!after) {
            return after.error();
        }
        if (!plan.value().isEmpty()) {
            directories[logDir] = after.value();
            metadataChanged = metadataChanged || after.value()->isChanged(kClusterMetadataDir);
            plans.push_back(std::move(plan).value());
        }
    }
    Case after = subject_.afterChanges(directories, metadataChanged, context_);
    after.assumeChanges(subject_, plans);
    for (const auto& [logDir, dir] : changed) {
        std::optional<std::vector<std::string>>& dirs = view.try_emplace(logDir, std::in_place).first->second;
        const auto entry = after.logDirs()[logDir].directory->find(dir);
        if (dir.empty() || dir == kClusterMetadataDir) { // these change the answer for every partition
            dirs.reset();
        } else if (dirs && entry && entry.value()) {
            dirs->push_back(dir);
        }
        options.followed.insert(dir);
    }
    for (const auto& refused : refusals_) { // a root file may have been in its way
        if (changed.contains({refused.first.first, ""})) {
            options.followed.insert(refused.first.second);
        }
    }
    Assessment result = assess(after.viewing(view), options, context_.withoutProgress());
    if (result.isCancelled()) {
        return *result.error;
    }
    useNamesOfLogDirs(result.findings, after);
    AccountIndex accounts = indexOf(std::move(result.accounts));
    Status safe = rules_.withCopies ? surveyWithCopies(after, options.followed, result.replicas) : Done{};
    if (safe = safe ? guardRound(changed, after, result, accounts, earlier) : safe; !safe) {
        return safe;
    }
    const auto isFresh = [&](const Finding& finding) {
        const auto seen = view.find(finding.logDir);
        if (seen != view.end() && !seen->second) {
            return true;
        }
        const bool comparesReplicas = finding.has(Trait::Replicas) && !finding.dir.empty();
        return changed.contains({finding.logDir, finding.partition()}) ||
               (comparesReplicas && options.followed.contains(finding.dir));
    };
    // Other partitions are not read again, but what was found about a removed root file holds for none of them.
    const auto isOfRemovedFile = [&](const Finding& finding) {
        const auto isIn = [&finding](const Case& files) {
            const auto entry = files.logDirs()[finding.logDir].directory->find(finding.file);
            return entry && entry.value();
        };
        const bool ofLine = finding.dir.empty() && !finding.lineOf.empty();
        return ofLine && isIn(subject_) && !isIn(after);
    };
    std::erase_if(findings_, [&](const Finding& finding) { return isFresh(finding) || isOfRemovedFile(finding); });
    std::ranges::copy_if(result.findings, std::back_inserter(findings_), isFresh);
    std::erase_if(surveys_,
                  [&](const SurveyedPartition& each) { return options.followed.contains(each.partition.name); });
    for (SurveyedPartition& surveyed : result.replicas) {
        if (options.followed.contains(surveyed.partition.name)) {
            surveys_.push_back(std::move(surveyed));
        }
    }
    for (auto& [replica, account] : accounts) {
        accounts_[replica] = std::move(account);
    }
    forgetTries(options.followed);
    now_ = std::move(after);
    surveyed_ = SurveyIndex(surveys_);
    return Done{};
}

/// One replica's repair can make that of another possible. A finding's own repair is tried again only on a new log.
void CaseRepair::forgetTries(const std::set<std::string>& dirs)
{
    std::erase_if(tried_, [&](const auto& each) {
        switch (const Way way = each.second) {
        case Way::Salvage:
        case Way::Gaps:
            return false;
        case Way::Lossless:
        case Way::Lossy:
            return dirs.contains(each.first.second);
        default: // a checkpoint that was recreated can ask for a repair in every partition
            return changesLogs(way_) ? dirs.contains(each.first.second) : way_ == Way::Rest && way == Way::Findings;
        }
    });
}

/// Goes through the changes since the last round.
void CaseRepair::takeChangedSegments(EarlierReading& earlier)
{
    for (const auto& [logDir, work] : work_) {
        const std::vector<RepairNote>& notes = work.made().notes;
        for (const RepairNote& note : std::span(notes).subspan(std::exchange(assessedNotes_[logDir], notes.size()))) {
            if (const FileName name = parseFileName(lastName(note.path)); name.base) {
                earlier.changed[{logDir, note.path.substr(0, note.path.find('/'))}].insert(*name.base);
                correctedLogs_ = correctedLogs_ || name.kind == FileKind::Log;
            }
        }
    }
}

void CaseRepair::chooseCheckedSegments(EarlierReading& earlier, const Changed& changed) const
{
    for (const Replica& replica : changed) {
        const auto files = now_.logDirs()[replica.first].directory->list(replica.second);
        const auto add = [](std::uint64_t bytes, const DirEntry& file) { return bytes + file.size; };
        if (files && std::accumulate(files.value().begin(), files.value().end(), std::uint64_t{0}, add) >=
                         kLeastPartlyCheckedBytes) {
            earlier.checked[replica] = earlier.changed[replica];
        }
    }
    // Every problem must show again if it is still there.
    for (const Finding& finding : findings_) {
        const auto checked = earlier.checked.find({finding.logDir, finding.partition()});
        if (checked == earlier.checked.end() || !isProblem(finding) || finding.has(Trait::Replicas)) {
            continue;
        }
        if (finding.segment && !finding.has(kOfWholeLog)) {
            checked->second.insert(*finding.segment);
        } else {
            earlier.checked.erase(checked);
        }
    }
}

/// What one replica gives up is no loss while another has it.
void CaseRepair::forgetLossesThatOthersHave(const Changed& changed, const SurveyIndex& after)
{
    std::map<std::string, const SurveyedPartition*> surveys;
    for (const Replica& replica : changed) {
        if (const SurveyedPartition* const now = after.find(replica); now != nullptr && now->files.size() > 1) {
            surveys[replica.second] = now;
        }
    }
    const auto isKept = [&surveys](const LostRange& range) {
        const auto found = surveys.find(range.dir);
        if (found == surveys.end() || range.records > 0 || range.from >= range.to) {
            return false;
        }
        const SurveyedPartition& now = *found->second;
        // In a compacted log, the gap that the repair leaves counts as intact.
        const auto hasIt = [&range](const ReplicaFiles& other) { return hasBatchIn(other, {range.from, range.to}); };
        return (OffsetSet({{range.from, range.to}}) - outcomeOf(now.partition, now.comparison).intact).empty() &&
               range.from >= now.partition.replicas.front().facts.cleanedBelow() &&
               std::ranges::any_of(now.files, hasIt);
    };
    for (auto& each : work_) {
        std::erase_if(each.second.lost(), isKept);
    }
}

Status CaseRepair::guardRound(const Changed& changed, const Case& after, Assessment& result,
                              const AccountIndex& accounts, const EarlierReading& earlier)
{
    // These repairs say in their own words what they cost, such as a directory that is moved out.
    if (way_ == Way::Gaps || (way_ == Way::Findings && !findingRequest().lossless)) {
        return Done{};
    }
    std::map<std::size_t, GuardedPlan> plans;
    Changed compared;
    for (const Replica& replica : changed) {
        GuardedPlan& plan = plans[replica.first];
        plan.logDir = replica.first;
        plan.salvages = way_ == Way::Salvage || (way_ != Way::Lossless && !rules_.withCopies);
        if (repairsFindings(way_)) {
            plan.corrected.insert(replica.second);
        } else if (surveyed_.find(replica) != nullptr) {
            plan.dirs.insert(replica.second);
            compared.insert(replica);
        }
    }
    Changed missing = compared;
    std::erase_if(missing, [known = SurveyIndex(result.replicas)](const Replica& each) { return known.find(each); });
    surveyMissing(after, missing, result.replicas, &earlier, context_);
    const SurveyIndex surveyed(result.replicas);
    forgetLossesThatOthersHave(compared, surveyed);
    std::vector<LostRange> announced;
    for (const auto& each : work_) {
        std::ranges::copy(each.second.made().lost, std::back_inserter(announced));
    }
    for (auto& each : plans) {
        each.second.announced = announced;
        const auto safe = guardPlan({now_, &surveyed_, findings_, &accounts_},
                                    {after, &surveyed, result.findings, &accounts}, each.second, context_);
        if (!safe) {
            return safe.error();
        }
    }
    return Done{};
}

/// Only after the last round, because a later one may repair what a forced recovery would truncate.
Status CaseRepair::guardRecoveries()
{
    using enum GuardedPlan::Recovery;
    for (const std::size_t logDir : mayForceRecovery_) {
        LogDirWork& work = workOf(logDir);
        const GuardedPlan plan{.logDir = logDir,
                               .recovery = !work.mayForceRecovery()            ? NotForced
                                           : request_.lossless || changedLogs_ ? MustKeepAll
                                                                               : MayDiscard};
        const Result<std::vector<Text>> warnings = guardPlan({subject_}, {now_}, plan, context_);
        if (!warnings) {
            return warnings.error();
        }
        for (const Text& warning : warnings.value()) {
            work.omit({}, {{}, {}, warning});
        }
    }
    return Done{};
}

} // namespace core
