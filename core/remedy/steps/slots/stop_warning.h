#pragma once
// What becomes unavailable when one broker of a running cluster is stopped for a repair.

#include "core/storage/internal_topics/cluster_state.h"

namespace core {

/// Returns the min.insync.replicas of the topic with this name.
using MinIsrOfTopic = std::function<std::int64_t(const std::string&)>;

/// Returns the worst effect of stopping `node`, going by the cluster metadata: the controller quorum loses its
/// majority, partitions go offline, or they refuse writes. The text is empty if none of that happens, and for the only
/// broker. `stopped` are the nodes that are known to be down already.
Text stopWarning(const ClusterState& cluster, std::int32_t node, const std::set<std::int32_t>& stopped,
                 const MinIsrOfTopic& minIsrOf);

} // namespace core
