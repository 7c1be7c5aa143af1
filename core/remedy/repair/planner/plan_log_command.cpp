// `recover`, `truncate`, `salvage` and `clean` are planned in the same steps:
//
//   1. Make the change on an overlay. `recover` simulates a startup once for the whole target. The other commands go
//      through its partitions one by one.
//   2. Decide whether the failures on the way fail the request, or only leave their partitions out of the plan.
//   3. Refuse a salvage that would leave a gap in the metadata log of a node that has other voters.
//   4. Make the plan from the overlay.
//   5. Guard it (plan_guard.h), so that it loses no more than it announces. The journal of `clean` or `recover`
//      also keeps a loss open if the plan removes or rebuilds the only files that show it.
//
// Every failure goes through addFailure(). What it does to the request:
//
//   failure                                     with a handler (command line)     without one (window)
//   a partition is refused or cannot be listed  it is left out, the others go on  the same
//   any other error, such as one of I/O         the plan has what came before it  the request fails
//   the user has cancelled                      the request fails                 the same
//
// The request also fails if nothing has succeeded, so any failure of a single partition fails it.
//
// `job_.target` is what the user named: one partition dir, several, or a whole log dir. `work_` (log_dir_work.h)
// collects the changes on an overlay of that log dir. Its made().after is the log dir with those changes, and its
// made().lost are the losses that the plan will announce.

#include "core/remedy/repair/planner/plan_log_command.h"

#include "core/base/kafka_names.h"
#include "core/broker/startup/start_node.h"
#include "core/change/plan_after.h"
#include "core/change/preflight.h"
#include "core/diagnosis/offsets/gap_causes.h"
#include "core/remedy/repair/planner/cheaper_repair.h"
#include "core/remedy/repair/planner/hidden_losses.h"
#include "core/remedy/repair/planner/log_dir_work.h"
#include "core/remedy/repair/planner/plan_guard.h"
#include "core/remedy/repair/planner/tiered_losses.h"
#include "core/remedy/repair/planner/unproven_loss.h"
#include "core/remedy/repair/repair_unreadable.h"
#include "core/remedy/repair/repair_verbs.h"
#include "core/storage/internal_topics/cluster_state.h"

namespace core {

namespace {

class LogCommandPlanner {
public:
    /// With `namesPartitions`, the plan's omissions name a file as "orders-0/FILE" instead of "FILE". A plan for
    /// several partitions needs that, and the caller can ask for it with `namesFromRoot`.
    explicit LogCommandPlanner(const TargetedRequest& job)
        : job_(job)
        , work_(job.subject, job.target.logDir,
                /*namesPartitions=*/!job.isForOnePartition() || job.target.namesFromRoot)
    {
    }

    Result<RequestedPlan> run()
    {
        if (verb() == Verb::Recover) {
            addOutcome(kWholeTarget, recoverLogDir(job_.target.logDir, {.options = startOptions()}, job_.context));
        } else {
            changeEachPartition();
        }
        if (lastError_ && failsWholeRequest(*lastError_)) {
            return *lastError_;
        }
        RETURN_IF_ERROR(checkGapInMetadataLog());

        Result<RepairPlan> plan = work_.plan(commandName(verb()), job_.commandLine(), job_.context);
        if (plan && keepsLossesVisible()) {
            plan = withHiddenLossesKeptOpen(std::move(plan).value());
        }
        RETURN_IF_ERROR(plan);
        RETURN_IF_ERROR(guard(plan.value()));
        if (const Text hint = verb() == Verb::Truncate ? hintAtCheaperRepair(job_, plan.value()) : Text();
            !hint.empty()) {
            plan.value().omissions.push_back({.segment = {}, .file = {}, .why = hint, .warnsOfLoss = true});
        }
        return job_.resultOf(std::move(plan).value(), work_.made().after);
    }

private:
    using Verb = RepairRequest::Verb;

    enum class AfterFailure : std::uint8_t { TryNextPartition, Stop };

    /// Takes the place of a partition dir, for an outcome or a failure that belongs to no single partition.
    static constexpr const char* kWholeTarget = "";

    Verb verb() const { return job_.request.verb; }

