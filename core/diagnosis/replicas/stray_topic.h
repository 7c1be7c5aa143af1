#pragma once
// A topic can be deleted and created again under its name. Without a topic ID, only the leader epochs and the times of
// its batches tell which of them a -stray directory is of.

#include "core/base/tri.h"
#include "core/case/case.h"

namespace core {

/// `leaderEpoch` is the partition's in the cluster metadata, or -1. `successor` is the live directory, or null.
Tri isStrayOfCurrentTopic(const PartitionDir& stray, const PartitionDir* successor, const ClusterState* cluster,
                          std::int32_t leaderEpoch);

/// Whether a topic of its name was deleted after the timestamps of all its records.
bool predatesDeletionOfTopic(const PartitionDir& stray, const ClusterState* cluster);

} // namespace core
