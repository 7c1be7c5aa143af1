#include "core/repair/plan_repair.h"

#include <algorithm>
#include <iterator>
#include <map>
#include <utility>

#include "core/base/escape.h"
#include "core/base/kafka_names.h"
#include "core/base/release_rules.h"
#include "core/format/file_name.h"
#include "core/health/assessment.h"
#include "core/io/path.h"
#include "core/io/read_failures.h"
#include "core/payload/cluster_state.h"
#include "core/repair/place.h"
#include "core/repair/plan_case.h"
#include "core/repair/plan_changes.h"
#include "core/repair/repair_findings.h"
#include "core/repair/repair_verbs.h"
#include "core/start/start_loss.h"
#include "core/start/start_node.h"

namespace core {

namespace {

constexpr Sentence kLeftOut{CORE_TEXT("core", "Left unchanged: %1.")};

bool isAboutEveryPartition(const Finding& ofRoot)
{
    return ofRoot.repair.verb == RepairVerb::RebuildIndexes || ofRoot.repair.verb == RepairVerb::HandOver;
}

using OmissionKey = std::tuple<std::optional<Offset>, std::string, std::string>;

template <class T>
void append(std::vector<T>& all, std::vector<T>&& more)
{
    if (all.empty()) {
        all = std::move(more);
    } else {
        std::ranges::move(more, std::back_inserter(all));
    }
}

/// `dir` is put before the file names of omissions. An omission about a root file is kept once.
void addRepair(RepairOutcome& all, RepairOutcome next, const std::string& dir, std::set<OmissionKey>& known)
{
    all.after = std::move(next.after);
    append(all.notes, std::move(next.notes));
    append(all.lost, std::move(next.lost));
    append(all.transactions, std::move(next.transactions));
    for (PlanOmission& omission : next.omissions) {
        if (!isRootFile(parseFileName(omission.file).kind)) {
            omission.file = joinPath(dir, omission.file);
        }
        if (known.emplace(omission.segment, omission.file, english(omission.why)).second) {
            all.omissions.push_back(std::move(omission));
        }
    }
    all.logChanged = all.logChanged || next.logChanged;
}

template <class T>
void notify(const std::function<void(const T&)>& handler, const T& value)
{
    if (handler) {
        handler(value);
    }
}

class RequestPlanner {
public:
    RequestPlanner(RepairTarget target, std::string root, const RepairRequest& request, const RunContext& context,
                   const RepairEvents& events)
        : target_(std::move(target))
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
            return resultOf(rebuild());
        case Verb::Place:
            return resultOf(planPlace(request_.output, path(), commandLine(), context_));
        case Verb::Findings:
            repairAllFindings();
            break;
        case Verb::Recover:
            take(recoverLogDir(target_.logDir, {startOptions()}, context_), {});
            break;
        default:
            forEachPartition([this](const PartitionDir& partition) { take(repairLog(partition), partition.dir); });
            break;
        }
        if (error_ && (!made_.after || error_->code == Errc::Cancelled || (stopped_ && !events_.failed))) {
            return *error_;
        }
        if (request_.lossless && !made_.transactions.empty()) {
            return makeError(Errc::Refused, CORE_TEXT("core", "%1 Nothing was changed"),
                             {arg::text(made_.transactions.front().consequence)});
        }
        if (const Status safe = checkMetadataLog(); !safe) {
            return safe.error();
        }
        if (const Status safe = checkNextStartup(); !safe) {
            return safe.error();
        }
        return resultOf(planChanges(made_, commandName(request_.verb), commandLine(), context_));
    }

private:
    using Verb = RepairRequest::Verb;

    bool isSingle() const { return target_.dirs.size() == 1; }
    std::string path() const { return isSingle() ? joinPath(root_, target_.dirs.front()) : root_; }
    std::shared_ptr<const Directory> current() const { return made_.after ? made_.after : target_.logDir; }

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

    Result<RequestedPlan> resultOf(Result<RepairPlan> plan) const
    {
        if (!plan) {
            return plan.error();
        }
        if (target_.namesFromRoot) {
            plan.value().partitionPath = root_;
        } else if (isSingle() && made_.after) {
            plan.value().partitionPath = path(); // even if only a root file changes
        }
        return RequestedPlan{std::move(plan).value(), current()};
    }

    Settings settingsOf(const PartitionDir& partition) const { return case_.brokerOf(0).settingsOf(partition); }

    StartOptions startOptions() const
    {
        StartOptions options = case_.startOptions(0);
        options.onlyDir = isSingle() ? std::optional(target_.dirs.front()) : std::nullopt;
        options.checksIdentity = !isSingle();
        options.predictsNext = false;
        return options;
    }

