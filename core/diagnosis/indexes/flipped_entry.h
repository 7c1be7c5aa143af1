#pragma once
// The catalogue lists all that can cause a wrong index. Where the log shows that a single bit is wrong, that is the
// cause.

#include <span>

#include "core/diagnosis/catalogue/finding.h"
#include "core/storage/segment/partition.h"

namespace core {

/// Replaces the likely cause of such findings. They are all those of one partition.
void blameFlippedBits(std::span<Finding> findings, const PartitionDir& partition);

} // namespace core
