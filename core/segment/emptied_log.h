#pragma once
// A closed segment whose .log file is empty although its indexes have entries. Compaction and forced rolls leave empty
// indexes too, so these are the only sign that the segment had records.

#include "core/segment/partition.h"

namespace core {

bool isEmptied(const PartitionDir& partition, const Segment& segment);

} // namespace core
