#pragma once
// A replica that has lost its end fetches it again once its broker runs. Until then, only its peers show that. In
// ZooKeeper mode that holds afterwards too, since a host cannot tell that it has peers.

#include "core/diagnosis/follow_up/follow_up.h"
#include "core/diagnosis/replica_states/replica_model.h"

namespace core {

/// Takes out of `records`, which are those of `own`, what another of `replicas` still has. `own` is among them.
void dropEndThatPeersHave(AffectedPartition& records, const ReplicaState& own, std::span<const ReplicaState> replicas);

} // namespace core
