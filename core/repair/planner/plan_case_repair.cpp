// planCaseRepair() assesses the case, tests the request against it, and then takes one of two routes.
//   - Without --replica, one CaseRepair (case_repair.h) repairs all log dirs together, so that each replica can be
//     restored from the other brokers.
//   - With --replica, each log dir that lacks records is planned on its own by planRepair(), because copies always
//     belong to one log dir.
// On both routes, a partition that cannot be repaired does not hold up the others. Its refusal becomes the answer only
// if the plans would not do what the user came for.

#include "core/repair/planner/plan_case_repair.h"

#include <algorithm>

#include "core/repair/plan_changes.h"
#include "core/repair/planner/assess_for_repair.h"
#include "core/repair/planner/case_repair.h"
#include "core/repair/planner/vanished_partitions.h"

namespace core {

namespace {

bool hasPartitionDir(const Directory& logDir, const std::string& dir)
{
    const auto entry = logDir.find(dir);
    return entry && entry.value();
}

/// Tells whether --partition may name `dir`. A replica whose directory is gone counts too, since it has a finding.
bool caseHasPartition(const Case& files, const Assessment& assessment, const std::string& dir)
{
    const auto hasItInView = [&dir](const CaseLogDir& logDir) {
        return hasPartitionDir(*logDir.directory, dir) && logDir.viewOf(dir) != nullptr;
    };
    const auto isAboutIt = [&dir](const Finding& finding) { return lastName(finding.partition()) == dir; };
    return std::ranges::any_of(files.logDirs(), hasItInView) || std::ranges::any_of(assessment.findings, isAboutIt);
}

/// Returns the path of a partition dir as --replica would name it.
std::string diskPathOfPartition(const Directory& logDir, const std::string& dir)
{
    return joinPath(logDir.diskPath().value_or(""), dir);
}

/// Returns the partition dirs that lack records or are absent, by log dir.
std::map<std::size_t, std::set<std::string>> replicasThatLackRecords(const Assessment& assessment)
{
    std::map<std::size_t, std::set<std::string>> lacking;
    for (const ReplicaAccount& replica : assessment.accounts) {
        const bool isDamaged = std::ranges::any_of(replica.account.ranges, &AccountRange::isUnexplained);
        // A backup may turn up after its records were given up.
        if (isDamaged || replica.account.count(OffsetState::GivenUp) > 0) {
            lacking[replica.logDir].insert(lastName(replica.name));
        }
    }
    for (const ReplicaAccount& replica : accountsOfVanished(assessment)) {
        lacking[replica.logDir].insert(lastName(replica.name));
    }
    return lacking;
}

/// Returns the paths of the other replicas in the case that have what this one lacks.
std::set<std::string> pathsOfHelpfulPeers(const Assessment& assessment, const CaseDir& replica)
{
    std::set<std::string> paths;
    for (const SurveyedPartition& surveyed : assessment.replicas) {
        if (surveyed.partition.name != replica.name) {
            continue;
        }
        for (std::size_t i = 0; i < surveyed.comparison.needs.size(); ++i) {
            if (surveyed.partition.replicas[i].logDir != replica.logDir) {
                continue;
            }
            for (const ReplicaFill& fill : surveyed.comparison.needs[i].fills) {
                paths.insert(diskPathOfPartition(*surveyed.files[fill.source].files.directory, replica.name));
            }
        }
    }
    return paths;
}

/// Plans the restore of the partition dirs `dirs` in one log dir from the copies of the request.
Result<RequestedPlan> planLogDirWithCopies(const Case& files, const Assessment& assessment, std::size_t logDir,
                                           const std::set<std::string>& dirs, RepairRequest request,
                                           const RunContext& context, const RepairEvents& events)
{
    // Only copies may give batches to such a plan. So the peers that can help join them, and nothing is given up that
    // one of those has.
    for (const std::string& dir : dirs) {
        std::ranges::copy(pathsOfHelpfulPeers(assessment, {logDir, dir}), std::back_inserter(request.replicas));
    }
    request.start = files.contextOf(logDir);

    // A single partition becomes the target itself, because its copy may then have any name. An absent one has no path
    // that a command could take, so it is selected from its log dir, as several are.
    RepairTarget target{.logDir = files.logDirs()[logDir].directory, .namesFromRoot = true};
    const std::string& firstDir = *dirs.begin();
    if (hasPartitionDir(*target.logDir, firstDir) && dirs.size() == 1) {
        target.dirs = {firstDir};
        request.partitions.clear();
    } else {
        request.partitions = dirs;
    }
    return planRepair(files, std::move(target), request, context, events);
}

/// Tells whether the request wants this partition dir restored from the copies.
bool isToRestoreFromCopies(const CaseLogDir& logDir, const std::string& dir, const RepairRequest& request)
{
    const bool isItselfACopy = std::ranges::count(request.replicas, diskPathOfPartition(*logDir.directory, dir)) > 0;
    const bool isRequested = request.partitions.empty() || request.partitions.contains(dir);
    return !isItselfACopy && isRequested && logDir.viewOf(dir) != nullptr;
}

Result<std::vector<RepairPlan>> planWithCopies(const Case& files, const Assessment& assessment,
                                               const RepairRequest& request, const RunContext& context,
                                               RepairEvents events)
{
    events.assessed = {}; // the caller has the assessment of the whole case, and must not get one for each log dir

    std::vector<RepairPlan> plans;
    std::optional<Error> firstRefusal;
    for (auto& [logDir, dirs] : replicasThatLackRecords(assessment)) {
        const CaseLogDir& caseLogDir = files.logDirs()[logDir];
        std::erase_if(dirs, [&](const std::string& dir) { return !isToRestoreFromCopies(caseLogDir, dir, request); });
        if (dirs.empty()) {
            continue;
        }

        Result<RequestedPlan> made = planLogDirWithCopies(files, assessment, logDir, dirs, request, context, events);
        if (made) {
            plans.push_back(std::move(made).value().plan);
        } else if (made.error().code != Errc::Refused) {
            return made.error();
        } else if (!firstRefusal) {
            firstRefusal = made.error();
        }
    }

    // The refusal is the answer if the copies help no log dir. Otherwise the plan mentions it.
    if (firstRefusal) {
        if (plans.empty()) {
            return *firstRefusal;
        }
        const Text why = sentence(CORE_TEXT("core", "%1."), {arg::error(*firstRefusal)});
        plans.front().omissions.push_back({.segment = {}, .file = {}, .why = why});
    }
    undoTogether(plans);
    return plans;
}

/// Returns the refusal that is a truer answer than `plans`, if there is one.
std::optional<Error> refusalInsteadOfPlans(const CaseRepair& repair, const RepairRequest& request,
                                           const std::vector<RepairPlan>& plans)
{
    // Whoever asks for everything must not take a few lesser repairs for the restore. A batch that stays for
    // --restore-bits does not hold up the other partitions, because the plan names the option that saves it.
    const bool asksForEverything = !request.lossless && request.ids.empty();
    if (asksForEverything && !repair.repairedBatches()) {
        if (std::optional<Error> refusal = repair.refusalApartFromBits()) {
            return refusal;
        }
    }

    // Empty plans would read as if there were nothing to repair.
    const bool changesNothing = std::ranges::all_of(plans, [](const RepairPlan& plan) { return plan.isEmpty(); });
    return changesNothing ? repair.refusal() : std::nullopt;
}

Result<std::vector<RepairPlan>> planAmongBrokers(const Case& files, Assessment assessment, const RepairRequest& request,
                                                 const RunContext& context, const RepairEvents& events)
{
    CaseRepair repair(files, std::move(assessment), CaseRepair::Scope::Case, context, events);
    if (const Status applied = repair.apply(request); !applied) {
        return applied.error();
    }

    std::vector<RepairPlan> plans;
    const std::string command = commandLineOf(request, files.paths());
    for (const auto& [logDir, work] : repair.work()) {
        Result<RepairPlan> plan = work.plan("repair", command, context);
        if (!plan) {
            return plan.error();
        }
        // A plan without a change is kept if it says what was left out.
        if (!plan.value().isEmpty() || !plan.value().omissions.empty()) {
            plans.push_back(std::move(plan).value());
        }
    }

    if (std::optional<Error> refusal = refusalInsteadOfPlans(repair, request, plans)) {
        return std::move(*refusal);
    }
    undoTogether(plans);
    return plans;
}

} // namespace

Result<std::vector<RepairPlan>> planCaseRepair(const Case& files, const RepairRequest& request,
                                               const RunContext& context, const RepairEvents& events,
                                               const Assessment* assessment)
{
    Result<Assessment> assessed =
        assessment != nullptr ? Result<Assessment>(*assessment) : assessForRepair(files, request, context, events);
    if (!assessed) {
        return assessed.error();
    }
    // The caller's assessment has not been tested for this.
    if (std::optional<Error> refusal = unreadReplicas(files, assessed.value())) {
        return std::move(*refusal);
    }

    // A mistyped name would otherwise select nothing, and look like a healthy partition.
    for (const std::string& dir : request.partitions) {
        if (!caseHasPartition(files, assessed.value(), dir)) {
            return makeError(Errc::Refused, CORE_TEXT("core", "--partition: these paths have no partition %1"),
                             {arg::path(dir)});
        }
    }

    if (!request.replicas.empty()) {
        return planWithCopies(files, assessed.value(), request, context, events);
    }
    return planAmongBrokers(files, std::move(assessed).value(), request, context, events);
}

} // namespace core
