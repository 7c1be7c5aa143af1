#pragma once

#include "core/storage/segment/partition.h"

namespace core {

/// The log dir with only this partition and its checkpoint lines, so that reading it costs the same however many
/// partitions there are.
std::shared_ptr<const Directory> partitionView(const PartitionDir& partition);

} // namespace core
