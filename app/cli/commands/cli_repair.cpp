// The commands that turn their arguments into a core::RepairRequest: recover, repair, salvage, truncate and clean.

#include "app/cli/commands/cli_change.h"
#include "app/cli/commands/cli_commands.h"
#include "app/cli/session/cli_settings.h"
#include "app/cli/session/cli_start_options.h"
#include "app/cli/session/cli_targets.h"
#include "core/base/escape.h"
#include "core/base/release_rules.h"
#include "core/broker/startup/start_node.h"
#include "core/diagnosis/catalogue/check_row.h"
#include "core/diagnosis/check_case/case_progress.h"
#include "core/diagnosis/check_case/case_size.h"
#include "core/remedy/repair/planner/loss_bound.h"
#include "core/remedy/repair/planner/plan_case_repair.h"
#include "core/remedy/repair/planner/plan_repair.h"
#include "core/report/plan/plan_notes.h"
#include "core/storage/input/log_dir_set.h"
#include "core/storage/open/open_input.h"

namespace app {

namespace {

using RequestVerb = core::RepairRequest::Verb;

/// Nothing after a failure, which has been told.
std::optional<OpenedPath> openDirectory(Session& session)
{
    std::optional<OpenedPath> path = openTarget(session, session.arguments().paths.front(), PathUse::Write);
    if (path && path->opened.what == core::Opened::What::File) {
        session.fail(core::makeError(core::Errc::Unsupported,
                                     TR("%1 is a file; %2 expects a partition directory or a log directory"),
                                     {core::arg::name(path->shown), core::arg::name(session.arguments().command)}));
        return std::nullopt;
    }
    return path && refuseArchive(session, *path) ? std::nullopt : path;
}

/// Returns false after a usage failure, which has been told.
bool hasValidLossBounds(Session& session)
{
    const Arguments& arguments = session.arguments();
    if (!arguments.onlyOffsets.empty() && !arguments.acceptLoss && arguments.findings.empty()) {
        session.failUsage(TR("--only-offsets requires --accept-loss or --finding"));
        return false;
    }
    for (const std::string& value : arguments.onlyOffsets) {
        if (!core::parseLossBounds(value)) {
            session.failUsage(TR("--only-offsets: expected FROM-TO or PARTITION:FROM-TO, such as "
                                 "orders-0:100-199, but got '%1'"),
                              {core::arg::path(value)});
            return false;
        }
    }
    return true;
}

/// Returns false after a refusal, which has been told.
bool staysWithinLossBounds(Session& session, const core::RepairRequest& request,
                           std::span<const core::RepairPlan> plans)
{
    if (request.onlyOffsets.empty()) {
        return true;
    }
    const core::Status within = core::checkLossBounds(core::offsetsLostBy(plans, request.onlyOffsets), request.onlyOffsets);
    if (!within) {
        session.fail(within.error());
    }
    return static_cast<bool>(within);
}

/// With --as-peers, the copies are a part of the case instead.
std::vector<std::string> copiesToRestoreFrom(const Arguments& arguments)
{
    return arguments.asPeers ? std::vector<std::string>() : arguments.replicas;
}

core::RepairRequest repairRequestOf(Session& session, RequestVerb verb, const core::StartOptions& start)
{
    const Arguments& arguments = session.arguments();
    core::RepairRequest request;
    request.asksFirst =
        !arguments.yes && !arguments.dryRun && session.streams().inIsTerminal && session.streams().errIsTerminal;
    request.verb = verb;
    request.ids.insert(arguments.findings.begin(), arguments.findings.end());
    request.replicas = copiesToRestoreFrom(arguments);
    request.lossless = arguments.lossless;
    request.acceptLoss = arguments.acceptLoss;
    for (const std::string& value : arguments.onlyOffsets) {
        if (const auto bounds = core::parseLossBounds(value)) {
            request.onlyOffsets.insert(request.onlyOffsets.end(), bounds->begin(), bounds->end());
        }
    }
    for (const std::string& name : arguments.partitionNames) {
        request.partitions.insert(partitionNameIn(name));
    }
    request.restoreBits = arguments.restoreBits;
    request.downgrade = arguments.downgrade;
    request.topicId = arguments.topicId;
    request.depth = depthOf(arguments.depth);
    request.to = {arguments.toOffset.value_or(0)};
    request.records = arguments.brokenRecords;
    request.output = arguments.outputDir;
    request.start = start;
    request.topicIdsFile = arguments.topicIds;
    if (arguments.now.empty()) {
        request.start.now.reset(); // the equivalent command must not pin the time
    }
    return request;
}

core::RepairEvents eventsFor(Session& session, std::optional<std::string>& reported)
{
    core::RepairEvents events;
    events.failed = events.unmet = [&](const core::Error& error) {
        session.fail(error);
        reported = error.detail;
    };
    events.partitionRead = [&](const core::PartitionDir& partition) {
        session.progress().pieceDone(partition.logBytes());
    };
    return events;
}

/// Gives the check of a repair and the making of its plan one total. The other verbs report each partition by itself.
class PlanningProgress {
public:
    PlanningProgress(Session& session, const core::Case& subject, const core::RepairRequest& request,
                     core::RepairEvents& events)
        : context_(session.context())
    {
        if (request.verb != RequestVerb::Findings || !session.progress().isShown()) {
            return;
        }
        progress_ = std::make_unique<core::CaseProgress>(
            core::sizeOfCase(subject, context_, request.partitions).logBytes, context_);
        context_ = progress_->context();

        events.partitionRead = {};
        events.assessed = [this, &subject, next = events.assessed](const core::Assessment& assessment) {
            for (const core::Finding& finding : assessment.findings) {
                progress_->expectRepairOf(finding, subject);
            }
            if (next) {
                next(assessment);
            }
        };
    }

