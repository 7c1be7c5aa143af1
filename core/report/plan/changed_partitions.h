#pragma once
// Limits the checks before and after a plan to what it changes.

#include "core/case/case.h"
#include "core/change/plan.h"

namespace core {

/// Narrows the view of the case to the partitions whose records the plans change and to `others`, with all their
/// replicas.
Case viewingChangedPartitions(const Case& subject, std::span<const RepairPlan> plans,
                              std::set<std::string> others = {});

} // namespace core
