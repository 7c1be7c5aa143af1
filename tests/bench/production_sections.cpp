// What one fault costs on a production broker. Its files are dropped from the page cache before each run, because the
// cache of a real one holds a hundredth of them.

#include <array>
#include <csignal>
#include <fcntl.h>
#include <filesystem>
#include <fmt/format.h>
#include <pty.h>
#include <simdjson.h>
#include <sys/wait.h>
#include <unistd.h>

#include "tests/bench/measure.h"
#include "tests/bench/production_broker.h"
#include "tests/bench/reading.h"
#include "tests/bench/sections.h"

namespace bench {
namespace {

constexpr std::uint64_t kProductionMemoryGoal = std::uint64_t{150} << 20;

struct NamedFault {
    const char* name;
    Fault fault;
};

constexpr auto kProductionFaults = std::to_array<NamedFault>({{"corrupt index", Fault::CorruptIndex},
                                                              {"zeroed page", Fault::ZeroedPage},
                                                              {"flipped bit", Fault::FlippedBit},
                                                              {"torn tail", Fault::TornTail}});

void dropFromPageCache(const std::string& dir)
{
    for (const auto& entry : std::filesystem::recursive_directory_iterator(dir)) {
        const int file = ::open(entry.path().c_str(), O_RDONLY | O_CLOEXEC);
        expect(file >= 0, "cannot open " + entry.path().string());
        ::fdatasync(file); // pages that are not yet written would stay
        ::posix_fadvise(file, 0, 0, POSIX_FADV_DONTNEED);
        ::close(file);
    }
}

/// Runs `check` on a terminal until it names the faulty partition.
double secondsToFirstProblem(const Options& options, const std::string& logDir)
{
    int terminal = -1;
    const pid_t child = ::forkpty(&terminal, nullptr, nullptr, nullptr);
    if (child == 0) {
        ::execl(options.seglens.c_str(), "seglens", "check", logDir.c_str(), nullptr);
        ::_exit(127);
    }
    expect(child > 0, "cannot open a terminal");

    std::string screen;
    const double seconds = secondsOf([&] {
        for (char next = 0; !screen.ends_with(kFaultyPartition) && ::read(terminal, &next, 1) == 1;) {
            screen += next;
        }
    });
    ::kill(child, SIGKILL);
    ::waitpid(child, nullptr, 0);
    ::close(terminal);
    expect(screen.ends_with(kFaultyPartition), "check has not found the fault");
    return seconds;
}

/// Runs a line in which `seglens` is the measured program. Its backups go beside the log dir.
ChildRun runPrinted(const Options& options, const std::string& line, const std::string& logDir)
{
    const std::string script = R"(export XDG_STATE_HOME="$1.state"; seglens() { "$0" "$@"; }; )" + line;
    return runChild({"sh", "-c", script, options.seglens, logDir});
}

std::vector<std::string> commandsBeforeStart(const std::string& answerFile)
{
    std::vector<std::string> commands;
    simdjson::dom::parser parser;
    const simdjson::dom::array steps = parser.load(answerFile)["steps"];
    for (const simdjson::dom::element step : steps) {
        std::string_view command;
        // This broker has no copy to restore from.
        if (step["command"].get(command) == simdjson::SUCCESS && !command.empty() && !command.ends_with(" COPY")) {
            const bool asksFirst = std::string_view(step["kind"]) == "repair";
            commands.push_back(std::string(command) + (asksFirst ? " --yes" : ""));
        }
        if (bool(step["startsBroker"])) {
            break;
        }
    }
    return commands;
}

void measureStop(const Options& options, const std::string& logDir)
{
    printPeak("  check", runPrinted(options, R"(seglens check "$1" --source crashed --json >"$1.json")", logDir),
              kProductionMemoryGoal);

    ChildRun all{.exitCode = 0};
    for (const std::string& command : commandsBeforeStart(logDir + ".json")) {
        dropFromPageCache(logDir);
        const ChildRun one = runPrinted(options, command, logDir);
        expect(one.exitCode == 0, fmt::format("{} ended with {}", command, one.exitCode));
        all.seconds += one.seconds;
        all.diskBytes += one.diskBytes;
        all.peakBytes = std::max(all.peakBytes, one.peakBytes);
    }
    printPeak("  stop to start: " + mib(all.diskBytes), all, kProductionMemoryGoal);
}

void measureFaults(const Options& options, const std::string& dir, const ProductionShape& shape)
{
    const std::uint64_t bytes = writeProductionBroker(dir + "/healthy", shape);
    printHeading(
        fmt::format("check over cat, from the disk: {} and {} small partitions", mib(bytes), shape.smallPartitions));

    const std::string logDir = dir + "/faulty/data";
    const auto check = [&] { expect(runChild({options.seglens, "check", logDir}).exitCode <= 1, "check failed"); };
    double secondsOfCat = 0;
    const auto cat = [&] {
        secondsOfCat = runChild({"find", logDir, "-type", "f", "-exec", "cat", "{}", "+"}).seconds;
    };

    for (const NamedFault& each : kProductionFaults) {
        copyWithFault(dir + "/healthy", logDir, each.fault);
        compare({each.name, 1.3, bytes, check, cat, [&] { dropFromPageCache(logDir); }}, std::min(options.repeats, 3));
        if (each.fault == Fault::CorruptIndex) {
            dropFromPageCache(logDir);
            printSpeed("  first problem", 10, secondsToFirstProblem(options, logDir), secondsOfCat);
        }
        measureStop(options, logDir);
        std::filesystem::remove_all(dir + "/faulty");
    }
    std::filesystem::remove_all(dir);
}

} // namespace

void measureProduction(const Options& options, const std::string& root)
{
    if (options.seglens.empty()) {
        return;
    }
    const std::uint64_t segmentBytes = std::min(2 * options.bytes, std::uint64_t{1} << 30);
    measureFaults(options, root + "/production",
                  {.segmentBytes = segmentBytes, .largePartitions = 0, .smallPartitions = scaled(options, 200)});
    measureFaults(options, root + "/production",
                  {.segmentBytes = segmentBytes, .largePartitions = 3, .smallPartitions = scaled(options, 2000)});
}

} // namespace bench
