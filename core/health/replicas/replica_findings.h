#pragma once
// The findings that follow from comparing a partition's replicas: one for each replica that differs from the history.

#include <functional>

#include "core/health/catalogue/finding.h"
#include "core/health/replicas/replica_model.h"

namespace core {

inline constexpr const char* kNoOtherReplica = CORE_TEXT(
    "core",
    "No other replica has these records, so only a backup can bring them back. The broker can run without them.");

struct ReplicaWords {
    std::function<std::string(std::size_t replica)> path; // escaped
    std::vector<std::string> groups = {};                 // that a partition of __consumer_offsets holds; escaped
};

using ReplicaSink = std::function<void(std::size_t replica, Finding)>;

void reportReplicas(const PartitionReplicas& partition, const ReplicaComparison& comparison, const ReplicaWords& words,
                    const ReplicaSink& sink);

/// `folder` would be the log dir of a broker with this many replicas. The names are escaped.
Finding emptyLogDirFinding(std::int32_t node, const std::string& folder, const std::string& clusterId,
                           std::int64_t replicas);

/// Also of a partition that has none now; -1 if unknown.
std::int32_t lastLeaderOf(const ClusterPartition& state);

/// "broker 2", "brokers 2 and 3"
Text nodesPhrase(const std::vector<std::int32_t>& nodes);

/// A restore could bring back deleted keys, change the outcome of a transaction or keep foreign batches.
bool isUnproven(const PartitionReplicas& partition, const ReplicaComparison& comparison);

/// Where the others truncate if replica `i` is elected; nothing if they lose nothing, or it cannot be.
std::optional<Offset> cutIfElected(const PartitionReplicas& partition, const ReplicaComparison& comparison,
                                   std::size_t i);

} // namespace core
