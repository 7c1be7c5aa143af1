#include "core/repair/planner/plan_repair.h"

#include <algorithm>
#include <utility>

#include "core/base/kafka_names.h"
#include "core/base/release_rules.h"
#include "core/change/plan_after.h"
#include "core/io/path.h"
#include "core/offsets/partial_copy.h"
#include "core/payload/cluster_state.h"
#include "core/repair/place.h"
#include "core/repair/planner/case_repair.h"
#include "core/repair/planner/loss_evidence.h"
#include "core/repair/planner/plan_guard.h"
#include "core/repair/planner/replica_copies.h"
#include "core/repair/repair_verbs.h"
#include "core/start/start_node.h"

namespace core {

namespace {

template <class T>
void notify(const std::function<void(const T&)>& handler, const T& value)
{
    if (handler) {
        handler(value);
    }
}

class RequestPlanner {
public:
    RequestPlanner(const Case& subject, RepairTarget target, std::string root, const RepairRequest& request,
                   const RunContext& context, const RepairEvents& events)
        : case_(subject)
        , target_(std::move(target))
        , root_(std::move(root))
        , request_(request)
        , context_(context)
        , events_(events)
    {
    }

    Result<RequestedPlan> run()
    {
        if (!fitsTarget()) {
            return makeError(Errc::Unsupported,
                             CORE_TEXT("core", "this repair cannot be planned for these directories"));
        }
        switch (request_.verb) {
        case Verb::Rebuild:
            return resultOf(rebuild(), {});
        case Verb::Place:
            return resultOf(planPlace(request_.output, path(), commandLine(), context_), {});
        case Verb::Findings:
            return repairAllFindings();
        case Verb::Recover:
            take(recoverLogDir(target_.logDir, {startOptions()}, context_), {});
            break;
        default:
            forEachPartition([this](const PartitionDir& partition) { take(repairLog(partition), partition.dir); });
            break;
        }
        if (error_ && (!madeAny_ || error_->code == Errc::Cancelled || (stopped_ && !events_.failed))) {
            return *error_;
        }
        Status safe = checkMetadataLog();
        Result<RepairPlan> plan = safe ? work_.plan(commandName(request_.verb), commandLine(), context_) : safe.error();
        safe = plan ? guard(plan.value()) : Done{};
        return safe ? resultOf(std::move(plan), work_.made().after) : safe.error();
    }

private:
    using Verb = RepairRequest::Verb;

    bool isSingle() const { return target_.dirs.size() == 1; }
    std::string path() const { return isSingle() ? joinPath(root_, target_.dirs.front()) : root_; }

    bool fitsTarget() const
    {
        switch (request_.verb) {
        case Verb::Rebuild:
        case Verb::Truncate:
        case Verb::Place:
            return isSingle();
        case Verb::Recover:
        case Verb::Salvage:
            return target_.dirs.size() <= 1;
        default:
            return request_.verb != Verb::Refetch;
        }
    }

    /// A command takes one path, so a selection of partitions needs a command for each.
    std::string commandLine() const
    {
        std::string line;
        for (const std::string& dir : target_.dirs) {
            line += (line.empty() ? "" : " && ") + commandLineOf(request_, joinPath(root_, dir));
        }
        return line.empty() ? commandLineOf(request_, root_) : line;
    }

    Result<RequestedPlan> resultOf(Result<RepairPlan> plan, const std::shared_ptr<const Directory>& after) const
    {
        if (!plan) {
            return plan.error();
        }
        if (target_.namesFromRoot) {
            plan.value().partitionPath = root_;
        } else if (isSingle() && after) {
            plan.value().partitionPath = path(); // even if only a root file changes
        }
        return RequestedPlan{std::move(plan).value(), after ? after : target_.logDir};
    }

    Settings settingsOf(const PartitionDir& partition) const { return case_.brokerOf(logDir_).settingsOf(partition); }

    StartOptions startOptions() const
    {
        StartOptions options = case_.startOptions(logDir_);
        options.onlyDir = isSingle() ? std::optional(target_.dirs.front()) : std::nullopt;
        options.checksIdentity = !isSingle();
        options.predictsNext = false;
        return options;
    }

    Status guard(RepairPlan& plan) const
    {
        // A copy leaves the original as it is.
        GuardedPlan guarded{logDir_, request_.isCopy() ? std::set<std::string>() : dirsWithChangedLogs(plan),
                            plan.lost};
        if (request_.verb == Verb::Truncate && work_.mayForceRecovery()) {
            guarded.recovery = GuardedPlan::Recovery::MayDiscard;
        }
        if (guarded.dirs.empty() && guarded.recovery == GuardedPlan::Recovery::NotForced) {
            return Done{};
        }
        const auto directory = directoryAfter(plan, target_.logDir);
        if (!directory) {
            return directory.error();
        }
        const Case after = case_.afterChanges({{logDir_, directory.value()}}, false, context_);
        const Result<std::vector<Text>> warnings = guardPlan({case_}, {after}, guarded, context_);
        if (!warnings) {
            return warnings.error();
        }
        for (const Text& warning : warnings.value()) {
            plan.omissions.push_back({{}, {}, warning});
        }
        return Done{};
    }

