// Reading a broker's log.

#include <filesystem>
#include <fmt/format.h>
#include <fstream>

#include "tests/bench/measure.h"
#include "tests/bench/reading.h"
#include "tests/bench/sections.h"

namespace bench {

namespace {

/// The usual lines of a busy broker, with a stack trace after every so many pairs of them.
void writeServerLog(const std::string& path, std::uint64_t bytes, std::uint64_t pairs, int frames)
{
    std::ofstream out(path);
    for (std::uint64_t i = 0, written = 0; written < bytes; ++i) {
        const std::string time =
            fmt::format("[2025-03-04 10:{:02}:{:02},{:03}]", i / 60'000 % 60, i / 1000 % 60, i % 1000);
        std::string text = fmt::format(
            "{0} INFO [LocalLog partition=orders-{1}, dir=/var/lib/kafka/data] Rolled new log segment at offset {2} in "
            "1 ms. (kafka.log.LocalLog)\n"
            "{0} INFO [GroupCoordinator 1]: Stabilized group billing generation {2} (__consumer_offsets-{1}) with 3 "
            "members (kafka.coordinator.group.GroupCoordinator)\n",
            time, i % 50, i);
        if (i % pairs == 0) {
            text += time + " ERROR [ReplicaManager broker=1] Error processing append operation on partition orders-1 "
                           "(kafka.server.ReplicaManager)\norg.apache.kafka.common.errors.NotEnoughReplicasException: "
                           "The size of the current ISR Set(1) is insufficient to satisfy the min.isr requirement of 2 "
                           "for partition orders-1\n";
            for (int frame = 0; frame < frames; ++frame) {
                text += "\tat kafka.server.ReplicaManager.appendToLocalLog(ReplicaManager.scala:1277)\n";
            }
        }
        out << text;
        written += text.size();
    }
}

} // namespace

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
