#pragma once
// Signs that a log's oldest segments were taken away, and put back by hand after its broker had run without them.

#include "core/segment/partition.h"

namespace core {

/// Returns the base offset of the segment with which the log seems to have begun meanwhile. Deleting small files by
/// hand leaves the same signs, so another replica must bear them out (core/replicas/put_back_records.h).
std::optional<Offset> endOfPutBackSegments(const PartitionDir& partition);

} // namespace core
