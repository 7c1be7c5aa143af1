// Runs `monitor` (disk use and growth), `move` (a reassignment between a broker's disks), `advise` (topic settings) and
// `scrub` (a copy with filler in place of keys and values). The first three start from a Storage, which describes the
// log dirs and the sizes of their replicas. core/remedy/capacity does the work, and this file checks the arguments and
// prints.
//
// A case is the given paths, recognised as log dirs and brokers, and its evidence is the other files, such as server
// logs. A sheet is the answer as text, and the core::write...() functions give the same as JSON. session.fail() and
// failUsage() report an error and set the exit code, but do not end the command.

#include "app/cli/commands/operate_commands.h"

#include <algorithm>
#include <chrono>
#include <cstdint>
#include <filesystem>
#include <optional>
#include <string>
#include <thread>
#include <vector>

#include "app/cli/session/cli_settings.h"
#include "app/cli/session/cli_start_options.h"
#include "app/cli/session/cli_targets.h"
#include "app/cli/session/unused_settings.h"
#include "core/base/escape.h"
#include "core/report/capacity/operate_report.h"
#include "core/report/ticket/report_file.h"

namespace app {
namespace {

template <class T>
bool succeeded(Session& session, const core::Result<T>& result)
{
    if (!result) {
        session.fail(result.error());
    }
    return static_cast<bool>(result);
}

/// The inputs of a run, which can be surveyed repeatedly. Failures are reported.
class Surveyor {
public:
    explicit Surveyor(Session& session)
        : session_(session)
        , given_(startOptionsOf(session))
    {
        if (!given_) {
            return;
        }
        core::SortedPaths sorted = sortPaths(session, session.arguments().paths, {.takesEvidence = false});
        rest_ = std::move(sorted.evidence);
        noteInvalidSettings(session, rest_);
        for (core::CaseInput& input : sorted.inputs) {
            if (input.opened.what == core::Opened::What::File) {
                session.fail(core::makeError(core::Errc::Unsupported, TR("%1 is a single file; pass its directory"),
                                             {core::arg::path(input.paths.front())}));
            } else {
                inputs_.push_back(std::move(input));
            }
        }

        const std::string& file = session.arguments().reportFile;
        if (!file.empty() && std::ranges::any_of(inputs_, [&](const core::CaseInput& input) {
                return core::liesIn(file, input.opened);
            })) {
            session.failUsage(TR("--output: %1 is inside a directory being read"), {core::arg::path(file)});
            inputs_.clear();
        }
    }

