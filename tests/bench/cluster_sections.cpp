// What a check of a cluster runs: the static program on each host, and the merge.

#include <algorithm>
#include <filesystem>
#include <fmt/format.h>
#include <fstream>

#include "core/cluster/log_dirs_writer.h"
#include "core/report/command_output/finding_rows.h"
#include "tests/bench/measure.h"
#include "tests/bench/reading.h"
#include "tests/bench/sections.h"

namespace bench {

namespace {

constexpr std::int64_t kBrokers = 200;

std::string findingLine(const std::string& dir, bool harmless)
{
    core::Finding finding;
    finding.id = harmless ? "psnap-stray" : "idx-missing";
    finding.severity = harmless ? core::Severity::Info : core::Severity::Degraded;
    finding.harmless = harmless;
    finding.dir = dir;
    finding.file = "00000000000000000000.index";
    finding.sentence = finding.cause = finding.broker =
        core::sentence("A sentence that is about as long as those of real findings.");
    std::string line = "{";
    core::JsonWriter json(line);
    core::writeFinding(json, {.dir = dir}, finding, {});
    return line + "}\n";
}

/// Three replicas of each partition, each with four leader epochs and a normal state. One in 100 has a problem, and
/// the first broker lags.
void writeBrokerResult(const std::string& file, std::int64_t broker, std::int64_t replicas)
{
    std::ofstream out(file);
    out << R"({"seglens":{"schema":1,"command":"check"}})" << '\n';
    core::ResultLogDir logDir{.info = {.clusterId = "MkU3OEVBNTcwNTJENDM2Qk",
                                       .path = "/var/lib/kafka",
                                       .broker = {.node = static_cast<std::int32_t>(broker)}}};
    for (std::int64_t i = 0; i < replicas; ++i) {
        const std::string dir = fmt::format("customer-events-{}-{}", i / 3, (broker + i % 3) % kBrokers);
        const core::Offset end{broker == 0 ? 48'000'000 : 50'000'000};
        const core::Offset start{10'000'000};
        core::Assignment assignment{.topicId = fmt::format("{:022}", i / 3)};
        for (std::int64_t each = 0; each < 3; ++each) {
            assignment.state.replicas.push_back(
                static_cast<std::int32_t>((broker + i % 3 + kBrokers - each) % kBrokers));
        }
        assignment.state.isr = assignment.state.replicas;
        const core::ReplicaState state{
            .topicId = assignment.topicId,
            .end = end,
            .segments = {start, {25'000'000}, {45'000'000}},
            .epochs = {{11, start}, {12, {20'000'000}}, {14, {30'000'000}}, {17, {40'000'000}}},
            .highWatermark = end};
        logDir.replicas.push_back(
            {.partition = dir, .usable = true, .state = state, .logStart = start, .assignment = assignment});
        out << findingLine(dir, true) << (i % 100 == 0 ? findingLine(dir, false) : "");
    }
    std::string logDirs;
    core::JsonWriter json(logDirs);
    core::writeResultLogDirs(json, {logDir});
    out << R"({"verdict":{"complete":true}})"
        << "\n{\"logDirs\":" << logDirs << "}\n{\"settings\":[]}\n";
}

} // namespace

void measureMerge(const Options& options, const std::string& root)
{
    if (options.seglens.empty()) {
        return;
    }
    const auto replicas =
        static_cast<std::int64_t>(std::min<std::uint64_t>(4000, 4000 * options.bytes / Options().bytes));
    const std::string dir = root + "/results";
    std::filesystem::create_directory(dir);
    std::vector<std::string> command = {options.seglens, "report", "-o", dir + "/report.json", "--from"};
    for (std::int64_t broker = 0; broker < kBrokers; ++broker) {
        command.push_back(fmt::format("{}/broker{}.jsonl", dir, broker));
        writeBrokerResult(command.back(), broker, replicas);
    }
    printHeading("Merging the results of a cluster; goal 10 s");
    printPeak(fmt::format("{} brokers, {} each", kBrokers, replicas), runChild(command), std::uint64_t{500} << 20);
    std::string report;
    std::getline(std::ifstream(dir + "/report.json"), report, '\0');
    expect(report.find(fmt::format("\"replicas\":{},", kBrokers * replicas)) != std::string::npos,
           "the merge missed replicas");
    std::filesystem::remove_all(dir);
}

void measureRestore(const Options& options, const std::string& root)
{
    if (options.seglens.empty()) {
        return;
    }
    namespace fs = std::filesystem;
    const std::string dir = root + "/cluster";
    const Workload first = writeSegment(dir + "/1", "orders", 2 * options.bytes);
    for (const std::string node : {"1", "2", "3"}) {
        const fs::path logDir = fs::path(dir) / node;
        if (node != "1") {
            fs::create_directories(logDir);
            fs::copy(first.dir, logDir / fs::path(first.dir).filename());
        }
        std::ofstream(logDir / "meta.properties") << "version=1\ncluster.id=MkU3OEVBNTcwNTJENDM2Qg\nnode.id=" << node;
    }
    const auto corrupt = [&first] {
        std::fstream(first.logs.front(), std::ios::in | std::ios::out | std::ios::binary)
                .seekp(static_cast<std::streamoff>(first.bytes / 2))
            << "corrupt!";
    };
    const std::vector<std::string> repair = {options.seglens, "repair", dir, "--yes", "--backup", root + "/backup"};
    printHeading("Restoring one batch from two other replicas, over a check of all three");
    corrupt();
    printPeak("repair", runChild(repair), std::uint64_t{150} << 20);
    expect(runChild({options.seglens, "check", dir, "--only", "batch-crc-mismatch", "--only", "replica-incomplete"})
                   .exitCode == 0,
           "the batch was not restored");
    compare({"repair", 1.5, 3 * first.bytes, [&] { expect(runChild(repair).exitCode == 0, "repair failed"); },
             [&] {
                 expect(runChild({options.seglens, "check", dir}).exitCode == 1, "check failed");
             },
             corrupt},
            options.repeats);
    fs::remove_all(dir);
    fs::remove_all(root + "/backup");
}

void measureStatic(const Options& options, const std::vector<Workload>& workloads)
{
    if (options.seglens.empty() || options.staticSeglens.empty()) {
        return;
    }
    printHeading("check --depth decode, the static program over the dynamic one");
    for (const Workload& workload : workloads) {
        const auto check = [&workload](const std::string& program) {
            expect(runChild({program, "check", "--depth", "decode", workload.dir}).exitCode <= 1, program + " failed");
        };
        compare({workload.name, 1.05, workload.bytes, [&] { check(options.staticSeglens); },
                 [&] { check(options.seglens); }},
                options.repeats);
    }
}

} // namespace bench
