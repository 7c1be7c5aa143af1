#pragma once
// `place --adopt`: copies the partitions of a cluster whose metadata is gone into a new cluster that was prepared for
// them and then stopped (adoption.md, section 2).

#include "core/case/case.h"
#include "core/change/plan.h"

namespace core {

/// Returns one plan for each log dir of `newCluster` that is to hold old records; one undo reverts them all. The old
/// files in `oldInputs` are only read. Refused if the two look swapped, or while checkAdoption() finds an obstacle.
Result<std::vector<RepairPlan>> planAdoption(const Case& newCluster, std::vector<CaseInput> oldInputs,
                                             const RunContext& context);

} // namespace core
