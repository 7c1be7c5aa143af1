#include <filesystem>
#include <fmt/format.h>
#include <fstream>

#include "tests/bench/baselines.h"
#include "tests/bench/measure.h"
#include "tests/bench/reading.h"
#include "tests/bench/sections.h"
#include "tests/support/paths.h"

namespace bench {

void measureCommands(const Options& options, const std::string& root)
{
    if (options.seglens.empty()) {
        return;
    }
    const auto running = [](const std::vector<std::string>& command) {
        return [command] { expect(runChild(command).exitCode <= 1, command.at(0) + " " + command.at(1) + " failed"); };
    };
    // The page cache holds a copy in smaller pieces than a file that was appended to, and support engineers get copies.
    const std::string home = root + "/commands";
    const std::string copy = home + "/orders-0";
    const std::string archive = home + "/orders.tar.gz";
    const Workload written = writeOrders(home + "/written", options.bytes);
    running({"cp", "-r", written.dir, copy})();
    running({"tar", "czf", archive, "-C", home, "orders-0"})();
    const std::vector logs = {copy + written.logs.front().substr(written.dir.size())};
    running({"sync", logs.front(), archive})();

    const auto checksums = [&] { expect(checksumBatches(logs) == written.batches, "a checksum is wrong"); };
    const auto decoding = [](const std::vector<std::string>& files) {
        return [files] { expect(decodeBatches(files) > 0, "no record was decoded"); };
    };
    const auto row = [&](const char* name, double goal, std::vector<std::string> arguments,
                         const std::function<void()>& baseline) {
        arguments.insert(arguments.begin(), options.seglens);
        arguments.insert(arguments.end(), {"--threads", "1"});
        compare({name, goal, written.bytes, running(arguments), baseline}, options.repeats);
    };
    printHeading(fmt::format("Whole commands with one thread on a copy of {} of JSON records, over mapping and "
                             "checksum, a bare decode loop (twice), and gzip -t",
                             mib(written.bytes)));
    row("check --depth walk", 1.1, {"check", copy, "--depth", "walk"}, checksums);
    row("records --jsonl, as text", 2.5, {"records", copy, "--jsonl", "--payload", "text"}, decoding(logs));
    row("stats", 2, {"stats", copy}, decoding(logs));
    row("check of a .tar.gz", 0.35, {"check", archive}, running({"gzip", "-t", archive}));

    printHeading("The same on the file that was appended to, as a broker leaves it, over a bare decode loop");
    row("records --jsonl, as text", 2.5, {"records", written.dir, "--jsonl", "--payload", "text"},
        decoding(written.logs));
    row("records --jsonl", 2.5, {"records", written.dir, "--jsonl"}, decoding(written.logs));
    std::filesystem::remove_all(written.dir);

    const Workload small = writeEvents(home + "/written", options.bytes);
    const std::string events = home + "/events-0";
    const std::vector eventLogs = {events + small.logs.front().substr(small.dir.size())};
    running({"cp", "-r", small.dir, events})();
    std::filesystem::remove_all(small.dir);
    running({"sync", eventLogs.front()})();
    printHeading("The same with records of 100 bytes, over a bare decode loop");
    row("records --jsonl", 4, {"records", events, "--jsonl"}, decoding(eventLogs));
    row("records --jsonl, as text", 4, {"records", events, "--jsonl", "--payload", "text"}, decoding(eventLogs));
    row("stats", 2, {"stats", events}, decoding(eventLogs));
    std::filesystem::remove_all(events);

    // Both are log dirs after a clean shutdown, so startup recovers only a segment without its index.
    const std::string intact = home + "/intact";
    const std::string unindexed = home + "/unindexed";
    std::ofstream(copy + "/partition.metadata") << "version: 0\ntopic_id: p6kZxL3pRSaY5n0tQn4Zpg";
    std::ofstream(copy + "/leader-epoch-checkpoint") << "0\n1\n0 0\n"; // else a repair of it would be rehearsed
    for (const std::string& logDir : {intact, unindexed}) {
        std::filesystem::create_directory(logDir);
        running({"cp", "-rl", copy, logDir})();
        std::ofstream(logDir + "/.kafka_cleanshutdown").flush();
    }
    std::filesystem::remove(
        std::filesystem::path(unindexed + logs.front().substr(home.size())).replace_extension(".index"));
    printHeading("check --depth walk of a segment whose index is missing, over that of the intact one");
    for (const std::string threads : {"1", "2"}) {
        const auto checking = [&](const std::string& logDir) {
            return running({options.seglens, "check", logDir, "--depth", "walk", "--threads", threads});
        };
        compare({"threads: " + threads, 1.2, written.bytes, checking(unindexed), checking(intact)}, options.repeats);
    }
    std::filesystem::remove_all(home);
}

void measureBadPage(const Options& options, const std::string& root)
{
    const std::string faults = test::buildDir() + "/tests/libio_faults.so";
    if (options.seglens.empty() || !std::filesystem::exists(faults)) {
        return;
    }
    const std::string home = root + "/bad-page";
    const Workload written = writeOrders(home, 2 * options.bytes);
    std::ofstream(written.dir + "/partition.metadata") << "version: 0\ntopic_id: p6kZxL3pRSaY5n0tQn4Zpg";
    std::ofstream(written.dir + "/leader-epoch-checkpoint") << "0\n1\n0 0\n";
    std::ofstream(home + "/.kafka_cleanshutdown").flush();

    printHeading(fmt::format("check of {} with one unreadable page, over that without", mib(written.bytes)));
    for (const std::string depth : {"walk", "decode"}) {
        const auto checking = [&](const std::string& fault) {
            return [&, fault] {
                const ChildRun run =
                    runChild({"env", "LD_PRELOAD=" + faults, "SEGLENS_FAULT=" + fault, "SEGLENS_FAULT_PATH=.log",
                              options.seglens, "check", home, "--depth", depth});
                expect((run.exitCode == 3) != fault.empty(), "only the unreadable page must fail the check");
            };
        };
        compare({"--depth " + depth, 1.2, written.bytes, checking("middle-page"), checking("")}, options.repeats);
    }
    std::filesystem::remove_all(home);
}

} // namespace bench
