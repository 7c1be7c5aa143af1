// The command `rescue`, which saves the deleted segments of a running broker, and with --put-back returns them.

#include "app/cli/commands/cli_change.h"
#include "app/cli/commands/cli_commands.h"
#include "core/base/escape.h"
#include "core/io/process.h"
#include "core/report/text/readable.h"
#include "core/rescue/put_back.h"

namespace app {

namespace {

void putRescuedBack(Session& session, const core::RescueRequest& request,
                    const std::function<void(const core::Text&)>& say)
{
    core::Result<std::vector<core::RepairPlan>> plans = core::planPutBack(request, session.context(), say);
    if (!plans) {
        session.fail(plans.error());
        return;
    }

    runPlans(session, request.logDirs.front(), std::move(plans).value());
    if (!session.failed() && !session.arguments().dryRun) {
        session.print(CORE_TEXT("core", "Run seglens check before you start the broker. Keep %1 until consumers can "
                                        "read the rescued records."),
                      {core::arg::path(request.folder)});
    }
}

} // namespace

void runRescue(Session& session)
{
    const Arguments& arguments = session.arguments();
    const core::RescueRequest request{.logDirs = arguments.paths, .folder = arguments.rescueDir};
    const auto say = [&session](const core::Text& text) {
        session.document().line(session.wording(core::readable)(text));
        session.document().flush();
    };
    if (arguments.putBack) {
        putRescuedBack(session, request, say);
        return;
    }
    if (arguments.dryRun) {
        session.failUsage(CORE_TEXT("core", "--dry-run needs --put-back"));
        return;
    }

    // Only an interrupt ends it early, and that gets its warning. It goes on if nobody reads its output any more.
    core::sys::ignoreHangUp();
    const Changing changing(session);
    if (const core::Status done = core::rescueSegments(request, session.context(), say); !done) {
        session.fail(done.error());
    }
}

} // namespace app
