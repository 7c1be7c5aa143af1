#pragma once
// A replica that has lost its end fetches it again once its broker runs. Until then, only its peers show that.

#include "core/health/follow_up/follow_up.h"
#include "core/replicas/replica_model.h"

namespace core {

/// Takes out of `records`, which are those of `own`, what one of `replicas` still has.
void dropEndThatPeersHave(AffectedPartition& records, const ReplicaState& own, std::span<const ReplicaState> replicas);

} // namespace core
