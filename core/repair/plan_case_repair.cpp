// From a case and a request to the plans of `repair`.

#include <algorithm>

#include "core/io/read_failures.h"
#include "core/repair/case_repair.h"
#include "core/repair/plan_changes.h"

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
    // Whoever asks for everything must not take a few lesser repairs for the restore.
    const bool restoredNothing = !request.lossless && request.ids.empty() && !repair.mendedLogs();
    if (repair.refusal() &&
        (restoredNothing || std::ranges::all_of(plans, [](const RepairPlan& plan) { return plan.isEmpty(); }))) {
        return *repair.refusal();
    }
    undoTogether(plans);
    return plans;
}

} // namespace core
