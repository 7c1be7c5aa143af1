// The command `rescue`, which saves the deleted segments of a running broker, and with --put-back returns them.

#include "app/cli/commands/cli_change.h"
#include "app/cli/commands/cli_commands.h"
#include "core/base/escape.h"
#include "core/io/path.h"
#include "core/io/process.h"
#include "core/remedy/rescue/put_back.h"
#include "core/report/text/readable.h"

namespace app {

namespace {

void putRescuedBack(Session& session, const core::RescueRequest& request,
                    const std::function<void(const core::Text&)>& say)
{
    core::Result<core::PutBack> planned = core::planPutBack(request, session.context(), say);
    if (!planned) {
        session.fail(planned.error());
        return;
    }

    core::PutBack& putBack = planned.value();
    if (!putBack.plans.empty() || putBack.unplaced.empty()) {
        runPlans(session, request.logDirs.front(), std::move(putBack.plans));
    }
    for (const std::string& copy : putBack.unplaced) {
        session.fail(core::makeError(
            core::Errc::Refused,
            TR("%1 was not put back, because nothing proves where it belongs. "
               "If its records tell you, make it the only copy of its segment "
               "in %2, and repeat this command before you start the broker"),
            {core::arg::path(copy), core::arg::path(core::joinPath(request.folder, "TOPIC-PARTITION"))}));
    }
    if (!session.failed() && !session.arguments().dryRun) {
        session.print(TR("Run seglens check before you start the broker. Keep %1 until consumers can "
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
        session.failUsage(TR("--dry-run needs --put-back"));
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
