#pragma once
// Compares the replicas of one partition on different brokers.

#include "core/health/dirs/root_check.h"

namespace core {

struct ReplicaToCheck {
    std::size_t logDir = 0; // passed on to the sink
    std::string shown;      // its path in messages, escaped
    PartitionDir partition;
};

/// Compares each replica with the most advanced one. Corruption and read errors are left to the partition's own check.
void checkReplicas(const std::vector<ReplicaToCheck>& replicas, const RunContext& context, const RootSink& sink);

} // namespace core
