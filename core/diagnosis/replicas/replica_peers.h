#pragma once
// What the rest of a case says about one replica without a comparison of the logs: how its broker shut down, to which
// brokers its partition is assigned, which of those are not in the case, and which topic ID they have.

#include "core/case/expected_replicas.h"
#include "core/diagnosis/catalogue/finding.h"
#include "core/diagnosis/replica_survey/replica_survey.h"

namespace core {

/// Does what stateOfBroker() does for a log dir of the case, but also looks at the broker's other log dirs. With ELR, a
/// shutdown counts as clean only if all of them name the same broker epoch.
/// The result's `cleanShutdown` is that epoch, or -1 if they name none or differ. It is empty if this log dir has no
/// clean shutdown file.
ReplicaState brokerStateOf(const Case& openedCase, std::size_t logDir, const RootState& root);

/// Returns the replicas and the ISR of the partition `dir` from `cluster`. If that is null, they come from the output
/// of kafka-topics.sh --describe in the case. Returns nothing if the source does not know the partition.
std::optional<Assignment> assignmentIn(const Case& openedCase, const ClusterState* cluster, const std::string& dir,
                                       const Settings& settings);

/// Returns the other brokers that have the finding's partition, and whose replica could not be compared because the
/// case lacks it or its records. Returns nothing if the assignment is unknown.
std::optional<std::vector<std::int32_t>> unseenReplicasOf(const Case& openedCase, const Finding& finding);
std::optional<std::vector<std::int32_t>> unseenReplicasOf(const Case& openedCase, std::size_t logDir,
                                                          const std::string& dir);

/// Gives a fix to a finding about partition.metadata for which the cluster metadata has supplied none:
///   - A replica that has lost its topic ID gets the one on which the other replicas agree, or else the one that
///     kafka-topics.sh has printed.
///   - A replica with the ID of an earlier topic is moved away, if another replica can fill it again.
/// Any other finding stays as it is.
void proposeTopicIdOfReplicas(Finding& finding, const Case& openedCase);

} // namespace core
