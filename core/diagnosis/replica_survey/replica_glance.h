#pragma once
// What can be said about a replica without reading all its batches: from the names of its files, its checkpoints and
// the ends of its indexes. A survey starts from this state and corrects it. The result of one host, which is later
// merged with those of others, uses it as it is for a replica that shows no damage.

#include "core/diagnosis/replica_states/replica_model.h"
#include "core/storage/segment/partition.h"
#include "core/storage/settings/settings.h"

namespace core {

/// A state with only what the files at the top of a log dir say about its broker: its ID, and how it has stopped.
ReplicaState stateOfBroker(const RootState& root);

/// The state of a replica on the assumption that every batch is intact. Only the last batch headers are read.
ReplicaState glanceReplica(const PartitionDir& partition);

/// Stands in for the partition dir `dir` of a log dir that does not have it. It has no files.
PartitionDir absentPartition(std::shared_ptr<const Directory> logDir, const std::string& dir,
                             std::shared_ptr<const RootState> root);
/// The state of a replica whose directory is gone. `partition` comes from absentPartition().
ReplicaState absentReplica(const PartitionDir& partition, const std::optional<Assignment>& assignment);

/// The highest offset that the log has reached by its indexes, its checkpoints and the leader epochs in `state`.
Offset formerLogEndOf(const PartitionDir& partition, const ReplicaState& state);
/// Whether the offset index of the last segment shows batches beyond `end`, where the log ends, or a later index has
/// lost its .log file. This is ReplicaState::indexAhead.
bool isIndexAhead(const PartitionDir& partition, Offset end);

/// Where the log began by its leader epochs, if that is before its first segment and tiered storage is not the reason.
std::optional<Offset> claimedLogStartOf(const PartitionDir& partition, Tri tiered);
/// Whether leader-epoch-checkpoint is gone or empty. Then only another replica can show that first segments are
/// missing.
bool hasLostItsEpochs(const PartitionDir& partition);
/// Returns ReplicaState::possibleEarlierStart for the replica in `state`. For example, the first segment of a running
/// broker begins at 500, and its leader epochs at 0. Its possible start is 0.
std::optional<Offset> possibleEarlierStartOf(const ReplicaState& state, const PartitionDir& partition, Tri tiered);

} // namespace core