    /// A gap in the metadata log stops the node. Only a single voter, which has no other copy, may try that.
    Status checkMetadataLog()
    {
        if (request_.verb != Verb::Salvage || work_.made().lost.empty() ||
            (isSingle() && target_.dirs.front() != kClusterMetadataDir)) {
            return Done{};
        }
        const Result<std::optional<ClusterState>> after = readClusterState(*work_.made().after, context_);
        if (!after || !after.value() || !after.value()->quorum.gap) {
            return after ? Status(Done{}) : after.error();
        }
        const QuorumFacts& quorum = after.value()->quorum;
        if (quorum.voters.size() > 1) {
            return makeError(Errc::Refused,
                             CORE_TEXT("core",
                                       "Salvage would leave a gap in the metadata log, which stops the node. "
                                       "The other voters have this log too; seglens check says how to restore it"));
        }
        work_.omit({}, {{}, {}, gapReason(*quorum.gap)});
        return Done{};
    }

    Result<RepairPlan> rebuild() const
    {
        const auto root = readRoot(*target_.logDir);
        const auto partition =
            root ? glancePartition(target_.logDir, target_.dirs.front(), root.value()) : root.error();
        if (!partition) {
            return partition.error();
        }
        RebuildRequest wanted = request_.rebuild;
        wanted.settings = settingsOf(partition.value());
        Result<RepairPlan> plan = planRebuild(partition.value(), wanted, context_);
        const Status announced = plan ? announceErasedLoss(plan.value(), partition.value(), case_, context_) : Done{};
        if (!announced) {
            return announced.error();
        }
        return plan;
    }

    /// The repair of an index finding is a rebuild too, and replaces the same evidence.
    Status announceLossesOfRebuilds(RepairPlan& plan) const
    {
        std::set<std::string> rebuiltDirs;
        for (const PlanStep& step : plan.steps) {
            const FileKind kind = parseFileName(step.file).kind;
            const bool isIndex = kind == FileKind::OffsetIndex || kind == FileKind::TimeIndex;
            if (isIndex && step.kind == StepKind::Write && step.before.exists && step.basePath == step.path()) {
                rebuiltDirs.insert(step.dir);
            }
        }

        const auto root = readRoot(*target_.logDir);
        for (const std::string& dir : rebuiltDirs) {
            const auto partition = root ? glancePartition(target_.logDir, dir, root.value()) : root.error();
            if (!partition) {
                return partition.error();
            }
            if (Status announced = announceErasedLoss(plan, partition.value(), case_, context_); !announced) {
                return announced;
            }
        }
        return Done{};
    }

    Result<RepairOutcome> repairLog(const PartitionDir& partition) const
    {
        const Settings settings = settingsOf(partition);
        if (request_.verb == Verb::Truncate) {
            return truncateLog(work_.stage(), partition.dir, {request_.to, settings}, context_);
        }
        if (request_.verb == Verb::Salvage) {
            return salvageLog(work_.stage(), partition.dir, {settings, request_.records}, context_);
        }
        return cleanLeftovers(work_.stage(), partition.dir, {{}, settings}, context_);
    }

    void forEachPartition(const std::function<void(const PartitionDir&)>& action)
    {
        const auto root = readRoot(*target_.logDir);
        const auto listing = root && target_.dirs.empty() ? listLogDir(*target_.logDir) : LogDirListing{};
        if (!root || !listing) {
            fail(root ? listing.error() : root.error(), {}, true);
            return;
        }
        const std::vector<std::string>& dirs = target_.dirs.empty() ? listing.value().partitionDirs : target_.dirs;
        if (dirs.empty()) {
            fail(makeError(Errc::Io, CORE_TEXT("core", "%1 contains no partition"), {arg::path(root_)}), {}, true);
        }
        for (auto dir = dirs.begin(); dir != dirs.end() && !stopped_; ++dir) {
            if (const auto partition = glancePartition(target_.logDir, *dir, root.value())) {
                action(partition.value());
                notify(events_.partitionRead, partition.value());
            } else {
                fail(partition.error(), *dir, isSingle());
            }
        }
    }

    /// Copies can bring a partition dir that is not there to be checked.
    Case withoutAbsentDirs(const Case& inView) const
    {
        std::optional<std::vector<std::string>> dirs = inView.logDirs()[logDir_].onlyDirs();
        if (dirs && target_.dirs.empty()) {
            std::erase_if(*dirs, [this](const std::string& dir) {
                const auto entry = target_.logDir->find(dir);
                return entry && !entry.value();
            });
        }
        return inView.viewing({{logDir_, std::move(dirs)}});
    }

