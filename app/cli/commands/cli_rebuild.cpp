#include <algorithm>

#include "app/cli/commands/cli_change.h"
#include "app/cli/commands/cli_commands.h"
#include "app/cli/session/cli_settings.h"
#include "app/cli/session/cli_start_options.h"
#include "app/cli/session/cli_targets.h"
#include "core/base/escape.h"
#include "core/change/plan.h"
#include "core/diagnosis/answer_types/repair_command.h"
#include "core/remedy/repair/plan_rebuild.h"
#include "core/remedy/repair/planner/loss_evidence.h"
#include "core/report/plan/remember_in_plans.h"

namespace app {

namespace {

/// Nothing after a usage failure.
std::optional<core::RebuildRequest> requestOf(Session& session)
{
    const Arguments& arguments = session.arguments();
    const std::optional<core::Settings> settings = settingsOf(session);
    if (!settings) {
        return std::nullopt;
    }
    core::RebuildRequest request;
    request.settings = *settings;
    for (const std::int64_t base : arguments.segments) {
        request.segments.insert(core::Offset{base});
    }
    if (!arguments.only.empty()) {
        request.kinds.clear();
    }
    for (const std::string& kind : arguments.only) {
        if (kind == "index") {
            request.kinds.insert(core::IndexKind::OffsetIndex);
        } else if (kind == "timeindex") {
            request.kinds.insert(core::IndexKind::TimeIndex);
        } else if (kind == "txnindex") {
            request.kinds.insert(core::IndexKind::TxnIndex);
        } else if (kind == "snapshot") {
            request.kinds.insert(core::IndexKind::Snapshot);
        }
    }
    return request;
}

class RebuildRun {
public:
    RebuildRun(Session& session, core::RebuildRequest request, const OpenedPath& path)
        : session_(session)
        , request_(std::move(request))
        , case_(session, {.settings = request_.settings})
        , path_(path)
        , plans_(session, path)
    {
    }

    void run()
    {
        if (!refuseArchive(session_, path_) && plans_.begin()) {
            forEachTarget(session_, false, [this](const Target& target) { return plan(target); });
            if (!session_.mustEnd()) {
                plans_.rememberRebuilds(case_.get());
            }
            plans_.end();
        }
    }

private:
    core::Result<core::RepairPlan> planOf(const core::PartitionDir& partition, const core::RebuildRequest& request)
    {
        core::Result<core::RepairPlan> made = core::planRebuild(partition, request, session_.context());
        if (!made) {
            return made;
        }
        core::RepairPlan& plan = made.value();
        const core::RunContext quiet = session_.context().withoutProgress();
        const auto how =
            session_.arguments().outputDir.empty() ? core::ErasedLoss::StaysOpen : core::ErasedLoss::IsListedAsLost;
        RETURN_IF_ERROR(core::announceErasedLoss(plan, partition, case_.get(), how, quiet));
        return made;
    }

    bool plan(const Target& target)
    {
        core::RebuildRequest request = request_;
        request.settings = case_.settingsOf(target.partition);
        if (!target.file.empty()) {
            const std::optional<core::Offset> base = core::parseFileName(target.file).base;
            if (!base) {
                session_.fail(core::makeError(core::Errc::Unsupported, TR("%1 is not a segment file"),
                                              {core::arg::name(path_.shown)}));
                return false;
            }
            request.segments = {*base};
        }
        if (!session_.arguments().dryRun) {
            core::summarizeNamedSegments(target.partition, request, session_.context());
        }
        core::Result<core::RepairPlan> plan = planOf(target.partition, request);
        session_.progress().pieceDone(target.logBytes());
        if (!plan) {
            session_.fail(plan.error());
            return !session_.mustEnd();
        }
        if (const Arguments& arguments = session_.arguments(); !arguments.outputDir.empty()) {
            // One command writes the whole copy, however many partitions it has.
            const core::RepairRequest copy{
                .rebuild = request_, .output = arguments.outputDir, .start = {.settings = request_.settings}};
            plan.value().command = core::commandLineOf(copy, arguments.paths.front());
        }
        noteUnreadFiles(target.partition, plan.value());
        plans_.add(std::move(plan).value(), target.dir);
        return !session_.mustEnd();
    }

    void noteUnreadFiles(const core::PartitionDir& partition, const core::RepairPlan& plan)
    {
        for (const core::NamedFile& file : partition.files) {
            const bool isSkipped = !file.entry.readable && std::ranges::count(plan.omissions, file.entry.name, &core::PlanOmission::file) > 0;
            if (const auto content = isSkipped ? core::openFile(partition, file.entry.name) : core::FileContent(); !content) {
                plans_.noteUnread(content.error());
            }
        }
    }

    Session& session_;
    core::RebuildRequest request_;
    LazyCase case_;
    const OpenedPath& path_;
    PlanRun plans_;
};

} // namespace

void runRebuild(Session& session)
{
    std::optional<core::RebuildRequest> request = requestOf(session);
    if (!request) {
        return;
    }
    if (const std::optional<OpenedPath> path = openTarget(session, session.arguments().paths.front(), PathUse::Write)) {
        RebuildRun(session, std::move(*request), *path).run();
    }
}

} // namespace app
