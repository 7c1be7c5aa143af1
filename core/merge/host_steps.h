#pragma once
// The steps when each replica is on its own host. The merge has no files, so it chooses no repair: its steps bring the
// replicas of a partition together on each affected host, where a check rehearses the repair.

#include "core/merge/host_result.h"
#include "core/steps/step_order.h"

namespace core {

struct HostedLogDir : ResultLogDir {
    std::size_t host = 0;
    std::size_t firstHost = 0; // with this node ID
    std::string name = {};     // of the host, escaped
    bool hasCheckpoints = false;
    /// A repair moves such a directory away, so a check that names it could not be run again.
    std::set<std::string, std::less<>> ofEarlierTopics = {};
};

/// What the results show to be wrong on one host.
struct HostTrouble {
    std::set<std::string, std::less<>> partitions = {}; // "" stands for the root of a log dir
    std::set<std::string, std::less<>> compared = {};   // those whose other replicas a check must see
    bool needsStop = false;
};

/// The steps for one host, as orderSteps() takes them. Step::brokers are hosts.
using HostProcedure = std::vector<Step>;

Text onHost(const std::string& name, const Text& text);

/// For a finding of the comparison that needs no repair.
HostProcedure adviceFor(const Finding& finding, const HostedLogDir& place);

/// Fetches the other replicas, and checks the host's own together with them.
HostProcedure checkOnHost(std::size_t host, const HostTrouble& trouble, std::span<const HostSummary> hosts,
                          std::span<const HostedLogDir> logDirs);

/// Fills in the steps of the assessment and of its incidents, by whose index `procedures` are given.
void orderOnHosts(Assessment& assessment, std::span<const std::vector<HostProcedure>> procedures,
                  std::span<const StepBroker> hosts);

} // namespace core
