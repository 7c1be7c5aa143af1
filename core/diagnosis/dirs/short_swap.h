#pragma once
// A .log.swap file can be intact and still too short, as after an incomplete copy. Putting it in place deletes the
// segments that it overlaps, including the records after its own end.

#include <optional>

#include "core/base/run_context.h"
#include "core/storage/segment/partition.h"

namespace core {

/// Returns the first offset after the batches of `swap` whose record the swap would delete although compaction keeps
/// it. `swapEnd` is the offset after its last batch, or its base offset if it is empty.
std::optional<Offset> firstRecordDroppedBySwap(const PartitionDir& partition, const NamedFile& swap, Offset swapEnd,
                                               const RunContext& context);

} // namespace core
