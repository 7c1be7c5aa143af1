#pragma once
// The merge has no files, so it chooses no repair. Its steps bring the replicas of a partition together on each
// affected host, where a check can read them all and try the repair in memory.

#include "core/merge/host_steps.h"

namespace core {

/// What the results show to be wrong on one host.
struct HostTrouble {
    PartitionNames partitions = {};           // "" stands for the root of a log dir
    PartitionNames needingOtherReplicas = {}; // those of them whose other replicas the check must see
    /// Other partitions, whose replica is absent on this host but gets no check. Only a check of whole log dirs comes
    /// across them, and it then needs their other replicas.
    PartitionNames absentWithoutRepair = {};
    bool needsStop = false;
};

/// Returns the steps that fetch the other replicas to `host`, and check its own together with them.
HostProcedure checkOnHost(std::size_t host, const HostTrouble& trouble, std::span<const HostSummary> hosts,
                          std::span<const HostedLogDir> logDirs);

} // namespace core
