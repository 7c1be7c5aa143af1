#include "app/cli/commands/cli_change.h"
#include "app/cli/commands/cli_commands.h"
#include "app/cli/session/cli_start_options.h"
#include "core/base/escape.h"
#include "core/diagnosis/answer_types/repair_command.h"
#include "core/remedy/repair/adopt/place_adopted.h"
#include "core/remedy/repair/moved_partitions.h"
#include "core/remedy/repair/place.h"

namespace app {

namespace {

void placeAdopted(Session& session)
{
    const auto inputs = openInputs(session, session.arguments().paths);
    auto old = inputs ? openInputs(session, session.arguments().adopt) : std::nullopt;
    if (!old) {
        return;
    }
    core::Result<std::vector<core::RepairPlan>> plans =
        core::planAdoption(openCase(session, {.inputs = *inputs}, {}), std::move(*old), session.context());
    if (!plans) {
        session.fail(plans.error());
        return;
    }
    const OpenedPath first{core::escapeName(inputs->front().paths.front()), inputs->front().opened};
    PlanRun run(session, first);
    if (run.begin()) {
        for (core::RepairPlan& plan : plans.value()) {
            run.add(std::move(plan));
        }
        run.end();
    }
}

void placeMoved(Session& session)
{
    const Arguments& arguments = session.arguments();
    if (arguments.paths.size() != 1 || !arguments.adopt.empty()) {
        session.failUsage(TR("--moved-from takes only the log directory that has got the partitions"));
        return;
    }
    core::Result<core::RepairPlan> plan =
        core::planMovedPartitions(arguments.movedFrom, arguments.paths.front(), session.context());
    if (!plan) {
        session.fail(plan.error());
        return;
    }
    runPlans(session, arguments.paths.front(), {std::move(plan).value()});
}

} // namespace

void runPlace(Session& session)
{
    if (!session.arguments().movedFrom.empty()) {
        placeMoved(session);
        return;
    }
    if (!session.arguments().adopt.empty()) {
        placeAdopted(session);
        return;
    }
    const std::vector<std::string>& paths = session.arguments().paths;
    if (paths.size() != 2) {
        session.failUsage(TR("place requires two directories: the copy and the directory that it replaces"));
        return;
    }
    const std::optional<OpenedPath> original = openTarget(session, paths[1], PathUse::Write);
    if (!original) {
        return;
    }
    core::RepairRequest request;
    request.verb = core::RepairRequest::Verb::Place;
    request.output = paths[0];
    core::Result<core::RepairPlan> plan =
        core::planPlace(paths[0], paths[1], core::commandLineOf(request, paths[1]), session.context());
    if (!plan) {
        session.fail(plan.error());
        return;
    }
    PlanRun run(session, *original);
    if (run.begin()) {
        run.add(std::move(plan).value());
        run.end();
    }
}

} // namespace app
