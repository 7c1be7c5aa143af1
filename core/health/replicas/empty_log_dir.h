#pragma once
// The finding about a broker whose log dir is empty, as when its volume is not mounted or its disk was replaced. The
// check of a case (missing_log_dirs.h) and the merge of results both make it.

#include "core/health/catalogue/finding.h"
#include "core/payload/cluster_state.h"

namespace core {

/// Makes the finding that `folder` is empty, and would be the log dir of a broker with this many replicas. `clusterId`
/// is what the folder must be formatted with, and is empty for a ZooKeeper broker. The caller escapes both names.
Finding emptyLogDirFinding(std::int32_t node, const std::string& folder, const std::string& clusterId,
                           std::int64_t replicas);

/// Adds to such a finding what the cluster metadata says: how the log dir must be formatted, and which topics a start
/// of `node` would erase. Returns it unchanged if `cluster` is null, or for a ZooKeeper broker.
Finding withEmptyStart(Finding finding, std::int32_t node, const ClusterState* cluster);

/// Tells whether the voters are listed in the metadata log. A new disk is then formatted with --no-initial-controllers.
bool hasDynamicQuorum(const ClusterState& cluster);

} // namespace core
