// `repair` is planned for one log dir in these steps:
//
//   1. Narrow the case to the target, and add the copies that --replica names.
//   2. Check it, unless the caller has supplied the findings.
//   3. Let CaseRepair repair it on an overlay. CaseRepair also guards the result against unannounced losses.
//   4. Refuse if the user asked for something that has had no effect, because an empty plan would look like success.
//   5. Make the plan. For a copy, add the losses whose only evidence it replaces.
//
// `job` has the arguments of planRepair(). `subject` is the whole case, and `request` has the user's options. `target`
// is what the user wants repaired: a log dir (`target.logDir`), or only its partition dirs `target.dirs`. `job.logDir`
// is the index of that log dir in the case.

#include "core/remedy/repair/planner/plan_finding_repairs.h"

#include "core/remedy/repair/planner/case_repair.h"
#include "core/remedy/repair/planner/log_dir_work.h"
#include "core/remedy/repair/planner/loss_evidence.h"
#include "core/remedy/repair/planner/replica_copies.h"

namespace core {

namespace {

Result<Case> caseNarrowedToTarget(const TargetedRequest& job)
{
    if (!job.request.replicas.empty()) {
        return caseWithCopies(job.subject, job.target, job.request, job.context);
    }
    if (job.isForWholeLogDir()) {
        return job.subject.viewing({{job.logDir, std::nullopt}}); // nullopt: all its partitions
    }
    return job.subject.viewing({{job.logDir, job.target.dirs}});
}

/// A copy can bring a partition into view that the log dir does not have. That partition is restored, but there is
/// nothing of it to check.
Case withoutAbsentPartitions(const Case& inView, const TargetedRequest& job)
{
    std::optional<std::vector<std::string>> dirs = inView.logDirs()[job.logDir].onlyDirs();
    // For a whole log dir, `dirs` is only set if --replica has narrowed the view to the partitions with copies. A
    // target that names partition dirs needs no test, because they exist. An absent one has no path that a command
    // could take, so callers ask for it with the whole log dir and --partition.
    if (dirs && job.isForWholeLogDir()) {
        std::erase_if(*dirs, [&job](const std::string& dir) {
            const auto lookup = job.target.logDir->find(dir);
            const bool isSurelyAbsent = lookup && !lookup.value(); // a lookup that fails is left to the check
            return isSurelyAbsent;
        });
    }
    return inView.viewing({{job.logDir, std::move(dirs)}});
}

/// Moves the findings out of the target if it has some, and otherwise checks it. The window supplies the findings that
/// it shows, so that the logs are not read again.
///
/// Supplied findings come without accounts. Giving up a gap needs those, so the window supplies no findings with
/// --accept-loss. The guard's count of readable offsets needs them too, and is skipped for a partition until a round
/// has checked it again.
Result<Assessment> takeOrMakeAssessment(const Case& inView, TargetedRequest& job)
{
    if (!job.target.findings) {
        return assessForRepair(withoutAbsentPartitions(inView, job), job.request, job.context, job.events);
    }

    // The caller's check may have covered other log dirs too.
    Assessment supplied;
    supplied.findings = std::move(*job.target.findings);
    std::erase_if(supplied.findings, [&job](const Finding& finding) { return finding.logDir != job.logDir; });
    return supplied;
}

/// Says why a request has changed nothing. Returns nothing if there simply was nothing to repair.
std::optional<Error> refusalOfEmptyRepair(const CaseRepair& repair, const TargetedRequest& job)
{
    if (!job.request.replicas.empty()) {
        return std::nullopt; // CaseRepair::refusalOfUnusedCopies() has decided about such a request
    }
    if (std::optional<Error> refusal = repair.refusal()) {
        return refusal;
    }
    if (!job.request.acceptLoss) {
        return std::nullopt;
    }

    // The user has accepted a loss, and so expects a change. CaseRepair leaves the partitions of a running broker
    // alone.
    const char* const why = job.subject.brokerOf(job.logDir).running ? TR("the broker of %1 is running")
                                                                     : TR("%1 has no loss for this repair to accept");
    return makeError(Errc::Refused, why, {arg::path(job.path())});
}

/// An index that points beyond the end of its .log file can be the only evidence that the log was longer. A repair in
/// place keeps such a loss open in its journal (hidden_losses.h). The copy of --output has no journal, so its plan
/// lists the offsets as lost (loss_evidence.h).
Status announceLossesThatCopyHides(RepairPlan& plan, const TargetedRequest& job)
{
    std::set<std::string> rebuiltDirs;
    for (const PlanStep& step : plan.steps) {
        // `basePath` is where the file's bytes are before the plan. It differs from path() in a renamed directory.
        if (step.segment && step.before.exists && step.basePath == step.path()) {
            rebuiltDirs.insert(step.dir);
        }
    }
    if (job.request.output.empty() || rebuiltDirs.empty()) {
        return Done{};
    }

    ASSIGN_OR_RETURN(const auto root, readRoot(*job.target.logDir));
    for (const std::string& dir : rebuiltDirs) {
        ASSIGN_OR_RETURN(const PartitionDir partition, glancePartition(job.target.logDir, dir, root));
        RETURN_IF_ERROR(announceErasedLoss(plan, partition, job.subject, ErasedLoss::IsListedAsLost, job.context));
    }
    return Done{};
}

} // namespace

Result<RequestedPlan> planFindingRepairs(TargetedRequest job)
{
    ASSIGN_OR_RETURN(const Case inView, caseNarrowedToTarget(job));
    ASSIGN_OR_RETURN(Assessment found, takeOrMakeAssessment(inView, job));

    CaseRepair repair(inView, std::move(found), CaseRepair::Scope::OneDirectory, job.context, job.events);
    RETURN_IF_ERROR(repair.apply(job.request));
    if (job.events.applied) {
        job.events.applied(repair);
    }

    if (std::optional<Error> unused = repair.refusalOfUnusedCopies()) {
        return std::move(*unused);
    }
    const LogDirWork& work = repair.work().at(job.logDir);
    if (work.isEmpty()) {
        if (std::optional<Error> refusal = refusalOfEmptyRepair(repair, job)) {
            return std::move(*refusal);
        }
    }

    ASSIGN_OR_RETURN(RepairPlan plan, work.plan("repair", job.commandLine(), job.context));
    RETURN_IF_ERROR(announceLossesThatCopyHides(plan, job));

    // `after` is the overlay, which shows the log dir as the plan will leave it.
    return job.resultOf(std::move(plan), work.made().after);
}

} // namespace core