    Result<RequestedPlan> repairAllFindings()
    {
        const Result<Case> inView =
            request_.replicas.empty()
                ? case_.viewing({{logDir_, target_.dirs.empty() ? std::nullopt : std::optional(target_.dirs)}})
                : caseWithCopies(case_, target_, request_, context_);
        Result<Assessment> found = inView ? Result<Assessment>(Assessment()) : inView.error();
        if (found && target_.findings) {
            found.value().findings = std::move(*target_.findings);
            std::erase_if(found.value().findings, [this](const Finding& each) { return each.logDir != logDir_; });
        } else if (found) {
            found = assessForRepair(withoutAbsentDirs(inView.value()), request_, context_, events_);
        }
        if (!found) {
            return found.error();
        }
        CaseRepair repair(inView.value(), std::move(found).value(), CaseRepair::Scope::OneDirectory, context_, events_);
        if (const Status done = repair.apply(request_); !done) {
            return done.error();
        }
        if (std::optional<Error> unused = repair.unusedCopies()) {
            return std::move(*unused);
        }
        const LogDirWork& work = repair.work().at(logDir_);
        if (work.isEmpty() && request_.replicas.empty() && (repair.refusal() || request_.acceptLoss)) {
            const char* const why = case_.brokerOf(logDir_).running
                                        ? CORE_TEXT("core", "the broker of %1 is running")
                                        : CORE_TEXT("core", "%1 has nothing that this repair can give up");
            return repair.refusal().value_or(makeError(Errc::Refused, why, {arg::path(path())}));
        }
        Result<RepairPlan> plan = work.plan("repair", commandLine(), context_);
        if (const Status announced = plan ? announceLossesOfRebuilds(plan.value()) : Done{}; !announced) {
            return announced.error();
        }
        return resultOf(std::move(plan), work.made().after);
    }

    void take(Result<RepairOutcome> outcome, const std::string& dir)
    {
        if (context_.stop.stop_requested()) {
            fail({Errc::Cancelled, "planning was cancelled"}, {}, true);
        } else if (outcome) {
            work_.add(dir, std::move(outcome).value());
            madeAny_ = true;
        } else {
            fail(outcome.error(), dir, outcome.error().code != Errc::Refused || (isSingle() && !events_.failed));
        }
    }

    void fail(Error error, const std::string& dir, bool stop)
    {
        if (!isSingle()) {
            work_.leaveOut(dir, error);
        }
        if (!isSingle() && !dir.empty()) {
            error =
                makeError(error.code, CORE_TEXT("core", "%1: %2"), {arg::path(dir), arg::error(error)}, error.filePos);
        }
        notify(events_.failed, error);
        error_ = std::move(error);
        stopped_ = stop;
    }

    const Case& case_;
    RepairTarget target_;
    std::string root_;
    const RepairRequest& request_;
    const RunContext& context_;
    const RepairEvents& events_;
    const std::size_t logDir_ = case_.indexOf(target_.logDir.get());
    LogDirWork work_{case_, target_.logDir, !isSingle() || target_.namesFromRoot};
    bool madeAny_ = false;
    std::optional<Error> error_; // the latest
    bool stopped_ = false;
};

} // namespace

Status checkDowngrade(const StartOptions& start)
{
    if (rulesOf(start.settings.release).directoryIds) {
        return makeError(Errc::Refused,
                         CORE_TEXT("core", "only Kafka versions below 3.7 need a change to meta.properties"));
    }
    if (start.cluster != nullptr) {
        for (const NodeFault& fault : nodeFaults(*start.cluster, start.settings, {})) {
            if (fault.check == kLevelCheck) {
                return makeError(Errc::Refused, "%1", {arg::text(fault.reason)});
            }
        }
    }
    return Done{};
}

Result<RequestedPlan> planRepair(const Case& subject, RepairTarget target, const RepairRequest& request,
                                 const RunContext& context, const RepairEvents& events)
{
    const std::optional<std::string> root = target.logDir->diskPath();
    if (!root) {
        return makeError(Errc::Unsupported,
                         CORE_TEXT("core", "a repair needs one log dir or partition directory on disk"));
    }
    // Of a whole log dir, `repair` leaves such partitions out. Every other plan would take their segments for lost.
    const Result<LogDirListing> every = target.dirs.empty() && request.verb != RepairRequest::Verb::Findings
                                            ? listLogDir(*target.logDir)
                                            : LogDirListing{target.dirs, {}};
    for (const std::string& dir : every ? every.value().partitionDirs : target.dirs) {
        if (lacksSegments(subject, subject.indexOf(target.logDir.get()), dir)) {
            return makeError(Errc::Refused,
                             CORE_TEXT("core", "the broker's file list shows segments of %1 that are not in this copy. "
                                               "Ask for the whole partition"),
                             {arg::path(dir)});
        }
    }
    if (target.dirs.size() > 1) {
        std::ranges::sort(target.dirs);
        const Result<LogDirListing> all = listLogDir(*target.logDir);
        if (all && target.dirs == all.value().partitionDirs) {
            target.dirs.clear();
        }
    }
    return RequestPlanner(subject, std::move(target), *root, request, context, events).run();
}

} // namespace core
