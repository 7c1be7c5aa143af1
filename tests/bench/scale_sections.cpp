// How time and memory of the command line grow with its input.

#include <filesystem>
#include <fmt/format.h>
#include <fstream>
#include <map>

#include "tests/bench/damaged_brokers.h"
#include "tests/bench/measure.h"
#include "tests/bench/reading.h"
#include "tests/bench/sections.h"

namespace bench {
namespace {

constexpr std::uint64_t kMemoryGoal = std::uint64_t{150} << 20;
constexpr std::uint64_t kSegmentBytes = 5000; // enough for one index entry

/// `command` names the log dir as DIR.
ChildRun runCommand(const Options& options, std::string command, const std::string& dir)
{
    for (std::size_t at = command.find("DIR"); at != std::string::npos; at = command.find("DIR")) {
        command.replace(at, 3, R"("$1")");
    }
    const ChildRun run = runChild({"sh", "-c", R"("$0" )" + command, options.seglens, dir});
    expect(run.exitCode != 2 && run.exitCode < 128, fmt::format("{} ended with {}", command, run.exitCode));
    return run;
}

/// Log recovery deletes all segments but the first.
void writeTruncated(const std::string& dir, std::uint64_t count)
{
    std::filesystem::resize_file(writeSegments(dir, "orders", count, kSegmentBytes).logs.front(), kSegmentBytes / 2);
}

/// Startup fails, so a second one is predicted.
void abortStartup(const std::string& logDir)
{
    std::ofstream(logDir + "/orders-0/partition.metadata") << "version: 0\n";
}

void writeScaled(const std::string& dir, std::uint64_t count)
{
    writeSegments(dir + "/segments", "orders", count, kSegmentBytes);
    writeLogDir(dir + "/partitions", count);
    writeLogDir(dir + "/unloadable", count);
    abortStartup(dir + "/unloadable");
    writeTruncated(dir + "/deletions", count);
    writeProducers(dir + "/producers", count * 20);
    for (std::filesystem::path log : writeSegments(dir + "/findings", "orders", count, kSegmentBytes).logs) {
        std::filesystem::resize_file(log, kSegmentBytes * 2);
        std::filesystem::remove(log.replace_extension(".index"));
    }
    for (const std::string& log : writeSegments(dir + "/headers", "orders", count, kSegmentBytes).logs) {
        constexpr int kMagicPos = 16;
        std::fstream(log, std::ios::in | std::ios::out).seekp(kMagicPos) << '\x09';
    }
}

void measureGrowth(const Options& options, const std::string& root)
{
    const std::uint64_t count = scaled(options, 200);
    writeScaled(root + "/1", count);
    writeScaled(root + "/10", count * 10);
    const std::map<std::string, std::uint64_t> kinds = {
        {"segments", count},       {"partitions", count},   {"unloadable", count}, {"deletions", count},
        {"producers", count * 20}, {"findings", count * 2}, {"headers", count}};
    for (const auto& [kind, few] : kinds) {
        printHeading(fmt::format("{} {} over {}; goal 10x", few * 10, kind, few));
        for (const std::string command : {"info DIR",
                                          "batches DIR",
                                          "records DIR",
                                          "find DIR --key x",
                                          "stats DIR",
                                          "producers DIR",
                                          "txns DIR",
                                          "retention DIR",
                                          "compare DIR/orders-0 DIR/orders-0",
                                          "check DIR",
                                          "preview DIR",
                                          "report DIR -o DIR.html",
                                          "monitor DIR",
                                          "advise DIR",
                                          "rebuild DIR --dry-run",
                                          "recover DIR --dry-run",
                                          "repair DIR --dry-run",
                                          "salvage DIR --output DIR.copy --dry-run",
                                          "truncate DIR/orders-0 --to-offset 6 --dry-run",
                                          "clean DIR --dry-run"}) {
            const ChildRun one = runCommand(options, command, fmt::format("{}/1/{}", root, kind));
            const ChildRun ten = runCommand(options, command, fmt::format("{}/10/{}", root, kind));
            printPeak(fmt::format("{:<10} {:4.1f}x of {:.3f} s", command.substr(0, command.find(' ')),
                                  ten.seconds / one.seconds, one.seconds),
                      ten, kMemoryGoal);
        }
    }
}

/// The middle of each segment is the base offset of a batch.
void writeWrongOffsets(const std::string& dir, std::uint64_t count)
{
    std::ranges::for_each(writeSegments(dir, "orders", count, kSegmentBytes).logs, corruptCopyOf);
}

void writeCutSegments(const std::string& dir, std::uint64_t count)
{
    for (const std::string& log : writeSegments(dir, "orders", count, kSegmentBytes).logs) {
        std::filesystem::resize_file(log, kSegmentBytes / 2);
    }
}

struct ScaledDamage {
    const char* name;
    void (*write)(const std::string& dir, std::uint64_t count);
};

constexpr ScaledDamage kScaledDamages[] = {{"zeroed places", writeZeroedPlaces},
                                           {"flipped batches", writeFlippedBatches},
                                           {"gaps", writeGaps},
                                           {"corrupt segments", writeCorruptSegments},
                                           {"wrong offsets", writeWrongOffsets},
                                           {"cut segments", writeCutSegments}};

void measureLargest(const Options& options, const std::string& root)
{
    const std::uint64_t count = scaled(options, 20'000);
    const std::uint64_t sparseLogs = scaled(options, 512);
    writeSegments(root + "/segments", "orders", count, kSegmentBytes);
    writeLogDir(root + "/partitions", count);
    for (const std::string& log : writeSegments(root + "/sparse", "orders", sparseLogs, kSegmentBytes).logs) {
        std::filesystem::resize_file(log, INT32_MAX);
    }
    const std::uint64_t crashed = scaled(options, 1000);
    writeLogDir(root + "/crashed", crashed);
    for (const auto& file : std::filesystem::recursive_directory_iterator(root + "/crashed")) {
        if (file.path().string().ends_with("index")) {
            std::filesystem::resize_file(file, 10'485'744); // a whole number of entries of either kind
        }
    }
    printHeading(fmt::format("{0} segments, {0} partitions, {1} GiB sparse, {2} partitions of a crashed broker", count,
                             sparseLogs * 2, crashed));
    printTime("check, segments", 2, options.repeats, [&] { runCommand(options, "check DIR", root + "/segments"); });
    for (const std::string kind : {"segments", "partitions", "sparse", "crashed"}) {
        const std::string dir = fmt::format("{}/{}", root, kind);
        printTime("first line of info, " + kind, 0.3, options.repeats, [&] {
            runChild({"bash", "-c", R"(read < <(exec "$0" info "$1"); kill -9 $!)", options.seglens, dir});
        });
        for (const std::string command : {"check DIR", "preview DIR", "monitor DIR", "report DIR -o DIR.html",
                                          "report DIR -o DIR.json", "repair DIR --dry-run", "recover DIR --dry-run"}) {
            const char* const form = command.ends_with(".json") ? " as JSON" : "";
            printPeak(fmt::format("{}{}, {}", command.substr(0, command.find(' ')), form, kind),
                      runCommand(options, command, dir), kMemoryGoal);
        }
    }
    abortStartup(root + "/partitions");
    printPeak("preview, failing startup", runCommand(options, "preview DIR", root + "/partitions"), kMemoryGoal);
}

} // namespace

void measureScale(const Options& options, const std::string& root)
{
    if (!options.seglens.empty()) {
        measureGrowth(options, root);
        measureLargest(options, root);
    }
}

void measureDamage(const Options& options, const std::string& root)
{
    if (options.seglens.empty()) {
        return;
    }
    const std::string few = root + "/few";
    const std::string many = root + "/many";

    // This comes first, while this process is small: see runChild().
    printHeading(fmt::format("check of a segment of {} that needs corrections", mib(2 * options.bytes)));
    for (const std::uint64_t flips : {2U, 2000U}) {
        writeCorrectableSegment(few, 2 * options.bytes, flips);
        printPeak(fmt::format("{} flipped bits", flips), runCommand(options, "check DIR", few), kMemoryGoal);
        std::filesystem::remove_all(few);
    }

    const std::uint64_t count = scaled(options, 3000);
    printHeading(fmt::format("{} damaged places in one partition, over {}", count * 10, count));
    for (const ScaledDamage& damage : kScaledDamages) {
        damage.write(few, count);
        damage.write(many, count * 10);
        expect(runCommand(options, "check DIR", few).exitCode == 1, fmt::format("check misses the {}", damage.name));

        for (const std::string command : {"check DIR", "report DIR -o DIR.html"}) {
            compare({.name = fmt::format("{}, {}", command.substr(0, command.find(' ')), damage.name),
                     .goal = 12,
                     .ours = [&] { runCommand(options, command, many); },
                     .theirs = [&] { runCommand(options, command, few); }},
                    options.repeats);
        }
        std::filesystem::remove_all(few);
        std::filesystem::remove_all(many);
    }
}

} // namespace bench
