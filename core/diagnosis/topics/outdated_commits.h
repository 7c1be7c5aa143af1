#pragma once
// The last commit that a partition of __consumer_offsets still has need not be the last that the group made. If later
// records of that partition are lost, nothing may be concluded from it: the loss is the problem, and not the group.

#include "core/diagnosis/offsets/gap_causes.h"
#include "core/records/statistics/group_table.h"

namespace core {

/// What repairs have given up in a partition. After one, only its journal still shows the loss.
using GivenUpOf = std::function<GivenUp(const PartitionDir&)>;

/// Marks the groups that have an offset from before such a loss as not read intact. `cluster` may be null, and
/// `givenUpOf` empty.
void markOutdatedGroups(GroupTable& table, const LocalReplicas& replicas, const ClusterState* cluster,
                        const GivenUpOf& givenUpOf, const RunContext& context);

} // namespace core
