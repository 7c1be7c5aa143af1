#include "app/cli/cli.h"

#include <algorithm>
#include <array>
#include <cerrno>
#include <new>

#include "app/cli/commands/cli_commands.h"
#include "app/cli/frame/cli_arguments.h"
#include "app/cli/frame/cli_session.h"
#include "app/cli/operate/operate_commands.h"
#include "core/base/stop_scope.h"

namespace app {

namespace {

struct Command {
    std::string_view name;
    void (*run)(Session&);
};

constexpr auto kCommands = std::to_array<Command>({
    {"info", runInfo},           {"batches", runBatches},  {"records", runRecords},   {"index", runIndex},
    {"fields", runFields},       {"find", runFind},        {"stats", runStats},       {"producers", runProducers},
    {"retention", runRetention}, {"compare", runCompare},  {"dump", runDump},         {"check", runCheck},
    {"preview", runPreview},     {"report", runAnyReport}, {"rebuild", runRebuild},   {"recover", runRecover},
    {"repair", runRepair},       {"salvage", runSalvage},  {"truncate", runTruncate}, {"clean", runClean},
    {"undo", runUndo},           {"resume", runResume},    {"place", runPlace},       {"history", runHistory},
    {"groups", runGroups},       {"txns", runTxns},        {"explain", runExplain},   {"monitor", runMonitor},
    {"move", runMove},           {"advise", runAdvise},    {"scrub", runScrub},       {"lab", runLab},
    {"follow", runFollow},
});

} // namespace

int runCli(const std::vector<std::string>& args, const CliStreams& streams)
{
    const ParsedArguments parsed = parseArguments(args);
    if (!parsed.arguments) {
        streams.err(parsed.err);
        const int problem = parsed.out.empty() ? 0 : streams.out(parsed.out);
        return problem == 0 || problem == EPIPE ? parsed.exitCode : kExitIo;
    }
    const auto* const command = std::ranges::find(kCommands, parsed.arguments->command, &Command::name);
    const core::StopScope scope(streams.stop);
    Session session(streams, *parsed.arguments);
    session.document().begin();
    try {
        command->run(session);
    } catch (const std::bad_alloc&) {
        session.fail({core::Errc::Io, "out of memory"});
    }
    return session.finish();
}

} // namespace app
