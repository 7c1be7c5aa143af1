#pragma once
// Completes the move of partitions between two log dirs of a stopped broker, after their directories were moved by
// hand. Without their checkpoint entries they would start with a high watermark of 0, and deleted records would
// reappear. The broker itself drops the entries that stay behind.

#include "core/change/plan.h"

namespace core {

/// The plan changes only root files of `to`.
Result<RepairPlan> planMovedPartitions(const std::string& from, const std::string& to, const RunContext& context);

} // namespace core