    /// The intact records that a startup on `logDir` discards, by partition dir.
    Result<std::map<std::string, std::uint64_t>>
    discardedAtStartup(const std::shared_ptr<const Directory>& logDir) const
    {
        const Result<StartPrediction> prediction = predictStart(
            logDir, {.settings = case_.brokerOf(0).settings, .keepsFiles = false, .predictsNext = false}, context_);
        if (!prediction) {
            return prediction.error();
        }
        std::map<std::string, std::uint64_t> discarded;
        for (const PartitionStart& partition : prediction.value().partitions) {
            const Result<StartLoss> loss = startLoss(*logDir, partition, context_);
            if (!loss) {
                return loss.error();
            }
            if (loss.value().intact() > 0) {
                discarded[partition.dir] = loss.value().intact();
            }
        }
        return discarded;
    }

    /// A gap in the metadata log stops the node. Only a single voter, which has no other copy, may try that.
    Status checkMetadataLog()
    {
        if (request_.verb != Verb::Salvage || made_.lost.empty() ||
            (isSingle() && target_.dirs.front() != kClusterMetadataDir)) {
            return Done{};
        }
        const Result<std::optional<ClusterState>> after = readClusterState(*made_.after, context_);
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
        made_.omissions.push_back({{}, {}, gapReason(*quorum.gap)});
        return Done{};
    }

    /// A plan that forces log recovery makes the broker truncate at any corruption that is left, in every partition of
    /// the log dir. The plan says so; a lossless one is refused.
    Status checkNextStartup()
    {
        const bool forcesRecovery = std::ranges::any_of(made_.notes, [](const RepairNote& note) {
            return note.path == kCleanShutdownFile || note.path == kRecoveryPointFile;
        });
        if (!forcesRecovery || (request_.verb != Verb::Findings && request_.verb != Verb::Truncate)) {
            return Done{};
        }
        const auto after = discardedAtStartup(made_.after);
        auto before = after && !after.value().empty() ? discardedAtStartup(target_.logDir) : after;
        if (!before) {
            return request_.lossless || before.error().code == Errc::Cancelled ? Status(before.error()) : Done{};
        }
        for (const auto& [dir, records] : after.value()) {
            const std::uint64_t without = before.value()[dir];
            if (records <= without) {
                continue;
            }
            const Text warning = sentence(
                CORE_TEXT("core", "This plan forces log recovery, which truncates %1. Intact records discarded at "
                                  "startup: %2 instead of %3. Salvage or restore that partition first."),
                {arg::path(dir), arg::count(static_cast<std::int64_t>(records)),
                 arg::count(static_cast<std::int64_t>(without))});
            if (request_.lossless) {
                return makeError(Errc::Refused, CORE_TEXT("core", "%1 Nothing was changed"), {arg::text(warning)});
            }
            made_.omissions.push_back({{}, {}, warning});
        }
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
        return planRebuild(partition.value(), wanted, context_);
    }

