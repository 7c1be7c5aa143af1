// What it costs that `check` rehearses its repairs, for large replicas and for many.

#include <algorithm>
#include <filesystem>
#include <fmt/format.h>
#include <fstream>
#include <set>

#include "tests/bench/measure.h"
#include "tests/bench/reading.h"
#include "tests/bench/sections.h"

namespace bench {

namespace {

std::function<void()> checkOfCluster(const Options& options, const std::string& cluster, int exitCode)
{
    return [&options, cluster, exitCode] {
        expect(runChild({options.seglens, "check", cluster}).exitCode == exitCode, "check of " + cluster + " failed");
    };
}

void measureLargeReplicas(const Options& options, const std::string& dir)
{
    const Workload log = writeSegments(dir + "/source", "orders", 8, 2 * options.bytes);
    std::ofstream(log.dir + "/leader-epoch-checkpoint") << "0\n1\n0 0\n";
    std::ofstream(log.dir + "/partition.metadata") << "version: 0\ntopic_id: 3kF0bWx1T9mZr2cVd8sHqA";
    for (const char* const file : {"recovery-point-offset-checkpoint", "replication-offset-checkpoint"}) {
        std::ofstream(dir + "/source/" + file) << "0\n1\norders 0 " << log.records << '\n';
    }
    linkBrokers(dir + "/source", dir + "/healthy");
    linkBrokers(dir + "/source", dir + "/corrupt");
    corruptCopyOf(dir + "/corrupt/1" + log.logs.at(3).substr((dir + "/source").size()));
    printHeading("check of three replicas of 8 segments with one corrupt batch, over healthy ones");
    printPeak("check", runChild({options.seglens, "check", dir + "/corrupt"}), std::uint64_t{200} << 20);
    compare({"one corrupt batch", 1.25, 3 * log.bytes, checkOfCluster(options, dir + "/corrupt", 1),
             checkOfCluster(options, dir + "/healthy", 0)},
            options.repeats);
}

/// Returns the path of one broker or three, in which each partition has one corrupt replica.
std::string corruptPartitions(const std::string& dir, std::uint64_t partitions, std::uint64_t brokers)
{
    const std::string source = fmt::format("{}/source-{}-of-{}", dir, partitions, brokers);
    const std::string cluster = fmt::format("{}/cluster-{}-of-{}", dir, partitions, brokers);
    writeLogDir(source, partitions);
    linkBrokers(source, cluster);
    for (std::uint64_t i = 0; i < partitions; ++i) {
        corruptCopyOf(fmt::format("{}/{}/orders-{}/{:020}.log", cluster, 1 + i % brokers, i, 0));
    }
    return brokers == 1 ? cluster + "/1" : cluster;
}

/// Among three brokers a restore is rehearsed, and for one an accepted loss. The search for the origin of a misdirected
/// page looks at up to 64 partitions, so the smaller pair of sizes lies on both sides of that limit.
void measureManyReplicas(const Options& options, const std::string& dir)
{
    printHeading("check of ten times as many corrupt partitions");
    const std::uint64_t most = std::clamp<std::uint64_t>(200 * options.bytes / Options().bytes, 3, 200);
    for (const std::uint64_t fewer : std::set{std::min<std::uint64_t>(40, most), most}) {
        for (const std::uint64_t brokers : {1U, 3U}) {
            const std::string name =
                fmt::format("{} over {}, {}", 10 * fewer, fewer, brokers == 1 ? "1 broker" : "3 brokers");
            compare({name, 12, 0, checkOfCluster(options, corruptPartitions(dir, 10 * fewer, brokers), 1),
                     checkOfCluster(options, corruptPartitions(dir, fewer, brokers), 1)},
                    options.repeats);
        }
    }
}

} // namespace

void measureRehearsal(const Options& options, const std::string& root)
{
    if (options.seglens.empty()) {
        return;
    }
    const std::string dir = root + "/rehearsal";
    measureLargeReplicas(options, dir);
    measureManyReplicas(options, dir);
    std::filesystem::remove_all(dir);
}

} // namespace bench