    std::optional<core::Storage> survey() const
    {
        const core::Case subject = core::openCase({inputs_, rest_}, given_.value_or(core::StartOptions{}),
                                                  backupRootOf(session_.arguments()), session_.context());
        core::Result<core::Storage> storage = core::surveyStorage(subject, session_.context());
        // Without inputs, the reason has been reported already.
        if (inputs_.empty() || !succeeded(session_, storage)) {
            return std::nullopt;
        }
        for (const core::Error& error : storage.value().errors) {
            session_.fail(error);
        }

        // Kafka compares log dirs by spelling, so an absolute path stays as it was given, with its links unresolved and
        // without a slash at its end. A path with ".." is left out, because after a link it cannot be shortened by its
        // text.
        for (const std::string& path : session_.arguments().paths) {
            if (const std::optional<std::size_t> dir = core::findLogDir(storage.value(), path);
                dir && path.starts_with('/') && path.find("/..") == std::string::npos) {
                storage.value().logDirs[*dir].path = std::filesystem::path(path + "/").lexically_normal().parent_path();
            }
        }
        return std::move(storage).value();
    }

private:
    Session& session_;
    std::optional<core::StartOptions> given_;
    std::vector<core::CaseInput> inputs_;
    core::CaseEvidence rest_; // with the paths that could not be used
};

/// Null if the arguments are usable.
const char* monitorUsageError(const Arguments& arguments)
{
    const bool metrics = arguments.metricsFormat == "prometheus";
    if (metrics && (arguments.json || arguments.jsonl)) {
        return TR("--format prometheus cannot be combined with --json or --jsonl");
    }
    if (!arguments.reportFile.empty() && !(metrics && arguments.reportFile.ends_with(".prom"))) {
        return TR("--output needs --format prometheus and a file name that ends in .prom");
    }
    if (!arguments.watch && (arguments.limit || arguments.intervalSeconds)) {
        return TR("--interval and --limit need --watch");
    }
    // Both are optional, and one that is not given passes these comparisons.
    if (arguments.intervalSeconds == 0U || arguments.intervalSeconds > 86'400U || arguments.limit == 0U) {
        return TR("--interval must be between 1 and 86400 seconds, and --limit must be at least 1");
    }
    return nullptr;
}

/// False if the sample could not be written.
bool printSample(Session& session, const core::Storage& storage)
{
    const std::string& file = session.arguments().reportFile;
    if (!file.empty()) {
        return succeeded(session, core::writeUserFile(file, core::storageMetrics(storage)));
    }
    if (session.arguments().metricsFormat == "prometheus") {
        return session.write(core::storageMetrics(storage));
    }

    if (session.document().isText()) {
        session.print(core::storageSheet(storage));
    }
    if (session.arguments().watch) {
        session.document().line();
    }
    core::writeStorage(session.document(), storage, session.context().clock());
    session.document().flush();
    return true;
}

bool readAssignments(Session& session, const std::string& path, core::Reassignment& into)
{
    const core::Result<core::Reassignment> read = core::loadReassignment(path);
    if (!read && read.error().code == core::Errc::Malformed) {
        session.failUsage(TR("%1: %2"), {core::arg::path(path), core::arg::error(read.error())});
    } else if (succeeded(session, read)) {
        into = read.value();
    }
    return static_cast<bool>(read);
}

bool readMoveRequest(Session& session, const core::Storage& storage, core::MoveRequest& request)
{
    const Arguments& arguments = session.arguments();
    const auto logDir = [&](const std::string& path) {
        const std::optional<std::size_t> found = core::findLogDir(storage, path);
        if (!path.empty() && !found) {
            session.failUsage(TR("%1 is not one of the given log directories"), {core::arg::path(path)});
        }
        return found;
    };

    request.drain = logDir(arguments.drainDir);
    request.target = logDir(arguments.targetDir);
    for (const std::string& name : arguments.partitionNames) {
        if (const std::optional<core::PartitionKey> key =
                core::liveKeyOf(core::parsePartitionDirName(partitionNameIn(name)))) {
            request.partitions.insert(*key);
        } else {
            session.failUsage(TR("--partition takes TOPIC-PARTITION, not %1"), {core::arg::path(name)});
        }
    }

    if (request.drain && request.drain == request.target) {
        session.failUsage(TR("--drain and --to name the same log directory"));
    }
    if (!arguments.verifiedPlan.empty() &&
        (request.drain || request.target || !request.partitions.empty() || !arguments.reportFile.empty())) {
        session.failUsage(TR("--verify cannot be combined with --drain, --to, --partition or --output"));
    }
    for (const auto& [path, opened] : session.openedPaths()) {
        if (opened.what != core::Opened::What::LogDir) {
            session.failUsage(TR("move takes log directories; select a partition with --partition"));
        }
    }
    return !session.failed() && readAssignments(session, arguments.assignmentFile, request.current);
}

void printMoves(Session& session, const core::Storage& storage, const core::MovePlan& plan)
{
    const Arguments& arguments = session.arguments();
    core::DocumentWriter& document = session.document();

    // The commands name the file of the plan, so there are none without --output.
    std::vector<std::string> commands;
    if (!plan.reassignment.empty() && !arguments.reportFile.empty()) {
        if (!succeeded(session, core::saveReassignment(plan, arguments.reportFile))) {
            return;
        }
        commands = core::moveCommands(storage, arguments.reportFile,
                                      arguments.bootstrapServer.value_or(core::kDefaultBootstrapServer),
                                      arguments.throttleBytes);
    }

    session.print(core::moveSheet(storage, plan));
    core::writeMoves(document, storage, plan, commands);
    if (!plan.reassignment.empty()) {
        document.line();
        session.print(commands.empty()
                          ? TR("Nothing was moved. Add --output FILE to get the reassignment JSON and the commands.")
                          : TR("Nothing was moved. To start, monitor and finish the moves:"));
    }
    for (const std::string& command : commands) {
        document.line("  " + session.withLanguage(command));
    }
    session.setResult(plan.complete ? kExitDone : kExitFindings);
}

/// How many samples to take. If only the last is printed, --watch takes two by default, which growth needs.
std::uint64_t monitorSampleCount(const Arguments& arguments, bool onlyLast)
{
    if (!arguments.watch) {
        return 1;
    }
    return arguments.limit.value_or(onlyLast ? 2 : UINT64_MAX);
}

} // namespace

void runMonitor(Session& session)
{
    using Clock = std::chrono::steady_clock;
    const Arguments& arguments = session.arguments();
    if (const char* const error = monitorUsageError(arguments)) {
        session.failUsage(error);
        return;
    }

    // A JSON document holds one sample, and so do metrics on standard output. Then only the last one is printed.
    const bool onlyLast = arguments.json || (arguments.metricsFormat == "prometheus" && arguments.reportFile.empty());
    const Surveyor surveyor(session);
    std::optional<core::Storage> earlier;
    Clock::time_point earlierTime;
    for (std::uint64_t left = monitorSampleCount(arguments, onlyLast); left-- > 0 && !session.mustEnd();) {
        const Clock::time_point time = Clock::now();
        std::optional<core::Storage> storage = surveyor.survey();
        if (!storage) {
            return;
        }
        if (earlier) {
            core::addGrowth(*storage, *earlier, (time - earlierTime) / std::chrono::milliseconds(1));
        }
        const bool isPrinted = left == 0 || !onlyLast;
        if (isPrinted && !printSample(session, *storage)) {
            return;
        }
        earlier = std::move(storage);
        earlierTime = time;

        // Short sleeps let an interrupt end the wait.
        while (left > 0 && !session.mustEnd() &&
               Clock::now() < time + std::chrono::seconds(arguments.intervalSeconds.value_or(5))) {
            std::this_thread::sleep_for(std::chrono::milliseconds(50));
        }
    }
}

void runMove(Session& session)
{
    const std::optional<core::Storage> storage = Surveyor(session).survey();
    core::MoveRequest request;
    core::Reassignment planned;
    if (!storage || !readMoveRequest(session, *storage, request) ||
        !readAssignments(session, session.arguments().verifiedPlan, planned)) {
        return;
    }
    // `planned` is the reassignment of --verify, and is empty without that option.
    const core::Result<core::MovePlan> plan =
        planned.empty() ? core::planMoves(*storage, request)
                        : core::verifyMoves(*storage, planned, request.current, session.context());
    if (succeeded(session, plan)) {
        printMoves(session, *storage, plan.value());
    }
}

void runAdvise(Session& session)
{
    const std::optional<core::Storage> storage = Surveyor(session).survey();
    if (!storage) {
        return;
    }
    const auto topics = core::adviseTopics(*storage, session.context());
    if (!succeeded(session, topics)) {
        return;
    }
    session.print(core::adviceSheet(*storage, topics.value()));
    core::writeAdvice(session.document(), topics.value());
    for (const core::TopicAdvice& topic : topics.value()) {
        if (topic.error) {
            session.fail(*topic.error);
        }
    }
}

void runScrub(Session& session)
{
    const std::optional<OpenedPath> path = openTarget(session, session.arguments().paths.front());
    if (!path) {
        return;
    }
    session.setChanging(true); // an interrupt waits until the partial copy is removed
    const core::Result<core::ScrubResult> result =
        core::scrub(path->opened, session.arguments().outputDir, session.context());
    session.setChanging(false);
    if (!succeeded(session, result)) {
        return;
    }
    session.print(
        core::Sheet{.explanation = core::scrubSummary(result.value()), .notes = {{"", core::scrubPromise()}}});
    core::writeScrub(session.document(), result.value(), session.arguments().outputDir);
    if (result.value().losses.contains(core::ScrubLoss::Unreadable)) {
        session.fail(core::makeError(core::Errc::Io, TR("the copy is incomplete, because some files cannot be read")));
    }
}

} // namespace app