    /// The copy of a whole log dir from a failing disk may be the last one. So it keeps all that is readable, and
    /// repairs are left for the new disk. A weak sector may be readable this time, so --keep-corrupt asks for the same.
    bool leavesFailingDisk() const
    {
        const bool keepsCorrupt = verb() == Verb::Salvage && job_.request.lossless;
        return keepsCorrupt || (job_.isForWholeLogDir() && !unreadable_.empty());
    }

    /// Returns the startup that `recover` simulates.
    StartOptions startOptions() const
    {
        StartOptions options = job_.subject.startOptions(job_.logDir);
        options.onlyDir = job_.isForOnePartition() ? std::optional(job_.target.dirs.front()) : std::nullopt;
        options.checksIdentity = !job_.isForOnePartition(); // meta.properties belongs to the log dir as a whole
        options.predictsNext = false;                       // only the files after this startup are needed
        if (!job_.request.output.empty()) {
            options.brokerUid = 0; // the recovery is made in a copy, so the original may be write-protected
        }
        return options;
    }

    Result<std::vector<std::string>> partitionDirsOfTarget() const
    {
        if (!job_.isForWholeLogDir()) {
            return job_.target.dirs;
        }
        ASSIGN_OR_RETURN(LogDirListing listing, listLogDir(*job_.target.logDir));
        if (listing.partitionDirs.empty()) {
            return makeError(Errc::Io, TR("%1 contains no partition"), {arg::path(job_.rootPath)});
        }
        return std::move(listing.partitionDirs);
    }

    void changeEachPartition()
    {
        const auto root = readRoot(*job_.target.logDir);
        if (!root) {
            addFailure(kWholeTarget, root.error(), AfterFailure::Stop);
            return;
        }
        const Result<std::vector<std::string>> dirs = partitionDirsOfTarget();
        if (!dirs) {
            addFailure(kWholeTarget, dirs.error(), AfterFailure::Stop);
            return;
        }

        if (verb() == Verb::Salvage) {
            unreadable_ = findUnreadableFiles(*job_.target.logDir, dirs.value(), job_.context);
        }
        if (leavesFailingDisk() && job_.isForWholeLogDir()) {
            addOutcome(kWholeTarget,
                       leaveOutUnreadable(work_.stage(), "", unreadable_, BrokenBatches::Drop, {}, job_.context));
        }

        for (const std::string& dir : dirs.value()) {
            const Result<PartitionDir> partition = glancePartition(job_.target.logDir, dir, root.value());
            if (partition) {
                addOutcome(partition.value().dir, changePartition(partition.value()));
                if (job_.events.partitionRead) {
                    job_.events.partitionRead(partition.value());
                }
            } else {
                // One partition that cannot be listed does not keep the others from being changed.
                addFailure(dir, partition.error(),
                           job_.isForOnePartition() ? AfterFailure::Stop : AfterFailure::TryNextPartition);
            }
            if (stopped_) {
                break;
            }
        }
    }

    Result<RepairOutcome> changePartition(const PartitionDir& partition) const
    {
        const RepairRequest& request = job_.request;
        const Settings settings = job_.settingsOf(partition);
        if (verb() == Verb::Truncate) {
            return truncateLog(work_.stage(), partition.dir, {.to = request.to, .settings = settings}, job_.context);
        }
        if (leavesFailingDisk()) {
            const bool showsGaps = gapCausesIn(job_.subject, partition, job_.context).compacted() == Tri::No;
            const BrokenBatches broken = showsGaps ? BrokenBatches::Drop : BrokenBatches::Keep;
            return leaveOutUnreadable(work_.stage(), partition.dir, unreadable_, broken, settings, job_.context);
        }
        if (verb() == Verb::Salvage) {
            return salvageLog(work_.stage(), partition.dir,
                              {.settings = settings, .records = request.records, .unreadable = unreadable_},
                              job_.context);
        }
        return cleanLeftovers(work_.stage(), partition.dir, {.settings = settings}, job_.context);
    }

