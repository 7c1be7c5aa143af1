#pragma once
// The replicas of an inventory, added up by partition and topic.

#include <functional>

#include "core/diagnosis/inventory/inventory.h"

namespace core {

struct PartitionTotal {
    const ReplicaInventory* largest = nullptr; // of its replicas; never null
    std::size_t replicas = 0;
    LogFigures figures = {};
};

/// It points into its inventory.
struct TopicTotal {
    std::string_view name = {};
    LogFigures figures = {};
    const Retention* retention = nullptr; // on the first broker; null if it is unknown, or none applies
    std::vector<PartitionTotal> partitions = {};

    const PartitionTotal& largestPartition() const;
};

using ReplicaFilter = std::function<bool(const ReplicaInventory&)>;

/// Returns the topics of the replicas that are `wanted`, the largest first. Sizes add up the replicas. A directory that
/// is marked for deletion, a stray and the target of a move each count as a partition of their own.
std::vector<TopicTotal> topicTotals(const Inventory& inventory, const ReplicaFilter& wanted);

} // namespace core
