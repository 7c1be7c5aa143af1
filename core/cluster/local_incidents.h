#pragma once
// The incidents that the hosts have found, each with its own files only. They wait here while the replicas are
// compared, because the comparison can replace an incident or change its severity. Those that remain are reported.

#include "core/case/log_messages/traits.h"
#include "core/cluster/merged_causes.h"

namespace core {

/// An incident of one host. Finding::input of its findings is that host.
struct LocalIncident : HostIncident {
    /// The incident is not reported, because all replicas together refute it or explain it better.
    bool superseded = false;
    /// The comparison has chosen the repair of its replica.
    bool isPlanned = false;
    /// The hosts that the comparison repairs along with this one, as when two replicas have the same corrupt batch.
    std::set<std::size_t> hostsToRepair = {};

    std::size_t host() const { return cause().input; }
};

/// A local incident, and the replica that it is about.
struct IncidentOnReplica {
    LocalIncident* incident = nullptr;
    const ReplicaState* replica = nullptr;
};

class LocalIncidents {
public:
    /// `logDirs` must outlive this object.
    explicit LocalIncidents(const HostedLogDirs& logDirs)
        : logDirs_(logDirs)
    {
    }

    /// Adds an incident of `host`. All must be added before any is looked up.
    void add(HostIncident incident, std::size_t host);

    /// Returns the incidents on these replicas of a partition, except for the superseded ones.
    std::vector<IncidentOnReplica> on(const std::string& partition, std::span<const ReplicaState> replicas);
    /// Returns the first cause on `host` that is one of `causes` and names `node`, if that is given. Else null.
    const Finding* causeOnHost(std::size_t host, std::optional<std::int32_t> node, const FindingSet& causes) const;
    /// Supersedes those incidents on the replicas whose cause is one of `causes`.
    void supersede(const std::string& partition, std::span<const ReplicaState> replicas, const FindingSet& causes);
    /// Supersedes the incidents of `host` whose cause has this finding ID.
    void supersedeOnHost(std::size_t host, std::string_view causeId);
    /// Supersedes the incidents of all hosts that are about this message in a server log, and that quote the
    /// name of `partition` if one is given.
    void supersedeLogged(std::string_view messageId, std::string_view partition = {});

    /// Ends the comparisons: adds the incidents that remain to `causes`, with their advice or their repair.
    /// A host with a superseded incident loses the recommended action in its summary.
    void reportRemaining(MergedCauses& causes, std::span<HostSummary> hosts) &&;

private:
    bool areAllBrokersSeenStopped() const;

    const HostedLogDirs& logDirs_;
    std::vector<LocalIncident> incidents_;
    std::multimap<std::string, std::size_t> byPartition_; // to the index in incidents_
};

} // namespace core