    void addOutcome(const std::string& dir, Result<RepairOutcome> outcome)
    {
        // Every change ends here, so this one test notices a cancellation after any of them. The outcome is dropped,
        // whether it is a success or an error.
        if (job_.context.stopRequested()) {
            addFailure(kWholeTarget, {Errc::Cancelled, "planning was cancelled"}, AfterFailure::Stop);
            return;
        }
        if (outcome) {
            work_.add(dir, std::move(outcome).value());
            anySucceeded_ = true;
            return;
        }

        // A refusal is about one partition, so planning goes on with the others. Any other error ends the planning. For
        // a single partition the value of `goesOn` has no effect: there is no next one, and since nothing has
        // succeeded, the request fails.
        const bool isRefusal = outcome.error().code == Errc::Refused;
        const bool goesOn = isRefusal && (!job_.isForOnePartition() || hasFailureHandler());
        addFailure(dir, outcome.error(), goesOn ? AfterFailure::TryNextPartition : AfterFailure::Stop);
    }

    void addFailure(const std::string& dir, Error error, AfterFailure then)
    {
        // Among several partitions, the plan must say which were left out, and the error which one it is about.
        if (!job_.isForOnePartition()) {
            work_.leaveOut(dir, error);
            if (!dir.empty()) {
                error = makeError(error.code, TR("%1: %2"), {arg::path(dir), arg::error(error)}, error.filePos);
            }
        }

        if (hasFailureHandler()) {
            job_.events.failed(error);
        }
        lastError_ = std::move(error);
        stopped_ = then == AfterFailure::Stop;
    }

    // The command line has a handler, which reports each failure. The window has none.
    bool hasFailureHandler() const { return static_cast<bool>(job_.events.failed); }

    /// Tells whether the error is the answer. If not, the partitions that succeeded are still planned.
    bool failsWholeRequest(const Error& error) const
    {
        // Without a handler, the caller would take a plan that ends early for a complete one.
        const bool stoppedUnnoticed = stopped_ && !hasFailureHandler();
        return !anySucceeded_ || error.code == Errc::Cancelled || stoppedUnnoticed;
    }

    /// A gap in the metadata log stops the node. If the quorum has other voters, the log can be restored from them, so
    /// the salvage is refused. A single voter has no other copy, so its plan is made, with a warning among its
    /// omissions.
    Status checkGapInMetadataLog()
    {
        // Reading the metadata log is skipped if this plan cannot have made a gap in it. A gap that is already there is
        // no reason to refuse the salvage of a single other partition.
        const bool leavesGaps = verb() == Verb::Salvage && !work_.made().lost.empty();
        const bool mayIncludeMetadataLog = !job_.isForOnePartition() || job_.target.dirs.front() == kClusterMetadataDir;
        if (!leavesGaps || !mayIncludeMetadataLog) {
            return Done{};
        }

        ASSIGN_OR_RETURN(const std::optional<ClusterState> cluster,
                         readClusterState(*work_.made().after, job_.context)); // nothing if there is no metadata log
        if (!cluster || !cluster->quorum.gap) {
            return Done{};
        }

        if (cluster->quorum.voters.size() > 1 && !leavesFailingDisk()) {
            return makeError(Errc::Refused,
                             TR("Salvage would leave a gap in the metadata log, and a gap stops the node. The other "
                                "voters also have this log; run seglens check to see how to restore it"));
        }
        work_.omit(kWholeTarget, {.segment = {}, .file = {}, .why = gapReason(*cluster->quorum.gap)});
        return Done{};
    }

    /// `truncate` replaces only the indexes at the new log end, and lists what that loses. A copy has no journal, and
    /// leaves the evidence in the original.
    bool keepsLossesVisible() const
    {
        return (verb() == Verb::Clean || verb() == Verb::Recover) && !job_.request.isCopy();
    }

    /// Returns the partition dirs in which the plan changes any file.
    static std::set<std::string> changedDirsOf(const RepairPlan& plan)
    {
        std::set<std::string> dirs;
        std::ranges::transform(plan.steps, std::inserter(dirs, dirs.end()), &PlanStep::dir);
        return dirs;
    }

    /// Returns the case as the plan and its journal would leave it.
    Result<Case> caseAfter(const RepairPlan& plan) const
    {
        ASSIGN_OR_RETURN(const auto logDirAfter, directoryAfter(plan, job_.target.logDir));
        Case after = job_.subject.afterChanges({{job_.logDir, logDirAfter}}, /*metadataChanged=*/false, job_.context);
        after.assumeChanges(job_.subject, {&plan, 1});
        return after;
    }

