#pragma once
// Finds the times in which no partition got a record, and which are long for the traffic around them.

#include <span>

#include "core/records/query/time_cells.h"
#include "core/records/traffic/holes.h"

namespace core {

/// The longest first. Each goes from the last record before it to the first one after it. A silence in which a hole
/// lies is none, since records may have been written then.
std::vector<TimeSpan> findPauses(std::vector<TimeCell> cells, std::span<const TrafficHole> holes);

} // namespace core
