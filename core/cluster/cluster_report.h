#pragma once
// What merging the results of many hosts gives: one assessment with each cause once, and what is known of each host.
// A "host" is an index into ClusterReport::hosts throughout this folder.

#include <map>

#include "core/cluster/host_result.h"
#include "core/report/ticket/report_timeline.h"

namespace core {

/// What the merged report says of a finding besides its own members.
struct FindingSource {
    std::string title = {};  // of the cause of its incident
    std::string path = {};   // of that cause, on its host
    std::uint64_t count = 1; // the finding itself, and the repeats on its host that were not kept
};

/// What was compared, and where the comparison had limits.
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
    std::uint64_t compacted = 0;     // with gaps that compaction explains

    bool hasComparedAny() const { return partitions > single; }
};

/// How far a replica on a running broker is behind the others.
struct RunningLag {
    std::uint64_t offsets = 0;
    std::size_t host = 0;
    std::string partition = {};
};

struct ClusterReport {
    /// Has the findings of the incidents, unsorted. Here Finding::input and Action::brokers are hosts.
    Assessment assessment = {};
    std::vector<FindingSource> sources = {}; // one for each of assessment.findings
    std::vector<HostSummary> hosts = {};     // in the order of the result files
    ReplicaCounts counts = {};
    RunningLag largestRunningLag = {}; // 0 offsets if no running replica lags
    /// By partition, a row for each replica, for the first 1,000 partitions in which the comparison finds a problem.
    std::map<std::string, std::vector<TimelineRow>> timelines = {};

    /// Returns the indexes of an incident's findings, by host.
    std::map<std::size_t, std::vector<std::size_t>> byHost(const CaseIncident& incident) const;
    /// Counts these findings together with their repeats that were not kept.
    std::uint64_t countOf(std::span<const std::size_t> findings) const;
};

/// Lists the names of hosts: "a, b and c". Of many, it gives the first few and how many more there are.
Text hostsPhrase(const std::vector<std::string>& names);

} // namespace core
