#pragma once
// The plan of a rebuild, for a caller that has one partition and no case.

#include "core/change/plan.h"

namespace core {

/// Plans the rebuild of index files (cli.md 4). Files that come out the same get no step; a segment with damage in
/// its log is an omission. Unsupported when the partition is not on disk.
Result<RepairPlan> planRebuild(const PartitionDir& partition, const RebuildRequest& request, const RunContext& context);

} // namespace core
