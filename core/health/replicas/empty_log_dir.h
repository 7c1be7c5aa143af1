#pragma once
// What the cluster metadata says about starting a broker whose log dir is empty.

#include "core/health/catalogue/finding.h"
#include "core/payload/cluster_state.h"

namespace core {

/// Adds to the finding about the empty log dir of `node` what its start would erase, and how its quorum is formatted.
Finding withEmptyStart(Finding finding, std::int32_t node, const ClusterState* cluster);

/// Its voters are listed in the metadata log, so a new disk is formatted with --no-initial-controllers.
bool hasDynamicQuorum(const ClusterState& cluster);

} // namespace core