    Result<RepairPlan> withHiddenLossesKeptOpen(RepairPlan plan)
    {
        ASSIGN_OR_RETURN(const Case after, caseAfter(plan));
        const GuardedPlan guarded{
            .logDir = job_.logDir, .announced = plan.lost, .comparedByLosses = changedDirsOf(plan)};
        std::vector<OpenGapsOfReplica> entries =
            gapsToKeepOpen({.files = job_.subject}, {.files = after}, guarded, job_.context);
        if (entries.empty()) {
            return plan;
        }

        for (OpenGapsOfReplica& entry : entries) {
            work_.keepOpen(std::move(entry));
        }
        return work_.plan(commandName(verb()), job_.commandLine(), job_.context);
    }

    /// Refuses a plan that loses more than it announces, and adds the guard's warnings to the plan's omissions.
    Status guard(RepairPlan& plan) const
    {
        GuardedPlan guarded{.logDir = job_.logDir, .announced = plan.lost};

        // The guard compares the logs in `comparedByOffset` before and after the plan. isCopy() is true for `salvage`,
        // which writes a copy and leaves the original as it is, so there is nothing to compare. The copy is meant to
        // replace the original later, which is why checkGapInMetadataLog() applies to it nevertheless.
        if (!job_.request.isCopy()) {
            guarded.comparedByOffset = dirsWithChangedLogs(plan);
        }
        for (const std::string& dir : guarded.comparedByOffset) {
            if (std::optional<Error> refusal = refusalOfCuttingRotatedLog(job_.subject, {job_.logDir, dir})) {
                return std::move(*refusal);
            }
        }

        // `recover` must do what a startup does, so it is not refused for what its journal cannot keep.
        if (keepsLossesVisible() && verb() != Verb::Recover) {
            guarded.comparedByLosses = changedDirsOf(plan);
        }

        // A truncation can force log recovery at the next startup, by touching the clean shutdown file or the recovery
        // points. The broker then also truncates other partitions at their corruption. With MayDiscard, the guard warns
        // of the intact records that this would cost. It does not refuse the plan, because the user of `truncate` has
        // asked for a loss.
        //
        // The other commands are not tested for this: `recover` is itself that recovery, `salvage` changes nothing in
        // place, and `clean` is only compared in the logs that it changes.
        if (verb() == Verb::Truncate && work_.mayForceRecovery()) {
            guarded.recovery = GuardedPlan::Recovery::MayDiscard;
        }
        const bool comparesLogs = !guarded.comparedByOffset.empty() || !guarded.comparedByLosses.empty();
        if (!comparesLogs && guarded.recovery == GuardedPlan::Recovery::NotForced) {
            return Done{};
        }

        ASSIGN_OR_RETURN(const Case after, caseAfter(plan));
        if (verb() == Verb::Truncate && !job_.request.isCopy()) {
            RETURN_IF_ERROR(refuseLossOfTieredOffsets(job_.subject, after, job_.logDir, work_, job_.context));
        }
        const Result<std::vector<Text>> warnings =
            guardPlan({.files = job_.subject}, {.files = after}, guarded, job_.context);
        if (!warnings) {
            // The files of a running broker change between the guard's readings, so its objection means nothing.
            const bool isLocked = job_.subject.brokerOf(job_.logDir).running && !job_.context.stopRequested();
            if (const PreflightLine lock = checkLock(job_.rootPath, job_.path()); isLocked && !lock.ok) {
                return refusalOf(lock);
            }
            return warnings.error();
        }
        for (const Text& warning : warnings.value()) {
            plan.omissions.push_back({.segment = {}, .file = {}, .why = warning, .warnsOfLoss = true});
        }
        return Done{};
    }

    const TargetedRequest& job_;
    LogDirWork work_;
    std::set<std::string> unreadable_; // only for a salvage
    bool anySucceeded_ = false;
    std::optional<Error> lastError_;
    bool stopped_ = false; // by the last error
};

} // namespace

Result<RequestedPlan> planLogCommand(const TargetedRequest& job)
{
    return LogCommandPlanner(job).run();
}

} // namespace core
