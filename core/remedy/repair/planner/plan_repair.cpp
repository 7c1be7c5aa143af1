// planRepair() first refuses the targets that no verb can plan for, and then passes the request on by its verb:
//
//   Rebuild, Place                       are planned here, because core/remedy/repair already returns a whole plan for
//   them Findings                             plan_finding_repairs.h: checks the target, and repairs what it finds
//   Recover, Truncate, Salvage, Clean    plan_log_command.h: does what the user has named, without a check

#include "core/remedy/repair/planner/plan_repair.h"

#include <algorithm>
#include <utility>

#include "core/base/release_rules.h"
#include "core/broker/startup/start_node.h"
#include "core/change/failing_disk_guard.h"
#include "core/diagnosis/offsets/partial_copy.h"
#include "core/remedy/repair/place.h"
#include "core/remedy/repair/plan_rebuild.h"
#include "core/remedy/repair/planner/loss_evidence.h"
#include "core/remedy/repair/planner/plan_finding_repairs.h"
#include "core/remedy/repair/planner/plan_log_command.h"
#include "core/remedy/repair/planner/targeted_request.h"
#include "core/storage/input/placeholders.h"

namespace core {

namespace {

/// A support case can come with the broker's own file list. If that shows segments which were not copied, a plan would
/// take them for lost.
Status refusePartlySentPartitions(const Case& subject, const RepairTarget& target, RepairRequest::Verb verb)
{
    // For a whole log dir, the verb Findings (`seglens repair`) leaves such partitions out by itself. The other verbs
    // would change them too.
    std::vector<std::string> dirs = target.dirs;
    if (dirs.empty() && verb != RepairRequest::Verb::Findings) {
        // If the log dir cannot be listed, the verb reports that.
        if (const Result<LogDirListing> listing = listLogDir(*target.logDir)) {
            dirs = listing.value().partitionDirs;
        }
    }

    const std::size_t logDir = subject.indexOf(target.logDir.get());
    for (const std::string& dir : dirs) {
        if (lacksSegments(subject, logDir, dir)) {
            return makeError(Errc::Refused,
                             TR("the broker's file list shows segments of %1 that are not in this copy. "
                                "Ask for the whole partition"),
                             {arg::path(dir)});
        }
    }

    // Without a list, the .log files may as well have been deleted. Restoring them from a replica is then still right.
    const bool mayRestore = verb == RepairRequest::Verb::Findings || verb == RepairRequest::Verb::Place;
    if (!mayRestore && segmentsWereNotSent(subject)) {
        return makeError(Errc::Refused, TR("no partition here has a .log file, so the segments may just have been left "
                                           "out of this copy. Ask for the .log files, or restore them first"));
    }
    return Done{};
}

/// A plan would take a Git LFS pointer for a corrupt file, and give up the records that it stands for.
Status refusePlaceholders(const RepairTarget& target, RepairRequest::Verb verb)
{
    if (verb == RepairRequest::Verb::Place) { // it replaces the whole partition dir
        return Done{};
    }
    const std::vector<std::string> wholeLogDir{""};
    for (const std::string& dir : target.dirs.empty() ? wholeLogDir : target.dirs) {
        if (const std::vector<ReadFailure> found = placeholdersIn(*target.logDir, dir); !found.empty()) {
            return makeError(Errc::Refused, TR("%1"), {arg::error(found.front().error)});
        }
    }
    return Done{};
}

/// Sorts a selection of several partitions. A selection of all of them becomes the whole log dir, which takes one
/// command instead of one for each. A single partition stays, even if it is the only one, because some verbs need
/// exactly one.
void normalizeSelection(RepairTarget& target)
{
    if (target.dirs.size() <= 1) {
        return;
    }
    std::ranges::sort(target.dirs);
    const Result<LogDirListing> listing = listLogDir(*target.logDir);
    if (listing && target.dirs == listing.value().partitionDirs) {
        target.dirs.clear();
    }
}

bool verbFitsTarget(const TargetedRequest& job)
{
    using Verb = RepairRequest::Verb;
    switch (job.request.verb) {
    case Verb::Rebuild:
    case Verb::Truncate:
    case Verb::Place:
        return job.isForOnePartition();
    case Verb::Recover:
    case Verb::Salvage:
        return job.isForOnePartition() || job.isForWholeLogDir();
    case Verb::Findings:
    case Verb::Clean:
        return true;
    case Verb::Refetch:
        return false; // only advice, which has no plan
    }
    return false;
}

Result<RequestedPlan> planIndexRebuild(const TargetedRequest& job)
{
    ASSIGN_OR_RETURN(const PartitionDir partition, glancePartition(job.target.logDir, job.target.dirs.front()));

    RebuildRequest rebuild = job.request.rebuild;
    rebuild.settings = job.settingsOf(partition);
    ASSIGN_OR_RETURN(RepairPlan plan, planRebuild(partition, rebuild, job.context));

    // The old indexes may be the only evidence that the log has lost records. The rebuild erases it.
    const ErasedLoss how = job.request.output.empty() ? ErasedLoss::StaysOpen : ErasedLoss::IsListedAsLost;
    RETURN_IF_ERROR(announceErasedLoss(plan, partition, job.subject, how, job.context));
    return job.resultOf(std::move(plan), /*after=*/nullptr);
}

Result<RequestedPlan> planPlacingOfCopy(const TargetedRequest& job)
{
    // `output` is the repaired copy that an earlier command has written, and path() the original that it replaces.
    ASSIGN_OR_RETURN(RepairPlan plan, planPlace(job.request.output, job.path(), job.commandLine(), job.context));
    return job.resultOf(std::move(plan), /*after=*/nullptr);
}

Result<RequestedPlan> planByVerb(TargetedRequest job)
{
    switch (job.request.verb) {
    case RepairRequest::Verb::Rebuild:
        return planIndexRebuild(job);
    case RepairRequest::Verb::Place:
        return planPlacingOfCopy(job);
    case RepairRequest::Verb::Findings:
        return planFindingRepairs(std::move(job));
    default:
        return planLogCommand(job);
    }
}

} // namespace

Status checkDowngrade(const StartOptions& start)
{
    if (rulesOf(start.settings.release).directoryIds) {
        return makeError(Errc::Refused, TR("only Kafka versions below 3.7 need a change to meta.properties"));
    }

    // A version that does not know the cluster's metadata.version fails to start whatever meta.properties says.
    // kLevelCheck is the ID of that fault.
    if (start.cluster != nullptr) {
        for (const NodeFault& fault : nodeFaults(*start.cluster, start.settings, {})) {
            if (fault.check == kLevelCheck) {
                return makeError(Errc::Refused, "%1", {fault.reason});
            }
        }
    }
    return Done{};
}

Result<RequestedPlan> planRepair(const Case& subject, RepairTarget target, const RepairRequest& request,
                                 const RunContext& context, const RepairEvents& events)
{
    const std::optional<std::string> rootPath = target.logDir->diskPath();
    if (!rootPath) {
        return makeError(Errc::Unsupported, TR("a repair needs one log directory or partition directory on disk"));
    }
    RETURN_IF_ERROR(refusePartlySentPartitions(subject, target, request.verb));
    RETURN_IF_ERROR(refusePlaceholders(target, request.verb));
    normalizeSelection(target);

    const std::size_t logDir = subject.indexOf(target.logDir.get());
    TargetedRequest job{.subject = subject,
                        .target = std::move(target),
                        .logDir = logDir,
                        .rootPath = *rootPath,
                        .request = request,
                        .context = context,
                        .events = events};
    if (!verbFitsTarget(job)) {
        return makeError(Errc::Unsupported, TR("this repair cannot be planned for these directories"));
    }

    ReadFailures failures;
    failures.adopt(subject.readFailures());
    Result<RequestedPlan> planned = planByVerb(std::move(job));
    const bool writesInPlace =
        request.verb == RepairRequest::Verb::Place || (request.output.empty() && !request.isCopy());
    if (planned && writesInPlace && hasDiskFailed(failures, *rootPath)) {
        return makeError(Errc::Io, kNoRepairOnFailingDisk);
    }
    return planned;
}

} // namespace core
