#pragma once
// Looks up what the cluster metadata and the topic's settings say about the replicas of one partition.

#include "core/diagnosis/replica_states/replica_model.h"
#include "core/storage/settings/settings.h"

namespace core {

/// The assignment of the partition whose directory has the name `dir`, or nothing if the metadata does not know it.
/// `settings` are those of its topic.
std::optional<Assignment> assignmentOf(const ClusterState& cluster, const std::string& dir, const Settings& settings);

/// The assignment of a partition with these replicas, ISR and leader. It has no topic ID.
Assignment assignmentOf(const ClusterPartition& state, const Settings& settings);

} // namespace core
