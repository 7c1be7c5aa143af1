#pragma once
// In ZooKeeper mode no file says which replicas a broker must have. That is harmless as long as the broker's own
// checkpoints are as new as the partitions of the others. If its disk is new or from a backup, they show nothing about
// the later topics, and the broker can be elected for one that it lacks.

#include "core/diagnosis/replicas/listed_cluster.h"
#include "core/diagnosis/replicas/replica_check.h"

namespace core {

/// Asks for the output of kafka-topics.sh --describe, for each broker whose files cannot show its replicas.
/// `alreadyReported` are the replicas that the comparison has reported.
void askForUnknownAssignments(const Case& openedCase, const ListedCluster& cluster,
                              const std::set<ReplicaKey>& alreadyReported, const RootSink& sink);

} // namespace core
