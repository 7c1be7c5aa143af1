#pragma once
// The steps when each replica is on its own host: where a step runs, which files to fetch from where, and what to run
// on them. Nothing here is rehearsed, because the merge has no files.

#include "core/advice/step_order.h"
#include "core/cluster/host_result.h"

namespace core {

/// Where a replica is. The names are escaped.
struct HostLogDir {
    std::size_t host = 0;
    std::string name = {};
    std::string path = {}; // empty: its result does not say
};

/// The replicas of a partition by the results of their hosts.
struct HostedPartition : PartitionReplicas {
    ReplicaComparison comparison = {};
    std::set<Offset> markers = {};                            // of transactions, which a host lacks and can write again
    std::multimap<std::size_t, const char*> checkpoints = {}; // by place, the root files that describe the replica
    std::set<std::size_t> withBadEpochFile = {};              // places where it may be missing
    bool allRead = true;                                      // so what none of them has is lost
};

/// The steps for one host, as orderSteps() takes them but with their repairs. Step::brokers are hosts.
using HostProcedure = std::vector<Step>;

/// The steps of a host's own result.
HostProcedure stepsOnHost(std::vector<Step> steps, std::size_t host, const std::string& name);

/// For a finding of the comparison that needs no restore.
HostProcedure adviceFor(const Finding& finding, const HostLogDir& place);

/// One for each replica that needs restoring. `findings` are those of the comparison, and `places` is indexed by their
/// log dirs and by ReplicaState::place. `restores` counts up, and names the folders for the copies.
std::vector<HostProcedure> restoresOf(const HostedPartition& partition, const Finding& cause,
                                      std::span<const Finding> findings, std::span<const HostLogDir> places,
                                      std::size_t& restores);

/// Fills in the steps of the assessment and of its incidents, by whose index `procedures` are given.
void orderOnHosts(Assessment& assessment, std::span<const std::vector<HostProcedure>> procedures,
                  std::span<const StepBroker> hosts);

} // namespace core
