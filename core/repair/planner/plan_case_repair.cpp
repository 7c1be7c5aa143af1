// From a case and a request to the plans of `repair`.

#include <algorithm>

#include "core/io/read_failures.h"
#include "core/repair/plan_changes.h"
#include "core/repair/planner/case_repair.h"
#include "core/repair/planner/replica_copies.h"

namespace core {

namespace {

/// An absent replica counts too.
bool hasPartition(const Case& subject, const Assessment& assessment, const std::string& dir)
{
    const auto isIn = [&dir](const CaseLogDir& logDir) {
        const auto entry = logDir.directory->find(dir);
        return logDir.viewOf(dir) != nullptr && entry && entry.value();
    };
    return std::ranges::any_of(subject.logDirs(), isIn) ||
           std::ranges::any_of(assessment.findings,
                               [&](const Finding& each) { return lastName(each.partition()) == dir; });
}

/// The partition dirs that lack records or are absent, by log dir.
std::map<std::size_t, std::set<std::string>> lackingReplicas(const Assessment& assessment)
{
    std::map<std::size_t, std::set<std::string>> lacking;
    for (const ReplicaAccount& replica : assessment.accounts) {
        const Account& account = replica.account; // a backup may turn up after its records were given up
        if (std::ranges::any_of(account.ranges, &AccountRange::isUnexplained) ||
            account.count(OffsetState::GivenUp) > 0) {
            lacking[replica.logDir].insert(lastName(replica.name));
        }
    }
    for (const ReplicaAccount& replica : accountsOfVanished(assessment)) {
        lacking[replica.logDir].insert(lastName(replica.name));
    }
    return lacking;
}

/// The replicas of the case that have what this one lacks, as paths.
std::set<std::string> donorsOf(const Assessment& assessment, std::size_t logDir, const std::string& dir)
{
    std::set<std::string> paths;
    for (const SurveyedPartition& surveyed : assessment.replicas) {
        for (std::size_t i = 0; surveyed.partition.name == dir && i < surveyed.comparison.needs.size(); ++i) {
            if (surveyed.partition.replicas[i].logDir != logDir) {
                continue;
            }
            for (const ReplicaFill& fill : surveyed.comparison.needs[i].fills) {
                paths.insert(joinPath(surveyed.files[fill.source].files.directory->diskPath().value_or(""), dir));
            }
        }
    }
    return paths;
}

/// Only copies may give batches to such a plan. So the peers that can help join them, and nothing is given up that one
/// of those has.
Result<RequestedPlan> planForLogDir(const Case& subject, const Assessment& assessment, std::size_t logDir,
                                    const std::set<std::string>& dirs, RepairRequest request, const RunContext& context,
                                    const RepairEvents& events)
{
    for (const std::string& dir : dirs) {
        std::ranges::copy(donorsOf(assessment, logDir, dir), std::back_inserter(request.replicas));
    }
    request.start = subject.contextOf(logDir);
    RepairTarget target{.logDir = subject.logDirs()[logDir].directory, .namesFromRoot = true};
    // The copy of a single partition may have any name. An absent one has no path that a command could take.
    const auto entry = target.logDir->find(*dirs.begin());
    if (dirs.size() == 1 && entry && entry.value()) {
        target.dirs = {*dirs.begin()};
    }
    request.partitions = target.dirs.empty() ? dirs : std::set<std::string>();
    return planRepair(subject, std::move(target), request, context, events);
}

/// The first refusal is the answer if the copies help no log dir.
Result<std::vector<RepairPlan>> planWithCopies(const Case& subject, const Assessment& assessment,
                                               const RepairRequest& request, const RunContext& context,
                                               RepairEvents events)
{
    events.assessed = {}; // that of the whole case was told
    std::vector<RepairPlan> plans;
    std::optional<Error> refusal;
    for (auto& [logDir, dirs] : lackingReplicas(assessment)) {
        const CaseLogDir& at = subject.logDirs()[logDir];
        std::erase_if(dirs, [&](const std::string& dir) {
            const bool isCopy =
                std::ranges::count(request.replicas, joinPath(at.directory->diskPath().value_or(""), dir)) > 0;
            const bool isAsked = request.partitions.empty() || request.partitions.contains(dir);
            return isCopy || !isAsked || at.viewOf(dir) == nullptr;
        });
        if (dirs.empty()) {
            continue;
        }
        Result<RequestedPlan> made = planForLogDir(subject, assessment, logDir, dirs, request, context, events);
        if (made) {
            plans.push_back(std::move(made).value().plan);
        } else if (made.error().code != Errc::Refused) {
            return made.error();
        } else {
            refusal = refusal.value_or(made.error());
        }
    }
    if (refusal) {
        if (plans.empty()) {
            return *refusal;
        }
        plans.front().omissions.push_back({{}, {}, sentence(CORE_TEXT("core", "%1."), {arg::error(*refusal)})});
    }
    undoTogether(plans);
    return plans;
}

} // namespace

std::optional<Error> unreadReplicas(const Case& subject, const Assessment& assessment)
{
    const auto unread = std::ranges::find(subject.unread(), Unread::Kind::Data, &Unread::kind);
    if (unread == subject.unread().end() && (!assessment.error || subject.brokers().size() == 1)) {
        return std::nullopt;
    }
    return makeError(Errc::Refused,
                     CORE_TEXT("core", "%1. A repair depends on all replicas, so run it as a user who can read them"),
                     {arg::error(unread != subject.unread().end() ? unread->why : *assessment.error)});
}

Result<Assessment> assessForRepair(const Case& subject, const RepairRequest& request, const RunContext& context,
                                   const RepairEvents& events)
{
    AssessOptions options = AssessOptions::atDepth(request.depth);
    options.sorted = false;
    bool readAny = false;
    AssessEvents progress;
    progress.partition = [&](const PartitionChecked& one) {
        readAny = true;
        if (events.partitionRead) {
            events.partitionRead(one.files);
        }
        return true;
    };
    progress.failed = [&events](const std::string&, const Error& error) {
        if (error.code != Errc::Cancelled && events.unread) {
            events.unread(error);
        }
    };
    const ReadFailures failures;
    Assessment result = assess(subject, options, context, progress);
    if (result.error && (result.isCancelled() || !readAny)) {
        return *result.error;
    }
    for (const CaseLogDir& logDir : subject.logDirs()) { // the findings are incomplete, and the disk may be failing
        if (const auto unread = failures.affecting(logDir.directory->displayPath("")); !unread.empty()) {
            return unread.front().error;
        }
    }
    if (std::optional<Error> refusal = unreadReplicas(subject, result)) {
        return std::move(*refusal);
    }
    if (events.assessed) {
        events.assessed(result);
    }
    return result;
}

Result<std::vector<RepairPlan>> planCaseRepair(const Case& subject, const RepairRequest& request,
                                               const RunContext& context, const RepairEvents& events,
                                               const Assessment* found)
{
    Result<Assessment> assessed =
        found != nullptr ? Result<Assessment>(*found) : assessForRepair(subject, request, context, events);
    if (!assessed) {
        return assessed.error();
    }
    if (std::optional<Error> refusal = unreadReplicas(subject, assessed.value())) {
        return std::move(*refusal);
    }
    for (const std::string& dir : request.partitions) {
        if (!hasPartition(subject, assessed.value(), dir)) {
            return makeError(Errc::Refused, CORE_TEXT("core", "--partition: these paths have no partition %1"),
                             {arg::path(dir)});
        }
    }
    if (!request.replicas.empty()) {
        return planWithCopies(subject, assessed.value(), request, context, events);
    }
    CaseRepair repair(subject, std::move(assessed).value(), CaseRepair::Scope::Case, context, events);
    if (const Status done = repair.apply(request); !done) {
        return done.error();
    }
    std::vector<RepairPlan> plans;
    const std::string command = commandLineOf(request, subject.paths());
    for (const auto& each : repair.work()) {
        Result<RepairPlan> plan = each.second.plan("repair", command, context);
        if (!plan) {
            return plan.error();
        }
        if (!plan.value().isEmpty() || !plan.value().omissions.empty()) {
            plans.push_back(std::move(plan).value());
        }
    }
    // Whoever asks for everything must not take a few lesser repairs for the restore. A batch that stays for
    // --restore-bits does not hold up the other partitions, because the plan names the option that saves it.
    const bool restoredNothing = !request.lossless && request.ids.empty() && !repair.mendedLogs();
    if (const std::optional<Error> refusal = repair.refusalApartFromBits(); refusal && restoredNothing) {
        return *refusal;
    }
    if (repair.refusal() && std::ranges::all_of(plans, [](const RepairPlan& plan) { return plan.isEmpty(); })) {
        return *repair.refusal();
    }
    undoTogether(plans);
    return plans;
}

} // namespace core
