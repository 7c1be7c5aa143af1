// The same commands with two builds of the program. A release build optimizes only the files that
// packaging/units.cmake lists, so a row above its goal points to a hot file that is missing there.

#include <filesystem>
#include <fmt/format.h>
#include <fstream>

#include "tests/bench/measure.h"
#include "tests/bench/reading.h"
#include "tests/bench/sections.h"
#include "tests/support/paths.h"

namespace bench {

namespace {

constexpr double kLargeDataGoal = 1.1;
constexpr double kManyFilesGoal = 1.25;

/// Writes a partition that repeats the first segment of one of the demo. No CRC covers the base offset of a batch.
void writeRepeatedDemo(const std::string& logDir, const std::string& name, std::uint64_t bytes)
{
    const std::string demo = test::sourceDir() + "/resources/demo";
    const core::FileContent log = value(core::diskDirectory(demo, true)->open(name + "/00000000000000000000.log"));
    std::vector<core::BatchHeader> headers = headersOf(log);
    std::erase_if(headers, [](const core::BatchHeader& header) { return header.isTransactional(); });
    std::filesystem::create_directories(logDir + "/" + name);

    constexpr int kSegments = 4;
    std::int64_t offset = 0;
    for (int segment = 0; segment < kSegments; ++segment) {
        std::ofstream out(fmt::format("{}/{}/{:020}.log", logDir, name, offset), std::ios::binary);
        for (std::uint64_t batch = 0, written = 0; written < bytes / kSegments; ++batch) {
            const core::BatchHeader& header = headers.at(batch % headers.size());
            for (int shift = 56; shift >= 0; shift -= 8) {
                out.put(static_cast<char>(offset >> shift));
            }
            out << core::textOf(log.bytes(header.end() - header.size, header.size).subspan(sizeof offset));
            offset += header.lastOffsetDelta + 1;
            written += header.size;
        }
    }
}

class TwoBuilds {
public:
    TwoBuilds(const Options& options, std::string home)
        : options_(options)
        , home_(std::move(home))
    {
    }

    void largePartitions() const
    {
        writeWorkloads(home_ + "/kinds", options_.bytes);
        writeOrders(home_ + "/json", options_.bytes / 2);
        shell("cp -r json copy && cp -r json torn && tar czf json.tgz json && rm torn/*/*index");
        shell("dd if=/dev/zero of=\"$(ls torn/*/*.log)\" bs=4096 seek=100 count=1 conv=notrunc");
        rows("large partitions", kLargeDataGoal,
             {"check kinds",
              "check kinds --depth walk",
              "check json",
              "check json.tgz",
              "check torn",
              "preview kinds",
              "report torn -o -",
              "batches kinds --jsonl",
              "records json",
              "records json --jsonl --payload text",
              "records json --jsonl --payload decoded",
              "dump --deep-iteration json/*/*.log",
              "stats kinds",
              "find json --filter 'state: absent'",
              "find json --filter 'value.amount > 99999'",
              "producers kinds",
              "txns kinds",
              "index json/*/*.index",
              "advise json",
              "compare json/orders-0 copy/orders-0",
              "rebuild kinds -n",
              "recover kinds -n",
              "repair torn --accept-loss -n",
              "salvage torn --output out -n",
              "scrub json -o out",
              "retention kinds --config cleanup.policy=compact"});
    }

    void internalTopics() const
    {
        writeRepeatedDemo(home_ + "/groups", "__consumer_offsets-0", options_.bytes / 16);
        writeRepeatedDemo(home_ + "/txns", "__transaction_state-0", options_.bytes / 16);
        writeRepeatedDemo(home_ + "/metadata", "__cluster_metadata-0", options_.bytes / 16);
        shell(R"(for dir in groups txns metadata; do touch $dir/.lock; "$0" rebuild $dir --yes --backup backup; done)");
        rows("internal topics", kLargeDataGoal,
             {"check groups", "groups groups", "records groups --jsonl --payload decoded", "retention groups",
              "check txns", "check metadata", "dump --cluster-metadata-decoder metadata/*/*.log"});
    }

    void replicas() const
    {
        const Workload log = writeSegments(home_ + "/replica", "orders", 8, options_.bytes / 32);
        linkBrokers(home_ + "/replica", home_ + "/cluster");
        corruptCopyOf(home_ + "/cluster/1" + log.logs.at(3).substr((home_ + "/replica").size()));
        rows("three replicas", kLargeDataGoal, {"check cluster", "repair cluster -n"});
        shell(R"(for n in 1 2 3; do "$0" check cluster/$n --jsonl >$n.result; [ $? -le 1 ] || exit 2; done)");
        rows("their stored results", kManyFilesGoal, {"report --from *.result --lang zh_CN -o out.html"});
    }

    void serverLogs() const
    {
        writeServerLog(home_ + "/server.log", options_.bytes / 4, /*pairs=*/50, /*frames=*/12);
        writeServerLog(home_ + "/errors.log", options_.bytes / 4, /*pairs=*/1, /*frames=*/0);
        rows("server logs", kLargeDataGoal, {"check server.log", "check errors.log"});
    }

    void manyFiles() const
    {
        writeLogDir(home_ + "/partitions", scaled(options_, 1000));
        writeSegments(home_ + "/segments", "orders", scaled(options_, 2000), 5000);
        shell("cp -r partitions linked"); // `recover partitions` would refuse to change files with several hard links
        linkBrokers(home_ + "/linked", home_ + "/brokers");
        shell(R"(for node in 1 2 3; do "$0" check brokers/$node --jsonl >$node.jsonl; done)");
        rows("many small partitions and segments", kManyFilesGoal,
             {"info partitions", "check partitions", "check partitions --jsonl", "preview partitions",
              "monitor partitions", "report partitions -o -", "repair partitions -n", "recover partitions -n",
              "check brokers", "report --from *.jsonl", "check segments", "report segments -o -"});
    }

private:
    /// Runs a script among the workloads, with the program as $0.
    void shell(const std::string& script, const std::string& program) const
    {
        const int code =
            runChild({"sh", "-c", "cd \"$1\" && " + script, std::filesystem::absolute(program), home_}).exitCode;
        expect(code <= 1, fmt::format("{} ended with {}", script, code)); // 1: something was found
    }
    void shell(const std::string& script) const { shell(script, options_.seglens); }

    void rows(const std::string& subject, double goal, std::initializer_list<std::string> commands) const
    {
        printHeading("This build over the other one: " + subject);
        for (const std::string& command : commands) {
            const std::string script = "rm -rf out out.html && \"$0\" " + command;
            compare({fmt::format("{:<48}", command), goal, 0, [&] { shell(script); },
                     [&] { shell(script, options_.otherSeglens); }},
                    options_.repeats);
        }
    }

    const Options& options_;
    std::string home_;
};

} // namespace

void measureBuilds(const Options& options, const std::string& root)
{
    if (options.seglens.empty() || options.otherSeglens.empty()) {
        return;
    }
    const TwoBuilds builds(options, root + "/builds");
    builds.largePartitions();
    builds.internalTopics();
    builds.replicas();
    builds.serverLogs();
    builds.manyFiles();
    std::filesystem::remove_all(root + "/builds");
}

} // namespace bench
