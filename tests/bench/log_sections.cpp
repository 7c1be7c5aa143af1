// Reading a broker's log.

#include <filesystem>
#include <fmt/format.h>

#include "tests/bench/measure.h"
#include "tests/bench/reading.h"
#include "tests/bench/sections.h"

namespace bench {

void measureLogs(const Options& options, const std::string& root)
{
    if (options.seglens.empty()) {
        return;
    }
    const std::string path = root + "/server.log";
    printHeading("Reading server.log on one core; goal 300 MB/s");
    for (const bool failing : {false, true}) { // Kafka's own exceptions have no frames
        writeServerLog(path, options.bytes, failing ? 1 : 50, failing ? 0 : 12);
        ChildRun best;
        for (int i = 0; i < options.repeats; ++i) {
            const ChildRun run = runChild({options.seglens, "check", path, "--threads", "1", "--fail-on", "fatal"});
            expect(run.exitCode == 0, "the log was not read");
            best = i == 0 || run.seconds < best.seconds ? run : best;
        }
        printPeak(fmt::format("{}: {:.0f} MB/s", failing ? "full of errors" : "few errors",
                              static_cast<double>(options.bytes) / 1e6 / best.seconds),
                  best, std::uint64_t{50} << 20);
    }
    std::filesystem::remove(path);
}

} // namespace bench
