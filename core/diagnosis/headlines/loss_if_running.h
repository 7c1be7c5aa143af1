#pragma once
// Knowing that a broker was running usually only excuses its files, but it can also reveal a loss. A stopped leader
// that has written nothing since an unclean election is merely behind, and can still be restored. A running one makes
// the longer replica truncate as soon as that follows it.

#include <set>

#include "core/base/text.h"
#include "core/diagnosis/replica_states/replica_model.h"

namespace core {

/// Compares the replicas again as if the brokers of `runningLogDirs` were running. Returns the consequence of a
/// divergence that `asCrashed` does not have, or an empty text.
Text lossIfRunning(PartitionReplicas partition, const ReplicaComparison& asCrashed,
                   const std::set<std::size_t>& runningLogDirs);

} // namespace core