    Result<RepairOutcome> repairLog(const PartitionDir& partition) const
    {
        const Settings settings = settingsOf(partition);
        if (request_.verb == Verb::Truncate) {
            return truncateLog(stage_, partition.dir, {request_.to, settings}, context_);
        }
        if (request_.verb == Verb::Salvage) {
            return salvageLog(stage_, partition.dir, {settings, request_.records}, context_);
        }
        return cleanLeftovers(stage_, partition.dir, {{}, settings}, context_);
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

    std::vector<Finding> findAll()
    {
        if (target_.findings) {
            forEachPartition(
                [this](const PartitionDir& partition) { checked_.emplace_back(partition.dir, settingsOf(partition)); });
            return std::move(*target_.findings);
        }
        AssessEvents events;
        events.failed = [this](const std::string& dir, const Error& error) {
            if (error.code != Errc::Cancelled) {
                leaveOut(dir, error);
                notify(events_.unread, error);
            }
        };
        events.partition = [this](const PartitionChecked& one) {
            checked_.emplace_back(one.files.dir, one.settings);
            notify(events_.partitionRead, one.files);
            return true;
        };
        const ReadFailures failures;
        AssessOptions options = AssessOptions::atDepth(request_.depth);
        options.sorted = false;
        Assessment result =
            assess(target_.dirs.empty() ? case_ : case_.narrowedTo(target_.dirs), options, context_, events);
        if (result.error && (result.error->code == Errc::Cancelled || checked_.empty())) {
            fail(*result.error, {}, true);
        } else if (const auto unread = failures.affecting(root_); !unread.empty()) {
            fail(unread.front().error, {}, true); // the findings are incomplete, and the disk may be failing
        }
        std::erase_if(result.findings, [this](const Finding& finding) {
            return finding.logDir != 0 || (finding.harmless && !request_.ids.contains(finding.id));
        });
        return std::move(result.findings);
    }

    void reportUnmet(const std::vector<Finding>& findings, const FindingRepairRequest& wanted) const
    {
        bool any = wanted.ids.empty();
        for (const std::string& id : wanted.ids) {
            std::optional<Text> why;
            bool repaired = false;
            for (const Finding& finding : findings) {
                if (finding.id == id) {
                    const std::optional<Text> refusal = whyNotRepaired(finding, wanted);
                    why = why ? why : refusal;
                    repaired = repaired || !refusal;
                    any = true;
                }
            }
            if (why && !repaired) {
                notify(events_.unmet,
                       makeError(Errc::Refused, CORE_TEXT("core", "%1: %2"), {arg::name(id), arg::text(*why)}));
            }
        }
        if (!any) {
            notify(events_.unmet,
                   makeError(Errc::Refused, CORE_TEXT("core", "none of the requested findings is present")));
        }
    }

    void repairAllFindings()
    {
        std::vector<Finding> findings = findAll();
        if (stopped_) {
            return;
        }
        FindingRepairRequest wanted{case_.brokerOf(0).settings, request_.ids, request_.lossless};
        wanted.restoreBits = request_.restoreBits;
        wanted.downgrade = request_.downgrade;
        if (!request_.topicId.empty()) {
            wanted.topicId = request_.topicId;
        }
        reportUnmet(findings, wanted);
        if (!wanted.topicId && wanted.ids.empty() &&
            std::ranges::any_of(findings, [](const Finding& finding) { return finding.has(Trait::ConcernsBroker); })) {
            // The topic IDs are right, and advice to replace them would contradict the fix of the metadata log.
            std::erase_if(findings, [](const Finding& finding) { return finding.has(Trait::ForeignTopicId); });
        }
        std::map<std::string, std::vector<Finding>> byDir; // "": the root files
        for (Finding& finding : std::exchange(findings, {})) {
            std::vector<Finding>& own = byDir[finding.partition()];
            own.push_back(std::move(finding));
        }
        const std::vector<Finding>& ofRoot = byDir[""];
        take(repairFindings(stage_, {}, ofRoot, wanted, context_), {});
        for (const auto& [dir, settings] : std::exchange(checked_, {})) {
            if (stopped_) {
                return;
            }
            std::vector<Finding> own = std::move(byDir[dir]);
            std::ranges::copy_if(ofRoot, std::back_inserter(own), isAboutEveryPartition);
            sortFindings(own);
            wanted.settings = settings;
            take(repairFindings(stage_, dir, own, wanted, context_), dir);
        }
    }

    void take(Result<RepairOutcome> outcome, const std::string& dir)
    {
        if (context_.stop.stop_requested()) {
            fail({Errc::Cancelled, "planning was cancelled"}, {}, true);
        } else if (outcome) {
            addRepair(made_, std::move(outcome).value(), isSingle() && !target_.namesFromRoot ? "" : dir, omitted_);
            if (!dir.empty() && !made_.after->isChanged(dir)) {
                made_.after->forget(dir); // most partitions of a large log dir
            }
        } else {
            fail(outcome.error(), dir, outcome.error().code != Errc::Refused || (isSingle() && !events_.failed));
        }
    }

    void leaveOut(const std::string& dir, const Error& error)
    {
        if (!isSingle()) {
            made_.omissions.push_back({{}, dir, {kLeftOut, {arg::error(error)}}});
        }
    }

    void fail(Error error, const std::string& dir, bool stop)
    {
        leaveOut(dir, error);
        if (!isSingle() && !dir.empty()) {
            error =
                makeError(error.code, CORE_TEXT("core", "%1: %2"), {arg::path(dir), arg::error(error)}, error.filePos);
        }
        notify(events_.failed, error);
        error_ = std::move(error);
        stopped_ = stop;
    }

    RepairTarget target_;
    RepairStage stage_ = target_.logDir;
    std::string root_;
    const RepairRequest& request_;
    const RunContext& context_;
    const RepairEvents& events_;
    Case case_ = caseOf(target_.logDir, request_.start, context_);
    std::vector<std::pair<std::string, Settings>> checked_; // partition dirs, in the order of the check
    RepairOutcome made_;
    std::set<OmissionKey> omitted_;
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
        for (const NodeFault& fault : nodeFaults(*start.cluster, start.settings.release, {})) {
            if (fault.check == kLevelCheck) {
                return makeError(Errc::Refused, "%1", {arg::text(fault.reason)});
            }
        }
    }
    return Done{};
}

Result<RequestedPlan> planRepair(RepairTarget target, const RepairRequest& request, const RunContext& context,
                                 const RepairEvents& events)
{
    const std::optional<std::string> root = target.logDir->diskPath();
    if (!root) {
        return makeError(Errc::Unsupported,
                         CORE_TEXT("core", "a repair needs one log dir or partition directory on disk"));
    }
    if (!request.replicas.empty() || request.acceptLoss) {
        return planRestore(target, request, context);
    }
    if (target.dirs.size() > 1) {
        std::ranges::sort(target.dirs);
        const Result<LogDirListing> all = listLogDir(*target.logDir);
        if (all && target.dirs == all.value().partitionDirs) {
            target.dirs.clear();
        }
    }
    return RequestPlanner(std::move(target), *root, request, context, events).run();
}

} // namespace core
