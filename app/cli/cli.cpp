#include "app/cli/cli.h"

#include <algorithm>
#include <array>
#include <cerrno>
#include <new>

#include "app/cli/commands/cli_commands.h"
#include "app/cli/commands/operate_commands.h"
#include "app/cli/listings/cli_listings.h"
#include "app/cli/session/cli_arguments.h"
#include "app/cli/session/cli_evidence.h"
#include "app/cli/session/cli_session.h"
#include "core/base/stop_scope.h"

namespace app {

namespace {

/// What the function of a command finds in its paths.
enum class Paths : std::uint8_t {
    AsGiven,
    OnlyData // logs and settings among them have been set aside (cli_evidence.h)
};

struct Command {
    std::string_view name;
    void (*run)(Session&);
    WithoutReader withoutReader = WithoutReader::Finish;
    Paths paths = Paths::AsGiven;
};

constexpr auto kCommands = std::to_array<Command>({
    {"info", runInfo, WithoutReader::Stop, Paths::OnlyData},
    {"batches", runBatches, WithoutReader::Stop, Paths::OnlyData},
    {"records", runRecords, WithoutReader::Stop, Paths::OnlyData},
    {"index", runIndex, WithoutReader::Stop},
    {"fields", runFields, WithoutReader::Stop},
    {"find", runFind, WithoutReader::Stop, Paths::OnlyData},
    {"stats", runStats, WithoutReader::Stop, Paths::OnlyData},
    {"producers", runProducers, WithoutReader::Stop, Paths::OnlyData},
    {"retention", runRetention, WithoutReader::Stop, Paths::OnlyData},
    {"dump", runDump, WithoutReader::Stop},
    {"groups", runGroups, WithoutReader::Stop, Paths::OnlyData},
    {"txns", runTxns, WithoutReader::Stop, Paths::OnlyData},
    {"monitor", runMonitor, WithoutReader::Stop, Paths::OnlyData},
    {"follow", runFollow, WithoutReader::Stop, Paths::OnlyData},
    {"compare", runCompare, WithoutReader::Finish, Paths::OnlyData},
    {"check", runCheck},
    {"preview", runPreview, WithoutReader::Finish, Paths::OnlyData},
    {"report", runAnyReport},
    {"rebuild", runRebuild},
    {"recover", runRecover},
    {"repair", runRepair},
    {"salvage", runSalvage},
    {"truncate", runTruncate},
    {"clean", runClean},
    {"undo", runUndo},
    {"resume", runResume},
    {"place", runPlace},
    {"rescue", runRescue},
    {"history", runHistory},
    {"explain", runExplain},
    {"move", runMove},
    {"advise", runAdvise, WithoutReader::Finish, Paths::OnlyData},
    {"scrub", runScrub},
    {"lab", runLab},
});

} // namespace

int runCli(const std::vector<std::string>& args, const CliStreams& streams)
{
    const ParsedArguments parsed = parseArguments(args, usualLanguage(streams));
    if (!parsed.arguments) {
        streams.err(parsed.err);
        const int problem = parsed.out.empty() ? 0 : streams.out(parsed.out);
        return problem == 0 || problem == EPIPE ? parsed.exitCode : kExitIo;
    }
    const auto* const command = std::ranges::find(kCommands, parsed.arguments->command, &Command::name);
    const core::StopScope scope(streams.stop);
    Arguments arguments = *parsed.arguments;
    Session session(streams, arguments, command->withoutReader);
    session.document().begin();
    try {
        if (command->paths == Paths::OnlyData) {
            arguments.paths = setEvidenceAside(session);
        }
        command->run(session);
    } catch (const core::Error& error) {
        session.fail(error);
    } catch (const std::bad_alloc&) {
        session.fail(core::makeError(core::Errc::Io, TR("out of memory")));
    }
    return session.finish();
}

} // namespace app
