#pragma once
// The parts of a run. Each prints its lines.

#include <algorithm>
#include <string>
#include <vector>

#include "tests/bench/workload.h"

namespace bench {

struct Options {
    std::uint64_t bytes = std::uint64_t{512} << 20;
    int repeats = 5;
    std::string seglens;       // program; empty: what needs it is left out
    std::string staticSeglens; // likewise
    std::string otherSeglens;  // likewise; another build to compare with
    std::string kafkaLibs;     // directory with a release's jars; empty: left out
    std::uint64_t kafkaBytes = std::uint64_t{64} << 20;
};

/// `most` for the default size, less for smaller ones.
inline std::uint64_t scaled(const Options& options, std::uint64_t most)
{
    return std::clamp<std::uint64_t>(most * (options.bytes >> 20U) / 512, 4, most);
}

/// Peak memory of the command line.
void measureMemory(const Options& options, const std::vector<Workload>& workloads);
/// Walk against mapping and checksum alone, and two threads against one.
void measureWalk(const Options& options, const std::vector<Workload>& workloads);
/// Decoding against the bare codec and a walk of varints.
void measureDecode(const Options& options, const std::vector<Workload>& workloads);
/// The checks of one walk against the walk.
void measureCheck(const Options& options, const std::vector<Workload>& workloads);
/// The whole default `check` against a bare loop that decodes, and two threads against one.
void measureDefaultCheck(const Options& options, const std::string& root);
/// Rebuilding and the predicted start against the walk, and the latter against a broker. Writes into `root`, the log
/// dir of the workloads.
void measureRecovery(const Options& options, const std::string& root, const std::vector<Workload>& workloads);
/// Commands on ten times the segments, partitions, producers and findings, and on very large directories.
void measureScale(const Options& options, const std::string& root);
/// `check` and `report` on ten times the damaged places, and the memory of `check` with many corrections.
void measureDamage(const Options& options, const std::string& root);
/// Each built-in lesson from start to end.
void measureLessons(const Options& options);
/// `report --from` on the results of a large cluster.
void measureMerge(const Options& options, const std::string& root);
/// `repair` of three replicas of twice the size, against `check`.
void measureRestore(const Options& options, const std::string& root);
/// `check` of three large replicas with one corrupt batch, against healthy ones; and of many damaged partitions.
void measureRehearsal(const Options& options, const std::string& root);
/// `check` and its printed steps on a broker of forty times the size and on a tenth of it, with a cold page cache.
void measureProduction(const Options& options, const std::string& root);
/// `check` of a server.log.
void measureLogs(const Options& options, const std::string& root);
/// Whole commands on a copy of JSON records, and on an archive of it.
void measureCommands(const Options& options, const std::string& root);
/// `records --order time` against the plain listing, and what its first rows and a jump read.
void measureTimeOrder(const Options& options, const std::string& root);
/// `records --latest-per-key` against `stats`, and its memory for each key.
void measureLatestPerKey(const Options& options, const std::string& root);
/// `records --count-by` against a filter, `stats` and jq, its memory, and the traffic from the headers against a check.
void measureCounts(const Options& options, const std::string& root);
/// `check` of a segment of twice the size with one unreadable page, against the same without.
void measureBadPage(const Options& options, const std::string& root);
/// A filter on a JSON field against decoding and a look-up by simdjson.
void measureFilter(const Options& options, const std::string& root);
/// The static program against the dynamic one.
void measureStatic(const Options& options, const std::vector<Workload>& workloads);
/// Whole commands, against those of another build.
void measureBuilds(const Options& options, const std::string& root);
/// The command line against kafka-dump-log.
void measureKafka(const Options& options, const std::string& root);

} // namespace bench
