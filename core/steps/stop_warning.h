#pragma once
// What a running cluster is without one of its brokers.

#include "core/payload/cluster_state.h"

namespace core {

/// By the metadata: that the quorum or partitions go offline, or refuse writes. Empty if neither does, and for the only
/// broker. `stopped`: the other nodes that are known to be down. `minIsrOf` takes a topic's name.
Text stopWarning(const ClusterState& cluster, std::int32_t node, const std::set<std::int32_t>& stopped,
                 const std::function<std::int64_t(const std::string&)>& minIsrOf);

} // namespace core