    const core::RunContext& context() const { return context_; }

private:
    core::RunContext context_;
    std::unique_ptr<core::CaseProgress> progress_;
};

void addRequestedPlan(Session& session, const core::Case& subject, const core::RepairRequest& request, PlanRun& plans)
{
    const core::Opened& opened = subject.inputs().front().opened;
    core::RepairTarget target{opened.directory};
    if (opened.what == core::Opened::What::PartitionDir) {
        target.dirs = {opened.partitionDir};
    }
    std::optional<std::string> reported; // planRepair returns the last failure again if nothing else succeeded
    core::RepairEvents events = eventsFor(session, reported);
    core::PlanNotes notes;
    notes.listenTo(events, request, session.context());
    plans.listenTo(events, request);
    const PlanningProgress progress(session, subject, request, events);
    core::Result<core::RequestedPlan> planned = core::planRepair(subject, target, request, progress.context(), events);
    if (!planned) {
        if (planned.error().detail != reported) {
            session.fail(planned.error());
        }
        return;
    }
    core::RepairPlan& plan = planned.value().plan;
    if (!request.ids.empty() && plan.steps.empty() && !plan.omissions.empty() && !session.failed()) {
        session.fail(core::makeError(core::Errc::Refused, "%1", {plan.omissions.front().why}));
    }
    if (staysWithinLossBounds(session, request, {&plan, 1})) {
        std::vector<core::RepairPlan> only; // an initializer list would copy all steps
        only.push_back(std::move(plan));
        plans.add(std::move(only), subject, notes);
    }
}

bool mayDowngrade(Session& session, const core::StartOptions& start)
{
    const core::Status allowed = session.arguments().downgrade ? core::checkDowngrade(start) : core::Done{};
    if (!allowed) {
        session.fail(core::makeError(core::Errc::Refused, "--downgrade: %1", {core::arg::error(allowed.error())}));
    }
    return static_cast<bool>(allowed);
}

void runRequest(Session& session, RequestVerb verb)
{
    std::optional<core::StartOptions> start = startOptionsOf(session);
    const std::optional<OpenedPath> path = start ? openDirectory(session) : std::nullopt;
    if (!path) {
        return;
    }
    if (verb == RequestVerb::Truncate && path->opened.what != core::Opened::What::PartitionDir) {
        session.fail(core::makeError(core::Errc::Unsupported,
                                     TR("%1 is a log directory; truncate expects a partition directory"),
                                     {core::arg::name(path->shown)}));
        return;
    }
    if (session.arguments().downgrade &&
        (path->opened.what != core::Opened::What::LogDir || core::rulesOf(start->settings.release).directoryIds)) {
        session.failUsage(TR("--downgrade needs a log directory and a --release below 3.7; later "
                             "versions need no change to meta.properties"));
        return;
    }
    if (!addLogDirs(session, *start)) {
        return;
    }
    const core::Case subject = caseToStart(session, openCase(session, {.inputs = {{path->opened}}}, *start));
    start->source = subject.given().source;
    PlanRun plans(session, *path);
    if (mayDowngrade(session, subject.contextOf(0)) && plans.begin()) {
        addRequestedPlan(session, subject, repairRequestOf(session, verb, *start), plans);
        plans.end();
    }
}

/// Anything but one log dir or partition directory. A folder that only contains one is taken from a printed step, which
/// says what to repair; otherwise the user must name the log dir.
bool isCase(Session& session)
{
    const Arguments& arguments = session.arguments();
    const std::vector<std::string>& paths = arguments.paths;
    if (paths.size() > 1 || !arguments.partitionNames.empty() || arguments.asPeers) {
        return true;
    }
    if (paths.front() == "-" || core::isArchive(paths.front())) {
        return false;
    }
    const core::Result<core::Opened> input = core::openInput(paths.front(), session.context());
    const bool specific = arguments.lossless || arguments.acceptLoss || !arguments.findings.empty();
    return input && ((input.value().logDirs != nullptr && input.value().logDirs->brokers().size() > 1) ||
                     (specific && input.value().match == core::Opened::Match::Below));
}

/// The data of the case as a path to change. Nothing after a failure, which has been told.
std::optional<OpenedPath> changedPathOf(Session& session, const core::Case& subject)
{
    if (!subject.hasData()) {
        session.fail(
            core::makeError(core::Errc::Unsupported, TR("repair needs a log directory or a partition directory")));
        return std::nullopt;
    }
    std::optional<OpenedPath> path;
    for (const core::CaseInput& input : subject.inputs()) {
        path = {core::escapeName(input.paths.front()), input.opened};
        if (refuseArchive(session, *path)) {
            return std::nullopt;
        }
    }
    return path;
}

void repairCase(Session& session)
{
    const Arguments& arguments = session.arguments();
    std::optional<core::Case> subject = openCase(session);
    if (subject) {
        subject = caseToStart(session, *subject);
    }
    const std::optional<OpenedPath> path =
        subject && !session.failed() ? changedPathOf(session, *subject) : std::nullopt;
    if (!path) {
        return;
    }
    const bool oneDirectory = subject->inputs().size() == 1 && path->opened.directory->diskPath();
    if (!arguments.outputDir.empty() || arguments.downgrade ||
        (!oneDirectory && (!copiesToRestoreFrom(arguments).empty() ||
                           (!arguments.topicId.empty() && arguments.partitionNames.empty())))) {
        session.failUsage(
            TR("--replica, --output, --topic-id and --downgrade take one log directory or partition directory"));
        return;
    }
    const core::RepairRequest request = repairRequestOf(session, RequestVerb::Findings, subject->given());
    PlanRun plans(session, *path);
    if (!request.replicas.empty()) {
        if (plans.begin()) {
            addRequestedPlan(session, *subject, request, plans);
            plans.end();
        }
        return;
    }
    std::optional<std::string> reported;
    core::RepairEvents events = eventsFor(session, reported);
    core::PlanNotes notes;
    notes.listenTo(events, request, session.context());
    plans.listenTo(events, request);
    const PlanningProgress progress(session, *subject, request, events);
    core::Result<std::vector<core::RepairPlan>> planned =
        core::planCaseRepair(*subject, request, progress.context(), events);
    if (!planned) {
        session.fail(planned.error());
    } else if (staysWithinLossBounds(session, request, planned.value()) && plans.begin()) {
        plans.add(std::move(planned).value(), *subject, notes);
        plans.end();
    }
}

} // namespace

void runRecover(Session& session)
{
    runRequest(session, RequestVerb::Recover);
}

void runRepair(Session& session)
{
    if (session.arguments().downgrade && !session.arguments().findings.empty()) {
        session.failUsage(TR("--downgrade cannot be combined with --finding"));
        return;
    }
    for (const std::string& id : session.arguments().findings) {
        if (core::findCheck(id) == nullptr) {
            session.failUsage(TR("--finding: unknown finding id %1"), {core::arg::path(id)});
            return;
        }
    }
    const Arguments& arguments = session.arguments();
    if ((!copiesToRestoreFrom(arguments).empty() || arguments.acceptLoss) &&
        (!arguments.findings.empty() || arguments.downgrade)) {
        session.failUsage(TR("--replica and --accept-loss cannot be combined with --finding or --downgrade"));
        return;
    }
    if (!hasValidLossBounds(session)) {
        return;
    }
    isCase(session) ? repairCase(session) : runRequest(session, RequestVerb::Findings);
}

void runSalvage(Session& session)
{
    if (session.arguments().outputDir.empty()) {
        session.failUsage(TR("salvage never writes in place and requires --output DIR"));
        return;
    }
    runRequest(session, RequestVerb::Salvage);
}

void runTruncate(Session& session)
{
    if (!session.arguments().toOffset) {
        session.failUsage(TR("truncate requires --to-offset O"));
        return;
    }
    runRequest(session, RequestVerb::Truncate);
}

void runClean(Session& session)
{
    runRequest(session, RequestVerb::Clean);
}

} // namespace app
