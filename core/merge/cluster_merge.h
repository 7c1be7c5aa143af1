#pragma once
// Merges the check results of many hosts into one assessment: each cause once, and the replicas of each partition
// compared.

#include <functional>
#include <map>

#include "core/merge/host_result.h"
#include "core/report/ticket/report_timeline.h"

namespace core {

/// What the merged JSON says of a finding besides its members.
struct FindingSource {
    std::string title = {};
    std::string place = {};
    std::uint64_t count = 1; // with the repeats on its host that were not kept
};

struct ReplicaCounts {
    std::uint64_t clusters = 0;
    std::uint64_t partitions = 0;
    std::uint64_t replicas = 0;
    std::uint64_t running = 0; // replicas on running brokers
    // Partitions:
    std::uint64_t single = 0;        // found on one node only
    std::uint64_t unusable = 0;      // with a replica whose log end is unknown
    std::uint64_t withoutEpochs = 0; // with a replica that could be compared by its log end only
    std::uint64_t behindCleaner = 0; // with a replica that ends before what another one has compacted
};

struct RunningLag {
    std::uint64_t offsets = 0;
    std::size_t host = 0;
    std::string partition = {};
};

struct ClusterReport {
    /// Its findings are the causes of its incidents, unsorted. Finding::input and Step::brokers are hosts.
    Assessment assessment = {};
    std::vector<FindingSource> sources = {}; // by finding
    std::vector<HostSummary> hosts = {};
    ReplicaCounts counts = {};
    RunningLag largestRunningLag = {};
    std::map<std::string, std::vector<TimelineRow>> timelines = {}; // of some partitions whose replicas differ

    /// The findings of an incident, by host.
    std::map<std::size_t, std::vector<std::size_t>> byHost(const CaseIncident& incident) const;
    std::uint64_t countOf(std::span<const std::size_t> findings) const;
};

using ResultOpener = std::function<Result<FileContent>(const std::string& file)>;

/// Each file is one host and gives it its name. A file that cannot be read is a host that was not checked, so the only
/// error is Cancelled.
Result<ClusterReport> mergeResults(const std::vector<std::string>& files, const ResultOpener& open,
                                   const RunContext& context);

} // namespace core
