// planCaseRepair() assesses the case, tests the request against it, and then takes one of two routes.
//   - Without --replica, one CaseRepair (case_repair.h) repairs all log dirs together, so that each replica can be
//     restored from the other brokers.
//   - With --replica, each log dir that lacks records is planned on its own by planRepair(), because copies always
//     belong to one log dir.
// On both routes, a partition that cannot be repaired does not hold up the others. Its refusal becomes the answer only
// if the plans would not do what the user came for.
//
// The routes test that differently, because a plan proves more on one than on the other:
//   - With --replica, planRepair() has already refused each log dir for which the copies were of no use. So a single
//     plan is enough for the command to succeed.
//   - Without it, a plan may only rebuild an index while the one restore that mattered was refused. So
//     refusalInsteadOfPlans() also asks whether any batches were repaired.

#include "core/remedy/repair/planner/plan_case_repair.h"

#include <algorithm>

#include "core/case/option_words.h"
#include "core/remedy/repair/plan_changes.h"
#include "core/remedy/repair/planner/assess_for_repair.h"
#include "core/remedy/repair/planner/case_repair.h"
#include "core/remedy/repair/planner/replica_copies.h"
#include "core/remedy/repair/planner/vanished_partitions.h"

namespace core {

namespace {

/// Tells whether --partition may name `dir`. A replica whose directory is gone counts too, since it has a finding.
bool caseHasPartition(const Case& files, const Assessment& assessment, const std::string& dir)
{
    const auto hasItInView = [&dir](const CaseLogDir& logDir) {
        // A root file or "." exists too, and would select nothing.
        return parsePartitionDirName(dir) && hasPartitionDir(*logDir.directory, dir) && logDir.viewOf(dir) != nullptr;
    };
    // A finding names its partition with the path of the log dir, as in "broker-1/orders-0".
    const auto isAboutIt = [&dir](const Finding& finding) { return lastName(finding.partition()) == dir; };
    return std::ranges::any_of(files.logDirs(), hasItInView) ||
           (!dir.empty() && std::ranges::any_of(assessment.findings, isAboutIt));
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
    // A partition whose directory is absent on every broker has no account above, so it gets one from its findings.
    for (const ReplicaAccount& replica : accountsOfVanished(assessment)) {
        lacking[replica.logDir].insert(lastName(replica.name));
    }
    return lacking;
}

/// Plans the restore of the partition dirs `dirs` in one log dir from the copies of the request.
Result<RequestedPlan> planLogDirWithCopies(const Case& files, const Assessment& assessment, std::size_t logDir,
                                           const std::set<std::string>& dirs, RepairRequest request,
                                           const RunContext& context, const RepairEvents& events)
{
    for (const std::string& dir : dirs) {
        std::ranges::copy(pathsOfHelpfulPeers(assessment, {logDir, dir}), std::back_inserter(request.replicas));
    }

    // The request is now for this log dir alone, so it gets the settings, metadata and other disks of its broker.
    request.start = files.contextOf(logDir);

    RepairTarget target = targetOfRestore(files.logDirs()[logDir].directory, dirs);
    target.namesFromRoot = true; // the plan shows "orders-0/FILE" in both forms
    request.partitions = target.dirs.empty() ? dirs : std::set<std::string>();
    return planRepair(files, std::move(target), request, context, events);
}

/// Tells whether the request wants this partition dir restored from the copies.
bool isToRestoreFromCopies(const CaseLogDir& logDir, const std::string& dir, const RepairRequest& request)
{
    const bool isItselfACopy = std::ranges::count(request.replicas, diskPathOfPartition(*logDir.directory, dir)) > 0;
    const bool isRequested = request.partitions.empty() || request.partitions.contains(dir);
    return !isItselfACopy && isRequested && logDir.viewOf(dir) != nullptr;
}

/// Plans only the replicas that lack records, because that is what --replica is for. Other findings are left to a
/// `repair` without it. If no requested replica lacks records, the result is no plan and no refusal.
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

    // The refusal is the answer if the copies help no log dir. Otherwise the first plan mentions it. Further refusals
    // are not reported, and show when the command is run again.
    if (firstRefusal) {
        if (plans.empty()) {
            return *firstRefusal;
        }
        const Text why = sentence(TR("%1."), {arg::error(*firstRefusal)});
        plans.front().omissions.push_back({.segment = {}, .file = {}, .why = why});
    }
    undoTogether(plans);
    return plans;
}

/// Returns the refusal that is a truer answer than `plans`, if there is one.
std::optional<Error> refusalInsteadOfPlans(const CaseRepair& repair, const RepairRequest& request,
                                           const std::vector<RepairPlan>& plans)
{
    // Say that a plain `repair` can rebuild an index of orders-0, and must refuse to restore the corrupt segment of
    // orders-1. A plan with only the index would look as if the damage were repaired, so the command fails with the
    // refusal. The plans stand in these situations:
    //   - The request has --lossless or names findings, and so expects damage to stay. --partition is no such limit: it
    //     still asks for everything in those partitions, and only they can have a refusal.
    //   - Batches were repaired somewhere, which is worth keeping. The plan lists the refusal as an omission.
    //   - The only refused restores would drop a batch with one flipped bit. The plan says that --restore-bits saves
    //     it.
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
    RETURN_IF_ERROR(repair.apply(request));
    if (events.applied) {
        events.applied(repair);
    }

    std::vector<RepairPlan> plans;
    const std::string command = commandLineOf(request, files.paths()) + peerCopyWordsOfRepair(files);
    for (const auto& [logDir, work] : repair.work()) {
        ASSIGN_OR_RETURN(RepairPlan plan, work.plan("repair", command, context));
        // A plan without a change is kept if it says what was left out.
        if (!plan.isEmpty() || !plan.omissions.empty()) {
            plans.push_back(std::move(plan));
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
    ASSIGN_OR_RETURN(Assessment assessed, assessment != nullptr ? Result<Assessment>(*assessment)
                                                                : assessForRepair(files, request, context, events));
    // A repair depends on all replicas, so it is refused if some could not be read. assessForRepair() refuses that
    // itself, but an assessment from the caller has not been through it.
    if (std::optional<Error> refusal = unreadReplicas(files, assessed)) {
        return std::move(*refusal);
    }

    // A mistyped name would otherwise select nothing, and look like a healthy partition.
    for (const std::string& dir : request.partitions) {
        if (!caseHasPartition(files, assessed, dir)) {
            return makeError(Errc::Refused, TR("--partition: these paths have no partition %1"), {arg::path(dir)});
        }
    }

    if (!request.replicas.empty()) {
        return planWithCopies(files, assessed, request, context, events);
    }
    return planAmongBrokers(files, std::move(assessed), request, context, events);
}

} // namespace core
