#pragma once
// Which replicas the controller can elect when the brokers start again. It goes by the cluster metadata and never looks
// at the logs, so a replica that has lost records can win, and the others then truncate to its end.

#include "core/diagnosis/replica_states/replica_model.h"

namespace core {

/// Whether the controller makes `replica`, which is one of the partition's, the leader in at least one order of
/// starting the brokers, whatever its log has. Nothing if the partition's ISR or the replica's node ID is unknown.
/// Always false for the metadata log, whose leader is not chosen blindly: the voters compare their logs.
std::optional<bool> isElectable(const PartitionReplicas& partition, const ReplicaState& replica);

/// Whether the directories of all replicas that were last in sync are gone. The others may lag, so no file shows how
/// far the log had come.
bool hasLostLastInSyncLog(const PartitionReplicas& partition);

} // namespace core
